//! Decodes the embedded previews of camera RAW files.

use kinfolio_formats::containers::embedded_parts::raf_jpeg;
use kinfolio_formats::containers::{old_raw, tiff};
use kinfolio_formats::messages;
use kinfolio_formats::sniff::Format;

use super::pixels::Pixels;
use super::{LARGE_PX, Reason, jpeg, jxl};
use crate::budget::Budget;

/// Maximum number of possible JPEG starts to try if no directory contains a preview.
const CANDIDATES_MAX: usize = 64;

/// Decodes the largest embedded preview.
pub(super) fn decode<'a>(
    bytes: &[u8],
    format: Format,
    budget: &'a Budget,
) -> Result<Pixels<'a>, Reason> {
    let mut sensor = (0, 0);
    let mut best = match format {
        Format::Raf => raf_jpeg(bytes),
        Format::TiffRaw => {
            let survey = tiff::survey(bytes);
            sensor = (survey.width, survey.height);
            let named = survey
                .jpegs
                .iter()
                .filter_map(|(at, length)| bytes.get(*at..at.checked_add(*length)?));
            let best = largest(named);
            let edge = best
                .and_then(jpeg::scalable_size)
                .map_or(0, |(width, height)| width.max(height));
            // DNG 1.7 can have its large preview in JPEG XL.
            let larger = survey.jxls.iter().max().filter(|one| one.0 as usize > edge);
            let larger =
                larger.and_then(|(_, (at, length))| bytes.get(*at..at.checked_add(*length)?));
            if let Some(pixels) = larger.and_then(|larger| jxl::decode(larger, budget).ok()) {
                return Ok(Pixels {
                    full: pixels.full.max(sensor),
                    orientation: None,
                    ..pixels
                });
            }
            best
        }
        Format::OldRaw => {
            sensor = old_raw::read(bytes).size;
            None
        }
        _ => None,
    };
    let minolta;
    if let (None, Some(preview)) = (best, minolta_preview(bytes)) {
        minolta = preview;
        best = largest([minolta.as_slice()].into_iter());
    }
    // ORF has its preview in the maker notes, CR3 in boxes: search for JPEG data instead.
    if best
        .and_then(jpeg::scalable_size)
        .is_none_or(|(w, h)| w.max(h) < LARGE_PX as usize)
    {
        best = largest(beginnings(bytes).chain(best));
    }
    let best = best.ok_or_else(|| match format {
        Format::OldRaw if old_raw::is_cut(bytes) => messages::RAW_CUT,
        _ => messages::RAW_WITHOUT,
    })?;
    let mut pixels = jpeg::decode(best, budget)?;
    if sensor.0 > pixels.full.0 {
        pixels.full = sensor;
    }
    Ok(pixels)
}

/// The JPEG in a Minolta MRW file. Its first byte is not that of a JPEG.
fn minolta_preview(bytes: &[u8]) -> Option<Vec<u8>> {
    let bytes = bytes.strip_prefix(b"\0MRM")?;
    let at = memchr::memmem::find(bytes, b"\xd8\xff\xdb")?;
    Some([b"\xff", &bytes[at..]].concat())
}

/// All positions that look like the start of a JPEG, up to the end of the file. The decoder stops at the end of the
/// JPEG.
fn beginnings(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    let starts = bytes
        .windows(3)
        .enumerate()
        .filter(|(_, window)| *window == [0xFF, 0xD8, 0xFF]);
    starts.take(CANDIDATES_MAX).map(|(at, _)| &bytes[at..])
}

fn largest<'a>(candidates: impl Iterator<Item = &'a [u8]>) -> Option<&'a [u8]> {
    candidates
        .filter_map(|candidate| Some((jpeg::scalable_size(candidate)?, candidate)))
        .max_by_key(|((width, height), _)| width * height)
        .map(|(_, candidate)| candidate)
}
