//! Local times: the time at the place of the photo, and its offset from UTC.

use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::{DAY_MS, Evidence};
use kinfolio_metadata::{Position, Precision, TakenSource, WallTime};

/// Offsets are multiples of 15 minutes.
const QUARTER_MS: i64 = 15 * 60_000;

/// Maximum difference between two clocks of one camera.
const APART_MS: i64 = 2 * 60_000;

/// The range of offsets in use, in minutes: -12:00 to +14:00.
const OFFSETS: std::ops::RangeInclusive<i64> = -720..=840;

/// What tells the local time of a photo.
pub(super) struct Surroundings<'a> {
    pub(super) position: Option<Position>,
    pub(super) is_position_corrected: bool,
    pub(super) gps: Option<Evidence>,
    /// The date in the file's name.
    pub(super) named: Option<Evidence>,
    /// The length of a video. Some cameras store its end as the recording time.
    pub(super) duration_ms: u64,
    /// The time zone of the device that imports or uploads.
    pub(super) zone: &'a TimeZone,
}

impl Surroundings<'_> {
    /// The local time of a date, with its offset if that is known.
    pub(super) fn local(&self, said: Evidence, source: TakenSource) -> WallTime {
        match said {
            Evidence::Instant(unix_ms) if source == TakenSource::FileTime => self.at_home(unix_ms),
            Evidence::Instant(unix_ms) => self.of_instant(unix_ms),
            Evidence::Local(at) => self.with_offset(at),
        }
    }

    /// A camera's clock. The position gives its offset from UTC, or else the time from GPS.
    fn with_offset(&self, at: WallTime) -> WallTime {
        if at.offset_minutes.is_some() || at.precision != Precision::Time {
            return at;
        }
        let there = self
            .position
            .filter(|_| !self.is_position_corrected)
            .and_then(|place| kinfolio_places::offset_of_wall(place.lat, place.lon, at.wall_ms));
        let by_gps = || match self.gps? {
            Evidence::Instant(unix_ms) => between(unix_ms, at.wall_ms, APART_MS),
            Evidence::Local(_) => None,
        };
        WallTime {
            offset_minutes: there.or_else(by_gps),
            ..at
        }
    }

    fn of_instant(&self, unix_ms: i64) -> WallTime {
        let place = self.position;
        if let Some(minutes) =
            place.and_then(|at| kinfolio_places::offset_at(at.lat, at.lon, unix_ms))
        {
            return shifted(unix_ms, minutes);
        }
        let at_home = self.at_home(unix_ms);
        match self.named {
            Some(Evidence::Local(named)) if named.precision == Precision::Time => {
                self.by_name(unix_ms, named).unwrap_or(at_home)
            }
            // The name tells the day there, which depends on the time zone.
            Some(Evidence::Local(named)) if !named.possible_ms().contains(&at_home.wall_ms) => {
                let first = named.wall_ms;
                let last = named.wall_ms + DAY_MS - 1;
                let nearest = unix_ms.clamp(first, last);
                let is_possible = OFFSETS.contains(&((nearest - unix_ms) / 60_000));
                if is_possible { named } else { at_home }
            }
            _ => at_home,
        }
    }

    /// The offset that the clock in the file's name implies. That clock shows the beginning of a video.
    fn by_name(&self, unix_ms: i64, named: WallTime) -> Option<WallTime> {
        let duration_ms = i64::try_from(self.duration_ms).unwrap_or(0);
        let beginnings = [unix_ms, unix_ms.saturating_sub(duration_ms)];
        let clocks = beginnings.into_iter().filter_map(|begun_ms| {
            let minutes = between(begun_ms, named.wall_ms, APART_MS)?;
            Some(shifted(begun_ms, minutes))
        });
        clocks.min_by_key(|at| (at.wall_ms - named.wall_ms).abs())
    }

    /// The time on the clocks of the importing device.
    fn at_home(&self, unix_ms: i64) -> WallTime {
        let offset = Timestamp::from_millisecond(unix_ms).map(|at| self.zone.to_offset(at));
        let minutes = offset.map_or(0, |offset| offset.seconds() / 60);
        shifted(unix_ms, i16::try_from(minutes).unwrap_or(0))
    }
}

fn shifted(unix_ms: i64, offset_minutes: i16) -> WallTime {
    WallTime {
        wall_ms: unix_ms.saturating_add(i64::from(offset_minutes) * 60_000),
        offset_minutes: Some(offset_minutes),
        precision: Precision::Time,
    }
}

/// The offset of a local time from UTC, if both are the same moment. The clocks may differ by `apart_ms`.
pub(super) fn between(utc_ms: i64, wall_ms: i64, apart_ms: i64) -> Option<i16> {
    let ahead = wall_ms.checked_sub(utc_ms)?;
    let quarters = (ahead + QUARTER_MS / 2).div_euclid(QUARTER_MS);
    let minutes = quarters * 15;
    let fits = (ahead - minutes * 60_000).abs() <= apart_ms && OFFSETS.contains(&minutes);
    fits.then(|| i16::try_from(minutes).ok()).flatten()
}
