//! Grey pictures, and grids of cells that are taken from them at any place, size and angle.

use kinfolio_metadata::{Area, Framing};

/// How far a part may stick out of its picture, as a share of that. The place of a crop is not found more exactly.
const OUTSIDE_MAX: f32 = 0.004;

/// A picture as a summed-area table, which gives the mean of any square in constant time.
pub(super) struct Grey {
    pub(super) size: [f32; 2],
    /// The length of a row of `sums`, which has one more row and column than the picture.
    stride: usize,
    sums: Vec<u32>,
}

/// The mean brightness of square cells, row by row.
#[derive(Clone)]
pub(super) struct Grid {
    pub(super) columns: usize,
    pub(super) rows: usize,
    /// The edge of a cell in pixels.
    pub(super) cell: f32,
    pub(super) values: Vec<f32>,
}

/// Where a part lies in a picture.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pose {
    /// How it is turned and mirrored. Only the order of the edges counts.
    pub(super) turn: Framing,
    /// Its centre, in pixels of the picture.
    pub(super) centre: [f32; 2],
    /// Pixels of the picture for each pixel of the part.
    pub(super) scale: f32,
    /// A further rotation in radians, as after straightening a horizon.
    pub(super) tilt: f32,
}

/// What the correlation of two lists of differences is computed from.
#[derive(Default)]
pub(super) struct Sums {
    both: f32,
    own: f32,
    other: f32,
    count: usize,
}

impl Grey {
    /// The picture must have at most 16 megapixels, so that its sums fit.
    pub(super) fn new(rgb: &[u8], (width, height): (usize, usize)) -> Self {
        let stride = width + 1;
        let mut sums = vec![0; stride * (height + 1)];
        for (y, row) in rgb.chunks_exact(width * 3).enumerate() {
            let mut in_row = 0;
            for (x, pixel) in row.chunks_exact(3).enumerate() {
                in_row += crate::alike::luma(pixel).round() as u32;
                sums[(y + 1) * stride + x + 1] = sums[y * stride + x + 1] + in_row;
            }
        }
        Self {
            size: [width as f32, height as f32],
            stride,
            sums,
        }
    }

    /// The same without some pixels at each edge. `None` if that leaves less than a third.
    pub(super) fn without_border(&self, pixels: usize) -> Option<Self> {
        let [width, height] = self
            .size
            .map(|edge| (edge as usize).saturating_sub(2 * pixels));
        if width.min(height) < pixels {
            return None;
        }
        let at = |x: usize, y: usize| self.sums[(y + pixels) * self.stride + x + pixels];
        let points = (0..=height).flat_map(|y| (0..=width).map(move |x| (x, y)));
        Some(Self {
            size: [width as f32, height as f32],
            stride: width + 1,
            sums: points
                .map(|(x, y)| at(x, y) - at(x, 0) - (at(0, y) - at(0, 0)))
                .collect(),
        })
    }

    pub(super) fn longest(&self) -> f32 {
        self.size[0].max(self.size[1])
    }

    /// A grid with this many cells along the longer edge.
    pub(super) fn grid(&self, cells: f32) -> Grid {
        self.grid_of_cells(self.longest() / cells.round().max(1.0))
    }

    /// As many cells of this size as fit, around the centre.
    pub(super) fn grid_of_cells(&self, cell: f32) -> Grid {
        let [columns, rows] = self.size.map(|edge| ((edge / cell + 0.01) as usize).max(1));
        let like = Grid {
            columns,
            rows,
            cell,
            values: Vec::new(),
        };
        self.grid_at(&like, Pose::centred(self, Framing::SAME, 1.0))
    }

    /// What it has where the cells of a part's grid are.
    pub(super) fn grid_at(&self, like: &Grid, pose: Pose) -> Grid {
        let (across, down) = (pose.moved([like.cell, 0.0]), pose.moved([0.0, like.cell]));
        let from_centre = |at: usize, count: usize| at as f32 + 0.5 - count as f32 / 2.0;
        let mut values = Vec::with_capacity(like.columns * like.rows);
        for row in 0..like.rows {
            for column in 0..like.columns {
                let (x, y) = (
                    from_centre(column, like.columns),
                    from_centre(row, like.rows),
                );
                let centre =
                    [0, 1].map(|axis| pose.centre[axis] + x * across[axis] + y * down[axis]);
                values.push(self.mean(centre, like.cell * pose.scale));
            }
        }
        Grid { values, ..*like }
    }

    /// The cell with this index in [`Grey::grid_at`], after it is moved by some pixels of the part.
    pub(super) fn cell_moved(&self, like: &Grid, index: usize, pose: Pose, by: [f32; 2]) -> f32 {
        let from_centre =
            |at: usize, count: usize| (at as f32 + 0.5 - count as f32 / 2.0) * like.cell;
        let step = pose.moved([
            from_centre(index % like.columns, like.columns) + by[0],
            from_centre(index / like.columns, like.rows) + by[1],
        ]);
        let centre = [0, 1].map(|axis| pose.centre[axis] + step[axis]);
        self.mean(centre, like.cell * pose.scale)
    }

    /// The mean of a square. One that sticks out is moved inside.
    fn mean(&self, centre: [f32; 2], edge: f32) -> f32 {
        let [(left, right), (top, bottom)] = [0, 1].map(|axis| {
            let edge = edge.min(self.size[axis]);
            let from = (centre[axis] - edge / 2.0).clamp(0.0, self.size[axis] - edge);
            (from, from + edge)
        });
        let sum = self.sum_to(right, bottom) - self.sum_to(left, bottom) - self.sum_to(right, top)
            + self.sum_to(left, top);
        sum as f32 / ((right - left) * (bottom - top))
    }

