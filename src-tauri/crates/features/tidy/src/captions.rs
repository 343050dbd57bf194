//! The card *captions*: proposes to remove captions that a camera has written, and no person.
//!
//! Some cameras put a text such as "OLYMPUS DIGITAL CAMERA" into every photo. An import leaves out the texts that it
//! knows. This card finds known texts that an earlier version has imported, and recognises unknown texts by their
//! spread: "Skiing" on the photos of one week is a caption, but "Shot by Acme" on nearly all photos of a camera for a
//! year is not.

use kinfolio_formats::details::machine_texts::is_camera_default;

use crate::folders::OCCASION_DAYS;
use crate::hashing::HashMap;
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Shot, grouped};

/// An unknown text must be on at least this many photos to count as a camera's.
const PHOTOS_MIN: usize = 10;
/// Those photos must be from at least this many different days.
const DAYS_MIN: usize = 5;

/// A text with more words is from a person, unless it has no lower-case letter.
const WORDS_MAX: usize = 3;

/// Makes one proposal for each text and camera. `shots` must be sorted by wall time.
pub(crate) fn propose(shots: &[&Shot]) -> Vec<Proposal> {
    let topic = Card::Captions.topic("");
    let captioned = shots
        .iter()
        .filter_map(|shot| Some(((shot.exif_caption.as_ref()?, &shot.camera), *shot)));
    let mut photos_per_camera = HashMap::default();
    let mut proposals = Vec::new();
    for ((text, camera), mut with_text) in grouped(captioned) {
        // A person gives one caption to the photos of an occasion, but not to 80 % of all that a camera ever took.
        let is_sentence = text.split(' ').count() > WORDS_MAX && text.contains(char::is_lowercase);
        let is_everywhere = !camera.is_empty()
            && !is_sentence
            && with_text.len() >= PHOTOS_MIN
            && with_text
                .chunk_by(|previous, next| previous.day() == next.day())
                .count()
                >= DAYS_MIN
            && with_text[with_text.len() - 1].day() - with_text[0].day() > OCCASION_DAYS
            && {
                let count = || shots.iter().filter(|shot| shot.camera == *camera).count();
                5 * with_text.len() >= 4 * *photos_per_camera.entry(camera).or_insert_with(count)
            };
        with_text.retain(|shot| shot.answer(topic).is_none());
        if !with_text.is_empty() && (is_everywhere || is_camera_default(text)) {
            let steps = with_text
                .into_iter()
                .map(|shot| (shot, Step::RemoveCaption));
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
