//! Searches for the pose at which a part agrees best with a picture.

use kinfolio_metadata::Framing;

use super::grid::{Grey, Grid, Pose};

/// Cells along the longer edge of the part when it is tried everywhere.
const COARSE_CELLS: f32 = 16.0;

/// Each size that is tried is this share of the one before. The last one is a quarter of the picture's edge.
const SIZES: (f32, i32) = (0.94, 23);

/// A thin strip has so many places that it is searched for only in its larger sizes.
const CELLS_MAX: f32 = 20_000.0;

/// The finer grids, each with the number of the best poses that are improved on it.
const ROUNDS: [(f32, usize); 3] = [(24.0, 12), (56.0, 2), (128.0, 1)];

/// Improving a pose ends after this many steps.
const STEPS_MAX: usize = 40;

/// The best of the poses at which the part is as large as fits.
pub(super) fn whole(whole: &Grey, part: &Grey) -> Pose {
    let own = part.grid(ROUNDS[1].0.min(part.longest()));
    let poses = turns().map(|turn| Pose::centred(whole, turn, largest_scale(whole, part, turn)));
    best(
        poses.map(|pose| (score(whole, &own, pose), pose)).collect(),
        1,
    )[0]
}

/// The best of all poses.
pub(super) fn part(whole: &Grey, part: &Grey) -> Pose {
    let own = part.grid(COARSE_CELLS);
    let mut scored = Vec::new();
    for turn in turns() {
        let turned = turned(&own, turn);
        let largest = Pose::centred(whole, turn, largest_scale(whole, part, turn));
        scored.push((score(whole, &own, largest), largest));
        for scale in (0..SIZES.1).map(|step| largest.scale * SIZES.0.powi(step)) {
            let cell = own.cell * scale;
            if whole.size[0] * whole.size[1] <= CELLS_MAX * cell * cell {
                let pose = Pose { scale, ..largest };
                scored.extend(best_place(&whole.grid_of_cells(cell), &turned, pose));
            }
        }
    }
    improve_best(whole, part, scored)
}

/// Improves the best poses on ever finer grids, and returns the one that is left.
fn improve_best(whole: &Grey, part: &Grey, mut scored: Vec<(f32, Pose)>) -> Pose {
    for (cells, count) in ROUNDS {
        let own = part.grid(cells.min(part.longest()));
        let poses = best(scored, count).into_iter();
        scored = poses.map(|pose| improve(whole, &own, pose)).collect();
    }
    scored[0].1
}

/// The best of the poses at which the part has its own size, is turned or mirrored, and is at most `pixels` from the
/// centre.
pub(super) fn turned_and_moved(whole: &Grey, part: &Grey, pixels: usize) -> Pose {
    let own = part.grid(ROUNDS[0].0.min(part.longest()));
    // One step is at most half a cell, so that `improve` finds the rest of the way.
    let steps = (2.0 * pixels as f32 / own.cell).ceil();
    let moves = (-steps as i32..=steps as i32).map(|step| step as f32 / steps * pixels as f32);
    let mut scored = Vec::new();
    for turn in turns().filter(|turn| *turn != Framing::SAME) {
        let centred = Pose::centred(whole, turn, 1.0);
        for (x, y) in moves
            .clone()
            .flat_map(|x| moves.clone().map(move |y| (x, y)))
        {
            let centre = [centred.centre[0] + x, centred.centre[1] + y];
            let pose = Pose { centre, ..centred };
            scored.push((score(whole, &own, pose), pose));
        }
    }
    improve_best(whole, part, scored)
}

fn turns() -> impl Iterator<Item = Framing> {
    (1..=8).map(Framing::of_orientation)
}

fn largest_scale(whole: &Grey, part: &Grey, turn: Framing) -> f32 {
    let across = usize::from(turn.is_swapped);
    (whole.size[0] / part.size[across]).min(whole.size[1] / part.size[1 - across])
}

fn best(mut scored: Vec<(f32, Pose)>, count: usize) -> Vec<Pose> {
    scored.sort_by(|one, other| other.0.total_cmp(&one.0));
    scored
        .into_iter()
        .take(count)
        .map(|(_, pose)| pose)
        .collect()
}

fn score(whole: &Grey, own: &Grid, pose: Pose) -> f32 {
    own.compare_at(&whole.grid_at(own, pose), (0, 0))
        .correlation()
}

/// The grid of a part as it would lie in the picture.
fn turned(own: &Grid, turn: Framing) -> Grid {
    let flipped = |[first, second]: [i32; 2], at: usize, count: usize| {
        if first < second { at } else { count - 1 - at }
    };
    let mut turned = own.clone();
    if turn.is_swapped {
        (turned.columns, turned.rows) = (own.rows, own.columns);
    }
    for (at, value) in own.values.iter().enumerate() {
        let x = flipped(turn.across, at % own.columns, own.columns);
        let y = flipped(turn.down, at / own.columns, own.rows);
        let (x, y) = if turn.is_swapped { (y, x) } else { (x, y) };
        turned.values[y * turned.columns + x] = *value;
    }
    turned
}

/// Tries a turned grid at each place in that of the picture. `centred` has the turn and the scale.
fn best_place(all: &Grid, turned: &Grid, centred: Pose) -> Option<(f32, Pose)> {
    let spare_columns = all.columns.checked_sub(turned.columns)?;
    let spare_rows = all.rows.checked_sub(turned.rows)?;
    let places =
        (0..=spare_rows).flat_map(|row| (0..=spare_columns).map(move |column| (column, row)));
    let scored = places.map(|place| (turned.compare_at(all, place).correlation(), place));
    let (score, (column, row)) = scored.max_by(|one, other| one.0.total_cmp(&other.0))?;
    let from_centre = |at: usize, spare: usize| (at as f32 - spare as f32 / 2.0) * all.cell;
    let [x, y] = centred.centre;
    let centre = [
        x + from_centre(column, spare_columns),
        y + from_centre(row, spare_rows),
    ];
    Some((score, Pose { centre, ..centred }))
}

/// Moves, scales and tilts a pose while that helps, in steps that get smaller.
fn improve(whole: &Grey, own: &Grid, pose: Pose) -> (f32, Pose) {
    let mut best = (score(whole, own, pose), pose);
    let radius = own.columns.max(own.rows) as f32 / 2.0;
    let mut cells = 0.5;
    for _ in 0..STEPS_MAX {
        let before = best.0;
        for value in 0..4 {
            for by in [cells, -cells] {
                let mut next = best.1;
                match value {
                    0 | 1 => next.centre[value] += by * own.cell * next.scale,
                    2 => next.scale *= 1.0 + by / (radius + 1.0),
                    _ => next.tilt += by / radius,
                }
                let score = score(whole, own, next);
                if score > best.0 {
                    best = (score, next);
                    break;
                }
            }
        }
        if best.0 <= before {
            cells /= 2.0;
            if cells < 0.1 {
                break;
            }
        }
    }
    best
}
