//! Takes a JPEG, PNG or WebP apart, and puts it together again with another XMP packet.
//!
//! `img-parts` keeps a record for each part of a file, however many there are. So the readers in `containers`, which
//! allocate nothing, count the parts first.

use img_parts::jpeg::{Jpeg, JpegSegment, markers};
use img_parts::png::{Png, PngChunk};
use img_parts::riff::{RiffChunk, RiffContent};
use img_parts::webp::{CHUNK_VP8X, CHUNK_XMP, WebP};
use img_parts::{Bytes, ImageICC};
use kinfolio_metadata::FileHash;

use crate::containers::{chunks, jpeg};
use crate::embedded::XMP_PREFIX;
use crate::hash::Hash;

pub(super) const PNG_HEAD: &[u8] = b"\x89PNG\r\n\x1a\n";
const PNG_XMP_KEYWORD: &[u8] = b"XML:com.adobe.xmp\0";
/// The keyword, no compression, no language, and no translation of the keyword.
const PNG_XMP: &[u8] = b"XML:com.adobe.xmp\0\0\0\0\0";
/// The flag in the extended header of a WebP.
const HAS_XMP: u8 = 0x04;

/// The parts of a picture.
pub(super) enum Container {
    /// What follows the pixels, such as the video of a motion photo, stays with the last segment.
    Jpeg(Jpeg),
    Png {
        png: Png,
        /// What follows the last chunk, such as Samsung's notes about a screenshot.
        trailer: Bytes,
    },
    Webp(WebP),
}

impl Container {
    /// `None` for other formats, and for a file that is damaged or would be damaged by writing it again.
    pub(super) fn of(file: &[u8]) -> Option<Self> {
        if file.starts_with(PNG_HEAD) {
            Self::of_png(file)
        } else if file.starts_with(b"RIFF") {
            Self::of_webp(file)
        } else {
            Self::of_jpeg(file)
        }
    }

    fn of_jpeg(file: &[u8]) -> Option<Self> {
        // A marker without a length does not belong before the pixels, and would make the count wrong.
        let has_length = |(marker, _)| matches!(marker, 0xC0..=0xCF | 0xDB..=0xFE);
        if jpeg::scans(file).is_none() || !jpeg::segments(file).all(has_length) {
            return None;
        }
        let jpeg = Jpeg::from_bytes(Bytes::copy_from_slice(file)).ok()?;
        // Fill bytes between segments are not written again, which would move further pictures.
        let moves_pictures = jpeg.len() != file.len() && jpeg.segments().iter().any(lists_pictures);
        (!moves_pictures).then_some(Self::Jpeg(jpeg))
    }

    fn of_png(file: &[u8]) -> Option<Self> {
        if !(1..chunks::MAX_CHUNKS).contains(&chunks::png(file).count()) {
            return None;
        }
        let bytes = Bytes::copy_from_slice(file);
        let png = Png::from_bytes(bytes.clone()).ok()?;
        // Metadata behind the end would keep its old values.
        let mut behind = chunks::png(file).skip(png.chunks().len());
        if behind.any(|(name, _)| &name == b"eXIf" || name.ends_with(b"Xt")) {
            return None;
        }
        // A compressed packet is left alone.
        let packet = png.chunks().iter().find(|chunk| is_png_packet(chunk));
        if packet.is_some_and(|chunk| !chunk.contents().starts_with(PNG_XMP)) {
            return None;
        }
        let trailer = bytes.slice(png.len()..);
        Some(Self::Png { png, trailer })
    }

    fn of_webp(file: &[u8]) -> Option<Self> {
        let count = chunks::webp(file).count();
        // A WebP has no lists, and the chunks inside one are not counted.
        let is_list = |(name, _)| matches!(&name, b"RIFF" | b"LIST" | b"seqt");
        if !(1..chunks::MAX_CHUNKS).contains(&count) || chunks::webp(file).any(is_list) {
            return None;
        }
        // Some programs append a chunk and leave the length in the header as it was. It would keep its old position.
        let length = chunks::webp(file)
            .map(|(_, body)| 8 + body.len().next_multiple_of(2))
            .sum::<usize>()
            + 4;
        let mut bytes = file.to_vec();
        let is_all_in_chunks = file.len() < length + 16;
        if is_all_in_chunks {
            bytes.resize(length + 8, 0);
            bytes[4..8].copy_from_slice(&u32::try_from(length).ok()?.to_le_bytes());
        }
        let webp = WebP::from_bytes(bytes.into()).ok()?;
        // Chunks beyond the length in the header would be lost.
        (webp.chunks().len() == count).then_some(Self::Webp(webp))
    }

    /// The XMP packet.
    pub(super) fn packet(&self) -> Option<&[u8]> {
        match self {
            Self::Jpeg(jpeg) => {
                let segment = jpeg.segments().iter().find(|one| is_jpeg_packet(one))?;
                segment.contents().strip_prefix(XMP_PREFIX)
            }
            Self::Png { png, .. } => {
                let chunk = png.chunks().iter().find(|one| is_png_packet(one))?;
                chunk.contents().strip_prefix(PNG_XMP)
            }
            Self::Webp(webp) => Some(webp.chunk_by_id(CHUNK_XMP)?.content().data()?),
        }
    }

