//! The catalogue as this device shows it: the chain up to a height, plus this device's edits that are not in a block
//! yet.
//!
//! There are exactly two layers. The chain's state is in the file and is equal on all devices. Pending edits are kept
//! here in memory until their block arrives. Methods fail only if the file cannot be read. This module does not
//! depend on where pending edits come from.

mod items;
mod month;
mod people;
mod undoing;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinfolio_chain::{DeviceId, Edit, EditId, Height};

use super::pending::Layer;
use super::snapshot::{Snapshot, entry, record};
use super::{Catalog, CatalogError};
use crate::album::Album;
use crate::label::{LabelKind, LabelRename};
use crate::merge::PENDING;
use crate::payload::{ActionName, DecodedEdit, LibraryEdit, PhotoAdded};
use crate::photo::{Action, ActionKind, HistoryEntry, LabelCount, Photo, Undone};
use crate::photo_id::{ImportId, PhotoId};
use crate::settings::{NamedToken, TokenHash};
use kinfolio_metadata::Adjustments;

/// Counts the changes of the view, by blocks and by pending edits; 0 is before the first.
pub type Revision = u64;

/// One revision of the view; clones share it.
#[derive(Clone)]
pub struct View {
    pub(super) snapshot: Arc<Snapshot>,
    pub(super) layer: Arc<Layer>,
    revision: Revision,
}

impl View {
    pub(super) fn of(snapshot: Snapshot) -> View {
        View {
            snapshot: Arc::new(snapshot),
            layer: Arc::default(),
            revision: 1,
        }
    }

    /// The next revision: the current catalogue with `pending` on top, which must not be in the catalogue yet.
    pub fn next(&self, catalog: &Catalog, pending: &[Edit]) -> Result<View, CatalogError> {
        let mut next = View::of(catalog.snapshot()?);
        next.revision = self.revision;
        next.write(pending)?;
        Ok(next)
    }

    /// Adds further pending edits and makes this the next revision; returns the changed photos. The cost depends only
    /// on these edits, unless a clone is in use.
    pub fn write(&mut self, edits: &[Edit]) -> Result<Vec<PhotoId>, CatalogError> {
        self.revision += 1;
        if edits.is_empty() {
            return Ok(Vec::new());
        }
        Arc::make_mut(&mut self.layer).write(&self.snapshot, edits, self.revision)
    }

    /// The number of this revision.
    pub fn revision(&self) -> Revision {
        self.revision
    }

    /// The height of the last block included; `None` before the founding block.
    pub fn height(&self) -> Option<Height> {
        self.snapshot.height()
    }

