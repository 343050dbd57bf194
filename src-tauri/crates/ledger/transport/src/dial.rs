//! The side of a link that dials, and dials again after a failure.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use kinfolio_chain::DeviceId;
use tokio::sync::mpsc;
use tokio::time::Instant;
use tokio_util::sync::{CancellationToken, DropGuard};
use tonic::{Code, Status, Streaming};

use crate::address::Address;
use crate::http2::{self, Caller, HANDSHAKE_TIME_MAX};
use crate::link::{self, FRAME_READ_BYTES_MAX, LinkEvent, REMOVED, RejectReason};
use crate::outbox::{DownReason, LinkSender, LinkState};
use crate::proto::Frame;
use crate::proto::peer_client::PeerClient;
use crate::tls::{Alpn, Identity, IdentityError};

/// Minimum time between the start of a failed attempt and the first new one.
const RETRY_MIN: Duration = Duration::from_millis(20);

/// Maximum time between the start of a failed attempt and the next one. If an attempt took longer
/// than that, the next one follows immediately: after a cable is plugged in again, a user is
/// waiting.
const RETRY_MAX: Duration = Duration::from_millis(200);

/// The same maximum once the device has not been reached for [`AWAY`]. It is probably switched off, and dials by
/// itself when it starts.
const AWAY_RETRY_MAX: Duration = Duration::from_secs(3);
const AWAY: Duration = Duration::from_secs(15);

/// The same maximum if the device is there and refuses the connection. It may be about to learn
/// that it knows this device, or may never do so.
const REFUSED_RETRY_MAX: Duration = Duration::from_secs(5);

/// The same maximum if the device has a DNS name, so that the name server is not asked too often.
const NAMED_RETRY_MAX: Duration = Duration::from_secs(1);

/// After a link has been up for this long, the next attempt is quick again.
const SETTLED: Duration = Duration::from_secs(2);

/// How many errors are remembered, so that they are not reported again.
const REPORTED_MAX: usize = 64;

/// Why a device could not be reached.
#[derive(Debug, thiserror::Error)]
pub enum DialError {
    /// No address is known.
    #[error("no address of the device is known")]
    NoAddress,
    /// The IP address of a DNS name is not known.
    #[error("the name in {address} cannot be looked up: {source}")]
    Unresolved {
        /// The name and its port.
        address: Address,
        /// The error of the system.
        source: std::io::Error,
    },
    /// No program listens at the address, or there is no route to it.
    #[error("{addr} cannot be reached: {source}")]
    Unreachable {
        /// The address.
        addr: SocketAddr,
        /// The error of the system.
        source: std::io::Error,
    },
    /// Connecting took too long.
    #[error("{addr} did not answer in time")]
    Slow {
        /// The address.
        addr: SocketAddr,
    },
    /// A different device answered, or the peer does not use TLS.
    #[error("the TLS handshake with {addr} failed: {source}")]
    Handshake {
        /// The address.
        addr: SocketAddr,
        /// The cause.
        source: std::io::Error,
    },
    /// The peer does not use HTTP/2.
    #[error("{addr} does not support HTTP/2: {source}")]
    Http {
        /// The address.
        addr: SocketAddr,
        /// The cause.
        source: hyper::Error,
    },
    /// The expected device refuses the connection.
    #[error("{addr} refused: {detail}")]
    Refused {
        /// The address.
        addr: SocketAddr,
        /// Its reason.
        detail: String,
    },
    /// The expected device says that this one was removed from the household.
    #[error("{addr} says that this device was removed from the household")]
    Removed {
        /// The address.
        addr: SocketAddr,
    },
    /// The token has characters that a header cannot contain.
    #[error("the token has characters that cannot be sent")]
    Token,
    /// This device's own key cannot be used.
    #[error(transparent)]
    Identity(#[from] IdentityError),
}

impl DialError {
    /// The address of the error.
    fn addr(&self) -> Option<SocketAddr> {
        match self {
            Self::Unreachable { addr, .. }
            | Self::Slow { addr }
            | Self::Handshake { addr, .. }
            | Self::Http { addr, .. }
            | Self::Refused { addr, .. }
            | Self::Removed { addr } => Some(*addr),
            Self::NoAddress | Self::Unresolved { .. } | Self::Token | Self::Identity(_) => None,
        }
    }
}

/// The errors of all addresses as text.
pub(crate) fn said(errors: &[DialError]) -> String {
    match errors {
        [] => DialError::NoAddress.to_string(),
        errors => {
            let each: Vec<_> = errors.iter().map(ToString::to_string).collect();
            each.join("; ")
        }
    }
}

/// Keeps a link to one device up. Dropping this value closes the link.
#[derive(Debug)]
pub struct Dialer {
    _stop: DropGuard,
}

impl Dialer {
    /// Dials `device` at `addrs`, most promising first, on the current runtime.
    #[must_use]
    pub fn spawn(
        identity: Arc<Identity>,
        device: DeviceId,
        addrs: Vec<Address>,
        events: mpsc::Sender<LinkEvent>,
    ) -> Self {
        let stop = CancellationToken::new();
        let guard = stop.clone().drop_guard();
        let target = Target {
            identity,
            device,
            addrs,
            events,
        };
        tokio::spawn(async move { target.keep_up(&stop).await });
        Self { _stop: guard }
    }
}

struct Target {
    identity: Arc<Identity>,
    device: DeviceId,
    addrs: Vec<Address>,
    events: mpsc::Sender<LinkEvent>,
}

impl Target {
    async fn keep_up(&self, stop: &CancellationToken) {
        let mut delay = RETRY_MIN;
        let mut said = Vec::new();
        let mut addrs = self.addrs.clone();
        let mut reached = Instant::now();
        while !self.events.is_closed() {
            let began = Instant::now();
            let tried = tokio::select! {
                () = stop.cancelled() => return,
                tried = self.dial(&addrs) => tried,
            };
            let mut retry_max = match addrs.iter().any(Address::is_name) {
                _ if reached.elapsed() >= AWAY => AWAY_RETRY_MAX,
                true => NAMED_RETRY_MAX,
                false => RETRY_MAX,
            };
            let mut rested = began.elapsed();
            match tried {
                Ok((address, opened)) => {
                    // The address that worked last will probably work again.
                    addrs.sort_by_key(|addr| *addr != address);
                    self.run(opened, stop).await;
                    said.clear();
                    reached = Instant::now();
                    rested = Duration::ZERO;
                    if began.elapsed() >= SETTLED {
                        delay = RETRY_MIN;
                    }
                }
                Err((addr, error)) => {
                    if matches!(error, DialError::Refused { .. } | DialError::Removed { .. }) {
                        retry_max = REFUSED_RETRY_MAX;
                    }
                    self.report(addr, error, &mut said).await;
                }
            }
            tokio::select! {
                () = stop.cancelled() => return,
                () = tokio::time::sleep(delay.saturating_sub(rested)) => {}
            }
            delay = (delay * 2).min(retry_max);
        }
    }

