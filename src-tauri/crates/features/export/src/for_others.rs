//! Chooses the file of a photo from which a copy for other people is made.
//!
//! A parent crops a neighbour out of `IMG_1.JPG`. The raw file beside it, the video of the Live Photo and the earlier
//! versions of the file still show the neighbour. So other people get the file that the app shows, whichever file of
//! the photo a query has found or a request has named.

use kinfolio_catalog::{Crop, FileHash, Kind, Variant, View};
use kinfolio_core::error::Result;

/// The file that is sent when somebody asks for a copy of the file `id`.
///
/// That is another file than the shown one only if it cannot show what was cut away: the back of a print, a file that
/// is no picture or video, and the video of a Live Photo that nobody has cropped or edited elsewhere.
pub(crate) fn sent_file(view: &View, id: FileHash) -> Result<FileHash> {
    let id = view.current(&id)?;
    let Some(shown_id) = view.files_of_photo(&id)?.first().copied() else {
        return Ok(id);
    };
    if shown_id == id {
        return Ok(id);
    }
    let (Some(file), Some(shown)) = (view.photo(&id)?, view.photo(&shown_id)?) else {
        return Ok(id);
    };
    let may_be_cropped = shown.adjustments.crop != Crop::default()
        || shown.metadata.grouping.variant == Variant::Edited
        || view.versions(&shown_id)?.len() > 1;
    let is_harmless = file.metadata.grouping.variant == Variant::Extra
        || file.metadata.kind == Kind::File
        || file.metadata.kind == Kind::Video && !may_be_cropped;
    Ok(if is_harmless { id } else { shown_id })
}

/// The files that are sent for these selected files of one photo. If the shown file is among them, it stands for the
/// whole photo, as with *Share* in the app.
pub(crate) fn sent_files(view: &View, selected: &[FileHash]) -> Result<Vec<FileHash>> {
    let mut sent = Vec::new();
    for id in selected {
        let id = sent_file(view, *id)?;
        if view.files_of_photo(&id)?.first() == Some(&id) {
            return Ok(vec![id]);
        }
        if !sent.contains(&id) {
            sent.push(id);
        }
    }
    Ok(sent)
}
