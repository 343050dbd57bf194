//! Writes the effects of a replay to the tables, within one transaction. Counts change by the difference between
//! before and after, so the result does not depend on how a chain is split into calls.

mod copies;
mod household;
mod photos;
mod published;
mod unlisted;
mod versions;
mod whole_photos;

use std::collections::BTreeMap;
use std::sync::atomic::AtomicU64;

use kinfolio_chain::{Batch, EditId, Height};
use kinfolio_edits::payload::ActionName;

use crate::copies::Copies;
use crate::household::read_or_default;
use crate::labels::Labels;
use crate::listing::Day;
use crate::photo_rows::WritableRows;
use crate::row::{self, HistoryRow, PhotoRow};
use crate::state::{EditPosition, Step};
use crate::storage::{ReadableTable, Table, Writer};
use crate::tables::{Action, Device, Id, Link};
use crate::{CatalogError, tables};
use crate::{FileHash, MemberVersions, Undone};
use unlisted::Unlisted;
use whole_photos::WholePhotoTables;

/// The tables that record where originals are.
type CopyTables<'t> = Copies<
    Table<'t, (Device, u64), (u64, i64)>,
    Table<'t, (Device, Id), bool>,
    Table<'t, (Device, Id), i64>,
    Table<'t, (Id, &'static str), i64>,
>;

/// All tables, opened for writing.
pub(super) struct Tables<'t> {
    pub(super) photos: WritableRows<'t>,
    by_time: Table<'t, (i64, Id), &'static [u8]>,
    days: Table<'t, Day, u64>,
    pub(super) labels: Labels<'t>,
    history: Table<'t, (u64, Id, u64, u32), &'static [u8]>,
    /// New rows of `history`. They are written with their photos, in the order of their keys.
    new_history: BTreeMap<(FileHash, EditPosition), Vec<u8>>,
    edits: Table<'t, (u64, u32), &'static [u8]>,
    steps: Table<'t, (Device, Action, u64, u32), &'static [u8]>,
    actions: Table<'t, (Device, u64, u32), Action>,
    undone: Table<'t, (Device, u64, u64, u64), &'static [u8]>,
    changed: Table<'t, (u64, Id), ()>,
    outdated: Table<'t, Id, ()>,
    undrawn: Table<'t, (Device, Id), ()>,
    copies: CopyTables<'t>,
    leftovers: Table<'t, (&'static str, Id, u64), u64>,
    purged: Table<'t, (u64, Id), ()>,
    whole_photos: WholePhotoTables<'t>,
    unlisted: Unlisted<'t>,
    losses: Table<'t, (Id, &'static str), u64>,
    settings: Table<'t, &'static str, &'static [u8]>,
    members: Table<'t, Device, ()>,
    devices: Table<'t, Device, &'static str>,
    forks: Table<'t, u32, u64>,
    meta: Table<'t, &'static str, u64>,
    upload_notes: Table<'t, &'static [u8], &'static [u8]>,
    adopted: Table<'t, (Device, u64, u64, u64), ()>,
    pictures: Table<'t, (&'static [u8; 16], Id), ()>,
    versions: Table<'t, Id, Id>,
    published: Table<'t, (Link, Id), &'static [u8]>,
    pub(super) member_versions: MemberVersions,
    /// See [`tables::HEARD_KEY`].
    pub(super) heard: BTreeMap<[u8; 16], Height>,
    /// See [`Catalog::photos_changed`](super::Catalog::photos_changed).
    photos_changed: &'t AtomicU64,
}

