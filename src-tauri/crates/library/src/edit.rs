//! Changes photos. Up to [`PHOTOS_MAX`] change in one atomic batch, and more in parts.

pub(crate) mod parts;

use std::collections::HashSet;

use bytes::Bytes;
use kinfolio_catalog::{
    ActionId, Change, EditContext, EditId, LabelKind, LibraryEdit, PhotoId, View, WallTime,
};
use kinfolio_common::{now_ms, random};
use kinfolio_node::Receipt;

use crate::changing;
use crate::error::LibraryError;
use crate::features;
use crate::fields;
use crate::items::{self, Items};
use crate::labels;
use crate::library::Library;
use crate::pictures;
use crate::query;
use crate::shown;

/// Most photos that a request may list, and that always change in one block.
pub const PHOTOS_MAX: usize = 100_000;

/// Most photos listed in one payload: 32 bytes each, within the ledger's limit of 1 MiB.
pub(crate) const PHOTOS_PER_PAYLOAD: usize = 20_000;

/// The photos to change.
#[derive(Clone, Debug)]
pub enum Selection {
    /// The photos with these ids.
    Ids(Vec<PhotoId>),
    /// The photos with these ids, and all files that belong to them.
    Items(Vec<PhotoId>),
    /// All photos that a search finds, with exceptions.
    Query {
        /// The query as the user wrote it.
        query: String,
        /// Photos to leave unchanged, whether the search finds them or not.
        except: HashSet<PhotoId>,
        /// Whether the search is for items, and all their files are meant.
        of_items: bool,
    },
}

impl Selection {
    /// Whether files that belong together count as one.
    pub(crate) fn is_of_items(&self) -> bool {
        matches!(self, Self::Items(_) | Self::Query { of_items: true, .. })
    }
}

/// Whether an edit is in the ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommitState {
    /// In a block.
    Committed,
    /// Saved on this device. It enters the ledger when a quorum can be reached.
    Pending,
}

/// The result of an edit.
#[derive(Clone, Copy, Debug)]
pub struct Done {
    /// Whether it is in the ledger.
    pub settled: CommitState,
    /// The height that shows it. If it is pending, this device's height.
    pub height: u64,
    /// Number of changed photos.
    pub photos: u64,
}

impl Done {
    /// The result if there was nothing to change.
    pub(crate) fn nothing(library: &Library) -> Self {
        Self {
            settled: CommitState::Committed,
            height: library.height(),
            photos: 0,
        }
    }
}

/// Applies `change` to every photo of `selection`, or to none: everything is checked first. Only a change of more than
/// [`PHOTOS_MAX`] photos can stop halfway. The catalogue shows the change when this returns.
///
/// # Errors
/// A value is out of range, a photo is unknown, the query is invalid, or the ledger cannot write.
pub async fn apply(
    library: &Library,
    selection: Selection,
    change: Change,
) -> Result<Done, LibraryError> {
    let change = change.checked().map_err(LibraryError::BadChange)?;
    let change = fields::checked(library, change)?;
    let change = as_known(library, change).await?;
    features::need(library, change.level()).await?;
    let Items { files, count } = match change.adjustments {
        Some(adjustments) => pictures::adjustable(library, selection, adjustments).await?,
        None => selected(library, selection).await?,
    };
    let files = library
        .read(move |view| Ok(view.in_import_order(files)?))
        .await?
        .value;
    let parts = parts::split(payloads(&files, &change, undoable_context()).collect());
    let files = files.len() as u64;
    if parts.len() == 1 {
        return parts::write(library, parts, files, count).await;
    }
    // The parts go on if the caller leaves. An undo waits for the last one.
    let here = library.clone();
    let written = library.tasks().spawn(async move {
        let _alone = here.undoing().lock().await;
        parts::write(&here, parts, files, count).await
    });
    written.await.map_err(|_| LibraryError::Closing)?
}

/// The edits that apply a change to these files.
pub(crate) fn payloads(
    files: &[PhotoId],
    change: &Change,
    context: EditContext,
) -> impl Iterator<Item = Bytes> {
    files.chunks(PHOTOS_PER_PAYLOAD).map(move |photos| {
        let (photos, change) = (photos.to_vec(), change.clone());
        LibraryEdit::Change { photos, change }.encode_on(context)
    })
}

/// Submits the edits that change this number of photos, if there are any.
pub(crate) async fn write(
    library: &Library,
    payloads: Vec<Bytes>,
    photos: u64,
) -> Result<Done, LibraryError> {
    if payloads.is_empty() {
        return Ok(Done::nothing(library));
    }
    let _changing = changing::begin(library, photos);
    Ok(send(library, payloads).await?.done(photos))
}

/// The change with its labels in the household's spelling.
async fn as_known(library: &Library, change: Change) -> Result<Change, LibraryError> {
    let known = library.read(move |view| {
        let of = |list, labels| labels::as_known(view, list, labels);
        Ok(Change {
            add_tags: of(LabelKind::Tags, change.add_tags)?,
            remove_tags: of(LabelKind::Tags, change.remove_tags)?,
            add_albums: of(LabelKind::Albums, change.add_albums)?,
            remove_albums: of(LabelKind::Albums, change.remove_albums)?,
            add_people: of(LabelKind::People, change.add_people)?,
            remove_people: of(LabelKind::People, change.remove_people)?,
            ..change
        })
    });
    Ok(known.await?.value)
}

