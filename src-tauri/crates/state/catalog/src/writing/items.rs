//! The tables that record which files belong together.

use std::collections::BTreeSet;

use kinfolio_edits::photo_id::PhotoId;

use super::{Id, Tables};
use crate::items::{ReadItems, WriteItems, found, parts};
use crate::listing::{Counts, Day};
use crate::row::PhotoRow;
use crate::storage::{ReadableTable, Table, Writer};
use crate::tables::adjust;
use crate::{CatalogError, tables};

pub(super) struct ItemTables<'t> {
    clues: Table<'t, (u64, Id), ()>,
    heads: Table<'t, Id, Id>,
    parts: Table<'t, (Id, Id), ()>,
    days: Table<'t, Day, u64>,
    labels: Table<'t, (u8, &'static str), u64>,
}

impl<'t> ItemTables<'t> {
    pub(super) fn open(transaction: Writer<'t>) -> Result<Self, CatalogError> {
        Ok(Self {
            clues: transaction.open_table(tables::CLUES)?,
            heads: transaction.open_table(tables::HEADS)?,
            parts: transaction.open_table(tables::PARTS)?,
            days: transaction.open_table(tables::PART_DAYS)?,
            labels: transaction.open_table(tables::PART_LABELS)?,
        })
    }

    pub(super) fn count(&mut self, parts: Counts) -> Result<(), CatalogError> {
        for (day, by) in parts.days {
            adjust(&mut self.days, day, by)?;
        }
        for ((list, label), by) in parts.labels {
            adjust(&mut self.labels, (list.number(), label.as_str()), by)?;
        }
        Ok(())
    }
}

impl ReadItems for Tables<'_> {
    fn file(&self, id: &PhotoId) -> Result<Option<PhotoRow>, CatalogError> {
        self.photo(id)
    }

    fn found(&self, key: u64, limit: usize) -> Result<BTreeSet<PhotoId>, CatalogError> {
        found(&self.items.clues, key, limit)
    }

    fn head(&self, id: &PhotoId) -> Result<Option<PhotoId>, CatalogError> {
        Ok(self
            .items
            .heads
            .get(&id.0)?
            .map(|head| PhotoId(*head.value())))
    }

    fn parts(&self, id: &PhotoId) -> Result<Vec<PhotoId>, CatalogError> {
        parts(&self.items.parts, id)
    }
}

impl WriteItems for Tables<'_> {
    fn put_key(&mut self, key: u64, id: &PhotoId, is_there: bool) -> Result<(), CatalogError> {
        if is_there {
            self.items.clues.insert((key, &id.0), ())?
        } else {
            self.items.clues.remove((key, &id.0))?
        };
        Ok(())
    }

    fn put_head(
        &mut self,
        id: &PhotoId,
        before: Option<PhotoId>,
        now: Option<PhotoId>,
    ) -> Result<(), CatalogError> {
        self.unlisted.regrouped.extend(before.iter().chain([id]));
        if let Some(head) = before.filter(|head| head != id) {
            self.items.parts.remove((&head.0, &id.0))?;
        }
        if let Some(head) = now.filter(|head| head != id) {
            self.items.parts.insert((&head.0, &id.0), ())?;
        }
        match now {
            Some(head) => self.items.heads.insert(&id.0, &head.0)?,
            None => self.items.heads.remove(&id.0)?,
        };
        Ok(())
    }
}
