//! Metadata of videos: creation time, duration, position, camera, and what people have written about them. The media
//! data is not read.
//!
//! Sources: ISO/IEC 14496-12 (boxes); Apple, QuickTime File Format (user data, metadata keys); ISO 6709 annex H
//! (positions as text); XMP specification part 3 (location of XMP).

mod cameras;
mod fragments;
mod texts;

use std::io::{self, Read, Seek, SeekFrom};

use super::camera_clocks::{CANON, Clock};
use super::isobmff::child;
use crate::details::Account;
use crate::position::measured;
use crate::taken::Evidence;
use kinfolio_common::limits::SIDECAR_BYTES_MAX;
use kinfolio_metadata::Position;

const MAX_BOXES: usize = 4096;
/// First bytes of the XMP box in MP4.
const XMP_IDENTITY: [u8; 16] = [
    0xBE, 0x7A, 0xCF, 0xCB, 0x97, 0xA9, 0x42, 0xE8, 0x9C, 0x71, 0x99, 0x94, 0x91, 0xE3, 0xAF, 0xAC,
];
/// How far the times that one camera writes for one moment can differ.
const CLOCKS_APART_MS: u64 = 120_000;
/// Seconds between 1904-01-01 and 1970-01-01.
const MAC_EPOCH: i64 = 2_082_844_800;

/// Metadata of a video; missing values are `None` or empty.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Movie {
    /// The recording time: a text with its offset or a camera's clock, otherwise the time in the movie header (UTC).
    pub created: Option<Evidence>,
    /// Its length in milliseconds.
    pub duration_ms: Option<u64>,
    /// Where it was recorded.
    pub position: Option<Position>,
    /// Metres above sea level.
    pub altitude_m: Option<f64>,
    /// The camera's manufacturer.
    pub make: Option<String>,
    /// The camera's model.
    pub model: Option<String>,
    /// Apple's identifier, which the photo of a Live Photo shares.
    pub content_id: Option<String>,
    /// An unparsed XMP packet.
    pub xmp: Option<Vec<u8>>,
    /// The tags, stars and texts outside of XMP.
    pub(crate) words: Account,
}

/// Reads `moov`, and the XML and XMP beside it, by seeking from box to box; `None` if there is no `moov`.
pub fn read(file: &mut (impl Read + Seek)) -> io::Result<Option<Movie>> {
    let end = file.seek(SeekFrom::End(0))?;
    let mut movie = Movie::default();
    let mut found = false;
    let mut is_fragmented = false;
    let mut at = 0;
    for _ in 0..MAX_BOXES {
        let next = match header(file, at, end) {
            // Keep what was read before an error.
            Err(_) if found => break,
            next => next?,
        };
        let Some(next) = next else { break };
        match &next.name {
            b"moov" => {
                found = true;
                if movie
                    .read_inside(file, next.body, next.end.min(end))
                    .is_err()
                {
                    break;
                }
            }
            b"uuid" if next.read(file, next.body + 16)? == XMP_IDENTITY => {
                movie.xmp = next.read(file, end)?.get(16..).map(<[u8]>::to_vec);
            }
            b"meta" => movie.take_meta(&next.read(file, end)?),
            b"moof" => is_fragmented = true,
            _ => {}
        }
        at = next.end;
    }
    if is_fragmented {
        movie.duration_ms = fragments::duration_ms(file, end).or(movie.duration_ms);
    }
    Ok(found.then_some(movie))
}

pub(crate) struct Header {
    pub(crate) name: [u8; 4],
    /// Offset of its body; `end` is the offset of the next box.
    pub(crate) body: u64,
    pub(crate) end: u64,
}

impl Header {
    /// The part of the body before `limit`, up to the maximum size.
    fn read(&self, file: &mut (impl Read + Seek), limit: u64) -> io::Result<Vec<u8>> {
        file.seek(SeekFrom::Start(self.body))?;
        let length = self.end.min(limit).saturating_sub(self.body);
        let mut body = Vec::new();
        file.take(length.min(SIDECAR_BYTES_MAX as u64))
            .read_to_end(&mut body)?;
        Ok(body)
    }
}

