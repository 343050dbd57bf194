//! Reads and writes the ledger's records of which originals this device holds, one original at a time. The workers of
//! this crate share these functions. `scrub.rs` writes the records for whole ranges of blocks.

use kinfolio_catalog::{CopyLocations, Cursor, FileHash, LibraryEdit};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::{CommitState, PHOTOS_PER_PAYLOAD, send};
use kinfolio_environment::now_ms;

use crate::Replication;

/// About how many photos are read from the catalogue in one step.
const PHOTOS_PER_STEP: usize = 1024;

/// Records that this device has verified copies of `held`, and wants to drop `dropped`. The ledger ignores a drop if it
/// knows no other copy. Returns the state of the last edit, or `Committed` if both lists are empty.
pub(crate) async fn record(
    replication: &Replication,
    held: &[FileHash],
    dropped: &[FileHash],
) -> Result<CommitState> {
    replication.backup.note_arrived(held.len() as u64);
    let verified_ms = now_ms();
    let edit = |held: &[FileHash], dropped: &[FileHash]| LibraryEdit::Kept {
        held: held.to_vec(),
        dropped: dropped.to_vec(),
        verified_ms,
    };
    let held = held.chunks(PHOTOS_PER_PAYLOAD).map(|part| edit(part, &[]));
    let dropped = dropped
        .chunks(PHOTOS_PER_PAYLOAD)
        .map(|part| edit(&[], part));
    let mut settled = CommitState::Committed;
    for edit in held.chain(dropped) {
        settled = send(replication, vec![edit.encode()]).await?.settled;
    }
    Ok(settled)
}

/// Every photo in the catalogue, and where its original is. A photo can come twice, for a block and for a pending edit.
pub(crate) async fn all(replication: &Replication) -> Result<Vec<(FileHash, CopyLocations)>> {
    let mut all = Vec::new();
    let mut cursor = Cursor::default();
    loop {
        let (changed, next_cursor) = changed_since(replication, cursor).await?;
        all.extend(changed);
        if next_cursor == cursor {
            return Ok(all);
        }
        cursor = next_cursor;
    }
}

/// The next photos that have changed after the cursor `from`, each with the locations of its original, and the cursor
/// for the next call. The cursor stays the same once there are no more changes.
pub(crate) async fn changed_since(
    replication: &Replication,
    from: Cursor,
) -> Result<(Vec<(FileHash, CopyLocations)>, Cursor)> {
    let this_device = replication.device();
    let query = replication.read(move |catalog| {
        let (ids, next_cursor) = catalog.changes(from, PHOTOS_PER_STEP)?;
        Ok((catalog.copy_locations(&ids, this_device)?, next_cursor))
    });
    query.await
}
