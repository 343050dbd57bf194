//! The errors of imports and uploads. Each text says what the user can do, and each has a stable code for the API.

use kinfolio_core::error::{Code, FeatureError, LibraryError};
use kinfolio_ingest_pipeline::ImportError;

use crate::Ingest;

/// Why files cannot come in.
#[derive(Debug, thiserror::Error)]
pub enum IngestError {
    /// No import has this id.
    #[error("there is no import with the id {id}: start it again")]
    ImportUnknown {
        /// The id as given.
        id: String,
    },
    /// The import got no paths.
    #[error("nothing to import: give at least one file or folder")]
    NothingToImport,
    /// The file exceeds the upload limit of this device.
    #[error(
        "the file is larger than {max} bytes: choose a smaller one, or raise the limit upload_bytes_max in library.toml"
    )]
    UploadTooLarge {
        /// The limit in bytes.
        max: u64,
    },
    /// The files of a form together exceed the upload limit of this device.
    #[error(
        "the upload is larger than {max} bytes: send fewer or smaller files at a time, or raise the limit upload_bytes_max in library.toml"
    )]
    FormTooLarge {
        /// The limit in bytes.
        max: u64,
    },
    /// The text files of an export are too large to be sent before its photos.
    #[error(
        "the lists of this export are too large for a browser, so nothing was imported: drop its ZIP files, or import it in the app on a PC"
    )]
    ListsTooLarge,
    /// A drop on a browser has too many files.
    #[error(
        "a browser can send at most {max} files at once, so nothing was imported: drop fewer folders at a time, or import them in the app on a PC"
    )]
    TooManyFiles {
        /// The limit.
        max: usize,
    },
    /// The uploaded file is part of an encrypted Kinfolio backup.
    #[error(
        "this file belongs to an encrypted backup of Kinfolio, so it was not added: restore the backup with its recovery key"
    )]
    OfBackup,
    /// The pipeline has failed.
    #[error(transparent)]
    Import(ImportError),
}

impl FeatureError for IngestError {
    fn code(&self) -> Code {
        match self {
            Self::Import(_) => Code::Internal,
            Self::ImportUnknown { .. } => Code::NotFound("import_unknown"),
            Self::NothingToImport => Code::BadInput("nothing_to_import"),
            Self::OfBackup => Code::BadInput("encrypted_backup"),
            Self::UploadTooLarge { .. } | Self::FormTooLarge { .. } => {
                Code::TooLarge("upload_too_large")
            }
            Self::ListsTooLarge => Code::TooLarge("lists_too_large"),
            Self::TooManyFiles { .. } => Code::TooLarge("too_many_files"),
        }
    }
}

impl Ingest {
    /// Converts an error of the pipeline. A full disk becomes the same error as everywhere else in the library.
    pub(crate) fn import_error(&self, error: ImportError) -> LibraryError {
        match error {
            ImportError::DiskFull { .. } => self.disk_full(),
            other => IngestError::Import(other).into(),
        }
    }
}
