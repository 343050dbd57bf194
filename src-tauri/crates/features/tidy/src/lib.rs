//! Proposes how to sort a library: albums, dates, places, copies and clutter. It changes nothing.
//!
//! Each card is a function of the [`Shot`]s, which are kept in memory and follow the catalogue. They are sorted first,
//! so all devices come to the same proposals. Hidden and trashed photos take no part.
//!
//! [`doubts`] first sets aside the dates that cannot be trusted. From the others, [`whereabouts`] works out when and
//! where the family was, and the cards about clocks, places and trips ask that.
//!
//! Devices differ in their proposals only while one lacks the original of a GPX track, or the previews that show a file
//! to be a smaller or forwarded copy. Previews are compared again after each start. The shots stay in memory once the
//! page *Tidy up* or *Folders* was opened.

mod albums;
mod captions;
mod clocks;
mod clutter;
mod copies;
mod correction;
mod dates;
mod devices;
mod doubts;
mod events;
mod folders;
mod hashing;
mod hemispheres;
pub mod highlights;
mod holidays;
mod liking;
mod moments;
mod pictures;
mod places;
mod proposal;
mod shot;
pub mod stacks;
mod tracks;
mod trips;
mod twins;
mod whereabouts;

use std::collections::BTreeMap;
use std::panic::resume_unwind;
use std::sync::Arc;

use jiff::civil::Date;
use kinfolio_catalog::{FeatureLevel, FileHash, PictureEdit, View};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::reading::cache_invalidation::Position;
use kinfolio_core::services::{Findings, Look};
use kinfolio_formats::gpx;
use kinfolio_pixels::preview::is_scaled_copy;
use kinfolio_stores::PreviewSize;
use parking_lot::Mutex;

pub use clutter::is_clutter;
pub use correction::Days;
pub use folders::Folder;
use hashing::{HashMap, HashSet};
pub use pictures::Previews;
pub use proposal::{Card, Proposal, Reason, Step, version};
use shot::Shot;
use tracks::Track;
use whereabouts::Whereabouts;

/// Records that are in memory at a time.
const PHOTOS_PER_STEP: usize = 2_000;

/// The proposals of an open library; clones share them.
#[derive(Clone, derive_more::Deref)]
pub struct Tidy {
    #[deref]
    core: Core,
    findings: Arc<dyn Findings>,
    state: Arc<Mutex<State>>,
    previews: Previews,
}

#[derive(Default)]
struct State {
    position: Position,
    /// In the order of time. The cards go through them in that order, which is far faster if memory has it too.
    shots: Vec<Shot>,
    /// The GPX files. `None` until the original is on this device.
    tracks: BTreeMap<FileHash, Option<Vec<Track>>>,
    birthdays: Vec<(String, Date)>,
    /// Whether all devices know the areas that trips give to photos.
    knows_areas: bool,
    /// Whether they can join a photo with an edited version of it.
    knows_edits: bool,
    looks: BTreeMap<FileHash, Look>,
    /// The verdicts about twins. They take as long as the next ones.
    judged: HashMap<(FileHash, FileHash), Option<PictureEdit>>,
    /// Whether a smaller photo matches a larger one. Comparing takes long, and the result never changes.
    compared: HashMap<(FileHash, FileHash), bool>,
    /// `None` after any of the above has changed.
    proposals: Option<Arc<Vec<Proposal>>>,
}

impl Tidy {
    /// Nothing is read until somebody asks.
    pub fn new(core: &Core, findings: Arc<dyn Findings>, previews: Previews) -> Self {
        Self {
            core: core.showing_hidden(false),
            findings,
            state: Arc::default(),
            previews,
        }
    }

    /// What the previews show.
    pub fn previews(&self) -> &Previews {
        &self.previews
    }

    /// What was recognised in photos.
    pub fn findings(&self) -> &dyn Findings {
        &*self.findings
    }

    /// The proposals of [`Card::Stacks`].
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn stack_proposals(&self) -> Result<Vec<Proposal>> {
        let previews = self.previews.clone();
        self.with_state(move |state| stacks::propose(&state.shots, &previews))
            .await
    }

