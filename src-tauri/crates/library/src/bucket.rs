//! The household's bucket. Each original is stored there once, by the device that wins the claim to
//! it, and devices that lack it download it from there. The bucket also stores the ledger, so that
//! a new device can be restored from the bucket and the recovery key alone, and checkpoints, which
//! make that faster. Purged originals are deleted there.
//!
//! The household's settings name the bucket, unless this device's environment names another one
//! (`KINFOLIO_BUCKET_URL`). Each device has its own [`credentials`] for the cloud.
//! Problems with the bucket are reported and the work is tried again. Everything else continues.

mod branches;
mod bundles;
mod checking;
mod checkpoint_manifest;
mod checkpoints;
mod claim;
pub mod credentials;
mod disks;
mod diverged;
mod ledger;
mod link;
mod local;
mod moving;
mod new_blocks;
mod numbered;
mod original_check;
mod previews;
mod purging;
mod segment_position;
mod segments;
pub mod setup;
mod spool;
mod storing;
mod upload_queue;
mod voting;

use std::collections::BTreeSet;
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{StreamExt, TryStreamExt};
use kinfolio_bucket::{Bucket, BucketError, OriginalId};
use kinfolio_catalog::{Height, PhotoId};

use crate::background;
use crate::error::LibraryError;
use crate::library::Library;
pub(crate) use branches::{
    Entry, Part, What, create as create_epoch, entries as epochs, entries_at as epochs_at,
    newest as newest_branch,
};
pub use bundles::{LateChanges, settle_late_changes};
pub(crate) use bundles::{take_before_removal, take_for_restore};
pub(crate) use checkpoint_manifest::{CheckpointManifest, last_manifest, read_manifest};
pub(crate) use checkpoints::may_claim;
pub(crate) use credentials::connect;
pub use disks::{Disk, DiskError, Refused, add_disk};
pub(crate) use disks::{KnownHousehold, address_of, disk_of, mark_of};
pub(crate) use diverged::gone_on;
pub use link::Status;
pub(crate) use link::{Link, Work, longest_pause};
pub(crate) use local::{FoundFolder, LocalFile};
pub(crate) use new_blocks::fetch as fetch_new_blocks;
pub(crate) use original_check::{holds_now, lacks};
pub(crate) use previews::fetch as fetch_previews;
pub(crate) use segment_position::last_segment;
pub use segments::SegmentError;
pub(crate) use segments::{check as check_segment, has as has_segment, read as read_segment};
pub(crate) use voting::prepare as prepare_to_vote;

/// How long to wait for a bucket's contents to be checked. After that a setting is accepted
/// unchecked.
const ASK: Duration = Duration::from_secs(5);

/// How long closing waits for the bucket.
const FINISH_TIME_MAX: Duration = Duration::from_secs(3);

/// Starts to store originals, ledger and checkpoints in the bucket, whenever one is set. Also
/// downloads new blocks of the ledger from there while no quorum is reachable. Runs in the
/// background until the library closes. A long-running process needs this, a short command does
/// not.
pub fn start(library: &Library) {
    background::start(library, storing::Storing::default());
    background::start(library, bundles::Carrying::default());
    background::start(library, moving::Moving::default());
    background::start(library, purging::Purging);
    background::start(library, checking::Checking);
    background::start(library, ledger::Ledger::default());
    background::start(library, checkpoints::Checkpoints::default());
    background::start(library, voting::Voting);
    background::start(library, crate::restore::RecordingBackupChoice);
    background::start(library, new_blocks::NewBlocks::default());
    background::start(library, diverged::Diverged::default());
}

/// Stores the last changes while the library closes. The PC may stay off for weeks.
pub(crate) async fn finish(library: &Library) {
    let is_behind = status(library).is_some_and(|status| status.blocks_behind > Some(0));
    if is_behind && library.may_record() && library.bucket().connected_name().is_some() {
        let flush = async {
            bundles::flush(library, &*library.bucket().open().await?.ok()?)
                .await
                .ok()
        };
        if !matches!(
            tokio::time::timeout(FINISH_TIME_MAX, flush).await,
            Ok(Some(()))
        ) {
            tracing::warn!(
                "the last changes are not in the backup; they are stored after the next start"
            );
        }
    }
}

/// The status of the bucket on this device. `None` if none is set.
pub fn status(library: &Library) -> Option<Status> {
    let status = library.bucket().status()?;
    let blocks = library.node().tip().height + 1;
    let counts = library.copy_counts().borrow();
    let name = library.bucket().name();
    let counted = name.and_then(|name| counts.as_ref()?.bucket(&name));
    let backed_up = status
        .backed_up
        .filter(|(height, _)| height + 1 == blocks)
        .map_or(0, |(_, batches)| batches);
    let changes_behind = library
        .node()
        .watch_pending()
        .borrow()
        .saturating_sub(backed_up) as u64;
    let address = status.bucket.as_deref().unwrap_or_default();
    let is_checked =
        status.checked == Some(*library.bucket().disk_changes().borrow()) || !library.may_record();
    // The backup has gone on without a removed device, which is no fault of the backup.
    let trouble = status
        .trouble
        .map(|trouble| match crate::household::is_removed(library) {
            true => {
                "this device was removed, so it no longer uses the household's backup".to_owned()
            }
            false => trouble,
        });
    Some(Status {
        changes_behind,
        trouble,
        is_on_own_disk: library.bucket().is_on_own_disk(address) == Some(true),
        votes: library.node().bucket_voter().is_some(),
        originals: counted.map(|counted| counted.stored.saturating_sub(status.lost)),
        // The count may be a moment old. Originals that arrived since must be stored, too.
        waiting: counted.map(|counted| counted.waiting.max(status.waiting.unwrap_or(0))),
        blocks_behind: status
            .blocks
            .map(|held| blocks.saturating_sub(held) + changes_behind.min(1))
            .filter(|behind| *behind > 0 || is_checked),
        disks: disks::disks(library, counts.as_ref()),
        ..status
    })
}

