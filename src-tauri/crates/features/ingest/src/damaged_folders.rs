//! Groups the damaged files into one report for each folder, and stops following a folder with much damage.
//!
//! The status line, the page *Household* and `kinfolio damaged` show the reports. Many damaged files in one folder
//! suggest ransomware or a failing disk. Not all damage can be recognised, so Kinfolio imports no new files from that
//! folder until a person dismisses the report.

use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Worker};
use tokio::sync::watch;

use crate::watched::publish;
use crate::{Ingest, damaged_files};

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
    let table = &ingest.stores().folders;
    let mut folders = table.in_use();
    folders.sort_by_key(|folder| std::cmp::Reverse(folder.path.as_os_str().len()));
    let mut reports = BTreeMap::<PathBuf, Report>::new();
    // A stopped folder gets a report even without files.
    for folder in folders.iter().filter(|folder| folder.stopped.is_some()) {
        reports.entry(folder.path.clone()).or_default().is_stopped = true;
    }
    for file in table.damaged().into_iter().filter(|file| !file.is_seen) {
        let mut around = folders.iter().map(|folder| folder.path.as_path());
        let innermost = around.find(|folder| folder.is_absolute() && file.path.starts_with(folder));
        let folder = innermost.or(file.path.parent()).unwrap_or(&file.path);
        let report = reports.entry(folder.to_owned()).or_default();
        report.files.push((file.path, file.original));
    }
    let named = |(folder, report)| Report { folder, ..report };
    let mut all = Vec::from_iter(reports.into_iter().map(named));
    all.sort_by_key(|report| std::cmp::Reverse(report.files.len()));
    all
}

/// Ends a report, and follows its folder again if that was stopped. The damaged files stay out of the library.
///
/// # Errors
/// The table cannot be written.
pub async fn dismiss(ingest: &Ingest, report: &Report) -> Result<()> {
    let (folders, report) = (ingest.stores().folders.clone(), report.clone());
    let dismiss = move || {
        let paths = HashSet::<_>::from_iter(report.files.iter().map(|(path, _)| path.as_path()));
        folders.dismiss_damage(|path| paths.contains(path))?;
        Ok(folders.set_stopped(&report.folder, false)?)
    };
    ingest.tasks().blocking(dismiss).await?;
    publish(ingest).await
}

/// The worker that stops following folders with much damage, and takes repaired or deleted files out of the table.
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
        damaged_files::save(ingest).await;
        let folders = ingest.stores().folders.clone();
        // A share that hangs must not keep the library from closing, so the library does not wait for this.
        tokio::task::spawn_blocking(move || folders.forget_changed_damage()).await??;
        Ok(if ingest.stores().folders.damaged().is_empty() {
            Next::Change
        } else {
            Next::Within(PAUSE)
        })
    }
}

/// Stops following the folder at `path`, if it is followed.
async fn stop_following(ingest: &Ingest, path: &Path) -> Result<()> {
    let folders = ingest.stores().folders.clone();
    let mut all = folders.in_use().into_iter();
    if !all.any(|folder| folder.path == path && folder.following.is_some()) {
        return Ok(());
    }
    tracing::warn!(path = %path.display(), "many files have gone bad, so the folder is not followed any more");
    let path = path.to_owned();
    let stop = move || Ok(folders.set_stopped(&path, true)?);
    ingest.tasks().blocking(stop).await?;
    publish(ingest).await
}
