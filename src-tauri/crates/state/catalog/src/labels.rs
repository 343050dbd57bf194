//! The tables of labels: how many photos have each label, which ones, and how labels were renamed.
//!
//! They are updated with each changed photo, so the cost of renaming a label depends only on the photos that have it.
//! The merge rules for labels are in another module.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

use kinfolio_chain::Height;
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::{LabelKind, LabelRename};
use kinfolio_edits::merge::Stamp;
use kinfolio_edits::payload::LibraryEdit;
use kinfolio_edits::photo::LabelCount;

use crate::row::{self, PhotoRow, RelabelRow};
use crate::state::{EditPosition, Moved};
use crate::storage::{ReadableTable, Table, Writer};
use crate::tables::Id;
use crate::{CatalogError, Snapshot, tables};

type Label = &'static str;

/// The tables of labels within one transaction.
pub(super) struct Labels<'t> {
    counts: Table<'t, (u8, Label), u64>,
    made: Table<'t, (u8, Label), ()>,
    labelled: Table<'t, (u8, Label, u64, Id), ()>,
    relabels: Table<'t, (u64, u32), &'static [u8]>,
    relabelled: Table<'t, (u64, u32, Id), ()>,
}

impl<'t> Labels<'t> {
    pub(super) fn open(transaction: Writer<'t>) -> Result<Labels<'t>, CatalogError> {
        Ok(Labels {
            counts: transaction.open_table(tables::LABELS)?,
            made: transaction.open_table(tables::MADE)?,
            labelled: transaction.open_table(tables::LABELLED)?,
            relabels: transaction.open_table(tables::RELABELS)?,
            relabelled: transaction.open_table(tables::RELABELLED)?,
        })
    }

    /// Changes the count of a label, and removes it at zero.
    pub(super) fn count(
        &mut self,
        list: LabelKind,
        label: &str,
        by: i64,
    ) -> Result<(), CatalogError> {
        super::tables::adjust(&mut self.counts, (list.number(), label), by)
    }

    /// Records which labels a photo has.
    pub(super) fn put_photo(
        &mut self,
        id: &FileHash,
        before: Option<&PhotoRow>,
        now: &PhotoRow,
    ) -> Result<(), CatalogError> {
        let first_height = now.first_height;
        let before: BTreeSet<_> = before.into_iter().flat_map(PhotoRow::labels).collect();
        let now: BTreeSet<_> = now.labels().collect();
        for (list, label) in before.difference(&now) {
            self.labelled
                .remove((list.number(), *label, first_height, &id.0))?;
        }
        for (list, label) in now.difference(&before) {
            self.labelled
                .insert((list.number(), *label, first_height, &id.0), ())?;
        }
        Ok(())
    }

    pub(super) fn labelled(&self, moved: &LabelRename) -> Result<BTreeSet<FileHash>, CatalogError> {
        labelled(&self.labelled, moved)
    }

    pub(super) fn made(&self, moved: &LabelRename) -> Result<Vec<String>, CatalogError> {
        made(&self.made, moved)
    }

    pub(super) fn make(
        &mut self,
        list: LabelKind,
        label: &str,
        made: bool,
    ) -> Result<bool, CatalogError> {
        let key = (list.number(), label);
        let was_made = self.made.get(key)?.is_some();
        if made {
            self.made.insert(key, ())?;
        } else {
            self.made.remove(key)?;
        }
        Ok(was_made)
    }

    pub(super) fn put_relabel(
        &mut self,
        at: EditPosition,
        row: &RelabelRow,
        photos: &[FileHash],
    ) -> Result<(), CatalogError> {
        let row = row::encode(row, "relabels")?;
        self.relabels.insert(at, row.as_slice())?;
        for id in photos {
            self.relabelled.insert((at.0, at.1, &id.0), ())?;
        }
        Ok(())
    }

    pub(super) fn take_relabel(
        &mut self,
        at: EditPosition,
    ) -> Result<Option<(RelabelRow, Vec<FileHash>)>, CatalogError> {
        let Some(row) = relabel(&self.relabels, at)? else {
            return Ok(None);
        };
        let photos = relabelled(&self.relabelled, at)?;
        self.relabels.remove(at)?;
        for id in &photos {
            self.relabelled.remove((at.0, at.1, &id.0))?;
        }
        Ok(Some((row, photos)))
    }

    pub(super) fn moves_above(&self, height: Height) -> Result<Vec<Moved>, CatalogError> {
        moves_above(&self.relabels, height)
    }
}

/// Methods fail only if the file cannot be read.
impl Snapshot {
    /// All labels of a list by name, including those without photos.
    pub fn labels(&self, list: LabelKind) -> Result<Vec<LabelCount>, CatalogError> {
        let counts = self.transaction.open_table(tables::LABELS)?;
        let made = self.transaction.open_table(tables::MADE)?;
        let number = list.number();
        let all = || (number, "")..(number + 1, "");
        let mut labels = Vec::new();
        let withheld = self.withheld_labels(list, false)?;
        for row in counts.range(all())? {
            let (key, count) = row?;
            let name = key.value().1.into_owned();
            let count = count
                .value()
                .saturating_sub(*withheld.get(&name).unwrap_or(&0));
            labels.extend((count > 0).then_some(LabelCount { name, count }));
        }
        for row in made.range(all())? {
            let (key, _) = row?;
            let name = key.value().1;
            if let Err(at) = labels.binary_search_by(|one| one.name.as_str().cmp(&name)) {
                let name = name.into_owned();
                let count = 0;
                labels.insert(at, LabelCount { name, count });
            }
        }
        Ok(labels)
    }

