//! The photos that the models of this device have not seen, in the order in which they are analysed.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::{FileHash, View, YearMonth};
use kinfolio_core::error::Result;
use kinfolio_node::Node;
use kinfolio_vision::{Job, ModelId};
use tokio::time::Instant;

use super::LONG_PAUSE;
use crate::Recognizer;
use crate::changed::Seen;
use crate::exchange::Plan;
use crate::switches::{MOST_WANTED_FIRST, jobs};

/// A photo's place in a queue. The fields are compared in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Queued {
    /// Shots below the top of a stack come last, because the top already finds that moment.
    is_covered: bool,
    taken_ms: Reverse<i64>,
    photo: FileHash,
}

#[derive(Default)]
pub(super) struct Backlog {
    /// Photos that other devices have done are removed when they are met.
    open: BTreeMap<(Job, ModelId), BTreeSet<Queued>>,
    /// The months whose covered shots have their places in the queues.
    stacked: BTreeSet<YearMonth>,
    /// Photos that failed, with the time of the first failure and the devices at that time.
    failed: BTreeSet<(Job, FileHash)>,
    failed_since: Option<(Instant, usize)>,
    seen: Seen,
}

impl Backlog {
    /// The models of the jobs that are on.
    pub(super) fn models(&self) -> BTreeMap<Job, ModelId> {
        self.open.keys().copied().collect()
    }

    /// Leaves a photo out until some time has passed, or until a device comes or goes.
    pub(super) fn postpone(&mut self, node: &Node, job: Job, photo: FileHash) {
        self.failed.insert((job, photo));
        self.failed_since
            .get_or_insert((Instant::now(), reachable(node)));
    }

    /// Takes in the changes of photos, switches and models. Returns the jobs that are on, and whether photos are open.
    pub(super) fn follow(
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
                Some(Queued {
                    is_covered: false,
                    taken_ms: Reverse(picture.taken_ms),
                    photo: *photo,
                })
            };
            if !self.open.contains_key(&(job, model)) {
                self.stacked.clear();
            }
            for picture in changed.iter().filter_map(|photo| pictures.all.get(photo)) {
                self.stacked.remove(&picture.month);
            }
            let all = || pictures.all.keys().filter_map(queued).collect();
            let open = self.open.entry((job, model)).or_insert_with(all);
            open.extend(changed.iter().filter_map(queued));
            let is_outdated = |first: &Queued| {
                queued(&first.photo).is_none_or(|now| now.taken_ms != first.taken_ms)
            };
            while open.first().is_some_and(is_outdated) {
                open.pop_first();
            }
        }
        self.seen = Seen::at(view);
        Ok((jobs, self.open.values().any(|open| !open.is_empty())))
    }

    /// At most `limit` next photos of this device, for the most wanted job that has any.
    pub(super) fn share(
        &mut self,
        recognizer: &Recognizer,
        view: &View,
        plan: &Plan,
        limit: usize,
    ) -> Result<Option<(Job, Vec<FileHash>)>> {
        // Finding the top of a stack reads previews. So it is done only for the months that have come up, and their
        // covered shots then make room for photos of further months.
        loop {
            let share = self.front(recognizer, view, plan, limit)?;
            let pictures = recognizer.state.pictures.lock();
            let photos = share.iter().flat_map(|(_, photos)| photos);
            let months = photos.filter_map(|photo| Some(pictures.all.get(photo)?.month));
            let new_months =
                BTreeSet::from_iter(months.filter(|month| !self.stacked.contains(month)));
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
            let place = |is_covered| Queued {
                is_covered,
                taken_ms: Reverse(picture.taken_ms),
                photo,
            };
            for open in self.open.values_mut() {
                if open.remove(&place(false)) {
                    open.insert(place(true));
                }
            }
        }
        self.stacked.insert(month);
        Ok(())
    }

    /// The same as [`Backlog::share`], from the queues as they are.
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
            let Some((&(_, model), open)) = self.open.iter_mut().find(|(key, _)| key.0 == job)
            else {
                continue;
            };
            let devices: Vec<_> = plan
                .iter()
                .filter(|(_, offer)| offer.can_do(job, model))
                .map(|(device, _)| *device)
                .collect();
            let mut share = Vec::new();
            let mut done = Vec::new();
            let mut videos = Vec::new();
            for &queued in &*open {
                let photo = queued.photo;
                // A covered shot that has changed is in the queue twice until its month is stacked again.
                if self.failed.contains(&(job, photo)) || share.contains(&photo) {
                    continue;
                }
                let picture = pictures.open(job, &photo, contents.get(job, model, &photo));
                // A photo whose date has changed is in the list twice.
                let Some(picture) = picture.filter(|picture| picture.taken_ms == queued.taken_ms.0)
                else {
                    done.push(queued);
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
                    share.push(photo);
                } else if picture.is_video {
                    videos.push(photo);
                }
                if share.len() == limit {
                    break;
                }
            }
            for queued in &done {
                open.remove(queued);
            }
            // The device whose turn it is may lack the original. It begins with the newest, so take the oldest.
            share.extend(videos.pop().filter(|_| share.is_empty()));
            if !share.is_empty() {
                return Ok(Some((job, share)));
            }
        }
        Ok(None)
    }
}

fn reachable(node: &Node) -> usize {
    node.status()
        .members
        .iter()
        .filter(|member| member.reachable && !member.paused)
        .count()
}
