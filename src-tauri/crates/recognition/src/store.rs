//! The findings of all devices: in memory, and in a log of [`Record`]s. Other devices copy the log from where they
//! stopped. It is read when it is first needed.

use std::collections::{BTreeMap, HashSet};
use std::path::PathBuf;
use std::sync::Arc;

use indexmap::IndexMap;
use kinfolio_catalog::PhotoId;
use kinfolio_common::files;
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::files::{AppendLog, Cursor};
use kinfolio_search::Searchable;
use kinfolio_vision::{Findings, Job, ModelId};
use parking_lot::{MappedMutexGuard, Mutex, MutexGuard};
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

/// The result of one model for one photo.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Record {
    pub(crate) photo: PhotoId,
    pub(crate) job: Job,
    pub(crate) model: ModelId,
    /// The quarter turns with which the picture was analysed.
    pub(crate) turns: u8,
    /// How many records for other turns came before it. Of two records for the same work, the higher one stays.
    pub(crate) attempt: u32,
    /// When and where it was computed. Of two records of one attempt, the lesser one stays.
    pub(crate) made: (i64, [u8; 16]),
    pub(crate) findings: Findings,
    #[serde(skip)]
    pub(crate) text: Searchable,
    /// For a video, a JPEG of each face. They follow the record in the log, where released versions ignore them.
    #[serde(skip)]
    pub(crate) portraits: Box<[Vec<u8>]>,
}

/// The records of one model.
#[derive(Debug, Default)]
pub(crate) struct Results {
    /// In the order of their arrival, which differs between devices. They lie in memory in that order too, so reading
    /// them all is several times as fast as in the order of their ids.
    pub(crate) by_photo: IndexMap<PhotoId, Arc<Record>>,
    first_ms: Option<i64>,
}

/// All records on this device.
#[derive(Debug, Default)]
pub(crate) struct Contents {
    results: BTreeMap<(Job, ModelId), Results>,

    /// The jobs whose records are accepted; `None` until the household's switches are known.
    jobs: Option<Vec<Job>>,
    /// Counts the changes of records about faces.
    pub(crate) faces_version: u64,
}

impl Contents {
    pub(crate) fn of(&self, job: Job, model: ModelId) -> Option<&Results> {
        self.results.get(&(job, model))
    }

    pub(crate) fn get(&self, job: Job, model: ModelId, photo: &PhotoId) -> Option<&Record> {
        self.of(job, model)?.by_photo.get(photo).map(Arc::as_ref)
    }

    /// The results that count: those of the newest model that has done nine tenths of what the best one has.
    pub(crate) fn current(&self, job: Job) -> Option<(ModelId, &Results)> {
        let all = || self.results.iter().filter(|(key, _)| key.0 == job);
        let most = all().map(|(_, results)| results.by_photo.len()).max()?;
        let complete = all().filter(|(_, results)| results.by_photo.len() * 10 >= most * 9);
        complete
            .max_by_key(|(_, results)| results.first_ms)
            .map(|(key, results)| (key.1, results))
    }

    pub(crate) fn record(&self, job: Job, photo: &PhotoId) -> Option<&Arc<Record>> {
        self.current(job)?.1.by_photo.get(photo)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.results.is_empty()
    }

    fn all(&self) -> impl Iterator<Item = &Arc<Record>> {
        self.results
            .values()
            .flat_map(|results| results.by_photo.values())
    }

    fn wants(&self, record: &Record) -> bool {
        let known = self.get(record.job, record.model, &record.photo);
        known.is_none_or(|known| (known.attempt, record.made) < (record.attempt, known.made))
            && self
                .jobs
                .as_ref()
                .is_none_or(|jobs| jobs.contains(&record.job))
    }

    fn insert(&mut self, record: Arc<Record>) {
        if self.wants(&record) {
            self.faces_version += u64::from(record.job == Job::Faces);
            let results = self.results.entry((record.job, record.model)).or_default();
            results.first_ms = Some(record.made.0.min(results.first_ms.unwrap_or(i64::MAX)));
            results.by_photo.insert(record.photo, record);
        }
    }
}

