//! Asks the household's other devices for a video that one of them has already converted for playing. Converting is
//! slow, so `videos/lib.rs` tries this before it converts a video itself.

use kinfolio_catalog::PhotoFile;
use kinfolio_core::household::peers::{FileKind, within_reach};
use kinfolio_node::{FetchError, OpenedFile};

use crate::Replication;

/// Opens the converted video at the first reachable device that has it. `None` if no such device has it.
pub async fn fetch(replication: &Replication, photo: &PhotoFile) -> Option<OpenedFile> {
    let id = photo.id;
    for device in within_reach(replication, Some(photo.added_by)) {
        let opened = replication
            .node()
            .fetch(device, FileKind::Video.file(id.0), 0);
        match opened.await {
            Ok(opened) => return Some(opened),
            Err(FetchError::NotThere) => {}
            Err(error) => tracing::debug!(%id, %device, %error, "cannot fetch a converted video"),
        }
    }
    None
}
