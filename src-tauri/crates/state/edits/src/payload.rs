//! Edits of the library as domain types, and their encoding in the chain.
//!
//! Contains the protobuf messages (only in [`wire`]) and the limits of every value. The effect of a change on a photo
//! is in [`crate::merge`].

mod change;
pub mod version;
mod wire;

use std::collections::BTreeMap;

use bytes::Bytes;
use kinfolio_chain::{Batch, Block, DeviceId, Height, Payload, Summary};
pub use kinfolio_common::limits::CAPTION_CHARS_MAX;
use kinfolio_metadata::{Contents, Drawing, Metadata};

use crate::cloud_link::{self, CloudLinkId};
use crate::folder_in_place::FolderRecord;
pub use crate::ids::ActionName;
use crate::ids::{ActionId, FileHash, ImportId};
use crate::label::{LabelKind, LabelRename};
use crate::own_place::PlaceChange;
use crate::paused_access::{PausedAccess, SecretHashes};
use crate::publication::Publication;
use crate::rules::RulesVersion;
use crate::settings::SettingsChange;
use crate::standing::Report;
use crate::upload_note::{SenderId, UploadNote};
use crate::waiting::{WaitingChange, WaitingId};
use version::{FileChange, FileMove};

pub use change::{ChangeError, PhotoChange, labels};
pub use wire::DecodeError;

/// The highest rating; 0 means none.
pub const RATING_MAX: u8 = 5;

