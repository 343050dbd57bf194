//! What waits for a person: the changes that are not shared yet, and the edits of other branches that would unhide a
//! photo. Both are listed and answered together.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinfolio_catalog::{FileHash, LibraryEdit, View, WaitingId, WaitingRecord};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::CommitState;
use kinfolio_core::writing::waiting;
pub use kinfolio_sharing::unshared;

use crate::Library;

/// Most photos that are named for one change.
const NAMED_MAX: usize = 3;

/// The changes that wait.
#[derive(Debug, Default)]
pub struct List {
    /// The ids of all that the caller may see: first the waiting edits, the oldest first, and then the other changes.
    pub ids: Vec<WaitingId>,
    /// The first of the waiting edits.
    pub first: Vec<Described>,
    /// The first of the changes that are not shared yet.
    pub unshared: Vec<unshared::Change>,
    /// How many further ones are about hidden photos.
    pub hidden: u64,
}

/// A change that waits, with what people need to recognise it.
#[derive(Debug)]
pub struct Described {
    /// The change.
    pub record: WaitingRecord,
    /// The name of the device that has made it.
    pub device: Option<String>,
    /// The number of files that it names.
    pub files: u64,
    /// The first of them, each with its name.
    pub named: Vec<(FileHash, String)>,
}

/// Up to this many records, the status leaves out those of which nothing is left. That takes a look at each photo.
const EXACT_MAX: u64 = 100;

/// How many edits wait, including those about hidden photos.
pub(crate) async fn count(library: &Library) -> Result<u64> {
    let read = |view: &View| match view.count_waiting()? {
        1..=EXACT_MAX => Ok(waiting::list(view)?.len() as u64),
        count => Ok(count),
    };
    library.with_hidden().core().read(read).await
}

/// Lists the changes that wait, or those of one album, and describes the first `limit`. With `only_new`, these are
/// only the photos that have joined an album.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn list(
    library: &Library,
    album: Option<String>,
    only_new: bool,
    limit: usize,
) -> Result<List> {
    let (mut list, album) = match album {
        Some(name) => (
            List::default(),
            Some(crate::albums::known(library, &name).await?),
        ),
        None if only_new => (List::default(), None),
        None => (held_edits(library, limit).await?, None),
    };
    let mut changes = unshared::list(&library.inner.sharing, album.as_deref()).await?;
    changes.retain(|change| !only_new || change.why == unshared::Why::New);
    list.ids.extend(changes.iter().map(|change| change.id));
    let first = changes.into_iter().take(limit - list.first.len());
    list.unshared = first.map(Arc::unwrap_or_clone).collect();
    Ok(list)
}

async fn held_edits(library: &Library, limit: usize) -> Result<List> {
    let shows_hidden = library.shows_hidden;
    let read = move |view: &View| {
        let devices = BTreeMap::from_iter(view.devices()?);
        let mut list = List::default();
        for held in waiting::list(view)? {
            if !shows_hidden && waiting::is_about_hidden(view, &held)? {
                list.hidden += 1;
                continue;
            }
            list.ids.push(held.change.id);
            if list.first.len() < limit {
                let device = devices.get(&held.author).cloned();
                list.first.push(describe(view, held, device)?);
            }
        }
        Ok(list)
    };
    library.with_hidden().core().read(read).await
}

fn describe(view: &View, held: WaitingRecord, device: Option<String>) -> Result<Described> {
    let mut files = BTreeSet::new();
    for edit in &held.edits {
        match edit {
            LibraryEdit::FileChanged(change) => files.extend([change.earlier]),
            edit => files.extend(edit.changed_files()),
        }
    }
    let first = Vec::from_iter(files.iter().copied().take(NAMED_MAX));
    let named = view
        .photos(&first)?
        .into_iter()
        .filter(|photo| !photo.purged);
    Ok(Described {
        device,
        files: files.len() as u64,
        named: named.map(|photo| (photo.id, photo.name)).collect(),
        record: held,
    })
}

/// Applies and shares changes, or discards them and leaves them out. Returns how many of them still waited, and may be
/// seen by the caller.
///
/// # Errors
/// The ledger cannot write.
pub async fn answer(
    library: &Library,
    ids: BTreeSet<WaitingId>,
    applies: bool,
) -> Result<(u64, CommitState)> {
    let (shared, state) = unshared::answer(&library.inner.sharing, &ids, applies).await?;
    let shows_hidden = library.shows_hidden;
    let is_chosen = move |view: &View, held: &WaitingRecord| {
        Ok(ids.contains(&held.change.id)
            && (shows_hidden || !waiting::is_about_hidden(view, held)?))
    };
    Ok(
        match waiting::answer(library.core(), applies, is_chosen).await? {
            (0, _) => (shared, state),
            (held, state) => (shared + held, state),
        },
    )
}
