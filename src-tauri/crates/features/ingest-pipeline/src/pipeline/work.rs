//! The threads of an import, and the queues between them.

mod file;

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
use file::Wanted;

/// Maximum number of paths found but not processed yet: about 10 MB, or three times as much if each photo has
/// sidecars.
const AHEAD_MAX: usize = 65_536;
/// Number of originals that are synced together.
const GROUP_MAX: usize = 32;
const TICK: Duration = Duration::from_millis(100);

/// A file to import. If it comes from an archive, it exists as long as the second part.
type Queued = (Found, Option<Unpacked>);

/// A file for the publisher, which reports it once its copy is on disk. A known file comes here only if its stored copy
/// is missing or damaged.
type Finished = (Staged, Candidate);

/// State shared by all threads of an import.
struct Job<'a> {
    pipeline: &'a Pipeline,
    sink: mpsc::Sender<Outcome>,
    /// Set when the user cancels the import, or when it fails.
    stop: Cancel,
    fatal: Mutex<Option<ImportError>>,
    /// Older originals that this import has found intact, so that each is read only once; 32 bytes for each.
    whole: Mutex<HashSet<FileHash>>,
    // These four are the parts of `Progress`.
    found: AtomicU64,
    scanned: AtomicBool,
    bytes: AtomicU64,
    current: Mutex<String>,
    ticked: Mutex<Instant>,
}

pub(super) fn run(
    pipeline: &Pipeline,
    paths: Vec<PathBuf>,
    sink: mpsc::Sender<Outcome>,
    cancel: &Cancel,
) -> Result<Summary, ImportError> {
    let job = Job {
        pipeline,
        sink,
        stop: cancel.child(),
        fatal: Mutex::default(),
        whole: Mutex::default(),
        found: AtomicU64::default(),
        scanned: AtomicBool::default(),
        bytes: AtomicU64::default(),
        current: Mutex::default(),
        ticked: Mutex::new(Instant::now()),
    };
    let workers = pipeline.options.workers.max(1);
    let (found_in, found_out) = sync_channel(AHEAD_MAX);
    let (finished_in, finished_out) = sync_channel(GROUP_MAX.max(workers * 2));
    let found_out = Mutex::new(found_out);
    let ended = thread::scope(|scope| {
        let job = &job;
        let found_out = &found_out;
        let mut threads =
            vec![scope.spawn(threads::inheriting(move || job.walk(paths, &found_in)))];
        for _ in 0..workers {
            let finished_in = finished_in.clone();
            threads.push(scope.spawn(threads::inheriting(move || {
                job.work(found_out, &finished_in);
            })));
        }
        drop(finished_in);
        threads.push(scope.spawn(threads::inheriting(move || job.publish(&finished_out))));
        // Join all threads, so that no panic is missed.
        let panicked = threads
            .into_iter()
            .map(thread::ScopedJoinHandle::join)
            .filter(Result::is_err);
        panicked.count() == 0
    });
    job.finish(ended)
}

