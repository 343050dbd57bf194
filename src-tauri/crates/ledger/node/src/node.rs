//! [`Node`], the handle through which all other code uses the ledger.
//!
//! Opening a node starts its event loop on a new thread. A method that changes something sends a `Request` to that loop
//! and waits for the answer. A method that only reads, such as [`Node::tip`] or [`Node::block`], uses the state that
//! the loop has published. The submodules add the methods for one topic each.

use std::path::Path;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use futures_util::future::BoxFuture;
use kinfolio_chain::edit::PAYLOAD_BYTES_MAX;
use kinfolio_chain::proof::{ConsistencyProof, InclusionProof};
use kinfolio_chain::store::StoreError;
use kinfolio_chain::{Block, EpochStart, Height};
use kinfolio_environment::now_ms;
use kinfolio_environment::threads::Dedicated;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::Instant;

use crate::engine::{BATCH_BYTES_MAX, Clock, SUBMITTED_EDITS_MAX};
use crate::error::{NodeError, SubmitError};
use crate::event_loop::{EventLoop, Request};
use crate::folder_marks;
use crate::identity;
use crate::mempool::Receipt;
use crate::network::{Network, NetworkOptions};
use crate::opening;
use crate::pairing::{Invitations, PairingListener};
use crate::proofs::EditName;
use crate::published::{Published, Status, Tip};
use crate::voting::{BackupChannel, BackupEvent};

mod epoch;
mod files;
mod household;
mod pending;
mod recovery_key;
mod tasks;

pub use epoch::{Answer, NewEpoch, PermissionError, Recovered, RestorePermission};

pub use tasks::TaskAnswer;

/// Maximum number of requests in the queue of the event loop. Above it, callers wait.
const REQUESTS_MAX: usize = 4096;

/// A running node. Clones use the same event loop.
#[derive(Clone)]
pub struct Node {
    /// The library's folder.
    root: Arc<Path>,
    /// Whether this device was restored from the backup and has not written yet. It becomes a member with its first
    /// write.
    is_restored: Arc<AtomicBool>,
    /// Gives permission for that first write.
    permission: Arc<OnceLock<Arc<dyn RestorePermission>>>,
    /// Held by the write that starts the epoch of a restored device.
    first_write: Arc<tokio::sync::Mutex<()>>,
    requests: mpsc::Sender<Request>,
    /// Sends the events of the backup to the event loop.
    pub(crate) backup_events: mpsc::UnboundedSender<BackupEvent>,
    pub(crate) published: Arc<Published>,
    invitations: Arc<Invitations>,
    entry_token: Option<crate::EntryToken>,
}

impl Node {
    /// Opens the ledger in the library `root` and starts its event loop. Nothing is written before the first edit,
    /// except what a crash left undecided. No other device is contacted.
    ///
    /// # Errors
    /// If there is no ledger, it is damaged, or this device is not a member.
    pub fn open(root: &Path) -> Result<Self, NodeError> {
        Self::open_at(root, None, None)
    }

    /// Like [`Node::open`], and also checks with the marks in `folder_marks` that this is the device's folder that ran
    /// last. A folder that was put back from an earlier time, copied or moved does not vote. If nothing is written
    /// before the node is closed, this detection is repeated at the next opening.
    ///
    /// # Errors
    /// As [`Node::open`].
    pub fn open_with_folder_marks(
        root: &Path,
        folder_marks: Option<&Path>,
    ) -> Result<Self, NodeError> {
        Self::open_at(root, None, folder_marks)
    }

    /// Like [`Node::open`], and also connects to the other devices of the household. A ledger that is damaged or
    /// differs from theirs is rebuilt from its readable parts and from their blocks, and the old one is kept beside it.
    /// This device does not vote while its lost votes could matter.
    ///
    /// # Errors
    /// As [`Node::open`], if no device can help to repair the ledger.
    pub fn open_with(root: &Path, options: NetworkOptions) -> Result<Self, NodeError> {
        let folder_marks = options.folder_marks.clone();
        Self::open_at(root, Some(options), folder_marks.as_deref())
    }

