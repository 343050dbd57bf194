//! The pending log: edits that wait for a quorum, those of this device and those that it carries. They are written
//! to disk before they are acknowledged, and the file is removed once the chain has all of them.
//!
//! The log can be far larger than memory. Only the summary of each batch is kept, and a batch is read when needed.

mod index;

use std::collections::VecDeque;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;

use crate::apply::ChainState;
use crate::batch::Batch;
use crate::store::fault::{Damage, StoreError, io};
use crate::store::files::{self, File, Files, SystemFiles};
use crate::store::record::{BODY_BYTES_MAX, Frame, HEAD_BYTES, Record, TAIL_BYTES, read_frame};
use crate::store::segment::{self, FILE_HEAD_BYTES, Segment};
use crate::summary::Summary;

pub(super) const FILE: &str = "pending.log";

/// The number in the head of the pending log. No segment has it.
pub(super) const NUMBER: u32 = u32::MAX;

/// Most bytes that the index does not cover, and that are read when the log is opened.
const UNINDEXED_BYTES_MAX: u64 = if cfg!(test) { 1 << 10 } else { 2 << 20 };

/// The file of pending edits in the ledger's folder. It is created with the first of them.
#[derive(Debug)]
pub struct PendingLog {
    files: Arc<dyn Files>,
    path: Arc<Path>,
    segment: Option<Segment>,
    batches: VecDeque<Arc<StoredBatch>>,
    /// The length of the log that the index covers.
    indexed: u64,
}

/// A durable pending batch. Any thread can read it, also after its log was removed.
#[derive(Debug)]
pub struct StoredBatch {
    /// Its summary.
    pub summary: Summary,
    /// Whether it came from a bundle.
    pub is_carried: bool,
    place: BatchStorage,
}

#[derive(Debug)]
enum BatchStorage {
    Log(LogFile, u64),
    Memory(Box<Batch>),
}

/// The log, opened for reading.
#[derive(Clone, Debug)]
struct LogFile {
    path: Arc<Path>,
    file: Arc<dyn File>,
}

impl StoredBatch {
    /// A batch of a store that has no files.
    pub(super) fn in_memory(batch: &Batch, is_carried: bool) -> Arc<Self> {
        Self::at(
            BatchStorage::Memory(Box::new(batch.clone())),
            batch,
            is_carried,
        )
    }

    fn at(place: BatchStorage, batch: &Batch, is_carried: bool) -> Arc<Self> {
        Arc::new(Self {
            summary: Summary::of(batch),
            is_carried,
            place,
        })
    }

    /// Reads the batch.
    ///
    /// # Errors
    /// If the log is damaged there or cannot be read.
    pub fn read(&self) -> Result<Batch, StoreError> {
        let (log, offset) = match &self.place {
            BatchStorage::Log(log, offset) => (log, *offset),
            BatchStorage::Memory(batch) => return Ok(Batch::clone(batch)),
        };
        let batch = match read_frame(&log.read(offset, self.frame_bytes())?) {
            Frame::Whole(record, _) => batch_in(*record).map(|(batch, _)| batch),
            Frame::LogEnd | Frame::Torn | Frame::Bad(..) => None,
        };
        batch
            .filter(|batch| Summary::of(batch) == self.summary)
            .ok_or_else(|| StoreError::of_record(&log.path, offset, Damage::Body))
    }

    /// Whether it no longer has to enter `chain`.
    pub fn is_settled(&self, chain: &ChainState) -> bool {
        chain.has_settled(&self.summary, self.is_carried)
    }

    fn frame_bytes(&self) -> u64 {
        (HEAD_BYTES + self.summary.bytes + TAIL_BYTES) as u64
    }
}