    /// The photos with a label that `moved` affects, including the trash.
    pub fn labelled(&self, moved: &LabelRename) -> Result<BTreeSet<FileHash>, CatalogError> {
        let all = labelled(&self.transaction.open_table(tables::LABELLED)?, moved)?;
        Ok(self.shown_among(all)?.into_iter().collect())
    }

    /// Whether only photos that the reads leave out have a label that `moved` affects.
    pub fn withholds_labelled(&self, moved: &LabelRename) -> Result<bool, CatalogError> {
        let table = self.transaction.open_table(tables::LABELLED)?;
        self.withholds_all(labelled(&table, moved)?)
    }

    /// The photos whose labels the edit at this position changed.
    pub(super) fn relabelled(&self, at: EditPosition) -> Result<Vec<FileHash>, CatalogError> {
        relabelled(&self.transaction.open_table(tables::RELABELLED)?, at)
    }

    /// The labels that two devices have renamed without knowing of each other, each with the name that was replaced.
    /// For example, "Summer" becomes "Crete" on one PC and "Greece" on another, and the later edit counts: the result
    /// is `Greece` with `Crete`. Another rename settles that.
    pub fn replaced_names(
        &self,
        list: LabelKind,
    ) -> Result<BTreeMap<String, String>, CatalogError> {
        let mut replaced = BTreeMap::new();
        let moves = moves_above(&self.transaction.open_table(tables::RELABELS)?, 0)?;
        for (at, _, moved) in moves {
            if moved.list != list || moved.to.as_ref() == Some(&moved.from) {
                continue;
            }
            replaced.remove(&moved.from);
            // The table has the rename as it was applied, and the payload as its author wrote it.
            let written = self.payload(at)?;
            if let Some(to) = moved.to
                && let Some(Ok(LibraryEdit::LabelMoved(written))) =
                    written.map(|payload| LibraryEdit::decode(&payload))
                && written.from != moved.from
            {
                replaced.insert(to, moved.from);
            }
        }
        Ok(replaced)
    }

    /// The files that have exactly this label, including hidden ones and the trash.
    pub fn with_label(
        &self,
        list: LabelKind,
        label: &str,
    ) -> Result<BTreeSet<FileHash>, CatalogError> {
        with_label(&self.transaction.open_table(tables::LABELLED)?, list, label)
    }

    /// The renames and removals of labels that were not undone, in order.
    pub(super) fn renames(&self) -> Result<Vec<(Stamp, LabelRename)>, CatalogError> {
        let moves = moves_above(&self.transaction.open_table(tables::RELABELS)?, 0)?;
        Ok(moves
            .into_iter()
            .map(|(_, by, rename)| (by, rename))
            .collect())
    }
}

fn with_label(
    table: &impl ReadableTable<(u8, Label, u64, Id), ()>,
    list: LabelKind,
    label: &str,
) -> Result<BTreeSet<FileHash>, CatalogError> {
    let number = list.number();
    let rows = table.range((number, label, 0, &[0; 32])..=(number, label, u64::MAX, &[255; 32]))?;
    rows.map(|row| Ok(FileHash(*row?.0.value().3))).collect()
}

fn labelled(
    table: &impl ReadableTable<(u8, Label, u64, Id), ()>,
    moved: &LabelRename,
) -> Result<BTreeSet<FileHash>, CatalogError> {
    let number = moved.list.number();
    let from = moved.from.as_str();
    let mut photos = with_label(table, moved.list, from)?;
    if moved.list == LabelKind::Tags {
        // All nested tags start with the tag and a slash. The next character after the slash is `0`.
        let below = format!("{from}/");
        let end = format!("{from}0");
        let all = (number, below.as_str(), 0, &[0; 32])..(number, end.as_str(), 0, &[0; 32]);
        for row in table.range(all)? {
            photos.insert(FileHash(*row?.0.value().3));
        }
    }
    Ok(photos)
}

fn made(
    table: &impl ReadableTable<(u8, Label), ()>,
    moved: &LabelRename,
) -> Result<Vec<String>, CatalogError> {
    let number = moved.list.number();
    let mut labels = Vec::new();
    for row in table.range((number, moved.from.as_str())..(number + 1, ""))? {
        let label = row?.0.value().1.into_owned();
        if !label.starts_with(&moved.from) {
            break;
        }
        if moved.affects(&label) {
            labels.push(label);
        }
    }
    Ok(labels)
}

fn relabel(
    table: &impl ReadableTable<(u64, u32), &'static [u8]>,
    at: EditPosition,
) -> Result<Option<RelabelRow>, CatalogError> {
    let row = table.get(at)?;
    row.map(|row| row::decode(row.value(), "relabels"))
        .transpose()
}

fn relabelled(
    table: &impl ReadableTable<(u64, u32, Id), ()>,
    at: EditPosition,
) -> Result<Vec<FileHash>, CatalogError> {
    let all = (at.0, at.1, &[0; 32])..=(at.0, at.1, &[255; 32]);
    let rows = table.range(all)?;
    rows.map(|row| Ok(FileHash(*row?.0.value().2))).collect()
}

fn moves_above(
    table: &impl ReadableTable<(u64, u32), &'static [u8]>,
    height: Height,
) -> Result<Vec<Moved>, CatalogError> {
    let mut moves = Vec::new();
    let above = (Bound::Excluded((height, u32::MAX)), Bound::Unbounded);
    for row in table.range(above)? {
        let (at, row) = row?;
        let row: RelabelRow = row::decode(row.value(), "relabels")?;
        moves.extend(row.moved.map(|moved| (at.value(), row.by, moved)));
    }
    Ok(moves)
}