    /// The sum of all that is above and to the left of a point.
    fn sum_to(&self, x: f32, y: f32) -> f64 {
        let (column, row) = (
            x.min(self.size[0] - 1.0) as usize,
            y.min(self.size[1] - 1.0) as usize,
        );
        let between = |one: f64, other: f64, share: f32| one + (other - one) * f64::from(share);
        let in_row = |at: usize| {
            between(
                self.sums[at].into(),
                self.sums[at + 1].into(),
                x - column as f32,
            )
        };
        let at = row * self.stride + column;
        between(in_row(at), in_row(at + self.stride), y - row as f32)
    }
}

impl Grid {
    /// Compares all of it with the cells of another grid from a column and row on.
    pub(super) fn compare_at(&self, other: &Grid, (column, row): (usize, usize)) -> Sums {
        let mut sums = Sums::default();
        for y in 0..self.rows - 1 {
            let at = (row + y) * other.columns + column;
            sums.add_row((self, y * self.columns), (other, at), self.columns - 1);
        }
        sums
    }

    /// Compares it with a grid of the same size, in square blocks with about this many cells along each edge.
    pub(super) fn blocks<'a>(
        &'a self,
        other: &'a Grid,
        edge: usize,
    ) -> impl Iterator<Item = Sums> + 'a {
        let spans = move |count: usize| {
            let starts = (0..count - 1).step_by(edge);
            let spans = starts.map(move |start| start..(start + edge).min(count - 1));
            spans.filter(move |span| span.len() > edge / 2)
        };
        spans(self.rows).flat_map(move |rows| {
            spans(self.columns).map(move |columns| {
                let mut sums = Sums::default();
                for y in rows.clone() {
                    let at = y * self.columns + columns.start;
                    sums.add_row((self, at), (other, at), columns.len());
                }
                sums
            })
        })
    }

    pub(super) fn mean_difference(&self, other: &Grid) -> f32 {
        let pairs = self.values.iter().zip(&other.values);
        pairs.map(|(own, other)| (own - other).abs()).sum::<f32>() / self.values.len() as f32
    }
}

impl Sums {
    /// Adds the differences of `length` cells to their right and lower neighbours, from an index in each grid on.
    fn add_row(&mut self, own: (&Grid, usize), other: (&Grid, usize), length: usize) {
        let differences = |(grid, start): (&Grid, usize), step: usize| {
            let cell = grid.values[start + step];
            [1, grid.columns].map(|next| grid.values[start + step + next] - cell)
        };
        for step in 0..length {
            let ([own_x, own_y], [other_x, other_y]) =
                (differences(own, step), differences(other, step));
            self.both += own_x * other_x + own_y * other_y;
            self.own += own_x * own_x + own_y * own_y;
            self.other += other_x * other_x + other_y * other_y;
        }
        self.count += length;
    }

    /// From -1 to 1. It is 0 if one side has no details.
    pub(super) fn correlation(&self) -> f32 {
        self.both / (self.own * self.other).sqrt().max(f32::EPSILON)
    }

    /// By how many levels neighbouring cells usually differ, on each side.
    pub(super) fn details(&self) -> (f32, f32) {
        let usual = |sum: f32| (sum / self.count as f32).sqrt();
        (usual(self.own), usual(self.other))
    }
}

impl Pose {
    pub(super) fn centred(whole: &Grey, turn: Framing, scale: f32) -> Self {
        Self {
            turn,
            centre: whole.size.map(|edge| edge / 2.0),
            scale,
            tilt: 0.0,
        }
    }

    /// What a step in the part is in the picture.
    fn moved(&self, [x, y]: [f32; 2]) -> [f32; 2] {
        let signed = |[first, second]: [i32; 2], by: f32| if first < second { by } else { -by };
        let (x, y) = (signed(self.turn.across, x), signed(self.turn.down, y));
        let (x, y) = if self.turn.is_swapped { (y, x) } else { (x, y) };
        let (sin, cos) = self.tilt.sin_cos();
        [x * cos - y * sin, x * sin + y * cos].map(|step| step * self.scale)
    }

    /// Where a corner of the part is, as shares of the picture. The signs say which corner.
    fn corner(&self, whole: &Grey, part: &Grey, signs: [f32; 2]) -> [f32; 2] {
        let step = self.moved([0, 1].map(|axis| signs[axis] * part.size[axis] / 2.0));
        [0, 1].map(|axis| (self.centre[axis] + step[axis]) / whole.size[axis])
    }

    pub(super) fn is_inside(&self, whole: &Grey, part: &Grey) -> bool {
        let corners = [[-1.0, -1.0], [-1.0, 1.0], [1.0, -1.0], [1.0, 1.0]];
        corners.into_iter().all(|signs| {
            let corner = self.corner(whole, part, signs);
            // The size of a preview is rounded to whole pixels.
            [0, 1].into_iter().all(|axis| {
                (corner[axis] - 0.5).abs() <= 0.5 + OUTSIDE_MAX.max(0.6 / whole.size[axis])
            })
        })
    }

    /// The same without its tilt.
    pub(super) fn framing(&self, whole: &Grey, part: &Grey) -> Framing {
        let upright = Self { tilt: 0.0, ..*self };
        let corners = [[-1.0; 2], [1.0; 2]].map(|signs| upright.corner(whole, part, signs));
        let edges = |is_vertical: bool| {
            let share = |corner: [f32; 2]| corner[usize::from(is_vertical)].clamp(0.0, 1.0);
            corners.map(|corner| (share(corner) * f32::from(Area::WHOLE)).round() as i32)
        };
        let found = Framing {
            across: edges(self.turn.is_swapped),
            down: edges(!self.turn.is_swapped),
            ..self.turn
        };
        if found.is_whole() { self.turn } else { found }
    }
}
