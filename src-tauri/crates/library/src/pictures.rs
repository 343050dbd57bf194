//! Photos as people have edited them: records adjustments, and draws previews and JPEG copies with them.
//!
//! Stored previews never have adjustments. They are applied when a preview is read, so a device needs no original
//! for that, and nothing has to be drawn again after an edit or an undo.

use std::collections::BTreeMap;

use bytes::Bytes;
use kinfolio_catalog::{
    Adjustments, AdjustmentsError, Change, Crop, FeatureLevel, Photo, PhotoId, Precision, Tone,
    View,
};
use kinfolio_messages::Message;
use kinfolio_photos::described::{CurrentDetails, Described, embed};
use kinfolio_photos::preview::{self, Rendering};
use kinfolio_photos::{PreviewSize, exif};
use tokio::sync::Semaphore;

use crate::browse;
use crate::edit::{Done, Selection, payloads, resolve, undoable_context, write};
use crate::error::LibraryError;
use crate::exchange;
use crate::features;
use crate::items::Items;
use crate::library::{Library, preview_error};

/// The JPEG quality of copies.
const QUALITY: u8 = 90;

/// Each drawing needs a processor, and memory for several copies of a whole photo.
static DRAWING: Semaphore = Semaphore::const_new(2);

/// What a JPEG copy has. It always has the date, the camera and the caption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Jpeg {
    /// The longest edge at most, in pixels; `None` for the full size.
    pub edge: Option<u32>,
    /// Whether it has the position.
    pub place: bool,
    /// Whether it has the names of people.
    pub people: bool,
    /// Whether it has tags, albums, rating and fields, which can name places and people too.
    pub labels: bool,
}

impl Jpeg {
    /// The copy that stands for an edited photo.
    pub const COMPLETE: Self = Self {
        edge: None,
        place: true,
        people: true,
        labels: true,
    };
}

/// The pictures in a selection, as the result of `keep` for each. Of files that belong together, only the one that
/// lists show is adjusted.
async fn pictures<T: Send + 'static>(
    library: &Library,
    selection: Selection,
    keep: impl Fn(&Photo) -> Result<T, LibraryError> + Send + 'static,
) -> Result<Vec<T>, LibraryError> {
    let of_items = selection.is_of_items();
    let files = resolve(library, selection).await?.files;
    let read = move |view: &View| {
        let mut kept = Vec::new();
        for id in files {
            let is_shown = !of_items || view.item(&id)?.first() == Some(&id);
            if is_shown && let Some(photo) = view.photo(&id)?.filter(Photo::is_picture) {
                kept.push(keep(&photo)?);
            }
        }
        Ok(kept)
    };
    Ok(library.read(read).await?.value)
}

/// The pictures in a selection, if these adjustments leave pixels of each.
pub(crate) async fn adjustable(
    library: &Library,
    selection: Selection,
    adjustments: Adjustments,
) -> Result<Items, LibraryError> {
    let with_pixels = move |photo: &Photo| {
        let size = (photo.metadata.width, photo.metadata.height);
        let (width, height) = adjustments.size(size);
        match size.0 > 0 && (width == 0 || height == 0) {
            true => Err(LibraryError::BadChange(AdjustmentsError::Crop.into())),
            false => Ok(photo.id),
        }
    };
    let files = pictures(library, selection, with_pixels).await?;
    let count = files.len() as u64;
    Ok(Items { files, count })
}

/// Turns pictures by quarters clockwise, all or none, as one action. Videos and other files stay as they are.
///
/// The ledger stores each result, not the amount. If two devices turn a photo without knowing of each other, it turns
/// once.
///
/// # Errors
/// A photo is unknown, the query is invalid, a device needs an update, or the ledger cannot write.
pub async fn rotate(
    library: &Library,
    selection: Selection,
    turns: u8,
) -> Result<Done, LibraryError> {
    features::need(library, FeatureLevel::ADJUSTMENTS).await?;
    // Two rotations at the same time would begin from the same values.
    let _alone = library.undoing().lock().await;
    let turned = pictures(library, selection, move |photo| {
        Ok((photo.adjustments.turned(turns), photo.id))
    })
    .await?;
    let (count, context) = (turned.len() as u64, undoable_context());
    let mut by_result = BTreeMap::<Adjustments, Vec<PhotoId>>::new();
    for (adjustments, id) in turned {
        by_result.entry(adjustments).or_default().push(id);
    }
    let mut edits = Vec::new();
    for (adjustments, files) in by_result {
        let change = Change {
            adjustments: Some(adjustments),
            ..Change::default()
        };
        edits.extend(payloads(&files, &change, context));
    }
    write(library, edits, count).await
}

/// A photo's current adjustments.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn adjustments(library: &Library, id: PhotoId) -> Result<Adjustments, LibraryError> {
    Ok(library
        .read(move |view| Ok(view.adjustments(&id)?))
        .await?
        .value)
}

