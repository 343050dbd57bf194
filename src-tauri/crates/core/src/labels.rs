//! Tags, albums and people: lists, creates, renames, merges and removes them.
//!
//! Each change is one edit in the ledger, however many photos have the label.

use std::cell::LazyCell;
use std::collections::{BTreeMap, HashMap, HashSet};

use kinfolio_catalog::album::Album;
use kinfolio_catalog::{LabelCount, LabelKind, LabelRename, LibraryEdit, View};
use kinfolio_search::folded;

use crate::Core;
use crate::error::{LibraryError, Result};
use crate::shown::At;
use crate::submit::{self, CommitState, Done, undoable_context};

/// All labels of a list, with their number of photos. Includes labels without photos. With `of_items`, files that
/// belong together count as one.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn list(core: &Core, list: LabelKind, of_items: bool) -> Result<At<Vec<LabelCount>>> {
    let read = move |catalog: &View| match of_items {
        true => Ok(catalog.item_labels(list)?),
        false => Ok(catalog.labels(list)?),
    };
    core.read_at(read).await
}

/// The albums with a link that has not expired, by name.
pub fn shared_albums(view: &View) -> Result<BTreeMap<String, Album>> {
    let (mut albums, now) = (view.albums()?, kinfolio_environment::now_ms());
    albums.retain(|_, album| album.links.values().any(|link| link.expires_ms > now));
    Ok(albums)
}

/// Creates a label without photos. Does nothing if it already exists.
///
/// # Errors
/// The text is not a valid label for that list, or the ledger cannot write.
pub async fn make(core: &Core, list: LabelKind, label: &str) -> Result<Done> {
    let label = list.label(label)?;
    let label = known(core, list, label).await?;
    let (wanted, known) = (label.clone(), self::list(core, list, false).await?);
    if known.value.iter().any(|one| one.name == wanted) {
        return Ok(Done {
            settled: CommitState::Committed,
            height: known.height,
            photos: 0,
        });
    }
    write(core, LibraryEdit::LabelMade { list, label }, 0).await
}

/// Renames a label, and with a tag all tags below it. If the new name already exists, the two are
/// merged.
///
/// # Errors
/// [`LibraryError::LabelUnknown`]; the new name, or that of a tag below, is not valid; or the
/// ledger cannot write.
pub async fn rename(core: &Core, list: LabelKind, from: &str, to: &str) -> Result<Done> {
    let to = list.label(to)?;
    move_to(core, list, from, Some(to)).await
}

/// Removes a label from all photos, and with a tag all tags below it. The photos stay.
///
/// # Errors
/// [`LibraryError::LabelUnknown`], or the ledger cannot write.
pub async fn remove(core: &Core, list: LabelKind, label: &str) -> Result<Done> {
    move_to(core, list, label, None).await
}

async fn move_to(core: &Core, list: LabelKind, from: &str, to: Option<String>) -> Result<Done> {
    let from = list.label(from)?;
    let from = known(core, list, from).await?;
    let moved = LabelRename { list, from, to };
    let asked = moved.clone();
    let found = core.read_at(move |catalog| {
        let labels = catalog.labels(asked.list)?.into_iter();
        let labels: Vec<_> = labels.filter(|one| asked.affects(&one.name)).collect();
        let photos = catalog.labelled(&asked)?.len() as u64;
        Ok((labels, photos))
    });
    let found = found.await?;
    let (labels, photos) = found.value;
    if labels.is_empty() && photos == 0 {
        let label = moved.from;
        return Err(LibraryError::LabelUnknown { list, label });
    }
    if moved.to.as_ref() == Some(&moved.from) {
        return Ok(Done {
            settled: CommitState::Committed,
            height: found.height,
            photos: 0,
        });
    }
    for one in &labels {
        moved.check_new_name(&one.name)?;
    }
    write(core, LibraryEdit::LabelMoved(moved), photos).await
}

/// Labels in the household's spelling: `Sea` for `sea`, if the household has only the former. A
/// search could not tell the two apart.
pub fn as_known(view: &View, list: LabelKind, labels: Vec<String>) -> Result<Vec<String>> {
    if labels.is_empty() {
        return Ok(labels);
    }
    let known = view.labels(list)?;
    let exact: HashSet<_> = known.iter().map(|one| one.name.as_str()).collect();
    // Reversed, so that the first of several spellings stays.
    let by_folded = known.iter().rev().map(|one| (folded(&one.name), one));
    let by_folded = LazyCell::new(|| by_folded.collect::<HashMap<_, _>>());
    let as_known = |label: String| {
        if exact.contains(label.as_str()) {
            return label;
        }
        let alike = by_folded.get(&folded(&label));
        alike.map_or(label, |one| one.name.clone())
    };
    let mut labels: Vec<_> = labels.into_iter().map(as_known).collect();
    let mut met = HashSet::new();
    labels.retain(|label| met.insert(label.clone()));
    Ok(labels)
}

/// The same for one label.
pub async fn known(core: &Core, list: LabelKind, label: String) -> Result<String> {
    let asked = vec![label.clone()];
    let found = core.read(move |view| as_known(view, list, asked));
    Ok(found.await?.pop().unwrap_or(label))
}

async fn write(core: &Core, edit: LibraryEdit, photos: u64) -> Result<Done> {
    submit::write(core, vec![edit.encode_on(undoable_context())], photos).await
}
