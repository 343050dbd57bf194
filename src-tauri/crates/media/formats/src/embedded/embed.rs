//! Writes an XMP packet into a copy of a picture. The pixels stay as they are.
//!
//! JPEG, PNG and WebP have a place for a packet that can be changed without touching the rest. In HEIC, TIFF and raw
//! files, other data has fixed positions, so they get a sidecar instead.
//!
//! Sources: XMP specification part 3 (storage in files); RIFF Container of the WebP specification; CIPA DC-007
//! (Multi-Picture Format).

mod older;

use std::ops::Range;

use flate2::Crc;
use memchr::memmem::find;

use super::XMP_PREFIX;
use crate::hash::Hash;
use crate::xmp::checksum::{is_unchanged, with_checksum};
use crate::xmp::writer::{CurrentDetails, is_mergeable, merged};
use kinfolio_metadata::FileHash;

/// Maximum size of a picture in bytes, because it is changed in memory.
pub const FILE_BYTES_MAX: u64 = 256 << 20;

/// The media types of pictures that have a place for a packet.
pub const FORMATS: [&str; 3] = ["image/jpeg", "image/png", "image/webp"];

const PNG_HEAD: &[u8] = b"\x89PNG\r\n\x1a\n";
const PNG_XMP: &[u8] = b"XML:com.adobe.xmp\0\0\0\0\0";
/// The property that tells an unchanged copy from one that another program has edited.
const COPY_OF: &str = "CopyOf";

/// The picture `file` with the current details in its metadata. `sidecar` is the one that was imported with it. `None`
/// if its format has no place for them, or too little.
pub fn with_details(
    file: &[u8],
    id: &FileHash,
    sidecar: Option<&[u8]>,
    now: &CurrentDetails,
) -> Option<Vec<u8>> {
    let parts = Parts::of(file)?;
    let now = CurrentDetails {
        copy_of: Some(format!("{id} {}", parts.hash_without_packet(file))),
        // EXIF would take precedence otherwise.
        is_date_corrected: now.facts.taken.is_some(),
        is_position_corrected: now.facts.position.is_some(),
        ..now.clone()
    };
    let own = parts.packet.clone().and_then(|range| file.get(range));
    let sidecar = sidecar.filter(|bytes| is_mergeable(bytes));
    let packets: Vec<&[u8]> = own.into_iter().chain(sidecar).collect();
    // A damaged packet in the picture is not replaced, because nothing else may have its content.
    let packet = with_checksum(merged(&packets, &now).ok()?);
    parts.with_packet(file, packet.as_bytes())
}

/// As [`with_details`], and also corrects or removes date, place and caption in EXIF and IPTC.
pub fn with_corrected_exif(
    file: &[u8],
    id: &FileHash,
    sidecar: Option<&[u8]>,
    now: &CurrentDetails,
) -> Option<Vec<u8>> {
    let (file, drops_place_names) = older::updated(file, now)?;
    with_details(
        &file,
        id,
        sidecar,
        &CurrentDetails {
            drops_place_names,
            drops_other_dates: now.is_date_corrected,
            ..now.clone()
        },
    )
}

/// Whether all but the packet of a copy is as it was exported.
pub(super) fn has_exported_picture(file: &[u8]) -> bool {
    Parts::of(file).is_some_and(|parts| {
        find(file, parts.hash_without_packet(file).to_string().as_bytes()).is_some()
    })
}

/// Whether two JPEG copies have the same pixels, and both or neither have a place and people.
pub fn are_alike(one: &[u8], other: &[u8]) -> bool {
    let has =
        |file| ["GPSLatitude", "PersonInImage"].map(|name| find(file, name.as_bytes()).is_some());
    let start = |file| {
        2 + crate::containers::jpeg::segments(file)
            .map(|(_, body)| 4 + body.len())
            .sum::<usize>()
    };
    has(one) == has(other) && one.get(start(one)..) == other.get(start(other)..)
}

/// The [`CurrentDetails::copy_kind`] of a copy of this photo that [`with_details`] made. `None` for other files, and if
/// another program has changed it since.
pub fn unchanged_copy(file: &[u8], id: &FileHash) -> Option<String> {
    let parts = Parts::of(file)?;
    let packet = parts.packet.clone().and_then(|range| file.get(range));
    let packet = String::from_utf8_lossy(packet.unwrap_or_default());
    let mark = format!(":{COPY_OF}>{id} {}<", parts.hash_without_packet(file));
    let kind = packet
        .split_once(":CopyKind>")
        .and_then(|(_, rest)| rest.split('<').next());
    (is_unchanged(&packet) && packet.contains(&mark)).then(|| kind.unwrap_or_default().to_owned())
}

