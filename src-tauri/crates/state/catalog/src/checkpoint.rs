//! Checkpoints: all rows of a catalogue at one height, serialised to create an equal catalogue on another device.
//!
//! With a checkpoint, a new device can show the library before it has replayed the whole chain. A received checkpoint
//! is not trusted: it must be compared with the chain ([`Snapshot::state_hash`]) before anything relies on it.
//!
//! Encoding: the mark, the format and the next height. Then each row with the number of its table, the lengths of its
//! key and value, and both. At the end [`END`], the number of rows, and the SHA-256 of everything before. Numbers are
//! big-endian. Keys and values have the form of `storage/portable.rs`.

use std::fs;
use std::io;
use std::panic::{self, AssertUnwindSafe};
use std::path::{Path, PathBuf};

use bytes::{Buf, Bytes, BytesMut};
use kinfolio_chain::Height;
use kinfolio_common::files;
use redb::Database;
use sha2::{Digest, Sha256};

use crate::{CatalogError, FILE, Snapshot, open_sound, storage, tables};

/// The format of checkpoints that this version reads and writes. It identifies the tables and the merge rules. Later
/// versions have higher numbers.
pub const CHECKPOINT_FORMAT: u64 = tables::FORMAT;

/// The first bytes of a checkpoint.
const MARK: &[u8; 18] = b"kinfolio catalogue";

/// Takes the place of a table number after the last row.
const END: u8 = u8::MAX;

/// Approximate size of the pieces.
const PIECE_BYTES: usize = 256 << 10;

/// Maximum length of a key or value in bytes; no edit is longer.
const FIELD_BYTES_MAX: usize = 8 << 20;

/// Size of a row's header: its table number and two lengths.
const ROW_HEAD_BYTES: usize = 1 + 4 + 4;

/// Why a checkpoint cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum CheckpointError {
    /// It has the format of another version.
    #[error("the checkpoint has format {found}, this version reads {CHECKPOINT_FORMAT}")]
    Format {
        /// Its format.
        found: u64,
    },
    /// Its data was changed in transit, or does not come from a valid catalogue.
    #[error("the checkpoint is damaged: {0}")]
    Damaged(&'static str),
    /// It cannot be written.
    #[error(transparent)]
    Catalog(#[from] CatalogError),
    /// It is incomplete.
    #[error("the checkpoint is incomplete: {0}")]
    Broken(#[from] io::Error),
}

impl From<redb::StorageError> for CheckpointError {
    fn from(error: redb::StorageError) -> Self {
        Self::Catalog(error.into())
    }
}

impl Snapshot {
    /// Sends this height's checkpoint in pieces, until `take` returns false.
    ///
    /// # Errors
    /// If the file cannot be read.
    pub fn checkpoint(&self, take: &mut dyn FnMut(Bytes) -> bool) -> Result<(), CatalogError> {
        let mut giver = CheckpointSender {
            hash: Sha256::new(),
            piece: BytesMut::with_capacity(PIECE_BYTES),
            rows: 0,
            take,
        };
        giver.put(MARK);
        giver.put(&CHECKPOINT_FORMAT.to_be_bytes());
        giver.put(&self.next.to_be_bytes());
        let transaction = &self.transaction.transaction;
        for (number, table) in (0..).zip(tables::ALL) {
            if !table.visit(transaction, |key, value| giver.row(number, key, value))? {
                return Ok(());
            }
        }
        let rows = giver.rows;
        giver.put(&[END]);
        giver.put(&rows.to_be_bytes());
        let hash: [u8; 32] = giver.hash.clone().finalize().into();
        giver.put(&hash);
        giver.hand_over();
        Ok(())
    }
}

/// Serialises a checkpoint.
struct CheckpointSender<'a> {
    hash: Sha256,
    piece: BytesMut,
    rows: u64,
    take: &'a mut dyn FnMut(Bytes) -> bool,
}

impl CheckpointSender<'_> {
    /// Returns false if `take` wants no more.
    fn row(&mut self, table: u8, key: &[u8], value: &[u8]) -> bool {
        self.put(&[table]);
        self.put(&length(key));
        self.put(&length(value));
        self.put(key);
        self.put(value);
        self.rows += 1;
        self.piece.len() < PIECE_BYTES || self.hand_over()
    }

    fn put(&mut self, bytes: &[u8]) {
        self.hash.update(bytes);
        self.piece.extend_from_slice(bytes);
    }

    fn hand_over(&mut self) -> bool {
        let piece = std::mem::replace(&mut self.piece, BytesMut::with_capacity(PIECE_BYTES));
        (self.take)(piece.freeze())
    }
}

fn length(bytes: &[u8]) -> [u8; 4] {
    // A row is only a few bytes longer than an edit, whose size is limited.
    u32::try_from(bytes.len()).unwrap_or(u32::MAX).to_be_bytes()
}

/// Builds a catalogue from the pieces of a checkpoint. The catalogue exists only once [`CheckpointReceiver::finish`]
/// succeeds.
pub struct CheckpointReceiver {
    database: Database,
    folder: PathBuf,
    draft: PathBuf,
}

