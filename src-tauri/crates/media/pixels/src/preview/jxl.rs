//! Decodes JPEG XL in pure Rust, which also turns the image.

use std::fmt::Display;

use jxl_oxide::frame::Encoding;
use jxl_oxide::{CropInfo, EnumColourEncoding, PixelFormat, RenderingIntent};
use kinfolio_formats::containers::embedded_parts::open_jxl;
use kinfolio_formats::messages;

use super::canvas::Canvas;
use super::pixels::Pixels;
use super::{Reason, check_pixels};
use crate::budget::Budget;
use crate::colours::Colours;

/// Memory of the decoder in bytes per pixel, as measured: for a part of a lossy file, and for a lossless one.
const PART_BYTES: u64 = 40;
const LOSSLESS_BYTES: u64 = 16;
/// Edge of the parts in which large photos are decoded, in pixels. The file has a coarse version of each part of this
/// size, so that none is decoded twice.
const PART_PX: u32 = 2048;

/// Decodes the first frame.
pub(super) fn decode<'a>(bytes: &[u8], budget: &'a Budget) -> Result<Pixels<'a>, Reason> {
    let mut image = open_jxl(bytes).map_err(damaged)?;
    let full = (image.width(), image.height());
    check_pixels(full.0, full.1)?;
    let icc = image.original_icc().map(<[u8]>::to_vec);
    if icc.is_none() {
        image.request_color_encoding(EnumColourEncoding::srgb(RenderingIntent::Relative));
    }
    let icc = icc.map(|_| image.rendered_icc());
    let (channels, is_grey) = match image.pixel_format() {
        PixelFormat::Gray => (1, true),
        PixelFormat::Graya => (2, true),
        PixelFormat::Rgb => (3, false),
        PixelFormat::Rgba => (4, false),
        PixelFormat::Cmyk | PixelFormat::Cmyka => {
            return Err(messages::PRINTING_COLOURS.into());
        }
    };
    // Lossless files are always decoded completely.
    let has_parts = image
        .frame_header(0)
        .is_some_and(|header| header.encoding == Encoding::VarDct);
    let (part, pixel_bytes) = if has_parts {
        ((full.0.min(PART_PX), full.1.min(PART_PX)), PART_BYTES)
    } else {
        (full, LOSSLESS_BYTES)
    };
    let decoder_bytes = u64::from(part.0) * u64::from(part.1) * pixel_bytes;
    let mut canvas = Canvas::new(full, part, (channels, 255), decoder_bytes, budget)?;
    for top in (0..full.1).step_by(part.1 as usize) {
        for left in (0..full.0).step_by(part.0 as usize) {
            image.set_image_region(CropInfo {
                width: part.0.min(full.0 - left),
                height: part.1.min(full.1 - top),
                left,
                top,
            });
            let render = image.render_frame(0).map_err(damaged)?;
            let mut stream = render.stream();
            let width = stream.width();
            let height = stream.height();
            let mut samples = vec![0u8; width as usize * height as usize * channels];
            stream.write_to_buffer(&mut samples);
            canvas.put((left, top), &samples, width, channels);
        }
    }
    let pixels = Pixels {
        orientation: Some(1),
        ..canvas.into_pixels(Colours::Srgb)
    };
    Ok(if is_grey {
        pixels.coloured()
    } else {
        Pixels {
            colours: icc.map_or(Colours::Srgb, Colours::Icc),
            ..pixels
        }
    })
}

fn damaged(error: impl Display) -> Reason {
    messages::PICTURE_DAMAGED.with("error", error)
}
