//! Analyses this device's share of the photos, one at a time on one core.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use kinfolio_catalog::{Adjustments, PhotoId, View};
use kinfolio_common::{now_ms, power};
use kinfolio_core::background::{Change, Errors, Next, Worker};
use kinfolio_core::error::{Code, Result};
use kinfolio_photos::{PreviewSize, preview};
use kinfolio_search::Searchable;
use kinfolio_vision::{Findings, Job, ModelId, VisionError};
use parking_lot::Mutex;
use tokio::sync::watch;

use crate::Recognizer;
use crate::changed::Pictures;
use crate::exchange::{Offer, Peers, Plan};
use crate::status::Pause;
use crate::store::Record;
use crate::switches::{jobs, orientation};

/// After this time the device passes its findings on, and looks for changes.
const ROUND: Duration = Duration::from_secs(1);
const ROUND_PHOTOS_MAX: usize = 32;
/// How often it asks whether it runs on its battery, while there is work.
const BATTERY_INTERVAL: Duration = Duration::from_secs(10);
const IMPORT_INTERVAL: Duration = Duration::from_secs(2);
/// After this time it tries photos again whose previews it could not get.
const LONG_PAUSE: Duration = Duration::from_secs(600);

#[derive(Default)]
pub(crate) struct Analysing {
    peers: Peers,
    backlog: Arc<Mutex<Backlog>>,
    battery: Option<(Instant, bool)>,
    /// The job whose models are in memory.
    loaded: Option<Job>,
}

/// The photos that the models of this device have not seen.
#[derive(Default)]
struct Backlog {
    /// Photos that other devices have done are removed when they are met.
    open: BTreeMap<(Job, ModelId), BTreeSet<PhotoId>>,
    /// Photos that failed, with the time of the first failure and the devices at that time.
    failed: BTreeSet<(Job, PhotoId)>,
    failed_since: Option<(Instant, usize)>,
    pictures: Pictures,
}

impl Worker<Recognizer> for Analysing {
    const ERRORS: Errors<Recognizer> = Errors::Log("photos are not analysed at the moment");
    const CHANGES: &'static [Change] = &[Change::Catalogue, Change::Household];
    const COLLECT: Duration = Duration::from_millis(300);
    /// The first photos are on the screen by then.
    const DELAY: Duration = Duration::from_secs(2);

    fn own_changes(recognizer: &Recognizer) -> Option<watch::Receiver<()>> {
        Some(recognizer.state.news.subscribe())
    }

    async fn round(&mut self, recognizer: &Recognizer) -> Result<Next> {
        let (state, device) = (&recognizer.state, recognizer.device().0);
        let (here, backlog) = (recognizer.clone(), Arc::clone(&self.backlog));
        let (jobs, has_work) = recognizer
            .read(move |view| backlog.lock().follow(&here, view))
            .await?;
        let models: BTreeMap<_, _> = self.backlog.lock().open.keys().copied().collect();
        let pause = if has_work {
            self.pause(recognizer).await?
        } else {
            None
        };
        state.served.lock().plan.get_or_insert_default();
        let is_complete = self.peers.copy(recognizer, &jobs).await?;
        let mut plan = self.peers.offers();
        plan.extend((!models.is_empty()).then_some((
            device,
            Offer {
                models,
                is_paused: pause.is_some(),
            },
        )));
        state.activity.lock().pause = pause;
        if state.served.lock().plan.replace(plan.clone()).as_ref() != Some(&plan) {
            self.peers.announce();
            recognizer.tell();
            return Ok(Next::Now);
        }
        let wait = self.peers.wait_for(&plan);
        if has_work
            && pause.is_none()
            && wait.is_zero()
            && self.work(recognizer, &jobs, plan).await?
        {
            self.peers.announce();
            return Ok(Next::Now);
        }
        self.load(recognizer, None).await?;
        Ok(match pause {
            Some(Pause::Import) => Next::Within(IMPORT_INTERVAL),
            Some(Pause::Battery) => Next::Within(BATTERY_INTERVAL),
            None if has_work && !wait.is_zero() => Next::Within(wait.min(IMPORT_INTERVAL)),
            None if !is_complete => Next::Retry,
            None => Next::Within(LONG_PAUSE),
        })
    }
}

