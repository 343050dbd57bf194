//! Where the parts of an adopted batch go that wait for a person.
//!
//! A copy has as many edits as its batch, so the records of what waits are a second copy. Its id follows from that of
//! the first one, so the ledger takes it once, whichever devices adopt the batch.
//!
//! Version 0.4 kept these parts in the file `held-changes` until a person accepted them, and only marked in the ledger
//! that a batch was divided.

use std::path::Path;

use bytes::Bytes;
use kinfolio_catalog::LibraryEdit;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::gate::Gate;
use kinfolio_node::{Batch, DeviceId, EditId, EditRange, Height, Node, Summary};
use serde::{Deserialize, Serialize};

/// The low bits of the number of an edit in a second copy are its position there.
const POSITION_BITS: u32 = 32;

/// The id of the second copy of the edits that begin with `first`. It can have more edits than they are, so its numbers
/// are far from those of the next one.
pub(super) fn second(first: EditId) -> EditId {
    let seq = first.seq.saturating_add(1) << POSITION_BITS;
    EditId { seq, ..twin(first) }
}

/// The same edit in an incarnation of its own. Version 0.4 has used this id for a second copy.
pub(super) fn twin(mut first: EditId) -> EditId {
    first.incarnation.nonce = !first.incarnation.nonce;
    first
}

/// The first copy, if `first` begins a second one of either version. Otherwise the second copy by version 0.4.
pub(super) fn counterpart(first: EditId) -> EditId {
    let seq = (first.seq >> POSITION_BITS)
        .checked_sub(1)
        .unwrap_or(first.seq);
    EditId { seq, ..twin(first) }
}

/// The ids with which version 0.4 has marked that it divided these edits.
pub(super) fn marks(first: EditId) -> [EditId; 2] {
    [1, 2].map(|extent| {
        let mut mark = first;
        mark.incarnation.nonce ^= extent;
        mark
    })
}

/// Whether a batch is such a mark.
pub(super) fn is_mark(batch: &Summary) -> bool {
    let mut seen = batch.seen.iter();
    seen.any(|edit| marks(*edit).contains(&batch.range.first()))
}

/// What waits of one batch in `held-changes`. The format is postcard, so all fields have to stay.
#[derive(Serialize, Deserialize)]
struct Older {
    device: DeviceId,
    name: String,
    is_asked: bool,
    /// Whether it only takes back what waits before it.
    is_retraction: bool,
    extent: u8,
    range: Vec<u8>,
    base: Height,
    seen: Vec<Vec<u8>>,
    payloads: Vec<Vec<u8>>,
}

/// Moves what waits in `held-changes` into the ledger. Returns whether there was anything.
pub async fn migrate(root: &Path, node: &Node, gate: &Gate) -> Result<bool> {
    let file = StateFile::<Vec<Older>>::binary(root.join("held-changes"));
    let mut copies = Vec::new();
    for older in file.read_if_intact()?.unwrap_or_default() {
        let first = |range: &Vec<u8>| Some(EditRange::from_bytes(range)?.first());
        let payloads = Vec::from_iter(older.payloads.into_iter().map(Bytes::from));
        // This undo was applied already. Applying it again only discards what waits of its action.
        let is_undo = |one: &Bytes| matches!(LibraryEdit::decode(one), Ok(LibraryEdit::Undo(_)));
        let payloads = if older.is_retraction && payloads.iter().any(is_undo) {
            payloads
        } else {
            gate.hold_all(payloads)
        };
        let seen = older.seen.iter().filter_map(first).collect();
        let copy = |id| Batch::unsigned_copy(id, older.base, seen, payloads);
        copies.extend(first(&older.range).map(copy));
    }
    let has_any = !copies.is_empty();
    if has_any {
        node.adopt(copies).await.map_err(LibraryError::Submit)?;
    }
    file.remove()?;
    Ok(has_any)
}
