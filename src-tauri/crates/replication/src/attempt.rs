//! One attempt to download the original or the previews of a photo in the background.

use kinfolio_catalog::{DeviceId, PhotoId};
use kinfolio_core::error::{Code, LibraryError, Result};
use kinfolio_core::peers::within_reach;
use kinfolio_photos::PreviewSize;

use crate::original::fetch;
use crate::{Replication, preview};

/// Files downloaded at the same time.
pub(crate) const AT_ONCE: usize = 4;

/// The result of the download of one photo.
pub(crate) enum Came {
    Here,
    /// Not downloaded, with the reason if it is known.
    Not(Option<String>),
}

/// Downloads a photo's previews.
pub(crate) async fn previews(
    replication: &Replication,
    id: PhotoId,
    added_by: DeviceId,
) -> Result<Came> {
    for size in [PreviewSize::Small, PreviewSize::Large] {
        match preview::fetch(replication, id, size, Some(added_by)).await {
            Ok(_) | Err(LibraryError::NoPreview { .. }) => {}
            Err(error) if error.code() == Code::DiskFull => return Err(error),
            Err(error) => {
                tracing::debug!(%id, %error, "a preview was not downloaded");
                return Ok(Came::Not(None));
            }
        }
    }
    Ok(Came::Here)
}

/// Downloads a photo's original, and generates its previews if no device can send them.
pub(crate) async fn original(replication: &Replication, id: PhotoId) -> Result<Came> {
    let Some(photo) = replication.find_photo(id).await? else {
        return Ok(Came::Not(None));
    };
    match fetch(replication, &photo).await {
        Ok(()) => {
            if !photo.metadata.thumbhash.is_empty() && within_reach(replication, None).is_empty() {
                previews(replication, id, photo.added_by).await?;
            }
            Ok(Came::Here)
        }
        Err(error) if error.code() == Code::DiskFull => Err(error),
        Err(error) => {
            if !matches!(error, LibraryError::OriginalMissing { .. }) {
                tracing::warn!(%id, %error, "an original was not downloaded");
            }
            Ok(Came::Not(Some(error.to_string())))
        }
    }
}