/// `None` if the body is too long.
fn jpeg_segment(marker: u8, body: &[u8]) -> Option<Vec<u8>> {
    let length = u16::try_from(body.len() + 2).ok()?.to_be_bytes();
    Some([&[0xFF, marker], &length, body].concat())
}

fn png_chunk(name: &[u8; 4], body: &[u8]) -> Option<Vec<u8>> {
    let length = u32::try_from(body.len()).ok()?.to_be_bytes();
    let mut sum = Crc::new();
    sum.update(name);
    sum.update(body);
    Some([&length, name, body, &sum.sum().to_be_bytes()].concat())
}

/// Where a picture has its packet.
#[derive(Debug)]
struct Parts {
    kind: Kind,
    /// The packet itself.
    packet: Option<Range<usize>>,
    /// The segment or chunk around the packet, or the empty place for a new one.
    around: Range<usize>,
}

#[derive(Debug)]
enum Kind {
    /// Whether the segment must keep its length, because the positions of further pictures count from before it.
    Jpeg {
        is_fixed: bool,
    },
    Png,
    Webp,
}

impl Parts {
    fn of(file: &[u8]) -> Option<Self> {
        match file {
            [0xFF, 0xD8, 0xFF, ..] => jpeg(file),
            [
                b'R',
                b'I',
                b'F',
                b'F',
                _,
                _,
                _,
                _,
                b'W',
                b'E',
                b'B',
                b'P',
                ..,
            ] => webp(file),
            _ if file.starts_with(PNG_HEAD) => png(file),
            _ => None,
        }
    }

    /// The SHA-256 of everything but the packet.
    fn hash_without_packet(&self, file: &[u8]) -> FileHash {
        let mut hash = Hash::default();
        match self.kind {
            Kind::Jpeg { .. } | Kind::Png => {
                hash.update(&file[..self.around.start]);
                hash.update(&file[self.around.end..]);
            }
            // The header of a WebP changes with its packet.
            Kind::Webp => {
                for (name, range) in webp_chunks(file) {
                    if !matches!(&name, b"VP8X" | b"XMP ") {
                        hash.update(&name);
                        hash.update(&file[range]);
                    }
                }
            }
        }
        hash.id()
    }

    fn with_packet(&self, file: &[u8], packet: &[u8]) -> Option<Vec<u8>> {
        let segment = match self.kind {
            Kind::Jpeg { is_fixed } => {
                let mut body = [XMP_PREFIX, packet].concat();
                if is_fixed {
                    let length = self.around.len().checked_sub(4)?;
                    if body.len() > length {
                        return None;
                    }
                    body.resize(length, b' ');
                }
                jpeg_segment(0xE1, &body)?
            }
            Kind::Png => png_chunk(b"iTXt", &[PNG_XMP, packet].concat())?,
            Kind::Webp => return webp_with(file, packet),
        };
        let before = &file[..self.around.start];
        let behind = &file[self.around.end..];
        Some([before, &segment, behind].concat())
    }
}

/// The packet of a JPEG is in a segment before the pixels. A new one goes behind JFIF and EXIF.
fn jpeg(file: &[u8]) -> Option<Parts> {
    let mut at = 2;
    let mut place = 2;
    let mut is_leading = true;
    let mut has_more_pictures = false;
    loop {
        let [0xFF, marker, high, low, ..] = *file.get(at..)? else {
            return None;
        };
        let end = at + 2 + (usize::from(high) << 8 | usize::from(low));
        // The pixels begin.
        if marker == 0xDA {
            break;
        }
        let body = file.get(at + 4..end)?;
        if marker == 0xE1 && body.starts_with(XMP_PREFIX) {
            return Some(Parts {
                kind: Kind::Jpeg {
                    is_fixed: has_more_pictures,
                },
                packet: Some(at + 4 + XMP_PREFIX.len()..end),
                around: at..end,
            });
        }
        has_more_pictures |= marker == 0xE2 && body.starts_with(b"MPF\0");
        is_leading &= marker == 0xE0 || (marker == 0xE1 && body.starts_with(b"Exif\0"));
        if is_leading {
            place = end;
        }
        at = end;
    }
    Some(Parts {
        kind: Kind::Jpeg { is_fixed: false },
        packet: None,
        around: place..place,
    })
}

