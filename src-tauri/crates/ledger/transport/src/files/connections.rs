//! The connections for files between this device and the other members, whichever side can dial.
//!
//! This device dials the holder of a file. If that does not work at once, it also asks the holder over their link to
//! dial back. Each priority has its own connection, so that nothing urgent waits in a socket's buffer.

use std::collections::{BTreeMap, VecDeque};
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Weak};
use std::time::Duration;

use futures_util::future::BoxFuture;
use futures_util::stream::BoxStream;
use futures_util::{FutureExt, StreamExt};
use kinfolio_chain::DeviceId;
use kinfolio_environment::net::TcpStream;
use parking_lot::Mutex;
use tokio::sync::oneshot;
use tokio::task::JoinSet;
use tokio_rustls::TlsStream;
use tonic::Status;

use super::client::{FetchError, FileClient};
use super::{FileOptions, FileRef, Inspected, OpenedFile, Priority, service};
use crate::address::Address;
use crate::dial::DialError;
use crate::http2::{self, Window};
use crate::link::RejectReason;
use crate::outbox::{LinkSender, LinkState};
use crate::serve::{MemberState, Members};
use crate::tls::{Alpn, Identity};
use crate::traffic::Traffic;

/// A connection is closed when it was not used for this long, because its pings cost time.
const UNUSED_MAX: Duration = Duration::from_secs(5);

/// Time limit for getting a connection in either way.
const CONNECT_TIME_MAX: Duration = Duration::from_secs(20);

/// Maximum number of reverse connections for one link.
const REVERSE_MAX: usize = 8;

/// Below this many bytes a second, the network counts as slow: 2 Mbit/s.
const SLOW: u64 = 250_000;

type Slot = Arc<tokio::sync::Mutex<Weak<Connection>>>;
type Reversed = (TlsStream<TcpStream>, SocketAddr);

/// Requests files from other members, and serves them over reverse connections.
#[derive(derive_more::Debug)]
#[debug("FileConnections")]
pub struct FileConnections {
    identity: Arc<Identity>,
    members: Members,
    pub(crate) options: FileOptions,
    pub(crate) traffic: Traffic,
    peers: Mutex<BTreeMap<DeviceId, Peer>>,
}

#[derive(Default)]
struct Peer {
    addresses: Vec<Address>,
    /// Oldest first.
    links: Vec<Weak<LinkState>>,
    /// The requests that wait for it to dial back.
    waiting: VecDeque<oneshot::Sender<Reversed>>,
    /// Each is locked while it is made.
    connections: BTreeMap<(Priority, Window), Slot>,
}

impl Peer {
    fn links(&self) -> impl Iterator<Item = Arc<LinkState>> {
        self.links.iter().rev().filter_map(Weak::upgrade)
    }

    /// Where it is dialled. If a link has reached it, that is the place.
    fn addresses(&self) -> Vec<Address> {
        let reached = self.links().find_map(|link| link.dialled);
        reached.map_or_else(|| self.addresses.clone(), |addr| vec![addr.into()])
    }
}

struct Connection {
    client: FileClient,
    was_used: AtomicBool,
}

impl FileConnections {
    /// Creates them for the device `identity`.
    pub fn new(
        identity: Arc<Identity>,
        members: Members,
        options: FileOptions,
        traffic: Traffic,
    ) -> Arc<Self> {
        Arc::new(Self {
            identity,
            members,
            options,
            traffic,
            peers: Mutex::default(),
        })
    }

    /// Sets where a member is dialled.
    pub fn set_addresses(&self, device: DeviceId, addresses: Vec<Address>) {
        self.peer(device, |peer| peer.addresses = addresses);
    }

    /// Uses a new link for reverse connections. Those that this device serves end with it, or with the current runtime.
    pub fn add_link(self: &Arc<Self>, sender: &LinkSender) {
        let link = sender.link.clone();
        self.peer(link.device, |peer| {
            peer.links.retain(|link| link.strong_count() > 0);
            peer.links.push(Arc::downgrade(&link));
        });
        if let Some(addr) = link.dialled {
            tokio::spawn(self.clone().answer_requests(link, addr));
        }
    }

