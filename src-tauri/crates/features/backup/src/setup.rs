//! What the dialogs for setting up a backup and for restoring need: the connected disks, their folders, and a test of
//! an address. Nothing here changes the household's settings. `choice.rs` does that.
//!
//! `root` is always the library's folder, which does not exist yet before a restore.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use futures_util::future::join_all;
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, BackupStoreError, Contents};
use kinfolio_common::platform::{DiskRelation, compare_disks, sync_folder};
use kinfolio_core::Core;
use kinfolio_core::backup_name::disk_of;
use kinfolio_core::error::Result;
use kinfolio_core::known_backup::KnownBackup;
use kinfolio_environment::threads::block_in_place;
use tokio::runtime::Handle;
use tokio::task::spawn_blocking;
use tokio::time::timeout;

use crate::Backup;
use crate::credentials::{self, Credentials, connect_with};
use crate::error::BackupError;
use crate::local::{FOLDER_NAME, LocalFile, folder_of};

pub use kinfolio_backup_store::Address;
pub use kinfolio_core::backup_name::address_of;
pub use kinfolio_core::copies::safety::SharedDisk;

/// What people call the first disk, which has no id in its name.
pub(crate) const FIRST_DISK: &str = "first";

/// How long a disk may take to answer. That is enough to spin up, while a NAS that is off may never answer.
const DISK_TIME: Duration = Duration::from_secs(10);

/// Time limit for all requests of a test.
const TEST_TIME: Duration = Duration::from_secs(30);

/// At most this many subfolders are listed.
const FOLDERS_MAX: usize = 1000;

/// A disk or folder that could take a backup.
#[derive(Clone, Debug)]
pub struct Folder {
    /// Its path.
    pub path: PathBuf,
    /// The folder in which a backup is, or would be created: this folder itself, or `Kinfolio Backup` inside it.
    pub backup: PathBuf,
    /// Whether that folder holds a backup of any household.
    pub has_backup: bool,
    /// The free space.
    pub free_bytes: u64,
    /// What a backup there would share its disk with.
    pub shared_disk: Option<SharedDisk>,
    /// The folders in it, without hidden ones.
    pub folders: Vec<PathBuf>,
}

/// The folders that a backup has to outlast.
#[derive(Clone, Debug)]
pub struct OwnFolders {
    /// The library's folder.
    pub root: PathBuf,
    /// The folders in place that can be looked at without waiting for a server.
    in_place: Vec<PathBuf>,
}

impl OwnFolders {
    /// Those of an open library.
    pub fn of(core: &Core) -> Self {
        let folders = core.stores().folders.statuses().into_iter();
        let local = folders.filter(|status| !status.folder.disk.may_hang);
        Self {
            root: core.layout().root().to_owned(),
            in_place: local.map(|status| status.folder.path).collect(),
        }
    }

    /// Those of a library that is yet to be restored into `root`.
    pub fn before_restore(root: &Path) -> Self {
        Self {
            root: root.to_owned(),
            in_place: Vec::new(),
        }
    }

    /// What a backup in the existing `folder` would share its disk with. It blocks.
    fn shared_disk(&self, folder: &Path) -> Option<SharedDisk> {
        let is_beside = |own: &PathBuf| compare_disks(own, folder) == DiskRelation::Same;
        match compare_disks(nearest(&self.root), folder) {
            DiskRelation::Same => Some(SharedDisk::Library),
            DiskRelation::Unknown => Some(SharedDisk::Unknown),
            DiskRelation::Apart => self
                .in_place
                .iter()
                .any(is_beside)
                .then_some(SharedDisk::Folders),
        }
    }
}

/// What [`test()`] has found at an address.
#[derive(Clone, Debug)]
pub struct Tested {
    /// Whether the address holds a backup of any household.
    pub has_backup: bool,
    /// Whether the store was found able to vote.
    pub can_vote: bool,
    /// What the cloud does that people should know.
    pub remarks: Vec<crate::Remark>,
}

