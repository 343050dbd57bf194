//! Groups the list in `damaged_files.rs` into one report for each folder, and stops following a folder with much
//! damage.
//!
//! The status line, the page *Household* and `kinfolio damaged` show the reports. Many damaged files in one folder
//! suggest ransomware or a failing disk. Not all damage can be recognised, so Kinfolio imports no new files from that
//! folder until a person dismisses the report.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Worker};
use tokio::sync::watch;

use crate::Ingest;
use crate::damaged_files::{self, List, Stopped};
use crate::watched::{self, WatchError};

/// Kinfolio stops following a folder that has this many damaged files.
const MANY: usize = 10;

/// The pause between two checks of whether the listed files were repaired or deleted.
const PAUSE: Duration = Duration::from_secs(60);

/// The damage in one folder that no person has answered.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// The folder in place or the watched folder that contains the files, or else their own directory.
    pub folder: PathBuf,
    /// Each damaged file, with the original that it was.
    pub files: Vec<(PathBuf, FileHash)>,
    /// Whether Kinfolio has stopped following the folder.
    pub is_stopped: bool,
}

impl Report {
    /// Whether this can be ransomware or a failing disk.
    pub fn is_many(&self) -> bool {
        self.is_stopped || self.files.len() >= MANY
    }
}

/// The reports that no person has dismissed, sorted so that the folder with the most damaged files is first.
pub fn reports(ingest: &Ingest) -> Vec<Report> {
    if damaged_files::read(ingest, |list| {
        list.files.is_empty() && list.stopped.is_empty()
    }) {
        return Vec::new();
    }
    let in_place = ingest.stores().in_place.folders().into_iter();
    let mut known = Vec::from_iter(in_place.map(|status| status.folder.path));
    let watched = watched::list(ingest).unwrap_or_default().into_iter();
    known.extend(watched.map(|(folder, _)| folder.path));
    let mut all = damaged_files::read(ingest, |list| by_folder(list, known));
    all.sort_by_key(|report| std::cmp::Reverse(report.files.len()));
    all
}

/// Assigns each undismissed file to the innermost of the `known` folders that contains it. A stopped folder gets a
/// report even without files.
fn by_folder(list: &List, mut known: Vec<PathBuf>) -> Vec<Report> {
    known.extend(list.stopped.keys().map(PathBuf::from));
    known.sort_by_key(|folder| std::cmp::Reverse(folder.as_os_str().len()));
    let mut files = BTreeMap::from_iter(
        list.stopped
            .keys()
            .map(|folder| (Path::new(folder), Vec::new())),
    );
    for (path, file) in list.files.iter().filter(|(_, file)| !file.is_seen) {
        let path = Path::new(path);
        let around = known
            .iter()
            .map(PathBuf::as_path)
            .find(|folder| path.starts_with(folder));
        let folder = around.or(path.parent()).unwrap_or(path);
        files
            .entry(folder)
            .or_default()
            .push((path.to_owned(), file.original));
    }
    let report = |(folder, files): (&Path, _)| Report {
        folder: folder.to_owned(),
        files,
        is_stopped: list.stopped.contains_key(folder.as_os_str()),
    };
    files.into_iter().map(report).collect()
}

/// Ends a report, and follows its folder again if that was stopped. The damaged files stay out of the library.
///
/// # Errors
/// The list of watched folders cannot be written.
pub async fn dismiss(ingest: &Ingest, report: &Report) -> Result<()> {
    let folder = report.folder.as_os_str();
    let mut stopped = None;
    damaged_files::change(ingest, |list| {
        for (path, _) in &report.files {
            list.files
                .entry(path.into())
                .and_modify(|file| file.is_seen = true);
        }
        stopped = list.stopped.remove(folder);
    });
    damaged_files::save(ingest).await;
    let Some(Stopped {
        tags,
        albums,
        in_place,
    }) = stopped
    else {
        return Ok(());
    };
    let folder = watched::Folder {
        path: report.folder.clone(),
        tags,
        albums,
        in_place,
        follows: None,
    };
    unless_gone(watched::add(ingest, folder).await)
}

/// Ignores the errors that say that a folder is gone or not watched, because such a folder needs no change.
fn unless_gone(result: Result<(), WatchError>) -> Result<()> {
    match result {
        Err(WatchError::Library(error)) => Err(error),
        _ => Ok(()),
    }
}

/// The worker that stops following folders with much damage, and takes repaired or deleted files off the list.
pub(crate) struct WatchingDamage;

impl Worker<Ingest> for WatchingDamage {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Ingest> = Errors::Log("cannot stop following a folder with damaged files");
    const COLLECT: Duration = Duration::from_secs(1);

    fn own_changes(ingest: &Ingest) -> Option<watch::Receiver<()>> {
        Some(ingest.state.damaged_files.news.subscribe())
    }

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        for report in reports(ingest)
            .iter()
            .filter(|report| report.is_many() && !report.is_stopped)
        {
            stop_following(ingest, &report.folder).await?;
        }
        let here = ingest.clone();
        // A share that hangs must not keep the library from closing, so the library does not wait for this.
        let _ = tokio::task::spawn_blocking(move || forget_changed(&here)).await;
        damaged_files::save(ingest).await;
        let is_empty = damaged_files::read(ingest, |list| list.files.is_empty());
        Ok(if is_empty {
            Next::Change
        } else {
            Next::Within(PAUSE)
        })
    }
}

/// Stops watching the folder at `path`, if it is watched. Its settings are saved first, so that [`dismiss`] can restore
/// them.
async fn stop_following(ingest: &Ingest, path: &Path) -> Result<()> {
    let mut watched = watched::list(ingest)?.into_iter().map(|(folder, _)| folder);
    let Some(folder) = watched.find(|folder| folder.path == path) else {
        return Ok(());
    };
    let stopped = Stopped {
        tags: folder.tags,
        albums: folder.albums,
        in_place: folder.in_place,
    };
    damaged_files::change(ingest, |list| {
        list.stopped.insert(path.into(), stopped);
    });
    damaged_files::save(ingest).await;
    tracing::warn!(path = %path.display(), "many files have gone bad, so the folder is not followed any more");
    unless_gone(watched::remove(ingest, folder.path).await)
}

/// Takes the files off the list that have changed or are gone. A file whose whole directory is gone stays, because its
/// disk may only be unplugged. It blocks.
fn forget_changed(ingest: &Ingest) {
    let mut changed: Vec<(OsString, _)> = damaged_files::read(ingest, |list| {
        list.files
            .iter()
            .map(|(path, file)| (path.clone(), file.state))
            .collect()
    });
    changed.retain(|(path, state)| {
        let path = Path::new(path);
        damaged_files::state_at(path) != Some(*state) && path.parent().is_some_and(Path::is_dir)
    });
    if !changed.is_empty() {
        damaged_files::change(ingest, |list| {
            for (path, state) in changed {
                // The list was unlocked meanwhile, so an import may have listed the file again with its new state.
                if list
                    .files
                    .get(&path)
                    .is_some_and(|file| file.state == state)
                {
                    list.files.remove(&path);
                }
            }
        });
    }
}