/// The packet of a PNG is in a text chunk. A new one goes behind the header.
fn png(file: &[u8]) -> Option<Parts> {
    let mut at = PNG_HEAD.len();
    let mut place = None;
    while let Some((length, rest)) = file.get(at..)?.split_first_chunk::<4>() {
        let body = at + 8;
        let end = body.checked_add(u32::from_be_bytes(*length) as usize)?;
        // A checksum follows.
        let next = end.checked_add(4).filter(|next| *next <= file.len())?;
        place.get_or_insert(next);
        let text = file.get(body..end)?;
        if rest.starts_with(b"iTXt") && text.starts_with(&PNG_XMP[..18]) {
            // A packed one is left alone.
            return text.starts_with(PNG_XMP).then(|| Parts {
                kind: Kind::Png,
                packet: Some(body + PNG_XMP.len()..end),
                around: at..next,
            });
        }
        if rest.starts_with(b"IEND") {
            break;
        }
        at = next;
    }
    let place = place?;
    Some(Parts {
        kind: Kind::Png,
        packet: None,
        around: place..place,
    })
}

fn webp(file: &[u8]) -> Option<Parts> {
    let mut chunks = webp_chunks(file);
    let packet = chunks.find(|(name, _)| name == b"XMP ");
    Some(Parts {
        kind: Kind::Webp,
        packet: packet.map(|(_, range)| range),
        around: file.len()..file.len(),
    })
}

/// The name of each chunk, and where its content is.
fn webp_chunks(file: &[u8]) -> impl Iterator<Item = ([u8; 4], Range<usize>)> + '_ {
    let mut at = 12;
    std::iter::from_fn(move || {
        let (head, _) = file.get(at..)?.split_first_chunk::<8>()?;
        let [n, a, m, e, size @ ..] = *head;
        let begin = at + 8;
        let end = begin.checked_add(u32::from_le_bytes(size) as usize)?;
        file.get(begin..end)?;
        at = end.next_multiple_of(2);
        Some(([n, a, m, e], begin..end))
    })
}

/// Writes a WebP again: with the extended header that a packet needs, and the packet at the end.
fn webp_with(file: &[u8], packet: &[u8]) -> Option<Vec<u8>> {
    const HAS_XMP: u8 = 0x04;
    let mut chunks = webp_chunks(file).peekable();
    let (first, range) = chunks.peek().cloned()?;
    let header = match &first {
        b"VP8X" => {
            let mut header = file.get(range)?.to_vec();
            *header.first_mut()? |= HAS_XMP;
            header
        }
        _ => {
            let (width, height, has_alpha) = webp_size(&first, file.get(range)?)?;
            let flags = HAS_XMP | if has_alpha { 0x10 } else { 0 };
            let size = |pixels: u32| pixels.checked_sub(1).map(u32::to_le_bytes);
            let width = size(width)?;
            let height = size(height)?;
            [&[flags, 0, 0, 0], &width[..3], &height[..3]].concat()
        }
    };
    let mut text = b"RIFF\0\0\0\0WEBP".to_vec();
    let mut add = |name: &[u8; 4], body: &[u8]| {
        text.extend(name);
        text.extend(u32::try_from(body.len()).ok()?.to_le_bytes());
        text.extend(body);
        if body.len() % 2 == 1 {
            text.push(0);
        }
        Some(())
    };
    add(b"VP8X", &header)?;
    for (name, range) in chunks.filter(|(name, _)| !matches!(name, b"VP8X" | b"XMP ")) {
        add(&name, file.get(range)?)?;
    }
    add(b"XMP ", packet)?;
    let length = u32::try_from(text.len() - 8).ok()?.to_le_bytes();
    text[4..8].copy_from_slice(&length);
    Some(text)
}

/// Width, height, and whether there are transparent pixels, from the only chunk of a simple WebP.
fn webp_size(name: &[u8; 4], body: &[u8]) -> Option<(u32, u32, bool)> {
    match (name, body) {
        (b"VP8 ", [_, _, _, 0x9D, 0x01, 0x2A, w0, w1, h0, h1, ..]) => {
            let size = |low, high| u32::from(u16::from_le_bytes([low, high]) & 0x3FFF);
            Some((size(*w0, *w1), size(*h0, *h1), false))
        }
        (b"VP8L", [0x2F, a, b, c, d, ..]) => {
            let bits = u32::from_le_bytes([*a, *b, *c, *d]);
            let size = |bits: u32| (bits & 0x3FFF) + 1;
            Some((size(bits), size(bits >> 14), bits >> 28 & 1 == 1))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests;
