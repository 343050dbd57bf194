//! Identifies the backup at the bucket's address when that is a folder. Several disks may alternate
//! there. It may also be an empty mount point or another household's backup.
//!
//! Each backup has a marker file with an id. In the ledger, the first backup at an address has just
//! the address as its name, as released versions expect. Each further one has the address, `#` and
//! its id. So the household knows what each disk holds. The user adds a disk explicitly. A disk
//! that already holds this household's ledger is added automatically.

use std::fs;

use kinfolio_bucket::{Bucket, BucketError};
use kinfolio_catalog::Catalog;
use kinfolio_common::{now_ms, random};
use kinfolio_node::{HouseholdId, Node, TaskName};
use serde::{Deserialize, Serialize};

use super::branches::Part;
use super::checkpoints::may_claim;
use super::claim::{Turn, claim, finish};
use super::segments::{SegmentError, check, read};
use super::{checking, segment_position};
use crate::copy_counts::CopyCounts;
use crate::error::LibraryError;
use crate::layout::Layout;
use crate::library::Library;

/// Explains the marker file to someone who opens it. Only in backups that are not encrypted.
const ABOUT: &str = "This folder is a backup of Kinfolio. Leave this file as it is, and do not copy it to other backups.";

/// Length of a disk's id in bytes.
const ID_BYTES: usize = 4;

/// Entries that a new file system has by itself.
const NOBODYS: [&str; 3] = ["lost+found", "System Volume Information", ".Trash-1000"];

/// Why nothing is stored in the folder at the bucket's address.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DiskError {
    /// The folder is empty, but the backup was not.
    #[error(
        "the backup folder {bucket} is empty, so nothing is stored there: its disk may not be connected. Connect the disk, or start a new backup in this folder with `kinfolio household --add-disk`"
    )]
    Empty {
        /// The bucket's address.
        bucket: String,
    },
    /// The folder holds other files.
    #[error(
        "the folder {bucket} does not hold this household's backup, so nothing is stored there. Connect the backup disk, or start a new backup in this folder with `kinfolio household --add-disk`"
    )]
    Foreign {
        /// The bucket's address.
        bucket: String,
    },
    /// The folder holds another household's backup.
    #[error(
        "the folder {bucket} holds another household's backup, so nothing is stored there: connect this household's disk, or use another folder"
    )]
    OtherHousehold {
        /// The bucket's address.
        bucket: String,
    },
    /// Disks can only alternate in a folder.
    #[error(
        "the backup {bucket} is not in a folder, so it cannot have several disks: use the folder where the disks are mounted"
    )]
    NoFolder {
        /// The bucket's address.
        bucket: String,
    },
    /// The disk that this device was restored from is not connected.
    #[error(
        "the disk at {bucket} is not the one that this device was restored from: connect that one"
    )]
    OtherOrigin {
        /// The bucket's address.
        bucket: String,
    },
}

/// What is at the bucket's address instead of a usable backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refused {
    /// Nothing, perhaps an empty mount point.
    Empty,
    /// Other files.
    Foreign,
    /// Another household's backup.
    OtherHousehold,
}

/// One of the disks that alternate at the bucket's address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disk {
    /// Its id. `None` for the first disk.
    pub id: Option<String>,
    /// Whether it is connected.
    pub here: bool,
    /// Number of originals that it is known to hold.
    pub originals: u64,
    /// When this device last stored a part of the ledger there, in Unix milliseconds.
    pub seen_ms: Option<i64>,
}

/// A backup's marker file, as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Mark {
    #[serde(default)]
    about: String,
    household: String,
    /// The backup's id.
    disk: String,
    /// In Unix milliseconds.
    made_ms: i64,
    /// Whether its name is the address alone.
    first: bool,
}

impl DiskError {
    /// What the refused folder holds, if this error is about a folder's contents.
    pub(crate) fn refused(&self) -> Option<Refused> {
        match self {
            Self::Empty { .. } => Some(Refused::Empty),
            Self::Foreign { .. } => Some(Refused::Foreign),
            Self::OtherHousehold { .. } => Some(Refused::OtherHousehold),
            Self::NoFolder { .. } | Self::OtherOrigin { .. } => None,
        }
    }
}

impl Mark {
    fn new(household: HouseholdId, first: bool) -> Self {
        Self {
            about: ABOUT.to_owned(),
            household: household.to_string(),
            disk: hex::encode(random::<ID_BYTES>()),
            made_ms: now_ms(),
            first,
        }
    }

