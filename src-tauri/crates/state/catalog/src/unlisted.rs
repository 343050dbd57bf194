//! The files that a timeline may leave out, and their share in the counts.
//!
//! If one file of an item is hidden or archived, all are. So the video of a hidden Live Photo is hidden however late it
//! arrives. The other tables include these files, and readers leave them out.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use kinfolio_edits::label::LabelKind;
use kinfolio_edits::merge::Visibility;
use kinfolio_edits::photo_id::PhotoId;
use serde::{Deserialize, Serialize};

use crate::items::ReadItems;
use crate::layers::{ReadableTable, Table, Writer};
use crate::listing::{Day, Listing};
use crate::replay::Working;
use crate::row::{self, PhotoRow};
use crate::writing::Tables;
use crate::{CatalogError, Snapshot, tables};

type Id = &'static [u8; 32];

/// All days that a photo can have.
pub(super) const ALL_DAYS: Range<Day> = (i32::MIN, 0)..(i32::MAX, 0);

/// Why a timeline may leave a file out. If several reasons apply, the first one counts.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Apart {
    Hidden,
    Archived,
    /// It is no photo or video.
    OtherFile,
    Undated,
}

impl Apart {
    /// By their numbers in keys.
    const ALL: [Self; 4] = [Self::Hidden, Self::Archived, Self::OtherFile, Self::Undated];

    fn of(visibility: Visibility, row: &PhotoRow) -> Option<Self> {
        Self::ALL.into_iter().find(|reason| match reason {
            Self::Hidden => visibility.hidden,
            Self::Archived => visibility.archived,
            Self::OtherFile => row.kind() == crate::Kind::File,
            Self::Undated => !row.has_date(),
        })
    }

    pub(super) fn read(
        table: &impl ReadableTable<Id, &'static [u8]>,
        id: &PhotoId,
    ) -> Result<Option<Self>, CatalogError> {
        Ok(Entry::read(table, id)?.map(|entry| entry.apart))
    }
}

/// Such a file, with what it adds to the counts.
#[derive(PartialEq, Serialize, Deserialize)]
struct Entry {
    apart: Apart,
    visibility: Visibility,
    is_part: bool,
    /// `None` in the trash.
    day: Option<Day>,
    /// Empty unless it is hidden and outside the trash.
    labels: Vec<(LabelKind, String)>,
}

impl Entry {
    fn new(visibility: Visibility, is_part: bool, row: &PhotoRow) -> Option<Self> {
        let apart = Apart::of(visibility, row)?;
        let day = Listing::of(row).map(|listing| listing.day());
        let labels = row.labels().filter(|_| visibility.hidden && day.is_some());
        Some(Self {
            apart,
            visibility,
            is_part,
            day,
            labels: labels.map(|(list, name)| (list, name.to_owned())).collect(),
        })
    }

    fn read(
        table: &impl ReadableTable<Id, &'static [u8]>,
        id: &PhotoId,
    ) -> Result<Option<Self>, CatalogError> {
        let entry = table.get(&id.0)?;
        entry
            .map(|entry| row::decode(entry.value(), "unlisted"))
            .transpose()
    }
}

/// What is set for all files of the item that contains this one.
pub(super) fn visibility(
    table: &impl ReadableTable<Id, &'static [u8]>,
    id: &PhotoId,
) -> Result<Visibility, CatalogError> {
    Ok(Entry::read(table, id)?
        .map(|entry| entry.visibility)
        .unwrap_or_default())
}

/// The tables within one transaction.
pub(super) struct Unlisted<'t> {
    entries: Table<'t, Id, &'static [u8]>,
    hidden: Table<'t, Id, ()>,
    days: Table<'t, (Day, u8, bool), u64>,
    labels: Table<'t, (u8, &'static str, bool), u64>,
    /// Files whose items have gained or lost one since the last update.
    pub(super) regrouped: BTreeSet<PhotoId>,
}

impl<'t> Unlisted<'t> {
    pub(super) fn open(transaction: Writer<'t>) -> Result<Self, CatalogError> {
        Ok(Self {
            entries: transaction.open_table(tables::UNLISTED)?,
            hidden: transaction.open_table(tables::HIDDEN)?,
            days: transaction.open_table(tables::UNLISTED_DAYS)?,
            labels: transaction.open_table(tables::HIDDEN_LABELS)?,
            regrouped: BTreeSet::new(),
        })
    }

