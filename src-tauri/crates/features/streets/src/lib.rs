//! Street maps: `.pmtiles` files of regions that people add on this device, and the tiles of a map [`server`]. They are
//! not in the ledger or the backup.
//!
//! A file that is damaged after it was added is reported, and the map goes on without it. The tests use a made-up town
//! from `scripts/testing/sample-streets.py`. Where `../shared` exists, they also read three real extracts: Half Moon
//! Bay (Protomaps, October 2023), a part of Wedel (`OpenMapTiles` 3.14) and one tile of Berlin (Shortbread). No real
//! extract of Protomaps 4 was tried.

mod pmtiles;
pub mod server;
mod tile_cache;
mod tile_source;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fs, io};

use bytes::Bytes;
use futures_util::{Stream, StreamExt};
use kinfolio_common::files::{self, ignore_missing};
use kinfolio_core::Core;
use kinfolio_core::error::{Code, IoContext, LibraryError, Result};
use kinfolio_core::folder::layout::Layout;
use kinfolio_environment::random;
use tokio::io::AsyncWriteExt;

use pmtiles::Archive;

pub use pmtiles::{ArchiveError, Coverage};

const ENDING: &str = ".pmtiles";

/// Longest name of a map in bytes.
const NAME_BYTES_MAX: usize = 200;

/// The handle of this feature in an open library. Clones share the state.
#[derive(Clone, derive_more::Deref)]
pub struct Streets {
    #[deref]
    core: Core,
    server: Arc<server::State>,
}

impl Streets {
    /// Creates the handle. Nothing is read or fetched until a map is shown.
    pub fn new(core: Core) -> Self {
        let server = Arc::default();
        Self { core, server }
    }
}

/// A street map on this device.
#[derive(Debug)]
pub struct StreetMap {
    /// The name of its file.
    pub name: String,
    /// Its size in bytes.
    pub size: u64,
    /// What it shows, or why it cannot be read any more.
    pub coverage: Result<Coverage, ArchiveError>,
}

/// Why a street map cannot be added or read.
#[derive(Debug, thiserror::Error)]
pub enum StreetsError {
    /// The name cannot be that of a file.
    #[error("a street map needs a short file name that ends with {ENDING}: choose such a file")]
    Name,
    /// It was never added, or was removed.
    #[error("this device has no street map {0:?}: add it first")]
    Unknown(String),
    /// The file is not valid.
    #[error(
        "the street map {name:?} cannot be used, because {why}: download it again, or choose another"
    )]
    Archive {
        /// Its name.
        name: String,
        /// The reason.
        why: ArchiveError,
    },
    /// The address of a map server is not valid.
    #[error(
        "the address of a map server must be a URL with http or https, without a password: give that of its TileJSON"
    )]
    Address,
    /// Nobody has agreed to use the map server.
    #[error("an admin must agree before the map server is asked: choose Show streets on the map")]
    NotAgreed,
    /// The map server does not answer.
    #[error(
        "the map server cannot be reached ({0}): places that were seen before still have streets"
    )]
    Unreachable(String),
    /// The map server has answered with 429.
    #[error("the map server has asked for a pause of {} s: places that were seen before still have streets", .0.as_secs())]
    Busy(std::time::Duration),
    /// Its answer is not valid.
    #[error(
        "the map server cannot be used, because {0}: try again later, or choose another in the settings"
    )]
    Unusable(String),
    /// The library failed.
    #[error(transparent)]
    Library(#[from] LibraryError),
}

impl StreetsError {
    /// The kind of error with its stable name.
    pub fn code(&self) -> Code {
        match self {
            Self::Name | Self::Archive { .. } => Code::BadInput("bad_street_map"),
            Self::Unknown(_) => Code::NotFound("street_map_unknown"),
            Self::Address => Code::BadInput("bad_street_server"),
            Self::NotAgreed => Code::Conflict("streets_not_agreed"),
            Self::Unreachable(_) | Self::Busy(_) => Code::Unreachable("street_server_unreachable"),
            Self::Unusable(_) => Code::Unreachable("street_server_unusable"),
            Self::Library(error) => error.code(),
        }
    }
}