    fn open_at(
        root: &Path,
        options: Option<NetworkOptions>,
        folder_marks: Option<&Path>,
    ) -> Result<Self, NodeError> {
        let began = Instant::now();
        let clock = Clock {
            now: 0,
            wall_ms: now_ms(),
        };
        let mut engine = opening::open_or_heal(root, folder_marks, clock, options.is_some())?;
        if let Some(folder) = folder_marks {
            let is_required = options
                .as_ref()
                .is_some_and(|options| options.requires_folder_marks);
            opening::check_folder_state(root, folder, &mut engine, options.is_some(), is_required)?;
        }
        // A removed device keeps showing the household as it was before the removal.
        let me = engine.me().device;
        let saved_members = identity::members(root);
        let device = engine
            .trusted_devices()
            .member(me)
            .or_else(|| saved_members.member(me));
        let Some(device) = device.cloned() else {
            return Err(NodeError::Stranger {
                household: engine.state().household().to_owned(),
            });
        };
        let reader = engine.store().reader();
        let published = Arc::new(Published::of(&engine, device, reader));
        published.set_new_history(identity::has_new_history(root));
        let key = identity::load(root)?;
        let (sender, requests) = mpsc::channel(REQUESTS_MAX);
        let (backup_events, backup_channel) = BackupChannel::new();
        let node = Self {
            root: root.into(),
            is_restored: Arc::new(AtomicBool::new(identity::is_restored(root))),
            first_write: Arc::default(),
            permission: Arc::default(),
            requests: sender,
            backup_events,
            published: Arc::clone(&published),
            invitations: Arc::default(),
            entry_token: options.as_ref().and_then(|options| options.token.clone()),
        };
        let root = root.to_path_buf();
        let failed = |source| NodeError::Io {
            doing: "could not start the thread of",
            path: root.clone(),
            source,
        };
        let thread = Dedicated::new("ledger").map_err(failed)?;
        let network = {
            // Tasks of the network run on the event loop's thread.
            let _entered = thread.enter();
            let pairing_listener = PairingListener::of(&node, &node.invitations);
            let removed = engine.state().removed().collect();
            Network::open(
                &root,
                options,
                &key,
                engine.trusted_devices(),
                removed,
                pairing_listener,
                &published,
            )?
        };
        published.publish_contacts(&network);
        let path = root.clone();
        let channels = (requests, backup_channel);
        let members_file = folder_marks.map(|folder| folder_marks::members_file(folder, me));
        let event_loop = EventLoop::new(path, engine, channels, network, published, began);
        event_loop
            .with_members_file(members_file)
            .start(thread)
            .map_err(failed)?;
        Ok(node)
    }

