//! Reports the progress of recognition for *Settings* and `kinfolio recognition`: how many photos each job has
//! analysed, how long the rest will take, and what holds it up, such as the battery or a missing model.

use std::collections::BTreeMap;
use std::time::Duration;

use kinfolio_catalog::View;
use kinfolio_core::error::Result;
use kinfolio_vision::{Job, ModelId, VisionError};

use crate::Recognizer;
use crate::download::{self, Download};
use crate::exchange::Plan;
use crate::pace::Pace;
use crate::store::Results;
use crate::switches::{MOST_WANTED_FIRST, jobs};

/// Why this device leaves its photos to the others, or for later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pause {
    /// It runs on its battery.
    Battery,
    /// It is importing.
    Import,
}

/// What the analysis in this process is doing and has done. The worker writes it, and [`status`] reads it.
#[derive(Clone, Default)]
pub(crate) struct Activity {
    pub(crate) pause: Option<Pause>,
    /// The number of photos that each job has analysed since the start.
    pub(crate) processed: BTreeMap<Job, u64>,
    pub(crate) cores: usize,
    pub(crate) pace: Pace,
}

/// The state of recognition.
#[derive(Clone, Debug)]
pub struct Status {
    /// All jobs.
    pub jobs: Vec<JobStatus>,
    /// Why this device waits.
    pub pause: Option<Pause>,
    /// The number of cores on which it analyses at the moment.
    pub cores: usize,
    /// The models that this device lacks and can get.
    pub download: Option<Download>,
}

/// The state of one job.
#[derive(Clone, Debug)]
pub struct JobStatus {
    /// The job.
    pub job: Job,
    /// Whether it is switched on.
    pub is_on: bool,
    /// The number of pictures that any device has analysed with this device's model. On a device without a model, it
    /// counts the results that are shown.
    pub done: u64,
    /// The number of pictures to analyse, including videos if the job applies to them.
    pub total: u64,
    /// Pictures that this process has analysed.
    pub processed: u64,
    /// About how long it takes until this job and the jobs before it are done. `None` while this device is not working,
    /// or has not measured its speed yet.
    pub time_left: Option<Duration>,
    /// This device's model for the job, or why it has none.
    pub model: Result<ModelId, VisionError>,
    /// The names of the devices that have another model for this job. They do not share the work with this device.
    pub other_models: Vec<String>,
}

/// The current state of recognition. This also wakes the analysis, so that it notices a model that somebody has just
/// added.
///
/// # Errors
/// The catalogue or the findings cannot be read.
pub async fn status(recognizer: &Recognizer) -> Result<Status> {
    let here = recognizer.clone();
    let status = recognizer.read(move |view| read(&here, view)).await?;
    recognizer.state.news.send_replace(());
    Ok(status)
}

fn read(recognizer: &Recognizer, view: &View) -> Result<Status> {
    let state = &recognizer.state;
    let on = jobs(view.recognition()?);
    let devices = view.devices()?;
    let Activity {
        pause,
        processed,
        cores,
        pace,
    } = state.activity.lock().clone();
    let plan = state.served.lock().plan.clone().unwrap_or_default();
    state.pictures.lock().catch_up(view)?;
    let mut all = Vec::new();
    for job in Job::ALL {
        let model = state.models.model(job);
        let differs = |id: &[u8; 16]| {
            let other = plan
                .get(id)
                .filter(|_| *id != recognizer.device().0)
                .and_then(|offer| offer.models.get(&job));
            other
                .zip(model.as_ref().ok())
                .is_some_and(|(other, own)| other != own)
        };
        let other_models = devices
            .iter()
            .filter(|(id, _)| differs(&id.0))
            .map(|(_, name)| name.clone())
            .collect();
        let pictures = state.pictures.lock();
        let contents = state.store.contents()?;
        let results = match model {
            Ok(model) => contents.of(job, model),
            Err(_) => contents.current(job).map(|(_, results)| results),
        };
        let done = results.into_iter().flat_map(Results::all);
        all.push(JobStatus {
            job,
            is_on: on.contains(&job),
            done: done
                .filter(|(photo, record)| {
                    pictures
                        .get(job, photo)
                        .is_some_and(|picture| picture.turns == record.turns)
                })
                .count() as u64,
            total: pictures
                .all
                .values()
                .filter(|picture| job.takes_videos() || !picture.is_video)
                .count() as u64,
            processed: processed.get(&job).copied().unwrap_or(0),
            time_left: None,
            model,
            other_models,
        });
    }
    if pause.is_none() {
        estimate(&mut all, &plan, pace);
    }
    Ok(Status {
        jobs: all,
        pause,
        cores,
        download: download::status(recognizer, &on),
    })
}

/// Fills in the time that each job has left. The other devices are assumed to be as fast as this one.
fn estimate(all: &mut [JobStatus], plan: &Plan, pace: Pace) {
    let mut time = Duration::ZERO;
    for job in MOST_WANTED_FIRST {
        let is_open = |status: &&mut JobStatus| {
            status.job == job && status.is_on && status.done < status.total
        };
        let Some(status) = all.iter_mut().find(is_open) else {
            continue;
        };
        let Ok(model) = &status.model else {
            continue;
        };
        let devices = plan
            .values()
            .filter(|offer| offer.can_do(job, *model))
            .count();
        let own_photos = (status.total - status.done).div_ceil(devices.max(1) as u64);
        status.time_left = pace.time_for(job, own_photos).map(|own| {
            time += own;
            time
        });
    }
}
