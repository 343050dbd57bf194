//! Parsers for the file containers of photos and videos: TIFF directories, ISO media boxes, the segments of JPEG, and
//! the chunks of PNG and WebP. All values from files are checked against limits.

mod camera_clocks;
pub mod chunks;
pub mod embedded_parts;
pub mod isobmff;
pub mod jpeg;
pub mod length;
pub mod motion;
pub mod movie;
pub mod old_raw;
pub mod other_video;
pub mod photoshop;
pub(crate) mod png_profiles;
mod sony_clip;
pub mod tiff;
pub(crate) mod tiff_directories;
mod video_texts;

/// What precedes the EXIF block in a JPEG. Some programs write it in other containers too.
pub(crate) const EXIF_PREFIX: &[u8] = b"Exif\0\0";
