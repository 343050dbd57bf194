//! Recognises two kinds of files that cameras write beside a video for themselves: Sony's notes and Insta360's small
//! copies. They are not imported if the video is there. `.THM`, `.LRV` and `.AAE` files are imported, and the catalogue
//! shows them with their video or photo.

use std::path::Path;

use super::files::Files;
use super::names;

/// The video that this file belongs to.
pub(super) fn owner<'f>(files: &'f Files, helper: &Path) -> Option<&'f Path> {
    if !is_possible(helper) {
        return None;
    }
    let folded = names::folded(&helper.file_name()?.to_string_lossy());
    let stems = match names::split(&folded) {
        (stem, ".xml") => vec![stem.strip_suffix("m01")?.to_owned()],
        (stem, _) => videos_of_insta360(stem),
    };
    let mut owners = stems.iter().flat_map(|stem| files.with_stem(stem));
    owners.next().map(|video| video.path.as_path())
}

/// Most files need no closer look.
fn is_possible(path: &Path) -> bool {
    let extension = path.extension().unwrap_or_default();
    let name = path.file_name().unwrap_or_default().as_encoded_bytes();
    extension.eq_ignore_ascii_case("xml")
        || name.starts_with(b"LRV_")
        || name.starts_with(b"PRO_LRV_")
}

/// The names of the videos for the copy `LRV_20250423_082930_11_001`: `VID_20250423_082930_00_001` and, of the second
/// lens, `VID_20250423_082930_10_001`.
fn videos_of_insta360(copy: &str) -> Vec<String> {
    let video = copy.replacen("lrv_", "vid_", 1);
    let mut parts: Vec<&str> = video.split('_').collect();
    let Some(lens) = parts.len().checked_sub(2) else {
        return Vec::new();
    };
    let lenses = ["00", "10"].map(|number| {
        parts[lens] = number;
        parts.join("_")
    });
    Vec::from(lenses)
}
