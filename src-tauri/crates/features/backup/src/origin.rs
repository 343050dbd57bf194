//! The *origin* of a restored library: the backup that it was restored from. `restore` saves a record of it.
//!
//! Originals are downloaded from the origin too, whichever backup the household's settings name. For example, the
//! household backs up to a cloud, and the restore came from a copy on a disk. The new PC may have no credentials for
//! the cloud, but still gets its photos from the disk.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupKeys, BackupStore, BackupStoreError, Contents};
use kinfolio_core::backup_name::disk_of;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::known_backup::RestoreMode;
use kinfolio_node::{Height, HouseholdId};
use tokio::sync::OnceCell;

use crate::credentials::connect;
use crate::keys::Keys;
use crate::local::{folder_of, same_folder_elsewhere};
use crate::marker::read_marker;

/// The words for the restore modes in the record's file.
const READ_ONLY: &str = "read-only";
const ASK_FOR_FOLDERS: &str = "ask-for-folders";

/// What a restore saves about its origin. The file has one line for each field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OriginRecord {
    /// The origin's address.
    pub(crate) address: String,
    /// How many numbered entries about epochs the origin had. `restore/continuation.rs` looks for later entries.
    pub(crate) epoch_entries: u64,
    /// The last block that the origin held. `Height::MAX` if the restore founded a new household.
    pub(crate) height: Height,
    /// The origin's name in the ledger, from its marker. `None` for a cloud, and for a folder without a marker.
    pub(crate) name: Option<String>,
    /// What this device was restored for.
    pub(crate) mode: RestoreMode,
}

impl OriginRecord {
    pub(crate) fn write(&self, layout: &Layout) -> Result<()> {
        let name = self.name.as_deref().unwrap_or_default();
        let mode = match self.mode {
            RestoreMode::LookOnly => READ_ONLY,
            RestoreMode::CopyAll => "",
            RestoreMode::AskForFolders => ASK_FOR_FOLDERS,
        };
        let address = &self.address;
        let epoch_entries = self.epoch_entries;
        let height = self.height;
        let text = format!("{address}\n{epoch_entries}\n{height}\n{name}\n{mode}\n");
        StateFile::text(layout.restored_from()).write(&text)
    }

    /// The record of the library at `layout`. `None` if the library was not restored.
    pub(crate) fn read(layout: &Layout) -> Result<Option<Self>> {
        let path = layout.restored_from();
        let Some(text) = StateFile::text(path.clone()).read()? else {
            return Ok(None);
        };
        let mut lines = text.lines();
        let mut parse = || {
            Some(Self {
                address: lines.next()?.to_owned(),
                epoch_entries: lines.next()?.parse().ok()?,
                height: lines.next()?.parse().ok()?,
                name: lines
                    .next()
                    .filter(|name| !name.is_empty())
                    .map(str::to_owned),
                mode: match lines.next() {
                    Some(READ_ONLY) => RestoreMode::LookOnly,
                    Some(ASK_FOR_FOLDERS) => RestoreMode::AskForFolders,
                    _ => RestoreMode::CopyAll,
                },
            })
        };
        let record = parse();
        let bad = || LibraryError::io("use", &path, io::ErrorKind::InvalidData.into());
        record.map(Some).ok_or_else(bad)
    }

    /// Opens the origin for the library in `root`. If that fails for a folder, the other disks are searched, because
    /// the disk may have another drive letter by now.
    pub(crate) async fn open(
        &self,
        root: &Path,
        household: HouseholdId,
        seal: impl Fn() -> Result<Arc<BackupKeys>>,
    ) -> Result<BackupStore> {
        let error = match open_existing(root, &self.address, seal()).await {
            Ok(store) => return Ok(store),
            Err(error) => error,
        };
        let Some(folder) = folder_of(&self.address) else {
            return Err(error);
        };
        for other in same_folder_elsewhere(folder).await {
            if let Ok(store) = open_existing(root, &other.to_string_lossy(), seal()).await
                && let Ok(Some(marker)) = read_marker(&store).await
                && marker.is_of(household)
                && self.is_disk(&marker.name(&self.address))
            {
                return Ok(store);
            }
        }
        Err(error)
    }

    /// Whether the backup with this name can be on the disk that this device was restored from.
    pub(crate) fn is_disk(&self, name: &str) -> bool {
        self.name
            .as_ref()
            .is_none_or(|own| disk_of(own) == disk_of(name))
    }
}

/// Opens a backup that is only read, with the credentials of the library in `root`. Fails if the backup is empty. An
/// error in `seal` matters only if the backup is encrypted.
pub(crate) async fn open_existing(
    root: &Path,
    address: &str,
    seal: Result<Arc<BackupKeys>>,
) -> Result<BackupStore> {
    let store = connect(root, address)?;
    let contents = store.contents().await.map_err(store_error)?;
    match contents {
        Contents::Encrypted => Ok(store.with_keys(seal?, true)),
        Contents::Plain => Ok(store),
        // Another disk may be mounted at the folder, for example.
        Contents::Nothing => Err(store_error(BackupStoreError::Missing {
            backup: store.to_string(),
            object: "the household's ledger".to_owned(),
        })),
    }
}

/// The name of a backup at its present address, from its marker. `None` for a cloud, and for a folder without a marker.
pub(crate) async fn name_from_marker(store: &BackupStore) -> Result<Option<String>> {
    if store.is_folder() {
        let marker = read_marker(store).await?;
        Ok(marker.map(|marker| marker.name(&store.to_string())))
    } else {
        Ok(None)
    }
}

/// The backup that a library was restored from, opened when it is first needed.
pub(crate) struct RestoreSource {
    root: PathBuf,
    record: Option<OriginRecord>,
    opened: OnceCell<BackupStore>,
}

impl RestoreSource {
    /// The origin of the library in `root`.
    ///
    /// # Errors
    /// The saved data cannot be read.
    pub(crate) fn of(root: &Path) -> Result<Self> {
        Ok(Self {
            root: root.to_path_buf(),
            record: OriginRecord::read(&Layout::new(root))?,
            opened: OnceCell::new(),
        })
    }

    /// The origin's address. `None` if the library was not restored.
    pub(crate) fn address(&self) -> Option<&str> {
        self.record.as_ref().map(|record| record.address.as_str())
    }

    /// Whether the library was restored only to look at it.
    pub(crate) fn is_read_only(&self) -> bool {
        self.mode() == Some(RestoreMode::LookOnly)
    }

    /// What the library was restored for. `None` if it was not restored.
    pub(crate) fn mode(&self) -> Option<RestoreMode> {
        self.record.as_ref().map(|record| record.mode)
    }

    /// The origin's name in the ledger. `None` if the library was not restored.
    pub(crate) fn name(&self) -> Option<&str> {
        let record = self.record.as_ref()?;
        Some(record.name.as_deref().unwrap_or(&record.address))
    }

    /// Opens the origin on the first call. `None` if the library was not restored.
    ///
    /// # Errors
    /// The origin cannot be opened. The next call tries again.
    pub(crate) async fn open(
        &self,
        household: HouseholdId,
        keys: &Keys,
    ) -> Option<Result<&BackupStore>> {
        let record = self.record.as_ref()?;
        let open = || record.open(&self.root, household, || keys.seal());
        Some(self.opened.get_or_try_init(open).await)
    }
}