    /// The household's name for the backup at this address.
    pub(crate) fn name(&self, address: &str) -> String {
        match self.first {
            true => address.to_owned(),
            false => format!("{address}#{}", self.disk),
        }
    }
}

/// The disk id in a bucket's name. `None` for the first disk at its address, and for cloud storage.
pub(crate) fn disk_of(name: &str) -> Option<&str> {
    name.split_once('#').map(|(_, disk)| disk)
}

/// The address in a bucket's name.
pub(crate) fn address_of(name: &str) -> &str {
    name.split_once('#').map_or(name, |(address, _)| address)
}

/// The bucket's marker. `None` if it has none that can be read.
pub(crate) async fn mark_of(bucket: &Bucket) -> Result<Option<Mark>, LibraryError> {
    match bucket.mark().await {
        Ok(mark) => Ok(mark.and_then(|mark| serde_json::from_slice(&mark).ok())),
        Err(BucketError::Damaged { .. }) => Ok(None),
        Err(error) => Err(LibraryError::Bucket(error)),
    }
}

/// What a device knows about its household without a request to the bucket.
pub(crate) struct KnownHousehold {
    pub(crate) layout: Layout,
    pub(crate) catalog: Catalog,
    pub(crate) node: Node,
}

impl KnownHousehold {
    /// The bucket in this folder, with the household's name for it, and bound to the disk that is
    /// connected now.
    ///
    /// # Errors
    /// [`LibraryError::Disk`] if the folder holds something else.
    pub(super) async fn recognise(&self, bucket: Bucket) -> Result<Bucket, LibraryError> {
        let address = bucket.to_string();
        let household = self.node.status().household_id;
        // Before the marker is read, so that one that is written from now on counts as new.
        let unmarked = bucket.clone().guarded(&address, false);
        if let Some(mark) = mark_of(&bucket).await? {
            return match mark.household == household.to_string() {
                true => Ok(bucket.guarded(&mark.name(&address), true)),
                false => Err(DiskError::OtherHousehold { bucket: address }.into()),
            };
        }
        if holds_ledger(&bucket, household).await? || !self.is_used(&address).await? {
            return Ok(unmarked);
        }
        Err(match is_empty(&bucket) {
            true => DiskError::Empty { bucket: address }.into(),
            false => DiskError::Foreign { bucket: address }.into(),
        })
    }

    /// Whether the household already has a backup at this address.
    async fn is_used(&self, address: &str) -> Result<bool, LibraryError> {
        if segment_position::is_noted(&self.layout, address) {
            return Ok(true);
        }
        let (catalog, address) = (self.catalog.clone(), address.to_owned());
        let look = move || Ok(!catalog.view()?.stored_at(&address)?.is_empty());
        let looked = tokio::task::spawn_blocking(look).await;
        looked.map_err(|_| LibraryError::Closing)?
    }
}

/// Whether the bucket holds this household's ledger.
async fn holds_ledger(bucket: &Bucket, household: HouseholdId) -> Result<bool, LibraryError> {
    let first = Part {
        line: None,
        from: 0,
        to: None,
    };
    match read(bucket, &first, 0).await {
        Ok(Some(segment)) => match check(bucket, 0, &segment, household, 0) {
            Err(SegmentError::OtherHousehold { bucket, .. }) => {
                Err(DiskError::OtherHousehold { bucket }.into())
            }
            Ok(()) | Err(_) => Ok(true),
        },
        Ok(None) => Ok(false),
        // The task that stores the ledger reports this error.
        Err(LibraryError::Segment(_)) => Ok(true),
        Err(error) => Err(error),
    }
}

/// Whether its folder is empty, apart from entries of the file system.
fn is_empty(bucket: &Bucket) -> bool {
    let entries = bucket.folder().and_then(|folder| fs::read_dir(folder).ok());
    let mut names = entries.into_iter().flatten().flatten();
    names.all(|entry| NOBODYS.iter().any(|name| entry.file_name() == *name))
}

/// Whether a bucket has a marker.
pub(super) enum Marked {
    /// It already had one.
    Before,
    /// It has one now, and must be opened again.
    Now,
    /// It cannot be decided at the moment which disk it is.
    NotYet,
}

