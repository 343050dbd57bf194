//! Keeps the right originals and previews on this device, and exchanges them with the household's other devices. The
//! ledger says which photos exist, and this crate moves their files.
//!
//! - `reading.rs` gives a photo's files to people, and downloads them if they are not here.
//! - `file_provider.rs` serves files to other devices.
//! - `downloads.rs` downloads in the background what other devices have added. On a device that keeps only some
//!   originals, `placement.rs` downloads those and deletes the others.
//! - `scrub.rs`, `repair.rs` and `recheck.rs` find and replace damaged copies.
//! - `purging.rs` deletes the files of purged photos, and `renewal.rs` redraws outdated previews.
//! - `in_place.rs` moves originals between the library and folders in place.
//!
//! Other devices delete their copies when the ledger says that this device has one. So a copy is recorded only after
//! its hash was checked, and it is dropped only after another copy was confirmed.
//!
//! A received original is checked by its hash, which is its id, and a preview by decoding it. A converted video from
//! another device is used as it is, because it can be deleted and made again.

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

use kinfolio_backup::Backup;
use kinfolio_catalog::FileHash;
use kinfolio_core::Core;
use kinfolio_core::tasks::worker;
use tokio::sync::{Mutex, watch};
use tokio_util::sync::CancellationToken;

use downloads::{DownloadKind, Downloads};

pub use file_provider::FileProvider;
pub use repair::repair_if_damaged;

/// The handle of this feature for one open library. Clones share its state.
#[derive(Clone, derive_more::Deref)]
pub struct Replication {
    #[deref]
    core: Core,
    /// The household's backup, as a source of originals and as the holder of other copies.
    backup: Backup,
    state: Arc<State>,
}

#[derive(Default)]
struct State {
    /// Is locked while originals are recorded as held, or deleted. Otherwise one task could record a file that another
    /// task deletes a moment later.
    copies_lock: Mutex<()>,
    recently_used: recently_used::RecentlyUsed,
    /// The originals that are being downloaded. Cancelling a token makes that download urgent, and does not stop it.
    running_downloads: parking_lot::Mutex<HashMap<FileHash, CancellationToken>>,
    in_place: in_place::State,
    /// The status of the current or latest scrub.
    scrub: watch::Sender<scrub::Status>,
}

impl Replication {
    /// Starts to download, check, repair and delete copies in the background.
    pub fn start(core: Core, backup: Backup) -> Self {
        let replication = Self {
            core,
            backup,
            state: Arc::default(),
        };
        for kind in [DownloadKind::Previews, DownloadKind::Originals] {
            worker::start(&replication, Downloads::read(&replication, kind));
        }
        worker::start(&replication, purging::Purging::default());
        worker::start(&replication, recheck::Repairing::default());
        worker::start(&replication, renewal::RenewingPreviews::default());
        worker::start(&replication, in_place::WritingFolders);
        scrub::start(&replication);
        replication
    }
}
