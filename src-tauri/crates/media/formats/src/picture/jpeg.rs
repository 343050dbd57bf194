//! The picture of a JPEG, and what phones and cameras append to it.

use kinfolio_common::budget::Budget;
use memchr::{memchr, memmem};

use super::{Digest, Found, video_in};
use crate::containers::jpeg::{END_OF_IMAGE, scans, segments};

const APPLICATIONS: std::ops::RangeInclusive<u8> = 0xE0..=0xEF;
const ADOBE: u8 = 0xEE;
const COMMENT: u8 = 0xFE;
const FRAMES: [u8; 6] = [0xC0, 0xC1, 0xC2, 0xC3, 0xC9, 0xCA];

/// Unknown data after the picture is a part of the photo from this size on. Less is metadata.
const TRAILER_BYTES_MIN: usize = 16 << 10;

/// The most pictures that are looked for after the first one.
const APPENDED_MAX: usize = 16;

/// Parts that Google's phones keep in XMP. Programs format that again, so only their presence counts.
const IN_XMP: [&[u8]; 3] = [b"GDepth:Data", b"GImage:Data", b"GAudio:Data"];

pub(super) fn read<'b>(bytes: &[u8], budget: &'b Budget) -> Option<Found<'b>> {
    let mut found = Found::new(budget);
    let end = add_picture(bytes, &mut found.data)?;
    for (marker, body) in segments(bytes).filter(|(marker, _)| APPLICATIONS.contains(marker)) {
        if marker == ADOBE || body.starts_with(b"ICC_PROFILE\0") {
            found.profile.add(body)?;
        } else if body.starts_with(b"http://ns.adobe.com/") {
            for name in IN_XMP
                .iter()
                .filter(|name| memmem::find(body, name).is_some())
            {
                found.add_extra(name)?;
            }
        }
    }
    if end == bytes.len() {
        return Some(found);
    }
    let mut pieces = vec![&bytes[end..]];
    if let Some(video) = video_in(bytes).filter(|video| video.start >= end) {
        pieces = vec![&bytes[end..video.start], &bytes[video.end..]];
        found.add_extra(&bytes[video])?;
    }
    let mut unknown = Vec::new();
    for piece in pieces {
        add_appended(piece, frame(bytes), &mut found, &mut unknown);
    }
    // Cameras fill their files up to a round size.
    unknown.retain(|byte| !matches!(byte, 0 | 0xFF));
    if unknown.len() >= TRAILER_BYTES_MIN {
        found.add_extra(&unknown)?;
    }
    Some(found)
}

/// Adds the tables and scans of the JPEG that begins here. Returns its length.
fn add_picture(bytes: &[u8], digest: &mut Digest<'_>) -> Option<usize> {
    let scans = scans(bytes)?;
    // Programs join the segments of tables, and put them in another order.
    let is_metadata = |marker: &u8| APPLICATIONS.contains(marker) || *marker == COMMENT;
    let mut tables = Vec::from_iter(segments(bytes).filter(|(marker, _)| !is_metadata(marker)));
    tables.sort_by_key(|(marker, _)| *marker);
    for same in tables.chunk_by(|one, other| one.0 == other.0) {
        digest.add(&[same[0].0])?;
        same.iter().try_for_each(|(_, body)| digest.add(body))?;
    }
    let length = length_of_scans(scans).unwrap_or(scans.len());
    digest.add_large(&scans[..length])?;
    Some(bytes.len() - scans.len() + length)
}

/// The length up to and including the end marker, if there is one. `scans` begins with the header of the first scan.
fn length_of_scans(scans: &[u8]) -> Option<usize> {
    let length_at = |at: usize| {
        Some(usize::from(u16::from_be_bytes(
            *scans.get(at..)?.first_chunk()?,
        )))
    };
    let mut at = length_at(0)?;
    loop {
        at += memchr(0xFF, scans.get(at..)?)? + 1;
        match *scans.get(at)? {
            END_OF_IMAGE => return Some(at + 1),
            // The tables and headers of further scans can contain any bytes.
            0xC4 | 0xDA | 0xDB | 0xDD => at += 1 + length_at(at + 1)?,
            _ => {}
        }
    }
}

/// Hashes the pictures in a piece of the trailer, and collects the other bytes.
fn add_appended(
    mut rest: &[u8],
    main: Option<Frame>,
    found: &mut Found<'_>,
    unknown: &mut Vec<u8>,
) {
    for _ in 0..APPENDED_MAX {
        let Some(start) = memmem::find(rest, b"\xff\xd8\xff") else {
            break;
        };
        let picture = &rest[start..];
        let mut digest = found.data.another();
        let length = frame(picture).and_then(|_| add_picture(picture, &mut digest));
        if length.is_some() && !is_preview(picture, main) {
            found.extras.push(digest.short());
        }
        unknown.extend(&rest[..start]);
        rest = &picture[length.unwrap_or(2)..];
    }
    unknown.extend(rest);
}

/// Cameras append a smaller copy for their own screens. Gain maps and depth maps are grey or describe themselves.
fn is_preview(picture: &[u8], main: Option<Frame>) -> bool {
    let is_smaller = |(own, main): (Frame, Frame)| own.channels > 1 && own.pixels < main.pixels;
    let describes =
        |(_, body): (u8, &[u8])| body.starts_with(b"http:") || body.starts_with(b"urn:");
    frame(picture).zip(main).is_some_and(is_smaller) && !segments(picture).any(describes)
}

#[derive(Clone, Copy)]
struct Frame {
    pixels: u32,
    channels: u8,
}

fn frame(bytes: &[u8]) -> Option<Frame> {
    let (_, body) = segments(bytes).find(|(marker, _)| FRAMES.contains(marker))?;
    let [_, a, b, c, d, channels] = *body.first_chunk()?;
    let pixels = u32::from(u16::from_be_bytes([a, b])) * u32::from(u16::from_be_bytes([c, d]));
    Some(Frame { pixels, channels })
}
