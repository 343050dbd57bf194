//! Keeps the question "Move these photos to the trash too?" for photos whose files in place somebody has deleted.
//!
//! Deleting a file never trashes its photo by itself, because the deletion may be an accident. `in_place/absences.rs`
//! lists the files here, and the page *Household* asks once. Until the answer the photos stay as they are. The list is
//! a file on this device.

use std::collections::BTreeMap;

use kinfolio_catalog::{FileHash, PhotoChange, PhotoFile, View};
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::writing::submit::{payloads, send, undoable_context};
use parking_lot::Mutex;

use crate::{Ingest, versions};

/// Whether a person has answered, for each deleted file by its hash in hex.
type Answered = BTreeMap<String, bool>;

/// The list in memory. `None` until it is first needed.
#[derive(Default)]
pub(crate) struct State(Mutex<Option<Answered>>);

/// Runs `work` on a copy of the list, and saves the copy if it has changed. If saving fails, the list stays as it was.
/// It blocks.
fn with_list<T>(ingest: &Ingest, work: impl FnOnce(&mut Answered) -> T) -> Result<T> {
    let file = StateFile::<Answered>::json(ingest.layout().deleted_files());
    let mut cached = ingest.state.deleted_files.0.lock();
    // An unreadable list counts as empty, which only affects what people are asked.
    let before = cached.get_or_insert_with(|| file.read().ok().flatten().unwrap_or_default());
    let mut list = before.clone();
    let result = work(&mut list);
    if list != *before {
        file.write(&list)?;
        *before = list;
    }
    Ok(result)
}

/// Notes that the files of these originals are deleted. It blocks.
///
/// # Errors
/// The list cannot be written.
pub fn note(ingest: &Ingest, deleted: &[FileHash]) -> Result<()> {
    with_list(ingest, |list| {
        for id in deleted {
            list.entry(id.to_string()).or_default();
        }
    })
}

/// Forgets the files that are back, so that people are asked again if one is deleted again. It blocks.
pub(crate) fn forget_returned(ingest: &Ingest) -> Result<()> {
    let ids = with_list(ingest, |list| {
        Vec::from_iter(list.keys().filter_map(|id| id.parse().ok()))
    })?;
    let back = ids
        .iter()
        .filter(|id| ingest.stores().in_place.is_there(id));
    let back = Vec::from_iter(back.map(FileHash::to_string));
    // `back` has the order of the list's keys, so it is sorted.
    with_list(ingest, |list| {
        list.retain(|id, _| back.binary_search(id).is_err());
    })
}

/// The deleted files that people still have to be asked about, among the photos that `view` shows. It blocks.
///
/// # Errors
/// The catalogue cannot be read.
pub fn unanswered(ingest: &Ingest, view: &View) -> Result<Vec<FileHash>> {
    let open = with_list(ingest, |list| {
        let open = list.iter().filter(|(_, is_answered)| !**is_answered);
        Vec::from_iter(open.filter_map(|(id, _)| id.parse::<FileHash>().ok()))
    })?;
    let mut ids = Vec::new();
    for id in open {
        let photo = view.photo(&id)?.filter(versions::is_latest);
        // A photo is not offered while any of its versions has a file. The deleted file may be a second copy that has
        // got stars, while the first copy is still in its folder.
        let has_file = |id: &FileHash| !ingest.stores().in_place.folders_of(id).is_empty();
        let is_deleted = |photo: PhotoFile| {
            !photo.trashed && !photo.purged && !photo.versions.iter().any(has_file)
        };
        if photo.is_some_and(is_deleted)
            && !view.is_in_place(ingest.device(), &id)?
            && !has_file(&id)
        {
            ids.push(id);
        }
    }
    Ok(ids)
}

/// Moves these [`unanswered`] files to the trash as one action, or keeps them. Nobody is asked about them again.
///
/// # Errors
/// The ledger or the list cannot be written.
pub async fn answer(ingest: &Ingest, ids: Vec<FileHash>, to_trash: bool) -> Result<()> {
    if to_trash {
        let change = PhotoChange {
            trash: Some(true),
            ..PhotoChange::default()
        };
        for edit in Vec::from_iter(payloads(&ids, &change, undoable_context())) {
            send(ingest, vec![edit]).await?;
        }
    }
    let here = ingest.clone();
    let answered = ids.into_iter().map(|id| (id.to_string(), true));
    let note = move || with_list(&here, |list| list.extend(answered));
    ingest.tasks().blocking(note).await
}
