//! The store's file in SQLite: its one table of rows with checksums, and what is done about damage.

use std::io;
use std::path::Path;
use std::time::Duration;

use kinfolio_common::files::{self, ignore_missing};
use kinfolio_common::platform;
use rusqlite::{Connection, ErrorCode, OpenFlags, Row, params};

use crate::{Change, Table};

/// How long a call waits for another process, such as `kinfolio verify` while it reads a million rows.
const WAIT_MAX: Duration = Duration::from_secs(60);

const SCHEMA: &str = "CREATE TABLE IF NOT EXISTS rows \
    (kind INTEGER, key BLOB, value BLOB, checksum INTEGER, PRIMARY KEY (kind, key)) WITHOUT ROWID";

const SELECT: &str = "SELECT kind, key, value, checksum FROM rows";
const INSERT: &str = "INSERT OR REPLACE INTO rows VALUES (?, ?, ?, ?)";

/// Why a call has failed.
#[derive(Debug)]
pub(crate) enum Failure {
    /// The file is not as it was written.
    Damage,
    /// The system has refused, and the file may be intact.
    System(io::Error),
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::System(error)
    }
}

impl From<rusqlite::Error> for Failure {
    /// A flipped bit can cause almost any error, such as "no such column". So all count as damage, except those that
    /// come from the system.
    fn from(error: rusqlite::Error) -> Self {
        match error.sqlite_error_code() {
            Some(ErrorCode::DiskFull) => Self::System(io::ErrorKind::StorageFull.into()),
            Some(
                ErrorCode::CannotOpen
                | ErrorCode::DatabaseBusy
                | ErrorCode::PermissionDenied
                | ErrorCode::SystemIoFailure,
            ) => Self::System(io::Error::other(error)),
            _ => Self::Damage,
        }
    }
}

/// An open connection.
pub(crate) struct Database(Connection);

impl Database {
    /// Opens the file. `None` if nothing was written yet.
    pub(crate) fn open(path: &Path) -> Result<Option<Self>, Failure> {
        match path.metadata() {
            Ok(found) if found.len() > 0 => Self::connect(path).map(Some),
            Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error.into()),
            _ => Ok(None),
        }
    }

    /// Opens the file for writing, and creates it if it is missing.
    pub(crate) fn create(path: &Path) -> Result<Self, Failure> {
        // SQLite would let other accounts read a new file. Opening it here also names the reason if it is not writable.
        let mut options = platform::private_file();
        drop(options.create(true).truncate(false).open(path)?);
        let database = Self::connect(path)?;
        // A write-ahead log would need room on the disk even for reading, and a library must open on a full disk.
        let settings = "PRAGMA journal_mode = TRUNCATE; PRAGMA synchronous = FULL";
        database.0.execute_batch(settings)?;
        Ok(database)
    }

    fn connect(path: &Path) -> Result<Self, Failure> {
        // Even a reader may have to write, to take back the transaction of a process that was killed.
        let flags = OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
        let connection = Connection::open_with_flags(path, flags)?;
        connection.busy_timeout(WAIT_MAX)?;
        connection.execute_batch("PRAGMA cell_size_check = ON")?;
        Ok(Self(connection))
    }

    pub(crate) fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, Failure> {
        let select = format!("{SELECT} WHERE kind = ? AND key = ?");
        let mut select = self.0.prepare(&select)?;
        let mut rows = select.query(params![table as u8, key])?;
        let Some(row) = rows.next()? else {
            return Ok(None);
        };
        match intact(row) {
            Some((kind, found, value)) if (kind, found) == (table as u8, key) => {
                Ok(Some(value.to_vec()))
            }
            _ => Err(Failure::Damage),
        }
    }

    pub(crate) fn visit(
        &self,
        table: Table,
        take: &mut dyn FnMut(&[u8], &[u8]),
    ) -> Result<(), Failure> {
        let mut select = self.0.prepare(&format!("{SELECT} WHERE kind = ?"))?;
        let mut rows = select.query([table as u8])?;
        while let Some(row) = rows.next()? {
            let row = intact(row).filter(|(kind, ..)| *kind == table as u8);
            let (_, key, value) = row.ok_or(Failure::Damage)?;
            take(key, value);
        }
        Ok(())
    }

    pub(crate) fn write(&self, changes: &[Change]) -> Result<(), Failure> {
        self.0.execute_batch("BEGIN IMMEDIATE")?;
        self.0.execute_batch(SCHEMA)?;
        let mut insert = self.0.prepare(INSERT)?;
        let mut delete = self
            .0
            .prepare("DELETE FROM rows WHERE kind = ? AND key = ?")?;
        for Change { table, key, value } in changes {
            let kind = *table as u8;
            match value {
                Some(value) => {
                    insert.execute(params![kind, key, value, checksum(kind, key, value)])
                }
                None => delete.execute(params![kind, key]),
            }?;
        }
        // After an error, closing the connection takes the transaction back.
        Ok(self.0.execute_batch("COMMIT")?)
    }

    /// A database in memory with the rows of a damaged file that can still be read.
    pub(crate) fn salvage(path: &Path) -> Result<Self, Failure> {
        let kept = Self(Connection::open_in_memory()?);
        kept.0.execute_batch(SCHEMA)?;
        // A damaged page ends a query, so the rows behind it are read from the other end.
        for order in ["kind, key", "kind DESC, key DESC"] {
            let copied = Self::connect(path).and_then(|damaged| damaged.copy_into(&kept, order));
            if let Err(Failure::System(error)) = copied {
                tracing::warn!(%error, "a part of the device's store cannot be read");
            }
        }
        Ok(kept)
    }

    /// Replaces a damaged file by its intact rows. Also returns these, so that they can be read on a full disk too.
    pub(crate) fn repair(path: &Path) -> Result<Self, Failure> {
        tracing::warn!(path = %path.display(), "the file is damaged, and only its intact rows are kept");
        let kept = Self::salvage(path)?;
        let rewrite = || {
            ignore_missing(files::remove_file(path))?;
            let new = Self::create(path)?;
            new.0.execute_batch(&format!("BEGIN; {SCHEMA}"))?;
            kept.copy_into(&new, "kind, key")?;
            Ok::<_, Failure>(new.0.execute_batch("COMMIT")?)
        };
        if let Err(failure) = rewrite() {
            tracing::warn!(?failure, "the intact rows cannot be written");
        }
        Ok(kept)
    }

    fn copy_into(&self, other: &Self, order: &str) -> Result<(), Failure> {
        let mut insert = other.0.prepare(INSERT)?;
        let mut select = self.0.prepare(&format!("{SELECT} ORDER BY {order}"))?;
        let mut rows = select.query([])?;
        while let Some(row) = rows.next()? {
            if let Some((kind, key, value)) = intact(row) {
                insert.execute(params![kind, key, value, checksum(kind, key, value)])?;
            }
        }
        Ok(())
    }
}

/// The table, key and value of a row, if its checksum is right.
fn intact<'a>(row: &'a Row<'_>) -> Option<(u8, &'a [u8], &'a [u8])> {
    let kind = row.get(0).ok()?;
    let key = row.get_ref(1).ok()?.as_blob().ok()?;
    let value = row.get_ref(2).ok()?.as_blob().ok()?;
    (row.get(3).ok() == Some(checksum(kind, key, value))).then_some((kind, key, value))
}

/// It covers the length of the key too, because damage can move the border between key and value.
fn checksum(kind: u8, key: &[u8], value: &[u8]) -> u32 {
    let start = u32::from(kind) << 24 ^ key.len() as u32;
    crc32c::crc32c_append(crc32c::crc32c_append(start, key), value)
}
