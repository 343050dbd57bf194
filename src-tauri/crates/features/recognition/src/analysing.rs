//! Analyses this device's share of the photos, the newest first, one at a time on one core.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use kinfolio_catalog::{Adjustments, FileHash, Kind, PhotoFile, View};
use kinfolio_core::error::{Code, Result};
use kinfolio_core::stores::Stores;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_environment::now_ms;
use kinfolio_node::Node;
use kinfolio_pixels::preview;
use kinfolio_stores::PreviewSize;
use kinfolio_vision::{Findings, Job, ModelId, Models, VisionError};
use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::changed::Seen;
use crate::exchange::{Offer, Peers, Plan};
use crate::status::Pause;
use crate::store::Record;
use crate::switches::{jobs, orientation};
use crate::{Recognizer, videos};

/// After this time the device passes its findings on, and looks for changes.
const ROUND: Duration = Duration::from_secs(1);
const ROUND_PHOTOS_MAX: usize = 32;
const IMPORT_INTERVAL: Duration = Duration::from_secs(2);
/// After this time it tries photos again whose previews it could not get.
const LONG_PAUSE: Duration = Duration::from_secs(600);
/// It waits this long after a search by description, which needs the memory and the cores.
const SEARCH_PAUSE: Duration = Duration::from_secs(10);
/// After this time without such a search, the memory of its encoder is freed.
const ENCODER_KEPT: Duration = Duration::from_secs(120);

/// A photo with its capture time, so that the newest comes first.
type Queued = (Reverse<i64>, FileHash);

#[derive(Default)]
pub(crate) struct Analysing {
    peers: Peers,
    backlog: Arc<Mutex<Backlog>>,
    /// The job whose models are in memory.
    loaded: Option<Job>,
}

/// The photos that the models of this device have not seen.
#[derive(Default)]
struct Backlog {
    /// Photos that other devices have done are removed when they are met.
    open: BTreeMap<(Job, ModelId), BTreeSet<Queued>>,
    /// Photos that failed, with the time of the first failure and the devices at that time.
    failed: BTreeSet<(Job, FileHash)>,
    failed_since: Option<(Instant, usize)>,
    seen: Seen,
}

impl Worker<Recognizer> for Analysing {
    const WORK: Work = Work::Optional;
    const ASKS_POWER_ITSELF: bool = true;
    const ERRORS: Errors<Recognizer> = Errors::Log("photos are not analysed at the moment");
    const TRIGGERS: &'static [Trigger] =
        &[Trigger::Catalogue, Trigger::Household, Trigger::InPlace];
    const COLLECT: Duration = Duration::from_millis(300);
    /// The first photos are on the screen by then.
    const DELAY: Duration = Duration::from_secs(2);

    fn own_changes(recognizer: &Recognizer) -> Option<watch::Receiver<()>> {
        Some(recognizer.state.news.subscribe())
    }

    async fn round(&mut self, recognizer: &Recognizer) -> Result<Next> {
        let state = &recognizer.state;
        let device = recognizer.device().0;
        let here = recognizer.clone();
        let backlog = Arc::clone(&self.backlog);
        let (jobs, has_work) = recognizer
            .read(move |view| backlog.lock().follow(&here, view))
            .await?;
        let models: BTreeMap<_, _> = self.backlog.lock().open.keys().copied().collect();
        let pause = pause(recognizer).filter(|_| has_work);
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
            state.downloads.news.send_replace(());
            recognizer.tell();
            return Ok(Next::Now);
        }
        let wait = self.peers.wait_for(&plan).max(search_pause(recognizer));
        if has_work
            && pause.is_none()
            && wait.is_zero()
            && self.work(recognizer, &jobs, plan).await?
        {
            self.peers.announce();
            return Ok(Next::Now);
        }
        self.load(recognizer, None).await?;
        let encoder_kept = free_encoder(recognizer).await?;
        Ok(match pause {
            Some(Pause::Import) => Next::Within(IMPORT_INTERVAL),
            Some(Pause::Battery) => Next::Within(encoder_kept.unwrap_or(LONG_PAUSE)),
            None if has_work && !wait.is_zero() => Next::Within(wait.min(IMPORT_INTERVAL)),
            None if !is_complete => Next::Retry,
            None => Next::Within(encoder_kept.unwrap_or(LONG_PAUSE)),
        })
    }
}

