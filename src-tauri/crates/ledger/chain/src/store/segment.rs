//! A file of records: a head, then frames. The segments of the log and the pending log have this
//! format.
//!
//! A file head is `"KINFOLIO" · version u32 · number u32 · CRC-32C of both`.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;

use crate::store::fault::{Damage, StoreError, io};
use crate::store::files::{self, File, Files};
use crate::store::record::{Frame, HEAD_BYTES, Record, TAIL_BYTES, read_frame};

/// Bytes before the first record.
pub(crate) const FILE_HEAD_BYTES: usize = 20;

const MAGIC: &[u8; 8] = b"KINFOLIO";

/// The version of new files. The earlier ones have the same records. The number rises with each release, so that
/// earlier programs refuse the library: see [`raise_version`].
const VERSION: u32 = crate::FORMAT_VERSION as u32;

/// Size of the units of a file that a crash may leave unwritten.
const PAGE_BYTES: usize = 4096;

/// A file of records that is only extended.
#[derive(Debug)]
pub(crate) struct Segment {
    path: PathBuf,
    file: Arc<dyn File>,
    /// Length of the file in bytes.
    length: u64,
    /// Frames that are not in the file yet.
    buffer: Vec<u8>,
    /// CRC-32C of file and buffer.
    checksum: u32,
    /// Set by the first failed write. After that the contents of the file are unknown.
    failed: bool,
}

impl Segment {
    /// Creates the file and its folder entry, durably.
    pub(crate) fn create(files: &dyn Files, path: &Path, number: u32) -> Result<Self, StoreError> {
        let file = files.create(path).map_err(io("could not create", path))?;
        let head = file_head(VERSION, number);
        let written = file.write_at(&head, 0).and_then(|()| file.sync());
        written.map_err(io("could not write", path))?;
        files::sync_folder_of(files, path)?;
        Ok(Self::at_end_of(path, file, &head))
    }

    /// Opens the file for writing after `content`, which is the valid part of it.
    ///
    /// This content may only be in the system's memory: the process may have died before it synced,
    /// or after a failed sync, which no later sync repairs. Code is about to rely on it, so it is
    /// written again, unless a seal shows that the last sync succeeded.
    pub(crate) fn reopen(
        files: &dyn Files,
        path: &Path,
        content: &[u8],
        ending: Ending,
        sealed: bool,
    ) -> Result<Self, StoreError> {
        let file = files.open(path).map_err(io("could not open", path))?;
        if ending == Ending::Torn {
            let cut = file.set_len(content.len() as u64);
            cut.map_err(io("could not cut the incomplete end of", path))?;
        }
        let whole = sealed && ending == Ending::Whole;
        if !whole {
            let written = file.write_at(content, 0);
            written.map_err(io("could not write again", path))?;
        }
        if let Err(source) = file.sync() {
            if whole {
                take_back_seal(&*file, content.len() as u64 - 1);
            }
            return Err(io("could not sync", path)(source));
        }
        Ok(Self::at_end_of(path, file, content))
    }

    /// Continues a file that is durable up to `length`, and that is never sealed.
    pub(crate) fn continued(path: &Path, file: Arc<dyn File>, length: u64) -> Self {
        Self {
            length,
            ..Self::at_end_of(path, file, &[])
        }
    }

    fn at_end_of(path: &Path, file: Arc<dyn File>, content: &[u8]) -> Self {
        Self {
            path: path.to_path_buf(),
            file,
            length: content.len() as u64,
            buffer: Vec::new(),
            checksum: crc32c::crc32c(content),
            failed: false,
        }
    }

    /// Adds a record. Returns its position and its length with the frame.
    pub(crate) fn append(&mut self, record: &Record) -> Result<(u64, usize), StoreError> {
        if self.failed {
            return Err(StoreError::Closed);
        }
        let frame = record.frame();
        let place = self.len();
        self.checksum = crc32c::crc32c_append(self.checksum, &frame);
        self.buffer.extend_from_slice(&frame);
        Ok((place, frame.len()))
    }

