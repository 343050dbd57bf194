//! Draws JPEG copies of photos from their originals, with crops and other adjustments applied. `exported_file` uses
//! [`jpeg`] when the original must not leave the library or is edited. The viewer uses [`whole`] for large pictures.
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
use kinfolio_replication::reading;
use tokio::sync::Semaphore;

use crate::Exporter;
use crate::details::{Details, taken};
use crate::error::ExportError;
use crate::purpose::{Keeps, Purpose};

/// The JPEG quality of copies.
const QUALITY: u8 = 90;

/// Limits how many photos are drawn at once. Each needs a core, and memory for several copies of all its pixels.
static DRAWING_SLOTS: PerProcess<Semaphore> = PerProcess::new(|| Semaphore::new(2));

/// A JPEG copy of a photo as the app shows it.
pub struct Drawn {
    /// The JPEG.
    pub bytes: Bytes,
    /// The details for a sidecar beside the copy.
    pub(crate) details: Details,
    /// Whether all of `details` could be embedded in the JPEG. If not, an export writes a sidecar.
    pub(crate) has_details: bool,
    /// Whether the original has further frames or pages.
    has_more_frames: bool,
}

impl Drawn {
    /// What the copy lacks: pixels, because a raw file is drawn from the JPEG inside it, which some cameras keep small,
    /// or the further frames of the original.
    pub(crate) fn warning(&self, photo: &PhotoFile, keeps: Keeps) -> Option<ExportError> {
        let (width, height) = self.details.now.faces.pixels;
        let full_edge = photo
            .adjustments
            .size((photo.metadata.width, photo.metadata.height));
        // The record of a Fujifilm file has only the size of its JPEG, so the size of the sensor is unknown.
        let full_edge = if photo.metadata.mime.contains("fuji") {
            u32::MAX
        } else {
            full_edge.0.max(full_edge.1)
        };
        let wanted = full_edge.min(keeps.edge.unwrap_or(u32::MAX));
        // A twentieth less is normal, because the JPEG of every camera leaves out the sensor's margin.
        let is_smaller =
            photo.metadata.kind == Kind::Raw && width.max(height) < wanted - wanted / 20;
        is_smaller
            .then_some(ExportError::Smaller { width, height })
            .or(self.has_more_frames.then_some(ExportError::FirstFrame))
    }
}

/// Draws a photo as an upright JPEG without metadata, for a screen that needs `edge` pixels, or for zooming if `edge`
/// is `None`. Very large photos are reduced.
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
    draw(exporter, photo, move |exporter| {
        let drawn = exporter.stores().previews.whole(
            &id,
            &exporter.stores().originals,
            orientation,
            adjustments,
            edge,
        );
        drawn.map_err(|error| preview_error(exporter.layout().root(), error))
    })
    .await
}

/// Draws the copy of a picture for a purpose. It has only the metadata that the purpose keeps.
pub(crate) async fn jpeg(
    exporter: &Exporter,
    photo: &PhotoFile,
    purpose: Purpose,
) -> Result<Drawn> {
    let keeps = purpose.keeps();
    let rendering = Rendering {
        orientation: photo.metadata.orientation,
        adjustments: photo.adjustments,
        size: keeps.edge.map_or(Size::Full, Size::Edge),
        quality: QUALITY,
    };
    let mut details = Details::read(exporter, photo).await?.of_drawn(photo, keeps);
    let id = photo.id;
    let file = photo.metadata.clone();
    let taken = taken(photo);
    let copy = move |exporter: &Exporter| {
        let drawn = exporter
            .stores()
            .previews
            .render(&id, &exporter.stores().originals, rendering);
        let drawn =
            drawn.map_err(
                |error| match preview_error(exporter.layout().root(), error) {
                    LibraryError::NoPreview { reason, .. } => ExportError::NotDrawn(reason).into(),
                    error => error,
                },
            )?;
        let path = exporter.stores().originals.path(&id);
        if keeps.details {
            let original = std::fs::read(&path).doing("read", &path)?;
            details.sidecar = Some(for_drawn_copy(&original, details.sidecar.as_deref()));
        }
        let (width, height) = jpeg_size(&drawn).unwrap_or_default();
        details.now.faces.pixels = (width as u32, height as u32);
        details.now.copy_kind = purpose.drawn_kind();
        let drawn = exif::with_exif(&drawn, &file, taken, details.now.facts.position);
        let embed_with = |sidecar| embed::with_details(&drawn, &id, sidecar, &details.now);
        let complete = embed_with(details.sidecar.as_deref());
        let has_details = complete.is_some();
        // If the details cannot be embedded together with the imported sidecar, try without it, and at last without
        // XMP.
        let bytes = complete
            .or_else(|| embed_with(None))
            .unwrap_or(drawn)
            .into();
        Ok(Drawn {
            bytes,
            details,
            has_details,
            has_more_frames: frames::may_have_several(&path, &file.mime),
        })
    };
    draw(exporter, photo, copy).await
}

/// Runs `work` on a blocking thread once a slot is free. First downloads the original if this device does not have it.
async fn draw<T: Send + 'static>(
    exporter: &Exporter,
    photo: &PhotoFile,
    work: impl FnOnce(&Exporter) -> Result<T> + Send + 'static,
) -> Result<T> {
    if photo.purged {
        return Err(LibraryError::Purged { id: photo.id });
    }
    reading::fetch_original(&exporter.replication, photo).await?;
    let exporter_for_thread = exporter.clone();
    let slot = DRAWING_SLOTS.acquire().await;
    let drawing = move || {
        // The closure holds the slot, because the caller may be cancelled while the thread is still drawing.
        let _slot = slot;
        work(&exporter_for_thread)
    };
    exporter.tasks().blocking(drawing).await
}
