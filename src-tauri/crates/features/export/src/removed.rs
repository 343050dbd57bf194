//! Keeps a position or caption that people have removed out of an export with embedded details.
//!
//! Most pictures are corrected in place. A HEIC photo, a raw file or a video cannot be, and a sidecar that says "no
//! position" does not help when the file beside it still has the family's address. Such a file is treated like an
//! edited photo: a picture is drawn as a JPEG, and a video is rewritten.

use kinfolio_catalog::{Kind, PhotoFile};
use kinfolio_core::error::Result;
use kinfolio_formats::sidecars::SidecarDetails;
use kinfolio_formats::taken::FileDates;
use kinfolio_pixels::source::Source;
use kinfolio_replication::reading;
use kinfolio_stores::metadata;

use crate::Exporter;
use crate::details::Details;
use crate::exported_file::{self, Content, ExportedFile};
use crate::purpose::Purpose;

/// Returns `copy`, or a cleaned one if `copy` is an original that would keep a removed position or caption.
pub(crate) async fn without_removed(
    exporter: &Exporter,
    copy: ExportedFile,
) -> Result<ExportedFile> {
    if !matches!(copy.content, Content::Original) || copy.photo.metadata.kind == Kind::File {
        return Ok(copy);
    }
    let details = Details::read(exporter, &copy.photo).await?;
    if !details.are_corrected()
        || !has_removed_values(exporter, &copy.photo).await?
        || copy
            .with_embedded_details(exporter, details)
            .await?
            .is_some()
    {
        return Ok(copy);
    }
    exported_file::cleaned(exporter, copy.photo, Purpose::Export).await
}

/// Whether the file itself has a position or caption that its photo has lost. The record cannot tell, because it also
/// has the values from sidecars, and a raw file must not become a JPEG for a caption that only its sidecar had.
async fn has_removed_values(exporter: &Exporter, photo: &PhotoFile) -> Result<bool> {
    reading::fetch_original(&exporter.replication, photo).await?;
    let path = exporter.stores().originals.path(&photo.id);
    let photo = photo.clone();
    let compare = move || {
        let dates = FileDates {
            name: &photo.name,
            modified: None,
            zone: &jiff::tz::TimeZone::UTC,
        };
        let source = Source::new(&path, photo.size, None);
        let in_file = metadata::values_of(source, &dates, SidecarDetails::default());
        // People also hide their home by moving a photo to the middle of the town.
        let has_old_position = in_file.position.is_some_and(|old| match photo.position {
            Some(now) => photo.position_by_hand && !now.is_near(old),
            None => true,
        });
        Ok(has_old_position || photo.caption.is_empty() && !in_file.caption.is_empty())
    };
    exporter.tasks().blocking(compare).await
}
