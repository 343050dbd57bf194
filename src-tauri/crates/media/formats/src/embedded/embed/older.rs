//! Corrects EXIF and IPTC in a copy of a JPEG, PNG or WebP. Most programs read these before XMP.

use super::{PNG_HEAD, jpeg_segment, png_chunk, webp_chunks};
use crate::containers::photoshop::{IPTC_RESOURCE, resources};
use crate::containers::{chunks, jpeg};
use crate::embedded;
use crate::exif::update::{Corrections, EMPTY, corrected};
use crate::iptc;
use crate::sniff::{Format, sniff};
use crate::xmp::writer::CurrentDetails;
use crate::xmp::writer::is_same_place;

const EXIF_PREFIX: &[u8] = b"Exif\0\0";
const PHOTOSHOP_PREFIX: &[u8] = b"Photoshop 3.0\0";
/// The Photoshop resource with a hash of the IPTC data.
const DIGEST_RESOURCE: u16 = 0x0425;
const COMMENT: u8 = 0xFE;
const PICTURES_MAX: usize = 16;
/// The names under which a video has its position.
const VIDEO_POSITIONS: [&[u8]; 3] = [b"\xa9xyz", b"loci", b"location.ISO6709"];

/// The corrected file, and whether the names of places in it are outdated. `None` if an old value could stay.
pub(super) fn updated(file: &[u8], now: &CurrentDetails) -> Option<(Vec<u8>, bool)> {
    let format = sniff(file).format;
    let facts = &now.facts;
    let exif = crate::exif::read(file, format);
    let (said, _) = embedded::read(file, format, exif.words);
    let corrections = Corrections {
        taken: facts.taken.map(|taken| taken.at),
        position: (!is_same_place(exif.metadata.position, facts.position))
            .then_some(facts.position),
        title: (facts.title.is_some() || now.removed.title).then_some(facts.title.as_deref()),
        caption: (said.caption_or_title() != facts.caption.as_ref())
            .then_some(facts.caption.as_deref()),
    };
    let before = exif.metadata.position.or(said.position);
    let has_moved =
        now.removed.position || before.is_some() && !is_same_place(before, facts.position);
    // Some programs also write the caption into a comment of the file.
    let old_caption = said
        .caption_or_title()
        .filter(|_| corrections.caption.is_some());
    let is_outdated = |comment: &[u8]| {
        old_caption.is_some_and(|old| memchr::memmem::find(comment, old.as_bytes()).is_some())
    };
    let file = match format {
        Format::Jpeg => of_jpeg(file, corrections, has_moved, is_outdated),
        Format::Png => of_png(file, corrections, is_outdated),
        Format::Webp => of_webp(file, corrections),
        _ => None,
    };
    Some((file?, has_moved))
}

fn of_jpeg(
    file: &[u8],
    corrections: Corrections<'_>,
    has_moved: bool,
    is_outdated: impl Fn(&[u8]) -> bool,
) -> Option<Vec<u8>> {
    let file = jpeg::without_stray_bytes(file);
    let mut head = vec![0xFF, 0xD8];
    let mut others = Vec::new();
    let mut photoshop = Vec::new();
    let mut exif = None;
    let mut is_fixed = false;
    let mut end = 2;
    for (marker, body) in jpeg::segments(&file) {
        end += 4 + body.len();
        // The positions of further pictures count from this segment.
        is_fixed |= marker == 0xE2 && body.starts_with(b"MPF\0");
        match (
            marker,
            body.strip_prefix(EXIF_PREFIX),
            body.strip_prefix(PHOTOSHOP_PREFIX),
        ) {
            (0xE1, Some(_), _) if exif.is_some() => return None,
            (0xE1, Some(block), _) => exif = Some(block),
            (0xED, _, Some(part)) => photoshop.extend(part),
            (COMMENT, ..) if is_outdated(body) => {}
            _ => {
                let into = if marker == 0xE0 && !is_fixed {
                    &mut head
                } else {
                    &mut others
                };
                into.extend(jpeg_segment(marker, body)?);
                continue;
            }
        }
        if is_fixed {
            others.extend(jpeg_segment(COMMENT, &vec![0; body.len()])?);
        }
    }
    // Further pictures in the file have their own EXIF, which cannot grow.
    let rest = file.get(end..)?;
    let has_position = |at: usize| {
        crate::exif::read(&rest[at..], Format::Jpeg)
            .metadata
            .position
            .is_some()
    };
    if has_moved
        && is_fixed
        && memchr::memmem::find_iter(rest, b"\xff\xd8\xff")
            .take(PICTURES_MAX)
            .any(has_position)
    {
        return None;
    }
    if has_moved && has_video_with_position(rest) {
        return None;
    }
    let exif = corrected(exif.unwrap_or(EMPTY), corrections)?;
    if exif != EMPTY {
        head.extend(jpeg_segment(0xE1, &[EXIF_PREFIX, &exif].concat())?);
    }
    let corrections = Corrections {
        position: has_moved.then_some(None),
        ..corrections
    };
    for part in of_photoshop(&photoshop, corrections).chunks(65_000) {
        head.extend(jpeg_segment(0xED, &[PHOTOSHOP_PREFIX, part].concat())?);
    }
    Some([&head, &others, rest].concat())
}

