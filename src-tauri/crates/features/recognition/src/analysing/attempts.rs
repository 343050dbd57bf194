//! Counts how often the analysis of a photo was started and not finished, also across restarts.
//!
//! The models run in a C++ library, so a picture that crashes a model ends the whole process. Without this count, the
//! app would crash on the same photo after every start. An attempt is therefore saved before the model runs, and
//! forgotten when it succeeds. After [`ATTEMPTS_MAX`] attempts the photo is given up.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use kinfolio_catalog::FileHash;
use kinfolio_core::folder::files::StateFile;
use kinfolio_vision::Job;
use parking_lot::{MappedMutexGuard, Mutex, MutexGuard};

/// A photo is given up after this many attempts. One would be too few, because a power cut or another photo's crash can
/// end an attempt too.
const ATTEMPTS_MAX: u8 = 3;

type Counts = BTreeMap<(Job, FileHash), u8>;

/// The counts of unfinished attempts, and the file that keeps them. All methods block.
pub(super) struct Attempts {
    file: StateFile<Counts>,
    /// `None` until the file is read.
    state: Mutex<Option<State>>,
}

#[derive(Default)]
struct State {
    counts: Counts,
    /// The attempts that this process has started and not ended.
    running: BTreeSet<(Job, FileHash)>,
    /// Set by [`Attempts::close`]. No further attempts are counted then.
    is_closed: bool,
}

impl Attempts {
    pub(super) fn new(path: PathBuf) -> Self {
        Self {
            file: StateFile::binary(path),
            state: Mutex::default(),
        }
    }

    /// Whether an earlier attempt on this photo did not finish. Such a photo is analysed alone, so that a further crash
    /// can only be its own.
    pub(super) fn is_suspect(&self, job: Job, photo: FileHash) -> bool {
        self.state().counts.contains_key(&(job, photo))
    }

    /// Counts and saves an attempt. Returns false instead if the photo has used up its attempts.
    pub(super) fn begin(&self, job: Job, photo: FileHash) -> bool {
        let state = &mut *self.state();
        if state.counts.get(&(job, photo)) >= Some(&ATTEMPTS_MAX) {
            return false;
        }
        if !state.is_closed {
            *state.counts.entry((job, photo)).or_default() += 1;
            state.running.insert((job, photo));
            self.save(&state.counts);
        }
        true
    }

    /// Ends an attempt that has failed because of its photo. It stays counted.
    pub(super) fn fail(&self, job: Job, photo: FileHash) {
        self.state().running.remove(&(job, photo));
    }

    /// Forgets the attempts of a photo that is done, or whose failure was not the photo's fault.
    pub(super) fn forget(&self, job: Job, photo: FileHash) {
        let mut state = self.state();
        state.running.remove(&(job, photo));
        if state.counts.remove(&(job, photo)).is_some() {
            self.save(&state.counts);
        }
    }

    /// Forgets all attempts. Call it when the backlog is empty: the counted photos are then analysed or deleted.
    pub(super) fn forget_all(&self) {
        let counts = &mut self.state().counts;
        if !counts.is_empty() {
            counts.clear();
            self.save(counts);
        }
    }

    /// Stops counting, and takes back the running attempts, because the app is quitting and may not wait for them.
    /// Otherwise, opening and closing the app three times on a slow PC would give up a long video.
    pub(super) fn close(&self) {
        let Some(state) = &mut *self.state.lock() else {
            return;
        };
        state.is_closed = true;
        if state.running.is_empty() {
            return;
        }
        for attempt in std::mem::take(&mut state.running) {
            state.counts.entry(attempt).and_modify(|count| *count -= 1);
        }
        state.counts.retain(|_, count| *count > 0);
        self.save(&state.counts);
    }

    fn state(&self) -> MappedMutexGuard<'_, State> {
        MutexGuard::map(self.state.lock(), |state| {
            state.get_or_insert_with(|| State {
                counts: self.file.read_cache().unwrap_or_default(),
                ..State::default()
            })
        })
    }

    /// The file need not be synced, because the system keeps what a crashed process has written.
    fn save(&self, counts: &Counts) {
        self.file.write_cache(counts);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_photo_is_given_up_after_three_attempts_that_ended_with_the_process() {
        let folder = tempfile::tempdir().unwrap();
        let restarted = || Attempts::new(folder.path().join("attempts"));
        let [crashing, harmless] = [1, 2].map(|byte| FileHash([byte; 32]));
        for _ in 0..ATTEMPTS_MAX {
            let attempts = restarted();
            assert!(attempts.begin(Job::Faces, harmless));
            attempts.forget(Job::Faces, harmless);
            assert!(attempts.begin(Job::Faces, crashing));
        }
        let attempts = restarted();
        assert!(attempts.is_suspect(Job::Faces, crashing));
        assert!(!attempts.is_suspect(Job::Faces, harmless));
        assert!(!attempts.begin(Job::Faces, crashing));
        assert!(attempts.begin(Job::Scenes, crashing));
    }

    #[test]
    fn quitting_during_an_attempt_does_not_count() {
        let folder = tempfile::tempdir().unwrap();
        let restarted = || Attempts::new(folder.path().join("attempts"));
        let [running, failed] = [1, 2].map(|byte| FileHash([byte; 32]));
        let attempts = restarted();
        assert!(attempts.begin(Job::Faces, running) && attempts.begin(Job::Faces, failed));
        attempts.fail(Job::Faces, failed);
        attempts.close();
        assert!(!restarted().is_suspect(Job::Faces, running));
        assert!(restarted().is_suspect(Job::Faces, failed));
    }
}
