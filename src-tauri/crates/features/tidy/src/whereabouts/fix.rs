//! A photo whose instant and position are known.

use std::ops::Range;

use kinfolio_catalog::{FileHash, Position, Precision, WallTime};
use kinfolio_places::{offset_at, offset_of_wall};
use kinfolio_search::homes::km;

use crate::shot::{DAY_MS, HOUR_MS, MINUTE_MS, Shot};

const DRIVING_KM_PER_HOUR: f64 = 150.0;
const FLYING_KM_PER_HOUR: f64 = 1000.0;
/// The least time that is spent at airports.
const BOARDING_HOURS: f64 = 1.0;

#[derive(Clone, Copy)]
pub(crate) struct Fix<'s> {
    pub(crate) shot: &'s Shot,
    pub(crate) unix_ms: i64,
    /// That of the local time there.
    pub(crate) offset_minutes: i16,
    pub(crate) position: Position,
    /// The number of its trip; `None` at home.
    pub(crate) trip: Option<usize>,
}

impl<'s> Fix<'s> {
    /// A photo of which only the day is known counts as taken at noon.
    pub(super) fn of(shot: &'s Shot) -> Option<Self> {
        let position @ Position { lat, lon } =
            shot.position.filter(|_| shot.is_known_to(Precision::Day))?;
        let is_exact = shot.taken.precision == Precision::Time;
        let wall_ms = if is_exact {
            shot.ms()
        } else {
            shot.taken.unix_ms()
        };
        // The hour that occurs twice has no offset, and neither has the sea.
        let own = shot.taken.offset_minutes.unwrap_or_else(|| {
            let mut offsets = [wall_ms, wall_ms - 2 * HOUR_MS].into_iter();
            let found = offsets.find_map(|ms| offset_of_wall(lat, lon, ms));
            found.unwrap_or((lon / 15.0).round() as i16 * 60)
        });
        let unix_ms = wall_ms - i64::from(own) * MINUTE_MS;
        let there = shot.is_tracked.then(|| offset_at(lat, lon, unix_ms));
        Some(Self {
            shot,
            unix_ms,
            offset_minutes: there.flatten().unwrap_or(own),
            position,
            trip: None,
        })
    }

    pub(crate) fn wall_ms(&self) -> i64 {
        self.unix_ms + i64::from(self.offset_minutes) * MINUTE_MS
    }

    /// Days since 1970, by the local time.
    pub(crate) fn day(&self) -> i64 {
        self.wall_ms().div_euclid(DAY_MS)
    }

    pub(crate) fn is_exact(&self) -> bool {
        self.shot.taken.precision == Precision::Time
    }

    /// The time that the clocks there showed at an instant.
    pub(crate) fn local(&self, unix_ms: i64) -> WallTime {
        WallTime {
            wall_ms: unix_ms + i64::from(self.offset_minutes) * MINUTE_MS,
            offset_minutes: Some(self.offset_minutes),
            precision: Precision::Time,
        }
    }

    /// Its local time, if its camera was in another zone.
    pub(super) fn corrected(&self) -> Option<(FileHash, WallTime)> {
        (self.is_exact() && self.wall_ms() != self.shot.ms())
            .then(|| (self.shot.id, self.local(self.unix_ms)))
    }

    /// Whether one person can have taken this photo and a later one.
    pub(super) fn can_reach(&self, later: &Fix<'_>) -> bool {
        // Positions and clocks are a little off, and photos are also taken in a plane.
        let available_ms = later.unix_ms - self.unix_ms + HOUR_MS / 2;
        available_ms >= travel_ms(self.position, later.position)
            || !self.is_exact()
            || !later.is_exact()
    }
}

/// The least time that a journey takes.
pub(super) fn travel_ms(from: Position, to: Position) -> i64 {
    let km = km(from, to);
    let hours = (km / DRIVING_KM_PER_HOUR).min(BOARDING_HOURS + km / FLYING_KM_PER_HOUR);
    (hours * HOUR_MS as f64) as i64
}

/// The part of a list in the order of the instants that lies in a span of Unix milliseconds.
pub(crate) fn during<'l, 's>(fixes: &'l [Fix<'s>], span: Range<i64>) -> &'l [Fix<'s>] {
    let rest = &fixes[fixes.partition_point(|fix| fix.unix_ms < span.start)..];
    &rest[..rest.partition_point(|fix| fix.unix_ms < span.end)]
}

/// The one in such a list that is nearest to an instant.
pub(crate) fn nearest<'l, 's>(fixes: &'l [Fix<'s>], unix_ms: i64) -> Option<&'l Fix<'s>> {
    let at = fixes.partition_point(|fix| fix.unix_ms < unix_ms);
    let around = &fixes[at.saturating_sub(1)..fixes.len().min(at + 1)];
    around
        .iter()
        .min_by_key(|fix| fix.unix_ms.abs_diff(unix_ms))
}
