//! The catalogue: the household's photos, computed from the chain.
//!
//! It replays blocks into a database file that answers queries quickly. The file can be deleted at any time;
//! replaying the chain creates an identical one. The edits and their merge rules are in `kinfolio-edits`, whose names
//! this crate passes on. It does not depend on files of photos, previews, search or the network.
//!
//! Durability: every call of [`Catalog::apply`] is one transaction that writes the effects of its blocks together
//! with their height. Most transactions are not synced, because the chain has all data. A crash may therefore reset
//! the file to an earlier height, but never to a partly applied block. Opening it afterwards takes no longer than
//! after a clean exit.

mod compaction;
mod copies;
mod hash;
mod household;
mod labels;
mod listing;
mod member_versions;
mod pending;
mod pending_rights;
mod photo_rows;
mod published;
mod replay;
mod row;
pub mod senders;
mod snapshot;
mod state;
mod storage;
mod tables;
mod unlisted;
mod update;
mod upload_notes;
mod versions;
mod view;
mod waiting_rows;
mod whole_photos;
mod working;
mod writing;

use std::fs;
use std::io;
use std::panic;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use kinfolio_chain::Block;
use redb::backends::InMemoryBackend;
use redb::{Database, DatabaseError, ReadableDatabase, StorageError};

pub use copies::{CopyLocations, Leftovers, ListedOriginal, RecordedCopies, Safety};
pub use kinfolio_edits::*;
pub use member_versions::MemberVersions;
pub use published::{AlbumRef, LinkList};
pub use replay::Source;
pub use snapshot::{BlockRef, Snapshot};
use storage::Disk;
pub use update::Update;
pub use view::{
    Cursor, Divided, Marks, Naming, Outline, PlaceConsent, Revision, View, WaitingRecord,
};

/// Name of the file in the catalogue's folder.
const FILE: &str = "catalog.redb";
/// Size of the page cache. The system caches the file too, so a larger one gains little.
const CACHE_BYTES: usize = 24 << 20;

/// The catalogue of a library; clones share it. Readers never wait for the writer.
#[derive(Clone)]
pub struct Catalog {
    inner: Arc<Inner>,
}

struct Inner {
    database: Database,
    disk: Disk,
    path: PathBuf,
    /// The height plus one, so that 0 means an empty catalogue.
    next: AtomicU64,
    /// Number of edits that a crash would undo.
    edits_unsynced: AtomicU64,
    calls_unsynced: AtomicU64,
    photos_changed: AtomicU64,
    /// Whether the last transaction has replaced many pages. Readers kept those at its commit, so only a further sync
    /// lets the next one reuse them.
    has_old_pages: AtomicBool,
}

impl Inner {
    /// Fails while earlier writes wait for room on the disk.
    fn expect_room(&self) -> Result<(), CatalogError> {
        self.disk.expect_room().map_err(|source| CatalogError::Io {
            path: self.path.clone(),
            source,
        })
    }
}

/// Result of a call of [`Catalog::apply`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Applied {
    /// Photos that were added or changed, each once and sorted.
    pub changed: Vec<FileHash>,
}

/// Errors of the catalogue.
#[derive(Debug, thiserror::Error)]
pub enum CatalogError {
    /// The file is damaged or has another version. Delete its folder and replay the chain.
    #[error("the catalogue {path} must be rebuilt: {why}")]
    Rebuild {
        /// The file.
        path: PathBuf,
        /// The reason.
        why: String,
    },
    /// Another version has written it, and may have shown other photos. Rebuild it, and the index too.
    #[error("the catalogue {path} must be rebuilt: {why}")]
    Outdated {
        /// The file.
        path: PathBuf,
        /// The reason.
        why: String,
    },
    /// Another process has the file open.
    #[error("the catalogue {path} is in use by another process; close it there first")]
    InUse {
        /// The file.
        path: PathBuf,
    },
    /// A block was skipped or applied twice.
    #[error("the catalogue expects block {expected}, not block {found}")]
    Gap {
        /// The next height.
        expected: Height,
        /// The height given.
        found: Height,
    },
    /// An operation on a file or folder failed.
    #[error("the catalogue {path} cannot be used: {source}")]
    Io {
        /// The file or folder.
        path: PathBuf,
        /// The system's error.
        source: io::Error,
    },
    /// Another error of the database.
    #[error("the catalogue failed: {0}")]
    Store(Box<redb::Error>),
    /// A row cannot be read. Delete the folder and replay the chain.
    #[error("the catalogue is damaged and must be rebuilt: a row of `{0}` cannot be read")]
    Row(&'static str),
}

impl CatalogError {
    /// Whether the disk is full.
    pub fn is_disk_full(&self) -> bool {
        let is_full = kinfolio_common::files::is_disk_full;
        match self {
            Self::Io { source, .. } => is_full(source),
            Self::Store(error) => matches!(&**error, redb::Error::Io(source) if is_full(source)),
            _ => false,
        }
    }

