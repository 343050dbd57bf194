//! Removes the access of other accounts on this machine to a library's folder. So they cannot read
//! anything in it, whatever the modes of the files inside. Also refuses folders that cannot hold a
//! library.

use std::path::{Path, PathBuf};
use std::{fs, io};

pub(crate) use kinfolio_common::platform::restrict_access;

use crate::error::{Code, FeatureError};

/// Why a folder cannot be used for a library.
#[derive(Debug, thiserror::Error)]
pub enum FolderError {
    /// Other accounts on this computer can read the folder.
    #[error(
        "other accounts on this computer can open {path}, and their access cannot be removed ({source}): choose a folder that belongs to you"
    )]
    OpenToOthers {
        /// The folder for the new library.
        path: PathBuf,
        /// Why the access cannot be removed.
        source: io::Error,
    },
    /// This account may not look into the folder.
    #[error(
        "your account has no permission to open {path}, which may hold another user's library: run Kinfolio as the user who owns it, or choose a folder of your own"
    )]
    Forbidden {
        /// The library's folder.
        path: PathBuf,
    },
    /// The folder's file system gives its files other numbers at each mount.
    #[error(
        "{path} is on a disk with exFAT, FAT or another file system without hard links, where a library would count as copied after each mount: choose another disk; this one can be the backup"
    )]
    FileSystem {
        /// The folder for the new library.
        path: PathBuf,
    },
}

impl FeatureError for FolderError {
    fn code(&self) -> Code {
        match self {
            Self::OpenToOthers { .. } => Code::Conflict("open_to_others"),
            Self::Forbidden { .. } => Code::Conflict("of_other_account"),
            Self::FileSystem { .. } => Code::Conflict("file_system"),
        }
    }
}

/// The files that [`check_file_system`] creates and removes. A crash may leave them behind.
pub(crate) const LINK_CHECK: [&str; 2] = ["link-check", "link-check.2"];

/// The system's error number for a hard link on FAT and exFAT.
const EPERM: i32 = 1;

/// Checks that the file system of `folder` has hard links. Those without have no lasting inode
/// numbers either, and by these a device tells its library from a copy.
pub(crate) fn check_file_system(folder: &Path) -> Result<(), FolderError> {
    let [file, link] = LINK_CHECK.map(|name| folder.join(name));
    // Whatever else fails here fails again with the library's first file, and is reported then.
    let linked = fs::write(&file, "").map(|()| fs::hard_link(&file, &link));
    let _ = (fs::remove_file(file), fs::remove_file(link));
    match linked {
        Ok(Err(error))
            if error.kind() == io::ErrorKind::Unsupported
                || error.raw_os_error() == Some(EPERM) =>
        {
            let path = folder.to_path_buf();
            Err(FolderError::FileSystem { path })
        }
        _ => Ok(()),
    }
}
