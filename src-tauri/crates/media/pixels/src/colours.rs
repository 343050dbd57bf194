//! Converts colours to sRGB: from an ICC profile, and from the code points that videos, HEIC and AVIF use (ITU-T
//! H.273), HDR included. HDR has brighter values than sRGB, so its highlights are compressed.

use std::sync::LazyLock;

use moxcms::{ColorProfile, Layout, ToneReprCurve, TransformOptions};

/// How to interpret RGB values.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum Colours {
    #[default]
    Srgb,
    AdobeRgb,
    /// An ICC profile.
    Icc(Vec<u8>),
    Coded(Coded),
}

/// Code points of ITU-T H.273.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Coded {
    pub(crate) primaries: u16,
    pub(crate) transfer: u16,
}

pub(crate) const BT2020: u16 = 9;
pub(crate) const DISPLAY_P3: u16 = 12;
/// HDR with absolute brightness, as some cameras write it.
pub(crate) const PQ: u16 = 16;
/// HDR relative to the brightness of the screen, as phones write it.
pub(crate) const HLG: u16 = 18;

/// Brightness of white paper in HDR, and the highest one that previews tell apart, in cd/m² (ITU-R BT.2408).
const WHITE_NITS: f32 = 203.0;
const PEAK_NITS: f32 = 1000.0;
/// Linear light above this is compressed. White paper becomes 237 of 255, and the rest is for what is brighter.
const KNEE: f32 = 0.7;
/// Linear BT.2020 and Display P3 to linear sRGB.
const FROM_BT2020: [[f32; 3]; 3] = [
    [1.660_491, -0.587_641, -0.07285],
    [-0.12455, 1.1329, -0.008_35],
    [-0.018_151, -0.100_579, 1.11873],
];
const FROM_DISPLAY_P3: [[f32; 3]; 3] = [
    [1.22494, -0.22494, 0.0],
    [-0.042_057, 1.042_057, 0.0],
    [-0.019_638, -0.078_636, 1.098_274],
];

impl Colours {
    /// Converts RGB to sRGB. `None` if the values can stay as they are. If a profile cannot be read, they also stay,
    /// as in a viewer without colour management.
    pub(crate) fn to_srgb(&self, rgb: &[u8]) -> Option<Vec<u8>> {
        let profile = match self {
            Self::Srgb => return None,
            Self::AdobeRgb => ColorProfile::new_adobe_rgb(),
            Self::Icc(icc) => ColorProfile::new_from_slice(icc).ok()?,
            Self::Coded(coded) => coded.profile()?,
        };
        let srgb = ColorProfile::new_srgb();
        if is_same(&profile, &srgb) {
            return None;
        }
        let options = TransformOptions::default();
        let transform = profile.create_transform_8bit(Layout::Rgb, &srgb, Layout::Rgb, options);
        let mut converted = vec![0; rgb.len()];
        transform.ok()?.transform(rgb, &mut converted).ok()?;
        Some(converted)
    }
}

/// Whether two profiles have the same primaries and curves. Names do not tell: phones call Display P3 "DCI-P3 D65 Gamut
/// with sRGB Transfer".
fn is_same(one: &ColorProfile, other: &ColorProfile) -> bool {
    let near = |a: f64, b: f64| (a - b).abs() < 0.002;
    let all = |profile: &ColorProfile| profile.colorant_matrix().v.into_iter().flatten();
    let curves = |profile: &ColorProfile| {
        let curves = [&profile.red_trc, &profile.green_trc, &profile.blue_trc];
        curves.map(|curve| curve.as_ref().and_then(samples))
    };
    let same_curve = |(a, b): (Option<[f32; 3]>, Option<[f32; 3]>)| {
        let (Some(a), Some(b)) = (a, b) else {
            return false;
        };
        a.into_iter().zip(b).all(|(a, b)| near(a.into(), b.into()))
    };
    all(one).zip(all(other)).all(|(a, b)| near(a, b))
        && curves(one).into_iter().zip(curves(other)).all(same_curve)
}

