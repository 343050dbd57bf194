//! Reads originals and previews for people, from this device or from wherever they are.

use std::io;
use std::ops::Range;

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{StreamExt, TryStreamExt};
use kinfolio_catalog::{FileHash, PhotoFile, View};
use kinfolio_core::Core;
use kinfolio_core::copies::substitutes;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::former_folders;
use kinfolio_core::reading::labels::may_be_shared;
use kinfolio_core::services::{ByteStream, PhotoFiles};
use kinfolio_node::Priority;
use kinfolio_stores::{OriginalError, PreviewSize};

use crate::attempt::held_back;
use crate::{Replication, original, repair};

/// Streams an original, or the part in `range`. Reads it from the disk, or, if it is missing here,
/// from another device or the household's backup, and stores it on this device at the same time.
///
/// # Errors
/// [`LibraryError::OriginalMissing`], or the store or the backup cannot be read.
pub async fn original(
    replication: &Replication,
    photo: &PhotoFile,
    range: Option<Range<u64>>,
) -> Result<BoxStream<'static, io::Result<Bytes>>> {
    if photo.purged {
        return Err(LibraryError::Purged { id: photo.id });
    }
    // Browsers request a video from its first byte to its last before they need any other part.
    let range = range.filter(|range| *range != (0..photo.size));
    if replication.stores().originals.can_read(&photo.id) {
        repair::ensure_intact(replication, photo).await?;
        match open(replication, photo, range.clone()).await {
            // A device that does not keep all originals may have dropped this one just now.
            Err(OriginalError::NotFound { .. }) => {}
            opened => return opened.map_err(|error| replication.original_error(error)),
        }
    }
    replication.state.recently_used.note(photo.id);
    if range.is_none() && !repair::is_hashed_first(photo) {
        let stream = original::stream(replication, photo).await;
        return stream.inspect_err(|_| replication.copies().suspects.here(photo.id));
    }
    let brought = original::fetch(replication, photo, Priority::Urgent).await;
    brought.inspect_err(|_| replication.copies().suspects.here(photo.id))?;
    let opened = open(replication, photo, range).await;
    opened.map_err(|error| replication.original_error(error))
}

/// Streams this device's copy.
async fn open(
    replication: &Replication,
    photo: &PhotoFile,
    range: Option<Range<u64>>,
) -> Result<ByteStream, OriginalError> {
    let is_watched = range.is_none() && !repair::is_hashed_first(photo);
    let opened = replication
        .stores()
        .originals
        .open_range(&photo.id, range)
        .await?;
    let bytes = opened.stream.map_err(io::Error::other).boxed();
    Ok(if is_watched {
        repair::watched(replication, photo.id, bytes)
    } else {
        bytes
    })
}

/// A photo's preview as an upright JPEG. If it is missing, it is generated from the original or
/// downloaded from another device. If neither is possible, the original is downloaded from the
/// backup.
///
/// # Errors
/// [`LibraryError::PhotoUnknown`]; [`LibraryError::NoPreview`] for files that cannot be displayed;
/// [`LibraryError::OriginalMissing`].
pub async fn preview(replication: &Replication, id: FileHash, size: PreviewSize) -> Result<Bytes> {
    let found = crate::preview::fetch(replication, id, size, None, Priority::Urgent).await;
    let Err(missing) = found else {
        return found;
    };
    let is_sought = matches!(
        missing,
        LibraryError::OriginalMissing { .. } | LibraryError::NoPreview { .. }
    );
    if !is_sought || replication.stores().originals.can_read(&id) {
        return Err(missing);
    }
    let core = replication.core.clone();
    let (id, turns) = replication
        .read(move |view| drawn_from(&core, view, id))
        .await?;
    let photo = replication.find_photo(id).await?;
    let shows = |photo: &PhotoFile| !photo.purged && photo.metadata.has_picture();
    let Some(photo) = photo.filter(shows) else {
        return Err(missing);
    };
    let is_held_back =
        !replication.stores().originals.holds(&id) && held_back(replication).await?.contains(&id);
    fetch_original(replication, &photo).await?;
    let preview = crate::preview::fetch(replication, id, size, None, Priority::Urgent).await;
    if is_held_back {
        discard_download(replication, id).await?;
    }
    let preview = preview?;
    if turns == 0 {
        return Ok(preview);
    }
    let turn = move || Ok(size.turned(&preview, turns).unwrap_or(preview));
    replication.tasks().blocking(turn).await
}

/// The version from which a missing preview is drawn, and the quarter turns that make it look like the one that was
/// asked for. Visitors get previews too, so a photo that a link may show keeps its picture. It blocks.
fn drawn_from(core: &Core, view: &View, id: FileHash) -> Result<(FileHash, u8)> {
    let other = match view.photo(&id)? {
        Some(photo) if photo.is_current() && !may_be_shared(view, &photo)? => {
            substitutes::for_family(core, view, id)?.map_or(id, |other| other.id)
        }
        _ => substitutes::with_same_picture(core, view, id)?,
    };
    let turns = view.turns_as_shown(&other)? + 4 - view.turns_as_shown(&id)?;
    Ok((other, turns % 4))
}

/// Deletes an original that was downloaded only to draw its previews. Otherwise a look at the timeline of a restored PC
/// would copy the photos before anybody has said where their folder is.
async fn discard_download(replication: &Replication, id: FileHash) -> Result<()> {
    let _held = replication.state.copies_lock.lock().await;
    let here = replication.clone();
    let discard = move |view: &View| {
        let stores = here.stores();
        let is_recorded = !view.holders(&id, &[here.device()])?.is_empty();
        // A person may have answered meanwhile, and somebody may be importing the same file.
        if is_recorded
            || !former_folders::held_back(&here)?.contains(&id)
            || !stores.claims.take(id)
        {
            return Ok(());
        }
        let removed = stores.originals.remove(&id);
        stores.claims.release([id]);
        removed
            .map(drop)
            .map_err(|error| here.original_error(error))
    };
    replication.read(discard).await
}

/// Makes sure that an intact original is on this device.
pub async fn fetch_original(replication: &Replication, photo: &PhotoFile) -> Result<()> {
    if replication.stores().originals.can_read(&photo.id) {
        return repair::ensure_intact(replication, photo).await;
    }
    replication.state.recently_used.note(photo.id);
    original::fetch(replication, photo, Priority::Urgent).await
}

#[async_trait]
impl PhotoFiles for Replication {
    async fn original(&self, photo: &PhotoFile, range: Option<Range<u64>>) -> Result<ByteStream> {
        original(self, photo, range).await
    }

    async fn fetch_original(&self, photo: &PhotoFile) -> Result<()> {
        fetch_original(self, photo).await
    }

    async fn repair_if_damaged(&self, id: FileHash) -> Result<bool> {
        repair::repair_if_damaged(self, id).await
    }

    async fn preview(&self, id: FileHash, size: PreviewSize) -> Result<Bytes> {
        preview(self, id, size).await
    }

    async fn available_preview(&self, id: FileHash, size: PreviewSize) -> Result<Bytes> {
        crate::preview::fetch(self, id, size, None, Priority::Background).await
    }
}
