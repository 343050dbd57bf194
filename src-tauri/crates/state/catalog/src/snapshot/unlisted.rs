//! Reads which photos are hidden, and what the files of [`crate::unlisted`] add to the counts.

use std::collections::BTreeMap;
use std::ops::Range;

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::LabelKind;

use crate::listing::Day;
use crate::storage::ReadableTable;
use crate::unlisted::Apart;
use crate::{CatalogError, Snapshot, tables};

/// Methods fail only if the file cannot be read.
impl Snapshot {
    /// Whether its reads include hidden photos, see [`View::without_hidden`](crate::View::without_hidden).
    pub fn shows_hidden(&self) -> bool {
        self.shows_hidden
    }

    /// Whether a photo is hidden, even if the other reads leave it out.
    pub fn is_hidden(&self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self
            .transaction
            .open_table(tables::HIDDEN)?
            .get(&id.0)?
            .is_some())
    }

    /// Whether the reads leave out this photo.
    pub fn withholds(&self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(!self.shows_hidden && self.is_hidden(id)?)
    }

    /// Whether they leave out any photo.
    pub fn withholds_any(&self) -> Result<bool, CatalogError> {
        Ok(!self.shows_hidden && self.transaction.open_table(tables::HIDDEN)?.len()? > 0)
    }

    /// Whether they leave out these photos, and there are any. A label that only they have must not be named.
    pub fn withholds_all(
        &self,
        ids: impl IntoIterator<Item = FileHash>,
    ) -> Result<bool, CatalogError> {
        let mut has_any = false;
        for id in ids {
            if !self.withholds(&id)? {
                return Ok(false);
            }
            has_any = true;
        }
        Ok(has_any)
    }

    /// All hidden files, even if the other reads leave them out.
    pub fn hidden(&self) -> Result<Vec<FileHash>, CatalogError> {
        let table = self.transaction.open_table(tables::HIDDEN)?;
        let rows = table.range(&[0; 32]..=&[255; 32])?;
        rows.map(|row| Ok(FileHash(*row?.0.value()))).collect()
    }

    /// The ids that the reads do not leave out.
    pub fn shown_among(
        &self,
        ids: impl IntoIterator<Item = FileHash>,
    ) -> Result<Vec<FileHash>, CatalogError> {
        let hidden = self.transaction.open_table(tables::HIDDEN)?;
        let mut shown = Vec::new();
        for id in ids {
            if self.shows_hidden || hidden.get(&id.0)?.is_none() {
                shown.push(id);
            }
        }
        Ok(shown)
    }

    /// The numbers of such files by day. `counts` gets the reason, and whether they are parts of a photo.
    pub(crate) fn unlisted_days(
        &self,
        days: Range<Day>,
        counts: impl Fn(Apart, bool) -> bool,
    ) -> Result<BTreeMap<Day, u64>, CatalogError> {
        let table = self.transaction.open_table(tables::UNLISTED_DAYS)?;
        let mut sums = BTreeMap::new();
        for row in table.range((days.start, 0, false)..(days.end, 0, false))? {
            let (key, count) = row?;
            let (day, apart, is_part) = key.value();
            let apart = Apart::ALL.get(usize::from(apart));
            if counts(*apart.ok_or(CatalogError::Row("unlisted"))?, is_part) {
                *sums.entry(day).or_default() += count.value();
            }
        }
        Ok(sums)
    }

    /// For the labels of a list, the numbers of files that the reads leave out: all of them, or only parts of photos.
    pub(crate) fn withheld_labels(
        &self,
        list: LabelKind,
        only_parts: bool,
    ) -> Result<BTreeMap<String, u64>, CatalogError> {
        let table = self.transaction.open_table(tables::HIDDEN_LABELS)?;
        let mut sums = BTreeMap::new();
        for row in table.range((list.number(), "", false)..(list.number() + 1, "", false))? {
            let (key, count) = row?;
            let (_, label, is_part) = key.value();
            if !self.shows_hidden && (is_part || !only_parts) {
                *sums.entry(label.into_owned()).or_default() += count.value();
            }
        }
        Ok(sums)
    }
}
