//! All ways in which files come into a library: imports, watched folders and uploads.
//!
//! An original is durable before its record is submitted to the ledger.

mod admission;
mod arrangements;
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
mod name_dates;
mod origin;
mod record;
mod reread;
mod same_picture;
mod shared_labels;
mod sidecars;
mod sources;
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

pub use error::IngestError;
pub use in_place::record_answer;
pub use origin::{Guest, Origin};
pub use same_picture::copies_of;
pub use takeout_parts::with_takeout_jsons;

/// The ways into an open library; clones share them.
#[derive(Clone, derive_more::Deref)]
pub struct Ingest {
    #[deref]
    core: Core,
    state: Arc<State>,
    listener: Listener<import::Job>,
}

#[derive(Default)]
struct State {
    imports: import::Imports,
    checks: check::Checks,
    looked_at: drawing::LookedAt,
    uploads: upload::resumable::Active,
    reservations: upload::space::Reservations,
    watched: watched::State,
    sources: sources::Sources,
    sidecars: sidecars::Sidecars,
    deleted_files: deleted_files::State,
    damaged_files: damaged_files::State,
}

impl Ingest {
    /// Starts its background work, all of it only in a process that `is_node`. `listener` hears how imports go on.
    pub fn start(core: Core, is_node: bool, listener: Listener<import::Job>) -> Self {
        let ingest = Self {
            core,
            state: Arc::default(),
            listener,
        };
        if let Err(error) = watched::follow_listed(&ingest) {
            tracing::error!(%error, "cannot read which folders in place are followed");
        }
        if is_node {
            worker::start(&ingest, upload::resumable::Expiring);
            worker::start(&ingest, in_place::folders::LocatingFolders::default());
            worker::start(&ingest, in_place::FollowingFiles::default());
            worker::start(&ingest, temporary_copies::KeepingCopies::default());
            worker::start(&ingest, damaged_folders::WatchingDamage);
            worker::start(&ingest, hashing::Hashing::default());
            worker::start(&ingest, contents::ReadingContents::default());
            worker::start(&ingest, drawing::DrawingLeftovers::default());
        }
        worker::start(&ingest, reread::Rereading::default());
        worker::start(&ingest, name_dates::DatingByNames);
        ingest
    }

    /// Whether an import is running, and does not wait for its source.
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

    fn tell(&self, job: import::Job) {
        (self.listener)(job);
    }
}