/// A photo's preview with these adjustments.
///
/// # Errors
/// Those of [`browse::preview`].
pub async fn preview(
    library: &Library,
    id: PhotoId,
    size: PreviewSize,
    adjustments: Adjustments,
) -> Result<Bytes, LibraryError> {
    if adjustments.is_none() {
        return browse::preview(library, id, size).await;
    }
    let is_whole = adjustments.tilt == 0 && adjustments.crop == Crop::default();
    let stored = browse::preview(
        library,
        id,
        if is_whole { size } else { PreviewSize::Large },
    )
    .await?;
    let draw =
        move || preview::adjusted(&stored, adjustments, size.px()).map_err(|why| undrawn(id, &why));
    Ok(library.blocking(draw).await?.into())
}

/// The tone that improves a photo. This changes nothing.
///
/// # Errors
/// Those of [`browse::preview`].
pub async fn improvement(library: &Library, id: PhotoId) -> Result<Tone, LibraryError> {
    let stored = browse::preview(library, id, PreviewSize::Small).await?;
    library
        .blocking(move || preview::improvement(&stored).map_err(|why| undrawn(id, &why)))
        .await
}

fn undrawn(id: PhotoId, why: &Message) -> LibraryError {
    LibraryError::NoPreview {
        id,
        reason: why.to_string(),
    }
}

/// A photo as an upright JPEG at full size, for programs that cannot show the original. Very large photos are reduced.
///
/// # Errors
/// [`LibraryError::NoPreview`] for files that cannot be displayed; [`LibraryError::OriginalMissing`].
pub async fn whole(
    library: &Library,
    photo: &Photo,
    adjustments: Adjustments,
) -> Result<Bytes, LibraryError> {
    let (id, orientation) = (photo.id, photo.metadata.orientation);
    draw(library, photo, move |here| {
        here.previews()
            .whole(&id, here.originals(), orientation, adjustments)
    })
    .await
}

/// A copy of a picture as it is shown, for other people and programs. It has no metadata of the original but those
/// that `wanted` names.
///
/// # Errors
/// The same as [`whole`].
pub async fn jpeg(library: &Library, photo: &Photo, wanted: Jpeg) -> Result<Bytes, LibraryError> {
    let how = Rendering {
        orientation: photo.metadata.orientation,
        adjustments: photo.adjustments,
        edge: wanted.edge.unwrap_or(u32::MAX),
        quality: QUALITY,
    };
    let (id, file, facts) = (photo.id, photo.metadata.clone(), described(photo, wanted));
    // EXIF cannot say that only the year is known.
    let taken = Some(photo.taken_at)
        .filter(|taken| matches!(taken.precision, Precision::Time | Precision::Day));
    let copy = move |here: &Library| {
        let drawn = here.previews().render(&id, here.originals(), how)?;
        let drawn = exif::with_exif(&drawn, &file, taken, facts.position);
        let details = CurrentDetails {
            facts,
            ..CurrentDetails::default()
        };
        Ok(embed::with_details(&drawn, &id, None, &details)
            .unwrap_or(drawn)
            .into())
    };
    draw(library, photo, copy).await
}

/// The name of a photo's JPEG copy.
pub fn jpeg_name(name: &str) -> String {
    match name.rsplit_once('.').filter(|(stem, _)| !stem.is_empty()) {
        Some((_, ending)) if matches!(ending.to_lowercase().as_str(), "jpg" | "jpeg") => {
            name.to_owned()
        }
        Some((stem, _)) => format!("{stem}.jpg"),
        None => format!("{name}.jpg"),
    }
}

fn described(photo: &Photo, wanted: Jpeg) -> Described {
    let mut facts = Described {
        caption: Some(photo.caption.clone()).filter(|caption| !caption.is_empty()),
        position: photo.position.filter(|_| wanted.place),
        ..Described::default()
    };
    if wanted.people {
        facts.people.clone_from(&photo.people);
    }
    if wanted.labels {
        (facts.tags, facts.albums, facts.fields) = (
            photo.tags.clone(),
            photo.albums.clone(),
            photo.fields.clone(),
        );
        (facts.rating, facts.favorite) = (
            Some(photo.rating).filter(|rating| *rating > 0),
            photo.favorite,
        );
    }
    facts
}

/// Runs work that reads the original, which is downloaded if it is not here.
async fn draw(
    library: &Library,
    photo: &Photo,
    work: impl FnOnce(&Library) -> Result<Bytes, kinfolio_photos::PreviewError> + Send + 'static,
) -> Result<Bytes, LibraryError> {
    if photo.purged {
        return Err(LibraryError::Purged { id: photo.id });
    }
    if browse::is_stored(library, photo.id) {
        exchange::ensure_intact(library, photo).await?;
    } else {
        library.recently_used().note(photo.id);
        exchange::fetch(library, photo).await?;
    }
    let (here, turn) = (library.clone(), DRAWING.acquire().await);
    let drawing = move || {
        // The caller may be gone before this ends.
        let _turn = turn;
        work(&here).map_err(|error| preview_error(here.layout().root(), error))
    };
    library.blocking(drawing).await
}