    /// The state of the chain alone.
    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    /// Photos that pending edits changed after revision `revision`, by id.
    pub fn pending_since(&self, revision: Revision) -> impl Iterator<Item = PhotoId> + '_ {
        let photos = self.layer.photos.iter();
        photos
            .filter(move |(_, photo)| photo.revision > revision)
            .map(|(id, _)| *id)
    }

    /// Whether pending edits touch this photo.
    pub fn is_pending(&self, id: &PhotoId) -> bool {
        self.layer.photos.contains_key(id)
    }

    /// Whether the photo was added by a pending edit.
    pub fn is_pending_photo(&self, id: &PhotoId) -> Result<bool, CatalogError> {
        let layered = self.layer.photos.get(id);
        Ok(layered.is_some_and(|layered| layered.now.facts.0 == PENDING))
    }

    /// A photo, also if it is in the trash.
    pub fn photo(&self, id: &PhotoId) -> Result<Option<Photo>, CatalogError> {
        let Some(layered) = self.layer.photos.get(id) else {
            return self.snapshot.photo(id);
        };
        let words = |at| {
            let words = match at {
                (PENDING, index) => self.layer.payload(index),
                at => self.snapshot.payload(at)?,
            };
            words.ok_or(CatalogError::Row("edits"))
        };
        let reread = layered.now.reread.map(words).transpose()?;
        let facts = words(layered.now.facts)?;
        let mut photo = record(&facts, reread.as_deref(), &layered.now)?;
        photo.pending = true;
        Ok(Some(photo))
    }

    /// The record written when a photo was added; `None` if it is unknown.
    pub fn added(&self, id: &PhotoId) -> Result<Option<PhotoAdded>, CatalogError> {
        let row = match self.layer.photos.get(id) {
            Some(layered) => Some(layered.now.clone()),
            None => self.snapshot.row(id)?,
        };
        let words = match row.map(|row| row.facts) {
            Some((PENDING, index)) => self.layer.payload(index),
            Some(at) => self.snapshot.payload(at)?,
            None => return Ok(None),
        };
        match words.as_deref().map(LibraryEdit::decode) {
            Some(Ok(LibraryEdit::PhotoAdded(photo))) => Ok(Some(*photo)),
            _ => Err(CatalogError::Row("edits")),
        }
    }

    /// The photos with these ids, in the same order, without unknown ids.
    pub fn photos(&self, ids: &[PhotoId]) -> Result<Vec<Photo>, CatalogError> {
        if self.layer.photos.is_empty() {
            return self.snapshot.photos(ids);
        }
        let photos = ids.iter().map(|id| self.photo(id));
        photos.filter_map(Result::transpose).collect()
    }

    /// Whether the photo is known, also if it is in the trash.
    pub fn contains(&self, id: &PhotoId) -> Result<bool, CatalogError> {
        Ok(self.is_pending(id) || self.snapshot.contains(id)?)
    }

    /// Whether the photo is known and not purged, also if it is in the trash.
    pub fn contains_unpurged(&self, id: &PhotoId) -> Result<bool, CatalogError> {
        match self.layer.photos.get(id) {
            Some(layered) => Ok(layered.now.purged.is_none()),
            None => self.snapshot.contains_unpurged(id),
        }
    }

    /// The import that first added the photo; `None` if it is unknown.
    pub fn added_by_import(&self, id: &PhotoId) -> Result<Option<ImportId>, CatalogError> {
        match self.layer.photos.get(id) {
            Some(layered) => Ok(Some(layered.now.import)),
            None => self.snapshot.added_by_import(id),
        }
    }

    /// Number of photos, without the trash.
    pub fn count(&self) -> Result<u64, CatalogError> {
        let below = self.snapshot.count()?;
        Ok(below.saturating_add_signed(self.layer.counts.photos))
    }

    /// The photos in the order in which they are changed or read fastest.
    pub fn in_import_order(&self, photos: Vec<PhotoId>) -> Result<Vec<PhotoId>, CatalogError> {
        super::import_order::in_import_order(photos, |id| self.snapshot.row(id))
    }

    /// All labels of a list by name, including those without photos.
    pub fn labels(&self, list: LabelKind) -> Result<Vec<LabelCount>, CatalogError> {
        let below = self.snapshot.labels(list)?.into_iter();
        let mut counts: BTreeMap<String, u64> = below.map(|row| (row.name, row.count)).collect();
        let of = |key: &(LabelKind, String)| key.0 == list;
        for (key, made) in self.layer.made.iter().filter(|(key, _)| of(key)) {
            match made {
                true => drop(counts.entry(key.1.clone()).or_default()),
                false => counts.retain(|name, count| *count > 0 || *name != key.1),
            }
        }
        for (key, by) in self.layer.counts.labels.iter().filter(|(key, _)| of(key)) {
            let count = counts.entry(key.1.clone()).or_default();
            *count = count.saturating_add_signed(*by);
            if *count == 0 && !self.is_made(list, &key.1)? {
                counts.remove(&key.1);
            }
        }
        let row = |(name, count)| LabelCount { name, count };
        Ok(counts.into_iter().map(row).collect())
    }

    /// The photos with a label that `moved` affects, including the trash.
    pub fn labelled(&self, moved: &LabelRename) -> Result<BTreeSet<PhotoId>, CatalogError> {
        let mut photos = self.snapshot.labelled(moved)?;
        for (id, layered) in &self.layer.photos {
            let has = |(list, label)| list == moved.list && moved.affects(label);
            match layered.now.labels().any(has) {
                true => photos.insert(*id),
                false => photos.remove(id),
            };
        }
        Ok(photos)
    }

    fn is_made(&self, list: LabelKind, label: &str) -> Result<bool, CatalogError> {
        match self.layer.made.get(&(list, label.to_owned())) {
            Some(made) => Ok(*made),
            None => self.snapshot.is_made(list, label),
        }
    }

    /// Every edit of a photo in chain order, with pending edits last; empty if it is unknown.
    pub fn history(&self, id: &PhotoId) -> Result<Vec<HistoryEntry>, CatalogError> {
        let mut entries = self.snapshot.history(id)?;
        let pending = self.layer.history.range((*id, 0)..=(*id, u32::MAX));
        for (&(_, index), row) in pending {
            let words = || Ok(self.layer.payload(index));
            entries.push(entry(row.as_ref().clone(), words)?);
        }
        Ok(entries)
    }

    /// The result of an undo; `None` if it is neither in the chain nor pending.
    pub fn undone_by(&self, undo: &EditId) -> Result<Option<Undone>, CatalogError> {
        match self.layer.undone.get(undo) {
            Some(undone) => Ok(Some(*undone)),
            None => self.snapshot.undone_by(undo),
        }
    }

    /// The named tokens, each with whether it is pending. One whose revocation is pending is left out.
    pub fn tokens(&self) -> Result<BTreeMap<TokenHash, (NamedToken, bool)>, CatalogError> {
        let recorded = self.snapshot.settings()?.tokens.into_iter();
        let mut tokens: BTreeMap<_, _> = recorded
            .map(|(hash, token)| (hash, (token, false)))
            .collect();
        for (hash, token) in &self.layer.tokens {
            match token {
                Some(token) => tokens.insert(*hash, (token.clone(), true)),
                None => tokens.remove(hash),
            };
        }
        Ok(tokens)
    }

    /// The albums that have settings, by name.
    pub fn albums(&self) -> Result<BTreeMap<String, Album>, CatalogError> {
        let renames = self.layer.renames(&self.snapshot)?;
        let mut log = self.snapshot.album_log()?;
        for (author, settings) in &self.layer.albums {
            log.write(author, settings.clone(), &renames);
        }
        Ok(log.albums(&renames))
    }

    /// How a photo is shown. This is faster than reading its record.
    pub fn adjustments(&self, id: &PhotoId) -> Result<Adjustments, CatalogError> {
        Ok(match self.layer.photos.get(id) {
            Some(layered) => layered.now.annotations.adjustments(),
            None => self
                .snapshot
                .row(id)?
                .map(|row| row.annotations.adjustments())
                .unwrap_or_default(),
        })
    }

    /// The devices named in the chain, by id, with their names.
    pub fn devices(&self) -> Result<Vec<(DeviceId, String)>, CatalogError> {
        self.snapshot.devices()
    }

    fn action(&self, name: ActionName) -> Result<Action, CatalogError> {
        let steps = self.steps(name)?;
        let mut action = Action {
            name,
            kind: ActionKind::Added,
            photos: 0,
            written_ms: None,
        };
        let mut added_last = None;
        for &((height, index), added) in &steps {
            if let Some(id) = added {
                action.photos += 1;
                added_last = Some(id);
                continue;
            }
            let words = match self.layer.payload(index) {
                Some(words) if height == Height::MAX => Some(words),
                _ => self.snapshot.payload((height, index))?,
            };
            let words = words.ok_or(CatalogError::Row("edits"))?;
            let Ok(DecodedEdit { edit, context, .. }) = LibraryEdit::decode_with(&words) else {
                return Err(CatalogError::Row("edits"));
            };
            action.written_ms = context.written_ms;
            action.kind = match edit {
                LibraryEdit::Change { photos, change } | LibraryEdit::Found { photos, change } => {
                    action.photos += photos.len() as u64;
                    ActionKind::Changed(Box::new(change))
                }
                LibraryEdit::Reread { photos, .. } => {
                    action.photos += photos.len() as u64;
                    ActionKind::Reread
                }
                LibraryEdit::LabelMade { list, label } => ActionKind::LabelMade { list, label },
                LibraryEdit::LabelMoved(moved) => {
                    action.photos += match height {
                        Height::MAX => self.layer.relabelled(index) as u64,
                        _ => self.snapshot.relabelled((height, index))?.len() as u64,
                    };
                    ActionKind::LabelMoved(moved)
                }
                _ => return Err(CatalogError::Row("edits")),
            };
        }
        if let (Some(id), Some(&(at, _))) = (added_last, steps.last()) {
            let row = self.snapshot.history_at(&id, at)?;
            action.written_ms = row.and_then(|row| row.written_ms);
        }
        Ok(action)
    }
}

/// Applies differences to counts, and removes those at zero.
pub(super) fn moved<K: Ord + Clone>(
    below: BTreeMap<K, u64>,
    by: &BTreeMap<K, i64>,
) -> BTreeMap<K, u64> {
    let mut counts = below;
    for (key, by) in by {
        let count = counts.entry(key.clone()).or_default();
        *count = count.saturating_add_signed(*by);
    }
    counts.retain(|_, count| *count > 0);
    counts
}
