//! Finds out whether a picture is another one turned, cropped, scaled or retouched, and where it lies in that.
//!
//! Pictures are compared by the differences between neighbouring cells of a grid, which other tones hardly change. A
//! coarse grid is tried at every place, size and orientation, and the best places are improved on finer grids. Small
//! blocks of the finest grid then have to agree one by one. Last, `spots` looks for a difference as small as a digit.
//!
//! An edit shows nothing that its original lacks. The next shot of a series does, because the camera has moved a
//! little.

mod grid;
mod search;
mod spots;

use kinfolio_metadata::Framing;

use grid::{Grey, Grid, Pose, Sums};

/// Cells along the longer edge of the finest grid.
const FINE_CELLS: f32 = 160.0;

/// Cells along each edge of a block.
const BLOCK_CELLS: usize = 8;

/// A block whose neighbouring cells differ by less, in levels from 0 to 255, has only noise.
const DETAIL_MIN: f32 = 1.5;

/// Fewer blocks with details do not tell one picture from another.
const BLOCKS_MIN: usize = 6;

/// For each verdict: how well a block has to correlate, and the share of the blocks that have to.
const SAME: (f32, f32) = (0.8, 0.92);
const SIMILAR: (f32, f32) = (0.6, 0.4);

/// The most that cells with the same tones differ by on average, in levels.
const SAME_TONES: f32 = 3.0;

/// The edge of the largest blocks of a JPEG file.
const JPEG_BLOCK_PIXELS: usize = 16;

/// By how many pixels a pose can be wrong if the picture is whole, and if its place had to be searched for.
const REACH_OF_WHOLE: f32 = 0.5;
const REACH_OF_SEARCHED: f32 = 1.25;

/// On a page, this share of the cells have the level of the paper, give or take `PAPER_LEVELS`. Paper has at least the
/// level `PAPER_MIN`.
const PAPER_SHARE: f32 = 0.45;
const PAPER_LEVELS: f32 = 15.0;
const PAPER_MIN: f32 = 150.0;

/// How much two pictures have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Agreement {
    /// Neither is a part of the other.
    Different,
    /// Many details agree, as after a large retouch. So they do in two shots from a tripod.
    Similar,
    /// Nearly all details agree, as after a small retouch. So they do in two filled-in copies of a form.
    Same,
    /// No spot differs clearly. A faint pencil mark still may.
    Exact,
    /// The previews are equal byte for byte.
    Identical,
}

/// The result of [`align`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Alignment {
    /// How well they agree. The other fields mean nothing for different pictures.
    pub agreement: Agreement,
    /// How the later picture lies in the earlier one.
    pub framing: Framing,
    /// Whether it is as bright as that.
    pub has_same_tones: bool,
    /// Whether the pictures are mostly one pale tone, as a page is.
    pub is_paper: bool,
}

/// Compares two previews. `None` if one cannot be decoded, or if they have too few details to tell.
pub fn align(earlier: &[u8], later: &[u8]) -> Option<Alignment> {
    let grey = |jpeg| {
        let (rgb, size) = crate::preview::decode_rgb(jpeg)?;
        Some(Grey::new(&rgb, size))
    };
    let mut found = align_grey(&grey(earlier)?, &grey(later)?)?;
    if earlier == later {
        found.agreement = Agreement::Identical;
    }
    Some(found)
}

fn align_grey(earlier: &Grey, later: &Grey) -> Option<Alignment> {
    let agreement = |found: &Option<Alignment>| found.map(|found| found.agreement);
    let uncropped = judge(
        earlier,
        later,
        search::whole(earlier, later),
        REACH_OF_WHOLE,
    );
    if agreement(&uncropped) == Some(Agreement::Exact) {
        return uncropped;
    }
    let cropped = judge(
        earlier,
        later,
        search::part(earlier, later),
        REACH_OF_SEARCHED,
    );
    // A searched pose is judged more leniently, so it overrules a differing spot only if it has found a real crop.
    let is_exact_crop = cropped
        .is_some_and(|found| found.agreement == Agreement::Exact && !found.framing.is_whole());
    if agreement(&uncropped) == Some(Agreement::Same) && !is_exact_crop {
        return uncropped;
    }
    if agreement(&cropped) >= Some(Agreement::Same) {
        return cropped;
    }
    let turned = turned_by_blocks(earlier, later);
    if turned.is_some() {
        return turned;
    }
    // A phone's gallery can take a crop back.
    let widened = judge(
        later,
        earlier,
        search::part(later, earlier),
        REACH_OF_SEARCHED,
    )
    .map(|found| Alignment {
        framing: found.framing.inverse(),
        ..found
    });
    let all = [widened, cropped, uncropped].into_iter().flatten();
    let best = all.max_by_key(|found| found.agreement)?;
    // A crop of the sky has no details, and so contradicts nothing.
    (best.agreement != Agreement::Different || has_details(later) && has_details(earlier))
        .then_some(best)
}