/// Parses an address that was typed in a terminal, where a path can be relative. A single word is a path only if that
/// folder exists, so that `--bucket off` does not choose a folder named `off`.
///
/// # Errors
/// It is no address.
pub fn typed_address(text: &str) -> Result<Address> {
    let path = Path::new(text);
    let is_path = path.is_dir() || path.components().count() > 1 && !text.contains(':');
    let absolute = std::path::absolute(path).ok().filter(|_| is_path);
    let absolute = absolute.as_deref().and_then(Path::to_str);
    absolute.unwrap_or(text).parse().map_err(store_error)
}

/// The id by which people know the disk with this name in the ledger.
pub fn disk_id(name: &str) -> &str {
    disk_of(name).unwrap_or(FIRST_DISK)
}

/// Refuses a backup's folder that is inside the library, or would be if it were created. Deleting the library, or
/// starting over, would take such a backup along.
pub(crate) fn expect_outside_library(root: &Path, address: &str) -> Result<()> {
    let is_inside = |folder: PathBuf| {
        let real = nearest(&folder).canonicalize().ok();
        real.zip(root.canonicalize().ok())
            .is_some_and(|(real, root)| real.starts_with(root))
    };
    if folder_of(address)
        .is_some_and(|folder| folder.is_absolute() && block_in_place(|| is_inside(folder)))
    {
        return Err(BackupError::InsideLibrary.into());
    }
    Ok(())
}

/// Whether the backup of the library in `root` was last found on the disk that the library is on now. It blocks.
pub fn shares_disk_with_backup(root: &Path) -> bool {
    let found = LocalFile::read(root).get().folder;
    found.is_some_and(|found| found.is_on_own_disk)
}

/// This folder, or the nearest one above it that exists.
fn nearest(path: &Path) -> &Path {
    let found = path.ancestors().find(|folder| folder.is_dir());
    found.unwrap_or(Path::new("."))
}

/// The connected disks that answer, those that would make photos safe first.
pub async fn disks(own: &OwnFolders) -> Vec<Folder> {
    let mounts = spawn_blocking(crate::local::mounted_disks)
        .await
        .unwrap_or_default();
    let found = join_all(mounts.iter().map(|mount| folder(own, mount))).await;
    let mut disks: Vec<_> = found.into_iter().flatten().collect();
    // Containers also mount single files.
    disks.retain(|disk| mounts.contains(&disk.path));
    disks.sort_by_key(|disk| (disk.shared_disk.is_some(), disk.path.clone()));
    disks.dedup_by(|a, b| a.path == b.path);
    disks
}

/// Describes a folder, or the nearest one above it that exists. `None` if its disk does not answer.
pub async fn folder(own: &OwnFolders, path: &Path) -> Option<Folder> {
    let own = own.clone();
    let path = path.to_owned();
    let looking = spawn_blocking(move || describe(&own, nearest(&path)));
    timeout(DISK_TIME, looking).await.ok()?.ok()?
}

/// The address of the folder `Kinfolio Backup` inside `address`, if that holds a backup. Otherwise `address` itself. So
/// people can name just the disk for a restore.
pub async fn existing_backup(root: &Path, address: Address) -> Address {
    let inside = async {
        let path = address.folder()?;
        let found = folder(&OwnFolders::before_restore(root), path)
            .await
            .filter(|found| found.has_backup && found.backup.parent() == Some(path))?;
        found.backup.to_str()?.parse().ok()
    };
    inside.await.unwrap_or(address)
}

/// Describes an existing folder. `None` if its free space cannot be read. It blocks.
fn describe(own: &OwnFolders, path: &Path) -> Option<Folder> {
    let backup = if path.ends_with(FOLDER_NAME) || has_backup(path) {
        path.to_owned()
    } else {
        path.join(FOLDER_NAME)
    };
    let entries = fs::read_dir(path).into_iter().flatten().flatten();
    let mut folders: Vec<_> = entries
        .filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()))
        .filter(|entry| {
            entry
                .file_name()
                .to_str()
                .is_some_and(|name| !name.starts_with('.'))
        })
        .map(|entry| entry.path())
        .collect();
    folders.sort();
    folders.truncate(FOLDERS_MAX);
    Some(Folder {
        path: path.to_owned(),
        has_backup: has_backup(&backup),
        backup,
        free_bytes: fs4::available_space(path).ok()?,
        shared_disk: own.shared_disk(path),
        folders,
    })
}