/// Parses a capture time: RFC 3339, or the same without an offset (the offset is then unknown),
/// without seconds, or only a day, month or year.
///
/// # Errors
/// [`LibraryError::BadTime`] says which format is expected.
pub fn parse_taken(text: &str) -> Result<WallTime, LibraryError> {
    let trimmed = text.trim().replacen(' ', "T", 1);
    let candidates = [
        trimmed.clone(),
        format!("{trimmed}-00:00"),
        format!("{trimmed}:00-00:00"),
    ];
    candidates
        .iter()
        .find_map(|candidate| candidate.parse().ok())
        .ok_or_else(|| LibraryError::BadTime {
            given: text.to_owned(),
        })
}

/// Edits that the ledger has accepted.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sent {
    /// Whether they are in the ledger.
    pub(crate) settled: CommitState,
    /// The height that shows them. If they are pending, this device's height.
    pub(crate) height: u64,
    /// The first of them.
    pub(crate) first: EditId,
}

impl Sent {
    /// The result of edits that changed this number of photos.
    pub(crate) fn done(self, photos: u64) -> Done {
        Done {
            settled: self.settled,
            height: self.height,
            photos,
        }
    }
}

/// Submits `payloads` to the ledger together and waits until the library shows them.
pub(crate) async fn send(library: &Library, payloads: Vec<Bytes>) -> Result<Sent, LibraryError> {
    let receipt: Receipt = library
        .node()
        .submit(payloads)
        .await
        .map_err(|error| library.submit_error(error))?;
    let first = receipt.first;
    if let Some(height) = receipt.height {
        match library.wait_until_shown(height).await {
            // It is in the ledger, and will be shown after the next start.
            Ok(()) | Err(LibraryError::Closing) => {}
            Err(error) => return Err(error.of_change(true)),
        }
        if let Err(error) = features::announce(library).await {
            tracing::warn!(%error, "cannot record which feature level this device supports");
        }
        let settled = CommitState::Committed;
        return Ok(Sent {
            settled,
            height,
            first,
        });
    }
    match shown::update(library).await {
        // It is on disk, and will be shown after the next start.
        Ok(()) | Err(LibraryError::Closing) => {}
        Err(error) => return Err(error.of_change(true)),
    }
    Ok(Sent {
        settled: CommitState::Pending,
        height: library.height(),
        first,
    })
}

/// The context of a new action at the current time. Its edits are undone together.
pub(crate) fn undoable_context() -> EditContext {
    EditContext {
        action: Some(ActionId(random())),
        ..edit_context()
    }
}

/// The context of a change by the user that cannot be undone.
pub(crate) fn edit_context() -> EditContext {
    EditContext {
        action: None,
        written_ms: Some(now_ms()),
    }
}

/// As [`selected`], for work that takes at most [`PHOTOS_MAX`] files.
pub(crate) async fn resolve(
    library: &Library,
    selection: Selection,
) -> Result<Items, LibraryError> {
    let items = selected(library, selection).await?;
    too_many(items.files.len() as u64)?;
    Ok(items)
}

/// The files of a selection, and the number of photos that people see in it.
async fn selected(library: &Library, selection: Selection) -> Result<Items, LibraryError> {
    let is_of_items = selection.is_of_items();
    let mut photos = match selection {
        Selection::Query {
            query,
            except,
            of_items,
        } => {
            let found = query::all(library, &query, of_items).await;
            let mut found = found.map_err(|error| error.of_change(false))?;
            found.retain(|id| !except.contains(id));
            found
        }
        Selection::Ids(ids) | Selection::Items(ids) => {
            too_many(ids.len() as u64)?;
            library
                .read(move |catalog| known(catalog, ids))
                .await?
                .value
        }
    };
    photos.sort_unstable();
    photos.dedup();
    if is_of_items {
        return items::of(library, photos).await;
    }
    let count = photos.len() as u64;
    Ok(Items {
        files: photos,
        count,
    })
}

/// Returns `ids` if the catalogue contains all of them.
fn known(catalog: &View, ids: Vec<PhotoId>) -> Result<Vec<PhotoId>, LibraryError> {
    for &id in &ids {
        if !catalog.contains(&id)? {
            return Err(LibraryError::PhotoUnknown { id });
        }
        if !catalog.contains_unpurged(&id)? {
            return Err(LibraryError::Purged { id });
        }
    }
    Ok(ids)
}

pub(crate) fn too_many(given: u64) -> Result<(), LibraryError> {
    let max = PHOTOS_MAX as u64;
    if given > max {
        Err(LibraryError::TooManyPhotos { given, max })
    } else {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn capture_times_as_people_write_them() {
        let check = |text: &str, expect: Option<&str>| {
            let got = parse_taken(text).ok().map(WallTime::known_part);
            assert_eq!(got.as_deref(), expect, "{text:?}");
        };
        check(
            "2019-07-12T10:20:30+02:00",
            Some("2019-07-12T10:20:30+02:00"),
        );
        check(
            "2019-07-12T10:20:30-00:00",
            Some("2019-07-12T10:20:30-00:00"),
        );
        check("2019-07-12 10:20:30", Some("2019-07-12T10:20:30-00:00"));
        check(" 2019-07-12T10:20 ", Some("2019-07-12T10:20:00-00:00"));
        check("2019-07-12", Some("2019-07-12"));
        check("1965-07", Some("1965-07"));
        check("1965", Some("1965"));
        check("2019-02-30", None);
        check("yesterday", None);
        check("", None);
    }
}