/// Notes originals that the household has stored in the bucket but that are missing there, while
/// the ledger does not record this yet.
pub(crate) fn found_missing(library: &Library, lost: &BTreeSet<PhotoId>) {
    let link = library.bucket();
    link.note(|status| status.lost = lost.len() as u64);
    match (lost.first(), link.name()) {
        (Some(first), Some(bucket)) => {
            let lost = lost.len();
            let told = format!(
                "{lost} originals that the household had stored are missing in the backup {bucket}, for example {first}. Make sure that no person and no lifecycle rule deletes anything there. If you have another copy of them, import it"
            );
            link.report_problem(Work::Lost, &told);
        }
        _ => link.clear_problem(Work::Lost),
    }
}

/// An original is missing in the bucket. Checks it for further ones.
pub(crate) fn request_check(library: &Library) {
    match library.bucket().connected_name() {
        Some(name) if name.starts_with("file:") => checking::request_check(library, &name),
        Some(_) => library.bucket().notify_disk_change(),
        None => {}
    }
}

/// Has the backup checked. Each of its disks is checked when it is next connected.
pub(crate) fn request_scrub(library: &Library) -> Result<(), LibraryError> {
    if let Some(address) = library.bucket().address() {
        for name in library.shown().view().stored_at(&address)?.keys() {
            checking::request_check(library, name);
        }
    }
    Ok(())
}

/// Whether the household has stored an original in the bucket with this name.
pub(crate) async fn is_stored(
    library: &Library,
    id: PhotoId,
    name: &str,
) -> Result<bool, LibraryError> {
    let stored = stored(library, id).await?;
    Ok(stored.iter().any(|(bucket, _)| bucket == name))
}

async fn stored(library: &Library, id: PhotoId) -> Result<Vec<(String, i64)>, LibraryError> {
    let stored = library.read(move |catalog| Ok(catalog.stored(&id)?));
    Ok(stored.await?.value)
}

/// The name of a photo's original in the bucket.
pub(crate) const fn original_id(id: PhotoId, generation: Height) -> OriginalId {
    OriginalId::new(id.0).with_generation(generation)
}

/// Rejects a bucket that should be encrypted but holds unencrypted data, or the other way round. A
/// bucket that cannot be checked is accepted; [`status`] reports its problems later.
pub(crate) async fn check_kind(
    library: &Library,
    address: &str,
    encrypted: bool,
) -> Result<(), LibraryError> {
    let Ok(bucket) = connect(library.layout().root(), address) else {
        return Ok(());
    };
    match tokio::time::timeout(ASK, bucket.contents()).await {
        Ok(Ok(contents)) => match bucket.unfit(contents, encrypted) {
            Some(unfit) => Err(LibraryError::Bucket(unfit)),
            None => Ok(()),
        },
        Ok(Err(_)) | Err(_) => Ok(()),
    }
}

/// The bytes of an original as a stream.
type Bytestream = BoxStream<'static, std::io::Result<Bytes>>;

/// Reads the bytes of an original from the bucket, starting at `offset`. Returns only bytes that
/// have been verified. `None` if the bucket does not have the original, or if none is set.
///
/// # Errors
/// [`LibraryError::Bucket`] if the bucket fails.
pub(crate) async fn fetch(
    library: &Library,
    id: PhotoId,
    size: u64,
    offset: u64,
) -> Result<Option<Bytestream>, LibraryError> {
    let Some(bucket) = library.bucket().open().await else {
        return Ok(None);
    };
    let object = original_check::object(library, id).await?;
    let bucket = bucket?;
    match open_at(&bucket, object, size, offset).await {
        Ok(bytes) => {
            let here = library.clone();
            let bytes = bytes.inspect_err(move |error| {
                if let BucketError::Damaged { .. } = error {
                    here.suspect_copies().bucket(id);
                }
            });
            Ok(Some(bytes.map_err(std::io::Error::other).boxed()))
        }
        Err(BucketError::Missing { .. }) => {
            library.suspect_copies().bucket(id);
            moving::fetch_elsewhere(library, &bucket, id, size, offset).await
        }
        Err(error) => {
            if let BucketError::Damaged { .. } = error {
                library.suspect_copies().bucket(id);
            }
            Err(LibraryError::Bucket(error))
        }
    }
}

/// Like [`fetch`], but from the bucket that this device was restored from. The household may use
/// another one.
///
/// # Errors
/// Same as [`fetch`].
pub(crate) async fn fetch_from_origin(
    library: &Library,
    id: PhotoId,
    size: u64,
    offset: u64,
) -> Result<Option<Bytestream>, LibraryError> {
    let Some(bucket) = library.origin().open().await else {
        return Ok(None);
    };
    let object = original_check::object(library, id).await?;
    let bucket = bucket?;
    match open_at(bucket, object, size, offset).await {
        Ok(bytes) => Ok(Some(bytes.map_err(std::io::Error::other).boxed())),
        Err(BucketError::Missing { .. }) => {
            moving::fetch_elsewhere(library, bucket, id, size, offset).await
        }
        Err(error) => Err(LibraryError::Bucket(error)),
    }
}

async fn open_at(
    bucket: &Bucket,
    object: OriginalId,
    size: u64,
    offset: u64,
) -> Result<BoxStream<'static, Result<Bytes, BucketError>>, BucketError> {
    match offset {
        0 => bucket.original(object, size).await,
        _ => bucket.original_range(object, size, offset..size).await,
    }
}
