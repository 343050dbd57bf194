//! The values of table rows, and their encoding.

use std::collections::BTreeSet;

use kinfolio_edits::burst;
use kinfolio_edits::guess::{Guess, GuessSource};
use kinfolio_edits::ids::{FileHash, ImportId};
use kinfolio_edits::label::{LabelKind, LabelRename};
use kinfolio_edits::merge::{Annotations, PENDING, PreviousValues, Stamp};
use kinfolio_edits::payload::PhotoAdded;
use kinfolio_edits::photo::{Field, FieldValue, PhotoFile, TimelineRow, Written};
use kinfolio_edits::whole_photo::Clues;
use kinfolio_metadata::{
    Adjustments, Drawing, Frame, Kind, Metadata, Precision, READING_REVISION, Reframing,
    TakenSource, WallTime,
};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::CatalogError;
use crate::state::EditPosition;
use crate::versions::{Arrival, Lineage, Version};

/// Most rows fit into this, so their buffer never has to grow.
const ROW_BYTES_USUAL: usize = 1_024;

/// A photo without the facts from its file. It is small, because every change rewrites it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct PhotoRow {
    /// The height at which it was added first. Unlike `added`, it stays the same after a purge, so keys can have it.
    pub(super) first_height: u64,
    pub(super) added: Stamp,
    /// Position of the edit that contains its facts.
    pub(super) facts: EditPosition,
    /// Position of the edit with what a later version read from the file.
    pub(super) reread: Option<EditPosition>,
    /// Position of the edit with what its picture has shown, if its facts lack that.
    pub(super) drawn: Option<EditPosition>,
    /// The revision of the rules by which the file was read last.
    pub(super) revision: u32,
    /// `None` while the photo is pending.
    pub(super) added_ms: Option<i64>,
    pub(super) changed: u64,
    pub(super) import: ImportId,
    /// The height at which it was purged, unless its file has been added again since.
    pub(super) purged: Option<u64>,
    pub(super) removal: Removal,
    /// The height at which it was purged before its file was added again; 0 if it never was.
    pub(super) generation: u64,
    /// The folders in which its file was found again.
    pub(super) folders: BTreeSet<String>,
    sketch: TimelineFacts,
    clues: Clues,
    pub(super) annotations: Annotations,
    pub(super) version: Version,
    pub(super) lineage: Lineage,
    /// How its picture lies in that of the first version, unless it has the same data.
    pub(super) frame: Option<Frame>,
}

/// What decides whether a file may go, besides its annotations.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Removal {
    /// The other files of its photo, as they were when one of them was removed. Whole photos do not span the trash.
    pub(super) siblings: Vec<FileHash>,
    /// Whether more than one source has brought it.
    pub(super) is_delivered_again: bool,
    /// Set while it is purged.
    pub(super) purge: Option<Purge>,
}

/// A purge that has taken effect.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Purge {
    pub(super) by: Stamp,
    /// Whether somebody worked on the photo without knowing of the purge.
    pub(super) is_contested: bool,
    /// The devices that could not bring the original back by themselves.
    pub(super) without_copy: Vec<[u8; 16]>,
}

/// The facts that the timeline needs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct TimelineFacts {
    taken_at: WallTime,
    is_file_time: bool,
    is_undrawn: bool,
    duration_ms: Option<u64>,
    kind: Kind,
    ratio: f32,
    thumbhash: Vec<u8>,
    camera: u32,
    is_in_burst: bool,
    likeness: Option<u64>,
    has_motion: bool,
}

/// What decides to which other files a file belongs.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Standing<'a> {
    pub(super) clues: &'a Clues,
    pub(super) is_trashed: bool,
    pub(super) is_separate: bool,
}

fn ratio(width: u32, height: u32) -> f32 {
    if width == 0 || height == 0 {
        1.0
    } else {
        (f64::from(width) / f64::from(height)) as f32
    }
}

