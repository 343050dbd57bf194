//! Decodes TIFF. Most kinds are read by the `image` crate; this module adds those that scanners and fax programs write:
//! palettes, shades of grey with two or four bits, and JPEG inside.

use std::fmt::Display;
use std::io::Cursor;

use kinfolio_formats::containers::tiff::{first_directory_value, survey};
use kinfolio_formats::messages;
use kinfolio_formats::sniff::Format;
use tiff::ColorType;
use tiff::decoder::{Decoder, DecodingResult};
use tiff::tags::Tag;

use super::canvas::Canvas;
use super::pixels::Pixels;
use super::{Reason, check_pixels, jpeg, still};
use crate::budget::Budget;
use crate::colours::Colours;

/// Kinds of compression.
const OLD_JPEG: u16 = 6;
const JPEG: u16 = 7;
/// Kinds of colour.
const WHITE_IS_ZERO: u16 = 0;
const BLACK_IS_ZERO: u16 = 1;
const RGB: u16 = 2;
const PALETTE: u16 = 3;
const YCBCR: u16 = 6;
/// Memory in bytes per pixel of a tile: its samples, and a copy as RGB.
const TILE_BYTES: u64 = 8;

/// Whether the first page is marked as a small copy.
pub fn begins_with_small_copy(bytes: &[u8]) -> bool {
    let kind = first_directory_value(bytes, Tag::NewSubfileType.to_u16()).unwrap_or_default();
    let lowest = if bytes.starts_with(b"II") {
        kind.first()
    } else {
        kind.last()
    };
    lowest.is_some_and(|bits| bits & 1 == 1)
}

/// Decodes the first page, or the largest one if the first is marked as a small copy.
pub(super) fn decode<'a>(bytes: &[u8], budget: &'a Budget) -> Result<Pixels<'a>, Reason> {
    let is_little_endian = bytes.starts_with(b"II");
    if begins_with_small_copy(bytes)
        && let largest @ 1.. = survey(bytes).largest
    {
        let first = if is_little_endian {
            largest.to_le_bytes()
        } else {
            largest.to_be_bytes()
        };
        if let Ok(pixels) = first_page(&[&bytes[..4], &first, &bytes[8..]].concat(), budget) {
            return Ok(pixels);
        }
    }
    first_page(bytes, budget)
}

fn first_page<'a>(bytes: &[u8], budget: &'a Budget) -> Result<Pixels<'a>, Reason> {
    let tag = |tag: Tag| short(bytes, tag);
    let bits = tag(Tag::BitsPerSample);
    let samples = tag(Tag::SamplesPerPixel);
    let colour = tag(Tag::PhotometricInterpretation).unwrap_or(BLACK_IS_ZERO);
    let is_grey = matches!(colour, WHITE_IS_ZERO | BLACK_IS_ZERO);
    match tag(Tag::Compression) {
        Some(JPEG) => jpeg_tiles(bytes, colour, budget),
        Some(OLD_JPEG) => old_jpeg(bytes, budget),
        _ if colour == PALETTE => indexed(bytes, colour, budget),
        _ if is_grey && samples.unwrap_or(1) == 1 && matches!(bits, Some(2 | 4)) => {
            indexed(bytes, colour, budget)
        }
        _ => still::decode(bytes, Format::Tiff, budget),
    }
}

fn damaged(error: impl Display) -> Reason {
    messages::PICTURE_DAMAGED.with("error", error)
}

/// The first value of an entry with 16-bit values.
fn short(bytes: &[u8], tag: Tag) -> Option<u16> {
    let value = first_directory_value(bytes, tag.to_u16())?.first_chunk()?;
    Some(if bytes.starts_with(b"II") {
        u16::from_le_bytes(*value)
    } else {
        u16::from_be_bytes(*value)
    })
}

fn profile(bytes: &[u8]) -> Colours {
    let icc = first_directory_value(bytes, Tag::IccProfile.to_u16());
    icc.map_or(Colours::Srgb, |icc| Colours::Icc(icc.to_vec()))
}

/// The tiles or strips of a page.
struct Tiles {
    full: (u32, u32),
    size: (u32, u32),
}

