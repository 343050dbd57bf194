//! Runs one import: starts the pipeline, passes each file that it has read to admission, and keeps the receipt.
//!
//! Only this module counts what becomes of the files. The pipeline says how many files it has found, and the import
//! fails if fewer have a result. Otherwise a file could drop out unnoticed, and the user would format the card.
//!
//! An import can take several runs of the pipeline, because it starts again after it has waited for a removed card
//! (`run/waiting.rs`). The postponed previews are drawn last (`run/previews.rs`).

mod previews;
mod waiting;

use std::collections::{HashMap, HashSet};
use std::mem::take;
use std::time::Duration;

use kinfolio_catalog::{FileHash, Kind, View};
use kinfolio_core::error::{Code, LibraryError, Result};
use kinfolio_core::tasks::power::Work;
use kinfolio_core::writing::wrong_clock;
use kinfolio_environment::threads::spawn_streaming;
use kinfolio_formats::names::escaped_path;
use kinfolio_ingest_pipeline::messages::{ONLINE_ONLY, TRACK_COVERS};
use kinfolio_ingest_pipeline::{Candidate, ImportError, Outcome, Summary};
use kinfolio_messages::Message;
use kinfolio_stores::Cancel;
use tokio::sync::{mpsc, watch};
use tokio::time::Instant;

use super::journal::{self, Plan};
use super::{Job, JobState, Remark, TRACK_NOTES_MAX, WARNED_MAX};
use crate::admission::{Admission, Verdict, Written};
use crate::error::IngestError;
use crate::{Ingest, drawing, messages};
use waiting::{WaitOutcome, needs_backup};

/// The most outcomes of the pipeline that wait for admission. The pipeline pauses when the queue is full.
const OUTCOMES_WAITING: usize = 64;

/// Minimum time between progress events.
pub(super) const PROGRESS_INTERVAL: Duration = Duration::from_millis(200);

/// A progress event lists at most this many rejected files, and as many files that were left out.
const EVENT_FILES_MAX: usize = 100;

/// How long the end of an import waits for the search index.
const INDEX_TIMEOUT: Duration = Duration::from_secs(5);

/// Runs an import to its end and publishes its progress.
pub(super) async fn run(
    ingest: Ingest,
    plan: Plan,
    publisher: watch::Sender<Job>,
    cancel: Cancel,
    resumed: bool,
) {
    let started_at = Instant::now();
    let mut admission = Admission::new(&ingest, plan.id, &plan.origin);
    admission.policy.tags.clone_from(&plan.tags);
    admission.policy.albums.clone_from(&plan.albums);
    admission.policy.shares = plan.shares;
    let mut import = Import {
        ingest: &ingest,
        plan: &plan,
        publisher,
        cancel,
        resumed,
        admission,
        counted: HashSet::new(),
        undrawn: HashMap::new(),
        unread: HashSet::new(),
        has_skipped: false,
        started_at,
        progress_sent_at: started_at,
    };
    crate::takeout_parts::wait_for_index(ingest.projection()).await;
    let ended = loop {
        // An import that waits for its card does not keep the computer awake.
        let permit = ingest.power().begin(Work::Transfer);
        let ended = import.run_pipeline().await;
        drop(permit);
        if ingest.tasks().closing().is_cancelled() {
            // The journal is kept, so that the next process resumes the import.
            return;
        }
        let (waited, summary) = match ended {
            // Background work does not wait for a folder. It finds the files again when the folder is back.
            _ if plan.is_automatic() => break ended,
            Ok(summary) if !summary.cancelled => match import.paths_to_wait_for().await {
                // A path that this run has skipped is back, so the import starts again at once.
                gone if gone.is_empty() && import.has_skipped => (WaitOutcome::Back, summary),
                gone if gone.is_empty() => break ended,
                gone => (import.wait_for(gone).await, summary),
            },
            Err(error) if needs_backup(&error) => {
                (import.wait_for_backup().await, Summary::default())
            }
            _ => break ended,
        };
        match waited {
            WaitOutcome::Back => import.restart(),
            WaitOutcome::Closing => return,
            WaitOutcome::GivenUp => {
                break Ok(Summary {
                    cancelled: true,
                    ..summary
                });
            }
        }
    };
    // The source is not needed any more. After a crash from here on, a worker draws the missing previews.
    journal::remove(&ingest.layout().imports(), plan.id);
    let ended = match ended {
        Ok(summary) if !summary.cancelled && !plan.is_automatic() => {
            let _permit = ingest.power().begin(Work::Transfer);
            import.draw_previews(summary).await
        }
        ended => ended,
    };
    if !matches!(ended, Err(LibraryError::Closing)) {
        import.end(ended).await;
    }
}

