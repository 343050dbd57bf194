//! The card *places*: positions for the photos of a camera without GPS.
//!
//! A photo gets its position from a GPX track that covers its instant, or else from a photo with a position that was
//! taken at about the same time. For example, the Canon's photo from 12:00 gets the position of the phone's photo from
//! 11:59 in Chania. If a second phone was in Berlin at 12:01, nothing is proposed, unless [`Whereabouts`] has evidence
//! that the Canon was on the trip.
//!
//! A *fix* is a photo with a position and a date, as in "GPS fix".

use kinfolio_catalog::{FileHash, Guess, GuessSource, Position, Precision, WallTime};
use kinfolio_search::homes::km;

use crate::camera_kinds::CameraKind;
use crate::hashing::HashMap;
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{MINUTE_MS, Shot, during, grouped};
use crate::tracks::Track;
use crate::whereabouts::{Fix, Whereabouts};

/// Fixes within this time of a photo are its neighbours. If it has neighbours only before or only after it, the nearest
/// must be within half of this time.
const NEIGHBOUR_WITHIN_MS: u64 = 30 * MINUTE_MS.unsigned_abs();

/// Neighbours or tracks that are further apart than this disagree: people were travelling, or were not together.
const SAME_PLACE_KM: f64 = 5.0;

/// How many fixes are looked at before a photo, and how many after it.
const COMPARED_MAX: usize = 6;

/// Makes one proposal for each stay and each kind of evidence, named after the place. `shots` must be sorted by wall
/// time.
pub(crate) fn propose(
    shots: &[&Shot],
    tracks: &[&Track],
    whereabouts: &Whereabouts<'_>,
) -> Vec<Proposal> {
    let topic = Card::Places.topic("");
    let clocks_topic = Card::Clocks.topic("");
    let is_candidate = |shot: &&Shot| {
        // Wait until the proposal about the camera's clock is answered. Without a recorded offset, a photo with a
        // position is assumed to show the local time, so the wrong clock would no longer be found.
        let waits_for_clock = || {
            whereabouts.corrected_time(shot).is_some()
                && shot.taken.offset_minutes.is_none()
                && shot.answer(clocks_topic).is_none()
        };
        shot.lacks_position
            && shot.is_dated_to(Precision::Time)
            && shot.is_from_camera()
            && shot.answer(topic).is_none()
            && !waits_for_clock()
    };
    let candidates: Vec<_> = shots.iter().copied().filter(is_candidate).collect();
    let tracked = positions_from_tracks(&candidates, tracks, whereabouts);
    let guesses = candidates.into_iter().filter_map(|shot| {
        let (reason, source, value) = match tracked.get(&shot.id) {
            // If the tracks disagree, the photo gets no position from its neighbours either.
            Some(position) => (Reason::Track, GuessSource::Track, (*position)?),
            None => (
                Reason::Neighbours,
                GuessSource::Neighbours,
                position_from_neighbours(shot, whereabouts)?,
            ),
        };
        Some((reason, (shot, Guess { value, source })))
    });
    let mut proposals = Vec::new();
    for (reason, guesses) in grouped(guesses) {
        // A new stay starts with a photo that is more than two days later, or far from the previous photo.
        for stay in guesses.chunk_by(|previous, next| {
            next.0.day() - previous.0.day() <= 2
                && km(previous.1.value, next.1.value) <= 4.0 * SAME_PLACE_KM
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

/// The position of each shot that a track covers. The value is `None` if two tracks disagree, as when both parents
/// recorded a walk of their own.
fn positions_from_tracks(
    shots: &[&Shot],
    tracks: &[&Track],
    whereabouts: &Whereabouts<'_>,
) -> HashMap<FileHash, Option<Position>> {
    let mut found = HashMap::default();
    for track in tracks {
        let local = track.as_local_time(shots, &whereabouts.fixes);
        let track = local.as_ref().unwrap_or(track);
        for shot in during(shots, track.possible_wall_ms()) {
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

/// Whether `shot` is from a phone that recorded another UTC offset than `offset_minutes`. A phone sets its time zone by
/// itself, so it was somewhere else.
fn is_in_other_zone(shot: &Shot, offset_minutes: i16) -> bool {
    shot.camera_kind == CameraKind::Phone
        && shot
            .taken
            .offset_minutes
            .is_some_and(|recorded| recorded != offset_minutes)
}

/// The position of the fix that is nearest in time, if that fix is from the same trip as `shot`, or both are from no
/// trip. Returns `None` if the neighbouring fixes disagree about the place.
fn position_from_neighbours(shot: &Shot, whereabouts: &Whereabouts<'_>) -> Option<Position> {
    let unix_ms = whereabouts
        .instant(shot)
        .filter(|_| whereabouts.can_place(shot))?;
    let fixes = &whereabouts.fixes;
    let at = fixes.partition_point(|fix| fix.unix_ms < unix_ms);
    let gap_ms = |fix: &&Fix<'_>| fix.unix_ms.abs_diff(unix_ms);
    let trip = whereabouts.trip_of(shot);
    let is_sure = whereabouts.is_surely_on_trip(shot);
    let near = || {
        let around = &fixes[at.saturating_sub(COMPARED_MAX)..fixes.len().min(at + COMPARED_MAX)];
        let near = around
            .iter()
            .filter(|fix| fix.is_exact() && gap_ms(fix) <= NEIGHBOUR_WITHIN_MS);
        // If the camera is known to have been on a trip, the fixes of people elsewhere cannot contradict it.
        near.filter(|fix| {
            !is_in_other_zone(shot, fix.offset_minutes) && (!is_sure || fix.trip == trip)
        })
    };
    let nearest = near().min_by_key(gap_ms).filter(|fix| fix.trip == trip)?;
    let is_between =
        near().any(|fix| fix.unix_ms < unix_ms) && near().any(|fix| fix.unix_ms >= unix_ms);
    let agree = near().all(|fix| km(fix.position, nearest.position) <= SAME_PLACE_KM);
    (agree && (is_between || gap_ms(&nearest) <= NEIGHBOUR_WITHIN_MS / 2))
        .then_some(nearest.position)
}
