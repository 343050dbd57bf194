//! Cameras whose clocks were reset, or were left in another time zone.
//!
//! A family takes out its camera and its phones at the same moments. So the right correction is the one after which
//! far more of the camera's moments meet one of a phone than after any other.

use std::ops::Range;

use kinfolio_catalog::{Guess, GuessSource, Precision, WallTime};
use kinfolio_environment::now_ms;
use kinfolio_formats::folder_name;
use kinfolio_formats::taken::is_near_factory_date;

use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{DAY_MS, Dating, HOUR_MS, MINUTE_MS, Shot, during, grouped};
use crate::trips::Trip;

/// Photos within this time are one moment.
const MOMENT_MS: i64 = 10 * MINUTE_MS;

/// Fewer moments can meet by chance.
const MATCHES_MIN: usize = 5;

/// Most moments of the camera, and of the phones, that are compared.
const MOMENTS_MAX: (usize, usize) = (60, 2_000);

const ZONE_MAX_MS: i64 = 14 * HOUR_MS;
const YEAR_MS: i64 = 365 * DAY_MS;

pub(crate) fn propose(shots: &[&Shot], trips: &[Trip<'_>]) -> Vec<Proposal> {
    let topic = Card::Clocks.topic("");
    let is_open = |shot: &Shot| {
        shot.dating == Dating::Camera
            && shot.is_known_to(Precision::Time)
            && !shot.camera.is_empty()
            && shot.position.is_none()
            && shot.answer(topic).is_none()
    };
    let mut proposals = Vec::new();
    let early = shots
        .iter()
        .filter(|shot| is_near_factory_date(shot.ms()) && is_open(shot));
    let early = grouped(early.map(|shot| ((&shot.camera, shot.folder()), *shot)));
    if !early.is_empty() {
        let others: Vec<_> = shots
            .iter()
            .copied()
            .filter(|shot| shot.is_known_to(Precision::Time) && !is_near_factory_date(shot.ms()))
            .collect();
        let by_folder = grouped(others.iter().map(|shot| (shot.folder(), *shot)));
        let by_camera = grouped(others.iter().map(|shot| (&shot.camera, *shot)));
        for ((camera, folder), mut suspects) in early {
            // A camera that was in use in that year may be right.
            let own = by_camera.get(camera).map_or(&[][..], Vec::as_slice);
            let ms = suspects[0].ms();
            if during(own, ms - YEAR_MS..ms + YEAR_MS).is_empty() {
                suspects.sort_by_cached_key(|shot| shot.series());
                // The clock begins again with each new battery.
                let runs = suspects.chunk_by(|one, next| one.ms() <= next.ms());
                proposals.extend(runs.filter_map(|run| {
                    after_reset(
                        run,
                        by_folder.get(folder).map_or(&[], Vec::as_slice),
                        &others,
                    )
                }));
            }
        }
    }
    for trip in trips {
        let around = during(
            shots,
            trip.span().start - ZONE_MAX_MS..trip.span().end + ZONE_MAX_MS,
        );
        let open = around
            .iter()
            .filter(|shot| is_open(shot) && !is_near_factory_date(shot.ms()));
        proposals.extend(
            grouped(open.map(|shot| (&shot.camera, *shot)))
                .into_values()
                .filter_map(|own| in_other_zone(own, trip)),
        );
    }
    proposals
}

fn in_other_zone(mut own: Vec<&Shot>, trip: &Trip<'_>) -> Option<Proposal> {
    if trip.0.iter().any(|shot| shot.camera == own[0].camera) {
        return None;
    }
    let found = best_shift(&own, &trip.0, -ZONE_MAX_MS..ZONE_MAX_MS)?;
    let zones = rounded(found, HOUR_MS / 2);
    let shift_ms = if (found - zones).abs() < MOMENT_MS / 2 {
        zones
    } else {
        found
    };
    // At home, before and after, the clock was right.
    own.retain(|shot| trip.span().contains(&(shot.ms() + shift_ms)));
    (shift_ms.abs() >= 45 * MINUTE_MS && !own.is_empty())
        .then(|| shifted(&own, Reason::ClockOff, shift_ms))
}

/// `beside` are the photos with a plausible time in the same folder, and `others` those in all folders.
fn after_reset(run: &[&Shot], beside: &[&Shot], others: &[&Shot]) -> Option<Proposal> {
    let first = run.first()?;
    let last = run.last()?;
    let named = folder_name::date(first.folder(), now_ms());
    if named.is_some_and(|date| (date.wall_ms - first.ms()).abs() < YEAR_MS) {
        return None;
    }
    let aligned = |span: Range<i64>| best_shift(run, during(others, span), YEAR_MS..i64::MAX);
    let numbered = || {
        let own = beside.iter().filter(|shot| shot.camera == first.camera);
        let own: Vec<_> = own.map(|shot| (shot.series(), shot.ms())).collect();
        let from = first.series();
        let to = last.series();
        let before = own.iter().filter(|(series, _)| *series < from).max();
        let after = own.iter().filter(|(series, _)| *series > to).min();
        let before = before.map(|(_, ms)| *ms);
        let after = after.map(|(_, ms)| *ms);
        let start = before.or(after.map(|ms| ms - YEAR_MS))?;
        aligned(start..after.unwrap_or(start + YEAR_MS))
    };
    let find = || {
        best_shift(run, beside, YEAR_MS..i64::MAX)
            .or_else(|| aligned(named?.possible_ms()))
            .or_else(numbered)
    };
    if let Some(shift_ms) = (moments(run, MATCHES_MIN).len() == MATCHES_MIN)
        .then(find)
        .flatten()
    {
        return Some(shifted(run, Reason::ClockReset, shift_ms));
    }
    let step = named.map_or(Step::Ask, |value| {
        Step::Date(Guess {
            value,
            source: GuessSource::Clock,
        })
    });
    Some(Proposal::new(
        Card::Clocks,
        Reason::ClockReset,
        &first.camera,
        run.iter().map(|shot| (*shot, step)),
    ))
}

fn shifted(shots: &[&Shot], reason: Reason, shift_ms: i64) -> Proposal {
    let steps = shots.iter().map(|shot| {
        let value = WallTime {
            wall_ms: shot.ms() + shift_ms,
            offset_minutes: None,
            ..shot.taken
        };
        (
            *shot,
            Step::Date(Guess {
                value,
                source: GuessSource::Clock,
            }),
        )
    });
    Proposal {
        shift_ms: Some(shift_ms),
        ..Proposal::new(Card::Clocks, reason, &shots[0].camera, steps)
    }
}

/// What to add to the times of `own` so that they meet those of `others`, in whole minutes, if one answer stands out.
fn best_shift(own: &[&Shot], others: &[&Shot], allowed: Range<i64>) -> Option<i64> {
    let own = moments(own, MOMENTS_MAX.0);
    let others = moments(others, MOMENTS_MAX.1);
    let mut shifts: Vec<_> = own
        .iter()
        .flat_map(|ms| others.iter().map(move |other| other - ms))
        .filter(|shift| allowed.contains(shift))
        .collect();
    shifts.sort_unstable();
    let votes = (0..shifts.len()).map(|at| {
        let count = shifts[at..]
            .iter()
            .take_while(|shift| **shift < shifts[at] + MOMENT_MS)
            .count();
        (count, shifts[at + count / 2])
    });
    let (count, best) = votes.clone().max()?;
    let second = votes
        .filter(|(_, shift)| (shift - best).abs() > 2 * MOMENT_MS)
        .max()
        .map_or(0, |(count, _)| count);
    (count >= MATCHES_MIN
        && 3 * count >= own.len()
        && count >= second + 3
        && 2 * count >= 3 * second)
        .then(|| rounded(best, MINUTE_MS))
}

/// When each of the first moments began.
fn moments(shots: &[&Shot], limit: usize) -> Vec<i64> {
    shots
        .chunk_by(|one, next| next.ms() - one.ms() <= MOMENT_MS)
        .map(|moment| moment[0].ms())
        .take(limit)
        .collect()
}

fn rounded(ms: i64, unit: i64) -> i64 {
    (ms + unit / 2).div_euclid(unit) * unit
}
