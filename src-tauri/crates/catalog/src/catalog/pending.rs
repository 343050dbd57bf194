//! The pending layer: replays this device's edits that are not in a block yet on top of a snapshot.
//!
//! It stores only the photos that these edits change and the differences in counts, so its cost does not depend on
//! the size of the library. Clones share the photos. This module does not depend on where pending edits are stored or
//! when they enter the chain.

mod items;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinfolio_chain::{DeviceId, Edit, EditId, Height, Payload};

use super::CatalogError;
use super::items::WriteItems;
use super::listing::{Counts, Listing};
use super::replay::{EditOrigin, Replay, Working};
use super::row::{HistoryRow, PhotoRow, RelabelRow};
use super::snapshot::Snapshot;
use super::state::{EditPosition, Moved, ReplayState, Step, Verified};
use super::view::Revision;
use crate::album::AlbumSetting;
use crate::label::{LabelKind, LabelRename};
use crate::level::FeatureLevel;
use crate::merge::{Author, PENDING, Stamp};
use crate::payload::{ActionName, EditContext};
use crate::people::{Birthday, RecognitionChange};
use crate::photo::Undone;
use crate::photo_id::PhotoId;
use crate::settings::{SettingsChange, TokenChanges};
pub(super) use items::Layered;
use items::PendingItems;

/// The result of the pending edits.
#[derive(Clone, Default)]
pub(super) struct Layer {
    pub(super) photos: BTreeMap<PhotoId, Arc<PendingPhoto>>,
    words: BTreeMap<u32, Arc<[u8]>>,
    pub(super) history: BTreeMap<(PhotoId, u32), Arc<HistoryRow>>,
    steps: BTreeMap<(ActionName, u32), Option<PhotoId>>,
    /// Actions in the chain that a pending edit undoes.
    pub(super) gone: BTreeSet<ActionName>,
    pub(super) undone: BTreeMap<EditId, Undone>,
    /// Photos of the layer that are not in the trash, by local time in milliseconds.
    pub(super) listed: BTreeSet<(i64, PhotoId)>,
    pub(super) counts: Counts,
    /// Labels that pending edits created (`true`) or whose creation they reverted (`false`).
    pub(super) made: BTreeMap<(LabelKind, String), bool>,
    relabels: BTreeMap<EditPosition, Option<Relabel>>,
    pub(super) items: PendingItems,
    pub(super) tokens: TokenChanges,
    pub(super) phones: Option<bool>,
    pub(super) recognition: Vec<RecognitionChange>,
    pub(super) birthdays: Vec<(Author, Birthdays)>,
    pub(super) albums: Vec<(Author, Vec<(String, AlbumSetting)>)>,
    pub(super) upload_notes: BTreeMap<Vec<u8>, Option<Vec<u8>>>,
    /// Number of replayed edits.
    edits: u32,
}

/// An edit of a list of labels, with the photos whose labels it changed; `None` if it was undone.
type Relabel = (Arc<RelabelRow>, Arc<[PhotoId]>);

type Birthdays = Vec<(String, Option<Birthday>)>;

/// A photo that pending edits affect.
pub(super) struct PendingPhoto {
    is_in_snapshot: bool,
    pub(super) now: PhotoRow,
    /// The revision that last changed it.
    pub(super) revision: Revision,
}

/// The layer during a replay of edits.
pub(super) struct PendingState<'a> {
    pub(super) below: &'a Snapshot,
    pub(super) layer: &'a mut Layer,
    /// The revision that these edits make.
    revision: Revision,
}

impl Layer {
    /// Replays further edits; returns the changed photos. Skips records of other programs.
    pub(super) fn write(
        &mut self,
        below: &Snapshot,
        edits: &[Edit],
        revision: Revision,
    ) -> Result<Vec<PhotoId>, CatalogError> {
        let first = self.edits;
        self.edits += u32::try_from(edits.len()).unwrap_or(u32::MAX);
        let mut replay = Replay::on(PendingState {
            below,
            layer: self,
            revision,
        });
        for (index, edit) in (first..).zip(edits) {
            let Payload::Opaque(payload) = &edit.payload else {
                continue;
            };
            let author = Author {
                stamp: Stamp::new(edit.id, PENDING),
                base: edit.base,
                level: FeatureLevel::FIRST,
            };
            let place = EditOrigin {
                author,
                index,
                block_time_ms: None,
                context: EditContext::default(),
            };
            replay.edit(&place, payload)?;
        }
        Ok(replay.finish()?.1)
    }

    fn put_photo(&mut self, id: PhotoId, photo: &Working, revision: Revision) {
        let Working { before, now } = photo;
        if let Some(before) = before.as_ref().and_then(Listing::of) {
            self.listed.remove(&(before.taken_at.wall_ms, id));
            self.counts.add(&before, -1);
        }
        if let Some(now) = Listing::of(now) {
            self.listed.insert((now.taken_at.wall_ms, id));
            self.counts.add(&now, 1);
        }
        let is_in_snapshot = match self.photos.get(&id) {
            Some(known) => known.is_in_snapshot,
            None => before.is_some(),
        };
        let layered = PendingPhoto {
            is_in_snapshot,
            now: now.clone(),
            revision,
        };
        self.photos.insert(id, Arc::new(layered));
    }

