//! Gets a photo's preview without downloading its original: from this device's store, by drawing it from the local
//! original, from another device, or from the backup. `reading.rs` downloads the original if all of these fail.

use bytes::Bytes;
use futures_util::future::BoxFuture;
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
    /// A device has sent the preview, and it is stored here now.
    Here(Bytes),
    /// All devices answered, and none has a preview.
    NotThere,
    /// A device may have one, but it could not be reached or did not send it.
    Failed,
}

/// Gets a photo's preview and stores it on this device. If other devices are needed, `added_by` is asked first.
///
/// # Errors
/// [`LibraryError::PhotoUnknown`]; [`LibraryError::NoPreview`] for files that cannot be displayed;
/// [`LibraryError::OriginalMissing`] if no reachable device sends one and the original is not here; or it cannot be
/// stored.
pub(crate) fn fetch(
    replication: &Replication,
    id: FileHash,
    size: PreviewSize,
    added_by: Option<DeviceId>,
    priority: Priority,
) -> BoxFuture<'_, Result<Bytes>> {
    Box::pin(async move {
        let local = load_or_draw(replication, id, size).await;
        let Err(LibraryError::OriginalMissing { .. }) = local else {
            return local;
        };
        if replication.stores().originals.can_read(&id) {
            // The original is here but was reported as missing for drawing, so it is damaged.
            replication.copies().suspects.here(id);
        }
        match fetch_from_devices(replication, id, size, added_by, priority).await? {
            Fetched::Here(jpeg) => Ok(jpeg),
            // The backup has the previews of photos that were stored while they were pending.
            _ if replication.backup.fetch_previews(id).await? => {
                load_or_draw(replication, id, size).await
            }
            Fetched::NotThere => Err(LibraryError::NoPreview {
                id,
                reason: "no device has one".to_owned(),
            }),
            Fetched::Failed => local,
        }
    })
}

/// Like [`fetch`] with background priority, but it asks other devices even if the original is here. The original often
/// arrives before its previews, and drawing them again would take much longer than the download.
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
async fn load_or_draw(replication: &Replication, id: FileHash, size: PreviewSize) -> Result<Bytes> {
    let handle = replication.clone();
    let load_or_draw = move || {
        let failed = |error| preview_error(handle.layout().root(), error);
        if let Some(jpeg) = handle.stores().previews.get(&id, size).map_err(failed)? {
            return Ok(jpeg);
        }
        let photo = handle.projection().view().photo(&id)?;
        let photo = photo.ok_or(LibraryError::PhotoUnknown { id })?;
        let orientation = || photo.metadata.orientation;
        let local =
            handle
                .stores()
                .previews
                .ensure(&id, size, &handle.stores().originals, orientation);
        local.map_err(failed)
    };
    replication.tasks().blocking(load_or_draw).await
}

/// Asks the reachable devices in turn, and stores the first preview that arrives. If that preview does not pass the
/// store's check, the result is `Failed`.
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
    let mut devices_without_preview = 0;
    for &device in &devices {
        let opened = replication
            .node()
            .fetch_with(device, kind.file(id.0), 0, priority)
            .await;
        let jpeg = match opened {
            Ok(opened) => read_whole(opened, PREVIEW_BYTES_MAX).await,
            Err(FetchError::NotThere) => {
                devices_without_preview += 1;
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
        let handle = replication.clone();
        let received = jpeg.clone();
        let keep = move || {
            let is_accepted = handle.stores().previews.keep(&id, size, &received);
            is_accepted.map_err(|error| preview_error(handle.layout().root(), error))
        };
        return Ok(if replication.tasks().blocking(keep).await? {
            Fetched::Here(jpeg)
        } else {
            Fetched::Failed
        });
    }
    // A device that is off may have the preview, so `NotThere` needs an answer from every other device.
    Ok(if devices_without_preview == others(replication).count() {
        Fetched::NotThere
    } else {
        Fetched::Failed
    })
}
