//! A frame of a video, decoded by ffmpeg if that is installed.

use std::path::Path;

use kinfolio_formats::messages;

use super::Reason;
use super::canvas::Canvas;
use super::colours::Colours;
use super::ffmpeg::{CHANNELS, Ffmpeg, Input, Part, colours_in};
use super::pixels::Pixels;
use crate::budget::Budget;

/// A frame at about one second, or earlier in shorter videos.
pub(super) fn frame<'a>(
    ffmpeg: Option<&Path>,
    path: &Path,
    duration_ms: Option<u64>,
    budget: &'a Budget,
) -> Result<Pixels<'a>, Reason> {
    let program = ffmpeg.ok_or(messages::NO_FFMPEG)?;
    let at_ms = duration_ms.map_or(1000, |duration| (duration / 10).min(1000));
    // A video can end earlier than it says.
    let times = if at_ms > 0 { vec![at_ms, 0] } else { vec![0] };
    let mut reason = Reason::from(messages::FFMPEG_DAMAGED);
    for at_ms in times {
        match read(program, Input::File { path, at_ms }, budget)? {
            Ok(pixels) => return Ok(pixels),
            Err(nothing) => reason = nothing,
        }
    }
    Err(reason)
}

/// The frame at a time. `None` if the video has none there.
pub(super) fn frame_at<'a>(
    ffmpeg: Option<&Path>,
    path: &Path,
    at_ms: u64,
    budget: &'a Budget,
) -> Result<Option<Pixels<'a>>, Reason> {
    let program = ffmpeg.ok_or(messages::NO_FFMPEG)?;
    Ok(read(program, Input::File { path, at_ms }, budget)?.ok())
}

/// Decodes a frame. The inner error is that there is none at this time.
fn read<'a>(
    program: &Path,
    input: Input<'_>,
    budget: &'a Budget,
) -> Result<Result<Pixels<'a>, Reason>, Reason> {
    let mut ffmpeg = Ffmpeg::start(program, input)?;
    let Some(Part::Frame { size, max }) = ffmpeg.next_part()? else {
        return Ok(Err(ffmpeg.fault()));
    };
    let mut canvas = Canvas::new(size, size, (CHANNELS, max), 0, budget)?;
    if !ffmpeg.draw(&mut canvas, (0, 0), size)? {
        return Ok(Err(ffmpeg.fault()));
    }
    let colours = ffmpeg.colours().map_or(Colours::Srgb, Colours::Coded);
    Ok(Ok(Pixels {
        // ffmpeg turns videos itself.
        orientation: Some(1),
        ..canvas.into_pixels(colours)
    }))
}

/// A lookup table in the Cube format that gives an HDR video the colours of its previews. `stream` is ffmpeg's line
/// about its picture. `None` if it is not HDR.
pub(crate) fn tone_table(stream: &str) -> Option<String> {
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
