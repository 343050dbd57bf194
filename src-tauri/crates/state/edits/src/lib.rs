//! The edits of a library and the rules that merge them: their payloads, the values that they set, and which files
//! are one photo.
//!
//! Everything here is pure, and gives the same result on every device. `kinfolio-catalog` keeps the results in tables.

pub mod album;
mod author;
pub mod burst;
mod conflict;
pub mod field;
pub mod guess;
pub mod item;
pub mod label;
pub mod level;
pub mod merge;
pub mod own_place;
pub mod payload;
pub mod people;
pub mod photo;
pub mod photo_id;
mod register;
pub mod settings;
mod settings_error;
mod span;
pub mod upload_note;
mod writer;

pub use kinfolio_chain::{DeviceId, Edit, EditId, Height};
pub use kinfolio_metadata::{
    Adjustments, AdjustmentsError, Area, Colours, Crop, Drawing, EmbeddedVideo, Exposure, FaceMark,
    Grouping, Kind, Metadata, PeopleInPhoto, Position, Precision, READING_REVISION, Taken,
    TakenSource, Tone, Variant, Verdict, WallTime, YearMonth,
};

pub use field::{FieldError, FieldType};
pub use guess::{Answer, Guess, GuessSource};
pub use item::{Regrouped, Role};
pub use label::{LabelError, LabelKind, LabelRename};
pub use level::{FeatureLevel, Levels};
pub use own_place::{OwnPlace, PlaceChange};
pub use payload::{
    ActionName, BackupFolder, Change, ChangeError, DecodedEdit, EditContext, LibraryEdit,
    PhotoAdded, edits_by_device, labels, library_edits, photos_added,
};
pub use photo::{
    Action, ActionKind, Conflict, Field, FieldValue, HistoryEntry, HistoryEvent, LabelCount,
    MonthCount, Part, Photo, TimelineRow, Undone, Written,
};
pub use photo_id::{ActionId, ImportId, PhotoId};
pub use settings::{
    Placement, Setting, SettingConflict, Settings, SettingsChange, SettingsError, Span,
};
pub use upload_note::{InboxFile, SenderId, Sha1, UploadNote};
