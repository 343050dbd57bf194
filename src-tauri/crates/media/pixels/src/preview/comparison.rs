//! Tells a smaller copy of a photo from one that was also retouched.
//!
//! Both previews are scaled to one grid, and compared in windows of two by two cells. Scaling and compressing leave
//! small differences everywhere, and larger ones at edges. A retouch leaves a few windows that differ far more than
//! all the others.

use kinfolio_resize::{FilterType, resize};

use super::jpeg::decode_tile;
use super::pixels::{Pixels, fitted};

/// Most cells along the longer edge. A retouch of 0.05 % of the area covers about four by four of them.
const CELLS_MAX: u32 = 200;

/// What a copy may differ in, in levels from 0 to 255.
struct Tolerance {
    /// A difference counts half where the original has a contrast of so many levels.
    contrast: f32,
    /// The most that all but one window in a hundred may differ by.
    usual_max: f32,
    /// The worst window may differ by so many times the usual difference,
    factor: f32,
    /// and by this.
    margin: f32,
}

const BRIGHTNESS: Tolerance = Tolerance {
    contrast: 100.0,
    usual_max: 8.0,
    factor: 1.2,
    margin: 3.5,
};

/// JPEG keeps colours at half the resolution, so they differ more at edges.
const COLOUR: Tolerance = Tolerance {
    contrast: 25.0,
    usual_max: 7.0,
    factor: 2.2,
    margin: 1.5,
};

/// Whether the preview `copy` shows the same as the preview `original`, also in small areas. `None` if one of them
/// cannot be decoded.
pub fn is_scaled_copy(copy: &[u8], original: &[u8]) -> Option<bool> {
    let copy = decode_tile(copy).ok()?;
    let edge = (copy.width.max(copy.height) / 2).min(CELLS_MAX);
    let size = fitted(copy.width, copy.height, edge);
    if size.0.min(size.1) < 8 {
        return Some(false);
    }
    let copy = planes(&copy, size)?;
    let original = planes(&decode_tile(original).ok()?, size)?;
    let tolerances = [&BRIGHTNESS, &COLOUR, &COLOUR];
    let mut all = copy.iter().zip(&original).zip(tolerances);
    Some(all.all(|((copy, original), tolerance)| {
        tolerance.allows(differences(copy, original, size.0 as usize, tolerance))
    }))
}

/// The pixels of a preview in RGB, with its width and height.
pub(crate) fn decode_rgb(preview: &[u8]) -> Option<(Vec<u8>, (usize, usize))> {
    let (width, height) = super::jpeg_dimensions(preview)?;
    if width.min(height) == 0 || width.max(height) > super::LARGE_PX {
        return None;
    }
    let pixels = decode_tile(preview)
        .ok()
        .filter(|pixels| pixels.channels == 3)?;
    let size = (pixels.width as usize, pixels.height as usize);
    Some((pixels.data, size))
}

impl Tolerance {
    fn allows(&self, mut differences: Vec<f32>) -> bool {
        let worst = differences.iter().copied().fold(0.0, f32::max);
        let rank = differences.len() * 99 / 100;
        let usual = *differences.select_nth_unstable_by(rank, f32::total_cmp).1;
        usual <= self.usual_max && worst <= self.factor * usual + self.margin
    }
}

/// The brightness and the two colour differences of each cell.
fn planes(pixels: &Pixels<'_>, size: (u32, u32)) -> Option<[Vec<f32>; 3]> {
    const WEIGHTS: [[f32; 3]; 3] = [
        [0.299, 0.587, 0.114],
        [-0.169, -0.331, 0.5],
        [0.5, -0.419, -0.081],
    ];
    let from = (pixels.width, pixels.height);
    let cells = resize(
        &pixels.data,
        pixels.channels,
        from,
        size,
        FilterType::Bilinear,
    )
    .ok()?;
    Some(WEIGHTS.map(|[red, green, blue]| {
        let value = |cell: &[u8]| {
            red * f32::from(cell[0]) + green * f32::from(cell[1]) + blue * f32::from(cell[2])
        };
        cells.chunks_exact(pixels.channels).map(value).collect()
    }))
}

/// The mean difference in each window, reduced where the original has edges in or around it.
fn differences(copy: &[f32], original: &[f32], width: usize, tolerance: &Tolerance) -> Vec<f32> {
    let height = original.len() / width;
    let mut all = Vec::with_capacity(original.len());
    for y in 0..height - 1 {
        for x in 0..width - 1 {
            let at = y * width + x;
            let window = [at, at + 1, at + width, at + width + 1];
            let sum: f32 = window
                .iter()
                .map(|&at| (copy[at] - original[at]).abs())
                .sum();
            let mut darkest = f32::MAX;
            let mut brightest = f32::MIN;
            for row in y.saturating_sub(1)..(y + 3).min(height) {
                for value in &original[row * width..][x.saturating_sub(1)..(x + 3).min(width)] {
                    darkest = darkest.min(*value);
                    brightest = brightest.max(*value);
                }
            }
            all.push(sum / 4.0 / (1.0 + (brightest - darkest) / tolerance.contrast));
        }
    }
    all
}
