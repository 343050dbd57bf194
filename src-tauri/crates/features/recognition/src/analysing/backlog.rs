//! The queues of photos that this device's models have yet to analyse, and this device's share of them.
//!
//! There is one queue for each job, with the newest photos first. Shots below the top of a stack come last. All devices
//! with the same model have the same photos queued, and split them by the last two bytes of each photo's id, modulo the
//! number of devices in the [`Plan`]. So a PC and a server each take about half, without a message for each photo.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::{FileHash, View, YearMonth};
use kinfolio_core::error::Result;
use kinfolio_node::Node;
use kinfolio_vision::{Job, ModelId};
use tokio::time::Instant;

use super::LONG_PAUSE;
use crate::Recognizer;
use crate::changed::CatalogPosition;
use crate::exchange::Plan;
use crate::switches::{MOST_WANTED_FIRST, jobs};

/// An entry of a queue. The order of the fields is the order of priority.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Queued {
    /// Whether it is a shot below the top of a stack. Such shots come last, because searches find that moment by the
    /// top shot.
    is_covered: bool,
    taken_ms: Reverse<i64>,
    photo: FileHash,
}

#[derive(Default)]
pub(super) struct Backlog {
    /// The queue of each job that is switched on and has a model. Entries that are outdated, for example because
    /// another device has analysed the photo, are removed only when they are reached.
    queues: BTreeMap<(Job, ModelId), BTreeSet<Queued>>,
    /// The months whose covered shots have been moved to the end of the queues.
    stacked_months: BTreeSet<YearMonth>,
    /// The photos that could not be analysed, and are skipped for now.
    failed: BTreeSet<(Job, FileHash)>,
    /// When the first of `failed` was added, and how many devices were reachable then.
    failed_since: Option<(Instant, usize)>,
    seen: CatalogPosition,
}

impl Backlog {
    /// This device's model for each job that is switched on and has one.
    pub(super) fn models(&self) -> BTreeMap<Job, ModelId> {
        self.queues.keys().copied().collect()
    }

    /// Skips a photo until [`LONG_PAUSE`] has passed, or the number of reachable devices changes. A device that comes
    /// online may have the missing preview.
    pub(super) fn postpone(&mut self, node: &Node, job: Job, photo: FileHash) {
        self.failed.insert((job, photo));
        self.failed_since
            .get_or_insert((Instant::now(), reachable(node)));
    }

    /// Updates the queues after changes of photos, switches and models. Also deletes the findings of purged photos and
    /// of jobs that are off. Returns the jobs that are on, and whether any queue has photos.
    pub(super) fn catch_up(
        &mut self,
        recognizer: &Recognizer,
        view: &View,
    ) -> Result<(Vec<Job>, bool)> {
        let state = &recognizer.state;
        let jobs = jobs(view.recognition()?);
        let models: Vec<_> = jobs
            .iter()
            .filter_map(|&job| Some((job, state.models.model(job).ok()?)))
            .collect();
        self.queues.retain(|model, _| models.contains(model));
        // What failed with one model may work with the next.
        self.failed
            .retain(|(job, _)| self.queues.keys().any(|model| model.0 == *job));
        // A device without models and findings need not read the photos at all.
        if models.is_empty() && state.store.contents()?.is_empty() {
            return state.store.keep_only(&jobs, &[]).map(|()| (jobs, false));
        }
        let changed = self.seen.changed(view)?;
        let mut pictures = state.pictures.lock();
        pictures.catch_up(view)?;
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
        // Findings were lost, so the queues are rebuilt from all photos.
        if std::mem::take(&mut contents.has_lost) {
            self.queues.clear();
        }
        for (job, model) in models {
            let queued = |photo: &FileHash| {
                let picture = pictures.unanalysed(job, photo, contents.get(job, model, photo))?;
                Some(Queued {
                    is_covered: false,
                    taken_ms: Reverse(picture.taken_ms),
                    photo: *photo,
                })
            };
            if !self.queues.contains_key(&(job, model)) {
                self.stacked_months.clear();
            }
            for picture in changed.iter().filter_map(|photo| pictures.all.get(photo)) {
                self.stacked_months.remove(&picture.month);
            }
            let all = || pictures.all.keys().filter_map(queued).collect();
            let queue = self.queues.entry((job, model)).or_insert_with(all);
            queue.extend(changed.iter().filter_map(queued));
            // Drop outdated entries from the front, so that a queue that is not empty really has work.
            let is_outdated = |first: &Queued| {
                queued(&first.photo).is_none_or(|now| now.taken_ms != first.taken_ms)
            };
            while queue.first().is_some_and(is_outdated) {
                queue.pop_first();
            }
        }
        self.seen = CatalogPosition::at(view);
        Ok((jobs, self.queues.values().any(|queue| !queue.is_empty())))
    }