    /// Whether the layer replaces the snapshot's timeline entry of this photo.
    pub(super) fn hides(&self, id: &PhotoId) -> bool {
        self.photos
            .get(id)
            .is_some_and(|layered| layered.is_in_snapshot)
    }

    /// Number of photos whose labels the pending edit `index` changed.
    pub(super) fn relabelled(&self, index: u32) -> usize {
        let row = self.relabels.get(&(PENDING, index));
        let row = row.and_then(Option::as_ref);
        row.map_or(0, |(_, photos)| photos.len())
    }

    /// The renames and removals of labels in the chain and in this layer that were not undone, in order.
    pub(super) fn renames(
        &self,
        below: &Snapshot,
    ) -> Result<Vec<(Stamp, LabelRename)>, CatalogError> {
        let recorded = below.moves_above(0)?.into_iter();
        let recorded = recorded.filter(|(at, ..)| !self.relabels.contains_key(at));
        let pending = self.relabels.values().flatten();
        let pending = pending.filter_map(|(row, _)| Some((row.by, row.moved.clone()?)));
        Ok(recorded
            .map(|(_, by, rename)| (by, rename))
            .chain(pending)
            .collect())
    }

    /// The payload of the pending edit `index`.
    pub(super) fn payload(&self, index: u32) -> Option<Vec<u8>> {
        self.words.get(&index).map(|raw| raw.to_vec())
    }

    /// The pending edits of an action, in order.
    pub(super) fn steps(&self, name: ActionName) -> impl Iterator<Item = Step> + '_ {
        let steps = self.steps.range((name, 0)..=(name, u32::MAX));
        steps.map(|(&(_, index), &added)| ((PENDING, index), added))
    }

    /// The action of a device's last pending edit that was not undone and is not in `but`.
    pub(super) fn last_action(&self, device: DeviceId, but: &[ActionName]) -> Option<ActionName> {
        let steps = self.steps.keys();
        let mine = steps.filter(|(name, _)| name.device == device && !but.contains(name));
        mine.max_by_key(|(_, index)| *index).map(|(name, _)| *name)
    }
}