/// Writes the folder's marker before anything is recorded as stored there.
pub(super) async fn marked(library: &Library, bucket: &Bucket) -> Result<Marked, LibraryError> {
    if bucket.is_marked() {
        return Ok(Marked::Before);
    }
    if !library.may_record() {
        return Ok(Marked::NotYet);
    }
    let address = bucket.to_string();
    // Two PCs may have different disks at the same address.
    let task = format!("mark the first backup disk at {address}");
    let task = TaskName::new(task.as_bytes()).map_err(LibraryError::Task)?;
    let (token, first) = match may_claim(library) {
        // If another PC does the same with another disk, each check of a disk corrects the records.
        false => (None, true),
        true => match claim(library, &task).await? {
            Turn::Ours(token) => (Some(token), true),
            // This may be the first disk, with its marker deleted.
            Turn::Done => (None, segment_position::fits(library, bucket).await?),
            Turn::Theirs | Turn::Undecided => return Ok(Marked::NotYet),
        },
    };
    let name = put_mark(library, bucket, first).await?;
    if let Some(token) = token {
        finish(library, task, token).await?;
    }
    if let Some(name) = name {
        // Earlier records of what is stored there did not distinguish disks.
        checking::request_check(library, &name);
    }
    Ok(Marked::Now)
}

/// Writes a bucket's marker and returns the bucket's new name. `None` if another device was faster.
async fn put_mark(
    library: &Library,
    bucket: &Bucket,
    first: bool,
) -> Result<Option<String>, LibraryError> {
    bucket.reach().await.map_err(LibraryError::Bucket)?;
    if mark_of(bucket).await?.is_some() {
        return Ok(None);
    }
    let mark = Mark::new(library.node().status().household_id, first);
    let bytes = serde_json::to_vec_pretty(&mark).map_err(|error| {
        let error = std::io::Error::other(error);
        LibraryError::io("write", "the backup's mark".as_ref(), error)
    })?;
    let damaged = !matches!(bucket.mark().await, Ok(None));
    let put = bucket.set_mark(bytes.into(), damaged).await;
    let put = put.map_err(LibraryError::Bucket)?;
    Ok(put.then(|| mark.name(&bucket.to_string())))
}

/// Starts a new backup on the connected disk, unless it already is one of this household's backups.
///
/// # Errors
/// No bucket is set, it is not a folder, or it holds another household's backup.
pub async fn add_disk(library: &Library) -> Result<(), LibraryError> {
    let link = library.bucket();
    let refused = match link.open().await {
        None => return Err(LibraryError::NoBucket),
        Some(Ok(bucket)) if !bucket.is_folder() => {
            let bucket = bucket.to_string();
            return Err(DiskError::NoFolder { bucket }.into());
        }
        // The disk is in use, or will be added automatically.
        Some(Ok(_)) => return Ok(()),
        Some(Err(error)) => error,
    };
    match refused {
        LibraryError::Disk(DiskError::Empty { .. } | DiskError::Foreign { .. }) => {}
        error => return Err(error),
    }
    let bucket = link.open_unchecked().await?;
    put_mark(library, &bucket, false).await?;
    match link.open().await {
        Some(Err(error)) => Err(error),
        Some(Ok(_)) | None => Ok(()),
    }
}

/// The disks that alternate at the bucket's address, the first one first.
pub(super) fn disks(library: &Library, counts: Option<&CopyCounts>) -> Vec<Disk> {
    let here = library.bucket().connected_name();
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
        seen_ms: segment_position::noted_ms(library.layout(), &name),
    };
    known.into_iter().map(disk).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bucket::connect;
    use crate::{Founding, founding};

    #[tokio::test(flavor = "multi_thread")]
    async fn a_device_that_is_late_leaves_the_marker_of_a_faster_one() {
        let folder = tempfile::tempdir().unwrap();
        let (root, nas) = (folder.path().join("here"), folder.path().join("nas"));
        fs::create_dir(&nas).unwrap();
        let founding = Founding {
            household: "Test".to_owned(),
            device: "Here".to_owned(),
        };
        founding::found(&root, &founding).unwrap();
        let library = Library::open(&root).await.unwrap();
        let address = format!("file://{}", nas.display());
        // Both opened it before it had a marker.
        let open = || connect(&nas, &address).unwrap().guarded(&address, false);
        let (fast, late) = (open(), open());
        let first = put_mark(&library, &fast, true).await.unwrap();
        assert_eq!(first.as_deref(), Some(&*address));
        assert_eq!(put_mark(&library, &late, false).await.unwrap(), None);
        let mark = mark_of(&late).await.unwrap().unwrap();
        assert_eq!(mark.name(&address), address);
        library.close().await;
    }
}
