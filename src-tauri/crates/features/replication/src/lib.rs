//! Exchanges originals and previews with the household's other devices: serves them, downloads them
//! on request, and downloads missing ones in the background.
//!
//! All received data is checked: an original by its hash, which is its id, and a preview by
//! decoding it. A converted video from another device is used as it is: it can be deleted and made again.

mod attempt;
mod confirm;
mod downloads;
mod error;
mod file_provider;
pub mod in_place;
mod incoming;
mod original;
mod placement;
mod preview;
mod purging;
pub mod reading;
mod recently_used;
mod recheck;
mod records;
mod renewal;
mod repair;
pub mod scrub;
pub mod video;

use std::collections::HashMap;
use std::sync::Arc;

use kinfolio_catalog::FileHash;
use kinfolio_core::Core;
use kinfolio_core::services::BackupCopies;
use kinfolio_core::tasks::worker;
use tokio::sync::{Mutex, watch};
use tokio_util::sync::CancellationToken;

use downloads::{DownloadKind, Downloads};

pub use file_provider::FileProvider;

/// The copies of an open library's files; clones share them.
#[derive(Clone, derive_more::Deref)]
pub struct Replication {
    #[deref]
    core: Core,
    backup: Arc<dyn BackupCopies>,
    state: Arc<State>,
}

#[derive(Default)]
struct State {
    /// Locked while originals are recorded as held, or deleted, so that the records are true.
    copies_lock: Mutex<()>,
    recently_used: recently_used::RecentlyUsed,
    /// The originals that are being downloaded. Each token is cancelled once somebody waits for the original.
    in_background: parking_lot::Mutex<HashMap<FileHash, CancellationToken>>,
    in_place: in_place::State,
    /// The status of the current or latest scrub.
    scrub: watch::Sender<scrub::Status>,
}

impl Replication {
    /// Starts to download, check, repair and delete copies in the background.
    pub fn start(core: Core, backup: Arc<dyn BackupCopies>) -> Self {
        let replication = Self {
            core,
            backup,
            state: Arc::default(),
        };
        for what in [DownloadKind::Previews, DownloadKind::Originals] {
            worker::start(&replication, Downloads::read(&replication, what));
        }
        worker::start(&replication, purging::Purging::default());
        worker::start(&replication, recheck::Repairing::default());
        worker::start(&replication, renewal::RenewingPreviews::default());
        worker::start(&replication, in_place::WritingFolders);
        scrub::start(&replication);
        replication
    }
}
