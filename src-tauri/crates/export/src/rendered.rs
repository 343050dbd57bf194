//! Decides whether a photo leaves the library as its original or as a JPEG, and draws that.

use bytes::Bytes;
use kinfolio_catalog::{Kind, Photo};
use kinfolio_core::error::Result;

use crate::drawing::{self, Jpeg};
use crate::error::ExportError;
use crate::{Exporter, Format};

/// What an export has of a photo.
pub enum Exported {
    /// Its original.
    Original,
    /// A JPEG copy.
    Jpeg {
        /// The name of the file.
        name: String,
        /// Its content.
        bytes: Bytes,
    },
}

/// What an export in this format has of a photo.
///
/// # Errors
/// The photo cannot be drawn, or it is a video with a place that `format` leaves out.
pub async fn one(exporter: &Exporter, photo: &Photo, format: Format) -> Result<Exported> {
    let wanted = match format {
        Format::Shown if photo.is_picture() && !photo.adjustments.is_none() => Jpeg::COMPLETE,
        Format::Jpeg(wanted) if photo.is_picture() => wanted,
        Format::Jpeg(Jpeg { place: false, .. })
            if photo.metadata.kind == Kind::Video && photo.metadata.position.is_some() =>
        {
            return Err(ExportError::VideoHasPlace.into());
        }
        Format::Shown | Format::Originals | Format::Jpeg(_) => return Ok(Exported::Original),
    };
    let bytes = drawing::jpeg(exporter, photo, wanted).await?;
    Ok(Exported::Jpeg {
        name: drawing::jpeg_name(&photo.name),
        bytes,
    })
}