/// The linear light of three values.
fn samples(curve: &ToneReprCurve) -> Option<[f32; 3]> {
    let evaluator = curve.make_linear_evaluator().ok()?;
    Some([0.1, 0.5, 0.8].map(|value| evaluator.evaluate_value(value)))
}

impl Coded {
    /// `None` if the codes say nothing.
    pub(crate) fn new(primaries: u16, transfer: u16) -> Option<Self> {
        const UNSPECIFIED: u16 = 2;
        (primaries != UNSPECIFIED || transfer != UNSPECIFIED).then_some(Self {
            primaries,
            transfer,
        })
    }

    pub(crate) fn is_hdr(self) -> bool {
        matches!(self.transfer, PQ | HLG)
    }

    /// The profile of an image without HDR. Its curve is taken for that of sRGB, whatever its code, as browsers do.
    fn profile(self) -> Option<ColorProfile> {
        let mut profile = match self.primaries {
            DISPLAY_P3 => ColorProfile::new_display_p3(),
            BT2020 => ColorProfile::new_bt2020(),
            // Others differ little from sRGB, or are unknown.
            _ => return None,
        };
        let srgb = ColorProfile::new_srgb();
        (profile.red_trc, profile.green_trc, profile.blue_trc) =
            (srgb.red_trc, srgb.green_trc, srgb.blue_trc);
        Some(profile)
    }

    /// Converts HDR to sRGB. Samples are from 0 to `max`; of each pixel, the first three are converted.
    pub(crate) fn hdr_to_srgb(self, samples: &mut [u16], channels: usize, max: u16) {
        let light: Vec<f32> = (0..=max)
            .map(|value| self.light(f32::from(value) / f32::from(max)))
            .collect();
        let matrix = match self.primaries {
            BT2020 => Some(FROM_BT2020),
            DISPLAY_P3 => Some(FROM_DISPLAY_P3),
            _ => None,
        };
        for pixel in samples.chunks_exact_mut(channels) {
            let mut rgb = [0, 1, 2].map(|n| light[usize::from(pixel[n].min(max))]);
            if self.transfer == HLG {
                // The screen's own curve, for the peak above.
                let [r, g, b] = rgb;
                let scene = 0.2627 * r + 0.678 * g + 0.0593 * b;
                let gain = scene.powf(0.2) * PEAK_NITS / WHITE_NITS;
                rgb = rgb.map(|value| value * gain);
            }
            if let Some(rows) = matrix {
                rgb = rows.map(|[r, g, b]| (r * rgb[0] + g * rgb[1] + b * rgb[2]).max(0.0));
            }
            // One factor for all three, so that the hue stays.
            let brightest = rgb[0].max(rgb[1]).max(rgb[2]);
            let factor = compressed(brightest) / brightest.max(f32::MIN_POSITIVE);
            for (value, light) in pixel.iter_mut().zip(rgb) {
                *value = (encoded(light * factor) * f32::from(max)).round() as u16;
            }
        }
    }

    /// Linear light of a value from 0 to 1: of the scene for HLG, and relative to white paper for PQ.
    fn light(self, value: f32) -> f32 {
        if self.transfer == HLG {
            const A: f32 = 0.178_832_77;
            const B: f32 = 1.0 - 4.0 * A;
            const C: f32 = 0.559_910_7;
            return if value <= 0.5 {
                value * value / 3.0
            } else {
                (((value - C) / A).exp() + B) / 12.0
            };
        }
        let root = value.powf(1.0 / 78.843_75);
        let ratio = (root - 0.835_937_5).max(0.0) / (18.851_563 - 18.6875 * root);
        ratio.powf(1.0 / 0.159_301_76) * 10_000.0 / WHITE_NITS
    }
}

/// Linear light from 0 to the peak, as light from 0 to 1.
fn compressed(light: f32) -> f32 {
    if light <= KNEE {
        return light;
    }
    let over = (light - KNEE) / (1.0 - KNEE);
    let peak = (PEAK_NITS / WHITE_NITS - KNEE) / (1.0 - KNEE);
    let bent = over * (1.0 + over / (peak * peak)) / (1.0 + over);
    (KNEE + (1.0 - KNEE) * bent).min(1.0)
}