    /// Whether deleting the catalogue's folder and replaying the chain solves the problem.
    pub fn wants_rebuild(&self) -> bool {
        matches!(
            self,
            Self::Rebuild { .. } | Self::Outdated { .. } | Self::Row(_)
        ) || matches!(self, Self::Store(error) if matches!(**error, redb::Error::Corrupted(_)))
    }
}

macro_rules! store_errors {
    ($($error:ty),*) => {
        $(impl From<$error> for CatalogError {
            fn from(error: $error) -> CatalogError {
                CatalogError::Store(Box::new(error.into()))
            }
        })*
    };
}

store_errors!(
    redb::StorageError,
    redb::TableError,
    redb::TransactionError,
    redb::CommitError,
    redb::SetDurabilityError
);

impl Catalog {
    /// Opens the catalogue in a folder, and creates both if they are missing.
    ///
    /// # Errors
    /// [`CatalogError::Rebuild`] if the file is damaged, [`CatalogError::Outdated`] if it has another version.
    pub fn open(dir: &Path) -> Result<Catalog, CatalogError> {
        fs::create_dir_all(dir).map_err(|source| CatalogError::Io {
            path: dir.to_owned(),
            source,
        })?;
        let path = dir.join(FILE);
        let (mut database, mut disk) = open_sound(&path)?;
        let next = Self::prepare(&database, &path)?;
        if compaction::run_if_requested(&mut database, &path).is_err() {
            // After an error, redb refuses to write until the file is opened again.
            drop((database, disk));
            (database, disk) = open_sound(&path)?;
        }
        Ok(Self::of(database, disk, path, next))
    }

    /// An empty catalogue that writes nothing to disk. Its [`Catalog::path`] is empty.
    ///
    /// # Errors
    /// If its tables cannot be created.
    pub fn in_memory() -> Result<Catalog, CatalogError> {
        let path = PathBuf::new();
        let disk = Disk::on(InMemoryBackend::new());
        let database = Database::builder()
            .set_cache_size(CACHE_BYTES)
            .create_with_backend(disk.clone())
            .map_err(|error| open_error(&path, error))?;
        let next = Self::prepare(&database, &path)?;
        Ok(Self::of(database, disk, path, next))
    }

    fn of(database: Database, disk: Disk, path: PathBuf, next: Height) -> Catalog {
        disk.let_writes_wait();
        Catalog {
            inner: Arc::new(Inner {
                database,
                disk,
                path,
                next: AtomicU64::new(next),
                edits_unsynced: AtomicU64::new(0),
                calls_unsynced: AtomicU64::new(0),
                photos_changed: AtomicU64::new(0),
                has_old_pages: AtomicBool::new(false),
            }),
        }
    }

    /// Creates the tables of a new file, or checks the version of an existing one; returns the next height.
    fn prepare(database: &Database, path: &Path) -> Result<Height, CatalogError> {
        if let Some(next) = Self::check_version(database, path)? {
            return Ok(next);
        }
        let mut transaction = database.begin_write()?;
        transaction.set_quick_repair(true);
        tables::create(&transaction)?;
        transaction.commit()?;
        Ok(0)
    }

    /// Checks that this version would have written the same file. Returns its next height; `None` if it is new.
    fn check_version(database: &Database, path: &Path) -> Result<Option<Height>, CatalogError> {
        let other_format = |found, read| CatalogError::Outdated {
            path: path.to_owned(),
            why: format!("it has format {found}, this version reads {read}"),
        };
        let transaction = database.begin_read()?;
        match storage::file_format(&transaction)? {
            None => return Ok(None),
            Some(storage::FILE_FORMAT) => {}
            Some(format) => return Err(other_format(format, storage::FILE_FORMAT)),
        }
        let (format, next) = tables::format_and_next(&transaction)?;
        if format != tables::FORMAT {
            return Err(other_format(format, tables::FORMAT));
        }
        Ok(Some(next))
    }

