//! A running import: takes the files that the pipeline has prepared and writes them to the ledger.

mod waiting;

use std::collections::{BTreeSet, HashSet};
use std::path::PathBuf;
use std::time::{Duration, Instant};

use kinfolio_catalog::{EditContext, PhotoId, View};
use kinfolio_core::error::{Code, LibraryError};
use kinfolio_core::photo::is_stored;
use kinfolio_core::settings::settings;
use kinfolio_core::submit::send;
use kinfolio_core::{features, items, wrong_clock};
use kinfolio_messages::Message;
use kinfolio_photos::{Cancel, Described, ImportError, Outcome, Prepared, Summary};
use tokio::sync::{mpsc, watch};

use super::batch::Batch;
use super::journal::{self, Plan};
use super::{Job, JobState, WARNED_MAX};
use crate::arrival::{self, ImportSource};
use crate::error::IngestError;
use crate::merge::{MergedEdits, MetadataMerger, change_of, together};
use crate::{Ingest, messages};
use waiting::{Waited, needs_backup};

/// Prepared files that may wait to be written to the ledger.
const OUTCOMES_WAITING: usize = 64;

/// Minimum time between progress events.
pub(super) const TELL_EVERY: Duration = Duration::from_millis(200);

/// Rejected files listed in an event.
const REJECTED_TOLD: usize = 100;

/// How long the end of an import waits for the search index.
const INDEX_PATIENCE: Duration = Duration::from_secs(5);

/// Runs an import to its end and publishes its progress.
pub(super) async fn run(
    ingest: Ingest,
    plan: Plan,
    publisher: watch::Sender<Job>,
    cancel: Cancel,
    resumed: bool,
) {
    let begun = Instant::now();
    let mut import = Import {
        ingest: &ingest,
        plan: &plan,
        publisher,
        cancel,
        resumed,
        batch: Batch::default(),
        unite: MetadataMerger::default(),
        met: HashSet::new(),
        added: Vec::new(),
        left_out: Vec::new(),
        undefined: BTreeSet::new(),
        begun,
        told: begun,
    };
    let ended = loop {
        let ended = import.work().await;
        if ingest.closing().is_cancelled() {
            // The journal is kept, so that the next process resumes the import.
            return;
        }
        let (waited, summary) = match ended {
            _ if plan.is_automatic => break ended,
            Ok(summary) if !summary.cancelled => match import.gone().await {
                gone if gone.is_empty() => break ended,
                gone => (import.wait_for(gone).await, summary),
            },
            Err(error) if needs_backup(&error) => {
                (import.wait_for_backup().await, Summary::default())
            }
            _ => break ended,
        };
        match waited {
            Waited::Back => import.restart(),
            Waited::Closing => return,
            Waited::GivenUp => {
                break Ok(Summary {
                    cancelled: true,
                    ..summary
                });
            }
        }
    };
    import.end(ended).await;
}

/// The progress of an import, without its long lists.
pub(super) fn event(job: &Job) -> Job {
    let hidden = job.rejected.len().saturating_sub(REJECTED_TOLD);
    Job {
        rejected: job.rejected[hidden..].to_vec(),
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

struct Import<'a> {
    ingest: &'a Ingest,
    plan: &'a Plan,
    publisher: watch::Sender<Job>,
    cancel: Cancel,
    /// Whether an earlier process started it, or this one had to wait before it could continue.
    resumed: bool,
    batch: Batch,
    unite: MetadataMerger,
    /// Photos that this run has already handled, if the import was resumed.
    met: HashSet<PhotoId>,
    added: Vec<PhotoId>,
    /// Paths that existed before but were missing when this run began.
    left_out: Vec<PathBuf>,
    /// Custom fields that the files have values for, but that the household has not defined.
    undefined: BTreeSet<String>,
    begun: Instant,
    told: Instant,
}

/// Whatever ends an import, others that add the same bytes must not wait for it.
impl Drop for Import<'_> {
    fn drop(&mut self) {
        self.ingest.claims().release(self.batch.take().0);
    }
}

