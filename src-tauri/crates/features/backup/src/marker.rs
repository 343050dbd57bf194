//! Decides whether a folder holds the household's backup, by its marker file. `connection` asks each time it opens a
//! folder.
//!
//! A path alone proves nothing. When a USB disk is unplugged, `/media/backup` may remain as an empty folder on the PC's
//! own disk. Photos that were written there would count as backed up, and be lost together with the library. So a
//! folder is accepted only in these cases:
//!
//! - It has this household's marker.
//! - It has this household's ledger, and has lost its marker.
//! - Nothing was stored at its address yet. If a device has claimed the address, the folder must also have the
//!   *placeholder*, an empty file that was left there when the folder was chosen. Such a folder becomes a new backup.

mod naming;

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_backup_branches::segments::{SegmentError, check_continuity, read};
use kinfolio_backup_branches::{AWAY_PAUSE_MAX, BranchRange, store_error};
use kinfolio_backup_store::{BackupStore, BackupStoreError};
use kinfolio_catalog::Catalog;
use kinfolio_core::error::{Code, FeatureError, LibraryError, Result};
use kinfolio_core::folder::layout::Layout;
use kinfolio_environment::threads::block_in_place;
use kinfolio_environment::{now_ms, random};
use kinfolio_node::{HouseholdId, Node};
use serde::{Deserialize, Serialize};

use crate::segment_position;

pub(crate) use naming::Setting;

/// Explains the marker file to someone who opens it. Only in backups that are not encrypted.
const ABOUT: &str = "This folder is a backup of Kinfolio. Leave this file as it is, and do not copy it to other backups.";

/// The name of an empty file that identifies a chosen folder until it has a marker. The marker cannot be written when
/// the folder is chosen: the first write fixes whether the backup is encrypted, and people can set that later.
const PLACEHOLDER: &str = ".kinfolio-chosen";

/// Files and folders that operating systems create on an empty disk.
const SYSTEM_ENTRIES: [&str; 8] = [
    "lost+found",
    ".Trash-1000",
    "System Volume Information",
    "$RECYCLE.BIN",
    ".DS_Store",
    ".fseventsd",
    ".Spotlight-V100",
    ".Trashes",
];

/// Length in bytes of the random id in a marker, which tells backup disks apart.
const ID_BYTES: usize = 4;

/// Why nothing is stored in the folder at the backup's address.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DiskError {
    /// The folder is empty, but the backup was not.
    #[error(
        "the backup folder {backup} is empty, so nothing is stored there: its disk may not be connected. Connect the disk, or start a new backup in this folder with `kinfolio household --add-disk`"
    )]
    Empty {
        /// The backup's address.
        backup: String,
    },
    /// A disk is connected, but has no backup at the address.
    #[error(
        "the disk that is connected has no backup at {backup}, so nothing is stored there. If it replaces the old disk, or the backup was erased, run `kinfolio household --replace-disk`. If the disks take turns, run `kinfolio household --add-disk`"
    )]
    NewDisk {
        /// The backup's address.
        backup: String,
    },
    /// A disk is to be replaced, and it is not clear which.
    #[error(
        "name the disk that is replaced, as `kinfolio status` lists it. It cannot be the connected one. The others are: {known}"
    )]
    WhichDisk {
        /// The ids of the disks that can be replaced.
        known: String,
    },
    /// The folder holds other files.
    #[error(
        "the folder {backup} does not hold this household's backup, so nothing is stored there. Connect the backup disk, or start a new backup in this folder with `kinfolio household --add-disk`"
    )]
    Foreign {
        /// The backup's address.
        backup: String,
    },
    /// The folder holds another household's backup.
    #[error(
        "the folder {backup} holds another household's backup, so nothing is stored there: connect this household's disk, or use another folder"
    )]
    OtherHousehold {
        /// The backup's address.
        backup: String,
    },
    /// Disks can take turns only in a folder, and the backup is a cloud.
    #[error(
        "the backup {backup} is not in a folder, so it cannot have several disks: use the folder where the disks are mounted"
    )]
    NoFolder {
        /// The backup's address.
        backup: String,
    },
    /// The disk that this device was restored from is not connected.
    #[error(
        "the disk at {backup} is not the one that this device was restored from: connect that one"
    )]
    OtherOrigin {
        /// The backup's address.
        backup: String,
    },
}

impl FeatureError for DiskError {
    fn code(&self) -> Code {
        match self {
            Self::WhichDisk { .. } => Code::BadInput("bad_setting"),
            _ => Code::Unreachable("backup_disk"),
        }
    }