/// One edit of the library.
#[derive(Clone, Debug, PartialEq)]
pub enum LibraryEdit {
    /// An original was added to the library.
    PhotoAdded(Box<PhotoAdded>),
    /// One change to any number of photos.
    Change {
        /// Which photos.
        photos: Vec<FileHash>,
        /// What changes on each of them.
        change: PhotoChange,
    },
    /// Details from a file whose photo is already in the library. Labels are added and empty values are filled.
    /// Existing values stay, and different ones from the file are kept beside them as conflicts.
    Found {
        /// Which photos.
        photos: Vec<FileHash>,
        /// Details that apply to each of them.
        change: PhotoChange,
    },
    /// A later version has read the files of photos again. The result replaces what was read before, once per photo
    /// and revision. Changes by people stay.
    Reread {
        /// The [`READING_REVISION`](kinfolio_metadata::READING_REVISION) of that version.
        revision: u32,
        /// Which photos.
        photos: Vec<FileHash>,
        /// What was read; `None` if nothing is better than before. Without EXIF fields, the existing ones stay.
        metadata: Option<Box<Metadata>>,
        /// Only with `metadata`: the tags, stars and texts that were not read before.
        /// [`Annotations::take_reread`](crate::merge::Annotations::take_reread) says which of them count.
        details: Option<Box<PhotoChange>>,
    },
    /// The picture of a photo that [is undrawn](Metadata::is_undrawn) was decoded. Any other stays as it is. It is no
    /// work on the photo, and cannot be undone.
    Drawn(FileHash, Drawing),
    /// Another program has changed a sidecar, or has made a file into one that the library has. A new file has this in
    /// [`PhotoAdded::change`]. It is no work on the photo, and cannot be undone.
    FileChanged(Box<FileChange>),
    /// The contents of a file that was added without them. The first of these edits counts.
    ContentsRead(FileHash, Box<Contents>),
    /// Files in place have another folder or name.
    FilesMoved(FileMove),
    /// A label was created, with or without photos.
    LabelMade {
        /// Its list.
        list: LabelKind,
        /// The label.
        label: String,
    },
    /// A label is renamed, merged with another, or removed from all photos. If another device still uses the old name
    /// without knowing of this edit, the new name applies.
    LabelMoved(LabelRename),
    /// Originals were uploaded to a backup, read back and verified.
    Stored {
        /// The backup's address.
        backup: String,
        /// Which originals.
        originals: Vec<FileHash>,
        /// Their generation: 0, or the height at which they were purged before they were added again.
        generation: Height,
        /// When the last of them was verified, in Unix milliseconds.
        verified_ms: i64,
    },
    /// Purged originals were deleted from a backup.
    Deleted {
        /// The backup's address.
        backup: String,
        /// Which originals.
        originals: Vec<FileHash>,
        /// Their generation, as in [`LibraryEdit::Stored`].
        generation: Height,
        /// The chain height that the author had seen when the deletion started.
        seen: Height,
    },
    /// The author has hashed all originals added between two heights, and has intact copies of all except `missing`.
    Verified {
        /// The first block. If it is 0, earlier reports no longer count.
        from: Height,
        /// The last block.
        height: Height,
        /// When the check finished, in Unix milliseconds.
        verified_ms: i64,
        /// Originals that are missing or damaged.
        missing: Vec<FileHash>,
        /// Whether this continues the report of the previous edit.
        more: bool,
    },
    /// The author changes which originals it keeps. Each dropped original counts as removed only if another copy is
    /// known, so that the last copy is never dropped.
    Kept {
        /// Originals that were downloaded and verified.
        held: Vec<FileHash>,
        /// Originals that the author no longer wants to keep.
        dropped: Vec<FileHash>,
        /// When the last downloaded original was hashed, in Unix milliseconds.
        verified_ms: i64,
    },
    /// Recorded copies of originals are missing or damaged. This always takes effect, even for the last copy.
    Lost {
        /// The originals.
        originals: Vec<FileHash>,
        /// The address of the backup without these copies; `None`: the author has lost its own.
        backup: Option<String>,
    },
    /// The author reads originals from a person's own folders. These files are no copies, but the originals are not
    /// lost either. [`LibraryEdit::Lost`] ends that. Write it with [`LibraryEdit::left_in_place`].
    InPlace {
        /// The originals.
        originals: Vec<FileHash>,
    },
    /// Originals are deleted on all devices, but only those of photos in the trash. The records and their histories
    /// stay.
    Purged {
        /// The photos to purge.
        photos: Vec<FileHash>,
    },
    /// A further source has brought the files of these photos, and was told that they are there. Undoing their import
    /// no longer moves them to the trash.
    Delivered {
        /// Which photos.
        photos: Vec<FileHash>,
    },
    /// The files of these photos were also found in another folder.
    FoundIn {
        /// Which photos.
        photos: Vec<FileHash>,
        /// The folder, relative to the imported path.
        folder: String,
    },
    /// Notes about the uploads of phones.
    Uploads(Vec<UploadNote>),
    /// The author has found the backup in a folder.
    BackupFound(BackupFolder),
    /// The author describes one of its folders in place.
    FolderInPlace {
        /// The folder.
        record: Box<FolderRecord>,
        /// The device that had it before, if the author has taken it over.
        taken_from: Option<DeviceId>,
    },
    /// One of the household's own places is made, changed or removed.
    Place(PlaceChange),
    /// Household settings are changed.
    Settings(SettingsChange),
    /// An action is undone, on each photo except for values that have changed since.
    Undo(ActionName),
    /// Changes nothing. It shows that the author is there, and by which rules it writes.
    Nothing,
    /// The feature level that the author supported. Only ledgers of the formats 2 to 5 have it.
    Supports(u32),
    /// An edit waits. Undoing the action in whose context it is written discards it.
    Waiting(Box<WaitingChange>),
    /// These changes no longer wait. What is applied of them is written beside this edit.
    Answered(Vec<WaitingId>),
    /// A person removes a device, or says that it is in other hands.
    Reported(Report),
    /// Something has happened to a link whose files are in a cloud.
    CloudLink(CloudLinkId, cloud_link::Step),
    /// The list of what a link shows is changed.
    Publication(Box<Publication>),
    /// A restore closes what it has brought back.
    AccessPaused(PausedAccess),
    /// A person lets paused tokens and links work again.
    AccessResumed(SecretHashes),
}

/// The backup's folder, as one device sees it.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct BackupFolder {
    /// Its address there.
    pub address: String,
    /// Whether that device's originals are on the same file system.
    pub is_on_own_disk: bool,
}

/// The context in which an edit was written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EditContext {
    /// The action that the edit belongs to; `None` if it cannot be undone.
    pub action: Option<ActionId>,
    /// When it was written, in Unix milliseconds by its author's clock; `None` if no user caused it.
    pub written_ms: Option<i64>,
    /// The phone on which a person made it. The edit that makes a link names any token here.
    pub phone: Option<SenderId>,
    /// The rules by which it was written. The parts of an adopted edit keep those of the original.
    pub rules: RulesVersion,
}

impl LibraryEdit {
    /// The edits that say that originals are in place, for one batch. The first says that the author has no copy of
    /// its own.
    pub fn left_in_place(originals: &[FileHash]) -> [Bytes; 2] {
        let originals = originals.to_vec();
        let lost = Self::Lost {
            originals: originals.clone(),
            backup: None,
        };
        [lost.encode(), Self::InPlace { originals }.encode()]
    }