impl Analysing {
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
        recognizer.tasks().blocking(unload).await
    }

    /// Analyses photos for the time of a round. Returns whether there were any.
    async fn work(&mut self, recognizer: &Recognizer, jobs: &[Job], plan: Plan) -> Result<bool> {
        let here = recognizer.clone();
        let backlog = Arc::clone(&self.backlog);
        let jobs = jobs.to_vec();
        let share = recognizer
            .read(move |view| backlog.lock().share(&here, view, &jobs, &plan))
            .await?;
        let began = Instant::now();
        for &(job, photo) in share
            .iter()
            .take_while(|_| began.elapsed() < ROUND && search_pause(recognizer).is_zero())
        {
            self.load(recognizer, Some(job)).await?;
            if !analyse(recognizer, job, photo).await? {
                let mut backlog = self.backlog.lock();
                backlog.failed.insert((job, photo));
                backlog
                    .failed_since
                    .get_or_insert((Instant::now(), reachable(recognizer.node())));
            }
        }
        Ok(!share.is_empty())
    }
}

fn pause(recognizer: &Recognizer) -> Option<Pause> {
    if (recognizer.is_importing)() {
        return Some(Pause::Import);
    }
    (!recognizer.power().allows(Work::Optional)).then_some(Pause::Battery)
}

fn search_pause(recognizer: &Recognizer) -> Duration {
    let idle = recognizer.state.models.text_encoder_idle();
    idle.map_or(Duration::ZERO, |idle| SEARCH_PAUSE.saturating_sub(idle))
}

/// Unloads the text encoder if nobody uses it. Otherwise returns when to look again.
async fn free_encoder(recognizer: &Recognizer) -> Result<Option<Duration>> {
    let Some(idle) = recognizer.state.models.text_encoder_idle() else {
        return Ok(None);
    };
    if idle < ENCODER_KEPT {
        return Ok(Some(ENCODER_KEPT - idle));
    }
    let here = recognizer.clone();
    let unload = move || {
        here.state.models.unload_text_encoder();
        Ok(None)
    };
    recognizer.tasks().blocking(unload).await
}

fn reachable(node: &Node) -> usize {
    node.status()
        .members
        .iter()
        .filter(|member| member.reachable && !member.paused)
        .count()
}

/// Does one job on one photo. Returns whether that was possible.
async fn analyse(recognizer: &Recognizer, job: Job, photo: FileHash) -> Result<bool> {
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
        let Some(record) = here.projection().view().photo(&photo)? else {
            return Ok(false);
        };
        let turns = record.adjustments.turns;
        let result = match record.metadata.kind {
            Kind::Video => {
                videos::analyse(&state.models, job, &frames(here.stores(), &record, &jpeg))
            }
            _ => picture(&state.models, job, &jpeg, turns)
                .map(|(model, findings)| (model, findings, Vec::new())),
        };
        let result = match result {
            Err(VisionError::Picture(_)) => state
                .models
                .model(job)
                .map(|model| (model, Findings::default(), Vec::new())),
            result => result,
        };
        let failed =
            |error: &VisionError| tracing::debug!(%photo, %error, "a photo was not analysed");
        let Ok((model, findings, portraits)) = result.inspect_err(failed) else {
            return Ok(false);
        };
        let attempt = state
            .store
            .contents()?
            .get(job, model, &photo)
            .map_or(0, |before| before.attempt + 1);
        state.store.add(vec![Record {
            photo,
            job,
            model,
            turns,
            attempt,
            made: (now_ms(), here.device().0),
            findings,
            portraits: portraits.into(),
        }])?;
        *state.activity.lock().processed.entry(job).or_default() += 1;
        Ok(true)
    };
    recognizer.tasks().blocking(work).await
}

fn picture(
    models: &Models,
    job: Job,
    jpeg: &[u8],
    turns: u8,
) -> Result<(ModelId, Findings), VisionError> {
    // Models find nothing in a scan that lies on its side.
    let turned = Adjustments {
        turns,
        ..Adjustments::default()
    };
    let turned = (turns > 0).then(|| preview::adjusted(jpeg, turned, PreviewSize::Large.px()).ok());
    let (model, mut findings) = models.analyse(job, turned.flatten().as_deref().unwrap_or(jpeg))?;
    for face in &mut findings.faces {
        face.area = face.area.stored(orientation(turns));
    }
    Ok((model, findings))
}

