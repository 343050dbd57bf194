//! The requests that a `Node` sends to the event loop, and the callers that wait for an answer of the engine.
//!
//! A request that cannot be answered at once becomes a `Waiter`, which the loop keeps under a ticket until an action of
//! the engine names that ticket.

use std::net::TcpListener;
use std::sync::Arc;

use bytes::Bytes;
use kinfolio_chain::edit::{Change, Task};
use kinfolio_chain::store::StoreError;
use kinfolio_chain::{Block, BundleError, DeviceId, Height, TaskClaim, TaskName, TaskState};
use kinfolio_consensus::Micros;
use kinfolio_transport::{EntryRefused, Replies};
use tokio::sync::oneshot;

use crate::engine::EpochReason;
use crate::error::{NodeError, SubmitError};
use crate::mempool::Receipt;
use crate::node::{Recovered, TaskAnswer};

/// Answers a submission.
pub(crate) type Reply = oneshot::Sender<Result<Receipt, SubmitError>>;

/// Answers a request about a task.
pub(crate) type TaskReply = oneshot::Sender<Result<TaskAnswer, SubmitError>>;

/// A request to the event loop.
pub(crate) enum Request {
    /// Append edits.
    Submit {
        payloads: Vec<Bytes>,
        reply: Reply,
    },
    /// Change the members.
    Change {
        change: Change,
        reply: Reply,
    },
    /// Claim, renew or finish a task.
    Task {
        task: Task,
        reply: TaskReply,
    },
    /// Report the state of one task.
    TaskStatus {
        task: TaskName,
        reply: oneshot::Sender<Result<TaskState, SubmitError>>,
    },
    /// List the claimed tasks.
    ListTasks {
        reply: oneshot::Sender<Result<Vec<(TaskName, TaskClaim)>, SubmitError>>,
    },
    /// Answer once the chain has everything that was acknowledged on any device.
    Read {
        reply: oneshot::Sender<Result<Height, SubmitError>>,
    },
    /// Start an epoch.
    Recover {
        right: EpochReason,
        nonce: [u8; 32],
        reply: oneshot::Sender<Result<Recovered, SubmitError>>,
    },
    /// Follow another device.
    Follow {
        device: DeviceId,
        reply: oneshot::Sender<Result<(), SubmitError>>,
    },
    /// Add blocks that were decided elsewhere.
    Learn {
        blocks: Vec<Arc<Block>>,
        reply: oneshot::Sender<Result<(), SubmitError>>,
    },
    /// Accept connections from other devices.
    Listen {
        listener: TcpListener,
        done: oneshot::Sender<Result<(), NodeError>>,
    },
    /// Refuse all connections with a member.
    Ban(DeviceId),
    /// The free bytes on this device's disk, and whether it is full.
    DiskSpace {
        free_bytes: u64,
        disk_full: bool,
    },
    /// After how long a silent voter stops counting. `None`: never.
    PruneAfter(Option<Micros>),
    Pending(super::PendingRequest),
    /// A block could not be read.
    RepairBlock(StoreError),
    /// Seal the log, and end the loop.
    Close {
        done: oneshot::Sender<Result<(), NodeError>>,
    },
}

/// A caller that waits for an answer of the engine.
pub(super) enum Waiter {
    Edits(Reply),
    /// A program that has sent the entry with this id over the network.
    Entry(u64, Replies),
    Task(TaskReply),
    Carry(oneshot::Sender<Result<Result<usize, BundleError>, SubmitError>>),
    Read(oneshot::Sender<Result<Height, SubmitError>>),
    Recovery(oneshot::Sender<Result<Recovered, SubmitError>>),
}

impl Waiter {
    /// Answers with an error. If the caller is gone, the error is dropped.
    pub(super) fn fail(self, error: &SubmitError) {
        match self {
            Self::Edits(reply) => drop(reply.send(Err(error.clone()))),
            Self::Entry(id, replies) => {
                let detail = error.to_string();
                replies.answer(id, Err(EntryRefused { detail }));
            }
            Self::Task(reply) => drop(reply.send(Err(error.clone()))),
            Self::Carry(reply) => drop(reply.send(Err(error.clone()))),
            Self::Read(reply) => drop(reply.send(Err(error.clone()))),
            Self::Recovery(reply) => drop(reply.send(Err(error.clone()))),
        }
    }
}

impl Request {
    /// Answers with an error.
    pub(super) fn fail(self, error: SubmitError) {
        match self {
            Self::Submit { reply, .. } | Self::Change { reply, .. } => {
                Waiter::Edits(reply).fail(&error);
            }
            Self::Task { reply, .. } => Waiter::Task(reply).fail(&error),
            Self::TaskStatus { reply, .. } => drop(reply.send(Err(error))),
            Self::ListTasks { reply } => drop(reply.send(Err(error))),
            Self::Pending(request) => request.fail(error),
            Self::Learn { reply, .. } => drop(reply.send(Err(error))),
            Self::Read { reply } => Waiter::Read(reply).fail(&error),
            Self::Recover { reply, .. } => Waiter::Recovery(reply).fail(&error),
            Self::Follow { reply, .. } => drop(reply.send(Err(error))),
            Self::RepairBlock(_)
            | Self::DiskSpace { .. }
            | Self::PruneAfter(_)
            | Self::Listen { .. }
            | Self::Ban(_)
            | Self::Close { .. } => {}
        }
    }
}
