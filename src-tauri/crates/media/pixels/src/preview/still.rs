//! Decodes images with the pure-Rust decoders of the `image` crate.

use std::io::Cursor;

use image::codecs::{bmp, gif, jpeg, png, tiff, webp};
use image::{ColorType, DynamicImage, ImageDecoder, ImageError, Limits};
use kinfolio_formats::messages;
use kinfolio_formats::sniff::Format;

use super::pixels::Pixels;
use super::{DECODED_MAX, Reason, check_size};
use crate::budget::Budget;
use crate::colours::Colours;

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
    read(decoder, budget)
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
    budget: &'a Budget,
) -> Result<Pixels<'a>, Reason> {
    let damaged = |error: ImageError| messages::PICTURE_DAMAGED.with("error", error);
    let mut decoder = decoder.map_err(damaged)?;
    let (width, height) = decoder.dimensions();
    // Memory for the decoded image, and for a copy if it is not RGB with eight bits.
    let copy = match decoder.color_type() {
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
    let (channels, data) = if decoded.color().has_alpha() {
        (4, decoded.into_rgba8().into_raw())
    } else {
        (3, decoded.into_rgb8().into_raw())
    };
    Ok(Pixels {
        colours: icc.map_or(Colours::Srgb, Colours::Icc),
        _grant: Some(grant),
        ..Pixels::new((width, height), channels, data)
    })
}
