//! Keeps a disk that comes or goes from looking like a broken backup.
//!
//! Each worker notices by itself that the disk is gone or is another one, and then pauses for some seconds. Its error
//! says nothing about the disk that is connected by now. Only opening the backup finds that out, so the opening decides
//! whether the error is shown, and ends it for all workers at once.

use kinfolio_backup_branches::as_store_error;
use kinfolio_backup_store::BackupStoreError;
use kinfolio_core::error::LibraryError;

use super::{State, is_absent};
use crate::local::folder_of;
use crate::work::Work;

/// What is known about a round that has not found the backup's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Absence {
    /// The backup cannot be opened either. The error is shown until it can.
    Confirmed,
    /// No opening has failed. For example, a new folder has got its marker during the round, or the disk is back
    /// already. The next round opens the backup again, so the error is shown only if that round ends in the same way.
    Unconfirmed,
}

impl State {
    /// Notes how a round of `work` has ended, and returns whether it has found a problem.
    pub(super) fn note_round(&mut self, work: Work, error: Option<&LibraryError>) -> bool {
        let before = self.absences.remove(&work);
        let is_folder = self.status.backup.as_deref().and_then(folder_of).is_some();
        if !(is_folder && error.is_some_and(misses_disk)) {
            return error.is_some();
        }
        let status = &self.status;
        if status.is_disconnected || status.is_other_disk || status.refused.is_some() {
            self.absences.insert(work, Absence::Confirmed);
            return true;
        }
        self.absences.insert(work, Absence::Unconfirmed);
        before == Some(Absence::Unconfirmed)
    }

    /// Removes the problems that a successful opening has disproved, and returns whether a worker can go on. That is
    /// also one whose error was never shown. Workers that fail in every round do not wake each other.
    pub(super) fn end_absence(&mut self) -> bool {
        let mut pausing = self.absences.keys();
        let was_missed = pausing.any(|work| !self.troubles.contains_key(work));
        let confirmed = self
            .absences
            .extract_if(.., |_, absence| *absence == Absence::Confirmed);
        let ended = Vec::from_iter(confirmed.map(|(work, _)| work));
        for &work in &ended {
            self.remove_problem(work);
        }
        was_missed || !ended.is_empty()
    }
}

fn misses_disk(error: &LibraryError) -> bool {
    is_absent(error)
        || matches!(
            as_store_error(error),
            Some(BackupStoreError::Replaced { .. })
        )
}

#[cfg(test)]
mod tests {
    use kinfolio_backup_branches::store_error;

    use super::*;

    fn with_address(address: &str) -> State {
        let mut state = State::default();
        state.status.backup = Some(address.to_owned());
        state
    }

    #[test]
    fn a_disk_that_changes_under_every_round_is_a_problem_and_so_is_any_other_error() {
        let folder = std::env::temp_dir();
        let backup = folder.to_string_lossy().into_owned();
        let mut state = with_address(&backup);
        let replaced = store_error(BackupStoreError::Replaced {
            backup: backup.clone(),
        });
        assert!(!state.note_round(Work::Ledger, Some(&replaced)));
        assert!(!state.note_round(Work::Ledger, None));
        assert!(!state.note_round(Work::Ledger, Some(&replaced)));
        assert!(state.end_absence());
        assert!(state.note_round(Work::Ledger, Some(&replaced)));

        let full = store_error(BackupStoreError::Full { backup });
        assert!(state.note_round(Work::Originals, Some(&full)));
        state.set_problem(Work::Originals, (&full).into());
        state.end_absence();
        assert!(state.troubles.contains_key(&Work::Originals));
    }

    #[test]
    fn a_cloud_without_its_bucket_is_a_problem_at_once() {
        let backup = "s3://photos".to_owned();
        let mut state = with_address(&backup);
        let gone = store_error(BackupStoreError::NoSuchBucket { backup });
        assert!(state.note_round(Work::Ledger, Some(&gone)));
    }
}
