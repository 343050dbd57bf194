//! The parts of adopted edits that could unhide a photo or make a link show more. They wait in `held-changes` until a
//! person accepts them, and are then adopted as a second copy.
//!
//! An empty copy marks in the ledger that a batch was divided, and to what extent. So any device, and a restore, finds
//! what waits again when it reads the original.

use std::path::Path;

use bytes::Bytes;
use kinfolio_catalog::Extent;
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_node::{Batch, DeviceId, EditId, EditRange, Height, Node, Summary};
use serde::{Deserialize, Serialize};

/// What waits of one batch.
#[derive(Clone, Serialize, Deserialize)]
pub struct Held {
    /// The device that wrote it.
    pub device: DeviceId,
    /// That device's name.
    pub name: String,
    /// Whether a person is asked about it: it could show more, and nobody has dismissed it.
    pub is_asked: bool,
    /// Whether it only takes back what waits before it. It is applied after whatever a person accepts.
    pub is_retraction: bool,
    pub(super) extent: Extent,
    range: Vec<u8>,
    base: Height,
    seen: Vec<Vec<u8>>,
    payloads: Vec<Vec<u8>>,
}

/// The ids of the second copy of these edits. The chain then tells whether any device has accepted it.
pub(super) fn second(mut range: EditRange) -> EditRange {
    range.author.incarnation.nonce = !range.author.incarnation.nonce;
    range
}

/// The id of the mark which says that these edits were divided to this extent.
pub(super) fn mark(range: EditRange, extent: Extent) -> EditId {
    let mut mark = range.first();
    mark.incarnation.nonce ^= match extent {
        Extent::Parts => 1,
        Extent::Whole => 2,
    };
    mark
}

/// Whether a batch is such a mark.
pub(super) fn is_mark(batch: &Summary) -> bool {
    let marks =
        |edit: &EditId| [Extent::Parts, Extent::Whole].map(|one| mark(EditRange::of(*edit), one));
    batch
        .seen
        .iter()
        .any(|edit| marks(edit).contains(&batch.range.first()))
}

impl Held {
    pub(super) fn new(
        (range, base, seen): (EditRange, Height, &[EditId]),
        payloads: Vec<Bytes>,
        name: &str,
        (extent, shows_more): (Extent, bool),
    ) -> Self {
        let device = range.author.device;
        let others = seen.iter().copied().filter(|edit| edit.device != device);
        let seen = others.chain([range.last()]);
        Self {
            device,
            name: name.to_owned(),
            is_asked: shows_more,
            is_retraction: !shows_more,
            extent,
            range: second(range).to_bytes(),
            base,
            seen: seen.map(|edit| EditRange::of(edit).to_bytes()).collect(),
            payloads: payloads.into_iter().map(Vec::from).collect(),
        }
    }

    pub(super) fn range(&self) -> Option<EditRange> {
        EditRange::from_bytes(&self.range)
    }

    /// The second copy.
    pub fn into_copy(self) -> Option<Batch> {
        let first = self.range()?.first();
        let seen = self.seen.iter().map(|edit| EditRange::from_bytes(edit));
        let seen = seen.flatten().map(|edit| edit.first()).collect();
        let payloads = self.payloads.into_iter().map(Bytes::from).collect();
        Some(Batch::unsigned_copy(first, self.base, seen, payloads))
    }
}

fn file(root: &Path) -> StateFile<Vec<Held>> {
    StateFile::binary(root.join("held-changes"))
}

/// What waits in the library in `root`, in the order in which it was written.
pub fn read(root: &Path) -> Result<Vec<Held>> {
    Ok(file(root).read_if_intact()?.unwrap_or_default())
}

/// Saves what still waits.
pub fn write(root: &Path, held: &Vec<Held>) -> Result<()> {
    file(root).write(held)
}

/// Forgets what a person has accepted on another device.
pub async fn forget_accepted(root: &Path, node: &Node) -> Result<()> {
    let mut all = read(root)?;
    if all.is_empty() {
        return Ok(());
    }
    all.retain(|one| one.range().is_some());
    let accepted = super::has(node, all.iter().filter_map(Held::range).collect()).await?;
    if accepted.contains(&true) {
        let mut accepted = accepted.into_iter();
        all.retain(|_| accepted.next() == Some(false));
        write(root, &all)?;
    }
    Ok(())
}

/// Adds those that are not there yet.
pub(super) fn add(root: &Path, mut new: Vec<Held>) -> Result<()> {
    if new.is_empty() {
        return Ok(());
    }
    let mut all = read(root)?;
    let known = std::collections::BTreeSet::from_iter(all.iter().map(|one| &one.range));
    new.retain(|one| !known.contains(&one.range));
    all.append(&mut new);
    write(root, &all)
}
