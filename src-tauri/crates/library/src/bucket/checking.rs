//! Checks all originals that a backup should hold: with each scrub, and if there is a reason for doubt, such as a
//! missing marker, an older copy or a missing original. Missing and damaged originals are removed from the records in
//! the ledger, so that they are stored again.
//!
//! The progress is saved on disk for each backup. The check continues after a restart, and when the disk is connected
//! again. It finds the length of every original in one listing, and hashes a random sample.

use std::fs;
use std::path::PathBuf;
use std::time::Duration;

use futures_util::{StreamExt, stream};
use kinfolio_bucket::{Bucket, BucketError, Inventory, OriginalId};
use kinfolio_catalog::{Cursor, LibraryEdit, PhotoId};
use kinfolio_common::random;

use super::link::Work;
use super::{original_id, segment_position};
use crate::background::{Change, Errors, Next, Worker};
use crate::edit::{PHOTOS_PER_PAYLOAD, send};
use crate::error::LibraryError;
use crate::layout::Layout;
use crate::library::Library;

/// Photos looked up in one step.
const LOOK_MAX: usize = 1024;

/// Originals checked in parallel.
const AT_ONCE: usize = 8;

/// About this many bytes are hashed in one check of a folder, and of a cloud, which charges for downloads.
const FOLDER_SAMPLE_BYTES: u64 = 8 << 30;
const CLOUD_SAMPLE_BYTES: u64 = 256 << 20;

/// Pause while the backup cannot be checked yet.
const LATER: Duration = Duration::from_secs(10);

/// Notes that the backup with this name must be checked from the first original on.
pub(super) fn request_check(library: &Library, name: &str) {
    let path = path(library.layout(), name);
    if let Err(error) = fs::write(&path, "") {
        tracing::warn!(%error, path = %path.display(), "cannot save that a backup must be checked");
    }
    library.bucket().notify_disk_change();
}

fn path(layout: &Layout, name: &str) -> PathBuf {
    segment_position::of_disk(&layout.bucket_check(), name)
}

/// Checks the connected backup if it is marked.
pub(super) struct Checking;

impl Worker for Checking {
    const ERRORS: Errors = Errors::Bucket(Work::Check);
    const CHANGES: &'static [Change] = &[Change::BackupDisk];

    async fn round(&mut self, library: &Library) -> Result<Next, LibraryError> {
        let Some(bucket) = library.bucket().open().await else {
            return Ok(Next::Change);
        };
        let bucket = bucket?;
        let name = bucket.to_string();
        let path = path(library.layout(), &name);
        let Ok(noted) = fs::read_to_string(&path) else {
            return Ok(Next::Change);
        };
        if !bucket.is_marked() || !library.may_record() {
            return Ok(Next::Within(LATER));
        }
        let inventory = bucket.inventory().await.map_err(LibraryError::Bucket)?;
        let mut seen = Cursor {
            height: noted.trim().parse().ok(),
            pending: None,
        };
        let mut lost = 0;
        loop {
            let (stored, upto) = stored(library, &name, seen).await?;
            let missing = missing(&bucket, &inventory, stored).await?;
            lost += missing.len();
            take_back(library, &name, &missing).await?;
            if upto == seen {
                break;
            }
            seen = upto;
            let seen = seen.height.map(|seen| seen.to_string()).unwrap_or_default();
            fs::write(&path, seen).map_err(|source| LibraryError::io("write", &path, source))?;
        }
        fs::remove_file(&path).map_err(|source| LibraryError::io("remove", &path, source))?;
        match lost {
            0 => tracing::info!(bucket = name, "checked the backup: nothing is missing"),
            lost => {
                tracing::warn!(
                    bucket = name,
                    lost,
                    "checked the backup: originals were missing and will be stored again"
                );
            }
        }
        Ok(Next::Change)
    }
}

/// An original, its name in the bucket, and its length in bytes.
type Stored = (PhotoId, OriginalId, u64);

/// A batch of originals that the ledger lists in this bucket, from photos that changed after a
/// cursor, and the cursor that the batch reaches.
async fn stored(
    library: &Library,
    name: &str,
    seen: Cursor,
) -> Result<(Vec<Stored>, Cursor), LibraryError> {
    let name = name.to_owned();
    let look = library.read(move |catalog| {
        let (ids, upto) = catalog.changes(seen, LOOK_MAX)?;
        let mut stored = Vec::new();
        for id in ids {
            let is_stored = catalog.stored(&id)?.iter().any(|(one, _)| *one == name);
            if is_stored && let Some(photo) = catalog.photo(&id)? {
                stored.push((id, original_id(id, catalog.generation(&id)?), photo.size));
            }
        }
        Ok((stored, upto))
    });
    Ok(look.await?.value)
}

/// The originals that are missing, have the wrong length, or are in the sample and damaged.
async fn missing(
    bucket: &Bucket,
    inventory: &Inventory,
    stored: Vec<Stored>,
) -> Result<Vec<PhotoId>, LibraryError> {
    let budget = if bucket.is_folder() {
        FOLDER_SAMPLE_BYTES
    } else {
        CLOUD_SAMPLE_BYTES
    };
    let looks = stored.into_iter().map(|(id, object, size)| async move {
        let is_sampled =
            size <= budget && u64::from_le_bytes(random()) % inventory.bytes.max(1) < budget;
        let found = match inventory.has(object, size) {
            true if is_sampled => bucket.verify_original(object, size).await,
            true => Ok(()),
            // It may have been stored after the listing.
            false => bucket.measure_original(object, size).await,
        };
        (id, found)
    });
    let mut looks = stream::iter(looks).buffer_unordered(AT_ONCE);
    let mut missing = Vec::new();
    while let Some((id, found)) = looks.next().await {
        match found {
            Ok(()) | Err(BucketError::Archived { .. }) => {}
            Err(BucketError::Missing { .. } | BucketError::Damaged { .. }) => missing.push(id),
            Err(error) => return Err(LibraryError::Bucket(error)),
        }
    }
    Ok(missing)
}

/// Records in the ledger that the bucket does not hold these originals.
async fn take_back(library: &Library, name: &str, missing: &[PhotoId]) -> Result<(), LibraryError> {
    for part in missing.chunks(PHOTOS_PER_PAYLOAD) {
        let edit = LibraryEdit::Lost {
            originals: part.to_vec(),
            bucket: Some(name.to_owned()),
        };
        send(library, vec![edit.encode()]).await?;
    }
    Ok(())
}
