//! Watched folders: the folders of this device whose new photos are added automatically, whether they are copied or
//! stay in place.
//!
//! The crate `folders` has their settings. This module lists and changes them, and keeps one worker of `scanning.rs`
//! running for each folder that is watched or in place.
//!
//! The status names the first 1,000 files that are left out or unreadable, and a hidden folder or a trash counts as one
//! file. The API shows these paths only with the scope `admin`.

mod locating;
mod scanning;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FolderId, FolderState, Following, LabelKind, labels};
use kinfolio_core::error::{Code, LibraryError, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::tasks::worker;
use kinfolio_messages::Trouble;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio_util::sync::CancellationToken;

use crate::Ingest;
use crate::file_list::FileList;
pub use locating::record_answer;
pub(crate) use locating::{LocatingFolders, publish};
use scanning::Scanning;

const FOLDERS_MAX: usize = 100;

/// A folder to watch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Folder {
    /// Its absolute path.
    pub path: PathBuf,
    /// Tags for its photos.
    pub tags: Vec<String>,
    /// Albums for its photos.
    pub albums: Vec<String>,
    /// Whether its files stay in place instead of being copied.
    #[serde(skip)]
    pub in_place: bool,
}

impl Folder {
    fn following(&self) -> Following {
        Following {
            tags: self.tags.clone(),
            albums: self.albums.clone(),
        }
    }
}

/// The status of a watched folder.
#[derive(Clone, Debug, Default)]
pub struct Status {
    /// Whether the folder is not there. Watching continues when it is back.
    pub is_missing: bool,
    /// Files that are not imported yet, for example because they still grow.
    pub waiting: usize,
    /// Photos added since the library was opened.
    pub added: u64,
    /// When the last of them was added, in Unix milliseconds.
    pub added_ms: Option<i64>,
    /// Why files could not be imported. They are tried again.
    pub trouble: Option<Trouble>,
    /// The files and folders that cannot be read now.
    pub rejected: FileList,
    /// What is in the folder now and is left out on purpose.
    pub left_out: FileList,
}

