//! Tells by their pixels whether the larger of two JPEG files was made from the smaller one.
//!
//! An enlargement has no detail of its own, so scaling the smaller picture up reproduces it well, while scaling it down
//! blurs the smaller one's grain. With a real original it is the other way round. A soft picture has too little grain
//! to show either.

use kinfolio_resize::{FilterType, resize};

use super::jpeg::{decode_tile, scalable_size};
use super::pixels::Pixels;

/// Larger pictures would take too much memory and time.
const PIXELS_MAX: usize = 64_000_000;

/// For an enlargement, scaling up differs by at most this share of what scaling down does. Heavily compressed copies of
/// soft photos come down to 0.94.
const DIFFERENCE_SHARE_MAX: f64 = 0.85;

/// Whether `large` is certainly `small` scaled up. False if that cannot be told. It takes a few tenths of a second.
pub fn is_enlargement(large: &[u8], small: &[u8]) -> bool {
    let decode = |jpeg: &[u8]| {
        scalable_size(jpeg).filter(|(width, height)| width * height <= PIXELS_MAX)?;
        decode_tile(jpeg).ok()
    };
    let differences = || {
        let (large, small) = (decode(large)?, decode(small)?);
        Some((difference(&small, &large)?, difference(&large, &small)?))
    };
    differences().is_some_and(|(up, down)| up < DIFFERENCE_SHARE_MAX * down)
}

/// The mean difference in green between `to`, and `from` scaled to its size.
fn difference(from: &Pixels<'_>, to: &Pixels<'_>) -> Option<f64> {
    let (own, size) = ((from.width, from.height), (to.width, to.height));
    let scaled = resize(&from.data, 3, own, size, FilterType::CatmullRom).ok()?;
    let pairs = scaled.chunks_exact(3).zip(to.data.chunks_exact(3));
    let count = pairs.len();
    let sum: u64 = pairs
        .map(|(one, other)| u64::from(one[1].abs_diff(other[1])))
        .sum();
    Some(sum as f64 / count as f64)
}
