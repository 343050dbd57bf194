//! Remembers which files of a watched folder were imported or left out, so that they are not read again after a
//! restart.
//!
//! A file is known by its [`Fingerprint`], so a file that changes counts as new. Losing this list does no harm: the
//! photos are hashed again, and found to be duplicates.

use std::collections::HashSet;
use std::path::Path;

use kinfolio_common::files;
use kinfolio_core::folder::files::AppendLog;
use kinfolio_ingest_pipeline::messages;
use kinfolio_messages::{Message, MessageText};

/// The hash of a file's path, size and modification time.
pub(super) type Fingerprint = [u8; 16];

/// The reasons for leaving a file out that can be stored. Their positions are stored, so the order must not change.
const REASONS: [MessageText; 4] = [
    messages::NO_PHOTO,
    messages::DELETED_HERE,
    messages::DESCRIBES,
    messages::GONE_BAD,
];

/// What is stored for a file that was left out: its fingerprint, with the number of the reason mixed into the first
/// byte. So one set holds both the files and their reasons. A reason that is not in [`REASONS`] counts as the first.
pub(super) fn left_out(mut fingerprint: Fingerprint, reason: &Message) -> Fingerprint {
    fingerprint[0] ^= 1 + REASONS
        .iter()
        .position(|known| reason.is(*known))
        .unwrap_or(0) as u8;
    fingerprint
}

pub(super) struct Seen {
    fingerprints: HashSet<Fingerprint>,
    /// `None` if the log cannot be opened. The fingerprints are then only kept in memory.
    log: Option<AppendLog>,
}

impl Seen {
    /// Reads the fingerprints in the log at `path`.
    pub(super) fn read(path: &Path) -> Self {
        let mut fingerprints = HashSet::new();
        let take = |bytes: &[u8]| fingerprints.extend(bytes.as_chunks().0.iter().copied());
        let log = AppendLog::open(path.to_owned(), take, || Ok(())).ok();
        Self { fingerprints, log }
    }

    /// Whether a file was seen, and stored without a reason for leaving it out.
    pub(super) fn contains(&self, fingerprint: &Fingerprint) -> bool {
        self.fingerprints.contains(fingerprint)
    }

    /// The stored reason, if the file with this fingerprint was left out.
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

    /// Deletes the stored fingerprints of a folder that is no longer watched.
    pub(super) fn delete(path: &Path) {
        // If this fails, the file only takes a little room.
        let _ = files::remove_file(path);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_stay_seen_until_the_log_is_deleted() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("card.log");
        Seen::read(&path).add(&[[1; 16]]);
        Seen::read(&path).add(&[[2; 16]]);
        assert_eq!(Seen::read(&path).fingerprints, [[1; 16], [2; 16]].into());
        Seen::delete(&path);
        assert!(Seen::read(&path).fingerprints.is_empty());
    }
}
