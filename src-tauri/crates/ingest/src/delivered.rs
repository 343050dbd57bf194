//! Records that a further source was told that a photo is there. That source may delete its file, so the photo has to
//! outlast the undo of its import.

use kinfolio_catalog::{FeatureLevel, LibraryEdit, PhotoId, SenderId};
use kinfolio_core::error::Result;
use kinfolio_core::submit::{PHOTOS_PER_PAYLOAD, send};
use kinfolio_core::{Core, features};

/// Records it once for each of these photos that is outside the trash, unless the same `sender` has uploaded it.
///
/// # Errors
/// The ledger cannot write.
pub async fn record(core: &Core, sender: Option<SenderId>, ids: Vec<PhotoId>) -> Result<()> {
    if ids.is_empty() || features::level(core)? < FeatureLevel::WHOLE_PHOTOS {
        return Ok(());
    }
    let new = core.read(move |view| {
        let mut new = Vec::new();
        for id in ids {
            let is_own = sender.map(|sender| view.is_from(sender, &id)).transpose()? == Some(true);
            if !is_own
                && !view.is_delivered_again(&id)?
                && view
                    .photo(&id)?
                    .is_some_and(|photo| !photo.trashed && !photo.purged)
            {
                new.push(id);
            }
        }
        Ok(new)
    });
    for photos in new.await?.chunks(PHOTOS_PER_PAYLOAD) {
        send(
            core,
            vec![
                LibraryEdit::Delivered {
                    photos: photos.to_vec(),
                }
                .encode(),
            ],
        )
        .await?;
    }
    Ok(())
}
