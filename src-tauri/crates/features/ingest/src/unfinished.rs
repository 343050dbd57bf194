//! Moves a partly transferred file to the trash once the whole file has arrived.
//!
//! Some formats, such as RAW files and GIFs, do not say how long they are. If a copy into a watched folder or a phone's
//! inbox stalls, the first half can be imported as a photo, and the timeline would later show that photo twice.
//!
//! A file counts as partial only if its bytes are the beginning of the whole file, so no byte is lost. It stays if
//! somebody has worked on its photo, or if it has details that the whole file lacks.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use kinfolio_catalog::album::Album;
use kinfolio_catalog::{FileHash, HistoryEvent, PhotoChange, PhotoFile, TakenSource, View};
use kinfolio_core::error::Result;
use kinfolio_core::reading::file_names;
use kinfolio_core::writing::submit::{edit_context, payloads, write};
use kinfolio_environment::now_ms;

use crate::{Ingest, Origin};

/// A partial file that was added longer ago than this stays, because somebody may have meant to keep it.
const AGE_MAX_MS: i64 = 7 * 24 * 60 * 60 * 1000;

const CHUNK_BYTES: usize = 64 << 10;

/// Trashes the partial forms of the `new` photos. They are looked for among the photos with the same name.
pub(crate) async fn trash_by_name(ingest: &Ingest, new: Vec<FileHash>) -> Result<()> {
    if !new.is_empty() {
        ingest.projection().wait_until_indexed().await?;
    }
    let same_name = |ingest: &Ingest, view: &View, photo: &PhotoFile| {
        file_names::named(ingest, view, &photo.name)
    };
    trash(ingest, new, same_name).await
}

/// Trashes `earlier` if it is a partial form of `new`, and if `origin`, which has brought `new`, may change it.
pub async fn trash_if_continued(
    ingest: &Ingest,
    origin: Origin,
    earlier: FileHash,
    new: FileHash,
) -> Result<()> {
    trash(ingest, vec![new], move |_, view, _| {
        let own = origin.may_change(view, &earlier)?.then_some(earlier);
        Ok(view.photos(own.as_slice())?)
    })
    .await
}

/// For each of the `new` photos, trashes those of its `candidates` that are partial forms of it.
async fn trash(
    ingest: &Ingest,
    new: Vec<FileHash>,
    candidates: impl Fn(&Ingest, &View, &PhotoFile) -> Result<Vec<PhotoFile>> + Send + 'static,
) -> Result<()> {
    let here = ingest.clone();
    let find = move || {
        let view = here.projection().view();
        let mut found = Vec::new();
        let path = |photo: &PhotoFile| here.stores().originals.path(&photo.id);
        for whole in view.photos(&new)?.iter().filter(|photo| !photo.trashed) {
            for partial in candidates(&here, &view, whole)? {
                let is_recent = partial
                    .added_ms
                    .is_some_and(|added| now_ms() - added <= AGE_MAX_MS);
                let may_be_partial = partial.current() != whole.current()
                    && partial.size <= whole.size
                    && !partial.trashed
                    && is_recent;
                // An original that is not on this device cannot be compared, and stays.
                if may_be_partial
                    && has_no_extra_details(&partial, whole)
                    && is_untouched(&view, &partial)?
                    && is_beginning_of(&path(&partial), &path(whole)).unwrap_or(false)
                {
                    found.push(partial.id);
                }
            }
        }
        Ok(found)
    };
    let found = ingest.tasks().blocking(find).await?;
    let change = PhotoChange {
        trash: Some(true),
        ..PhotoChange::default()
    };
    let edits = payloads(&found, &change, edit_context()).collect();
    write(ingest, edits, found.len() as u64).await.map(drop)
}

/// Whether `whole` has all the details that `partial` has got from its import.
fn has_no_extra_details(partial: &PhotoFile, whole: &PhotoFile) -> bool {
    let lists = [
        (&partial.tags, &whole.tags),
        (&partial.albums, &whole.albums),
        (&partial.people, &whole.people),
    ];
    let is_dated = partial.taken_by_hand
        || matches!(
            partial.metadata.taken.source,
            TakenSource::Xmp | TakenSource::Takeout
        );
    lists
        .iter()
        .all(|(ours, theirs)| ours.iter().all(|label| theirs.contains(label)))
        && whole.caption.contains(&partial.caption)
        && whole.title.contains(&partial.title)
        && (!is_dated || partial.taken_at == whole.taken_at)
        && partial.position.is_none_or(|at| whole.position == Some(at))
        && partial.rating <= whole.rating
        && partial.favorite <= whole.favorite
        && partial
            .fields
            .iter()
            .all(|field| whole.fields.contains(field))
}

/// Whether no person has worked on a photo, so that all that is recorded about it comes from files.
fn is_untouched(view: &View, photo: &PhotoFile) -> Result<bool> {
    // A cover and an order belong to the album, so they are not in the photo's history.
    let is_arranged =
        |album: &Album| album.cover == Some(photo.id) || album.sequence.contains(&photo.id);
    if view.albums()?.values().any(is_arranged) {
        return Ok(false);
    }
    Ok(view.history(&photo.id)?.iter().all(|entry| {
        matches!(
            entry.what,
            HistoryEvent::Added
                | HistoryEvent::AddedAgain
                | HistoryEvent::Found(_)
                | HistoryEvent::Reread(..)
                | HistoryEvent::FileChanged(_)
        )
    }))
}

/// Whether `partial` is the beginning of `whole`. It may be followed by zeros, because some programs create a file at
/// its full size first. Zeros in the middle do not count: Android hides a photo's position that way.
fn is_beginning_of(partial: &Path, whole: &Path) -> io::Result<bool> {
    let mut partial = File::open(partial)?;
    let mut whole = File::open(whole)?;
    let mut ours = vec![0; CHUNK_BYTES];
    let mut theirs = vec![0; CHUNK_BYTES];
    let mut has_ended = false;
    while let length @ 1.. = partial.read(&mut ours)? {
        whole.read_exact(&mut theirs[..length])?;
        for (our, their) in ours[..length].iter().zip(&theirs) {
            has_ended |= our != their;
            if has_ended && *our != 0 {
                return Ok(false);
            }
        }
    }
    Ok(true)
}
