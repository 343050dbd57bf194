//! How a photo is shown: rotated, straightened, cropped, and its tone.

use kinfolio_library::LibraryError;
use kinfolio_library::catalog::{Adjustments, AdjustmentsError, Colours, Crop, FileHash, Tone};
use serde::{Deserialize, Serialize};

/// How a photo is shown. The values apply in this order. Absent ones change nothing, so `{}` resets the photo.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields, default)]
pub struct AdjustmentsBody {
    /// Degrees clockwise: 0, 90, 180 or 270.
    pub rotate: i16,
    /// Further degrees clockwise, from -45 to 45 in steps of 0.1. The picture is enlarged to fill its frame.
    pub straighten: f64,
    /// The part of that frame: `[left, top, right, bottom]`, each from 0 to 1.
    pub crop: Option<[f64; 4]>,
    /// Levels that restore faded colours. `GET /photos/{id}/restoration` suggests them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub channels: Option<ChannelsBody>,
    /// Levels for all colours. `GET /photos/{id}/improvement` suggests them.
    pub tone: Option<ToneBody>,
    /// From -100 to 100. More is brighter.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub brightness: Option<i32>,
    /// From -100 to 100. More is redder, and less is bluer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub warmth: Option<i32>,
    /// From -100 to 100. More sets light and dark further apart.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub contrast: Option<i32>,
}

/// Levels for each colour.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct ChannelsBody {
    /// For red.
    pub red: ToneBody,
    /// For green.
    pub green: ToneBody,
    /// For blue.
    pub blue: ToneBody,
}

/// Levels, as in other photo editors.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct ToneBody {
    /// The value that becomes black, 0 to 254.
    pub black: u8,
    /// The value that becomes white, 1 to 255.
    pub white: u8,
    /// From 0.2 to 5. More than 1 brightens the middle tones.
    pub gamma: f64,
}

selection_body! {
    /// The photos to rotate, selected by ids or by a query.
    pub struct RotateBody {
        /// Whether files that belong together are one photo. Only the one that lists show is rotated.
        #[serde(default)]
        pub group: bool,
        /// Degrees clockwise, a multiple of 90. Negative for anticlockwise.
        pub degrees: i16,
    }
}

/// Quarter turns clockwise, 0 to 3.
pub fn turns(degrees: i16) -> Result<u8, LibraryError> {
    match degrees % 90 {
        0 => Ok((degrees / 90).rem_euclid(4) as u8),
        _ => Err(LibraryError::BadChange(AdjustmentsError::Turns.into())),
    }
}

/// The short form for the addresses of pictures; `None` for a photo that is not edited.
pub(crate) fn short(adjustments: Adjustments) -> Option<String> {
    (!adjustments.is_none()).then(|| adjustments.to_string())
}

impl TryFrom<AdjustmentsBody> for Adjustments {
    type Error = LibraryError;

    fn try_from(body: AdjustmentsBody) -> Result<Self, LibraryError> {
        let edges = body.crop.unwrap_or([0.0, 0.0, 1.0, 1.0]);
        if edges.iter().any(|edge| *edge < 0.0) {
            return Err(LibraryError::BadChange(AdjustmentsError::Crop.into()));
        }
        // Larger values saturate, and the library refuses them.
        let [left, top, right, bottom] =
            edges.map(|edge| (edge * f64::from(Crop::FULL)).round() as u16);
        let tone = |ToneBody {
                        black,
                        white,
                        gamma,
                    }| Tone {
            black,
            white,
            gamma: (gamma * 100.0).round() as u16,
        };
        let amount = |amount: Option<i32>| amount.unwrap_or(0).try_into().unwrap_or(i8::MAX);
        Ok(Self {
            turns: turns(body.rotate)?,
            tilt: (body.straighten * 10.0).round() as i16,
            crop: Crop {
                left,
                top,
                right,
                bottom,
            },
            tone: body.tone.map(tone).unwrap_or_default(),
            colours: Colours {
                brightness: amount(body.brightness),
                contrast: amount(body.contrast),
                warmth: amount(body.warmth),
                channels: body
                    .channels
                    .map(|all| [all.red, all.green, all.blue].map(tone)),
            },
        })
    }
}

impl From<Adjustments> for AdjustmentsBody {
    fn from(
        Adjustments {
            turns,
            tilt,
            crop,
            tone,
            colours,
        }: Adjustments,
    ) -> Self {
        let amount = |amount: i8| (amount != 0).then_some(amount.into());
        let edges = [crop.left, crop.top, crop.right, crop.bottom]
            .map(|edge| f64::from(edge) / f64::from(Crop::FULL));
        Self {
            rotate: i16::from(turns) * 90,
            straighten: f64::from(tilt) / 10.0,
            crop: (crop != Crop::default()).then_some(edges),
            tone: (tone != Tone::default()).then(|| tone.into()),
            channels: colours.channels.map(Into::into),
            brightness: amount(colours.brightness),
            warmth: amount(colours.warmth),
            contrast: amount(colours.contrast),
        }
    }
}

impl From<Tone> for ToneBody {
    fn from(tone: Tone) -> Self {
        Self {
            black: tone.black,
            white: tone.white,
            gamma: f64::from(tone.gamma) / 100.0,
        }
    }
}

impl From<[Tone; 3]> for ChannelsBody {
    fn from(tones: [Tone; 3]) -> Self {
        let [red, green, blue] = tones.map(Into::into);
        Self { red, green, blue }
    }
}
