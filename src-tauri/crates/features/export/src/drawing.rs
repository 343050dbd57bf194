//! Draws JPEG copies of photos from their originals.
//!
//! A photo that needs more than 768 MiB to decode is listed as failed, and is not reduced. A raw file whose JPEG is
//! smaller than its sensor gets a warning, and so does an animation, of which only the first frame is drawn.
//!
//! EXIF cannot say that only a year or month is known, so such a date is only in XMP. An undated photo gets no date.
//! Named faces follow a crop or rotation. Other regions and develop settings are left out, because they describe the
//! pixels of the original.

use bytes::Bytes;
use kinfolio_catalog::{Adjustments, Kind, PhotoFile};
use kinfolio_core::error::{IoContext, LibraryError, Result, preview_error};
use kinfolio_environment::PerProcess;
use kinfolio_formats::embedded::{embed, for_drawn_copy};
use kinfolio_formats::{exif, frames};
use kinfolio_pixels::preview::{Rendering, Size, jpeg_size};
use tokio::sync::Semaphore;

use crate::Exporter;
use crate::details::{Details, taken};
use crate::error::ExportError;
use crate::purpose::{Keeps, Purpose};

/// The JPEG quality of copies.
const QUALITY: u8 = 90;

/// Each drawing needs a processor, and memory for several copies of a whole photo.
static DRAWING: PerProcess<Semaphore> = PerProcess::new(|| Semaphore::new(2));

/// A picture as it is shown.
pub struct Drawn {
    /// The JPEG.
    pub bytes: Bytes,
    /// What a sidecar beside it says.
    pub(crate) details: Details,
    /// Whether all of that is in the JPEG too.
    pub(crate) has_details: bool,
    /// Whether the original has further frames or pages.
    has_more: bool,
}

impl Drawn {
    /// A raw file is drawn from the JPEG in it, which some cameras keep small. All leave out the sensor's margin.
    pub(crate) fn warning(&self, photo: &PhotoFile, keeps: Keeps) -> Option<ExportError> {
        let (width, height) = self.details.now.faces.pixels;
        let full = photo
            .adjustments
            .size((photo.metadata.width, photo.metadata.height));
        // The record of a Fujifilm file has only the size of its JPEG.
        let full = if photo.metadata.mime.contains("fuji") {
            u32::MAX
        } else {
            full.0.max(full.1)
        };
        let wanted = full.min(keeps.edge.unwrap_or(u32::MAX));
        let is_smaller =
            photo.metadata.kind == Kind::Raw && width.max(height) < wanted - wanted / 20;
        is_smaller
            .then_some(ExportError::Smaller { width, height })
            .or(self.has_more.then_some(ExportError::FirstFrame))
    }
}

/// A photo as an upright JPEG without metadata, for a screen that needs `edge` pixels, or else for zooming. Very large
/// photos are reduced.
///
/// # Errors
/// [`LibraryError::NoPreview`] for files that cannot be displayed; [`LibraryError::OriginalMissing`].
pub async fn whole(
    exporter: &Exporter,
    photo: &PhotoFile,
    adjustments: Adjustments,
    edge: Option<u32>,
) -> Result<Bytes> {
    let id = photo.id;
    let orientation = photo.metadata.orientation;
    draw(exporter, photo, move |here| {
        let drawn = here.stores().previews.whole(
            &id,
            &here.stores().originals,
            orientation,
            adjustments,
            edge,
        );
        drawn.map_err(|error| preview_error(here.layout().root(), error))
    })
    .await
}

/// Draws a picture. It has no metadata of the original but those that the purpose keeps.
pub(crate) async fn jpeg(
    exporter: &Exporter,
    photo: &PhotoFile,
    purpose: Purpose,
) -> Result<Drawn> {
    let keeps = purpose.keeps();
    let how = Rendering {
        orientation: photo.metadata.orientation,
        adjustments: photo.adjustments,
        size: keeps.edge.map_or(Size::Full, Size::Edge),
        quality: QUALITY,
    };
    let mut details = Details::read(exporter, photo).await?.of_drawn(photo, keeps);
    let id = photo.id;
    let file = photo.metadata.clone();
    let taken = taken(photo);
    let copy = move |here: &Exporter| {
        let drawn = here
            .stores()
            .previews
            .render(&id, &here.stores().originals, how);
        let drawn = drawn.map_err(|error| match preview_error(here.layout().root(), error) {
            LibraryError::NoPreview { reason, .. } => ExportError::NotDrawn(reason).into(),
            error => error,
        })?;
        let path = here.stores().originals.path(&id);
        if keeps.details {
            let original = std::fs::read(&path).doing("read", &path)?;
            details.sidecar = Some(for_drawn_copy(&original, details.sidecar.as_deref()));
        }
        let (width, height) = jpeg_size(&drawn).unwrap_or_default();
        details.now.faces.pixels = (width as u32, height as u32);
        details.now.copy_kind = purpose.drawn_kind();
        let drawn = exif::with_exif(&drawn, &file, taken, details.now.facts.position);
        let with = |sidecar| embed::with_details(&drawn, &id, sidecar, &details.now);
        let complete = with(details.sidecar.as_deref());
        let has_details = complete.is_some();
        let bytes = complete.or_else(|| with(None)).unwrap_or(drawn).into();
        Ok(Drawn {
            bytes,
            details,
            has_details,
            has_more: frames::may_have_several(&path, &file.mime),
        })
    };
    draw(exporter, photo, copy).await
}

/// Runs work that reads the original, which is downloaded if it is not here.
async fn draw<T: Send + 'static>(
    exporter: &Exporter,
    photo: &PhotoFile,
    work: impl FnOnce(&Exporter) -> Result<T> + Send + 'static,
) -> Result<T> {
    if photo.purged {
        return Err(LibraryError::Purged { id: photo.id });
    }
    exporter.files.fetch_original(photo).await?;
    let here = exporter.clone();
    let turn = DRAWING.acquire().await;
    let drawing = move || {
        // The caller may be gone before this ends.
        let _turn = turn;
        work(&here)
    };
    exporter.tasks().blocking(drawing).await
}
