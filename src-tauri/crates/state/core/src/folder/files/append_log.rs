//! An append-only file of records with checksums, such as the findings of recognition.
//!
//! The file starts with its *generation*, which is eight random bytes. *Frames* follow. A frame has the length and the
//! CRC-32C of a record, in four little-endian bytes each, and then the record.
//!
//! A damaged frame is dropped and the later frames are kept, so each record must make sense without the others.
//! Whenever records are removed, the file is written again with a new generation. A reader that remembers its position
//! as a [`Cursor`], such as another PC that fetches new findings, then starts from the beginning. Otherwise it would
//! skip the records that have moved in front of its old offset.

use std::fs::File;
use std::io::ErrorKind::{InvalidData, NotFound, UnexpectedEof};
use std::io::{self, BufReader, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};

use kinfolio_common::platform;
use kinfolio_environment::random;
use serde::{Deserialize, Serialize};

use super::{create_parent, write_durably};
use crate::error::{IoContext, Result};

/// The length of the generation at the start of the file.
const HEAD_BYTES: usize = 8;
/// The length and the checksum in front of each record.
const FRAME_HEAD_BYTES: usize = 8;
/// A buffer of this size stays in the processor's cache.
const BUFFER_BYTES: usize = 128 << 10;

/// An open log. There must be only one `AppendLog` for a file, because it remembers where the file ends.
#[derive(Debug)]
pub struct AppendLog {
    path: PathBuf,
    /// The end of the last intact frame. Its offset is 0 until the file has a header.
    end: Cursor,
}

/// A position in a log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cursor {
    /// The generation of the file.
    pub generation: [u8; HEAD_BYTES],
    /// The number of bytes before the position.
    pub offset: u64,
}

/// The byte range of one record in a log. It is valid until [`AppendLog::replace`] is called.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Span {
    start: u64,
    end: u64,
}

impl Default for Span {
    /// The span before the first record.
    fn default() -> Self {
        Self {
            start: 0,
            end: HEAD_BYTES as u64,
        }
    }
}

impl Span {
    /// The span of the record that follows this one.
    #[must_use]
    pub fn next(self, record: &[u8]) -> Self {
        let start = self.end + FRAME_HEAD_BYTES as u64;
        Self {
            start,
            end: start + record.len() as u64,
        }
    }
}

impl AppendLog {
    /// Opens a log, and passes each intact record to `take`. If the file is missing or damaged, `on_loss` is called
    /// first, and then a damaged file is rewritten with its intact records.
    ///
    /// # Errors
    /// The file cannot be read, or it is damaged and cannot be written again, or `on_loss` fails.
    pub fn open(
        path: PathBuf,
        take: impl FnMut(&[u8]),
        on_loss: impl FnOnce() -> Result<()>,
    ) -> Result<Self> {
        let (end, length) = scan(&path, take).doing("read", &path)?;
        let mut log = Self { path, end };
        if end.offset == 0 {
            // The file is missing, or shorter than its header. The first append creates it.
            on_loss()?;
        } else if end.offset < length {
            tracing::warn!(path = %log.path.display(), "a part of the file is damaged, and only the rest is kept");
            on_loss()?;
            let mut records = Vec::new();
            Self::read(&log.path, |record| records.push(record.to_vec()))?;
            log.replace(records)?;
        }
        Ok(log)
    }

    /// Passes each intact record to `take`, without opening the log. Another process may have it open.
    ///
    /// # Errors
    /// It cannot be read.
    pub fn read(path: &Path, take: impl FnMut(&[u8])) -> Result<()> {
        scan(path, take).map(drop).doing("read", path)
    }