impl ReplayState for PendingState<'_> {
    fn level(&self) -> Result<FeatureLevel, CatalogError> {
        Ok(self.below.levels()?.level().min(FeatureLevel::NEWEST))
    }

    fn put_upload_note(
        &mut self,
        (key, value): super::upload_notes::Row,
    ) -> Result<(), CatalogError> {
        self.layer.upload_notes.insert(key, value);
        Ok(())
    }

    /// The household's feature level depends only on the chain.
    fn put_supported(&mut self, _: DeviceId, _: FeatureLevel) -> Result<(), CatalogError> {
        Ok(())
    }

    fn photo(&self, id: &PhotoId) -> Result<Option<PhotoRow>, CatalogError> {
        match self.layer.photos.get(id) {
            Some(layered) => Ok(Some(layered.now.clone())),
            None => self.below.row(id),
        }
    }

    fn put_photos(&mut self, changed: &BTreeMap<PhotoId, Working>) -> Result<(), CatalogError> {
        for (id, photo) in changed {
            self.layer.put_photo(*id, photo, self.revision);
        }
        let parts = self.follow_items(changed)?;
        self.layer.items.counts.join(parts);
        Ok(())
    }

    fn payload(&self, at: EditPosition) -> Result<Option<Vec<u8>>, CatalogError> {
        match at {
            (PENDING, index) => Ok(self.layer.payload(index)),
            at => self.below.payload(at),
        }
    }

    fn put_payload(&mut self, at: EditPosition, raw: &[u8]) -> Result<(), CatalogError> {
        self.layer.words.insert(at.1, raw.into());
        Ok(())
    }

    fn history(&self, id: &PhotoId, at: EditPosition) -> Result<Option<HistoryRow>, CatalogError> {
        match at {
            (PENDING, index) => {
                let row = self.layer.history.get(&(*id, index));
                Ok(row.map(|row| HistoryRow::clone(row)))
            }
            at => self.below.history_at(id, at),
        }
    }

    fn put_history(
        &mut self,
        id: &PhotoId,
        at: EditPosition,
        row: HistoryRow,
    ) -> Result<(), CatalogError> {
        self.layer.history.insert((*id, at.1), Arc::new(row));
        Ok(())
    }

    fn put_step(&mut self, name: ActionName, (at, added): Step) -> Result<(), CatalogError> {
        self.layer.steps.insert((name, at.1), added);
        Ok(())
    }

    fn take_steps(&mut self, name: ActionName) -> Result<Vec<Step>, CatalogError> {
        let mut steps = Vec::new();
        if !self.layer.gone.contains(&name) {
            steps = self.below.steps(name)?;
        }
        if !steps.is_empty() {
            self.layer.gone.insert(name);
        }
        let pending: Vec<Step> = self.layer.steps(name).collect();
        for ((_, index), _) in &pending {
            self.layer.steps.remove(&(name, *index));
        }
        steps.extend(pending);
        Ok(steps)
    }

    fn labelled(&self, moved: &LabelRename) -> Result<BTreeSet<PhotoId>, CatalogError> {
        let mut photos = self.below.labelled(moved)?;
        let has = |row: &PhotoRow| {
            let mut names = row.annotations.labels(moved.list).names();
            names.any(|label| moved.affects(label))
        };
        let here = self.layer.photos.iter().filter(|(_, one)| has(&one.now));
        photos.extend(here.map(|(id, _)| *id));
        Ok(photos)
    }

    fn made(&self, moved: &LabelRename) -> Result<Vec<String>, CatalogError> {
        let below = self.below.made(moved)?.into_iter();
        let below = below.map(|label| ((moved.list, label), true));
        let mut labels: BTreeMap<_, _> = below.collect();
        let here = self.layer.made.iter();
        let here = here.filter(|((list, label), _)| *list == moved.list && moved.affects(label));
        labels.extend(here.map(|(key, made)| (key.clone(), *made)));
        let made = labels.into_iter().filter(|(_, made)| *made);
        Ok(made.map(|((_, label), _)| label).collect())
    }

    fn make(&mut self, list: LabelKind, label: &str, made: bool) -> Result<bool, CatalogError> {
        let key = (list, label.to_owned());
        match self.layer.made.insert(key, made) {
            Some(before) => Ok(before),
            None => self.below.is_made(list, label),
        }
    }

    fn put_relabel(
        &mut self,
        at: EditPosition,
        row: RelabelRow,
        photos: Vec<PhotoId>,
    ) -> Result<(), CatalogError> {
        let kept = Some((Arc::new(row), photos.into()));
        self.layer.relabels.insert(at, kept);
        Ok(())
    }

    fn take_relabel(
        &mut self,
        at: EditPosition,
    ) -> Result<Option<(RelabelRow, Vec<PhotoId>)>, CatalogError> {
        match self.layer.relabels.insert(at, None) {
            Some(kept) => Ok(kept.map(|(row, photos)| (RelabelRow::clone(&row), photos.to_vec()))),
            None => match self.below.relabel(at)? {
                Some(row) => Ok(Some((row, self.below.relabelled(at)?))),
                None => Ok(None),
            },
        }
    }

    /// A device knows its own edits, so only renames in blocks can be unknown to it.
    fn moves_above(&self, height: Height) -> Result<Vec<Moved>, CatalogError> {
        let mut moves = self.below.moves_above(height)?;
        moves.retain(|(at, ..)| !self.layer.relabels.contains_key(at));
        Ok(moves)
    }

    /// Copies in a bucket count only once the chain records them.
    fn put_stored(&mut self, _: &str, _: &[PhotoId], _: i64) -> Result<(), CatalogError> {
        Ok(())
    }

    fn put_leftover(
        &mut self,
        _: &str,
        _: &PhotoId,
        _: Height,
        _: Height,
    ) -> Result<(), CatalogError> {
        Ok(())
    }

    fn take_leftover(
        &mut self,
        _: &str,
        _: &PhotoId,
        _: Height,
        _: Height,
    ) -> Result<(), CatalogError> {
        Ok(())
    }

    /// As above: results of a scrub count only once the chain records them.
    fn put_verified(&mut self, _: DeviceId, _: &Verified) -> Result<(), CatalogError> {
        Ok(())
    }

    fn put_held(&mut self, _: DeviceId, _: &PhotoId, _: i64) -> Result<(), CatalogError> {
        Ok(())
    }

    fn take_stored(&mut self, _: &str, _: &PhotoId) -> Result<(), CatalogError> {
        Ok(())
    }

    fn put_lost(&mut self, _: DeviceId, _: &PhotoId) -> Result<(), CatalogError> {
        Ok(())
    }

    fn put_dropped(&mut self, _: DeviceId, _: &PhotoId, _: &PhotoRow) -> Result<(), CatalogError> {
        Ok(())
    }

    /// The photo's row records the purge here.
    fn put_purged(&mut self, _: Height, _: &PhotoId, _: Height) -> Result<(), CatalogError> {
        Ok(())
    }

    fn take_purged(&mut self, _: Height, _: &PhotoId) -> Result<(), CatalogError> {
        Ok(())
    }

    /// Household settings take effect only once they are in the chain, except for those that are kept here.
    fn put_settings(
        &mut self,
        author: &Author,
        change: SettingsChange,
    ) -> Result<(), CatalogError> {
        self.layer.phones = change.phones.or(self.layer.phones);
        self.layer.recognition.push(change.recognition);
        self.layer.birthdays.push((*author, change.birthdays));
        self.layer.tokens.extend(change.tokens);
        self.layer.albums.push((*author, change.albums));
        Ok(())
    }

    fn put_undone(&mut self, undo: EditId, undone: Undone) -> Result<(), CatalogError> {
        self.layer.undone.insert(undo, undone);
        Ok(())
    }
}
