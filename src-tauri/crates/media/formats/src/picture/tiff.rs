//! The pictures of a TIFF, a DNG, or a camera's RAW file with the same structure. Previews are left out, because
//! programs replace them.

use kinfolio_common::budget::Budget;

use super::Found;
use crate::containers::tiff_directories::{Directory, directories};

const SUBFILE_TYPE: u16 = 254;
/// The bit of [`SUBFILE_TYPE`] that marks a preview.
const REDUCED: u64 = 1;
const DNG_VERSION: u16 = 0xC612;
const ICC_PROFILE: u16 = 34675;

/// The offsets and lengths of strips, and those of tiles.
const PIECES: [(u16, u16); 2] = [(273, 279), (324, 325)];

/// What says how the pieces are decoded: width, height, bits, compression, kind of colours, predictor and palette.
const NUMBERS: [u16; 7] = [256, 257, 258, 259, 262, 317, 320];
const JPEG_TABLES: u16 = 347;

/// Photoshop's layers, and the camera's own file inside a DNG.
const EXTRAS: [u16; 2] = [37724, 0xC68C];

pub(super) fn read<'b>(bytes: &[u8], is_raw: bool, budget: &'b Budget) -> Option<Found<'b>> {
    let all = directories(bytes);
    let first = all.first()?;
    let mut found = Found::new(budget);
    let mut length = 0_usize;
    for directory in all.iter().filter(|directory| !is_preview(directory)) {
        let pieces = PIECES.iter().flat_map(|&(offsets, lengths)| {
            directory.numbers(offsets).zip(directory.numbers(lengths))
        });
        let mut pixels = found.data.another();
        for (offset, size) in pieces {
            let start = usize::try_from(offset).ok()?;
            let piece = bytes.get(start..)?.get(..usize::try_from(size).ok()?)?;
            // Pieces can name the same bytes again and again.
            length += piece.len().max(1);
            if length > bytes.len() * 2 {
                return None;
            }
            pixels.add(piece)?;
        }
        if pixels.is_empty() {
            continue;
        }
        for tag in NUMBERS {
            let mut numbers = directory.numbers(tag).take(1 << 18);
            numbers.try_for_each(|number| found.data.add(&number.to_be_bytes()))?;
        }
        found
            .data
            .add(directory.bytes(JPEG_TABLES).unwrap_or_default())?;
        found.data.add(&pixels.bytes::<32>())?;
    }
    // Some cameras keep the sensor's data where the directories do not say.
    let misses_sensor = is_raw && first.bytes(DNG_VERSION).is_none() && length < bytes.len() / 2;
    if found.data.is_empty() || misses_sensor {
        return None;
    }
    found
        .profile
        .add(first.bytes(ICC_PROFILE).unwrap_or_default())?;
    let mut extras = EXTRAS.iter().filter_map(|tag| first.bytes(*tag));
    extras.try_for_each(|extra| found.add_extra(extra))?;
    Some(found)
}

fn is_preview(directory: &Directory<'_>) -> bool {
    let mut kinds = directory.numbers(SUBFILE_TYPE);
    kinds.next().is_some_and(|kind| kind & REDUCED != 0)
}