/// Why a folder cannot be watched, or no longer be watched.
#[derive(Debug, thiserror::Error)]
pub enum WatchError {
    /// It does not exist, is a file, or is part of the library.
    #[error("{} is not a folder, or it is part of the library: check the path", .0.display())]
    NotAFolder(PathBuf),
    /// It is not in the list.
    #[error("{} is not watched: `kinfolio import --watch` lists the folders that are", .0.display())]
    Unknown(PathBuf),
    /// The library failed.
    #[error(transparent)]
    Library(#[from] LibraryError),
}

impl WatchError {
    /// The kind of error with its stable name.
    pub fn code(&self) -> Code {
        match self {
            Self::NotAFolder(_) => Code::BadInput("not_a_folder"),
            Self::Unknown(_) => Code::NotFound("not_watched"),
            Self::Library(error) => error.code(),
        }
    }
}

/// What a library keeps in memory about its watched folders.
#[derive(Default)]
pub(crate) struct State {
    /// It is locked while folders are watched or unwatched.
    process: Mutex<Process>,
    /// For each folder that has a worker: the token that stops it, and its latest status.
    running: Mutex<BTreeMap<FolderId, (CancellationToken, Status)>>,
}

#[derive(Default)]
struct Process {
    /// Whether [`start`] was called. A short command only changes the settings, and scans nothing.
    is_scanning: bool,
    /// Whether [`LocatingFolders`] runs.
    is_locating: bool,
    /// What the [`list_file`] holds.
    listed: Vec<Folder>,
}

/// The watched folders whose files are copied. The device store may be lost, and the ledger knows only the folders in
/// place. So this file repeats them, or new photos would stay out of the library without anybody noticing.
fn list_file(ingest: &Ingest) -> StateFile<Vec<Folder>> {
    StateFile::json(ingest.layout().watched().join("folders.json"))
}

/// Gives the table the watched folders back that it has lost. `is_locating` says that the caller starts
/// [`LocatingFolders`].
pub(crate) fn prepare(ingest: &Ingest, is_locating: bool) {
    let mut process = ingest.state.watched.process.lock();
    process.is_locating = is_locating;
    match list_file(ingest).read() {
        Ok(listed) => process.listed = listed.unwrap_or_default(),
        Err(error) => tracing::warn!(%error, "only the device store knows the watched folders"),
    }
    for folder in &process.listed {
        let folders = &ingest.stores().folders;
        if let Err(error) = folders.follow_copied_again(&folder.path, folder.following()) {
            tracing::warn!(%error, "a watched folder is not saved in the device store yet");
        }
    }
}

/// All watched folders at the paths that they have now: those whose files are copied, and then those in place.
fn folders(ingest: &Ingest) -> Vec<(FolderId, Folder)> {
    let table = &ingest.stores().folders;
    let mut all = Vec::new();
    for folder in table.in_use() {
        let state = table.folder(folder.id).map(|status| status.state);
        let is_over = state == Some(FolderState::GivenUp) || !folder.path.is_absolute();
        let Some(Following { tags, albums }) = folder.following.filter(|_| !is_over) else {
            continue;
        };
        // A folder that has moved is still watched at its old path, and is listed there only if it comes back.
        let running = ingest.state.watched.running.lock();
        let is_there = running
            .get(&folder.id)
            .is_some_and(|(_, status)| !status.is_missing);
        if folder.is_copied && folder.has_successor && !is_there {
            continue;
        }
        let watched = Folder {
            path: folder.path,
            tags,
            albums,
            in_place: !folder.is_copied,
        };
        all.push((state != Some(FolderState::Here), folder.id, watched));
    }
    // Two disks can have a folder at the same path. It is listed for the one that is connected.
    all.sort_by_key(|(is_away, _, folder)| (folder.in_place, folder.path.clone(), *is_away));
    all.dedup_by_key(|(_, _, folder)| folder.path.clone());
    all.into_iter()
        .map(|(_, id, folder)| (id, folder))
        .collect()
}

/// The watched folders. They have no status if this process does not watch.
pub fn list(ingest: &Ingest) -> Vec<(Folder, Option<Status>)> {
    let folders = folders(ingest).into_iter();
    let running = ingest.state.watched.running.lock();
    let status = |id| running.get(&id).map(|(_, status)| status.clone());
    folders.map(|(id, folder)| (folder, status(id))).collect()
}

/// Changes the status of a folder that is scanned.
fn change_status(ingest: &Ingest, id: FolderId, change: impl FnOnce(&mut Status)) {
    if let Some((_, status)) = ingest.state.watched.running.lock().get_mut(&id) {
        change(status);
    }
}

/// Watches a folder from now on, and imports what is in it. If the folder is watched already, its tags and albums are
/// replaced.
///
/// # Errors
/// It is no folder, a label is not valid, or the list cannot be written.
pub async fn add(ingest: &Ingest, mut folder: Folder) -> Result<(), WatchError> {
    folder.tags = labels(LabelKind::Tags, &folder.tags).map_err(LibraryError::from)?;
    folder.albums = labels(LabelKind::Albums, &folder.albums).map_err(LibraryError::from)?;
    folder.path = folder.path.components().collect();
    let root = tokio::fs::canonicalize(ingest.layout().root())
        .await
        .unwrap_or_default();
    // A folder inside the library would import the library's own files. And the list is JSON, so the path must be text.
    let real = tokio::fs::canonicalize(&folder.path).await;
    if !real.is_ok_and(|real| real.is_dir() && !real.starts_with(root))
        || folder.path.to_str().is_none()
    {
        return Err(WatchError::NotAFolder(folder.path));
    }
    Ok(replace(ingest, folder.path.clone(), Some(folder)).await?)
}

/// Stops watching a folder. Its photos stay.
///
/// # Errors
/// It is not watched, or the list cannot be written.
pub async fn remove(ingest: &Ingest, path: PathBuf) -> Result<(), WatchError> {
    let mut all = ingest.stores().folders.in_use().into_iter();
    if !all.any(|folder| folder.path == path && folder.following.is_some()) {
        return Err(WatchError::Unknown(path));
    }
    Ok(replace(ingest, path, None).await?)
}

/// Replaces the settings for `path`, or stops watching it if `with` is `None`.
async fn replace(ingest: &Ingest, path: PathBuf, with: Option<Folder>) -> Result<()> {
    let here = ingest.clone();
    let change = move || {
        let _alone = here.state.watched.process.lock();
        let table = &here.stores().folders;
        let Some(folder) = with else {
            return Ok(table.unfollow(&path, None)?);
        };
        let others = folders(&here).into_iter().filter(|(_, it)| it.path != path);
        if others.count() >= FOLDERS_MAX {
            return Err(LibraryError::TooMany {
                what: "watched folders",
                max: FOLDERS_MAX,
            });
        }
        if folder.in_place {
            table.follow(&path, folder.following())?;
        } else {
            table.follow_copied(&path, folder.following())?;
        }
        Ok(table.unfollow(&path, Some(!folder.in_place))?)
    };
    ingest.tasks().blocking(change).await?;
    publish(ingest).await
}

/// Starts and stops the workers, so that each folder has one that is watched or in place. It also brings the
/// [`list_file`] up to date. It blocks.
fn refresh(ingest: &Ingest) -> Result<()> {
    let mut process = ingest.state.watched.process.lock();
    if process.is_scanning {
        start_and_stop_workers(ingest);
    }
    let all = folders(ingest).into_iter().map(|(_, folder)| folder);
    let copied = Vec::from_iter(all.filter(|folder| !folder.in_place));
    if copied != process.listed {
        list_file(ingest).write(&copied)?;
        process.listed = copied;
    }
    Ok(())
}

fn start_and_stop_workers(ingest: &Ingest) {
    let mut scanned = ingest.stores().folders.in_use();
    scanned.retain(|folder| !folder.is_copied || folder.following.is_some());
    let mut running = ingest.state.watched.running.lock();
    running.retain(|id, (stop, _)| {
        if scanned.iter().all(|folder| folder.id != *id) {
            stop.cancel();
        }
        !stop.is_cancelled()
    });
    for folder in scanned {
        running.entry(folder.id).or_insert_with(|| {
            let stop = CancellationToken::new();
            worker::start_until(ingest, Scanning::new(ingest, &folder), stop.clone());
            let status = Status {
                is_missing: folder.has_successor,
                ..Status::default()
            };
            (stop, status)
        });
    }
}

/// Scans the folders that are watched or in place, until the library closes. A second call does nothing.
pub fn start(ingest: &Ingest) {
    let mut process = ingest.state.watched.process.lock();
    process.is_scanning = true;
    start_and_stop_workers(ingest);
    if !std::mem::replace(&mut process.is_locating, true) {
        worker::start(ingest, LocatingFolders::default());
    }
}

/// The `DCIM` folders of the cards and cameras that are plugged in. It blocks.
pub fn cards() -> Vec<PathBuf> {
    let inside = |folder: PathBuf| {
        fs::read_dir(folder)
            .into_iter()
            .flatten()
            .flatten()
            .map(|entry| entry.path())
    };
    let mounts: Vec<_> = match kinfolio_environment::variable("KINFOLIO_MOUNTS") {
        Some(folder) => inside(folder.into()).collect(),
        None if cfg!(windows) => ('D'..='Z')
            .map(|drive| format!("{drive}:\\").into())
            .collect(),
        None => {
            let user = kinfolio_environment::text_variable("USER").unwrap_or_default();
            let folders = [
                "/media",
                "/Volumes",
                &format!("/media/{user}"),
                &format!("/run/media/{user}"),
            ];
            folders
                .into_iter()
                .map(PathBuf::from)
                .flat_map(inside)
                .collect()
        }
    };
    let cards: std::collections::BTreeSet<_> =
        mounts.into_iter().map(|mount| mount.join("DCIM")).collect();
    cards.into_iter().filter(|folder| folder.is_dir()).collect()
}

/// The folders of a card in which cameras keep their videos, outside `DCIM`. An import without them would end with
/// "all photos and videos are safe", and the card would be formatted with its videos. It blocks.
pub fn video_folders(dcim: &Path) -> Vec<PathBuf> {
    const NAMES: [&str; 6] = [
        "AVCHD", "M4ROOT", "XDROOT", "MP_ROOT", "SD_VIDEO", "PANA_GRP",
    ];
    let card = dcim.parent().unwrap_or(dcim);
    let folders = [card.to_owned(), card.join("PRIVATE")].into_iter();
    let folders = folders.flat_map(|parent| NAMES.map(|name| parent.join(name)));
    folders.filter(|folder| folder.is_dir()).collect()
}
