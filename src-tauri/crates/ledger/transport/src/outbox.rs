//! The outgoing side of one link: a queue with a size limit, and the last message of the link.
//!
//! Sending never waits. If a peer is so slow that its queue is full, the link is closed, so that
//! this device's memory does not fill up. The peer requests what it missed when it is back.

use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::atomic::{AtomicU32, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};
use std::task::{Context, Poll, ready};

use bytes::Bytes;
use futures_util::task::AtomicWaker;
use futures_util::{Stream, StreamExt};
use kinfolio_chain::DeviceId;
use parking_lot::Mutex;
use tokio::sync::{Semaphore, mpsc};
use tokio::time::Instant;
use tokio_stream::wrappers::UnboundedReceiverStream;
use tokio_util::sync::{CancellationToken, WaitForCancellationFutureOwned};

use crate::coalesce::Coalesce;
use crate::convert::{DecodeError, EncodeError, Encoded};
use crate::in_transit::InTransit;
use crate::link::LinkId;
use crate::message::PeerMessage;
use crate::proto::Frame;

/// Maximum bytes that wait in one link.
pub const OUTBOX_BYTES_MAX: usize = 64 << 20;

/// Extra bytes that each message adds to the size of the queue, so that very many tiny messages are
/// limited, too.
const QUEUED_OVERHEAD_BYTES: usize = 64;

/// Maximum number of requests for reverse connections that wait.
const REQUESTS_MAX: usize = 4;

/// Why a message was not queued.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SendError {
    /// It is too large.
    #[error(transparent)]
    Encode(#[from] EncodeError),
    /// The peer is too slow, so the link was closed.
    #[error("the link to {device} was closed: {queued} bytes were waiting in it")]
    Full {
        /// The peer.
        device: DeviceId,
        /// Number of waiting bytes.
        queued: usize,
    },
    /// The link is down, or there is none.
    #[error("there is no link to {device}")]
    Closed {
        /// The peer.
        device: DeviceId,
    },
}

/// Why a link ended.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum DownReason {
    /// This side closed it.
    #[error("this device closed it")]
    ClosedHere,
    /// The other side closed it or stopped answering. HTTP/2 does not always distinguish the two.
    #[error("the peer closed it or stopped answering")]
    ClosedByPeer,
    /// The connection broke, or the other side sent a reason for closing it.
    #[error("{detail}")]
    Broken {
        /// The observed error.
        detail: String,
    },
    /// The peer was too slow for too long.
    #[error("the peer was too slow: {queued} bytes were waiting for it")]
    OutboxFull {
        /// Number of waiting bytes.
        queued: usize,
    },
    /// The peer sent too many unreadable messages.
    #[error("{count} messages could not be read, the last because: {last}")]
    Unreadable {
        /// The number of them.
        count: u32,
        /// The error of the last one.
        last: DecodeError,
    },
}

/// Sends to one device over one link. When the last clone is dropped, the link closes.
#[derive(Clone, Debug)]
pub struct LinkSender {
    pub(crate) link: Arc<LinkState>,
    queue: mpsc::UnboundedSender<Bytes>,
}

impl LinkSender {
    /// The peer, as authenticated by its key.
    pub fn device(&self) -> DeviceId {
        self.link.device
    }

    /// The id of this link.
    pub fn id(&self) -> LinkId {
        self.link.id
    }

    /// Queues a message without waiting.
    ///
    /// # Errors
    /// [`SendError`]. Messages that were queued before may or may not arrive.
    pub fn send(&self, message: &PeerMessage) -> Result<(), SendError> {
        self.send_encoded(message.encode()?)
    }

    /// Queues an encoded message. Use this to send one message to many devices.
    ///
    /// # Errors
    /// As [`LinkSender::send`].
    pub fn send_encoded(&self, message: Encoded) -> Result<(), SendError> {
        let device = self.link.device;
        if self.link.closed.is_cancelled() {
            return Err(SendError::Closed { device });
        }
        let bytes = message.into_bytes();
        if !self.link.in_transit.lock().admit(Instant::now(), &bytes) {
            return Ok(());
        }
        let charge = charge(&bytes);
        let queued = self.link.queued.fetch_add(charge, Ordering::Relaxed);
        if queued + charge > OUTBOX_BYTES_MAX {
            self.link.close(DownReason::OutboxFull { queued });
            return Err(SendError::Full { device, queued });
        }
        self.queue
            .send(bytes)
            .map_err(|_| SendError::Closed { device })
    }

    /// Closes the link and drops everything in the queue.
    pub fn close(&self) {
        self.link.close(DownReason::ClosedHere);
    }
}

