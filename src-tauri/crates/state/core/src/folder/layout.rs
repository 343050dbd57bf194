//! The names of most files and folders inside a library ([`Layout`]), and the default location of a library. Other
//! crates name some entries themselves, such as `blobs`, `thumbs`, `identity` and `backup.json`.
//!
//! These names are a stored format, so some keep older words, such as `thumbs` for previews. Nothing here writes to
//! the disk.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kinfolio_device_store::DeviceStore;

use crate::error::{Code, FeatureError, LibraryError, Result};
use crate::folder::permissions::FolderError;

/// The root folder of a library and the names inside it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Layout {
    root: PathBuf,
}

/// A library lacks `library.toml`.
#[derive(Debug, thiserror::Error)]
#[error(
    "the file {0} is missing, so the library was not opened: create an empty file with that name"
)]
struct SettingsLost(PathBuf);

impl FeatureError for SettingsLost {
    fn code(&self) -> Code {
        Code::BadInput("bad_settings")
    }
}

/// Defines a method of [`Layout`] for each file or folder directly in the root.
macro_rules! paths {
    ($($(#[$doc:meta])* $visibility:vis $method:ident = $name:literal;)*) => {
        impl Layout {$(
            $(#[$doc])*
            $visibility fn $method(&self) -> PathBuf {
                self.root.join($name)
            }
        )*}
    };
}

paths! {
    /// This device's settings, which can be edited by hand.
    pub settings = "library.toml";
    /// This device's pause and upload limit, and the addresses that people have entered.
    pub network = "network.json";
    /// The token for HTTP clients, mode 0600.
    pub token = "api-token";
    /// When tokens were last used on this device, and which sessions have ended.
    pub access = "access.json";
    /// The household's secrets.
    pub secrets = "secrets.json";
    /// This device's credentials for clouds, mode 0600.
    pub backup_credentials = "backup-credentials.json";
    /// The folders that this device keeps up to date.
    pub updated_folders = "updated-folders.json";
    /// Uploads that can be continued.
    pub uploads = "uploads";
    /// The socket on which a running node serves the API to the current user of this machine, mode
    /// 0600.
    pub socket = "api.sock";
    /// The file whose advisory lock marks the library as in use.
    pub lock = "lock";
    /// The chain.
    pub ledger = "ledger";
    /// The catalogue's database. Can be rebuilt.
    pub catalog = "catalog";
    /// The search index. Can be rebuilt.
    pub index = "index";
    /// Copies of the files in place that no backup and no other device has yet.
    pub temporary_copies = "temporary-copies";
    /// The journals of unfinished imports.
    pub imports = "imports";
    /// Exists while this folder is being set up for a device that joins a household.
    pub(crate) joining = "joining";
    /// Exists if the library has moved, and contains the path of its new folder.
    pub moved_to = "moved-to";
    /// Exists while a library is being moved into this folder, and names its device.
    pub moving = "moving";
    /// Exists while this folder is being restored from the household's backup.
    pub restoring = "restoring";
    /// The backup that this device was restored from, and how many epochs it listed then.
    pub restored_from = "restored-from";
    /// What was read again from the files of photos, and is not in the ledger yet.
    pub reread = "reread";
    /// Which migrations this library has had.
    pub migrations = "migrations.json";
    /// Removals of devices that were begun here and are not finished.
    pub removals = "removals.json";
    /// An entry for each small file whose loss matters, which distinguishes a lost file from one that was never
    /// written. Many entries are full copies, including that of the credentials for clouds. See `small_files`.
    pub(crate) spare = "spare";
    /// A node's log files, as JSON lines.
    pub logs = "logs";
    /// Copies of the photos that were last dragged out of the window.
    pub dragged = "dragged";
    /// Temporary files. They are deleted when the library is opened.
    pub scratch = "scratch";
    /// The files other than photos that phones have put into their inboxes.
    pub inboxes = "inbox";
    /// The list of the watched folders whose files are copied. It outlasts a loss of the device store.
    pub watched = "watched";
    /// The street maps that people have added on this device.
    pub streets = "streets";
    /// What was recognised in photos.
    pub recognised = "recognised";
    /// The models that were downloaded, and those that people add.
    pub models = "models";
    /// Whether people have agreed to download models.
    pub model_consent = "model-download.json";
}

impl Layout {
    /// The paths inside `root`, whether or not that folder exists.
    #[must_use]
    pub fn new(root: &Path) -> Self {
        Self {
            root: root.to_path_buf(),
        }
    }

    /// The library folder itself.
    pub fn root(&self) -> &Path {
        &self.root
    }

    /// What this device has found out for itself, and can find out again.
    pub fn store(&self) -> DeviceStore {
        DeviceStore::of(&self.root)
    }

    /// Checks that there is a library.
    ///
    /// # Errors
    /// [`LibraryError::NotALibrary`]; [`LibraryError::RestoreUnfinished`] if a restore into this
    /// folder was interrupted; the error of [`Layout::expect_access`].
    pub fn expect_library(&self) -> Result<()> {
        self.expect_access()?;
        let path = self.root.clone();
        match self.settings().exists() {
            true => Ok(()),
            false if self.is_half_restored() => Err(LibraryError::RestoreUnfinished { path }),
            false if self.has_lost_its_settings() => Err(SettingsLost(self.settings()).into()),
            false => Err(LibraryError::NotALibrary { path }),
        }
    }

    /// Checks that this account may look into the folder, if it exists.
    ///
    /// # Errors
    /// [`FolderError::Forbidden`].
    pub fn expect_access(&self) -> Result<()> {
        match self.settings().try_exists() {
            Err(error) if error.kind() == ErrorKind::PermissionDenied => {
                let path = self.root.clone();
                Err(FolderError::Forbidden { path }.into())
            }
            _ => Ok(()),
        }
    }

    /// Whether `library.toml` has existed and is gone by accident. It is missing on purpose in a folder that is joining
    /// a household, or that a library is moving into or has left.
    fn has_lost_its_settings(&self) -> bool {
        let marks = [self.joining(), self.moving(), self.moved_to()];
        self.spare().join("library.toml").exists() && !marks.iter().any(|mark| mark.exists())
    }

    /// Whether a restore into this folder began and did not finish.
    pub fn is_half_restored(&self) -> bool {
        self.restoring().exists() && !self.settings().exists()
    }

    /// Disk space that is set aside for the catalogue.
    pub(crate) fn reserve(&self) -> PathBuf {
        self.catalog().join("reserve")
    }

    /// The file that records up to which block all files from other devices were downloaded. `what` is `previews` or
    /// `originals`.
    pub fn downloaded(&self, what: &str) -> PathBuf {
        self.root.join("thumbs").join(format!("gathered-{what}"))
    }
}

/// The default name of this device: the machine's name.
pub fn device_name() -> String {
    kinfolio_common::platform::host_name()
        .filter(|name| !name.is_empty())
        .unwrap_or_else(|| "this PC".to_owned())
}

/// The default location of a library: in the user's data folder.
pub fn default_folder() -> Option<PathBuf> {
    // A test must never find the library of the person who runs it.
    if kinfolio_environment::is_simulated() {
        return None;
    }
    Some(folder_among(
        &dirs::data_local_dir()?,
        &dirs::data_dir()?,
        Path::exists,
    ))
}

/// Chooses between the local and the roaming data folder, which differ only on Windows. Windows may copy the roaming
/// folder to a server, so new libraries go into the local folder. An existing library stays where it is.
fn folder_among(local: &Path, roaming: &Path, exists: impl Fn(&Path) -> bool) -> PathBuf {
    let earlier = roaming.join("kinfolio");
    if exists(&Layout::new(&earlier).settings()) {
        earlier
    } else {
        local.join("kinfolio")
    }
}

/// The location, outside any library, of the marks that record in which folder each device ran last. The node uses them
/// to notice that a library was copied or put back. `None` if the user's folders are unknown.
pub fn folder_marks() -> Option<PathBuf> {
    let named = kinfolio_environment::variable("XDG_STATE_HOME").map(PathBuf::from);
    let named = named.filter(|folder| cfg!(target_os = "linux") && folder.is_absolute());
    let state = named
        .or_else(dirs::state_dir)
        .map(|state| state.join("kinfolio/devices"));
    // macOS and Windows have no folder for state. On macOS, `kinfolio` in the data folder is the library itself, so the
    // marks need another name.
    state.or_else(|| dirs::data_local_dir().map(|data| data.join("kinfolio-state/devices")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_library_is_in_local_data_and_an_existing_one_stays_where_it_is() {
        let linux = ".local/share";
        let macos = "Library/Application Support";
        for (local, roaming) in [
            (linux, linux),
            (macos, macos),
            ("AppData/Local", "AppData/Roaming"),
        ] {
            let local = Path::new(local);
            let roaming = Path::new(roaming);
            assert_eq!(
                folder_among(local, roaming, |_| false),
                local.join("kinfolio")
            );
            assert_eq!(
                folder_among(local, roaming, |path| path.starts_with(roaming)),
                roaming.join("kinfolio")
            );
        }
    }
}
