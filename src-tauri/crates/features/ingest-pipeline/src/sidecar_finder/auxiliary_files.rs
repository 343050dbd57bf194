//! Recognises the auxiliary files that cameras and programs write for themselves beside a video or photo: Sony's
//! `C0001M01.XML`, and the small copies of Insta360 and Telegram.
//!
//! Such a file is left out only if its video or photo is in the same folder. Alone, a small copy may be all that is
//! left, so it is imported. `.THM`, `.LRV` and `.AAE` files are always imported, and the catalogue shows them with
//! their video or photo.

use std::path::Path;

use super::files::Files;
use kinfolio_formats::takeout::names;

/// The video or photo among `files` that `auxiliary` belongs to. Returns `None` if it is no auxiliary file, or if its
/// owner is missing.
pub(super) fn owner<'f>(files: &'f Files, auxiliary: &Path) -> Option<&'f Path> {
    if !may_be_auxiliary(auxiliary) {
        return None;
    }
    let folded = names::folded(&auxiliary.file_name()?.to_string_lossy());
    let stems = match names::split(&folded) {
        // Sony writes `C0001M01.XML` for `C0001.MP4`.
        (stem, ".xml") => vec![stem.strip_suffix("m01")?.to_owned()],
        // Telegram writes `photo_3@21-07-2019_18-30-05_thumb.jpg` and `IMG_1.MP4_thumb.jpg`.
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

/// A quick test that rules out most files before their names are normalised.
fn may_be_auxiliary(path: &Path) -> bool {
    let extension = path.extension().unwrap_or_default();
    let name = path.file_name().unwrap_or_default().as_encoded_bytes();
    extension.eq_ignore_ascii_case("xml")
        || name.ends_with(b"_thumb.jpg")
        || name.starts_with(b"LRV_")
        || name.starts_with(b"PRO_LRV_")
}

/// The stems of the videos that an Insta360 copy can belong to. For `LRV_20250423_082930_11_001` these are
/// `VID_20250423_082930_00_001` and, from the second lens, `VID_20250423_082930_10_001`.
fn videos_of_insta360(copy: &str) -> Vec<String> {
    let video = copy.replacen("lrv_", "vid_", 1);
    let mut fields: Vec<&str> = video.split('_').collect();
    let Some(lens) = fields.len().checked_sub(2) else {
        return Vec::new();
    };
    let lenses = ["00", "10"].map(|number| {
        fields[lens] = number;
        fields.join("_")
    });
    Vec::from(lenses)
}
