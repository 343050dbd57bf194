//! Starts, lists, cancels and resumes imports of files and folders on this machine. `import/run.rs` does the work.
//!
//! An import that a person starts survives a restart of the process. Its plan is written to a journal before the first
//! file is read, and deleted when the import has ended. [`resume`] continues the imports of a process that died. If a
//! card or disk is removed, its import waits until the card is back or the user gives the import up.
//!
//! A file enters the ledger only after its bytes are durable, and never twice. So a resumed import can simply start
//! again with the first file.

mod archives;
mod download;
mod journal;
pub mod path_text;
mod run;
pub(crate) mod source_snapshot;

use std::path::PathBuf;
use std::time::Duration;

use kinfolio_catalog::{FileHash, ImportId, LabelKind, labels};
use kinfolio_core::Core;
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::projection::rebuilding::Progress;
use kinfolio_core::tasks::jobs::{self, Jobs};
use kinfolio_environment::activity;
use kinfolio_environment::random;
use kinfolio_ingest_pipeline::pipeline::room;
use kinfolio_messages::Message;
use kinfolio_stores::Cancel;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::Ingest;
use crate::error::IngestError;
use crate::file_list::FileList;
use crate::origin::Origin;
use journal::Plan;
use source_snapshot::SourceSnapshot;

pub use crate::remark::Remark;
pub use archives::UploadedArchives;
pub use download::Download;
pub use room::SpaceEstimate;

/// The longest time that [`room()`] spends counting files.
const COUNTING_TIME_MAX: Duration = Duration::from_secs(5);

/// The most GPS tracks that a job has a note about.
const TRACK_NOTES_MAX: usize = 20;

/// Largest number of files with warnings that a job lists.
pub const WARNED_MAX: usize = 1_000;

/// What to import.
#[derive(Clone, Debug, Default)]
pub struct Request {
    /// Files and folders, as absolute paths.
    pub paths: Vec<PathBuf>,
    /// Tags for every added photo.
    pub tags: Vec<String>,
    /// Albums for the photo of every file, even if the photo already exists.
    pub albums: Vec<String>,
    /// Whether files that are only in OneDrive or iCloud are downloaded.
    pub download: bool,
    /// Whether archives of photos are unpacked.
    pub unpack: bool,
    /// Whether files stay where they are, as this device's originals.
    pub in_place: bool,
    /// Whether the photos are published through the links of `albums`.
    pub shares: bool,
}

/// The status of an import. Once it is done, `added + duplicate + left_out + rejected = found`.
#[derive(Clone, Debug)]
pub struct Job {
    /// The import's id, which is part of every record that it adds.
    pub id: ImportId,
    /// Its current state.
    pub state: JobState,
    /// The number of files found so far. Once the import is over, the number of files that have a result.
    pub found: u64,
    /// The number of files that got a record.
    pub added: u64,
    /// How many of `added` are new versions of existing photos. Set once the import is over.
    pub versions: u64,
    /// How many of `added` are no versions but parts of a photo, such as the video of a Live Photo. Set once the import
    /// is over.
    pub parts: u64,
    /// How many of `added` are neither versions nor parts, and are no photos or videos. Set once the import is over.
    pub other_files: u64,
    /// The progress of drawing the postponed previews, which begins once all files are stored.
    pub previews: Option<Progress>,
    /// Files whose bytes already existed, in the trash or not.
    pub duplicate: u64,
    /// Duplicates whose photos are in the trash. They stay there.
    pub trashed: u64,
    /// Duplicates whose originals no longer existed in the household. They are restored.
    pub returned: u64,
    /// Duplicates whose originals were damaged on this device. They are repaired.
    pub repaired: u64,
    /// Duplicates that filled in missing or estimated metadata.
    pub completed: u64,
    /// Duplicates with metadata that differs from the current values. The current values stay.
    pub differing_count: u64,
    /// The first [`WARNED_MAX`] files of `differing_count`, with the differences. Empty in events.
    pub differing: Vec<Remark>,
    /// Files that were found but not imported, because the import was cancelled.
    pub left: u64,
    /// Files that could not be imported.
    pub rejected: FileList,
    /// How many of the `rejected` files are only in OneDrive or iCloud.
    pub online_only: u64,
    /// Files that were left out on purpose.
    pub left_out: FileList,
    /// Files that were imported, although some of their data could not be read.
    pub warned_count: u64,
    /// The first [`WARNED_MAX`] files of `warned_count`, with the warnings. Empty in events.
    pub warned: Vec<Remark>,
    /// Bytes processed.
    pub bytes: u64,
    /// Its duration so far, in seconds.
    pub seconds: f64,
    /// The file that was started last.
    pub current: Option<String>,
    /// Why it failed.
    pub error: Option<String>,
    /// The stable error code of the failure.
    pub error_code: Option<&'static str>,
    /// The ids of the added photos. Set only once the import is over, and not in events.
    pub ids: Vec<FileHash>,
    /// Whether it leaves files in place.
    pub in_place: bool,
    /// The paths to import.
    pub paths: Vec<PathBuf>,
    /// Removed cards, disks and folders. The import waits for them and continues by itself.
    pub waiting_for: Vec<PathBuf>,
    /// Notes for the user about the whole import.
    pub notes: Vec<Message>,
}

