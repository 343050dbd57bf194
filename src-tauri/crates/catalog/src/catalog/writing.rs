//! Writes blocks to the tables, within one transaction. Counts change by the difference between before and after, so
//! the result does not depend on how a chain is split into calls.

mod household;
mod items;
mod photos;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicU64;

use kinfolio_chain::{Batch, Block, DeviceId, EditId, Height, Payload};
use redb::{ReadableTable, Table, WriteTransaction};

use super::copies::{Copies, read_members, stored_in};
use super::household::{read_levels, read_settings};
use super::labels::Labels;
use super::listing::Day;
use super::replay::{EditOrigin, Replay, Working};
use super::row::{self, HistoryRow, PhotoRow, RelabelRow};
use super::state::{EditPosition, Moved, ReplayState, Step, Verified};
use super::{CatalogError, tables};
use crate::label::{LabelKind, LabelRename};
use crate::level::{FeatureLevel, Levels};
use crate::merge::{Author, Stamp};
use crate::payload::{ActionName, EditContext};
use crate::{PhotoId, SettingsChange, Undone};
use items::ItemTables;
pub(super) use items::{found, parts};

type Id = &'static [u8; 32];
type Device = &'static [u8; 16];
type Action = &'static [u8; 8];

/// The tables that record where originals are.
type CopyTables<'t> = Copies<
    Table<'t, (Device, u64), (u64, i64)>,
    Table<'t, (Device, Id), ()>,
    Table<'t, (Device, Id), i64>,
    Table<'t, (Id, &'static str), i64>,
>;

pub(super) struct Tables<'t> {
    photos: Table<'t, Id, &'static [u8]>,
    by_time: Table<'t, (i64, Id), &'static [u8]>,
    days: Table<'t, Day, u64>,
    labels: Labels<'t>,
    history: Table<'t, (u64, Id, u64, u32), &'static [u8]>,
    /// New rows of `history`. They are written with their photos, in the order of their keys.
    new_history: BTreeMap<(PhotoId, EditPosition), Vec<u8>>,
    edits: Table<'t, (u64, u32), &'static [u8]>,
    steps: Table<'t, (Device, Action, u64, u32), &'static [u8]>,
    actions: Table<'t, (Device, u64, u32), Action>,
    undone: Table<'t, (Device, u64, u64, u64), &'static [u8]>,
    changed: Table<'t, (u64, Id), ()>,
    outdated: Table<'t, Id, ()>,
    copies: CopyTables<'t>,
    leftovers: Table<'t, (&'static str, Id, u64), u64>,
    purged: Table<'t, (u64, Id), ()>,
    items: ItemTables<'t>,
    losses: Table<'t, (Id, &'static str), u64>,
    settings: Table<'t, &'static str, &'static [u8]>,
    members: Table<'t, Device, ()>,
    devices: Table<'t, Device, &'static str>,
    forks: Table<'t, u32, u64>,
    meta: Table<'t, &'static str, u64>,
    upload_notes: Table<'t, &'static [u8], &'static [u8]>,
    levels: Levels,
    supports: FeatureLevel,
    /// See [`Catalog::photos_changed`](super::Catalog::photos_changed).
    photos_changed: &'t AtomicU64,
}

pub(super) struct Writing<'t> {
    replay: Replay<Tables<'t>>,
    /// The mark of the last block, see `tables::mark`.
    tip: Option<u64>,
}

