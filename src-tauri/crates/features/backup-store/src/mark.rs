//! Detects whether another folder is mounted at a backup's address. It uses a marker file in the
//! folder, and the newest segment of the ledger that was seen there.
//!
//! A removed disk leaves an empty folder, and another disk may be mounted there. So both files are
//! checked before each write, and after each write that counts. Clouds do not need this.
//!
//! The marker is JSON with `about`, `household` (its id), `disk` (4 random bytes), `made_ms` (Unix time), `first`,
//! which is false for a disk that was added, and `address`, at which the household has chosen the backup. A file that
//! is being written at the moment at which a disk is unmounted can be left below the mount point. It does not count as
//! stored.

use std::sync::Arc;

use bytes::Bytes;
use kinfolio_environment::threads::block_in_place;
use object_store::path::Path;
use parking_lot::Mutex;

use crate::error::BackupStoreError;
use crate::guard::Guard;
use crate::layout::segment;
use crate::store::BackupStore;

/// The name of the marker file.
pub(crate) const MARK: &str = "kinfolio-backup";

impl BackupStore {
    /// The content of the marker. `None` if there is none.
    ///
    /// # Errors
    /// [`BackupStoreError::Damaged`], or another problem with the backup.
    pub async fn mark(&self) -> Result<Option<Bytes>, BackupStoreError> {
        match self.read(&Path::from(MARK)).await {
            Ok(mark) => Ok(Some(mark)),
            Err(BackupStoreError::Missing { .. }) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Writes the backup's marker. Returns false if another device was faster; then nothing
    /// changed. If `replaces` is set, an existing marker is replaced.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn set_mark(&self, mark: Bytes, replaces: bool) -> Result<bool, BackupStoreError> {
        let path = Path::from(MARK);
        if replaces {
            self.replace(&path, mark).await.map(|()| true)
        } else {
            self.create(&path, mark).await
        }
    }

    /// The same backup with the name `name`. It works only as long as its folder contains the
    /// current marker. `is_marked`: whether that could be read. Clouds are not checked.
    #[must_use]
    pub fn guarded(mut self, name: &str, is_marked: bool) -> Self {
        if let Some(folder) = &self.folder {
            let mark = folder.join(self.at(&Path::from(MARK)).as_ref());
            self.guard = Some(
                Guard {
                    bytes: block_in_place(|| std::fs::read(&mark))
                        .ok()
                        .map(Bytes::from),
                    mark,
                    is_marked,
                    newest: Mutex::default(),
                    users: Arc::default(),
                }
                .into(),
            );
            self.name = name.into();
        }
        self
    }

    /// The same backup with another name in the ledger, such as that of the drive letter which its disk had at first.
    #[must_use]
    pub fn known_as(mut self, ledger_name: &str) -> Self {
        self.ledger_name = Some(ledger_name.into());
        self
    }

    /// Its name with the address that it has on this device. People know it by that.
    pub fn local_name(&self) -> String {
        self.name.to_string()
    }

    /// Whether it is a folder with a marker, or a cloud.
    pub fn is_marked(&self) -> bool {
        let guard = self.guard.as_ref();
        !self.is_folder() || guard.is_some_and(|guard| guard.is_marked)
    }

    /// Whether the folder at its address is still this backup, without a new marker. Sends no
    /// request to a cloud.
    pub fn is_in_place(&self) -> bool {
        let guard = self.guard.as_ref();
        self.is_mounted().is_ok() && !guard.is_some_and(|guard| guard.is_outdated())
    }

    /// Whether an original is being written to its folder or verified there. That work notices a missing disk.
    pub fn is_busy(&self) -> bool {
        self.guard
            .as_ref()
            .is_some_and(|guard| Arc::strong_count(&guard.users) > 1)
    }

    /// It is busy until the result is dropped.
    pub(crate) fn keep_busy(&self) -> Option<Arc<()>> {
        self.guard.as_ref().map(|guard| Arc::clone(&guard.users))
    }

    /// Notes that it holds this segment. If the segment is missing later, it is another or an older
    /// backup.
    pub fn expect_segment(&self, line: Option<&str>, number: u64) {
        if let (Some(folder), Some(guard)) = (&self.folder, &self.guard) {
            let segment = folder.join(self.at(&segment(line, number)).as_ref());
            let mut newest = guard.newest.lock();
            *newest = Some(segment);
        }
    }

    /// Checks that the folder is still mounted. Otherwise the next write would create it again on
    /// the wrong disk.
    pub(crate) fn is_mounted(&self) -> Result<(), BackupStoreError> {
        let backup = || self.name.to_string();
        let Some(folder) = &self.folder else {
            return Ok(());
        };
        block_in_place(|| match &self.guard {
            _ if !folder.is_dir() => Err(BackupStoreError::NoSuchBucket { backup: backup() }),
            Some(guard) if !guard.holds() => Err(BackupStoreError::Replaced { backup: backup() }),
            _ => Ok(()),
        })
    }
}
