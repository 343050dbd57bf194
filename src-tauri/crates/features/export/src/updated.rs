//! Folders that this device keeps up to date (`kinfolio export --keep-updated`). Such a folder has all originals with
//! sidecars, and is usable without Kinfolio. Hidden and trashed photos are not in it, nor are files that may contain a
//! hidden photo.
//!
//! This module has the list of folders and the worker. The list belongs to this device, because paths mean nothing on
//! other devices. `updated/tree.rs` updates one folder, and `updated/own_files.rs` knows which files there may be
//! deleted.
//!
//! These rules hold for the files in a folder:
//!
//! - An undated photo is filed under the time of its file.
//! - A file that somebody has changed is never deleted. If its size differs, the original is written again under
//!   another name.
//! - A file that somebody has deleted is written again when its photo changes, or after the next start.
//! - If another file has the name, that file stays, and the photo gets a number.
//! - A second device does not touch the files of the first. It reports each sidecar that lacks a change.
//! - If the folder's list of files is gone, the folder is reported as missing. Choosing it again treats the list as
//!   damaged, so the files are hashed once, and those of an earlier export are taken over too.

mod letter_case;
mod own_files;
mod tree;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{self, Errors, Next, Trigger, Worker};
use kinfolio_messages::Trouble;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

use crate::{ExportError, Exporter, Template, messages};
use own_files::OwnFiles;
use tree::Tree;

/// The default template.
pub const BY_DATE: &str = "{yyyy}/{yyyy}-{mm}/{name}";

/// The pause before a missing disk is looked for, and before photos that failed are tried again.
const RETRY_INTERVAL: Duration = Duration::from_secs(60);

/// A folder to keep up to date.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Folder {
    /// Its absolute path.
    pub path: PathBuf,
    /// A [`Template`]. With `{album}`, a photo is written for each of its albums.
    pub template: String,
}

/// How far the update of a folder has come.
#[derive(Clone, Debug, Default)]
pub struct Status {
    /// The photos that still have to be looked at or written.
    pub waiting: u64,
    /// Why some photos could not be written.
    pub trouble: Option<Trouble>,
}

/// The state of all updated folders of one open library.
#[derive(Default)]
pub(crate) struct State {
    /// The folders that this process has opened. The lock is held while a folder or the list of folders is changed.
    trees: tokio::sync::Mutex<BTreeMap<PathBuf, Tree>>,
    /// The last status of each folder. It has its own lock, so that reading it never waits for an update.
    statuses: Mutex<BTreeMap<PathBuf, Status>>,
    /// Wakes the worker when the list of folders changes.
    list_changed: watch::Sender<()>,
}

fn list_file(layout: &Layout) -> StateFile<Vec<Folder>> {
    StateFile::json(layout.updated_folders())
}

/// The folders that this device keeps up to date. A folder has no status until this process has looked at it.
///
/// # Errors
/// The list cannot be read.
pub fn list(exporter: &Exporter) -> Result<Vec<(Option<Status>, Folder)>> {
    let folders = list_file(exporter.layout()).read()?;
    let statuses = exporter.state.updated.statuses.lock();
    Ok(folders
        .into_iter()
        .flatten()
        .map(|folder| (statuses.get(&folder.path).cloned(), folder))
        .collect())
}

/// Keeps a folder up to date from now on, or changes its template.
///
/// # Errors
/// The template is not valid, or the folder cannot be written or is part of the library.
pub async fn add(exporter: &Exporter, folder: Folder) -> Result<()> {
    folder
        .template
        .parse::<Template>()
        .map_err(ExportError::from)?;
    let owned_exporter = exporter.clone();
    let path = folder.path.clone();
    let prepare = move || {
        let create = || {
            // The folder may not exist yet, so its nearest existing ancestor tells whether it is inside the library.
            let existing = path
                .ancestors()
                .find_map(|above| fs::canonicalize(above).ok());
            if existing
                .unwrap_or_default()
                .starts_with(fs::canonicalize(owned_exporter.layout().root())?)
            {
                Err(io::Error::other("it is part of the library"))
            } else {
                fs::create_dir_all(&path)
            }
        };
        create().map_err(|source| ExportError::Folder {
            path: path.clone(),
            source,
        })?;
        if list(&owned_exporter)?
            .iter()
            .any(|(_, known)| known.path == path)
        {
            return OwnFiles::recreate_list(&path, owned_exporter.device());
        }
        OwnFiles::create_list(&path, owned_exporter.device())
    };
    exporter.tasks().blocking(prepare).await?;
    replace(exporter, &folder.path.clone(), Some(folder)).await
}

