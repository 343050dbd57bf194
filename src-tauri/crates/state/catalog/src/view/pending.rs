//! Which pending batches a view has, and whether another one can simply be put on top.

use std::collections::BTreeMap;

use kinfolio_chain::{Batch, DeviceId, EditId, Height, Owner, Summary};
use kinfolio_edits::merge::PENDING;
use kinfolio_edits::payload::library_edits;

use super::View;
use crate::pending::{AUTHORS, BATCHES, BatchRow, reach};
use crate::storage::ReadableTable;
use crate::{CatalogError, row};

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
            for row in AUTHORS.read(&self.transaction.transaction)?.iter()? {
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
                    let changed =
                        self.batch_at(self.row_as_shown(id)?.map_or(0, |row| row.changed))?;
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
        let batches = BATCHES.read(&self.transaction.transaction)?;
        let row = batches.get(height)?;
        row.map(|row| row::decode(row.value(), "pending"))
            .transpose()
    }
}