/// State that both directions of a link share.
#[derive(Debug)]
pub(crate) struct LinkState {
    pub(crate) id: LinkId,
    pub(crate) device: DeviceId,
    /// The peer's address, if this side has dialled.
    pub(crate) dialled: Option<SocketAddr>,
    /// One permit for each reverse connection that the peer has asked for.
    pub(crate) requests: Semaphore,
    in_transit: Mutex<InTransit>,
    /// The fields of the next frame, and the task that sends it.
    connections_wanted: AtomicU32,
    received: AtomicU64,
    writer: AtomicWaker,
    queued: AtomicUsize,
    why: OnceLock<DownReason>,
    closed: CancellationToken,
}

impl LinkState {
    /// Creates a link to `device`, and the queue for its writer.
    pub(crate) fn open(
        device: DeviceId,
        dialled: Option<SocketAddr>,
    ) -> (Arc<LinkState>, LinkSender, Outbound) {
        static NEXT: AtomicU64 = AtomicU64::new(1);
        let link = Arc::new(LinkState {
            id: LinkId(NEXT.fetch_add(1, Ordering::Relaxed)),
            device,
            dialled,
            requests: Semaphore::new(0),
            in_transit: Mutex::default(),
            connections_wanted: AtomicU32::new(0),
            received: AtomicU64::new(0),
            writer: AtomicWaker::new(),
            queued: AtomicUsize::new(0),
            why: OnceLock::new(),
            closed: CancellationToken::new(),
        });
        let (queue, waiting) = mpsc::unbounded_channel();
        let sender = LinkSender {
            link: link.clone(),
            queue,
        };
        let outbound = Outbound {
            frames: Coalesce::new(UnboundedReceiverStream::new(waiting), charge),
            closed: Box::pin(link.closed.clone().cancelled_owned()),
            link: link.clone(),
        };
        (link, sender, outbound)
    }

    /// Whether neither side has closed the link.
    pub(crate) fn is_up(&self) -> bool {
        !self.closed.is_cancelled()
    }

    /// Asks the peer for a reverse connection, ahead of the queued messages.
    pub(crate) fn ask_for_connection(&self) {
        self.connections_wanted.fetch_add(1, Ordering::Relaxed);
        self.writer.wake();
    }

    /// Tells the peer how many of its messages were read.
    pub(crate) fn confirm(&self, received: u64) {
        self.received.store(received, Ordering::Relaxed);
        self.writer.wake();
    }

    /// Takes what a frame says besides its messages.
    pub(crate) fn note(&self, frame: &Frame) {
        if frame.received > 0 {
            self.in_transit
                .lock()
                .confirm(Instant::now(), frame.received);
        }
        if frame.connections_wanted > 0 {
            let room = REQUESTS_MAX.saturating_sub(self.requests.available_permits());
            self.requests
                .add_permits(room.min(frame.connections_wanted as usize));
        }
    }

    /// Closes the link. The first reason is kept.
    pub(crate) fn close(&self, why: DownReason) {
        let _ = self.why.set(why);
        self.closed.cancel();
    }

    /// Waits for the end.
    pub(crate) async fn ended(&self) -> DownReason {
        self.closed.cancelled().await;
        self.why()
    }

    /// The reason why the link ended.
    pub(crate) fn why(&self) -> DownReason {
        let why = self.why.get().cloned();
        why.unwrap_or(DownReason::ClosedHere)
    }
}

/// The frames of one link until it ends. Dropping it reports no reason: if the connection is gone,
/// the reader knows why.
#[derive(Debug)]
pub(crate) struct Outbound {
    frames: Coalesce<UnboundedReceiverStream<Bytes>>,
    closed: Pin<Box<WaitForCancellationFutureOwned>>,
    link: Arc<LinkState>,
}

impl Stream for Outbound {
    type Item = Frame;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Frame>> {
        if self.closed.as_mut().poll(cx).is_ready() {
            return Poll::Ready(None);
        }
        self.link.writer.register(cx.waker());
        let mut frame = Frame {
            messages: Vec::new(),
            connections_wanted: self.link.connections_wanted.swap(0, Ordering::Relaxed),
            received: self.link.received.swap(0, Ordering::Relaxed),
        };
        // These get their own frame, because a large one is read only when it is complete.
        if frame == Frame::default() {
            let Some(messages) = ready!(self.frames.poll_next_unpin(cx)) else {
                self.link.close(DownReason::ClosedHere);
                return Poll::Ready(None);
            };
            let charged: usize = messages.iter().map(charge).sum();
            self.link.queued.fetch_sub(charged, Ordering::Relaxed);
            frame.messages = messages;
        }
        Poll::Ready(Some(frame))
    }
}

fn charge(bytes: &Bytes) -> usize {
    bytes.len() + QUEUED_OVERHEAD_BYTES
}
