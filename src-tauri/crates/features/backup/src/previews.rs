//! Passes the previews of pending photos through the backup.
//!
//! A PC can learn of a new photo from a bundle while the PC that imported it is off. It cannot ask that PC for the
//! previews then, and cannot draw them unless it downloads the original. So `storing` uploads them beside the original.
//!
//! One object has the length of the small preview (4 bytes, little-endian), the small preview and the large preview.

use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, OriginalId};
use kinfolio_catalog::FileHash;
use kinfolio_core::error::{Result, preview_error};
use kinfolio_stores::PreviewSize;

use crate::Backup;
use crate::original_check::current_id;

/// Uploads the previews of a photo, if the photo is pending and has both previews.
pub(crate) async fn store(
    backup: &Backup,
    store: &BackupStore,
    id: FileHash,
    object: OriginalId,
) -> Result<()> {
    let here = backup.clone();
    let read = backup.read(move |view| {
        if !view.is_pending_photo(&id)? {
            return Ok(None);
        }
        if let Some(photo) = view.photo(&id)?.filter(|photo| photo.metadata.is_undrawn) {
            // The previews of such a photo are drawn after its import. The import reports what goes wrong with that.
            let _ = here.stores().previews.drawing(
                &id,
                &here.stores().originals,
                photo.metadata.orientation,
            );
        }
        let get = |size| here.stores().previews.get(&id, size).ok().flatten();
        Ok(get(PreviewSize::Small).zip(get(PreviewSize::Large)))
    });
    let Some((small, large)) = read.await? else {
        return Ok(());
    };
    let both = [&(small.len() as u32).to_le_bytes()[..], &small, &large].concat();
    store
        .put_previews(object, both.into())
        .await
        .map_err(store_error)
}

/// Downloads the previews of a pending photo. Returns whether this device has both now.
pub(crate) async fn fetch(backup: &Backup, id: FileHash) -> Result<bool> {
    if !backup
        .read(move |view| Ok(view.is_pending_photo(&id)?))
        .await?
    {
        return Ok(false);
    }
    // Other work reports what is wrong with the backup.
    let Some(Ok(store)) = backup.connection().open().await else {
        return Ok(false);
    };
    let Ok(both) = store.previews(current_id(backup, id).await?).await else {
        return Ok(false);
    };
    let here = backup.clone();
    backup
        .tasks()
        .blocking(move || {
            let parts = both.split_first_chunk().and_then(|(length, rest)| {
                rest.split_at_checked(u32::from_le_bytes(*length) as usize)
            });
            let Some((small, large)) = parts else {
                return Ok(false);
            };
            let keep = |size, jpeg| {
                here.stores()
                    .previews
                    .keep(&id, size, jpeg)
                    .map_err(|error| preview_error(here.layout().root(), error))
            };
            Ok(keep(PreviewSize::Small, small)? && keep(PreviewSize::Large, large)?)
        })
        .await
}