impl TimelineFacts {
    fn of(metadata: &Metadata) -> TimelineFacts {
        TimelineFacts {
            taken_at: metadata.taken.at,
            is_file_time: metadata.taken.source == TakenSource::FileTime,
            duration_ms: metadata.duration_ms,
            kind: metadata.kind,
            ratio: ratio(metadata.width, metadata.height),
            is_undrawn: metadata.is_undrawn,
            thumbhash: metadata.thumbhash.clone(),
            camera: burst::camera(metadata),
            is_in_burst: !metadata.grouping.burst.is_empty(),
            likeness: metadata.likeness,
            has_motion: metadata.motion.is_some(),
        }
    }
}

impl PhotoRow {
    pub(super) fn new(
        photo: &PhotoAdded,
        facts: EditPosition,
        added: Stamp,
        added_ms: Option<i64>,
    ) -> PhotoRow {
        PhotoRow {
            first_height: added.height,
            added,
            facts,
            reread: None,
            drawn: None,
            revision: photo.metadata.revision,
            added_ms,
            changed: added.height,
            import: photo.import,
            purged: None,
            removal: Removal::default(),
            generation: 0,
            folders: BTreeSet::new(),
            sketch: TimelineFacts::of(&photo.metadata),
            clues: Clues::of(photo),
            annotations: Annotations::default(),
            version: Version::default(),
            lineage: Lineage::default(),
            frame: None,
        }
    }

    /// Takes all that belongs to the photo, and not to one file, from the row of another version.
    pub(super) fn take_photo(&mut self, from: &mut PhotoRow) {
        let first = from.arrival();
        self.lineage = std::mem::take(&mut from.lineage);
        self.lineage.first = Some(first);
        let left = std::mem::replace(&mut self.annotations, std::mem::take(&mut from.annotations));
        if let Some(by) = self.reframing_from(from) {
            from.annotations = self.annotations.reframe(by, left);
        }
        self.folders = std::mem::take(&mut from.folders);
        self.clues = from.clues.clone();
        self.removal.siblings = std::mem::take(&mut from.removal.siblings);
        self.removal.is_delivered_again = from.removal.is_delivered_again;
    }

    /// Makes it a photo of its own again, after it was a version of another one.
    pub(super) fn start_alone(&mut self, photo: &PhotoAdded) {
        self.clues = Clues::of(photo);
        self.lineage.first = None;
    }

    /// How its picture lies in that of the first version.
    pub(super) fn frame(&self) -> Frame {
        self.frame
            .unwrap_or_else(|| Frame::of(self.version.picture.as_ref()))
    }

    /// How its picture is turned or cropped against that of another version.
    pub(super) fn reframing_from(&self, other: &PhotoRow) -> Option<Reframing> {
        Reframing::between(other.frame(), self.frame())
    }

    /// How the first version of its photo came into the library.
    pub(super) fn arrival(&self) -> Arrival {
        self.lineage.first.unwrap_or(Arrival {
            by: self.added,
            block_time_ms: self.added_ms,
            import: self.import,
        })
    }

    /// Whether it is the current version of a photo that is not purged.
    pub(super) fn is_current(&self) -> bool {
        self.purged.is_none() && self.version.current.is_none()
    }

    /// Whether it is in the trash as the copy of another photo.
    pub(super) fn is_tidied_away(&self) -> bool {
        let by = self.lineage.tidied_by;
        self.annotations.trashed() && by.is_some_and(|by| self.annotations.is_unwanted_by(&by))
    }

    fn has_only_file_time(&self) -> bool {
        self.sketch.is_file_time && self.lineage.taken_at.is_none()
    }

    /// Takes the facts from this edit. `reread` is its position if it has read the file again.
    pub(super) fn take_facts(&mut self, metadata: &Metadata, reread: Option<EditPosition>) {
        self.sketch = TimelineFacts::of(metadata);
        self.clues.take(metadata);
        self.reread = reread;
        self.drawn = None;
    }

    /// Takes what its picture has shown from the edit at this position.
    pub(super) fn take_drawing(&mut self, drawing: Drawing, at: EditPosition) {
        self.sketch.ratio = ratio(drawing.width, drawing.height);
        (self.sketch.thumbhash, self.sketch.likeness) = (drawing.thumbhash, drawing.likeness);
        self.sketch.is_undrawn = false;
        self.drawn = Some(at);
    }

