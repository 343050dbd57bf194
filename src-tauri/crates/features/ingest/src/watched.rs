//! Watched folders: this device imports the photos and videos that appear in them.
//!
//! Each folder has a task that asks a `Scanner` for new files and imports them. The list of folders is a file on this
//! device, because paths mean nothing on other devices.
//!
//! A folder in place is *followed* if its new photos are added automatically. Such a folder is watched too.
//! `core/stores/in_place.rs` keeps which of those are followed and where they are now. The file here has only the
//! other watched folders.
//!
//! Other watched folders have their new files copied, but files that are in place already stay there. The status names
//! the first 1,000 files that are left out or unreadable, and a hidden folder or a trash counts as one file. The API
//! shows these paths only with the scope `admin`.

mod left_out;
mod scanner;
mod seen;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::time::Duration;

use kinfolio_catalog::{FolderId, FolderState, Following, LabelKind, labels};
use kinfolio_core::error::{Code, LibraryError, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_environment::now_ms;
use kinfolio_messages::Trouble;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use crate::file_list::FileList;
use crate::import::{self, JobState, Request};
use crate::{Ingest, damaged_files, messages, unfinished};
use scanner::Scanner;
use seen::Seen;

const FOLDERS_MAX: usize = 100;

/// The shortest and the longest pause between two scans of a folder.
const PAUSE_MIN: Duration = Duration::from_secs(2);
const PAUSE_MAX: Duration = Duration::from_secs(60);

/// The pause is this many times as long as the scan, unless files are waiting.
const REST_PER_SCAN: u32 = 500;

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
    /// The folder in place that is followed. Two disks can have a folder at the same path, and this tells them apart.
    #[serde(skip)]
    pub follows: Option<FolderId>,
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
    /// Set once [`start`] was called. A short command only changes the list, and watches nothing.
    started: OnceLock<()>,
    /// For each folder that has a task: the token that stops the task, and its latest status.
    running: Mutex<BTreeMap<PathBuf, (CancellationToken, Status)>>,
    /// The watched folders at the last call of [`refresh`]. It is locked while the list changes.
    known: Mutex<Vec<Folder>>,
}

/// The file with the watched folders whose files are copied.
fn list_file(layout: &Layout) -> StateFile<Vec<Folder>> {
    StateFile::json(layout.watched().join("folders.json"))
}

/// The file with the fingerprints of what was seen in a folder.
fn seen_file(layout: &Layout, folder: &Path) -> PathBuf {
    let hash = Sha256::digest(folder.as_os_str().as_encoded_bytes());
    layout
        .watched()
        .join(format!("{}.log", hex::encode(&hash[..8])))
}

/// All watched folders: those whose files are copied, and then the followed folders in place at the paths that they
/// have now.
fn folders(ingest: &Ingest) -> Result<Vec<Folder>> {
    let mut list = list_file(ingest.layout()).read()?.unwrap_or_default();
    let mut followed = ingest.stores().in_place.folders();
    followed.retain(|status| {
        status.state != FolderState::GivenUp
            && status.folder.path.is_absolute()
            && status.folder.path.to_str().is_some()
    });
    // Two disks can have a folder at the same path. It is watched for the one that is connected.
    followed.sort_by_key(|status| {
        (
            status.folder.path.clone(),
            status.state != FolderState::Here,
        )
    });
    for status in followed {
        let folder = status.folder;
        if let Some(Following { tags, albums }) = folder.following
            && list.iter().all(|other| other.path != folder.path)
        {
            list.push(Folder {
                path: folder.path,
                tags,
                albums,
                in_place: true,
                follows: Some(folder.id),
            });
        }
    }
    Ok(list)
}

