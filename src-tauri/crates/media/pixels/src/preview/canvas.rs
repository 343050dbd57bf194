//! Collects a picture from tiles or strips, and reduces them on arrival, so that a photo with 200 megapixels is never
//! in memory at full size.

use super::pixels::Pixels;
use super::{LARGE_PX, Reason, check_size};
use crate::budget::{Budget, Grant};
use crate::colours::Colours;

/// The longest edge of a preview keeps at least this many pixels, so that scaling still has enough to choose from.
const KEPT_PX: u32 = LARGE_PX * 3 / 2;
/// Maximum scale. Strips with a multiple of this many rows fit every canvas.
pub(super) const SCALE_MAX: u32 = 64;
const SAMPLE_BYTES: u64 = size_of::<u16>() as u64;

/// A reduced picture: each pixel is the mean of a square with `scale` pixels on each side.
pub(super) struct Canvas<'a> {
    full: (u32, u32),
    /// The size of the picture that the tiles are parts of.
    source: (u32, u32),
    scale: u32,
    width: u32,
    height: u32,
    channels: usize,
    /// The highest value of a sample.
    max: u16,
    data: Vec<u16>,
    memory: Grant<'a>,
}

impl<'a> Canvas<'a> {
    /// A canvas for a picture that comes in tiles of these dimensions. `decoder_bytes` is the memory that decoding them
    /// takes besides.
    pub(super) fn new(
        full: (u32, u32),
        tile: (u32, u32),
        (channels, max): (usize, u16),
        decoder_bytes: u64,
        budget: &'a Budget,
    ) -> Result<Self, Reason> {
        let scale = scale_for(full, tile, budget.kept_px().max(KEPT_PX));
        let width = full.0.div_ceil(scale);
        let height = full.1.div_ceil(scale);
        let samples = u64::from(width) * u64::from(height) * channels as u64;
        let needed = (samples * SAMPLE_BYTES).saturating_add(decoder_bytes);
        check_size(full.0, full.1, needed)?;
        Ok(Self {
            full,
            source: full,
            scale,
            width,
            height,
            channels,
            max: max.max(1),
            memory: budget.take(needed),
            data: vec![0; samples as usize],
        })
    }

    /// Returns whether tiles of this size lose nothing if the decoder halves them. It must then do so, and halve their
    /// positions too.
    pub(super) fn expect_halves(&mut self, tile: (u32, u32)) -> bool {
        let can_halve = [self.scale, tile.0, tile.1]
            .iter()
            .all(|n| n.is_multiple_of(2));
        if can_halve {
            self.scale /= 2;
            self.source = (self.source.0.div_ceil(2), self.source.1.div_ceil(2));
        }
        can_halve
    }

    /// Adds a tile or strip whose first pixel is at `at` in the full picture. `samples` has rows of `width` pixels with
    /// `step` values each, of which the first ones count. What is outside the picture is ignored.
    pub(super) fn put<S>(&mut self, at: (u32, u32), samples: &[S], width: u32, step: usize)
    where
        S: Copy + Into<u32>,
    {
        let scale = self.scale as usize;
        let channels = self.channels;
        let visible = width.min(self.source.0.saturating_sub(at.0)) as usize;
        let visible_rows = self.source.1.saturating_sub(at.1) as usize;
        if visible == 0 {
            return;
        }
        let left = (at.0 / self.scale) as usize * channels;
        let rows = samples.chunks_exact(width as usize * step);
        let rows: Vec<&[S]> = rows.take(visible_rows).collect();
        let targets = self.data.chunks_exact_mut(self.width as usize * channels);
        let mut sums = vec![0u32; visible.div_ceil(scale) * channels];
        for (target, band) in targets
            .skip((at.1 / self.scale) as usize)
            .zip(rows.chunks(scale))
        {
            if (scale, channels) == (1, 3) {
                let pixels = band[0][..visible * step].chunks_exact(step);
                for (target, pixel) in target[left..].as_chunks_mut().0.iter_mut().zip(pixels) {
                    *target = [pixel[0], pixel[1], pixel[2]].map(|sample| sample.into() as u16);
                }
                continue;
            }
            sums.fill(0);
            for row in band {
                let squares = row[..visible * step].chunks(scale * step);
                for (sum, square) in sums.chunks_exact_mut(channels).zip(squares) {
                    for pixel in square.chunks_exact(step) {
                        for (sum, sample) in sum.iter_mut().zip(pixel) {
                            *sum += (*sample).into();
                        }
                    }
                }
            }
            let pixels = target[left..].chunks_exact_mut(channels);
            for (n, (pixel, sum)) in pixels.zip(sums.chunks_exact(channels)).enumerate() {
                // Squares at the right and bottom edges can be smaller.
                let count = (band.len() * scale.min(visible - n * scale)) as u32;
                for (sample, sum) in pixel.iter_mut().zip(sum) {
                    *sample = ((sum + count / 2) / count) as u16;
                }
            }
        }
    }

