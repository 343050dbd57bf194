//! Asks a server for vector tiles. Nothing in its answers is trusted: they lead to no other origin, and their size and
//! time are limited.

use std::io::Read;
use std::time::Duration;

use flate2::read::GzDecoder;
use kinfolio_common::limits::{TILE_BYTES_MAX, TILE_REDIRECTS_MAX, TILE_TIME_MAX};
use kinfolio_core::outgoing;
use reqwest::redirect::Policy;
use reqwest::{Client, StatusCode, Url, header};
use serde::{Deserialize, Serialize};

use crate::StreetsError;

const ATTRIBUTION_CHARS_MAX: usize = 300;
const ZOOM_MAX: u8 = 22;

/// The pause after a 429 that names none in seconds, and the longest pause that a server can ask for.
const USUAL_PAUSE: Duration = Duration::from_mins(1);
const PAUSE_MAX: Duration = Duration::from_hours(1);

/// What a server's `TileJSON` says.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Source {
    /// The address of a tile, with `{z}`, `{x}` and `{y}`.
    template: String,
    /// Plain text.
    pub(super) attribution: String,
    pub(super) max_zoom: u8,
}

/// The coordinates of a tile that exists in a web map.
#[derive(Clone, Copy, Debug)]
pub(super) struct Tile {
    pub(super) zoom: u8,
    pub(super) x: u32,
    pub(super) y: u32,
}

impl Tile {
    pub(super) fn new(zoom: u8, x: u32, y: u32) -> Option<Self> {
        (zoom <= ZOOM_MAX && x.max(y) < 1 << zoom).then_some(Self { zoom, x, y })
    }
}

pub(super) fn client() -> Result<Client, StreetsError> {
    let redirects = Policy::custom(|attempt| {
        let is_near = attempt
            .previous()
            .iter()
            .all(|url| url.origin() == attempt.url().origin());
        if is_near && attempt.previous().len() <= TILE_REDIRECTS_MAX {
            attempt.follow()
        } else {
            attempt.stop()
        }
    });
    let builder = outgoing::client_builder()
        .redirect(redirects)
        .referer(false);
    builder.timeout(TILE_TIME_MAX).build().map_err(unreachable)
}

impl Source {
    pub(super) async fn fetch(client: &Client, address: &Url) -> Result<Self, StreetsError> {
        #[derive(Deserialize)]
        struct TileJson {
            tiles: Vec<String>,
            attribution: Option<String>,
            maxzoom: Option<u8>,
        }
        let bytes = get(client, address.clone()).await?.unwrap_or_default();
        let read = serde_json::from_slice::<TileJson>(&bytes)
            .map_err(|_| unusable("its address has no TileJSON"))?;
        let sources = read.tiles.into_iter().map(|template| Self {
            template,
            attribution: plain(read.attribution.as_deref().unwrap_or_default()),
            max_zoom: read.maxzoom.unwrap_or(14).min(ZOOM_MAX),
        });
        let mut own = sources.filter(|source| {
            source
                .url(
                    address,
                    Tile {
                        zoom: 0,
                        x: 0,
                        y: 0,
                    },
                )
                .is_some()
        });
        own.next()
            .ok_or_else(|| unusable("its tiles are on another server"))
    }

    /// An uncompressed tile. It is empty where the map has nothing, and `None` if the server does not know its address.
    pub(super) async fn tile(
        &self,
        client: &Client,
        address: &Url,
        tile: Tile,
    ) -> Result<Option<Vec<u8>>, StreetsError> {
        let url = self
            .url(address, tile)
            .ok_or_else(|| unusable("its tiles are on another server"))?;
        let bytes = get(client, url).await?;
        bytes
            .as_deref()
            .is_none_or(is_vector_tile)
            .then_some(bytes)
            .ok_or_else(|| unusable("it sends something else than vector tiles"))
    }

    fn url(&self, address: &Url, Tile { zoom, x, y }: Tile) -> Option<Url> {
        let text = self.template.replace("{z}", &zoom.to_string());
        let text = text
            .replace("{x}", &x.to_string())
            .replace("{y}", &y.to_string());
        address
            .join(&text)
            .ok()
            .filter(|url| url.origin() == address.origin())
    }
}

/// The unpacked body, or `None` after a 404.
async fn get(client: &Client, url: Url) -> Result<Option<Vec<u8>>, StreetsError> {
    let request = client.get(url).header(header::ACCEPT_ENCODING, "gzip");
    let mut response = request.send().await.map_err(unreachable)?;
    match response.status() {
        StatusCode::OK | StatusCode::NO_CONTENT => {}
        StatusCode::NOT_FOUND => return Ok(None),
        StatusCode::TOO_MANY_REQUESTS => {
            let asked = response.headers().get(header::RETRY_AFTER);
            let seconds = asked.and_then(|value| value.to_str().ok()?.parse().ok());
            let pause = seconds.map_or(USUAL_PAUSE, Duration::from_secs);
            return Err(StreetsError::Busy(pause.min(PAUSE_MAX)));
        }
        status => return Err(unusable(&format!("it answers with {status}"))),
    }
    let too_large = || unusable("its answer is too large");
    let mut bytes = Vec::new();
    while let Some(piece) = response.chunk().await.map_err(unreachable)? {
        if bytes.len() + piece.len() > TILE_BYTES_MAX {
            return Err(too_large());
        }
        bytes.extend_from_slice(&piece);
    }
    if !bytes.starts_with(&[0x1f, 0x8b]) {
        return Ok(Some(bytes));
    }
    let mut unpacked = Vec::new();
    let read = GzDecoder::new(&bytes[..])
        .take(TILE_BYTES_MAX as u64 + 1)
        .read_to_end(&mut unpacked);
    read.map_err(|_| unusable("its answer is damaged"))?;
    (unpacked.len() <= TILE_BYTES_MAX)
        .then_some(Some(unpacked))
        .ok_or_else(too_large)
}

/// Whether the bytes are nothing but complete layers, which are field 3 of a protocol buffer.
fn is_vector_tile(mut bytes: &[u8]) -> bool {
    const LAYER: u8 = 3 << 3 | 2;
    while let [LAYER, rest @ ..] = bytes {
        let Some(last) = rest.iter().take(4).position(|byte| *byte < 0x80) else {
            return false;
        };
        let digits = rest[..=last].iter().rev();
        let length = digits.fold(0, |length, byte| length << 7 | usize::from(byte & 0x7f));
        let Some(after) = rest.get(last + 1 + length..) else {
            return false;
        };
        bytes = after;
    }
    bytes.is_empty()
}

/// The text of an attribution, which is HTML.
fn plain(html: &str) -> String {
    let mut parts = html.split('<');
    let first = parts.next().unwrap_or_default();
    let rest = parts.filter_map(|part| Some(part.split_once('>')?.1));
    let text = String::from_iter([first].into_iter().chain(rest));
    // Word by word, because a bare `&`, as in `&copy; Smith & Sons`, is an error for the decoder.
    let decoded = |word: &str| htmlescape::decode_html(word).unwrap_or_else(|_| word.to_owned());
    let text = Vec::from_iter(text.split_whitespace().map(decoded)).join(" ");
    let words = Vec::from_iter(text.split_whitespace()).join(" ");
    words
        .chars()
        .filter(|letter| !letter.is_control())
        .take(ATTRIBUTION_CHARS_MAX)
        .collect()
}

fn unreachable(error: reqwest::Error) -> StreetsError {
    StreetsError::Unreachable(outgoing::reason(error))
}

fn unusable(why: &str) -> StreetsError {
    StreetsError::Unusable(why.to_owned())
}
