//! Records that a second source, such as another import or a phone, has brought a photo that the library already had.
//!
//! For example, a parent imports a card, and a phone then offers one of the same photos. The phone is told that the
//! photo is there, and may delete its own file. If the parent undoes the import, that photo must not go to the trash
//! with the others. So the delivery is recorded, and the undo spares the photo. If the undo came first, the delivery
//! takes the photo out of the trash again.
//!
//! Admission calls [`record`] for duplicates, and so do the routes by which phones ask whether a photo is known.

use kinfolio_catalog::{FileHash, HistoryEvent, LibraryEdit, PhotoChange, SenderId, View};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, edit_context, payloads, send};

/// Records a further delivery of these photos, once for each, unless `sender` has uploaded the photo itself.
///
/// A photo that the undo of its import has trashed comes back. A photo that a person has trashed
/// stays in the trash.
///
/// # Errors
/// The ledger cannot write.
pub async fn record(core: &Core, sender: Option<SenderId>, ids: Vec<FileHash>) -> Result<()> {
    if ids.is_empty() {
        return Ok(());
    }
    let look = core.read(move |view| {
        let mut new = Vec::new();
        let mut undone = Vec::new();
        for photo in view.photos(&ids)?.into_iter().filter(|photo| !photo.purged) {
            let id = photo.id;
            if photo.trashed {
                if !is_import_undone(view, &id)? {
                    continue;
                }
                undone.push(id);
            }
            let is_own = sender.map(|sender| view.is_from(sender, &id)).transpose()? == Some(true);
            if !is_own && !view.is_delivered_again(&id)? {
                new.push(id);
            }
        }
        Ok((new, undone))
    });
    let (new, undone) = look.await?;
    let restore = PhotoChange {
        trash: Some(false),
        ..PhotoChange::default()
    };
    let delivered = new.chunks(PHOTOS_PER_PAYLOAD).map(|photos| {
        let photos = photos.to_vec();
        LibraryEdit::Delivered { photos }.encode()
    });
    let edits: Vec<_> = payloads(&undone, &restore, edit_context())
        .chain(delivered)
        .collect();
    for edit in edits {
        send(core, vec![edit]).await?;
    }
    Ok(())
}

/// Whether the last edit that moved a photo to or from the trash was the undo of its import.
pub(crate) fn is_import_undone(view: &View, id: &FileHash) -> Result<bool> {
    let mut added = None;
    let mut is_undone = false;
    for entry in view.history(id)? {
        match entry.what {
            HistoryEvent::Added => (added, is_undone) = (Some(entry.edit), false),
            HistoryEvent::Undone { edit } if Some(edit) == added => is_undone = true,
            HistoryEvent::Changed { change, .. } if change.trash.is_some() => is_undone = false,
            _ => {}
        }
    }
    Ok(is_undone)
}