/// Whether a folder holds a backup of any household. It blocks, and must run on a blocking thread of the runtime.
fn has_backup(folder: &Path) -> bool {
    let store = folder
        .to_string_lossy()
        .parse()
        .and_then(|address| BackupStore::open(&address, []));
    let contents = store.and_then(|store| Handle::current().block_on(store.contents()));
    contents.is_ok_and(|contents| contents != Contents::Nothing)
}

/// Checks that this device can read at `url`, with these credentials or else its own. If it `writes`, it also stores a
/// few small files there and deletes them.
///
/// # Errors
/// What is wrong with the address, the credentials or the store.
pub async fn test(
    root: &Path,
    url: &str,
    entered: Option<Credentials>,
    writes: bool,
) -> Result<Tested> {
    let address = url.parse().map_err(store_error)?;
    if writes {
        expect_outside_library(root, url)?;
    }
    let store = connect_with(
        &address,
        entered.or(credentials::saved(root, &address)?).as_ref(),
    )?;
    let requests = async {
        let has_backup = store.contents().await? != Contents::Nothing;
        let may_vote = writes && store.is_conditional().await? && !store.is_folder();
        let can_vote = may_vote && store.probe_swap().await.is_ok();
        let remarks = if writes {
            store.examine().await?
        } else {
            Vec::new()
        };
        Ok(Tested {
            has_backup,
            can_vote,
            remarks,
        })
    };
    let tested = timeout(TEST_TIME, requests).await.unwrap_or_else(|_| {
        Err(BackupStoreError::Unreachable {
            backup: store.to_string(),
            detail: format!("not within {} s", TEST_TIME.as_secs()),
        })
    });
    tested.map_err(store_error)
}

/// Prepares this device for a backup at `url`: creates the folder of [`Folder::backup`], tests the place, and saves the
/// credentials if they work. They take effect at once.
///
/// # Errors
/// Same as [`test`], or the credentials cannot be saved.
pub async fn prepare(backup: &Backup, url: &str, entered: Option<Credentials>) -> Result<Tested> {
    let root = backup.layout().root();
    let address: Address = url.parse().map_err(store_error)?;
    let name = address.to_string();
    expect_outside_library(root, &name)?;
    // If the current backup's folder is missing, its disk may be away. The folder must not be created on the mount
    // point.
    let is_disk_missing = || {
        let connection = backup.connection();
        connection.address().as_ref() == Some(&name)
            && !block_in_place(|| connection.local().is_on_connected_disk(&name, root))
    };
    if let Some(folder) = address.folder()
        && folder.ends_with(FOLDER_NAME)
        && folder.parent().is_some_and(Path::is_dir)
        && !is_disk_missing()
    {
        create_folder(folder, &name)?;
    }
    let tested = test(root, url, entered.clone(), true).await?;
    if let Some(entered) = entered.filter(|_| address.folder().is_none()) {
        credentials::save(root, &address, entered)?;
        backup.connection().reconnect();
    }
    Ok(tested)
}

/// Creates `folder` and its missing parents. `address` names the backup in an error.
pub(crate) fn create_folder(folder: &Path, address: &str) -> Result<()> {
    let Some(parent) = folder.parent().filter(|_| !folder.is_dir()) else {
        return Ok(());
    };
    create_folder(parent, address)?;
    let created = fs::create_dir(folder).and_then(|()| sync_folder(parent));
    // This fails on a file system without access rights, such as exFAT.
    let _ = kinfolio_common::platform::inherit_access(folder, parent);
    created.map_err(|error| {
        store_error(BackupStoreError::Denied {
            backup: address.to_owned(),
            detail: error.to_string(),
        })
    })
}
