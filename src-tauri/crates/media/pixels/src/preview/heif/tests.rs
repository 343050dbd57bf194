//! Compares the two decoders for HEVC.

use super::*;
use crate::preview::{BUDGET_BYTES, LARGE_PX};

/// How much a sample differs on average, out of 255.
fn mean_distance(first: &Pixels<'_>, second: &Pixels<'_>) -> f64 {
    let shape = |pixels: &Pixels<'_>| (pixels.full, pixels.orientation, pixels.data.len());
    assert_eq!(shape(first), shape(second));
    let pairs = first.data.iter().zip(&second.data);
    pairs.map(|(a, b)| f64::from(a.abs_diff(*b))).sum::<f64>() / first.data.len() as f64
}

#[test]
fn heifer_and_ffmpeg_draw_the_same_picture_from_each_public_file() {
    let folder = harness::tools::project("../shared/public-photos");
    let (true, Ok(ffmpeg)) = (folder.is_dir(), crate::ffmpeg::find()) else {
        return harness::skip::because("the public photos or ffmpeg are missing");
    };
    let budget = Budget::new(BUDGET_BYTES, LARGE_PX);
    let fast = FastDecoder::new(ffmpeg.clone());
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
        let Some(picture) = Picture::of(&file, file.primary_id)
            .ok()
            .filter(|picture| !picture.has_alpha())
        else {
            continue;
        };
        let Ok(first) = picture.hevc(&bytes, None, &budget) else {
            continue;
        };
        let faster = picture.hevc(&bytes, Some(&fast), &budget).unwrap();
        assert!(faster.data == first.data, "{path:?}");
        drop(faster);
        let second = picture.hevc_by_ffmpeg(Some(&ffmpeg), &budget).unwrap();
        // ffmpeg applies the loop filters and converts every pixel, so this is also what halving costs a preview.
        let [first, second] = [first, second].map(|pixels| pixels.fit(LARGE_PX).unwrap());
        let mean = mean_distance(&first, &second);
        println!("{mean:.2} of 255: {}", path.display());
        assert!(mean < 2.0, "{path:?}");
        compared += 1;
    }
    assert!(compared >= 5, "only {compared} files were compared");
}

#[test]
fn ffmpeg_draws_a_picture_that_heifer_refuses() {
    /// Where the file has the low byte of its picture's length, and where the picture ends.
    const LENGTH_AT: usize = 0x6a;
    const END_AT: usize = 0x3ce;
    /// A unit whose forbidden bit is set, after its length.
    const STRAY_UNIT: [u8; 7] = [0, 0, 0, 3, 0xce, 1, 0x80];

    let Ok(ffmpeg) = crate::ffmpeg::find() else {
        return harness::skip::because("ffmpeg is missing");
    };
    let budget = Budget::new(BUDGET_BYTES, LARGE_PX);
    let path = harness::tools::project("tests/it/ingest/cases/heic-named-jpg/photo.heic");
    let mut bytes = std::fs::read(path).unwrap();
    let expected = decode(&bytes, None, None, &budget).unwrap();
    bytes[LENGTH_AT] += STRAY_UNIT.len() as u8;
    bytes[END_AT..][..STRAY_UNIT.len()].copy_from_slice(&STRAY_UNIT);

    assert!(decode(&bytes, Some(Path::new("no ffmpeg")), None, &budget).is_err());
    let drawn = decode(&bytes, Some(&ffmpeg), None, &budget).unwrap();
    assert!(drawn.fault.is_some());
    let mean = mean_distance(&expected, &drawn);
    assert!(mean < 4.0, "{mean}");
}
