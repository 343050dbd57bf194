//! Moves into the ledger the changes that version 0.4 has kept in the file `held-changes`. They are the parts of
//! adopted batches that wait for a person, such as the unhiding of a photo, and they keep waiting.

use bytes::Bytes;
use kinfolio_catalog::LibraryEdit;
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::outsiders::Guard;
use kinfolio_core::projection::updating;
use kinfolio_node::{Batch, DeviceId, EditRange, Height};
use serde::{Deserialize, Serialize};

use super::old_files;

const FILE: &str = "held-changes";

/// The waiting part of one batch. The format is postcard, so unused fields must stay.
#[derive(Serialize, Deserialize)]
struct HeldBatch {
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

/// Each copy has the id that the file gives it, so the ledger takes it only once.
pub(super) async fn record(core: &Core) -> Result<bool> {
    let held = old_files::read::<Vec<HeldBatch>>(core.layout(), FILE, StateFile::binary)?;
    let held = held.unwrap_or_default();
    if !held.is_empty() {
        if !core.may_record() {
            return Ok(false);
        }
        let guard = Guard::of(core);
        let copies = held.into_iter().filter_map(|batch| copy(batch, &guard));
        let adopted = core.node().adopt(copies.collect()).await;
        adopted.map_err(|error| core.submit_error(error))?;
        updating::update(core).await?;
    }
    old_files::remove(core.layout(), FILE)?;
    Ok(true)
}

fn copy(batch: HeldBatch, guard: &Guard) -> Option<Batch> {
    let first_edit = |range: &Vec<u8>| Some(EditRange::from_bytes(range)?.first());
    let payloads = Vec::from_iter(batch.payloads.into_iter().map(Bytes::from));
    // An undo was applied already. Applying it again only discards the waiting part of the action that it undoes.
    let is_undo =
        |payload: &Bytes| matches!(LibraryEdit::decode(payload), Ok(LibraryEdit::Undo(_)));
    let payloads = if batch.is_retraction && payloads.iter().any(is_undo) {
        payloads
    } else {
        guard.hold_all(&payloads)
    };
    let seen = batch.seen.iter().filter_map(first_edit).collect();
    let id = first_edit(&batch.range)?;
    Some(Batch::unsigned_copy(id, batch.base, seen, payloads))
}
