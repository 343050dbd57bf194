//! Lets a reader follow the photos that change, by blocks and by pending edits.

use std::collections::HashSet;

use foldhash::fast::RandomState;
use kinfolio_chain::Height;
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::merge::PENDING;

use super::View;
use crate::storage::ReadableTable;
use crate::{CatalogError, tables};

/// Looking up the row of one photo takes about as long as reading this many rows of the timeline in their order.
const SCANNED_PER_LOOKUP: u64 = 16;

/// How far a reader has come. It stays valid across restarts. The default is before everything.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cursor {
    /// The last block.
    pub height: Option<Height>,
    /// The last pending batch on top of that block: its position, and a hash of everything up to it.
    pub pending: Option<(Height, u64)>,
}

impl View {
    /// The cursor after everything in this view.
    pub fn cursor(&self) -> Cursor {
        Cursor {
            height: self.height(),
            pending: self.last_batch.map(|batch| (batch.last.height, batch.mark)),
        }
    }

    /// Whether the pending edits that a reader has seen are still in place. If not, they were decided, put in another
    /// order or dropped. [`View::changes`] lists their photos again, except in the last case.
    pub fn continues(&self, cursor: Cursor) -> Result<bool, CatalogError> {
        let Some((height, mark)) = cursor.pending else {
            return Ok(true);
        };
        Ok(self
            .batch_at(height)?
            .is_some_and(|batch| batch.mark == mark))
    }

    /// About `limit` photos that have changed after `from`, and the cursor after them. Call it until that is
    /// [`View::cursor`]. A photo can come twice, for a block and for a pending edit. A cursor above this view is from
    /// another history, and starts again.
    pub fn changes(
        &self,
        from: Cursor,
        limit: usize,
    ) -> Result<(Vec<FileHash>, Cursor), CatalogError> {
        if from.height == self.height() {
            return self.pending_changes(from, limit);
        }
        let since = from.height.filter(|_| from.height < self.height());
        let (ids, height) = self.snapshot().changed_since(since, limit)?;
        Ok((
            ids,
            Cursor {
                height,
                pending: None,
            },
        ))
    }

    /// As [`View::changes`], but only the photos that pending edits have changed.
    pub fn pending_changes(
        &self,
        from: Cursor,
        limit: usize,
    ) -> Result<(Vec<FileHash>, Cursor), CatalogError> {
        let (ids, upto) = self.changed_since(Some(self.pending_height(from)?), limit)?;
        let last = self.batch_at(upto.unwrap_or(0))?.or(self.last_batch);
        Ok((
            ids,
            Cursor {
                height: self.height(),
                pending: last.map(|batch| (batch.last.height, batch.mark)),
            },
        ))
    }

    /// Number of photos that [`View::changes`] lists from this cursor on.
    pub fn count_changes(&self, from: Cursor) -> Result<u64, CatalogError> {
        let pending = self.count_changed_since(Some(self.pending_height(from)?))?;
        Ok(self.snapshot().count_changed_since(from.height)? + pending)
    }

    /// Whether a pending edit or a block above `height` has changed a photo.
    pub fn has_changed_since(
        &self,
        id: &FileHash,
        height: Option<Height>,
    ) -> Result<bool, CatalogError> {
        Ok(self.row_as_shown(id)?.map(|row| row.changed) > height)
    }

    /// Those of the photos that are unknown, purged, withheld or not the current version, and those in the trash
    /// unless `shows_trash`. This is much faster than reading their records.
    pub fn not_shown(
        &self,
        ids: Vec<FileHash>,
        shows_trash: bool,
    ) -> Result<Vec<FileHash>, CatalogError> {
        let mut found = Vec::new();
        let mut doubted = HashSet::<_, RandomState>::from_iter(ids);
        if self.withholds_any()? {
            found.extend(self.hidden()?.into_iter().filter(|id| doubted.remove(id)));
        }
        // The timeline has exactly the current versions outside the trash. After a change of most photos, reading it
        // from start to end leaves only the few rows of the others to look up.
        let timeline = self.transaction.open_table(tables::BY_TIME)?;
        if doubted.len() as u64 * SCANNED_PER_LOOKUP > timeline.len()? {
            for row in timeline.iter()? {
                doubted.remove(&FileHash(*row?.0.value().1));
            }
            if !shows_trash {
                found.extend(doubted.drain());
            }
        }
        let rows = self.rows()?;
        for id in rows.in_import_order(doubted)? {
            let is_shown = rows
                .get(&id)?
                .is_some_and(|row| row.is_current() && (shows_trash || !row.annotations.trashed()));
            if !is_shown {
                found.push(id);
            }
        }
        Ok(found)
    }

    fn pending_height(&self, cursor: Cursor) -> Result<Height, CatalogError> {
        Ok(match cursor.pending {
            Some((height, _)) if self.continues(cursor)? => height,
            _ => PENDING - 1,
        })
    }
}
