//! The capture time of a photo, from everything that its files say about it. It is stored as the camera's local time,
//! so that a late evening stays in its month.
//!
//! A date that a person corrected comes first. Then the sources count in this order:
//!
//! | source | its clock |
//! |---|---|
//! | EXIF `DateTimeOriginal` | local |
//! | XMP and IPTC in the file: when it was taken | local, or UTC if marked with `Z` |
//! | XMP in a sidecar: when the file was created | local, or UTC if marked with `Z` |
//! | EXIF `DateTimeDigitized` | local |
//! | XMP in the file: when it was created; `Creation Time` in PNG | local, or UTC if marked with `Z` |
//! | GPS | UTC |
//! | the video itself | UTC; local with Apple's key, from a camera, or in a MOI file |
//! | Google Takeout | UTC |
//! | the export of another service: when it was taken or posted | UTC |
//! | the file's name | local; UTC for Pixel phones, OneDrive and for milliseconds since 1970 |
//! | EXIF `DateTime`, the last change of the image | local |
//! | the [name of its folder](crate::folder_name), which is looked at when the photo is recorded | a year or month |
//! | the file's modification time | UTC |
//!
//! - **Corrections.** A sidecar or Takeout that only repeats the camera's time, also in another time zone, corrects
//!   nothing: the camera's clock stays. Another time means that a person changed it. Sidecars from Kinfolio mark
//!   corrections, which therefore always count.
//! - **Precision.** Some sources know only the day, month or year. A source further down supplies the rest if it lies
//!   within that period; the dates of file changes do so only within a day.
//! - **Time zones.** A time in UTC is converted to local time: by the position, by the clock in the file's name, or
//!   by the time zone of the device that imports or uploads.
//! - **Reset clocks.** A camera's date near a factory setting yields to a much later one from GPS or the name.
//! - **The future.** No photo was taken later than tomorrow, so such dates are ignored.

mod evidence;
mod local;
mod named;
mod parse;

use std::time::{SystemTime, UNIX_EPOCH};

use jiff::tz::TimeZone;

use kinfolio_metadata::{Position, Precision, Taken, TakenSource};

pub use evidence::Evidence;
use local::Surroundings;
use named::from_name;
pub use parse::{from_exif, from_gps, from_iptc, from_iso, from_text};

const DAY_MS: i64 = 86_400_000;

/// What is known about a file apart from its content.
#[derive(Debug, Clone)]
pub struct FileDates<'a> {
    /// Its name, which may contain a date.
    pub name: &'a str,
    /// When it was last changed.
    pub modified: Option<SystemTime>,
    /// The time zone of the device that imports or uploads.
    pub zone: &'a TimeZone,
}

/// The dates in a file's metadata and its sidecars.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct DateSources {
    /// XMP in a sidecar: the capture time, and the file's creation time.
    pub sidecar: Option<Evidence>,
    pub(crate) sidecar_created: Option<Evidence>,
    /// Whether a person corrected `sidecar` in Kinfolio, so that no other source changes it.
    pub(crate) is_corrected: bool,
    /// Whether a person set the position in Kinfolio. That gave the camera's clock no offset there, so an import of the
    /// export must not give it one.
    pub(crate) is_position_corrected: bool,
    /// EXIF's `DateTimeOriginal`.
    pub original: Option<Evidence>,
    /// XMP and IPTC inside the file.
    pub xmp: Option<Evidence>,
    /// When the file was created, according to its own XMP.
    pub xmp_created: Option<Evidence>,
    pub(crate) digitized: Option<Evidence>,
    pub(crate) exif_modified: Option<Evidence>,
    pub(crate) gps: Option<Evidence>,
    /// The time in a video's container.
    pub video: Option<Evidence>,
    /// The length of that video in milliseconds.
    pub video_duration_ms: Option<u64>,
    /// From the JSON file of a Takeout.
    pub takeout: Option<Evidence>,
    /// From the export of another service. Unlike that from a Takeout, it never corrects the camera.
    pub(crate) of_service: Option<Evidence>,
}

