//! The card *clutter*: screenshots, documents, tiny pictures and photos that came back through a messenger. It proposes
//! to archive or trash them. They are recognised by file name, size and metadata, and by what recognition has seen in
//! them.
//!
//! Two rules protect photos that matter. A file that somebody has rated, restored or otherwise worked on is never
//! clutter. And `IMG-20190805-WA0001.jpg` from WhatsApp is clutter only if the library has the camera's original,
//! because a photo that Grandma sent is often the only picture of that day.

use kinfolio_catalog::{Kind, PhotoFile};
use kinfolio_recognition::Look;

use crate::duplicates::{Compare, Originals};
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Shot, grouped};

/// A picture whose longer edge is below this size is an icon or a thumbnail. The first digital cameras took 320 by 240
/// pixels, and their photos must not count as tiny.
const TINY_BELOW_PX: u32 = 320;

/// How the names of screenshots and screen recordings begin, in lower case.
const SCREENSHOT_PREFIXES: [&str; 6] = [
    "screenshot",
    "screen shot",
    "bildschirmfoto",
    "screen recording",
    "screen_recording",
    "rpreplay",
];
/// How the names of files from messengers begin. A date or a number of at least four digits must follow, so
/// `signal-hill.jpg` does not match.
const MESSENGER_PREFIXES: [&str; 6] = [
    "whatsapp image",
    "whatsapp bild",
    "whatsapp video",
    "fb_img_",
    "received_",
    "signal-",
];
/// How the names of photographed or scanned papers begin.
const PAPER_PREFIXES: [&str; 6] = [
    "receipt",
    "invoice",
    "rechnung",
    "quittung",
    "camscanner",
    "office lens",
];
/// The file extensions of documents.
const DOCUMENT_EXTENSIONS: [&str; 12] = [
    "pdf", "doc", "docx", "odt", "rtf", "txt", "xls", "xlsx", "ods", "ppt", "pptx", "html",
];

/// Makes one proposal for each [`Reason`] that has any photos.
pub(crate) fn propose(shots: &[&Shot], compare: Compare<'_>) -> Vec<Proposal> {
    let topic = Card::Clutter.topic("");
    let candidates = shots.iter().filter(|shot| {
        !shot.is_curated && !shot.is_chosen() && !shot.has_parts && shot.answer(topic).is_none()
    });
    let mut groups =
        grouped(candidates.filter_map(|shot| Some((reason(shot)?, (*shot, Step::PutAway)))));
    if let Some(received) = groups.get_mut(&Reason::Forwarded) {
        let originals = Originals::among(shots, received.iter().map(|(shot, _)| *shot));
        received.retain(|(shot, _)| originals.has_original_of(shot, compare));
    }
    groups.retain(|_, steps| !steps.is_empty());
    groups
        .into_iter()
        .map(|(reason, steps)| Proposal::new(Card::Clutter, reason, "", steps))
        .collect()
}

/// Whether a file is a screenshot, a document or a tiny picture, judged by its record alone. A photo from a messenger
/// does not count here.
pub fn is_clutter(photo: PhotoFile) -> bool {
    reason(&Shot::new(photo, false)).is_some_and(|reason| reason != Reason::Forwarded)
}

/// Why a shot would be clutter, or `None` for an ordinary photo. The first arm that matches decides.
fn reason(shot: &Shot) -> Option<Reason> {
    let (stem, extension) = shot.split_name();
    let starts_with_any = |words: &[&str]| words.iter().any(|word| stem.starts_with(word));
    // An iPhone numbers its screenshots like its photos, and saves nothing else as PNG.
    let is_iphone_png = extension == "png"
        && stem.len() == "img_0001".len()
        && shot.prefix_and_number().0 == "img_";
    let is_numbered = |word: &&str| {
        stem.strip_prefix(word).is_some_and(|rest| {
            rest.trim_start()
                .bytes()
                .take_while(u8::is_ascii_digit)
                .count()
                >= 4
        })
    };
    // WhatsApp on Android uses names such as `IMG-20190805-WA0001`, to which a copy adds ` (1)`.
    let is_from_whatsapp = ["img-", "vid-"].iter().any(is_numbered)
        && stem.split(['(', ' ']).next().is_some_and(|name| {
            name.trim_end_matches(|c: char| c.is_ascii_digit())
                .ends_with("-wa")
        });
    match shot.kind {
        Kind::File => DOCUMENT_EXTENSIONS
            .contains(&extension)
            .then_some(Reason::Document),
        _ if starts_with_any(&PAPER_PREFIXES) => Some(Reason::Document),
        _ if shot.is_marked_as_screenshot || starts_with_any(&SCREENSHOT_PREFIXES) => {
            Some(Reason::Screenshot)
        }
        Kind::Photo if shot.look == Some(Look::Document) => Some(Reason::Document),
        // A camera can photograph a document, but none of the remaining kinds of clutter names a camera.
        _ if !shot.camera.is_empty() => None,
        Kind::Photo if shot.look == Some(Look::Screenshot) => Some(Reason::Screenshot),
        _ if is_iphone_png && shot.position.is_none() => Some(Reason::Screenshot),
        _ if is_from_whatsapp || MESSENGER_PREFIXES.iter().any(is_numbered) => {
            Some(Reason::Forwarded)
        }
        Kind::Photo if (1..TINY_BELOW_PX).contains(&shot.size.0.max(shot.size.1)) => {
            Some(Reason::Tiny)
        }
        _ => None,
    }
}