impl CheckpointReceiver {
    /// Starts a new catalogue in `folder`, which must not contain one yet.
    ///
    /// # Errors
    /// If the disk fails.
    pub fn new(folder: &Path) -> Result<Self, CatalogError> {
        let at = |path: &Path| {
            let path = path.to_owned();
            move |source| CatalogError::Io { path, source }
        };
        fs::create_dir_all(folder).map_err(at(folder))?;
        let draft = folder.join("received.redb");
        if draft.exists() {
            files::remove_file(&draft).map_err(at(&draft))?;
        }
        Ok(Self {
            database: open_sound(&draft)?.0,
            folder: folder.to_owned(),
            draft,
        })
    }

    /// Reads all pieces; returns the height of the new catalogue.
    ///
    /// # Errors
    /// [`CheckpointError`]; in this case no catalogue is created.
    pub fn finish(
        self,
        mut pieces: impl Iterator<Item = io::Result<Bytes>>,
    ) -> Result<Height, CheckpointError> {
        let reader = Reader {
            pieces: &mut pieces,
            rest: Bytes::new(),
            hash: Sha256::new(),
        };
        // redb expects the bytes of a row to match the table's types, and panics if they do not.
        let written = panic::catch_unwind(AssertUnwindSafe(|| write(&self.database, reader)));
        let next = match written {
            Ok(written) => written?,
            Err(_) => {
                return Err(CheckpointError::Damaged(
                    "a row does not match the types of its table",
                ));
            }
        };
        let height = next.checked_sub(1);
        let height = height.ok_or(CheckpointError::Damaged("it does not belong to a block"))?;
        drop(self.database);
        let file = self.folder.join(FILE);
        files::rename(&self.draft, &file)
            .and_then(|()| files::sync_folder(&self.folder))
            .map_err(|source| CatalogError::Io { path: file, source })?;
        Ok(height)
    }
}

/// Writes all rows in one transaction; returns the next height.
fn write(database: &Database, mut reader: Reader<'_>) -> Result<Height, CheckpointError> {
    if reader.take(MARK.len())? != MARK[..] {
        return Err(CheckpointError::Damaged(
            "it does not start with the expected mark",
        ));
    }
    let found = reader.take(8)?.get_u64();
    if found != CHECKPOINT_FORMAT {
        return Err(CheckpointError::Format { found });
    }
    let next = reader.take(8)?.get_u64();
    let mut transaction = database.begin_write().map_err(CatalogError::from)?;
    transaction.set_quick_repair(true);
    let mut rows = 0_u64;
    let mut row = reader.row()?;
    storage::write_header(&transaction)?;
    for (number, table) in (0..).zip(tables::ALL) {
        let mut table = table.create(&transaction).map_err(CatalogError::from)?;
        while let Some((_, key, value)) = row.take_if(|(of, _, _)| *of == number) {
            table.insert(&key, &value)?;
            rows += 1;
            row = reader.row()?;
        }
    }
    if row.is_some() {
        return Err(CheckpointError::Damaged("a row is out of order"));
    }
    if reader.take(8)?.get_u64() != rows {
        return Err(CheckpointError::Damaged("rows are missing"));
    }
    let hash: [u8; 32] = reader.hash.clone().finalize().into();
    if reader.take(hash.len())? != hash[..] {
        return Err(CheckpointError::Damaged("its checksum is wrong"));
    }
    transaction.commit().map_err(CatalogError::from)?;
    let read = redb::ReadableDatabase::begin_read(database).map_err(CatalogError::from)?;
    match tables::format_and_next(&read)? {
        (tables::FORMAT, written) if written == next => Ok(next),
        _ => Err(CheckpointError::Damaged("it is inconsistent")),
    }
}

/// A row: the number of its table, its key, its value.
type Row = (u8, Bytes, Bytes);

/// Parses the received bytes of a checkpoint.
struct Reader<'a> {
    pieces: &'a mut dyn Iterator<Item = io::Result<Bytes>>,
    rest: Bytes,
    hash: Sha256,
}

impl Reader<'_> {
    /// The next row; `None` at the end.
    fn row(&mut self) -> Result<Option<Row>, CheckpointError> {
        let number = self.take(1)?.get_u8();
        if number == END {
            return Ok(None);
        }
        let mut lengths = self.take(ROW_HEAD_BYTES - 1)?;
        let key = lengths.get_u32() as usize;
        let value = lengths.get_u32() as usize;
        if key.max(value) > FIELD_BYTES_MAX {
            return Err(CheckpointError::Damaged("a row is too long"));
        }
        Ok(Some((number, self.take(key)?, self.take(value)?)))
    }

    fn take(&mut self, length: usize) -> Result<Bytes, CheckpointError> {
        if self.rest.len() < length {
            let mut longer = BytesMut::from(&self.rest[..]);
            while longer.len() < length {
                let piece = self.pieces.next().ok_or_else(|| {
                    io::Error::new(io::ErrorKind::UnexpectedEof, "its end is missing")
                })?;
                longer.extend_from_slice(&piece?);
            }
            self.rest = longer.freeze();
        }
        let bytes = self.rest.split_to(length);
        self.hash.update(&bytes);
        Ok(bytes)
    }
}