impl Analysing {
    async fn pause(&mut self, recognizer: &Recognizer) -> Result<Option<Pause>> {
        if (recognizer.is_importing)() {
            return Ok(Some(Pause::Import));
        }
        if self
            .battery
            .is_none_or(|(asked, _)| asked.elapsed() >= BATTERY_INTERVAL)
        {
            self.battery = Some((
                Instant::now(),
                recognizer.blocking(|| Ok(power::is_on_battery())).await?,
            ));
        }
        Ok(self
            .battery
            .filter(|(_, is_on_battery)| *is_on_battery)
            .map(|_| Pause::Battery))
    }

    /// Frees the memory of the last job's models, unless it goes on.
    async fn load(&mut self, recognizer: &Recognizer, job: Option<Job>) -> Result<()> {
        if std::mem::replace(&mut self.loaded, job).is_none_or(|last| Some(last) == job) {
            return Ok(());
        }
        let here = recognizer.clone();
        let unload = move || {
            here.state.models.unload();
            Ok(())
        };
        recognizer.blocking(unload).await
    }

    /// Analyses photos for the time of a round. Returns whether there were any.
    async fn work(&mut self, recognizer: &Recognizer, jobs: &[Job], plan: Plan) -> Result<bool> {
        let (here, backlog, jobs) = (recognizer.clone(), Arc::clone(&self.backlog), jobs.to_vec());
        let share = recognizer
            .read(move |view| backlog.lock().share(&here, view, &jobs, &plan))
            .await?;
        let began = Instant::now();
        for &(job, photo) in share.iter().take_while(|_| began.elapsed() < ROUND) {
            self.load(recognizer, Some(job)).await?;
            if !analyse(recognizer, job, photo).await? {
                let mut backlog = self.backlog.lock();
                backlog.failed.insert((job, photo));
                backlog
                    .failed_since
                    .get_or_insert((Instant::now(), reachable(recognizer)));
            }
        }
        Ok(!share.is_empty())
    }
}

fn reachable(recognizer: &Recognizer) -> usize {
    recognizer
        .node()
        .status()
        .members
        .iter()
        .filter(|member| member.reachable && !member.paused)
        .count()
}

/// Does one job on one photo. Returns whether that was possible.
async fn analyse(recognizer: &Recognizer, job: Job, photo: PhotoId) -> Result<bool> {
    let jpeg = match recognizer
        .files
        .available_preview(photo, PreviewSize::Large)
        .await
    {
        Ok(jpeg) => jpeg,
        Err(error) if matches!(error.code(), Code::DiskFull | Code::Unavailable) => {
            return Err(error);
        }
        Err(_) => return Ok(false),
    };
    let here = recognizer.clone();
    let work = move || {
        let state = &here.state;
        // Models find nothing in a scan that lies on its side.
        let turns = here.shown().view().adjustments(&photo)?.turns;
        let turned = Adjustments {
            turns,
            ..Adjustments::default()
        };
        let turned =
            (turns > 0).then(|| preview::adjusted(&jpeg, turned, PreviewSize::Large.px()).ok());
        let jpeg = turned.flatten().map_or(jpeg, Into::into);
        let result = match state.models.analyse(job, &jpeg) {
            Err(VisionError::Picture(_)) => state
                .models
                .model(job)
                .map(|model| (model, Findings::default())),
            result => result,
        };
        let failed =
            |error: &VisionError| tracing::debug!(%photo, %error, "a photo was not analysed");
        let Ok((model, mut findings)) = result.inspect_err(failed) else {
            return Ok(false);
        };
        for face in &mut findings.faces {
            face.area = face.area.stored(orientation(turns));
        }
        let attempt = state
            .store
            .contents()?
            .get(job, model, &photo)
            .map_or(0, |before| before.attempt + 1);
        let (made, text) = ((now_ms(), here.device().0), Searchable::new(&findings.text));
        state.store.add(vec![Record {
            photo,
            job,
            model,
            turns,
            attempt,
            made,
            findings,
            text,
        }])?;
        *state.activity.lock().processed.entry(job).or_default() += 1;
        Ok(true)
    };
    recognizer.blocking(work).await
}

