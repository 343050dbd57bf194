//! Decodes the picture that Photoshop saves of all layers together, in grey, RGB or CMYK with 8 or 16 bits.

use kinfolio_formats::containers::photoshop::{Document, ICC, number};
use kinfolio_formats::messages;

use super::canvas::{Canvas, SCALE_MAX};
use super::pixels::Pixels;
use super::{Reason, check_pixels};
use crate::budget::Budget;
use crate::colours::Colours;

/// Modes of colour.
const GREY: u16 = 1;
const RGB: u16 = 3;
const CMYK: u16 = 4;
const DUOTONE: u16 = 8;
/// The longest edge that Photoshop allows.
const EDGE_MAX: u32 = 300_000;

pub(super) fn decode<'a>(bytes: &[u8], budget: &'a Budget) -> Result<Pixels<'a>, Reason> {
    let damaged = |why: &str| messages::PICTURE_DAMAGED.with("error", why);
    let cut = || damaged("a part is missing");
    let document = Document::read(bytes).ok_or_else(cut)?;
    let (width, height) = document.size;
    check_pixels(width, height)?;
    if !(1..=EDGE_MAX).contains(&width) || !(1..=EDGE_MAX).contains(&height) {
        return Err(damaged("its size is impossible"));
    }
    let planes = match (document.mode, document.bits) {
        (GREY | DUOTONE, 8 | 16) => 1,
        (RGB, 8 | 16) => 3,
        (CMYK, 8 | 16) => 4,
        _ => return Err(messages::UNKNOWN.into()),
    };
    let step = usize::from(document.bits / 8);
    let columns = width as usize;
    let (rows, is_packed) = rows(&document, planes, columns * step).ok_or_else(cut)?;
    let band_bytes = u64::from(width) * u64::from(SCALE_MAX) * 3;
    let mut canvas = Canvas::new(
        document.size,
        (width, SCALE_MAX),
        (3, 255),
        band_bytes,
        budget,
    )?;
    for top in (0..height).step_by(SCALE_MAX as usize) {
        let mut band = Vec::new();
        for y in top..height.min(top + SCALE_MAX) {
            let row = |plane: usize| {
                let row = rows[plane * height as usize + y as usize];
                if is_packed {
                    unpacked(row, columns * step)
                } else {
                    Some(row.to_vec())
                }
            };
            let row: Vec<_> = (0..planes)
                .map(row)
                .collect::<Option<_>>()
                .ok_or_else(cut)?;
            band.extend((0..columns).flat_map(|x| {
                let sample = |plane: usize| row[plane.min(planes - 1)][x * step];
                // Inks are stored as the light that they leave.
                let light = if planes == 4 {
                    u16::from(sample(3))
                } else {
                    255
                };
                [0, 1, 2].map(|plane| (u16::from(sample(plane)) * light / 255) as u8)
            }));
        }
        canvas.put((0, top), &band, width, 3);
    }
    let profile = document.resource(ICC).filter(|_| document.mode == RGB);
    Ok(canvas.into_pixels(profile.map_or(Colours::Srgb, |icc| Colours::Icc(icc.to_vec()))))
}

/// All rows of the first plane, then those of the next, and whether they are packed.
fn rows<'a>(
    document: &Document<'a>,
    planes: usize,
    row_bytes: usize,
) -> Option<(Vec<&'a [u8]>, bool)> {
    let height = document.size.1 as usize;
    let length_bytes = if document.is_large { 4 } else { 2 };
    let (compression, mut rest) = document.picture.split_at_checked(2)?;
    let lengths: Vec<usize> = match compression {
        _ if document.channels < planes => return None,
        [0, 0] => vec![row_bytes; planes * height],
        [0, 1] => {
            let table = rest.split_off(..document.channels.checked_mul(height * length_bytes)?)?;
            table
                .chunks(length_bytes)
                .take(planes * height)
                .map(number)
                .collect::<Option<_>>()?
        }
        _ => return None,
    };
    let rows = lengths.into_iter().map(|length| rest.split_off(..length));
    Some((rows.collect::<Option<_>>()?, compression == [0, 1]))
}

/// Decodes a row from PackBits.
fn unpacked(mut packed: &[u8], length: usize) -> Option<Vec<u8>> {
    let mut row = Vec::with_capacity(length);
    while row.len() < length {
        match *packed.split_off_first()? {
            count @ 0..128 => row.extend(packed.split_off(..=usize::from(count))?),
            128 => {}
            count => row.extend(std::iter::repeat_n(
                *packed.split_off_first()?,
                257 - usize::from(count),
            )),
        }
    }
    Some(row)
}