/// The maps by name.
///
/// # Errors
/// Their folder cannot be read.
pub async fn list(core: &Core) -> Result<Vec<StreetMap>> {
    let folder = core.layout().streets();
    let read = move || {
        let entries = match fs::read_dir(&folder) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
            entries => entries.doing("read", &folder)?,
        };
        let map = |entry: fs::DirEntry| {
            Some(StreetMap {
                name: entry
                    .file_name()
                    .into_string()
                    .ok()
                    .filter(|name| is_name(name))?,
                size: entry.metadata().ok()?.len(),
                coverage: Archive::open(&entry.path()).map(|archive| archive.coverage),
            })
        };
        let mut maps: Vec<_> = entries.flatten().filter_map(map).collect();
        maps.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(maps)
    };
    core.tasks().blocking(read).await
}

/// Checks a file and adds it. It replaces a map with the same name. If this fails, nothing of it is kept.
///
/// # Errors
/// It is not a complete map with vector tiles, the stream fails, or the disk is full.
pub async fn add(
    streets: &Streets,
    name: &str,
    bytes: impl Stream<Item = io::Result<Bytes>>,
) -> Result<(), StreetsError> {
    let to = path(streets.layout(), name)?;
    let folder = streets.layout().streets();
    let part = TemporaryFile(folder.join(format!("{}.part", hex::encode(random::<8>()))));
    let failed = |source| LibraryError::io("write", &folder, source);
    tokio::fs::create_dir_all(&folder).await.map_err(failed)?;
    let mut file = tokio::fs::File::create_new(&part.0).await.map_err(failed)?;
    let mut bytes = std::pin::pin!(bytes);
    while let Some(piece) = bytes.next().await {
        let piece = piece.map_err(|error| LibraryError::UploadBroken {
            detail: error.to_string(),
        })?;
        file.write_all(&piece).await.map_err(failed)?;
    }
    file.flush().await.map_err(failed)?;
    file.sync_all().await.map_err(failed)?;
    let written = part.0.clone();
    let checked = streets
        .tasks()
        .blocking(move || Ok(Archive::open(&written).and_then(|mut archive| archive.check())))
        .await?;
    checked.map_err(|why| StreetsError::Archive {
        name: name.to_owned(),
        why,
    })?;
    Ok(files::nonblocking::rename(&part.0, to)
        .await
        .map_err(failed)?)
}

/// The same for a file on this machine, which is copied.
///
/// # Errors
/// The same as [`add`], or the file cannot be read.
pub async fn copy(streets: &Streets, name: &str, from: &Path) -> Result<(), StreetsError> {
    let file = tokio::fs::File::open(from).await;
    let file = file.map_err(|error| StreetsError::Archive {
        name: name.to_owned(),
        why: error.into(),
    })?;
    add(
        streets,
        name,
        tokio_util::io::ReaderStream::with_capacity(file, 1 << 20),
    )
    .await
}

/// Removes a map, if it exists.
///
/// # Errors
/// The name is not valid, or the file cannot be deleted.
pub async fn remove(streets: &Streets, name: &str) -> Result<(), StreetsError> {
    let path = path(streets.layout(), name)?;
    let removed = ignore_missing(files::nonblocking::remove_file(&path).await);
    Ok(removed.doing("delete", &path)?)
}

/// A vector tile of a map, uncompressed; `None` if the map has none there.
///
/// # Errors
/// The map does not exist, or is damaged.
pub async fn tile(
    streets: &Streets,
    name: &str,
    zoom: u8,
    x: u32,
    y: u32,
) -> Result<Option<Vec<u8>>, StreetsError> {
    let path = path(streets.layout(), name)?;
    if matches!(tokio::fs::try_exists(&path).await, Ok(false)) {
        return Err(StreetsError::Unknown(name.to_owned()));
    }
    let read = streets.tasks().blocking(move || {
        Ok(Archive::open(&path).and_then(|mut archive| archive.tile(zoom, x, y)))
    });
    read.await?.map_err(|why| StreetsError::Archive {
        name: name.to_owned(),
        why,
    })
}

fn is_name(name: &str) -> bool {
    let is_plain =
        !name.starts_with('.') && !name.contains(|c: char| c.is_control() || "/\\:".contains(c));
    is_plain && name.len() <= NAME_BYTES_MAX && name.to_lowercase().ends_with(ENDING)
}

fn path(layout: &Layout, name: &str) -> Result<PathBuf, StreetsError> {
    is_name(name)
        .then(|| layout.streets().join(name))
        .ok_or(StreetsError::Name)
}

/// A file that is being added. It is deleted unless it was moved to its place.
struct TemporaryFile(PathBuf);

impl Drop for TemporaryFile {
    fn drop(&mut self) {
        // If it was moved, it is no longer here.
        let _ = files::remove_file(&self.0);
    }
}
