//! Decides which tags, stars and texts in a file are new to its photo, because an earlier release has not read them.
//!
//! A value that the photo has had at any time is not new. The catalogue checks once more when it applies them, because
//! a person may have edited the photo since its file was read.

use kinfolio_catalog::{Kind, LabelKind, PhotoAdded, PhotoChange, PhotoFile};
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_stores::Reading;

use crate::record::merge_labels;

/// The new details in a `reading` of the file that was `added`, or `None`. `own_title` is the title in its metadata.
pub(super) fn new_in(
    reading: &Reading,
    photo: &PhotoFile,
    added: &PhotoAdded,
    past: &Past,
    own_title: &str,
) -> Option<PhotoChange> {
    let described = &reading.described;
    let caption = new_caption(reading, photo, added, past);
    // The title has stood in for a missing caption. If that stays, or a person has removed it, it is no new title.
    let is_new_title = |title: &String| {
        let was_caption = *title == added.caption || *title == photo.caption;
        own_title.is_empty()
            && !past.was_ever_set(|by| by.title.is_some())
            && (caption.is_some() || !was_caption)
    };
    // The tags of pictures were always read. Another spelling today could only bring back one that was removed.
    let tags = match photo.metadata.kind {
        Kind::Video => merge_labels(LabelKind::Tags, &[], &described.tags),
        _ => Vec::new(),
    };
    let mut add_tags = past.new_labels(LabelKind::Tags, &tags, &photo.tags);
    add_tags.retain(|tag| !added.tags.contains(tag));
    let details = PhotoChange {
        add_tags,
        title: described.title.clone().filter(is_new_title),
        rating: described
            .rating
            .filter(|_| !past.was_ever_set(|by| by.rating.is_some())),
        caption,
        ..PhotoChange::default()
    };
    (photo.is_current() && details != PhotoChange::default()).then_some(details)
}

/// The caption that fills a gap, or replaces one that was misread. It is empty if the file has only a camera's note.
fn new_caption(
    reading: &Reading,
    photo: &PhotoFile,
    added: &PhotoAdded,
    past: &Past,
) -> Option<String> {
    let (old, new) = (&added.caption, &reading.described.caption);
    if past.was_set_by_hand(|by| by.caption.is_some())
        || photo.caption != *old
        || new.as_ref() == Some(old)
    {
        return None;
    }
    if old.is_empty() {
        return new
            .clone()
            .filter(|_| !past.was_ever_set(|by| by.caption.is_some()));
    }
    if reading.camera_note.as_ref() == Some(old) {
        return Some(new.clone().unwrap_or_default());
    }
    new.clone()
        .filter(|_| reading.described.title.as_ref() == Some(old))
}
