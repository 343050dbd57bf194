//! Tells from a small preview whether a picture is worth looking at, and whether it shows a sheet of paper.

use super::jpeg::decode_tile;

/// In a clear picture, one pixel in twenty is at least this bright, of 255,
const BRIGHT_MIN: u8 = 70;
/// and in every direction, a few dozen stand out this much from their two neighbours. A blurred picture has no such
/// edges, and a shaken one has none in the direction of the movement. A sunset over the sea has only a few.
const EDGE_MIN: u16 = 32;
const EDGES_OF_CLEAR: f32 = 0.000_4;

/// A picture in which this share of the pixels are edges is as sharp as any.
const EDGES_OF_SHARP: f32 = 0.03;

/// Pixels outside these levels have lost their details to darkness or to light.
const WELL_LIT: std::ops::RangeInclusive<u8> = 25..=248;

/// Paper is at least this bright, and its colours differ by at most the second value.
const PAPER_MIN: u8 = 150;
const PAPER_TINT_MAX: u8 = 32;

/// Print is darker than the paper above and below it by this much. A line of it is at most twice the reach high.
const INK_MIN: u8 = 22;
const INK_REACH: usize = 3;

/// What a preview shows about the quality of its picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Clarity {
    /// Whether it is neither dark nor blurred.
    pub is_clear: bool,
    /// How sharp and how well exposed it is, from 0 to 1.
    pub quality: f32,
    /// Whether much of it is white paper with print, as in the photo of a receipt.
    pub is_paper: bool,
    /// The same for paper in any light. More photos are taken for documents by this, so it is for what could trash one.
    pub may_be_paper: bool,
}

/// `None` if the preview cannot be decoded.
pub fn clarity(preview: &[u8]) -> Option<Clarity> {
    let pixels = decode_tile(preview).ok()?;
    Some(of_pixels(
        &pixels.data,
        pixels.channels,
        pixels.width as usize,
    ))
}

/// Whether decoded pixels are black, apart from a few such as those of a title.
pub(super) fn is_black(data: &[u8], channels: usize) -> bool {
    let lit = data
        .chunks_exact(channels)
        .filter(|pixel| green(pixel) >= *WELL_LIT.start());
    20 * lit.count() < data.len() / channels
}

fn green(pixel: &[u8]) -> u8 {
    pixel[pixel.len() / 3]
}

fn of_pixels(data: &[u8], channels: usize, width: usize) -> Clarity {
    let grey = Vec::from_iter(data.chunks_exact(channels).map(green));
    let share = |count: usize| count as f32 / grey.len().max(1) as f32;
    let bright = share(grey.iter().filter(|level| **level >= BRIGHT_MIN).count());
    let well_lit = share(grey.iter().filter(|level| WELL_LIT.contains(level)).count());
    let edges = share(count_edges(&grey, width));
    let is_paper = is_white_paper(data, channels, width);
    Clarity {
        is_clear: bright >= 0.05 && edges >= EDGES_OF_CLEAR,
        quality: 0.6 * (edges / EDGES_OF_SHARP).min(1.0) + 0.4 * well_lit,
        is_paper,
        may_be_paper: is_paper
            || in_daylight(data, channels).is_some_and(|lit| is_white_paper(&lit, channels, width)),
    }
}

/// The pixels as if the brightest tenth of them were white, as paper under a lamp or in a dim room is. `None` for a
/// dark picture, whose noise would look like print.
fn in_daylight(data: &[u8], channels: usize) -> Option<Vec<u8>> {
    const WHITE: usize = 235;
    let mut sample = Vec::from_iter(data.chunks_exact(channels).step_by(7));
    let rank = sample.len().checked_sub(1)? * 9 / 10;
    let light = *sample
        .select_nth_unstable_by_key(rank, |pixel| green(pixel))
        .1;
    let gain = |level: &u8| -> [u8; 256] {
        std::array::from_fn(|old| (old * WHITE / usize::from(*level).max(1)).min(255) as u8)
    };
    let gains = Vec::from_iter(light.iter().map(gain));
    let lit = data
        .iter()
        .zip(gains.iter().cycle())
        .map(|(level, gain)| gain[usize::from(*level)]);
    (green(light) >= BRIGHT_MIN).then(|| lit.collect())
}

fn is_white_paper(data: &[u8], channels: usize, width: usize) -> bool {
    let is_white = |pixel: &[u8]| {
        let colours = pixel.iter().take(3);
        let (least, most) = colours.fold((u8::MAX, 0), |(least, most), one| {
            (least.min(*one), most.max(*one))
        });
        least >= PAPER_MIN && most - least <= PAPER_TINT_MAX
    };
    let pixels = || data.chunks_exact(channels);
    has_print(
        &Vec::from_iter(pixels().map(green)),
        &Vec::from_iter(pixels().map(is_white)),
        width,
    )
}

