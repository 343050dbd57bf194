//! A date as one source states it.

use super::local::between;
use kinfolio_metadata::{Precision, WallTime};

/// Clocks that show the same second may differ by rounding.
const SAME_MS: i64 = 2_000;

/// A date from one source.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Evidence {
    /// A moment in milliseconds since 1970 (UTC), without the local time.
    Instant(i64),
    /// What a clock showed there, or only the day, month or year.
    Local(WallTime),
}

impl Evidence {
    /// Whether the date is later than this moment, in any time zone.
    pub(super) fn is_after(self, unix_ms: i64) -> bool {
        self.ms() > unix_ms
    }

    /// Milliseconds since 1970 on its own clock.
    pub(super) fn ms(self) -> i64 {
        match self {
            Self::Instant(ms) => ms,
            Self::Local(at) => at.wall_ms,
        }
    }

    /// The moment in Unix milliseconds, if the time and its zone are known.
    pub(crate) fn moment(self) -> Option<i64> {
        match self {
            Self::Instant(ms) => Some(ms),
            Self::Local(at) => instant(at),
        }
    }

    /// Whether the time of day is known.
    pub(crate) fn is_exact(self) -> bool {
        match self {
            Self::Instant(_) => true,
            Self::Local(at) => at.precision == Precision::Time,
        }
    }

    /// The same date on a clock in an unknown time zone.
    pub(super) fn without_offset(self) -> Evidence {
        match self {
            Self::Instant(_) => self,
            Self::Local(at) => Self::Local(WallTime {
                offset_minutes: None,
                ..at
            }),
        }
    }

    /// Whether this date only repeats the camera's, perhaps on a clock in another time zone, or less exactly. A video
    /// may state its end instead of its beginning.
    pub(super) fn repeats(self, camera: Evidence, duration_ms: u64) -> bool {
        let duration_ms = i64::try_from(duration_ms).unwrap_or(i64::MAX);
        let same = |one: i64, other: i64| {
            let apart = one.saturating_sub(other).abs();
            apart <= SAME_MS || (duration_ms > 0 && apart <= duration_ms.saturating_add(SAME_MS))
        };
        match (self, camera) {
            (Self::Instant(said), Self::Instant(camera)) => same(said, camera),
            (Self::Instant(said), Self::Local(camera)) => is_clock_of(said, camera, same),
            // The camera knows only the moment, so this adds the local time.
            (Self::Local(said), Self::Instant(_)) => said.precision != Precision::Time,
            (Self::Local(said), Self::Local(camera)) if said.precision == Precision::Time => {
                camera.precision == Precision::Time
                    && (same(said.wall_ms, camera.wall_ms)
                        || instant(said).is_some_and(|said| is_clock_of(said, camera, same)))
            }
            (Self::Local(said), Self::Local(camera)) => {
                camera.precision <= said.precision && said.possible_ms().contains(&camera.wall_ms)
            }
        }
    }

    /// This time with the offset from another source that states the same moment.
    pub(super) fn with_offset_of(self, said: Evidence) -> Evidence {
        let Self::Local(camera) = self else {
            return self;
        };
        let offset_minutes = match said {
            Self::Instant(unix_ms) => between(unix_ms, camera.wall_ms, SAME_MS),
            Self::Local(said) if (said.wall_ms - camera.wall_ms).abs() <= SAME_MS => {
                return Self::Local(WallTime {
                    offset_minutes: said.offset_minutes.or(camera.offset_minutes),
                    ..camera
                });
            }
            Self::Local(said) => {
                instant(said).and_then(|unix_ms| between(unix_ms, camera.wall_ms, SAME_MS))
            }
        };
        Self::Local(WallTime {
            offset_minutes: camera
                .offset_minutes
                .or(offset_minutes.filter(|_| camera.precision == Precision::Time)),
            ..camera
        })
    }
}

/// Whether the camera's clock showed this time at that moment, in its own time zone or, if that is unknown, in any.
fn is_clock_of(unix_ms: i64, camera: WallTime, same: impl Fn(i64, i64) -> bool) -> bool {
    match instant(camera) {
        _ if camera.precision != Precision::Time => false,
        Some(camera_ms) => same(unix_ms, camera_ms),
        None => between(unix_ms, camera.wall_ms, SAME_MS).is_some(),
    }
}

fn instant(at: WallTime) -> Option<i64> {
    let minutes = at
        .offset_minutes
        .filter(|_| at.precision == Precision::Time)?;
    Some(at.wall_ms - i64::from(minutes) * 60_000)
}
