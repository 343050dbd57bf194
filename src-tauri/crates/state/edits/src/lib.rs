//! The edits of a library and the rules that merge them: their payloads, the values that they set, and which files
//! are one photo.
//!
//! Everything here is pure, and gives the same result on every device. `kinfolio-catalog` keeps the results in tables.

pub mod album;
mod author;
pub mod burst;
pub mod cloud_link;
mod conflict;
pub mod field;
pub mod folder_in_place;
pub mod guess;
pub mod ids;
pub mod instant;
pub mod label;
pub mod merge;
pub mod name_order;
pub mod narrowing;
pub mod own_place;
pub mod paused_access;
pub mod payload;
pub mod people;
pub mod photo;
pub mod publication;
mod register;
pub mod rules;
pub mod settings;
mod settings_error;
mod span;
pub mod standing;
pub mod upload_note;
pub mod waiting;
pub mod whole_photo;
mod writer;

pub use kinfolio_chain::{DeviceId, Edit, EditId, Height};
pub use kinfolio_metadata::{
    Adjustments, AdjustmentsError, Area, Colours, Contents, Crop, Drawing, EmbeddedVideo, Exposure,
    FaceMark, FileValues, Frame, Framing, Grouping, Kind, Metadata, PeopleInPhoto, Picture,
    PictureEdit, PictureHash, Position, Precision, READING_REVISION, Reframing, Taken, TakenSource,
    Tone, Variant, Verdict, WallTime, YearMonth,
};

pub use field::{FieldError, FieldType};
pub use folder_in_place::{FolderId, FolderLog, FolderRecord, FolderState, Following};
pub use guess::{Answer, Guess, GuessSource};
pub use ids::{ActionId, FileHash, ImportId};
pub use label::{LabelError, LabelKind, LabelRename};
pub use own_place::{OwnPlace, PlaceChange};
pub use paused_access::{PausedAccess, SecretHashes};
pub use payload::version;
pub use payload::version::{FileChange, FileMove, VersionStep};
pub use payload::{
    ActionName, BackupFolder, ChangeError, DecodedEdit, EditContext, LibraryEdit, PhotoAdded,
    PhotoChange, edits_by_device, labels, library_edits, photos_added,
};
pub use photo::{
    Action, ActionKind, Conflict, Field, FieldValue, HistoryEntry, HistoryEvent, LabelCount,
    MonthCount, Part, PhotoFile, TimelineRow, Undone, Written,
};
pub use publication::{LinkId, Publication, PublishedPhoto};
pub use rules::RulesVersion;
pub use settings::{
    Placement, Setting, SettingConflict, Settings, SettingsChange, SettingsError, Span,
};
pub use standing::{Report, Standings};
pub use upload_note::{InboxFile, SenderId, Sha1, UploadNote};
pub use waiting::{WaitingChange, WaitingId};
pub use whole_photo::Role;
