//! The threads of an import, and the bounded queues between them. [`Pipeline::run`] calls [`run`], which starts:
//!
//! - one scanner ([`Job::walk`]), which finds the files;
//! - several workers ([`Job::work`]), which hash, copy and decode them (`work/file.rs`);
//! - one publisher ([`Job::publish`]), which syncs the copies to disk and moves them into the store.
//!
//! A copied file is reported only after the publisher has made it durable, so the ledger never records an original that
//! a power failure can still lose. Syncing is slow, so the publisher does it for groups of files.

mod file;
mod unchanged;

use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread;
use std::time::Duration;

use super::scan::Scan;
use kinfolio_environment::threads;
use kinfolio_formats::names::escaped_path;
use kinfolio_messages::Message;
use kinfolio_metadata::FileHash;
use kinfolio_stores::Cancel;
use kinfolio_stores::original_store::{OriginalError, Staged};
use parking_lot::Mutex;
use tokio::sync::mpsc;
use tokio::time::Instant;

use super::archives::{self, Unpacked};
use super::walk::Found;
use super::{Candidate, ImportError, Outcome, Pipeline, Progress, Summary};
use file::FileToImport;
use unchanged::Directory;

/// The most files that are found but not processed yet. They take about 10 MB, or three times as much if each photo has
/// sidecars.
const QUEUED_FILES_MAX: usize = 65_536;
/// The most originals that are synced together.
const GROUP_MAX: usize = 32;
/// The shortest time between two reports of progress.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(100);

/// A result of the scan. For a file from an archive, the content exists until the [`Unpacked`] is dropped.
type Queued = (Found, Option<Unpacked>);

/// A file for the publisher, which reports it once its copy is on disk. A known file comes here only if its stored copy
/// is missing or damaged.
type Finished = (Staged, Candidate);

/// State shared by all threads of an import.
struct Job<'a> {
    pipeline: &'a Pipeline,
    sink: mpsc::Sender<Outcome>,
    /// The files and folders that the user has named.
    given: HashSet<PathBuf>,
    /// Set when the user cancels the import, or when it fails.
    stop: Cancel,
    /// The first error that has stopped the import.
    first_error: Mutex<Option<ImportError>>,
    /// The stored originals that this import has found intact, so that each is verified only once. Each takes 32 bytes.
    intact_originals: Mutex<HashSet<FileHash>>,
    // The next four fields make up a `Progress`.
    found: AtomicU64,
    scanned: AtomicBool,
    bytes: AtomicU64,
    current: Mutex<String>,
    last_progress: Mutex<Instant>,
}

/// Runs an import to its end. See [`Pipeline::run`].
pub(super) fn run(
    pipeline: &Pipeline,
    paths: Vec<PathBuf>,
    sink: mpsc::Sender<Outcome>,
    cancel: &Cancel,
) -> Result<Summary, ImportError> {
    let job = Job {
        pipeline,
        sink,
        given: paths.iter().cloned().collect(),
        stop: cancel.child(),
        first_error: Mutex::default(),
        intact_originals: Mutex::default(),
        found: AtomicU64::default(),
        scanned: AtomicBool::default(),
        bytes: AtomicU64::default(),
        current: Mutex::default(),
        last_progress: Mutex::new(Instant::now()),
    };
    let workers = pipeline.options.workers.max(1);
    let (found_sender, found_receiver) = sync_channel(QUEUED_FILES_MAX);
    let (finished_sender, finished_receiver) = sync_channel(GROUP_MAX.max(workers * 2));
    let found_receiver = Mutex::new(found_receiver);
    let no_thread_panicked = thread::scope(|scope| {
        let job = &job;
        let found_receiver = &found_receiver;
        let mut threads =
            vec![scope.spawn(threads::inheriting(move || job.walk(paths, &found_sender)))];
        for _ in 0..workers {
            let finished_sender = finished_sender.clone();
            threads.push(scope.spawn(threads::inheriting(move || {
                job.work(found_receiver, &finished_sender);
            })));
        }
        // The publisher ends when all senders are dropped, so only the workers may hold one.
        drop(finished_sender);
        threads.push(scope.spawn(threads::inheriting(move || job.publish(&finished_receiver))));
        // Join all threads, so that no panic is missed.
        let panicked = threads
            .into_iter()
            .map(thread::ScopedJoinHandle::join)
            .filter(Result::is_err);
        panicked.count() == 0
    });
    job.finish(no_thread_panicked)
}

