//! Exchanges pending edits directly with the devices in reach, while these are too few for a majority.
//!
//! For example, two of four PCs are on. They cannot decide a block, but each should show the other's new photos.
//! [`Offer`] serves this device's bundles, and the worker `FromDevices` polls the other devices for theirs.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use bytes::Bytes;
use futures_util::{StreamExt, stream};
use kinfolio_node::{
    BUNDLE_BYTES_MAX, DeviceId, EditRange, Excerpt, FileRef, FileRefused, Height, Holding, Intake,
    Node, OpenedFile,
};

use super::{Finding, Source, encode, take};
use crate::Core;
use crate::error::{LibraryError, Result};
use crate::household::peers::{FileKind, read_whole, within_reach};
use crate::outsiders::Guard;
use crate::projection::replay::next_blocks;
use crate::projection::updating;
use crate::tasks::power::Work;
use crate::tasks::worker::{Errors, Next, Trigger, Worker};

/// Time between two requests for a device's list of bundles.
const POLL_EVERY: Duration = Duration::from_secs(2);

/// How long [`has_heard_all`] waits for the devices in reach before it answers no.
const HEARING_TIME_MAX: Duration = Duration::from_secs(10);

/// Most bytes of a list or a bundle.
const ANSWER_BYTES_MAX: u64 = BUNDLE_BYTES_MAX as u64;

/// Most bytes that are sent in one piece.
const PIECE_BYTES: usize = 256 << 10;

/// Serves this device's pending edits and those that it carries, and the blocks for a device that is joining.
#[derive(Default)]
pub struct Offer(OnceLock<Box<dyn Fn() -> Option<Node> + Send + Sync>>);

impl Offer {
    /// Starts serving. Before this call the node is still opening, and requests are refused.
    pub(crate) fn start(&self, node: &Node) {
        self.0.get_or_init(|| Box::new(node.weak()));
    }

    /// Answers another device's request.
    pub async fn serve(
        self: Arc<Self>,
        file: FileRef,
        start: u64,
    ) -> Result<OpenedFile, FileRefused> {
        let node = self
            .0
            .get()
            .and_then(|node| node())
            .ok_or(FileRefused::NotHere)?;
        let bytes = match FileKind::of(file) {
            Some(FileKind::Blocks) => blocks(node, start).await?,
            _ => bundles(&node, file, start).await?,
        };
        let pieces: Vec<_> = bytes
            .chunks(PIECE_BYTES)
            .map(|piece| Ok(bytes.slice_ref(piece)))
            .collect();
        Ok(OpenedFile {
            size: bytes.len() as u64,
            pieces: stream::iter(pieces).boxed(),
        })
    }
}

/// The blocks from the height `start` on, as many as one step of a replay has.
async fn blocks(node: Node, start: Height) -> Result<Bytes, FileRefused> {
    let read = tokio::task::spawn_blocking(move || {
        let blocks = next_blocks(&node, start, node.tip().height).ok()?;
        let blocks = blocks.into_iter().map(Arc::new).collect();
        Some(
            Excerpt::new(node.status().household_id, blocks)?
                .encode()
                .into(),
        )
    });
    read.await.ok().flatten().ok_or(FileRefused::NotHere)
}

/// For [`FileKind::BundleList`], the chain's height and the ranges of all bundles. Otherwise the bundle of the author
/// in `file` that begins at the edit `start`.
async fn bundles(node: &Node, file: FileRef, start: u64) -> Result<Bytes, FileRefused> {
    let plans = node.bundles(|_| true).await;
    let plans = plans.map_err(|_| FileRefused::NotHere)?;
    if FileKind::of(file) == Some(FileKind::BundleList) {
        let ranges = plans.iter().flat_map(|plan| plan.range.to_bytes());
        let height = node.tip().height.to_be_bytes();
        return Ok(height.into_iter().chain(ranges).collect());
    }
    let plan = plans
        .into_iter()
        .find(|plan| (file_of(plan.range).id, plan.range.start) == (file.id, start));
    let encoded = encode(node, plan.ok_or(FileRefused::NotHere)?).await;
    encoded.map_err(|error| FileRefused::Unreadable(error.to_string()))
}

