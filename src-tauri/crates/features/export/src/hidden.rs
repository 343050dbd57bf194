//! Decides whether an export, a ZIP or a list has hidden photos.
//!
//! A command on this PC sees hidden photos, but somebody who exports `taken:2019` for the grandparents does not think
//! of them. So they leave only if the selection asks for them. The family's export of everything has them too, because
//! it is how people move to another program, and they would otherwise lose these photos with the library.

use kinfolio_catalog::{FileHash, View};
use kinfolio_core::error::Result;
use kinfolio_core::reading::query;
use kinfolio_core::reading::selection::Selection;

use crate::Exporter;

/// What an export does with the hidden files among those that its selection finds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HiddenFiles {
    /// How many it includes.
    pub included: u64,
    /// How many it leaves out, together with the files that may contain a hidden photo, such as archives.
    pub left_out: u64,
}

/// The handle with which a selection is exported. Hidden photos are unknown to it unless the selection asks for them,
/// so a photo that is hidden during a long export does not leave either.
///
/// `may_be_everything` says whether an empty query means the family's export of everything. It does not for copies that
/// are made for other people, or for a list with a limit.
pub(crate) fn exporter_for(
    exporter: &Exporter,
    selection: &Selection,
    may_be_everything: bool,
) -> Result<Exporter> {
    let is_asked_for = match selection {
        Selection::Ids(_) | Selection::WholePhotos(_) => true,
        Selection::Query { query, except, .. } => {
            let is_everything = query.trim().is_empty() && except.is_empty();
            is_everything && may_be_everything || query::parse(exporter, query)?.asks_for_hidden()
        }
    };
    Ok(if is_asked_for {
        exporter.clone()
    } else {
        exporter.showing_hidden(false)
    })
}

/// Removes the files that the export must not have from `photos`, which the caller has found in `view`, and counts
/// them. `has_hidden` says whether the export's own handle sees hidden photos.
pub(crate) fn leave_out(
    view: &View,
    has_hidden: bool,
    photos: &mut Vec<Vec<FileHash>>,
) -> Result<HiddenFiles> {
    let mut counts = HiddenFiles::default();
    let shown = view.clone().without_hidden();
    if !view.shows_hidden() || !shown.withholds_any()? {
        return Ok(counts);
    }
    for files in photos.iter_mut() {
        for id in std::mem::take(files) {
            if has_hidden {
                counts.included += u64::from(view.is_hidden(&id)?);
            } else if is_withheld(&shown, &id)? {
                counts.left_out += 1;
                continue;
            }
            files.push(id);
        }
    }
    photos.retain(|files| !files.is_empty());
    Ok(counts)
}

/// Whether a view without hidden photos keeps this file, or its content, to itself.
fn is_withheld(shown: &View, id: &FileHash) -> Result<bool> {
    Ok(match shown.photo(id)? {
        Some(file) => shown.withholds_content(&file)?,
        None => shown.is_hidden(id)?,
    })
}
