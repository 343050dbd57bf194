//! Writes the title and the caption.

use super::{ACDSEE, CurrentDetails, DC, Described, EXIF, PHOTOSHOP, Packet, TIFF, add, escaped};

/// The properties into which digiKam writes a caption, and a title.
const CAPTION: [(&str, &str); 4] = [
    (DC, "description"),
    (EXIF, "UserComment"),
    (TIFF, "ImageDescription"),
    (ACDSEE, "notes"),
];
const TITLE: [(&str, &str); 2] = [(DC, "title"), (ACDSEE, "caption")];

/// Replaces those that differ from what the packet has `said`. A title that the library never knew stays.
pub(super) fn update(
    packet: &mut Packet,
    said: &Described,
    headline: Option<&String>,
    now: &CurrentDetails,
) {
    let mut replace = |old: &[(&str, &str)], name, text: Option<&str>| {
        packet.remove(|namespace, local| old.contains(&(namespace, local)));
        if let Some(text) = text.map(escaped) {
            add(
                packet,
                name,
                &format!("<rdf:Alt><rdf:li xml:lang=\"x-default\">{text}</rdf:li></rdf:Alt>"),
            );
        }
    };
    let facts = &now.facts;
    let is_new_title = now.removed.title || facts.title.is_some() && said.title != facts.title;
    if is_new_title {
        replace(&TITLE, "dc:title", facts.title.as_deref());
    }
    // The former title may have been the caption.
    if said.caption != facts.caption || is_new_title && said.title.is_none() {
        replace(&CAPTION, "dc:description", facts.caption.as_deref());
    }
    // A headline goes only if it has stood in for one of the two, and people have replaced or removed that.
    let is_new_caption =
        said.caption != facts.caption && (facts.caption.is_some() || now.removed.caption);
    let is_outdated = is_new_title && headline == said.title.as_ref() && said.title != facts.title
        || is_new_caption && headline == said.caption.as_ref();
    if headline.is_some() && is_outdated {
        packet.remove(|namespace, local| (namespace, local) == (PHOTOSHOP, "Headline"));
    }
}