impl<'t> Writing<'t> {
    pub(super) fn open(
        transaction: &'t WriteTransaction,
        supports: FeatureLevel,
        photos_changed: &'t AtomicU64,
    ) -> Result<Writing<'t>, CatalogError> {
        let settings = transaction.open_table(tables::SETTINGS)?;
        let replay = Replay::on(Tables {
            levels: read_levels(&settings)?,
            supports,
            photos_changed,
            photos: transaction.open_table(tables::PHOTOS)?,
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
            copies: Copies {
                verified: transaction.open_table(tables::VERIFIED)?,
                absent: transaction.open_table(tables::ABSENT)?,
                held: transaction.open_table(tables::HELD)?,
                stored: transaction.open_table(tables::STORED)?,
            },
            leftovers: transaction.open_table(tables::LEFTOVERS)?,
            purged: transaction.open_table(tables::PURGED)?,
            items: ItemTables::open(transaction)?,
            losses: transaction.open_table(tables::LOSSES)?,
            settings,
            members: transaction.open_table(tables::MEMBERS)?,
            devices: transaction.open_table(tables::DEVICES)?,
            forks: transaction.open_table(tables::FORKS)?,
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
        let state = &self.replay.state;
        let bases = block.batches().iter().map(|batch| state.base_of(batch));
        let bases = bases.collect::<Result<Vec<_>, _>>()?;
        let batches = block.batches().iter().zip(bases);
        let edits = batches.flat_map(|(batch, base)| batch.edits().map(move |edit| (edit, base)));
        for (index, (edit, base)) in (0..).zip(edits) {
            let author = Author {
                stamp: Stamp::new(edit.id, height),
                base,
                level: FeatureLevel::FIRST,
            };
            let place = EditOrigin {
                author,
                index,
                block_time_ms: Some(block.header().timestamp_ms),
                context: EditContext::default(),
            };
            match &edit.payload {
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
                Payload::Opaque(payload) => self.replay.edit(&place, payload)?,
                Payload::Newer { .. } => {
                    self.replay.unknown += 1;
                    self.replay.newer += 1;
                }
            }
        }
        self.replay.state.levels.end_block();
        Ok(())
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

impl ReplayState for Tables<'_> {
    fn level(&self) -> Result<FeatureLevel, CatalogError> {
        Ok(self.levels.level().min(self.supports))
    }

    fn put_upload_note(
        &mut self,
        (key, value): super::upload_notes::Row,
    ) -> Result<(), CatalogError> {
        match value {
            Some(value) => self.upload_notes.insert(&key[..], &value[..])?,
            None => self.upload_notes.remove(&key[..])?,
        };
        Ok(())
    }

    fn put_supported(&mut self, device: DeviceId, level: FeatureLevel) -> Result<(), CatalogError> {
        self.levels.announce(device, level);
        Ok(())
    }

    fn photo(&self, id: &PhotoId) -> Result<Option<PhotoRow>, CatalogError> {
        let row = self.photos.get(&id.0)?;
        row.map(|row| row::decode(row.value(), "photos"))
            .transpose()
    }

    fn put_photos(&mut self, changed: &BTreeMap<PhotoId, Working>) -> Result<(), CatalogError> {
        self.write_photos(changed)
    }

    fn payload(&self, at: EditPosition) -> Result<Option<Vec<u8>>, CatalogError> {
        Ok(self.edits.get(at)?.map(|raw| raw.value().to_vec()))
    }

    fn put_payload(&mut self, at: EditPosition, raw: &[u8]) -> Result<(), CatalogError> {
        self.edits.insert(at, raw)?;
        Ok(())
    }

    fn history(&self, id: &PhotoId, at: EditPosition) -> Result<Option<HistoryRow>, CatalogError> {
        if let Some(row) = self.new_history.get(&(*id, at)) {
            return row::decode(row, "history").map(Some);
        }
        let Some(photo) = self.photo(id)? else {
            return Ok(None);
        };
        let row = self.history.get((photo.first_height, &id.0, at.0, at.1))?;
        row.map(|row| row::decode(row.value(), "history"))
            .transpose()
    }

    fn put_history(
        &mut self,
        id: &PhotoId,
        at: EditPosition,
        row: HistoryRow,
    ) -> Result<(), CatalogError> {
        let row = row::encode(&row, "history")?;
        self.new_history.insert((*id, at), row);
        Ok(())
    }

    fn put_step(&mut self, name: ActionName, (at, added): Step) -> Result<(), CatalogError> {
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

    fn take_steps(&mut self, name: ActionName) -> Result<Vec<Step>, CatalogError> {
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

    fn labelled(&self, moved: &LabelRename) -> Result<BTreeSet<PhotoId>, CatalogError> {
        self.labels.labelled(moved)
    }

    fn made(&self, moved: &LabelRename) -> Result<Vec<String>, CatalogError> {
        self.labels.made(moved)
    }

    fn make(&mut self, list: LabelKind, label: &str, made: bool) -> Result<bool, CatalogError> {
        self.labels.make(list, label, made)
    }

    fn put_relabel(
        &mut self,
        at: EditPosition,
        row: RelabelRow,
        photos: Vec<PhotoId>,
    ) -> Result<(), CatalogError> {
        self.labels.put_relabel(at, &row, &photos)
    }

    fn take_relabel(
        &mut self,
        at: EditPosition,
    ) -> Result<Option<(RelabelRow, Vec<PhotoId>)>, CatalogError> {
        self.labels.take_relabel(at)
    }

    fn moves_above(&self, height: Height) -> Result<Vec<Moved>, CatalogError> {
        self.labels.moves_above(height)
    }

    fn put_stored(
        &mut self,
        bucket: &str,
        originals: &[PhotoId],
        verified_ms: i64,
    ) -> Result<(), CatalogError> {
        for id in originals {
            self.copies.stored.insert((&id.0, bucket), verified_ms)?;
        }
        Ok(())
    }

    fn put_leftover(
        &mut self,
        bucket: &str,
        id: &PhotoId,
        generation: Height,
        height: Height,
    ) -> Result<(), CatalogError> {
        self.leftovers.insert((bucket, &id.0, generation), height)?;
        Ok(())
    }

    fn take_leftover(
        &mut self,
        bucket: &str,
        id: &PhotoId,
        generation: Height,
        seen: Height,
    ) -> Result<(), CatalogError> {
        let key = (bucket, &id.0, generation);
        let since = self.leftovers.get(key)?.map(|since| since.value());
        if since.is_some_and(|since| since <= seen) {
            self.leftovers.remove(key)?;
        }
        Ok(())
    }

    fn take_stored(&mut self, bucket: &str, id: &PhotoId) -> Result<(), CatalogError> {
        let key = (&id.0, bucket);
        if self.copies.stored.remove(key)?.is_some() {
            let before = self.losses.get(key)?.map_or(0, |times| times.value());
            self.losses.insert(key, before + 1)?;
        }
        Ok(())
    }

    fn put_verified(&mut self, device: DeviceId, found: &Verified) -> Result<(), CatalogError> {
        let device = &device.0;
        let copies = &mut self.copies;
        if found.from == 0 && !found.more {
            let all = (device, &[0; 32])..=(device, &[255; 32]);
            copies.absent.retain_in(all.clone(), |_, ()| false)?;
            copies.held.retain_in(all, |_, _| false)?;
            copies
                .verified
                .retain_in((device, 0)..=(device, u64::MAX), |_, _| false)?;
        }
        if !found.more {
            let row = (found.height, found.verified_ms);
            copies.verified.insert((device, found.from), row)?;
        }
        for id in &found.missing {
            copies.absent.insert((device, &id.0), ())?;
        }
        Ok(())
    }

    fn put_held(
        &mut self,
        device: DeviceId,
        id: &PhotoId,
        verified_ms: i64,
    ) -> Result<(), CatalogError> {
        self.copies.absent.remove((&device.0, &id.0))?;
        self.copies.held.insert((&device.0, &id.0), verified_ms)?;
        Ok(())
    }

    fn put_dropped(
        &mut self,
        device: DeviceId,
        id: &PhotoId,
        photo: &PhotoRow,
    ) -> Result<(), CatalogError> {
        let members = read_members(&self.members)?;
        let bucket = read_settings(&self.settings)?.bucket;
        let bucket = bucket.as_deref();
        if self.copies.elsewhere(device, id, photo, &members, bucket)? {
            self.put_lost(device, id)?;
        }
        Ok(())
    }

    fn put_lost(&mut self, device: DeviceId, id: &PhotoId) -> Result<(), CatalogError> {
        self.copies.held.remove((&device.0, &id.0))?;
        self.copies.absent.insert((&device.0, &id.0), ())?;
        Ok(())
    }

    fn put_purged(
        &mut self,
        height: Height,
        id: &PhotoId,
        generation: Height,
    ) -> Result<(), CatalogError> {
        // The configured bucket may be receiving an upload that is not recorded yet.
        let mut buckets: Vec<_> = read_settings(&self.settings)?.bucket.into_iter().collect();
        for (bucket, _) in stored_in(&self.copies.stored, id)? {
            self.copies.stored.remove((&id.0, bucket.as_str()))?;
            buckets.push(bucket);
        }
        for bucket in buckets {
            self.put_leftover(&bucket, id, generation, height)?;
        }
        for device in read_members(&self.members)? {
            self.copies.held.remove((&device.0, &id.0))?;
            self.copies.absent.remove((&device.0, &id.0))?;
        }
        self.purged.insert((height, &id.0), ())?;
        Ok(())
    }

    fn take_purged(&mut self, height: Height, id: &PhotoId) -> Result<(), CatalogError> {
        self.purged.remove((height, &id.0))?;
        Ok(())
    }

    fn put_settings(
        &mut self,
        author: &Author,
        change: SettingsChange,
    ) -> Result<(), CatalogError> {
        self.change_settings(author, change)
    }

    fn put_undone(&mut self, undo: EditId, undone: Undone) -> Result<(), CatalogError> {
        let row = row::encode(&undone, "undone")?;
        self.undone.insert(tables::undo_key(&undo), &*row)?;
        Ok(())
    }
}
