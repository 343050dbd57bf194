//! Streets from a map server. It learns which areas are looked at, so nothing is sent to it before an admin has agreed
//! on this device.
//!
//! The choice is in `streets/server.json`, and the tiles are in `streets/fetched`. The tests use a local server, and
//! never ask `OpenFreeMap` itself.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_common::files::{self, ignore_missing};
use kinfolio_core::error::IoContext;
use kinfolio_environment::Deadline;
use reqwest::{Client, Url};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tokio::sync::{Mutex, OnceCell, RwLock};
use tokio::time::Instant;

use crate::tile_cache::TileCache;
use crate::tile_source::{self, Source, Tile};
use crate::{Streets, StreetsError};

/// The `TileJSON` of `OpenFreeMap`, which needs no key.
const USUAL_ADDRESS: &str = "https://tiles.openfreemap.org/planet";
const USUAL_ATTRIBUTION: &str = "OpenFreeMap © OpenMapTiles Data from OpenStreetMap";
const USUAL_MAX_ZOOM: u8 = 14;

const ADDRESS_BYTES_MAX: usize = 1000;
const CACHE_BYTES_MAX: u64 = 256 << 20;

/// A server's tiles move to another address with each version of its map.
const SOURCE_VALID_FOR: Duration = Duration::from_secs(24 * 3600);

/// A server that did not answer is not asked for this long. A browser has few connections, and tiles that wait would
/// hold up the photos.
const PAUSE: Duration = Duration::from_secs(20);

/// What an open library remembers about its map server.
#[derive(Default)]
pub(crate) struct State {
    client: OnceCell<Client>,
    /// A change of the choice waits for the tiles that are being fetched, so none of them is cached after it.
    choosing: RwLock<()>,
    source: Mutex<Option<(Instant, Source)>>,
    /// Until when the server is not asked, and why.
    pause: parking_lot::Mutex<Option<(Deadline, String)>>,
}

/// What an admin has chosen. If its file is lost, nobody has agreed.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Choice {
    /// Whether the server may be asked.
    pub agreed: bool,
    /// The address of its `TileJSON`, unless it is the usual one.
    pub address: Option<String>,
}

/// The map server of this device.
#[derive(Clone, Debug)]
pub struct MapServer {
    /// Whether it may be asked.
    pub agreed: bool,
    /// The address of its `TileJSON`.
    pub address: String,
    /// Whose data it has, as plain text.
    pub attribution: String,
    /// The highest zoom of its tiles.
    pub max_zoom: u8,
    /// The size of the tiles that are kept here.
    pub cached_bytes: u64,
}

impl Choice {
    fn url(&self) -> Result<Url, StreetsError> {
        let text = self.address.as_deref().unwrap_or(USUAL_ADDRESS);
        let is_plain = |url: &Url| {
            matches!(url.scheme(), "http" | "https")
                && url.username().is_empty()
                && url.password().is_none()
        };
        let url = Url::parse(text)
            .ok()
            .filter(|url| is_plain(url) && text.len() <= ADDRESS_BYTES_MAX);
        url.ok_or(StreetsError::Address)
    }
}

/// The files of the map server. All but the choice are deleted when that changes.
struct Files {
    choice: PathBuf,
    source: PathBuf,
    cache: TileCache,
}

impl Files {
    fn of(streets: &Streets) -> Self {
        let folder = streets.layout().streets();
        let folder = folder.join("fetched");
        Self {
            choice: folder.join("server.json"),
            source: folder.join("source.json"),
            cache: TileCache {
                folder,
                bytes_max: CACHE_BYTES_MAX,
            },
        }
    }
}

/// Describes the map server. This sends no request.
///
/// # Errors
/// The library is closing.
pub async fn describe(streets: &Streets) -> Result<MapServer, StreetsError> {
    let files = Files::of(streets);
    let describe = move || {
        let Choice { agreed, address } = read(&files.choice).unwrap_or_default();
        let usual = address.is_none().then(|| USUAL_ATTRIBUTION.to_owned());
        let source = read::<Source>(&files.source);
        Ok(MapServer {
            agreed,
            address: address.unwrap_or_else(|| USUAL_ADDRESS.to_owned()),
            max_zoom: source
                .as_ref()
                .map_or(USUAL_MAX_ZOOM, |source| source.max_zoom),
            attribution: source
                .map(|source| source.attribution)
                .or(usual)
                .unwrap_or_default(),
            cached_bytes: files.cache.bytes(),
        })
    };
    Ok(streets.tasks().blocking(describe).await?)
}

