//! Serves a router on a local socket or a TCP address, until it is stopped. Idle clients do not block others.

mod connections;
mod unread;

use std::convert::Infallible;
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use axum::Router;
use axum::body::{Body, Bytes, HttpBody};
use axum::extract::Request;
use axum::http::{HeaderValue, header};
use axum::serve::Listener;
use futures_util::future::BoxFuture;
use hyper::body::{Frame, Incoming, SizeHint};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use kinfolio_common::limits::HEADERS_TIME_MAX;
use kinfolio_environment::net::{TcpListener, TcpStream, socket};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tower::ServiceExt;

use crate::tls::{Tls, TrustCheck};
use connections::{Answering, Connection, Connections};

/// Time limit for requests in progress to finish.
const GRACE: Duration = Duration::from_secs(5);

/// The usual cause of an error on accepting is too many open files, which takes a moment to pass.
const ACCEPT_PAUSE: Duration = Duration::from_secs(1);

/// The other end of a TCP connection. [`on_network`] adds it to the extensions of each request.
#[derive(Clone, Copy, Debug)]
pub struct Peer {
    /// The address of the client, or of its proxy.
    pub address: IpAddr,
    /// Whether this connection is encrypted.
    pub is_tls: bool,
}

/// Serves `router` on the library's own socket, until `stop` is cancelled.
pub fn on_socket(
    listener: socket::Listener,
    router: Router,
    stop: CancellationToken,
) -> BoxFuture<'static, ()> {
    Box::pin(serve(
        Socket(listener),
        plain,
        router,
        stop,
        HEADERS_TIME_MAX,
    ))
}

/// The same on a port, with HTTP and, if there is a certificate, HTTPS.
pub fn on_network(
    listener: TcpListener,
    tls: Option<Tls>,
    router: Router,
    stop: CancellationToken,
) -> BoxFuture<'static, ()> {
    let tls = tls.map(Arc::new);
    let open = move |stream, address| plain_or_tls(tls.clone(), stream, address);
    Box::pin(serve(Port(listener), open, router, stop, HEADERS_TIME_MAX))
}

/// The same on a port of this computer, with only HTTP.
pub(crate) fn on_loopback(
    listener: TcpListener,
    router: Router,
    stop: CancellationToken,
) -> BoxFuture<'static, ()> {
    Box::pin(serve(Port(listener), plain, router, stop, HEADERS_TIME_MAX))
}

/// The library's own socket.
struct Socket(socket::Listener);

impl Listener for Socket {
    type Io = socket::Accepted;
    type Addr = ();

    async fn accept(&mut self) -> (Self::Io, ()) {
        loop {
            match self.0.accept().await {
                Ok(stream) => return (stream, ()),
                Err(error) => tracing::error!(%error, "a command could not connect"),
            }
            tokio::time::sleep(ACCEPT_PAUSE).await;
        }
    }

    fn local_addr(&self) -> io::Result<()> {
        Ok(())
    }
}

/// A TCP port.
struct Port(TcpListener);

impl Listener for Port {
    type Io = TcpStream;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (TcpStream, SocketAddr) {
        use io::ErrorKind::{ConnectionAborted, ConnectionRefused, ConnectionReset};
        loop {
            match self.0.accept().await {
                Ok(accepted) => return accepted,
                // That client has left already.
                Err(error)
                    if [ConnectionAborted, ConnectionRefused, ConnectionReset]
                        .contains(&error.kind()) => {}
                Err(error) => {
                    tracing::error!(%error, "a client could not connect");
                    tokio::time::sleep(ACCEPT_PAUSE).await;
                }
            }
        }
    }

    fn local_addr(&self) -> io::Result<SocketAddr> {
        self.0.local_addr()
    }
}

trait Duplex: AsyncRead + AsyncWrite + Unpin + Send {}
impl<T: AsyncRead + AsyncWrite + Unpin + Send> Duplex for T {}

/// A connection that is ready for HTTP, with its other end if that is in a network.
type Ready = (Box<dyn Duplex>, Option<Peer>, Option<TrustCheck>);

async fn plain<A>(stream: impl Duplex + 'static, _: A) -> io::Result<Ready> {
    Ok((Box::new(stream), None, None))
}