/// The sRGB value of linear light, both from 0 to 1.
fn encoded(light: f32) -> f32 {
    /// Enough for one step in 16,000 of the darkest values.
    const STEPS: u16 = u16::MAX;
    static VALUES: LazyLock<Vec<f32>> = LazyLock::new(|| {
        let value = |n: u16| {
            let light = f32::from(n) / f32::from(STEPS);
            if light <= 0.003_130_8 {
                12.92 * light
            } else {
                1.055 * light.powf(1.0 / 2.4) - 0.055
            }
        };
        (0..=STEPS).map(value).collect()
    });
    VALUES[(light.clamp(0.0, 1.0) * f32::from(STEPS)).round() as usize]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn white_paper_is_white_in_hdr() {
        fn check(transfer: u16, value: f32, expect: std::ops::RangeInclusive<u32>) {
            for (primaries, max) in [(BT2020, 1023), (DISPLAY_P3, 65_535), (1, 1023)] {
                let value = (value * f32::from(max)).round() as u16;
                let mut pixel = [value, value, value, 9];
                let coded = Coded {
                    primaries,
                    transfer,
                };
                coded.hdr_to_srgb(&mut pixel, 4, max);
                let [r, g, b, alpha] = pixel;
                let shown = u32::from(g) * 255 / u32::from(max);
                assert!(expect.contains(&shown), "{transfer} {value}: {shown}");
                let tolerance = max / 255;
                assert!(r.abs_diff(g) <= tolerance && b.abs_diff(g) <= tolerance);
                assert_eq!(alpha, 9);
            }
        }
        check(HLG, 0.0, 0..=0);
        check(HLG, 0.38, 90..=120); // Grey card, 26 cd/m².
        check(HLG, 0.75, 235..=240);
        check(HLG, 1.0, 254..=255);
        check(PQ, 0.0, 0..=0);
        check(PQ, 0.38, 90..=120);
        check(PQ, 0.58, 235..=240);
        check(PQ, 1.0, 255..=255);
    }

    #[test]
    fn hdr_keeps_its_hues() {
        let mut red = [700, 200, 200];
        let coded = Coded {
            primaries: BT2020,
            transfer: HLG,
        };
        coded.hdr_to_srgb(&mut red, 3, 1023);
        assert!(red[0] > 900 && red[1] < 240 && red[2] < 240, "{red:?}");
    }

    /// The same colour in profiles of several names and in code points.
    #[test]
    fn display_p3_is_detected_by_its_primaries() {
        let named = |mut profile: ColorProfile, name: &str| {
            let text = moxcms::LocalizableString::new("en".into(), "US".into(), name.into());
            profile.description = Some(moxcms::ProfileText::Localizable(vec![text]));
            Colours::Icc(profile.encode().unwrap())
        };
        let coded = |primaries, transfer| {
            Colours::Coded(Coded {
                primaries,
                transfer,
            })
        };
        let p3 = ColorProfile::new_display_p3;
        let srgb = ColorProfile::new_srgb;
        for (colours, expect) in [
            (named(p3(), "Display P3"), Some([0, 202, 12])),
            (
                named(p3(), "DCI-P3 D65 Gamut with sRGB Transfer"),
                Some([0, 202, 12]),
            ),
            (
                named(p3(), "Display P3 Gamut with sRGB Transfer"),
                Some([0, 202, 12]),
            ),
            (coded(DISPLAY_P3, 13), Some([0, 202, 12])),
            (coded(DISPLAY_P3, 1), Some([0, 202, 12])),
            (named(srgb(), "Display P3"), None),
            (named(srgb(), "sRGB IEC61966-2.1"), None),
            (coded(1, 13), None),
            (coded(2, 2), None),
            (Colours::Srgb, None),
            (Colours::Icc(b"no profile".to_vec()), None),
        ] {
            let converted = colours.to_srgb(&[59, 199, 60]);
            assert_eq!(converted.is_some(), expect.is_some(), "{colours:?}");
            let pairs = converted
                .into_iter()
                .flatten()
                .zip(expect.into_iter().flatten());
            for (value, expect) in pairs {
                assert!(value.abs_diff(expect) < 3, "{value}, not {expect}");
            }
        }
    }
}