    /// The SHA-256 of everything but the packet. Exported copies contain it, so it must stay the same in all versions.
    pub(super) fn hash_without_packet(&self) -> FileHash {
        let mut hash = Hash::default();
        match self {
            Self::Jpeg(jpeg) => {
                let mut jpeg = jpeg.clone();
                if let Some(at) = jpeg.segments().iter().position(is_jpeg_packet) {
                    jpeg.segments_mut().remove(at);
                }
                jpeg.encoder().for_each(|piece| hash.update(&piece));
            }
            Self::Png { png, trailer } => {
                let mut png = png.clone();
                if let Some(at) = png.chunks().iter().position(is_png_packet) {
                    png.chunks_mut().remove(at);
                }
                png.encoder().for_each(|piece| hash.update(&piece));
                hash.update(trailer);
            }
            // The header of a WebP changes with its packet.
            Self::Webp(webp) => {
                for chunk in webp.chunks() {
                    if let Some(data) = chunk.content().data()
                        && !matches!(chunk.id(), CHUNK_VP8X | CHUNK_XMP)
                    {
                        hash.update(&chunk.id());
                        hash.update(data);
                    }
                }
            }
        }
        hash.id()
    }

    /// The file with this packet. `None` if there is no room for it.
    pub(super) fn with_packet(self, packet: &[u8]) -> Option<Vec<u8>> {
        let pieces: Vec<Bytes> = match self {
            Self::Jpeg(mut jpeg) => {
                set_in_jpeg(jpeg.segments_mut(), packet)?;
                jpeg.encoder().collect()
            }
            Self::Png { mut png, trailer } => {
                set_in_png(png.chunks_mut(), packet);
                png.encoder().chain([trailer]).collect()
            }
            Self::Webp(mut webp) => {
                set_in_webp(&mut webp, packet)?;
                webp.encoder().collect()
            }
        };
        Some(pieces.concat())
    }
}

/// `None` if the body is too long for a segment. `img-parts` would panic when it writes that.
pub(super) fn jpeg_segment(marker: u8, body: Vec<u8>) -> Option<JpegSegment> {
    u16::try_from(body.len() + 2).ok()?;
    Some(JpegSegment::new_with_contents(marker, body.into()))
}

/// Whether this segment lists further pictures. Their positions count from it, so later segments must keep their
/// lengths.
pub(super) fn lists_pictures(segment: &JpegSegment) -> bool {
    segment.marker() == markers::APP2 && segment.contents().starts_with(b"MPF\0")
}

fn is_jpeg_packet(segment: &JpegSegment) -> bool {
    segment.marker() == markers::APP1 && segment.contents().starts_with(XMP_PREFIX)
}

fn is_png_packet(chunk: &PngChunk) -> bool {
    &chunk.kind() == b"iTXt" && chunk.contents().starts_with(PNG_XMP_KEYWORD)
}

/// A new packet goes behind JFIF and EXIF.
fn set_in_jpeg(segments: &mut Vec<JpegSegment>, packet: &[u8]) -> Option<()> {
    let mut body = [XMP_PREFIX, packet].concat();
    if let Some(at) = segments.iter().position(is_jpeg_packet) {
        if segments[..at].iter().any(lists_pictures) {
            let length = segments[at].contents().len();
            if body.len() > length {
                return None;
            }
            body.resize(length, b' ');
        }
        segments[at] = jpeg_segment(markers::APP1, body)?;
    } else {
        let is_leading = |one: &&JpegSegment| {
            one.marker() == markers::APP0
                || one.marker() == markers::APP1 && one.contents().starts_with(b"Exif\0")
        };
        let at = segments.iter().take_while(is_leading).count();
        segments.insert(at, jpeg_segment(markers::APP1, body)?);
    }
    Some(())
}

/// A new packet goes behind the header.
fn set_in_png(chunks: &mut Vec<PngChunk>, packet: &[u8]) {
    let chunk = PngChunk::new(*b"iTXt", [PNG_XMP, packet].concat().into());
    match chunks.iter().position(is_png_packet) {
        Some(at) => chunks[at] = chunk,
        None => chunks.insert(chunks.len().min(1), chunk),
    }
}

/// The packet goes to the end, and the extended header announces it.
fn set_in_webp(webp: &mut WebP, packet: &[u8]) -> Option<()> {
    webp.remove_chunks_by_id(CHUNK_XMP);
    let content = RiffContent::Data(Bytes::copy_from_slice(packet));
    webp.chunks_mut().push(RiffChunk::new(CHUNK_XMP, content));
    if !webp.has_chunk(CHUNK_VP8X) {
        // `img-parts` adds a missing header only when a profile or EXIF is set.
        webp.set_icc_profile(webp.icc_profile());
    }
    let mut chunks = webp.chunks_mut().iter_mut();
    let header = chunks.find(|chunk| chunk.id() == CHUNK_VP8X)?.content_mut();
    let mut flagged = header.data()?.to_vec();
    *flagged.first_mut()? |= HAS_XMP;
    *header = RiffContent::Data(flagged.into());
    Some(())
}
