//! The files of a watched folder that were imported or are no photos. If this is lost, the photos are hashed again
//! after a restart, and found to be known.

use std::collections::HashSet;
use std::fs;
use std::path::Path;

use kinfolio_common::files;
use kinfolio_core::folder::files::AppendLog;
use kinfolio_ingest_pipeline::messages;
use kinfolio_messages::{Message, MessageText};

/// The hash of a file's path, size and time.
pub(super) type Fingerprint = [u8; 16];

/// Why a file is not imported, if its name does not tell. The order is stored.
const REASONS: [MessageText; 4] = [
    messages::NO_PHOTO,
    messages::DELETED_HERE,
    messages::DESCRIBES,
    messages::GONE_BAD,
];

/// What is stored for a file that was left out: its fingerprint, changed by the number of the reason.
pub(super) fn left_out(mut fingerprint: Fingerprint, reason: &Message) -> Fingerprint {
    fingerprint[0] ^= 1 + REASONS
        .iter()
        .position(|known| known.0 == reason.sentence())
        .unwrap_or(0) as u8;
    fingerprint
}

pub(super) struct Seen {
    fingerprints: HashSet<Fingerprint>,
    log: Option<AppendLog>,
}

impl Seen {
    /// 088a1b0 has written bare fingerprints to `path`. Newer ones are in a log beside it.
    pub(super) fn read(path: &Path) -> Self {
        let mut fingerprints = HashSet::new();
        let mut take = |bytes: &[u8]| fingerprints.extend(bytes.as_chunks().0.iter().copied());
        take(&fs::read(path).unwrap_or_default());
        let log = AppendLog::open(path.with_extension("log"), take, || Ok(())).ok();
        Self { fingerprints, log }
    }

    pub(super) fn contains(&self, fingerprint: &Fingerprint) -> bool {
        self.fingerprints.contains(fingerprint)
    }

    pub(super) fn why_left_out(&self, fingerprint: &Fingerprint) -> Option<MessageText> {
        REASONS
            .into_iter()
            .find(|reason| self.contains(&left_out(*fingerprint, &(*reason).into())))
    }

    pub(super) fn add(&mut self, fingerprints: &[Fingerprint]) {
        self.fingerprints.extend(fingerprints);
        if !fingerprints.is_empty()
            && let Some(log) = &mut self.log
            && let Err(error) = log.append([fingerprints.as_flattened()])
        {
            tracing::warn!(%error, "the files of a watched folder will be read again after a restart");
        }
    }

    pub(super) fn delete(path: &Path) {
        // At worst, they take a little room.
        let _ = [path, &path.with_extension("log")].map(files::remove_file);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_seen_by_the_released_version_stay_seen() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("card.seen");
        fs::write(&path, [1; 20]).unwrap();
        Seen::read(&path).add(&[[2; 16]]);
        assert_eq!(Seen::read(&path).fingerprints, [[1; 16], [2; 16]].into());
        Seen::delete(&path);
        assert!(Seen::read(&path).fingerprints.is_empty());
    }
}