    /// The next photos that this device should analyse, at most `limit`, all for the most wanted job that has any.
    pub(super) fn share(
        &mut self,
        recognizer: &Recognizer,
        view: &View,
        plan: &Plan,
        limit: usize,
    ) -> Result<Option<(Job, Vec<FileHash>)>> {
        // Finding the top of a stack reads previews, so it is done only for the months that reach the front of the
        // queue. Their covered shots then make room for photos of further months, so repeat until no new month appears.
        loop {
            let share = self.front(recognizer, view, plan, limit)?;
            let pictures = recognizer.state.pictures.lock();
            let photos = share.iter().flat_map(|(_, photos)| photos);
            let months = photos.filter_map(|photo| Some(pictures.all.get(photo)?.month));
            let new_months =
                BTreeSet::from_iter(months.filter(|month| !self.stacked_months.contains(month)));
            drop(pictures);
            if new_months.is_empty() {
                return Ok(share);
            }
            for month in new_months {
                self.postpone_covered_shots(recognizer, view, month)?;
            }
        }
    }

    /// Moves the covered shots of a month to the end of the queues.
    fn postpone_covered_shots(
        &mut self,
        recognizer: &Recognizer,
        view: &View,
        month: YearMonth,
    ) -> Result<()> {
        // Searches need the lock on the pictures, so it is not held during this call.
        let covered = recognizer.stacks.covered_shots(view, month)?;
        let pictures = recognizer.state.pictures.lock();
        for photo in covered {
            let Some(picture) = pictures.all.get(&photo) else {
                continue;
            };
            let entry = |is_covered| Queued {
                is_covered,
                taken_ms: Reverse(picture.taken_ms),
                photo,
            };
            for queue in self.queues.values_mut() {
                if queue.remove(&entry(false)) {
                    queue.insert(entry(true));
                }
            }
        }
        self.stacked_months.insert(month);
        Ok(())
    }

    /// Like [`Backlog::share`], but takes the queues as they are, without looking for stacks.
    fn front(
        &mut self,
        recognizer: &Recognizer,
        view: &View,
        plan: &Plan,
        limit: usize,
    ) -> Result<Option<(Job, Vec<FileHash>)>> {
        let device = recognizer.device().0;
        let has_quorum = recognizer.node().status().quorum;
        let pictures = recognizer.state.pictures.lock();
        let contents = recognizer.state.store.contents()?;
        for job in MOST_WANTED_FIRST {
            let Some((&(_, model), queue)) = self.queues.iter_mut().find(|(key, _)| key.0 == job)
            else {
                continue;
            };
            let devices: Vec<_> = plan
                .iter()
                .filter(|(_, offer)| offer.can_do(job, model))
                .map(|(device, _)| *device)
                .collect();
            let mut share = Vec::new();
            let mut outdated = Vec::new();
            let mut others_videos = Vec::new();
            for &queued in &*queue {
                let photo = queued.photo;
                // A covered shot that has changed is in the queue twice until its month is stacked again.
                if self.failed.contains(&(job, photo)) || share.contains(&photo) {
                    continue;
                }
                let picture = pictures.unanalysed(job, &photo, contents.get(job, model, &photo));
                // The entry is outdated if the photo is analysed or gone, or has been queued again with another date.
                let Some(picture) = picture.filter(|picture| picture.taken_ms == queued.taken_ms.0)
                else {
                    outdated.push(queued);
                    continue;
                };
                // The frames of a video come from its original, which this device may lack.
                if picture.is_video && !recognizer.stores().originals.can_read(&photo) {
                    continue;
                }
                let assignee = usize::from(u16::from_be_bytes([photo.0[30], photo.0[31]]))
                    % devices.len().max(1);
                // A pending photo may be unknown to the other devices. With a majority it is soon decided and shared as
                // usual. Without one, this device analyses it.
                let is_mine = if view.is_pending_photo(&photo)? {
                    !has_quorum
                } else {
                    devices.get(assignee) == Some(&device)
                };
                if is_mine {
                    share.push(photo);
                } else if picture.is_video {
                    others_videos.push(photo);
                }
                if share.len() == limit {
                    break;
                }
            }
            for queued in &outdated {
                queue.remove(queued);
            }
            // The device that a video is assigned to may lack its original. So a device with nothing else to do takes
            // one such video. It takes the oldest, because the assigned device begins with the newest.
            share.extend(others_videos.pop().filter(|_| share.is_empty()));
            if !share.is_empty() {
                return Ok(Some((job, share)));
            }
        }
        Ok(None)
    }
}

/// The number of members that can be reached and are not paused.
fn reachable(node: &Node) -> usize {
    node.status()
        .members
        .iter()
        .filter(|member| member.reachable && !member.paused)
        .count()
}
