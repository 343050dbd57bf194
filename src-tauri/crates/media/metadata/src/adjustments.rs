//! How people want a photo shown: turned, straightened, cropped and with better tones. The original never changes.
//!
//! All values are whole numbers, so that every device records, compares and draws the same.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::Area;

/// The adjustments of a photo, in the order in which they apply. The default changes nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Adjustments {
    /// Quarter turns clockwise, 0 to 3.
    pub turns: u8,
    /// A further rotation clockwise in tenths of a degree. The picture is enlarged until it fills its frame again.
    pub tilt: i16,
    /// The part of that frame to show.
    pub crop: Crop,
    /// The levels that improve it.
    pub tone: Tone,
    /// Light and colour.
    pub colours: Colours,
}

/// Corrections of light and colour. The amounts are from -100 to 100.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Colours {
    /// More is brighter.
    pub brightness: i8,
    /// More sets light and dark further apart.
    pub contrast: i8,
    /// More is redder, and less is bluer.
    pub warmth: i8,
    /// Levels for red, green and blue, which restore a faded print. They apply before [`Adjustments::tone`].
    pub channels: Option<[Tone; 3]>,
}

/// The edges of a part of a picture, from 0 to [`Crop::FULL`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Crop {
    /// From the left edge of the picture.
    pub left: u16,
    /// From its top edge.
    pub top: u16,
    /// From its left edge.
    pub right: u16,
    /// From its top edge.
    pub bottom: u16,
}

/// Levels, as in other photo editors.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Tone {
    /// The value that becomes black.
    pub black: u8,
    /// The value that becomes white.
    pub white: u8,
    /// The gamma in hundredths. More than 100 brightens the middle tones.
    pub gamma: u16,
}

/// Why adjustments are not valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AdjustmentsError {
    /// Not a quarter turn.
    #[error("a photo can be rotated by 0, 90, 180 or 270 degrees: choose one of these")]
    Turns,
    /// Too far.
    #[error("a photo can be straightened by 45 degrees at most: rotate it first")]
    Tilt,
    /// Empty, or outside the picture.
    #[error("the crop has no pixels, or is outside the photo: choose a larger part of the photo")]
    Crop,
    /// No tones would be left.
    #[error("the tone is not valid: black must be less than white, and gamma between 0.2 and 5")]
    Tone,
    /// Too much.
    #[error("brightness, contrast and warmth must be between -100 and 100")]
    Amount,
    /// Not what [`Adjustments`] prints.
    #[error(
        "these are not the adjustments of a photo: use the value of `adjusted` in its record, or `none`"
    )]
    Text,
}

impl Crop {
    /// The whole width or height.
    pub const FULL: u16 = 10_000;

    /// The share of the width and of the height.
    pub fn shares(self) -> (f64, f64) {
        let share = |from: u16, to: u16| f64::from(to.saturating_sub(from)) / f64::from(Self::FULL);
        (share(self.left, self.right), share(self.top, self.bottom))
    }
}

impl Default for Crop {
    fn default() -> Self {
        Self {
            left: 0,
            top: 0,
            right: Self::FULL,
            bottom: Self::FULL,
        }
    }
}

impl Tone {
    fn is_valid(self) -> bool {
        self.black < self.white && (20..=500).contains(&self.gamma)
    }
}

impl fmt::Display for Tone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}_{}_{}", self.black, self.white, self.gamma)
    }
}

impl Default for Tone {
    fn default() -> Self {
        Self {
            black: 0,
            white: 255,
            gamma: 100,
        }
    }
}

impl Adjustments {
    const TILT_MAX: u16 = 450;

    /// Whether the photo is shown as it is.
    pub fn is_none(&self) -> bool {
        *self == Self::default()
    }

