//! Stores which files belong together. [`crate::whole_photos`] decides that, through the two traits that this module
//! implements.
//!
//! Take a Live Photo. Its picture and its video have the same id in their metadata, which is a *clue*. The video is a
//! *part* of the picture, and the picture is the video's *head*. Both directions are stored, so that either file leads
//! to the other with one lookup.

use std::collections::BTreeSet;

use kinfolio_edits::ids::FileHash;

use super::{Id, Tables};
use crate::listing::{Counts, Day};
use crate::row::PhotoRow;
use crate::storage::{ReadableTable, Table, Writer};
use crate::tables::adjust;
use crate::whole_photos::{ReadWholePhotos, WriteWholePhotos, found, parts};
use crate::{CatalogError, tables};

/// The tables within one transaction.
pub(super) struct WholePhotoTables<'t> {
    /// The key of a clue, with each file that has it.
    clues: Table<'t, (u64, Id), ()>,
    /// The head of each part. A part that is never shown on its own, and has found no head, is its own head.
    heads: Table<'t, Id, Id>,
    /// A head, with each of its other parts.
    parts: Table<'t, (Id, Id), ()>,
    /// How many of each day's files are parts. Readers subtract these, so that a Live Photo counts once.
    days: Table<'t, Day, u64>,
    /// The same for each tag, album and person.
    labels: Table<'t, (u8, &'static str), u64>,
}

impl<'t> WholePhotoTables<'t> {
    pub(super) fn open(transaction: Writer<'t>) -> Result<Self, CatalogError> {
        Ok(Self {
            clues: transaction.open_table(tables::CLUES)?,
            heads: transaction.open_table(tables::HEADS)?,
            parts: transaction.open_table(tables::PARTS)?,
            days: transaction.open_table(tables::PART_DAYS)?,
            labels: transaction.open_table(tables::PART_LABELS)?,
        })
    }

    /// Applies the changes in the numbers of parts.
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

impl ReadWholePhotos for Tables<'_> {
    fn file(&self, id: &FileHash) -> Result<Option<PhotoRow>, CatalogError> {
        self.photo(id)
    }

    fn found(&self, key: u64, limit: usize) -> Result<BTreeSet<FileHash>, CatalogError> {
        found(&self.whole_photos.clues, key, limit)
    }

    fn head(&self, id: &FileHash) -> Result<Option<FileHash>, CatalogError> {
        let head = self.whole_photos.heads.get(&id.0)?;
        Ok(head.map(|head| FileHash(*head.value())))
    }

    fn parts(&self, id: &FileHash) -> Result<Vec<FileHash>, CatalogError> {
        parts(&self.whole_photos.parts, id)
    }
}

impl WriteWholePhotos for Tables<'_> {
    fn put_key(&mut self, key: u64, id: &FileHash, is_there: bool) -> Result<(), CatalogError> {
        if is_there {
            self.whole_photos.clues.insert((key, &id.0), ())?;
        } else {
            self.whole_photos.clues.remove((key, &id.0))?;
        }
        Ok(())
    }

    fn put_head(
        &mut self,
        id: &FileHash,
        before: Option<FileHash>,
        now: Option<FileHash>,
    ) -> Result<(), CatalogError> {
        // The file takes the visibility of its new photo, and its former photo may have been hidden only through it.
        self.unlisted.regrouped.extend(before.iter().chain([id]));
        // A file that is its own head is not its own part.
        if let Some(head) = before.filter(|head| head != id) {
            self.whole_photos.parts.remove((&head.0, &id.0))?;
        }
        if let Some(head) = now.filter(|head| head != id) {
            self.whole_photos.parts.insert((&head.0, &id.0), ())?;
        }
        match now {
            Some(head) => self.whole_photos.heads.insert(&id.0, &head.0)?,
            None => self.whole_photos.heads.remove(&id.0)?,
        };
        Ok(())
    }
}
