//! Stores the findings of all devices in `recognised/findings`, an append-only log of [`Record`]s. Other devices copy
//! the log from where they last stopped.
//!
//! Two PCs that cannot reach each other may both analyse one photo, and get slightly different results. All devices
//! must end up with the same record, whichever arrives first, or they would show different groups of faces.
//! [`Contents::wants`] has the rule for that.
//!
//! The log is read when it is first needed. The embeddings of whole pictures make up most of it, and few searches need
//! them, so they stay on disk. Everything else is kept in memory.

use std::collections::{BTreeMap, HashSet};
use std::num::NonZero;
use std::path::PathBuf;
use std::sync::{Arc, LazyLock};
use std::{panic, thread};

use indexmap::IndexSet;
use kinfolio_catalog::FileHash;
use kinfolio_common::files;
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::folder::files::{AppendLog, Cursor, Span};
use kinfolio_search::Searchable;
use kinfolio_vision::{Embedding, Face, Findings, Job, ModelId};
use parking_lot::{MappedMutexGuard, Mutex, MutexGuard};
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

/// How many threads scan the embeddings at most. More threads would only wait for memory.
const SCAN_THREADS_MAX: usize = 4;

/// The result of one model for one photo. It is stored and sent with postcard, so its fields must keep their order.
/// [`embedding_in`] relies on that order too.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Record {
    pub(crate) photo: FileHash,
    pub(crate) job: Job,
    pub(crate) model: ModelId,
    /// The quarter turns with which the picture was analysed. A photo is analysed again after somebody rotates it.
    pub(crate) turns: u8,
    /// How many records for this photo, job and model came before it. The record with the higher number wins.
    pub(crate) attempt: u32,
    /// When it was computed, in Unix milliseconds, and on which device. Of two records with the same `attempt`, the
    /// earlier one wins.
    pub(crate) made: (i64, [u8; 16]),
    pub(crate) findings: Findings,
    /// For a video, a JPEG of each face. They follow the record in the log.
    #[serde(skip)]
    pub(crate) portraits: Box<[Vec<u8>]>,
}

/// What is kept in memory of a [`Record`].
#[derive(Debug)]
pub(crate) struct Entry {
    pub(crate) turns: u8,
    pub(crate) attempt: u32,
    pub(crate) made: (i64, [u8; 16]),
    pub(crate) has_embedding: bool,
    pub(crate) found: Arc<Found>,
    /// Where the whole record is in the log.
    span: Span,
}

/// The faces, things and text of a [`Record`].
#[derive(Debug, Default)]
pub(crate) struct Found {
    pub(crate) faces: Box<[Face]>,
    pub(crate) portraits: Box<[Vec<u8>]>,
    pub(crate) things: Box<[String]>,
    pub(crate) text: Box<str>,
    /// `text`, prepared for searching.
    pub(crate) searchable: Searchable,
}

impl Found {
    /// Records without faces, things and text, which are the majority, all share one empty value to save memory.
    fn of(record: Record) -> Arc<Found> {
        static NOTHING: LazyLock<Arc<Found>> = LazyLock::new(Arc::default);
        let Findings {
            faces,
            things,
            text,
            ..
        } = record.findings;
        if faces.is_empty() && things.is_empty() && text.is_empty() {
            return Arc::clone(&NOTHING);
        }
        Arc::new(Found {
            faces: faces.into(),
            portraits: record.portraits,
            things: things.into(),
            searchable: Searchable::new(&text),
            text: text.into(),
        })
    }
}

/// The records of one job and model. A photo's index in `entries` is its index in [`Contents::photos`].
#[derive(Debug, Default)]
struct Column {
    entries: Vec<Option<Entry>>,
    /// The number of photos that have an entry.
    count: usize,
    /// When the model's earliest record was made. The model that started last counts as the newest.
    first_ms: Option<i64>,
}

/// The records of one model, by photo.
#[derive(Clone, Copy)]
pub(crate) struct Results<'a> {
    photos: &'a IndexSet<FileHash>,
    entries: &'a [Option<Entry>],
}

impl<'a> Results<'a> {
    pub(crate) fn get(self, photo: &FileHash) -> Option<&'a Entry> {
        self.entries.get(self.photos.get_index_of(photo)?)?.as_ref()
    }

    /// All records with their photos. The order differs between devices.
    pub(crate) fn all(self) -> impl Iterator<Item = (&'a FileHash, &'a Entry)> {
        let all = self.photos.iter().zip(self.entries);
        all.filter_map(|(photo, entry)| Some((photo, entry.as_ref()?)))
    }
}

