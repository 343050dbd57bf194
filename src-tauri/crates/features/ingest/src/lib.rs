//! All ways in which files come into a library: imports, watched folders and uploads.
//!
//! Every file takes the same route. The crate `ingest-pipeline` stores and reads it, and `admission.rs` decides what
//! the ledger records about it. The original is durable before its record is submitted, so the library never shows a
//! photo whose bytes a crash has lost.
//!
//! The modules fall into these groups:
//!
//! - The ways in: `import`, `upload`, and `scanning` for the folders that are `watched` or in place. `origin` says what
//!   the files of each caller may do.
//! - Records and details: `admission`, `record`, `filling_gaps`, `shared_labels` and `same_picture`.
//! - Files that change after their import: `versions`, `sidecars` and `damaged_files`.
//! - Files that stay in people's own folders: `in_place`, `temporary_copies` and `deleted_files`.
//! - Workers that complete existing records: `drawing`, `contents`, `hashing` and `reread`.
//! - `check` answers whether a folder can be deleted. It imports nothing.

mod admission;
mod arrangements;
mod awaited_lists;
mod batch;
pub mod check;
mod contents;
mod damaged_files;
pub mod damaged_folders;
pub mod deleted_files;
pub mod delivered;
pub mod drawing;
mod error;
pub mod file_list;
mod filling_gaps;
mod folder_records;
mod folders;
mod hashing;
pub mod import;
mod in_place;
pub mod messages;
mod origin;
mod record;
mod remark;
pub mod replacement;
mod reread;
mod same_picture;
mod shared_labels;
mod sidecars;
mod takeout_parts;
mod temporary_copies;
pub mod unfinished;
pub mod upload;
mod versions;
pub mod watched;

use std::sync::Arc;

use kinfolio_core::Core;
use kinfolio_core::event::Listener;
use kinfolio_core::tasks::worker;

pub use damaged_files::DAMAGED_PICTURES;
pub use error::IngestError;
pub use origin::{Guest, Origin};
pub use same_picture::copies_of;
pub use takeout_parts::with_takeout_jsons;

/// The handle of this feature for one open library. Clones share their state, and dereference to the [`Core`].
#[derive(Clone, derive_more::Deref)]
pub struct Ingest {
    #[deref]
    core: Core,
    state: Arc<State>,
    listener: Listener<import::Job>,
}

/// What the modules of this crate keep in memory while the library is open.
#[derive(Default)]
struct State {
    imports: import::Imports,
    checks: check::Checks,
    viewed: drawing::ViewedPhotos,
    uploads: upload::resumable::Active,
    reservations: upload::space::Reservations,
    watched: watched::State,
    /// Held while the ledger is told about files in place, so that an outdated finding never follows a newer one.
    recording: tokio::sync::Mutex<()>,
    damaged_files: damaged_files::State,
}

impl Ingest {
    /// Creates the handle and starts the workers. `listener` receives the progress of imports.
    ///
    /// `is_node` is false for a short command, which starts only the two workers that improve the records of earlier
    /// releases.
    pub fn start(core: Core, is_node: bool, listener: Listener<import::Job>) -> Self {
        let ingest = Self {
            core,
            state: Arc::default(),
            listener,
        };
        watched::prepare(&ingest, is_node);
        if is_node {
            worker::start(&ingest, upload::resumable::Expiring);
            worker::start(&ingest, watched::LocatingFolders::default());
            worker::start(&ingest, in_place::RecordingFiles);
            worker::start(&ingest, temporary_copies::KeepingCopies::default());
            worker::start(&ingest, damaged_folders::WatchingDamage);
            worker::start(&ingest, hashing::Hashing::default());
            worker::start(&ingest, contents::ReadingContents::default());
            worker::start(&ingest, drawing::DrawingLeftovers::default());
        }
        worker::start(&ingest, reread::Rereading::default());
        ingest
    }

    /// Whether an import is at work. An import that waits for its card or disk does not count.
    pub fn is_importing(&self) -> bool {
        self.state
            .imports
            .list()
            .iter()
            .any(|job| !job.state.is_over() && !job.is_waiting())
    }

    /// How many files are hashed or decoded at the same time.
    fn threads(&self) -> usize {
        match self.settings().limits.import_threads {
            0 => std::thread::available_parallelism().map_or(2, std::num::NonZero::get),
            threads => threads,
        }
    }

    /// Passes the progress of an import to the listener.
    fn notify_listener(&self, job: import::Job) {
        (self.listener)(job);
    }
}
