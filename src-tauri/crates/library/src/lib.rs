//! The use cases of a photo library: import, browse, edit, search, verify.
//!
//! This crate connects the ledger node, the photo files, the catalogue and the search index of one
//! library folder, and offers the use cases as plain functions. It contains no protocol or
//! interface: no HTTP, JSON, windows or terminals.
//!
//! Invariants:
//! * One process owns a library. [`Library::open`] takes its lock, which is released when the
//!   process ends.
//! * An original is durable before its record is submitted to the ledger.
//! * The catalogue and the index are derived data. If they are damaged, they are deleted and
//!   rebuilt.
//! * A durably pending edit is shown exactly once, from its acknowledgement on.

pub mod access;
pub mod albums;
pub mod alike;
mod arrival;
mod background;
pub mod browse;
pub mod bucket;
pub mod changes;
mod changing;
pub mod checkpoint;
mod clock;
mod copy_counts;
mod days;
mod device_settings;
pub mod edit;
mod error;
pub mod event;
mod exchange;
pub mod export;
mod features;
pub mod fields;
pub mod file_names;
mod folder_access;
pub mod folder_view;
mod follow;
mod follow_progress;
pub mod founding;
pub mod household;
pub mod household_tasks;
pub mod import;
pub mod items;
mod jobs;
pub mod labels;
pub mod layout;
pub mod ledger;
mod library;
pub mod links;
mod log_limit;
pub mod messages;
mod pending;
pub mod phones;
pub mod pictures;
pub mod purge;
pub mod query;
pub mod rebuilding;
pub mod recognition;
pub mod reindex;
mod renewal;
mod reread;
pub mod restore;
pub mod safety;
pub mod scrub;
pub mod secrets;
pub mod shift;
mod shown;
pub mod streets;
pub mod suggest;
mod takeout_parts;
mod token;
pub mod undo;
mod unfinished;
pub mod upload;
pub mod verify;
pub mod videos;
pub mod watched;

pub use device_settings::{DeviceSettings, Limits};
pub use error::{Code, LibraryError};
pub use event::Event;
pub use features::Features;
pub use folder_access::FolderError;
pub use founding::Founding;
pub use layout::device_name;
pub use library::Library;
pub use token::Token;

pub use kinfolio_catalog as catalog;
pub use kinfolio_messages as said;
pub use kinfolio_node as node;
pub use kinfolio_photos::other_libraries::LibraryEntry;
pub use kinfolio_photos::sample;
pub use kinfolio_vision as vision;
