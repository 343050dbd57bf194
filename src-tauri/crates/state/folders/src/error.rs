//! Why a call of this crate has failed.

mod answer;

use std::io;
use std::path::{Path, PathBuf};

use kinfolio_device_store::StoreError;

pub use answer::AnswerError;

pub(crate) type Result<T> = std::result::Result<T, FoldersError>;

/// The error of this crate.
#[derive(Debug, thiserror::Error)]
pub enum FoldersError {
    /// A person's answer about a folder is refused.
    #[error(transparent)]
    Answer(#[from] AnswerError),
    /// A file operation has failed, on the device store or on a folder.
    #[error("cannot {doing} {path}: {source}")]
    Io {
        /// The operation, as a verb.
        doing: &'static str,
        /// The file or folder.
        path: PathBuf,
        /// The system's error.
        source: io::Error,
    },
}

impl From<StoreError> for FoldersError {
    fn from(error: StoreError) -> Self {
        Self::Io {
            doing: error.doing,
            path: error.path,
            source: error.source,
        }
    }
}

/// Adds the operation and the path to an I/O error.
pub(crate) trait IoContext<T> {
    fn doing(self, doing: &'static str, path: &Path) -> Result<T>;
}

impl<T> IoContext<T> for io::Result<T> {
    fn doing(self, doing: &'static str, path: &Path) -> Result<T> {
        self.map_err(|source| FoldersError::Io {
            doing,
            path: path.to_owned(),
            source,
        })
    }
}
