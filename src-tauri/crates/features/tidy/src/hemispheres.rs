//! Proposes to correct positions whose files lack the letters for south or west, as some drones and programs write
//! them.
//!
//! A drone's photo of Sydney at 33.9° S then appears at 33.9° N, in the Pacific off Japan. If a phone took a photo in
//! Sydney within the same hour, the mirrored position is proposed on the card *places*.
//!
//! A *fix* is a photo with a position and a date, as in "GPS fix".

use kinfolio_catalog::Position;
use kinfolio_search::homes::km;

use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{DAY_MS, HOUR_MS, Shot, grouped};
use crate::whereabouts::{Fix, fixes_during};

/// Photos whose wall times are within this time of the suspect photo show where the family was.
const SAME_HOUR_MS: u64 = HOUR_MS.unsigned_abs();

/// A position is plausible if one of those photos was taken within this distance.
const NEAR_KM: f64 = 50.0;

/// Makes one proposal for each camera. `fixes` must be sorted by instant.
pub(crate) fn propose(fixes: &[Fix<'_>]) -> Vec<Proposal> {
    let topic = Card::Places.topic("");
    let suspects = fixes
        .iter()
        .filter(|fix| fix.shot.lacks_hemisphere && fix.shot.answer(topic).is_none());
    let moved = suspects.filter_map(|fix| {
        Some((
            fix.shot.camera.as_str(),
            (fix.shot, Step::Move(mirrored(fix, fixes)?)),
        ))
    });
    let by_camera = grouped(moved).into_iter();
    by_camera
        .map(|(camera, steps)| Proposal::new(Card::Places, Reason::Hemisphere, camera, steps))
        .collect()
}

/// The position of `suspect` mirrored into another hemisphere, if the mirrored position is plausible and the recorded
/// one is not.
fn mirrored(suspect: &Fix<'_>, fixes: &[Fix<'_>]) -> Option<Position> {
    // Compare wall times. The instant of `suspect` may be wrong, because its time zone came from its position.
    let is_same_hour = |shot: &Shot| {
        !shot.lacks_hemisphere && shot.wall_ms().abs_diff(suspect.shot.wall_ms()) <= SAME_HOUR_MS
    };
    let around = fixes_during(
        fixes,
        suspect.shot.wall_ms() - DAY_MS..suspect.shot.wall_ms() + DAY_MS,
    );
    let is_plausible = |position: &Position| {
        around
            .iter()
            .any(|fix| is_same_hour(fix.shot) && km(fix.position, *position) <= NEAR_KM)
    };
    let Position { lat, lon } = suspect.position;
    let mirror_images =
        [(-lat, lon), (lat, -lon), (-lat, -lon)].map(|(lat, lon)| Position { lat, lon });
    mirror_images
        .into_iter()
        .find(is_plausible)
        .filter(|_| !is_plausible(&suspect.position))
}