impl PendingLog {
    /// Opens the pending log in `folder`. An incomplete last record is cut off: its edits were never acknowledged.
    ///
    /// # Errors
    /// If the file is damaged or cannot be read.
    pub fn open_in(files: Arc<dyn Files>, folder: &Path) -> Result<Self, StoreError> {
        let path: Arc<Path> = folder.join(FILE).into();
        let log = LogFile::new(&path, files.open(&path))?;
        let mut pending = Self {
            files,
            path,
            segment: None,
            batches: VecDeque::new(),
            indexed: 0,
        };
        let Some(log) = log else {
            return Ok(pending);
        };
        (pending.batches, pending.indexed) = index::read(&*pending.files, &log).unwrap_or_default();
        let end = log.scan(pending.indexed, |batch| pending.batches.push_back(batch))?;
        if end > 0 {
            log.make_durable(pending.indexed, end)?;
            pending.segment = Some(Segment::continued(&log.path, log.file, end));
            pending.update_index(end);
        }
        Ok(pending)
    }

    /// Reads the whole pending log in `folder`, if there is one, without changing it.
    ///
    /// # Errors
    /// If the file is damaged or cannot be read.
    pub fn check(folder: &Path) -> Result<(), StoreError> {
        let path: Arc<Path> = folder.join(FILE).into();
        let log = LogFile::new(&path, SystemFiles.open_to_read(&path))?;
        log.map_or(Ok(()), |log| log.scan(0, drop).map(drop))
    }

    /// The batches from the oldest waiting one on. Later ones may be settled already.
    pub fn batches(&self) -> Vec<Arc<StoredBatch>> {
        self.batches.iter().cloned().collect()
    }

    /// Adds batches. They are durable when this returns.
    ///
    /// # Errors
    /// If the disk is full or fails. Then none of them counts.
    pub fn add(
        &mut self,
        batches: &[Batch],
        is_carried: bool,
    ) -> Result<Vec<Arc<StoredBatch>>, StoreError> {
        let segment = match &mut self.segment {
            Some(segment) => segment,
            none => {
                index::remove(&*self.files, &self.path)?;
                self.indexed = 0;
                none.insert(Segment::create(&*self.files, &self.path, NUMBER)?)
            }
        };
        let log = LogFile {
            path: Arc::clone(&self.path),
            file: segment.file(),
        };
        let record = if is_carried {
            Record::Carried
        } else {
            Record::Pending
        };
        let mut stored = Vec::new();
        for batch in batches {
            let (offset, _) = segment.append(&record(Box::new(batch.clone())))?;
            stored.push(StoredBatch::at(
                BatchStorage::Log(log.clone(), offset),
                batch,
                is_carried,
            ));
        }
        segment.sync()?;
        let end = segment.len();
        self.batches.extend(stored.iter().cloned());
        self.update_index(end);
        Ok(stored)
    }

    /// Deletes the file if no batch waits any more. Until then it only grows; a batch that is read again is
    /// recognised by the ids of its edits.
    ///
    /// # Errors
    /// If the file cannot be removed.
    pub fn settle(&mut self, chain: &ChainState) -> Result<(), StoreError> {
        while self
            .batches
            .pop_front_if(|batch| batch.is_settled(chain))
            .is_some()
        {}
        if self.batches.is_empty() && self.segment.take().is_some() {
            index::remove(&*self.files, &self.path)?;
            let removed = self.files.remove(&self.path);
            removed.map_err(io("could not remove", &self.path))?;
            files::sync_folder_of(&*self.files, &self.path)?;
        }
        Ok(())
    }

    fn update_index(&mut self, end: u64) {
        // Without the index, opening only takes longer.
        if end - self.indexed > UNINDEXED_BYTES_MAX
            && index::write(&*self.files, &self.path, &self.batches).is_ok()
        {
            self.indexed = end;
        }
    }
}

impl LogFile {
    /// `None` if there is no such file.
    fn new(
        path: &Arc<Path>,
        opened: std::io::Result<Arc<dyn File>>,
    ) -> Result<Option<Self>, StoreError> {
        match opened {
            Ok(file) => Ok(Some(Self {
                path: Arc::clone(path),
                file,
            })),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => Err(io("could not open", path)(error)),
        }
    }