/// Whether the video that a motion photo has behind its picture names a position.
fn has_video_with_position(picture_and_rest: &[u8]) -> bool {
    let find = memchr::memmem::find;
    find(picture_and_rest, b"ftyp").is_some_and(|start| {
        let has = |name: &&[u8]| find(&picture_and_rest[start..], name).is_some();
        VIDEO_POSITIONS.iter().any(has)
    })
}

fn of_photoshop(bytes: &[u8], corrections: Corrections<'_>) -> Vec<u8> {
    let mut new = Vec::new();
    for resource in resources(bytes) {
        match resource.number {
            DIGEST_RESOURCE => {}
            IPTC_RESOURCE => {
                let sets = iptc::corrected(resource.body, corrections);
                new.extend(
                    [
                        &resource.whole[..6],
                        &[0, 0],
                        &(sets.len() as u32).to_be_bytes(),
                        &sets,
                    ]
                    .concat(),
                );
                new.resize(new.len().next_multiple_of(2), 0);
            }
            _ => new.extend(resource.whole),
        }
    }
    new
}

fn of_png(
    file: &[u8],
    corrections: Corrections<'_>,
    is_outdated: impl Fn(&[u8]) -> bool,
) -> Option<Vec<u8>> {
    let old = chunks::png(file).find(|(name, _)| name == b"eXIf");
    let exif = of_chunk(old.map_or(EMPTY, |(_, body)| body), corrections)?;
    let mut new = PNG_HEAD.to_vec();
    let mut end = PNG_HEAD.len();
    for (name, body) in chunks::png(file) {
        end += 12 + body.len();
        // ImageMagick keeps EXIF and IPTC in texts.
        if body.starts_with(b"Raw profile type ") {
            return None;
        }
        let is_text = name.ends_with(b"Xt") && !body.starts_with(b"XML:com.adobe.xmp");
        let is_old_text = is_text && (body.starts_with(b"exif:") || is_outdated(body));
        if &name != b"eXIf" && !is_old_text {
            new.extend(png_chunk(&name, body)?);
        }
        if &name == b"IHDR" && exif != EMPTY {
            new.extend(png_chunk(b"eXIf", &exif)?);
        }
    }
    new.extend(file.get(end..)?);
    Some(new)
}

/// The length in the header is corrected when the packet is written.
fn of_webp(file: &[u8], corrections: Corrections<'_>) -> Option<Vec<u8>> {
    let Some((_, old)) = webp_chunks(file).find(|(name, _)| name == b"EXIF") else {
        return Some(file.to_vec());
    };
    let mut exif = of_chunk(&file[old.clone()], corrections)?;
    exif.resize(exif.len().next_multiple_of(2), 0);
    let rest = file.get(old.end.next_multiple_of(2)..).unwrap_or_default();
    Some(
        [
            &file[..old.start - 4],
            &(exif.len() as u32).to_le_bytes(),
            &exif,
            rest,
        ]
        .concat(),
    )
}

fn of_chunk(body: &[u8], corrections: Corrections<'_>) -> Option<Vec<u8>> {
    corrected(body.strip_prefix(EXIF_PREFIX).unwrap_or(body), corrections)
}
