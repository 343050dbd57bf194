//! Converts errors from the crates below to library errors: a full disk with the library's folder,
//! and a photo with its name.

use std::io;
use std::path::Path;

use kinfolio_messages::Trouble;
use kinfolio_node::NodeError;
use kinfolio_stores::OriginalError;
use kinfolio_stores::preview_store::PreviewError;

use super::{LibraryError, Result};
use crate::messages::FILE_FAILED;

impl From<&LibraryError> for Trouble {
    fn from(error: &LibraryError) -> Self {
        let message = match error {
            LibraryError::Feature(error) => error.said(),
            // Its code would tell neither the file nor the system's reason.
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

/// Says in an I/O error what was done to which file.
pub trait IoContext<T> {
    /// See [`LibraryError::io`].
    fn doing(self, verb: &'static str, path: &Path) -> Result<T>;
}

impl<T> IoContext<T> for io::Result<T> {
    fn doing(self, verb: &'static str, path: &Path) -> Result<T> {
        self.map_err(|cause| LibraryError::io(verb, path, cause))
    }
}

/// An error of the ledger of the library in `root`.
pub fn node_error(root: &Path, error: NodeError) -> LibraryError {
    if error.is_disk_full() {
        return LibraryError::DiskFull {
            path: root.to_path_buf(),
        };
    }
    LibraryError::Node(error)
}

/// An error of the originals of the library in `root`.
pub fn original_error(root: &Path, error: OriginalError) -> LibraryError {
    match error {
        OriginalError::DiskFull { .. } => LibraryError::DiskFull {
            path: root.to_path_buf(),
        },
        OriginalError::Upload { reason } => LibraryError::UploadBroken { detail: reason },
        other => LibraryError::Blob(other),
    }
}

/// An error of the previews of the library in `root`.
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
        other @ PreviewError::Io { .. } => LibraryError::Thumb(other),
    }
}
