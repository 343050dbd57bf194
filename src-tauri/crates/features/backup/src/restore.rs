//! Creates a library from nothing but the household's backup and its recovery key. `kinfolio restore` and the app's
//! welcome page call [`restore`], which has these steps:
//!
//! - `ledger` downloads the blocks of the newest branch, and checks each block.
//! - `catalog` builds the catalogue at the same time.
//! - `salvage` adds everything else: pending edits, other branches, and the blocks after a *gap*, which is a part of
//!   the ledger that is missing or damaged in the backup.
//! - `access` pauses the links and tokens that have come back, and locks the hidden photos.
//!
//! The folder becomes a library only at the very end, so an interrupted restore can simply be repeated. The originals
//! are downloaded after the library is opened, as on every device that lacks some, and those that somebody opens come
//! first. The backup from which the library was restored is one of their sources (`origin.rs`).

mod access;
mod backup_choice;
mod catalog;
mod continuation;
mod gap;
mod ledger;
mod salvage;
mod unrecorded;

use std::path::Path;

use kinfolio_backup_branches::joining::OwnChain;
use kinfolio_backup_branches::segments::intact_excerpts;
use kinfolio_backup_branches::{BranchRange, Entries, newest_branch, store_error, with_forks};
use kinfolio_backup_store::{BackupStore, Contents};
use kinfolio_catalog::{Cursor, FileHash};
use kinfolio_core::error::{Code, FeatureError, LibraryError, Result, node_error};
use kinfolio_core::folder::device_settings::DeviceSettings;
use kinfolio_core::folder::files::write_durably;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::lifecycle::founding::{
    check_name, create_folders, make_library, prepare, reset_unfinished,
};
use kinfolio_messages::Message;
use kinfolio_node::{Height, IDENTITY_FOLDER, Node, NodeError, RecoveryKey, Restoring};
use tokio::sync::watch;

use crate::Backup;
use crate::credentials::{self, Credentials, connect_with};
use crate::keys::seal_for;
use crate::local::{FoundFolder, LocalFile};
use crate::origin::{self, OriginRecord};
pub(crate) use backup_choice::RecordingBackupChoice;

pub(crate) use gap::RepeatingPurges;

pub use access::{Paused, PausedKind, Resumed, is_access_paused, paused_access, resume_access};
pub use continuation::ContinuationCheck;
pub use gap::add_first_edit;
pub use kinfolio_core::known_backup::RestoreMode;

/// What no backup holds, so that people have to set it up again after a restore.
pub const NOT_RESTORED: [&str; 4] = ["password", "certificate", "webhooks", "watched_folders"];

/// The result of a restore.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Restored {
    /// The household's name.
    pub household: String,
    /// The time of the last block of the restored chain, in Unix milliseconds. Salvaged edits may be newer. `None` if
    /// the ledger's first block is lost.
    pub as_of_ms: Option<i64>,
    /// Descriptions of the other branches of the household's history in the backup.
    pub others: Vec<String>,
    /// What is missing in the backup, and what waits for a person.
    pub left_out: Vec<Message>,
}

/// The download progress of a restored library's originals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Originals {
    /// How many originals this device has.
    pub here: u64,
    /// Originals that are not available at the moment, and why.
    pub missing: Vec<(FileHash, String)>,
    /// Why the rest was not downloaded. `None` if every original was tried.
    pub trouble: Option<String>,
}

/// Why the restore failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RestoreError {
    /// The backup holds no Kinfolio data.
    #[error("there is no Kinfolio backup at {backup}: check the address")]
    NoLedger {
        /// The backup.
        backup: String,
    },
    /// A part of the ledger cannot be read yet.
    #[error(
        "{reason}; only what comes before that is valid ({blocks} blocks), so no library was created: fix the problem, then run this command again"
    )]
    Broken {
        /// Number of valid blocks.
        blocks: u64,
        /// What is wrong after them.
        reason: String,
    },
    /// The library only shows a backup.
    #[error(
        "nothing can be changed here, because this library was restored only to look at the backup. To go on with this PC, restore again into an empty folder, without `--read-only`"
    )]
    ReadOnly,
}

impl FeatureError for RestoreError {
    fn code(&self) -> Code {
        match self {
            Self::NoLedger { .. } => Code::NotFound("no_ledger"),
            Self::Broken { .. } => Code::Unreachable("bucket"),
            Self::ReadOnly => Code::Conflict("read_only"),
        }
    }
}

/// The recovery key of the household that the library in `root` belongs to. This also works while a
/// node is running.
///
/// # Errors
/// There is no library, or its copy of the key cannot be used.
pub fn recovery_key(root: &Path) -> Result<RecoveryKey> {
    Layout::new(root).expect_library()?;
    kinfolio_node::recovery_key(root).map_err(|error| node_error(root, error))
}