impl Import<'_> {
    /// Prepares files on worker threads and records them as they arrive.
    async fn work(&mut self) -> Result<Summary, LibraryError> {
        let (sink, mut outcomes) = mpsc::channel(OUTCOMES_WAITING);
        let mut pipeline = arrival::pipeline(self.ingest, None);
        if self.plan.is_automatic {
            let here = self.ingest.clone();
            pipeline =
                pipeline.without(std::sync::Arc::new(move |id| arrival::is_purged(&here, id)));
        }
        let (mut paths, cancel) = (self.plan.paths.clone(), self.cancel.child());
        if self.resumed {
            let gone = self.look().await.into_iter();
            self.left_out = gone.map(|one| one.path).collect();
            paths.retain(|path| !self.left_out.contains(path));
        }
        let stop = cancel.clone();
        let threads = tokio::task::spawn_blocking(move || pipeline.run(paths, sink, &cancel));
        let recorded = self.record(&mut outcomes).await;
        // Once the receiver is dropped, no worker can block on sending.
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
    async fn record(&mut self, outcomes: &mut mpsc::Receiver<Outcome>) -> Result<(), LibraryError> {
        let closing = self.ingest.closing();
        loop {
            let deadline = self.batch.deadline().map(tokio::time::Instant::from_std);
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
                    Some(outcome) => self.take(outcome).await?,
                    None => {
                        self.write_united().await?;
                        self.share_labels().await?;
                        return self.write_united().await;
                    }
                },
            }
            if self.batch.is_due(Instant::now(), outcomes.is_empty()) {
                self.flush().await?;
            }
            if self.unite.is_due() {
                self.write_united().await?;
            }
            self.tell(false);
        }
    }

    async fn take(&mut self, outcome: Outcome) -> Result<(), LibraryError> {
        match outcome {
            Outcome::Ready(prepared) => self.ready(*prepared).await?,
            Outcome::Duplicate {
                path,
                id,
                described,
                repaired,
                ..
            } => {
                let described = *described.unwrap_or_default();
                self.warn(&path, &described.warnings);
                self.note(id, path, described);
                self.change(|job| job.repaired += u64::from(repaired));
                if self.resumed && self.met.insert(id) && self.is_mine(id).await? {
                    // The killed process had added it. In the import's result it counts as added.
                    self.added.push(id);
                    self.change(|job| job.added += 1);
                } else {
                    self.duplicate(id, repaired).await?;
                }
            }
            Outcome::Rejected { path, reason } => self.change(|job| {
                job.rejected_count += 1;
                job.rejected.push((path, reason));
            }),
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

    async fn ready(&mut self, prepared: Prepared) -> Result<(), LibraryError> {
        let id = prepared.id;
        let claims = self.ingest.claims();
        while !claims.take(id) {
            // Release our own claims before waiting, so that two imports cannot deadlock.
            self.flush().await?;
            claims.wait(id).await;
        }
        if self
            .ingest
            .read(move |catalog| Ok(catalog.contains_unpurged(&id)?))
            .await?
            .value
        {
            claims.release([id]);
            let path = prepared.path.display().to_string();
            self.note(id, path, prepared.believed());
            return self.duplicate(id, false).await;
        }
        if !is_stored(self.ingest, id) {
            // The file was here when it was read, and was then deleted by a purge.
            claims.release([id]);
            let reason = messages::PURGED.into();
            let path = prepared.path.display().to_string();
            self.change(|job| {
                job.rejected_count += 1;
                job.rejected.push((path, reason));
            });
            return Ok(());
        }
        self.note_undefined(&prepared.described);
        let origin = ImportSource {
            import: self.plan.id,
            name: prepared.name,
            folder: prepared.folder,
            tags: &self.plan.tags,
            albums: &self.plan.albums,
            fields: &settings(self.ingest).fields,
            level: features::level(self.ingest)?,
        };
        let path = prepared.path.display().to_string();
        self.warn(&path, &prepared.metadata.warnings);
        let edit = arrival::added(
            prepared.id,
            prepared.size,
            prepared.metadata,
            prepared.described,
            origin,
        );
        self.met.insert(id);
        let payload = edit.encode_on(self.context());
        self.batch.push(id, payload, Instant::now());
        Ok(())
    }

    fn warn(&self, path: &str, warnings: &[Message]) {
        if !warnings.is_empty() {
            self.change(|job| {
                job.warned_count += 1;
                if job.warned.len() < WARNED_MAX {
                    job.warned.push((path.to_owned(), warnings.to_vec()));
                }
            });
        }
    }

    /// Counts a file whose photo already exists.
    async fn duplicate(&self, id: PhotoId, repaired: bool) -> Result<(), LibraryError> {
        let met = arrival::added_again(self.ingest, id, repaired).await?;
        self.change(|job| {
            job.duplicate += 1;
            job.trashed += u64::from(met.trashed);
            job.returned += u64::from(met.returned);
        });
        Ok(())
    }

    fn context(&self) -> EditContext {
        arrival::context_of(self.plan.id, self.plan.is_automatic)
    }

    /// Remembers what a file says about an existing photo.
    fn note(&mut self, id: PhotoId, path: String, described: Described) {
        self.note_undefined(&described);
        let change = change_of(self.ingest, described);
        self.unite.note(id, path, change, &self.plan.albums);
    }

    fn note_undefined(&mut self, described: &Described) {
        if !described.fields.is_empty() {
            let names = described.fields.iter().map(|(name, _)| name);
            let defined = settings(self.ingest).fields;
            self.undefined.extend(arrival::undefined(&defined, names));
        }
    }

    /// Writes what files say about existing photos, including photos that were added just now.
    async fn write_united(&mut self) -> Result<(), LibraryError> {
        self.flush().await?;
        while !self.unite.is_empty() {
            let (united, context) = (self.unite.take(), self.context());
            let united = self.ingest.read(move |view| united.edits(view, context));
            let MergedEdits {
                edits,
                completed,
                differing,
            } = united.await?.value;
            for edits in together(edits) {
                send(self.ingest, edits).await?;
            }
            self.change(|job| {
                job.completed += completed;
                job.differing_count += differing.len() as u64;
                let room = WARNED_MAX.saturating_sub(job.differing.len());
                job.differing.extend(differing.into_iter().take(room));
            });
        }
        Ok(())
    }

    /// Gives the labels of a photo to the files that came for it, such as its RAW file, and the other way round.
    async fn share_labels(&mut self) -> Result<(), LibraryError> {
        let added = self.added.clone();
        let missing = move |view: &View| items::missing_labels(view, &added);
        for (id, change) in self.ingest.read(missing).await?.value {
            self.unite.note(id, String::new(), change, &[]);
        }
        Ok(())
    }

    /// Writes the waiting records to the ledger. Afterwards the catalogue shows them.
    async fn flush(&mut self) -> Result<(), LibraryError> {
        if self.batch.is_empty() {
            return Ok(());
        }
        let (ids, payloads) = self.batch.take();
        let count = ids.len() as u64;
        let sent = send(self.ingest, payloads).await;
        self.ingest.claims().release(ids.iter().copied());
        sent?;
        self.added.extend(ids);
        self.change(|job| job.added += count);
        Ok(())
    }

    /// Whether this import added the photo before its process ended.
    async fn is_mine(&self, id: PhotoId) -> Result<bool, LibraryError> {
        let mine = self.plan.id;
        let by = self
            .ingest
            .read(move |catalog| Ok(catalog.added_by_import(&id)?))
            .await?;
        Ok(by.value == Some(mine))
    }

    fn change(&self, change: impl FnOnce(&mut Job)) {
        let begun = self.begun;
        self.publisher.send_modify(|job| {
            job.seconds = begun.elapsed().as_secs_f64();
            change(job);
        });
    }

    /// Publishes the progress, immediately or when the next event is due.
    fn tell(&mut self, now: bool) {
        if self.plan.is_automatic || (!now && self.told.elapsed() < TELL_EVERY) {
            return;
        }
        self.told = Instant::now();
        let event = event(&self.publisher.borrow());
        self.ingest.tell(event);
    }

    async fn end(&mut self, ended: Result<Summary, LibraryError>) {
        journal::remove(&self.ingest.layout().imports(), self.plan.id);
        let found = tokio::time::timeout(INDEX_PATIENCE, self.ingest.wait_until_indexed()).await;
        if found.is_err() {
            tracing::warn!("the search index is behind; searches will find the new photos soon");
        }
        let ids = std::mem::take(&mut self.added);
        let undefined = std::mem::take(&mut self.undefined);
        let undefined: Vec<_> = undefined.into_iter().collect();
        let undefined = (!undefined.is_empty())
            .then(|| messages::UNDEFINED_FIELDS.with("fields", undefined.join(", ")));
        let clock = wrong_clock::wrong_day().map(|day| messages::CLOCK.with("day", day));
        self.change(|job| {
            job.current = None;
            job.ids = ids;
            job.notes = undefined.into_iter().chain(clock).collect();
            match ended {
                Ok(summary) if summary.cancelled => {
                    job.found = job.processed();
                    job.left = summary.found.saturating_sub(job.found);
                    job.bytes = summary.bytes;
                    job.state = JobState::Cancelled;
                }
                Ok(summary) => {
                    job.found = summary.found;
                    job.bytes = summary.bytes;
                    job.state = JobState::Done;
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
        self.tell(true);
    }
}
