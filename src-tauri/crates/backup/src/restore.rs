//! Restores a whole library from only the household's bucket and its recovery key. It downloads the
//! ledger and checks each block. The catalogue comes from the latest checkpoint in the bucket, or
//! else it is built from the ledger.
//!
//! The folder becomes a library when both are complete. Until then the restore can be repeated. The
//! originals are downloaded after the library is opened, as on every device that lacks some. The
//! bucket that the library was restored from is one of their sources ([`SourceBucket`]). Originals that
//! somebody opens come first.

mod backup_choice;
mod catalog;
mod continuation;
mod ledger;

use std::path::Path;

use kinfolio_bucket::{Bucket, Contents};
use kinfolio_catalog::{Catalog, Cursor, PhotoId};
use kinfolio_core::checkpoint::{CheckpointVerification, mark_unproven};
use kinfolio_core::device_settings::DeviceSettings;
use kinfolio_core::error::{Code, FeatureError, LibraryError, Result, node_error};
use kinfolio_core::files::write_durably;
use kinfolio_core::founding::{
    check_name, create_folders, make_library, prepare, reset_unfinished,
};
use kinfolio_core::layout::Layout;
use kinfolio_node::{IDENTITY_FOLDER, Node, NodeError, RecoveryKey, Restoring};
use tokio::sync::watch;

use crate::Backup;
use crate::branches::{Part, entries as epochs, newest as newest_branch};
use crate::bundles::take_for_restore;
use crate::credentials::{self, Credentials, connect_with};
use crate::error::bucket_error;
use crate::keys::seal_of;
use crate::local::{FoundFolder, LocalFile};
use crate::origin::{self, Noted};
use crate::segments::{has as has_segment, read as read_segment};
pub(crate) use backup_choice::RecordingBackupChoice;

pub use continuation::ContinuationCheck;

/// What no backup holds, so that people have to set it up again after a restore.
pub const NOT_RESTORED: [&str; 4] = ["password", "certificate", "webhooks", "watched_folders"];

/// The result of a restore.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Restored {
    /// The household's name.
    pub household: String,
    /// Whether its catalogue comes from a checkpoint, which is verified after the library is
    /// opened.
    pub from_checkpoint: bool,
    /// The time of the newest ledger entry in the bucket, in Unix milliseconds.
    pub as_of_ms: Option<i64>,
    /// Descriptions of other branches of the household's history in the bucket that were not
    /// restored.
    pub others: Vec<String>,
    /// Why pending changes in the bucket were left out, if any were.
    pub left_out: Vec<String>,
}

/// The download progress of a restored library's originals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Originals {
    /// Number of originals here.
    pub here: u64,
    /// Originals that are not available at the moment, and why.
    pub missing: Vec<(PhotoId, String)>,
    /// Why the rest was not downloaded. `None` if each one was tried.
    pub trouble: Option<String>,
}

/// Why the restore failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RestoreError {
    /// The bucket holds no Kinfolio data.
    #[error("there is no Kinfolio backup at {bucket}: check the address")]
    NoLedger {
        /// The bucket.
        bucket: String,
    },
    /// The ledger is incomplete or damaged.
    #[error(
        "{reason}; only what comes before that is valid ({blocks} blocks), so no library was created: fix the problem, then run this command again"
    )]
    Broken {
        /// Number of valid blocks.
        blocks: u64,
        /// What is wrong after them.
        reason: String,
    },
    /// A segment of the ledger is missing.
    #[error(
        "segment {number} of the ledger is missing in the backup {bucket}, although later segments are there"
    )]
    Missing {
        /// The bucket.
        bucket: String,
        /// The segment's number.
        number: u64,
    },
}