    /// Passes everything to the file system, so that it can be read from the file.
    pub(crate) fn write(&mut self) -> Result<(), StoreError> {
        if self.failed {
            return Err(StoreError::Closed);
        }
        if self.buffer.is_empty() {
            return Ok(());
        }
        self.expect_untouched()?;
        if let Err(source) = self.file.write_at(&self.buffer, self.length) {
            self.failed = true;
            // Best effort: if the end cannot be cut off now, that happens when the file is next
            // opened.
            let _ = self.file.set_len(self.length);
            return Err(io("could not write", &self.path)(source));
        }
        self.length += self.buffer.len() as u64;
        self.buffer.clear();
        Ok(())
    }

    /// Checks that the file is unchanged since the last write here. Writing to a file that was
    /// restored from a backup or has lost its name would lose the new records, and damage the
    /// existing ones.
    pub(crate) fn expect_untouched(&mut self) -> Result<(), StoreError> {
        let length = self.file.len().map_err(io("could not read", &self.path))?;
        let is_there = self.file.is_at(&self.path);
        if length == self.length && is_there.map_err(io("could not check", &self.path))? {
            return Ok(());
        }
        self.failed = true;
        let path = self.path.clone();
        Err(StoreError::Replaced { path })
    }

    /// Makes everything durable.
    pub(crate) fn sync(&mut self) -> Result<(), StoreError> {
        self.write()?;
        self.file.sync().map_err(|source| {
            // After a failed sync the kernel may have dropped the pages: never try again.
            self.failed = true;
            io("could not sync", &self.path)(source)
        })
    }

    /// Refuses all further writes.
    pub(crate) fn fail(&mut self) {
        self.failed = true;
    }

    /// Length of file and buffer in bytes.
    pub(crate) fn len(&self) -> u64 {
        self.length + self.buffer.len() as u64
    }

    /// Seals the file durably for a clean exit.
    pub(crate) fn seal(&mut self) -> Result<(), StoreError> {
        let length = self.len();
        let checksum = self.checksum;
        self.append(&Record::Seal { length, checksum })?;
        let sealed = self.sync();
        if sealed.is_err() {
            take_back_seal(&*self.file, length);
        }
        sealed
    }

    /// The file, for readers and syncs.
    pub(crate) fn file(&self) -> Arc<dyn File> {
        Arc::clone(&self.file)
    }
}

/// Cuts off the seal after a failed sync, so that the file does not count as durable when it is
/// next opened.
fn take_back_seal(file: &dyn File, length: u64) {
    // Best effort: if the file cannot be cut either, nothing more can be done.
    let _ = file.set_len(length);
}

/// How a file of records ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Ending {
    /// After a complete record.
    Whole,
    /// Inside a record.
    Torn,
}

/// A corruption at one position of a file.
#[derive(Debug)]
pub(crate) struct Corruption {
    pub(crate) offset: u64,
    pub(crate) damage: Damage,
}

/// Reads a whole file of records into memory; the size of segments is limited. Data of a newer
/// version is an error of its own. It must not count as damage, because a household would repair
/// that.
pub(crate) fn read(files: &dyn Files, path: &Path) -> Result<Bytes, StoreError> {
    let content = files::read(files, path)?;
    refuse_newer(path, &content)?;
    Ok(content)
}

/// Returns an error for data of a newer version.
pub(crate) fn refuse_newer(path: &Path, content: &[u8]) -> Result<(), StoreError> {
    newer(content).map_or(Ok(()), |version| {
        Err(StoreError::Newer {
            path: path.to_path_buf(),
            what: format!("format {version}"),
        })
    })
}

/// The version in an intact head, if this code does not know it.
fn newer(content: &[u8]) -> Option<u32> {
    let head: &[u8; FILE_HEAD_BYTES] = content.first_chunk()?;
    let u32_at = |at: usize| Some(u32::from_le_bytes(*head.get(at..)?.first_chunk()?));
    let version = u32_at(8)?;
    let whole = head.starts_with(MAGIC) && u32_at(16)? == crc32c::crc32c(&head[..16]);
    (whole && version > VERSION).then_some(version)
}