    /// Validates the values.
    ///
    /// # Errors
    /// [`AdjustmentsError`] names the first invalid one.
    pub fn checked(self) -> Result<Self, AdjustmentsError> {
        let Crop {
            left,
            top,
            right,
            bottom,
        } = self.crop;
        let Colours {
            brightness,
            contrast,
            warmth,
            channels,
        } = self.colours;
        if self.turns > 3 {
            Err(AdjustmentsError::Turns)
        } else if self.tilt.unsigned_abs() > Self::TILT_MAX {
            Err(AdjustmentsError::Tilt)
        } else if left >= right || top >= bottom || right.max(bottom) > Crop::FULL {
            Err(AdjustmentsError::Crop)
        } else if !channels
            .into_iter()
            .flatten()
            .chain([self.tone])
            .all(Tone::is_valid)
        {
            Err(AdjustmentsError::Tone)
        } else if [brightness, contrast, warmth]
            .iter()
            .any(|amount| amount.unsigned_abs() > 100)
        {
            Err(AdjustmentsError::Amount)
        } else {
            Ok(self)
        }
    }

    /// The same part of the photo after further quarter turns clockwise.
    #[must_use]
    pub fn turned(mut self, turns: u8) -> Self {
        for _ in 0..turns % 4 {
            let Crop {
                left,
                top,
                right,
                bottom,
            } = self.crop;
            self.turns = (self.turns + 1) % 4;
            self.crop = Crop {
                left: Crop::FULL - bottom,
                top: left,
                right: Crop::FULL - top,
                bottom: right,
            };
        }
        self
    }

    /// Width and height of the frame of an upright picture of this size.
    pub fn frame(&self, (width, height): (u32, u32)) -> (f64, f64) {
        match self.turns % 2 {
            0 => (width.into(), height.into()),
            _ => (height.into(), width.into()),
        }
    }

    /// The tilt in radians.
    pub fn angle(&self) -> f64 {
        (f64::from(self.tilt) / 10.0).to_radians()
    }

    /// How much a straightened picture is enlarged to fill its frame.
    pub fn zoom(&self, size: (u32, u32)) -> f64 {
        let (width, height) = self.frame(size);
        let (sin, cos) = self.angle().abs().sin_cos();
        cos + sin * width.max(height) / width.min(height).max(1.0)
    }

    /// How many pixels of an upright picture are shown across and down. It is 0 if the crop is too small for it.
    pub fn size(&self, size: (u32, u32)) -> (u32, u32) {
        let (width, height) = self.frame(size);
        let (across, down) = self.crop.shares();
        let pixels = |length: f64| (length / self.zoom(size)).round() as u32;
        (pixels(width * across), pixels(height * down))
    }

    /// Where an area of an upright picture of this size is afterwards. `None` if its centre is cropped away.
    pub fn area(&self, area: Area, size: (u32, u32)) -> Option<Area> {
        let [left, top, right, bottom] = area.upright(self.orientation()).shares().map(f64::from);
        let (width, height) = self.frame(size);
        let zoom = self.zoom(size);
        let x = (left.midpoint(right) - 0.5) * width;
        let y = (top.midpoint(bottom) - 0.5) * height;
        let (sin, cos) = self.angle().sin_cos();
        let edges = |from_centre: f64, length: f64, cut: u16, share: f64| {
            let centre =
                (from_centre * zoom + 0.5 - f64::from(cut) / f64::from(Crop::FULL)) / share;
            let half = length * zoom / share / 2.0;
            (0.0..=1.0)
                .contains(&centre)
                .then_some(((centre - half) as f32, (centre + half) as f32))
        };
        let (across, down) = self.crop.shares();
        let (left, right) = edges(
            (x * cos - y * sin) / width,
            right - left,
            self.crop.left,
            across,
        )?;
        let (top, bottom) = edges(
            (x * sin + y * cos) / height,
            bottom - top,
            self.crop.top,
            down,
        )?;
        Area::from_shares([left, top, right, bottom])
    }

    /// The turns as an EXIF orientation.
    pub fn orientation(&self) -> u8 {
        [1, 6, 3, 8][usize::from(self.turns % 4)]
    }

    /// The aspect ratio of a picture that has `ratio` without them. Only exact operations are used, because all devices
    /// must get the same bits.
    pub fn ratio(&self, ratio: f32) -> f32 {
        let (across, down) = self.crop.shares();
        let frame = if self.turns.is_multiple_of(2) {
            ratio
        } else {
            ratio.recip()
        };
        frame * (across / down) as f32
    }
}