/// Stops updating a folder. Its files stay.
///
/// # Errors
/// It is not in the list, or the list cannot be written.
pub async fn remove(exporter: &Exporter, path: &Path) -> Result<()> {
    replace(exporter, path, None).await
}

/// Removes the folder at `path` from the list, under any spelling of its path, and adds `replacement` if there is one.
async fn replace(exporter: &Exporter, path: &Path, replacement: Option<Folder>) -> Result<()> {
    let state = &exporter.state.updated;
    let file = list_file(exporter.layout());
    let mut trees = state.trees.lock().await;
    let mut folders = file.read()?.unwrap_or_default();
    let canonical = fs::canonicalize(path).ok();
    let is_same = |folder: &mut Folder| {
        folder.path == path
            || canonical.is_some() && fs::canonicalize(&folder.path).ok() == canonical
    };
    let old: Vec<_> = folders.extract_if(.., is_same).collect();
    if old.is_empty() && replacement.is_none() {
        return Err(ExportError::LeftAlone(path.to_owned(), messages::NOT_UPDATED).into());
    }
    folders.extend(replacement);
    exporter
        .tasks()
        .blocking(move || file.write(&folders))
        .await?;
    for folder in old {
        trees.remove(&folder.path);
        state.statuses.lock().remove(&folder.path);
    }
    state.list_changed.send_replace(());
    Ok(())
}

/// Brings all folders up to date. Their statuses say what failed.
///
/// # Errors
/// The list cannot be read.
pub async fn update(exporter: &Exporter) -> Result<()> {
    // Hidden photos are unknown to this handle, so they are never written.
    let (exporter, state) = (&exporter.showing_hidden(false), &exporter.state.updated);
    state.trees.lock().await.values_mut().for_each(Tree::retry);
    let mut has_more_work = true;
    while std::mem::take(&mut has_more_work) {
        // The lock is released after one step of each folder, so that people can change the list during a long update.
        let mut trees = state.trees.lock().await;
        for (_, folder) in list(exporter)? {
            let known = trees.remove(&folder.path);
            let status = match Tree::step(known, exporter, &folder).await {
                Ok(tree) => {
                    has_more_work |= tree.has_more();
                    trees.entry(folder.path.clone()).or_insert(tree).status()
                }
                Err(error) => Status {
                    waiting: 0,
                    trouble: Some(Trouble::from(&error)),
                },
            };
            state.statuses.lock().insert(folder.path, status);
        }
    }
    Ok(())
}

/// Updates the folders after each change, until the library closes.
pub fn start(exporter: &Exporter) {
    worker::start(exporter, UpdatingFolders);
}

/// The worker that calls [`update`] after changes in the catalogue, and every [`RETRY_INTERVAL`].
struct UpdatingFolders;

impl Worker<Exporter> for UpdatingFolders {
    const WORK: Work = Work::Transfer;
    const ERRORS: Errors<Exporter> = Errors::Log("no folder is kept up to date");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog];
    const COLLECT: Duration = Duration::from_secs(2);

    fn own_changes(exporter: &Exporter) -> Option<watch::Receiver<()>> {
        Some(exporter.state.updated.list_changed.subscribe())
    }

    async fn round(&mut self, exporter: &Exporter) -> Result<Next> {
        if list(exporter)?.is_empty() {
            return Ok(Next::Change);
        }
        exporter.tasks().after_first_photos().await;
        update(exporter).await?;
        Ok(Next::Within(RETRY_INTERVAL))
    }
}