/// The state of an import.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JobState {
    /// Folders are still being read.
    Scanning,
    /// All files are found.
    Running,
    /// Everything is processed.
    Done,
    /// Cancelled by the user.
    Cancelled,
    /// Stopped by an error.
    Failed,
}

impl JobState {
    /// Whether the import is over.
    pub fn is_over(self) -> bool {
        matches!(self, Self::Done | Self::Cancelled | Self::Failed)
    }
}

impl Job {
    /// The number of files that have a result.
    pub fn processed(&self) -> u64 {
        self.added + self.duplicate + self.left_out.count() + self.rejected.count()
    }

    /// Whether the import waits for a removed card, disk or folder, or for the backup of a restored device.
    pub fn is_waiting(&self) -> bool {
        !self.state.is_over() && !self.waiting_for.is_empty()
    }

    /// Ends the import as done if each of the `found` files has a result, and otherwise as failed. People delete the
    /// source of a finished import, so a file must never drop out unnoticed.
    fn finish(&mut self, found: u64) {
        self.state = JobState::Done;
        self.found = self.processed();
        self.left = found.saturating_sub(self.found);
        if self.left > 0 {
            (self.state, self.error_code) = (JobState::Failed, Some("import_failed"));
            self.error = Some(format!(
                "{} of the {found} files did not arrive: keep the source, and import it again",
                self.left
            ));
        }
    }

    fn new(plan: &Plan) -> Self {
        Self {
            id: plan.id,
            state: JobState::Scanning,
            found: 0,
            added: 0,
            versions: 0,
            parts: 0,
            other_files: 0,
            previews: None,
            duplicate: 0,
            trashed: 0,
            returned: 0,
            repaired: 0,
            completed: 0,
            differing_count: 0,
            differing: Vec::new(),
            left: 0,
            rejected: FileList::default(),
            left_out: FileList::default(),
            warned_count: 0,
            online_only: 0,
            warned: Vec::new(),
            bytes: 0,
            seconds: 0.0,
            current: None,
            error: None,
            error_code: None,
            ids: Vec::new(),
            in_place: plan.in_place,
            paths: match plan.uploaded_to {
                Some(_) => Vec::new(),
                None => plan.paths.clone(),
            },
            waiting_for: Vec::new(),
            notes: Vec::new(),
        }
    }
}

/// The imports of one open library.
pub(crate) type Imports = Jobs<Job, Cancel>;

impl jobs::Job for Job {
    type Id = ImportId;
    const ENDED_MAX: usize = 100;

    fn id(&self) -> ImportId {
        self.id
    }

    fn is_over(&self) -> bool {
        self.state.is_over()
    }
}

