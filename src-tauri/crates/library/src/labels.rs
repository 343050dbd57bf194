//! Tags, albums and people: lists, creates, renames, merges and removes them.
//!
//! Each change is one edit in the ledger, however many photos have the label.

use kinfolio_catalog::{LabelKind, LabelRename, LibraryEdit, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::labels::spellings;
use kinfolio_core::reading::near_misses;
use kinfolio_core::writing::submit::Done;

use crate::Library;
use crate::action::Action;
use crate::error::EditError;

pub use kinfolio_core::reading::labels::{as_known, is_same_name, known, list, shared_albums};

/// Creates a label without photos. Does nothing if it already exists.
///
/// # Errors
/// The text is not a valid label for that list, or the ledger cannot write.
pub async fn make(library: &Library, list: LabelKind, label: &str) -> Result<Done> {
    let label = known(library.core(), list, list.label(label)?).await?;
    let existing = self::list(library.core(), list, false).await?.value;
    if existing.iter().any(|one| one.name == label) {
        return Ok(Done::nothing(library.core()));
    }
    let edits = vec![LibraryEdit::LabelMade { list, label }];
    // It has no photos that a link could show.
    let action = Action::new(library, &edits);
    action.write(library, 0).await
}

/// Renames a label, and with a tag all tags below it. If the new name already exists, the two are merged. Without a new
/// name, the label is removed from all photos, which stay.
///
/// # Errors
/// [`LibraryError::LabelUnknown`]; the new name, or that of a tag below, is not valid; or the
/// ledger cannot write.
pub async fn rename(
    library: &Library,
    list: LabelKind,
    from: &str,
    to: Option<&str>,
) -> Result<Done> {
    let to = to.map(|to| list.label(to)).transpose()?;
    let from = list.label(from)?;
    let spelled = move |view: &View| as_spelled(view, LabelRename { list, from, to });
    let moved = library.core().read(spelled).await?;
    let asked = moved.clone();
    let found = library.core().read(move |view| {
        let labels = view.labels(asked.list)?.into_iter();
        let labels: Vec<_> = labels.filter(|one| asked.affects(&one.name)).collect();
        Ok((labels, view.labelled(&asked)?.len() as u64))
    });
    let (labels, photos) = found.await?;
    if labels.is_empty() && photos == 0 {
        let refuse = move |view: &View| unknown(view, list, moved.from);
        return Err(library.core().read(refuse).await?);
    }
    if moved.to.as_ref() == Some(&moved.from) {
        return Ok(Done::nothing(library.core()));
    }
    for one in &labels {
        moved.check_new_name(&one.name)?;
    }
    let action = Action::new(library, &[LibraryEdit::LabelMoved(moved)]);
    action.write(library, photos).await
}

/// The rename with both names as the household spells them.
fn as_spelled(view: &View, mut moved: LabelRename) -> Result<LabelRename> {
    // With both `Sea` and `sea` in the list, `SEA` stays unknown, because it does not say which of them is meant.
    if let [only] = &spellings(view, moved.list, &[moved.from.clone()])?[..] {
        moved.from.clone_from(only);
    }
    // A label can change the case of its own name. Any other name that exists already means a merge.
    if let Some(to) = moved.to.take_if(|to| !is_same_name(to, &moved.from)) {
        moved.to = as_known(view, moved.list, vec![to])?.pop();
    }
    Ok(moved)
}

/// The error for a label that does not exist.
fn unknown(view: &View, list: LabelKind, label: String) -> Result<LibraryError> {
    let similar = near_misses::labels(view, list, &label)?;
    if similar.is_empty() {
        return Ok(LibraryError::LabelUnknown { list, label });
    }
    Ok(EditError::LabelSimilar {
        list,
        label,
        similar,
    }
    .into())
}
