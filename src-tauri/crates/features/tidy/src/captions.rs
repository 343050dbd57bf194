//! Captions that no person has written. An import leaves out the texts that it knows. This finds the others by their
//! kind, and those that an earlier version has imported.

use kinfolio_formats::details::words::is_camera_default;

use crate::folders::OCCASION_DAYS;
use crate::hashing::HashMap;
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Shot, grouped};

/// A camera's text is on at least this many photos, from this many days.
const PHOTOS_MIN: usize = 10;
const DAYS_MIN: usize = 5;

/// A longer text is a person's, unless it is all in capitals.
const WORDS_MAX: usize = 3;

pub(crate) fn propose(shots: &[&Shot]) -> Vec<Proposal> {
    let topic = Card::Captions.topic("");
    let captioned = shots
        .iter()
        .filter_map(|shot| Some(((shot.exif_caption.as_ref()?, &shot.camera), *shot)));
    let mut counts = HashMap::default();
    let mut proposals = Vec::new();
    for ((text, camera), mut own) in grouped(captioned) {
        // A person gives one caption to the photos of an occasion, and not to nearly all that a camera ever took.
        let is_sentence = text.split(' ').count() > WORDS_MAX && text.contains(char::is_lowercase);
        let is_everywhere = !camera.is_empty()
            && !is_sentence
            && own.len() >= PHOTOS_MIN
            && own.chunk_by(|one, next| one.day() == next.day()).count() >= DAYS_MIN
            && own[own.len() - 1].day() - own[0].day() > OCCASION_DAYS
            && {
                let count = || shots.iter().filter(|shot| shot.camera == *camera).count();
                5 * own.len() >= 4 * *counts.entry(camera).or_insert_with(count)
            };
        own.retain(|shot| shot.answer(topic).is_none());
        if !own.is_empty() && (is_everywhere || is_camera_default(text)) {
            let steps = own.into_iter().map(|shot| (shot, Step::RemoveCaption));
            proposals.push(Proposal::new(
                Card::Captions,
                Reason::CameraText,
                text,
                steps,
            ));
        }
    }
    proposals
}
