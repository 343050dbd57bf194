//! Adoption: a member signs a copy of a batch that cannot enter the chain as it is.
//!
//! Each copy has an incarnation of its own, which follows from the original's id. So the sequence numbers that the
//! chain keeps anyway tell whether a batch was adopted.

use bytes::Bytes;
use ed25519_dalek::{Signature, SigningKey};

use super::ChainState;
use crate::batch::{Batch, Branch};
use crate::config::device_id;
use crate::edit::{EditId, Payload};
use crate::hash::sha256;
use crate::id::{Height, Incarnation, Owner};
use crate::note::Note;
use crate::summary::Summary;
use crate::wire::Writer;

impl Batch {
    /// A copy that is not signed yet, of edits from outside this chain. They get the ids from `first` on, and count
    /// as written by somebody who had seen the height `base` and the edits `seen`.
    pub fn unsigned_copy(
        first: EditId,
        base: Height,
        seen: Vec<EditId>,
        payloads: Vec<Bytes>,
    ) -> Self {
        let note = Note {
            seen,
            adopts: Some(first),
        };
        let payloads = payloads.into_iter().map(Payload::Opaque);
        Self {
            author: first.author(),
            branch: 0,
            first_seq: 0,
            base,
            payloads: payloads.chain([note.to_payload()]).collect(),
            signature: Signature::from_bytes(&[0; 64]),
        }
    }

    /// A copy signed with `key`, in which only the opaque payloads remain. A copy can be adopted again.
    #[must_use]
    pub fn adopt(&self, key: &SigningKey, branch: Branch, base: Height) -> Self {
        let Summary { range, seen, .. } = Summary::of(self);
        let payloads =
            (range.start..range.end)
                .zip(&self.payloads)
                .map(|(_, payload)| match payload {
                    Payload::Opaque(_) | Payload::Newer { .. } => payload.clone(),
                    _ => Payload::Opaque(Bytes::new()),
                });
        let note = Note {
            seen,
            adopts: Some(range.first()),
        };
        let author = Owner {
            device: device_id(&key.verifying_key()),
            incarnation: incarnation_of_copy(range.last()),
        };
        Self::sign(
            key,
            branch,
            author,
            0,
            base,
            payloads.chain([note.to_payload()]).collect(),
        )
    }
}

impl ChainState {
    /// Whether the chain has this edit itself.
    pub fn contains(&self, edit: EditId) -> bool {
        edit.seq < self.next_seq(edit.device, edit.incarnation)
    }

    /// If the chain has a copy of the batch that ends with `last`: the number of that batch's first edit.
    pub fn adopted_from(&self, last: EditId) -> Option<u64> {
        let incarnation = incarnation_of_copy(last);
        let with_note = self
            .authors
            .values()
            .find_map(|runs| runs.get(&incarnation))?;
        last.seq.checked_sub(with_note.checked_sub(2)?)
    }

    /// Whether a batch no longer has to enter the chain. A device that only carries it is done once it is adopted.
    /// Its author still delivers the original, because the copy leaves out what only a member may do.
    pub fn has_settled(&self, batch: &Summary, is_carried: bool) -> bool {
        self.contains(batch.range.first())
            || (is_carried || batch.is_copy) && self.adopted_from(batch.range.last()).is_some()
    }
}

/// Real incarnations count from 1.
fn incarnation_of_copy(last: EditId) -> Incarnation {
    let mut id = Writer::new();
    EditId::encode_list(&[last], &mut id);
    let [a, b, c, d, e, f, g, h, ..] = sha256(&[b"kinfolio adoption v1\0", &id.finish()]);
    Incarnation {
        counter: 0,
        nonce: u64::from_le_bytes([a, b, c, d, e, f, g, h]),
    }
}