    /// Up to `count` bytes, fewer at the end of the file.
    fn read(&self, offset: u64, count: u64) -> Result<Bytes, StoreError> {
        let read = self.file.len().and_then(|length| {
            let mut bytes = vec![0; count.min(length.saturating_sub(offset)) as usize];
            self.file.read_at(&mut bytes, offset.min(length))?;
            Ok(bytes.into())
        });
        read.map_err(io("could not read", &self.path))
    }

    /// Visits the batches from the offset `from` on. Returns the end of the last intact record, or 0 if not even the
    /// head of the file was written.
    fn scan(&self, from: u64, mut visit: impl FnMut(Arc<StoredBatch>)) -> Result<u64, StoreError> {
        let head = self.read(0, FILE_HEAD_BYTES as u64)?;
        segment::refuse_newer(&self.path, &head)?;
        if !segment::is_head(&head, NUMBER) {
            if head.len() < FILE_HEAD_BYTES || self.read(0, u64::MAX)?.iter().all(|&byte| byte == 0)
            {
                return Ok(0);
            }
            return Err(StoreError::of_record(
                &self.path,
                0,
                Damage::SegmentHead { expected: NUMBER },
            ));
        }
        let mut at = from.max(FILE_HEAD_BYTES as u64);
        while let Some(body) = self.read(at, 4)?.first_chunk().copied()
            && let body = BODY_BYTES_MAX.min(u32::from_le_bytes(body) as usize)
            && let Frame::Whole(record, length) =
                read_frame(&self.read(at, (HEAD_BYTES + body + TAIL_BYTES) as u64)?)
        {
            if let Some((batch, is_carried)) = batch_in(*record) {
                visit(StoredBatch::at(
                    BatchStorage::Log(self.clone(), at),
                    &batch,
                    is_carried,
                ));
            }
            at += length as u64;
        }
        let rest = self.read(at, u64::MAX)?;
        match read_frame(&rest) {
            Frame::Bad(damage, _) if !segment::torn_by_pages(&rest, at as usize) => {
                Err(StoreError::of_record(&self.path, at, damage))
            }
            Frame::Whole(..) => Err(StoreError::of_record(&self.path, at, Damage::Body)),
            Frame::Bad(..) | Frame::Torn | Frame::LogEnd => Ok(at),
        }
    }

    /// Cuts the file at `end`, and writes the part above `from` again; [`Segment::reopen`] says why.
    fn make_durable(&self, from: u64, end: u64) -> Result<(), StoreError> {
        const STEP: usize = 1 << 20;
        self.file
            .set_len(end)
            .map_err(io("could not cut the incomplete end of", &self.path))?;
        for at in (from..end).step_by(STEP) {
            let written = self.file.write_at(&self.read(at, STEP as u64)?, at);
            written.map_err(io("could not write again", &self.path))?;
        }
        self.file.sync().map_err(io("could not sync", &self.path))
    }
}

/// The batch in a record, and whether it is carried.
fn batch_in(record: Record) -> Option<(Batch, bool)> {
    match record {
        Record::Pending(batch) => Some((*batch, false)),
        Record::Carried(batch) => Some((*batch, true)),
        _ => None,
    }
}

/// Visits the readable batches of the pending log in `folder`, each with whether it is carried. Returns the first
/// corruption.
///
/// # Errors
/// If the file exists and cannot be read at all.
pub(super) fn salvage(
    files: &dyn Files,
    folder: &Path,
    mut visit: impl FnMut(Batch, bool),
) -> Result<Option<StoreError>, StoreError> {
    let path: PathBuf = folder.join(FILE);
    let Some(content) = files::read_if_there(files, &path)? else {
        return Ok(None);
    };
    segment::refuse_newer(&path, &content)?;
    let mut first = None;
    segment::walk(
        &content,
        NUMBER,
        |record, _, _| {
            if let Some((batch, is_carried)) = batch_in(record) {
                visit(batch, is_carried);
            }
            Ok(())
        },
        |corruption| {
            first.get_or_insert(corruption);
            true
        },
    );
    Ok(first.map(|first| StoreError::of_record(&path, first.offset, first.damage)))
}
