//! HTTP/2 over TLS with our settings for windows and keep-alive, for both client and server.
//!
//! One connection carries one link. So the connection is made here directly, and not by a pool that
//! would reconnect without the caller's knowledge.

use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use futures_util::{FutureExt, StreamExt};
use hyper::body::Incoming;
use hyper::client::conn::http2::SendRequest;
use hyper::{Request, Response, Uri};
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use kinfolio_environment::net::{self, TcpStream};
use tokio_rustls::TlsConnector;
use tokio_rustls::TlsStream;
use tokio_rustls::rustls::ClientConfig;
use tokio_rustls::rustls::pki_types::ServerName;
use tonic::body::Body;
use tonic::client::GrpcService;
use tonic::service::Routes;

use crate::address::Address;
use crate::contact::ADDRESSES_MAX;
use crate::dial::DialError;
use crate::silence::SilenceTimeout;

/// Maximum time for an unknown peer to connect or to complete the handshake.
pub(crate) const HANDSHAKE_TIME_MAX: Duration = Duration::from_secs(5);

/// How long only one address is tried before the next one is tried in parallel.
const HEAD_START: Duration = Duration::from_millis(250);

/// A silent connection gets a ping after this time. Pings are nearly all that an idle device does.
const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(3);

/// The answer may be late: [`SilenceTimeout`] decides when a connection is dead.
const KEEP_ALIVE_TIMEOUT: Duration = Duration::from_secs(600);

/// How long the other machine may take to answer a connection request, through full queues.
const CONNECT_TIME_MAX: Duration = Duration::from_secs(5);

/// Maximum bytes in transit to a reader that does not read: one block of the maximum size.
const STREAM_WINDOW_BYTES: u32 = 8 << 20;

/// The same for all streams of a connection together.
const CONNECTION_WINDOW_BYTES: u32 = 16 << 20;

/// About one second at 1 Mbit/s.
const SMALL_WINDOW_BYTES: u32 = 128 << 10;

/// How much may be on its way to a client. Everything else on the network waits behind that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Window {
    Large,
    /// It grows with the network's speed. On a slow one with long queues it grows too far.
    Adaptive,
    Small,
}

/// Larger frames reduce the number of frames per block.
const HTTP2_FRAME_BYTES_MAX: u32 = 256 << 10;

/// Maximum bytes of a stream that wait below the outbox, which does not count them.
const SEND_BUFFER_BYTES_MAX: usize = 1 << 20;

/// Maximum number of open calls of a peer on one connection.
const STREAMS_MAX: u32 = 64;

/// Maximum size of the metadata of a call in bytes.
const HEADERS_BYTES_MAX: u32 = 16 << 10;

/// The host name in calls. It is not used.
pub(crate) fn origin() -> Uri {
    Uri::from_static("https://kinfolio")
}

/// Serves the calls of one connection until it ends.
pub(crate) async fn serve(stream: TlsStream<TcpStream>, routes: Routes) -> hyper::Result<()> {
    hyper::server::conn::http2::Builder::new(TokioExecutor::new())
        .timer(TokioTimer::new())
        .initial_stream_window_size(STREAM_WINDOW_BYTES)
        .initial_connection_window_size(CONNECTION_WINDOW_BYTES)
        .max_frame_size(HTTP2_FRAME_BYTES_MAX)
        .max_send_buf_size(SEND_BUFFER_BYTES_MAX)
        .max_concurrent_streams(STREAMS_MAX)
        .max_header_list_size(HEADERS_BYTES_MAX)
        .keep_alive_interval(KEEP_ALIVE_INTERVAL)
        .keep_alive_timeout(KEEP_ALIVE_TIMEOUT)
        .serve_connection(
            TokioIo::new(SilenceTimeout::new(stream)),
            TowerToHyperService::new(routes),
        )
        .await
}

/// Connects to `addr`, where the device that `tls` expects must answer.
pub(crate) async fn dial(addr: SocketAddr, tls: ClientConfig) -> Result<Caller, DialError> {
    caller(connect(addr, tls).await?, addr, Window::Large).await
}

/// Connects to the first of `addrs` at which the device that `tls` expects answers. Returns that
/// address, and the IP address that it stands for.
///
/// # Errors
/// The error of each address, in the order in which they failed.
pub(crate) fn dial_any<'a>(
    addrs: &'a [Address],
    tls: &'a ClientConfig,
    window: Window,
) -> BoxFuture<'a, Result<(Address, SocketAddr, Caller), Vec<DialError>>> {
    Box::pin(async move {
        let attempts = addrs.iter().map(|address| dial_address(address, tls));
        let (address, addr, stream) = first_to_succeed(attempts.collect()).await?;
        let caller = caller(stream, addr, window).await;
        Ok((address, addr, caller.map_err(|error| vec![error])?))
    })
}

