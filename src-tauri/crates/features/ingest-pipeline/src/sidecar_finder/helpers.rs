//! Recognises files that cameras and programs write beside a video or photo for themselves: Sony's notes, and the small
//! copies of Insta360 and Telegram. They are not imported if it is there. `.THM`, `.LRV` and `.AAE` files are imported,
//! and the catalogue shows them with their video or photo.

use std::path::Path;

use super::files::Files;
use kinfolio_formats::takeout::names;

/// The video or photo that this file belongs to.
pub(super) fn owner<'f>(files: &'f Files, helper: &Path) -> Option<&'f Path> {
    if !is_possible(helper) {
        return None;
    }
    let folded = names::folded(&helper.file_name()?.to_string_lossy());
    let stems = match names::split(&folded) {
        (stem, ".xml") => vec![stem.strip_suffix("m01")?.to_owned()],
        // `photo_3@21-07-2019_18-30-05_thumb.jpg`, `IMG_1.MP4_thumb.jpg`
        (stem, ".jpg") if stem.ends_with("_thumb") => {
            match names::split(stem.strip_suffix("_thumb")?) {
                (stem, "") if !stem.contains('@') => return None,
                (stem, _) => vec![stem.to_owned()],
            }
        }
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
        || name.ends_with(b"_thumb.jpg")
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
