//! Gets a preview: generates it from the original if that is here, or else downloads it from a
//! reachable device that has it or can generate it.

use bytes::Bytes;
use kinfolio_catalog::FileHash;
use kinfolio_core::error::{LibraryError, Result, preview_error};
use kinfolio_core::household::peers::{FileKind, others, read_whole, within_reach};
use kinfolio_node::{DeviceId, FetchError, Priority};
use kinfolio_stores::PreviewSize;

use crate::Replication;

/// Largest accepted preview, in bytes.
const PREVIEW_BYTES_MAX: u64 = 8 << 20;

/// The result of a request to other devices.
enum Fetched {
    Here(Bytes),
    /// All devices answered, and none has a preview.
    NotThere,
    /// A device may have one, but it could not be reached or did not send it.
    Failed,
}

/// Gets a photo's preview and stores it on this device. Asks the device `added_by` first.
/// # Errors
/// [`LibraryError::PhotoUnknown`]; [`LibraryError::NoPreview`] for files that cannot be displayed;
/// [`LibraryError::OriginalMissing`] if no reachable device sends one and the original is not here;
/// or it cannot be stored.
pub(crate) async fn fetch(
    replication: &Replication,
    id: FileHash,
    size: PreviewSize,
    added_by: Option<DeviceId>,
    priority: Priority,
) -> Result<Bytes> {
    let made = make(replication, id, size).await;
    let Err(LibraryError::OriginalMissing { .. }) = made else {
        return made;
    };
    if replication.stores().originals.can_read(&id) {
        // The original is damaged.
        replication.copies().suspects.here(id);
    }
    match fetch_from_devices(replication, id, size, added_by, priority).await? {
        Fetched::Here(jpeg) => Ok(jpeg),
        _ if replication.backup.fetch_previews(id).await? => make(replication, id, size).await,
        Fetched::NotThere => Err(LibraryError::NoPreview {
            id,
            reason: "no device has one".to_owned(),
        }),
        Fetched::Failed => made,
    }
}

/// As [`fetch`] in the background, but a download comes first. The original often arrives before its previews, and
/// drawing them again would take much longer.
pub(crate) async fn download(
    replication: &Replication,
    id: FileHash,
    size: PreviewSize,
    added_by: DeviceId,
) -> Result<Bytes> {
    let from = Some(added_by);
    let priority = Priority::Background;
    if added_by != replication.device()
        && replication.stores().originals.can_read(&id)
        && !replication.stores().previews.path(&id, size).is_file()
        && let Fetched::Here(jpeg) =
            fetch_from_devices(replication, id, size, from, priority).await?
    {
        return Ok(jpeg);
    }
    fetch(replication, id, size, from, priority).await
}

/// The local preview, or one generated from the local original.
async fn make(replication: &Replication, id: FileHash, size: PreviewSize) -> Result<Bytes> {
    let here = replication.clone();
    let make = move || {
        let failed = |error| preview_error(here.layout().root(), error);
        if let Some(jpeg) = here.stores().previews.get(&id, size).map_err(failed)? {
            return Ok(jpeg);
        }
        let photo = here.projection().view().photo(&id)?;
        let photo = photo.ok_or(LibraryError::PhotoUnknown { id })?;
        let orientation = || photo.metadata.orientation;
        let made = here
            .stores()
            .previews
            .ensure(&id, size, &here.stores().originals, orientation);
        made.map_err(failed)
    };
    replication.tasks().blocking(make).await
}

async fn fetch_from_devices(
    replication: &Replication,
    id: FileHash,
    size: PreviewSize,
    added_by: Option<DeviceId>,
    priority: Priority,
) -> Result<Fetched> {
    let kind = match size {
        PreviewSize::Small => FileKind::Preview256,
        PreviewSize::Large => FileKind::Preview1080,
    };
    let devices = within_reach(replication, added_by);
    let mut asked = 0;
    for &device in &devices {
        let opened = replication
            .node()
            .fetch_with(device, kind.file(id.0), 0, priority)
            .await;
        let jpeg = match opened {
            Ok(opened) => read_whole(opened, PREVIEW_BYTES_MAX).await,
            Err(FetchError::NotThere) => {
                asked += 1;
                continue;
            }
            Err(error) => {
                tracing::debug!(%id, %device, %error, "cannot download a preview");
                continue;
            }
        };
        let Some(jpeg) = jpeg else {
            tracing::warn!(%id, %device, "a device sent an invalid preview");
            continue;
        };
        let here = replication.clone();
        let kept = jpeg.clone();
        let keep = move || {
            let kept = here.stores().previews.keep(&id, size, &kept);
            kept.map_err(|error| preview_error(here.layout().root(), error))
        };
        return Ok(if replication.tasks().blocking(keep).await? {
            Fetched::Here(jpeg)
        } else {
            Fetched::Failed
        });
    }
    Ok(if asked == others(replication).count() {
        Fetched::NotThere
    } else {
        Fetched::Failed
    })
}
