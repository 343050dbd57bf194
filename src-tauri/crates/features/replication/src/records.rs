//! Reads and writes the records of which originals this device holds.

use kinfolio_catalog::{CopyLocations, Cursor, FileHash, LibraryEdit};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::{CommitState, PHOTOS_PER_PAYLOAD, send};
use kinfolio_environment::now_ms;

use crate::Replication;

/// Photos checked in one step.
const LOOK_MAX: usize = 1024;

/// Records in the ledger which originals arrived here and which are no longer kept.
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

/// Every photo in the ledger, and where its original is.
pub(crate) async fn all(replication: &Replication) -> Result<Vec<(FileHash, CopyLocations)>> {
    let mut all = Vec::new();
    let mut seen = Cursor::default();
    loop {
        let (some, upto) = changed_since(replication, seen).await?;
        all.extend(some);
        if upto == seen {
            return Ok(all);
        }
        seen = upto;
    }
}

pub(crate) async fn changed_since(
    replication: &Replication,
    from: Cursor,
) -> Result<(Vec<(FileHash, CopyLocations)>, Cursor)> {
    let here = replication.device();
    let look = replication.read(move |catalog| {
        let (ids, upto) = catalog.changes(from, LOOK_MAX)?;
        Ok((catalog.copy_locations(&ids, here)?, upto))
    });
    look.await
}