impl<'t> Tables<'t> {
    pub(super) fn open(
        transaction: Writer<'t>,
        photos_changed: &'t AtomicU64,
    ) -> Result<Self, CatalogError> {
        let settings = transaction.open_table(tables::SETTINGS)?;
        Ok(Tables {
            member_versions: read_or_default(&settings, tables::MEMBER_VERSIONS_KEY)?,
            heard: read_or_default(&settings, tables::HEARD_KEY)?,
            photos_changed,
            photos: WritableRows::open(transaction)?,
            by_time: transaction.open_table(tables::BY_TIME)?,
            days: transaction.open_table(tables::DAYS)?,
            labels: Labels::open(transaction)?,
            history: transaction.open_table(tables::HISTORY)?,
            new_history: BTreeMap::new(),
            edits: transaction.open_table(tables::EDITS)?,
            steps: transaction.open_table(tables::STEPS)?,
            actions: transaction.open_table(tables::ACTIONS)?,
            undone: transaction.open_table(tables::UNDONE)?,
            changed: transaction.open_table(tables::CHANGED)?,
            outdated: transaction.open_table(tables::OUTDATED)?,
            undrawn: transaction.open_table(tables::UNDRAWN)?,
            copies: Copies {
                verified: transaction.open_table(tables::VERIFIED)?,
                absent: transaction.open_table(tables::ABSENT)?,
                held: transaction.open_table(tables::HELD)?,
                stored: transaction.open_table(tables::STORED)?,
            },
            leftovers: transaction.open_table(tables::LEFTOVERS)?,
            purged: transaction.open_table(tables::PURGED)?,
            whole_photos: WholePhotoTables::open(transaction)?,
            unlisted: Unlisted::open(transaction)?,
            losses: transaction.open_table(tables::LOSSES)?,
            settings,
            members: transaction.open_table(tables::MEMBERS)?,
            devices: transaction.open_table(tables::DEVICES)?,
            forks: transaction.open_table(tables::FORKS)?,
            adopted: transaction.open_table(tables::ADOPTED)?,
            pictures: transaction.open_table(tables::PICTURES)?,
            versions: transaction.open_table(tables::VERSIONS)?,
            published: transaction.open_table(tables::PUBLISHED)?,
            meta: transaction.open_table(tables::META)?,
            upload_notes: transaction.open_table(tables::UPLOAD_NOTES)?,
        })
    }

    /// Writes what was kept in memory, with the next height and the mark of the last block, if one was applied.
    /// `counted` is added to these numbers in [`tables::META`].
    pub(super) fn finish(
        mut self,
        next: Height,
        tip: Option<u64>,
        counted: [(&str, u64); 2],
    ) -> Result<(), CatalogError> {
        for (key, more) in counted {
            let before = self.meta.get(key)?.map_or(0, |guard| guard.value());
            self.meta.insert(key, before + more)?;
        }
        let versions = std::mem::take(&mut self.member_versions);
        self.put_row(tables::MEMBER_VERSIONS_KEY, &versions)?;
        let heard = std::mem::take(&mut self.heard);
        self.put_row(tables::HEARD_KEY, &heard)?;
        self.meta.insert(tables::META_NEXT, next)?;
        if let Some(tip) = tip {
            self.meta.insert(tables::META_TIP, tip)?;
        }
        Ok(())
    }

    /// See [`tables::META_TIP`].
    pub(super) fn tip(&self) -> Result<Option<u64>, CatalogError> {
        Ok(self.meta.get(tables::META_TIP)?.map(|tip| tip.value()))
    }

    /// Records the batch with this first edit, if it is an adopted copy. Returns whether a copy was applied before.
    pub(super) fn note_batch(
        &mut self,
        first: &EditId,
        is_copy: bool,
    ) -> Result<bool, CatalogError> {
        let key = tables::edit_key(first);
        let was_adopted = self.adopted.get(key)?.is_some();
        if is_copy {
            self.adopted.insert(key, ())?;
        }
        Ok(was_adopted)
    }

    /// The height that the author of `batch` had seen, see `kinfolio_chain::ChainState::base_of`.
    pub(super) fn base_of(&self, batch: &Batch) -> Result<Height, CatalogError> {
        let fork = self.forks.get(batch.branch.saturating_add(1))?;
        Ok(fork.map_or(batch.base, |fork| batch.base.min(fork.value())))
    }

    /// Writes or removes a row of the notes about uploads.
    pub(super) fn put_upload_note(
        &mut self,
        (key, value): super::upload_notes::Row,
    ) -> Result<(), CatalogError> {
        match value {
            Some(value) => self.upload_notes.insert(&key[..], &value[..])?,
            None => self.upload_notes.remove(&key[..])?,
        };
        Ok(())
    }

