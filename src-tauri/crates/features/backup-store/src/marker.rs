//! Keeps an empty mount point or another disk from passing for the backup folder.
//!
//! When the disk at `/media/backup` is unplugged, an empty folder remains on the system disk. Photos that were written
//! there would count as backed up although they are on the same disk as the library. So the folder has a marker file,
//! and a `Guard` remembers that marker and the newest segment of the ledger. [`BackupStore::ensure_mounted`] looks for
//! both before a write, and again before a write counts as stored. A file that is being written at the moment of
//! unplugging can be left below the mount point, but it does not count. Clouds need none of this.
//!
//! The crate `backup` makes the marker's content. It is JSON with `about`, `household` (its id), `disk` (4 random
//! bytes), `made_ms` (Unix time), `first`, which is false for a disk that was added, and `address`, at which the
//! household has chosen the backup.

use std::sync::Arc;
use std::time::SystemTime;

use bytes::Bytes;
use kinfolio_environment::threads::block_in_place;
use object_store::path::Path;
use parking_lot::Mutex;

use crate::error::BackupStoreError;
use crate::guard::Guard;
use crate::layout::{LedgerFile, OWN, segment};
use crate::store::BackupStore;

/// The name of the marker file.
pub(crate) const MARKER: &str = "kinfolio-backup";

impl BackupStore {
    /// The content of the marker. `None` if there is none.
    ///
    /// # Errors
    /// [`BackupStoreError::Damaged`], or another problem with the backup.
    pub async fn marker(&self) -> Result<Option<Bytes>, BackupStoreError> {
        match self.read(&Path::from(MARKER)).await {
            Ok(marker) => Ok(Some(marker)),
            Err(BackupStoreError::Missing { .. }) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Writes the backup's marker, and returns whether it did. An existing marker, which another device may have just
    /// written, is overwritten only if `replaces` is set.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn set_marker(
        &self,
        marker: Bytes,
        replaces: bool,
    ) -> Result<bool, BackupStoreError> {
        let path = Path::from(MARKER);
        if replaces {
            self.replace(&path, marker).await.map(|()| true)
        } else {
            self.create(&path, marker).await
        }
    }

    /// Ties this handle to the marker that is in the folder now. Once that marker is gone or different, writes fail
    /// with [`BackupStoreError::Replaced`]. `name` becomes the backup's name, and `is_marked` says whether the caller
    /// has accepted the marker as the household's. A cloud is returned unchanged.
    #[must_use]
    pub fn guarded(mut self, name: &str, is_marked: bool) -> Self {
        if let Some(folder) = &self.folder {
            let marker = folder.join(self.stored_name(&Path::from(MARKER)).as_ref());
            self.guard = Some(
                Guard {
                    marker_bytes: block_in_place(|| std::fs::read(&marker))
                        .ok()
                        .map(Bytes::from),
                    marker_path: marker,
                    is_marked,
                    newest_segment: Mutex::default(),
                    users: Arc::default(),
                }
                .into(),
            );
            self.name = name.into();
        }
        self
    }

    /// Sets the name under which the ledger records this backup's copies. For example, a disk that is now at `F:` keeps
    /// the name with `E:`, where it was first used.
    #[must_use]
    pub fn known_as(mut self, ledger_name: &str) -> Self {
        self.ledger_name = Some(ledger_name.into());
        self
    }

    /// The backup's name with the address that it has on this device. People know the backup by this name.
    pub fn local_name(&self) -> String {
        self.name.to_string()
    }

    /// Whether the backup's identity is certain: it is a cloud, or a folder with an accepted marker.
    pub fn is_marked(&self) -> bool {
        let guard = self.guard.as_ref();
        !self.is_folder() || guard.is_some_and(|guard| guard.is_marked)
    }

    /// Whether the folder at the address is still the one that was opened, and no marker has appeared in it since. For
    /// a cloud this is always true, without a request.
    pub fn is_in_place(&self) -> bool {
        let guard = self.guard.as_ref();
        self.ensure_mounted().is_ok() && !guard.is_some_and(|guard| guard.is_outdated())
    }

    /// Whether an original is being written to the folder or verified there. That work notices a missing disk by
    /// itself, so a caller need not wait for the disk to find out.
    pub fn is_busy(&self) -> bool {
        self.guard
            .as_ref()
            .is_some_and(|guard| Arc::strong_count(&guard.users) > 1)
    }

    /// Makes [`BackupStore::is_busy`] true until the result is dropped.
    pub(crate) fn keep_busy(&self) -> Option<Arc<()>> {
        self.guard.as_ref().map(|guard| Arc::clone(&guard.users))
    }

    /// Records that the folder holds this segment. If the segment is missing later, the folder counts as replaced, as
    /// when somebody has put an older copy of the backup there.
    pub fn expect_segment(&self, branch: Option<&str>, number: u64) {
        if let (Some(folder), Some(guard)) = (&self.folder, &self.guard) {
            let segment = folder.join(self.stored_name(&segment(branch, number)).as_ref());
            let mut newest = guard.newest_segment.lock();
            *newest = Some(segment);
        }
    }

    /// When a file of the ledger was last written, by the clock of the folder's disk. `None` if it is missing or empty,
    /// and for a cloud. Its spare does not count, and its content is not read.
    pub fn written_at(&self, file: LedgerFile<'_>) -> Option<SystemTime> {
        let name = self.stored_name(&file.path());
        let path = self.folder.as_ref()?.join(name.as_ref());
        let found = block_in_place(|| {
            let whole = path.metadata().ok().filter(|found| found.len() > 0);
            whole.or_else(|| path.with_extension(OWN).metadata().ok())
        });
        found?.modified().ok()
    }

    /// Checks that the folder exists and still matches its guard. Without this check, a write would create the backup's
    /// folders again on the wrong disk. Always succeeds for a cloud.
    pub(crate) fn ensure_mounted(&self) -> Result<(), BackupStoreError> {
        let backup = || self.name.to_string();
        let Some(folder) = &self.folder else {
            return Ok(());
        };
        block_in_place(|| match &self.guard {
            _ if !folder.is_dir() => Err(BackupStoreError::NoSuchBucket { backup: backup() }),
            Some(guard) if !guard.matches_folder() => {
                Err(BackupStoreError::Replaced { backup: backup() })
            }
            _ => Ok(()),
        })
    }
}
