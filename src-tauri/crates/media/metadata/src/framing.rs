//! How one picture lies in another one. All values are whole numbers, so that every device computes the same.

use serde::{Deserialize, Serialize};

use crate::Area;

const WHOLE: i32 = Area::WHOLE as i32;

/// No edge is further from the other picture than this, so that nothing overflows.
const FAR: i64 = 1_000 * WHOLE as i64;

/// Programs that rotate without loss cut off up to 15 pixels. An edge this close to the other picture's is the same.
const SAME_EDGE: i32 = WHOLE / 50;

/// Where the edges of a picture are in another one, in ten-thousandths of that. They can be outside it. A pair is in
/// descending order if the picture is mirrored or turned.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Framing {
    /// Whether its rows are columns of the other picture.
    pub is_swapped: bool,
    /// Its left and right edge.
    pub across: [i32; 2],
    /// Its top and bottom edge.
    pub down: [i32; 2],
}

impl Framing {
    /// The whole picture as it is.
    pub const SAME: Self = Self {
        is_swapped: false,
        across: [0, WHOLE],
        down: [0, WHOLE],
    };

    /// How an upright picture lies in the stored one that has this EXIF orientation.
    pub fn of_orientation(orientation: u8) -> Self {
        let edges = |is_flipped| if is_flipped { [WHOLE, 0] } else { [0, WHOLE] };
        Self {
            is_swapped: (5..=8).contains(&orientation),
            across: edges(matches!(orientation, 2 | 3 | 6 | 7)),
            down: edges(matches!(orientation, 3 | 4 | 7 | 8)),
        }
    }

    /// Its quarter turns clockwise, after any mirroring.
    pub fn turns(self) -> u8 {
        let is_flipped = |[first, second]: [i32; 2]| first > second;
        match self.is_swapped {
            false if is_flipped(self.down) => 2,
            false => 0,
            true if is_flipped(self.across) => 1,
            true => 3,
        }
    }

    /// Whether it is the whole other picture, however that is turned.
    pub fn is_whole(self) -> bool {
        [self.across, self.down].into_iter().all(|[one, other]| {
            one.min(other)
                .abs_diff(0)
                .max(one.max(other).abs_diff(WHOLE))
                <= SAME_EDGE as u32
        })
    }

    /// Whether no turn makes it look like the other picture.
    pub fn is_mirrored(self) -> bool {
        let is_flipped = |[first, second]: [i32; 2]| first > second;
        self.is_swapped ^ is_flipped(self.across) ^ is_flipped(self.down)
    }

    /// Whether all of it lies in the other picture.
    pub fn is_inside(self) -> bool {
        let mut edges = self.across.into_iter().chain(self.down);
        edges.all(|edge| (-SAME_EDGE..=WHOLE + SAME_EDGE).contains(&edge))
    }

    /// How a third picture lies in the other one, if `inner` says how it lies in this one.
    #[must_use]
    pub fn then(self, inner: Self) -> Self {
        let (across, down) = swapped(inner.is_swapped, self.across, self.down);
        Self {
            is_swapped: self.is_swapped != inner.is_swapped,
            across: inner.across.map(|at| along(across, at)),
            down: inner.down.map(|at| along(down, at)),
        }
    }

    /// How the other picture lies in this one.
    #[must_use]
    pub fn inverse(self) -> Self {
        let inverse = |[first, second]: [i32; 2]| {
            let length = i64::from(second) - i64::from(first);
            [0, WHOLE].map(|edge| {
                let scaled = (i64::from(edge) - i64::from(first)) * i64::from(WHOLE);
                near(scaled.checked_div(length).unwrap_or(FAR))
            })
        };
        let (across, down) = swapped(self.is_swapped, self.across, self.down);
        Self {
            across: inverse(across),
            down: inverse(down),
            ..self
        }
    }

    /// Whether the pictures differ by at most a tenth at their edges.
    pub fn is_nearly_whole(self) -> bool {
        let is_near = |[first, second]: [i32; 2]| {
            first.min(second).abs() + (first.max(second) - WHOLE).abs() <= WHOLE / 10
        };
        is_near(self.across) && is_near(self.down)
    }

    /// Where an area of this picture is in the other one. `None` if its centre is outside that.
    pub fn of_area(self, area: Area) -> Option<Area> {
        let [left, top, right, bottom] = <[u16; 4]>::from(area).map(i32::from);
        let span = |edges, own: [i32; 2]| {
            let [one, other] = own.map(|at| along(edges, at));
            let inside = [one.min(other), one.max(other)].map(|at| at.clamp(0, WHOLE) as u16);
            (0..=WHOLE).contains(&one.midpoint(other)).then_some(inside)
        };
        let across = span(self.across, [left, right])?;
        let down = span(self.down, [top, bottom])?;
        let ([left, right], [top, bottom]) = swapped(self.is_swapped, across, down);
        Area::try_from([left, top, right, bottom]).ok()
    }
}

fn swapped<T>(is_swapped: bool, one: T, other: T) -> (T, T) {
    if is_swapped {
        (other, one)
    } else {
        (one, other)
    }
}

/// The point that is `at` ten-thousandths of the way from the first edge to the second.
fn along(edges: [i32; 2], at: i32) -> i32 {
    let [first, second] = edges.map(|edge| i64::from(near(edge.into())));
    near(first + (second - first) * i64::from(at) / i64::from(WHOLE))
}

fn near(at: i64) -> i32 {
    at.clamp(-FAR, FAR) as i32
}

#[cfg(test)]
mod tests {
    use super::*;

    fn area(edges: [u16; 4]) -> Area {
        edges.try_into().unwrap()
    }

    #[test]
    fn each_orientation_moves_an_area_as_exif_does() {
        let stored = area([1000, 2000, 3000, 5000]);
        for (orientation, turns) in (1..=8).zip([0, 0, 2, 2, 3, 1, 1, 3]) {
            let framing = Framing::of_orientation(orientation);
            let upright = stored.upright(orientation);
            assert_eq!(framing.of_area(upright), Some(stored), "{orientation}");
            assert_eq!(framing.inverse().of_area(stored), Some(upright));
            assert_eq!(framing.then(framing.inverse()), Framing::SAME);
            assert_eq!((framing.turns(), framing.is_whole()), (turns, true));
        }
    }

    #[test]
    fn a_turned_crop_has_the_areas_that_are_inside_it() {
        let right_half = Framing {
            across: [5000, WHOLE],
            ..Framing::SAME
        };
        let into_crop = right_half.then(Framing::of_orientation(6)).inverse();
        assert_eq!(
            into_crop.of_area(area([6000, 1000, 7000, 2000])),
            Some(area([8000, 2000, 9000, 4000]))
        );
        assert_eq!(into_crop.of_area(area([1000, 1000, 2000, 2000])), None);
        assert!(!into_crop.is_whole());
    }

    #[test]
    fn any_edges_can_be_combined() {
        for edges in [[i32::MIN, i32::MAX], [7, 7], [i32::MAX, i32::MAX]] {
            let framing = Framing {
                is_swapped: true,
                across: edges,
                down: edges,
            };
            assert!(!framing.then(framing).then(framing.inverse()).is_whole());
            assert!(!framing.is_whole());
        }
    }
}
