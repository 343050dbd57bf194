//! The *device store*: one transactional file, `device.db`, with what a device has found out for itself.
//!
//! The store may be lost at any time, in whole or in part. So it holds only what can be found out again, and each
//! [`Table`] says what that costs. Secrets, people's choices and whatever protects access are files of their own.
//!
//! Each row has a checksum. A call that meets damage keeps the intact rows, drops the others and goes on, so callers
//! never see damage: they only miss rows.
//!
//! The file is SQLite's, because `kinfolio verify` reads it while another process has the library open. Each call
//! opens it again, which takes a tenth of a millisecond. All calls block.

mod database;
mod value;

use std::io;
use std::path::{Path, PathBuf};

use kinfolio_environment::PerProcess;
use parking_lot::Mutex;

use database::{Database, Failure};
pub use value::Value;

/// The name of the store in a library's folder.
pub const FILE_NAME: &str = "device.db";

/// Held during each call, so that no thread uses the file while another one replaces it after damage.
static IN_USE: PerProcess<Mutex<()>> = PerProcess::new(Mutex::default);

/// The tables. Their numbers are stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Table {
    /// Single [`Value`]s, such as the progress of a scrub. After a loss, their work is done again.
    Values = 0,
    /// The family's folders. After a loss, the ledger gives back those in place, and `watched/folders.json` the
    /// watched ones. A folder that was only imported is forgotten until its next import.
    Folders = 1,
    /// The files in those folders that serve as originals or are damaged. After a loss, the ledger gives their paths,
    /// they are hashed again, and a person is asked about those that are not found.
    FilesInUse = 2,
    /// The other files in those folders. After a loss they are read again, and are found to be duplicates.
    OtherFiles = 3,
    /// The moves of files that the ledger does not have yet. After a loss, their photos keep their earlier folders.
    Moves = 4,
}

/// One change in a transaction.
#[derive(Clone, Debug)]
pub struct Change {
    /// The table of the row.
    pub table: Table,
    /// The key of the row.
    pub key: Vec<u8>,
    /// The row's new value. `None` removes the row.
    pub value: Option<Vec<u8>>,
}

/// The system has refused to read or write the store, for example because the disk is full.
#[derive(Debug, thiserror::Error)]
#[error("cannot {doing} {path}: {source}")]
pub struct StoreError {
    /// The operation, as a verb.
    pub doing: &'static str,
    /// The store's file.
    pub path: PathBuf,
    /// The system's error.
    pub source: io::Error,
}

/// The store of one library. The first write creates its file.
#[derive(Clone, Debug)]
pub struct DeviceStore {
    path: PathBuf,
    /// Whether damage may be repaired. Only the process with the library's lock may do that.
    is_owner: bool,
}

impl DeviceStore {
    /// The store of the library in `root`, for the process that has the library's lock.
    pub fn of(root: &Path) -> Self {
        Self {
            path: root.join(FILE_NAME),
            is_owner: true,
        }
    }

    /// The same store for a reader without the lock. Reading a damaged store leaves it as it is.
    pub fn for_reading(root: &Path) -> Self {
        Self {
            is_owner: false,
            ..Self::of(root)
        }
    }

    /// The value of one row.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, StoreError> {
        self.read(|database| database.get(table, key))
    }

    /// Passes the key and the value of each row of a table to `take`, in the order of the keys. Returns what it makes
    /// of them.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn rows<T>(
        &self,
        table: Table,
        take: impl Fn(&[u8], &[u8]) -> Option<T>,
    ) -> Result<Vec<T>, StoreError> {
        self.read(|database| {
            let mut rows = Vec::new();
            database.visit(table, &mut |key, value| rows.extend(take(key, value)))?;
            Ok(rows)
        })
    }

    /// Makes all of these changes or none, and returns once they are on the disk.
    ///
    /// # Errors
    /// They cannot be written.
    pub fn write(&self, changes: &[Change]) -> Result<(), StoreError> {
        assert!(self.is_owner, "only the process with the lock writes");
        if changes.is_empty() {
            return Ok(());
        }
        let _alone = IN_USE.lock();
        let write = || Database::create(&self.path)?.write(changes);
        let written = match write() {
            Err(Failure::Damage) => Database::repair(&self.path).and_then(|_| write()),
            written => written,
        };
        written.map_err(|failure| self.error("write", failure))
    }

    fn read<T: Default>(
        &self,
        read: impl Fn(&Database) -> Result<T, Failure>,
    ) -> Result<T, StoreError> {
        let _alone = IN_USE.lock();
        let found = Database::open(&self.path)
            .and_then(|database| database.as_ref().map_or(Ok(T::default()), &read));
        let found = match found {
            Err(Failure::Damage) if self.is_owner => {
                Database::repair(&self.path).and_then(|intact| read(&intact))
            }
            Err(Failure::Damage) => Database::salvage(&self.path).and_then(|intact| read(&intact)),
            found => found,
        };
        found.map_err(|failure| self.error("read", failure))
    }

    fn error(&self, doing: &'static str, failure: Failure) -> StoreError {
        StoreError {
            doing,
            path: self.path.clone(),
            source: match failure {
                Failure::System(source) => source,
                Failure::Damage => io::ErrorKind::InvalidData.into(),
            },
        }
    }
}

#[cfg(test)]
mod tests;
