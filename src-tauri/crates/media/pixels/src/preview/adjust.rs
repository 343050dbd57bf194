//! Draws the adjustments of a photo. Previews, the viewer and exports all come through here, so they look the same.

use kinfolio_metadata::{Adjustments, Colours, Crop, Tone};

use super::pixels::Pixels;

/// The share of the darkest and of the brightest values that an improvement may clip.
const CLIPPED: f64 = 0.005;
/// An improvement stretches no further than this, so that fog and night stay what they are.
const BLACK_MAX: u8 = 48;
const WHITE_MIN: u8 = 160;
const GAMMAS: (f64, f64) = (0.9, 1.5);
/// The same for restoring. A faded dye has lost much more, but a picture of one colour must not become noise.
const FADED_BLACK_MAX: u8 = 120;
const FADED_RANGE_MIN: u8 = 80;
const FADED_GAMMAS: (f64, f64) = (0.7, 1.4);
/// Restoring ignores one of this many parts at each edge, where a scan has the print's border.
const BORDER_PARTS: usize = 12;
/// The brightness of a well exposed photo.
const MEDIAN: f64 = 0.46;

impl Pixels<'_> {
    /// Adjusts an upright RGB image.
    pub(super) fn adjusted(self, adjustments: Adjustments) -> Self {
        let size = (self.width, self.height);
        let mut pixels = self.turned(adjustments.orientation());
        if adjustments.tilt != 0 || adjustments.crop != Crop::default() {
            pixels = pixels.sampled(adjustments, size);
        }
        if (adjustments.tone, adjustments.colours) != Default::default() {
            let curves =
                [0, 1, 2].map(|channel| curve(adjustments.tone, adjustments.colours, channel));
            for pixel in pixels.data.as_chunks_mut::<3>().0 {
                *pixel = [0, 1, 2].map(|channel| curves[channel][usize::from(pixel[channel])]);
            }
        }
        pixels
    }

    /// Straightens and crops an image that had `size` before it was turned.
    fn sampled(self, adjustments: Adjustments, size: (u32, u32)) -> Self {
        let (width, height) = adjustments.size(size);
        let width = width.max(1);
        let height = height.max(1);
        let frame = adjustments.frame(size);
        let zoom = adjustments.zoom(size);
        let (sin, cos) = adjustments.angle().sin_cos();
        // The corner of the crop, from the centre. Without a tilt it is a whole pixel, so that nothing is blurred.
        let corner = |edge: u16, length: f64| {
            ((f64::from(edge) / f64::from(Crop::FULL) * length).round() - length / 2.0) / zoom
        };
        let left = corner(adjustments.crop.left, frame.0);
        let top = corner(adjustments.crop.top, frame.1);
        let mut data = Vec::with_capacity(width as usize * height as usize * 3);
        for row in 0..height {
            let y = top + f64::from(row) + 0.5;
            for column in 0..width {
                let x = left + f64::from(column) + 0.5;
                data.extend(self.at(
                    x * cos + y * sin + frame.0 / 2.0,
                    y * cos - x * sin + frame.1 / 2.0,
                ));
            }
        }
        Self {
            width,
            height,
            data,
            ..self
        }
    }

    /// The colour at a point, interpolated between the four nearest pixels.
    fn at(&self, x: f64, y: f64) -> [u8; 3] {
        let near = |position: f64, length: u32| {
            let position = (position - 0.5).clamp(0.0, f64::from(length - 1));
            let first = position as usize;
            let weight = ((position - first as f64) * 256.0) as u32;
            (first, (first + 1).min(length as usize - 1), weight)
        };
        let (left, right, across) = near(x, self.width);
        let (top, bottom, down) = near(y, self.height);
        let pixels = self.data.as_chunks::<3>().0;
        let row = |y: usize| {
            (
                pixels[y * self.width as usize + left],
                pixels[y * self.width as usize + right],
            )
        };
        let upper = row(top);
        let lower = row(bottom);
        [0, 1, 2].map(|channel| {
            let mixed = |(a, b): ([u8; 3], [u8; 3])| {
                u32::from(a[channel]) * (256 - across) + u32::from(b[channel]) * across
            };
            ((mixed(upper) * (256 - down) + mixed(lower) * down + (1 << 15)) >> 16) as u8
        })
    }

    /// The tone that uses the whole range of values, and moves the median towards that of a well exposed photo.
    pub(super) fn improvement(&self) -> Tone {
        let percentile = percentiles(self.data.iter().copied());
        let black = percentile(CLIPPED).min(BLACK_MAX);
        let white = percentile(1.0 - CLIPPED).max(WHITE_MIN);
        let median = f64::from(percentile(0.5).saturating_sub(black)) / f64::from(white - black);
        // Half of the way: some photos are meant to be dark or bright.
        let gamma = (median.clamp(0.01, 0.99).ln() / MEDIAN.ln())
            .sqrt()
            .clamp(GAMMAS.0, GAMMAS.1);
        Tone {
            black,
            white,
            gamma: (gamma * 100.0).round() as u16,
        }
    }

    /// The levels that restore a faded print. Its dyes fade unevenly, so each channel is stretched by itself, and their
    /// medians are brought half of the way together.
    pub(super) fn restoration(&self) -> [Tone; 3] {
        let width = self.width as usize;
        let height = self.height as usize;
        let left = width / BORDER_PARTS;
        let top = height / BORDER_PARTS;
        let stretched = [0, 1, 2].map(|channel| {
            let rows = self
                .data
                .as_chunks::<3>()
                .0
                .chunks(width)
                .take(height - top)
                .skip(top);
            let percentile = percentiles(
                rows.flat_map(|row| &row[left..width - left])
                    .map(|pixel| pixel[channel]),
            );
            let black = percentile(CLIPPED).min(FADED_BLACK_MAX);
            let white = percentile(1.0 - CLIPPED).max(black + FADED_RANGE_MIN);
            let tone = Tone {
                black,
                white,
                gamma: 100,
            };
            (
                tone,
                levelled(percentile(0.5).into(), tone).clamp(0.01, 0.99),
            )
        });
        let grey = stretched.iter().map(|(_, median)| median).sum::<f64>() / 3.0;
        stretched.map(|(tone, median)| {
            let gamma = (median.ln() / grey.ln())
                .sqrt()
                .clamp(FADED_GAMMAS.0, FADED_GAMMAS.1);
            Tone {
                gamma: (gamma * 100.0).round() as u16,
                ..tone
            }
        })
    }
}

