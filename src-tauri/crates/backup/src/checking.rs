//! Checks all originals that a backup should hold. Missing and damaged ones are removed from the records in the ledger,
//! so that they are stored again.
//!
//! Whenever the backup is opened, one listing gives the length of every original: the same address may lead to an older
//! copy, another disk or another provider by now. A scrub, or a reason for doubt such as a missing marker, also hashes
//! a random sample. Its progress is saved for each backup, so it continues after a restart or a swap of disks.

use std::time::Duration;

use futures_util::{StreamExt, stream};
use kinfolio_bucket::{Bucket, BucketError, Inventory, OriginalId};
use kinfolio_catalog::{BackupFolder, Cursor, FeatureLevel, LibraryEdit, PhotoId};
use kinfolio_common::files;
use kinfolio_core::background::{Change, Errors, Next, Worker};
use kinfolio_core::backup_name::address_of;
use kinfolio_core::error::{IoContext, Result};
use kinfolio_core::files::StateFile;
use kinfolio_core::services::BackupPlace;
use kinfolio_core::shown;
use kinfolio_core::submit::{PHOTOS_PER_PAYLOAD, send};
use kinfolio_environment::random;

use crate::error::bucket_error;
use crate::original_check::original_id;
use crate::work::Work;
use crate::{Backup, check_request, new_blocks};

/// Photos looked up in one step.
const LOOK_MAX: usize = 1024;

/// Originals checked in parallel.
const AT_ONCE: usize = 8;

/// About this many bytes are hashed in one check of a folder, and of a cloud, which charges for downloads.
const FOLDER_SAMPLE_BYTES: u64 = 8 << 30;
const CLOUD_SAMPLE_BYTES: u64 = 256 << 20;

/// Pause while the backup cannot be checked yet.
const LATER: Duration = Duration::from_secs(10);

/// Checks the connected backup if it is marked.
pub(crate) struct Checking;

impl Worker<Backup> for Checking {
    const IS_BULK: bool = true;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.link().report(Work::Check, error));
    const CHANGES: &'static [Change] = &[Change::BackupDisk, Change::Household];

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let Some(bucket) = backup.link().open().await.transpose()? else {
            return Ok(Next::Change);
        };
        let name = bucket.to_string();
        let occasion = Some(*backup.link().disk_changes().borrow());
        if backup
            .link()
            .status()
            .is_some_and(|status| status.checked == occasion)
        {
            return Ok(Next::Change);
        }
        if !bucket.is_marked() || !backup.may_record() {
            return Ok(Next::Within(LATER));
        }
        record_disk(backup, &name).await?;
        let lost = check(backup, &bucket).await?;
        backup.link().note(|status| status.checked = occasion);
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

/// Returns the number of originals that were missing or damaged.
async fn check(backup: &Backup, bucket: &Bucket) -> Result<usize> {
    // Originals that were purged while this device was off must not be stored again. Other work reports any error.
    if new_blocks::fetch(backup).await.is_ok_and(|is_new| is_new) {
        shown::update(backup).await?;
    }
    let name = bucket.to_string();
    let path = check_request::path(backup.layout(), &name);
    let progress = StateFile::json(path.clone());
    let sampled_to = path.exists().then(|| progress.read_cache());
    let inventory = bucket.inventory().await.map_err(bucket_error)?;
    let (mut seen, mut lost) = (Cursor::default(), 0);
    loop {
        let (stored, upto) = stored(backup, &name, seen).await?;
        let budget = match sampled_to.is_some_and(|height| upto.height >= height) {
            true if bucket.is_folder() => FOLDER_SAMPLE_BYTES,
            true => CLOUD_SAMPLE_BYTES,
            false => 0,
        };
        let missing = missing(bucket, &inventory, stored, budget).await?;
        if !bucket.is_in_place() {
            return Err(bucket_error(BucketError::Replaced { bucket: name }));
        }
        lost += missing.len();
        take_back(backup, &name, &missing).await?;
        if std::mem::replace(&mut seen, upto) == upto {
            break;
        }
        if let Some(height) = seen.height.filter(|_| budget > 0) {
            progress.write_cache(&height);
        }
    }
    if sampled_to.is_some() {
        files::remove_file(&path).doing("remove", &path)?;
    }
    Ok(lost)
}

/// Tells the other devices whether the backup's folder is on this device's disk. They cannot see that.
async fn record_disk(backup: &Backup, name: &str) -> Result<()> {
    let address = address_of(name).to_owned();
    let Some(is_on_own_disk) = backup.link().is_on_own_disk(&address) else {
        return Ok(());
    };
    let found = BackupFolder {
        address,
        is_on_own_disk,
    };
    record_folder(backup, found).await
}

/// Records this device's backup folder, unless the ledger has it already.
pub(crate) async fn record_folder(backup: &Backup, found: BackupFolder) -> Result<()> {
    let view = backup.shown().view();
    let is_news = view.levels()?.level() >= FeatureLevel::BACKUP_FOLDERS
        && view.backup_folders()?.get(&backup.device().0) != Some(&found);
    drop(view);
    if is_news {
        send(backup, vec![LibraryEdit::BackupFound(found).encode()]).await?;
    }
    Ok(())
}

/// An original, its name in the bucket, and its length in bytes.
type Stored = (PhotoId, OriginalId, u64);

/// A batch of originals that the ledger lists in this bucket, from photos that changed after a
/// cursor, and the cursor that the batch reaches.
async fn stored(backup: &Backup, name: &str, seen: Cursor) -> Result<(Vec<Stored>, Cursor)> {
    let name = name.to_owned();
    let look = backup.read(move |catalog| {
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
    look.await
}

/// The originals that are missing, have the wrong length, or are damaged and in a sample of about `budget` bytes.
async fn missing(
    bucket: &Bucket,
    inventory: &Inventory,
    stored: Vec<Stored>,
    budget: u64,
) -> Result<Vec<PhotoId>> {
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
            Err(error) => return Err(bucket_error(error)),
        }
    }
    Ok(missing)
}

/// Records in the ledger that the bucket does not hold these originals.
async fn take_back(backup: &Backup, name: &str, missing: &[PhotoId]) -> Result<()> {
    for part in missing.chunks(PHOTOS_PER_PAYLOAD) {
        let edit = LibraryEdit::Lost {
            originals: part.to_vec(),
            bucket: Some(name.to_owned()),
        };
        send(backup, vec![edit.encode()]).await?;
    }
    Ok(())
}
