//! Counts how often the analysis of a photo was begun and not finished, also across restarts.
//!
//! A model is C++ code, and a picture that crashes it ends the whole process. Without this count, the app would crash
//! on the same photo after every start.

use std::collections::BTreeMap;
use std::path::PathBuf;

use kinfolio_catalog::FileHash;
use kinfolio_core::folder::files::StateFile;
use kinfolio_vision::Job;
use parking_lot::{MappedMutexGuard, Mutex, MutexGuard};

/// A photo is given up after this many attempts. One or two can also end by a power cut, or by another photo's crash.
const ATTEMPTS_MAX: u8 = 3;

type Counts = BTreeMap<(Job, FileHash), u8>;

/// All methods block.
pub(super) struct Attempts {
    file: StateFile<Counts>,
    /// `None` until the file is read.
    counts: Mutex<Option<Counts>>,
}

impl Attempts {
    pub(super) fn new(path: PathBuf) -> Self {
        Self {
            file: StateFile::binary(path),
            counts: Mutex::default(),
        }
    }

    /// Whether an earlier attempt has failed. Such a photo is analysed alone, so that a further crash is its own.
    pub(super) fn is_suspect(&self, job: Job, photo: FileHash) -> bool {
        self.counts().contains_key(&(job, photo))
    }

    /// Counts an attempt. Returns false instead if the photo has had all of them.
    pub(super) fn begin(&self, job: Job, photo: FileHash) -> bool {
        let mut counts = self.counts();
        let count = counts.entry((job, photo)).or_default();
        if *count >= ATTEMPTS_MAX {
            return false;
        }
        *count += 1;
        self.save(&counts);
        true
    }

    /// Forgets the attempts of a photo that is done, or that has failed for a reason outside of it.
    pub(super) fn forget(&self, job: Job, photo: FileHash) {
        let mut counts = self.counts();
        if counts.remove(&(job, photo)).is_some() {
            self.save(&counts);
        }
    }

    /// Forgets all attempts. Call it when no photo is open: another device has done them, or they are deleted.
    pub(super) fn forget_all(&self) {
        let mut counts = self.counts();
        if !counts.is_empty() {
            counts.clear();
            self.save(&counts);
        }
    }

    fn counts(&self) -> MappedMutexGuard<'_, Counts> {
        MutexGuard::map(self.counts.lock(), |counts| {
            counts.get_or_insert_with(|| self.file.read_cache().unwrap_or_default())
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
}
