//! Pauses an import while its card, disk or folder is removed, or while a restored device cannot read its backup.
//!
//! If somebody pulls out a card halfway, the remaining files fail to open or are never listed. Ending the import then
//! would give a receipt that lacks photos. So the import waits, and starts again when the card is back.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Duration;

use kinfolio_core::error::LibraryError;
use kinfolio_environment::activity;
use kinfolio_environment::threads::block_in_place;
use kinfolio_formats::names::escaped_path;
use kinfolio_ingest_pipeline::messages::is_unreadable;
use kinfolio_messages::Message;
use kinfolio_node::{PermissionError, SubmitError};
use tokio::time::sleep;

use super::Import;
use crate::file_list::FileList;
use crate::import::JobState;
use crate::import::source_snapshot::Gone;
use crate::messages;

/// The pause between two checks of whether the card, folder or backup is back.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// The pause between two checks of whether the user has given the import up.
const CANCEL_CHECK_INTERVAL: Duration = Duration::from_millis(100);

/// How long the system may take to notice that a disk was unplugged, after the first file that
/// cannot be read.
const UNPLUGGED_TIME: Duration = Duration::from_secs(3);

/// Why a wait has ended.
pub(super) enum WaitOutcome {
    /// The card, folder or backup is there again.
    Back,
    GivenUp,
    Closing,
}

impl Import<'_> {
    /// Returns the paths that are gone and were not completely read. The import has to wait for those.
    ///
    /// The rejected files below a path that is gone leave the receipt, because they are read again when the path is
    /// back.
    pub(super) async fn paths_to_wait_for(&mut self) -> Vec<Gone> {
        let mut gone = self.missing_paths().await;
        let rejected = self.publisher.borrow().rejected.clone();
        if gone.is_empty()
            && rejected
                .first()
                .iter()
                .any(|(_, reason)| is_unreadable(reason))
        {
            sleep(UNPLUGGED_TIME).await;
            gone = self.missing_paths().await;
        }
        if gone.is_empty() {
            return gone;
        }
        let roots: Vec<_> = gone
            .iter()
            .map(|source| escaped_path(&source.path))
            .collect();
        let mut others = FileList::default();
        let scratch = self.ingest.layout().scratch();
        let sorted = block_in_place(|| {
            rejected.all()?.try_for_each(|file| {
                file.map(
                    |file| match roots.iter().find(|root| is_below(&file.0, root)) {
                        Some(root) => drop(self.unread.insert(root.clone())),
                        None => others.push(&scratch, file),
                    },
                )
            })
        });
        // If the list of rejected files cannot be read, it is unknown which paths are complete, so all are awaited.
        if sorted.is_ok() {
            self.change(|job| job.rejected = others);
            gone.retain(|source| self.unread.contains(&escaped_path(&source.path)));
        }
        gone
    }

    /// Returns all of the import's paths that are gone now, whether or not they were read.
    pub(super) async fn missing_paths(&self) -> Vec<Gone> {
        let snapshot = self.plan.snapshot.clone();
        let paths = self.plan.paths.clone();
        let find = self
            .ingest
            .tasks()
            .blocking(move || Ok(snapshot.gone(&paths)));
        // This fails only while the library closes.
        find.await.unwrap_or_default()
    }

    /// Waits until at least one of the missing paths is back.
    pub(super) async fn wait_for(&mut self, gone: Vec<Gone>) -> WaitOutcome {
        let tops: BTreeSet<_> = gone.iter().map(|source| source.top.clone()).collect();
        let names: Vec<_> = tops.iter().map(|top| escaped_path(top)).collect();
        tracing::warn!(
            paths = names.join(", "),
            "an import waits for a removed card, disk or folder"
        );
        let note = messages::GONE.with("path", names.join(", "));
        self.note_waiting(tops.into_iter().collect(), note);
        let back = async {
            loop {
                // Only the paths in `gone` matter. Another card may be missing too, but was read completely.
                let missing = self.missing_paths().await;
                let is_missing =
                    |source: &Gone| missing.iter().any(|other| other.path == source.path);
                if !gone.iter().all(is_missing) {
                    break;
                }
                sleep(CHECK_INTERVAL).await;
            }
        };
        self.wait_until(back).await
    }

    /// Waits until a restored device can check with its backup whether it may write.
    pub(super) async fn wait_for_backup(&mut self) -> WaitOutcome {
        let backup = self
            .ingest
            .copies()
            .known_backup
            .origin_name()
            .unwrap_or_default()
            .to_owned();
        tracing::warn!(
            backup,
            "an import waits for the backup that this device was restored from"
        );
        let note = messages::BACKUP_GONE.with("backup", &backup);
        self.note_waiting(vec![backup.into()], note);
        let back = async {
            while let Err(error) = self.ingest.node().begin_restored_epoch().await
                && is_unchecked(&error)
            {
                sleep(CHECK_INTERVAL).await;
            }
        };
        self.wait_until(back).await
    }

    /// Shows in the job what the import waits for.
    fn note_waiting(&mut self, waiting_for: Vec<PathBuf>, note: Message) {
        self.change(|job| {
            job.current = None;
            job.waiting_for = waiting_for;
            job.notes = vec![note];
        });
        self.send_progress(true);
    }

    /// Waits until `back` completes, the user gives the import up, or the library closes.
    async fn wait_until(&self, back: impl Future<Output = ()>) -> WaitOutcome {
        let given_up = async {
            while !self.cancel.is_cancelled() {
                sleep(CANCEL_CHECK_INTERVAL).await;
            }
        };
        let closing = self.ingest.tasks().closing();
        let waiting = async {
            tokio::select! {
                () = closing.cancelled() => WaitOutcome::Closing,
                () = given_up => WaitOutcome::GivenUp,
                () = back => WaitOutcome::Back,
            }
        };
        let waited = activity::idle(waiting).await;
        if matches!(waited, WaitOutcome::Closing) {
            return waited;
        }
        self.change(|job| {
            job.waiting_for.clear();
            job.notes.clear();
        });
        waited
    }

    /// Resets the counts for a new run from the first file, because it is unknown how much of a card was read. Photos
    /// that the import has already added stay, and the new run counts them again.
    pub(super) fn restart(&mut self) {
        self.resumed = true;
        self.counted.clear();
        self.admission.written.added.clear();
        self.change(|job| {
            job.state = JobState::Scanning;
            (job.found, job.bytes) = (0, 0);
            (job.added, job.duplicate, job.trashed) = (0, 0, 0);
            (job.rejected, job.online_only, job.left_out) = Default::default();
        });
        self.send_progress(true);
    }
}

/// Whether an import failed only because a restored device cannot read its backup.
pub(super) fn needs_backup(error: &LibraryError) -> bool {
    matches!(error, LibraryError::Submit(error) if is_unchecked(error))
}

/// Whether a restored device may not write yet, because it could not reach its backup to check.
fn is_unchecked(error: &SubmitError) -> bool {
    matches!(
        error,
        SubmitError::Restored(PermissionError::Unavailable(_))
    )
}

/// Whether `path` is `root` or is inside it. Both are escaped.
pub(super) fn is_below(path: &str, root: &str) -> bool {
    let rest = path.strip_prefix(root.trim_end_matches(['/', '\\']));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '\\']))
}