/// Writes a recovery key to a file that only the current user can read.
/// Replaces an existing file.
///
/// # Errors
/// The file cannot be written.
pub fn save_recovery_key(key: &RecoveryKey, file: &Path) -> Result<()> {
    write_durably(file, format!("{}\n", key.to_text()).as_bytes())
}

/// Whether the library in `root` was restored from the backup at `url` with this key, so that its
/// originals come from there.
///
/// # Errors
/// The address is not valid, or the saved origin cannot be read.
pub fn is_restored_from(root: &Path, url: &str, key: &RecoveryKey) -> Result<bool> {
    let layout = Layout::new(root);
    if !layout.settings().exists() {
        return Ok(false);
    }
    let record = OriginRecord::read(&layout)?;
    let same = record.is_some_and(|record| record.address == url);
    Ok(same && recovery_key(root)?.to_text() == key.to_text())
}

/// Whether the library was restored only to look at the backup.
pub fn is_read_only(backup: &Backup) -> bool {
    backup.connection().origin.is_read_only()
}

/// The device that a restore creates.
#[derive(Clone, Copy, Debug)]
pub struct NewDevice<'a> {
    /// Its name.
    pub name: &'a str,
    /// What it is restored for.
    pub mode: RestoreMode,
}

/// Restores the household's library from the backup at `url` into the folder `root`, as a new device.
///
/// `root` must be empty or new, or hold an interrupted restore, which then starts again. Credentials that were
/// `entered` are saved. `progress` is called with the number of blocks that are restored so far.
///
/// # Errors
/// The folder is not empty; the backup cannot be used, holds no household or another one.
pub async fn restore(
    root: &Path,
    url: &str,
    entered: Option<Credentials>,
    key: &RecoveryKey,
    device: NewDevice<'_>,
    progress: &(dyn Fn(u64) + Sync),
) -> Result<Restored> {
    check_name("a device", device.name)?;
    // Check the address before anything is created, because most mistakes are there.
    let address = url.parse().map_err(store_error)?;
    let entered = entered.or(credentials::saved(root, &address)?);
    let store = open_with_key(connect_with(&address, entered.as_ref())?, key).await?;
    let layout = Layout::new(root);
    // While this file exists, the folder is an unfinished restore. At the end it gets the device's settings.
    let restoring_file = layout.restoring();
    let _lock = if layout.is_half_restored() {
        reset_unfinished(
            &layout,
            &[restoring_file.clone(), root.join(IDENTITY_FOLDER)],
        )?
    } else {
        prepare(&layout, &[])?
    };
    write_durably(&restoring_file, b"")?;
    create_folders(&layout)?;
    if let Some(entered) = entered {
        credentials::save(root, &address, entered)?;
    }
    let mut entries = Entries::default();
    entries.read_new(&store, true).await?;
    let newest = newest_branch(&store, &entries.epochs, None).await?;
    // `newest.ranges` follows the epochs from the first block to the newest branch. A branch can also begin without an
    // epoch, as after an old disk image was put back, and a `Fork` entry records that. The restored chain includes such
    // a branch only if the next of those epochs continues it, for example because `kinfolio devices recover` was later
    // run on the PC with the old image. Otherwise `salvage` treats that branch like any other branch.
    let ranges = with_forks(&newest.ranges, &entries.forks, |fork, next| {
        next.is_some() && fork.next == next
    });
    let failed = |error| node_error(root, error);
    let restoring = Restoring::begin(root, key.clone()).map_err(failed)?;
    let restored_blocks = restoring.taken();
    let (arrived, arrivals) = watch::channel(());
    let ((restoring, chain), catalog) = tokio::try_join!(
        ledger::restore(root, (&store, &ranges), restoring, arrived),
        catalog::build(&layout, &restored_blocks, arrivals, progress),
    )?;
    let last = restoring.next().saturating_sub(1);
    let last = restored_blocks
        .blocks(last, 1)
        .map_err(LibraryError::Node)?;
    // If the ledger's first block is lost, `chain.ranges` is empty, and `ledger::restore` has founded a new household
    // to hold what can be salvaged. Its only block is from just now, and says nothing about the backup's age.
    let last = last.first().filter(|_| !chain.ranges.is_empty());
    let as_of_ms = last.map(|last| last.header().timestamp_ms);
    // The open files of these blocks would keep Windows from renaming the ledger.
    drop(restored_blocks);
    let ledger = restoring.finish(device.name).map_err(failed)?;
    let epoch_entries = entries.next_epoch;
    let node = open_node(root, &store).await?;
    let source = salvage::Source {
        root,
        node: &node,
        catalog: &catalog,
        store: &store,
        own: OwnChain {
            ranges: &chain.ranges,
            restored: Some(&ranges),
        },
    };
    // The node is closed even if this fails.
    let salvaged = source.salvage(entries, chain.stop).await;
    node.close().await.map_err(failed)?;
    let salvaged = salvaged?;
    let record = OriginRecord {
        address: store.to_string(),
        epoch_entries,
        // `Height::MAX` says that the restore has founded a new household, which continues no chain in the backup.
        height: if chain.ranges.is_empty() {
            Height::MAX
        } else {
            ledger.tip.height.max(salvaged.end.saturating_sub(1))
        },
        name: origin::name_from_marker(&store).await?,
        mode: device.mode,
    };
    record.write(&layout)?;
    catalog.sync()?;
    let text = DeviceSettings::template(&ledger.household, device.name);
    write_durably(&restoring_file, text.as_bytes())?;
    make_library(&layout, &restoring_file)?;
    Ok(Restored {
        household: ledger.household,
        as_of_ms,
        others: [chain.notes, newest.others].concat(),
        left_out: salvaged.left_out,
    })
}