/// The header of the box at an offset; `None` if none begins there.
pub(crate) fn header(
    file: &mut (impl Read + Seek),
    at: u64,
    limit: u64,
) -> io::Result<Option<Header>> {
    if at.saturating_add(8) > limit {
        return Ok(None);
    }
    file.seek(SeekFrom::Start(at))?;
    let mut head = [0; 16];
    file.read_exact(&mut head[..8])?;
    let mut size = u64::from(u32::from_be_bytes([head[0], head[1], head[2], head[3]]));
    let mut length = 8;
    if size == 1 {
        file.read_exact(&mut head[8..])?;
        size = head[8..]
            .iter()
            .fold(0, |size, byte| size << 8 | u64::from(*byte));
        length = 16;
    } else if size == 0 {
        size = limit - at;
    }
    if size < length {
        return Ok(None);
    }
    Ok(Some(Header {
        name: [head[4], head[5], head[6], head[7]],
        body: at + length,
        end: at.saturating_add(size),
    }))
}

impl Movie {
    /// Adds what a camera has written about the video into a file beside it. Cameras use their names again, so a file
    /// about another moment belongs to another video.
    pub fn take_beside(&mut self, beside: Movie) {
        let apart_ms = CLOCKS_APART_MS.saturating_add(self.duration_ms.unwrap_or(0));
        let moments = self
            .created
            .and_then(Evidence::moment)
            .zip(beside.created.and_then(Evidence::moment));
        if moments.is_none_or(|(own, other)| own.abs_diff(other) <= apart_ms) {
            self.take_missing(beside);
        }
    }

    fn take_missing(&mut self, other: Movie) {
        self.take_date(other.created);
        self.make = self.make.take().or(other.make);
        self.model = self.model.take().or(other.model);
    }

    fn read_inside(
        &mut self,
        file: &mut (impl Read + Seek),
        mut at: u64,
        limit: u64,
    ) -> io::Result<()> {
        let mut clock = Clock::default();
        for _ in 0..MAX_BOXES {
            let Some(next) = header(file, at, limit)? else {
                break;
            };
            if matches!(&next.name, b"mvhd" | b"udta" | b"meta") {
                let body = next.read(file, limit)?;
                self.take_in(&next.name, &body);
                if &next.name == b"udta" {
                    clock.read(&body);
                }
            } else if &next.name == b"uuid" && next.read(file, next.body + 16)? == CANON {
                let body = next.read(file, limit)?;
                let of_canon = body.get(CANON.len()..).unwrap_or_default();
                clock.read(of_canon);
                self.take_camera(of_canon);
            }
            at = next.end;
        }
        self.take_date(clock.time(self.created));
        Ok(())
    }

    fn take_in(&mut self, name: &[u8; 4], body: &[u8]) {
        match name {
            b"mvhd" => self.take_header(body),
            b"udta" => {
                self.take_user_data(body);
                self.take_camera(body);
                if let Some(meta) = child(body, b"meta", 0) {
                    self.take_meta(meta);
                }
                // The location of XMP in QuickTime.
                if let Some(xmp) = child(body, b"XMP_", 0) {
                    self.xmp = Some(xmp.to_vec());
                }
            }
            _ => self.take_meta(body),
        }
    }

    fn take_header(&mut self, body: &[u8]) {
        let Some((created_ms, duration_ms)) = parse_header(body) else {
            return;
        };
        self.take_date(created_ms.map(Evidence::Instant));
        self.duration_ms = duration_ms;
    }

    /// A local time says more than a moment, and that more than a year, whichever comes first.
    pub(super) fn take_date(&mut self, said: Option<Evidence>) {
        let rank = |said: Option<Evidence>| match said {
            None => 0,
            Some(Evidence::Instant(_)) => 2,
            Some(said) if said.is_exact() => 3,
            Some(_) => 1,
        };
        // A copy from Kinfolio has noon in its header if only the day is known.
        let is_noon = matches!((said, self.created), (Some(Evidence::Local(at)), Some(Evidence::Instant(ms)))
            if at.unix_ms() == ms);
        if is_noon || rank(said) > rank(self.created) {
            self.created = said;
        }
    }