/// The findings of this device.
pub(crate) struct Store {
    folder: PathBuf,
    /// `None` until the log is read.
    contents: Mutex<Option<Contents>>,
    log: Mutex<Option<AppendLog>>,
    /// Held while the file changes. Readers do not wait for the disk.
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

    pub(crate) fn contents(&self) -> Result<MappedMutexGuard<'_, Contents>> {
        let mut contents = self.contents.lock();
        if contents.is_none() {
            *contents = Some(self.read()?);
        }
        Ok(MutexGuard::map(contents, Option::get_or_insert_default))
    }

    fn read(&self) -> Result<Contents> {
        let mut contents = Contents::default();
        let take = |bytes: &[u8]| {
            if let Some(record) = decode_one(bytes) {
                contents.insert(Arc::new(record));
            }
        };
        // What is lost here must be copied from the other devices again.
        *self.log.lock() = Some(AppendLog::open(self.log(), take, || {
            self.remove("cursors")
        })?);
        Ok(contents)
    }

    fn with_log<T>(&self, work: impl FnOnce(&mut AppendLog) -> Result<T>) -> Result<T> {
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

    /// Stores those of the records that are new, durably.
    pub(crate) fn add(&self, mut records: Vec<Record>) -> Result<()> {
        let _writing = self.writing.lock();
        let contents = self.contents()?;
        records.retain(|record| contents.wants(record));
        drop(contents);
        if records.is_empty() {
            return Ok(());
        }
        self.with_log(|log| log.append(records.iter().map(encode)))?;
        let mut contents = self.contents()?;
        records
            .into_iter()
            .for_each(|record| contents.insert(Arc::new(record)));
        self.changes.send_replace(());
        Ok(())
    }

    /// Deletes the records of other jobs, now and from now on, and those of the `purged` photos.
    pub(crate) fn keep_only(&self, jobs: &[Job], purged: &[PhotoId]) -> Result<()> {
        let _writing = self.writing.lock();
        let mut contents = self.contents()?;
        contents.jobs = Some(jobs.to_vec());
        let is_stale = |(key, results): (&(Job, ModelId), &Results)| {
            !jobs.contains(&key.0)
                || purged
                    .iter()
                    .any(|photo| results.by_photo.contains_key(photo))
        };
        if !contents.results.iter().any(is_stale) {
            return Ok(());
        }
        let purged: HashSet<_> = purged.iter().collect();
        let faces_version = contents.faces_version + 1;
        let mut kept = Contents {
            jobs: Some(jobs.to_vec()),
            faces_version,
            ..Contents::default()
        };
        contents
            .all()
            .filter(|one| !purged.contains(&one.photo))
            .for_each(|one| kept.insert(Arc::clone(one)));
        drop(contents);
        self.remove("clusters")?;
        self.with_log(|log| log.replace(kept.all().map(|record| encode(record))))?;
        *self.contents.lock() = Some(kept);
        self.changes.send_replace(());
        Ok(())
    }

    /// See [`AppendLog::after`].
    pub(crate) fn after(&self, cursor: Cursor, limit: u64) -> Result<(Cursor, Vec<u8>, bool)> {
        let _writing = self.writing.lock();
        self.with_log(|log| log.after(cursor, limit))
    }
}

fn encode(record: &Record) -> Vec<u8> {
    let encoded = match record.portraits.is_empty() {
        true => postcard::to_stdvec(record),
        false => postcard::to_stdvec(&(record, &record.portraits)),
    };
    // Plain values can always be encoded.
    encoded.unwrap_or_default()
}

/// `None` for a job of a later version.
fn decode_one(bytes: &[u8]) -> Option<Record> {
    let (mut record, rest): (Record, _) = postcard::take_from_bytes(bytes).ok()?;
    record.portraits = postcard::from_bytes(rest).unwrap_or_default();
    record.text = Searchable::new(&record.findings.text);
    Some(record)
}

