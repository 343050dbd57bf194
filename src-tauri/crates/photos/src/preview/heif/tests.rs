//! Compares the two decoders for HEVC.

use super::*;
use crate::preview::{BUDGET_BYTES, LARGE_PX};

#[test]
fn heifer_and_ffmpeg_draw_the_same_picture_from_each_public_file() {
    let folder = harness::tools::project("../shared/public-photos");
    let (true, Ok(ffmpeg)) = (folder.is_dir(), crate::ffmpeg::find()) else {
        return harness::skip::because("the public photos or ffmpeg are missing");
    };
    let budget = Budget::new(BUDGET_BYTES, LARGE_PX);
    let mut compared = 0;
    for entry in walkdir::WalkDir::new(folder) {
        let path = entry.unwrap().into_path();
        if path.extension().is_none_or(|ending| ending != "heic") {
            continue;
        }
        let bytes = std::fs::read(&path).unwrap();
        let bytes = isobmff::whole_boxes(&bytes);
        // Some of the files have only metadata, or are damaged on purpose.
        let Ok(file) = HeifFile::parse(&bytes) else {
            continue;
        };
        let Some(picture) = Picture::of(&file)
            .ok()
            .filter(|picture| !picture.has_alpha())
        else {
            continue;
        };
        let Ok(first) = picture.hevc_by_heifer(&bytes, &budget) else {
            continue;
        };
        let second = picture.hevc_by_ffmpeg(Some(&ffmpeg), &budget).unwrap();
        let shape = |pixels: &Pixels<'_>| (pixels.full, pixels.orientation, pixels.data.len());
        assert_eq!(shape(&first), shape(&second), "{path:?}");
        let distances = first
            .data
            .iter()
            .zip(&second.data)
            .map(|(a, b)| f64::from(a.abs_diff(*b)));
        let mean = distances.sum::<f64>() / first.data.len() as f64;
        println!("{mean:.2} of 255: {}", path.display());
        assert!(mean < 2.0, "{path:?}");
        compared += 1;
    }
    assert!(compared >= 5, "only {compared} files were compared");
}