/// Reads the records of `content` in order.
///
/// `visit` gets each intact record with the position and length of its frame, and may refuse it.
/// Corruptions are passed to `on_corruption`, which returns whether to continue behind them. Returns the
/// end of the last intact record, and how the file ends.
pub(crate) fn walk(
    content: &Bytes,
    number: u32,
    mut visit: impl FnMut(Record, u64, usize) -> Result<(), Damage>,
    mut on_corruption: impl FnMut(Corruption) -> bool,
) -> (usize, Ending) {
    if content.len() < FILE_HEAD_BYTES || content.iter().all(|&byte| byte == 0) {
        return (0, Ending::Torn);
    }
    if !is_head(&content[..FILE_HEAD_BYTES], number) {
        let damage = Damage::SegmentHead { expected: number };
        if !on_corruption(Corruption { offset: 0, damage }) {
            return (0, Ending::Whole);
        }
    }
    let mut at = FILE_HEAD_BYTES;
    let mut checked = (0, 0);
    loop {
        let rest = content.slice(at..);
        let (damage, skip) = match read_frame(&rest) {
            Frame::LogEnd => return (at, Ending::Whole),
            Frame::Torn => return (at, Ending::Torn),
            Frame::Bad(..) if torn_by_pages(&rest, at) => return (at, Ending::Torn),
            Frame::Bad(damage, skip) => (damage, skip),
            Frame::Whole(record, length) => {
                let outcome = check_seal(&record, content, at, &mut checked)
                    .and_then(|()| visit(*record, at as u64, length));
                match outcome {
                    Ok(()) => {
                        at += length;
                        continue;
                    }
                    Err(damage) => (damage, Some(length)),
                }
            }
        };
        let go_on = on_corruption(Corruption {
            offset: at as u64,
            damage,
        });
        match skip {
            Some(skip) if go_on => at += skip,
            _ => return (at, Ending::Whole),
        }
    }
}

/// Checks that a seal matches the bytes before it. `checked` keeps the checksum of a prefix, so
/// that a file with many seals is read only once.
fn check_seal(
    record: &Record,
    content: &Bytes,
    at: usize,
    checked: &mut (usize, u32),
) -> Result<(), Damage> {
    let Record::Seal { length, checksum } = record else {
        return Ok(());
    };
    *checked = (
        at,
        crc32c::crc32c_append(checked.1, &content[checked.0..at]),
    );
    if *length == at as u64 && *checksum == checked.1 {
        Ok(())
    } else {
        Err(Damage::Seal)
    }
}

/// Whether the end of the file is missing from a page boundary on, as after a crash in which the
/// file was extended but not all of its pages were written.
pub(super) fn torn_by_pages(rest: &[u8], at: usize) -> bool {
    let zeros = rest.iter().rev().take_while(|&&byte| byte == 0).count();
    let data_end = at + rest.len() - zeros;
    let boundary = data_end.next_multiple_of(PAGE_BYTES);
    zeros > HEAD_BYTES + TAIL_BYTES && boundary < at + rest.len()
}

/// Gives the file with this number the version of new files, durably. A head that is damaged or incomplete stays as it
/// is, because a repair writes a new file anyway.
///
/// Only the head is written, so this needs no free space and works whatever state the records are in. The head is
/// inside the first sector, which a disk writes completely or not at all. The seals stay valid: a head ends with its
/// own CRC, so every intact head leaves the CRC of the file in the same state.
pub(super) fn raise_version(files: &dyn Files, path: &Path, number: u32) -> Result<(), StoreError> {
    let mut head = [0; FILE_HEAD_BYTES];
    let read = files.open_to_read(path);
    // Opening the log reports a file that cannot be read.
    if read.and_then(|file| file.read_at(&mut head, 0)).is_err() {
        return Ok(());
    }
    refuse_newer(path, &head)?;
    let raised = file_head(VERSION, number);
    if head != raised && is_head(&head, number) {
        let file = files.open(path).map_err(io("could not open", path))?;
        let written = file.write_at(&raised, 0).and_then(|()| file.sync());
        written.map_err(io("could not write", path))?;
    }
    Ok(())
}

/// Whether `bytes` are the head of the file with this number, in a version that this code reads.
pub(super) fn is_head(bytes: &[u8], number: u32) -> bool {
    (1..=VERSION).any(|version| bytes == file_head(version, number))
}

fn file_head(version: u32, number: u32) -> [u8; FILE_HEAD_BYTES] {
    let mut head = [0; FILE_HEAD_BYTES];
    head[..8].copy_from_slice(MAGIC);
    head[8..12].copy_from_slice(&version.to_le_bytes());
    head[12..16].copy_from_slice(&number.to_le_bytes());
    let checksum = crc32c::crc32c(&head[..16]);
    head[16..].copy_from_slice(&checksum.to_le_bytes());
    head
}
