//! The app's websocket: Socket.IO 5 on Engine.IO 4 on RFC 6455, as far as it takes to stay connected. It carries no
//! events and nothing about photos. The app learns of changes from the sync stream.

use std::io;
use std::time::Duration;

use axum::extract::{Request, State};
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use base64::prelude::{BASE64_STANDARD, Engine};
use hyper::upgrade::OnUpgrade;
use hyper_util::rt::TokioIo;
use kinfolio_common::limits::{CONNECTIONS_MAX, SIGN_IN_BYTES_MAX};
use kinfolio_environment::PerProcess;
use kinfolio_library::{Library, phones};
use ring::digest::{SHA1_FOR_LEGACY_USE_ONLY, digest};
use serde_json::json;
use tokio::io::{AsyncBufReadExt, AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader};
use tokio::sync::Semaphore;
use tokio::time::{Instant, timeout, timeout_at};

use crate::Refusal;
use crate::request::User;

/// RFC 6455, section 1.3.
const ACCEPT_SUFFIX: &[u8] = b"258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

/// The time between pings, and the time for an answer.
const INTERVAL: Duration = Duration::from_secs(25);

// The first byte of a frame that is a whole message.
const TEXT: u8 = 0x81;
const CLOSE: u8 = 0x88;
const PING: u8 = 0x89;
const PONG: u8 = 0x8a;

/// The listener cannot close these connections to make room, so they get only a part of it.
static OPEN: PerProcess<Semaphore> = PerProcess::new(|| Semaphore::new(CONNECTIONS_MAX / 4));

pub(crate) async fn open(
    State(library): State<Library>,
    _: User,
    mut request: Request,
) -> Result<Response, Refusal> {
    let upgrade = request.extensions_mut().remove::<OnUpgrade>();
    let (upgrade, key) = upgrade
        .zip(request.headers().get(header::SEC_WEBSOCKET_KEY))
        .ok_or_else(|| {
            Refusal::bad("this is no request for a websocket: let the proxy pass `Upgrade`")
        })?;
    let place = OPEN.try_acquire().map_err(|_| {
        let text = "too many apps are connected: try again later";
        Refusal(StatusCode::SERVICE_UNAVAILABLE, text.to_owned())
    })?;
    let accept = digest(
        &SHA1_FOR_LEGACY_USE_ONLY,
        &[key.as_bytes(), ACCEPT_SUFFIX].concat(),
    );
    tokio::spawn(async move {
        let _place = place;
        let closing = library.core().tasks().closing();
        let talking = async { talk(TokioIo::new(upgrade.await.map_err(io::Error::other)?)).await };
        tokio::select! {
            ended = talking => tracing::debug!(?ended, "the websocket of an Immich app has ended"),
            _ = closing.run_until_cancelled(phones::wait_until_allowed(&library, false)) => {}
        }
    });
    let headers = [
        (header::CONNECTION, "Upgrade"),
        (header::UPGRADE, "websocket"),
    ];
    let accept = [(header::SEC_WEBSOCKET_ACCEPT, BASE64_STANDARD.encode(accept))];
    Ok((StatusCode::SWITCHING_PROTOCOLS, headers, accept).into_response())
}

/// Each text begins with its type: 0 open, 2 ping, 3 pong, 40 connect.
async fn talk(stream: impl AsyncRead + AsyncWrite + Unpin) -> io::Result<()> {
    let stream = &mut BufReader::new(stream);
    let sid = hex::encode(kinfolio_environment::random::<8>());
    let ms = INTERVAL.as_secs() * 1000;
    let open = json!({
        "sid": sid, "upgrades": [], "pingInterval": ms, "pingTimeout": ms, "maxPayload": SIGN_IN_BYTES_MAX,
    });
    write(stream, TEXT, format!("0{open}").as_bytes()).await?;
    let mut next_ping = Instant::now() + INTERVAL;
    let mut has_answered = true;
    loop {
        if timeout_at(next_ping, stream.fill_buf()).await.is_err() {
            if !has_answered {
                return Err(io::ErrorKind::TimedOut.into());
            }
            write(stream, TEXT, b"2").await?;
            (next_ping, has_answered) = (Instant::now() + INTERVAL, false);
            continue;
        }
        let (kind, bytes) = timeout(INTERVAL, read(stream)).await??;
        match (kind, bytes.as_slice()) {
            (TEXT, b"3") => has_answered = true,
            (TEXT, [b'4', b'0', ..]) => {
                let connected = format!("40{}", json!({ "sid": sid }));
                write(stream, TEXT, connected.as_bytes()).await?;
            }
            (PING, bytes) => write(stream, PONG, bytes).await?,
            (CLOSE, bytes) => return write(stream, CLOSE, bytes).await,
            _ => {}
        }
    }
}

/// One frame of a client. One without a mask, or of 64 KiB or more, is an error.
async fn read(stream: &mut (impl AsyncRead + Unpin)) -> io::Result<(u8, Vec<u8>)> {
    let kind = stream.read_u8().await?;
    let length = match stream.read_u8().await?.checked_sub(0x80) {
        Some(short @ ..126) => u16::from(short),
        Some(126) => stream.read_u16().await?,
        _ => return Err(io::ErrorKind::InvalidData.into()),
    };
    let mask = stream.read_u32().await?.to_be_bytes();
    let mut bytes = vec![0; length.into()];
    stream.read_exact(&mut bytes).await?;
    for (byte, mask) in bytes.iter_mut().zip(mask.iter().cycle()) {
        *byte ^= mask;
    }
    Ok((kind, bytes))
}

/// Writes a frame of up to 125 bytes.
async fn write(stream: &mut (impl AsyncWrite + Unpin), kind: u8, bytes: &[u8]) -> io::Result<()> {
    let length = u8::try_from(bytes.len())
        .ok()
        .filter(|length| *length < 126);
    let frame = [&[kind, length.ok_or(io::ErrorKind::InvalidData)?], bytes].concat();
    timeout(INTERVAL, stream.write_all(&frame)).await??;
    timeout(INTERVAL, stream.flush()).await?
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn frames_are_unmasked_and_bad_ones_are_refused() {
        // RFC 6455, section 5.7.
        let hello = b"\x81\x85\x37\xfa\x21\x3d\x7f\x9f\x4d\x51\x58";
        assert_eq!(
            read(&mut &hello[..]).await.unwrap(),
            (TEXT, b"Hello".to_vec())
        );
        for mut bad in [&hello[..10], b"\x81\x05Hello", &[0xff; 20]] {
            assert!(read(&mut bad).await.is_err());
        }
    }
}