impl Backlog {
    /// Takes in the changes of photos, switches and models. Returns the jobs that are on, and whether photos are open.
    fn follow(&mut self, recognizer: &Recognizer, view: &View) -> Result<(Vec<Job>, bool)> {
        let (state, jobs) = (&recognizer.state, jobs(view.recognition()?));
        let models: Vec<_> = jobs
            .iter()
            .filter_map(|&job| Some((job, state.models.model(job).ok()?)))
            .collect();
        self.open.retain(|model, _| models.contains(model));
        if models.is_empty() && state.store.contents()?.is_empty() {
            return state.store.keep_only(&jobs, &[]).map(|()| (jobs, false));
        }
        let changed = self.pictures.follow(view)?;
        let mut purged = Vec::new();
        for photo in changed
            .iter()
            .filter(|photo| !self.pictures.turns.contains_key(photo))
        {
            purged.extend((!view.contains_unpurged(photo)?).then_some(*photo));
        }
        if let Err(error) = state.store.keep_only(&jobs, &purged) {
            *self = Self::default();
            return Err(error);
        }
        let is_over = |(since, devices): &mut (Instant, usize)| {
            since.elapsed() >= LONG_PAUSE || *devices != reachable(recognizer)
        };
        if self.failed_since.take_if(is_over).is_some() {
            self.failed.clear();
        }
        let contents = state.store.contents()?;
        for (job, model) in models {
            let is_open = |photo: &PhotoId| {
                self.pictures
                    .is_open(photo, contents.get(job, model, photo))
            };
            let all = || {
                self.pictures
                    .turns
                    .keys()
                    .copied()
                    .filter(is_open)
                    .collect()
            };
            let open = self.open.entry((job, model)).or_insert_with(all);
            open.extend(changed.iter().copied().filter(is_open));
            while open.first().is_some_and(|photo| !is_open(photo)) {
                open.pop_first();
            }
        }
        Ok((jobs, self.open.values().any(|open| !open.is_empty())))
    }

    /// The next photos of this device, for the first job that has any.
    fn share(
        &mut self,
        recognizer: &Recognizer,
        view: &View,
        jobs: &[Job],
        plan: &Plan,
    ) -> Result<Vec<(Job, PhotoId)>> {
        let (device, has_quorum) = (recognizer.device().0, recognizer.node().status().quorum);
        let contents = recognizer.state.store.contents()?;
        for &job in jobs {
            let Some((&(_, model), open)) = self.open.iter_mut().find(|(key, _)| key.0 == job)
            else {
                continue;
            };
            let can = |offer: &Offer| !offer.is_paused && offer.models.get(&job) == Some(&model);
            let devices: Vec<_> = plan
                .iter()
                .filter(|(_, offer)| can(offer))
                .map(|(device, _)| *device)
                .collect();
            let (mut share, mut done) = (Vec::new(), Vec::new());
            for photo in open
                .iter()
                .filter(|photo| !self.failed.contains(&(job, **photo)))
            {
                let turn = usize::from(u16::from_be_bytes([photo.0[30], photo.0[31]]))
                    % devices.len().max(1);
                // No other device knows a pending photo. With a majority it is not pending for long.
                let is_mine = match view.is_pending_photo(photo)? {
                    true => !has_quorum,
                    false => devices.get(turn) == Some(&device),
                };
                if !is_mine {
                    continue;
                }
                match self
                    .pictures
                    .is_open(photo, contents.get(job, model, photo))
                {
                    true => share.push((job, *photo)),
                    false => done.push(*photo),
                }
                if share.len() == ROUND_PHOTOS_MAX {
                    break;
                }
            }
            for photo in &done {
                open.remove(photo);
            }
            if !share.is_empty() {
                return Ok(share);
            }
        }
        Ok(Vec::new())
    }
}
