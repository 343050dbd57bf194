//! Pages of a month in the timeline, with pending edits. Only the rows on the page are decoded, so a month may have any
//! size.

use kinfolio_metadata::YearMonth;

use super::View;
use crate::catalog::row::{self, TimelineValue};
use crate::catalog::{CatalogError, tables};
use crate::photo::TimelineRow;
use crate::photo_id::PhotoId;

/// Methods fail only if the file cannot be read.
impl View {
    /// Up to `limit` photos of a month, newest first, after skipping `from`. Photos with the same time are in
    /// descending order of their ids.
    pub fn month(
        &self,
        month: YearMonth,
        from: usize,
        limit: usize,
    ) -> Result<Vec<TimelineRow>, CatalogError> {
        self.page(month, from, limit, |_| Ok(true))
    }

    /// As [`View::month`], but each item is one row, with its other files.
    pub fn item_month(
        &self,
        month: YearMonth,
        from: usize,
        limit: usize,
    ) -> Result<Vec<TimelineRow>, CatalogError> {
        let heads = self.snapshot.transaction.open_table(tables::HEADS)?;
        let is_shown = |id: &PhotoId| match self.layer.items.heads.get(id) {
            Some(head) => Ok(head.is_none()),
            None => Ok(heads.get(&id.0)?.is_none()),
        };
        let mut rows = self.page(month, from, limit, is_shown)?;
        for row in &mut rows {
            row.parts = self.parts(&row.id)?;
        }
        Ok(rows)
    }

    /// Merges the snapshot's rows with those of the pending layer.
    fn page(
        &self,
        month: YearMonth,
        mut to_skip: usize,
        limit: usize,
        is_shown: impl Fn(&PhotoId) -> Result<bool, CatalogError>,
    ) -> Result<Vec<TimelineRow>, CatalogError> {
        let (span, lowest) = (month.wall_ms_range(), PhotoId([0; 32]));
        let by_time = self.snapshot.transaction.open_table(tables::BY_TIME)?;
        let stored = by_time.range((span.start, &lowest.0)..(span.end, &lowest.0))?;
        let mut stored = stored.rev().map(|row| {
            row.map(|(key, value)| {
                let (wall_ms, id) = key.value();
                ((wall_ms, PhotoId(*id)), value)
            })
        });
        let pending = self
            .layer
            .listed
            .range((span.start, lowest)..(span.end, lowest));
        let mut pending = pending.rev().copied().peekable();
        let mut next_stored = stored.next().transpose()?;
        let mut rows = Vec::new();
        while rows.len() < limit {
            let is_first = |key: &_| next_stored.as_ref().is_none_or(|(other, _)| key > other);
            let ((wall_ms, id), value) = if let Some(key) = pending.next_if(is_first) {
                (key, None)
            } else if let Some((key, value)) = next_stored {
                next_stored = stored.next().transpose()?;
                (key, Some(value))
            } else {
                break;
            };
            if (value.is_some() && self.layer.hides(&id)) || !is_shown(&id)? {
                continue;
            }
            if to_skip > 0 {
                to_skip -= 1;
            } else if let Some(value) = value {
                rows.push(row::decode::<TimelineValue>(value.value(), "by_time")?.row(wall_ms, id));
            } else if let Some(photo) = self.layer.photos.get(&id) {
                let row = photo.now.timeline().row(wall_ms, id);
                rows.push(TimelineRow {
                    pending: true,
                    ..row
                });
            }
        }
        Ok(rows)
    }
}
