//! Read results of the catalogue: records, timeline rows, counts and history.
//!
//! These are plain values, independent of how they are stored or computed.

use kinfolio_chain::{DeviceId, EditId, Height};
use kinfolio_metadata::{Adjustments, Kind, Metadata, Position, Variant, WallTime, YearMonth};
use serde::{Deserialize, Serialize};

pub use crate::conflict::{Conflict, Field, FieldValue, Written};
use crate::guess::{Answer, Guess, GuessSource};
use crate::ids::{FileHash, ImportId};
use crate::label::{LabelKind, LabelRename};
use crate::own_place::{OwnPlace, PlaceChange};
use crate::payload::version::FileChange;
use crate::payload::{ActionName, PhotoChange};
use crate::whole_photo::Role;

/// The endings of what people write themselves, and of tracks.
const DOCUMENTS: [&str; 14] = [
    "txt", "md", "rtf", "gpx", "doc", "docx", "odt", "xls", "xlsx", "ods", "ppt", "pptx", "odp",
    "pages",
];

/// The record of one file, at the catalogue's height. What people call a photo can have several files, as a Live Photo
/// does: see [`crate::whole_photo`].
#[derive(Clone, Debug, PartialEq)]
pub struct PhotoFile {
    /// The SHA-256 of the original's bytes.
    pub id: FileHash,
    /// The import that first added it.
    pub import: ImportId,
    /// All its [versions](crate::version), the latest one last; empty if it is the only one.
    pub versions: Vec<FileHash>,
    /// The version that is shown instead of it. All that people have recorded is from that one.
    pub current_version: Option<FileHash>,
    /// The file's name.
    pub name: String,
    /// Its folder, relative to the imported path.
    pub folder: String,
    /// The other folders in which its file was found, sorted.
    pub other_folders: Vec<String>,
    /// Size of the original in bytes.
    pub size: u64,
    /// What the import read from the file. Users may have changed the capture time and the position since.
    pub metadata: Metadata,
    /// The current capture time.
    pub taken_at: WallTime,
    /// Whether a user set `taken_at`.
    pub taken_by_hand: bool,
    /// Where `taken_at` came from, if it is an accepted guess.
    pub taken_guess: Option<GuessSource>,
    /// `false` if `taken_at` is only the time of its file.
    pub has_date: bool,
    /// The current position.
    pub position: Option<Position>,
    /// Whether a user set or removed `position`.
    pub position_by_hand: bool,
    /// Where `position` came from, if it is an accepted guess.
    pub position_guess: Option<GuessSource>,
    /// The region or country of its trip, if nothing else says where it was taken.
    pub trip_area: Option<Guess<Position>>,
    /// What people have answered to proposals about it.
    pub answers: Vec<Answer>,
    /// The household's own places that it lies in, the smallest first.
    pub own_places: Vec<OwnPlace>,
    /// Its tags, sorted.
    pub tags: Vec<String>,
    /// The albums that contain it, sorted.
    pub albums: Vec<String>,
    /// The people in it, sorted.
    pub people: Vec<String>,
    /// The custom fields with a value, by name.
    pub fields: Vec<(String, String)>,
    /// Its caption, or empty.
    pub caption: String,
    /// Its title, or empty.
    pub title: String,
    /// 1 to 5, or 0 for none.
    pub rating: u8,
    /// Whether it is a favourite.
    pub favorite: bool,
    /// Whether it is in the trash.
    pub trashed: bool,
    /// Whether somebody has taken it out of the trash, or has kept it in place of its look-alikes.
    pub is_kept: bool,
    /// Whether it is hidden. That is the same for all files of a photo.
    pub hidden: bool,
    /// Whether it is left out of the timeline. That is the same for all files of a photo.
    pub archived: bool,
    /// How it is shown.
    pub adjustments: Adjustments,
    /// Whether its original was deleted on all devices. Lists and searches no longer include it.
    pub purged: bool,
    /// Conflicting values that a user has to resolve.
    pub conflicts: Vec<Conflict>,
    /// The device that first added it.
    pub added_by: DeviceId,
    /// The phone, program or link that sent it to that device. `None` if it was imported there.
    pub sender: Option<crate::SenderId>,
    /// When it came into the library, in Unix milliseconds. Its block can be weeks later, while another PC is off.
    pub arrived_ms: Option<i64>,
    /// The height of the block that first added it; `None` while that edit is pending.
    pub block: Option<Height>,
    /// That block's time, in Unix milliseconds; `None` while that edit is pending.
    pub added_ms: Option<i64>,
    /// The height of the block that last changed it; `None` while a change is pending.
    pub changed: Option<Height>,
    /// Whether the record includes edits of this device that are not in a block yet.
    pub pending: bool,
}