async fn dial_address(
    address: &Address,
    tls: &ClientConfig,
) -> Result<(Address, SocketAddr, TlsStream<TcpStream>), Vec<DialError>> {
    let found = resolve(address).await.map_err(|source| {
        let address = address.clone();
        vec![DialError::Unresolved { address, source }]
    })?;
    let attempt = |addr| {
        connect(addr, tls.clone()).map(move |dialled| match dialled {
            Ok(stream) => Ok((address.clone(), addr, stream)),
            Err(error) => Err(vec![error]),
        })
    };
    first_to_succeed(found.into_iter().map(attempt).collect()).await
}

/// The IP addresses that `address` stands for now.
async fn resolve(address: &Address) -> std::io::Result<Vec<SocketAddr>> {
    match address {
        Address::Ip(addr) => Ok(vec![*addr]),
        Address::Name(name, port) => {
            let lookup = net::resolve(name.as_str(), *port);
            let found = tokio::time::timeout(HANDSHAKE_TIME_MAX, lookup).await??;
            Ok(found.into_iter().take(ADDRESSES_MAX).collect())
        }
    }
}

/// Gives each attempt a head start over the next, as in RFC 8305: most addresses do not work from
/// here, and one is enough.
pub(crate) async fn first_to_succeed<T>(
    waiting: Vec<impl Future<Output = Result<T, Vec<DialError>>>>,
) -> Result<T, Vec<DialError>> {
    let mut rest = waiting.into_iter();
    let mut attempts = FuturesUnordered::new();
    let mut errors = Vec::new();
    loop {
        match rest.next() {
            Some(attempt) => attempts.push(attempt),
            None if attempts.is_empty() => return Err(errors),
            None => {}
        }
        let more = rest.len() > 0;
        tokio::select! {
            Some(tried) = attempts.next() => match tried {
                Ok(reached) => return Ok(reached),
                Err(more) => errors.extend(more),
            },
            () = tokio::time::sleep(HEAD_START), if more => {}
        }
    }
}

/// Makes a TLS connection.
pub(crate) fn connect(
    addr: SocketAddr,
    tls: ClientConfig,
) -> BoxFuture<'static, Result<TlsStream<TcpStream>, DialError>> {
    Box::pin(async move {
        let unreachable = |source| DialError::Unreachable { addr, source };
        let connecting = tokio::time::timeout(CONNECT_TIME_MAX, TcpStream::connect(addr));
        let connected = connecting.await.map_err(|_| DialError::Slow { addr })?;
        let stream = connected.map_err(unreachable)?;
        stream.set_nodelay().map_err(unreachable)?;
        let name = ServerName::IpAddress(addr.ip().into());
        let handshake = TlsConnector::from(Arc::new(tls)).connect(name, stream);
        match tokio::time::timeout(HANDSHAKE_TIME_MAX, handshake).await {
            Ok(Ok(stream)) => Ok(stream.into()),
            Ok(Err(source)) => Err(DialError::Handshake { addr, source }),
            Err(_) => Err(DialError::Slow { addr }),
        }
    })
}

/// Becomes the client of a connection, whichever side has dialled.
pub(crate) fn caller(
    stream: TlsStream<TcpStream>,
    addr: SocketAddr,
    window: Window,
) -> BoxFuture<'static, Result<Caller, DialError>> {
    Box::pin(async move {
        let (calls, connection) = hyper::client::conn::http2::Builder::new(TokioExecutor::new())
            .timer(TokioTimer::new())
            .initial_stream_window_size(STREAM_WINDOW_BYTES)
            .initial_connection_window_size(if window == Window::Small {
                SMALL_WINDOW_BYTES
            } else {
                CONNECTION_WINDOW_BYTES
            })
            .max_frame_size(HTTP2_FRAME_BYTES_MAX)
            .max_send_buf_size(SEND_BUFFER_BYTES_MAX)
            .max_header_list_size(HEADERS_BYTES_MAX)
            .keep_alive_interval(KEEP_ALIVE_INTERVAL)
            .keep_alive_timeout(KEEP_ALIVE_TIMEOUT)
            .keep_alive_while_idle(true)
            .adaptive_window(window == Window::Adaptive)
            .handshake(TokioIo::new(SilenceTimeout::new(stream)))
            .await
            .map_err(|source| DialError::Http { addr, source })?;
        // Ends when the caller and its streams are gone, or the peer is.
        tokio::spawn(async move {
            if let Err(error) = connection.await {
                tracing::debug!(%addr, %error, "a connection broke");
            }
        });
        Ok(Caller(calls))
    })
}

/// Makes calls on one connection, and never on another.
#[derive(Clone, Debug)]
pub(crate) struct Caller(SendRequest<Body>);

impl Caller {
    pub(crate) fn is_closed(&self) -> bool {
        self.0.is_closed()
    }
}

impl GrpcService<Body> for Caller {
    type ResponseBody = Incoming;
    type Error = hyper::Error;
    type Future = Pin<Box<dyn Future<Output = hyper::Result<Response<Incoming>>> + Send>>;

    fn poll_ready(&mut self, cx: &mut Context<'_>) -> Poll<hyper::Result<()>> {
        self.0.poll_ready(cx)
    }

    fn call(&mut self, request: Request<Body>) -> Self::Future {
        Box::pin(self.0.send_request(request))
    }
}
