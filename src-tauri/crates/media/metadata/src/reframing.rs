//! Moves what people have marked in a picture to another version of it, which is turned, cropped or retouched.

use serde::{Deserialize, Serialize};

use crate::{Adjustments, Area, Crop, FileHash, Framing, Picture};

/// What another program has done to a picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PictureEdit {
    /// How the new upright picture lies in the earlier one. `None` if that is unknown.
    pub framing: Option<Framing>,
    /// Whether it is as bright as before.
    pub has_same_tones: bool,
}

impl PictureEdit {
    /// The picture looks as before.
    pub const INVISIBLE: Self = Self {
        framing: Some(Framing::SAME),
        has_same_tones: true,
    };
}

/// How the upright picture of a version lies in that of its photo's first version, as that is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Frame {
    /// Framings can be compared only if this is equal. An edit with an unknown framing begins with a new number.
    origin: u64,
    /// This is equal for versions with the same tones.
    tones: u64,
    framing: Framing,
}

impl Frame {
    /// The frame of a file that has the picture data of the first version.
    pub fn of(picture: Option<&Picture>) -> Self {
        Self {
            origin: 0,
            tones: 0,
            framing: Framing::of_orientation(picture.map_or(1, |one| one.orientation)),
        }
    }

    /// The frame of the file that an edit has made of this version.
    #[must_use]
    pub fn edited(self, edit: PictureEdit, file: &FileHash) -> Self {
        let own = u64::from_le_bytes(std::array::from_fn(|at| file.0[at]));
        Self {
            origin: edit.framing.map_or(own, |_| self.origin),
            tones: if edit.has_same_tones { self.tones } else { own },
            framing: edit
                .framing
                .map_or(Framing::SAME, |inner| self.framing.then(inner)),
        }
    }

    /// The edit that leads from this version to another one.
    pub fn edit_to(self, other: Self) -> PictureEdit {
        let is_known = self.origin == other.origin;
        PictureEdit {
            framing: is_known.then(|| self.framing.inverse().then(other.framing)),
            has_same_tones: self.tones == other.tones,
        }
    }
}

/// From one version of a picture to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reframing {
    from: Frame,
    to: Frame,
}

impl Reframing {
    /// `None` if nothing has to move.
    pub fn between(from: Frame, to: Frame) -> Option<Self> {
        (from != to).then_some(Self { from, to })
    }

    /// The same for two files that are no versions of each other. `None` unless they have the same picture data.
    pub fn between_copies(from: Option<&Picture>, to: Option<&Picture>) -> Option<Self> {
        from.zip(to).filter(|(from, to)| from.hash == to.hash)?;
        Self::between(Frame::of(from), Frame::of(to))
    }

    /// Whether everything fits the other version, because that is only turned.
    pub fn keeps_all(self) -> bool {
        self.from.tones == self.to.tones && self.framing().is_some_and(Framing::is_whole)
    }

    /// Whether the other version has all of the first one's picture, and perhaps more.
    pub fn keeps_whole_picture(self) -> bool {
        self.framing().is_some_and(Framing::is_inside)
    }

    /// Whether the other version is a mirror image of the first.
    pub fn mirrors(self) -> bool {
        self.framing().is_some_and(Framing::is_mirrored)
    }

    /// The same part of the picture. `None` if the other version lacks it, or if its place there is unknown.
    pub fn of_area(self, area: Area) -> Option<Area> {
        self.framing()?.of_area(area)
    }

    /// The quarter turns with which the other version looks like the first one with `turns`.
    pub fn of_turns(self, turns: u8) -> u8 {
        match self.framing() {
            Some(_) => (turns + self.from.framing.turns() + 4 - self.to.framing.turns()) % 4,
            None => 0,
        }
    }

