//! Connections over TCP and over the library's own socket. Those of a simulated process stay in memory.

pub mod memory;
pub mod socket;

use std::io::{self, IoSlice};
use std::net::{Ipv4Addr, SocketAddr};
use std::pin::Pin;
use std::task::{Context, Poll};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

use crate::simulation;
use memory::Address;

/// One end of a connection.
#[derive(Debug)]
pub enum Stream<T> {
    /// A connection of the operating system.
    System(T),
    /// A connection between simulated processes.
    Memory(memory::Stream),
}

/// One end of a TCP connection.
pub type TcpStream = Stream<tokio::net::TcpStream>;

/// The same on its way to another runtime.
pub type DetachedStream = Stream<std::net::TcpStream>;

/// A port that accepts connections.
#[derive(Debug)]
pub struct TcpListener(Port);

#[derive(Debug)]
enum Port {
    System(tokio::net::TcpListener),
    /// The system's socket only keeps the number from being used twice.
    Memory(memory::Listener, std::net::TcpListener),
}

/// The addresses that a name stands for.
///
/// # Errors
/// The name is unknown. A simulated process knows only `localhost`.
pub async fn resolve(name: &str, port: u16) -> io::Result<Vec<SocketAddr>> {
    match (crate::is_simulated(), name) {
        (false, _) => Ok(tokio::net::lookup_host((name, port)).await?.collect()),
        (true, "localhost") => Ok(vec![(Ipv4Addr::LOCALHOST, port).into()]),
        (true, _) => Err(io::ErrorKind::NotFound.into()),
    }
}

impl TcpListener {
    /// Listens at `address`.
    ///
    /// # Errors
    /// The system's error.
    pub async fn bind(address: SocketAddr) -> io::Result<Self> {
        if crate::is_simulated() {
            return Self::from_std(std::net::TcpListener::bind(address)?);
        }
        Ok(tokio::net::TcpListener::bind(address).await?.into())
    }

    /// Takes over a bound socket, on the current runtime.
    ///
    /// # Errors
    /// The system's error. A simulated process listens only on loopback.
    pub fn from_std(listener: std::net::TcpListener) -> io::Result<Self> {
        let Some(process) = simulation::current() else {
            listener.set_nonblocking(true)?;
            return Ok(tokio::net::TcpListener::from_std(listener)?.into());
        };
        let address = listener.local_addr()?;
        if !address.ip().is_loopback() {
            return Err(io::ErrorKind::AddrNotAvailable.into());
        }
        let memory = process.network.listen(Address::Port(address));
        Ok(Self(Port::Memory(memory, listener)))
    }

    /// Makes two listeners of it. The port stays open while either lives.
    ///
    /// # Errors
    /// The system's error.
    pub fn duplicate(self) -> io::Result<(Self, Self)> {
        match self.0 {
            Port::System(listener) => {
                let first = listener.into_std()?;
                let second = first.try_clone()?;
                Ok((Self::from_std(first)?, Self::from_std(second)?))
            }
            Port::Memory(memory, reserved) => {
                let second = Port::Memory(memory.clone(), reserved.try_clone()?);
                Ok((Self(Port::Memory(memory, reserved)), Self(second)))
            }
        }
    }

    /// Where it listens.
    ///
    /// # Errors
    /// The system's error.
    pub fn local_addr(&self) -> io::Result<SocketAddr> {
        match &self.0 {
            Port::System(listener) => listener.local_addr(),
            Port::Memory(_, reserved) => reserved.local_addr(),
        }
    }

    /// The next connection, with the address of its other end.
    ///
    /// # Errors
    /// The system's error.
    pub async fn accept(&self) -> io::Result<(TcpStream, SocketAddr)> {
        match &self.0 {
            Port::System(listener) => {
                let (stream, address) = listener.accept().await?;
                Ok((Stream::System(stream), address))
            }
            Port::Memory(listener, _) => {
                Ok((Stream::Memory(listener.accept().await), memory::CALLER))
            }
        }
    }
}