/// The file under which the bundles of a range's author are requested.
fn file_of(range: EditRange) -> FileRef {
    FileKind::Bundle.file(range.to_bytes().first_chunk().copied().unwrap_or_default())
}

/// Another device as a source.
struct Device<'a>(&'a Node, DeviceId);

impl Device<'_> {
    /// The height of the device's chain, and the ranges of its pending edits. `None` if the device does not answer.
    async fn list(&self) -> Option<(Height, Vec<EditRange>)> {
        let list = self.fetch(FileKind::BundleList.file([0; 32]), 0).await?;
        let (height, ranges) = list.split_first_chunk()?;
        Some((
            Height::from_be_bytes(*height),
            ranges
                .chunks(EditRange::BYTES)
                .filter_map(EditRange::from_bytes)
                .collect(),
        ))
    }

    /// Downloads a list or a bundle. `None` if the device has gone, or does not send it.
    async fn fetch(&self, file: FileRef, offset: u64) -> Option<Bytes> {
        read_whole(
            self.0.fetch(self.1, file, offset).await.ok()?,
            ANSWER_BYTES_MAX,
        )
        .await
    }
}

impl Source for Device<'_> {
    type Name = ();

    /// If the bundle has grown since it was listed, it is refused, and taken in the next round.
    async fn read(&self, range: EditRange, (): &()) -> Result<Option<Bytes>> {
        Ok(self.fetch(file_of(range), range.start).await)
    }
}

/// Whether this device shows every edit that the devices in reach have now.
///
/// Purged originals are deleted only after a yes. When two PCs meet, the purge by one PC may be decided before the
/// pending edits of the other PC have arrived, and one of those edits may take the photo out of the trash.
pub async fn has_heard_all(core: &Core) -> Result<bool> {
    let node = core.node();
    let hearing = async {
        for device in within_reach(core, None) {
            let has_more = match Device(node, device).list().await {
                Some((height, ranges)) => {
                    core.projection().wait_until_shown(height).await?;
                    node.holding(ranges)
                        .await
                        .map_err(LibraryError::Submit)?
                        .contains(&Holding::Missing)
                }
                // The list cannot be fetched, but the device's last report says how many edits are pending.
                None => node
                    .status()
                    .members
                    .iter()
                    .any(|member| member.id == device && member.pending > Some(0)),
            };
            if has_more {
                return Ok(false);
            }
        }
        updating::update(core).await.map(|()| true)
    };
    tokio::time::timeout(HEARING_TIME_MAX, hearing)
        .await
        .unwrap_or(Ok(false))
}

/// The worker that takes the pending edits of the devices in reach.
pub(crate) struct FromDevices;

impl Worker for FromDevices {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors = Errors::Log("cannot take the pending changes of other devices");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household];
    /// A majority usually forms within this time after the first device appears.
    const COLLECT: Duration = Duration::from_secs(1);

    async fn round(&mut self, core: &Core) -> Result<Next> {
        let node = core.node();
        let devices = within_reach(core, None);
        // With a majority, pending edits arrive in blocks anyway.
        if node.status().quorum || devices.is_empty() || !core.may_record() {
            return Ok(Next::Change);
        }
        for device in devices {
            let source = Device(node, device);
            let Some((_, list)) = source.list().await else {
                continue;
            };
            let mut listing = list
                .into_iter()
                .map(|range| ((range, ()), Finding::Open))
                .collect();
            let is_new = |_: &EditRange, holding| holding == Holding::Missing;
            let taker = (node, &mut Guard::of(core));
            take(taker, &source, &mut listing, Intake::InOrder, is_new).await?;
        }
        Ok(Next::Within(POLL_EVERY))
    }
}