impl Job<'_> {
    /// Stops the import; the first error is kept.
    fn fail(&self, error: ImportError) {
        self.first_error.lock().get_or_insert(error);
        self.stop.cancel();
    }

    fn send(&self, outcome: Outcome) {
        if threads::wait(self.sink.send(outcome)).is_err() {
            self.stop.cancel(); // The receiver is closed.
        }
    }

    fn reject(&self, path: String, reason: Message) {
        self.send(Outcome::Rejected { path, reason });
    }

    fn leave_out(&self, path: String, reason: Message) {
        self.send(Outcome::LeftOut { path, reason });
    }

    fn report(&self, candidate: Candidate) {
        self.send(Outcome::Read(candidate));
    }

    /// The scanner thread: puts every result of the scan into `queue`.
    fn walk(&self, paths: Vec<PathBuf>, queue: &SyncSender<Queued>) {
        let emit = |found, unpacked| {
            self.found.fetch_add(1, Ordering::Relaxed);
            if queue.send((found, unpacked)).is_ok() {
                self.report_progress(false);
            }
        };
        let scratch = &self.pipeline.options.scratch;
        let scan = Scan {
            store_dirs: [self.pipeline.originals.dir(), self.pipeline.previews.dir()],
            scratch,
            stop: &self.stop,
            downloads_online_files: self.pipeline.downloads_online_files,
            should_unpack: &|path| {
                archives::is_takeout(path)
                    || self.pipeline.unpacks_archives
                        && archives::survey::is_worth_unpacking(path, &self.stop)
            },
            emit: &emit,
            outside: None,
        };
        if let Err(source) = scan.run(paths) {
            self.fail(OriginalError::store(scratch, source).into());
        }
        self.scanned
            .store(!self.stop.is_cancelled(), Ordering::Relaxed);
    }

    /// A worker thread: processes files until the scan ends. After a stop it still empties the queue, so that the
    /// scanner never blocks.
    fn work(&self, queue: &Mutex<Receiver<Queued>>, publisher: &SyncSender<Finished>) {
        kinfolio_common::platform::lower_thread_priority();
        let mut directory = Directory::default();
        loop {
            let Ok((found, unpacked)) = queue.lock().recv() else {
                return self.report_unchanged(&mut directory);
            };
            let display_path = |path: &Path| {
                unpacked
                    .as_ref()
                    .map_or(path, |file| &file.display_path)
                    .to_owned()
            };
            match found {
                _ if self.stop.is_cancelled() => {}
                Found::Rejected { path, reason } => self.reject(path, reason),
                Found::LeftOut { path, reason } => {
                    self.leave_out(escaped_path(&display_path(&path)), reason);
                }
                Found::Elsewhere { path, reason } => self.leave_out(path, reason),
                Found::Folder(_) => {}
                Found::File {
                    path,
                    folder,
                    describing_files,
                } => {
                    let mut describing_files = describing_files.unwrap_or_default();
                    self.enter(&mut directory, &path);
                    if directory.is_in_takeout {
                        self.pipeline
                            .add_earlier_parts(&path, &folder, &mut describing_files);
                    }
                    let file =
                        FileToImport::new(&path, display_path(&path), folder, &describing_files);
                    let in_place = self.pipeline.in_place && unpacked.is_none();
                    if !self.pass_over_unchanged(&file, in_place, &mut directory)
                        && let Err(error) = self.import_file(&file, in_place, publisher)
                    {
                        self.fail(error);
                    }
                }
            }
            self.report_progress(false);
        }
    }

    /// The publisher thread: syncs originals in groups, and reports them. A group is whatever is waiting, so no file
    /// waits for its group to fill.
    fn publish(&self, queue: &Receiver<Finished>) {
        let mut has_store_failed = false;
        while let Ok(first) = queue.recv() {
            let mut group = vec![first];
            while group.len() < GROUP_MAX {
                let Ok(next) = queue.try_recv() else { break };
                group.push(next);
            }
            // Finished files are published even after a cancellation or a full disk, because renaming needs almost no
            // space. Once publishing itself has failed, the queue is only emptied, so that no worker blocks.
            if !has_store_failed {
                has_store_failed = self
                    .publish_group(group)
                    .map_err(|error| self.fail(error))
                    .is_err();
            }
        }
    }

    fn publish_group(&self, group: Vec<Finished>) -> Result<(), ImportError> {
        let (copies, candidates): (Vec<_>, Vec<_>) = group.into_iter().unzip();
        let stored = self.pipeline.originals.publish(copies)?;
        assert_eq!(stored.len(), candidates.len(), "each copy has a result");
        for (mut candidate, stored) in candidates.into_iter().zip(stored) {
            match &mut candidate {
                Candidate::New(file) => file.new = stored.new,
                Candidate::Known(file) if stored.repaired => {
                    file.repaired = true;
                    // The previews may show the damage.
                    self.pipeline.previews.remove(&file.id)?;
                }
                Candidate::Known(_) => {}
            }
            self.report(candidate);
        }
        self.report_progress(false);
        Ok(())
    }

    /// Reports the progress, at most once per [`PROGRESS_INTERVAL`]. A report is dropped if the channel is full, except
    /// for the final report, which always waits.
    fn report_progress(&self, is_final: bool) {
        {
            let mut last_progress = self.last_progress.lock();
            if !is_final && last_progress.elapsed() < PROGRESS_INTERVAL {
                return;
            }
            *last_progress = Instant::now();
        }
        let progress = Outcome::Progress(Progress {
            found: self.found.load(Ordering::Relaxed),
            scanned: self.scanned.load(Ordering::Relaxed),
            bytes: self.bytes.load(Ordering::Relaxed),
            current: self.current.lock().clone(),
        });
        if is_final {
            self.send(progress);
        } else {
            // If the channel is full or closed, the next outcome handles it.
            let _ = self.sink.try_send(progress);
        }
    }

    /// The result of the import, after all threads have ended. `no_thread_panicked` is false after a bug.
    fn finish(&self, no_thread_panicked: bool) -> Result<Summary, ImportError> {
        if let Some(error) = self.first_error.lock().take() {
            return Err(error);
        }
        if !no_thread_panicked {
            return Err(ImportError::Broken);
        }
        self.report_progress(true);
        Ok(Summary {
            found: self.found.load(Ordering::Relaxed),
            bytes: self.bytes.load(Ordering::Relaxed),
            cancelled: self.stop.is_cancelled(),
        })
    }
}