    fn longest_pause(&self) -> Duration {
        AWAY_PAUSE_MAX
    }
}

impl DiskError {
    /// What the refused folder holds, if this error is about a folder's contents.
    pub(crate) fn refused(&self) -> Option<Refused> {
        match self {
            Self::Empty { .. } | Self::NewDisk { .. } => Some(Refused::Empty),
            Self::Foreign { .. } => Some(Refused::Foreign),
            Self::OtherHousehold { .. } => Some(Refused::OtherHousehold),
            Self::NoFolder { .. } | Self::OtherOrigin { .. } | Self::WhichDisk { .. } => None,
        }
    }
}

/// What is at the backup's address instead of a usable backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refused {
    /// Nothing, perhaps an empty mount point.
    Empty,
    /// Other files.
    Foreign,
    /// Another household's backup.
    OtherHousehold,
}

/// A backup's marker file, as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Marker {
    #[serde(default)]
    about: String,
    household: String,
    /// The backup's id.
    disk: String,
    /// In Unix milliseconds.
    made_ms: i64,
    /// Whether the disk's name in the ledger is the address alone, without the id.
    first: bool,
    /// The address at which the household has chosen this backup. Versions before 0.5 did not write it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) address: Option<String>,
}

impl Marker {
    /// A marker with a new random id.
    pub(crate) fn new(household: HouseholdId, first: bool) -> Self {
        Self {
            about: ABOUT.to_owned(),
            household: household.to_string(),
            disk: hex::encode(random::<ID_BYTES>()),
            made_ms: now_ms(),
            first,
            address: None,
        }
    }

    /// A marker for a disk that has lost its own, and that the household knows by the id `disk`.
    pub(crate) fn with_id(household: HouseholdId, disk: &str) -> Self {
        Self {
            disk: disk.to_owned(),
            ..Self::new(household, false)
        }
    }

    /// Whether the id is well-formed.
    fn has_id(&self) -> bool {
        hex::decode(&self.disk).is_ok_and(|id| id.len() == ID_BYTES)
    }

    /// Whether this marks a backup of that household.
    pub(crate) fn is_of(&self, household: HouseholdId) -> bool {
        self.household == household.to_string()
    }

    /// Writes the marker into the backup. Unless `replaces` is set, an existing marker stays, and the result is false.
    pub(crate) async fn write(&self, store: &BackupStore, replaces: bool) -> Result<bool> {
        let bytes = serde_json::to_vec_pretty(self).map_err(|error| {
            let error = std::io::Error::other(error);
            LibraryError::io("write", "the backup's marker".as_ref(), error)
        })?;
        let written = store.set_marker(bytes.into(), replaces).await;
        written.map_err(store_error)
    }

    /// The name of this disk in the ledger, if the backup has this address.
    pub(crate) fn name(&self, address: &str) -> String {
        if self.first {
            address.to_owned()
        } else {
            format!("{address}#{}", self.disk)
        }
    }
}

/// The backup's marker. `None` if it has none that can be read.
pub(crate) async fn read_marker(store: &BackupStore) -> Result<Option<Marker>> {
    match store.marker().await {
        Ok(marker) => Ok(marker
            .and_then(|marker| serde_json::from_slice(&marker).ok())
            .filter(Marker::has_id)),
        Err(BackupStoreError::Damaged { .. }) => Ok(None),
        Err(error) => Err(store_error(error)),
    }
}

/// As [`read_marker`], but a marker that names another household also counts as damaged if the folder holds the ledger
/// of `household`.
pub(crate) async fn intact_marker(
    store: &BackupStore,
    household: HouseholdId,
) -> Result<Option<Marker>> {
    let marker = read_marker(store).await?;
    let is_damaged = marker
        .as_ref()
        .is_some_and(|marker| !marker.is_of(household))
        && matches!(
            read(store, &BranchRange::FIRST, 0).await,
            Ok(Some(segment)) if check_continuity(store, 0, &segment, household, 0).is_ok()
        );
    Ok(marker.filter(|_| !is_damaged))
}

/// What a device knows about its household without a request to the backup.
pub(crate) struct KnownHousehold {
    pub(crate) layout: Layout,
    pub(crate) catalog: Catalog,
    pub(crate) node: Node,
}

