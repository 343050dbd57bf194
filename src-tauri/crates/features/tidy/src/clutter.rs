//! Files that few people want between their photos. Whatever somebody has worked on is no clutter, and neither is a
//! received photo whose original is not in the library: it is often the only picture of that day.

use kinfolio_catalog::{Kind, PhotoFile};
use kinfolio_core::services::Look;

use crate::copies::{Compare, Originals};
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Shot, grouped};

/// The first digital cameras took 320 by 240 pixels.
const TINY_BELOW_PX: u32 = 320;

const SCREENSHOTS: [&str; 6] = [
    "screenshot",
    "screen shot",
    "bildschirmfoto",
    "screen recording",
    "screen_recording",
    "rpreplay",
];
const MESSENGERS: [&str; 6] = [
    "whatsapp image",
    "whatsapp bild",
    "whatsapp video",
    "fb_img_",
    "received_",
    "signal-",
];
const PAPERS: [&str; 6] = [
    "receipt",
    "invoice",
    "rechnung",
    "quittung",
    "camscanner",
    "office lens",
];
const DOCUMENTS: [&str; 12] = [
    "pdf", "doc", "docx", "odt", "rtf", "txt", "xls", "xlsx", "ods", "ppt", "pptx", "html",
];

pub(crate) fn propose(shots: &[&Shot], compare: Compare<'_>) -> Vec<Proposal> {
    let topic = Card::Clutter.topic("");
    let open = shots
        .iter()
        .filter(|shot| !shot.is_valued && !shot.has_parts && shot.answer(topic).is_none());
    let mut groups = grouped(open.filter_map(|shot| Some((reason(shot)?, (*shot, Step::PutAway)))));
    if let Some(received) = groups.get_mut(&Reason::Forwarded) {
        let originals = Originals::among(shots, received.iter().map(|(shot, _)| *shot));
        received.retain(|(shot, _)| originals.has_that_of(shot, compare));
    }
    groups.retain(|_, steps| !steps.is_empty());
    groups
        .into_iter()
        .map(|(reason, steps)| Proposal::new(Card::Clutter, reason, "", steps))
        .collect()
}

/// Whether a file is a screenshot, a document or a tiny picture, as far as its record tells.
pub fn is_clutter(photo: PhotoFile) -> bool {
    reason(&Shot::new(photo, false)).is_some_and(|reason| reason != Reason::Forwarded)
}

fn reason(shot: &Shot) -> Option<Reason> {
    let (stem, ending) = shot.split_name();
    let begins = |words: &[&str]| words.iter().any(|word| stem.starts_with(word));
    // An iPhone numbers its screenshots like its photos, and saves nothing else as PNG.
    let is_of_iphone =
        ending == "png" && stem.len() == "img_0001".len() && shot.series().0 == "img_";
    let is_numbered = |word: &&str| {
        stem.strip_prefix(word).is_some_and(|rest| {
            rest.trim_start()
                .bytes()
                .take_while(u8::is_ascii_digit)
                .count()
                >= 4
        })
    };
    let is_of_whatsapp = ["img-", "vid-"].iter().any(is_numbered)
        && stem.split(['(', ' ']).next().is_some_and(|name| {
            name.trim_end_matches(|c: char| c.is_ascii_digit())
                .ends_with("-wa")
        });
    match shot.kind {
        Kind::File => DOCUMENTS.contains(&ending).then_some(Reason::Document),
        _ if begins(&PAPERS) => Some(Reason::Document),
        _ if shot.is_marked_as_screenshot || begins(&SCREENSHOTS) => Some(Reason::Screenshot),
        Kind::Photo if shot.look == Some(Look::Document) => Some(Reason::Document),
        _ if !shot.camera.is_empty() => None,
        Kind::Photo if shot.look == Some(Look::Screenshot) => Some(Reason::Screenshot),
        _ if is_of_iphone && shot.position.is_none() => Some(Reason::Screenshot),
        _ if is_of_whatsapp || MESSENGERS.iter().any(is_numbered) => Some(Reason::Forwarded),
        Kind::Photo if (1..TINY_BELOW_PX).contains(&shot.size.0.max(shot.size.1)) => {
            Some(Reason::Tiny)
        }
        _ => None,
    }
}