/// The watched folders. They have no status if this process does not watch.
///
/// # Errors
/// The list cannot be read.
pub fn list(ingest: &Ingest) -> Result<Vec<(Folder, Option<Status>)>> {
    let folders = folders(ingest)?;
    let running = ingest.state.watched.running.lock();
    let with_status = |folder: Folder| {
        let status = running.get(&folder.path).map(|(_, status)| status.clone());
        (folder, status)
    };
    Ok(folders.into_iter().map(with_status).collect())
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
    match folders(ingest)?
        .into_iter()
        .find(|folder| folder.path == path)
    {
        Some(folder) => Ok(replace(ingest, folder.path, None).await?),
        None => Err(WatchError::Unknown(path)),
    }
}

/// Replaces the entry for `path`, or removes it if `with` is `None`. The folder in place at that path is followed or
/// unfollowed to match.
async fn replace(ingest: &Ingest, path: PathBuf, with: Option<Folder>) -> Result<()> {
    let here = ingest.clone();
    let change = move || {
        let mut known = here.state.watched.known.lock();
        refresh(&here, &mut known)?;
        let before = known.clone();
        let mut all = before.clone();
        all.retain(|folder| folder.path != path);
        if with.is_some() && all.len() >= FOLDERS_MAX {
            return Err(LibraryError::TooMany {
                what: "watched folders",
                max: FOLDERS_MAX,
            });
        }
        match with.as_ref().filter(|folder| folder.in_place) {
            Some(folder) => here.stores().in_place.follow(&path, folder.following())?,
            None => here.stores().in_place.unfollow(&path)?,
        }
        // A folder that is watched already keeps its position.
        let position = before.iter().position(|folder| folder.path == path);
        if let Some(folder) = with {
            all.insert(position.unwrap_or(all.len()), folder);
        }
        all.retain(|folder| !folder.in_place);
        if all
            .iter()
            .ne(before.iter().filter(|folder| !folder.in_place))
        {
            list_file(here.layout()).write(&all)?;
        }
        refresh(&here, &mut known)
    };
    ingest.tasks().blocking(change).await?;
    crate::folder_records::update(ingest).await
}

/// Watches the followed folders in place at the paths that they have now. It blocks.
pub(crate) fn follow_folders(ingest: &Ingest) -> Result<()> {
    refresh(ingest, &mut ingest.state.watched.known.lock())
}

/// Brings `known` up to date. Stops the tasks of the folders that have changed or gone, and starts tasks for the new
/// ones.
fn refresh(ingest: &Ingest, known: &mut Vec<Folder>) -> Result<()> {
    let all = folders(ingest)?;
    let before = std::mem::replace(known, all.clone());
    for folder in before.iter().filter(|folder| !all.contains(folder)) {
        if let Some((stop, _)) = ingest.state.watched.running.lock().remove(&folder.path) {
            stop.cancel();
        }
        if all.iter().all(|other| other.path != folder.path) {
            Seen::delete(&seen_file(ingest.layout(), &folder.path));
        }
    }
    if ingest.state.watched.started.get().is_some() {
        let new = all.iter().filter(|folder| !before.contains(folder));
        new.for_each(|folder| spawn(ingest, folder.clone()));
    }
    Ok(())
}

/// Starts a task for each watched folder. The tasks run until the library closes, and a second call does nothing.
pub fn start(ingest: &Ingest) {
    let mut known = ingest.state.watched.known.lock();
    if ingest.state.watched.started.set(()).is_ok() {
        // No folder has a task yet, so all of them count as new.
        known.clear();
        if let Err(error) = refresh(ingest, &mut known) {
            tracing::error!(%error, "no folder is watched");
        }
    }
}

fn spawn(ingest: &Ingest, folder: Folder) {
    let here = ingest.clone();
    let stop = ingest.tasks().closing().child_token();
    ingest
        .state
        .watched
        .running
        .lock()
        .insert(folder.path.clone(), (stop.clone(), Status::default()));
    ingest
        .tasks()
        .spawn(async move { stop.run_until_cancelled(watch(&here, &folder)).await });
}

