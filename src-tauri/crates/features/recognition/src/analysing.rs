//! The worker that analyses this device's share of the photos, on the cores that are idle.
//!
//! Each round updates the [`Backlog`] from the catalogue, copies new findings from the other devices, and works out the
//! [`Plan`], which says which devices take part. If the plan is unchanged and all devices agree on it, the round then
//! analyses photos for about [`ROUND`].
//!
//! The analysis is optional work, and gives way to people. It pauses during an import and on the battery, waits after a
//! search by description, and frees the memory of its models while it is idle.

mod attempts;
mod backlog;
mod photo;

use std::future::ready;
use std::sync::Arc;
use std::time::Duration;

use futures_util::{StreamExt, stream};
use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_vision::Job;
use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::Instant;

use self::attempts::Attempts;
use self::backlog::Backlog;
use crate::Recognizer;
use crate::exchange::{Offer, Peers, Plan};
use crate::pace::Pace;
use crate::status::Pause;

/// A round starts no further photo after this time. The device then announces its findings, and looks for changes. At
/// the end of a round all cores wait for the slowest one, so shorter rounds would waste more of their time.
const ROUND: Duration = Duration::from_secs(2);
/// How many photos a round takes from the backlog for each core.
const ROUND_PHOTOS_PER_CORE: usize = 32;
/// How often a waiting worker checks whether an import, a search or the wait for other devices is over.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// Photos that could not be analysed, for example for lack of a preview, are tried again after this time.
const LONG_PAUSE: Duration = Duration::from_secs(600);
/// The analysis waits this long after a search by description, because such searches need the memory and the cores.
const SEARCH_PAUSE: Duration = Duration::from_secs(10);
/// The text encoder, which searches by description use, is unloaded after this time without such a search.
const ENCODER_IDLE_MAX: Duration = Duration::from_secs(120);

pub(crate) struct Analysing {
    peers: Peers,
    backlog: Arc<Mutex<Backlog>>,
    attempts: Arc<Attempts>,
    /// The job whose models are in memory.
    loaded: Option<Job>,
    /// The number of cores in the last round.
    cores: usize,
}

impl Worker<Recognizer> for Analysing {
    const WORK: Work = Work::Optional;
    const ASKS_POWER_ITSELF: bool = true;
    const ERRORS: Errors<Recognizer> = Errors::Log("photos are not analysed at the moment");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::Household, Trigger::InPlace];
    const COLLECT: Duration = Duration::from_millis(300);
    /// After a start, the app gets this time to show the first photos.
    const DELAY: Duration = Duration::from_secs(2);

    fn own_changes(recognizer: &Recognizer) -> Option<watch::Receiver<()>> {
        Some(recognizer.state.news.subscribe())
    }

    async fn round(&mut self, recognizer: &Recognizer) -> Result<Next> {
        let state = &recognizer.state;
        let device = recognizer.device().0;
        let here = recognizer.clone();
        let (backlog, attempts) = (Arc::clone(&self.backlog), Arc::clone(&self.attempts));
        let (jobs, has_work) = recognizer
            .read(move |view| {
                let (jobs, has_work) = backlog.lock().catch_up(&here, view)?;
                // Without models the backlog is empty although photos may be left, so keep the attempts then.
                if !has_work && !backlog.lock().models().is_empty() {
                    attempts.forget_all();
                }
                Ok((jobs, has_work))
            })
            .await?;
        let models = self.backlog.lock().models();
        let pause = pause(recognizer).filter(|_| has_work);
        // From now on this device answers the requests of other devices.
        state.served.lock().plan.get_or_insert_default();
        let have_all_answered = self.peers.copy(recognizer, &jobs).await?;
        let mut plan = self.peers.offers();
        plan.extend((!models.is_empty()).then_some((
            device,
            Offer {
                models,
                is_paused: pause.is_some(),
            },
        )));
        state.activity.lock().pause = pause;
        // The plan has changed. The other devices must hear of it before any photo is analysed under it.
        if state.served.lock().plan.replace(plan.clone()).as_ref() != Some(&plan) {
            self.peers.announce();
            state.downloads.news.send_replace(());
            recognizer.notify_listener();
            return Ok(Next::Now);
        }
        let wait = self.peers.time_to_wait(&plan).max(search_pause(recognizer));
        if has_work && pause.is_none() && wait.is_zero() && self.work(recognizer, plan).await? {
            self.peers.announce();
            return Ok(Next::Now);
        }
        // There is nothing to do right now, so free the memory of the models.
        state.activity.lock().cores = 0;
        self.switch_job(recognizer, None).await?;
        let encoder_time_left = free_encoder(recognizer).await?;
        Ok(match pause {
            Some(Pause::Import) => Next::Within(POLL_INTERVAL),
            Some(Pause::Battery) => Next::Within(encoder_time_left.unwrap_or(LONG_PAUSE)),
            None if has_work && !wait.is_zero() => Next::Within(wait.min(POLL_INTERVAL)),
            None if !have_all_answered => Next::Retry,
            None => Next::Within(encoder_time_left.unwrap_or(LONG_PAUSE)),
        })
    }
}

impl Drop for Analysing {
    fn drop(&mut self) {
        self.attempts.close();
    }
}

