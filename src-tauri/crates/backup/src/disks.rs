//! Identifies the backup at the bucket's address when that is a folder. Several disks may alternate
//! there. It may also be an empty mount point or another household's backup.
//!
//! Each backup has a marker file with an id. In the ledger, the first backup at an address has just
//! the address as its name, as versions before bbfd3aa expect. Each further one has the address, `#` and
//! its id. So the household knows what each disk holds. The user adds a disk explicitly. A disk
//! that already holds this household's ledger is added automatically.

use kinfolio_bucket::Bucket;
use kinfolio_core::backup_name::disk_of;
use kinfolio_core::copy_counts::CopyCounts;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_node::TaskName;

use crate::claim::{Turn, claim, finish, may_claim};
use crate::error::{BackupError, bucket_error};
use crate::link::Disk;
use crate::marker::{DiskError, Mark, mark_of};
use crate::{Backup, check_request, segment_position};

/// Whether a bucket has a marker.
pub(crate) enum Marked {
    /// It already had one.
    Before,
    /// It has one now, and must be opened again.
    Now,
    /// It cannot be decided at the moment which disk it is.
    NotYet,
}

/// Writes the folder's marker before anything is recorded as stored there.
pub(crate) async fn marked(backup: &Backup, bucket: &Bucket) -> Result<Marked> {
    if bucket.is_marked() {
        return Ok(Marked::Before);
    }
    if !backup.may_record() {
        return Ok(Marked::NotYet);
    }
    let address = bucket.to_string();
    // Two PCs may have different disks at the same address.
    let task = format!("mark the first backup disk at {address}");
    let task = TaskName::new(task.as_bytes()).map_err(BackupError::Task)?;
    let (token, first) = match may_claim(backup) {
        // If another PC does the same with another disk, each check of a disk corrects the records.
        false => (None, true),
        true => match claim(backup, &task).await? {
            Turn::Ours(token) => (Some(token), true),
            // This may be the first disk, with its marker deleted.
            Turn::Done => (None, segment_position::fits(backup, bucket).await?),
            Turn::Theirs | Turn::Undecided => return Ok(Marked::NotYet),
        },
    };
    let name = put_mark(backup, bucket, first).await?;
    if let Some(token) = token {
        finish(backup, task, token).await?;
    }
    if let Some(name) = name {
        // Earlier records of what is stored there did not distinguish disks.
        check_request::request_check(backup, &name);
    }
    Ok(Marked::Now)
}

/// Writes a bucket's marker and returns the bucket's new name. `None` if another device was faster.
async fn put_mark(backup: &Backup, bucket: &Bucket, first: bool) -> Result<Option<String>> {
    bucket.reach().await.map_err(bucket_error)?;
    if mark_of(bucket).await?.is_some() {
        return Ok(None);
    }
    let mark = Mark::new(backup.node().status().household_id, first);
    let bytes = serde_json::to_vec_pretty(&mark).map_err(|error| {
        let error = std::io::Error::other(error);
        LibraryError::io("write", "the backup's mark".as_ref(), error)
    })?;
    let damaged = !matches!(bucket.mark().await, Ok(None));
    let put = bucket.set_mark(bytes.into(), damaged).await;
    let put = put.map_err(bucket_error)?;
    Ok(put.then(|| mark.name(&bucket.to_string())))
}

/// Starts a new backup on the connected disk, unless it already is one of this household's backups.
///
/// # Errors
/// No bucket is set, it is not a folder, or it holds another household's backup.
pub async fn add_disk(backup: &Backup) -> Result<()> {
    let link = backup.link();
    let refused = match link.open().await {
        None => return Err(BackupError::NoBucket.into()),
        Some(Ok(bucket)) if !bucket.is_folder() => {
            let bucket = bucket.to_string();
            return Err(DiskError::NoFolder { bucket }.into());
        }
        // The disk is in use, or will be added automatically.
        Some(Ok(_)) => return Ok(()),
        Some(Err(error)) => error,
    };
    if !matches!(
        refused.of_feature(),
        Some(DiskError::Empty { .. } | DiskError::Foreign { .. })
    ) {
        return Err(refused);
    }
    let bucket = link.open_unchecked().await?;
    put_mark(backup, &bucket, false).await?;
    match link.open().await {
        Some(Err(error)) => Err(error),
        Some(Ok(_)) | None => Ok(()),
    }
}

/// The disks that alternate at the bucket's address, the first one first.
pub(crate) fn disks(
    backup: &Backup,
    here: Option<String>,
    counts: Option<&CopyCounts>,
) -> Vec<Disk> {
    let here = here.filter(|name| name.starts_with("file:"));
    let Some(counts) = counts else {
        return Vec::new();
    };
    let mut known = counts.disks.clone();
    if let Some(here) = &here {
        known.entry(here.clone()).or_insert(0);
    }
    let disk = |(name, originals): (String, u64)| Disk {
        id: disk_of(&name).map(str::to_owned),
        here: here.as_ref() == Some(&name),
        originals,
        seen_ms: segment_position::noted_ms(backup.layout(), &name),
    };
    known.into_iter().map(disk).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::credentials::connect;

    #[tokio::test(flavor = "multi_thread")]
    async fn a_slower_device_does_not_overwrite_the_marker_of_a_faster_one() {
        let folder = tempfile::tempdir().unwrap();
        let (backup, nas) = crate::tests::new_backup(folder.path()).await;

        let address = format!("file://{}", nas.display());
        // Both opened it before it had a marker.
        let open = || connect(&nas, &address).unwrap().guarded(&address, false);
        let (fast, late) = (open(), open());
        let first = put_mark(&backup, &fast, true).await.unwrap();
        assert_eq!(first.as_deref(), Some(&*address));
        assert_eq!(put_mark(&backup, &late, false).await.unwrap(), None);
        let mark = mark_of(&late).await.unwrap().unwrap();
        assert_eq!(mark.name(&address), address);
        backup.close().await;
    }
}
