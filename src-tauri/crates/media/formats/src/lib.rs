//! What files say about themselves: their format, EXIF, capture time, and the details that people have recorded in them
//! and beside them. It also writes those details for exports.
//!
//! This crate decodes no pixels and stores nothing. All values from files are checked against limits.

pub mod containers;
pub mod described;
pub mod exif;
pub mod folder_name;
pub mod frames;
pub mod hash;
pub mod ignored_paths;
pub mod messages;
pub mod names;
pub mod position;
pub mod sniff;
pub mod taken;
pub mod variants;

pub use described::Described;
