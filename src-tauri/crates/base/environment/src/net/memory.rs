//! The network between simulated processes. It loses and reorders nothing.

use std::collections::{BTreeMap, VecDeque};
use std::future::poll_fn;
use std::io::{self, IoSlice, Read};
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Weak};
use std::task::{Context, Poll, Waker};

use parking_lot::Mutex;
use tokio::io::ReadBuf;

/// The address from which all connections seem to come.
pub(super) const CALLER: SocketAddr = SocketAddr::new(IpAddr::V4(Ipv4Addr::LOCALHOST), 1);

/// The broadcast address of loopback. As on Linux, a program can listen there, but nobody can connect.
const BROADCAST: Ipv4Addr = Ipv4Addr::new(127, 255, 255, 255);

/// How much may wait for a reader before the writer has to wait.
const BUFFER_BYTES: usize = 1 << 20;

/// The listeners of some simulated processes. Clones share it.
#[derive(Clone, Debug, Default)]
pub struct Network {
    listeners: Arc<Mutex<BTreeMap<Address, Weak<Backlog>>>>,
    has_traffic: Arc<AtomicBool>,
}

/// Where a process listens.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Address {
    /// A TCP port.
    Port(SocketAddr),
    /// A library's own socket.
    Socket(PathBuf),
}

/// Accepts connections until its last clone is dropped.
#[derive(Clone, Debug)]
pub(super) struct Listener(Arc<Backlog>);

/// The connections that a listener has not accepted yet.
type Backlog = Mutex<Queue<Stream>>;

/// One end of a connection.
#[derive(Debug)]
pub struct Stream {
    incoming: Arc<Mutex<Queue<u8>>>,
    outgoing: Arc<Mutex<Queue<u8>>>,
    has_traffic: Arc<AtomicBool>,
}

/// What is on its way in one direction, and the tasks that wait at its ends.
#[derive(Debug)]
struct Queue<T> {
    items: VecDeque<T>,
    is_closed: bool,
    reader: Option<Waker>,
    writer: Option<Waker>,
}

impl Address {
    /// The address of the socket at `path`, by whichever links that leads there.
    pub fn socket(path: &Path) -> Self {
        let folder = path.parent().and_then(|folder| folder.canonicalize().ok());
        Self::Socket(match folder.zip(path.file_name()) {
            Some((folder, name)) => folder.join(name),
            None => path.to_owned(),
        })
    }
}

impl Network {
    pub(super) fn listen(&self, address: Address) -> Listener {
        let waiting = Queue::shared();
        let mut listeners = self.listeners.lock();
        listeners.insert(address, Arc::downgrade(&waiting));
        Listener(waiting)
    }

    /// Makes a connection.
    ///
    /// # Errors
    /// Nothing listens at `address`.
    pub fn connect(&self, address: &Address) -> io::Result<Stream> {
        if matches!(address, Address::Port(port) if port.ip() == BROADCAST) {
            return Err(io::ErrorKind::NetworkUnreachable.into());
        }
        let listener = self.listeners.lock().get(address).and_then(Weak::upgrade);
        let listener = listener.ok_or(io::ErrorKind::ConnectionRefused)?;
        let there = Queue::shared();
        let back = Queue::shared();
        let mut waiting = listener.lock();
        waiting.items.push_back(Stream {
            incoming: there.clone(),
            outgoing: back.clone(),
            has_traffic: self.has_traffic.clone(),
        });
        waiting.wake();
        self.has_traffic.store(true, Ordering::Relaxed);
        Ok(Stream {
            incoming: back,
            outgoing: there,
            has_traffic: self.has_traffic.clone(),
        })
    }

    /// Whether anything was sent, received or closed since the last call.
    pub fn take_traffic(&self) -> bool {
        self.has_traffic.swap(false, Ordering::Relaxed)
    }
}

impl Listener {
    pub(super) async fn accept(&self) -> Stream {
        poll_fn(|context| {
            let mut waiting = self.0.lock();
            waiting.reader = Some(context.waker().clone());
            waiting.items.pop_front().map_or(Poll::Pending, Poll::Ready)
        })
        .await
    }
}

impl Stream {
    /// Reads what has arrived. Reads nothing at the end.
    pub fn poll_read(&self, context: &mut Context<'_>, buffer: &mut ReadBuf<'_>) -> Poll<()> {
        let mut queue = self.incoming.lock();
        if queue.must_wait_to_read(context) {
            return Poll::Pending;
        }
        let count = queue.items.len().min(buffer.remaining());
        let read = queue.items.read(buffer.initialize_unfilled_to(count));
        buffer.advance(read.unwrap_or(0));
        if let Some(writer) = queue.writer.take() {
            writer.wake();
            self.note_traffic();
        }
        Poll::Ready(())
    }

    /// Writes as much as there is room for.
    pub fn poll_write(
        &self,
        context: &mut Context<'_>,
        pieces: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let mut queue = self.outgoing.lock();
        if queue.is_closed {
            return Poll::Ready(Err(io::ErrorKind::BrokenPipe.into()));
        }
        let before = queue.items.len();
        if before >= BUFFER_BYTES {
            queue.writer = Some(context.waker().clone());
            return Poll::Pending;
        }
        for piece in pieces {
            let room = BUFFER_BYTES - queue.items.len();
            queue.items.extend(&piece[..piece.len().min(room)]);
        }
        queue.wake();
        self.note_traffic();
        Poll::Ready(Ok(queue.items.len() - before))
    }

    pub(super) async fn peek(&self) -> Option<u8> {
        poll_fn(|context| {
            let mut queue = self.incoming.lock();
            if queue.must_wait_to_read(context) {
                return Poll::Pending;
            }
            Poll::Ready(queue.items.front().copied())
        })
        .await
    }

    /// Tells the other end that nothing more comes.
    pub(super) fn shut_down(&self) {
        self.outgoing.lock().close();
        self.note_traffic();
    }

    fn note_traffic(&self) {
        self.has_traffic.store(true, Ordering::Relaxed);
    }
}

impl Drop for Stream {
    fn drop(&mut self) {
        self.incoming.lock().close();
        self.shut_down();
    }
}

impl<T> Queue<T> {
    fn shared() -> Arc<Mutex<Self>> {
        Arc::new(Mutex::new(Self {
            items: VecDeque::new(),
            is_closed: false,
            reader: None,
            writer: None,
        }))
    }

    fn must_wait_to_read(&mut self, context: &Context<'_>) -> bool {
        let must_wait = self.items.is_empty() && !self.is_closed;
        if must_wait {
            self.reader = Some(context.waker().clone());
        }
        must_wait
    }

    fn wake(&mut self) {
        let waiting = self.reader.take().into_iter().chain(self.writer.take());
        waiting.for_each(Waker::wake);
    }

    fn close(&mut self) {
        self.is_closed = true;
        self.wake();
    }
}