    /// 3GPP's location: four bytes of version, a language, a name, a role, and numbers with 16 bits behind the point.
    fn take_location(&mut self, body: &[u8]) {
        let numbers = || {
            let name = body.get(6..)?;
            let rest = name.get(name.iter().position(|byte| *byte == 0)? + 2..)?;
            let (numbers, _) = rest.as_chunks::<4>();
            let number =
                |at: usize| Some(f64::from(i32::from_be_bytes(*numbers.get(at)?)) / 65_536.0);
            Some((measured(number(1)?, number(0)?)?, number(2)))
        };
        self.place(numbers());
    }

    pub(super) fn take_place(&mut self, text: &str) {
        self.place(place(text));
    }

    fn place(&mut self, found: Option<(Position, Option<f64>)>) {
        if let (Some((position, altitude_m)), None) = (found, self.position) {
            (self.position, self.altitude_m) = (Some(position), altitude_m);
        }
    }
}

/// `+48.8577+002.295+035.1/`: degrees, optionally with minutes and seconds. The number of digits before the point
/// tells which. Cameras without a position write zero for both.
fn place(text: &str) -> Option<(Position, Option<f64>)> {
    let text = text.trim_matches(|c: char| c.is_control() || c.is_whitespace());
    let numbers = text.split(['/', 'C']).next()?;
    let mut starts = numbers
        .char_indices()
        .filter(|(_, c)| matches!(c, '+' | '-'));
    let first = starts.next()?.0;
    let second = starts.next()?.0;
    let third = starts.next().map_or(numbers.len(), |(at, _)| at);
    let lat = angle(numbers.get(first..second)?, 2)?;
    let lon = angle(numbers.get(second..third)?, 3)?;
    let altitude_m = numbers[third..].parse().ok();
    let altitude_m = altitude_m.filter(|metres: &f64| metres.abs() < 100_000.0);
    Some((measured(lat, lon)?, altitude_m))
}

/// A signed angle; `degree_digits` is the number of digits for whole degrees.
fn angle(text: &str, degree_digits: usize) -> Option<f64> {
    let sign = if text.starts_with('-') { -1.0 } else { 1.0 };
    let digits = text.get(1..)?;
    let whole = digits.find('.').unwrap_or(digits.len());
    if !digits
        .bytes()
        .all(|byte| byte.is_ascii_digit() || byte == b'.')
    {
        return None;
    }
    let part = |range: std::ops::Range<usize>| digits.get(range)?.parse::<f64>().ok();
    let minutes = degree_digits..degree_digits + 2;
    let magnitude = match whole.checked_sub(degree_digits) {
        Some(2) => part(0..degree_digits)? + part(minutes.start..digits.len())? / 60.0,
        Some(4) => {
            let seconds = part(minutes.end..digits.len())?;
            part(0..degree_digits)? + part(minutes)? / 60.0 + seconds / 3600.0
        }
        // Some programs write fewer digits than required.
        _ if whole <= degree_digits => part(0..digits.len())?,
        _ => return None,
    };
    Some(sign * magnitude)
}

/// The recording time in Unix ms (UTC), and the duration in ms.
fn parse_header(body: &[u8]) -> Option<(Option<i64>, Option<u64>)> {
    let word = |at: usize| Some(u32::from_be_bytes(body.get(at..at + 4)?.try_into().ok()?));
    let long = |at: usize| Some(u64::from(word(at)?) << 32 | u64::from(word(at + 4)?));
    let (created, timescale, duration) = match body.first()? {
        0 => (u64::from(word(4)?), word(12)?, u64::from(word(16)?)),
        1 => (long(4)?, word(20)?, long(24)?),
        _ => return None,
    };
    let created_ms = i64::try_from(created)
        .ok()
        // Unset fields are 0. Some cameras count from 1970 instead of 1904.
        .filter(|seconds| *seconds > 0)
        .map(|seconds| {
            if seconds > MAC_EPOCH {
                seconds - MAC_EPOCH
            } else {
                seconds
            }
        })
        .and_then(|seconds| seconds.checked_mul(1000))
        .filter(|ms| *ms < 32_503_680_000_000);
    let duration_ms = (timescale > 0).then(|| duration.saturating_mul(1000) / u64::from(timescale));
    Some((created_ms, duration_ms))
}

#[cfg(test)]
mod tests;