/// Saves a choice. If it differs from the last one, what was fetched is deleted.
///
/// # Errors
/// The address is not valid, or the disk cannot be written.
pub async fn choose(streets: &Streets, mut choice: Choice) -> Result<MapServer, StreetsError> {
    choice.address = choice
        .address
        .map(|address| address.trim().to_owned())
        .filter(|address| address != USUAL_ADDRESS);
    let url = choice.url()?;
    let agreed = choice.agreed;
    let state = &streets.server;
    let _alone = state.choosing.write().await;
    let files = Files::of(streets);
    let save = move || {
        if read(&files.choice).as_ref() != Some(&choice) {
            let fetched = &files.cache.folder;
            ignore_missing(files::remove_dir_all(fetched)).doing("delete", fetched)?;
        }
        write(&files.choice, &choice)
    };
    streets.tasks().blocking(save).await?;
    *state.source.lock().await = None;
    *state.pause.lock() = None;
    if agreed && let Err(error) = source(streets, &url).await {
        // The map says so when it asks for a tile.
        tracing::warn!(%error, "the map server does not describe its tiles");
    }
    describe(streets).await
}

/// A vector tile from the cache or the server, uncompressed; `None` if the map has nothing there.
///
/// # Errors
/// Nobody has agreed, or the tile is not cached and the server does not give it.
pub async fn tile(
    streets: &Streets,
    zoom: u8,
    x: u32,
    y: u32,
) -> Result<Option<Vec<u8>>, StreetsError> {
    let Some(tile) = Tile::new(zoom, x, y) else {
        return Ok(None);
    };
    let _chosen = streets.server.choosing.read().await;
    let Files { choice, cache, .. } = Files::of(streets);
    let tasks = streets.tasks();
    let known = cache.clone();
    let (choice, cached) = tasks
        .blocking(move || Ok((read::<Choice>(&choice), known.get(tile))))
        .await?;
    let url = choice
        .filter(|choice| choice.agreed)
        .ok_or(StreetsError::NotAgreed)?
        .url()?;
    let bytes = match cached {
        Some(cached) if cached.is_fresh => cached.bytes,
        // Old streets are better than none.
        Some(old) => fetch(streets, &url, tile, cache)
            .await
            .ok()
            .flatten()
            .unwrap_or(old.bytes),
        None => fetch(streets, &url, tile, cache).await?.unwrap_or_default(),
    };
    Ok(Some(bytes).filter(|bytes| !bytes.is_empty()))
}

/// Asks the server for a tile, and keeps it. A 404 is not kept, because a proxy sends that while its server is down.
async fn fetch(
    streets: &Streets,
    url: &Url,
    tile: Tile,
    cache: TileCache,
) -> Result<Option<Vec<u8>>, StreetsError> {
    let source = source(streets, url).await?;
    if tile.zoom > source.max_zoom {
        return Ok(None);
    }
    let client = client(streets).await?;
    let Some(bytes) = ask(streets, source.tile(client, url, tile)).await? else {
        // The tiles may have moved to the address of a newer map.
        let mut known = streets.server.source.lock().await;
        known.take_if(|(at, _)| at.elapsed() >= PAUSE);
        return Ok(None);
    };
    let keep = move || {
        if let Err(error) = cache.put(tile, &bytes) {
            tracing::warn!(%error, "cannot keep a tile of the map");
        }
        Ok(Some(bytes))
    };
    Ok(streets.tasks().blocking(keep).await?)
}

async fn source(streets: &Streets, url: &Url) -> Result<Source, StreetsError> {
    let mut known = streets.server.source.lock().await;
    if let Some((_, source)) = known
        .as_ref()
        .filter(|(at, _)| at.elapsed() < SOURCE_VALID_FOR)
    {
        return Ok(source.clone());
    }
    let source = ask(streets, Source::fetch(client(streets).await?, url)).await?;
    *known = Some((Instant::now(), source.clone()));
    let (path, kept) = (Files::of(streets).source, source.clone());
    // The attribution is also shown while the server cannot be reached.
    if let Err(error) = streets.tasks().blocking(move || write(&path, &kept)).await {
        tracing::warn!(%error, "cannot keep the description of the map server");
    }
    Ok(source)
}

async fn client(streets: &Streets) -> Result<&Client, StreetsError> {
    streets
        .server
        .client
        .get_or_try_init(|| async { tile_source::client() })
        .await
}

/// Sends a request, unless the server has just failed to answer one or has asked for a pause.
async fn ask<T>(
    streets: &Streets,
    request: impl Future<Output = Result<T, StreetsError>>,
) -> Result<T, StreetsError> {
    let pause = &streets.server.pause;
    if let Some((_, why)) = pause.lock().clone().filter(|(end, _)| !end.has_passed()) {
        return Err(StreetsError::Unreachable(why));
    }
    let answer = request.await;
    let (time, why) = match &answer {
        Err(StreetsError::Unreachable(why)) => (PAUSE, why.clone()),
        Err(StreetsError::Busy(time)) => (*time, "it has asked for a pause".to_owned()),
        _ => return answer,
    };
    *pause.lock() = Some((Deadline::after(time), why));
    answer
}

fn read<T: DeserializeOwned>(path: &Path) -> Option<T> {
    serde_json::from_slice(&fs::read(path).ok()?).ok()
}

fn write(path: &Path, value: &impl Serialize) -> kinfolio_core::error::Result<()> {
    let save = || {
        path.parent().map(fs::create_dir_all).transpose()?;
        files::replace_durably(path, &serde_json::to_vec(value)?)
    };
    save().doing("write", path)
}