impl From<tokio::net::TcpListener> for TcpListener {
    fn from(listener: tokio::net::TcpListener) -> Self {
        Self(Port::System(listener))
    }
}

impl TcpStream {
    /// Connects to `address`.
    ///
    /// # Errors
    /// Nothing listens there, or there is no route.
    pub async fn connect(address: SocketAddr) -> io::Result<Self> {
        Ok(match simulation::current() {
            Some(process) => Self::Memory(process.network.connect(&Address::Port(address))?),
            None => Self::System(tokio::net::TcpStream::connect(address).await?),
        })
    }

    /// Sends small pieces at once.
    ///
    /// # Errors
    /// The system's error.
    pub fn set_nodelay(&self) -> io::Result<()> {
        match self {
            Self::System(stream) => stream.set_nodelay(true),
            Self::Memory(_) => Ok(()),
        }
    }

    /// The address of this end.
    ///
    /// # Errors
    /// The system's error.
    pub fn local_addr(&self) -> io::Result<SocketAddr> {
        match self {
            Self::System(stream) => stream.local_addr(),
            Self::Memory(_) => Ok(memory::CALLER),
        }
    }

    /// Waits for the next byte without taking it. `None` at the end.
    ///
    /// # Errors
    /// The system's error.
    pub async fn peek(&self) -> io::Result<Option<u8>> {
        match self {
            Self::System(stream) => {
                let mut first = [0];
                let count = stream.peek(&mut first).await?;
                Ok((count > 0).then_some(first[0]))
            }
            Self::Memory(stream) => Ok(stream.peek().await),
        }
    }

    /// Takes it from its runtime.
    ///
    /// # Errors
    /// The system's error.
    pub fn detach(self) -> io::Result<DetachedStream> {
        Ok(match self {
            Self::System(stream) => Stream::System(stream.into_std()?),
            Self::Memory(stream) => Stream::Memory(stream),
        })
    }
}

impl DetachedStream {
    /// Gives it to the current runtime.
    ///
    /// # Errors
    /// The system's error.
    pub fn attach(self) -> io::Result<TcpStream> {
        Ok(match self {
            Self::System(stream) => Stream::System(tokio::net::TcpStream::from_std(stream)?),
            Self::Memory(stream) => Stream::Memory(stream),
        })
    }
}

impl<T: AsyncRead + Unpin> AsyncRead for Stream<T> {
    fn poll_read(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        match self.get_mut() {
            Self::System(stream) => Pin::new(stream).poll_read(context, buffer),
            Self::Memory(stream) => stream.poll_read(context, buffer).map(Ok),
        }
    }
}

impl<T: AsyncWrite + Unpin> AsyncWrite for Stream<T> {
    fn poll_write(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        match self.get_mut() {
            Self::System(stream) => Pin::new(stream).poll_write(context, bytes),
            Self::Memory(stream) => stream.poll_write(context, &[IoSlice::new(bytes)]),
        }
    }

    fn poll_write_vectored(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        pieces: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        match self.get_mut() {
            Self::System(stream) => Pin::new(stream).poll_write_vectored(context, pieces),
            Self::Memory(stream) => stream.poll_write(context, pieces),
        }
    }

    fn is_write_vectored(&self) -> bool {
        match self {
            Self::System(stream) => stream.is_write_vectored(),
            Self::Memory(_) => true,
        }
    }

    fn poll_flush(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        match self.get_mut() {
            Self::System(stream) => Pin::new(stream).poll_flush(context),
            Self::Memory(_) => Poll::Ready(Ok(())),
        }
    }

    fn poll_shutdown(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        match self.get_mut() {
            Self::System(stream) => Pin::new(stream).poll_shutdown(context),
            Self::Memory(stream) => {
                stream.shut_down();
                Poll::Ready(Ok(()))
            }
        }
    }
}
