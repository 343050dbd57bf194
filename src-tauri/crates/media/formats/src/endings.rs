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

/// The endings of rarer pictures. They get no sidecar by their stem, and some are kept as plain files.
pub const RARE_PICTURES: [&str; 30] = [
    "mpo", "jps", "jif", "jfi", "apng", "dib", "heics", "heifs", "avifs", "jpf", "jpx", "j2c",
    "psb", "xcf", "kra", "ora", "exr", "hdr", "tga", "pcd", "ari", "arq", "cap", "cin", "dcs",
    "eip", "gpr", "k25", "mef", "ori",
];
/// The same for videos.
pub const RARE_MOVIES: [&str; 15] = [
    "3gpp", "3gp2", "3gpp2", "ts", "m2t", "mpe", "m1v", "m2v", "qt", "mqv", "f4v", "divx", "vro",
    "mxf", "ogv",
];
/// Those of the rare endings that other files have more often: TypeScript, and captures of network traffic.
pub const AMBIGUOUS: [&str; 2] = ["ts", "cap"];

/// Whether a name ends like that of a photo or a video.
pub fn has_media_name(path: &Path) -> bool {
    path.extension().is_some_and(|ending| {
        PICTURES
            .iter()
            .chain(&MOVIES)
            .any(|known| ending.eq_ignore_ascii_case(known))
    })
}
