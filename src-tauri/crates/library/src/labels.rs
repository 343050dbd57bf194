//! Tags, albums and people: lists, creates, renames, merges and removes them.
//!
//! Each change is one edit in the ledger, however many photos have the label.

use kinfolio_catalog::{LabelKind, LabelRename, LibraryEdit};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::writing::submit::Done;

use crate::Library;
use crate::action::Action;
use crate::edit::Share;

pub use kinfolio_core::reading::labels::{as_known, known, list, shared_albums};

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
    let action = Action::allowed(library, edits, Share::Yes).await?;
    action.write(library, 0).await
}

/// Renames a label, and with a tag all tags below it. If the new name already exists, the two are merged. Without a new
/// name, the label is removed from all photos, which stay.
///
/// # Errors
/// [`LibraryError::LabelUnknown`]; the new name, or that of a tag below, is not valid; a link would show more; or the
/// ledger cannot write.
pub async fn rename(
    library: &Library,
    list: LabelKind,
    from: &str,
    to: Option<&str>,
    share: Share,
) -> Result<Done> {
    let to = to.map(|to| list.label(to)).transpose()?;
    let from = known(library.core(), list, list.label(from)?).await?;
    let moved = LabelRename { list, from, to };
    let asked = moved.clone();
    let found = library.core().read(move |view| {
        let labels = view.labels(asked.list)?.into_iter();
        let labels: Vec<_> = labels.filter(|one| asked.affects(&one.name)).collect();
        Ok((labels, view.labelled(&asked)?.len() as u64))
    });
    let (labels, photos) = found.await?;
    if labels.is_empty() && photos == 0 {
        let label = moved.from;
        return Err(LibraryError::LabelUnknown { list, label });
    }
    if moved.to.as_ref() == Some(&moved.from) {
        return Ok(Done::nothing(library.core()));
    }
    for one in &labels {
        moved.check_new_name(&one.name)?;
    }
    let action = Action::allowed(library, vec![LibraryEdit::LabelMoved(moved)], share).await?;
    action.write(library, photos).await
}
