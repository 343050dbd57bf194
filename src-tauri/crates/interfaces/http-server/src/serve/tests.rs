//! Tests of the time limits for clients.

use std::io;

use axum::routing::{get, post};
use futures_util::stream;
use tokio::io::{AsyncReadExt, AsyncWriteExt, DuplexStream};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep};

use super::*;

/// A shorter limit than [`HEADERS_TIME_MAX`], to keep tests fast.
const WITHIN: Duration = Duration::from_millis(300);

/// A listener for connections that a test opens.
struct Opened(mpsc::Receiver<DuplexStream>);

impl Listener for Opened {
    type Io = DuplexStream;
    type Addr = ();

    async fn accept(&mut self) -> (DuplexStream, ()) {
        match self.0.recv().await {
            Some(stream) => (stream, ()),
            None => std::future::pending().await,
        }
    }

    fn local_addr(&self) -> io::Result<()> {
        Ok(())
    }
}

/// Connects a client to a test router that responds at once, in parts, or with the request body.
async fn connected() -> DuplexStream {
    let parts = || {
        let part = |_| async {
            sleep(WITHIN * 2).await;
            Ok::<_, Infallible>("part ")
        };
        Body::from_stream(futures_util::StreamExt::then(stream::iter(0..3), part))
    };
    let stop = CancellationToken::new();
    let stopping = stop.clone();
    let router = Router::new()
        .route("/stop", get(async move || stopping.cancel()))
        .route("/", get(async || "done"))
        .route("/parts", get(async move || parts()))
        .route("/upload", post(async |sent: String| sent));
    let (open, opened) = mpsc::channel(1);
    tokio::spawn(serve(Opened(opened), plain, router, stop, WITHIN));
    let (client, served) = tokio::io::duplex(1 << 16);
    open.send(served).await.unwrap();
    client
}

/// Reads until the connection closes. Returns the data and the elapsed time.
async fn rest(mut client: DuplexStream) -> (String, Duration) {
    let begun = Instant::now();
    let mut all = String::new();
    client.read_to_string(&mut all).await.unwrap();
    (all, begun.elapsed())
}

#[tokio::test(start_paused = true)]
async fn a_client_with_an_incomplete_request_is_disconnected() {
    let whole = "GET / HTTP/1.1\r\nhost: here\r\n\r\n";
    for (sent, answered) in [("", 0), ("GET / HTTP/1.1\r\nhost: he", 0), (whole, 1)] {
        let mut client = connected().await;
        client.write_all(sent.as_bytes()).await.unwrap();
        let (all, after) = rest(client).await;
        assert_eq!(all.matches("200 OK").count(), answered, "{sent:?}: {all}");
        assert!(after >= WITHIN / 2, "{sent:?}: {after:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn long_responses_and_uploads_are_not_interrupted() {
    let mut client = connected().await;
    let ask = b"GET /parts HTTP/1.1\r\nhost: here\r\nconnection: close\r\n\r\n";
    client.write_all(ask).await.unwrap();
    let (all, after) = rest(client).await;
    assert_eq!(all.matches("part ").count(), 3, "{all}");
    assert!(after >= WITHIN * 4);

    let mut client = connected().await;
    let head =
        "POST /upload HTTP/1.1\r\nhost: here\r\nconnection: close\r\ncontent-length: 6\r\n\r\n";
    client.write_all(head.as_bytes()).await.unwrap();
    for part in ["ab", "cd", "ef"] {
        sleep(WITHIN * 2).await;
        client.write_all(part.as_bytes()).await.unwrap();
    }
    let (all, _) = rest(client).await;
    assert!(all.ends_with("abcdef"), "{all}");
}

#[tokio::test(start_paused = true)]
async fn a_refused_request_leaves_its_connection_usable() {
    let mut client = connected().await;
    let head = b"POST /nowhere HTTP/1.1\r\nhost: here\r\ncontent-length: 200000\r\n\r\n";
    client.write_all(head).await.unwrap();
    let mut status = [0; 12];
    client.read_exact(&mut status).await.unwrap();
    assert_eq!(&status, b"HTTP/1.1 404");
    client.write_all(&vec![0; 200_000]).await.unwrap();
    let next = b"GET / HTTP/1.1\r\nhost: here\r\nconnection: close\r\n\r\n";
    client.write_all(next).await.unwrap();
    assert!(rest(client).await.0.ends_with("done"));
}

#[tokio::test(start_paused = true)]
async fn a_rejected_request_that_never_ends_is_disconnected() {
    for expect in ["", "expect: 100-continue\r\n"] {
        let mut client = connected().await;
        let head =
            format!("POST /nowhere HTTP/1.1\r\nhost: here\r\n{expect}content-length: 9\r\n\r\n");
        client.write_all(head.as_bytes()).await.unwrap();
        assert!(rest(client).await.0.starts_with("HTTP/1.1 404"), "{expect}");
    }
}

#[tokio::test(start_paused = true)]
async fn the_answer_that_stops_the_server_says_that_its_connection_closes() {
    let mut client = connected().await;
    let mut answer = String::new();
    client
        .write_all(b"GET /stop HTTP/1.1\r\nhost: here\r\n\r\n")
        .await
        .unwrap();
    client.read_to_string(&mut answer).await.unwrap();
    assert!(answer.contains("connection: close"), "{answer}");
}
