//! Keeps the question "Move these photos to the trash too?" for photos whose files in place somebody has deleted.
//!
//! Deleting a file never trashes its photo by itself, because the deletion may be an accident. `in_place/absences.rs`
//! notes the question in the file's row, and the page *Household* asks once. Until the answer the photos stay as they
//! are. The question goes away if the file comes back.

use std::collections::BTreeSet;

use kinfolio_catalog::{FileHash, PhotoChange, PhotoFile, View};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::{payloads, send, undoable_context};
use kinfolio_folders::ListedFile;

use crate::{Ingest, versions};

/// The deleted files that people still have to be asked about, among the photos that `view` shows. It blocks.
///
/// # Errors
/// The catalogue cannot be read.
pub fn unanswered(ingest: &Ingest, view: &View) -> Result<Vec<FileHash>> {
    let deleted = ingest.stores().folders.deleted().into_iter();
    let open = deleted.filter(ListedFile::is_offered_for_trash);
    let open = BTreeSet::from_iter(open.map(|file| file.id));
    let mut ids = Vec::new();
    for id in open {
        let photo = view.photo(&id)?.filter(versions::is_latest);
        // A photo is not offered while any of its versions has a file. The deleted file may be a second copy that has
        // got stars, while the first copy is still in its folder.
        let has_file = |id: &FileHash| !ingest.stores().folders.folders_of(id).is_empty();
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
/// The ledger or the table cannot be written.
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
    let folders = ingest.stores().folders.clone();
    let note = move || Ok(folders.offer_for_trash(&ids, false)?);
    ingest.tasks().blocking(note).await
}