    /// Opens a link with the first address that works. Returns the last error if none does.
    async fn dial(
        &self,
        addrs: &[Address],
    ) -> Result<(Address, Opened), (Option<SocketAddr>, DialError)> {
        let tls = self.identity.client_config(self.device, Alpn::Links);
        let tls = tls.map_err(|error| (None, error.into()))?;
        let dialled = http2::dial_any(addrs, &tls, http2::Window::Large).await;
        let (address, addr, caller) = dialled.map_err(|mut errors| match errors.pop() {
            Some(error) => (error.addr(), error),
            None => (None, DialError::NoAddress),
        })?;
        let opened = self.open(addr, caller).await;
        Ok((address, opened.map_err(|error| (Some(addr), error))?))
    }

    async fn open(&self, addr: SocketAddr, caller: Caller) -> Result<Opened, DialError> {
        let (link, sender, outbound) = LinkState::open(self.device, Some(addr));
        let mut client = PeerClient::with_origin(caller, http2::origin())
            .max_decoding_message_size(FRAME_READ_BYTES_MAX);
        let inbound = tokio::time::timeout(HANDSHAKE_TIME_MAX, client.link(outbound))
            .await
            .map_err(|_| DialError::Slow { addr })?
            .map_err(|status| refused(addr, &status))?
            .into_inner();
        Ok(Opened {
            link,
            sender,
            inbound,
        })
    }

    async fn run(&self, opened: Opened, stop: &CancellationToken) {
        let link = opened.link.clone();
        let running = link::run(
            opened.link,
            opened.sender,
            opened.inbound,
            self.events.clone(),
        );
        tokio::pin!(running);
        tokio::select! {
            () = &mut running => return,
            () = stop.cancelled() => link.close(DownReason::ClosedHere),
        }
        running.await;
    }

    /// Reports an error to the node, unless it was reported since the last link. The removal of this
    /// device is reported each time, because the node may need it from several devices.
    async fn report(&self, addr: Option<SocketAddr>, error: DialError, said: &mut Vec<String>) {
        let text = error.to_string();
        if said.contains(&text) && !matches!(error, DialError::Removed { .. }) {
            return;
        }
        said.insert(0, text);
        said.truncate(REPORTED_MAX);
        let Some(addr) = addr else {
            return tracing::warn!(device = %self.device, %error, "could not connect to a device");
        };
        let rejected = LinkEvent::Rejected {
            device: Some(self.device),
            addr,
            reason: RejectReason::Dial(error),
        };
        // If the node no longer listens, it needs no events.
        let _ = self.events.send(rejected).await;
    }
}

/// A link that is up and was not reported yet.
struct Opened {
    link: Arc<LinkState>,
    sender: LinkSender,
    inbound: Streaming<Frame>,
}

/// The error for a peer's status.
fn refused(addr: SocketAddr, status: &Status) -> DialError {
    if status.code() == Code::PermissionDenied && status.details() == REMOVED {
        return DialError::Removed { addr };
    }
    let detail = format!("{} ({:?})", status.message(), status.code());
    DialError::Refused { addr, detail }
}
