//! The listening side: one port for links between devices, files, entries and new devices.
//!
//! A peer must authenticate within a few seconds, or its connection is closed. So strangers cannot
//! occupy the connections of members. This module does not decide who is a member.

mod connection;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use futures_util::stream::BoxStream;
use futures_util::{StreamExt, stream};
use kinfolio_chain::DeviceId;
use kinfolio_environment::net::{TcpListener, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tonic::{Request, Response, Status, Streaming};

use crate::entry::EntryOptions;
use crate::files::connections::FileConnections;
use crate::link::{self, LinkEvent, RejectReason};
use crate::outbox::{DownReason, LinkState, Outbound};
use crate::pairing::Pairings;
use crate::proto::Frame;
use crate::proto::peer_server::Peer;
use crate::tls::{Identity, IdentityError};
use connection::AcceptedConnection;
pub(crate) use connection::Caller;

/// Maximum number of connections at the same time. More wait in the system's queue.
const CONNECTIONS_MAX: usize = 512;

/// How long to wait if the system has no resources for a connection.
const NO_ROOM_PAUSE: Duration = Duration::from_millis(50);

/// The current relation of a device to the household.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberState {
    /// It is a member.
    Member,
    /// It was a member and was removed for good.
    Removed,
    /// It was never a member, as far as is known.
    Stranger,
}

/// Looks up the current relation of a device to the household.
pub type Members = Arc<dyn Fn(DeviceId) -> MemberState + Send + Sync>;

/// The configuration of a listening device.
#[derive(Clone)]
pub struct Server {
    /// The identity of this device.
    pub identity: Arc<Identity>,
    /// Decides which devices may have a link.
    pub members: Members,
    /// Receives the events of the links.
    pub events: mpsc::Sender<LinkEvent>,
    /// Accepts entries, if set.
    pub entries: Option<EntryOptions>,
    /// Sends files and takes reverse connections, if set.
    pub files: Option<Arc<FileConnections>>,
    /// Adds new devices, if set.
    pub pairings: Option<Arc<dyn Pairings>>,
}

impl Server {
    /// Accepts connections until `shutdown`, which also closes the existing ones. Everything runs
    /// on the current runtime.
    ///
    /// # Errors
    /// [`IdentityError`] if this device's key cannot be used. Then nothing is accepted.
    pub async fn serve(
        self,
        listener: impl Into<TcpListener>,
        shutdown: CancellationToken,
    ) -> Result<(), IdentityError> {
        let listener = listener.into();
        let tls = Arc::new(self.identity.server_config()?);
        let places = Arc::new(Semaphore::new(CONNECTIONS_MAX));
        let server = Arc::new(self);
        let connections = TaskTracker::new();
        loop {
            let accepted = tokio::select! {
                () = shutdown.cancelled() => break,
                accepted = accept(&listener, &places) => accepted,
            };
            let (place, stream, addr) = match accepted {
                Ok(accepted) => accepted,
                Err(error) => {
                    tracing::warn!(%error, "no connection can be accepted");
                    tokio::time::sleep(NO_ROOM_PAUSE).await;
                    continue;
                }
            };
            let visit = AcceptedConnection {
                server: server.clone(),
                tls: tls.clone(),
                addr,
                over: shutdown.child_token(),
                connections: connections.clone(),
                _place: place,
            };
            connections.spawn(visit.receive(stream));
        }
        connections.close();
        connections.wait().await;
        Ok(())
    }

    /// Reports a rejected peer to the node. If the queue is full, the report is dropped, because
    /// strangers must not delay members.
    pub(crate) fn reject(&self, device: Option<DeviceId>, addr: SocketAddr, reason: RejectReason) {
        let rejected = LinkEvent::Rejected {
            device,
            addr,
            reason,
        };
        let _ = self.events.try_send(rejected);
    }
}

async fn accept(
    listener: &TcpListener,
    places: &Arc<Semaphore>,
) -> std::io::Result<(OwnedSemaphorePermit, TcpStream, SocketAddr)> {
    let place = places.clone().acquire_owned().await;
    let place = place.map_err(std::io::Error::other)?;
    let (stream, addr) = listener.accept().await?;
    Ok((place, stream, addr))
}

/// Makes a link with the peer of one connection.
pub(crate) struct PeerService {
    pub(crate) caller: Caller,
    /// Cancelled when the connection ends.
    pub(crate) over: CancellationToken,
}

#[tonic::async_trait]
impl Peer for PeerService {
    type LinkStream = BoxStream<'static, Result<Frame, Status>>;

    async fn link(
        &self,
        request: Request<Streaming<Frame>>,
    ) -> Result<Response<Self::LinkStream>, Status> {
        let device = self.caller.member()?;
        let (link, sender, outbound) = LinkState::open(device, None);
        let frames = with_last_word(outbound, link.clone());
        let running = link::run(
            link.clone(),
            sender,
            request.into_inner(),
            self.caller.server.events.clone(),
        );
        let over = self.over.clone();
        tokio::spawn(async move {
            tokio::pin!(running);
            tokio::select! {
                () = &mut running => {}
                () = over.cancelled() => {
                    link.close(DownReason::ClosedHere);
                    running.await;
                }
            }
            // A connection carries one link.
            over.cancel();
        });
        Ok(Response::new(frames))
    }
}

/// The frames of a link, and a last message with the reason for its end.
fn with_last_word(
    outbound: Outbound,
    link: Arc<LinkState>,
) -> BoxStream<'static, Result<Frame, Status>> {
    let last = stream::once(async move {
        match link.why() {
            DownReason::ClosedHere | DownReason::ClosedByPeer => None,
            why => Some(Err(Status::aborted(why.to_string()))),
        }
    });
    let last = last.filter_map(std::future::ready);
    outbound.map(Ok).chain(last).boxed()
}
