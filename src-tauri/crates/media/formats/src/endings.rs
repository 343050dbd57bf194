//! The endings in the names of photos and videos. What a file really is, [`crate::sniff`] tells from its content.

use std::path::Path;

/// Extensions of files that can have Takeout's JSON, or a sidecar named after their stem (`IMG_1.xmp`).
pub const PICTURES: [&str; 46] = [
    "jpg", "jpeg", "jpe", "jfif", "png", "webp", "gif", "bmp", "tif", "tiff", "heic", "heif",
    "hif", "avif", "jxl", "psd", "dng", "cr2", "cr3", "crw", "nef", "nrw", "arw", "srf", "sr2",
    "raf", "orf", "rw2", "pef", "srw", "3fr", "fff", "iiq", "dcr", "kdc", "mos", "mrw", "erf",
    "rwl", "x3f", "insp", "raw", "jp2", "j2k", "ico", "svg",
];
/// The same for videos.
pub const MOVIES: [&str; 23] = [
    "mov", "mp4", "m4v", "mp", "3gp", "3g2", "avi", "mkv", "webm", "mts", "m2ts", "mpg", "mpeg",
    "wmv", "flv", "asf", "mod", "tod", "lrv", "insv", "dv", "dif", "vob",
];

/// Whether a name ends like that of a photo or a video.
pub fn has_media_name(path: &Path) -> bool {
    path.extension().is_some_and(|ending| {
        PICTURES
            .iter()
            .chain(&MOVIES)
            .any(|known| ending.eq_ignore_ascii_case(known))
    })
}
