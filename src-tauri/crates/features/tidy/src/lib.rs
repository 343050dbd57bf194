//! Computes the proposals of the page *Tidy up*: which copies and clutter to put away, which dates and places to
//! correct, and which albums to make. This crate changes nothing. `library/tidy.rs` writes the edits once a person
//! accepts a proposal. The crate also chooses [`highlights`] and the top shots of [`stacks`].
//!
//! Its modules share these terms:
//!
//! - A [`Shot`] is one photo, reduced to the facts that the rules need. Hidden and trashed photos have no shot.
//! - A [`Card`] is one kind of [`Proposal`], and one step on the page. Most cards have a module with a function
//!   `propose`.
//! - *Wall time* (`wall_ms`) is what a clock showed, in some time zone. An *instant* (`unix_ms`) is in UTC.
//! - A *fix* is a photo with a position and a date, as in "GPS fix".
//! - A *moment* is a group of photos that were taken in quick succession.
//! - A *run* is a group of consecutive photos from one camera.
//! - A *camera* is a camera model, so two phones of the same model count as one camera unless a rule says otherwise.
//!
//! The order of the rules matters. [`doubts`] first sets aside the dates that cannot be trusted. From the other photos,
//! [`whereabouts`] works out when the family was where, and the cards about clocks, places and trips build on that.
//!
//! The shots are sorted before any rule runs, so that all devices compute the same proposals. Two PCs that accept the
//! trip to Crete then make one album, and not two. Devices differ only while one lacks the original of a GPX track, the
//! previews that show a file to be a copy, or findings of recognition.
//!
//! Nothing is stored on disk. The shots are read when they are first needed, then stay in memory and follow the
//! catalogue.

mod albums;
mod camera_kinds;
mod captions;
mod clocks;
mod clutter;
mod correction;
mod dates;
mod doubts;
mod duplicates;
mod events;
mod folders;
mod hashing;
mod hemispheres;
pub mod highlights;
mod holidays;
mod liking;
pub mod look_alikes;
mod moments;
mod pictures;
mod places;
mod proposal;
mod provenance;
mod shot;
pub mod stacks;
mod traces;
mod tracks;
mod trips;
mod twins;
mod whereabouts;

use std::collections::{BTreeMap, BTreeSet};
use std::panic::resume_unwind;
use std::sync::Arc;

use jiff::civil::Date;
use kinfolio_catalog::{FileHash, PictureEdit, View};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::reading::cache_invalidation::Position;
use kinfolio_formats::gpx;
use kinfolio_pixels::preview::is_scaled_copy;
use kinfolio_recognition::Look;
use kinfolio_recognition::Recognizer;
use kinfolio_stores::PreviewSize;
use parking_lot::Mutex;

pub use clutter::is_clutter;
pub use correction::{CorrectedTrip, Days, TripPhoto};
pub use folders::Folder;
use hashing::{HashMap, HashSet};
pub use pictures::Previews;
pub use proposal::{Card, Proposal, Reason, Step, version};
use shot::Shot;
use tracks::Track;
use whereabouts::Whereabouts;

/// How many records are read from the catalogue at a time, which limits the memory that they take.
const PHOTOS_PER_STEP: usize = 2_000;

/// The handle of this feature in an open library. Clones share the cached shots and proposals.
#[derive(Clone, derive_more::Deref)]
pub struct Tidy {
    #[deref]
    core: Core,
    recognizer: Recognizer,
    state: Arc<Mutex<State>>,
    previews: Previews,
}

/// The input of the rules, and the cached results.
#[derive(Default)]
struct State {
    /// How far `shots` and `tracks` have followed the catalogue.
    position: Position,
    /// Sorted by [`Shot::sort_key`]. The rules read the shots in this order, which is far faster if they lie in memory
    /// in this order too.
    shots: Vec<Shot>,
    /// The tracks in each GPX file. The value is `None` until the file's original is on this device.
    tracks: BTreeMap<FileHash, Option<Vec<Track>>>,
    birthdays: Vec<(String, Date)>,
    /// The photos that recognition takes for documents or screenshots.
    looks: BTreeMap<FileHash, Look>,
    /// The photos that are the covers of albums.
    covers: BTreeSet<FileHash>,
    /// The final results of [`twins::judge`], by earlier and later photo. They are cached, because aligning two
    /// previews is slow.
    twin_verdicts: HashMap<(FileHash, FileHash), Option<PictureEdit>>,
    /// The results of [`compare_previews`], by copy and original. Comparing is slow, and the result never changes.
    copy_verdicts: HashMap<(FileHash, FileHash), bool>,
    /// The cached result of [`Tidy::proposals`]. A change of the rules' input resets it to `None`.
    proposals: Option<Arc<Vec<Proposal>>>,
}

