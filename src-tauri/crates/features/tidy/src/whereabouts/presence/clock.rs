//! Works out what a camera's clock showed on a trip: the local time, or the time of another zone.
//!
//! For example, a family from Berlin takes its camera to New York and does not set the clock. Read as local time, the
//! camera's moments match none of the phone's. Read as the time of Berlin, they all match. [`best_fit`] tries such
//! explanations. It keeps the local time unless a recorded offset or good evidence says otherwise, because a wrong
//! answer would propose to change right times.
//!
//! A *moment* is a group of photos that were taken in quick succession.

use kinfolio_catalog::{Precision, WallTime};

use crate::moments::{self, MOMENT_MS};
use crate::shot::{HOUR_MS, MINUTE_MS, is_at_night};
use crate::whereabouts::fix::nearest;
use crate::whereabouts::trips::Trip;

/// The largest offset from UTC that is searched. Time zones reach 14 hours, and a clock may be a little off besides.
const ZONE_MAX_MS: i64 = 15 * HOUR_MS;

/// A smaller error is not worth a proposal.
const ERROR_MIN_MS: i64 = 45 * MINUTE_MS;

/// An explanation of what a camera's clock showed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Clock {
    /// The clock was right. It showed the local time, or the time of the offset that it records.
    Local,
    /// The clock showed the local time, but records another offset: somebody has set the time, and not the zone.
    LocalWithWrongOffset,
    /// The clock was this many milliseconds ahead of UTC, wherever the camera was.
    Fixed(i64),
}

/// How well a [`Clock`] explains the moments of a camera.
pub(super) struct ClockFit {
    pub(super) clock: Clock,
    /// How many of the camera's moments match a fix of the trip under this explanation.
    pub(super) matched: usize,
    /// Whether these are too many for chance: at least two, and at least a fifth of the moments on the trip.
    pub(super) is_convincing: bool,
    /// Whether several moments are at night by the camera's clock, and none is under this explanation.
    pub(super) avoids_night: bool,
}

impl Clock {
    /// Interprets the capture time of a photo on `trip`. Returns its instant in Unix milliseconds, and the local time
    /// that the photo should have.
    pub(super) fn interpret(self, time: WallTime, trip: &Trip<'_>) -> (i64, WallTime) {
        let nearest_fix = |unix_ms| nearest(&trip.fixes, unix_ms).unwrap_or(trip.last());
        let wall_ms = if time.precision == Precision::Time {
            time.wall_ms
        } else {
            time.unix_ms()
        };
        // The offset depends on the instant, and the instant on the offset, so approximate in two steps.
        let as_local = || {
            let roughly = wall_ms - i64::from(nearest_fix(wall_ms).offset_minutes) * MINUTE_MS;
            wall_ms - i64::from(nearest_fix(roughly).offset_minutes) * MINUTE_MS
        };
        match self {
            Self::Local if time.offset_minutes.is_none() => (as_local(), time),
            Self::Local => (time.unix_ms(), time),
            Self::LocalWithWrongOffset => (as_local(), nearest_fix(as_local()).local(as_local())),
            Self::Fixed(ahead_ms) => (
                wall_ms - ahead_ms,
                nearest_fix(wall_ms - ahead_ms).local(wall_ms - ahead_ms),
            ),
        }
    }
}

/// What is known about a camera during a trip.
pub(super) struct CameraFacts<'a> {
    /// The starts of its moments, by its own clock.
    pub(super) moments: &'a [i64],
    /// The UTC offset that it records, in minutes.
    pub(super) offset: Option<i16>,
    /// Whether a clock other than the local time is considered. That is so if people have to set the clock, and the
    /// camera does not record the local offset.
    pub(super) may_be_wrong: bool,
    /// Whether it is known to have been on the trip, so that only its clock is in question.
    pub(super) is_known_on_trip: bool,
}