    /// Whether its picture still has to be decoded.
    pub(super) fn is_undrawn(&self) -> bool {
        self.purged.is_none() && self.sketch.is_undrawn
    }

    /// Whether this version would read more from the file than what is known.
    pub(super) fn is_outdated(&self) -> bool {
        self.purged.is_none() && self.revision < READING_REVISION
    }

    /// What its record says about other files, also after a purge.
    pub(super) fn clues(&self) -> &Clues {
        &self.clues
    }

    /// `None` for a purged photo, and for a version that is not shown.
    pub(super) fn standing(&self) -> Option<Standing<'_>> {
        self.is_current().then_some(Standing {
            clues: &self.clues,
            is_trashed: self.annotations.trashed(),
            is_separate: self.annotations.is_separate(),
        })
    }

    /// Whether it is a picture with previews, and neither in the trash nor purged.
    pub(super) fn is_shown_picture(&self) -> bool {
        let is_picture = matches!(self.sketch.kind, Kind::Photo | Kind::Raw | Kind::Video)
            && !self.sketch.thumbhash.is_empty();
        is_picture && self.is_current() && !self.annotations.trashed()
    }

    /// The hash of its picture, unless that has one colour. Different photos can be equally black.
    pub(super) fn telling_picture(&self) -> Option<[u8; 16]> {
        let is_blank = self.sketch.likeness.is_none() && !self.sketch.thumbhash.is_empty();
        Some(self.version.picture.as_ref()?.hash.0).filter(|_| !is_blank)
    }

    pub(super) fn is_video(&self) -> bool {
        self.sketch.kind == Kind::Video
    }

    pub(super) fn taken_at(&self) -> WallTime {
        let guessed = self.guessed_time().map(|guess| guess.value);
        self.annotations
            .taken_at()
            .or(guessed)
            .or(self.lineage.taken_at)
            .unwrap_or(self.sketch.taken_at)
    }

    /// The guessed capture time, if that is the one that counts.
    pub(super) fn guessed_time(&self) -> Option<Guess<WallTime>> {
        let guess = *self.annotations.guessed_time.value()?;
        let beats_file = self.has_only_file_time() || guess.source == GuessSource::Clock;
        (beats_file && self.annotations.taken_at().is_none()).then_some(guess)
    }

    /// Whether more is known than the time of its file.
    pub(super) fn has_date(&self) -> bool {
        !self.has_only_file_time()
            || self.annotations.taken_at().is_some()
            || self.guessed_time().is_some()
    }

    pub(super) fn kind(&self) -> Kind {
        self.sketch.kind
    }

    /// Remembers another folder. Returns whether it is new.
    pub(super) fn add_folder(&mut self, folder: &str) -> bool {
        !folder.is_empty()
            && self.folders.len() < PhotoFile::OTHER_FOLDERS_MAX
            && self.folders.insert(folder.to_owned())
    }

    /// All its labels.
    pub(super) fn labels(&self) -> impl Iterator<Item = (LabelKind, &str)> {
        let lists = LabelKind::ALL.into_iter();
        lists.flat_map(|list| {
            self.annotations
                .labels(list)
                .names()
                .map(move |label| (list, label))
        })
    }

    pub(super) fn timeline(&self) -> TimelineValue {
        let adjustments = self.annotations.adjustments();
        TimelineValue {
            offset_minutes: self.taken_at().offset_minutes,
            precision: self.taken_at().precision,
            kind: self.sketch.kind,
            ratio: adjustments.ratio(self.sketch.ratio),
            adjustments: Some(adjustments).filter(|adjustments| !adjustments.is_none()),
            thumbhash: self.sketch.thumbhash.clone(),
            camera: self.clues.own_camera(self.sketch.camera),
            is_in_burst: self.sketch.is_in_burst,
            likeness: self.sketch.likeness,
            has_motion: self.sketch.has_motion,
            duration_ms: self.sketch.duration_ms,
            favorite: self.annotations.favorite(),
            rating: self.annotations.rating(),
        }
    }
}

