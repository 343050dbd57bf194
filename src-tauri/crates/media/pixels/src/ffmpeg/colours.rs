//! Reads the colours of a video from ffmpeg's log, and tells ffmpeg how to convert HDR.

use crate::colours::{BT2020, Coded, DISPLAY_P3, HLG, PQ};

/// Code points from a line such as `Stream #0:0: Video: hevc (Main 10), yuv420p10le(tv, bt2020nc/bt2020/arib-std-b67)`.
pub(crate) fn colours_in(line: &str) -> Option<Coded> {
    let (_, stream) = line.split_once(" Video: ")?;
    let is_part = |c: char| c.is_ascii_alphanumeric() || c == '-';
    let says = |word: &str| stream.split(|c| !is_part(c)).any(|part| part == word);
    let primaries = if says("bt2020") {
        BT2020
    } else if says("smpte432") {
        DISPLAY_P3
    } else {
        1
    };
    let transfer = if says("arib-std-b67") {
        HLG
    } else if says("smpte2084") {
        PQ
    } else {
        1
    };
    (primaries > 1 || transfer > 1).then_some(Coded {
        primaries,
        transfer,
    })
}

/// A lookup table in the Cube format that gives an HDR video the colours of its previews. `stream` is ffmpeg's line
/// about its picture. `None` if it is not HDR.
pub(super) fn tone_table(stream: &str) -> Option<String> {
    const CHANNELS: usize = 3;
    const POINTS: u16 = 33;
    const STEP: u16 = 128;
    const MAX: u16 = (POINTS - 1) * STEP;
    let colours = colours_in(stream).filter(|colours| colours.is_hdr())?;
    let point =
        |at: u16| [at, at / POINTS, at / POINTS / POINTS].map(|value| value % POINTS * STEP);
    let mut samples: Vec<u16> = (0..POINTS.pow(3)).flat_map(point).collect();
    colours.hdr_to_srgb(&mut samples, CHANNELS, MAX);
    let mut table = format!("LUT_3D_SIZE {POINTS}\n");
    for pixel in samples.as_chunks().0 {
        let [red, green, blue] = pixel.map(|value| f32::from(value) / f32::from(MAX));
        table.push_str(&format!("{red:.4} {green:.4} {blue:.4}\n"));
    }
    Some(table)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colours_are_read_from_the_log() {
        fn check(line: &str, expect: Option<(u16, u16)>) {
            let found = colours_in(line).map(|coded| (coded.primaries, coded.transfer));
            assert_eq!(found, expect, "{line}");
        }
        check(
            "  Stream #0:0[0x1]: Video: hevc (Main 10) (hvc1 / 0x31637668), \
             yuv420p10le(tv, bt2020nc/bt2020/arib-std-b67, progressive), 96x64, 10 fps",
            Some((BT2020, HLG)),
        );
        check(
            "  Stream #0:0: Video: av1 (High), yuv444p10le(pc, smpte170m/smpte432/smpte2084), 3681x5594",
            Some((DISPLAY_P3, PQ)),
        );
        check(
            "  Stream #0:0: Video: h264, yuv420p(tv, bt709), 1920x1080",
            None,
        );
        check("  Stream #0:1: Audio: aac, smpte2084", None);
        check("    title : arib-std-b67", None);
    }
}
