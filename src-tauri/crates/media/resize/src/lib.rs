//! Resizes images. Apart from `pixels`, because this takes longer to compile than the rest of it.

use fast_image_resize::images::{TypedImage, TypedImageRef};
use fast_image_resize::pixels::{U8, U8x3, U8x4};
use fast_image_resize::{PixelTrait, ResizeAlg, ResizeOptions, Resizer};

pub use fast_image_resize::FilterType;

/// Resizes the image `data` with 3 or 4 bytes per pixel, without padding.
///
/// # Errors
/// `data` is shorter than an image of this size.
pub fn resize(
    data: &[u8],
    channels: usize,
    from: (u32, u32),
    to: (u32, u32),
    filter: FilterType,
) -> Result<Vec<u8>, String> {
    let mut resized = vec![0; to.0 as usize * to.1 as usize * channels];
    // With a type that is known only at run time, the library's code for twelve types of pixels would be compiled here.
    if channels == 4 {
        typed::<U8x4>((data, from), (&mut resized, to), &options(filter))?;
    } else {
        typed::<U8x3>((data, from), (&mut resized, to), &options(filter))?;
    }
    Ok(resized)
}

/// One channel of an image, with one byte per pixel.
#[derive(Debug, Clone, Copy)]
pub struct Plane<'a> {
    /// The rows.
    pub data: &'a [u8],
    /// Width and height, with padding.
    pub stored: (u32, u32),
    /// Width and height without padding. A subsampled plane can end within a pixel.
    pub used: (f64, f64),
}

impl Plane<'_> {
    /// Resizes the part that is used.
    ///
    /// # Errors
    /// The data is shorter than a plane of this size.
    pub fn resized(&self, to: (u32, u32), filter: FilterType) -> Result<Vec<u8>, String> {
        let mut resized = vec![0; to.0 as usize * to.1 as usize];
        let options = options(filter).crop(0.0, 0.0, self.used.0, self.used.1);
        typed::<U8>((self.data, self.stored), (&mut resized, to), &options)?;
        Ok(resized)
    }
}

/// Converts the planes of a JPEG to RGB (ITU-T T.871). `blue` and `red` have half the width and height, rounded up.
#[must_use]
pub fn ycbcr_to_rgb(brightness: &[u8], blue: &[u8], red: &[u8], width: usize) -> Vec<u8> {
    let half = width.div_ceil(2);
    let mut rgb = vec![0; brightness.len() * 3];
    // What is added to the brightness, for each byte of two rows.
    let mut added = vec![0_i16; half * 6];
    let mut grey = vec![0_u8; width * 3];
    let colours = blue.chunks_exact(half).zip(red.chunks_exact(half));
    let pairs = rgb.chunks_mut(width * 6).zip(brightness.chunks(width * 2));
    for ((rows, brightness), (blue, red)) in pairs.zip(colours) {
        for ((added, blue), red) in added.as_chunks_mut().0.iter_mut().zip(blue).zip(red) {
            let blue = i32::from(*blue) - 128;
            let red = i32::from(*red) - 128;
            let [r, g, b] = [91_881 * red, -22_554 * blue - 46_802 * red, 116_130 * blue]
                .map(|value| ((value + (1 << 15)) >> 16) as i16);
            *added = [r, g, b, r, g, b];
        }
        for (row, brightness) in rows.chunks_mut(width * 3).zip(brightness.chunks(width)) {
            for (grey, value) in grey.as_chunks_mut().0.iter_mut().zip(brightness) {
                *grey = [*value; 3];
            }
            // In a loop of its own, the compiler uses vector instructions for this.
            for ((value, grey), added) in row.iter_mut().zip(&grey).zip(&added) {
                *value = (i16::from(*grey) + added).clamp(0, 255) as u8;
            }
        }
    }
    rgb
}

fn options(filter: FilterType) -> ResizeOptions {
    ResizeOptions::new().resize_alg(ResizeAlg::Convolution(filter))
}

fn typed<P: PixelTrait>(
    (data, from): (&[u8], (u32, u32)),
    (resized, to): (&mut [u8], (u32, u32)),
    options: &ResizeOptions,
) -> Result<(), String> {
    let from = TypedImageRef::<P>::from_buffer(from.0, from.1, data);
    let from = from.map_err(|error| error.to_string())?;
    let to = TypedImage::<P>::from_buffer(to.0, to.1, resized);
    let mut to = to.map_err(|error| error.to_string())?;
    let resized = Resizer::new().resize_typed(&from, &mut to, options);
    resized.map_err(|error| error.to_string())
}