    /// The files whose details, labels or state it changes. Empty for an edit that names none, such as an undo.
    pub fn changed_files(&self) -> &[FileHash] {
        match self {
            Self::PhotoAdded(photo) => std::slice::from_ref(&photo.id),
            Self::FileChanged(change) => std::slice::from_ref(&change.file),
            Self::FilesMoved(FileMove { photos, .. })
            | Self::Change { photos, .. }
            | Self::Found { photos, .. }
            | Self::FoundIn { photos, .. }
            | Self::Delivered { photos } => photos,
            _ => &[],
        }
    }

    /// Encodes an edit that no user caused for the chain.
    pub fn encode(&self) -> Bytes {
        wire::encode(self, EditContext::default())
    }

    /// Encodes an edit with its context for the chain.
    pub fn encode_on(&self, context: EditContext) -> Bytes {
        wire::encode(self, context)
    }

    /// Whether a payload has the prefix of the library.
    pub fn is_library_edit(payload: &[u8]) -> bool {
        payload.starts_with(&wire::MARK)
    }

    /// Decodes an edit from the chain. The result contains only valid values.
    ///
    /// # Errors
    /// [`DecodeError`]: the payload belongs to another program, comes from a newer version, or is damaged.
    pub fn decode(payload: &[u8]) -> Result<LibraryEdit, DecodeError> {
        Ok(wire::decode(payload)?.edit)
    }

    /// Decodes an edit together with its context.
    ///
    /// # Errors
    /// As [`LibraryEdit::decode`].
    pub fn decode_with(payload: &[u8]) -> Result<DecodedEdit, DecodeError> {
        wire::decode(payload)
    }
}

/// A decoded edit.
#[derive(Clone, Debug, PartialEq)]
pub struct DecodedEdit {
    /// The edit itself.
    pub edit: LibraryEdit,
    /// The context in which it was written.
    pub context: EditContext,
    /// Whether it has content that only a newer version can read. Only added photos are accepted in this case, so
    /// that they are not missing until the update.
    pub says_more: bool,
}

/// The originals that a block adds, each with the device that added it. Skips edits that only a newer version can
/// read.
pub fn photos_added(block: &Block) -> impl Iterator<Item = (DeviceId, Box<PhotoAdded>)> + '_ {
    edits_by_device(block).filter_map(|(device, edit)| match edit {
        LibraryEdit::PhotoAdded(photo) => Some((device, photo)),
        _ => None,
    })
}

/// The edits of a block that this version can read, with their authors.
pub fn edits_by_device(block: &Block) -> impl Iterator<Item = (DeviceId, LibraryEdit)> + '_ {
    block.batches().iter().flat_map(|batch| {
        let device = Summary::of(batch).range.author.device;
        library_edits(batch).map(move |edit| (device, edit))
    })
}

/// The edits of a batch that this version can read.
pub fn library_edits(batch: &Batch) -> impl Iterator<Item = LibraryEdit> + '_ {
    batch.payloads.iter().filter_map(|payload| match payload {
        Payload::Opaque(bytes) => LibraryEdit::decode(bytes).ok(),
        _ => None,
    })
}

/// Details of an original when it enters the library, read from the file.
#[derive(Clone, Debug, PartialEq)]
pub struct PhotoAdded {
    /// The SHA-256 of the original's bytes.
    pub id: FileHash,
    /// The import that added it.
    pub import: ImportId,
    /// The token or link that added it, if that may not change the household's photos.
    pub uploader: Option<SenderId>,
    /// The phone that sent it, if that is no `uploader` because it may edit too.
    pub sender: Option<SenderId>,
    /// The file's name, escaped if it was not Unicode.
    pub name: String,
    /// Its folder, relative to the imported path; only for display.
    pub folder: String,
    /// Size of the original in bytes.
    pub size: u64,
    /// What the import read from the file.
    pub metadata: Metadata,
    /// Initial tags.
    pub tags: Vec<String>,
    /// Initial albums.
    pub albums: Vec<String>,
    /// People named in the file.
    pub people: Vec<String>,
    /// The caption from the file, or empty.
    pub caption: String,
    /// The rating from the file, 1 to 5, or 0 for none.
    pub rating: u8,
    /// Whether the file marks it as a favourite.
    pub favorite: bool,
    /// Whether it was hidden in the program that it comes from.
    pub hidden: bool,
    /// Whether it was archived there.
    pub archived: bool,
    /// Values of custom fields from the file.
    pub fields: BTreeMap<String, String>,
    /// Its whole XMP sidecar, packed, or empty. An export merges the current details into it.
    pub sidecar: Vec<u8>,
    /// How it came from another file, if it is a new version of a photo. The photo's values then follow this change,
    /// and those above count only if the change does not make it one.
    pub change: Option<Box<FileChange>>,
}
