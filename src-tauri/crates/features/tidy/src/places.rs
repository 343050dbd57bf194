//! Positions for the photos of a camera without GPS, from a track or from photos of the same minutes.

use kinfolio_catalog::{FileHash, Guess, GuessSource, Position, Precision, WallTime};
use kinfolio_search::homes::km;

use crate::devices::Device;
use crate::hashing::HashMap;
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{MINUTE_MS, Shot, during, grouped};
use crate::tracks::Track;
use crate::whereabouts::{Fix, Whereabouts};

/// A photo counts within this time if there is one on both sides, and otherwise within half of it.
const WITHIN_MS: u64 = 30 * MINUTE_MS.unsigned_abs();

/// If positions of that time are further apart, people were travelling, or were not together.
const SAME_PLACE_KM: f64 = 5.0;

/// Photos that are compared on each side.
const COMPARED_MAX: usize = 6;

pub(crate) fn propose(
    shots: &[&Shot],
    tracks: &[&Track],
    whereabouts: &Whereabouts<'_>,
) -> Vec<Proposal> {
    let topic = Card::Places.topic("");
    let clocks = Card::Clocks.topic("");
    let is_open = |shot: &&Shot| {
        // A position would hide that the clock of a camera without an offset has still to be corrected.
        let waits = || {
            whereabouts.corrected_time(shot).is_some()
                && shot.taken.offset_minutes.is_none()
                && shot.answer(clocks).is_none()
        };
        shot.lacks_position
            && shot.is_known_to(Precision::Time)
            && shot.is_from_camera()
            && shot.answer(topic).is_none()
            && !waits()
    };
    let open: Vec<_> = shots.iter().copied().filter(is_open).collect();
    let tracked = on_tracks(&open, tracks, whereabouts);
    let guesses = open.into_iter().filter_map(|shot| {
        let (reason, source, value) = match tracked.get(&shot.id) {
            Some(position) => (Reason::Track, GuessSource::Track, (*position)?),
            None => (
                Reason::Neighbours,
                GuessSource::Neighbours,
                among_photos(shot, whereabouts)?,
            ),
        };
        Some((reason, (shot, Guess { value, source })))
    });
    let mut proposals = Vec::new();
    for (reason, guesses) in grouped(guesses) {
        for stay in guesses.chunk_by(|one, next| {
            next.0.day() - one.0.day() <= 2 && km(one.1.value, next.1.value) <= 4.0 * SAME_PLACE_KM
        }) {
            let Position { lat, lon } = stay[stay.len() / 2].1.value;
            let name = kinfolio_places::place(lat, lon)
                .name(None)
                .unwrap_or_default();
            let steps = stay
                .iter()
                .map(|(shot, guess)| (*shot, Step::Place(*guess)));
            proposals.push(Proposal::new(Card::Places, reason, &name, steps));
        }
    }
    proposals
}

/// The positions of the photos that a track covers. It is `None` if two tracks disagree.
fn on_tracks(
    shots: &[&Shot],
    tracks: &[&Track],
    whereabouts: &Whereabouts<'_>,
) -> HashMap<FileHash, Option<Position>> {
    let mut found = HashMap::default();
    for track in tracks {
        let local = track.as_local_time(shots, &whereabouts.fixes);
        let track = local.as_ref().unwrap_or(track);
        for shot in during(shots, track.reach()) {
            let corrected = whereabouts.corrected_time(shot);
            let unix_ms = corrected.map_or_else(|| track.instant_of(shot), WallTime::unix_ms);
            let is_elsewhere = is_in_other_zone(shot, track.offset_at(unix_ms));
            let position = track.position_at(unix_ms).filter(|_| !is_elsewhere);
            if let Some(position) =
                position.filter(|position| whereabouts.allows(shot, unix_ms, *position))
            {
                let known = found.entry(shot.id).or_insert(Some(position));
                known.take_if(|known| km(*known, position) > SAME_PLACE_KM);
            }
        }
    }
    found
}

/// A phone has the zone of the place where it is.
fn is_in_other_zone(shot: &Shot, offset_minutes: i16) -> bool {
    shot.device == Device::Phone
        && shot
            .taken
            .offset_minutes
            .is_some_and(|own| own != offset_minutes)
}

fn among_photos(shot: &Shot, whereabouts: &Whereabouts<'_>) -> Option<Position> {
    let unix_ms = whereabouts
        .instant(shot)
        .filter(|_| whereabouts.can_place(shot))?;
    let fixes = &whereabouts.fixes;
    let at = fixes.partition_point(|fix| fix.unix_ms < unix_ms);
    let apart = |fix: &&Fix<'_>| fix.unix_ms.abs_diff(unix_ms);
    let trip = whereabouts.trip_of(shot);
    let is_sure = whereabouts.is_surely_along(shot);
    let near = || {
        let around = &fixes[at.saturating_sub(COMPARED_MAX)..fixes.len().min(at + COMPARED_MAX)];
        let near = around
            .iter()
            .filter(|fix| fix.is_exact() && apart(fix) <= WITHIN_MS);
        near.filter(|fix| {
            !is_in_other_zone(shot, fix.offset_minutes) && (!is_sure || fix.trip == trip)
        })
    };
    let nearest = near().min_by_key(apart).filter(|fix| fix.trip == trip)?;
    let is_between =
        near().any(|fix| fix.unix_ms < unix_ms) && near().any(|fix| fix.unix_ms >= unix_ms);
    let agree = near().all(|fix| km(fix.position, nearest.position) <= SAME_PLACE_KM);
    (agree && (is_between || apart(&nearest) <= WITHIN_MS / 2)).then_some(nearest.position)
}