impl KnownHousehold {
    /// Accepts or refuses the folder of `store`, by the rules in the module's header. The returned store has its name
    /// in the ledger, and works only while the same disk stays connected.
    ///
    /// `is_claimed` says that this device has seen a marker or left a placeholder at the address. `setting` is `None`
    /// if the environment names the backup.
    ///
    /// # Errors
    /// [`DiskError`] if the folder holds something else.
    pub(crate) async fn recognise(
        &self,
        store: BackupStore,
        is_claimed: bool,
        setting: Option<&Setting>,
    ) -> Result<BackupStore> {
        let address = store.to_string();
        let household = self.node.status().household_id;
        // The guard is made before the marker is read, so that it notices a marker that is written from now on.
        let unmarked = store.clone().guarded(&address, false);
        let mut marker = intact_marker(&store, household).await?;
        let mut expects_backup = false;
        if marker.is_none() {
            expects_backup = self.expects_backup(&store, is_claimed).await?;
            // Other work may have started the backup and recorded that meanwhile, so the folder is read last.
            marker = intact_marker(&store, household).await?;
        }
        if let Some(marker) = marker {
            if !marker.is_of(household) {
                return Err(DiskError::OtherHousehold { backup: address }.into());
            }
            let known_at = match setting {
                Some(setting) => self.address_in_ledger(&store, &marker, setting).await?,
                None => address.clone(),
            };
            let store = store.guarded(&marker.name(&address), true);
            return Ok(store.known_as(&marker.name(&known_at)));
        }
        if holds_ledger(&store, household).await? || !expects_backup {
            return Ok(unmarked);
        }
        Err(if is_empty(&store) {
            DiskError::Empty { backup: address }.into()
        } else {
            DiskError::Foreign { backup: address }.into()
        })
    }

    /// Whether a backup is expected at the address of this folder, so that the folder must not become a new backup.
    async fn expects_backup(&self, store: &BackupStore, is_claimed: bool) -> Result<bool> {
        let address = store.to_string();
        let is_claimed = is_claimed || self.is_recorded(&address)?;
        // The placeholder shows that this is the folder that was claimed. It is written before the claim is recorded.
        let has_placeholder =
            placeholder(store).is_some_and(|file| block_in_place(|| file.exists()));
        Ok(is_claimed && !has_placeholder || self.is_used(&address).await?)
    }

    /// Whether any device has recorded a backup folder at this address in the ledger.
    fn is_recorded(&self, address: &str) -> Result<bool> {
        let folders = self.catalog.view()?.backup_folders()?;
        Ok(folders.values().any(|folder| folder.address == address))
    }

    /// Whether this device has stored segments at this address, or the ledger lists originals there.
    async fn is_used(&self, address: &str) -> Result<bool> {
        if segment_position::has_saved_progress(&self.layout, address) {
            return Ok(true);
        }
        let catalog = self.catalog.clone();
        let address = address.to_owned();
        let has_originals = move || Ok(!catalog.view()?.stored_at(&address)?.is_empty());
        tokio::task::spawn_blocking(has_originals).await?
    }
}

/// Whether the backup has a first segment. A damaged segment counts, and that of another household is an error.
pub(crate) async fn holds_ledger(store: &BackupStore, household: HouseholdId) -> Result<bool> {
    match read(store, &BranchRange::FIRST, 0).await {
        Ok(Some(segment)) => match check_continuity(store, 0, &segment, household, 0) {
            Err(SegmentError::OtherHousehold { backup, .. }) => {
                Err(DiskError::OtherHousehold { backup }.into())
            }
            Ok(()) | Err(_) => Ok(true),
        },
        Ok(None) => Ok(false),
        // The worker `Ledger` reports this error.
        Err(error) if error.of_feature::<SegmentError>().is_some() => Ok(true),
        Err(error) => Err(error),
    }
}

/// The path of a folder's placeholder. `None` for a cloud.
pub(crate) fn placeholder(store: &BackupStore) -> Option<PathBuf> {
    Some(store.folder()?.join(PLACEHOLDER))
}

/// Whether the folder of `store` is empty, apart from a placeholder and [`SYSTEM_ENTRIES`].
pub(crate) fn is_empty(store: &BackupStore) -> bool {
    store.folder().is_none_or(has_no_files)
}

/// As [`is_empty`], for any folder.
pub(crate) fn has_no_files(folder: &Path) -> bool {
    let mut names = fs::read_dir(folder).into_iter().flatten().flatten();
    names.all(|entry| {
        SYSTEM_ENTRIES
            .iter()
            .chain([&PLACEHOLDER])
            .any(|name| entry.file_name() == *name)
    })
}
