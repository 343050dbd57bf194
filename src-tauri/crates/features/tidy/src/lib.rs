//! Proposes how to sort a library: albums, dates, places, copies and clutter. It changes nothing.
//!
//! Each card is a function of the [`Shot`]s, which are kept in memory and follow the catalogue. They are sorted first,
//! so all devices come to the same proposals. Hidden and trashed photos take no part.

mod albums;
mod clocks;
mod clutter;
mod copies;
mod dates;
mod events;
mod folders;
mod homes;
mod places;
mod proposal;
mod shot;
mod track;
mod trips;

use std::collections::{BTreeMap, HashMap, HashSet};
use std::panic::resume_unwind;
use std::sync::Arc;

use jiff::civil::Date;
use kinfolio_catalog::{FileHash, View};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::reading::cache_invalidation::Position;
use kinfolio_core::services::{Findings, Look};
use kinfolio_pixels::preview::is_scaled_copy;
use kinfolio_stores::PreviewSize;
use parking_lot::Mutex;

pub use folders::Folder;
pub use proposal::{Card, Proposal, Reason, Step, version};
use shot::Shot;
use track::Point;

/// Records that are in memory at a time.
const PHOTOS_PER_STEP: usize = 2_000;

/// The proposals of an open library; clones share them.
#[derive(Clone, derive_more::Deref)]
pub struct Tidy {
    #[deref]
    core: Core,
    findings: Arc<dyn Findings>,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    position: Position,
    shots: HashMap<FileHash, Shot>,
    /// The GPX files. `None` until the original is on this device.
    tracks: BTreeMap<FileHash, Option<Vec<Point>>>,
    birthdays: Vec<(String, Date)>,
    looks: BTreeMap<FileHash, Look>,
    /// Whether a smaller photo matches a larger one. Comparing takes long, and the result never changes.
    compared: HashMap<(FileHash, FileHash), bool>,
    /// `None` after any of the above has changed.
    proposals: Option<Arc<Vec<Proposal>>>,
}

impl Tidy {
    /// Nothing is read until somebody asks.
    pub fn new(core: &Core, findings: Arc<dyn Findings>) -> Self {
        Self {
            core: core.showing_hidden(false),
            findings,
            state: Arc::default(),
        }
    }

    /// All proposals, card by card.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn proposals(&self) -> Result<Arc<Vec<Proposal>>> {
        let core = self.core.clone();
        self.with_state(move |state| {
            let mut compare = |copy, original| {
                let known = state.compared.get(&(copy, original)).copied();
                let result = known.or_else(|| compare_previews(&core, &copy, &original));
                state
                    .compared
                    .extend(result.map(|is_copy| ((copy, original), is_copy)));
                result == Some(true)
            };
            let compute = || {
                let points = state.tracks.values().flatten().flatten().copied();
                Arc::new(propose(
                    state.shots.values().collect(),
                    points.collect(),
                    &state.birthdays,
                    &mut compare,
                ))
            };
            state.proposals.get_or_insert_with(compute).clone()
        })
        .await
    }

    /// The folders directly in one, by name. Those that were imported are in the empty path.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn folders(&self, path: String) -> Result<Vec<Folder>> {
        self.with_state(move |state| folders::within(state.shots.values(), &path))
            .await
    }

    async fn with_state<T: Send + 'static>(
        &self,
        read: impl FnOnce(&mut State) -> T + Send + 'static,
    ) -> Result<T> {
        let here = self.clone();
        self.tasks()
            .blocking(move || {
                let mut state = here.state.lock();
                state.follow(&here, &here.view())?;
                state.note_looks(here.findings.looks()?);
                Ok(read(&mut state))
            })
            .await
    }
}

impl State {
    fn note_looks(&mut self, looks: BTreeMap<FileHash, Look>) {
        for id in self.looks.keys().chain(looks.keys()) {
            let look = looks.get(id).copied();
            if let Some(shot) = self.shots.get_mut(id).filter(|shot| shot.look != look) {
                (shot.look, self.proposals) = (look, None);
            }
        }
        self.looks = looks;
    }

