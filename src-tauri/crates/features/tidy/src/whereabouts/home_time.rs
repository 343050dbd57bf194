//! Notices a phone that has stayed on the time of home, as one in flight mode does. Its photos have positions.
//!
//! | its files have | the sign |
//! |---|---|
//! | an offset from UTC | That is the offset of home, and their positions lie in another zone. |
//! | the satellites' time | That differs from its clock by an offset which the phone has had before. |
//! | neither | Its days are shifted into the night, and are not if its clock is read as the time of home. |
//!
//! One photo proves nothing: the satellites' time may be from an old fix, and a phone that has just landed has not
//! found a network yet. So several photos of more than an hour have to agree.

use std::collections::BTreeSet;

use kinfolio_places::offset_at;
use kinfolio_search::homes::Homes;

use super::fix::Fix;
use crate::devices::Device;
use crate::hashing::{HashMap, HashSet};
use crate::moments;
use crate::shot::{DAY_MS, HOUR_MS, MINUTE_MS, grouped, is_at_night};

/// Photos that are further apart are judged separately.
const PAUSE_DAYS: i64 = 3;

/// What a fix would be if its clock showed the time of home.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Suspicion {
    sign: Sign,
    /// The offsets of the clock and of the place, in minutes.
    clock: i16,
    there: i16,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Sign {
    Offset,
    Satellites,
    Nights,
}

/// Corrects the instants and offsets of such fixes. They are in the order of their local times.
pub(super) fn correct(fixes: &mut [Fix<'_>], homes: &Homes) {
    let mut had = HashSet::default();
    let mut home_offsets = HashMap::default();
    let mut suspects = Vec::new();
    for (at, fix) in fixes.iter().enumerate() {
        let camera = &fix.shot.camera;
        had.insert((camera, fix.offset_minutes));
        let home_offset = || {
            *home_offsets.entry(fix.day()).or_insert_with(|| {
                let home = homes.at(fix.wall_ms()).first()?;
                offset_at(home.lat, home.lon, fix.unix_ms)
            })
        };
        let found = suspicion(fix, homes, home_offset, |offset| {
            had.contains(&(camera, offset))
        });
        suspects.extend(found.map(|found| ((camera, found), at)));
    }
    for ((_, found), all) in grouped(suspects) {
        let runs = all.chunk_by(|&one, &next| fixes[next].day() - fixes[one].day() <= PAUSE_DAYS);
        let is_proven = |run: &&[usize]| {
            let times = Vec::from_iter(run.iter().map(|&at| fixes[at].shot.ms()));
            let is_lasting = times.len() >= 3 && times[times.len() - 1] - times[0] > HOUR_MS;
            is_lasting && (found.sign != Sign::Nights || is_shifted_into_nights(&times, found))
        };
        for at in runs.filter(is_proven).collect::<Vec<_>>().concat() {
            fixes[at].unix_ms = fixes[at].shot.ms() - i64::from(found.clock) * MINUTE_MS;
            fixes[at].offset_minutes = found.there;
        }
    }
}

/// `has_had` says whether the camera has had an offset before.
fn suspicion(
    fix: &Fix<'_>,
    homes: &Homes,
    home_offset: impl FnOnce() -> Option<i16>,
    has_had: impl Fn(i16) -> bool,
) -> Option<Suspicion> {
    let shot = fix.shot;
    if shot.source.is_none() || shot.is_tracked || !fix.is_exact() {
        return None;
    }
    let there = fix.offset_minutes;
    // Some phones write their local time as the satellites' time, which gives the offset 0.
    let (sign, clock, there) = match (shot.satellite_offset, shot.taken.offset_minutes) {
        (Some(clock), _) if clock != 0 => (
            Sign::Satellites,
            Some(clock).filter(|own| has_had(*own))?,
            there,
        ),
        _ if !homes.is_away(fix.wall_ms(), fix.position) => return None,
        (_, None) => (Sign::Nights, home_offset()?, there),
        // On other cameras, people often set the time and leave the zone.
        (_, Some(own)) if shot.device == Device::Phone && home_offset() == Some(own) => (
            Sign::Offset,
            own,
            offset_at(fix.position.lat, fix.position.lon, fix.unix_ms)?,
        ),
        _ => return None,
    };
    (clock != there).then_some(Suspicion { sign, clock, there })
}

/// One night can be a party or a flight, so it takes two.
fn is_shifted_into_nights(times: &[i64], Suspicion { clock, there, .. }: Suspicion) -> bool {
    let shift_ms = i64::from(there - clock) * MINUTE_MS;
    let moments = moments::of(times.iter().copied());
    let at_night = Vec::from_iter(moments.iter().filter(|ms| is_at_night(**ms)));
    let nights = BTreeSet::from_iter(at_night.iter().map(|ms| ms.div_euclid(DAY_MS)));
    let still_at_night = moments
        .iter()
        .filter(|ms| is_at_night(*ms + shift_ms))
        .count();
    nights.len() >= 2
        && at_night.len() >= 3.max(moments.len() / 6)
        && 10 * still_at_night <= at_night.len()
}