impl FeatureError for RestoreError {
    fn code(&self) -> Code {
        match self {
            Self::NoLedger { .. } => Code::NotFound("no_ledger"),
            Self::Broken { .. } | Self::Missing { .. } => Code::Unreachable("bucket"),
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

/// Whether the library in `root` was restored from the bucket at `url` with this key, so that its
/// originals come from there.
///
/// # Errors
/// The address is not valid, or the saved origin cannot be read.
pub fn is_made_from(root: &Path, url: &str, key: &RecoveryKey) -> Result<bool> {
    let layout = Layout::new(root);
    if !layout.settings().exists() {
        return Ok(false);
    }
    let noted = Noted::read(&layout)?;
    let same = noted.is_some_and(|noted| noted.bucket == url);
    Ok(same && recovery_key(root)?.to_text() == key.to_text())
}

/// Restores the library of the household with this recovery key from the bucket at `url`, as a new
/// device called `device`. The folder `root` must be empty or new. Credentials that were `entered`
/// are saved. If an earlier restore was interrupted, this starts again. Calls `progress`
/// with the number of ledger blocks that are here.
///
/// # Errors
/// The folder is not empty; the bucket cannot be used, holds no household or another one; or its
/// copy of the ledger is incomplete.
pub async fn restore(
    root: &Path,
    url: &str,
    entered: Option<Credentials>,
    key: &RecoveryKey,
    device: &str,
    progress: &(dyn Fn(u64) + Sync),
) -> Result<Restored> {
    check_name("a device", device)?;
    // Check the address before anything is created, because most mistakes are there.
    let address = url.parse().map_err(bucket_error)?;
    let entered = entered.or(credentials::saved(root, &address)?);
    let bucket = open(connect_with(&address, entered.as_ref())?, key).await?;
    let layout = Layout::new(root);
    let mark = layout.restoring();
    let _lock = match layout.is_half_restored() {
        true => reset_unfinished(&layout, &[mark.clone(), root.join(IDENTITY_FOLDER)])?,
        false => prepare(&layout, &[])?,
    };
    write_durably(&mark, b"")?;
    create_folders(&layout)?;
    if let Some(entered) = entered {
        credentials::save(root, &address, entered)?;
    }
    let told = epochs(&bucket).await?;
    let newest = newest_branch(&bucket, &told.all, None).await?;
    for other in &newest.others {
        tracing::warn!(
            "the household's history has several branches; the newest one is restored; {other}"
        );
    }
    let failed = |error| node_error(root, error);
    let restoring = Restoring::begin(root, key.clone()).map_err(failed)?;
    let taken = restoring.taken();
    let (coming, come) = watch::channel(None);
    let ((restoring, mut others), made) = tokio::try_join!(
        ledger::restore(root, (&bucket, &newest.parts), restoring, coming, progress),
        catalog::make(&layout, &bucket, &taken, come),
    )?;
    let last = restoring.next().saturating_sub(1);
    let last = taken.blocks(last, 1).map_err(LibraryError::Node)?;
    let as_of_ms = last.first().map(|last| last.header().timestamp_ms);
    // Its open files would keep Windows from renaming the ledger.
    drop(taken);
    let ledger = restoring.finish(device).map_err(failed)?;
    others.extend(newest.others);
    let noted = Noted {
        bucket: bucket.to_string(),
        told: told.next,
        height: ledger.tip.height,
        name: origin::name(&bucket).await?,
    };
    noted.write(&layout)?;
    let left_out = take_pending(root, &bucket, &made.catalog).await?;
    made.catalog.sync()?;
    if made.is_given {
        mark_unproven(&layout, ledger.tip.height)?;
    }
    let text = DeviceSettings::template(&ledger.household, device);
    write_durably(&mark, text.as_bytes())?;
    make_library(&layout, &mark)?;
    Ok(Restored {
        household: ledger.household,
        from_checkpoint: made.is_given,
        as_of_ms,
        others,
        left_out,
    })
}

/// Adds the pending edits in the bucket to the new ledger. They are adopted with this device's first change.
async fn take_pending(root: &Path, bucket: &Bucket, catalog: &Catalog) -> Result<Vec<String>> {
    if bucket.is_folder() {
        // The household may know the folder by the path that it had on another PC.
        let found = FoundFolder {
            setting: String::new(),
            address: bucket.to_string(),
            is_on_own_disk: true,
        };
        LocalFile::read(root).change(|local| local.folder = Some(found))?;
    }
    let names = catalog.snapshot()?.devices()?.into_iter().collect();
    let path = root.to_owned();
    let node = tokio::task::spawn_blocking(move || Node::open(&path)).await?;
    let node = node.map_err(|error| node_error(root, error))?;
    let left_out = take_for_restore(&node, bucket, &names).await;
    let kept = backup_choice::keep(root, &node, bucket).await;
    node.close()
        .await
        .map_err(|error| node_error(root, error))?;
    kept.and(left_out)
}

/// The time of the newest entry in the local ledger, pending or decided, in Unix milliseconds.
///
/// # Errors
/// The ledger cannot be read.
pub fn as_of_ms(backup: &Backup) -> Result<Option<i64>> {
    let tip = backup.node().tip().height;
    let last = backup.node().block(tip).map_err(LibraryError::Node)?;
    let mut newest = last.map(|last| last.header().timestamp_ms);
    let view = backup.shown().view();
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
/// [`LibraryError::FalseCheckpoint`] if the library must be opened again; or the catalogue cannot
/// be read, or the library closes.
pub async fn originals(backup: &Backup, progress: impl Fn(u64, u64)) -> Result<Originals> {
    let counted = backup.read(|view| Ok(view.count()? + view.count_trashed()?));
    let all = counted.await?;
    let mut coming = backup.download_progress().subscribe();
    let mut proving = backup.proving().subscribe();
    let closing = backup.closing();
    loop {
        let now = coming.borrow_and_update().clone();
        if now.settled || now.trouble.is_some() {
            let failed = now.failed.iter();
            return Ok(Originals {
                here: all.saturating_sub(now.missing.unwrap_or(all)),
                missing: failed.map(|(&id, why)| (id, why.to_string())).collect(),
                trouble: now.trouble,
            });
        }
        if let Some(CheckpointVerification {
            of, is_false: true, ..
        }) = *proving.borrow_and_update()
        {
            return Err(LibraryError::FalseCheckpoint { height: of });
        }
        progress(now.here.min(all), all);
        tokio::select! {
            () = closing.cancelled() => return Err(LibraryError::Closing),
            changed = coming.changed() => changed.map_err(|_| LibraryError::Closing)?,
            changed = proving.changed() => changed.map_err(|_| LibraryError::Closing)?,
        }
    }
}

/// The bucket with its key, if it holds a ledger and the key is right.
async fn open(bucket: Bucket, key: &RecoveryKey) -> Result<Bucket> {
    let contents = bucket.contents().await.map_err(bucket_error)?;
    let bucket = bucket.with_keys(seal_of(key), contents == Contents::Encrypted);
    bucket.reach().await.map_err(bucket_error)?;

    if !has_segment(&bucket, &Part::FIRST, 0).await? {
        let bucket = bucket.to_string();
        return Err(LibraryError::from(RestoreError::NoLedger { bucket }));
    }
    // Damage is reported later, where the data is needed.
    let founding = read_segment(&bucket, &Part::FIRST, 0).await.ok().flatten();
    let founding = founding.and_then(|first| first.blocks().first().cloned());
    match founding.map(|block| Restoring::check_key(key, &block)) {
        Some(Err(error @ NodeError::OtherRecoveryKey { .. })) => Err(LibraryError::Node(error)),
        Some(_) | None => Ok(bucket),
    }
}