    /// Appends edits together: either all of them enter one block, or none does.
    ///
    /// Returns when a quorum has stored the edits durably. If that takes more than a second, it returns when this
    /// device has stored them durably as pending. It does not wait that second if the quorum is out of reach and
    /// earlier edits are still pending.
    ///
    /// # Errors
    /// If the batch is empty or too large (a payload at most 1 MiB, all at most 4 MiB), or the ledger cannot be
    /// written. The edits were then not acknowledged.
    pub fn submit(&self, payloads: Vec<Bytes>) -> BoxFuture<'_, Result<Receipt, SubmitError>> {
        Box::pin(async move {
            let bytes = payloads.iter().map(Bytes::len).sum();
            let edits = payloads.len();
            let fits = (1..=SUBMITTED_EDITS_MAX).contains(&edits)
                && bytes <= BATCH_BYTES_MAX
                && payloads
                    .iter()
                    .all(|payload| payload.len() <= PAYLOAD_BYTES_MAX);
            if !fits {
                let edits_max = SUBMITTED_EDITS_MAX;
                let bytes_max = BATCH_BYTES_MAX;
                return Err(SubmitError::Size {
                    edits,
                    bytes,
                    edits_max,
                    bytes_max,
                });
            }
            self.ask_to_write(|reply| Request::Submit { payloads, reply })
                .await
        })
    }

    /// Waits until this chain has every edit that was acknowledged on any device before this call. Returns the height
    /// that it had to wait for. Without a quorum within reach it waits for one.
    ///
    /// # Errors
    /// If the node is closed or its ledger fails.
    pub async fn wait_until_current(&self) -> Result<Height, SubmitError> {
        self.ask(|reply| Request::Read { reply }).await
    }

    /// Adds blocks that the household has decided and that do not come from another device. They must be in order, and
    /// each one is checked as if a device had sent it. Blocks that are already here are skipped.
    ///
    /// # Errors
    /// [`NodeError::Unfit`] in [`SubmitError::Ledger`] if a block cannot follow the tip; the blocks before it were
    /// added. Also if the node is closed or its ledger fails.
    pub async fn add_external_blocks(&self, blocks: Vec<Arc<Block>>) -> Result<(), SubmitError> {
        self.ask(|reply| Request::Learn { blocks, reply }).await
    }

    /// Sends a request that creates an edit. A restored device first starts its epoch, which makes it a member.
    async fn ask_to_write<T>(
        &self,
        request: impl FnOnce(oneshot::Sender<Result<T, SubmitError>>) -> Request,
    ) -> Result<T, SubmitError> {
        self.begin_restored_epoch().await?;
        self.ask(request).await
    }

    /// Sends the event loop the request that `request` builds around a reply channel, and waits for the answer.
    async fn ask<T>(
        &self,
        request: impl FnOnce(oneshot::Sender<Result<T, SubmitError>>) -> Request,
    ) -> Result<T, SubmitError> {
        let (reply, answer) = oneshot::channel();
        let sent = self.requests.send(request(reply)).await;
        sent.map_err(|_| SubmitError::Closed)?;
        answer.await.map_err(|_| SubmitError::Closed)?
    }

    /// The tip of the chain.
    pub fn tip(&self) -> Tip {
        self.published.tip()
    }

    /// The branches that led to the tip of the chain, the current one last.
    pub fn branches(&self) -> Vec<EpochStart> {
        self.published.branches()
    }

    /// Watches the tip of the chain.
    pub fn watch(&self) -> watch::Receiver<Tip> {
        self.published.watch()
    }

    /// The decided block at `height`. `None` if the chain does not reach it.
    ///
    /// # Errors
    /// If the block cannot be read or is damaged. If other devices have it, it can be read again after a while.
    pub fn block(&self, height: Height) -> Result<Option<Block>, NodeError> {
        let read = self.published.reader().block(height);
        read.map_err(|error| {
            let detail = error.to_string();
            // The caller gets the error now, and does not wait for the repair.
            if let StoreError::Damaged { .. } = error {
                drop(self.requests.try_send(Request::RepairBlock(error)));
            }
            NodeError::Unreadable { height, detail }
        })
    }

    /// At most `limit` blocks, starting at `from`.
    ///
    /// # Errors
    /// As [`Node::block`].
    pub fn blocks(&self, from: Height, limit: usize) -> Result<Vec<Block>, NodeError> {
        let heights = (from..=self.tip().height).take(limit);
        heights
            .filter_map(|height| self.block(height).transpose())
            .collect()
    }

    /// Proves that an edit is in the chain that ends at the current tip. `height` is the height of its block, if known;
    /// this saves a search. Reads the disk.
    ///
    /// # Errors
    /// As [`Node::block`]. An edit that is not in the chain is no error, but has no proof.
    pub fn prove_inclusion(
        &self,
        edit: EditName,
        height: Option<Height>,
    ) -> Result<Option<(InclusionProof, kinfolio_chain::Edit)>, NodeError> {
        let reader = self.published.reader();
        let tip = self.tip().height;
        self.published.prover.inclusion(&reader, tip, edit, height)
    }

    /// Proves that the block at height `new` continues the chain that ends at `old`. Reads the disk.
    ///
    /// # Errors
    /// As [`Node::block`]. Heights that the chain does not have, or that are in the wrong order, are no error, but have
    /// no proof.
    pub fn prove_consistency(
        &self,
        old: Height,
        new: Height,
    ) -> Result<Option<ConsistencyProof>, NodeError> {
        let reader = self.published.reader();
        self.published.prover.consistency(&reader, old, new)
    }

    /// What this device knows about the household and itself.
    pub fn status(&self) -> Status {
        self.published.status()
    }

    /// Decides what waits, seals the log and ends the event loop. Later calls on any clone return that the node is
    /// closed.
    ///
    /// # Errors
    /// If the seal cannot be written. No acknowledged edit is lost by that.
    pub async fn close(self) -> Result<(), NodeError> {
        let (done, sealed) = oneshot::channel();
        if self.requests.send(Request::Close { done }).await.is_err() {
            return Ok(());
        }
        sealed.await.unwrap_or(Ok(()))
    }
}