    /// Opens a file of a member at `offset`, in bytes.
    ///
    /// # Errors
    /// [`FetchError`]. Reading the pieces may still fail.
    pub fn fetch(
        &self,
        from: DeviceId,
        file: FileRef,
        offset: u64,
        priority: Priority,
    ) -> BoxFuture<'_, Result<OpenedFile, FetchError>> {
        Box::pin(async move {
            let _waiting = self.traffic.begin_waiting(priority);
            let fetch = |client: FileClient| async move { client.fetch(file, offset).await };
            let (OpenedFile { size, pieces }, connection) =
                self.call(from, priority, fetch).await?;
            let pieces = self.traffic.download(connection.keep_for(pieces), priority);
            Ok(OpenedFile { size, pieces })
        })
    }

    /// As [`FileClient::inspect`].
    ///
    /// # Errors
    /// [`FetchError`]. Reading the answers may still fail.
    pub fn inspect<'a>(
        &'a self,
        from: DeviceId,
        ids: &'a [[u8; 32]],
    ) -> BoxFuture<'a, Result<BoxStream<'static, Result<Inspected, FetchError>>, FetchError>> {
        Box::pin(async move {
            let inspect = |client: FileClient| async move { client.inspect(ids).await };
            let (answers, connection) = self.call(from, Priority::Normal, inspect).await?;
            Ok(connection.keep_for(answers))
        })
    }

    fn peer<T>(&self, device: DeviceId, with: impl FnOnce(&mut Peer) -> T) -> T {
        with(self.peers.lock().entry(device).or_default())
    }

    fn is_member(&self, device: DeviceId) -> bool {
        (self.members)(device) == MemberState::Member
    }

    async fn call<T, F: Future<Output = Result<T, FetchError>>>(
        &self,
        device: DeviceId,
        priority: Priority,
        call: impl Fn(FileClient) -> F,
    ) -> Result<(T, Arc<Connection>), FetchError> {
        let connection = self.connection(device, priority).await?;
        match call(connection.client.clone()).await {
            // It has broken since its last use, and is made again once.
            Err(_) if connection.client.is_closed() => {}
            answer => return Ok((answer?, connection)),
        }
        let connection = self.connection(device, priority).await?;
        Ok((call(connection.client.clone()).await?, connection))
    }

    async fn connection(
        &self,
        device: DeviceId,
        priority: Priority,
    ) -> Result<Arc<Connection>, FetchError> {
        if !self.is_member(device) {
            return Err(FetchError::Broken(RejectReason::Stranger.to_string()));
        }
        let window = match priority {
            Priority::Urgent | Priority::Normal => Window::Large,
            Priority::Background if self.traffic.download_speed() < SLOW => Window::Small,
            Priority::Background => Window::Adaptive,
        };
        let slot = self.peer(device, |peer| {
            peer.connections
                .entry((priority, window))
                .or_default()
                .clone()
        });
        let connecting = async {
            let mut slot = slot.lock().await;
            if let Some(open) = slot.upgrade().filter(|kept| !kept.client.is_closed()) {
                open.was_used.store(true, Ordering::Relaxed);
                return Ok(open);
            }
            let addresses = self.peer(device, |peer| peer.addresses());
            let ways = vec![
                FileClient::dial(&self.identity, device, &addresses, priority, window).boxed(),
                self.ask_to_dial_back(device, priority, window).boxed(),
            ];
            let client = http2::first_to_succeed(ways)
                .await
                .map_err(FetchError::Unreachable)?;
            let connection = Arc::new(Connection {
                client,
                was_used: AtomicBool::new(true),
            });
            *slot = Arc::downgrade(&connection);
            tokio::spawn(connection.clone().keep_while_used());
            Ok(connection)
        };
        let connected = tokio::time::timeout(CONNECT_TIME_MAX, connecting).await;
        connected.map_err(|_| FetchError::Broken("the device did not answer in time".to_owned()))?
    }

    async fn ask_to_dial_back(
        &self,
        device: DeviceId,
        priority: Priority,
        window: Window,
    ) -> Result<FileClient, Vec<DialError>> {
        let (waiter, arrival) = oneshot::channel();
        let link = self.peer(device, |peer| {
            peer.waiting.retain(|other| !other.is_closed());
            peer.waiting.push_back(waiter);
            peer.links()
                .find(|link| link.dialled.is_none() && link.is_up())
        });
        let link = link.ok_or_else(Vec::new)?;
        link.ask_for_connection();
        let (stream, addr) = tokio::select! {
            Ok(reversed) = arrival => reversed,
            _ = link.ended() => return Err(Vec::new()),
        };
        let caller = http2::caller(stream, addr, window).await;
        Ok(FileClient::new(
            caller.map_err(|error| vec![error])?,
            priority,
        ))
    }

    /// Takes a reverse connection from a member. It is closed if no request waits for one.
    pub(crate) fn accept_reverse(&self, device: DeviceId, reversed: Reversed) {
        let waiter = self.peer(device, |peer| {
            peer.waiting.retain(|waiter| !waiter.is_closed());
            peer.waiting.pop_front()
        });
        if let Some(waiter) = waiter {
            let _ = waiter.send(reversed);
        }
    }

    async fn answer_requests(self: Arc<Self>, link: Arc<LinkState>, addr: SocketAddr) {
        let mut serving = JoinSet::new();
        loop {
            tokio::select! {
                _ = link.ended() => return,
                Some(ended) = serving.join_next() => tracing::debug!(%addr, ?ended, "a reverse connection has ended"),
                Ok(request) = link.requests.acquire(), if serving.len() < REVERSE_MAX => {
                    request.forget();
                    serving.spawn_on(self.clone().dial_back(link.device, addr), &self.options.runtime);
                }
            }
        }
    }

    async fn dial_back(
        self: Arc<Self>,
        device: DeviceId,
        addr: SocketAddr,
    ) -> Result<(), DialError> {
        let tls = self.identity.client_config(device, Alpn::Reverse)?;
        let stream = http2::connect(addr, tls).await?;
        let here = self.clone();
        let routes = service::routes(&self, move || {
            if here.is_member(device) {
                Ok(())
            } else {
                Err(Status::permission_denied(RejectReason::Removed.to_string()))
            }
        });
        let served = http2::serve(stream, routes).await;
        served.map_err(|source| DialError::Http { addr, source })
    }
}

impl Connection {
    fn keep_for<T: 'static>(
        self: Arc<Self>,
        replies: BoxStream<'static, T>,
    ) -> BoxStream<'static, T> {
        replies
            .inspect(move |_| self.was_used.store(true, Ordering::Relaxed))
            .boxed()
    }

    async fn keep_while_used(self: Arc<Self>) {
        while self.was_used.swap(false, Ordering::Relaxed) || Arc::strong_count(&self) > 1 {
            tokio::time::sleep(UNUSED_MAX).await;
        }
    }
}