async fn plain_or_tls(
    tls: Option<Arc<Tls>>,
    stream: TcpStream,
    address: SocketAddr,
) -> io::Result<Ready> {
    /// The first byte of TLS. No method of HTTP begins with it.
    const HANDSHAKE: u8 = 0x16;
    stream.set_nodelay()?;
    let first = stream.peek().await?;
    let tls = tls.filter(|_| first == Some(HANDSHAKE));
    let local = stream.local_addr()?.ip();
    let address = address.ip();
    let is_tls = tls.is_some();
    let peer = Some(Peer { address, is_tls });
    let Some(tls) = tls else {
        return Ok((Box::new(stream), peer, None));
    };
    let (stream, check) = tls.accept(stream, address, local).await?;
    Ok((Box::new(stream), peer, check))
}

async fn serve<L: Listener, F: Future<Output = io::Result<Ready>> + Send + 'static>(
    mut listener: L,
    open: impl Fn(L::Io, L::Addr) -> F,
    router: Router,
    stop: CancellationToken,
    headers_within: Duration,
) {
    let conversations = TaskTracker::new();
    let mut connections = Connections::default();
    loop {
        let accepting = async {
            let accepted = listener.accept().await;
            (accepted, connections.admit().await)
        };
        let ((stream, address), connection) = tokio::select! {
            // Clients that come after the stop stay in the queue of the port, which another server may take over.
            biased;
            () = stop.cancelled() => break,
            accepted = accepting => accepted,
        };
        let conversation = serve_connection(
            Box::pin(open(stream, address)),
            connection,
            router.clone(),
            stop.clone(),
            headers_within,
        );
        conversations.spawn(conversation);
    }
    drop(listener);
    conversations.close();
    if timeout(GRACE, conversations.wait()).await.is_err() {
        connections.closed.cancel();
    }
}

/// Serves the requests of one connection. It is not generic, so hyper's server is compiled once.
async fn serve_connection(
    opening: BoxFuture<'static, io::Result<Ready>>,
    connection: Arc<Connection>,
    router: Router,
    stop: CancellationToken,
    headers_within: Duration,
) {
    let opened = tokio::select! {
        opened = timeout(headers_within, opening) => opened.map_err(io::Error::from).flatten(),
        () = connection.closed.cancelled() => return,
        () = stop.cancelled() => return,
    };
    let (stream, peer, check) = match opened {
        Ok(opened) => opened,
        Err(error) => return tracing::debug!(%error, "a connection ended before its first request"),
    };
    let stream = connection.watch(stream);
    let service = service_fn(|mut request: Request<Incoming>| {
        if let Some(peer) = peer {
            request.extensions_mut().insert(peer);
        }
        if let Some(check) = &check {
            request.extensions_mut().insert(check.clone());
        }
        let answering = connection.answering();
        let answer = router.clone().oneshot(unread::discard_rest(request));
        let stop = stop.clone();
        async move {
            let mut response = answer.await?;
            if stop.is_cancelled() {
                // Otherwise the client may send its next request just while the connection closes.
                response
                    .headers_mut()
                    .entry(header::CONNECTION)
                    .or_insert(HeaderValue::from_static("close"));
            }
            Ok::<_, Infallible>(response.map(|body| Answer {
                body,
                _answering: answering,
            }))
        }
    });
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new())
        .header_read_timeout(headers_within);
    let serving = http.serve_connection(TokioIo::new(stream), service);
    let mut serving = pin!(serving.with_upgrades());
    let ended = tokio::select! {
        ended = serving.as_mut() => Some(ended),
        () = connection.closed.cancelled() => return,
        () = stop.cancelled() => None,
    };
    let ended = match ended {
        Some(ended) => ended,
        None => {
            serving.as_mut().graceful_shutdown();
            tokio::select! {
                ended = serving => ended,
                () = connection.closed.cancelled() => return,
            }
        }
    };
    if let Err(error) = ended {
        tracing::debug!(%error, "a connection ended early");
    }
}

/// A response body. Its connection stays busy until the body is sent completely.
struct Answer {
    body: Body,
    _answering: Answering,
}

impl HttpBody for Answer {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        Pin::new(&mut self.body).poll_frame(context)
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

#[cfg(test)]
mod tests;
