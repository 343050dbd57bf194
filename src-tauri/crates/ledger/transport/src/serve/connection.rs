//! One connection from its handshake to its end: who the peer is, and what it may request.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use ed25519_dalek::VerifyingKey;
use kinfolio_chain::DeviceId;
use kinfolio_chain::config::device_id;
use kinfolio_environment::net::{DetachedStream, TcpStream};
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::{Instant, timeout_at};
use tokio_rustls::LazyConfigAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::server::Acceptor;
use tokio_rustls::server::{StartHandshake, TlsStream};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tonic::service::Routes;
use tonic::{Code, Status};

use super::{MemberState, PeerService, Server};
use crate::entry::service::{self as entry, EntryService};
use crate::files::service as files;
use crate::http2::{self, HANDSHAKE_TIME_MAX};
use crate::link::{FRAME_READ_BYTES_MAX, GOODBYE_TIME_MAX, REMOVED, RejectReason};
use crate::pairing::service::{self as pairing, PairingService};
use crate::proto::ledger_server::LedgerServer;
use crate::proto::pairing_server::PairingServer;
use crate::proto::peer_server::PeerServer;
use crate::tls::{Alpn, key_of};

/// A connection that was accepted.
pub(super) struct AcceptedConnection {
    pub(super) server: Arc<Server>,
    pub(super) tls: Arc<ServerConfig>,
    pub(super) addr: SocketAddr,
    pub(super) over: CancellationToken,
    pub(super) connections: TaskTracker,
    /// Released at the end.
    pub(super) _place: OwnedSemaphorePermit,
}

impl AcceptedConnection {
    /// Finds out the purpose of the connection. Connections for files continue on another runtime.
    pub(super) async fn receive(self, stream: TcpStream) {
        // Without this option the link works, but more slowly.
        let _ = stream.set_nodelay();
        let until = Instant::now() + HANDSHAKE_TIME_MAX;
        let hello = LazyConfigAcceptor::new(Acceptor::default(), stream);
        let Some(hello) = self.in_time(until, hello).await else {
            return;
        };
        let mut for_files = [Alpn::Files, Alpn::Reverse].into_iter();
        let purpose = for_files
            .find(|alpn| alpn.is_meant_by(&hello.client_hello()))
            .unwrap_or(Alpn::Links);
        match &self.server.files {
            Some(files) if purpose != Alpn::Links => {
                let StartHandshake { accepted, io, .. } = hello;
                let moved = io.detach();
                let connections = self.connections.clone();
                let runtime = files.options.runtime.clone();
                let going_on = async move {
                    match moved.and_then(DetachedStream::attach) {
                        Ok(io) => {
                            let hello = StartHandshake::from_parts(accepted, io);
                            self.shake_hands(hello, until, purpose).await;
                        }
                        Err(error) => {
                            tracing::warn!(%error, "a connection for files cannot be served");
                        }
                    }
                };
                connections.spawn_on(going_on, &runtime);
            }
            _ => self.shake_hands(hello, until, purpose).await,
        }
    }

    /// The result of `handshake`, the handshake. `None` if it fails, takes too long, or the server
    /// ends.
    async fn in_time<T>(
        &self,
        until: Instant,
        handshake: impl Future<Output = std::io::Result<T>>,
    ) -> Option<T> {
        let handshake = timeout_at(until, handshake);
        let failed = match self.over.run_until_cancelled(handshake).await? {
            Ok(Ok(shaken)) => return Some(shaken),
            Ok(Err(error)) => RejectReason::Handshake(error),
            Err(_) => RejectReason::Slow,
        };
        self.server.reject(None, self.addr, failed);
        None
    }

    async fn shake_hands(self, hello: StartHandshake<TcpStream>, until: Instant, purpose: Alpn) {
        let handshake = hello.into_stream(self.tls.clone());
        let Some(stream) = self.in_time(until, handshake).await else {
            return;
        };
        let caller = Caller {
            server: self.server.clone(),
            key: proved(&stream),
            addr: self.addr,
            known: Arc::default(),
        };
        let routes = match (&self.server.files, purpose) {
            (Some(connections), Alpn::Files) => {
                let caller = caller.clone();
                files::routes(connections, move || caller.member().map(drop))
            }
            (Some(connections), Alpn::Reverse) => {
                if let Ok(device) = caller.member() {
                    connections.accept_reverse(device, (stream.into(), self.addr));
                }
                return;
            }
            _ => self.routes(&caller),
        };
        self.serve_calls(stream, routes, &caller).await;
    }

