//! Keeps a photo that one device deleted for good while another one edited it.

use kinfolio_catalog::{HistoryEntry, HistoryEvent, LibraryEdit, PhotoAdded};

use crate::Core;
use crate::error::Result;
use crate::submit::send;

/// Whether somebody edited a photo after it was purged, without knowing of the purge.
pub fn is_wanted(history: &[HistoryEntry]) -> bool {
    let is_purge = |entry: &HistoryEntry| entry.what == HistoryEvent::Purged;
    let is_work = |entry: &HistoryEntry| match &entry.what {
        HistoryEvent::Changed { change, .. } => change.trash != Some(true),
        HistoryEvent::AddedAgain | HistoryEvent::Found(_) => true,
        _ => false,
    };
    let mut since = history.iter().rev().take_while(|entry| !is_purge(entry));
    since.any(is_work)
}

/// Adds a purged photo again whose original is still here or in the backup. Its metadata is still in the ledger.
pub async fn add_again(core: &Core, photo: PhotoAdded) -> Result<()> {
    let (id, name) = (photo.id, photo.name.clone());
    let photo = PhotoAdded {
        tags: Vec::new(),
        albums: Vec::new(),
        people: Vec::new(),
        caption: String::new(),
        rating: 0,
        favorite: false,
        fields: [].into(),
        ..photo
    };
    let mut edits = vec![LibraryEdit::PhotoAdded(Box::new(photo)).encode()];
    // The device that adds a photo counts as holding it, unless it says otherwise.
    if !core.originals().path(&id).is_file() {
        edits.push(
            LibraryEdit::Lost {
                originals: vec![id],
                bucket: None,
            }
            .encode(),
        );
    }
    send(core, edits).await?;
    tracing::warn!(%id, name, "a photo was purged while somebody edited it; it was restored from its original");
    Ok(())
}
