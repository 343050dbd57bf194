//! Decodes JPEG 2000 in pure Rust. Its files have smaller versions of the image inside, so that large scans are not
//! decoded at full size.

use std::fmt::Display;
use std::time::Duration;

use tokio::time::Instant;

use hayro_jpeg2000::{CancelHandle, ColorSpace, DecodeSettings, DecoderContext, Image};
use kinfolio_formats::messages;

use super::pixels::Pixels;
use super::{Reason, check_pixels, check_size};
use crate::budget::Budget;
use crate::colours::Colours;

/// Memory of the decoder in bytes per sample: coefficients, floats, and a copy of them.
const SAMPLE_BYTES: u64 = 16;
const TIME_MAX: Duration = Duration::from_secs(60);

/// Decodes the image at the smallest size that is not below the large preview.
pub(super) fn decode<'a>(bytes: &[u8], budget: &'a Budget) -> Result<Pixels<'a>, Reason> {
    let whole = Image::new(bytes, &DecodeSettings::default()).map_err(damaged)?;
    let full = (whole.width(), whole.height());
    check_pixels(full.0, full.1)?;
    let until = Instant::now() + TIME_MAX;
    let settings = DecodeSettings {
        target_resolution: Some(target(full, budget.kept_px())),
        cancel: Some(CancelHandle::new(move || Instant::now() > until)),
        ..DecodeSettings::default()
    };
    let image = Image::new(bytes, &settings).map_err(damaged)?;
    let size = (image.width(), image.height());
    let (channels, icc) = match image.color_space() {
        ColorSpace::Gray => (1, None),
        ColorSpace::RGB => (3, None),
        ColorSpace::Icc {
            profile,
            num_channels: channels @ (1 | 3),
        } => (*channels, Some(profile.clone())),
        _ => return Err(damaged("its colours are not supported")),
    };
    let channels = usize::from(channels) + usize::from(image.has_alpha());
    let samples = u64::from(size.0) * u64::from(size.1) * channels as u64;
    let needed = samples.saturating_mul(SAMPLE_BYTES);
    check_size(size.0, size.1, needed)?;
    let grant = budget.take(needed);
    let mut context = DecoderContext::default();
    let decoded = image.decode(&mut context).map_err(damaged)?;
    let data = decoded.data_u8().map_err(damaged)?;
    if data.len() as u64 != samples {
        return Err(damaged("its size is not what it says"));
    }
    let pixels = Pixels {
        full,
        _grant: Some(grant),
        ..Pixels::new(size, channels, data)
    };
    Ok(if channels < 3 {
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

/// Dimensions whose longest edge has this many pixels.
fn target(full: (u32, u32), px: u32) -> (u32, u32) {
    let longest = u64::from(full.0.max(full.1).max(1));
    let scaled = |edge: u32| (u64::from(edge) * longest.min(px.into())).div_ceil(longest) as u32;
    (scaled(full.0).max(1), scaled(full.1).max(1))
}