/// A [`TimelineRow`] without the parts that are in its key.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct TimelineValue {
    offset_minutes: Option<i16>,
    precision: Precision,
    adjustments: Option<Adjustments>,
    kind: Kind,
    ratio: f32,
    thumbhash: Vec<u8>,
    camera: u32,
    is_in_burst: bool,
    likeness: Option<u64>,
    has_motion: bool,
    duration_ms: Option<u64>,
    favorite: bool,
    rating: u8,
}

impl TimelineValue {
    pub(super) fn row(self, wall_ms: i64, id: FileHash) -> TimelineRow {
        TimelineRow {
            id,
            taken_at: WallTime {
                wall_ms,
                offset_minutes: self.offset_minutes,
                precision: self.precision,
            },
            kind: self.kind,
            ratio: self.ratio,
            adjustments: self.adjustments.unwrap_or_default(),
            thumbhash: self.thumbhash,
            camera: self.camera,
            is_in_burst: self.is_in_burst,
            likeness: self.likeness,
            has_motion: self.has_motion,
            duration_ms: self.duration_ms,
            parts: Vec::new(),
            favorite: self.favorite,
            rating: self.rating,
            pending: false,
        }
    }
}

/// One edit in the history of a photo.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct HistoryRow {
    pub(super) by: Stamp,
    /// `None` while the edit is pending.
    pub(super) block_time_ms: Option<i64>,
    /// When it was written, by its device's clock.
    pub(super) written_ms: Option<i64>,
    pub(super) what: HistoryKind,
}

/// The kind of edit. The content of a change is in the table of edits.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum HistoryKind {
    Added,
    AddedAgain(PreviousValues),
    Changed {
        unseen: Vec<UnseenRow>,
        /// The data needed to undo it.
        before: PreviousValues,
    },
    /// The file was imported again with other details; these are in the table of edits.
    Found(PreviousValues),
    /// A later version has read the file again; the result is in the table of edits. Contains the position of the edit
    /// that had done so before, and what its details have replaced.
    Reread(Option<EditPosition>, PreviousValues),
    /// Some of its labels were renamed; the details are in the table of edits.
    Relabelled(PreviousValues),
    /// This edit was undone.
    Undone(Stamp),
    /// The original was deleted on all devices.
    Purged,
    /// Another program has written into the file; the details are in the table of edits.
    FileChanged,
}

/// An edit of a list of labels.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct RelabelRow {
    pub(super) by: Stamp,
    /// The rename; `None` if the edit creates a label.
    pub(super) moved: Option<LabelRename>,
    /// The labels that it added to or removed from the list, each with whether it existed before.
    pub(super) made: Vec<(LabelKind, String, bool)>,
}

/// A replaced value that the edit's author had not seen.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct UnseenRow {
    field: Field,
    value: FieldValue,
    by: Stamp,
}

impl UnseenRow {
    pub(super) fn new((field, written): (Field, Written)) -> UnseenRow {
        UnseenRow {
            field,
            value: written.value,
            by: Stamp::new(written.edit, written.height.unwrap_or(PENDING)),
        }
    }

    pub(super) fn written(self) -> (Field, Written) {
        let written = Written {
            value: self.value,
            edit: self.by.edit(),
            height: self.by.block(),
        };
        (self.field, written)
    }
}

/// Encodes a row. This cannot fail for the plain values in rows.
pub(super) fn encode<T: Serialize>(row: &T, table: &'static str) -> Result<Vec<u8>, CatalogError> {
    postcard::to_extend(row, Vec::with_capacity(ROW_BYTES_USUAL))
        .map_err(|_| CatalogError::Row(table))
}

/// Decodes a row.
pub(super) fn decode<T: DeserializeOwned>(
    bytes: &[u8],
    table: &'static str,
) -> Result<T, CatalogError> {
    postcard::from_bytes(bytes).map_err(|_| CatalogError::Row(table))
}