impl Tiles {
    fn of(decoder: &mut Decoder<Cursor<&[u8]>>) -> Result<Self, Reason> {
        let full = decoder.dimensions().map_err(damaged)?;
        let size = decoder.chunk_dimensions();
        check_pixels(full.0, full.1)?;
        check_pixels(size.0, size.1)?;
        if full.0 == 0 || full.1 == 0 || size.0 == 0 || size.1 == 0 {
            return Err(messages::NO_PIXELS.into());
        }
        Ok(Self { full, size })
    }

    /// The position of each, row by row.
    fn places(&self) -> impl Iterator<Item = (u32, u32)> {
        let full = self.full;
        let size = self.size;
        let tops = (0..full.1).step_by(size.1 as usize);
        tops.flat_map(move |top| {
            let lefts = (0..full.0).step_by(size.0 as usize);
            lefts.map(move |left| (left, top))
        })
    }

    fn canvas<'a>(&self, budget: &'a Budget) -> Result<Canvas<'a>, Reason> {
        let tile_bytes = u64::from(self.size.0) * u64::from(self.size.1) * TILE_BYTES;
        Canvas::new(self.full, self.size, (3, 255), tile_bytes, budget)
    }
}

/// Decodes samples of up to eight bits that stand for a colour in a table, or for a shade of grey.
fn indexed<'a>(bytes: &[u8], colour: u16, budget: &'a Budget) -> Result<Pixels<'a>, Reason> {
    let unusual = || damaged("its palette has an unusual form");
    // The decoder refuses palettes. What it returns for grey are the same numbers.
    let mut grey = bytes.to_vec();
    let photometric = Tag::PhotometricInterpretation.to_u16();
    if let Some(value) = first_directory_value(bytes, photometric) {
        let at = value.as_ptr() as usize - bytes.as_ptr() as usize;
        let is_little_endian = bytes.starts_with(b"II");
        let black_is_zero = if is_little_endian { [1, 0] } else { [0, 1] };
        grey[at..at + 2].copy_from_slice(&black_is_zero);
    }
    let mut decoder = Decoder::new(Cursor::new(grey.as_slice())).map_err(damaged)?;
    let ColorType::Gray(bits @ (1 | 2 | 4 | 8)) = decoder.colortype().map_err(damaged)? else {
        return Err(unusual());
    };
    let bits = usize::from(bits);
    let table = if colour == PALETTE {
        let map = decoder.get_tag_u16_vec(Tag::ColorMap).map_err(damaged)?;
        palette(&map, 1 << bits).ok_or_else(unusual)?
    } else {
        shades(1 << bits, colour == WHITE_IS_ZERO)
    };
    let tiles = Tiles::of(&mut decoder)?;
    let mut canvas = tiles.canvas(budget)?;
    for (n, at) in (0..).zip(tiles.places()) {
        let width = decoder.chunk_data_dimensions(n).0;
        let DecodingResult::U8(rows) = decoder.read_chunk(n).map_err(damaged)? else {
            return Err(unusual());
        };
        let colour = |row: &[u8], x: usize| {
            let byte = x * bits / 8;
            let bit = x * bits % 8;
            table[usize::from(row[byte] >> (8 - bits - bit)) % table.len()]
        };
        let mut rgb = Vec::with_capacity(rows.len() * 3);
        for row in rows.chunks_exact((width as usize * bits).div_ceil(8)) {
            rgb.extend((0..width as usize).flat_map(|x| colour(row, x)));
        }
        canvas.put(at, &rgb, width, 3);
    }
    Ok(canvas.into_pixels(profile(bytes)))
}

/// A table of colours from all reds, then all greens, then all blues.
fn palette(map: &[u16], count: usize) -> Option<Vec<[u8; 3]>> {
    // Some programs write values with eight bits.
    let shift = if map.iter().all(|value| *value < 256) {
        0
    } else {
        8
    };
    let part = |part: usize, n: usize| Some((map.get(part * count + n)? >> shift) as u8);
    let colour = |n: usize| Some([part(0, n)?, part(1, n)?, part(2, n)?]);
    (0..count).map(colour).collect()
}

fn shades(count: usize, white_is_zero: bool) -> Vec<[u8; 3]> {
    let shade = |n: usize| (n * 255 / (count - 1)) as u8;
    let shades = (0..count).map(shade);
    shades
        .map(|shade| [if white_is_zero { 255 - shade } else { shade }; 3])
        .collect()
}