/// All records on this device.
#[derive(Debug, Default)]
pub(crate) struct Contents {
    /// The photos that have any record.
    photos: IndexSet<FileHash>,
    columns: BTreeMap<(Job, ModelId), Column>,
    /// Where the last record of the log is, even if that record was ignored.
    last: Span,
    /// The jobs whose records are accepted; `None` until the household's switches are known.
    jobs: Option<Vec<Job>>,
    /// Increases whenever the records about faces may have changed, so that `grouping` knows when to cluster again.
    pub(crate) faces_version: u64,
    /// Set when the log turns out to have lost records. The analysis resets it, and queues those photos again.
    pub(crate) has_lost: bool,
}

impl Contents {
    pub(crate) fn of(&self, job: Job, model: ModelId) -> Option<Results<'_>> {
        Some(Results {
            photos: &self.photos,
            entries: &self.columns.get(&(job, model))?.entries,
        })
    }

    pub(crate) fn get(&self, job: Job, model: ModelId, photo: &FileHash) -> Option<&Entry> {
        self.of(job, model)?.get(photo)
    }

    /// The model whose results are shown for a job, and these results. It is the newest model that has at least 90 % as
    /// many records as the model with the most. So after a change of model, searches keep the old results until the new
    /// model has nearly caught up.
    pub(crate) fn current(&self, job: Job) -> Option<(ModelId, Results<'_>)> {
        let all = || self.columns.iter().filter(|(key, _)| key.0 == job);
        let most = all().map(|(_, column)| column.count).max()?;
        let complete = all().filter(|(_, column)| column.count * 10 >= most * 9);
        let (&(_, model), _) = complete.max_by_key(|(_, column)| column.first_ms)?;
        Some((model, self.of(job, model)?))
    }

    /// The record of a photo from the [current](Contents::current) model.
    pub(crate) fn entry(&self, job: Job, photo: &FileHash) -> Option<&Entry> {
        self.current(job)?.1.get(photo)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.columns.is_empty()
    }

    /// Whether `record` should be stored: its job is switched on, and it is new or beats the known record.
    fn wants(&self, record: &Record) -> bool {
        let known = self.get(record.job, record.model, &record.photo);
        // The two `made` are swapped on purpose: the higher attempt wins, and within one attempt the earlier record.
        known.is_none_or(|known| (known.attempt, record.made) < (record.attempt, known.made))
            && self
                .jobs
                .as_ref()
                .is_none_or(|jobs| jobs.contains(&record.job))
    }

    /// Applies the next record of the log. A record that cannot be decoded or is not wanted is skipped.
    fn push(&mut self, bytes: &[u8]) {
        self.last = self.last.next(bytes);
        let Some(record) = decode_one(bytes).filter(|record| self.wants(record)) else {
            return;
        };
        self.faces_version += u64::from(record.job == Job::Faces);
        let column = self.columns.entry((record.job, record.model)).or_default();
        column.first_ms = Some(record.made.0.min(column.first_ms.unwrap_or(i64::MAX)));
        let (at, _) = self.photos.insert_full(record.photo);
        column.entries.resize_with(self.photos.len(), || None);
        column.count += usize::from(column.entries[at].is_none());
        column.entries[at] = Some(Entry {
            turns: record.turns,
            attempt: record.attempt,
            made: record.made,
            has_embedding: record.findings.embedding.is_some(),
            span: self.last,
            found: Found::of(record),
        });
    }
}

/// The findings on this device, from all devices. Its methods block.
pub(crate) struct Store {
    folder: PathBuf,
    /// `None` until the log is read.
    contents: Mutex<Option<Contents>>,
    log: Mutex<Option<AppendLog>>,
    /// Held while the file is changed or read. It is separate from the lock on `contents`, so that readers of the
    /// contents need not wait for the disk.
    writing: Mutex<()>,
    changes: watch::Sender<()>,
}

impl Store {
    pub(crate) fn new(folder: PathBuf) -> Self {
        Self {
            folder,
            contents: Mutex::default(),
            log: Mutex::default(),
            writing: Mutex::default(),
            changes: watch::Sender::new(()),
        }
    }

    /// A receiver that is notified whenever records are added or deleted.
    pub(crate) fn watch(&self) -> watch::Receiver<()> {
        self.changes.subscribe()
    }

    /// A file in the store's folder.
    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    fn log(&self) -> PathBuf {
        self.path("findings")
    }

