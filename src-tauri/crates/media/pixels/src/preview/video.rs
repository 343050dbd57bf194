//! A frame of a video, decoded by ffmpeg if that is installed.

use std::path::Path;

use kinfolio_formats::messages;

use super::Reason;
use super::canvas::Canvas;
use super::clarity::is_black;
use super::ffmpeg::{CHANNELS, Ffmpeg, Input, Part};
use super::pixels::Pixels;
use crate::budget::Budget;
use crate::colours::Colours;

/// A frame at about one second, or earlier in shorter videos. A film that begins with black gets a later one.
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
            Ok(pixels) if is_black(&pixels.data, pixels.channels) => {
                // Two frames at once could wait for each other's memory.
                drop(pixels);
                return first_lit(program, path, (at_ms, duration_ms), budget);
            }
            Ok(pixels) => return Ok(pixels),
            Err(nothing) => reason = nothing,
        }
    }
    Err(reason)
}

/// The first of some later frames that is not black, or else the black one at `black_ms`.
fn first_lit<'a>(
    program: &Path,
    path: &Path,
    (black_ms, duration_ms): (u64, Option<u64>),
    budget: &'a Budget,
) -> Result<Pixels<'a>, Reason> {
    let later = duration_ms.map_or([4_000, 15_000], |all| [all / 4, all / 2]);
    for at_ms in later {
        match read(program, Input::File { path, at_ms }, budget) {
            Ok(Ok(pixels)) if !is_black(&pixels.data, pixels.channels) => return Ok(pixels),
            _ => {}
        }
    }
    read(
        program,
        Input::File {
            path,
            at_ms: black_ms,
        },
        budget,
    )?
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