    fn follow(&mut self, core: &Core, view: &View) -> Result<()> {
        let changed = self.position.changes(core, view)?;
        if changed.is_all {
            *self = Self {
                compared: std::mem::take(&mut self.compared),
                ..Self::default()
            };
        }
        for ids in changed.files.chunks(PHOTOS_PER_STEP) {
            self.proposals = None;
            for id in ids {
                self.shots.remove(id);
                self.tracks.remove(id);
            }
            for photo in view
                .photos(ids)?
                .into_iter()
                .filter(|photo| !photo.trashed && photo.is_current())
            {
                if track::is_track(&photo) {
                    self.tracks.insert(photo.id, None);
                }
                if !view.is_part(&photo.id)? {
                    let has_parts = !view.parts(&photo.id)?.is_empty();
                    self.shots.insert(photo.id, Shot::new(photo, has_parts));
                }
            }
        }
        self.position = changed.next;
        for (id, points) in self
            .tracks
            .iter_mut()
            .filter(|(_, points)| points.is_none())
        {
            if let Ok(bytes) = std::fs::read(core.stores().originals.path(id)) {
                (*points, self.proposals) =
                    (Some(track::read(&String::from_utf8_lossy(&bytes))), None);
            }
        }
        let birthdays = view.birthdays()?.into_iter();
        let birthdays: Vec<_> = birthdays
            .filter_map(|(name, day)| Some((name, day.to_string().parse().ok()?)))
            .collect();
        if birthdays != self.birthdays {
            (self.birthdays, self.proposals) = (birthdays, None);
        }
        Ok(())
    }
}

/// `None` while a preview is missing on this device.
fn compare_previews(core: &Core, copy: &FileHash, original: &FileHash) -> Option<bool> {
    let preview = |id| core.stores().previews.get(id, PreviewSize::Large).ok()?;
    is_scaled_copy(&preview(copy)?, &preview(original)?)
}

/// Each card leaves out the photos that an earlier one would put away, or whose time it doubts.
fn propose(
    mut shots: Vec<&Shot>,
    track: Vec<Point>,
    birthdays: &[(String, Date)],
    compare: copies::Compare<'_>,
) -> Vec<Proposal> {
    shots.sort_by_cached_key(|shot| (shot.taken.wall_ms, shot.id));
    let albums = albums::Albums::of(&shots);
    shots.retain(|shot| !shot.is_archived && !shot.is_from_guest);
    let mut all = Vec::new();
    let mut take = |shots: &mut Vec<&Shot>, proposals: Vec<Proposal>| {
        let taken: HashSet<_> = proposals.iter().flat_map(Proposal::ids).collect();
        shots.retain(|shot| !taken.contains(&shot.id));
        all.extend(proposals);
    };
    let copies = copies::propose(&shots, compare);
    take(&mut shots, copies);
    let clutter = clutter::propose(&shots);
    take(&mut shots, clutter);
    shots.retain(|shot| shot.is_media());
    let homes = homes::Homes::learn(&shots);
    let trips = trips::find(&shots, &homes);
    let (from_folders, clocks) = in_parallel(
        || folders::propose(&shots, &albums),
        || clocks::propose(&shots, &trips),
    );
    take(&mut shots, clocks);
    let (guesses, events) = in_parallel(
        || [dates::propose(&shots), places::propose(&shots, track)],
        || events::propose(&shots, &trips, &homes, birthdays, &albums),
    );
    all.extend(guesses.into_iter().chain([from_folders, events]).flatten());
    all
}

fn in_parallel<A: Send, B>(one: impl FnOnce() -> A + Send, other: impl FnOnce() -> B) -> (A, B) {
    std::thread::scope(|scope| {
        let one = scope.spawn(one);
        let other = other();
        (
            one.join().unwrap_or_else(|panic| resume_unwind(panic)),
            other,
        )
    })
}

#[cfg(test)]
mod tests;