    /// Locks the records in memory. The first call reads the log.
    pub(crate) fn contents(&self) -> Result<MappedMutexGuard<'_, Contents>> {
        let mut contents = self.contents.lock();
        if contents.is_none() {
            let mut read = Contents::default();
            let log = AppendLog::open(
                self.log(),
                |bytes| read.push(bytes),
                || self.reset_cursors(),
            )?;
            *self.log.lock() = Some(log);
            *contents = Some(read);
        }
        Ok(MutexGuard::map(contents, Option::get_or_insert_default))
    }

    /// Deletes the cursors of `exchange`, so that all findings are copied from the other devices again. Call it when
    /// the log has lost records.
    fn reset_cursors(&self) -> Result<()> {
        self.remove("cursors")
    }

    fn with_log<T>(&self, work: impl FnOnce(&mut AppendLog) -> Result<T>) -> Result<T> {
        // Reading the contents opens the log.
        drop(self.contents()?);
        self.log
            .lock()
            .as_mut()
            .map_or(Err(LibraryError::Closing), work)
    }

    fn remove(&self, name: &str) -> Result<()> {
        let path = self.path(name);
        files::ignore_missing(files::remove_file(&path)).doing("remove", &path)
    }

    /// Appends the wanted records to the log, durably, and ignores the others.
    pub(crate) fn add(&self, mut records: Vec<Record>) -> Result<()> {
        let _writing = self.writing.lock();
        let contents = self.contents()?;
        records.retain(|record| contents.wants(record));
        drop(contents);
        if records.is_empty() {
            return Ok(());
        }
        let records: Vec<_> = records.iter().map(encode).collect();
        self.with_log(|log| log.append(&records))?;
        let mut contents = self.contents()?;
        records.iter().for_each(|record| contents.push(record));
        self.changes.send_replace(());
        Ok(())
    }

    /// Deletes the records of all jobs other than `jobs`, and refuses such records from now on. Also deletes the
    /// records of the `purged` photos.
    ///
    /// This rewrites the log, so that the text of a purged letter, for example, does not stay in the file.
    pub(crate) fn keep_only(&self, jobs: &[Job], purged: &[FileHash]) -> Result<()> {
        let _writing = self.writing.lock();
        let mut contents = self.contents()?;
        contents.jobs = Some(jobs.to_vec());
        if contents.columns.keys().all(|key| jobs.contains(&key.0))
            && !purged.iter().any(|photo| contents.photos.contains(photo))
        {
            return Ok(());
        }
        let purged: HashSet<_> = purged.iter().collect();
        let faces_version = contents.faces_version + 1;
        let mut remaining = Contents {
            jobs: Some(jobs.to_vec()),
            faces_version,
            has_lost: contents.has_lost,
            ..Contents::default()
        };
        let expected = contents.last;
        drop(contents);
        let mut records = Vec::new();
        let mut last = Span::default();
        AppendLog::read(&self.log(), |bytes| {
            last = last.next(bytes);
            if decode_one(bytes)
                .is_some_and(|record| remaining.wants(&record) && !purged.contains(&record.photo))
            {
                remaining.push(bytes);
                records.push(bytes.to_vec());
            }
        })?;
        // The file ends elsewhere than the records in memory do, so it was damaged after it was opened.
        if last != expected {
            remaining.has_lost = true;
            self.reset_cursors()?;
        }
        // The saved clusters may have faces whose records are being deleted.
        self.remove("clusters")?;
        self.with_log(|log| log.replace(records))?;
        *self.contents.lock() = Some(remaining);
        self.changes.send_replace(());
        Ok(())
    }

    /// The whole record of one photo, from the log.
    pub(crate) fn record(
        &self,
        job: Job,
        model: ModelId,
        photo: &FileHash,
    ) -> Result<Option<Record>> {
        let _writing = self.writing.lock();
        let span = self
            .contents()?
            .get(job, model, photo)
            .map(|entry| entry.span);
        let mut record = None;
        self.with_log(|log| {
            log.read_spans(span.as_slice(), |bytes| {
                record = decode_one(bytes).filter(|record| record.photo == *photo);
                record.is_some()
            })
        })?;
        Ok(record)
    }

    /// The embedding of one photo.
    pub(crate) fn embedding(
        &self,
        job: Job,
        model: ModelId,
        photo: FileHash,
    ) -> Result<Option<Embedding>> {
        let copy = |values: &[i8]| Some(values.to_vec().into());
        let mut found = self.embeddings(job, model, |other| *other == photo, copy)?;
        Ok(found.pop().map(|(_, embedding)| embedding))
    }

    /// The photos whose embeddings have a `score` of at least `least`, with their scores, the best first.
    pub(crate) fn best(
        &self,
        job: Job,
        model: ModelId,
        least: f32,
        score: impl Fn(&[i8]) -> f32 + Sync,
    ) -> Result<Vec<(FileHash, f32)>> {
        let fitting = |values: &[i8]| Some(score(values)).filter(|&score| score >= least);
        let mut found = self.embeddings(job, model, |_| true, fitting)?;
        found.sort_unstable_by(|one, other| other.1.total_cmp(&one.1).then(one.0.cmp(&other.0)));
        Ok(found)
    }

    /// Reads the embeddings of the wanted photos from the log, and returns the results of `map` that are not `None`.
    /// Several threads each read a part of the log.
    fn embeddings<T: Send>(
        &self,
        job: Job,
        model: ModelId,
        is_wanted: impl Fn(&FileHash) -> bool,
        map: impl Fn(&[i8]) -> Option<T> + Sync,
    ) -> Result<Vec<(FileHash, T)>> {
        let _writing = self.writing.lock();
        let contents = self.contents()?;
        let entries = contents.of(job, model).into_iter().flat_map(Results::all);
        let mut spans: Vec<_> = entries
            .filter(|(photo, entry)| entry.has_embedding && is_wanted(photo))
            .map(|(_, entry)| entry.span)
            .collect();
        drop(contents);
        spans.sort_unstable();
        let read = |log: &AppendLog, spans| {
            let mut found = Vec::new();
            let mut take = |bytes: &[u8]| {
                let (photo, values) = embedding_in(bytes, job, model)?;
                found.extend(map(values).map(|mapped| (photo, mapped)));
                Some(())
            };
            log.read_spans(spans, |bytes| take(bytes).is_some())
                .map(|()| found)
        };
        let cores = thread::available_parallelism().map_or(1, NonZero::get);
        let parts = spans.chunks(spans.len() / cores.min(SCAN_THREADS_MAX) + 1);
        self.with_log(|log| {
            thread::scope(|scope| {
                let threads = parts.map(|part| scope.spawn(|| read(log, part)));
                let mut found = Vec::new();
                for thread in Vec::from_iter(threads) {
                    found.extend(
                        thread
                            .join()
                            .unwrap_or_else(|payload| panic::resume_unwind(payload))?,
                    );
                }
                Ok(found)
            })
        })
    }

    /// The encoded records after `cursor`, for another device. See [`AppendLog::after`].
    pub(crate) fn after(&self, cursor: Cursor, limit: u64) -> Result<(Cursor, Vec<u8>, bool)> {
        let _writing = self.writing.lock();
        self.with_log(|log| log.after(cursor, limit))
    }
}

