//! Exchanges originals and previews with the household's other devices: serves them, downloads them
//! on request, and downloads missing ones in the background.
//!
//! All received data is checked: an original by its hash, which is its id, and a preview by
//! decoding it. A converted video from another device is used as it is: it can be deleted and made again.

mod confirm;
mod download_progress;
mod downloads;
mod file_provider;
mod incoming;
mod original;
mod placement;
mod preview;
mod purge;
mod recently_used;
mod repair;
mod suspect_copies;
mod video;

pub use download_progress::DownloadProgress;
pub(crate) use downloads::{DownloadKind, Downloads};
pub(crate) use file_provider::FileProvider;
pub(crate) use original::{fetch, replace, stream};
pub(crate) use placement::{all, placement, record as record_copies};
pub(crate) use preview::fetch as preview;
pub(crate) use purge::{Purging, add_again, is_wanted};
pub(crate) use recently_used::RecentlyUsed;
pub(crate) use repair::{ensure_intact, is_hashed_first, repair_if_damaged, watched};
pub(crate) use suspect_copies::{Repairing, SuspectCopies};
pub(crate) use video::fetch as video;

use std::time::Duration;

use bytes::{Bytes, BytesMut};
use futures_util::StreamExt;
use kinfolio_catalog::PhotoId;
use kinfolio_node::{DeviceId, FileKind, FileRef, MemberStatus, OpenedFile, Role};

use crate::library::Library;

/// Timeout for the next piece of a file.
const PIECE_TIME_MAX: Duration = Duration::from_secs(30);

fn file(kind: FileKind, id: PhotoId) -> FileRef {
    FileRef { kind, id: id.0 }
}

/// The household's other devices.
fn others(library: &Library) -> impl Iterator<Item = MemberStatus> {
    let status = library.node().status();
    let here = status.device.id;
    let members = status.members.into_iter();
    members.filter(move |one| one.id != here && one.role != Role::Bucket)
}

/// The reachable other devices. `first` comes before all others.
pub(crate) fn within_reach(library: &Library, first: Option<DeviceId>) -> Vec<DeviceId> {
    let reachable = others(library).filter(|one| one.reachable);
    let mut devices: Vec<_> = reachable.map(|one| one.id).collect();
    devices.sort_by_key(|&device| Some(device) != first);
    devices
}

/// The names of the other devices that cannot be reached.
fn out_of_reach(library: &Library) -> Vec<String> {
    if library.node().is_restored() {
        // After a restore, the earlier members are lost.
        return Vec::new();
    }
    let away = others(library).filter(|one| !one.reachable);
    away.map(|one| one.name).collect()
}

/// All bytes of a small file. `None` if the download fails or is too large.
pub(crate) async fn read_whole(mut opened: OpenedFile, bytes_max: u64) -> Option<Bytes> {
    if opened.size > bytes_max {
        return None;
    }
    let size = usize::try_from(opened.size).ok()?;
    let mut bytes = BytesMut::with_capacity(size);
    while bytes.len() < size {
        let next = tokio::time::timeout(PIECE_TIME_MAX, opened.pieces.next());
        bytes.extend_from_slice(&next.await.ok()??.ok()?);
    }
    (bytes.len() == size).then(|| bytes.freeze())
}