impl PhotoFile {
    /// Whether it is a file that may contain or describe other photos of the library. Kinfolio does not know what is
    /// in an archive, a catalogue or an unknown file, so the rule lists only the files that are not.
    pub fn may_be_about_others(&self) -> bool {
        if self.metadata.kind != Kind::File {
            return false;
        }
        let ending = self.name.rsplit_once('.').map_or("", |(_, ending)| ending);
        let is_document = self.metadata.mime.starts_with("audio/")
            || self.metadata.mime == "application/pdf"
            || DOCUMENTS.iter().any(|one| one.eq_ignore_ascii_case(ending));
        !is_document || self.metadata.grouping.variant == Variant::Notes
    }

    /// Whether it is neither purged nor an earlier version, so that lists and searches have it.
    pub fn is_current(&self) -> bool {
        !self.purged && self.current_version.is_none()
    }

    /// The id of the version that is shown.
    pub fn current(&self) -> FileHash {
        self.current_version.unwrap_or(self.id)
    }

    /// Most folders that a photo remembers besides its first one.
    pub const OTHER_FOLDERS_MAX: usize = 100;

    /// All folders in which its file was found, the first one first.
    pub fn folders(&self) -> impl Iterator<Item = &String> {
        [&self.folder]
            .into_iter()
            .chain(&self.other_folders)
            .filter(|folder| !folder.is_empty())
    }

    /// Its width and height in pixels with its adjustments; 0 if unknown.
    pub fn shown_size(&self) -> (u32, u32) {
        self.adjustments
            .size((self.metadata.width, self.metadata.height))
    }

    /// The name of the smallest own place that it lies in.
    pub fn own_place(&self) -> Option<&str> {
        Some(&self.own_places.first()?.name)
    }

    /// The names of its place that came with its file. They count until it gets a position, or somebody removes that.
    pub fn typed_place(&self) -> Option<&str> {
        let counts = self.position.is_none() && !self.position_by_hand;
        Some(&*self.metadata.typed_place).filter(|names| counts && !names.is_empty())
    }

    /// What it is among the files of its photo.
    pub fn role(&self) -> Role {
        Role::of(&self.name, self.metadata.kind).as_variant(self.metadata.grouping.variant)
    }

    /// The record of a purged photo for somebody who may only know that it was there.
    #[must_use]
    pub fn without_details(self) -> Self {
        let metadata = Metadata {
            exif: Default::default(),
            position: None,
            altitude_m: None,
            title: String::new(),
            typed_place: String::new(),
            thumbhash: Vec::new(),
            contents: None,
            ..self.metadata
        };
        Self {
            name: String::new(),
            folder: String::new(),
            other_folders: Vec::new(),
            metadata,
            position: None,
            trip_area: None,
            own_places: Vec::new(),
            tags: Vec::new(),
            albums: Vec::new(),
            people: Vec::new(),
            fields: Vec::new(),
            caption: String::new(),
            title: String::new(),
            conflicts: Vec::new(),
            ..self
        }
    }

    /// Whether it is a picture, which can have adjustments.
    pub fn is_picture(&self) -> bool {
        matches!(self.metadata.kind, Kind::Photo | Kind::Raw)
    }
}

/// A file that belongs to a photo or video and is not shown on its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    /// The file's id.
    pub id: FileHash,
    /// What it is.
    pub role: Role,
}

