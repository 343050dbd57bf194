//! What the clock of a camera showed on a trip.

use kinfolio_catalog::{Precision, WallTime};

use crate::moments::{self, MOMENT_MS};
use crate::shot::{HOUR_MS, MINUTE_MS, is_at_night};
use crate::whereabouts::fix::nearest;
use crate::whereabouts::trips::Trip;

/// No clock on Earth is further from UTC, and a camera's may be a little off besides.
const ZONE_MAX_MS: i64 = 15 * HOUR_MS;

/// A smaller error is not worth a proposal.
const ERROR_MIN_MS: i64 = 45 * MINUTE_MS;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Clock {
    /// The local time, or the one that its recorded offset says.
    Local,
    /// The local time, although it records another offset: somebody has set the time, and not the zone.
    LocalWithWrongOffset,
    /// UTC and this many milliseconds, wherever it was.
    Fixed(i64),
}

/// The best explanation for the moments of a camera.
pub(super) struct Reading {
    pub(super) clock: Clock,
    /// How many of them then meet one of the travellers'.
    pub(super) met: usize,
    /// Whether these are too many for chance.
    pub(super) is_convincing: bool,
    /// Whether only this explanation keeps the photos out of the night.
    pub(super) is_by_daylight: bool,
}

impl Clock {
    /// The instant of a photo in Unix milliseconds, and the time that it should have.
    pub(super) fn read(self, time: WallTime, trip: &Trip<'_>) -> (i64, WallTime) {
        let there = |unix_ms| nearest(&trip.fixes, unix_ms).unwrap_or(trip.last());
        let wall_ms = if time.precision == Precision::Time {
            time.wall_ms
        } else {
            time.unix_ms()
        };
        let as_local = || {
            let roughly = wall_ms - i64::from(there(wall_ms).offset_minutes) * MINUTE_MS;
            wall_ms - i64::from(there(roughly).offset_minutes) * MINUTE_MS
        };
        match self {
            Self::Local if time.offset_minutes.is_none() => (as_local(), time),
            Self::Local => (time.unix_ms(), time),
            Self::LocalWithWrongOffset => (as_local(), there(as_local()).local(as_local())),
            Self::Fixed(ahead_ms) => (
                wall_ms - ahead_ms,
                there(wall_ms - ahead_ms).local(wall_ms - ahead_ms),
            ),
        }
    }
}

/// What is known about a camera.
pub(super) struct Camera<'a> {
    /// By its own clock.
    pub(super) moments: &'a [i64],
    /// The one that it records.
    pub(super) offset: Option<i16>,
    /// Whether people have to set its clock, and it does not record the local offset.
    pub(super) may_be_wrong: bool,
    /// Whether it is known to have been on the trip, so that only its clock is in question.
    pub(super) came_along: bool,
}

/// Compares the moments of a camera with the fixes of a trip.
pub(super) fn compare(camera: &Camera<'_>, trip: &Trip<'_>, home_offset: Option<i16>) -> Reading {
    let &Camera {
        moments: own,
        offset,
        may_be_wrong,
        came_along,
    } = camera;
    let exact = trip.fixes.iter().filter(|fix| fix.is_exact());
    let instants = Vec::from_iter(exact.map(|fix| fix.unix_ms));
    let on_trip = |clock: Clock| {
        let times = own.iter().map(|&wall_ms| {
            clock.read(
                WallTime {
                    wall_ms,
                    ..WallTime::default()
                },
                trip,
            )
        });
        Vec::from_iter(
            times.filter(|(_, local)| came_along || trip.span().contains(&local.wall_ms)),
        )
    };
    let reading = |clock: Clock| {
        let times = on_trip(clock);
        let met = moments::meetings(times.iter().map(|(unix_ms, _)| *unix_ms), &instants);
        Reading {
            clock,
            met,
            is_convincing: met >= 2 && 5 * met >= times.len(),
            is_by_daylight: false,
        }
    };
    let local = reading(Clock::Local);
    let assumed = offset
        .or(home_offset)
        .map(|minutes| i64::from(minutes) * MINUTE_MS);
    let is_other = |ahead_ms: &i64| {
        let differs =
            |minutes: i16| (ahead_ms - i64::from(minutes) * MINUTE_MS).abs() >= ERROR_MIN_MS / 2;
        may_be_wrong && trip.fixes.iter().any(|fix| differs(fix.offset_minutes))
    };
    let is_clear = |one: &Reading, other: &Reading| {
        one.is_convincing && one.met >= (other.met + 3).max(2 * other.met)
    };
    if let Some(mut fixed) = assumed.filter(is_other).map(Clock::Fixed).map(reading) {
        let at_night = |times: &[i64]| times.iter().filter(|ms| is_at_night(**ms)).count();
        let there = Vec::from_iter(on_trip(fixed.clock).iter().map(|(_, local)| local.wall_ms));
        let nights_min = if came_along { 2 } else { 3.max(own.len() / 6) };
        fixed.is_by_daylight =
            at_night(own) >= nights_min && at_night(&there) == 0 && local.met <= fixed.met;
        let is_better = came_along && fixed.met >= 2 && local.met == 0;
        if offset.is_some() && is_clear(&local, &fixed) && (came_along || local.met >= 5) {
            return Reading {
                clock: Clock::LocalWithWrongOffset,
                ..local
            };
        }
        if offset.is_some() || is_better || fixed.is_by_daylight || is_clear(&fixed, &local) {
            return fixed;
        }
    }
    let found = may_be_wrong.then(|| {
        moments::best_shift(
            own,
            &moments::of(instants.iter().copied()),
            -ZONE_MAX_MS..ZONE_MAX_MS,
        )
    });
    let found = found.flatten().map(|shift_ms| {
        let zones = moments::rounded(shift_ms, HOUR_MS / 2);
        -if (shift_ms - zones).abs() < MOMENT_MS / 2 {
            zones
        } else {
            shift_ms
        }
    });
    let is_wrong = |ahead_ms: &i64| {
        let error = |minutes: i16| (ahead_ms - i64::from(minutes) * MINUTE_MS).abs();
        trip.fixes
            .iter()
            .any(|fix| error(fix.offset_minutes) >= ERROR_MIN_MS)
    };
    let other = found.filter(is_wrong).map(Clock::Fixed).map(reading);
    other
        .filter(|other| is_clear(other, &local))
        .unwrap_or(local)
}