impl Job<'_> {
    /// Stops the import; the first error is kept.
    fn fail(&self, error: ImportError) {
        self.fatal.lock().get_or_insert(error);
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

    fn walk(&self, paths: Vec<PathBuf>, queue: &SyncSender<Queued>) {
        let pass_on = |found, unpacked| {
            self.found.fetch_add(1, Ordering::Relaxed);
            if queue.send((found, unpacked)).is_ok() {
                self.tick(false);
            }
        };
        let scratch = &self.pipeline.options.scratch;
        let scan = Scan {
            own: [self.pipeline.originals.dir(), self.pipeline.previews.dir()],
            scratch,
            stop: &self.stop,
            downloads: self.pipeline.downloads,
            opens: &|path| {
                archives::is_takeout(path)
                    || self.pipeline.unpacks
                        && archives::survey::is_worth_unpacking(path, &self.stop)
            },
            pass_on: &pass_on,
        };
        if let Err(source) = scan.run(paths) {
            self.fail(OriginalError::store(scratch, source).into());
        }
        self.scanned
            .store(!self.stop.is_cancelled(), Ordering::Relaxed);
    }

    /// Processes files until the walk ends. After a stop it only empties the queue, so that the walk never blocks.
    fn work(&self, queue: &Mutex<Receiver<Queued>>, publisher: &SyncSender<Finished>) {
        kinfolio_common::platform::lower_thread_priority();
        loop {
            let Ok((found, unpacked)) = queue.lock().recv() else {
                return;
            };
            let shown = |path: &Path| {
                unpacked
                    .as_ref()
                    .map_or(path, |file| &file.shown)
                    .to_owned()
            };
            match found {
                _ if self.stop.is_cancelled() => {}
                Found::Rejected { path, reason } => self.reject(path, reason),
                Found::LeftOut { path, reason } => {
                    self.leave_out(escaped_path(&shown(&path)), reason);
                }
                Found::Elsewhere { path, reason } => self.leave_out(path, reason),
                Found::Folder(_) => {}
                Found::File {
                    path,
                    folder,
                    beside,
                } => {
                    let mut beside = beside.unwrap_or_default();
                    if beside.json.is_none() {
                        self.pipeline.add_earlier_json(&path, &folder, &mut beside);
                    }
                    if beside.album.is_none() {
                        beside.album = self.pipeline.earlier_album(&path, &folder);
                    }
                    let file = Wanted::new(&path, shown(&path), folder, &beside);
                    let in_place = self.pipeline.in_place && unpacked.is_none();
                    if let Err(error) = self.import(&file, in_place, publisher) {
                        self.fail(error);
                    }
                }
            }
            self.tick(false);
        }
    }

    /// Syncs originals in groups and reports them.
    fn publish(&self, queue: &Receiver<Finished>) {
        let mut store_fails = false;
        while let Ok(first) = queue.recv() {
            let mut group = vec![first];
            while group.len() < GROUP_MAX {
                let Ok(next) = queue.try_recv() else { break };
                group.push(next);
            }
            // Finished files are published even after a cancellation or a full disk, because renaming needs almost no
            // space.
            if !store_fails {
                store_fails = self
                    .publish_group(group)
                    .map_err(|error| self.fail(error))
                    .is_err();
            }
        }
    }

    fn publish_group(&self, group: Vec<Finished>) -> Result<(), ImportError> {
        let (copies, candidates): (Vec<_>, Vec<_>) = group.into_iter().unzip();
        let stored = self.pipeline.originals.publish(copies)?;
        for (mut candidate, stored) in candidates.into_iter().zip(stored) {
            match &mut candidate {
                Candidate::New(file) => file.new = stored.new,
                Candidate::Known(file) if stored.repaired => {
                    file.repaired = true;
                    // They may show the damage.
                    self.pipeline.previews.remove(&file.id)?;
                }
                Candidate::Known(_) => {}
            }
            self.report(candidate);
        }
        self.tick(false);
        Ok(())
    }

    /// Reports the progress, at most once per [`TICK`]. If the channel is full, the report is dropped.
    fn tick(&self, last: bool) {
        {
            let mut ticked = self.ticked.lock();
            if !last && ticked.elapsed() < TICK {
                return;
            }
            *ticked = Instant::now();
        }
        let progress = Outcome::Progress(Progress {
            found: self.found.load(Ordering::Relaxed),
            scanned: self.scanned.load(Ordering::Relaxed),
            bytes: self.bytes.load(Ordering::Relaxed),
            current: self.current.lock().clone(),
        });
        if last {
            self.send(progress);
        } else {
            // If the channel is full or closed, the next outcome handles it.
            let _ = self.sink.try_send(progress);
        }
    }

    fn finish(&self, ended: bool) -> Result<Summary, ImportError> {
        if let Some(error) = self.fatal.lock().take() {
            return Err(error);
        }
        if !ended {
            return Err(ImportError::Broken);
        }
        self.tick(true);
        Ok(Summary {
            found: self.found.load(Ordering::Relaxed),
            bytes: self.bytes.load(Ordering::Relaxed),
            cancelled: self.stop.is_cancelled(),
        })
    }
}
