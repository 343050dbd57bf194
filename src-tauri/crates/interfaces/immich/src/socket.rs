//! The app's websocket: Socket.IO 5 on Engine.IO 4, as far as it takes to stay connected. It carries no
//! events and nothing about photos. The app learns of changes from the sync stream.

use std::time::Duration;

use axum::BoxError;
use axum::extract::State;
use axum::extract::ws::rejection::WebSocketUpgradeRejection;
use axum::extract::ws::{Message, WebSocket, WebSocketUpgrade};
use axum::http::StatusCode;
use axum::response::Response;
use kinfolio_common::limits::{CONNECTIONS_MAX, SIGN_IN_BYTES_MAX};
use kinfolio_environment::PerProcess;
use kinfolio_library::{Library, phones};
use serde_json::json;
use tokio::sync::Semaphore;
use tokio::time::{Instant, timeout, timeout_at};

use crate::Refusal;
use crate::request::User;

/// The time between pings, and the time for an answer.
const INTERVAL: Duration = Duration::from_secs(25);

/// The listener cannot close these connections to make room, so they get only a part of it.
static OPEN: PerProcess<Semaphore> = PerProcess::new(|| Semaphore::new(CONNECTIONS_MAX / 4));

pub(crate) async fn open(
    State(library): State<Library>,
    _: User,
    upgrade: Result<WebSocketUpgrade, WebSocketUpgradeRejection>,
) -> Result<Response, Refusal> {
    let upgrade = upgrade.map_err(|_| {
        Refusal::bad("this is no request for a websocket: let the proxy pass `Upgrade`")
    })?;
    let place = OPEN.try_acquire().map_err(|_| {
        let text = "too many apps are connected: try again later";
        Refusal(StatusCode::SERVICE_UNAVAILABLE, text.to_owned())
    })?;
    Ok(limited(upgrade).on_upgrade(move |socket| async move {
        let _place = place;
        let closing = library.core().tasks().closing();
        tokio::select! {
            ended = talk(socket) => tracing::debug!(?ended, "the websocket of an Immich app has ended"),
            _ = closing.run_until_cancelled(phones::wait_until_allowed(library.phones(), false)) => {}
        }
    }))
}

/// Bounds the memory of one connection. By default a message may have 64 MiB, and the answers to a client that sends
/// pings and never reads would pile up without a limit.
fn limited(upgrade: WebSocketUpgrade) -> WebSocketUpgrade {
    upgrade
        .max_frame_size(SIGN_IN_BYTES_MAX)
        .max_message_size(SIGN_IN_BYTES_MAX)
        .read_buffer_size(4096)
        .write_buffer_size(0)
        .max_write_buffer_size(SIGN_IN_BYTES_MAX)
}

/// Each text begins with its type: 0 open, 2 ping, 3 pong, 40 connect.
async fn talk(mut socket: WebSocket) -> Result<(), BoxError> {
    let sid = hex::encode(kinfolio_environment::random::<8>());
    let ms = INTERVAL.as_secs() * 1000;
    let open = json!({
        "sid": sid, "upgrades": [], "pingInterval": ms, "pingTimeout": ms, "maxPayload": SIGN_IN_BYTES_MAX,
    });
    send(&mut socket, format!("0{open}")).await?;
    let mut next_ping = Instant::now() + INTERVAL;
    let mut has_answered = true;
    loop {
        let Ok(received) = timeout_at(next_ping, socket.recv()).await else {
            if !has_answered {
                return Err("the app has not answered a ping".into());
            }
            send(&mut socket, "2".to_owned()).await?;
            (next_ping, has_answered) = (Instant::now() + INTERVAL, false);
            continue;
        };
        match received.transpose()? {
            None => return Ok(()),
            Some(Message::Text(text)) if text.as_str() == "3" => has_answered = true,
            Some(Message::Text(text)) if text.starts_with("40") => {
                send(&mut socket, format!("40{}", json!({ "sid": sid }))).await?;
            }
            // The next `recv` answers the websocket's own pings and its closing.
            Some(_) => {}
        }
    }
}

async fn send(socket: &mut WebSocket, text: String) -> Result<(), BoxError> {
    Ok(timeout(INTERVAL, socket.send(Message::text(text))).await??)
}

#[cfg(test)]
mod tests {
    use axum::Router;
    use axum::routing::get;
    use hyper::server::conn::http1;
    use hyper_util::rt::TokioIo;
    use hyper_util::service::TowerToHyperService;
    use tokio::io::{AsyncReadExt, AsyncWriteExt, duplex};

    use super::*;

    /// What a client gets after it has sent `frames`, and the seconds until the server hangs up.
    async fn answer_to(frames: &[u8]) -> (String, u64) {
        let open = async |upgrade: WebSocketUpgrade| {
            limited(upgrade).on_upgrade(async |socket| drop(talk(socket).await))
        };
        let service = TowerToHyperService::new(Router::new().route("/", get(open)));
        let (mut client, server) = duplex(4096);
        let serving = http1::Builder::new().serve_connection(TokioIo::new(server), service);
        tokio::spawn(serving.with_upgrades());
        let request = "GET / HTTP/1.1\r\nconnection: upgrade\r\nupgrade: websocket\r\n\
            sec-websocket-version: 13\r\nsec-websocket-key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";
        let start = Instant::now();
        client.write_all(request.as_bytes()).await.unwrap();
        let mut answer = vec![client.read_u8().await.unwrap()];
        client.write_all(frames).await.unwrap();
        client.read_to_end(&mut answer).await.unwrap();
        let answer = String::from_utf8_lossy(&answer).into_owned();
        assert!(answer.starts_with("HTTP/1.1 101"), "{answer}");
        (answer, start.elapsed().as_secs())
    }

    #[tokio::test(start_paused = true)]
    async fn frames_are_unmasked_and_bad_ones_are_refused() {
        // A masked ping from RFC 6455, section 5.7. Then the client is silent.
        let hello = b"\x89\x85\x37\xfa\x21\x3d\x7f\x9f\x4d\x51\x58";
        let (answer, seconds) = answer_to(hello).await;
        assert!(answer.contains("\x05Hello"), "{answer}");
        assert_eq!(seconds, 50);
        let (answer, seconds) = answer_to(&hello[..10]).await;
        assert!(!answer.contains("Hell"), "{answer}");
        assert_eq!(seconds, 50);

        let unmasked = b"\x81\x05Hello";
        let one_megabyte = b"\x81\xff\0\0\0\0\0\x10\0\0\0\0\0\0";
        for bad in [&unmasked[..], one_megabyte, &[0xff; 20]] {
            assert_eq!(answer_to(bad).await.1, 0, "{bad:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn connecting_and_closing_are_confirmed() {
        let (answer, seconds) = answer_to(b"\x81\x82\0\0\0\x0040\x88\x85\0\0\0\0\x03\xe8bye").await;
        assert!(answer.contains("40{\"sid\":"), "{answer}");
        assert!(answer.ends_with("bye"), "{answer}");
        assert_eq!(seconds, 0);
    }
}
