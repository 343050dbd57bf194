//! Writes blocks or pending batches to the tables, within one transaction. Counts change by the difference between
//! before and after, so the result does not depend on how a chain is split into calls.

mod copies;
mod household;
mod items;
mod photos;

use std::collections::BTreeMap;
use std::sync::atomic::AtomicU64;

use kinfolio_chain::{Batch, Block, DeviceId, EditId, Height, Payload, Summary};
use kinfolio_edits::level::{FeatureLevel, Levels};
use kinfolio_edits::merge::{Author, Seen, Stamp};
use kinfolio_edits::payload::{ActionName, EditContext};

use crate::copies::Copies;
use crate::household::read_levels;
use crate::labels::Labels;
use crate::layers::{ReadableTable, Table, Writer};
use crate::listing::Day;
use crate::photo_rows::WritableRows;
use crate::replay::{EditOrigin, Replay};
use crate::rights::Rights;
use crate::row::{self, HistoryRow, PhotoRow};
use crate::state::{EditPosition, Step};
use crate::unlisted::Unlisted;
use crate::{CatalogError, tables};
use crate::{PhotoId, Undone};
use items::ItemTables;
pub(super) use items::{found, parts};

type Id = &'static [u8; 32];
type Device = &'static [u8; 16];
type Action = &'static [u8; 8];

/// The tables that record where originals are.
type CopyTables<'t> = Copies<
    Table<'t, (Device, u64), (u64, i64)>,
    Table<'t, (Device, Id), bool>,
    Table<'t, (Device, Id), i64>,
    Table<'t, (Id, &'static str), i64>,
>;

pub(super) struct Tables<'t> {
    pub(super) photos: WritableRows<'t>,
    by_time: Table<'t, (i64, Id), &'static [u8]>,
    days: Table<'t, Day, u64>,
    pub(super) labels: Labels<'t>,
    history: Table<'t, (u64, Id, u64, u32), &'static [u8]>,
    /// New rows of `history`. They are written with their photos, in the order of their keys.
    new_history: BTreeMap<(PhotoId, EditPosition), Vec<u8>>,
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
    items: ItemTables<'t>,
    pub(super) unlisted: Unlisted<'t>,
    losses: Table<'t, (Id, &'static str), u64>,
    settings: Table<'t, &'static str, &'static [u8]>,
    members: Table<'t, Device, ()>,
    devices: Table<'t, Device, &'static str>,
    forks: Table<'t, u32, u64>,
    meta: Table<'t, &'static str, u64>,
    upload_notes: Table<'t, &'static [u8], &'static [u8]>,
    adopted: Table<'t, (Device, u64, u64, u64), ()>,
    levels: Levels,
    /// See [`tables::HEARD_KEY`].
    heard: BTreeMap<[u8; 16], Height>,
    supports: FeatureLevel,
    /// See [`Catalog::photos_changed`](super::Catalog::photos_changed).
    photos_changed: &'t AtomicU64,
}

pub(super) struct Writing<'t> {
    replay: Replay<'t>,
    /// The mark of the last block, see `tables::mark`.
    tip: Option<u64>,
}