/// The job as it is sent in a progress event, without its long lists.
pub(super) fn event(job: &Job) -> Job {
    Job {
        rejected: job.rejected.shortened(EVENT_FILES_MAX),
        left_out: job.left_out.shortened(EVENT_FILES_MAX),
        warned: Vec::new(),
        differing: Vec::new(),
        waiting_for: job.waiting_for.clone(),
        notes: job.notes.clone(),
        ids: Vec::new(),
        current: job.current.clone(),
        error: job.error.clone(),
        paths: job.paths.clone(),
        ..*job
    }
}

/// Counts the added files that are no new photos. Returns [`Job::versions`], [`Job::parts`] and [`Job::other_files`].
pub(super) fn count_no_photos(view: &View, added: &[FileHash]) -> Result<(u64, u64, u64)> {
    let mut versions = 0;
    let mut parts = 0;
    let mut others = 0;
    for some in added.chunks(1_000) {
        for file in view.photos(some)? {
            if file.versions.first().is_some_and(|first| *first != file.id) {
                versions += 1;
            } else if view.is_part(&file.current())? {
                parts += 1;
            } else {
                others += u64::from(file.metadata.kind == Kind::File);
            }
        }
    }
    Ok((versions, parts, others))
}

/// The state of a running import.
struct Import<'a> {
    ingest: &'a Ingest,
    plan: &'a Plan,
    publisher: watch::Sender<Job>,
    cancel: Cancel,
    /// Whether an earlier run may have added photos: in a process that died, or before a wait for the card.
    resumed: bool,
    admission: Admission,
    /// The files that a resumed run has met so far. A second file with the same bytes is a true duplicate.
    counted: HashSet<FileHash>,
    /// The photos whose previews are drawn at the end, with their escaped paths.
    undrawn: HashMap<FileHash, String>,
    /// The escaped paths that had files at the start, and of which this run has not read any yet.
    unread: HashSet<String>,
    /// Whether a path was gone when this run began. The path may be back by the end, and has to be read then.
    has_skipped: bool,
    started_at: Instant,
    /// When the last progress event was sent.
    progress_sent_at: Instant,
}

