//! Fetches the models that this device lacks, from the household's other devices or from the models' publishers.
//!
//! No publisher is contacted until a person on this device has agreed, because that sends a request out of the house
//! and can download more than a gigabyte. Other devices are asked without consent, and first. So if the PC has
//! downloaded a model, the laptop gets it from the PC.
//!
//! Every file must have the hash that is built into Kinfolio, wherever it comes from. An interrupted download continues
//! where it stopped.

mod partial;
mod sources;

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures_util::StreamExt;
use kinfolio_catalog::View;
use kinfolio_common::files;
use kinfolio_core::error::{IoContext, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::household::peers::{self, PIECE_TIME_MAX};
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{self, Errors, Next, Trigger, Worker};
use kinfolio_node::DeviceId;
use kinfolio_vision::published;
use kinfolio_vision::{Job, ModelId};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;
use tokio::time::Instant;

use self::partial::Partial;
use self::sources::Source;
use crate::Recognizer;
use crate::switches::jobs;

pub use sources::serve_model;

/// How often the listener is notified of progress, and the free space is checked.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(500);

/// What people on this device have decided about downloads. It is stored as JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Consent {
    /// Nobody has decided. Models come only from the household's devices.
    #[default]
    Unasked,
    /// The models for these jobs may come from their publishers.
    Given(Vec<Job>),
    /// Somebody has stopped a download, so nothing is fetched until they ask again.
    Withdrawn,
}

/// Why a model has not arrived.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DownloadProblem {
    /// The source cannot be reached, or the connection was cut. The download continues by itself.
    #[error(
        "the download from {from} was interrupted ({reason}); it continues by itself while the app or `kinfolio serve` runs"
    )]
    Interrupted {
        /// The server or device.
        from: String,
        /// What happened.
        reason: String,
    },
    /// The file does not have the pinned hash.
    #[error(
        "the file from {from} is not the one that Kinfolio expects, so it was deleted: try again, or on another network"
    )]
    Altered {
        /// The server or device.
        from: String,
    },
    /// The disk is too full.
    #[error("the library's disk has too little space for the models: free {} MB", bytes.div_ceil(1_000_000))]
    NoSpace {
        /// How much is missing.
        bytes: u64,
    },
    /// The folder cannot be written.
    #[error("the models cannot be saved in the library's folder `models`: {0}")]
    Unwritable(String),
}

/// The models that this device lacks and can get.
#[derive(Clone, Debug)]
pub struct Download {
    /// The jobs that need them.
    pub jobs: Vec<Job>,
    /// Their size.
    pub bytes: u64,
    /// How much of that is here.
    pub bytes_done: u64,
    /// The servers of their publishers.
    pub hosts: Vec<String>,
    /// Whether the download is running, or waits to continue.
    pub is_running: bool,
    /// The name of the device that is sending a model at the moment, if any.
    pub device: Option<String>,
    /// What went wrong last.
    pub problem: Option<DownloadProblem>,
}

/// The state that the download worker shares with [`status`], [`agree`] and [`stop`].
#[derive(Default)]
pub(crate) struct Downloads {
    is_started: AtomicBool,
    /// Wakes the worker.
    pub(crate) news: watch::Sender<()>,
    /// Cancels the worker's current round.
    stops: watch::Sender<()>,
    /// Held during a round, so that [`stop`] deletes no file that is still being written.
    working: tokio::sync::Mutex<()>,
    /// The source that is sending at the moment.
    source: Mutex<Option<Source>>,
    problem: Mutex<Option<DownloadProblem>>,
}

fn consent_file(layout: &Layout) -> StateFile<Consent> {
    StateFile::json(layout.model_consent())
}

fn consent(recognizer: &Recognizer) -> Consent {
    consent_file(recognizer.layout())
        .read_cache()
        .unwrap_or_default()
}

/// Removes the jobs `ended` from the saved consent.
fn end_consent(recognizer: &Recognizer, ended: &[Job]) -> Result<()> {
    let Consent::Given(mut jobs) = consent(recognizer) else {
        return Ok(());
    };
    jobs.retain(|job| !ended.contains(job));
    consent_file(recognizer.layout()).write(&Consent::Given(jobs))
}

/// The jobs among `on` whose models are missing or damaged, so that a download would help.
fn lacking(recognizer: &Recognizer, on: &[Job]) -> Vec<Job> {
    let lacks = |job: &Job| recognizer.state.models.lacks(*job);
    on.iter().copied().filter(lacks).collect()
}

/// Whether all files of a job's model have an address on the internet. Other models come only with a package or from
/// another device.
fn has_publisher(job: Job) -> bool {
    published::of(job).all(|file| file.address.is_some())
}