impl Tidy {
    /// Creates the handle. The catalogue is not read until a method needs the shots.
    pub fn new(core: &Core, recognizer: Recognizer, previews: Previews) -> Self {
        Self {
            core: core.showing_hidden(false),
            recognizer,
            state: Arc::default(),
            previews,
        }
    }

    /// The cache of what previews show about their photos, such as blur.
    pub fn previews(&self) -> &Previews {
        &self.previews
    }

    /// The proposals of [`Card::Stacks`], which [`Tidy::proposals`] leaves out. They are computed on each call.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn stack_proposals(&self) -> Result<Vec<Proposal>> {
        let previews = self.previews.clone();
        self.with_state(move |state| stacks::propose(&state.shots, &previews))
            .await
    }

    /// The photos of each stack that is not a time-lapse. This reads no previews, so stacks of documents are included.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn stacked(&self) -> Result<Vec<Vec<FileHash>>> {
        self.with_state(|state| {
            let ids = |stack: Vec<usize>| stack.into_iter().map(|at| state.shots[at].id).collect();
            stacks::candidate_series(&state.shots)
                .into_iter()
                .map(ids)
                .collect()
        })
        .await
    }

    /// The proposals of all cards except [`Card::Stacks`], card by card. They are cached until their input changes.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn proposals(&self) -> Result<Arc<Vec<Proposal>>> {
        let core = self.core.clone();
        self.with_state(move |state| {
            let mut compare = |copy, original| {
                // `compare_previews` gives `None` while a preview is missing. That result is not cached.
                let known = state.copy_verdicts.get(&(copy, original)).copied();
                let result = known.or_else(|| compare_previews(&core, &copy, &original));
                state
                    .copy_verdicts
                    .extend(result.map(|is_copy| ((copy, original), is_copy)));
                result == Some(true)
            };
            let view = core.view();
            let mut judge = |earlier, later| {
                state
                    .twin_verdicts
                    .get(&(earlier, later))
                    .copied()
                    .unwrap_or_else(|| {
                        let (edit, is_final) = twins::judge(&core, &view, earlier, later);
                        state
                            .twin_verdicts
                            .extend(is_final.then_some(((earlier, later), edit)));
                        edit
                    })
            };
            let compute = || {
                let tracks = Vec::from_iter(state.tracks.values().flatten().flatten());
                let context = Context {
                    tracks: &tracks,
                    birthdays: &state.birthdays,
                };
                let mut all = propose(state.shots.iter().collect(), context, &mut compare);
                // The proposals for copies come first in `all`, and those for twins go right after them.
                let copies = all.partition_point(|proposal| proposal.card == Card::Copies);
                let twins = twins::propose(&state.shots, &all[..copies], &mut judge);
                all.splice(copies..copies, twins);
                Arc::new(all)
            };
            state.proposals.get_or_insert_with(compute).clone()
        })
        .await
    }

    /// Joins proposed trips into one proposal, with the first and last day that a person has chosen. Returns `None` if
    /// no photo is left on these days.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn corrected(
        &self,
        parts: Vec<Proposal>,
        days: Days,
    ) -> Result<Option<CorrectedTrip>> {
        self.with_state(move |state| correction::corrected(&state.shots, &parts, days))
            .await
    }

    /// The direct subfolders of `path`, sorted by name. The empty path gives the top-level imported folders.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn folders(&self, path: String) -> Result<Vec<Folder>> {
        self.with_state(move |state| folders::subfolders(state.shots.iter(), &path))
            .await
    }

    /// Brings the [`State`] up to date, and then runs `read` on a thread that may block.
    async fn with_state<T: Send + 'static>(
        &self,
        read: impl FnOnce(&mut State) -> T + Send + 'static,
    ) -> Result<T> {
        let tidy = self.clone();
        self.tasks()
            .blocking(move || {
                let mut state = tidy.state.lock();
                state.catch_up(&tidy, &tidy.view())?;
                state.update_looks(tidy.recognizer.looks()?);
                Ok(read(&mut state))
            })
            .await
    }
}