    /// The reduced picture with eight bits per sample. HDR becomes sRGB before that, while it has all its bits.
    pub(super) fn into_pixels(mut self, mut colours: Colours) -> Pixels<'a> {
        if let Colours::Coded(coded) = colours
            && coded.is_hdr()
        {
            coded.hdr_to_srgb(&mut self.data, self.channels, self.max);
            colours = Colours::Srgb;
        }
        let max = u32::from(self.max);
        let eight_bits: Vec<u8> = (0..=max)
            .map(|n| ((n * 255 + max / 2) / max) as u8)
            .collect();
        let samples = self.data.iter();
        let data = match self.max {
            // The compiler uses vector instructions for this.
            255 => samples.map(|&sample| sample.min(255) as u8).collect(),
            max => samples
                .map(|&sample| eight_bits[usize::from(sample.min(max))])
                .collect(),
        };
        Pixels {
            full: self.full,
            colours,
            _grant: Some(self.memory),
            ..Pixels::new((self.width, self.height), self.channels, data)
        }
    }
}

/// The largest power of two that leaves enough pixels, and to whose multiples tiles begin.
fn scale_for(full: (u32, u32), tile: (u32, u32), kept_px: u32) -> u32 {
    let fits = |scale: u32| {
        let begins = |full: u32, tile: u32| tile >= full || tile.is_multiple_of(scale);
        full.0.max(full.1) / scale >= kept_px && begins(full.0, tile.0) && begins(full.1, tile.1)
    };
    let mut scale = 1;
    while scale < SCALE_MAX && fits(scale * 2) {
        scale *= 2;
    }
    scale
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn photos_keep_enough_pixels() {
        fn check(full: (u32, u32), tile: (u32, u32), expect: u32) {
            assert_eq!(
                scale_for(full, tile, KEPT_PX),
                expect,
                "{full:?} in {tile:?}"
            );
        }
        check((640, 480), (640, 480), 1);
        check((4032, 3024), (512, 512), 2);
        check((8064, 6048), (8064, 6048), 4);
        check((16_320, 12_240), (512, 512), 8);
        // Tiles of 500 pixels begin only at multiples of four.
        check((16_320, 12_240), (500, 500), 4);
        check((16_320, 12_240), (501, 500), 1);
        check((60_000, 200), (60_000, 64), 32);
        check((u32::MAX, u32::MAX), (u32::MAX, u32::MAX), 64);
    }

    #[test]
    fn tiles_are_downscaled_by_averaging() {
        let budget = Budget::new(1 << 30, 1);
        // 4000 × 3 pixels of two values each, in four tiles. Every pixel says its column, then its row.
        let mut canvas = Canvas::new((4000, 3), (1024, 2), (2, 4095), 0, &budget).unwrap();
        for (x, y) in (0..4).flat_map(|column| [(column * 1024, 0), (column * 1024, 2)]) {
            let tile = (0..2u16).flat_map(|row| {
                (0..1024u16).flat_map(move |column| [x as u16 + column, y as u16 + row, 7])
            });
            canvas.put((x, y), &tile.collect::<Vec<_>>(), 1024, 3);
        }
        assert_eq!((canvas.width, canvas.height), (2000, 2));
        // Rounded up from a half.
        let expect = [0, 2].into_iter().flat_map(|row| {
            (0..2000).flat_map(move |column| [column * 2 + 1, if row == 0 { 1 } else { 2 }])
        });
        assert!(canvas.data.iter().copied().eq(expect));
        let pixels = canvas.into_pixels(Colours::Srgb);
        assert_eq!((pixels.full, pixels.data[3998]), ((4000, 3), 249));
    }

    #[test]
    fn pictures_over_the_memory_budget_are_rejected_before_decoding() {
        let budget = Budget::new(1 << 30, 1);
        for (full, decoder_bytes) in [
            ((0, 5), 0),
            ((100, 100), u64::MAX),
            ((u32::MAX, u32::MAX), 0),
        ] {
            assert!(Canvas::new(full, full, (3, 255), decoder_bytes, &budget).is_err());
        }
    }
}