/// The state of the download for the jobs that are `on`. Returns `None` if no model is lacking that a publisher offers.
/// It blocks.
pub(crate) fn status(recognizer: &Recognizer, on: &[Job]) -> Option<Download> {
    let downloads = &recognizer.state.downloads;
    let mut jobs = lacking(recognizer, on);
    jobs.retain(|job| has_publisher(*job));
    let files = || jobs.iter().flat_map(|&job| published::of(job));
    let hosts: BTreeSet<_> = files()
        .filter_map(|file| Some(sources::host(file.address?)))
        .collect();
    let source = downloads.source.lock().clone();
    let is_agreed = matches!(consent(recognizer), Consent::Given(given) if jobs.iter().any(|job| given.contains(job)));
    let download = Download {
        bytes: files().map(|file| file.bytes).sum(),
        bytes_done: files()
            .map(|file| Partial::of(recognizer, file).len())
            .sum(),
        hosts: hosts.into_iter().collect(),
        is_running: is_agreed || source.is_some(),
        device: source.and_then(Source::into_device_name),
        problem: downloads.problem.lock().clone(),
        jobs,
    };
    (!download.jobs.is_empty()).then_some(download)
}

/// Records a person's consent to download the models that this device lacks now, and starts the download. The consent
/// holds across restarts, until these models have arrived.
///
/// # Errors
/// The consent cannot be saved.
pub async fn agree(recognizer: &Recognizer) -> Result<()> {
    let here = recognizer.clone();
    let save = move |view: &View| {
        let mut jobs = lacking(&here, &jobs(view.recognition()?));
        jobs.retain(|job| has_publisher(*job));
        consent_file(here.layout()).write(&Consent::Given(jobs))
    };
    recognizer.read(save).await?;
    *recognizer.state.downloads.problem.lock() = None;
    start(recognizer);
    recognizer.state.downloads.news.send_replace(());
    recognizer.notify_listener();
    Ok(())
}

/// Stops all downloads of models, also from other devices, and deletes the incomplete files. Nothing is fetched until
/// somebody calls [`agree`].
///
/// # Errors
/// The files cannot be changed.
pub async fn stop(recognizer: &Recognizer) -> Result<()> {
    let downloads = &recognizer.state.downloads;
    let here = recognizer.clone();
    recognizer
        .tasks()
        .blocking(move || consent_file(here.layout()).write(&Consent::Withdrawn))
        .await?;
    downloads.stops.send_replace(());
    let _working = downloads.working.lock().await;
    *downloads.problem.lock() = None;
    let folder = partial::folder(recognizer.layout());
    let remove =
        move || files::ignore_missing(files::remove_dir_all(&folder)).doing("remove", &folder);
    recognizer.tasks().blocking(remove).await?;
    recognizer.notify_listener();
    Ok(())
}

/// Starts the worker, unless it is running already.
pub(crate) fn start(recognizer: &Recognizer) {
    if !recognizer
        .state
        .downloads
        .is_started
        .swap(true, Ordering::Relaxed)
    {
        worker::start(recognizer, Downloading::default());
    }
}

/// The worker that fetches models.
#[derive(Default)]
struct Downloading {
    /// The devices that have sent a wrong file for a job. They are not asked for that job again until a restart.
    unreliable: BTreeSet<(DeviceId, Job)>,
}

impl Worker<Recognizer> for Downloading {
    const WORK: Work = Work::InternetTransfer;
    const ASKS_POWER_ITSELF: bool = true;
    const ERRORS: Errors<Recognizer> = Errors::Log("models are not downloaded at the moment");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household];

    fn own_changes(recognizer: &Recognizer) -> Option<watch::Receiver<()>> {
        Some(recognizer.state.downloads.news.subscribe())
    }

    async fn round(&mut self, recognizer: &Recognizer) -> Result<Next> {
        let downloads = &recognizer.state.downloads;
        let mut stops = downloads.stops.subscribe();
        let _working = downloads.working.lock().await;
        let next = tokio::select! {
            next = self.fetch_all(recognizer) => next,
            _ = stops.changed() => Ok(Next::Change),
        };
        *downloads.source.lock() = None;
        next
    }
}

impl Downloading {
    /// Tries the sources of each lacking model in turn. Then updates the consent and the reported problem.
    async fn fetch_all(&mut self, recognizer: &Recognizer) -> Result<Next> {
        let here = recognizer.clone();
        let downloads = &recognizer.state.downloads;
        let read =
            move |view: &View| Ok((consent(&here), lacking(&here, &jobs(view.recognition()?))));
        let (agreed, lacking) = match recognizer.read(read).await? {
            (Consent::Withdrawn, _) => return Ok(Next::Change),
            (Consent::Unasked, lacking) => (Vec::new(), lacking),
            (Consent::Given(agreed), lacking) => (agreed, lacking),
        };
        // The consent for a job ends when its model has arrived, and when the job is switched off.
        let mut ended: Vec<_> = agreed
            .iter()
            .copied()
            .filter(|job| !lacking.contains(job))
            .collect();
        let mut problem = None;
        let mut has_news = false;
        for job in lacking {
            for source in self.sources(recognizer, job, agreed.contains(&job)) {
                let result = fetch(recognizer, job, &source).await;
                has_news |= downloads.source.lock().take().is_some() || result != Ok(false);
                match (result, source) {
                    (Ok(false), _) => {}
                    (Ok(true), _) => {
                        ended.push(job);
                        recognizer.state.news.send_replace(());
                        break;
                    }
                    (Err(altered @ DownloadProblem::Altered { .. }), source) => {
                        match source {
                            Source::Device(device, _) => self.unreliable.extend([(device, job)]),
                            // End the consent. Retrying could download the same wrong gigabyte for ever.
                            Source::Publisher => ended.push(job),
                        }
                        *downloads.problem.lock() = Some(altered);
                    }
                    (Err(other), _) => problem = Some(other),
                }
            }
        }
        if agreed.iter().any(|job| ended.contains(job)) {
            let here = recognizer.clone();
            recognizer
                .tasks()
                .blocking(move || end_consent(&here, &ended))
                .await?;
        }
        let next = problem.as_ref().map_or(Next::Change, |_| Next::Retry);
        let before = downloads.problem.lock().clone();
        // The source of a wrong file is not tried again, so keep reporting that problem until somebody acts.
        let problem = problem.or(before
            .clone()
            .filter(|earlier| matches!(earlier, DownloadProblem::Altered { .. })));
        if has_news || problem != before {
            *downloads.problem.lock() = problem;
            recognizer.notify_listener();
        }
        Ok(next)
    }