/// A short form for URLs.
impl fmt::Display for Adjustments {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_none() {
            return f.write_str("none");
        }
        let Crop {
            left,
            top,
            right,
            bottom,
        } = self.crop;
        let turns = self.turns;
        let tilt = self.tilt;
        let tone = self.tone;
        write!(f, "{turns}_{tilt}_{left}_{top}_{right}_{bottom}_{tone}")?;
        let Colours {
            brightness,
            contrast,
            warmth,
            channels,
        } = self.colours;
        if self.colours != Colours::default() {
            write!(f, "_{brightness}_{contrast}_{warmth}")?;
        }
        channels
            .iter()
            .flatten()
            .try_for_each(|tone| write!(f, "_{tone}"))
    }
}

impl FromStr for Adjustments {
    type Err = AdjustmentsError;

    fn from_str(text: &str) -> Result<Self, AdjustmentsError> {
        type Parts<'a> = std::iter::Peekable<std::str::Split<'a, char>>;
        fn number<T: FromStr>(parts: &mut Parts<'_>) -> Result<T, AdjustmentsError> {
            parts
                .next()
                .and_then(|text| text.parse().ok())
                .ok_or(AdjustmentsError::Text)
        }
        fn tone(parts: &mut Parts<'_>) -> Result<Tone, AdjustmentsError> {
            Ok(Tone {
                black: number(parts)?,
                white: number(parts)?,
                gamma: number(parts)?,
            })
        }
        if text == "none" {
            return Ok(Self::default());
        }
        let parts = &mut text.split('_').peekable();
        let mut all = Self {
            turns: number(parts)?,
            tilt: number(parts)?,
            crop: Crop {
                left: number(parts)?,
                top: number(parts)?,
                right: number(parts)?,
                bottom: number(parts)?,
            },
            tone: tone(parts)?,
            colours: Colours::default(),
        };
        if parts.peek().is_some() {
            all.colours.brightness = number(parts)?;
            all.colours.contrast = number(parts)?;
            all.colours.warmth = number(parts)?;
        }
        if parts.peek().is_some() {
            all.colours.channels = Some([tone(parts)?, tone(parts)?, tone(parts)?]);
        }
        match parts.next() {
            Some(_) => Err(AdjustmentsError::Text),
            None => all.checked(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn adjustments_round_trip_or_are_rejected() {
        for text in [
            "none",
            "3_-450_1_2_9000_10000_10_240_120",
            "0_0_0_0_10000_10000_0_255_100_-5_0_100",
            "0_0_0_0_10000_10000_0_255_100_0_0_0_1_200_90_2_210_100_3_220_110",
        ] {
            assert_eq!(text.parse::<Adjustments>().unwrap().to_string(), text);
        }
        for (text, error) in [
            ("", AdjustmentsError::Text),
            ("0_0_0_0_10000_10000_0_255_100_1", AdjustmentsError::Text),
            (
                "0_0_0_0_10000_10000_0_255_100_0_-101_0",
                AdjustmentsError::Amount,
            ),
            (
                "0_0_0_0_10000_10000_0_255_100_0_0_0_0_9_100_9_0_100_0_9_100",
                AdjustmentsError::Tone,
            ),
            ("4_0_0_0_10000_10000_0_255_100", AdjustmentsError::Turns),
            ("0_-32768_0_0_10000_10000_0_255_100", AdjustmentsError::Tilt),
            ("0_0_5000_0_5000_10000_0_255_100", AdjustmentsError::Crop),
            ("0_0_0_0_10001_10000_0_255_100", AdjustmentsError::Crop),
            ("0_0_0_0_10000_10000_9_9_100", AdjustmentsError::Tone),
        ] {
            assert_eq!(text.parse::<Adjustments>(), Err(error), "{text}");
        }
    }

    #[test]
    fn a_crop_rotates_with_its_photo() {
        let top_left: Adjustments = "0_0_0_0_2500_5000_0_255_100".parse().unwrap();
        assert_eq!(top_left.size((4000, 3000)), (1000, 1500));
        assert_eq!(
            top_left.turned(1).to_string(),
            "1_0_5000_0_10000_2500_0_255_100"
        );
        assert_eq!(top_left.turned(1).size((4000, 3000)), (1500, 1000));
        assert!((top_left.turned(1).ratio(4.0 / 3.0) - 1.5).abs() < 1e-6);
        assert_eq!(top_left.turned(1).turned(3), top_left);
    }
}
