//! Pauses an import if its card, disk or folder is removed, or a restored device cannot read its
//! backup, and continues when it is back.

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

/// Time between checks whether the card or folder is back, and whether the user has given the
/// import up.
const LOOK_EVERY: Duration = Duration::from_secs(1);
const LISTEN_EVERY: Duration = Duration::from_millis(100);

/// How long the system may take to notice that a disk was unplugged, after the first file that
/// cannot be read.
const UNPLUGGED_TIME: Duration = Duration::from_secs(3);

/// Why the wait for a card ended.
pub(super) enum Waited {
    Back,
    GivenUp,
    Closing,
}

impl Import<'_> {
    /// The paths that are gone and were not completely read. Files that could not be read for this
    /// reason are no longer counted as rejected.
    pub(super) async fn gone(&mut self) -> Vec<Gone> {
        let mut gone = self.look().await;
        let rejected = self.publisher.borrow().rejected.clone();
        if gone.is_empty()
            && rejected
                .first()
                .iter()
                .any(|(_, reason)| is_unreadable(reason))
        {
            sleep(UNPLUGGED_TIME).await;
            gone = self.look().await;
        }
        if gone.is_empty() {
            return gone;
        }
        let roots: Vec<_> = gone.iter().map(|one| escaped_path(&one.path)).collect();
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
        if sorted.is_ok() {
            self.change(|job| job.rejected = others);
            gone.retain(|one| self.unread.contains(&escaped_path(&one.path)));
        }
        gone
    }

    pub(super) async fn look(&self) -> Vec<Gone> {
        let seen = self.plan.seen.clone();
        let paths = self.plan.paths.clone();
        let look = self.ingest.tasks().blocking(move || Ok(seen.gone(&paths)));
        // This fails only while the library closes.
        look.await.unwrap_or_default()
    }

    /// Waits until at least one of the missing paths is back.
    pub(super) async fn wait_for(&mut self, gone: Vec<Gone>) -> Waited {
        let tops: BTreeSet<_> = gone.iter().map(|one| one.top.clone()).collect();
        let names: Vec<_> = tops.iter().map(|top| escaped_path(top)).collect();
        tracing::warn!(
            paths = names.join(", "),
            "an import waits for a removed card, disk or folder"
        );
        let note = messages::GONE.with("path", names.join(", "));
        self.note_waiting(tops.into_iter().collect(), note);
        let back = async {
            loop {
                // Another card may be missing too, but was read completely.
                let missing = self.look().await;
                let is_missing = |one: &Gone| missing.iter().any(|other| other.path == one.path);
                if !gone.iter().all(is_missing) {
                    break;
                }
                sleep(LOOK_EVERY).await;
            }
        };
        self.wait_until(back).await
    }

    /// Waits until a restored device can check with its backup whether it may write.
    pub(super) async fn wait_for_backup(&mut self) -> Waited {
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
                sleep(LOOK_EVERY).await;
            }
        };
        self.wait_until(back).await
    }

    fn note_waiting(&mut self, waiting_for: Vec<PathBuf>, note: Message) {
        self.change(|job| {
            job.current = None;
            job.waiting_for = waiting_for;
            job.notes = vec![note];
        });
        self.tell(true);
    }

    async fn wait_until(&self, back: impl Future<Output = ()>) -> Waited {
        let given_up = async {
            while !self.cancel.is_cancelled() {
                sleep(LISTEN_EVERY).await;
            }
        };
        let closing = self.ingest.tasks().closing();
        let waiting = async {
            tokio::select! {
                () = closing.cancelled() => Waited::Closing,
                () = given_up => Waited::GivenUp,
                () = back => Waited::Back,
            }
        };
        let waited = activity::idle(waiting).await;
        if matches!(waited, Waited::Closing) {
            return waited;
        }
        self.change(|job| {
            job.waiting_for.clear();
            job.notes.clear();
        });
        waited
    }

    /// Starts again with the first file, because it is unknown how much of a card was read. Photos
    /// that this run has already added stay.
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
        self.tell(true);
    }
}

/// Whether an import failed only because a restored device cannot read its backup.
pub(super) fn needs_backup(error: &LibraryError) -> bool {
    matches!(error, LibraryError::Submit(error) if is_unchecked(error))
}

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
