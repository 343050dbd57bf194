//! Gives originals and previews to the rest of the program, for example to show or export a photo. Callers need not
//! know where a file is: a missing original is downloaded and a damaged one is replaced on the way.

use std::io;
use std::ops::Range;

use bytes::Bytes;
use futures_util::{StreamExt, TryStreamExt};
use kinfolio_catalog::{FileHash, PhotoFile, View};
use kinfolio_core::Core;
use kinfolio_core::copies::substitutes;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::former_folders;
use kinfolio_core::reading::labels::may_be_shared;
use kinfolio_core::stores::ByteStream;
use kinfolio_node::Priority;
use kinfolio_stores::{OriginalError, PreviewSize};

use crate::attempt::held_back;
use crate::{Replication, original, repair};

/// Streams an original, or the part in `range`. If it is missing here, it is downloaded from another device or the
/// backup and stored on this device.
///
/// # Errors
/// [`LibraryError::OriginalMissing`], or the store or the backup cannot be read.
pub async fn original(
    replication: &Replication,
    photo: &PhotoFile,
    range: Option<Range<u64>>,
) -> Result<ByteStream> {
    if photo.purged {
        return Err(LibraryError::Purged { id: photo.id });
    }
    // Browsers first request a video as one range from its first byte to its last. That counts as reading the whole
    // file, so it is verified and can be streamed during a download.
    let range = range.filter(|range| *range != (0..photo.size));
    if replication.stores().originals.can_read(&photo.id) {
        repair::ensure_intact(replication, photo).await?;
        match open(replication, photo, range.clone()).await {
            // A device that does not keep all originals may have dropped this one just now.
            Err(OriginalError::NotFound { .. }) => {}
            opened => return opened.map_err(|error| replication.original_error(error)),
        }
    }
    // This must come before the download, or `placement.rs` could delete the file before it is opened.
    replication.state.recently_used.note(photo.id);
    // A large file is passed on while it arrives. A small file or a range waits for the whole verified download.
    if range.is_none() && !repair::is_hashed_first(photo) {
        let stream = original::stream(replication, photo).await;
        return stream.inspect_err(|_| replication.copies().suspects.here(photo.id));
    }
    let downloaded = original::fetch(replication, photo, Priority::Urgent).await;
    downloaded.inspect_err(|_| replication.copies().suspects.here(photo.id))?;
    let opened = open(replication, photo, range).await;
    opened.map_err(|error| replication.original_error(error))
}

/// Streams this device's copy. A whole original that was too large to hash beforehand is hashed on the way.
async fn open(
    replication: &Replication,
    photo: &PhotoFile,
    range: Option<Range<u64>>,
) -> Result<ByteStream, OriginalError> {
    let is_hashed_while_read = range.is_none() && !repair::is_hashed_first(photo);
    let opened = replication
        .stores()
        .originals
        .open_range(&photo.id, range)
        .await?;
    let bytes = opened.stream.map_err(io::Error::other).boxed();
    Ok(if is_hashed_while_read {
        repair::verify_while_reading(replication, photo.id, bytes)
    } else {
        bytes
    })
}

/// A photo's preview as an upright JPEG. If it is missing, it is drawn from the original or downloaded from another
/// device. If neither is possible, the original is downloaded to draw it, or another version of the photo that can
/// stand in.
///
/// # Errors
/// [`LibraryError::PhotoUnknown`]; [`LibraryError::NoPreview`] for files that cannot be displayed;
/// [`LibraryError::OriginalMissing`].
pub async fn preview(replication: &Replication, id: FileHash, size: PreviewSize) -> Result<Bytes> {
    let found = crate::preview::fetch(replication, id, size, None, Priority::Urgent).await;
    let Err(missing) = found else {
        return found;
    };
    let may_need_original = matches!(
        missing,
        LibraryError::OriginalMissing { .. } | LibraryError::NoPreview { .. }
    );
    if !may_need_original || replication.stores().originals.can_read(&id) {
        return Err(missing);
    }
    let core = replication.core.clone();
    let (id, turns) = replication
        .read(move |view| drawn_from(&core, view, id))
        .await?;
    let photo = replication.find_photo(id).await?;
    let has_picture = |photo: &PhotoFile| !photo.purged && photo.metadata.has_picture();
    let Some(photo) = photo.filter(has_picture) else {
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

/// The version from which a missing preview is drawn, and the quarter turns that make it look like the requested
/// version. Visitors get previews too. So for a photo that a link may show, only a version with the same picture stands
/// in, because another version could reveal what was cropped away. It blocks.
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
    let handle = replication.clone();
    let discard = move |view: &View| {
        let stores = handle.stores();
        let is_recorded = !view.holders(&id, &[handle.device()])?.is_empty();
        // A person may have answered meanwhile, and somebody may be importing the same file.
        if is_recorded
            || !former_folders::held_back(&handle)?.contains(&id)
            || !stores.claims.take(id)
        {
            return Ok(());
        }
        let removed = stores.originals.remove(&id);
        stores.claims.release([id]);
        removed
            .map(drop)
            .map_err(|error| handle.original_error(error))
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

/// As [`preview`], but never downloads an original.
///
/// # Errors
/// No device that is online has the preview.
pub async fn available_preview(
    replication: &Replication,
    id: FileHash,
    size: PreviewSize,
) -> Result<Bytes> {
    crate::preview::fetch(replication, id, size, None, Priority::Background).await
}