impl Import<'_> {
    /// Runs the pipeline once on its own threads, and admits the files as they arrive.
    async fn run_pipeline(&mut self) -> Result<Summary> {
        let (sink, mut outcomes) = mpsc::channel(OUTCOMES_WAITING);
        let pipeline = self
            .admission
            .pipeline(None)
            .downloading(self.plan.download)
            .deferring(drawing::may_defer(self.ingest))
            .unpacking(self.plan.unpack)
            .leaving_in_place(self.plan.in_place)
            // A resumed import counts the photos that it has added before, and albums apply to duplicates too.
            .only_counting_unchanged(!self.resumed && self.plan.albums.is_empty());
        let mut paths = self.plan.paths.clone();
        let cancel = self.cancel.child();
        self.unread = self
            .plan
            .snapshot
            .folders()
            .map(|path| escaped_path(path))
            .collect();
        if self.resumed {
            let gone: HashSet<_> = self
                .missing_paths()
                .await
                .into_iter()
                .map(|source| source.path)
                .collect();
            paths.retain(|path| !gone.contains(path));
            self.has_skipped = !gone.is_empty();
            self.unread
                .extend(gone.iter().map(|path| escaped_path(path)));
        }
        let stop = cancel.clone();
        let threads = spawn_streaming(move || pipeline.run(paths, sink, &cancel));
        let recorded = self.record(&mut outcomes).await;
        self.count_written();
        // Dropping the receiver frees the pipeline's threads that are blocked on a full queue, so that they can end.
        drop(outcomes);
        if recorded.is_err() {
            stop.cancel();
        }
        let summary = match threads.await {
            Ok(result) => result.map_err(|error| self.ingest.import_error(error)),
            Err(_) => Ok(Err(IngestError::Import(ImportError::Broken))?),
        };
        recorded?;
        summary
    }

    /// Receives outcomes until there are no more, and writes batches when they are due.
    async fn record(&mut self, outcomes: &mut mpsc::Receiver<Outcome>) -> Result<()> {
        let closing = self.ingest.tasks().closing();
        loop {
            let deadline = self.admission.deadline();
            let due = async {
                match deadline {
                    Some(deadline) => tokio::time::sleep_until(deadline).await,
                    None => std::future::pending().await,
                }
            };
            tokio::select! {
                () = closing.cancelled() => return Err(LibraryError::Closing),
                () = due => {}
                outcome = outcomes.recv() => match outcome {
                    Some(outcome) => self.handle_outcome(outcome).await?,
                    None => return self.admission.finish(None).await,
                },
            }
            self.admission.write_due(outcomes.is_empty()).await?;
            self.count_written();
            self.send_progress(false);
        }
    }

    /// Handles one outcome of the pipeline.
    async fn handle_outcome(&mut self, outcome: Outcome) -> Result<()> {
        match outcome {
            Outcome::Read(file) => self.admit(file).await?,
            Outcome::Rejected { path, reason } => {
                self.change(|job| job.online_only += u64::from(reason == ONLINE_ONLY.into()));
                self.reject(self.plan.shown(path), reason);
            }
            Outcome::LeftOut { path, reason } => {
                let path = self.plan.shown(path);
                self.note_read(&path);
                self.change(|job| {
                    job.left_out
                        .push(&self.ingest.layout().scratch(), (path, reason));
                });
            }
            Outcome::Unchanged { directory, count } => {
                self.note_read(&directory);
                self.change(|job| job.duplicate += count);
            }
            // A JSON file describes an earlier photo. This is not counted, because the JSON file has its own outcome.
            Outcome::Described(file) => {
                self.admission.admit(Candidate::Known(file)).await?;
            }
            Outcome::Progress(progress) => self.change(|job| {
                job.found = progress.found;
                job.bytes = progress.bytes;
                job.current = Some(progress.current).filter(|name| !name.is_empty());
                if progress.scanned {
                    job.state = JobState::Running;
                }
            }),
        }
        Ok(())
    }

    /// Admits a file, and counts it by its verdict. A new file is counted only once its record is written.
    async fn admit(&mut self, mut file: Candidate) -> Result<()> {
        let (id, path) = match &mut file {
            Candidate::New(new) => (new.id, self.plan.shown(escaped_path(&new.path))),
            Candidate::Known(known) => {
                known.path = self.plan.shown(take(&mut known.path));
                self.warn(known.id, &known.path, &known.described.warnings);
                self.change(|job| job.repaired += u64::from(known.repaired));
                (known.id, known.path.clone())
            }
        };
        self.note_read(&path);
        let is_first = self.resumed && self.counted.insert(id);
        let is_undrawn = matches!(&file, Candidate::New(new) if new.metadata.is_undrawn);
        let verdict = self.admission.admit(file).await?;
        if is_undrawn || matches!(&verdict, Verdict::Duplicate(photo) if photo.is_undrawn) {
            self.undrawn.entry(id).or_insert_with(|| path.clone());
        }
        match verdict {
            Verdict::New(mut warnings) => {
                self.take_notes(&mut warnings);
                self.warn(id, &path, &warnings);
            }
            // An earlier run of this import has added the file, so the receipt counts it as added.
            Verdict::Duplicate(_) if is_first && self.is_added_by_this_import(id).await? => {
                self.admission.written.added.push(id);
            }
            Verdict::Duplicate(photo) => self.change(|job| {
                job.duplicate += 1;
                job.trashed += u64::from(photo.trashed);
                job.returned += u64::from(photo.returned);
            }),
            Verdict::Vanished => self.reject(path, messages::PURGED.into()),
        }
        Ok(())
    }

    /// Copies the counts of what admission has written into the job.
    fn count_written(&mut self) {
        let written = &mut self.admission.written;
        let added = written.added.len();
        let completed = take(&mut written.completed);
        let differing = take(&mut written.differing);
        self.change(|job| {
            job.added = added as u64;
            job.completed += completed;
            job.differing_count += differing.len() as u64;
            let room = WARNED_MAX.saturating_sub(job.differing.len());
            job.differing.extend(differing.into_iter().take(room));
        });
    }

    /// Notes that the import's path that contains the file at `path` could be read.
    fn note_read(&mut self, path: &str) {
        self.unread.retain(|root| !waiting::is_below(path, root));
    }

    fn reject(&self, path: String, reason: Message) {
        self.change(|job| {
            job.rejected
                .push(&self.ingest.layout().scratch(), (path, reason));
        });
    }

    /// Moves the messages about what a GPS track covers from `warnings` to the job's notes, because they are no
    /// warnings.
    fn take_notes(&self, warnings: &mut Vec<Message>) {
        for note in warnings.extract_if(.., |warning| warning.is(TRACK_COVERS)) {
            self.change(|job| {
                if job.notes.len() < TRACK_NOTES_MAX {
                    job.notes.push(note);
                }
            });
        }
    }

    fn warn(&self, photo: FileHash, path: &str, warnings: &[Message]) {
        if !warnings.is_empty() {
            self.change(|job| {
                job.warned_count += 1;
                if job.warned.len() < WARNED_MAX {
                    job.warned.push(Remark {
                        photo,
                        path: path.to_owned(),
                        messages: warnings.to_vec(),
                    });
                }
            });
        }
    }

    /// Whether the photo's record belongs to this import.
    async fn is_added_by_this_import(&self, id: FileHash) -> Result<bool> {
        let mine = self.plan.id;
        let by = self
            .ingest
            .read(move |catalog| Ok(catalog.added_by_import(&id)?))
            .await?;
        Ok(by == Some(mine))
    }

    fn change(&self, change: impl FnOnce(&mut Job)) {
        let started_at = self.started_at;
        self.publisher.send_modify(|job| {
            job.seconds = started_at.elapsed().as_secs_f64();
            change(job);
        });
    }

    /// Sends a progress event if [`PROGRESS_INTERVAL`] has passed, or in any case with `at_once`.
    fn send_progress(&mut self, at_once: bool) {
        if self.plan.is_automatic()
            || (!at_once && self.progress_sent_at.elapsed() < PROGRESS_INTERVAL)
        {
            return;
        }
        self.progress_sent_at = Instant::now();
        let event = event(&self.publisher.borrow());
        if event.state.is_over() || event.is_waiting() {
            // The worker that draws leftover previews pauses while an import is at work.
            drawing::wake(self.ingest);
        }
        self.ingest.notify_listener(event);
    }

    /// Completes the receipt and publishes the final state.
    async fn end(&mut self, ended: Result<Summary>) {
        // People search for the new photos right after an import, so the index gets a moment to catch up.
        let found =
            tokio::time::timeout(INDEX_TIMEOUT, self.ingest.projection().wait_until_indexed())
                .await;
        if found.is_err() {
            tracing::warn!("the search index is behind; searches will find the new photos soon");
        }
        let Written {
            added: ids,
            undefined,
            ..
        } = take(&mut self.admission.written);
        let undefined: Vec<_> = undefined.into_iter().collect();
        let undefined = (!undefined.is_empty())
            .then(|| messages::UNDEFINED_FIELDS.with("fields", undefined.join(", ")));
        let clock = wrong_clock::wrong_day().map(|day| messages::CLOCK.with("day", day));
        let added = ids.clone();
        // The receipt is still right about the files if the catalogue cannot be read.
        let counts = self
            .ingest
            .read(move |view| count_no_photos(view, &added))
            .await
            .unwrap_or_default();
        self.change(|job| {
            (job.versions, job.parts, job.other_files) = counts;
            (job.current, job.previews) = (None, None);
            job.ids = ids;
            job.notes.retain(|note| note.is(TRACK_COVERS));
            job.notes.extend(undefined.into_iter().chain(clock));
            match ended {
                Ok(summary) if summary.cancelled => {
                    job.found = job.processed();
                    job.left = summary.found.saturating_sub(job.found);
                    job.bytes = summary.bytes;
                    job.state = JobState::Cancelled;
                }
                Ok(summary) => {
                    job.bytes = summary.bytes;
                    job.finish(summary.found);
                }
                Err(error) => {
                    tracing::error!(%error, "an import failed");
                    job.found = job.processed();
                    job.state = JobState::Failed;
                    job.error_code = Some(match error.code() {
                        Code::DiskFull => "disk_full",
                        _ => "import_failed",
                    });
                    job.error = Some(error.to_string());
                }
            }
        });
        self.send_progress(true);
    }
}
