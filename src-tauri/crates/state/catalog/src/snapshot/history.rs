//! Reads the edits of one photo.

use kinfolio_chain::{EditId, Height};
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::photo::HistoryEntry;

use super::Snapshot;
use super::records::entry;
use crate::row::{self, HistoryKind, HistoryRow};
use crate::state::EditPosition;
use crate::storage::ReadableTable;
use crate::{CatalogError, tables};

const FIRST: EditPosition = (0, 0);
const LAST: EditPosition = (u64::MAX, u32::MAX);

impl Snapshot {
    /// Every edit of a photo in chain order; empty if the photo is unknown.
    pub fn history(&self, id: &FileHash) -> Result<Vec<HistoryEntry>, CatalogError> {
        self.history_after(id, FIRST)
    }

    /// The same from a position on.
    pub(crate) fn history_after(
        &self,
        id: &FileHash,
        first: EditPosition,
    ) -> Result<Vec<HistoryEntry>, CatalogError> {
        let rows = self.history_rows(id, first, LAST)?.into_iter();
        rows.map(|(at, row)| entry(row, || self.payload(at)))
            .collect()
    }

    /// The effect of an edit on a photo.
    pub(crate) fn history_at(
        &self,
        id: &FileHash,
        at: EditPosition,
    ) -> Result<Option<HistoryRow>, CatalogError> {
        Ok(self.history_rows(id, at, at)?.pop().map(|(_, row)| row))
    }

    /// The edits in a photo's history, in chain order.
    pub(crate) fn editors(&self, id: &FileHash) -> Result<Vec<EditId>, CatalogError> {
        let rows = self.history_rows(id, FIRST, LAST)?;
        Ok(rows.iter().map(|(_, row)| row.by.edit()).collect())
    }

    /// The blocks in which the original of one file was purged.
    pub(crate) fn purges(&self, id: &FileHash) -> Result<Vec<Height>, CatalogError> {
        let rows = self.rows_of_file(id, FIRST, LAST)?.into_iter();
        let purges = rows.filter(|(_, row)| row.what == HistoryKind::Purged);
        Ok(purges.filter_map(|(_, row)| row.by.block()).collect())
    }

    /// The rows of all versions, with each edit once.
    fn history_rows(
        &self,
        id: &FileHash,
        first: EditPosition,
        last: EditPosition,
    ) -> Result<Vec<(EditPosition, HistoryRow)>, CatalogError> {
        let mut rows = Vec::new();
        for version in self.versions(id)? {
            rows.extend(self.rows_of_file(&version, first, last)?);
        }
        rows.sort_by_key(|(at, _)| *at);
        rows.dedup_by_key(|(at, _)| *at);
        Ok(rows)
    }

    fn rows_of_file(
        &self,
        id: &FileHash,
        first: EditPosition,
        last: EditPosition,
    ) -> Result<Vec<(EditPosition, HistoryRow)>, CatalogError> {
        let Some(first_height) = self.rows()?.first_height(id)? else {
            return Ok(Vec::new());
        };
        let key = |(height, index)| (first_height, &id.0, height, index);
        let history = self.transaction.open_table(tables::HISTORY)?;
        let mut rows = Vec::new();
        for row in history.range(key(first)..=key(last))? {
            let (key, value) = row?;
            let (_, _, height, index) = key.value();
            rows.push(((height, index), row::decode(value.value(), "history")?));
        }
        Ok(rows)
    }
}
