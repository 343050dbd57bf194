//! What files say about themselves: their format, EXIF, capture time, and the details that people have recorded in them
//! and beside them. It also writes those details for exports.
//!
//! This crate decodes no pixels and stores nothing. All values from files are checked against limits.

pub mod containers;
pub mod details;
pub mod embedded;
pub mod endings;
pub mod exif;
pub mod folder_name;
pub mod frames;
#[doc(hidden)]
pub mod fuzzing;
pub mod gpx;
pub mod hash;
pub mod ignored_paths;
mod iptc;
pub mod makers;
pub mod messages;
pub mod names;
pub mod picasa;
pub mod picture;
pub mod placeholders;
pub mod position;
pub mod sidecars;
pub mod sniff;
pub mod taken;
pub mod takeout;
pub mod text;
pub mod variants;
pub mod xmp;

pub use details::Described;
