//! Reads ISO media boxes (HEIC, AVIF, CR3, MP4, MOV): brands, and boxes by name.
//! [`super::movie`] reads a video's metadata.

use std::borrow::Cow;

use heifer::heifer_isobmff::HeifFile;
use heifer::heifer_isobmff::boxes::{ColorInfo, Property};
use kinfolio_common::limits::READER_DEPTH_MAX;

const MAX_BRANDS: usize = 32;
const MAX_BOXES: usize = 4096;
/// Maximum number of bytes that a file may lack at its end.
const MAX_MISSING: usize = 64 << 20;

/// The brands in the `ftyp` box, starting with the major one; `None` if the file does not start with this box.
pub(crate) fn brands(bytes: &[u8]) -> Option<Vec<[u8; 4]>> {
    if bytes.get(4..8)? != b"ftyp" {
        return None;
    }
    let size = u32::from_be_bytes(bytes.get(0..4)?.try_into().ok()?) as usize;
    let end = size.clamp(12, bytes.len().max(12)).min(16 + MAX_BRANDS * 4);
    let body = bytes.get(8..end.min(bytes.len()))?;
    // Major brand, minor version, compatible brands.
    Some(
        body.chunks_exact(4)
            .enumerate()
            .filter(|(n, _)| *n != 1)
            .filter_map(|(_, b)| b.try_into().ok())
            .collect(),
    )
}

/// The bytes of a file with nothing but whole boxes. What some phones write after the last box is left out. If the
/// last box is cut off, zeros take the place of what is missing, so that the rest can be read.
pub fn whole_boxes(bytes: &[u8]) -> Cow<'_, [u8]> {
    let mut at = 0;
    for _ in 0..MAX_BOXES {
        let rest = &bytes[at..];
        let Some((_, size)) = header(rest) else {
            break;
        };
        let missing = size.saturating_sub(rest.len());
        if missing > MAX_MISSING {
            break;
        }
        if missing > 0 {
            let zeros = std::iter::repeat_n(0, missing);
            return Cow::Owned(bytes.iter().copied().chain(zeros).collect());
        }
        at += size;
    }
    Cow::Borrowed(&bytes[..at])
}

/// Whether the file has only a video, and no picture for itself.
pub fn is_video(bytes: &[u8]) -> bool {
    child(bytes, b"moov", 0).is_some() && child(bytes, b"meta", 0).is_none()
}

/// The contents of boxes with this name anywhere in `moov` of a CR3 file (`CMT1` etc.).
pub(crate) fn canon_metadata<'a>(bytes: &'a [u8], name: &[u8; 4]) -> Option<&'a [u8]> {
    let moov = child(bytes, b"moov", 0)?;
    // A uuid box: a 16-byte id, then boxes.
    child(child(moov, b"uuid", 16)?, name, 0)
}

/// The EXIF block of a JPEG 2000 file, in a box with one of two ids.
pub(crate) fn jpeg2000_exif(bytes: &[u8]) -> Option<&[u8]> {
    const IDS: [&[u8]; 2] = [
        b"JpgTiffExif->JP2",
        b"\x05\x37\xcd\xab\x9d\x0c\x44\x31\xa7\x2a\xfa\x56\x1f\x2a\x11\x3e",
    ];
    let ids = boxes(bytes).filter(|(name, _)| name == b"uuid");
    let mut blocks = ids.filter_map(|(_, body)| IDS.iter().find_map(|id| body.strip_prefix(*id)));
    let block = blocks.next()?;
    Some(block.strip_prefix(super::EXIF_PREFIX).unwrap_or(block))
}

/// The content of the first child box with this name, without its first `skip` bytes.
pub(crate) fn child<'a>(bytes: &'a [u8], name: &[u8; 4], skip: usize) -> Option<&'a [u8]> {
    let (_, body) = boxes(bytes).find(|(found, _)| found == name)?;
    body.get(skip..)
}

/// The name and content of each box, up to the first damaged one.
pub(crate) fn boxes(mut bytes: &[u8]) -> impl Iterator<Item = ([u8; 4], &[u8])> {
    let next = move || {
        let (header, size) = header(bytes)?;
        let end = size.min(bytes.len());
        let name = bytes.get(4..8)?.try_into().ok()?;
        let body = bytes.get(header..end)?;
        bytes = bytes.get(end..)?;
        Some((name, body))
    };
    std::iter::from_fn(next).take(MAX_BOXES)
}

/// The length of a box's header, and of the box with it; `None` if these are damaged.
pub(super) fn header(bytes: &[u8]) -> Option<(usize, usize)> {
    let size = u32::from_be_bytes(bytes.get(0..4)?.try_into().ok()?) as usize;
    let (header, size) = match size {
        0 => (8, bytes.len()),
        1 => {
            let size = u64::from_be_bytes(bytes.get(8..16)?.try_into().ok()?);
            (16, usize::try_from(size).ok()?)
        }
        size => (8, size),
    };
    (size >= header).then_some((header, size))
}

/// The colour profile of an image, or else that of its first tile.
///
/// The library's own function never returns if two images name each other as their tiles.
pub fn icc_profile<'f>(file: &'f HeifFile<'_>, image: u32) -> Option<&'f [u8]> {
    let first_tile = |id: &u32| file.referenced_items(*id, b"dimg").first().copied();
    for id in std::iter::successors(Some(image), first_tile).take(READER_DEPTH_MAX) {
        for property in file.item_properties(id).ok()? {
            if let Property::Color(ColorInfo::Icc(profile)) = property
                && !profile.is_empty()
            {
                return Some(profile);
            }
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parsing_stops_cleanly_at_a_broken_box() {
        fn check(bytes: &[u8]) {
            assert_eq!(canon_metadata(bytes, b"CMT1"), None);
        }
        check(b"");
        check(b"\0\0\0\x04moov");
        check(b"\xff\xff\xff\xffmoov\0\0\0\0mvhd");
        check(b"\0\0\0\x01moov\xff\xff\xff\xff\xff\xff\xff\xff");
    }

    #[test]
    fn truncated_boxes_are_padded_and_trailing_garbage_is_dropped() {
        fn check(bytes: &[u8], expect: &[u8]) {
            assert_eq!(*whole_boxes(bytes), *expect);
        }
        let whole = b"\0\0\0\x0cftypheic\0\0\0\x0amdatab";
        check(whole, whole);
        check(&whole[..20], b"\0\0\0\x0cftypheic\0\0\0\x0amdat\0\0");
        check(b"\0\0\0\0mdatab", b"\0\0\0\0mdatab");
        // Something else after the last box.
        check(b"\0\0\0\x08free\0\0\0\x03abcd", b"\0\0\0\x08free");
        check(b"\0\0\0\x08freeSEFT", b"\0\0\0\x08free");
        // Too much is missing.
        check(b"\0\0\0\x08free\x7f\0\0\x08mdat", b"\0\0\0\x08free");
        check(b"", b"");
    }
}