    /// A photo's row.
    pub(super) fn photo(&self, id: &FileHash) -> Result<Option<PhotoRow>, CatalogError> {
        self.photos.get(id)
    }

    /// The payload of the edit at this position.
    pub(super) fn payload(&self, at: EditPosition) -> Result<Option<Vec<u8>>, CatalogError> {
        Ok(self.edits.get(at)?.map(|raw| raw.value().to_vec()))
    }

    /// Stores the payload of an edit.
    pub(super) fn put_payload(&mut self, at: EditPosition, raw: &[u8]) -> Result<(), CatalogError> {
        self.edits.insert(at, raw)?;
        Ok(())
    }

    /// The effect of an edit on a photo.
    pub(super) fn history(
        &self,
        id: &FileHash,
        at: EditPosition,
    ) -> Result<Option<HistoryRow>, CatalogError> {
        if let Some(row) = self.new_history.get(&(*id, at)) {
            return row::decode(row, "history").map(Some);
        }
        let Some(first_height) = self.photos.first_height(id)? else {
            return Ok(None);
        };
        let row = self.history.get((first_height, &id.0, at.0, at.1))?;
        row.map(|row| row::decode(row.value(), "history"))
            .transpose()
    }

    /// The stored history of a file above a height.
    pub(super) fn history_above(
        &self,
        id: &FileHash,
        height: Height,
    ) -> Result<Vec<HistoryRow>, CatalogError> {
        let Some(first) = self.photos.first_height(id)? else {
            return Ok(Vec::new());
        };
        let above = (first, &id.0, height + 1, 0)..=(first, &id.0, u64::MAX, u32::MAX);
        let rows = self.history.range(above)?;
        rows.map(|row| row::decode(row?.1.value(), "history"))
            .collect()
    }

    /// Records the effect of an edit on a photo.
    pub(super) fn put_history(
        &mut self,
        id: &FileHash,
        at: EditPosition,
        row: &HistoryRow,
    ) -> Result<(), CatalogError> {
        let row = row::encode(row, "history")?;
        self.new_history.insert((*id, at), row);
        Ok(())
    }

    /// Records that an edit belongs to an action.
    pub(super) fn put_step(
        &mut self,
        name: ActionName,
        (at, added): Step,
    ) -> Result<(), CatalogError> {
        let ActionName { device, action } = name;
        let all = (&device.0, &action.0, 0, 0)..=(&device.0, &action.0, u64::MAX, u32::MAX);
        let last = self.steps.range(all)?.next_back().transpose()?;
        let last = last.map(|(key, _)| (key.value().2, key.value().3));
        if let Some((height, index)) = last {
            self.actions.remove((&device.0, height, index))?;
        }
        self.actions.insert((&device.0, at.0, at.1), &action.0)?;
        let added = added.as_ref().map_or(&[][..], |id| &id.0);
        self.steps
            .insert((&device.0, &action.0, at.0, at.1), added)?;
        Ok(())
    }

    /// Removes and returns the edits of an action in chain order, so that none can be undone twice.
    pub(super) fn take_steps(&mut self, name: ActionName) -> Result<Vec<Step>, CatalogError> {
        let ActionName { device, action } = name;
        let all = (&device.0, &action.0, 0, 0)..=(&device.0, &action.0, u64::MAX, u32::MAX);
        let mut steps = Vec::new();
        for row in self.steps.range(all)? {
            let (key, added) = row?;
            let (_, _, height, index) = key.value();
            steps.push(((height, index), tables::added(added.value())?));
        }
        for ((height, index), _) in &steps {
            self.steps.remove((&device.0, &action.0, *height, *index))?;
        }
        if let Some(((height, index), _)) = steps.last() {
            self.actions.remove((&device.0, *height, *index))?;
        }
        Ok(steps)
    }

    /// Records the result of an undo.
    pub(super) fn put_undone(&mut self, undo: EditId, undone: Undone) -> Result<(), CatalogError> {
        let row = row::encode(&undone, "undone")?;
        self.undone.insert(tables::edit_key(&undo), &*row)?;
        Ok(())
    }
}
