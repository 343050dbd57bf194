//! The list of the batches in the pending layer.

use kinfolio_chain::{EditId, Height};
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::merge::{PENDING, Stamp};
use kinfolio_edits::payload::LibraryEdit;
use redb::{ReadTransaction, TableError, WriteTransaction};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::storage::{self, ReadableTable, TableDefinition, table};
use crate::{CatalogError, row};

/// The height of a pending batch → [`BatchRow`]. The table exists exactly if the layer does.
pub(super) const BATCHES: TableDefinition<Height, &[u8]> = table!("pending_batches");

/// (Device, counter and nonce of an incarnation) → the height of its last pending batch.
pub(super) const AUTHORS: TableDefinition<(&[u8; 16], u64, u64), Height> =
    table!("pending_authors");

/// A batch in the pending layer.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) struct BatchRow {
    /// Its last edit.
    pub(super) last: Stamp,
    /// A hash of the decided height and of the batches up to this one.
    pub(super) mark: u64,
    /// The last batch up to this one that can affect photos which it does not name.
    pub(super) wide: Option<Stamp>,
}

/// Drops the layer.
pub(super) fn clear(transaction: &WriteTransaction) -> Result<(), CatalogError> {
    if BATCHES.untyped().delete(transaction)? {
        AUTHORS.untyped().delete(transaction)?;
        storage::drop_pending(transaction)?;
    }
    Ok(())
}

/// The last batch of the layer, if there is one.
pub(super) fn last_batch(transaction: &ReadTransaction) -> Result<Option<BatchRow>, CatalogError> {
    match BATCHES.read(transaction) {
        Err(TableError::TableDoesNotExist(_)) => Ok(None),
        batches => last_in(&batches?),
    }
}

fn last_in(
    batches: &impl ReadableTable<Height, &'static [u8]>,
) -> Result<Option<BatchRow>, CatalogError> {
    batches
        .iter()?
        .next_back()
        .transpose()?
        .map(|(_, row)| row::decode(row.value(), "pending"))
        .transpose()
}

/// Lists a batch on top of a chain with `blocks` blocks. `apply` gets its height, and returns whether it is wide.
pub(super) fn push(
    transaction: &WriteTransaction,
    blocks: Height,
    last: EditId,
    apply: impl FnOnce(Height) -> Result<bool, CatalogError>,
) -> Result<(), CatalogError> {
    let mut batches = BATCHES.write(transaction)?;
    let before = last_in(&batches)?;
    let height = before.map_or(PENDING, |before| before.last.height + 1);
    let key = (
        &last.device.0,
        last.incarnation.counter,
        last.incarnation.nonce,
    );
    AUTHORS.write(transaction)?.insert(key, height)?;
    let last = Stamp::new(last, height);
    let hashed = row::encode(
        &(before.map_or(blocks, |before| before.mark), last),
        "pending",
    )?;
    let [a, b, c, d, e, f, g, h, ..]: [u8; 32] = Sha256::digest(hashed).into();
    let wide = apply(height)?
        .then_some(last)
        .or(before.and_then(|before| before.wide));
    let row = BatchRow {
        last,
        mark: u64::from_le_bytes([a, b, c, d, e, f, g, h]),
        wide,
    };
    batches.insert(height, &*row::encode(&row, "pending")?)?;
    Ok(())
}

/// The photos on which the order of an edit and another device's edits matters. `None` if the edit is wide.
pub(super) fn reach(edit: &LibraryEdit) -> Option<&[FileHash]> {
    match edit {
        LibraryEdit::PhotoAdded(photo) if photo.change.is_none() => {
            Some(std::slice::from_ref(&photo.id))
        }
        LibraryEdit::Drawn(id, _) | LibraryEdit::ContentsRead(id, _) => {
            Some(std::slice::from_ref(id))
        }
        LibraryEdit::Change { change, .. } if change.version.is_some() => None,
        // It depends on the work on the other files of its photos.
        LibraryEdit::Change { change, .. }
            if change.trash == Some(true) || change.separate == Some(true) =>
        {
            None
        }
        LibraryEdit::Change { photos, .. }
        | LibraryEdit::Found { photos, .. }
        | LibraryEdit::FoundIn { photos, .. }
        | LibraryEdit::Delivered { photos } => Some(photos),
        LibraryEdit::Stored { .. }
        | LibraryEdit::Kept { .. }
        | LibraryEdit::Verified { .. }
        | LibraryEdit::BackupFound(_)
        | LibraryEdit::Supports(_)
        | LibraryEdit::Waiting(_)
        | LibraryEdit::Reported(_)
        | LibraryEdit::CloudLink(..)
        | LibraryEdit::AccessPaused(_)
        | LibraryEdit::AccessResumed(_)
        | LibraryEdit::Uploads(_) => Some(&[]),
        _ => None,
    }
}
