//! The queue of originals that this device has and the backup lacks. `storing` takes its uploads from here.
//!
//! The queue follows the catalogue's changes with a cursor, so a large library is not searched again for each new
//! photo. An original that is not on this device is skipped. Its later download is no change in the catalogue, so the
//! queue remembers from where to scan again.
//!
//! Each entry has the original's *generation*, which changes when the photo is purged and added again. An upload of an
//! earlier generation does not count for the entry.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::{Cursor, FileHash, Height, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_stores::OriginalStore;
use tokio::time::Instant;

use crate::new_versions::has_picture;

/// The queue stops growing at about this many originals. Further originals are looked up after these are stored.
const WAITING_MAX: usize = 4096;

/// Photos checked in one step.
const PHOTOS_PER_STEP: usize = 1024;

/// The originals that are on this device, and are not known to be in the backup.
#[derive(Debug, Default)]
pub(crate) struct UploadQueue {
    /// The name of the backup that the queue is for.
    backup: Option<String>,
    /// How far the catalogue was scanned.
    seen: Cursor,
    /// The cursor from which on originals were skipped because this device did not have them.
    skipped: Option<Cursor>,
    /// The originals that wait for their upload.
    originals: BTreeMap<FileHash, Original>,
    /// The originals whose upload failed because of their own file. They do not count as waiting.
    failed: BTreeMap<FileHash, Original>,
    /// The new versions that wait until a person agrees (`new_versions`). They do not count as waiting either.
    awaiting_consent: BTreeMap<FileHash, Original>,
    /// Whether the last uploads have ended with a problem of the backup.
    pub(crate) is_failing: bool,
}

#[derive(Clone, Copy, Debug)]
struct Original {
    /// Length in bytes.
    size: u64,
    /// The original's generation, see `Snapshot::generation`.
    generation: Height,
    /// The original is postponed until this time, because another device has claimed its upload in the ledger.
    not_before: Option<Instant>,
}

impl UploadQueue {
    /// Empties the queue if `backup` names another backup than before, and returns whether it does.
    pub(crate) fn switch_to(&mut self, backup: Option<&str>) -> bool {
        let is_other = self.backup.as_deref() != backup;
        if is_other {
            *self = Self {
                backup: backup.map(str::to_owned),
                ..Self::default()
            };
        }
        is_other
    }

    /// Removes the originals that were stored or purged in the meantime, and adds those of the photos that have
    /// changed. With `needs_consent`, new versions of pictures that the backup has are set aside. It blocks.
    pub(crate) fn refresh(
        &mut self,
        catalog: &View,
        originals: &OriginalStore,
        backup: &str,
        needs_consent: bool,
    ) -> Result<()> {
        self.switch_to(Some(backup));
        if !needs_consent {
            self.originals.append(&mut self.awaiting_consent);
        }
        let known: Vec<_> = self.originals.keys().copied().collect();
        let missing = BTreeSet::from_iter(catalog.not_stored(backup, &known)?);
        let is_missing =
            |id: &FileHash, original: &Original| missing.contains(&(*id, original.generation));
        self.originals
            .retain(|id, original| is_missing(id, original));
        while self.originals.len() < WAITING_MAX && self.seen != catalog.cursor() {
            let (ids, seen) = catalog.changes(self.seen, PHOTOS_PER_STEP)?;
            for id in &ids {
                self.awaiting_consent.remove(id);
            }
            for (id, generation) in catalog.not_stored_with_needless(backup, &ids)? {
                let local_size = originals.len(&id).map_err(LibraryError::Original)?;
                if local_size.is_none() && catalog.is_needless(&id)? {
                    // No device has this version. But if another backup does, a person can bring it here by opening it.
                    if !catalog.stored(&id)?.is_empty() {
                        self.skipped.get_or_insert(self.seen);
                    }
                    continue;
                }
                // An original that is not on this device is left to the device that has it, until it is downloaded.
                if let Some(size) = local_size {
                    let original = Original {
                        size,
                        generation,
                        not_before: None,
                    };
                    if needs_consent && has_picture(catalog, backup, &id)? {
                        self.awaiting_consent.insert(id, original);
                    } else {
                        self.originals.entry(id).or_insert(original);
                    }
                } else {
                    self.skipped.get_or_insert(self.seen);
                }
            }
            self.seen = seen;
        }
        Ok(())
    }

    /// Moves the cursor back to the skipped originals. Some may have been downloaded since, and this may be the only
    /// device with the backup disk.
    pub(crate) fn rescan_skipped(&mut self) {
        self.seen = self.skipped.take().unwrap_or(self.seen);
    }

    /// Whether this generation of an original must still be stored.
    pub(crate) fn holds(&self, id: FileHash, generation: Height) -> bool {
        self.originals
            .get(&id)
            .is_some_and(|original| original.generation == generation)
    }

    /// The number of waiting originals.
    pub(crate) fn len(&self) -> u64 {
        self.originals.len() as u64
    }

    /// The number and the length in bytes of the new versions that wait for people to agree.
    pub(crate) fn awaiting_consent(&self) -> (u64, u64) {
        let bytes = self
            .awaiting_consent
            .values()
            .map(|original| original.size)
            .sum();
        (self.awaiting_consent.len() as u64, bytes)
    }

    /// The mean length of the waiting originals, or 0.
    pub(crate) fn mean_bytes(&self) -> u64 {
        self.originals
            .values()
            .map(|original| original.size)
            .sum::<u64>()
            / self.len().max(1)
    }

    /// At most `limit` originals that can be tried now, with their lengths in bytes and their
    /// generations.
    pub(crate) fn ready(&self, limit: usize, now: Instant) -> Vec<(FileHash, u64, Height)> {
        let ready = self
            .originals
            .iter()
            .filter(|(_, original)| original.not_before.is_none_or(|then| then <= now));
        ready
            .map(|(id, original)| (*id, original.size, original.generation))
            .take(limit)
            .collect()
    }

    /// Postpones an original until `then`.
    pub(crate) fn postpone(&mut self, id: FileHash, then: Instant) {
        if let Some(original) = self.originals.get_mut(&id) {
            original.not_before = Some(then);
        }
    }

    /// Removes an original whose file is away, until [`UploadQueue::rescan_skipped`].
    pub(crate) fn skip(&mut self, id: FileHash) {
        self.forget(id);
        self.mark_all_skipped();
    }

    /// Makes [`UploadQueue::rescan_skipped`] scan all photos. A lost original that is imported again, for example,
    /// makes no change in the catalogue.
    pub(crate) fn mark_all_skipped(&mut self) {
        self.skipped = Some(Cursor::default());
    }

    /// Removes an original that could not be stored, until [`UploadQueue::retry_failed`].
    pub(crate) fn fail(&mut self, id: FileHash) {
        self.failed.extend(self.originals.remove_entry(&id));
    }

    /// Puts the failed originals back into the queue, because a damaged file may have been repaired.
    pub(crate) fn retry_failed(&mut self) {
        self.originals.append(&mut self.failed);
    }

    /// Removes an original.
    pub(crate) fn forget(&mut self, id: FileHash) {
        self.originals.remove(&id);
    }
}