/// Finds a JPEG that was turned without decoding it, as by `jpegtran`. The incomplete blocks at its edges cannot be
/// turned, so they stay where they were and the rest moves. No series has a turned shot, so it may stick out.
fn turned_by_blocks(earlier: &Grey, later: &Grey) -> Option<Alignment> {
    let [width, height] = later.size;
    if earlier.size != [width, height] && earlier.size != [height, width] {
        return None;
    }
    let inner = later.without_border(JPEG_BLOCK_PIXELS)?;
    let pose = search::turned_and_moved(earlier, &inner, JPEG_BLOCK_PIXELS);
    let found = judge(earlier, &inner, pose, REACH_OF_SEARCHED)
        .filter(|found| found.agreement >= Agreement::Same)?;
    Some(Alignment {
        framing: pose.turn,
        ..found
    })
}

fn has_details(picture: &Grey) -> bool {
    let grid = picture.grid(FINE_CELLS.min(picture.longest()));
    let blocks = grid.blocks(&grid, BLOCK_CELLS);
    blocks
        .filter(|block| block.details().0 >= DETAIL_MIN)
        .count()
        >= BLOCKS_MIN
}

fn is_paper(grid: Grid) -> bool {
    let mut levels = grid.values;
    let middle = levels.len() / 2;
    let usual = *levels.select_nth_unstable_by(middle, f32::total_cmp).1;
    let blank = levels
        .iter()
        .filter(|level| (**level - usual).abs() <= PAPER_LEVELS);
    usual >= PAPER_MIN && blank.count() as f32 >= PAPER_SHARE * levels.len() as f32
}

/// How well `part` agrees with what `whole` has at a pose, which may be wrong by `reach` pixels.
fn judge(whole: &Grey, part: &Grey, pose: Pose, reach: f32) -> Option<Alignment> {
    // Cells of one pixel would compare how the previews were compressed.
    let pixels = part.longest() * pose.scale.min(1.0);
    let own: Grid = part.grid(FINE_CELLS.min((pixels / 2.0).max(pixels.min(32.0))));
    let other = whole.grid_at(&own, pose);
    let is_telling = |block: &Sums| {
        let (own, other) = block.details();
        own.min(other) >= DETAIL_MIN || own >= 4.0 * DETAIL_MIN
    };
    let blocks = own.blocks(&other, BLOCK_CELLS).filter(is_telling);
    let correlations = Vec::from_iter(blocks.map(|block| block.correlation()));
    if correlations.len() < BLOCKS_MIN {
        return None;
    }
    let agrees = |(correlation, share): (f32, f32)| {
        let agreeing = correlations.iter().filter(|one| **one >= correlation);
        agreeing.count() as f32 >= share * correlations.len() as f32
    };
    let has_same_tones = own.mean_difference(&other) <= SAME_TONES;
    let agreement = match pose.is_inside(whole, part) {
        true if agrees(SAME) && spots::differ(whole, part, pose, reach, has_same_tones) => {
            Agreement::Same
        }
        true if agrees(SAME) => Agreement::Exact,
        true if agrees(SIMILAR) => Agreement::Similar,
        _ => Agreement::Different,
    };
    Some(Alignment {
        agreement,
        framing: pose.framing(whole, part),
        has_same_tones,
        is_paper: is_paper(own),
    })
}

#[cfg(test)]
mod tests;
