//! Moves what people have marked in a picture to another file that has the same picture with another orientation.

use crate::{Adjustments, Area, Crop, Picture};

/// From one EXIF orientation to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rotation {
    from: u8,
    to: u8,
}

impl Rotation {
    /// `None` unless both are the same picture, and it is turned differently.
    pub fn between(from: Option<&Picture>, to: Option<&Picture>) -> Option<Rotation> {
        let (from, to) = from.zip(to)?;
        (from.hash == to.hash && from.orientation != to.orientation).then_some(Rotation {
            from: from.orientation,
            to: to.orientation,
        })
    }

    /// The same part of the picture.
    pub fn of_area(self, area: Area) -> Area {
        area.stored(self.from).upright(self.to)
    }

    /// A photo that a person has rotated looks as before. Any other one turns with its file, and so does its crop.
    pub fn of_adjustments(self, adjustments: Adjustments) -> Adjustments {
        if adjustments.turns != 0 {
            let turns = (adjustments.turns + turns(self.from) + 4 - turns(self.to)) % 4;
            return Adjustments {
                turns,
                ..adjustments
            };
        }
        let crop = adjustments.crop;
        let Ok(area) = Area::try_from([crop.left, crop.top, crop.right, crop.bottom]) else {
            return adjustments;
        };
        let [left, top, right, bottom] = self.of_area(area).into();
        let crop = Crop {
            left,
            top,
            right,
            bottom,
        };
        Adjustments {
            crop,
            ..adjustments
        }
    }
}

/// The quarter turns clockwise that an orientation makes, after any mirroring.
fn turns(orientation: u8) -> u8 {
    match orientation {
        6 | 7 => 1,
        3 | 4 => 2,
        5 | 8 => 3,
        _ => 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLOCKWISE: Rotation = Rotation { from: 1, to: 6 };

    #[test]
    fn a_photo_that_was_rotated_twice_for_the_same_reason_is_upright() {
        let rotated = Adjustments {
            turns: 1,
            ..Adjustments::default()
        };
        assert!(CLOCKWISE.of_adjustments(rotated).is_none());
        assert!(CLOCKWISE.of_adjustments(Adjustments::default()).is_none());
    }

    #[test]
    fn a_crop_turns_with_the_file() {
        let crop = |left, top, right, bottom| Adjustments {
            crop: Crop {
                left,
                top,
                right,
                bottom,
            },
            ..Adjustments::default()
        };
        let left_half = crop(0, 0, Crop::FULL / 2, Crop::FULL);
        let upper_half = crop(0, 0, Crop::FULL, Crop::FULL / 2);
        assert_eq!(CLOCKWISE.of_adjustments(left_half), upper_half);
    }
}
