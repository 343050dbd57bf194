//! Decoded pixels of a future preview: scaled down, with a white background, converted to sRGB, and rotated upright.
//! Eight bits per channel, RGB or RGBA.

use kinfolio_formats::messages;
use kinfolio_messages::Message;
use kinfolio_resize::{FilterType, resize};

use super::Reason;
use crate::budget::Grant;
use crate::colours::Colours;

/// Longest edge of the image for the thumbhash. It uses at most seven frequencies per axis, so more pixels only cost
/// time.
const HASH_PX: u32 = 48;

/// Lanczos takes half as long again, and previews look the same.
pub(super) const FILTER: FilterType = FilterType::CatmullRom;

/// A decoded image.
pub(super) struct Pixels<'a> {
    pub(super) width: u32,
    pub(super) height: u32,
    /// Number of channels: 3 (RGB) or 4 (RGBA).
    pub(super) channels: usize,
    pub(super) data: Vec<u8>,
    /// Dimensions of the original as stored.
    pub(super) full: (u32, u32),
    pub(super) colours: Colours,
    /// How the image has to be turned, as an EXIF orientation, if that is known from elsewhere than EXIF.
    pub(super) orientation: Option<u8>,
    /// A problem while decoding.
    pub(super) fault: Option<Message>,
    /// The memory reserved for the data.
    pub(super) _grant: Option<Grant<'a>>,
}

impl<'a> Pixels<'a> {
    /// An image in sRGB at its full size, stored as EXIF says.
    pub(super) fn new((width, height): (u32, u32), channels: usize, data: Vec<u8>) -> Self {
        Self {
            width,
            height,
            channels,
            data,
            full: (width, height),
            colours: Colours::Srgb,
            orientation: None,
            fault: None,
            _grant: None,
        }
    }

    /// Scales the image down to fit a square; a smaller one is not changed.
    pub(super) fn fit(self, edge: u32) -> Result<Pixels<'static>, Reason> {
        if self.width.max(self.height) <= edge {
            return Ok(Pixels {
                _grant: None,
                ..self
            });
        }
        let reduced = self.fit_ref(edge)?;
        Ok(Pixels {
            colours: self.colours,
            fault: self.fault,
            ..reduced
        })
    }

    /// [`Pixels::fit`] without consuming the image.
    pub(super) fn fit_ref(&self, edge: u32) -> Result<Pixels<'static>, Reason> {
        let (width, height) = fitted(self.width, self.height, edge);
        let data = if (width, height) == (self.width, self.height) {
            self.data.clone()
        } else {
            self.resized(width, height)?
        };
        Ok(Pixels {
            full: self.full,
            orientation: self.orientation,
            ..Pixels::new((width, height), self.channels, data)
        })
    }

    fn resized(&self, width: u32, height: u32) -> Result<Vec<u8>, Reason> {
        let size = (self.width, self.height);
        resize(&self.data, self.channels, size, (width, height), FILTER)
            .map_err(|error| messages::NOT_DRAWN.with("error", error))
    }

    /// Makes RGB of grey, and RGBA of grey with alpha.
    pub(super) fn coloured(self) -> Self {
        let pixel = |p: &[u8]| [Some(p[0]), Some(p[0]), Some(p[0]), p.get(1).copied()];
        let pixels = self.data.chunks_exact(self.channels).flat_map(pixel);
        Self {
            channels: self.channels + 2,
            data: pixels.flatten().collect(),
            ..self
        }
    }

    /// Blends transparent pixels with white.
    pub(super) fn flatten(self) -> Self {
        if self.channels == 3 {
            return self;
        }
        let over_white = |value: u8, alpha: u16| {
            ((u16::from(value) * alpha + 255 * (255 - alpha) + 127) / 255) as u8
        };
        let pixel = |p: &[u8]| [0, 1, 2].map(|n| over_white(p[n], u16::from(p[3])));
        let data = self.data.chunks_exact(4).flat_map(pixel).collect();
        Self {
            channels: 3,
            data,
            ..self
        }
    }

    /// Cuts out a part. Its first pixel and its dimensions are those at full size, and inside the image.
    pub(super) fn cropped(self, across: (u32, u32), down: (u32, u32)) -> Self {
        let scaled = |(first, size): (u32, u32), full: u32, now: u32| {
            let scaled = |n: u32| (u64::from(n) * u64::from(now) / u64::from(full.max(1))) as u32;
            let first = scaled(first).min(now.saturating_sub(1));
            (first, scaled(size).clamp(1, now - first))
        };
        let (left, width) = scaled(across, self.full.0, self.width);
        let (top, height) = scaled(down, self.full.1, self.height);
        let rows = self.data.chunks_exact(self.width as usize * self.channels);
        let rows = rows.skip(top as usize).take(height as usize);
        let start = left as usize * self.channels;
        let length = width as usize * self.channels;
        let data = rows
            .flat_map(|row| &row[start..start + length])
            .copied()
            .collect();
        Self {
            width,
            height,
            data,
            full: (across.1, down.1),
            ..self
        }
    }

    /// Converts an RGB image from its colour space.
    pub(super) fn into_srgb(mut self) -> Self {
        if let Some(converted) = self.colours.to_srgb(&self.data) {
            self.data = converted;
        }
        self.colours = Colours::Srgb;
        self
    }

    /// Rotates the image upright according to its EXIF orientation.
    pub(super) fn turned(self, orientation: u8) -> Self {
        let w = self.width as usize;
        let h = self.height as usize;
        // The first pixel of the upright image, and the steps to the right and down, in the stored one.
        let row = w as isize;
        let last = w * h - 1;
        let (first, right, down) = match orientation {
            2 => (w - 1, -1, row),
            3 => (last, -1, -row),
            4 => (last + 1 - w, 1, -row),
            5 => (0, row, 1),
            6 => (last + 1 - w, -row, 1),
            7 => (last, -row, -1),
            8 => (w - 1, row, -1),
            _ => return self,
        };
        let (width, height) = if orientation >= 5 { (h, w) } else { (w, h) };
        let stored = self.data.as_chunks::<3>().0;
        let mut data = vec![0; self.data.len()];
        for (y, upright) in (0..).zip(data.as_chunks_mut().0.chunks_exact_mut(width)) {
            let mut at = first.wrapping_add_signed(y * down);
            for pixel in upright {
                *pixel = stored[at];
                at = at.wrapping_add_signed(right);
            }
        }
        Self {
            width: width as u32,
            height: height as u32,
            data,
            ..self
        }
    }

    /// The thumbhash of an RGB image.
    pub(super) fn thumbhash(&self) -> Result<Vec<u8>, Reason> {
        let tiny = self.fit_ref(HASH_PX)?;
        let rgba: Vec<u8> = tiny
            .data
            .chunks_exact(3)
            .flat_map(|p| [p[0], p[1], p[2], 255])
            .collect();
        Ok(thumbhash::rgba_to_thumb_hash(
            tiny.width as usize,
            tiny.height as usize,
            &rgba,
        ))
    }
}