impl State {
    /// Copies the latest findings about documents and screenshots into the shots.
    fn update_looks(&mut self, looks: BTreeMap<FileHash, Look>) {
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

    /// Applies what has changed since the last call: photos, covers, GPX files and birthdays.
    fn catch_up(&mut self, core: &Core, view: &View) -> Result<()> {
        let changed = self.position.changes(core, view)?;
        if changed.is_all {
            // All photos are read again. The cached comparisons stay valid, because a file never changes.
            *self = Self {
                copy_verdicts: std::mem::take(&mut self.copy_verdicts),
                twin_verdicts: std::mem::take(&mut self.twin_verdicts),
                ..Self::default()
            };
        }
        if !changed.files.is_empty() {
            self.reload_files(view, changed.files)?;
        }
        self.position = changed.next;
        let covers = look_alikes::covers(view)?;
        if covers != self.covers {
            for shot in &mut self.shots {
                shot.is_cover = covers.contains(&shot.id);
            }
            (self.covers, self.proposals) = (covers, None);
        }
        // The original of a GPX file can arrive long after its record, so each call tries the missing files again.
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
        Ok(())
    }

    /// Replaces the shots and tracks of the files `ids` with what the catalogue has now.
    fn reload_files(&mut self, view: &View, mut ids: Vec<FileHash>) -> Result<()> {
        // A file with decided and pending changes is listed twice.
        let mut changed = HashSet::default();
        ids.retain(|id| changed.insert(*id));
        let (first, second) = ids.split_at(ids.len() / 2);
        let (first, second) = in_parallel(|| read_shots(view, first), || read_shots(view, second));
        let ((shots, tracks), (more_shots, more_tracks)) = (first?, second?);

        self.tracks.retain(|id, _| !changed.contains(id));
        self.tracks
            .extend(tracks.into_iter().chain(more_tracks).map(|id| (id, None)));
        self.shots.retain(|shot| !changed.contains(&shot.id));
        let mut new = Vec::from_iter(shots.iter().chain(&more_shots));
        new.sort_by_cached_key(|shot| shot.sort_key());
        // Cloning in sorted order also allocates the shots' strings in that order, which speeds up the rules.
        self.shots.extend(new.into_iter().map(|shot| Shot {
            look: self.looks.get(&shot.id).copied(),
            is_cover: self.covers.contains(&shot.id),
            ..shot.clone()
        }));
        self.shots.sort_by_key(Shot::sort_key);
        self.proposals = None;
        Ok(())
    }
}

/// Returns the shots of the files `ids`, and the ids of the GPX files among them. Trashed and purged files, earlier
/// versions and parts of other photos get no shot.
fn read_shots(view: &View, ids: &[FileHash]) -> Result<(Vec<Shot>, Vec<FileHash>)> {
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

/// Whether the preview of `copy` shows the same as that of `original`, also in small areas, so that a retouched photo
/// does not pass. Returns `None` while either preview is missing on this device.
pub fn compare_previews(core: &Core, copy: &FileHash, original: &FileHash) -> Option<bool> {
    let preview = |id| core.stores().previews.get(id, PreviewSize::Large).ok()?;
    is_scaled_copy(&preview(copy)?, &preview(original)?)
}

/// What the cards need besides the photos.
#[derive(Clone, Copy)]
struct Context<'a> {
    tracks: &'a [&'a Track],
    birthdays: &'a [(String, Date)],
}

/// Runs the rules of all cards except twins and stacks, and returns the proposals in the order of the page.
///
/// Each card leaves out the photos that an earlier card would put away, so a duplicate is not also proposed for an
/// album. Photos with doubted dates are left out wherever dates are evidence. Otherwise a camera whose clock was reset
/// would produce an event on 1 January 2000.
fn propose(
    mut shots: Vec<&Shot>,
    context: Context<'_>,
    compare: duplicates::Compare<'_>,
) -> Vec<Proposal> {
    shots.sort_by_key(|shot| shot.sort_key());
    // An album's size includes its archived photos and those from guests, so count before removing them.
    let albums = albums::Albums::of(&shots);
    shots.retain(|shot| !shot.is_archived && !shot.is_from_guest);
    let ids_of =
        |proposals: &[Proposal]| HashSet::<_>::from_iter(proposals.iter().flat_map(Proposal::ids));
    let copies = duplicates::propose(&shots, compare);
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
            let wrong_dates = clocks::propose_for_doubts(doubts, &trusted, &evidence);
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
                clocks::propose_for_zones(&trusted, &whereabouts),
                dates::propose(&trusted),
                places::propose(&trusted, context.tracks, &whereabouts),
            ]
        },
        || {
            let trips = trips::groups(&trusted, &whereabouts);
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

/// Runs two closures on two threads, and returns both results. A panic in either closure reaches the caller.
fn in_parallel<A: Send, B>(first: impl FnOnce() -> A + Send, second: impl FnOnce() -> B) -> (A, B) {
    std::thread::scope(|scope| {
        let first = scope.spawn(first);
        let second = second();
        (
            first.join().unwrap_or_else(|panic| resume_unwind(panic)),
            second,
        )
    })
}

#[cfg(test)]
mod tests;
