//! Tells whether a preview is clear enough to stand for other photos.

use super::jpeg::decode_tile;

/// In a clear picture, one pixel in twenty is at least this bright, of 255,
const BRIGHT_MIN: usize = 70;
/// and one in a hundred stands out this much from its four neighbours. A blurred picture has no such edges.
const EDGE_MIN: usize = 24;

/// Whether a small preview is neither dark nor blurred. `None` if it cannot be decoded.
pub fn is_clear(preview: &[u8]) -> Option<bool> {
    let pixels = decode_tile(preview).ok()?;
    let green = pixels
        .data
        .chunks_exact(pixels.channels)
        .map(|pixel| pixel[pixel.len() / 3]);
    Some(is_clear_grey(&Vec::from_iter(green), pixels.width as usize))
}

fn is_clear_grey(grey: &[u8], width: usize) -> bool {
    let inner = width + 1..grey.len().saturating_sub(width + 1);
    let is_edge = |at: &usize| {
        let around = [at - 1, at + 1, at - width, at + width].map(|at| usize::from(grey[at]));
        let is_inside = (1..width - 1).contains(&(at % width));
        is_inside
            && around
                .iter()
                .sum::<usize>()
                .abs_diff(4 * usize::from(grey[*at]))
                >= EDGE_MIN
    };
    let bright = grey
        .iter()
        .filter(|level| usize::from(**level) >= BRIGHT_MIN);
    20 * bright.count() >= grey.len() && 100 * inner.filter(is_edge).count() >= grey.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_picture_needs_light_and_edges() {
        let is_clear = |level: fn(usize) -> u8| {
            is_clear_grey(&Vec::from_iter((0..64 * 64).map(|at| level(at % 64))), 64)
        };
        assert!(is_clear(|x| if x % 16 < 8 { 200 } else { 40 }));
        assert!(!is_clear(|x| if x % 16 < 8 { 50 } else { 0 }), "dark");
        assert!(!is_clear(|x| (x.abs_diff(32) * 6) as u8), "blurred");
    }
}