/// Some frames of a video, or else its preview.
fn frames(stores: &Stores, video: &PhotoFile, preview: &[u8]) -> Vec<Vec<u8>> {
    let path = stores.originals.path(&video.id);
    let frames = video
        .metadata
        .duration_ms
        .map(|ms| stores.previews.frames(&path, ms, videos::FRAMES));
    frames
        .filter(|frames| !frames.is_empty())
        .unwrap_or_else(|| vec![preview.to_vec()])
}

impl Backlog {
    /// Takes in the changes of photos, switches and models. Returns the jobs that are on, and whether photos are open.
    fn follow(&mut self, recognizer: &Recognizer, view: &View) -> Result<(Vec<Job>, bool)> {
        let state = &recognizer.state;
        let jobs = jobs(view.recognition()?);
        let models: Vec<_> = jobs
            .iter()
            .filter_map(|&job| Some((job, state.models.model(job).ok()?)))
            .collect();
        self.open.retain(|model, _| models.contains(model));
        // What failed with one model may work with the next.
        self.failed
            .retain(|(job, _)| self.open.keys().any(|model| model.0 == *job));
        if models.is_empty() && state.store.contents()?.is_empty() {
            return state.store.keep_only(&jobs, &[]).map(|()| (jobs, false));
        }
        let changed = self.seen.changed(view)?;
        let mut pictures = state.pictures.lock();
        pictures.follow(view)?;
        let mut purged = Vec::new();
        for photo in changed
            .iter()
            .filter(|photo| !pictures.all.contains_key(photo))
        {
            purged.extend((!view.contains_unpurged(photo)?).then_some(*photo));
        }
        drop(pictures);
        state.store.keep_only(&jobs, &purged)?;
        let is_over = |(since, devices): &mut (Instant, usize)| {
            since.elapsed() >= LONG_PAUSE || *devices != reachable(recognizer.node())
        };
        if self.failed_since.take_if(is_over).is_some() {
            self.failed.clear();
        }
        let pictures = state.pictures.lock();
        let mut contents = state.store.contents()?;
        if std::mem::take(&mut contents.has_lost) {
            self.open.clear();
        }
        for (job, model) in models {
            let queued = |photo: &FileHash| {
                let picture = pictures.open(job, photo, contents.get(job, model, photo))?;
                Some((Reverse(picture.taken_ms), *photo))
            };
            let all = || pictures.all.keys().filter_map(queued).collect();
            let open = self.open.entry((job, model)).or_insert_with(all);
            open.extend(changed.iter().filter_map(queued));
            while open
                .first()
                .is_some_and(|first| queued(&first.1) != Some(*first))
            {
                open.pop_first();
            }
        }
        self.seen = Seen::at(view);
        Ok((jobs, self.open.values().any(|open| !open.is_empty())))
    }

    /// The next photos of this device, for the first job that has any.
    fn share(
        &mut self,
        recognizer: &Recognizer,
        view: &View,
        jobs: &[Job],
        plan: &Plan,
    ) -> Result<Vec<(Job, FileHash)>> {
        let device = recognizer.device().0;
        let has_quorum = recognizer.node().status().quorum;
        let pictures = recognizer.state.pictures.lock();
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
            let mut share = Vec::new();
            let mut done = Vec::new();
            let mut videos = Vec::new();
            for &(taken, photo) in open
                .iter()
                .filter(|(_, photo)| !self.failed.contains(&(job, *photo)))
            {
                let picture = pictures.open(job, &photo, contents.get(job, model, &photo));
                // A photo whose date has changed is in the list twice.
                let Some(picture) = picture.filter(|picture| picture.taken_ms == taken.0) else {
                    done.push((taken, photo));
                    continue;
                };
                if picture.is_video && !recognizer.stores().originals.can_read(&photo) {
                    continue;
                }
                let turn = usize::from(u16::from_be_bytes([photo.0[30], photo.0[31]]))
                    % devices.len().max(1);
                // No other device knows a pending photo. With a majority it is not pending for long.
                let is_mine = if view.is_pending_photo(&photo)? {
                    !has_quorum
                } else {
                    devices.get(turn) == Some(&device)
                };
                if is_mine {
                    share.push((job, photo));
                } else if picture.is_video {
                    videos.push((job, photo));
                }
                if share.len() == ROUND_PHOTOS_MAX {
                    break;
                }
            }
            for queued in &done {
                open.remove(queued);
            }
            // The device whose turn it is may lack the original. It begins with the newest, so take the oldest.
            share.extend(videos.pop().filter(|_| share.is_empty()));
            if !share.is_empty() {
                return Ok(share);
            }
        }
        Ok(Vec::new())
    }
}
