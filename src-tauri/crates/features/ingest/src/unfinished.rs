//! Some formats do not say how long they are, so a file that arrives by itself can be imported before it is whole.
//! When the whole file follows, the unfinished one goes to the trash. No byte is lost that way, and a
//! photo that somebody has worked on stays.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use kinfolio_catalog::album::Album;
use kinfolio_catalog::{FileHash, HistoryEvent, PhotoChange, PhotoFile, TakenSource, View};
use kinfolio_core::error::Result;
use kinfolio_core::gate::Cause;
use kinfolio_core::reading::file_names;
use kinfolio_core::writing::submit::{edit_context, payloads, write};
use kinfolio_environment::now_ms;

use crate::{Ingest, Origin};

/// An older photo stays, because somebody may have meant to keep it.
const AGE_MAX_MS: i64 = 7 * 24 * 60 * 60 * 1000;

const CHUNK_BYTES: usize = 64 << 10;

/// Trashes the unfinished forms of these new photos among those with the same name.
pub(crate) async fn trash_by_name(ingest: &Ingest, new: Vec<FileHash>) -> Result<()> {
    if !new.is_empty() {
        ingest.projection().wait_until_indexed().await?;
    }
    let same_name = |ingest: &Ingest, view: &View, photo: &PhotoFile| {
        file_names::named(ingest, view, &photo.name)
    };
    trash(ingest, new, same_name).await
}

/// Trashes `earlier` if it is an unfinished form of `new`, and the origin of `new` may change it.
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
            for part in candidates(&here, &view, whole)? {
                let is_recent = part
                    .added_ms
                    .is_some_and(|added| now_ms() - added <= AGE_MAX_MS);
                let may_be = part.current() != whole.current()
                    && part.size <= whole.size
                    && !part.trashed
                    && is_recent;
                // An original that is not on this device cannot be compared, and stays.
                if may_be
                    && says_no_more(&part, whole)
                    && is_untouched(&view, &part)?
                    && is_part_of(&path(&part), &path(whole)).unwrap_or(false)
                {
                    found.push(part.id);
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
    let cause = Cause::Unattended(Vec::new());
    write(ingest, &cause, edits, found.len() as u64)
        .await
        .map(drop)
}

/// Whether `whole` has all the details that `part` has got from its import.
fn says_no_more(part: &PhotoFile, whole: &PhotoFile) -> bool {
    let lists = [
        (&part.tags, &whole.tags),
        (&part.albums, &whole.albums),
        (&part.people, &whole.people),
    ];
    let is_dated = part.taken_by_hand
        || matches!(
            part.metadata.taken.source,
            TakenSource::Xmp | TakenSource::Takeout
        );
    lists
        .iter()
        .all(|(ours, theirs)| ours.iter().all(|label| theirs.contains(label)))
        && whole.caption.contains(&part.caption)
        && whole.title.contains(&part.title)
        && (!is_dated || part.taken_at == whole.taken_at)
        && part.position.is_none_or(|at| whole.position == Some(at))
        && part.rating <= whole.rating
        && part.favorite <= whole.favorite
        && part.fields.iter().all(|field| whole.fields.contains(field))
}

/// Whether all that is recorded about a photo comes from files.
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
                | HistoryEvent::Reread(_)
                | HistoryEvent::FileChanged(_)
        )
    }))
}

/// Whether `part` is the beginning of `whole`, followed by zeros if the file was created at its full size. Zeros in the
/// middle are something else: Android hides a photo's position that way.
fn is_part_of(part: &Path, whole: &Path) -> io::Result<bool> {
    let mut part = File::open(part)?;
    let mut whole = File::open(whole)?;
    let mut ours = vec![0; CHUNK_BYTES];
    let mut theirs = vec![0; CHUNK_BYTES];
    let mut has_ended = false;
    while let length @ 1.. = part.read(&mut ours)? {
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
