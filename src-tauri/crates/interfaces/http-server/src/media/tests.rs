//! Tests of who gets a video from a loopback address, and how fast.

#![allow(
    clippy::disallowed_methods,
    reason = "these system tests have real sockets"
)]

use axum::routing::get;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use super::*;

const VIDEO: &str = "/api/v1/photos/a/original";

/// An address whose video is the text `METHOD range=RANGE`, and that address in its parts.
async fn opened() -> (MediaAddress, String, String) {
    let video = |request: Request| async move {
        let range = request.headers().get(header::RANGE);
        let range = range.map_or("", |range| range.to_str().unwrap());
        let cookies = request.headers().contains_key(header::COOKIE);
        format!("{} range={range} cookies={cookies}", request.method())
    };
    let secrets = || async { "all photos" };
    let router = Router::new().route(VIDEO, get(video)).fallback(secrets);
    let address = MediaAddress::open(router, VIDEO).await.unwrap();
    let (host, secret) = address.url()[7..].split_once('/').unwrap();
    let host = host.to_owned();
    let secret = secret.to_owned();
    (address, host, secret)
}

/// Sends a request to `to`. Returns the status and the body.
async fn ask(to: &str, request: &str) -> (String, String) {
    let mut stream = TcpStream::connect(to).await.unwrap();
    let request = format!("{request}\r\nConnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).await.unwrap();
    let mut answer = String::new();
    stream.read_to_string(&mut answer).await.unwrap();
    let (head, body) = answer.split_once("\r\n\r\n").unwrap();
    (head[9..12].to_owned(), body.to_owned())
}

#[tokio::test]
async fn system_the_video_is_served_only_at_its_full_secret_address() {
    let (address, host, secret) = opened().await;
    assert!(host.starts_with("127.0.0.1:"), "{host}");
    assert_eq!(secret.len(), 64);
    let port = host.rsplit(':').next().unwrap();
    let other = "0".repeat(64);
    let check = async |request: String, expect: (&str, &str)| {
        let (status, body) = ask(&host, &request).await;
        assert_eq!((status.as_str(), body.as_str()), expect, "{request}");
    };
    let video = "GET range=bytes=5- cookies=false";
    check(
        format!("GET /{secret} HTTP/1.1\r\nHost: {host}\r\nRange: bytes=5-\r\nCookie: a=b"),
        ("200", video),
    )
    .await;
    check(
        format!("HEAD /{secret} HTTP/1.1\r\nHost: {host}"),
        ("200", ""),
    )
    .await;
    for refused in [
        format!("GET / HTTP/1.1\r\nHost: {host}"),
        format!("GET {VIDEO} HTTP/1.1\r\nHost: {host}"),
        format!("GET /{other} HTTP/1.1\r\nHost: {host}"),
        format!("GET /{} HTTP/1.1\r\nHost: {host}", &secret[..63]),
        format!("GET /{secret}/.. HTTP/1.1\r\nHost: {host}"),
        format!("POST /{secret} HTTP/1.1\r\nHost: {host}\r\nContent-Length: 0"),
        format!("OPTIONS /{secret} HTTP/1.1\r\nHost: {host}"),
        format!("GET /{secret} HTTP/1.1\r\nHost: example.org:{port}"),
        format!("GET /{secret} HTTP/1.1\r\nHost: localhost:{port}"),
        format!("GET /{secret} HTTP/1.0"),
    ] {
        check(refused, ("404", "")).await;
    }
    drop(address);
}

#[tokio::test]
async fn system_dropping_an_address_closes_its_port() {
    let (address, host, _) = opened().await;
    drop(address);
    let closed = async {
        while TcpStream::connect(&host).await.is_ok() {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    };
    let closed = tokio::time::timeout(Duration::from_secs(10), closed);
    closed.await.expect("the port is closed");
}

#[test]
fn the_speed_follows_from_size_and_length() {
    let check = |headers: &[(&'static str, &'static str)], expect: f64| {
        let mut map = HeaderMap::new();
        for (name, value) in headers {
            map.insert(*name, HeaderValue::from_static(value));
        }
        assert_eq!(speed(&map), expect, "{headers:?}");
    };
    let seconds = (DURATION, "100.0");
    check(&[("content-length", "1000"), seconds], 20.0);
    // A range is a part of the video.
    let range = ("content-range", "bytes 900-999/1000");
    check(&[("content-length", "100"), range, seconds], 20.0);
    check(&[("content-length", "1000")], SPEED);
    check(&[("content-length", "1000"), (DURATION, "0")], SPEED);
    check(&[], SPEED_UNFINISHED);
}

#[tokio::test]
async fn system_only_the_beginning_is_sent_at_full_speed() {
    const PIECE: usize = 1 << 20;
    let body = |count| {
        let pieces = (0..count).map(|_| Ok::<_, io::Error>(vec![7; PIECE]));
        Body::from_stream(futures_util::stream::iter(pieces))
    };
    // At one byte a second, anything more would take days.
    let beginning = slowed(body(17), 1.0).into_data_stream().count();
    let beginning = tokio::time::timeout(Duration::from_secs(20), beginning);
    assert_eq!(beginning.await.expect("it comes at once"), 17);

    let began = Instant::now();
    let rest = slowed(body(37), 100.0 * PIECE as f64);
    assert_eq!(rest.into_data_stream().count().await, 37);
    assert!(
        began.elapsed() >= Duration::from_millis(200),
        "{:?}",
        began.elapsed()
    );
}