/// Starts an import and returns immediately. An import can read any path, so only the PC's own user may start one.
///
/// # Errors
/// No path is given, a tag is not valid, or the job cannot be written to disk.
pub async fn start(ingest: &Ingest, request: Request) -> Result<Job> {
    if request.paths.is_empty() {
        return Err(IngestError::NothingToImport.into());
    }
    let checked = |list, texts: &[String]| labels(list, texts).map_err(LibraryError::BadLabel);
    let tags = checked(LabelKind::Tags, &request.tags)?;
    let albums = checked(LabelKind::Albums, &request.albums)?;
    let id = ImportId(random());
    let folder = ingest.layout().imports();
    let here = ingest.clone();
    let (plan, waiting) = ingest
        .tasks()
        .blocking(move || {
            let folders = request.paths.iter().filter(|path| path.is_dir());
            let folders = Vec::from_iter(folders.cloned());
            if request.in_place {
                here.stores().folders.add_folders(&folders)?;
            } else {
                for path in &folders {
                    here.stores().folders.add_copied(path)?;
                }
            }
            let plan = Plan {
                download: request.download,
                unpack: request.unpack,
                uploaded_to: None,
                in_place: request.in_place,
                shares: request.shares,
                id,
                snapshot: SourceSnapshot::at(&request.paths),
                paths: request.paths,
                tags,
                albums,
                origin: Origin::Person,
            };
            // This import replaces an equal one that a dead process has left behind, or that is waiting. But an import
            // whose card is missing goes on waiting, because the card at its path may now be another one.
            let mut waiting = Vec::new();
            for earlier in journal::read_all(&folder)? {
                if earlier.is_like(&plan) && earlier.snapshot.gone(&earlier.paths).is_empty() {
                    match here.state.imports.find(earlier.id) {
                        Some(entry) if entry.now().is_waiting() => waiting.push(earlier.id),
                        Some(entry) if !entry.now().state.is_over() => {}
                        _ => journal::remove(&folder, earlier.id),
                    }
                }
            }
            journal::write(&folder, &plan)?;
            Ok((plan, waiting))
        })
        .await?;
    for id in waiting {
        cancel(ingest, id).await?;
    }
    Ok(begin(ingest, plan, false))
}

/// Counts the files among `added` that are no new photos, for the receipt of a browser's uploads. Returns
/// [`Job::versions`], [`Job::parts`] and [`Job::other_files`]. Files that `core` does not show are not counted.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn count_no_photos(core: &Core, added: Vec<FileHash>) -> Result<(u64, u64, u64)> {
    core.read(move |view| run::count_no_photos(view, &added))
        .await
}

/// How much room an import of these paths needs, and how many bytes are free on the library's disk.
///
/// # Errors
/// That disk does not answer.
pub async fn room(ingest: &Ingest, paths: Vec<PathBuf>) -> Result<(SpaceEstimate, u64)> {
    let root = ingest.layout().root().to_owned();
    let measure = move || {
        let needed = room::needed(&paths, &root, Instant::now() + COUNTING_TIME_MAX);
        Ok((needed, fs4::available_space(&root).doing("measure", &root)?))
    };
    ingest.tasks().blocking(measure).await
}

/// The final status of an import, once it is over.
///
/// # Errors
/// [`IngestError::ImportUnknown`].
pub async fn ended(ingest: &Ingest, id: ImportId) -> Result<Job> {
    find(ingest, id)?.ended().await
}

/// Imports files that background work has found, and returns when the import has ended. Such an import has no journal
/// and no receipt, and cannot be undone.
pub(crate) async fn automatically(
    ingest: &Ingest,
    Request {
        paths,
        tags,
        albums,
        download,
        unpack,
        in_place,
        ..
    }: Request,
) -> Job {
    let plan = Plan {
        id: ImportId(random()),
        paths,
        tags,
        albums,
        download,
        unpack,
        uploaded_to: None,
        in_place,
        shares: false,
        snapshot: SourceSnapshot::default(),
        origin: Origin::WatchedFolder,
    };
    let (publisher, job) = watch::channel(Job::new(&plan));
    let task = run::run(ingest.clone(), plan, publisher, Cancel::new(), false);
    // If the task fails, the job's state is not `Done`, which the caller sees.
    let _ = ingest.tasks().spawn(activity::track("import", task)).await;
    job.borrow().clone()
}