/// Opens the new ledger, so that pending edits can be added. They are adopted with this device's first change.
async fn open_node(root: &Path, store: &BackupStore) -> Result<Node> {
    // The household may know the folder by the path that it had on another PC, so this device's path is saved.
    if let Some(mut found) = FoundFolder::new("", store, root) {
        // Assume that the backup is on the library's disk, so that it is not taken for a copy on a second disk. The
        // first opening of the backup finds out whether that is so.
        found.is_on_own_disk = true;
        LocalFile::read(root).update(|local| local.folder = Some(found))?;
    }
    let path = root.to_owned();
    let node = tokio::task::spawn_blocking(move || Node::open(&path)).await?;
    node.map_err(|error| node_error(root, error))
}

/// The time of the newest entry in the local ledger, pending or decided, in Unix milliseconds.
///
/// # Errors
/// The ledger cannot be read.
pub fn as_of_ms(backup: &Backup) -> Result<Option<i64>> {
    let tip = backup.node().tip().height;
    let last = backup.node().block(tip).map_err(LibraryError::Node)?;
    let mut newest = last.map(|last| last.header().timestamp_ms);
    let view = backup.projection().view();
    if let Some(id) = view
        .pending_changes(Cursor::default(), usize::MAX)?
        .0
        .last()
    {
        newest = newest.max(
            view.history(id)?
                .iter()
                .filter_map(|entry| entry.written_ms)
                .max(),
        );
    }
    Ok(newest)
}

/// Waits until the download of each original of a restored library was tried, or until something
/// prevents it. Calls `progress` with the number of originals here and the total.
///
/// # Errors
/// The catalogue cannot be read, or the library closes.
pub async fn originals(backup: &Backup, progress: impl Fn(u64, u64)) -> Result<Originals> {
    let counted = backup.read(|view| Ok(view.count()? + view.count_trashed()?));
    let total = counted.await?;
    let mut downloads = backup.copies().downloads.subscribe();
    let closing = backup.tasks().closing();
    loop {
        let now = downloads.borrow_and_update().clone();
        if now.settled || now.trouble.is_some() {
            // An original is rightly missing if a block after a gap in the ledger has purged its photo.
            let purged = gap::purges(backup.layout().root());
            let failed = now.failed.iter().filter(|(id, _)| !purged.contains(id));
            return Ok(Originals {
                here: total.saturating_sub(now.missing.unwrap_or(total) + now.held_back),
                missing: failed.map(|(&id, why)| (id, why.to_string())).collect(),
                trouble: now.trouble,
            });
        }
        progress(now.here.min(total), total);
        tokio::select! {
            () = closing.cancelled() => return Err(LibraryError::Closing),
            changed = downloads.changed() => changed.map_err(|_| LibraryError::Closing)?,
        }
    }
}

/// Gives `store` its keys. Fails if the backup is empty, or if its encryption marker or its first block shows that
/// `key` is not the household's recovery key. A backup whose first block is unreadable can pass with a wrong key if the
/// backup is not encrypted.
async fn open_with_key(store: BackupStore, key: &RecoveryKey) -> Result<BackupStore> {
    let contents = store.contents().await.map_err(store_error)?;
    let store = store.with_keys(seal_for(key), contents == Contents::Encrypted);
    store.reach_read_only().await.map_err(store_error)?;
    // Damage is reported later, where the data is needed.
    let first = intact_excerpts(&store, &BranchRange::FIRST, 0, true).await;
    let has_nothing = matches!(first, Ok(None)) && !store.has_data().await.map_err(store_error)?;
    if has_nothing {
        let backup = store.to_string();
        return Err(LibraryError::from(RestoreError::NoLedger { backup }));
    }
    let first = first.ok().flatten().unwrap_or_default().pop();
    let founding = first.and_then(|first| first.blocks().first().cloned());
    match founding.map(|block| Restoring::check_key(key, &block)) {
        Some(Err(error @ NodeError::OtherRecoveryKey { .. })) => Err(LibraryError::Node(error)),
        Some(_) | None => Ok(store),
    }
}