/// A function that gives the value below which a share of these lies.
fn percentiles(values: impl Iterator<Item = u8>) -> impl Fn(f64) -> u8 {
    let mut counts = [0_usize; 256];
    values.for_each(|value| counts[usize::from(value)] += 1);
    move |share| {
        let mut sum = 0;
        let wanted = share * counts.iter().sum::<usize>() as f64;
        let reached = (0..=255_u8).find(|value| {
            sum += counts[usize::from(*value)];
            sum as f64 > wanted
        });
        reached.unwrap_or(255)
    }
}

/// Maps a value from 0 to 255 to a level from 0 to 1.
fn levelled(value: f64, tone: Tone) -> f64 {
    let level = (value - f64::from(tone.black)) / f64::from(tone.white - tone.black);
    level.clamp(0.0, 1.0).powf(100.0 / f64::from(tone.gamma))
}

/// The new values of red, green or blue. Brightness, warmth and contrast keep black and white, so they clip nothing.
fn curve(tone: Tone, colours: Colours, channel: usize) -> [u8; 256] {
    let warmth = f64::from(colours.warmth) * [0.35, 0.0, -0.45][channel];
    let lift = (-(f64::from(colours.brightness) * 1.3 + warmth) / 100.0).exp2();
    let steepness = (f64::from(colours.contrast) / 100.0).exp2();
    std::array::from_fn(|value| {
        let value = value as f64;
        let restored = colours
            .channels
            .map_or(value, |all| levelled(value, all[channel]) * 255.0);
        let level = levelled(restored, tone).powf(lift);
        let light = level.powf(steepness);
        let dark = (1.0 - level).powf(steepness);
        (light / (light + dark) * 255.0).round() as u8
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn grey(width: u32, height: u32, value: impl Fn(u32, u32) -> u8) -> Pixels<'static> {
        let data = (0..width * height).flat_map(|at| [value(at % width, at / width); 3]);
        Pixels::new((width, height), 3, data.collect())
    }

    #[test]
    fn turning_and_cropping_keep_the_pixels() {
        let check = |adjustments: &str, expect: (u32, &str)| {
            let letters =
                grey(4, 2, |x, y| b'a' + (y * 4 + x) as u8).adjusted(adjustments.parse().unwrap());
            let text: String = letters
                .data
                .chunks(3)
                .map(|pixel| char::from(pixel[0]))
                .collect();
            assert_eq!((letters.width, text.as_str()), expect, "{adjustments}");
        };
        check("none", (4, "abcdefgh"));
        check("1_0_0_0_10000_10000_0_255_100", (2, "eafbgchd"));
        check("0_0_2500_5000_7500_10000_0_255_100", (2, "fg"));
        check("3_0_0_0_10000_2500_0_255_100", (2, "dh"));
        check("0_0_9999_9999_10000_10000_0_255_100", (1, "h"));
    }

    #[test]
    fn a_horizon_that_rises_to_the_right_is_straightened_clockwise() {
        let slope = 10_f64.to_radians().tan();
        let sky = |x, y| u8::from(f64::from(y) - 150.0 < (200.0 - f64::from(x)) * slope) * 200;
        let level =
            grey(400, 300, sky).adjusted("0_100_0_0_10000_10000_0_255_100".parse().unwrap());
        let rows: Vec<_> = level.data.chunks(level.width as usize * 3).collect();
        assert!(
            rows[..rows.len() / 2 - 2]
                .concat()
                .iter()
                .all(|value| *value == 200)
        );
        assert!(
            rows[rows.len() / 2 + 3..]
                .concat()
                .iter()
                .all(|value| *value == 0)
        );
    }

    #[test]
    fn an_area_follows_its_pixels() {
        let area = [6000, 2000, 7000, 3000].try_into().unwrap();
        for text in [
            "1_0_0_0_10000_10000",
            "3_150_500_1000_7000_9000",
            "2_-100_1000_5000_6000_10000",
        ] {
            let adjustments: Adjustments = format!("{text}_0_255_100").parse().unwrap();
            let spot = |x, y| u8::from((257..263).contains(&x) && (72..78).contains(&y)) * 200;
            let drawn = grey(400, 300, spot).adjusted(adjustments);
            let [left, top, right, bottom] = adjustments
                .area(area, (400, 300))
                .unwrap()
                .shares()
                .map(f64::from);
            let x = left.midpoint(right);
            let y = top.midpoint(bottom);
            assert_eq!(
                drawn.at(x * f64::from(drawn.width), y * f64::from(drawn.height)),
                [200; 3],
                "{text}"
            );
        }
        let left_half: Adjustments = "0_0_0_0_5000_10000_0_255_100".parse().unwrap();
        assert_eq!(left_half.area(area, (400, 300)), None);
    }

    #[test]
    fn brightness_contrast_and_warmth_move_the_middle_tones_and_clip_nothing() {
        use std::cmp::Ordering::{Equal, Greater, Less};
        // What becomes of the red and blue of a dark grey, and of a light one.
        for (amounts, expected) in [
            ("0_0_0", [Equal; 4]),
            ("50_0_0", [Greater; 4]),
            ("-100_0_0", [Less; 4]),
            ("0_100_0", [Less, Less, Greater, Greater]),
            ("0_0_50", [Greater, Less, Greater, Less]),
        ] {
            let adjustments = format!("0_0_0_0_10000_10000_0_255_100_{amounts}")
                .parse()
                .unwrap();
            let steps = || grey(4, 1, |x, _| x as u8 * 85);
            let before = steps().data;
            let after = steps().adjusted(adjustments).data;
            assert_eq!(
                [3, 5, 6, 8].map(|at| after[at].cmp(&before[at])),
                expected,
                "{amounts}"
            );
            assert_eq!((after[0], after[11]), (0, 255));
        }
    }

    #[test]
    fn a_print_that_has_turned_red_is_grey_again_despite_its_white_border() {
        let faded = (0..240).flat_map(|x: u8| match x {
            20..220 => [100 + x / 3 * 2, 40 + x / 2, 20 + x / 2],
            _ => [255; 3],
        });
        let print = Pixels::new((240, 1), 3, faded.collect());
        let mut adjustments = Adjustments::default();
        adjustments.colours.channels = Some(print.restoration());
        let restored = print.adjusted(adjustments).data;
        for (x, level) in [(20, 0), (120, 128), (219, 255)] {
            assert!(
                restored[x * 3..][..3]
                    .iter()
                    .all(|value| value.abs_diff(level) < 6),
                "{x}"
            );
        }
        for level in [0, 255] {
            adjustments.colours.channels = Some(grey(1, 1, |_, _| level).restoration());
            assert!(adjustments.checked().is_ok());
        }
    }

    #[test]
    fn a_dull_photo_is_improved_and_a_good_one_stays() {
        let dull = grey(140, 1, |x, _| 30 + x as u8);
        let tone = dull.improvement();
        let improved = dull.adjusted(Adjustments {
            tone,
            ..Adjustments::default()
        });
        assert_eq!((improved.data[0], improved.data[139 * 3]), (0, 255));
        let good = grey(256, 1, |x, _| x as u8).improvement();
        assert!(
            good.black <= 1 && good.white >= 254 && (90..=100).contains(&good.gamma),
            "{good:?}"
        );
        assert!(
            Adjustments {
                tone: grey(9, 9, |_, _| 0).improvement(),
                ..Adjustments::default()
            }
            .checked()
            .is_ok()
        );
    }
}