impl DateSources {
    /// The capture time, as described above.
    pub fn best(&self, file: &FileDates<'_>, position: Option<Position>) -> Taken {
        if let (true, Some(Evidence::Local(at))) = (self.is_corrected, self.sidecar) {
            let source = TakenSource::Xmp;
            return Taken { at, source };
        }
        let now_ms = kinfolio_environment::now_ms();
        let past = |said: Option<Evidence>| said.filter(|one| !one.is_after(now_ms + DAY_MS));
        let written = file.modified.map(|time| Evidence::Instant(unix_ms(time)));
        let named = past(from_name(file.name));
        let surroundings = Surroundings {
            position,
            is_position_corrected: self.is_position_corrected,
            gps: self.gps,
            named,
            duration_ms: self.video_duration_ms.unwrap_or(0),
            zone: file.zone,
        };
        let camera = [
            (self.original, TakenSource::ExifOriginal),
            (self.xmp, TakenSource::Xmp),
            (self.sidecar_created, TakenSource::Xmp),
            (self.digitized, TakenSource::ExifDigitized),
            (self.xmp_created, TakenSource::Xmp),
            (self.gps, TakenSource::Gps),
            (self.video, TakenSource::Video),
        ];
        let others = [
            (self.takeout, TakenSource::Takeout),
            (self.of_service, TakenSource::Takeout),
            (named, TakenSource::FileName),
            (self.exif_modified, TakenSource::ExifModified),
            (written, TakenSource::FileTime),
        ];
        let independent = [past(self.gps), named];
        let is_reset = |said: Evidence| {
            is_near_factory_date(said.ms())
                && independent
                    .iter()
                    .flatten()
                    .any(|other| other.is_after(said.ms() + 365 * DAY_MS))
        };
        let mut all: Vec<(Evidence, TakenSource)> = camera
            .into_iter()
            .chain(others)
            .filter_map(|(said, source)| Some((past(said)?, source)))
            .collect();
        let duration_ms = surroundings.duration_ms;
        let corrected = corrected(past(self.sidecar), past(self.takeout), &all, duration_ms);
        // People write dates into XMP and Google Photos, unless these only repeat the camera's.
        let is_wrong = |(said, source): &(Evidence, TakenSource)| {
            let is_of_camera = !matches!(source, TakenSource::Xmp | TakenSource::Takeout)
                || self.original.is_some_and(|camera| said.repeats(camera, 0));
            is_of_camera && said.is_exact() && is_reset(*said)
        };
        all.retain(|one| !is_wrong(one));
        let (best, source) = corrected
            .filter(|one| !is_wrong(one))
            .or_else(|| all.first().copied())
            .unwrap_or((Evidence::Instant(now_ms), TakenSource::FileTime));
        let at = surroundings.local(best, source);
        let best = Taken { at, source };
        let finer = all.iter().map(|(said, source)| Taken {
            at: surroundings.local(*said, *source),
            source: *source,
        });
        finer.fold(best, refined)
    }
}

/// Whether a clock shows this time in the first two months after it has lost its setting.
pub fn is_near_factory_date(wall_ms: i64) -> bool {
    /// The first of January of 1970, 1980 and 2000, in days since 1970.
    const FACTORY_DAYS: [i64; 3] = [0, 3_652, 10_957];
    /// Some Android phones write 8 December 2002 into every photo.
    const ANDROID_DAY: i64 = 12_029;
    let day = wall_ms.div_euclid(DAY_MS);
    day == ANDROID_DAY
        || FACTORY_DAYS
            .iter()
            .any(|first| (0..60).contains(&(day - first)))
}

/// The date that a person corrected in a sidecar or in Google Photos; `all` has the other sources in their order.
fn corrected(
    sidecar: Option<Evidence>,
    takeout: Option<Evidence>,
    all: &[(Evidence, TakenSource)],
    duration_ms: u64,
) -> Option<(Evidence, TakenSource)> {
    let camera = all.iter().find(|one| {
        !matches!(
            one.1,
            TakenSource::Takeout
                | TakenSource::FileName
                | TakenSource::ExifModified
                | TakenSource::FileTime
        )
    });
    if let Some(said) = sidecar {
        return Some(match camera {
            Some((camera, source)) if said.repeats(*camera, duration_ms) => {
                (camera.with_offset_of(said), *source)
            }
            _ => (said, TakenSource::Xmp),
        });
    }
    // Google knows the moment, but often not the camera's time zone. It cannot read a part of a date.
    let is_repeated = |said: Evidence| {
        let mut others = all.iter().filter(|one| one.1 != TakenSource::Takeout);
        others.any(|one| said.repeats(one.0.without_offset(), duration_ms))
    };
    camera.filter(|one| one.0.is_exact())?;
    let said = takeout.filter(|said| !is_repeated(*said))?;
    Some((said, TakenSource::Takeout))
}

/// The time from `other` if it lies within the day, month or year that `best` knows, and is more exact.
fn refined(best: Taken, other: Taken) -> Taken {
    let is_of_file = matches!(
        other.source,
        TakenSource::ExifModified | TakenSource::FileTime
    );
    let fits = other.at.precision < best.at.precision
        && best.at.possible_ms().contains(&other.at.wall_ms)
        && (best.at.precision == Precision::Day || !is_of_file);
    match (best.source, other.source) {
        _ if !fits => best,
        // The name of a WhatsApp photo has its day. It would count as undated if the file's time were its source.
        (TakenSource::FileName, TakenSource::FileTime) => Taken {
            at: other.at,
            ..best
        },
        _ => other,
    }
}

fn unix_ms(time: SystemTime) -> i64 {
    let ms =
        |duration: std::time::Duration| i64::try_from(duration.as_millis()).unwrap_or(i64::MAX);
    time.duration_since(UNIX_EPOCH)
        .map_or_else(|before| -ms(before.duration()), ms)
}

#[cfg(test)]
mod tests;
