//! Finds photos with positions from a phone that stayed on the time of home while abroad, as a phone in flight mode
//! does, and corrects their fixes.
//!
//! For example, a phone from Berlin takes a photo in New York at 10:00, and dates it 16:00. Uncorrected, that fix would
//! be six hours off, and would mislead the rules for every camera beside it. The [`Sign`] of the error depends on what
//! the files record:
//!
//! | the files have | the sign |
//! |---|---|
//! | an offset from UTC | The offset is that of home, but the positions lie in another zone. |
//! | the GPS time | The clock differs from it by an offset that the phone had before, and not by the local one. |
//! | neither | Many photos are dated at night, and would not be if the clock showed the time of home. |
//!
//! One photo proves nothing: its GPS time may be stale, and a phone that has just landed has not found a network yet.
//! So at least three photos that span more than an hour have to agree.
//!
//! A *fix* is a photo with a position and a date, as in "GPS fix".

use std::collections::BTreeSet;

use kinfolio_places::offset_at;
use kinfolio_search::homes::Homes;

use super::fix::Fix;
use crate::camera_kinds::CameraKind;
use crate::hashing::{HashMap, HashSet};
use crate::moments;
use crate::shot::{DAY_MS, HOUR_MS, MINUTE_MS, grouped, is_at_night};

/// Suspect photos that are more than this many days apart form separate runs, and each run needs its own proof.
const RUN_PAUSE_DAYS_MAX: i64 = 3;

/// The hypothesis that a fix's clock showed the time of another zone.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Suspicion {
    sign: Sign,
    /// The UTC offset that the clock was on, in minutes.
    clock_offset: i16,
    /// The UTC offset at the photo's position, in minutes.
    local_offset: i16,
}

/// The kind of evidence. The variants are in the order of the table in the module's description.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Sign {
    Offset,
    Satellites,
    Nights,
}

/// Corrects the instants and offsets of the fixes whose clocks were on the time of home. `fixes` must be sorted by wall
/// time. The caller has to sort them by instant afterwards.
pub(super) fn correct(fixes: &mut [Fix<'_>], homes: &Homes) {
    let mut offsets_seen = HashSet::default();
    let mut home_offsets = HashMap::default();
    let mut suspects = Vec::new();
    for (at, fix) in fixes.iter().enumerate() {
        let camera = &fix.shot.camera;
        offsets_seen.insert((camera, fix.offset_minutes));
        let home_offset = || {
            *home_offsets.entry(fix.day()).or_insert_with(|| {
                let home = homes.at(fix.wall_ms()).first()?;
                offset_at(home.lat, home.lon, fix.unix_ms)
            })
        };
        let found = suspicion(fix, homes, home_offset, |offset| {
            offsets_seen.contains(&(camera, offset))
        });
        suspects.extend(found.map(|found| ((camera, found), at)));
    }
    for ((_, found), indexes) in grouped(suspects) {
        let runs = indexes.chunk_by(|&previous, &next| {
            fixes[next].day() - fixes[previous].day() <= RUN_PAUSE_DAYS_MAX
        });
        let is_proven = |run: &&[usize]| {
            let times = Vec::from_iter(run.iter().map(|&at| fixes[at].shot.wall_ms()));
            let is_lasting = times.len() >= 3 && times[times.len() - 1] - times[0] > HOUR_MS;
            is_lasting && (found.sign != Sign::Nights || is_shifted_into_nights(&times, found))
        };
        for at in runs.filter(is_proven).collect::<Vec<_>>().concat() {
            fixes[at].unix_ms =
                fixes[at].shot.wall_ms() - i64::from(found.clock_offset) * MINUTE_MS;
            fixes[at].offset_minutes = found.local_offset;
        }
    }
}

/// Returns a suspicion if `fix`, taken alone, may be from a clock on another zone's time. `home_offset` gives the UTC
/// offset at home on that day, and `has_had` says whether the camera has had an offset before.
fn suspicion(
    fix: &Fix<'_>,
    homes: &Homes,
    home_offset: impl FnOnce() -> Option<i16>,
    has_had: impl Fn(i16) -> bool,
) -> Option<Suspicion> {
    let shot = fix.shot;
    // A time that was set or corrected stays. A position from a track says nothing about the camera's own zone.
    if shot.source.is_none() || shot.is_placed_by_track || !fix.is_exact() {
        return None;
    }
    let local_offset = fix.offset_minutes;
    // A GPS offset of 0 is ignored, because some phones write their local time as the GPS time.
    let (sign, clock_offset, local_offset) =
        match (shot.satellite_offset, shot.taken.offset_minutes) {
            (Some(clock_offset), _) if clock_offset != 0 => (
                Sign::Satellites,
                Some(clock_offset).filter(|offset| has_had(*offset))?,
                local_offset,
            ),
            _ if !homes.is_away(fix.wall_ms(), fix.position) => return None,
            (_, None) => (Sign::Nights, home_offset()?, local_offset),
            // Only a phone's offset counts. On other cameras, people often set the time and leave the zone.
            (_, Some(offset))
                if shot.camera_kind == CameraKind::Phone && home_offset() == Some(offset) =>
            {
                (
                    Sign::Offset,
                    offset,
                    offset_at(fix.position.lat, fix.position.lon, fix.unix_ms)?,
                )
            }
            _ => return None,
        };
    (clock_offset != local_offset).then_some(Suspicion {
        sign,
        clock_offset,
        local_offset,
    })
}

/// Whether the wall times `times` fall into the night suspiciously often, and the correction moves nearly all of them
/// out of it. One night can be a party or a flight, so it takes two.
fn is_shifted_into_nights(
    times: &[i64],
    Suspicion {
        clock_offset,
        local_offset,
        ..
    }: Suspicion,
) -> bool {
    let shift_ms = i64::from(local_offset - clock_offset) * MINUTE_MS;
    let moments = moments::from_times(times.iter().copied());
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
