//! Finds a small spot in which two pictures differ, such as one tick or digit on a form.
//!
//! The other tones of an edit are learnt first. A cell then differs if it is far from everything that the other
//! picture has close to its place. So an edge that lies a fraction of a pixel further is no difference, but a new
//! stroke is.

use super::grid::{Grey, Grid, Pose};

/// The edge of a cell in pixels of the coarser picture. Smaller cells would compare how the previews were compressed.
const CELL_PIXELS: f32 = 3.0;

/// By how many levels a cell may differ. Other tones add some, because they change each colour in its own way.
const LEVELS_MAX: f32 = 24.0;
const LEVELS_MAX_WITH_OTHER_TONES: f32 = 36.0;

/// The tone curve has a point for each range of this many levels.
const CURVE_STEP: usize = 8;

/// Whether `part` differs anywhere from what `whole` has at a pose. That pose may be wrong by `reach` pixels.
pub(super) fn differ(
    whole: &Grey,
    part: &Grey,
    pose: Pose,
    reach: f32,
    has_same_tones: bool,
) -> bool {
    let pixel = pose.scale.recip().max(1.0);
    let own = part.grid_of_cells(CELL_PIXELS * pixel);
    let other = whole.grid_at(&own, pose);
    let curve = ToneCurve::between(&other, &own);
    let tolerance = if has_same_tones {
        LEVELS_MAX
    } else {
        LEVELS_MAX_WITH_OTHER_TONES
    };
    let unmoved = Pose::centred(part, kinfolio_metadata::Framing::SAME, 1.0);
    let steps = [-1.0, -0.5, 0.0, 0.5, 1.0].map(|share| share * reach * pixel);
    let is_near = |level: f32, level_at: &dyn Fn([f32; 2]) -> f32| {
        let around = steps.iter().flat_map(|x| steps.map(|y| level_at([*x, y])));
        let (least, most) = around.fold((f32::MAX, f32::MIN), |(least, most), one| {
            (least.min(one), most.max(one))
        });
        (least - tolerance..=most + tolerance).contains(&level)
    };
    let mut cells = own.values.iter().zip(&other.values).enumerate();
    cells.any(|(at, (level, other_level))| {
        let expected = curve.apply(*other_level);
        let in_whole = |by| curve.apply(whole.cell_moved(&own, at, pose, by));
        let in_part = |by| part.cell_moved(&own, at, unmoved, by);
        (level - expected).abs() > tolerance
            && !(is_near(*level, &in_whole) && is_near(expected, &in_part))
    })
}

/// What has become of each level, as points with rising levels. It has at least one.
struct ToneCurve(Vec<(f32, f32)>);

impl ToneCurve {
    fn between(from: &Grid, to: &Grid) -> Self {
        let mut sums = [(0.0, 0.0, 0.0); 256 / CURVE_STEP];
        for (from, to) in from.values.iter().zip(&to.values) {
            let sum = &mut sums[(*from as usize).min(255) / CURVE_STEP];
            *sum = (sum.0 + from, sum.1 + to, sum.2 + 1.0_f32);
        }
        // The curve never falls. Otherwise it would explain the loss of the only dark mark on a page as another tone.
        let mut highest = 0.0_f32;
        let used = sums.into_iter().filter(|(.., count)| *count > 0.0);
        let points = used.map(|(from, to, count)| {
            highest = highest.max(to / count);
            (from / count, highest)
        });
        Self(points.collect())
    }

    fn apply(&self, level: f32) -> f32 {
        let next = self.0.partition_point(|(from, _)| *from < level);
        let below = self.0[next.saturating_sub(1)];
        let above = self.0[next.min(self.0.len() - 1)];
        let share = ((level - below.0) / (above.0 - below.0).max(f32::EPSILON)).clamp(0.0, 1.0);
        below.1 + (above.1 - below.1) * share
    }
}