/// The dimensions that fit a square of `edge`, never larger than the original and never 0.
pub(super) fn fitted(width: u32, height: u32, edge: u32) -> (u32, u32) {
    let longest = width.max(height);
    if longest <= edge {
        return (width, height);
    }
    let scaled = |n: u32| {
        ((u64::from(n) * u64::from(edge) + u64::from(longest) / 2) / u64::from(longest)).max(1)
            as u32
    };
    (scaled(width), scaled(height))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn picture(width: u32, height: u32, data: &[u8]) -> Pixels<'static> {
        let channels = data.len() / (width * height) as usize;
        Pixels::new((width, height), channels, data.to_vec())
    }

    #[test]
    fn pictures_are_scaled_to_fit_and_never_enlarged() {
        fn check(size: (u32, u32), expect: (u32, u32)) {
            assert_eq!(fitted(size.0, size.1, 256), expect);
        }
        check((4000, 3000), (256, 192));
        check((3000, 4000), (192, 256));
        check((100, 50), (100, 50));
        check((65_500, 1), (256, 1));
        check((256, 256), (256, 256));
    }

    #[test]
    fn every_orientation_is_undone() {
        // Upright: a b c / d e f (one letter per pixel).
        fn check(orientation: u8, stored: (u32, u32, &str)) {
            let data: Vec<u8> = stored.2.bytes().flat_map(|letter| [letter; 3]).collect();
            let upright = picture(stored.0, stored.1, &data).turned(orientation);
            let letters: String = upright.data.chunks(3).map(|p| char::from(p[0])).collect();
            assert_eq!(
                (upright.width, upright.height, letters.as_str()),
                (3, 2, "abcdef"),
                "{orientation}"
            );
        }
        check(1, (3, 2, "abcdef"));
        check(2, (3, 2, "cbafed"));
        check(3, (3, 2, "fedcba"));
        check(4, (3, 2, "defabc"));
        check(5, (2, 3, "adbecf"));
        check(6, (2, 3, "cfbead"));
        check(7, (2, 3, "fcebda"));
        check(8, (2, 3, "daebfc"));
    }

    #[test]
    fn transparency_is_composited_over_white() {
        let flat = picture(3, 1, &[0, 0, 0, 0, 200, 100, 0, 255, 0, 0, 0, 128]).flatten();
        assert_eq!(flat.data, [255, 255, 255, 200, 100, 0, 127, 127, 127]);
    }
}