impl Analysing {
    pub(crate) fn new(recognizer: &Recognizer) -> Self {
        Self {
            peers: Peers::default(),
            backlog: Arc::default(),
            attempts: Arc::new(Attempts::new(recognizer.state.store.path("attempts"))),
            loaded: None,
            cores: 1,
        }
    }

    /// Records that `job` runs next, and unloads the models of the previous job if that is another. `None` means that
    /// no job runs. The new job's models are loaded when they are first used.
    async fn switch_job(&mut self, recognizer: &Recognizer, job: Option<Job>) -> Result<()> {
        if std::mem::replace(&mut self.loaded, job).is_none_or(|last| Some(last) == job) {
            return Ok(());
        }
        let here = recognizer.clone();
        let unload = move || {
            here.state.models.unload();
            Ok(())
        };
        recognizer.tasks().blocking(unload).await
    }

    /// Analyses photos for the time of one round. Returns false if this device's share has no photo at the moment.
    async fn work(&mut self, recognizer: &Recognizer, plan: Plan) -> Result<bool> {
        let here = recognizer.clone();
        let backlog = Arc::clone(&self.backlog);
        let limit = ROUND_PHOTOS_PER_CORE * self.cores;
        let share = recognizer.read(move |view| backlog.lock().share(&here, view, &plan, limit));
        let Some((job, photos)) = share.await? else {
            // The remaining photos wait for a preview, an original or another device, so no time can be estimated.
            recognizer.state.activity.lock().pace = Pace::default();
            return Ok(false);
        };
        self.switch_job(recognizer, Some(job)).await?;
        let saved_cores = recognizer.power().saves_cores();
        self.cores = self.choose_cores(recognizer, job, photos.clone()).await?;
        recognizer.state.activity.lock().cores = self.cores;

        let started = Instant::now();
        // When a person begins to use the app, the round ends, and the next one takes fewer cores.
        let may_continue = || {
            started.elapsed() < ROUND
                && (saved_cores || !recognizer.power().saves_cores())
                && pause(recognizer).is_none()
                && search_pause(recognizer).is_zero()
        };
        let attempts = &self.attempts;
        let analyse = |photo| async move {
            (
                photo,
                photo::analyse(recognizer, attempts, job, photo).await,
            )
        };
        // All results are awaited, also after an error. The plan must not change while a photo is still analysed.
        let results: Vec<_> = stream::iter(photos)
            .take_while(|_| ready(may_continue()))
            .map(analyse)
            .buffer_unordered(self.cores)
            .collect()
            .await;
        let mut done = 0;
        let mut failure = None;
        for (photo, result) in results {
            match result {
                Ok(true) => done += 1,
                Ok(false) => self.backlog.lock().postpone(recognizer.node(), job, photo),
                Err(error) => failure = Some(error),
            }
        }
        let mut activity = recognizer.state.activity.lock();
        if let Some(error) = failure {
            (activity.cores, activity.pace) = (0, Pace::default());
            return Err(error);
        }
        activity.pace.note(job, done, started.elapsed());
        Ok(true)
    }

    /// The number of cores for a round with these photos. Each core has its own copy of the models, and copies that no
    /// longer fit into memory are freed. If a photo has failed before, only one core works, so that a crash is counted
    /// against the right photo.
    async fn choose_cores(
        &self,
        recognizer: &Recognizer,
        job: Job,
        photos: Vec<FileHash>,
    ) -> Result<usize> {
        let (here, attempts) = (recognizer.clone(), Arc::clone(&self.attempts));
        let choose = move || {
            let models = &here.state.models;
            let cores = here
                .power()
                .cores_for(models.bytes_per_core(job), models.cores_in_memory());
            models.keep_in_memory(cores.in_memory);
            let has_suspect = photos.iter().any(|photo| attempts.is_suspect(job, *photo));
            Ok(if has_suspect { 1 } else { cores.working })
        };
        recognizer.tasks().blocking(choose).await
    }
}

/// Why this device must not analyse photos right now, if there is a reason.
fn pause(recognizer: &Recognizer) -> Option<Pause> {
    if (recognizer.is_importing)() {
        return Some(Pause::Import);
    }
    (!recognizer.power().allows(Work::Optional)).then_some(Pause::Battery)
}

/// How much of [`SEARCH_PAUSE`] is left since the last search by description.
fn search_pause(recognizer: &Recognizer) -> Duration {
    let idle = recognizer.state.models.text_encoder_idle();
    idle.map_or(Duration::ZERO, |idle| SEARCH_PAUSE.saturating_sub(idle))
}

/// Unloads the text encoder once it has been idle for [`ENCODER_IDLE_MAX`]. While it stays loaded, returns the time
/// after which to check again.
async fn free_encoder(recognizer: &Recognizer) -> Result<Option<Duration>> {
    let Some(idle) = recognizer.state.models.text_encoder_idle() else {
        return Ok(None);
    };
    if idle < ENCODER_IDLE_MAX {
        return Ok(Some(ENCODER_IDLE_MAX - idle));
    }
    let here = recognizer.clone();
    let unload = move || {
        here.state.models.unload_text_encoder();
        Ok(None)
    };
    recognizer.tasks().blocking(unload).await
}