    fn put(&mut self, id: &PhotoId, now: Option<Entry>) -> Result<(), CatalogError> {
        let before = Entry::read(&self.entries, id)?;
        if before == now {
            return Ok(());
        }
        if let Some(before) = before {
            self.count(&before, -1)?;
            self.entries.remove(&id.0)?;
            self.hidden.remove(&id.0)?;
        }
        if let Some(now) = now {
            self.count(&now, 1)?;
            self.entries
                .insert(&id.0, &*row::encode(&now, "unlisted")?)?;
            if now.visibility.hidden {
                self.hidden.insert(&id.0, ())?;
            }
        }
        Ok(())
    }

    fn count(&mut self, entry: &Entry, by: i64) -> Result<(), CatalogError> {
        if let Some(day) = entry.day {
            tables::adjust(&mut self.days, (day, entry.apart as u8, entry.is_part), by)?;
        }
        for (list, label) in &entry.labels {
            tables::adjust(
                &mut self.labels,
                (list.number(), label.as_str(), entry.is_part),
                by,
            )?;
        }
        Ok(())
    }
}

impl Tables<'_> {
    /// Updates the tables after these photos and their items were stored.
    pub(super) fn follow_visibility(
        &mut self,
        changed: &BTreeMap<PhotoId, Box<Working>>,
    ) -> Result<(), CatalogError> {
        let mut open = std::mem::take(&mut self.unlisted.regrouped);
        for (id, photo) in changed {
            if Apart::of(photo.now.annotations.visibility(), &photo.now).is_some()
                || self.unlisted.entries.get(&id.0)?.is_some()
            {
                open.insert(*id);
            }
        }
        while let Some(id) = open.pop_first() {
            let mut files = Vec::new();
            let mut visibility = Visibility::default();
            for file in self.item(&id)? {
                let row = self.file(&file)?.ok_or(CatalogError::Row("parts"))?;
                visibility.hidden |= row.annotations.visibility().hidden;
                visibility.archived |= row.annotations.visibility().archived;
                files.push((file, row));
            }
            for (file, row) in files {
                open.remove(&file);
                let entry = Entry::new(visibility, self.head(&file)?.is_some(), &row);
                self.unlisted.put(&file, entry)?;
            }
        }
        Ok(())
    }
}

/// Methods fail only if the file cannot be read.
impl Snapshot {
    /// Whether its reads include hidden photos, see [`View::without_hidden`](super::View::without_hidden).
    pub fn shows_hidden(&self) -> bool {
        self.shows_hidden
    }

    /// Whether a photo is hidden, even if the other reads leave it out.
    pub fn is_hidden(&self, id: &PhotoId) -> Result<bool, CatalogError> {
        Ok(self
            .transaction
            .open_table(tables::HIDDEN)?
            .get(&id.0)?
            .is_some())
    }

    /// Whether the reads leave out this photo.
    pub fn withholds(&self, id: &PhotoId) -> Result<bool, CatalogError> {
        Ok(!self.shows_hidden && self.is_hidden(id)?)
    }

    /// Whether they leave out any photo.
    pub fn withholds_any(&self) -> Result<bool, CatalogError> {
        Ok(!self.shows_hidden && self.transaction.open_table(tables::HIDDEN)?.len()? > 0)
    }

    /// Whether they leave out these photos, and there are any. A label that only they have must not be named.
    pub fn withholds_all(
        &self,
        ids: impl IntoIterator<Item = PhotoId>,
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
    pub fn hidden(&self) -> Result<Vec<PhotoId>, CatalogError> {
        let table = self.transaction.open_table(tables::HIDDEN)?;
        let rows = table.range::<Id>(&[0; 32]..=&[255; 32])?;
        rows.map(|row| Ok(PhotoId(*row?.0.value()))).collect()
    }

    /// The ids that the reads do not leave out.
    pub fn shown_among(
        &self,
        ids: impl IntoIterator<Item = PhotoId>,
    ) -> Result<Vec<PhotoId>, CatalogError> {
        let hidden = self.transaction.open_table(tables::HIDDEN)?;
        let mut shown = Vec::new();
        for id in ids {
            if self.shows_hidden || hidden.get(&id.0)?.is_none() {
                shown.push(id);
            }
        }
        Ok(shown)
    }

    /// The numbers of such files by day. `counts` gets the reason, and whether they are parts of an item.
    pub(super) fn unlisted_days(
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

    /// For the labels of a list, the numbers of files that the reads leave out: all of them, or only parts of items.
    pub(super) fn withheld_labels(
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
                *sums.entry(label.to_owned()).or_default() += count.value();
            }
        }
        Ok(sums)
    }
}