/// Decodes tiles of which each is a JPEG. What all of them need can be in a JPEG of its own.
fn jpeg_tiles<'a>(bytes: &[u8], colour: u16, budget: &'a Budget) -> Result<Pixels<'a>, Reason> {
    let mut decoder = Decoder::new(Cursor::new(bytes)).map_err(damaged)?;
    let tiles = Tiles::of(&mut decoder)?;
    let mut list = |strips, tiles| {
        let strips = decoder.find_tag_unsigned_vec::<u64>(strips);
        strips
            .ok()
            .flatten()
            .or_else(|| decoder.find_tag_unsigned_vec(tiles).ok().flatten())
    };
    let starts = list(Tag::StripOffsets, Tag::TileOffsets).unwrap_or_default();
    let lengths = list(Tag::StripByteCounts, Tag::TileByteCounts).unwrap_or_default();
    let tables = first_directory_value(bytes, Tag::JPEGTables.to_u16());
    let part = |(start, length): (&u64, &u64)| {
        let start = usize::try_from(*start).ok()?;
        let data = bytes.get(start..start.checked_add(usize::try_from(*length).ok()?)?)?;
        whole_jpeg(data, tables, colour)
    };
    let mut jpegs = starts.iter().zip(&lengths).map(part);
    let mut next = || {
        jpegs
            .next()
            .flatten()
            .ok_or_else(|| damaged("a part is missing"))
    };
    if tiles.size.0 >= tiles.full.0 && tiles.size.1 >= tiles.full.1 {
        let pixels = jpeg::decode(&next()?, budget)?;
        let visible = |full: u32, decoded: u32| (0, full.min(decoded));
        let across = visible(tiles.full.0, pixels.full.0);
        let down = visible(tiles.full.1, pixels.full.1);
        return Ok(Pixels {
            colours: profile(bytes),
            ..pixels.cropped(across, down)
        });
    }
    let mut canvas = tiles.canvas(budget)?;
    for at in tiles.places() {
        let tile = jpeg::decode_tile(&next()?)?;
        if tile.width > tiles.size.0 {
            return Err(damaged("a part is too wide"));
        }
        canvas.put(at, &tile.data, tile.width, tile.channels);
    }
    Ok(canvas.into_pixels(profile(bytes)))
}

/// A complete JPEG from the data of a tile and the common tables.
fn whole_jpeg(data: &[u8], tables: Option<&[u8]>, colour: u16) -> Option<Vec<u8>> {
    const START: &[u8] = b"\xff\xd8";
    const END: &[u8] = b"\xff\xd9";
    let mut jpeg = START.to_vec();
    if let Some(tables) = tables {
        let tables = tables.strip_prefix(START)?;
        jpeg.extend(tables.strip_suffix(END).unwrap_or(tables));
    }
    // Otherwise, the decoder would guess whether it is RGB or YCbCr. In Adobe's segment, the last byte says it.
    if matches!(colour, RGB | YCBCR) {
        jpeg.extend(b"\xff\xee\0\x0eAdobe\0\x64\0\0\0\0");
        jpeg.push(u8::from(colour == YCBCR));
    }
    jpeg.extend(data.strip_prefix(START)?);
    Some(jpeg)
}

/// Decodes the older kind, if it is a complete JPEG. Its position is in the directory.
fn old_jpeg<'a>(bytes: &[u8], budget: &'a Budget) -> Result<Pixels<'a>, Reason> {
    let start = survey(bytes).jpegs.first().map(|(start, _)| *start);
    let jpeg = start.and_then(|start| bytes.get(start..));
    jpeg::decode(jpeg.ok_or_else(|| damaged("its JPEG is missing"))?, budget)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colour_palettes_have_eight_bits() {
        let map = [0, 0x8000, 0xFFFF, 0, 0x1234, 0];
        assert_eq!(palette(&map, 2), Some(vec![[0, 255, 0x12], [0x80, 0, 0]]));
        assert_eq!(
            palette(&[1, 2, 3, 4, 5, 6], 2),
            Some(vec![[1, 3, 5], [2, 4, 6]])
        );
        assert_eq!(palette(&map, 4), None);
        assert_eq!(shades(4, false), [[0; 3], [85; 3], [170; 3], [255; 3]]);
        assert_eq!(shades(2, true), [[255; 3], [0; 3]]);
    }
}