    /// Passes the record in each span to `take`, which returns whether it is the expected record. Checksums are not
    /// compared again, because that was done when the log was opened. Ascending spans are the fastest.
    ///
    /// # Errors
    /// The file cannot be read, or another program has changed it.
    pub fn read_spans(&self, spans: &[Span], mut take: impl FnMut(&[u8]) -> bool) -> Result<()> {
        if spans.is_empty() {
            return Ok(());
        }
        let mut read = || {
            let file = File::open(&self.path)?;
            let mut buffered = 0..0;
            let mut buffer = Vec::new();
            for span in spans {
                if span.start < buffered.start || buffered.end < span.end {
                    let ahead = self.end.offset.min(span.start + BUFFER_BYTES as u64);
                    buffered = span.start..ahead.max(span.end);
                    buffer.resize((buffered.end - buffered.start) as usize, 0);
                    platform::read_exact_at(&file, &mut buffer, buffered.start)?;
                }
                let [start, end] = [span.start, span.end].map(|at| (at - buffered.start) as usize);
                if !take(&buffer[start..end]) {
                    return Err(InvalidData.into());
                }
            }
            Ok(())
        };
        let explained = |error: io::Error| match error.kind() {
            InvalidData | NotFound | UnexpectedEof => {
                io::Error::other("another program has changed or deleted it; start Kinfolio again")
            }
            _ => error,
        };
        read().map_err(explained).doing("read", &self.path)
    }

    /// Appends records, and returns once they are on the disk. No record may be empty, because an empty frame counts as
    /// damage.
    ///
    /// # Errors
    /// The records cannot be written. The next append overwrites whatever part of them has reached the file.
    pub fn append(&mut self, records: impl IntoIterator<Item: AsRef<[u8]>>) -> Result<()> {
        if self.end.offset == 0 {
            return self.replace(records);
        }
        let bytes = framed(Vec::new(), records);
        let append = || {
            let file = File::options().write(true).open(&self.path)?;
            // Cut off what a failed append may have left behind the end.
            file.set_len(self.end.offset)?;
            platform::write_all_at(&file, &bytes, self.end.offset)?;
            file.sync_data()
        };
        append().doing("write", &self.path)?;
        self.end.offset += bytes.len() as u64;
        Ok(())
    }

    /// Replaces all records durably, and starts a new generation.
    ///
    /// # Errors
    /// They cannot be written.
    pub fn replace(&mut self, records: impl IntoIterator<Item: AsRef<[u8]>>) -> Result<()> {
        let generation: [u8; HEAD_BYTES] = random();
        let bytes = framed(generation.into(), records);
        create_parent(&self.path).doing("write", &self.path)?;
        write_durably(&self.path, &bytes)?;
        self.end = Cursor {
            generation,
            offset: bytes.len() as u64,
        };
        Ok(())
    }

    /// Reads up to `limit` bytes of frames after `cursor`, or from the first frame if the cursor does not fit this
    /// file. Returns the position at which the bytes begin, the bytes, and whether more follow. The last frame may be
    /// incomplete, so decode the bytes with [`AppendLog::records`].
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn after(&self, cursor: Cursor, limit: u64) -> Result<(Cursor, Vec<u8>, bool)> {
        let end = self.end;
        let is_known = cursor.generation == end.generation && cursor.offset <= end.offset;
        let offset = if is_known { cursor.offset } else { 0 };
        let offset = offset.max(HEAD_BYTES as u64).min(end.offset);
        let mut bytes = vec![0; (end.offset - offset).min(limit) as usize];
        if !bytes.is_empty() {
            let read = File::open(&self.path)
                .and_then(|file| platform::read_exact_at(&file, &mut bytes, offset));
            read.doing("read", &self.path)?;
        }
        Ok((Cursor { offset, ..end }, bytes, end.offset - offset > limit))
    }

    /// Whether these first bytes of a file are those of a log whose first record, if any, is intact.
    pub fn begins_intact(bytes: &[u8]) -> bool {
        let frames = bytes.get(HEAD_BYTES..);
        frames.is_some_and(|frames| frames.is_empty() || first_record(frames).is_some())
    }