/// The number of edges in the direction that has the fewest.
fn count_edges(grey: &[u8], width: usize) -> usize {
    let across = |step: usize| {
        let (middle, last) = (grey.iter().skip(step), grey.iter().skip(2 * step));
        let is_edge = |((first, middle), last): &((&u8, &u8), &u8)| {
            (u16::from(**first) + u16::from(**last)).abs_diff(2 * u16::from(**middle)) >= EDGE_MIN
        };
        // The end of a row is no neighbour of the next row's beginning.
        let inner = grey.iter().zip(middle).zip(last).enumerate();
        let inner = inner.filter(|(at, _)| (1..width - 1).contains(&((at + step) % width)));
        inner.filter(|(_, pixels)| is_edge(pixels)).count()
    };
    let steps = [1, width.saturating_sub(1), width, width + 1];
    steps
        .into_iter()
        .filter(|_| width > 2)
        .map(across)
        .min()
        .unwrap_or(0)
}

/// Snow and a pale sky are white too, but have no lines all over them. Twigs before a sky have no white around them
/// for the most part.
fn has_print(grey: &[u8], white: &[bool], width: usize) -> bool {
    let paper = white.iter().filter(|is_white| **is_white).count();
    if 8 * paper <= grey.len() {
        return false;
    }
    let ink_across = |step: usize| {
        let reach = INK_REACH * step;
        let is_ink = |at: &usize| {
            let is_paper =
                |other: usize| white[other] && grey[other].saturating_sub(grey[*at]) >= INK_MIN;
            (1..=INK_REACH).any(|n| is_paper(at - n * step))
                && (1..=INK_REACH).any(|n| is_paper(at + n * step))
        };
        (reach..grey.len().saturating_sub(reach))
            .filter(is_ink)
            .count()
    };
    // The sheet may lie on its side.
    let ink = ink_across(width).max(ink_across(1));
    let is_clean = |(at, is_white): &(usize, &bool)| {
        **is_white
            && grey
                .get(at + 1)
                .is_some_and(|next| next.abs_diff(grey[*at]) <= 3)
    };
    // A large sheet can lie half in the shade, but is smooth. Small print is not smooth, but has one level around it.
    let is_smooth =
        4 * paper >= grey.len() && 2 * white.iter().enumerate().filter(is_clean).count() >= paper;
    let mut levels = Vec::from_iter(
        grey.iter()
            .zip(white)
            .filter(|(_, is_white)| **is_white)
            .map(|(level, _)| *level),
    );
    let usual = *levels.select_nth_unstable(paper / 2).1;
    let is_even = 5 * levels
        .iter()
        .filter(|level| level.abs_diff(usual) <= 10)
        .count()
        >= 3 * paper;
    16 * ink >= paper && (is_smooth || is_even)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(level: fn(usize, usize) -> u8) -> Clarity {
        of_pixels(
            &Vec::from_iter((0..64 * 64).map(|at| level(at % 64, at / 64))),
            1,
            64,
        )
    }

    #[test]
    fn a_picture_needs_light_and_edges() {
        assert!(of(|x, y| if (x / 8 + y / 8) % 2 == 0 { 200 } else { 40 }).is_clear);
        assert!(
            !of(|x, y| if (x / 8 + y / 8) % 2 == 0 { 50 } else { 0 }).is_clear,
            "dark"
        );
        assert!(
            !of(|_, y| if y % 16 < 8 { 200 } else { 40 }).is_clear,
            "shaken"
        );
        assert!(!of(|x, _| (x.abs_diff(32) * 6) as u8).is_clear, "blurred");
    }

    #[test]
    fn paper_is_white_with_thin_lines_in_either_direction() {
        assert!(of(|_, y| if y % 10 < 2 { 170 } else { 240 }).is_paper);
        assert!(of(|x, _| if x % 10 < 2 { 170 } else { 240 }).is_paper);
        assert!(
            of(|_, y| if y % 10 < 2 { 90 } else { 135 }).may_be_paper,
            "in a dim room"
        );
        assert!(
            !of(|_, y| if y < 40 { 240 } else { 90 }).is_paper,
            "a pale sky"
        );
        assert!(
            !of(|_, y| if y < 40 { 255 } else { 90 }).is_paper,
            "a white sky"
        );
    }
}
