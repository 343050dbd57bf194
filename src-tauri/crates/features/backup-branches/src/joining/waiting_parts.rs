//! The ids of *second copies*, which record the parts of an adopted batch that wait for a person.
//!
//! For example, a batch on another branch tags a photo and unhides it. The tag is adopted at once, but the guard holds
//! back the unhiding. A copy must have as many edits as its batch, so the record of the waiting change goes into a
//! second copy. The id of the second copy is computed from that of the first. The ledger therefore takes it once, even
//! if two PCs adopt the batch.
//!
//! Ledgers that version 0.4 has written lack these parts, and only have a record to say that a batch was divided.

use kinfolio_node::{EditId, Summary};

/// This many low bits of a sequence number in a second copy are the position of the edit in that copy.
const POSITION_BITS: u32 = 32;

/// The id of the second copy of the batch that begins with `first`. A second copy can have more edits than its batch,
/// so the shift keeps its sequence numbers far from those of the next second copy.
pub(super) fn second_copy_id(first: EditId) -> EditId {
    let seq = first.seq.saturating_add(1) << POSITION_BITS;
    EditId {
        seq,
        ..mirror(first)
    }
}

/// The same edit id in an incarnation of its own. Mirroring twice gives the original id. Version 0.4 used the mirrored
/// id for a second copy.
pub(super) fn mirror(mut first: EditId) -> EditId {
    first.incarnation.nonce = !first.incarnation.nonce;
    first
}

/// The id of the first copy, if `first` begins a second copy by any version. Otherwise the id that version 0.4 would
/// give the second copy.
pub(super) fn counterpart(first: EditId) -> EditId {
    let seq = (first.seq >> POSITION_BITS)
        .checked_sub(1)
        .unwrap_or(first.seq);
    EditId {
        seq,
        ..mirror(first)
    }
}

/// The two ids with which version 0.4 could record that it had divided the batch that begins with `first`.
pub(super) fn division_ids(first: EditId) -> [EditId; 2] {
    [1, 2].map(|extent| {
        let mut id = first;
        id.incarnation.nonce ^= extent;
        id
    })
}

/// Whether a batch is one of the [`division_ids`] of an edit that it has seen.
pub(super) fn is_division_record(batch: &Summary) -> bool {
    let mut seen = batch.seen.iter();
    seen.any(|edit| division_ids(*edit).contains(&batch.range.first()))
}
