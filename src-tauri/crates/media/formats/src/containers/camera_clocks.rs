//! The clocks of cameras in their videos. MP4 wants UTC in its header, but cameras know no time zone and write their
//! own clock there. Their makers' boxes give them away, and most of these have the time as in EXIF.
//!
//! Source: ExifTool's documentation of QuickTime's user data.

use memchr::{memchr_iter, memmem};

use super::isobmff::boxes;
use crate::taken::{self, Evidence};
use kinfolio_metadata::{Precision, WallTime};

/// Boxes of Nikon, Canon, Panasonic, Leica, Fujifilm, Casio, Pentax, Olympus and Ricoh that can have a date as text.
const WITH_DATE: [&[u8; 4]; 11] = [
    b"NCDT", b"CNTH", b"PANA", b"LEIC", b"MVTG", b"QVMI", b"PENT", b"PXTH", b"TAGS", b"OLYM",
    b"RMKN",
];
/// Boxes of GoPro, Fujifilm and older cameras that only show that the header has the camera's clock.
const OF_CLOCK_IN_HEADER: [&[u8; 4]; 5] = [b"FIRM", b"GoPr", b"GPMF", b"FFMV", b"TAGS"];
/// The first bytes of the box in which Canon keeps its own boxes in MP4.
pub(super) const CANON: [u8; 16] =
    *b"\x85\xc0\xb6\x87\x82\x0f\x11\xe0\x81\x11\xf4\xce\x46\x2b\x6a\x48";

/// What the makers' boxes in a video say about its time.
#[derive(Default)]
pub(super) struct Clock {
    written: Option<WallTime>,
    is_in_header: bool,
    /// Newer cameras of GoPro know their time zone, and write UTC.
    knows_zone: bool,
}

impl Clock {
    pub(super) fn read(&mut self, user_data: &[u8]) {
        for (name, body) in boxes(user_data) {
            if WITH_DATE.contains(&&name) {
                self.written = self.written.or_else(|| first_date(body));
            }
            self.is_in_header |= OF_CLOCK_IN_HEADER.contains(&&name);
            self.knows_zone |= &name == b"GPMF" && memmem::find(body, b"TZON").is_some();
        }
    }

    /// The camera's time, if the video is otherwise known to be from this moment.
    pub(super) fn time(&self, header: Option<Evidence>) -> Option<Evidence> {
        let in_header = match header {
            Some(Evidence::Instant(wall_ms)) if self.is_in_header && !self.knows_zone => {
                Some(WallTime {
                    wall_ms,
                    offset_minutes: None,
                    precision: Precision::Time,
                })
            }
            _ => None,
        };
        self.written.or(in_header).map(Evidence::Local)
    }
}

/// The first text such as `2019:12:25 07:30:00`.
fn first_date(bytes: &[u8]) -> Option<WallTime> {
    const SHAPE: &[u8] = b"0000:00:00 00:00:00";
    memchr_iter(b':', bytes).find_map(|at| {
        let text = bytes.get(at.checked_sub(4)?..)?.get(..SHAPE.len())?;
        let fits =
            |(byte, shape): (&u8, &u8)| byte == shape || (*shape == b'0' && byte.is_ascii_digit());
        let text = str::from_utf8(text)
            .ok()
            .filter(|_| text.iter().zip(SHAPE).all(fits))?;
        taken::from_exif(text, None, None).filter(|time| time.precision == Precision::Time)
    })
}