/// The records in the intact frames at the start of `bytes`, and the length of these frames.
pub(crate) fn decode(bytes: &[u8]) -> (Vec<Record>, usize) {
    let (records, used) = AppendLog::records(bytes);
    (records.into_iter().filter_map(decode_one).collect(), used)
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::{Cursor, Findings, Job, ModelId, PhotoId, Record, Searchable, Store, decode};

    fn record(photo: u8, model: u8, ms: i64) -> Record {
        Record {
            photo: PhotoId([photo; 32]),
            job: Job::Text,
            model: ModelId([model; 8]),
            turns: 0,
            attempt: 0,
            made: (ms, [0; 16]),
            findings: Findings {
                text: format!("secret {photo} {ms}"),
                ..Findings::default()
            },
            text: Searchable::default(),
            portraits: Box::default(),
        }
    }

    fn texts(store: &Store) -> Vec<String> {
        let contents = store.contents().unwrap();
        let current = contents
            .current(Job::Text)
            .into_iter()
            .flat_map(|(_, results)| results.by_photo.values());
        current.map(|record| record.findings.text.clone()).collect()
    }

    #[test]
    fn a_truncated_file_keeps_its_complete_records_and_stays_writable() {
        let folder = tempfile::tempdir().unwrap();
        let open = || Store::new(folder.path().to_owned());
        open()
            .add((0..3).map(|photo| record(photo, 1, 5)).collect())
            .unwrap();
        let whole = fs::read(open().log()).unwrap();
        for length in (0..whole.len()).step_by(7) {
            fs::write(open().log(), &whole[..length]).unwrap();
            open().add(vec![record(9, 1, 5)]).unwrap();
            assert_eq!(
                texts(&open()).len(),
                length.saturating_sub(8) / ((whole.len() - 8) / 3) + 1
            );
        }
    }

    #[test]
    fn copies_are_equal_in_whatever_order_records_arrive() {
        let folders = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let [one, other] = folders
            .each_ref()
            .map(|folder| Store::new(folder.path().to_owned()));
        one.add(vec![record(1, 1, 10), record(2, 1, 20)]).unwrap();
        other.add(vec![record(1, 1, 11), record(2, 1, 19)]).unwrap();
        for (from, to) in [(&one, &other), (&other, &one)] {
            to.add(decode(&from.after(Cursor::default(), 1 << 20).unwrap().1).0)
                .unwrap();
            assert_eq!(texts(to), ["secret 1 10", "secret 2 19"]);
        }
    }

    #[test]
    fn a_new_model_counts_once_it_has_caught_up() {
        let folder = tempfile::tempdir().unwrap();
        let store = Store::new(folder.path().to_owned());
        store
            .add((0..10).map(|photo| record(photo, 2, 1)).collect())
            .unwrap();
        store
            .add((0..8).map(|photo| record(photo, 1, 2)).collect())
            .unwrap();
        assert_eq!(texts(&store)[0], "secret 0 1");
        store.add(vec![record(8, 1, 2)]).unwrap();
        assert_eq!(texts(&store)[0], "secret 0 2");
    }

    #[test]
    fn deleted_findings_are_removed_from_disk() {
        let folder = tempfile::tempdir().unwrap();
        let store = Store::new(folder.path().to_owned());
        let on_disk = || {
            String::from_utf8_lossy(&fs::read(store.log()).unwrap())
                .matches("secret")
                .count()
        };
        store.add(vec![record(1, 1, 1), record(2, 1, 1)]).unwrap();
        store.keep_only(&[Job::Text], &[PhotoId([1; 32])]).unwrap();
        assert_eq!(on_disk(), 1);
        store.keep_only(&[Job::Faces], &[]).unwrap();
        store.add(vec![record(3, 1, 1)]).unwrap();
        assert_eq!(on_disk(), 0);
    }
}
