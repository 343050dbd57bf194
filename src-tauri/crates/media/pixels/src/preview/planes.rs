//! A JPEG as it is stored: one plane for brightness and two, mostly smaller ones for colour. Scaling these down takes
//! half the time and memory of scaling RGB.

use kinfolio_formats::messages;
use kinfolio_resize::{Plane, ycbcr_to_rgb};
use turbojpeg::{Subsamp, YuvImage};

use super::Reason;
use super::pixels::FILTER;

/// An image whose three planes are filled with `value`.
pub(super) fn filled(size: (usize, usize), subsamp: Subsamp, value: u8) -> YuvImage<Vec<u8>> {
    let mut image = YuvImage {
        pixels: Vec::new(),
        width: size.0,
        align: 1,
        height: size.1,
        subsamp,
    };
    let area = |(width, height): (usize, usize)| width * height;
    image.pixels = vec![value; area(image.y_size()) + 2 * area(image.uv_size())];
    image
}

/// Scales the planes to `size` and returns RGB. Colours get half the resolution, which is all that a preview stores.
pub(super) fn to_rgb(image: &YuvImage<Vec<u8>>, size: (u32, u32)) -> Result<Vec<u8>, Reason> {
    let y_size = image.y_size();
    let uv_size = image.uv_size();
    let (brightness, colours) = image.pixels.split_at(y_size.0 * y_size.1);
    let (blue, red) = colours.split_at(uv_size.0 * uv_size.1);
    let resized = |data, stored: (usize, usize), step: (usize, usize), to| {
        let plane = Plane {
            data,
            stored: (stored.0 as u32, stored.1 as u32),
            used: (
                image.width as f64 / step.0 as f64,
                image.height as f64 / step.1 as f64,
            ),
        };
        let resized = plane.resized(to, FILTER);
        resized.map_err(|error| messages::NOT_DRAWN.with("error", error))
    };
    let step = image.subsamp.size();
    let half = (size.0.div_ceil(2), size.1.div_ceil(2));
    Ok(ycbcr_to_rgb(
        &resized(brightness, y_size, (1, 1), size)?,
        &resized(blue, uv_size, step, half)?,
        &resized(red, uv_size, step, half)?,
        size.0 as usize,
    ))
}
