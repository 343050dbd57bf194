//! Which batches are in the pending layer, and whether another one can simply be put on top.

use std::collections::BTreeMap;

use kinfolio_chain::{Batch, DeviceId, EditId, Height, Owner, Summary};
use kinfolio_edits::merge::{PENDING, Stamp};
use kinfolio_edits::payload::{LibraryEdit, library_edits};
use kinfolio_edits::photo_id::PhotoId;
use redb::{ReadTransaction, ReadableTable, TableDefinition, TableError, WriteTransaction};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::{CatalogError, View, layers, row};

/// The height of a pending batch → [`BatchRow`]. The table exists exactly if the layer does.
const BATCHES: TableDefinition<'_, Height, &[u8]> = TableDefinition::new("pending/batches");

/// (Device, counter and nonce of an incarnation) → the height of its last pending batch.
const AUTHORS: TableDefinition<'_, (&[u8; 16], u64, u64), Height> =
    TableDefinition::new("pending/authors");

/// A batch in the pending layer.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) struct BatchRow {
    /// Its last edit.
    pub(super) last: Stamp,
    /// A hash of the decided height and of the batches up to this one.
    pub(super) mark: u64,
    /// The last batch up to this one that can affect photos which it does not name.
    wide: Option<Stamp>,
}

/// Drops the layer.
pub(super) fn clear(transaction: &WriteTransaction) -> Result<(), CatalogError> {
    if transaction.delete_table(BATCHES)? {
        transaction.delete_table(AUTHORS)?;
        layers::drop_pending(transaction)?;
    }
    Ok(())
}

/// The last batch of the layer, if there is one.
pub(super) fn last(transaction: &ReadTransaction) -> Result<Option<BatchRow>, CatalogError> {
    match transaction.open_table(BATCHES) {
        Err(TableError::TableDoesNotExist(_)) => Ok(None),
        batches => last_in(&batches?),
    }
}

fn last_in(
    batches: &impl ReadableTable<Height, &'static [u8]>,
) -> Result<Option<BatchRow>, CatalogError> {
    batches
        .last()?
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
    let mut batches = transaction.open_table(BATCHES)?;
    let before = last_in(&batches)?;
    let height = before.map_or(PENDING, |before| before.last.height + 1);
    let key = (
        &last.device.0,
        last.incarnation.counter,
        last.incarnation.nonce,
    );
    transaction.open_table(AUTHORS)?.insert(key, height)?;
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
pub(super) fn reach(edit: &LibraryEdit) -> Option<&[PhotoId]> {
    match edit {
        LibraryEdit::PhotoAdded(photo) => Some(std::slice::from_ref(&photo.id)),
        LibraryEdit::Drawn(id, _) => Some(std::slice::from_ref(id)),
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
        | LibraryEdit::Uploads(_) => Some(&[]),
        _ => None,
    }
}

/// Methods fail only if the file cannot be read.
impl View {
    /// Number of pending batches in this view.
    pub fn pending_batches(&self) -> u64 {
        self.last_batch
            .map_or(0, |batch| batch.last.height - PENDING + 1)
    }

    /// For each incarnation with pending edits in this view, the number after the last one.
    pub fn pending_positions(&self) -> Result<BTreeMap<Owner, u64>, CatalogError> {
        let mut positions = BTreeMap::new();
        if self.last_batch.is_some() {
            for row in self.transaction.transaction.open_table(AUTHORS)?.iter()? {
                let last = self
                    .batch_at(row?.1.value())?
                    .ok_or(CatalogError::Row("pending"))?
                    .last
                    .edit();
                positions.insert(last.author(), last.seq + 1);
            }
        }
        Ok(positions)
    }

    /// The last pending edit of each device in this view.
    pub fn last_pending_edits(&self) -> Result<Vec<EditId>, CatalogError> {
        let last = self
            .pending_positions()?
            .into_iter()
            .map(|(author, end)| (author.device, EditId::new(author, end - 1)));
        Ok(last
            .collect::<BTreeMap<DeviceId, _>>()
            .into_values()
            .collect())
    }

    /// Whether these batches have the same effect on top of this view as at their places in the order of all pending
    /// ones. They do unless their authors have missed pending edits of the same photos.
    pub fn can_append(&self, batches: &[Batch]) -> Result<bool, CatalogError> {
        let last_edits = self.last_pending_edits()?;
        let wide = self.last_batch.and_then(|batch| batch.wide);
        for batch in batches {
            let summary = Summary::of(batch);
            if last_edits.iter().all(|edit| summary.has_seen(edit)) {
                continue;
            }
            for edit in library_edits(batch) {
                let Some(photos) = reach(&edit) else {
                    return Ok(false);
                };
                for id in photos {
                    let changed = self.batch_at(self.row(id)?.map_or(0, |row| row.changed))?;
                    let mut earlier = changed.map(|batch| batch.last).into_iter().chain(wide);
                    if earlier.any(|stamp| !summary.has_seen(&stamp.edit())) {
                        return Ok(false);
                    }
                }
            }
        }
        Ok(true)
    }

    pub(super) fn batch_at(&self, height: Height) -> Result<Option<BatchRow>, CatalogError> {
        if self.last_batch.is_none() || height < PENDING {
            return Ok(None);
        }
        let row = self
            .transaction
            .transaction
            .open_table(BATCHES)?
            .get(height)?;
        row.map(|row| row::decode(row.value(), "pending"))
            .transpose()
    }
}
