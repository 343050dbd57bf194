//! The backup that this device was restored from. Originals are also downloaded from there,
//! whichever backup the household uses: it may be a second copy, or this device may not have the
//! credentials for the household's backup.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, BackupStoreError, Contents, Seal};
use kinfolio_core::backup_name::disk_of;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::services::RestoreMode;
use kinfolio_node::{Height, HouseholdId};
use tokio::sync::OnceCell;

use crate::credentials::connect;
use crate::keys::Keys;
use crate::local::{folder_of, same_folder_elsewhere};
use crate::marker::mark_of;

const READ_ONLY: &str = "read-only";
const ASK_FOR_FOLDERS: &str = "ask-for-folders";

/// The saved data about that backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Noted {
    /// Its address.
    pub(crate) backup: String,
    /// How many epochs it listed.
    pub(crate) told: u64,
    /// The last block that it held. The largest number if the restore founded a new household.
    pub(crate) height: Height,
    /// The household's name for it, if that differs from the address because disks alternate there.
    pub(crate) name: Option<String>,
    /// What this device was restored for.
    pub(crate) mode: RestoreMode,
}

impl Noted {
    pub(crate) fn write(&self, layout: &Layout) -> Result<()> {
        let name = self.name.as_deref().unwrap_or_default();
        let mode = match self.mode {
            RestoreMode::LookOnly => READ_ONLY,
            RestoreMode::CopyAll => "",
            RestoreMode::AskForFolders => ASK_FOR_FOLDERS,
        };
        let store = &self.backup;
        let told = self.told;
        let height = self.height;
        let text = format!("{store}\n{told}\n{height}\n{name}\n{mode}\n");
        StateFile::text(layout.restored_from()).write(&text)
    }

    /// The data saved in the library at `layout`. `None` if it was not restored.
    pub(crate) fn read(layout: &Layout) -> Result<Option<Self>> {
        let path = layout.restored_from();
        let Some(text) = StateFile::text(path.clone()).read()? else {
            return Ok(None);
        };
        let mut lines = text.lines();
        let mut noted = || {
            Some(Self {
                backup: lines.next()?.to_owned(),
                told: lines.next()?.parse().ok()?,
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
        let noted = noted();
        let bad = || LibraryError::io("use", &path, io::ErrorKind::InvalidData.into());
        noted.map(Some).ok_or_else(bad)
    }

    /// Opens that backup for the library in `root`. Its disk may have another drive letter by now.
    pub(crate) async fn open(
        &self,
        root: &Path,
        household: HouseholdId,
        seal: impl Fn() -> Result<Arc<Seal>>,
    ) -> Result<BackupStore> {
        let error = match open_existing(root, &self.backup, seal()).await {
            Ok(store) => return Ok(store),
            Err(error) => error,
        };
        let Some(folder) = folder_of(&self.backup) else {
            return Err(error);
        };
        for other in same_folder_elsewhere(folder).await {
            if let Ok(store) = open_existing(root, &other.to_string_lossy(), seal()).await
                && let Ok(Some(mark)) = mark_of(&store).await
                && mark.is_of(household)
                && self.is_disk(&mark.name(&self.backup))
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

/// Opens a backup of the library in `root` that is only read. Only an encrypted one needs `seal`.
pub(crate) async fn open_existing(
    root: &Path,
    address: &str,
    seal: Result<Arc<Seal>>,
) -> Result<BackupStore> {
    let store = connect(root, address)?;
    let contents = store.contents().await.map_err(store_error)?;
    match contents {
        Contents::Encrypted => Ok(store.with_keys(seal?, true)),
        Contents::Plain => Ok(store),
        // For example a folder with another disk mounted. Nothing would be found there.
        Contents::Nothing => Err(store_error(BackupStoreError::Missing {
            backup: store.to_string(),
            object: "the household's ledger".to_owned(),
        })),
    }
}

/// The household's name for a backup, if it has a marker.
pub(crate) async fn name(store: &BackupStore) -> Result<Option<String>> {
    if store.is_folder() {
        let mark = mark_of(store).await?;
        Ok(mark.map(|mark| mark.name(&store.to_string())))
    } else {
        Ok(None)
    }
}

/// The backup that a library was restored from, opened when it is first needed.
pub(crate) struct RestoreSource {
    root: PathBuf,
    noted: Option<Noted>,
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
            noted: Noted::read(&Layout::new(root))?,
            opened: OnceCell::new(),
        })
    }

    /// Its address. `None` if the library was not restored.
    pub(crate) fn address(&self) -> Option<&str> {
        self.noted.as_ref().map(|noted| noted.backup.as_str())
    }

    /// Whether the library was restored only to look at it.
    pub(crate) fn is_read_only(&self) -> bool {
        self.mode() == Some(RestoreMode::LookOnly)
    }

    /// What the library was restored for. `None` if it was not restored.
    pub(crate) fn mode(&self) -> Option<RestoreMode> {
        self.noted.as_ref().map(|noted| noted.mode)
    }

    /// The household's name for it.
    pub(crate) fn name(&self) -> Option<&str> {
        let noted = self.noted.as_ref()?;
        Some(noted.name.as_deref().unwrap_or(&noted.backup))
    }

    /// The backup itself.
    ///
    /// # Errors
    /// It cannot be used.
    pub(crate) async fn open(
        &self,
        household: HouseholdId,
        keys: &Keys,
    ) -> Option<Result<&BackupStore>> {
        let noted = self.noted.as_ref()?;
        let open = || noted.open(&self.root, household, || keys.seal());
        Some(self.opened.get_or_try_init(open).await)
    }
}
