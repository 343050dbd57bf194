//! The one order of waiting batches. Devices show them, send them and put them into blocks in this order. So if two PCs
//! give a photo different captions while there is no majority, the caption that both show is still the one that wins
//! when the edits are decided.
//!
//! A batch comes after the earlier batches of its device, and after those that its author had seen. Of the batches that
//! may come next, the one with the lowest base goes first, and then the one with the lowest device id. So a further
//! batch never changes the order of two others.
//!
//! An original whose adopted copy is decided goes before all other batches. Only its author still has it, so it must
//! not affect their order either.

use std::collections::{BTreeMap, VecDeque};

use kinfolio_chain::{ChainState, DeviceId, Owner};

use super::{Entry, Mempool};

/// For each incarnation, the number of the first edit that a reader does not have.
pub type Positions = BTreeMap<Owner, u64>;

impl Mempool {
    /// The batches from these positions on that `is_wanted` accepts, in order.
    pub(crate) fn in_order<'a>(
        &'a self,
        chain: &'a ChainState,
        from: &Positions,
        is_wanted: fn(&Entry) -> bool,
    ) -> impl Iterator<Item = &'a Entry> + use<'a> {
        // This merges one queue for each device. A queue has the device's batches by incarnation, and then by sequence
        // number.
        let mut devices = BTreeMap::<DeviceId, VecDeque<_>>::new();
        let mut incarnations = Vec::from_iter(&self.waiting);
        incarnations.sort_by_key(|(author, batches)| {
            (author.incarnation.counter, follows_a_twin(author, batches))
        });
        for (author, batches) in incarnations {
            let start = from.get(author).copied().unwrap_or(0);
            devices
                .entry(author.device)
                .or_default()
                .push_back(batches.range(start..));
        }
        let mut queues: Vec<_> = devices
            .into_values()
            .map(|runs| {
                runs.into_iter()
                    .flatten()
                    .map(|(_, entry)| entry)
                    .filter(move |entry| is_wanted(entry))
                    .map(|entry| {
                        let is_adopted = chain.adopted_from(entry.summary.range.last()).is_some();
                        (entry, (!is_adopted, entry.summary.base))
                    })
            })
            .collect();
        let mut heads: Vec<_> = queues.iter_mut().map(Iterator::next).collect();
        std::iter::from_fn(move || {
            // The head of a queue must wait if its author had seen the head of another queue.
            let must_wait = |entry: &Entry| {
                let mut others = heads
                    .iter()
                    .flatten()
                    .map(|(other, _)| other)
                    .filter(|other| other.device() != entry.device());
                others.any(|other| entry.summary.comes_after(&other.summary.range.first()))
            };
            // The lowest key wins, and `false` sorts first. The queues are in the order of the device ids. If notes
            // contradict each other, all heads must wait, and one of them goes anyway.
            let keys = heads.iter().enumerate();
            let keys = keys.filter_map(|(index, head)| {
                head.map(|(head, rank)| (must_wait(head), rank, index))
            });
            let (_, _, index) = keys.min()?;
            std::mem::replace(&mut heads[index], queues[index].next()).map(|(entry, _)| entry)
        })
    }
}

/// Whether the author of these batches had seen a *twin*: another incarnation of its device with the same counter. The
/// nonces do not say which of the two comes first.
///
/// For example, the part of an adopted import that waited for a person gets such an incarnation. It adds a photo to an
/// album, and would have no effect before the copy that adds the photo.
fn follows_a_twin(author: &Owner, batches: &BTreeMap<u64, Entry>) -> bool {
    let mut seen = batches
        .values()
        .take(1)
        .flat_map(|entry| &entry.summary.seen);
    seen.any(|edit| {
        edit.device == author.device
            && edit.incarnation.counter == author.incarnation.counter
            && edit.incarnation != author.incarnation
    })
}