    /// The height of the last block applied; `None` before the founding block.
    pub fn height(&self) -> Option<Height> {
        self.inner.next.load(Ordering::Acquire).checked_sub(1)
    }

    /// How many changes of photos were written since the catalogue was opened. It grows while [`Catalog::apply`] runs,
    /// so it shows the progress of a large edit.
    pub fn photos_changed(&self) -> u64 {
        self.inner.photos_changed.load(Ordering::Relaxed)
    }

    /// The file's path, for messages.
    pub fn path(&self) -> &Path {
        &self.inner.path
    }

    /// Applies the next blocks in one transaction, and drops the pending edits. Edits that this version cannot read are
    /// counted ([`Snapshot::unknown_edits`]) and skipped.
    ///
    /// # Errors
    /// [`CatalogError::Gap`] unless the heights are consecutive, [`CatalogError::Rebuild`] if the blocks belong to
    /// another chain. After an error, nothing was applied.
    pub fn apply(&self, blocks: &[Block]) -> Result<Applied, CatalogError> {
        let mut update = self.update()?;
        update.blocks(blocks)?;
        update.commit()
    }

    /// Deletes all data, so that the chain can be replayed from the founding block.
    ///
    /// # Errors
    /// If the disk fails or is full. Call it again then.
    pub fn begin_again(&self) -> Result<(), CatalogError> {
        self.inner.expect_room()?;
        let mut transaction = self.inner.database.begin_write()?;
        transaction.set_quick_repair(true);
        pending::clear(&transaction)?;
        tables::clear(&transaction)?;
        transaction.commit()?;
        self.inner.next.store(0, Ordering::Release);
        // Otherwise a crash would bring the old data back.
        self.inner.expect_room()
    }

    /// Syncs the applied blocks to disk, so that the next start need not replay them.
    ///
    /// # Errors
    /// If the disk fails.
    pub fn sync(&self) -> Result<(), CatalogError> {
        let mut transaction = self.inner.database.begin_write()?;
        transaction.set_quick_repair(true);
        transaction.commit()?;
        self.inner.expect_room()?;
        self.inner.edits_unsynced.store(0, Ordering::Relaxed);
        self.inner.calls_unsynced.store(0, Ordering::Relaxed);
        Ok(())
    }

    /// A consistent view at one height, which later blocks do not change.
    ///
    /// # Errors
    /// If the file cannot be read.
    pub fn snapshot(&self) -> Result<Snapshot, CatalogError> {
        Snapshot::new(self.inner.database.begin_read()?)
    }

    /// A snapshot with the pending edits on top.
    ///
    /// # Errors
    /// If the file cannot be read.
    pub fn view(&self) -> Result<View, CatalogError> {
        View::of(self.snapshot()?)
    }
}

fn open_sound(path: &Path) -> Result<(Database, Disk), CatalogError> {
    let open = || {
        let mut options = fs::File::options();
        options.read(true).write(true).create(true).truncate(false);
        let disk = Disk::of(options.open(path)?)?;
        let database = Database::builder()
            .set_cache_size(CACHE_BYTES)
            .create_with_backend(disk.clone())?;
        Ok((database, disk))
    };
    // redb trusts its file, and can panic if another program has written to it.
    match panic::catch_unwind(open) {
        Ok(opened) => opened.map_err(|error| open_error(path, error)),
        Err(_) => Err(CatalogError::Rebuild {
            path: path.to_owned(),
            why: "it is inconsistent".to_owned(),
        }),
    }
}

fn open_error(path: &Path, error: DatabaseError) -> CatalogError {
    let path = path.to_owned();
    match error {
        DatabaseError::DatabaseAlreadyOpen | DatabaseError::LockProtocolMismatch => {
            CatalogError::InUse { path }
        }
        DatabaseError::Storage(StorageError::Io(source))
            if source.kind() != io::ErrorKind::InvalidData
                && source.kind() != io::ErrorKind::UnexpectedEof =>
        {
            CatalogError::Io { path, source }
        }
        other => CatalogError::Rebuild {
            path,
            why: other.to_string(),
        },
    }
}

#[cfg(test)]
mod tests;