/// Resumes every import that an earlier process did not finish.
///
/// # Errors
/// The journals cannot be read.
pub async fn resume(ingest: &Ingest) -> Result<Vec<Job>> {
    let folder = ingest.layout().imports();
    let plans = ingest
        .tasks()
        .blocking(move || journal::read_all(&folder))
        .await?;
    let fresh = plans
        .into_iter()
        .filter(|plan| !ingest.state.imports.is_running(plan.id));
    Ok(fresh.map(|plan| begin(ingest, plan, true)).collect())
}

/// The imports that an earlier process has left unfinished, and that this process does not run.
///
/// # Errors
/// The journals cannot be read.
pub async fn unfinished(ingest: &Ingest) -> Result<Vec<Job>> {
    let here = ingest.clone();
    let left = move || {
        let plans = journal::read_all(&here.layout().imports())?;
        let left = plans
            .iter()
            .filter(|plan| here.state.imports.find(plan.id).is_none());
        let jobs = left.map(|plan| {
            let gone = plan.snapshot.gone(&plan.paths).into_iter();
            Job {
                waiting_for: gone.map(|source| source.top).collect(),
                ..Job::new(plan)
            }
        });
        Ok(jobs.collect())
    };
    ingest.tasks().blocking(left).await
}

/// All imports since the library was opened, oldest first.
pub fn list(ingest: &Ingest) -> Vec<Job> {
    ingest.state.imports.list()
}

/// The current status of an import.
///
/// # Errors
/// [`IngestError::ImportUnknown`].
pub fn get(ingest: &Ingest, id: ImportId) -> Result<Job> {
    Ok(find(ingest, id)?.now())
}

/// Cancels an import and waits until it has stopped. Photos that were already added stay.
///
/// # Errors
/// [`IngestError::ImportUnknown`].
pub async fn cancel(ingest: &Ingest, id: ImportId) -> Result<Job> {
    let entry = find(ingest, id)?;
    entry.stop.cancel();
    entry.ended().await
}

/// Gives up every import that waits for a card, disk or folder, and every unfinished import that no process runs.
/// Photos that were already added stay.
///
/// # Errors
/// The journals cannot be read.
pub async fn give_up(ingest: &Ingest) -> Result<Vec<Job>> {
    let folder = ingest.layout().imports();
    let plans = ingest
        .tasks()
        .blocking(move || journal::read_all(&folder))
        .await?;
    let mut given_up = Vec::new();
    for plan in plans {
        let running = ingest.state.imports.find(plan.id).map(|entry| entry.now());
        match running.filter(|job| !job.state.is_over()) {
            Some(job) if job.is_waiting() => given_up.push(cancel(ingest, plan.id).await?),
            Some(_) => {}
            // An earlier process left it behind, and this process does not run imports itself.
            None => {
                let folder = ingest.layout().imports();
                let forget = move || {
                    journal::remove(&folder, plan.id);
                    Ok(Job {
                        state: JobState::Cancelled,
                        ..Job::new(&plan)
                    })
                };
                given_up.push(ingest.tasks().blocking(forget).await?);
            }
        }
    }
    Ok(given_up)
}

fn find(ingest: &Ingest, id: ImportId) -> Result<jobs::Entry<Job, Cancel>> {
    let found = ingest.state.imports.find(id);
    Ok(found.ok_or_else(|| IngestError::ImportUnknown { id: id.to_string() })?)
}

/// Lists an import and spawns its task. `resumed` says that an earlier process has started it.
fn begin(ingest: &Ingest, plan: Plan, resumed: bool) -> Job {
    let job = Job::new(&plan);
    let (publisher, watcher) = watch::channel(job.clone());
    let cancel = Cancel::new();
    ingest.state.imports.add(watcher, cancel.clone());
    let task = run::run(ingest.clone(), plan, publisher, cancel, resumed);
    ingest.tasks().spawn(activity::track("import", task));
    job
}