fn encode(record: &Record) -> Vec<u8> {
    let encoded = if record.portraits.is_empty() {
        postcard::to_stdvec(record)
    } else {
        postcard::to_stdvec(&(record, &record.portraits))
    };
    // Plain values can always be encoded.
    encoded.unwrap_or_default()
}

/// Decodes one record. Returns `None` if that fails, as it does for a job that only a later version knows.
fn decode_one(bytes: &[u8]) -> Option<Record> {
    let (mut record, rest): (Record, _) = postcard::take_from_bytes(bytes).ok()?;
    record.portraits = postcard::from_bytes(rest).unwrap_or_default();
    Some(record)
}

/// The photo and the embedding of an encoded [`Record`]. Returns `None` if the record is from another job or model, or
/// has no embedding. It parses by hand, because serde would read the ids byte by byte, which takes longer than
/// comparing the embedding.
fn embedding_in(bytes: &[u8], job: Job, model: ModelId) -> Option<(FileHash, &[i8])> {
    let (photo, rest) = bytes.split_first_chunk()?;
    let (own_job, rest) = postcard::take_from_bytes::<Job>(rest).ok()?;
    let rest = rest.strip_prefix(&model.0).filter(|_| own_job == job)?;
    let ((_turns, _attempt, _made_ms), rest) =
        postcard::take_from_bytes::<(u8, u32, i64)>(rest).ok()?;
    let (_device, findings) = rest.split_first_chunk::<16>()?;
    let (_faces, _things, values): (Vec<Face>, Vec<&str>, Option<&[u8]>) =
        postcard::from_bytes(findings).ok()?;
    Some((FileHash(*photo), bytemuck::cast_slice(values?)))
}

/// The records in the intact frames at the start of `bytes`, and the length of these frames.
pub(crate) fn decode(bytes: &[u8]) -> (Vec<Record>, usize) {
    let (records, used) = AppendLog::records(bytes);
    (records.into_iter().filter_map(decode_one).collect(), used)
}

#[cfg(test)]
mod tests;
