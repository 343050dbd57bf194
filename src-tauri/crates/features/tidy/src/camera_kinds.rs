//! Classifies what has made a file as a phone, a scanner or another camera, which says how far its clock can be
//! trusted.
//!
//! A phone takes its time and time zone from the network. A camera keeps whatever people have set. A scanner writes the
//! day of the scan, so a print from 1988 can be dated 2021.

use kinfolio_catalog::{Metadata, PhotoFile};
use kinfolio_formats::makers::{is_from_scanner, tag};

/// A phone's make and model begins with one of these. All lists here are in lower case.
const PHONE_PREFIXES: &str = "apple, iphone, ipad, google, pixel, samsung sm-, samsung gt-, samsung galaxy, sm-, \
    huawei, honor, xiaomi, redmi, poco, oneplus, oppo, vivo, realme, motorola, nokia, hmd, lg, htc, fairphone, \
    nothing, asus, zte";

/// Words in the names of files and folders that mark scans, in English and German.
const SCAN_WORDS: &str =
    "scan scans scanned gescannt eingescannt dia dias slides negatives negative";

/// The kind of camera that has made a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CameraKind {
    /// A phone or tablet, which sets its clock and its time zone by itself.
    Phone,
    /// A scanner, whose date is the day on which a print or a slide was scanned.
    Scanner,
    /// A camera whose clock people have to set, or an unknown source.
    Other,
}

impl CameraKind {
    /// Classifies a file by the names of its camera, its software, its folder and the file itself.
    pub(crate) fn of(photo: &PhotoFile) -> Self {
        let metadata = &photo.metadata;
        let camera = metadata.camera_name().to_lowercase();
        let says_scan = |text: &String| {
            let text = text.to_lowercase();
            let mut words = text.split(|letter: char| !letter.is_alphabetic());
            words.any(|word| SCAN_WORDS.split(' ').any(|scan_word| scan_word == word))
        };
        // A camera records its exposure time, and a scanner does not. So a camera's photo in a folder named "Slides" is
        // no scan.
        let may_be_scan =
            metadata.exposure.exposure_time_s.is_none() && metadata.position.is_none();
        let is_phone = PHONE_PREFIXES
            .split(", ")
            .any(|start| camera.starts_with(start));
        if is_phone {
            return Self::Phone;
        }
        let is_scan = is_from_scanner(metadata)
            || may_be_scan && (says_scan(&photo.name) || says_scan(&photo.folder));
        if is_scan && photo.is_picture() && !is_dated_by_program(metadata) {
            Self::Scanner
        } else {
            Self::Other
        }
    }
}

/// Whether somebody has already given a scan its real date. Programs do that by setting `DateTimeOriginal` to a day
/// before `DateTimeDigitized`. Such a file does not count as [`CameraKind::Scanner`], so its date is trusted.
fn is_dated_by_program(metadata: &Metadata) -> bool {
    let [taken, digitised] =
        ["DateTimeOriginal", "DateTimeDigitized"].map(|name| tag(metadata, name).get(..10));
    taken
        .zip(digitised)
        .is_some_and(|(taken, digitised)| taken < digitised)
}
