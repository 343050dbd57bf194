//! Browsing and editing one library: albums, tags, edited and hidden photos, videos and maps, and rebuilding its
//! catalogue and index.

pub(crate) mod adjustments;
mod albums;
mod clock_correction;
mod dates;
pub(crate) mod device_store;
mod hidden;
mod interrupted_changes;
mod named_undo;
mod organising;
mod redo;
mod reindex;
mod streets;
mod titles;
pub(crate) mod videos;
mod whole_photos;
