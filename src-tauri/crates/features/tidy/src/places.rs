//! Positions for the photos of a camera without GPS, from a track or from photos of the same minutes.

use kinfolio_catalog::{Guess, GuessSource, Position, Precision};

use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{MINUTE_MS, Shot, grouped, km};
use crate::track::Point;

/// A point counts within this time if there is one on both sides, and otherwise within half of it.
const PHOTO_WITHIN_MS: i64 = 30 * MINUTE_MS;
const TRACK_WITHIN_MS: i64 = 4 * MINUTE_MS;

/// If points of that time are further apart, people were travelling, or were not together.
const SAME_PLACE_KM: f64 = 5.0;

/// Points that are compared on each side.
const COMPARED_MAX: usize = 4;

pub(crate) fn propose(shots: &[&Shot], mut track: Vec<Point>) -> Vec<Proposal> {
    let topic = Card::Places.topic("");
    let exact = || {
        shots
            .iter()
            .filter(|shot| shot.is_known_to(Precision::Time))
    };
    let photos: Vec<_> = exact()
        .filter_map(|shot| {
            Some(Point {
                wall_ms: shot.ms(),
                position: shot.position?,
            })
        })
        .collect();
    track.sort_by_key(|point| point.wall_ms);
    let sources = [
        (Reason::Track, GuessSource::Track, track, TRACK_WITHIN_MS),
        (
            Reason::Neighbours,
            GuessSource::Neighbours,
            photos,
            PHOTO_WITHIN_MS,
        ),
    ];
    let open = exact().filter(|shot| {
        shot.lacks_position && shot.is_from_camera() && shot.answer(topic).is_none()
    });
    let guesses = open.filter_map(|shot| {
        sources
            .iter()
            .find_map(|(reason, source, points, within_ms)| {
                let guess = Guess {
                    value: position_at(shot.ms(), points, *within_ms)?,
                    source: *source,
                };
                Some((*reason, (*shot, guess)))
            })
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
            proposals.push(Proposal::new(
                Card::Places,
                reason,
                &name,
                stay.iter()
                    .map(|(shot, guess)| (*shot, Step::Place(*guess))),
            ));
        }
    }
    proposals
}

fn position_at(ms: i64, points: &[Point], within_ms: i64) -> Option<Position> {
    let at = points.partition_point(|point| point.wall_ms < ms);
    let apart = |point: &&Point| (point.wall_ms - ms).abs();
    let near = || {
        points[at.saturating_sub(COMPARED_MAX)..points.len().min(at + COMPARED_MAX)]
            .iter()
            .filter(|point| apart(point) <= within_ms)
    };
    let nearest = near().min_by_key(apart)?;
    let is_between =
        near().any(|point| point.wall_ms < ms) && near().any(|point| point.wall_ms >= ms);
    let agree = near().all(|point| km(point.position, nearest.position) <= SAME_PLACE_KM);
    (agree && (is_between || apart(&nearest) <= within_ms / 2)).then_some(nearest.position)
}