    /// The records in the intact frames at the start of `frames`, and the length of these frames.
    pub fn records(frames: &[u8]) -> (Vec<&[u8]>, usize) {
        let mut records = Vec::new();
        let mut rest = frames;
        while let Some((record, after)) = first_record(rest) {
            records.push(record);
            rest = after;
        }
        (records, frames.len() - rest.len())
    }
}

/// Passes each intact record of a file to `take`. Returns the position of the first damage, which is the end of the
/// file if there is none, and the length of the file.
///
/// Up to the first damage, only one record is in memory at a time. The rest of the file is read as a whole.
fn scan(path: &Path, mut take: impl FnMut(&[u8])) -> io::Result<(Cursor, u64)> {
    let mut end = Cursor::default();
    let file = match File::open(path) {
        Err(error) if error.kind() == NotFound => return Ok((end, 0)),
        opened => opened?,
    };
    let length = file.metadata()?.len();
    let mut file = BufReader::with_capacity(BUFFER_BYTES, file);
    let mut read = || {
        file.read_exact(&mut end.generation)?;
        end.offset = HEAD_BYTES as u64;
        let mut frame = vec![0; FRAME_HEAD_BYTES];
        loop {
            file.read_exact(&mut frame[..FRAME_HEAD_BYTES])?;
            let size = FRAME_HEAD_BYTES
                + u32::from_le_bytes([frame[0], frame[1], frame[2], frame[3]]) as usize;
            // A damaged length must not cause a huge allocation.
            if end.offset + size as u64 > length {
                return io::Result::Ok(());
            }
            frame.resize(size, 0);
            file.read_exact(&mut frame[FRAME_HEAD_BYTES..])?;
            let Some((record, _)) = first_record(&frame) else {
                return Ok(());
            };
            take(record);
            end.offset += size as u64;
        }
    };
    match read() {
        Err(error) if error.kind() != UnexpectedEof => return Err(error),
        _ => {}
    }
    if end.offset < length {
        let mut rest = Vec::new();
        file.seek(SeekFrom::Start(end.offset))?;
        file.read_to_end(&mut rest)?;
        salvage(&rest, take);
    }
    Ok((end, length))
}

/// Passes the records of the intact frames among damaged ones to `take`.
fn salvage(mut frames: &[u8], mut take: impl FnMut(&[u8])) {
    // Damaged bytes can claim any length, and a checksum over the whole rest at each offset would be too slow. So the
    // search resumes only at a frame that fits into `BUFFER_BYTES`.
    let begins_frame = |rest: &[u8]| first_record(&rest[..rest.len().min(BUFFER_BYTES)]).is_some();
    while let Some(start) = (0..frames.len()).find(|start| begins_frame(&frames[*start..])) {
        let (records, length) = AppendLog::records(&frames[start..]);
        records.into_iter().for_each(&mut take);
        frames = &frames[start + length..];
    }
}

/// Appends a frame for each record to `bytes`.
fn framed(mut bytes: Vec<u8>, records: impl IntoIterator<Item: AsRef<[u8]>>) -> Vec<u8> {
    for record in records {
        let record = record.as_ref();
        bytes.extend((record.len() as u32).to_le_bytes());
        bytes.extend(crc32c::crc32c(record).to_le_bytes());
        bytes.extend(record);
    }
    bytes
}

/// The record in the first frame, and the bytes after that frame. `None` if the frame is incomplete or damaged.
fn first_record(frames: &[u8]) -> Option<(&[u8], &[u8])> {
    let (length, frames) = frames.split_first_chunk()?;
    let (checksum, frames) = frames.split_first_chunk()?;
    let (record, rest) = frames.split_at_checked(u32::from_le_bytes(*length) as usize)?;
    // The checksum of an empty record is 0, so a run of zeros would otherwise pass for valid frames.
    (!record.is_empty() && crc32c::crc32c(record) == u32::from_le_bytes(*checksum))
        .then_some((record, rest))
}
