//! Purging permanently deletes the originals of photos in the trash on all devices of the
//! household. Their records and histories stay in the ledger.
//!
//! If only one good copy of an original is known, or none, the photo must be confirmed
//! individually. So the user can tell a photo that other devices may still have from one that would
//! be lost.

use std::collections::BTreeSet;

use kinfolio_catalog::{FileHash, LibraryEdit, View};
use kinfolio_core::copies::safety::CopyHolders;
use kinfolio_core::error::Result;
use kinfolio_core::reading::query::parse;
use kinfolio_core::reading::selection::{Selection, resolve};
use kinfolio_core::reading::whole_photos::SelectedFiles;
use kinfolio_core::writing::purge_conflict;
use kinfolio_core::writing::submit::{Done, PHOTOS_PER_PAYLOAD, edit_context, send};
use kinfolio_node::MemberStatus;

use crate::Library;
use crate::error::EditError;

/// Purges every photo of `selection`, or none: everything is checked first. Photos that somebody
/// restores from the trash in the meantime stay.
///
/// # Errors
/// A photo is unknown or not in the trash; a photo with only one known copy is not in
/// `last_copies`; the query is invalid; or the ledger cannot write.
pub async fn purge(
    library: &Library,
    selection: Selection,
    last_copies: Vec<FileHash>,
) -> Result<Done> {
    let SelectedFiles { files, count } = to_purge(library, selection).await?;
    if files.is_empty() {
        return Ok(Done::nothing(library.core()));
    }
    let named = BTreeSet::from_iter(last_copies);
    let mut last = last_copies_of(library, files.clone()).await?;
    last.retain(|id| !named.contains(id));
    if let Some(&id) = last.first() {
        let count = last.len() as u64;
        return Err(EditError::LastCopy { count, id }.into());
    }
    let done = record(library, &files).await?;
    Ok(Done {
        photos: count,
        ..done
    })
}

/// The files that a purge of `selection` is about. Somebody who empties the trash does not see the hidden photos in it,
/// so a query means those only if it asks for them.
async fn to_purge(library: &Library, selection: Selection) -> Result<SelectedFiles> {
    // The trash of a new device may still have a photo that somebody took out again years ago.
    library.core().projection().catching_up.expect_done()?;
    let searcher = library.searcher();
    match &selection {
        Selection::Query { query, .. } if !parse(library.core(), query)?.asks_for_hidden() => {
            resolve(&searcher.showing_hidden(false), selection).await
        }
        _ => resolve(searcher, selection).await,
    }
}

async fn record(library: &Library, files: &[FileHash]) -> Result<Done> {
    let context = edit_context();
    // Restoring and verifying read these edits without the catalogue.
    let named = files.to_vec();
    let versions = library.core().read(move |view| {
        let mut all = Vec::new();
        for id in named {
            all.extend(view.versions(&id)?);
        }
        Ok(all)
    });
    let versions = versions.await?;
    let payloads = versions.chunks(PHOTOS_PER_PAYLOAD).map(|photos| {
        LibraryEdit::Purged {
            photos: photos.to_vec(),
        }
        .encode_on(context)
    });
    Ok(send(library.core(), payloads.collect())
        .await?
        .done(files.len() as u64))
}

/// A preview of a purge.
#[derive(Clone, Debug)]
pub struct Consequences {
    /// Number of photos that would be purged.
    pub photos: u64,
    /// Their files.
    pub files: Vec<FileHash>,
    /// Those without another good copy. They must be confirmed individually.
    pub last_copies: Vec<FileHash>,
    /// Offline devices. One of them may have restored a photo from the trash without the others
    /// knowing.
    pub away: Vec<MemberStatus>,
}

/// Reports what [`purge`] would do, without changing anything.
///
/// # Errors
/// A photo is unknown or not in the trash, or the query is invalid.
pub async fn consequences(library: &Library, selection: Selection) -> Result<Consequences> {
    let SelectedFiles { files, count } = to_purge(library, selection).await?;
    let away = purge_conflict::away(library.core());
    Ok(Consequences {
        photos: count,
        last_copies: last_copies_of(library, files.clone()).await?,
        files,
        away,
    })
}

/// Those of `photos` with fewer than two known good copies. All of `photos` must be in the trash.
async fn last_copies_of(library: &Library, mut photos: Vec<FileHash>) -> Result<Vec<FileHash>> {
    let places = CopyHolders::of(library.core());
    let look = move |catalog: &View| {
        for &id in &photos {
            if !catalog.photo(&id)?.is_some_and(|photo| photo.trashed) {
                return Err(EditError::NotInTrash { id }.into());
            }
        }
        let mut failed = None;
        photos.retain(|id| match places.copies(catalog, id) {
            Ok(copies) => copies.count() < 2,
            Err(error) => {
                failed.get_or_insert(error);
                false
            }
        });
        failed.map_or(Ok(photos), Err)
    };
    library.core().read(look).await
}
