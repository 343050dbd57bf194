//! The state that a replay reads and writes.
//!
//! It is either the tables of the file, or the layer of pending edits on top of a snapshot. The same rules apply to
//! both; they are in another module.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_chain::{DeviceId, EditId, Height};

use super::CatalogError;
use super::replay::Working;
use super::row::{HistoryRow, PhotoRow, RelabelRow};
use crate::label::{LabelKind, LabelRename};
use crate::level::FeatureLevel;
use crate::merge::{Author, Stamp};
use crate::payload::ActionName;
use crate::photo::Undone;
use crate::photo_id::PhotoId;
use crate::settings::SettingsChange;

/// The position of an edit: its block's height, and its index in that block. Pending edits are above all blocks, in
/// the order in which they were written.
pub(super) type EditPosition = (Height, u32);

/// One edit of an action: its position, and the photo that it added, or `None` if it changed photos.
pub(super) type Step = (EditPosition, Option<PhotoId>);

/// An edit that renamed a label: its position, author and content.
pub(super) type Moved = (EditPosition, Stamp, LabelRename);

/// Result of a device's check of its originals.
pub(super) struct Verified {
    /// The first block whose originals were checked.
    pub(super) from: Height,
    /// The last block whose originals were checked.
    pub(super) height: Height,
    /// When the check finished, in Unix milliseconds.
    pub(super) verified_ms: i64,
    /// Originals that were missing or damaged.
    pub(super) missing: Vec<PhotoId>,
    /// Whether this continues the list of the previous edit.
    pub(super) more: bool,
}

/// The state to which edits are applied. Methods fail only if the file cannot be read or written.
pub(super) trait ReplayState {
    /// A photo's row.
    fn photo(&self, id: &PhotoId) -> Result<Option<PhotoRow>, CatalogError>;

    /// Stores changed photos, and updates everything that lists or counts them.
    fn put_photos(&mut self, changed: &BTreeMap<PhotoId, Working>) -> Result<(), CatalogError>;

    /// The payload of the edit at this position.
    fn payload(&self, at: EditPosition) -> Result<Option<Vec<u8>>, CatalogError>;

    /// Stores the payload of an edit.
    fn put_payload(&mut self, at: EditPosition, raw: &[u8]) -> Result<(), CatalogError>;

    /// The feature level that determines which rules apply.
    fn level(&self) -> Result<FeatureLevel, CatalogError>;

    /// Records which feature level a device supports.
    fn put_supported(&mut self, device: DeviceId, level: FeatureLevel) -> Result<(), CatalogError>;

    /// The effect of an edit on a photo.
    fn history(&self, id: &PhotoId, at: EditPosition) -> Result<Option<HistoryRow>, CatalogError>;

    /// Records the effect of an edit on a photo.
    fn put_history(
        &mut self,
        id: &PhotoId,
        at: EditPosition,
        row: HistoryRow,
    ) -> Result<(), CatalogError>;

    /// Records that an edit belongs to an action.
    fn put_step(&mut self, name: ActionName, step: Step) -> Result<(), CatalogError>;

    /// Removes and returns the edits of an action in chain order, so that none can be undone twice.
    fn take_steps(&mut self, name: ActionName) -> Result<Vec<Step>, CatalogError>;

    /// The photos with a label that `moved` affects, including the trash.
    fn labelled(&self, moved: &LabelRename) -> Result<BTreeSet<PhotoId>, CatalogError>;

    /// The explicitly created labels that `moved` affects.
    fn made(&self, moved: &LabelRename) -> Result<Vec<String>, CatalogError>;

    /// Records that a label was created, or removes that record; returns whether it existed.
    fn make(&mut self, list: LabelKind, label: &str, made: bool) -> Result<bool, CatalogError>;

    /// Records an edit of a list of labels, and the photos whose labels it changed.
    fn put_relabel(
        &mut self,
        at: EditPosition,
        row: RelabelRow,
        photos: Vec<PhotoId>,
    ) -> Result<(), CatalogError>;

    /// Removes and returns an edit of a list of labels, and the photos whose labels it changed.
    fn take_relabel(
        &mut self,
        at: EditPosition,
    ) -> Result<Option<(RelabelRow, Vec<PhotoId>)>, CatalogError>;

    /// Renames in blocks above a height, in chain order.
    fn moves_above(&self, height: Height) -> Result<Vec<Moved>, CatalogError>;

    /// Records that these originals were verified in a bucket at that time, in Unix milliseconds.
    fn put_stored(
        &mut self,
        bucket: &str,
        originals: &[PhotoId],
        verified_ms: i64,
    ) -> Result<(), CatalogError>;

    /// Records that a bucket may still hold an original that was purged at that height.
    fn put_leftover(
        &mut self,
        bucket: &str,
        id: &PhotoId,
        generation: Height,
        height: Height,
    ) -> Result<(), CatalogError>;

    /// Removes that record, unless it was made after `seen`.
    fn take_leftover(
        &mut self,
        bucket: &str,
        id: &PhotoId,
        generation: Height,
        seen: Height,
    ) -> Result<(), CatalogError>;

    /// Records that a bucket's copy of an original is missing or damaged. Does nothing if no copy is known.
    fn take_stored(&mut self, bucket: &str, id: &PhotoId) -> Result<(), CatalogError>;

    /// Records the result of a device's check of its originals.
    fn put_verified(&mut self, device: DeviceId, found: &Verified) -> Result<(), CatalogError>;

    /// Records that a device downloaded and hashed an original at that time, in Unix milliseconds.
    fn put_held(
        &mut self,
        device: DeviceId,
        id: &PhotoId,
        verified_ms: i64,
    ) -> Result<(), CatalogError>;

    /// Records that a device no longer holds an original, unless it has the last known copy.
    fn put_dropped(
        &mut self,
        device: DeviceId,
        id: &PhotoId,
        photo: &PhotoRow,
    ) -> Result<(), CatalogError>;

    /// Records that a device's copy of an original is missing or damaged, whether or not there are others.
    fn put_lost(&mut self, device: DeviceId, id: &PhotoId) -> Result<(), CatalogError>;

    /// Records that a photo was purged at that height. Removes the records of its copies on devices, and marks the
    /// copies of this generation in buckets for deletion.
    fn put_purged(
        &mut self,
        height: Height,
        id: &PhotoId,
        generation: Height,
    ) -> Result<(), CatalogError>;

    /// Removes the record that a photo was purged at that height, because its file was added again.
    fn take_purged(&mut self, height: Height, id: &PhotoId) -> Result<(), CatalogError>;

    /// Applies a change of the household's settings.
    fn put_settings(&mut self, author: &Author, change: SettingsChange)
    -> Result<(), CatalogError>;

    /// Records the result of an undo.
    fn put_undone(&mut self, undo: EditId, undone: Undone) -> Result<(), CatalogError>;

    /// Writes or removes a row of the notes about uploads.
    fn put_upload_note(&mut self, row: super::upload_notes::Row) -> Result<(), CatalogError>;
}
