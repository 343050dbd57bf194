//! Checks that a folder can hold a library, and keeps other accounts out of it.
//!
//! `restrict_access` removes the access of other accounts to the library's folder, so they cannot read anything in it,
//! whatever the modes of the files inside. `check_file_system` refuses locations that would damage a new library, such
//! as a folder in OneDrive or an exFAT disk.

use std::path::{Path, PathBuf};
use std::{fs, io};

use kinfolio_common::files;
use kinfolio_common::platform::System;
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
    /// The system cannot say where the folder is. Some virtual drives cannot, and neither can Wine for long paths.
    #[error(
        "the system cannot resolve the path {path} ({source}): choose a shorter path, or another disk"
    )]
    Unresolved {
        /// The folder for the new library.
        path: PathBuf,
        /// The system's error.
        source: io::Error,
    },
    /// A cloud program would replace files while they are in use, or remove them from the disk.
    #[error(
        "{path} is synced by OneDrive, iCloud or a similar program, which would damage a library: choose a folder outside of it"
    )]
    InCloud {
        /// The folder for the new library.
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
            Self::Unresolved { .. } => Code::Conflict("path_unresolved"),
            Self::InCloud { .. } => Code::Conflict("cloud_folder"),
            Self::FileSystem { .. } => Code::Conflict("file_system"),
        }
    }
}

/// The files that [`check_file_system`] creates and removes. A crash may leave them behind.
pub(crate) const LINK_CHECK: [&str; 2] = ["link-check", "link-check.2"];

/// Checks that no cloud program manages `folder`, and that its file system has hard links. File systems without hard
/// links have no lasting inode numbers either, and a device needs those to distinguish its library from a copy.
pub(crate) fn check_file_system(folder: &Path) -> Result<(), FolderError> {
    let path = folder.to_path_buf();
    match folder.canonicalize() {
        Err(source) if cfg!(windows) => return Err(FolderError::Unresolved { path, source }),
        Ok(real) if System::of_files().is_cloud_folder(&real.to_string_lossy()) => {
            return Err(FolderError::InCloud { path });
        }
        _ => {}
    }
    let [file, link] = LINK_CHECK.map(|name| folder.join(name));
    // Whatever else fails here fails again with the library's first file, and is reported then.
    let linked = fs::write(&file, "").map(|()| fs::hard_link(&file, &link));
    let _ = (files::remove_file(file), files::remove_file(link));
    match linked {
        Ok(Err(error)) if System::CURRENT.lacks_hard_links(&error) => {
            Err(FolderError::FileSystem { path })
        }
        _ => Ok(()),
    }
}