/// The details that the timeline needs to lay out a photo and draw a placeholder.
#[derive(Clone, Debug, PartialEq)]
pub struct TimelineRow {
    /// The photo's id.
    pub id: FileHash,
    /// The capture time.
    pub taken_at: WallTime,
    /// The kind of file.
    pub kind: Kind,
    /// Aspect ratio as displayed (width / height); 1 if unknown.
    pub ratio: f32,
    /// How it is shown.
    pub adjustments: Adjustments,
    /// A thumbhash, or empty.
    pub thumbhash: Vec<u8>,
    /// A number that distinguishes cameras, see [`burst`](crate::burst); 0 if the camera is unknown.
    pub camera: u32,
    /// Whether another program had it in a burst. `camera` then stands for that burst.
    pub is_in_burst: bool,
    /// Its perceptual hash, see [`Metadata::likeness`].
    pub likeness: Option<u64>,
    /// Whether its file contains a short video.
    pub has_motion: bool,
    /// See [`Metadata::duration_ms`].
    pub duration_ms: Option<u64>,
    /// The files that belong to it; only in a list of whole photos.
    pub parts: Vec<Part>,
    /// Whether it is a favourite.
    pub favorite: bool,
    /// 1 to 5, or 0 for none.
    pub rating: u8,
    /// Whether the row includes edits of this device that are not in a block yet.
    pub pending: bool,
}

/// Number of photos in a month, without the trash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MonthCount {
    /// The month in the cameras' local time.
    pub month: YearMonth,
    /// At least 1.
    pub count: u64,
}

/// Number of photos with a label, without the trash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabelCount {
    /// The full label, for example `holiday/greece`.
    pub name: String,
    /// Photos with exactly this label; 0 if it was created but no photo has it.
    pub count: u64,
}

/// One edit in the history of a photo.
#[derive(Clone, Debug, PartialEq)]
pub struct HistoryEntry {
    /// The edit's id, which includes its author's device.
    pub edit: EditId,
    /// The block that contains it; `None` while it is pending.
    pub height: Option<Height>,
    /// That block's time, in Unix milliseconds; `None` while it is pending.
    pub block_time_ms: Option<i64>,
    /// When it was written, in Unix milliseconds by its device's clock; `None` if no user caused it.
    pub written_ms: Option<i64>,
    /// The phone on which a person made this change.
    pub phone: Option<crate::SenderId>,
    /// Its effect.
    pub what: HistoryEvent,
}

/// The effect of an edit on a photo.
#[derive(Clone, Debug, PartialEq)]
pub enum HistoryEvent {
    /// The photo was added to the library.
    Added,
    /// The same file was imported again.
    AddedAgain,
    /// The file was imported again with these details. They filled empty values; different ones are kept beside the
    /// existing values.
    Found(Box<PhotoChange>),
    /// A later version has read the file again, with this result and these new tags, stars and texts.
    Reread(Box<Metadata>, Option<Box<PhotoChange>>),
    /// The photo was changed.
    Changed {
        /// The change.
        change: Box<PhotoChange>,
        /// Other values that the author had not seen.
        unseen: Vec<(Field, Written)>,
        /// Whether the change says that the photo is to stay, although it was not in the trash. Keeping the best of
        /// several look-alikes does that.
        is_kept: bool,
    },
    /// Some of its labels were renamed, merged or removed.
    Relabelled(LabelRename),
    /// An earlier edit was undone, except for values that had changed since. If that edit added the photo, it moved
    /// to the trash.
    Undone {
        /// The undone edit. If several edits of the action affected the photo, this is the first one.
        edit: EditId,
    },
    /// Its original was deleted on all devices.
    Purged,
    /// Another program has written into its file or sidecar. Values that people had set stayed.
    FileChanged(Box<FileChange>),
}

/// A single user action, which may consist of several edits and can be undone.
#[derive(Clone, Debug, PartialEq)]
pub struct Action {
    /// Its id.
    pub name: ActionName,
    /// What it did.
    pub kind: ActionKind,
    /// Number of affected photos.
    pub photos: u64,
    /// When its last edit was written, in Unix milliseconds by its device's clock.
    pub written_ms: Option<i64>,
}

/// The kind of an action.
#[derive(Clone, Debug, PartialEq)]
pub enum ActionKind {
    /// Photos were added.
    Added,
    /// Photos were changed, all in the same way.
    Changed(Box<PhotoChange>),
    /// A later version has read the files of photos again, and found better values.
    Reread,
    /// A label was created.
    LabelMade {
        /// Its list.
        list: LabelKind,
        /// The label.
        label: String,
    },
    /// A label was renamed, merged or removed.
    LabelMoved(LabelRename),
    /// An own place was made, changed or removed.
    Place(PlaceChange),
}

/// Result of an undo, in photos.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Undone {
    /// Photos on which something was undone.
    pub undone: u64,
    /// Photos that were left unchanged, because all affected values had changed since.
    pub skipped: u64,
}
