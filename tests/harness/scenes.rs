//! JPEG files of one camera that are large and sharp enough to be highlights, and the failed shots between them.

use image::codecs::jpeg::JpegEncoder;
use image::{Rgb, RgbImage};

use crate::pictures::tiff;
use crate::prng::Prng;

/// How a shot has come out.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// It is sharp and bright.
    Good,
    /// It was taken in a pocket.
    Black,
    /// It has lost its details.
    Blurred,
}

/// A shot of a scene at `time`, such as `2026:07:12 10:20:30`. The camera moves a little with each `take`.
///
/// # Panics
/// The time has another form.
#[must_use]
pub fn shot(scene: u64, take: u32, outcome: Outcome, time: &str) -> Vec<u8> {
    let level = |x: u32, y: u32, size: u32, channel: u64| {
        let square = u64::from(size << 20 | (y / size) << 10 | (x / size));
        Prng::new((scene << 32 | channel << 30 | square).wrapping_mul(0xd134_2543_de82_ef95))
            .below(256)
    };
    let pixel = |x: u32, y: u32| {
        let (x, y) = (x + take % 5, y + take / 5);
        let detail = if outcome == Outcome::Blurred {
            128
        } else {
            level(x, y, 12, 3)
        };
        let light = if outcome == Outcome::Black { 30 } else { 1 };
        let colour = |channel| (2 * level(x, y, 90, channel) + detail) / 3 / light;
        Rgb([0, 1, 2].map(|channel| u8::try_from(colour(channel)).expect("a byte")))
    };
    let mut picture = RgbImage::from_fn(480, 360, pixel);
    if outcome == Outcome::Blurred {
        picture = image::imageops::fast_blur(&picture, 8.0);
    }
    let mut jpeg = Vec::new();
    JpegEncoder::new(&mut jpeg)
        .encode_image(&picture)
        .expect("a JPEG");
    let mut exif = tiff(false);
    exif[100..119].copy_from_slice(time.as_bytes());
    let length = u16::try_from(exif.len() + 8).expect("a short segment");
    [
        &jpeg[..2],
        b"\xff\xe1",
        &length.to_be_bytes(),
        b"Exif\0\0",
        &exif,
        &jpeg[2..],
    ]
    .concat()
}

/// A copy of a shot at half its size and without metadata, as a mail program makes it.
///
/// # Panics
/// The shot is no picture.
#[must_use]
pub fn for_mail(shot: &[u8]) -> Vec<u8> {
    let picture = image::load_from_memory(shot).expect("a picture");
    let small = picture.thumbnail(picture.width() / 2, picture.height() / 2);
    let mut jpeg = Vec::new();
    JpegEncoder::new_with_quality(&mut jpeg, 90)
        .encode_image(&small)
        .expect("a JPEG");
    jpeg
}

/// Shots of one scene, two seconds apart from `minute`, such as `2026:07:12 10:20`. They are at most 30.
pub fn series(scene: u64, count: u32, minute: &str) -> impl Iterator<Item = Vec<u8>> {
    (0..count).map(move |take| {
        shot(
            scene,
            take,
            Outcome::Good,
            &format!("{minute}:{:02}", 2 * take),
        )
    })
}
