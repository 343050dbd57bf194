//! What this library shows: the catalogue plus this device's pending edits, each exactly once, in
//! whatever order the reports about them arrive.
//!
//! A pending edit is added when the ledger has acknowledged it as pending, or when the library is
//! opened. It is removed in the same revision in which the catalogue includes its block. This
//! module does not know why there was no quorum, or what an edit contains.

use std::collections::BTreeMap;

use kinfolio_catalog::{Catalog, Edit, EditId, PhotoId, View};
use kinfolio_node::{Block, DeviceId, Incarnation, Payload, Waiting};
use parking_lot::{Mutex, RwLock};

use crate::error::LibraryError;

/// If new edits have more bytes than this, readers keep the current revision until the next one is
/// complete. For fewer bytes, waiting is cheaper than a copy.
const BYTES_IN_PLACE_MAX: usize = 64 << 10;

/// The revision that readers get, and the pending edits in it.
pub(crate) struct Shown {
    device: DeviceId,
    view: RwLock<View>,
    pending: Mutex<Pending>,
}

#[derive(Default)]
struct Pending {
    /// The pending edits that are shown, in the order in which they were written.
    edits: BTreeMap<EditId, Edit>,
    /// For each incarnation of this device, the number after its last edit that arrived in a block
    /// since the library was opened. Edits with lower numbers are no longer pending, even if a late
    /// report says so.
    taken: BTreeMap<Incarnation, u64>,
    /// Whether the ledger was asked for pending edits before it could know them.
    asked_early: bool,
    /// Whether the catalogue is from another device, created before this device wrote anything.
    /// Then it contains none of the pending edits, however short the chain is.
    given: bool,
}

impl Shown {
    /// Shows only the catalogue. `given`: whether another device provided it.
    pub(crate) fn new(device: DeviceId, view: View, given: bool) -> Self {
        let pending = Pending {
            given,
            ..Pending::default()
        };
        Self {
            device,
            view: RwLock::new(view),
            pending: Mutex::new(pending),
        }
    }

    /// The current revision.
    pub(crate) fn view(&self) -> View {
        self.view.read().clone()
    }

    /// The last pending edit that is shown.
    pub(crate) fn last_pending(&self) -> Option<EditId> {
        let pending = self.pending.lock();
        pending.edits.keys().next_back().copied()
    }

    /// Whether this edit is shown as pending.
    pub(crate) fn is_pending(&self, edit: &EditId) -> bool {
        self.pending.lock().edits.contains_key(edit)
    }

    /// Adds pending edits, unless their block has already arrived. Returns the photos that changed.
    pub(crate) fn wait(
        &self,
        catalog: &Catalog,
        waiting: Waiting,
    ) -> Result<Vec<PhotoId>, LibraryError> {
        let mut pending = self.pending.lock();
        // A ledger under repair is shorter than its catalogue for a while, and does not know what
        // the catalogue already contains.
        pending.asked_early = !pending.given && catalog.height() > Some(waiting.height);
        if pending.asked_early {
            return Ok(Vec::new());
        }
        let last = pending.edits.keys().next_back().copied();
        let mut new = Vec::new();
        for edit in waiting.edits {
            let taken = pending.taken.get(&edit.id.incarnation).copied();
            let is_library = matches!(edit.payload, Payload::Opaque(_));
            if is_library
                && edit.id.seq >= taken.unwrap_or(0)
                && !pending.edits.contains_key(&edit.id)
            {
                pending.edits.insert(edit.id, edit.clone());
                new.push(edit);
            }
        }
        if new.is_empty() {
            return Ok(Vec::new());
        }
        let in_order = new.iter().all(|edit| Some(edit.id) > last);
        let size = |edit: &Edit| match &edit.payload {
            Payload::Opaque(bytes) => bytes.len(),
            _ => 0,
        };
        if in_order && new.iter().map(size).sum::<usize>() > BYTES_IN_PLACE_MAX {
            let mut next = self.view();
            let changed = next.write(&new)?;
            self.put(next);
            return Ok(changed);
        }
        if in_order {
            let mut view = self.view.write();
            return Ok(view.write(&new)?);
        }
        // This edit was written before others that are already shown, which build on it.
        let next = self.on(catalog, &pending)?;
        let changed = next.pending_since(self.view().revision()).collect();
        self.put(next);
        Ok(changed)
    }

    /// Whether the ledger must be asked again for pending edits.
    pub(crate) fn asked_early(&self) -> bool {
        self.pending.lock().asked_early
    }

    /// Notes that the catalogue now includes these blocks.
    pub(crate) fn took(&self, catalog: &Catalog, blocks: &[Block]) -> Result<(), LibraryError> {
        let mut pending = self.pending.lock();
        pending.given = false;
        // The edit that begins an epoch is not numbered with its author's other edits.
        let blocks = blocks.iter().filter(|block| block.epoch().is_none());
        let batches = blocks.flat_map(Block::batches);
        for batch in batches.filter(|batch| batch.author.device == self.device) {
            let taken = pending.taken.entry(batch.author.incarnation).or_default();
            *taken = batch.next_seq().max(*taken);
        }
        let Pending { edits, taken, .. } = &mut *pending;
        edits.retain(|id, _| {
            let taken = taken.get(&id.incarnation);
            taken.is_none_or(|taken| id.seq >= *taken)
        });
        let next = self.on(catalog, &pending)?;
        self.put(next);
        Ok(())
    }

    /// Notes that the catalogue is being rebuilt. The pending edits must be requested again, and
    /// edits from earlier blocks may be pending again.
    pub(crate) fn replace_catalog(&self, catalog: &Catalog) -> Result<(), LibraryError> {
        let mut pending = self.pending.lock();
        *pending = Pending {
            asked_early: true,
            ..Pending::default()
        };
        let next = self.on(catalog, &pending)?;
        self.put(next);
        Ok(())
    }

    /// The next revision: the catalogue's current state plus the pending edits.
    fn on(&self, catalog: &Catalog, pending: &Pending) -> Result<View, LibraryError> {
        let edits: Vec<_> = pending.edits.values().cloned().collect();
        Ok(self.view().next(catalog, &edits)?)
    }

    fn put(&self, next: View) {
        *self.view.write() = next;
    }
}

#[cfg(test)]
pub(crate) mod tests;
