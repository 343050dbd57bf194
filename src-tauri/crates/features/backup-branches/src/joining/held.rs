//! The ids of *second copies*, which record the parts of an adopted batch that wait for a person.
//!
//! For example, a batch on another branch tags a photo and unhides it. The tag is adopted at once, but the gate holds
//! back the unhiding. A copy must have as many edits as its batch, so the record of the held change goes into a second
//! copy. The id of the second copy is computed from that of the first. The ledger therefore takes it once, even if two
//! PCs adopt the batch.
//!
//! Version 0.4 kept these parts in the file `held-changes` until a person accepted them, and only put a *mark* into the
//! ledger to say that a batch was divided. [`migrate`] moves that file into the ledger.

use std::path::Path;

use bytes::Bytes;
use kinfolio_catalog::LibraryEdit;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::gate::Gate;
use kinfolio_node::{Batch, DeviceId, EditId, EditRange, Height, Node, Summary};
use serde::{Deserialize, Serialize};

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

/// The two ids with which version 0.4 could mark that it had divided the batch that begins with `first`.
pub(super) fn marks(first: EditId) -> [EditId; 2] {
    [1, 2].map(|extent| {
        let mut mark = first;
        mark.incarnation.nonce ^= extent;
        mark
    })
}

/// Whether a batch is one of the [`marks`] of an edit that it has seen.
pub(super) fn is_mark(batch: &Summary) -> bool {
    let mut seen = batch.seen.iter();
    seen.any(|edit| marks(*edit).contains(&batch.range.first()))
}

/// The waiting part of one batch in the file `held-changes`. The format is postcard, so unused fields must stay.
#[derive(Serialize, Deserialize)]
struct LegacyHeldBatch {
    device: DeviceId,
    name: String,
    is_asked: bool,
    /// Whether the edits only take back earlier edits that wait.
    is_retraction: bool,
    extent: u8,
    range: Vec<u8>,
    base: Height,
    seen: Vec<Vec<u8>>,
    payloads: Vec<Vec<u8>>,
}

/// Moves the changes in the file `held-changes` into the ledger, where they keep waiting, and deletes the file. Returns
/// whether there were any.
pub async fn migrate(root: &Path, node: &Node, gate: &Gate) -> Result<bool> {
    let file = StateFile::<Vec<LegacyHeldBatch>>::binary(root.join("held-changes"));
    let mut copies = Vec::new();
    for legacy in file.read_if_intact()?.unwrap_or_default() {
        let first_edit = |range: &Vec<u8>| Some(EditRange::from_bytes(range)?.first());
        let payloads = Vec::from_iter(legacy.payloads.into_iter().map(Bytes::from));
        // An undo was applied already. Applying it again only discards the waiting part of the action that it undoes.
        let is_undo =
            |payload: &Bytes| matches!(LibraryEdit::decode(payload), Ok(LibraryEdit::Undo(_)));
        let payloads = if legacy.is_retraction && payloads.iter().any(is_undo) {
            payloads
        } else {
            gate.hold_all(payloads)
        };
        let seen = legacy.seen.iter().filter_map(first_edit).collect();
        let copy = |id| Batch::unsigned_copy(id, legacy.base, seen, payloads);
        copies.extend(first_edit(&legacy.range).map(copy));
    }
    let has_any = !copies.is_empty();
    if has_any {
        node.adopt(copies).await.map_err(LibraryError::Submit)?;
    }
    file.remove()?;
    Ok(has_any)
}