    /// The photos of each stack that is no time-lapse. Documents are still among them, because no preview is looked at.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn stacked(&self) -> Result<Vec<Vec<FileHash>>> {
        self.with_state(|state| {
            let ids = |stack: Vec<usize>| stack.into_iter().map(|at| state.shots[at].id).collect();
            stacks::unchecked(&state.shots)
                .into_iter()
                .map(ids)
                .collect()
        })
        .await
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
            let view = core.view();
            let mut judge = |earlier, later| {
                state
                    .judged
                    .get(&(earlier, later))
                    .copied()
                    .unwrap_or_else(|| {
                        let (edit, is_final) = twins::judge(&core, &view, earlier, later);
                        state
                            .judged
                            .extend(is_final.then_some(((earlier, later), edit)));
                        edit
                    })
            };
            let compute = || {
                let tracks = Vec::from_iter(state.tracks.values().flatten().flatten());
                let context = Context {
                    tracks: &tracks,
                    birthdays: &state.birthdays,
                    knows_areas: state.knows_areas,
                };
                let mut all = propose(state.shots.iter().collect(), context, &mut compare);
                if state.knows_edits {
                    let copies = all.partition_point(|one| one.card == Card::Copies);
                    let twins = twins::propose(&state.shots, &all[..copies], &mut judge);
                    all.splice(copies..copies, twins);
                }
                Arc::new(all)
            };
            state.proposals.get_or_insert_with(compute).clone()
        })
        .await
    }

    /// Proposals of the card for trips as one, with other days. `None` if no photo is left.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn corrected(&self, parts: Vec<Proposal>, days: Days) -> Result<Option<Proposal>> {
        self.with_state(move |state| correction::corrected(&state.shots, &parts, days))
            .await
    }

    /// The folders directly in one, by name. Those that were imported are in the empty path.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn folders(&self, path: String) -> Result<Vec<Folder>> {
        self.with_state(move |state| folders::within(state.shots.iter(), &path))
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
        if looks == self.looks {
            return;
        }
        for shot in &mut self.shots {
            let look = looks.get(&shot.id).copied();
            if shot.look != look {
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
                judged: std::mem::take(&mut self.judged),
                ..Self::default()
            };
        }
        if !changed.files.is_empty() {
            self.read_again(view, changed.files)?;
        }
        self.position = changed.next;
        for (id, tracks) in self
            .tracks
            .iter_mut()
            .filter(|(_, tracks)| tracks.is_none())
        {
            if let Ok(bytes) = std::fs::read(core.stores().originals.path(id)) {
                *tracks = Some(gpx::read(&bytes).into_iter().map(Track::new).collect());
                self.proposals = None;
            }
        }
        let birthdays = view.birthdays()?.into_iter();
        let birthdays: Vec<_> = birthdays
            .filter_map(|(name, day)| Some((name, day.to_string().parse().ok()?)))
            .collect();
        if birthdays != self.birthdays {
            (self.birthdays, self.proposals) = (birthdays, None);
        }
        let level = view.snapshot().levels()?.level();
        let knows = (
            level >= FeatureLevel::TRIP_AREAS,
            level >= FeatureLevel::EDITED_VERSIONS,
        );
        if knows != (self.knows_areas, self.knows_edits) {
            ((self.knows_areas, self.knows_edits), self.proposals) = (knows, None);
        }
        Ok(())
    }

    fn read_again(&mut self, view: &View, mut ids: Vec<FileHash>) -> Result<()> {
        // A file with decided and pending changes is listed twice.
        let mut changed = HashSet::default();
        ids.retain(|id| changed.insert(*id));
        let (first, second) = ids.split_at(ids.len() / 2);
        let (first, second) = in_parallel(|| read(view, first), || read(view, second));
        let ((shots, tracks), (more_shots, more_tracks)) = (first?, second?);

        self.tracks.retain(|id, _| !changed.contains(id));
        self.tracks
            .extend(tracks.into_iter().chain(more_tracks).map(|id| (id, None)));
        self.shots.retain(|shot| !changed.contains(&shot.id));
        let mut new = Vec::from_iter(shots.iter().chain(&more_shots));
        new.sort_by_cached_key(|shot| shot.order());
        // Cloning puts their texts in that order too.
        self.shots.extend(new.into_iter().map(|shot| Shot {
            look: self.looks.get(&shot.id).copied(),
            ..shot.clone()
        }));
        self.shots.sort_by_key(Shot::order);
        self.proposals = None;
        Ok(())
    }
}

