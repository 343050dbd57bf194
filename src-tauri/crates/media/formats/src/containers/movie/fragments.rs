//! The length of a fragmented MP4, which screen recorders, dashcams and messengers write.
//!
//! Such a file is written as it is recorded, so its header has no length, or only that of its first part. The length
//! is the sum of the samples in all fragments (ISO/IEC 14496-12, 8.8).

use std::collections::BTreeMap;
use std::io::{Read, Seek};

use super::super::isobmff::{boxes, child};
use super::header;

/// Enough for a day with a fragment each second.
const BOXES_MAX: usize = 200_000;

/// Bytes of all fragments' headers that are read.
const BYTES_MAX: usize = 64 << 20;

struct Track {
    /// Units of time in a second.
    timescale: u32,
    /// How long a sample lasts unless its fragment says otherwise.
    sample_duration: u32,
    /// The samples so far, in units of the timescale.
    duration: u64,
}

/// The length of the longest track, with the fragments that can be read.
pub(super) fn duration_ms(file: &mut (impl Read + Seek), end: u64) -> Option<u64> {
    let mut tracks = BTreeMap::new();
    let (mut at, mut bytes_read) = (0, 0);
    for _ in 0..BOXES_MAX {
        let Ok(Some(next)) = header(file, at, end) else {
            break;
        };
        if matches!(&next.name, b"moov" | b"moof") && next.end <= end {
            let Ok(body) = next.read(file, end) else {
                break;
            };
            if &next.name == b"moov" {
                tracks.extend(named(&body, b"trak").filter_map(|trak| track(trak, &body)));
            }
            for fragment in named(&body, b"traf") {
                add_fragment(&mut tracks, fragment);
            }
            bytes_read += body.len();
        }
        if bytes_read > BYTES_MAX {
            break;
        }
        at = next.end;
    }
    let in_ms = |track: &Track| {
        track
            .duration
            .saturating_mul(1000)
            .checked_div(track.timescale.into())
    };
    tracks.values().filter_map(in_ms).max().filter(|ms| *ms > 0)
}

/// A track's id, and the track with the samples that `moov` itself lists.
fn track(trak: &[u8], moov: &[u8]) -> Option<(u32, Track)> {
    // Two dates come first, which are twice as long in version 1.
    let after_dates = |header: &[u8]| word(header, if header.first() == Some(&1) { 5 } else { 3 });
    let id = after_dates(child(trak, b"tkhd", 0)?)?;
    let media = child(trak, b"mdia", 0)?;
    let defaults = named(child(moov, b"mvex", 0)?, b"trex").find(|trex| word(trex, 1) == Some(id));
    let sample_times = || child(child(child(media, b"minf", 0)?, b"stbl", 0)?, b"stts", 8);
    let runs = sample_times().unwrap_or_default().chunks_exact(8);
    let run_durations =
        runs.filter_map(|run| Some(u64::from(word(run, 0)?) * u64::from(word(run, 1)?)));
    let track = Track {
        timescale: after_dates(child(media, b"mdhd", 0)?)?,
        sample_duration: defaults.and_then(|trex| word(trex, 3)).unwrap_or(0),
        duration: run_durations.fold(0, u64::saturating_add),
    };
    Some((id, track))
}

/// The flags of `tfhd` and `trun` say which optional fields follow.
fn add_fragment(tracks: &mut BTreeMap<u32, Track>, traf: &[u8]) -> Option<()> {
    const BASE_OFFSET: u32 = 0x1;
    const DESCRIPTION_INDEX: u32 = 0x2;
    const DEFAULT_DURATION: u32 = 0x8;
    const FIELDS_OF_RUN: u32 = 0x5;
    const FIELDS_OF_SAMPLE: u32 = 0xf00;
    const SAMPLE_DURATION: u32 = 0x100;
    let count = |flags: u32, fields: u32| (flags & fields).count_ones() as usize;

    let tfhd = child(traf, b"tfhd", 0)?;
    let track = tracks.get_mut(&word(tfhd, 1)?)?;
    let flags = word(tfhd, 0)?;
    let sample_duration = match flags & DEFAULT_DURATION {
        0 => track.sample_duration,
        _ => word(
            tfhd,
            2 + 2 * count(flags, BASE_OFFSET) + count(flags, DESCRIPTION_INDEX),
        )?,
    };
    for trun in named(traf, b"trun") {
        let (flags, samples) = (word(trun, 0)?, word(trun, 1)?);
        let duration = if flags & SAMPLE_DURATION == 0 {
            u64::from(samples) * u64::from(sample_duration)
        } else {
            let table = trun.get(4 * (2 + count(flags, FIELDS_OF_RUN))..)?;
            let rows = table
                .chunks_exact(4 * count(flags, FIELDS_OF_SAMPLE))
                .take(samples as usize);
            rows.filter_map(|row| word(row, 0)).map(u64::from).sum()
        };
        track.duration = track.duration.saturating_add(duration);
    }
    Some(())
}

fn named<'a>(body: &'a [u8], wanted: &'a [u8; 4]) -> impl Iterator<Item = &'a [u8]> {
    boxes(body)
        .filter(move |(name, _)| name == wanted)
        .map(|(_, body)| body)
}

/// The word of 32 bits with this index.
fn word(body: &[u8], index: usize) -> Option<u32> {
    Some(u32::from_be_bytes(*body.get(4 * index..)?.first_chunk()?))
}
