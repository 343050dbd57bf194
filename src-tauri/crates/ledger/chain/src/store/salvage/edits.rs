//! The edits of blocks that a household has dropped. They were acknowledged, so they are stored as
//! pending again.

use std::collections::BTreeMap;
use std::path::Path;

use super::{Seen, read_through};
use crate::apply::ChainState;
use crate::batch::Batch;
use crate::block::Block;
use crate::id::Owner;
use crate::store::Record;
use crate::store::fault::StoreError;
use crate::store::files::Files;
use crate::summary::Summary;

/// Batches by author and first sequence number, so that each one is included once.
pub(super) type Named = BTreeMap<(Owner, u64), Batch>;

/// The batches in the log's blocks that `wanted` selects. This includes blocks that were only
/// accepted: they may have been decided without this device learning it.
pub(super) fn edits_of(
    files: &dyn Files,
    folder: &Path,
    wanted: impl Fn(&Block, &Batch) -> bool,
) -> Result<Named, StoreError> {
    let mut edits = Named::new();
    read_through(files, folder, &mut |seen| {
        let block = match &seen {
            Seen::Block(block) => block,
            Seen::Record(Record::Accepted { block, .. } | Record::Learned(block)) => block,
            _ => return,
        };
        if block.epoch().is_none() {
            let batches = block.batches().iter().filter(|batch| wanted(block, batch));
            edits.extend(batches.map(|batch| ((batch.author, batch.first_seq), batch.clone())));
        }
    })?;
    Ok(edits)
}

/// The edits in the log in `folder` that `chain` does not contain.
///
/// # Errors
/// If an existing file cannot be read at all.
pub fn missing_from(
    chain: &ChainState,
    files: &dyn Files,
    folder: &Path,
) -> Result<Vec<Batch>, StoreError> {
    let missing = edits_of(files, folder, |block, batch| {
        block.height() > 0 && !chain.has_settled(&Summary::of(batch), false)
    });
    Ok(missing?.into_values().collect())
}
