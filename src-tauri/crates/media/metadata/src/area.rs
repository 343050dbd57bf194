//! A rectangle in a photo, such as a face.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

/// A rectangle in the upright picture without adjustments, in ten-thousandths of its width and height. It is never
/// empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "[u16; 4]", into = "[u16; 4]")]
pub struct Area([u16; 4]);

/// The edges are not those of an [`Area`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("this is not an area: give its left, top, right and bottom edge, each from 0 to 10000")]
pub struct AreaError;

impl Area {
    /// The width and height of the whole picture.
    pub const WHOLE: u16 = 10_000;

    /// From the left, top, right and bottom edge as shares of the picture. What lies outside is cut off.
    pub fn from_shares(edges: [f32; 4]) -> Option<Area> {
        let edge = |share: f32| (share.clamp(0.0, 1.0) * f32::from(Area::WHOLE)).round() as u16;
        edges.map(edge).try_into().ok()
    }

    /// The left, top, right and bottom edge as shares of the picture.
    pub fn shares(self) -> [f32; 4] {
        self.0.map(|edge| f32::from(edge) / f32::from(Area::WHOLE))
    }

    /// Width times height.
    pub fn size(self) -> u32 {
        let [left, top, right, bottom] = self.0.map(u32::from);
        (right - left) * (bottom - top)
    }

    /// The common part in per cent of what both cover together.
    pub fn overlap(self, other: Area) -> u32 {
        let common = |start: usize| {
            let end = self.0[start + 2].min(other.0[start + 2]);
            u64::from(end.saturating_sub(self.0[start].max(other.0[start])))
        };
        let common = common(0) * common(1);
        (common * 100 / (u64::from(self.size() + other.size()) - common)) as u32
    }

    /// The position of the area in `others` that shows the same face. Programs draw different margins around one.
    pub fn same_face(self, others: impl IntoIterator<Item = Area>) -> Option<usize> {
        let overlaps = others
            .into_iter()
            .map(|other| self.overlap(other))
            .enumerate();
        let best = overlaps
            .filter(|(_, overlap)| *overlap >= 25)
            .max_by_key(|(_, overlap)| *overlap);
        best.map(|(position, _)| position)
    }

    /// Where an area of the stored picture is after its EXIF orientation is applied.
    pub fn upright(self, orientation: u8) -> Area {
        let [left, top, right, bottom] = self.0;
        let flip = |edge: u16| Area::WHOLE - edge;
        Area(match orientation {
            2 => [flip(right), top, flip(left), bottom],
            3 => [flip(right), flip(bottom), flip(left), flip(top)],
            4 => [left, flip(bottom), right, flip(top)],
            5 => [top, left, bottom, right],
            6 => [flip(bottom), left, flip(top), right],
            7 => [flip(bottom), flip(right), flip(top), flip(left)],
            8 => [top, flip(right), bottom, flip(left)],
            _ => self.0,
        })
    }

    /// The reverse of [`Area::upright`].
    pub fn stored(self, orientation: u8) -> Area {
        self.upright(match orientation {
            6 => 8,
            8 => 6,
            other => other,
        })
    }
}

impl TryFrom<[u16; 4]> for Area {
    type Error = AreaError;

    fn try_from(edges: [u16; 4]) -> Result<Area, AreaError> {
        let [left, top, right, bottom] = edges;
        let is_valid = left < right && top < bottom && right.max(bottom) <= Area::WHOLE;
        is_valid.then_some(Area(edges)).ok_or(AreaError)
    }
}

impl From<Area> for [u16; 4] {
    fn from(area: Area) -> [u16; 4] {
        area.0
    }
}

impl fmt::Display for Area {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [left, top, right, bottom] = self.0;
        write!(f, "{left},{top},{right},{bottom}")
    }
}

impl FromStr for Area {
    type Err = AreaError;

    fn from_str(text: &str) -> Result<Area, AreaError> {
        let edges: Result<Vec<u16>, _> = text.split(',').map(str::parse).collect();
        let edges: [u16; 4] = edges
            .ok()
            .and_then(|edges| edges.try_into().ok())
            .ok_or(AreaError)?;
        edges.try_into()
    }
}

#[cfg(test)]
mod tests {
    use super::Area;

    #[test]
    fn an_area_rotates_with_its_picture_and_back() {
        let area = Area([1000, 2000, 3000, 5000]);
        assert_eq!(area.upright(6), Area([5000, 1000, 8000, 3000]));
        for orientation in 0..=9 {
            assert_eq!(area.upright(orientation).stored(orientation), area);
        }
    }

    #[test]
    fn a_face_is_found_again_with_another_margin() {
        let others = [Area([3000, 1000, 4000, 2000]), Area([800, 700, 2200, 2200])];
        assert_eq!(Area([1000, 1000, 2000, 2000]).same_face(others), Some(1));
        assert_eq!(Area([2100, 1000, 3100, 2000]).same_face(others), None);
    }

    #[test]
    fn only_rectangles_inside_the_picture_are_areas() {
        assert_eq!("1,2,3,4".parse(), Ok(Area([1, 2, 3, 4])));
        for text in [
            "",
            "1,2,3",
            "3,2,1,4",
            "1,2,3,10001",
            "1,2,3,4,5",
            "-1,2,3,4",
        ] {
            assert!(text.parse::<Area>().is_err(), "{text}");
        }
        assert_eq!(Area::from_shares([f32::NAN; 4]), None);
    }
}
