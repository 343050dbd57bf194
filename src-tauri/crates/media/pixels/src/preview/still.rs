//! Decodes images with the pure-Rust decoders of the `image` crate.

use std::io::Cursor;

use image::codecs::{bmp, gif, jpeg, png, tiff, webp};
use image::{ColorType, DynamicImage, ImageDecoder, ImageError, Limits};
use kinfolio_formats::containers::chunks;
use kinfolio_formats::messages;
use kinfolio_formats::sniff::Format;

use super::pixels::Pixels;
use super::{DECODED_MAX, Reason, check_size};
use crate::budget::Budget;
use crate::colours::{Coded, Colours};

/// Decodes the first image of a file.
pub(super) fn decode<'a>(
    bytes: &[u8],
    format: Format,
    budget: &'a Budget,
) -> Result<Pixels<'a>, Reason> {
    let input = Cursor::new(bytes);
    let decoder = match format {
        Format::Png => png::PngDecoder::with_limits(input, limits()).map(boxed),
        Format::Webp => webp::WebPDecoder::new(input).map(boxed),
        Format::Gif => gif::GifDecoder::new(input).map(boxed),
        Format::Bmp => bmp::BmpDecoder::new(input).map(boxed),
        Format::Tiff => tiff::TiffDecoder::new(input).map(boxed),
        Format::Jpeg => jpeg::JpegDecoder::new(input).map(boxed),
        _ => return Err(messages::UNKNOWN.into()),
    };
    let coded = (format == Format::Png).then(|| code_points(bytes));
    read(decoder, coded.flatten(), budget)
}

/// The colours that a PNG names in its chunk `cICP`.
fn code_points(png: &[u8]) -> Option<Coded> {
    let mut head = chunks::png(png).take_while(|(name, _)| name != b"IDAT");
    let (_, codes) = head.find(|(name, _)| name == b"cICP")?;
    let [primaries, transfer] = *codes.first_chunk::<2>()?;
    Coded::new(primaries.into(), transfer.into())
}

/// Whether a PNG names its colours by code points, as one with HDR does.
pub fn has_code_points(png: &[u8]) -> bool {
    code_points(png).is_some()
}

/// The width and height in the header of a JPEG.
pub fn jpeg_dimensions(bytes: &[u8]) -> Option<(u32, u32)> {
    Some(
        jpeg::JpegDecoder::new(Cursor::new(bytes))
            .ok()?
            .dimensions(),
    )
}

/// With one type for all decoders, the code for each type of pixel is compiled only once.
fn boxed<'a>(decoder: impl ImageDecoder + 'a) -> Box<dyn ImageDecoder + 'a> {
    Box::new(decoder)
}

fn limits() -> Limits {
    let mut limits = Limits::default();
    limits.max_alloc = Some(DECODED_MAX);
    limits
}

fn read<'a>(
    decoder: Result<Box<dyn ImageDecoder + '_>, ImageError>,
    coded: Option<Coded>,
    budget: &'a Budget,
) -> Result<Pixels<'a>, Reason> {
    let damaged = |error: ImageError| messages::PICTURE_DAMAGED.with("error", error);
    let mut decoder = decoder.map_err(damaged)?;
    let (width, height) = decoder.dimensions();
    // Memory for the decoded image, and for a copy if it is not RGB with eight bits.
    let hdr = coded.filter(|coded| coded.is_hdr());
    let copy = match decoder.color_type() {
        ColorType::Rgb16 | ColorType::Rgba16 => u64::from(width) * u64::from(height) * 4,
        // HDR is converted with 16 bits.
        _ if hdr.is_some() => u64::from(width) * u64::from(height) * 12,
        ColorType::Rgb8 | ColorType::Rgba8 => 0,
        _ => u64::from(width) * u64::from(height) * 4,
    };
    let needed = decoder.total_bytes().saturating_add(copy);
    check_size(width, height, needed)?;
    decoder.set_limits(limits()).map_err(damaged)?;
    let grant = budget.take(needed);
    let grey = matches!(
        decoder.color_type(),
        ColorType::L8 | ColorType::L16 | ColorType::La8 | ColorType::La16
    );
    // A greyscale profile does not apply to the converted RGB data.
    let icc = decoder.icc_profile().ok().flatten().filter(|_| !grey);
    let decoded = DynamicImage::from_decoder(decoder).map_err(damaged)?;
    let has_alpha = decoded.color().has_alpha();
    let channels = if has_alpha { 4 } else { 3 };
    let data = match hdr {
        Some(hdr) => {
            let mut samples = if has_alpha {
                decoded.into_rgba16().into_raw()
            } else {
                decoded.into_rgb16().into_raw()
            };
            hdr.hdr_to_srgb(&mut samples, channels, u16::MAX);
            samples.iter().map(|sample| (sample >> 8) as u8).collect()
        }
        None if has_alpha => decoded.into_rgba8().into_raw(),
        None => decoded.into_rgb8().into_raw(),
    };
    // Beside HDR, a profile is only for programs that cannot read code points.
    let colours = icc.map(Colours::Icc).or(coded.map(Colours::Coded));
    Ok(Pixels {
        colours: colours.filter(|_| hdr.is_none()).unwrap_or_default(),
        _grant: Some(grant),
        ..Pixels::new((width, height), channels, data)
    })
}
