//! Recognises the household's backup in a folder by its marker.

mod naming;

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_backup_branches::segments::{SegmentError, check, read};
use kinfolio_backup_branches::{AWAY_PAUSE_MAX, Part, store_error};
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
/// the folder is chosen, because it decides whether the backup is encrypted, which can be set later.
const PLACEHOLDER: &str = ".kinfolio-chosen";

/// Entries that a new file system has by itself.
const NOBODYS: [&str; 8] = [
    "lost+found",
    ".Trash-1000",
    "System Volume Information",
    "$RECYCLE.BIN",
    ".DS_Store",
    ".fseventsd",
    ".Spotlight-V100",
    ".Trashes",
];

/// Length of a disk's id in bytes.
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
    /// A disk is connected, and has nothing in the backup's place.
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
    /// Disks can only alternate in a folder.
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
    /// The address at which the household has chosen this backup. Versions before 0.5 did not write it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) address: Option<String>,
}

impl Mark {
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

    /// The marker of a disk that the household knows by this id.
    pub(crate) fn again(household: HouseholdId, disk: &str) -> Self {
        Self {
            disk: disk.to_owned(),
            ..Self::new(household, false)
        }
    }

    fn has_id(&self) -> bool {
        hex::decode(&self.disk).is_ok_and(|id| id.len() == ID_BYTES)
    }

    /// Whether this marks a backup of that household.
    pub(crate) fn is_of(&self, household: HouseholdId) -> bool {
        self.household == household.to_string()
    }

    /// Writes it into the backup. Returns false if that has one already, unless this one `replaces` it.
    pub(crate) async fn write(&self, store: &BackupStore, replaces: bool) -> Result<bool> {
        let bytes = serde_json::to_vec_pretty(self).map_err(|error| {
            let error = std::io::Error::other(error);
            LibraryError::io("write", "the backup's marker".as_ref(), error)
        })?;
        let written = store.set_mark(bytes.into(), replaces).await;
        written.map_err(store_error)
    }

    /// The name of this disk at an address.
    pub(crate) fn name(&self, address: &str) -> String {
        if self.first {
            address.to_owned()
        } else {
            format!("{address}#{}", self.disk)
        }
    }
}

/// The backup's marker. `None` if it has none that can be read.
pub(crate) async fn mark_of(store: &BackupStore) -> Result<Option<Mark>> {
    match store.mark().await {
        Ok(mark) => Ok(mark
            .and_then(|mark| serde_json::from_slice(&mark).ok())
            .filter(Mark::has_id)),
        Err(BackupStoreError::Damaged { .. }) => Ok(None),
        Err(error) => Err(store_error(error)),
    }
}

/// As [`mark_of`]. A marker that names another household beside the ledger of this one is damaged too.
pub(crate) async fn intact_mark(
    store: &BackupStore,
    household: HouseholdId,
) -> Result<Option<Mark>> {
    let mark = mark_of(store).await?;
    let is_damaged = mark.as_ref().is_some_and(|mark| !mark.is_of(household))
        && matches!(
            read(store, &Part::FIRST, 0).await,
            Ok(Some(segment)) if check(store, 0, &segment, household, 0).is_ok()
        );
    Ok(mark.filter(|_| !is_damaged))
}

/// What a device knows about its household without a request to the backup.
pub(crate) struct KnownHousehold {
    pub(crate) layout: Layout,
    pub(crate) catalog: Catalog,
    pub(crate) node: Node,
}

impl KnownHousehold {
    /// The backup in this folder, with the household's name for it, and bound to the disk that is
    /// connected now. `is_claimed`: whether this device has left a marker or a placeholder at its address. There is no
    /// `setting` if the environment names the backup.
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
        // Before the marker is read, so that one that is written from now on counts as new.
        let unmarked = store.clone().guarded(&address, false);
        let mut mark = intact_mark(&store, household).await?;
        let mut is_taken = false;
        if mark.is_none() {
            is_taken = self.is_taken(&store, is_claimed).await?;
            // Other work may have begun the backup and recorded that meanwhile, so the folder is read last.
            mark = intact_mark(&store, household).await?;
        }
        if let Some(mark) = mark {
            if !mark.is_of(household) {
                return Err(DiskError::OtherHousehold { backup: address }.into());
            }
            let known_at = match setting {
                Some(setting) => self.address_in_ledger(&store, &mark, setting).await?,
                None => address.clone(),
            };
            let store = store.guarded(&mark.name(&address), true);
            return Ok(store.known_as(&mark.name(&known_at)));
        }
        if holds_ledger(&store, household).await? || !is_taken {
            return Ok(unmarked);
        }
        Err(if is_empty(&store) {
            DiskError::Empty { backup: address }.into()
        } else {
            DiskError::Foreign { backup: address }.into()
        })
    }

    /// Whether the records expect a backup at the address of this folder, so that it must not become a new one.
    async fn is_taken(&self, store: &BackupStore, is_claimed: bool) -> Result<bool> {
        let address = store.to_string();
        let is_claimed = is_claimed || self.is_found(&address)?;
        // It is written before those records, and removed once there is a marker.
        let has_placeholder =
            placeholder(store).is_some_and(|file| block_in_place(|| file.exists()));
        Ok(is_claimed && !has_placeholder || self.is_used(&address).await?)
    }

    /// Whether a device has recorded a backup folder at this address.
    fn is_found(&self, address: &str) -> Result<bool> {
        let folders = self.catalog.view()?.backup_folders()?;
        Ok(folders.values().any(|folder| folder.address == address))
    }

    /// Whether the household already has a backup at this address.
    async fn is_used(&self, address: &str) -> Result<bool> {
        if segment_position::is_noted(&self.layout, address) {
            return Ok(true);
        }
        let catalog = self.catalog.clone();
        let address = address.to_owned();
        let look = move || Ok(!catalog.view()?.stored_at(&address)?.is_empty());
        tokio::task::spawn_blocking(look).await?
    }
}

/// Whether the backup holds this household's ledger.
pub(crate) async fn holds_ledger(store: &BackupStore, household: HouseholdId) -> Result<bool> {
    match read(store, &Part::FIRST, 0).await {
        Ok(Some(segment)) => match check(store, 0, &segment, household, 0) {
            Err(SegmentError::OtherHousehold { store, .. }) => {
                Err(DiskError::OtherHousehold { store }.into())
            }
            Ok(()) | Err(_) => Ok(true),
        },
        Ok(None) => Ok(false),
        // The task that stores the ledger reports this error.
        Err(error) if error.of_feature::<SegmentError>().is_some() => Ok(true),
        Err(error) => Err(error),
    }
}

/// The path of a folder's placeholder. `None` for a cloud.
pub(crate) fn placeholder(store: &BackupStore) -> Option<PathBuf> {
    Some(store.folder()?.join(PLACEHOLDER))
}

/// Whether its folder is empty, apart from a placeholder and entries of the file system.
pub(crate) fn is_empty(store: &BackupStore) -> bool {
    store.folder().is_none_or(has_no_files)
}

/// As [`is_empty`], for any folder.
pub(crate) fn has_no_files(folder: &Path) -> bool {
    let mut names = fs::read_dir(folder).into_iter().flatten().flatten();
    names.all(|entry| {
        NOBODYS
            .iter()
            .chain([&PLACEHOLDER])
            .any(|name| entry.file_name() == *name)
    })
}
