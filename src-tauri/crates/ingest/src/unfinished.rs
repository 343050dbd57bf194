//! Some formats do not say how long they are, so a file that arrives by itself can be imported before it is whole.
//! When the whole file follows, the unfinished one goes to the trash. No byte is lost that way.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use kinfolio_catalog::{Change, Photo, PhotoId, View};
use kinfolio_common::now_ms;
use kinfolio_core::error::Result;
use kinfolio_core::file_names;
use kinfolio_core::submit::{edit_context, payloads, write};

use crate::Ingest;

/// An older photo stays, because somebody may have meant to keep it.
const AGE_MAX_MS: i64 = 7 * 24 * 60 * 60 * 1000;

const CHUNK_BYTES: usize = 64 << 10;

/// Trashes the unfinished forms of these new photos among those with the same name.
pub(crate) async fn trash_by_name(ingest: &Ingest, new: Vec<PhotoId>) -> Result<()> {
    if !new.is_empty() {
        ingest.wait_until_indexed().await?;
    }
    let same_name =
        |ingest: &Ingest, view: &View, photo: &Photo| file_names::named(ingest, view, &photo.name);
    trash(ingest, new, same_name).await
}

/// Trashes `earlier` if it is an unfinished form of `new`.
pub async fn trash_if_continued(ingest: &Ingest, earlier: PhotoId, new: PhotoId) -> Result<()> {
    trash(ingest, vec![new], move |_, view, _| {
        Ok(view.photos(&[earlier])?)
    })
    .await
}

async fn trash(
    ingest: &Ingest,
    new: Vec<PhotoId>,
    candidates: impl Fn(&Ingest, &View, &Photo) -> Result<Vec<Photo>> + Send + 'static,
) -> Result<()> {
    let here = ingest.clone();
    let find = move || {
        let (view, mut found) = (here.shown().view(), Vec::new());
        let path = |photo: &Photo| here.originals().path(&photo.id);
        for whole in view.photos(&new)?.iter().filter(|photo| !photo.trashed) {
            for part in candidates(&here, &view, whole)? {
                let is_recent = part
                    .added_ms
                    .is_some_and(|added| now_ms() - added <= AGE_MAX_MS);
                let may_be =
                    part.id != whole.id && part.size <= whole.size && !part.trashed && is_recent;
                // An original that is not on this device cannot be compared, and stays.
                if may_be && is_part_of(&path(&part), &path(whole)).unwrap_or(false) {
                    found.push(part.id);
                }
            }
        }
        Ok(found)
    };
    let found = ingest.blocking(find).await?;
    let change = Change {
        trash: Some(true),
        ..Change::default()
    };
    let edits = payloads(&found, &change, edit_context()).collect();
    write(ingest, edits, found.len() as u64).await.map(drop)
}

/// Whether each byte of `part` is that of `whole`, or still zero because the file was created at its full size.
fn is_part_of(part: &Path, whole: &Path) -> io::Result<bool> {
    let (mut part, mut whole) = (File::open(part)?, File::open(whole)?);
    let (mut ours, mut theirs) = (vec![0; CHUNK_BYTES], vec![0; CHUNK_BYTES]);
    loop {
        let length = part.read(&mut ours)?;
        if length == 0 {
            return Ok(true);
        }
        whole.read_exact(&mut theirs[..length])?;
        if ours[..length]
            .iter()
            .zip(&theirs)
            .any(|(our, their)| *our != 0 && our != their)
        {
            return Ok(false);
        }
    }
}
