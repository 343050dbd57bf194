//! A person's answers to a report of damaged files.

use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, View};
use kinfolio_core::copies::safety::CopyHolders;
use kinfolio_core::copies::substitutes::is_within_reach;
use kinfolio_core::error::{Code, FeatureError, Result};
use kinfolio_core::reading::selection::Selection;
use kinfolio_export::{Job, Purpose, Request, Template};
use kinfolio_ingest::damaged_folders;
use kinfolio_replication::in_place::photo_safe_for_folder;

pub use kinfolio_ingest::damaged_folders::Report;

use crate::Library;

/// The folder has no damaged files that wait for an answer.
#[derive(Debug, thiserror::Error)]
#[error("no damaged files are reported in {}: `kinfolio damaged` lists the folders that have some", .0.display())]
pub struct NotReported(PathBuf);

impl FeatureError for NotReported {
    fn code(&self) -> Code {
        Code::NotFound("no_damage")
    }
}

/// A report with what can be done about it.
#[derive(Clone, Debug)]
pub struct Damage {
    /// The report.
    pub report: Report,
    /// The originals that can be written to a folder. Hidden and trashed photos are left out, because anybody can read
    /// a folder.
    pub good: Vec<FileHash>,
    /// The number of the files whose photos have no good copy.
    pub lost: u64,
    /// The paths of the files, without those of hidden and trashed photos.
    pub named: Vec<PathBuf>,
}

/// The reports of this device, the largest first.
pub fn reports(library: &Library) -> Vec<Report> {
    damaged_folders::reports(library.ingest())
}

/// The same with what can be done about each.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn list(library: &Library) -> Result<Vec<Damage>> {
    let (reports, places) = (reports(library), CopyHolders::of(library.core()));
    let core = library.core().clone();
    let describe = move |view: &View| {
        let shown = view.clone().without_hidden();
        let mut all = Vec::new();
        for report in reports {
            let (mut good, mut lost, mut named) = (Vec::new(), 0, Vec::new());
            for (path, id) in &report.files {
                let is_shown = photo_safe_for_folder(&shown, id)?.is_some();
                named.extend(is_shown.then(|| path.clone()));
                // The ledger hears only from a running device that the file in place is gone.
                let copies = view.copies_in_household(id)?;
                let is_only_here = copies
                    .in_place
                    .iter()
                    .all(|device| *device == core.device());
                if places.is_lost(view, id)? || is_only_here && !is_within_reach(&core, view, id)? {
                    lost += 1;
                } else if is_shown {
                    good.push(*id);
                }
            }
            all.push(Damage {
                report,
                good,
                lost,
                named,
            });
        }
        Ok(all)
    };
    library.with_hidden().core().read(describe).await
}

async fn damage_in(library: &Library, folder: &Path) -> Result<Damage> {
    let found = list(library)
        .await?
        .into_iter()
        .find(|one| one.report.folder == folder);
    Ok(found.ok_or_else(|| NotReported(folder.to_owned()))?)
}

/// Begins to export the good originals of a folder's damaged files, with the folders and names that they had. It writes
/// to any path, so it is only for the PC's own user.
///
/// # Errors
/// [`NotReported`], or the folder cannot be created.
pub async fn get_back(library: &Library, folder: &Path, to: PathBuf) -> Result<Job> {
    let request = Request {
        photos: Selection::Ids(damage_in(library, folder).await?.good),
        to,
        purpose: Purpose::Originals,
        template: Template::as_found(),
        sidecars: false,
        adobe_names: false,
        embed: false,
        file_times: true,
        album: None,
        every_album: None,
    };
    kinfolio_export::start(library.exporter(), request).await
}

/// Ends the report about a folder, and follows that again if Kinfolio has stopped.
///
/// # Errors
/// [`NotReported`], or the list of watched folders cannot be written.
pub async fn dismiss(library: &Library, folder: &Path) -> Result<()> {
    damaged_folders::dismiss(library.ingest(), &damage_in(library, folder).await?.report).await
}
