//! The previews of pending photos in the backup. No device may be there to ask for them, and a device that does not
//! keep the originals cannot make them. The object has the length of the small one, the small one and the large one.

use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, OriginalId};
use kinfolio_catalog::FileHash;
use kinfolio_core::error::{Result, preview_error};
use kinfolio_stores::PreviewSize;

use crate::Backup;
use crate::original_check::object;

/// Stores the previews of a photo, if it is pending.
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
            // The import reports what goes wrong here.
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

/// Gets the previews of a pending photo. Returns whether they are here now.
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
    let Ok(both) = store.previews(object(backup, id).await?).await else {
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
