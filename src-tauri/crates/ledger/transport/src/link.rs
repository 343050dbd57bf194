//! One link between two devices, whichever of them dialled, and its events for the node.
//!
//! The reader waits for the node. If the node is slow, the reader stops, and the HTTP/2 windows
//! slow the peer down. This module does not check whether a message makes sense.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use kinfolio_chain::DeviceId;
use tokio::sync::mpsc;
use tonic::{Code, Status, Streaming};

use crate::convert::{DecodeError, MESSAGE_BYTES_MAX};
use crate::dial::DialError;
use crate::in_transit::LARGE_BYTES;
use crate::message::PeerMessage;
use crate::outbox::{DownReason, LinkSender, LinkState};
use crate::proto::Frame;

/// Maximum number of unreadable messages before a link is closed. A few may come from a newer
/// version; more are an attack or a fault.
pub(crate) const UNREADABLE_MAX: u32 = 16;

/// How long a peer may take to receive the last message of a link before its connection is closed.
pub(crate) const GOODBYE_TIME_MAX: Duration = Duration::from_millis(200);

/// Marks the refusal of a removed device, to distinguish it from other refusals.
pub(crate) const REMOVED: &[u8] = b"removed";

/// Maximum size of a frame: one message with its frame.
pub(crate) const FRAME_READ_BYTES_MAX: usize = MESSAGE_BYTES_MAX + (1 << 10);

/// The id of a link, unique in this process. A later link has a greater one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, derive_more::Display)]
#[display("link {_0}")]
pub struct LinkId(pub(crate) u64);

/// An event of the network.
///
/// `Up` is the first event of a link and `Down` the last one, and each occurs once. Two devices
/// that dial each other may have two links. Both are kept.
#[derive(Debug)]
pub enum LinkEvent {
    /// A link to a member is up.
    Up {
        /// The member, as authenticated by its key.
        device: DeviceId,
        /// The link.
        link: LinkSender,
    },
    /// A member sent a message.
    Received {
        /// The member.
        device: DeviceId,
        /// The message.
        message: PeerMessage,
    },
    /// A member sent something that cannot be read. If this happens too often, the link is closed.
    Unreadable {
        /// The member.
        device: DeviceId,
        /// What is wrong with it.
        error: DecodeError,
    },
    /// A link has ended.
    Down {
        /// The peer.
        device: DeviceId,
        /// The link.
        link_id: LinkId,
        /// The reason.
        reason: DownReason,
    },
    /// A link could not be made. For a device that is dialled repeatedly, this is reported once per
    /// reason. For strangers it may be omitted if there are many.
    Rejected {
        /// The device, if known.
        device: Option<DeviceId>,
        /// The peer's address.
        addr: SocketAddr,
        /// The reason.
        reason: RejectReason,
    },
}

/// Why a link could not be made.
#[derive(Debug, thiserror::Error)]
pub enum RejectReason {
    /// The peer's TLS failed.
    #[error("the TLS handshake failed: {0}")]
    Handshake(std::io::Error),
    /// The peer did not complete the handshake in time.
    #[error("the TLS handshake took too long")]
    Slow,
    /// The peer completed the handshake, and then did not use HTTP/2.
    #[error("what came after the TLS handshake is not HTTP/2: {0}")]
    Http(hyper::Error),
    /// The peer has no certificate, which is only allowed for sending entries.
    #[error("the peer showed no certificate")]
    NoCertificate,
    /// The device is not a member of the household.
    #[error("the device is not a member of the household")]
    Stranger,
    /// The household has removed the device.
    #[error("the device was removed from the household")]
    Removed,
    /// The peer asked to join, and was refused.
    #[error("a device that asked to join was refused: {0}")]
    Uninvited(String),
    /// The peer could not be reached, is a different device, or refused the connection.
    #[error(transparent)]
    Dial(DialError),
}

/// Reports a link to the node from its beginning to its end.
pub(crate) async fn run(
    link: Arc<LinkState>,
    sender: LinkSender,
    mut inbound: Streaming<Frame>,
    events: mpsc::Sender<LinkEvent>,
) {
    let device = link.device;
    let link_id = link.id;
    let up = LinkEvent::Up {
        device,
        link: sender,
    };
    if events.send(up).await.is_err() {
        return link.close(DownReason::ClosedHere);
    }
    let why = tokio::select! {
        why = link.ended() => why,
        why = receive(&link, &mut inbound, &events) => why,
    };
    link.close(why);
    let reason = link.why();
    tracing::debug!(%device, link = link_id.0, %reason, "a link is down");
    let down = LinkEvent::Down {
        device,
        link_id,
        reason,
    };
    // If the node no longer listens, it needs no events.
    let _ = events.send(down).await;
    // If this side closed the connection immediately, the peer would see a broken connection.
    let hang_up = async { while let Ok(Some(_)) = inbound.message().await {} };
    let _ = tokio::time::timeout(GOODBYE_TIME_MAX, hang_up).await;
}

async fn receive(
    link: &LinkState,
    inbound: &mut Streaming<Frame>,
    events: &mpsc::Sender<LinkEvent>,
) -> DownReason {
    let device = link.device;
    let mut count = 0;
    let mut received = 0;
    loop {
        let frame = match inbound.message().await {
            Ok(Some(frame)) => frame,
            Ok(None) => return DownReason::ClosedByPeer,
            Err(status) => match unreadable(&status) {
                None => return broken(&status),
                // After an invalid frame the start of the next one is unknown, so nothing more can
                // be read.
                Some(last) => {
                    let error = last.clone();
                    let _ = events.send(LinkEvent::Unreadable { device, error }).await;
                    count += 1;
                    return DownReason::Unreadable { count, last };
                }
            },
        };
        link.note(&frame);
        for bytes in frame.messages {
            received += 1;
            if bytes.len() >= LARGE_BYTES {
                link.confirm(received);
            }
            let mut last = None;
            let heard = match PeerMessage::decode(bytes) {
                Ok(message) => LinkEvent::Received { device, message },
                Err(error) => {
                    count += 1;
                    last = Some(error.clone());
                    LinkEvent::Unreadable { device, error }
                }
            };
            if events.send(heard).await.is_err() {
                return DownReason::ClosedHere;
            }
            if let Some(last) = last.filter(|_| count > UNREADABLE_MAX) {
                return DownReason::Unreadable { count, last };
            }
        }
    }
}

/// The error of the frame that ended the stream, if that was the cause. The status of a broken
/// connection has a source; an error of the decoder has none.
fn unreadable(status: &Status) -> Option<DecodeError> {
    let found = matches!(status.code(), Code::OutOfRange | Code::Internal);
    if !found || std::error::Error::source(status).is_some() {
        return None;
    }
    let detail = status.message().to_owned();
    Some(DecodeError::Frame { detail })
}

fn broken(status: &Status) -> DownReason {
    if status.code() == Code::Cancelled {
        return DownReason::ClosedByPeer;
    }
    let detail = match (status.code(), status.message()) {
        (Code::Aborted, message) => format!("the peer closed it: {message}"),
        (code, "") => code.description().to_owned(),
        (_, message) => message.to_owned(),
    };
    DownReason::Broken { detail }
}
