//! The originals that this device can store in the backup. It finds them by following the
//! catalogue.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::{Cursor, FileHash, Height, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_stores::OriginalStore;
use tokio::time::Instant;

use crate::new_versions::has_picture;

/// Most originals kept in memory. The others are looked up after these are stored.
const WAITING_MAX: usize = 4096;

/// Photos checked in one step.
const LOOK_MAX: usize = 1024;

/// Originals that are here but not known to be in the backup.
#[derive(Debug, Default)]
pub(crate) struct UploadQueue {
    /// The name of the backup that they wait for.
    backup: Option<String>,
    /// How far the catalogue was checked.
    seen: Cursor,
    /// From where on originals were left out because they were not here.
    skipped: Option<Cursor>,
    originals: BTreeMap<FileHash, Original>,
    /// Those that could not be stored. They do not count as waiting.
    failed: BTreeMap<FileHash, Original>,
    /// New versions that wait for people to agree. They do not count as waiting either.
    unasked: BTreeMap<FileHash, Original>,
    /// Whether the last uploads have ended with a problem of the backup.
    pub(crate) is_failing: bool,
}

#[derive(Clone, Copy, Debug)]
struct Original {
    /// Length in bytes.
    size: u64,
    /// The original's generation, see `Snapshot::generation`.
    generation: Height,
    /// Do not try before this time: another device has the task, or it is not decided which one has
    /// it.
    not_before: Option<Instant>,
}

impl UploadQueue {
    /// Starts again if this is another backup than before, and returns whether it is.
    pub(crate) fn switch_to(&mut self, backup: Option<&str>) -> bool {
        let is_other = self.backup.as_deref() != store;
        if is_other {
            *self = Self {
                backup: store.map(str::to_owned),
                ..Self::default()
            };
        }
        is_other
    }

    /// Searches for more originals, and removes those that were stored in the meantime.
    pub(crate) fn look(
        &mut self,
        catalog: &View,
        originals: &OriginalStore,
        backup: &str,
        need_answer: bool,
    ) -> Result<()> {
        self.switch_to(Some(store));
        if !need_answer {
            self.originals.append(&mut self.unasked);
        }
        let known: Vec<_> = self.originals.keys().copied().collect();
        let missing = BTreeSet::from_iter(catalog.not_stored(store, &known)?);
        let is_missing = |id: &FileHash, one: &Original| missing.contains(&(*id, one.generation));
        self.originals.retain(|id, one| is_missing(id, one));
        while self.originals.len() < WAITING_MAX && self.seen != catalog.cursor() {
            let (ids, seen) = catalog.changes(self.seen, LOOK_MAX)?;
            for id in &ids {
                self.unasked.remove(id);
            }
            for (id, generation) in catalog.not_stored_with_needless(store, &ids)? {
                let here = originals.len(&id).map_err(LibraryError::Blob)?;
                if here.is_none() && catalog.is_needless(&id)? {
                    // No device has this version. But if another backup does, a person can bring it here by opening it.
                    if !catalog.stored(&id)?.is_empty() {
                        self.skipped.get_or_insert(self.seen);
                    }
                    continue;
                }
                // An original that is not here may be on the device that added it.
                if let Some(size) = here {
                    let original = Original {
                        size,
                        generation,
                        not_before: None,
                    };
                    if need_answer && has_picture(catalog, store, &id)? {
                        self.unasked.insert(id, original);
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

    /// Looks again at the originals that were not here. This may be the only device with the backup disk.
    pub(crate) fn look_again(&mut self) {
        self.seen = self.skipped.take().unwrap_or(self.seen);
    }

    /// Whether this generation of an original must still be stored.
    pub(crate) fn holds(&self, id: FileHash, generation: Height) -> bool {
        self.originals
            .get(&id)
            .is_some_and(|one| one.generation == generation)
    }

    /// The number of waiting originals.
    pub(crate) fn len(&self) -> u64 {
        self.originals.len() as u64
    }

    /// The number and the length in bytes of the new versions that wait for people to agree.
    pub(crate) fn unasked(&self) -> (u64, u64) {
        let bytes = self.unasked.values().map(|one| one.size).sum();
        (self.unasked.len() as u64, bytes)
    }

    /// The mean length of the waiting originals, or 0.
    pub(crate) fn mean_bytes(&self) -> u64 {
        self.originals.values().map(|one| one.size).sum::<u64>() / self.len().max(1)
    }

    /// At most `limit` originals that can be tried now, with their lengths in bytes and their
    /// generations.
    pub(crate) fn ready(&self, limit: usize, now: Instant) -> Vec<(FileHash, u64, Height)> {
        let ready = self
            .originals
            .iter()
            .filter(|(_, original)| original.not_before.is_none_or(|then| then <= now));
        ready
            .map(|(id, one)| (*id, one.size, one.generation))
            .take(limit)
            .collect()
    }

    /// Postpones an original until `then`.
    pub(crate) fn put_off(&mut self, id: FileHash, then: Instant) {
        if let Some(original) = self.originals.get_mut(&id) {
            original.not_before = Some(then);
        }
    }

    /// Removes an original that is not here any more, until [`UploadQueue::look_again`].
    pub(crate) fn skip(&mut self, id: FileHash) {
        self.forget(id);
        self.doubt_all();
    }

    /// Makes [`UploadQueue::look_again`] look at all originals. A lost one has no change of its own when it is imported
    /// again.
    pub(crate) fn doubt_all(&mut self) {
        self.skipped = Some(Cursor::default());
    }

    /// Removes an original that could not be stored, until [`UploadQueue::retry_failed`].
    pub(crate) fn fail(&mut self, id: FileHash) {
        self.failed.extend(self.originals.remove_entry(&id));
    }

    /// Lets those originals wait again. One that was damaged may have been repaired.
    pub(crate) fn retry_failed(&mut self) {
        self.originals.append(&mut self.failed);
    }

    /// Removes an original.
    pub(crate) fn forget(&mut self, id: FileHash) {
        self.originals.remove(&id);
    }
}
