//! Helpers for talking to the household's other devices: which of them can be reached, which kinds of file they can ask
//! each other for ([`FileKind`]), and how to download a small file.

use std::time::Duration;

use bytes::{Bytes, BytesMut};
use futures_util::StreamExt;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{DeviceId, FileRef, MemberStatus, OpenedFile, Role};

use crate::Core;

/// Timeout for the next piece of a file.
pub const PIECE_TIME_MAX: Duration = Duration::from_secs(30);

/// The kinds of file that devices ask each other for. The numbers are part of the protocol and must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum FileKind {
    /// The original bytes from the camera.
    Original = 1,
    /// A preview whose longest edge has 256 pixels.
    Preview256 = 2,
    /// A preview whose longest edge has 1080 pixels.
    Preview1080 = 3,
    /// The household's secrets, which belong to no photo.
    Secrets = 5,
    /// What was recognised in all photos.
    Findings = 6,
    /// The ranges of the pending edits that the device has.
    BundleList = 7,
    /// Pending edits. The id is their author, and the offset is the number of the first.
    Bundle = 8,
    /// A version of a video that every browser plays.
    Video = 9,
    /// The file of a model for recognition. The id is its hash.
    Model = 10,
    /// Some blocks of the ledger, for a device that is joining. The offset is the height of the first.
    Blocks = 11,
}

impl FileKind {
    /// The kind of a requested file. `None` if there is no such kind.
    pub fn of(file: FileRef) -> Option<Self> {
        [
            Self::Original,
            Self::Preview256,
            Self::Preview1080,
            Self::Video,
            Self::Secrets,
            Self::Findings,
            Self::BundleList,
            Self::Bundle,
            Self::Model,
            Self::Blocks,
        ]
        .into_iter()
        .find(|kind| *kind as u32 == file.kind)
    }

    /// The file of this kind with this id.
    pub fn file(self, id: [u8; 32]) -> FileRef {
        FileRef {
            kind: self as u32,
            id,
        }
    }
}

/// The household's other devices.
pub fn others(core: &Core) -> impl Iterator<Item = MemberStatus> {
    let status = core.node().status();
    let here = status.device.id;
    let members = status.members.into_iter();
    members.filter(move |member| member.id != here && member.role != Role::Bucket)
}

/// The other devices that can be reached now. The device `first` comes before all others.
pub fn within_reach(core: &Core, first: Option<DeviceId>) -> Vec<DeviceId> {
    let reachable = others(core).filter(|member| member.reachable);
    let mut devices: Vec<_> = reachable.map(|member| member.id).collect();
    devices.sort_by_key(|&device| Some(device) != first);
    devices
}

/// The names of the other devices that cannot be reached.
pub fn out_of_reach(core: &Core) -> Vec<String> {
    if core.node().is_restored() {
        // After a restore, the earlier members are lost.
        return Vec::new();
    }
    let away = others(core).filter(|member| !member.reachable);
    away.map(|member| member.name).collect()
}

/// Downloads a small file into memory. `None` if the download fails, or if the file has more than `bytes_max` bytes.
pub async fn read_whole(mut opened: OpenedFile, bytes_max: u64) -> Option<Bytes> {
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

/// Whether the household has removed this device.
pub fn is_removed(core: &Core) -> bool {
    matches!(core.node().status().standing, VotingStatus::Removed)
}