/// The task of one folder: scans it, imports the files that are ready, updates the status and pauses. It returns only
/// if the folder is no longer watched or a scan has failed to run.
async fn watch(ingest: &Ingest, folder: &Folder) -> Option<()> {
    // A new device would import a file again whose purge it has not replayed yet.
    ingest.projection().catching_up.wait().await;
    let own = tokio::fs::canonicalize(ingest.layout().root())
        .await
        .unwrap_or_default();
    let mut scanner = Scanner::new(
        folder.path.clone(),
        own,
        seen_file(ingest.layout(), &folder.path),
    );
    let mut status = Status::default();
    loop {
        let started_at = Instant::now();
        let before = status.clone();
        // A file that is listed in place was read by its import. It is imported again only if this folder adds albums.
        let has_albums = !folder.albums.is_empty() && !folder.in_place;
        let in_place = ingest.stores().in_place.clone();
        let followed = folder.in_place.then(|| folder.path.clone());
        let here = ingest.clone();
        // A share that hangs must not keep the library from closing, so the library does not wait for this thread.
        let scan = tokio::task::spawn_blocking(move || {
            // A camera's card may have got the drive letter of the folder's disk, before the scan or during it.
            let is_here = || {
                followed
                    .as_ref()
                    .is_none_or(|path| in_place.is_followed_at(path).unwrap_or(false))
            };
            let is_read = |path: &Path| !has_albums && in_place.is_listed_at(path);
            let ready = is_here().then(|| scanner.scan(Instant::now(), &is_read));
            let ready = ready.filter(|ready| ready.is_empty() || is_here());
            if ready.is_none() {
                scanner.note_missing();
            }
            for path in std::mem::take(&mut scanner.unlike_their_names) {
                if let Err(error) = damaged_files::note_if_was_photo(&here, &path) {
                    tracing::warn!(%error, "a damaged file may not be reported");
                }
            }
            (ready.unwrap_or_default(), scanner)
        });
        let ready;
        (ready, scanner) = scan.await.ok()?;
        let rest = if scanner.waiting() == 0 {
            REST_PER_SCAN
        } else {
            1
        };
        let mut pause = (started_at.elapsed() * rest).clamp(PAUSE_MIN, PAUSE_MAX);
        let mut failure = None;
        if !ready.is_empty() {
            let request = Request {
                paths: ready,
                tags: folder.tags.clone(),
                albums: folder.albums.clone(),
                in_place: folder.in_place,
                ..Request::default()
            };
            let job = import::automatically(ingest, request).await;
            if let Err(error) = unfinished::trash_by_name(ingest, job.ids.clone()).await {
                tracing::warn!(%error, "unfinished copies of new photos may remain");
            }
            status.added += job.added - job.versions;
            status.added_ms = if job.added > job.versions {
                Some(now_ms())
            } else {
                status.added_ms
            };
            // After a successful import more files may be ready, because a scan returns only a limited number.
            pause = if job.state == JobState::Done {
                Duration::ZERO
            } else {
                PAUSE_MAX
            };
            let error = job.error_code.zip(job.error.clone());
            failure = error.map(|(code, text)| Trouble::coded(code, text));
            if job.state == JobState::Done {
                let note = move || {
                    scanner.imported(&job.paths, job.rejected.first(), job.left_out.first());
                    scanner
                };
                scanner = tokio::task::spawn_blocking(note).await.ok()?;
            }
        }
        (status.is_missing, status.waiting) = (scanner.is_missing(), scanner.waiting());
        (status.rejected, status.left_out) = (scanner.rejected(), scanner.left_out.list());
        status.trouble = failure.or_else(|| {
            let (path, reason) = status.rejected.first().first()?;
            let about = messages::ABOUT_FILE.with("path", path);
            Some(about.with_part("reason", reason.clone()).into())
        });
        if (status.is_missing, &status.trouble) != (before.is_missing, &before.trouble) {
            let path = folder.path.display();
            let trouble = status.trouble.as_ref().map(|trouble| &trouble.text);
            tracing::info!(%path, is_missing = status.is_missing, trouble, "a watched folder changed");
        }
        ingest.state.watched.running.lock().get_mut(&folder.path)?.1 = status.clone();
        sleep(pause).await;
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