/// Chooses the [`Clock`] that best explains the moments of `camera`, by comparing them with the fixes of `trip`. It
/// tries the recorded offset, or else `home_offset`, and then any other shift. The fallback is [`Clock::Local`].
pub(super) fn best_fit(
    camera: &CameraFacts<'_>,
    trip: &Trip<'_>,
    home_offset: Option<i16>,
) -> ClockFit {
    let &CameraFacts {
        moments: camera_moments,
        offset,
        may_be_wrong,
        is_known_on_trip,
    } = camera;
    let exact = trip.fixes.iter().filter(|fix| fix.is_exact());
    let instants = Vec::from_iter(exact.map(|fix| fix.unix_ms));
    let on_trip = |clock: Clock| {
        let times = camera_moments.iter().map(|&wall_ms| {
            clock.interpret(
                WallTime {
                    wall_ms,
                    ..WallTime::default()
                },
                trip,
            )
        });
        Vec::from_iter(
            times.filter(|(_, local)| is_known_on_trip || trip.span().contains(&local.wall_ms)),
        )
    };
    let fit_of = |clock: Clock| {
        let times = on_trip(clock);
        let matched = moments::count_matches(times.iter().map(|(unix_ms, _)| *unix_ms), &instants);
        ClockFit {
            clock,
            matched,
            is_convincing: matched >= 2 && 5 * matched >= times.len(),
            avoids_night: false,
        }
    };
    let local = fit_of(Clock::Local);
    let assumed_ahead_ms = offset
        .or(home_offset)
        .map(|minutes| i64::from(minutes) * MINUTE_MS);
    let differs_from_trip = |ahead_ms: &i64| {
        let differs =
            |minutes: i16| (ahead_ms - i64::from(minutes) * MINUTE_MS).abs() >= ERROR_MIN_MS / 2;
        may_be_wrong && trip.fixes.iter().any(|fix| differs(fix.offset_minutes))
    };
    // One explanation beats another with at least three more matches, and at least twice as many.
    let clearly_beats = |fit: &ClockFit, other: &ClockFit| {
        fit.is_convincing && fit.matched >= (other.matched + 3).max(2 * other.matched)
    };
    // First try the offset that the clock most likely had, unless that is the trip's own offset.
    if let Some(mut fixed) = assumed_ahead_ms
        .filter(differs_from_trip)
        .map(Clock::Fixed)
        .map(fit_of)
    {
        let at_night = |times: &[i64]| times.iter().filter(|ms| is_at_night(**ms)).count();
        let there_ms = Vec::from_iter(on_trip(fixed.clock).iter().map(|(_, local)| local.wall_ms));
        let nights_min = if is_known_on_trip {
            2
        } else {
            3.max(camera_moments.len() / 6)
        };
        fixed.avoids_night = at_night(camera_moments) >= nights_min
            && at_night(&there_ms) == 0
            && local.matched <= fixed.matched;
        let is_better = is_known_on_trip && fixed.matched >= 2 && local.matched == 0;
        // A recorded offset is believed, unless the moments clearly match better as local times.
        if offset.is_some()
            && clearly_beats(&local, &fixed)
            && (is_known_on_trip || local.matched >= 5)
        {
            return ClockFit {
                clock: Clock::LocalWithWrongOffset,
                ..local
            };
        }
        if offset.is_some() || is_better || fixed.avoids_night || clearly_beats(&fixed, &local) {
            return fixed;
        }
    }
    // Then search for any other constant error.
    let found = may_be_wrong.then(|| {
        moments::best_shift(
            camera_moments,
            &moments::from_times(instants.iter().copied()),
            -ZONE_MAX_MS..ZONE_MAX_MS,
        )
    });
    let found = found.flatten().map(|shift_ms| {
        // A shift within five minutes of a multiple of half an hour is a time zone, so round it. The shift leads from
        // the clock to UTC, so the clock is ahead by its negative.
        let zone_shift_ms = moments::rounded(shift_ms, HOUR_MS / 2);
        -if (shift_ms - zone_shift_ms).abs() < MOMENT_MS / 2 {
            zone_shift_ms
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
    let other = found.filter(is_wrong).map(Clock::Fixed).map(fit_of);
    other
        .filter(|other| clearly_beats(other, &local))
        .unwrap_or(local)
}
