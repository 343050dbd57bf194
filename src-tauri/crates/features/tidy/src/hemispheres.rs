//! Positions that have lost their letters for south and west, as some drones and programs write them.

use kinfolio_catalog::Position;
use kinfolio_search::homes::km;

use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{DAY_MS, HOUR_MS, Shot, grouped};
use crate::whereabouts::{Fix, fixes_during};

/// The photos within this time say where the family was.
const WITHIN_MS: u64 = HOUR_MS.unsigned_abs();

/// A position within this distance of one of them fits.
const NEAR_KM: f64 = 50.0;

pub(crate) fn propose(fixes: &[Fix<'_>]) -> Vec<Proposal> {
    let topic = Card::Places.topic("");
    let open = fixes
        .iter()
        .filter(|fix| fix.shot.lacks_hemisphere && fix.shot.answer(topic).is_none());
    let moved = open.filter_map(|fix| {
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

/// The position in another hemisphere, if only that is near the other photos of the same hour.
fn mirrored(own: &Fix<'_>, fixes: &[Fix<'_>]) -> Option<Position> {
    // Its own instant may be wrong too, because its position has given it its time zone.
    let is_then =
        |shot: &Shot| !shot.lacks_hemisphere && shot.ms().abs_diff(own.shot.ms()) <= WITHIN_MS;
    let around = fixes_during(fixes, own.shot.ms() - DAY_MS..own.shot.ms() + DAY_MS);
    let fits = |position: &Position| {
        around
            .iter()
            .any(|fix| is_then(fix.shot) && km(fix.position, *position) <= NEAR_KM)
    };
    let Position { lat, lon } = own.position;
    let others = [(-lat, lon), (lat, -lon), (-lat, -lon)].map(|(lat, lon)| Position { lat, lon });
    others
        .into_iter()
        .find(fits)
        .filter(|_| !fits(&own.position))
}