/// The shots among some files, and which of the files are tracks.
fn read(view: &View, ids: &[FileHash]) -> Result<(Vec<Shot>, Vec<FileHash>)> {
    let (mut shots, mut tracks) = (Vec::with_capacity(ids.len()), Vec::new());
    for ids in ids.chunks(PHOTOS_PER_STEP) {
        let photos = view.photos(ids)?.into_iter();
        for photo in photos.filter(|photo| !photo.trashed && photo.is_current()) {
            if tracks::is_track(&photo) {
                tracks.push(photo.id);
            }
            if !view.is_part(&photo.id)? {
                let has_parts = !view.parts(&photo.id)?.is_empty();
                shots.push(Shot::new(photo, has_parts));
            }
        }
    }
    Ok((shots, tracks))
}

/// Whether a photo shows the same as a larger one, also in small areas. `None` while a preview is missing on this
/// device.
pub fn compare_previews(core: &Core, copy: &FileHash, original: &FileHash) -> Option<bool> {
    let preview = |id| core.stores().previews.get(id, PreviewSize::Large).ok()?;
    is_scaled_copy(&preview(copy)?, &preview(original)?)
}

/// What the cards need besides the photos.
#[derive(Clone, Copy)]
struct Context<'a> {
    tracks: &'a [&'a Track],
    birthdays: &'a [(String, Date)],
    knows_areas: bool,
}

/// Each card leaves out the photos that an earlier one would put away, or whose time it doubts.
fn propose(
    mut shots: Vec<&Shot>,
    context: Context<'_>,
    compare: copies::Compare<'_>,
) -> Vec<Proposal> {
    shots.sort_by_key(|shot| shot.order());
    let albums = albums::Albums::of(&shots);
    shots.retain(|shot| !shot.is_archived && !shot.is_from_guest);
    let ids_of =
        |proposals: &[Proposal]| HashSet::<_>::from_iter(proposals.iter().flat_map(Proposal::ids));
    let copies = copies::propose(&shots, compare);
    let trashed = ids_of(&copies);
    shots.retain(|shot| !trashed.contains(&shot.id));
    let clutter = clutter::propose(&shots, compare);
    let put_away = ids_of(&clutter);
    shots.retain(|shot| !put_away.contains(&shot.id) && shot.is_media());

    let mut evidence = doubts::Evidence::of(&shots);
    let doubts = doubts::find(&shots, &evidence);
    let doubted = clocks::doubted(&doubts);
    evidence.retain(|shot| !doubted.contains(&shot.id));
    let trusted = Vec::from_iter(
        shots
            .iter()
            .copied()
            .filter(|shot| !doubted.contains(&shot.id)),
    );
    let ((wrong_dates, from_folders, captions), whereabouts) = in_parallel(
        || {
            let wrong_dates = clocks::of_doubts(doubts, &trusted, &evidence);
            (
                wrong_dates,
                folders::propose(&shots, &doubted, &albums),
                captions::propose(&shots),
            )
        },
        || Whereabouts::learn(&trusted),
    );
    let ([zones, dates, places], events) = in_parallel(
        || {
            [
                clocks::of_zones(&trusted, &whereabouts),
                dates::propose(&trusted),
                places::propose(&trusted, context.tracks, &whereabouts),
            ]
        },
        || {
            let trips = trips::groups(&trusted, &whereabouts, context.knows_areas);
            let filed = ids_of(&from_folders);
            events::propose(
                &trusted,
                trips,
                &whereabouts.homes,
                context.birthdays,
                (&albums, &filed),
            )
        },
    );
    let cards = [
        copies,
        clutter,
        wrong_dates,
        zones,
        dates,
        places,
        hemispheres::propose(&whereabouts.fixes),
        from_folders,
        events,
        captions,
    ];
    cards.into_iter().flatten().collect()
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
