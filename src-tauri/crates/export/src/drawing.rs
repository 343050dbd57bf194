//! Draws JPEG copies of photos from their originals.

use bytes::Bytes;
use kinfolio_catalog::{Adjustments, Photo, Precision};
use kinfolio_core::error::{LibraryError, Result, preview_error};
use kinfolio_photos::described::{CurrentDetails, Described, embed};
use kinfolio_photos::exif;
use kinfolio_photos::preview::Rendering;
use tokio::sync::Semaphore;

use crate::Exporter;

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

/// A photo as an upright JPEG at full size, for programs that cannot show the original. Very large photos are reduced.
///
/// # Errors
/// [`LibraryError::NoPreview`] for files that cannot be displayed; [`LibraryError::OriginalMissing`].
pub async fn whole(exporter: &Exporter, photo: &Photo, adjustments: Adjustments) -> Result<Bytes> {
    let (id, orientation) = (photo.id, photo.metadata.orientation);
    draw(exporter, photo, move |here| {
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
pub async fn jpeg(exporter: &Exporter, photo: &Photo, wanted: Jpeg) -> Result<Bytes> {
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
    let copy = move |here: &Exporter| {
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
    draw(exporter, photo, copy).await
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
        (facts.hidden, facts.archived) = (photo.hidden, photo.archived);
        (facts.rating, facts.favorite) = (
            Some(photo.rating).filter(|rating| *rating > 0),
            photo.favorite,
        );
    }
    facts
}

/// Runs work that reads the original, which is downloaded if it is not here.
pub async fn draw(
    exporter: &Exporter,
    photo: &Photo,
    work: impl FnOnce(&Exporter) -> Result<Bytes, kinfolio_photos::PreviewError> + Send + 'static,
) -> Result<Bytes> {
    if photo.purged {
        return Err(LibraryError::Purged { id: photo.id });
    }
    exporter.files.fetch_original(photo).await?;
    let (here, turn) = (exporter.clone(), DRAWING.acquire().await);
    let drawing = move || {
        // The caller may be gone before this ends.
        let _turn = turn;
        work(&here).map_err(|error| preview_error(here.layout().root(), error))
    };
    exporter.blocking(drawing).await
}