    /// A photo that a person has rotated looks as before. Any other one turns with its file, and so does its crop.
    ///
    /// Nothing is applied a second time. For example, somebody crops a photo in Kinfolio, and saves the exported copy
    /// over the original. So a cropped version has no crop, and one with other tones has no corrections of those.
    pub fn of_adjustments(self, mut adjustments: Adjustments) -> Adjustments {
        let plain = Adjustments::default();
        if self.from.tones != self.to.tones {
            (adjustments.tone, adjustments.colours) = (plain.tone, plain.colours);
        }
        if !self.framing().is_some_and(Framing::is_whole) {
            adjustments.tilt = plain.tilt;
        }
        // Trimming a border must not bring back the half that a person has cropped away.
        if !self.framing().is_some_and(Framing::is_nearly_whole) {
            adjustments.crop = plain.crop;
        }
        if adjustments.turns != 0 {
            let turns = self.of_turns(adjustments.turns);
            // No turn makes a mirror image look as before, so its crop has to move to keep the same part.
            let upright = adjustments.turned(4 - adjustments.turns).crop;
            if let Some(crop) = self.of_crop(upright).filter(|_| self.mirrors()) {
                adjustments.crop = Adjustments { crop, ..plain }.turned(turns).crop;
            }
            adjustments.turns = turns;
        } else if adjustments.crop != plain.crop {
            adjustments.crop = self.of_crop(adjustments.crop).unwrap_or(adjustments.crop);
        }
        adjustments
    }

    fn of_crop(self, crop: Crop) -> Option<Crop> {
        let area = Area::try_from([crop.left, crop.top, crop.right, crop.bottom]).ok()?;
        let [left, top, right, bottom] = self.of_area(area)?.into();
        Some(Crop {
            left,
            top,
            right,
            bottom,
        })
    }

    /// How the first version lies in the other one.
    fn framing(self) -> Option<Framing> {
        self.to.edit_to(self.from).framing
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(framing: Option<Framing>, has_same_tones: bool) -> Reframing {
        let edit = PictureEdit {
            framing,
            has_same_tones,
        };
        let from = Frame::of(None);
        Reframing::between(from, from.edited(edit, &FileHash([7; 32]))).unwrap()
    }

    fn clockwise() -> Reframing {
        after(Some(Framing::of_orientation(6)), true)
    }

    fn cropped(left: u16, top: u16, right: u16, bottom: u16) -> Adjustments {
        Adjustments {
            crop: Crop {
                left,
                top,
                right,
                bottom,
            },
            ..Adjustments::default()
        }
    }

    #[test]
    fn a_photo_that_was_rotated_twice_for_the_same_reason_is_upright() {
        let rotated = Adjustments::default().turned(1);
        assert!(clockwise().of_adjustments(rotated).is_none());
        assert!(clockwise().of_adjustments(Adjustments::default()).is_none());
    }

    #[test]
    fn the_crop_of_a_rotated_photo_keeps_its_part_when_the_file_is_mirrored() {
        let mirrored = after(Some(Framing::of_orientation(2)), true);
        let left_half = cropped(0, 0, Crop::FULL / 2, Crop::FULL);
        let right_half = cropped(Crop::FULL / 2, 0, Crop::FULL, Crop::FULL);
        let moved = mirrored.of_adjustments(left_half.turned(2));
        assert_eq!(moved, right_half.turned(2));
    }

    #[test]
    fn a_crop_turns_with_the_file() {
        let left_half = cropped(0, 0, Crop::FULL / 2, Crop::FULL);
        let upper_half = cropped(0, 0, Crop::FULL, Crop::FULL / 2);
        assert_eq!(clockwise().of_adjustments(left_half), upper_half);
    }

    #[test]
    fn a_crop_stays_when_only_a_border_is_trimmed() {
        let trimmed = Framing {
            down: [0, 9700],
            ..Framing::SAME
        };
        let left_half = cropped(0, 0, Crop::FULL / 2, Crop::FULL);
        assert_eq!(
            after(Some(trimmed), true).of_adjustments(left_half),
            left_half
        );
    }

    #[test]
    fn only_what_the_other_program_has_changed_is_dropped() {
        let crop = cropped(0, 0, Crop::FULL / 2, Crop::FULL);
        let mut brighter = Adjustments::default();
        brighter.colours.brightness = 20;
        let both = Adjustments {
            crop: crop.crop,
            ..brighter
        };
        let half = Framing {
            across: [0, 5000],
            ..Framing::SAME
        };
        assert_eq!(after(Some(half), true).of_adjustments(both), brighter);
        assert_eq!(after(Some(Framing::SAME), false).of_adjustments(both), crop);
        assert!(after(None, false).of_adjustments(both.turned(1)).is_none());
    }
}