    /// Serves the calls of one connection until it ends, or the peer has not authenticated in time.
    async fn serve_calls(&self, stream: TlsStream<TcpStream>, routes: Routes, caller: &Caller) {
        let serving = http2::serve(stream.into(), routes);
        tokio::pin!(serving);
        let ended = tokio::select! {
            ended = &mut serving => ended,
            () = caller.stays_unknown() => return,
            () = self.over.cancelled() => {
                let goodbye = tokio::time::timeout(GOODBYE_TIME_MAX, serving).await;
                goodbye.unwrap_or(Ok(()))
            }
        };
        match ended {
            Ok(()) => {}
            Err(error) if caller.known.load(Ordering::Relaxed) => {
                tracing::debug!(addr = %self.addr, %error, "a connection broke");
            }
            Err(error) => caller.reject(RejectReason::Http(error)),
        }
    }

    /// The calls of a connection that is not for files.
    fn routes(&self, caller: &Caller) -> Routes {
        let peer = PeerService {
            caller: caller.clone(),
            over: self.over.clone(),
        };
        let peer = PeerServer::new(peer).max_decoding_message_size(FRAME_READ_BYTES_MAX);
        let mut routes = Routes::new(peer);
        if let Some(options) = &self.server.entries {
            let entries = EntryService {
                options: options.clone(),
                known: caller.known.clone(),
                over: self.over.clone(),
            };
            let entries =
                LedgerServer::new(entries).max_decoding_message_size(entry::REQUEST_BYTES_MAX);
            routes = routes.add_service(entries);
        }
        if let Some(pairings) = &self.server.pairings {
            let pairing = PairingService {
                pairings: pairings.clone(),
                caller: caller.clone(),
            };
            let pairing =
                PairingServer::new(pairing).max_decoding_message_size(pairing::REQUEST_BYTES_MAX);
            routes = routes.add_service(pairing);
        }
        routes.prepare()
    }
}

/// The key that was authenticated by the handshake.
fn proved(stream: &TlsStream<TcpStream>) -> Option<VerifyingKey> {
    let (_, session) = stream.get_ref();
    let certificate = session.peer_certificates()?.first()?;
    key_of(certificate).ok()
}

/// The peer of one connection.
#[derive(Clone)]
pub(crate) struct Caller {
    pub(crate) server: Arc<Server>,
    /// Its authenticated key.
    pub(crate) key: Option<VerifyingKey>,
    pub(crate) addr: SocketAddr,
    /// Whether it has proven that it may connect.
    pub(crate) known: Arc<AtomicBool>,
}

impl Caller {
    /// The id of this member. After this call its connection has no time limit.
    pub(crate) fn member(&self) -> Result<DeviceId, Status> {
        let device = self.device().ok_or_else(|| {
            self.reject(RejectReason::NoCertificate);
            Status::unauthenticated(RejectReason::NoCertificate.to_string())
        })?;
        let (reason, details) = match (self.server.members)(device) {
            MemberState::Member => {
                self.known.store(true, Ordering::Relaxed);
                return Ok(device);
            }
            MemberState::Removed => (RejectReason::Removed, REMOVED),
            MemberState::Stranger => (RejectReason::Stranger, &[][..]),
        };
        let code = Code::PermissionDenied;
        let text = reason.to_string();
        self.reject(reason);
        Err(Status::with_details(code, text, details.into()))
    }

    /// Reports to the node that the peer was rejected.
    pub(crate) fn reject(&self, reason: RejectReason) {
        self.server.reject(self.device(), self.addr, reason);
    }

    fn device(&self) -> Option<DeviceId> {
        self.key.as_ref().map(device_id)
    }

    /// Returns when the time limit is over and the peer has not authenticated.
    async fn stays_unknown(&self) {
        tokio::time::sleep(HANDSHAKE_TIME_MAX).await;
        if self.known.load(Ordering::Relaxed) {
            std::future::pending::<()>().await;
        }
    }
}
