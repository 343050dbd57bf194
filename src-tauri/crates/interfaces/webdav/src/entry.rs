//! The library's entries and errors in the form that the WebDAV server takes.

use std::io::{self, ErrorKind};
use std::time::SystemTime;

use dav_server::fs::{DavDirEntry, DavMetaData, FsError, FsFuture, FsResult};
use futures_util::FutureExt;
use futures_util::future::ready;
use kinfolio_library::phones::inbox::{Content, Entry};

use super::LOG_TARGET;

/// An entry with its name.
#[derive(Clone, Debug)]
pub(super) struct Named(pub(super) String, pub(super) Entry);

impl DavDirEntry for Named {
    fn name(&self) -> Vec<u8> {
        self.0.clone().into_bytes()
    }

    fn metadata(&self) -> FsFuture<'_, Box<dyn DavMetaData>> {
        ready(Ok(Box::new(self.clone()) as Box<dyn DavMetaData>)).boxed()
    }
}

impl DavMetaData for Named {
    fn len(&self) -> u64 {
        self.1.size
    }

    fn modified(&self) -> FsResult<SystemTime> {
        Ok(self.1.modified)
    }

    fn is_dir(&self) -> bool {
        self.1.content == Content::Folder
    }
}

#[expect(clippy::needless_pass_by_value, reason = "for `map_err`")]
pub(super) fn fs_error(error: io::Error) -> FsError {
    match error.kind() {
        ErrorKind::NotFound | ErrorKind::NotADirectory => FsError::NotFound,
        ErrorKind::AlreadyExists | ErrorKind::DirectoryNotEmpty => FsError::Exists,
        ErrorKind::InvalidFilename | ErrorKind::InvalidInput | ErrorKind::IsADirectory => {
            FsError::Forbidden
        }
        ErrorKind::StorageFull => FsError::InsufficientStorage,
        ErrorKind::FileTooLarge => FsError::TooLarge,
        _ => {
            tracing::warn!(target: LOG_TARGET, %error, "a request by WebDAV failed");
            FsError::GeneralFailure
        }
    }
}
