//! What kind of device has made a file. That tells how far its clock can be trusted.

use kinfolio_catalog::{Metadata, PhotoFile};

/// In lower case, as all of these. The name of a camera begins with one of them.
const PHONES: &str = "apple, iphone, ipad, google, pixel, samsung sm-, samsung gt-, samsung galaxy, sm-, huawei, \
    honor, xiaomi, redmi, poco, oneplus, oppo, vivo, realme, motorola, nokia, hmd, lg, htc, fairphone, nothing, asus, \
    zte";

/// Words in the names of scanners, of printers that scan, and of their programs begin with one of these, unless they
/// have "scan" in them.
const SCANNERS: &str = "perfection, fastfoto, opticfilm, plustek, reflecta, digitdia, noritsu, frontier, \
    sp-3000, silverfast, nikon ls-, pixma, canon mg, canon mp, canon mx, canon ts, canon tr, lide, officejet, deskjet, \
    laserjet, hp envy, brother mfc, brother dcp, epson xp-, epson et-, epson wf-, epson gt-, workforce, \
    epson expression";

/// Words in the names of files and folders with scans.
const SCANS: &str = "scan scans scanned gescannt eingescannt dia dias slides negatives negative";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Device {
    /// It sets its clock and its time zone by itself.
    Phone,
    /// Its date is when a print or a slide was scanned.
    Scanner,
    /// A camera that people have to set, or an unknown device.
    Other,
}

impl Device {
    pub(crate) fn of(photo: &PhotoFile) -> Self {
        let metadata = &photo.metadata;
        let camera = metadata.camera_name().to_lowercase();
        let software = tag(metadata, "Software").to_lowercase();
        let is_scanner = |name: &str| {
            let begins_word = |start| {
                name.match_indices(start)
                    .any(|(at, _)| !name[..at].ends_with(char::is_alphabetic))
            };
            !name.is_empty() && (name.contains("scan") || SCANNERS.split(", ").any(begins_word))
        };
        let says_scan = |text: &String| {
            let text = text.to_lowercase();
            let mut words = text.split(|letter: char| !letter.is_alphabetic());
            words.any(|word| SCANS.split(' ').any(|one| one == word))
        };
        // A camera records how it has exposed the picture, and a scanner does not.
        let may_be_scan =
            metadata.exposure.exposure_time_s.is_none() && metadata.position.is_none();
        let is_phone = PHONES.split(", ").any(|start| camera.starts_with(start));
        if is_phone {
            return Self::Phone;
        }
        let is_scan = is_scanner(&camera)
            || is_scanner(&software) && metadata.position.is_none()
            || may_be_scan && (says_scan(&photo.name) || says_scan(&photo.folder));
        if is_scan && photo.is_picture() && !is_dated_by_program(metadata) {
            Self::Scanner
        } else {
            Self::Other
        }
    }
}

/// A program that dates a scan sets when it was taken, and leaves when it was digitised.
fn is_dated_by_program(metadata: &Metadata) -> bool {
    let [taken, digitised] =
        ["DateTimeOriginal", "DateTimeDigitized"].map(|name| tag(metadata, name).get(..10));
    taken
        .zip(digitised)
        .is_some_and(|(taken, digitised)| taken < digitised)
}

/// The value of an EXIF tag, or an empty text.
pub(crate) fn tag<'m>(metadata: &'m Metadata, name: &str) -> &'m str {
    let found = metadata.exif.iter().find(|(tag, _)| tag == name);
    found.map_or("", |(_, value)| value)
}
