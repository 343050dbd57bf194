//! Hides the photos of an export until its list has been read, and then shows those that the list does not hide.
//!
//! A family imports the first archive of a Takeout today, and the second tomorrow. A photo from the Locked Folder must
//! not be on everybody's phone in between, and nobody should have to show the ordinary photos by hand afterwards.
//!
//! A waiting photo is hidden and has the tag [`IN_DOUBT_TAG`], so the page *Hidden* asks about it. What a person
//! decides there is final.

use kinfolio_catalog::{FileHash, Kind, PhotoChange, PhotoFile, View};
use kinfolio_core::error::Result;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_formats::details::{HIDDEN_TAG, IN_DOUBT_TAG, ListState};
use kinfolio_ingest_pipeline::{Prepared, messages};

/// Hides a new photo whose list has not arrived, unless it is hidden for a reason that no list can end.
pub(crate) fn hide_if_awaited(file: &mut Prepared) {
    let is_awaited = file.described.list == ListState::Awaited;
    if is_awaited && !file.described.hidden && file.metadata.kind != Kind::File {
        file.described.doubt_visibility();
        file.advice = Some(messages::LIST_AWAITED.into());
    }
}

/// What another file's details change about a photo's hiding, and for which files.
///
/// `incoming.hidden` is `Some(false)` if the photo's list has been read and does not hide it.
pub(crate) fn hiding_change(
    view: &View,
    photo: &PhotoFile,
    incoming: &PhotoChange,
) -> Result<Option<(Vec<FileHash>, PhotoChange)>> {
    // This is the usual case in a Takeout, and needs no look at the photo's history.
    if incoming.hidden.is_none() || incoming.hidden == Some(false) && !photo.hidden {
        return Ok(None);
    }
    let files = view.files_of_photo(&photo.id)?;
    let waiting = waiting_among(view, &files)?;
    if incoming.hidden == Some(false) {
        return Ok((!waiting.is_empty()).then(|| (waiting, end_of_wait(false))));
    }
    // Only a list gives this tag. The files of a Live Photo also hide each other, which decides nothing.
    let is_hidden_by_list =
        has_tag(&incoming.add_tags, HIDDEN_TAG) && !has_tag(&incoming.add_tags, IN_DOUBT_TAG);
    if is_hidden_by_list && !waiting.is_empty() {
        return Ok(Some((files, end_of_wait(true))));
    }
    // An older export may have shown the photo, and a newer one has it in the Locked Folder.
    let past = Past::of(view, &photo.id)?;
    let is_shown_by_list = |by: &PhotoChange| *by == end_of_wait(false);
    let is_decided = if past.was_set_by_hand(is_shown_by_list) {
        past.was_set_by_hand(|by| by.hidden.is_some() && !is_shown_by_list(by))
    } else {
        past.was_ever_set(|by| by.hidden.is_some())
    };
    let hide = PhotoChange {
        hidden: Some(true),
        ..PhotoChange::default()
    };
    Ok((!is_decided).then_some((files, hide)))
}

/// The change by which a list decides about a waiting photo.
fn end_of_wait(hidden: bool) -> PhotoChange {
    PhotoChange {
        hidden: Some(hidden),
        remove_tags: vec![IN_DOUBT_TAG.to_owned()],
        ..PhotoChange::default()
    }
}

/// Those of the files that came hidden for lack of a list, and about which nothing has been decided since.
fn waiting_among(view: &View, files: &[FileHash]) -> Result<Vec<FileHash>> {
    let mut waiting = Vec::new();
    for file in view.photos(files)? {
        if !has_tag(&file.tags, IN_DOUBT_TAG) || has_tag(&file.tags, HIDDEN_TAG) {
            continue;
        }
        let past = Past::of(view, &file.id)?;
        // The files of a photo share their tags, so only the record tells that this file is the one that has waited.
        let record = past.values_from_files().next();
        if record.is_some_and(|record| has_tag(&record.add_tags, IN_DOUBT_TAG))
            && !past.was_set_by_hand(|by| by.hidden.is_some())
        {
            waiting.push(file.id);
        }
    }
    Ok(waiting)
}

fn has_tag(tags: &[String], tag: &str) -> bool {
    tags.iter().any(|one| one == tag)
}
