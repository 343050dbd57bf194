//! Converts the errors of the crates below the core into [`LibraryError`]s, and a `LibraryError` into the `Trouble`
//! that a status shows.
//!
//! Each of those crates reports a full disk in its own way. These functions turn all of them into
//! [`LibraryError::DiskFull`] with the library's folder, so the user learns which disk needs room.

use std::io;
use std::path::Path;

use kinfolio_device_store::StoreError;
use kinfolio_folders::{AnswerError, FoldersError};
use kinfolio_messages::Trouble;
use kinfolio_node::NodeError;
use kinfolio_stores::OriginalError;
use kinfolio_stores::preview_store::PreviewError;

use super::{Code, FeatureError, LibraryError, Result};
use crate::messages::FILE_FAILED;

impl From<&LibraryError> for Trouble {
    fn from(error: &LibraryError) -> Self {
        let message = match error {
            LibraryError::Feature(error) => error.said(),
            // The code `internal` alone would name neither the file nor the system's reason.
            LibraryError::Io { path, source, .. } => Some(
                FILE_FAILED
                    .with("path", path.display())
                    .with("error", source),
            ),
            _ => None,
        };
        Self {
            message,
            ..Self::coded(error.code().name(), error.to_string())
        }
    }
}

impl From<StoreError> for LibraryError {
    fn from(error: StoreError) -> Self {
        Self::io(error.doing, &error.path, error.source)
    }
}

impl From<FoldersError> for LibraryError {
    fn from(error: FoldersError) -> Self {
        match error {
            FoldersError::Answer(error) => error.into(),
            FoldersError::Io {
                doing,
                path,
                source,
            } => Self::io(doing, &path, source),
        }
    }
}

impl FeatureError for AnswerError {
    fn code(&self) -> Code {
        match self {
            Self::Unknown(_) => Code::NotFound("folder_unknown"),
            Self::NotAFolder(_) => Code::BadInput("not_a_folder"),
            Self::TooFew { .. } => Code::Conflict("too_few_files"),
            Self::Taken(_) => Code::Conflict("folder_not_empty"),
            Self::NoRoom { .. } => Code::Conflict("no_room"),
            Self::NothingToGet(_) => Code::Conflict("nothing_to_get"),
        }
    }
}

/// Adds the operation and the path to an I/O error, as in `fs::read(path).doing("read", path)`.
pub trait IoContext<T> {
    /// See [`LibraryError::io`].
    fn doing(self, verb: &'static str, path: &Path) -> Result<T>;
}

impl<T> IoContext<T> for io::Result<T> {
    fn doing(self, verb: &'static str, path: &Path) -> Result<T> {
        self.map_err(|cause| LibraryError::io(verb, path, cause))
    }
}

/// Converts an error of the node. `root` is the library's folder.
pub fn node_error(root: &Path, error: NodeError) -> LibraryError {
    if error.is_disk_full() {
        return LibraryError::DiskFull {
            path: root.to_path_buf(),
        };
    }
    LibraryError::Node(error)
}

/// Converts an error of the store of originals. `root` is the library's folder.
pub fn original_error(root: &Path, error: OriginalError) -> LibraryError {
    match error {
        OriginalError::DiskFull { .. } => LibraryError::DiskFull {
            path: root.to_path_buf(),
        },
        OriginalError::Upload { reason } => LibraryError::UploadBroken { detail: reason },
        other => LibraryError::Original(other),
    }
}

/// Converts an error of the store of previews. `root` is the library's folder.
pub fn preview_error(root: &Path, error: PreviewError) -> LibraryError {
    match error {
        PreviewError::DiskFull { .. } => LibraryError::DiskFull {
            path: root.to_path_buf(),
        },
        PreviewError::Original(OriginalError::NotFound { id } | OriginalError::Damaged { id }) => {
            LibraryError::OriginalMissing {
                id,
                added_by: None,
                away: Vec::new(),
                backup: None,
                disk: None,
            }
        }
        PreviewError::NoPreview { id, reason } => LibraryError::NoPreview { id, reason },
        PreviewError::Original(error) => original_error(root, error),
        other @ PreviewError::Io { .. } => LibraryError::Preview(other),
    }
}
