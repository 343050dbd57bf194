//! Photos as people have edited them: records adjustments, and draws previews with them.
//!
//! Stored previews never have adjustments. They are applied when a preview is read, so a device needs no original
//! for that, and nothing has to be drawn again after an edit or an undo.

use std::collections::BTreeMap;

use bytes::Bytes;
use kinfolio_catalog::{
    Adjustments, AdjustmentsError, Crop, FileHash, PhotoChange, PhotoFile, Tone, View,
};
use kinfolio_core::Core;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::selection::{Selection, resolve};
use kinfolio_core::reading::whole_photos::SelectedFiles;
use kinfolio_core::writing::publishing::Share;
use kinfolio_core::writing::submit::{Done, changes};
use kinfolio_messages::Message;
use kinfolio_pixels::preview;
use kinfolio_replication::reading;
use kinfolio_stores::PreviewSize;

use crate::Library;
use crate::action::Action;

/// The pictures in a selection, as the result of `keep` for each. Of files that belong together, only the one that
/// lists show is adjusted.
async fn pictures<T: Send + 'static>(
    library: &Library,
    selection: Selection,
    keep: impl Fn(&PhotoFile) -> Result<T> + Send + 'static,
) -> Result<Vec<T>> {
    let of_whole_photos = selection.is_of_whole_photos();
    let files = resolve(library.searcher(), selection).await?.files;
    let read = move |view: &View| {
        let mut kept = Vec::new();
        for id in files {
            let is_shown = !of_whole_photos || view.files_of_photo(&id)?.first() == Some(&id);
            if is_shown && let Some(photo) = view.photo(&id)?.filter(PhotoFile::is_picture) {
                kept.push(keep(&photo)?);
            }
        }
        Ok(kept)
    };
    library.core().read(read).await
}

/// The pictures in a selection, if these adjustments leave pixels of each.
pub(crate) async fn adjustable(
    library: &Library,
    selection: Selection,
    adjustments: Adjustments,
) -> Result<SelectedFiles> {
    let with_pixels = move |photo: &PhotoFile| {
        let size = (photo.metadata.width, photo.metadata.height);
        let (width, height) = adjustments.size(size);
        if size.0 > 0 && (width == 0 || height == 0) {
            Err(LibraryError::BadChange(AdjustmentsError::Crop.into()))
        } else {
            Ok(photo.id)
        }
    };
    let files = pictures(library, selection, with_pixels).await?;
    let count = files.len() as u64;
    Ok(SelectedFiles { files, count })
}

/// Turns pictures by quarters clockwise, all or none, as one action. Videos and other files stay as they are.
///
/// The ledger stores each result, not the amount. If two devices turn a photo without knowing of each other, it turns
/// once.
///
/// # Errors
/// A photo is unknown, the query is invalid, or the ledger cannot write.
pub async fn rotate(
    library: &Library,
    selection: Selection,
    turns: u8,
    share: Share,
) -> Result<Done> {
    // Two rotations at the same time would begin from the same values.
    let _alone = library.core().writing().exclusive().await;
    let turned = pictures(library, selection, move |photo| {
        Ok((photo.adjustments.turned(turns), photo.id))
    })
    .await?;
    let count = turned.len() as u64;
    let mut by_result = BTreeMap::<Adjustments, Vec<FileHash>>::new();
    for (adjustments, id) in turned {
        by_result.entry(adjustments).or_default().push(id);
    }
    let mut edits = Vec::new();
    for (adjustments, files) in by_result {
        let change = PhotoChange {
            adjustments: Some(adjustments),
            ..PhotoChange::default()
        };
        edits.extend(changes(&files, &change));
    }
    let action = Action::on_chosen(library, edits, share)?;
    action.write_locked(library, count).await
}

/// A photo's current adjustments.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn adjustments(core: &Core, id: FileHash) -> Result<Adjustments> {
    core.read(move |view| Ok(view.adjustments(&id)?)).await
}

/// A photo's preview with these adjustments.
///
/// # Errors
/// Those of [`browse::preview`].
pub async fn preview(
    library: &Library,
    id: FileHash,
    size: PreviewSize,
    adjustments: Adjustments,
) -> Result<Bytes> {
    if adjustments.is_none() {
        return stored_preview(library, id, size).await;
    }
    let is_whole = adjustments.tilt == 0 && adjustments.crop == Crop::default();
    let stored = stored_preview(
        library,
        id,
        if is_whole { size } else { PreviewSize::Large },
    )
    .await?;
    let draw =
        move || preview::adjusted(&stored, adjustments, size.px()).map_err(|why| undrawn(id, &why));
    Ok(library.core().tasks().blocking(draw).await?.into())
}

/// A picture that stands in for a photo's preview until that is drawn, if there is one.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn placeholder(library: &Library, id: FileHash) -> Result<Option<Bytes>> {
    if library.core().view().withholds(&id)? {
        Ok(None)
    } else {
        kinfolio_ingest::drawing::placeholder(library.ingest(), id).await
    }
}

/// The tone that improves a photo. This changes nothing.
///
/// # Errors
/// Those of [`browse::preview`].
pub async fn improvement(library: &Library, id: FileHash) -> Result<Tone> {
    let stored = stored_preview(library, id, PreviewSize::Small).await?;
    library
        .core()
        .tasks()
        .blocking(move || preview::improvement(&stored).map_err(|why| undrawn(id, &why)))
        .await
}

/// The levels for red, green and blue that restore a faded photo. This changes nothing.
///
/// # Errors
/// Those of [`browse::preview`].
pub async fn restoration(library: &Library, id: FileHash) -> Result<[Tone; 3]> {
    let stored = stored_preview(library, id, PreviewSize::Small).await?;
    library
        .core()
        .tasks()
        .blocking(move || preview::restoration(&stored).map_err(|why| undrawn(id, &why)))
        .await
}

/// Previews are read without the photo's record, so hidden ones are refused here.
async fn stored_preview(library: &Library, id: FileHash, size: PreviewSize) -> Result<Bytes> {
    if library.core().view().withholds(&id)? {
        return Err(LibraryError::PhotoUnknown { id });
    }
    reading::preview(library.replication(), id, size).await
}

fn undrawn(id: FileHash, why: &Message) -> LibraryError {
    LibraryError::NoPreview {
        id,
        reason: why.to_string(),
    }
}