impl<'t> Writing<'t> {
    pub(super) fn open(
        transaction: Writer<'t>,
        supports: FeatureLevel,
        photos_changed: &'t AtomicU64,
    ) -> Result<Writing<'t>, CatalogError> {
        let settings = transaction.open_table(tables::SETTINGS)?;
        let replay = Replay::on(Tables {
            levels: read_levels(&settings)?,
            heard: super::household::read_or_default(&settings, tables::HEARD_KEY)?,
            supports,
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
            items: ItemTables::open(transaction)?,
            unlisted: Unlisted::open(transaction)?,
            losses: transaction.open_table(tables::LOSSES)?,
            settings,
            members: transaction.open_table(tables::MEMBERS)?,
            devices: transaction.open_table(tables::DEVICES)?,
            forks: transaction.open_table(tables::FORKS)?,
            adopted: transaction.open_table(tables::ADOPTED)?,
            meta: transaction.open_table(tables::META)?,
            upload_notes: transaction.open_table(tables::UPLOAD_NOTES)?,
        });
        Ok(Writing { replay, tip: None })
    }

    pub(super) fn block(&mut self, block: &Block) -> Result<(), CatalogError> {
        let height = block.height();
        self.tip = Some(tables::mark(block.hash()));
        let header = block.header();
        // A membership edit without effect is void.
        let membership = block
            .membership()
            .filter(|_| header.config_hash_next != header.config_hash);
        if let Some(membership) = membership {
            self.replay.state.member_changes(&membership.change)?;
        }
        let mut index = 0;
        for batch in block.batches() {
            self.batch(
                batch,
                (height, index),
                Some(header.timestamp_ms),
                Rights::All,
            )?;
            index += batch.payloads.len() as u32;
        }
        self.replay.state.levels.end_block();
        Ok(())
    }

    /// Applies a batch whose first edit has this position. A pending one has no time.
    pub(super) fn batch(
        &mut self,
        batch: &Batch,
        (height, first_index): EditPosition,
        block_time_ms: Option<i64>,
        rights: Rights,
    ) -> Result<(), CatalogError> {
        let Summary {
            range,
            seen,
            is_copy,
            ..
        } = Summary::of(batch);
        let state = &mut self.replay.state;
        let first = range.first();
        let was_adopted = if is_copy {
            state.adopted.insert(tables::edit_key(&first), ())?
        } else {
            state.adopted.get(tables::edit_key(&first))?.is_some()
        };
        let rights = match (is_copy, was_adopted, rights) {
            (true, true, _) | (false, true, Rights::Carried) => return Ok(()),
            (true, false, _) => Rights::Adopted,
            (false, true, _) => Rights::Remainder,
            (false, false, rights) => rights,
        };
        // An author names pending edits only if all voters support that, even if no block says so yet.
        let needed = if seen.is_empty() {
            FeatureLevel::FIRST
        } else {
            FeatureLevel::SEEN_PENDING
        };
        let level = state.levels.level().max(needed).min(state.supports);
        let seen = Seen::new(state.base_of(batch)?, &seen);
        state.heard.insert(range.author.device.0, seen.height);
        for ((index, seq), payload) in (first_index..)
            .zip(range.start..=range.last().seq.max(range.start))
            .zip(&batch.payloads)
        {
            let stamp = Stamp::new(EditId::new(range.author, seq), height).at(index);
            let place = EditOrigin {
                author: Author {
                    stamp,
                    seen: seen.clone(),
                    level,
                    written_ms: None,
                },
                rights,
                block_time_ms,
                context: EditContext::default(),
            };
            match payload {
                Payload::Founding(founding) => {
                    self.replay.state.levels.found(&founding.members);
                    for member in &founding.members {
                        let state = &mut self.replay.state;
                        state.devices.insert(&member.id.0, member.name.as_str())?;
                        state.members.insert(&member.id.0, ())?;
                    }
                }
                Payload::Epoch(epoch) => self.replay.state.epoch_begins(epoch, height)?,
                // The block records whether the edit takes effect.
                Payload::Membership(_) => {}
                Payload::Task(_) => {}
                Payload::Opaque(payload) => self.replay.edit(place, payload)?,
                Payload::Newer { .. } => {
                    self.replay.unknown += 1;
                    self.replay.newer += 1;
                }
            }
        }
        Ok(())
    }

    /// Whether an edit since the last call could affect photos that it does not name.
    pub(super) fn take_was_wide(&mut self) -> bool {
        std::mem::take(&mut self.replay.was_wide)
    }

    pub(super) fn is_continued_by(&self, block: &Block) -> Result<bool, CatalogError> {
        let meta = &self.replay.state.meta;
        let tip = meta.get(tables::META_TIP)?.map(|tip| tip.value());
        Ok(tip.is_none_or(|tip| tip == tables::mark(block.header().prev)))
    }

    /// Writes the photos and the height; returns the changed photos.
    pub(super) fn finish(self, next: Height) -> Result<Vec<PhotoId>, CatalogError> {
        let counted = [
            (tables::META_UNKNOWN, self.replay.unknown),
            (tables::META_NEWER, self.replay.newer),
        ];
        let (mut to, changed) = self.replay.finish()?;
        for (key, more) in counted {
            let before = to.meta.get(key)?.map_or(0, |guard| guard.value());
            to.meta.insert(key, before + more)?;
        }
        to.write_levels()?;
        to.settings.insert(
            tables::HEARD_KEY,
            row::encode(&to.heard, "settings")?.as_slice(),
        )?;
        to.meta
            .insert(tables::META_SUPPORTS, u64::from(to.supports.0))?;
        to.meta.insert(tables::META_NEXT, next)?;
        if let Some(tip) = self.tip {
            to.meta.insert(tables::META_TIP, tip)?;
        }
        Ok(changed)
    }
}

impl Tables<'_> {
    /// The height that the author of `batch` had seen, see `kinfolio_chain::ChainState::base_of`.
    fn base_of(&self, batch: &Batch) -> Result<Height, CatalogError> {
        let fork = self.forks.get(batch.branch.saturating_add(1))?;
        Ok(fork.map_or(batch.base, |fork| batch.base.min(fork.value())))
    }
}

impl Tables<'_> {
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

    /// Records which feature level a device supports.
    pub(super) fn put_supported(&mut self, device: DeviceId, level: FeatureLevel) {
        self.levels.announce(device, level);
    }

    /// A photo's row.
    pub(super) fn photo(&self, id: &PhotoId) -> Result<Option<PhotoRow>, CatalogError> {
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
        id: &PhotoId,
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

    /// Records the effect of an edit on a photo.
    pub(super) fn put_history(
        &mut self,
        id: &PhotoId,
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