    /// The sources for a job's model: the reachable devices that have it, and then the publisher if `is_agreed`.
    fn sources(&self, recognizer: &Recognizer, job: Job, is_agreed: bool) -> Vec<Source> {
        let plan = recognizer
            .state
            .served
            .lock()
            .plan
            .clone()
            .unwrap_or_default();
        // A model for descriptions that people have added themselves is not among the published files.
        let has_model = |device: DeviceId| {
            let model = plan.get(&device.0).and_then(|offer| offer.models.get(&job));
            model.is_some_and(|model| job != Job::Scenes || *model == ModelId::built_in())
        };
        let devices = peers::others(recognizer).filter(|peer| {
            peer.reachable && has_model(peer.id) && !self.unreliable.contains(&(peer.id, job))
        });
        let devices = devices.map(|peer| Source::Device(peer.id, peer.name));
        devices
            .chain(is_agreed.then_some(Source::Publisher))
            .collect()
    }
}

/// Fetches, checks and installs all files of a job's model. Returns false if `source` lacks a file, or the transfer is
/// not allowed at the moment.
async fn fetch(
    recognizer: &Recognizer,
    job: Job,
    source: &Source,
) -> Result<bool, DownloadProblem> {
    let files: Vec<_> = published::of(job)
        .map(|file| Partial::of(recognizer, file))
        .collect();
    partial::check_space(recognizer.layout(), &files)?;
    for partial in &files {
        if partial.len() < partial.file.bytes && !receive(recognizer, partial, source).await? {
            return Ok(false);
        }
        if !partial.is_intact().await? {
            return Err(DownloadProblem::Altered {
                from: source.name(partial.file),
            });
        }
    }
    files.iter().try_for_each(Partial::install).map(|()| true)
}

/// Downloads the rest of one file. Returns false if `source` lacks the file, or the power policy forbids the transfer,
/// as on a metered network.
async fn receive(
    recognizer: &Recognizer,
    partial: &Partial,
    source: &Source,
) -> Result<bool, DownloadProblem> {
    let file = partial.file;
    let interrupted = |reason: String| DownloadProblem::Interrupted {
        from: source.name(file),
        reason,
    };
    let work = match source {
        Source::Device(..) => Work::Transfer,
        Source::Publisher => Work::InternetTransfer,
    };
    if !recognizer.power().allows(work) {
        return Ok(false);
    }
    let _permit = recognizer.power().begin(work);
    let timed_out = |_| interrupted("it does not answer".to_owned());
    let opened = tokio::time::timeout(PIECE_TIME_MAX, source.open(recognizer, file, partial.len()));
    let Some((mut length, mut pieces)) = opened.await.map_err(timed_out)?.map_err(interrupted)?
    else {
        return Ok(false);
    };
    let mut writer = partial.writer(length)?;
    *recognizer.state.downloads.source.lock() = Some(source.clone());
    *recognizer.state.downloads.problem.lock() = None;
    recognizer.notify_listener();
    let mut last_notified = Instant::now();
    while length < file.bytes {
        if !recognizer.power().allows(work) {
            return writer.finish().map(|()| false);
        }
        let piece = tokio::time::timeout(PIECE_TIME_MAX, pieces.next())
            .await
            .map_err(timed_out)?;
        let piece = piece.ok_or_else(|| interrupted("the file ended early".to_owned()))?;
        let mut piece = piece.map_err(interrupted)?;
        // Never write more than the expected size. The hash then decides whether the file is right.
        piece.truncate(usize::try_from(file.bytes - length).unwrap_or(usize::MAX));
        length += piece.len() as u64;
        writer.write(&piece)?;
        if last_notified.elapsed() >= PROGRESS_INTERVAL {
            last_notified = Instant::now();
            // Imports may have taken the space meanwhile.
            partial.leave_space()?;
            recognizer.notify_listener();
        }
    }
    writer.finish().map(|()| true)
}
