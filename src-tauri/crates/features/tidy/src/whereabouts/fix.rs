//! [`Fix`], a photo whose instant and position are known, as in "GPS fix". Fixes are the evidence for homes, trips and
//! time zones.
//!
//! This module also estimates whether one person can have taken two photos. A photo from Rome and one from New York an
//! hour later are from two people.

use std::ops::Range;

use kinfolio_catalog::{FileHash, Position, Precision, WallTime};
use kinfolio_places::{offset_at, offset_of_wall};
use kinfolio_search::homes::km;

use crate::shot::{DAY_MS, HOUR_MS, MINUTE_MS, Shot};

/// The speeds are generous, because they serve to rule out impossible journeys.
const DRIVING_KM_PER_HOUR: f64 = 150.0;
const FLYING_KM_PER_HOUR: f64 = 1000.0;
/// The least time that is spent at airports.
const BOARDING_HOURS: f64 = 1.0;

/// A photo with a position and at least a known day.
#[derive(Clone, Copy)]
pub(crate) struct Fix<'s> {
    pub(crate) shot: &'s Shot,
    /// The instant at which the photo was taken.
    pub(crate) unix_ms: i64,
    /// The UTC offset of the local time at `position`. Where the photo records an offset, that is believed at first.
    pub(crate) offset_minutes: i16,
    pub(crate) position: Position,
    /// The number of its trip. `None` at home, and until the trips are found.
    pub(crate) trip: Option<usize>,
}

impl<'s> Fix<'s> {
    /// Returns `None` for a photo without a position or a known day. A photo without a time of day counts as taken at
    /// noon.
    pub(super) fn of(shot: &'s Shot) -> Option<Self> {
        let position @ Position { lat, lon } =
            shot.position.filter(|_| shot.is_dated_to(Precision::Day))?;
        let is_exact = shot.taken.precision == Precision::Time;
        let wall_ms = if is_exact {
            shot.wall_ms()
        } else {
            shot.taken.unix_ms()
        };
        // Without a recorded offset, the clock is assumed to show the local time. When summer time begins or ends, one
        // hour has no single offset, so try two hours earlier. At sea, estimate the offset from the longitude.
        let clock_offset = shot.taken.offset_minutes.unwrap_or_else(|| {
            let mut offsets = [wall_ms, wall_ms - 2 * HOUR_MS].into_iter();
            let found = offsets.find_map(|ms| offset_of_wall(lat, lon, ms));
            found.unwrap_or((lon / 15.0).round() as i16 * 60)
        });
        let unix_ms = wall_ms - i64::from(clock_offset) * MINUTE_MS;
        // A camera that was placed by a track need not have been set to the local time zone.
        let local_offset = shot
            .is_placed_by_track
            .then(|| offset_at(lat, lon, unix_ms));
        Some(Self {
            shot,
            unix_ms,
            offset_minutes: local_offset.flatten().unwrap_or(clock_offset),
            position,
            trip: None,
        })
    }

    /// The local time at its position, which can differ from what the camera's clock showed.
    pub(crate) fn wall_ms(&self) -> i64 {
        self.unix_ms + i64::from(self.offset_minutes) * MINUTE_MS
    }

    /// Days since 1970, by the local time.
    pub(crate) fn day(&self) -> i64 {
        self.wall_ms().div_euclid(DAY_MS)
    }

    /// Whether its time of day is known.
    pub(crate) fn is_exact(&self) -> bool {
        self.shot.taken.precision == Precision::Time
    }

    /// The local time at this fix's UTC offset for the instant `unix_ms`.
    pub(crate) fn local(&self, unix_ms: i64) -> WallTime {
        WallTime {
            wall_ms: unix_ms + i64::from(self.offset_minutes) * MINUTE_MS,
            offset_minutes: Some(self.offset_minutes),
            precision: Precision::Time,
        }
    }

    /// The photo's id and its true local time, if the camera's clock showed another time.
    pub(super) fn corrected(&self) -> Option<(FileHash, WallTime)> {
        (self.is_exact() && self.wall_ms() != self.shot.wall_ms())
            .then(|| (self.shot.id, self.local(self.unix_ms)))
    }

    /// Whether one person can have taken this photo and then `later`. It is true if either lacks a time of day.
    pub(super) fn can_reach(&self, later: &Fix<'_>) -> bool {
        // Allow half an hour more, because positions and clocks are a little off, and photos are also taken in a plane.
        let available_ms = later.unix_ms - self.unix_ms + HOUR_MS / 2;
        available_ms >= travel_ms(self.position, later.position)
            || !self.is_exact()
            || !later.is_exact()
    }
}

/// The least time that a journey takes, by car or by plane.
pub(super) fn travel_ms(from: Position, to: Position) -> i64 {
    let km = km(from, to);
    let hours = (km / DRIVING_KM_PER_HOUR).min(BOARDING_HOURS + km / FLYING_KM_PER_HOUR);
    (hours * HOUR_MS as f64) as i64
}

/// The fixes whose instants lie in `span`. `fixes` must be sorted by instant.
pub(crate) fn during<'l, 's>(fixes: &'l [Fix<'s>], span: Range<i64>) -> &'l [Fix<'s>] {
    let rest = &fixes[fixes.partition_point(|fix| fix.unix_ms < span.start)..];
    &rest[..rest.partition_point(|fix| fix.unix_ms < span.end)]
}

/// The fix whose instant is nearest to `unix_ms`. `fixes` must be sorted by instant.
pub(crate) fn nearest<'l, 's>(fixes: &'l [Fix<'s>], unix_ms: i64) -> Option<&'l Fix<'s>> {
    let at = fixes.partition_point(|fix| fix.unix_ms < unix_ms);
    let around = &fixes[at.saturating_sub(1)..fixes.len().min(at + 1)];
    around
        .iter()
        .min_by_key(|fix| fix.unix_ms.abs_diff(unix_ms))
}
