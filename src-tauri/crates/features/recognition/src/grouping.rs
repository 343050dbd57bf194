//! Keeps the groups of faces up to date.
//!
//! Clustering can take long, and runs in the background after new findings. Decisions are applied when the groups are
//! read, so they show as soon as the catalogue has them.

use std::collections::HashMap;
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use kinfolio_catalog::{FaceMark, FileHash, LabelKind, PeopleInPhoto, Verdict, View};
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Worker};
use kinfolio_formats::xmp::{face_regions, packed};
use kinfolio_vision::groups::{Groups, PhotoFaces};
use kinfolio_vision::{Clusters, Job};
use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use crate::Recognizer;
use crate::changed::Seen;
use crate::store::Found;

/// After this many new faces the progress of clustering is saved, so that the next start is quick.
const SAVED_EVERY: usize = 1_000;
/// How long searches and photos wait for the first clusters, before they go on without them.
const PATIENCE: Duration = Duration::from_secs(2);

#[derive(Default)]
pub(crate) struct Grouping {
    clustering: Mutex<Clustering>,
    shown: Mutex<Shown>,
    /// Cancelled once the faces were clustered for the first time.
    ready: CancellationToken,
}

#[derive(Default)]
struct Clustering {
    clusters: Clusters,
    /// The version of the findings that was clustered last.
    version: Option<u64>,
    saved_faces: usize,
}

#[derive(Default)]
struct Shown {
    /// In the order in which they were made, so that new ones are at the end.
    records: Vec<(FileHash, Arc<Found>)>,
    clusters: Vec<usize>,
    /// `None` for photos that are not in the timeline.
    people: HashMap<FileHash, Option<Arc<PeopleInPhoto>>>,
    seen: Seen,
    groups: Option<Arc<Groups>>,
}

/// Clusters new faces, and tells the listeners about all new findings.
pub(crate) struct Regrouping;

impl Worker<Recognizer> for Regrouping {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Recognizer> = Errors::Log("faces are not grouped at the moment");
    const COLLECT: Duration = Duration::from_secs(1);
    const DELAY: Duration = Duration::from_secs(2);

    fn own_changes(recognizer: &Recognizer) -> Option<watch::Receiver<()>> {
        Some(recognizer.state.store.watch())
    }

    async fn round(&mut self, recognizer: &Recognizer) -> Result<Next> {
        let here = recognizer.clone();
        let began = Instant::now();
        let has_findings =
            move || cluster(&here).map(|()| here.state.store.path("findings").exists());
        if recognizer.tasks().blocking(has_findings).await? {
            recognizer.tell();
        }
        // In a large library this must not take most of the time of the analysis.
        sleep(began.elapsed() * 4).await;
        Ok(Next::Change)
    }
}

/// The current groups. After a start this waits until the faces are clustered.
pub(crate) async fn groups(recognizer: &Recognizer) -> Result<Arc<Groups>> {
    let here = recognizer.clone();
    let read = move || {
        let grouping = &here.state.grouping;
        if !grouping.ready.is_cancelled() {
            cluster(&here)?;
        }
        let mut shown = grouping.shown.lock();
        let view = here.projection().view();
        if shown.records.is_empty() || !view.recognition()?.faces {
            return Ok(Arc::default());
        }
        shown.groups(&view)
    };
    recognizer.tasks().blocking(read).await
}

/// The current groups, or none if that takes long.
pub(crate) async fn groups_if_ready(recognizer: &Recognizer) -> Result<Arc<Groups>> {
    let grouping = &recognizer.state.grouping;
    if grouping.ready.is_cancelled() {
        return groups(recognizer).await;
    }
    let soon = async {
        if grouping.clustering.is_locked() {
            grouping.ready.cancelled().await;
        }
        groups(recognizer).await
    };
    tokio::time::timeout(PATIENCE, soon)
        .await
        .unwrap_or_else(|_| Ok(Arc::default()))
}

fn cluster(recognizer: &Recognizer) -> Result<()> {
    let state = &recognizer.state;
    let mut clustering = state.grouping.clustering.lock();
    let contents = state.store.contents()?;
    let version = Some(contents.faces_version);
    if clustering.version == version {
        return Ok(());
    }
    let current = contents.current(Job::Faces).into_iter();
    let mut entries: Vec<_> = current.flat_map(|(_, results)| results.all()).collect();
    entries.sort_by_key(|(photo, entry)| (entry.made, *photo));
    let records: Vec<_> = entries
        .into_iter()
        .map(|(photo, entry)| (*photo, Arc::clone(&entry.found)))
        .collect();
    drop(contents);
    let clusters = clustering.of(recognizer, &records);

    // Many photos are read while the last groups are still in use.
    let view = recognizer.projection().view();
    let shown = state.grouping.shown.lock();
    let new: Vec<_> = records
        .iter()
        .filter(|(photo, _)| !shown.people.contains_key(photo))
        .collect();
    drop(shown);
    let people = new
        .into_iter()
        .map(|(photo, _)| Ok((*photo, people(&view, photo)?)));
    let people: Vec<_> = people.collect::<Result<_>>()?;

    let seen = Seen::at(&view);
    let mut shown = state.grouping.shown.lock();
    shown.people.extend(people);
    if shown.records.is_empty() || shown.seen.is_after(&seen) {
        shown.seen = seen;
    }
    (shown.records, shown.clusters, shown.groups) = (records, clusters, None);
    if shown.records.is_empty() {
        *shown = Shown::default();
    }
    clustering.version = version;
    state.grouping.ready.cancel();
    Ok(())
}

impl Clustering {
    fn of(&mut self, recognizer: &Recognizer, records: &[(FileHash, Arc<Found>)]) -> Vec<usize> {
        let faces = records.iter().flat_map(|(photo, found)| {
            found
                .faces
                .iter()
                .map(|face| (*photo, face.embedding.clone()))
        });
        let (faces, path): (Vec<_>, _) = (faces.collect(), recognizer.state.store.path("clusters"));
        let file = StateFile::<Vec<_>>::binary(path.clone());
        if self.version.is_none() {
            let saved = file.read_cache();
            self.saved_faces = saved.as_ref().map_or(0, Vec::len);
            self.clusters.resume(&saved.unwrap_or_default(), &faces);
        }
        let clusters = self.clusters.of(&faces);
        if faces.len().abs_diff(self.saved_faces) >= SAVED_EVERY
            || (faces.len() >= SAVED_EVERY && !path.exists())
        {
            // Without the file the next start only takes longer.
            file.write_cache(&self.clusters.progress());
            self.saved_faces = faces.len();
        }
        clusters
    }
}

impl Shown {
    fn groups(&mut self, view: &View) -> Result<Arc<Groups>> {
        if !self.seen.is_at(view) {
            self.follow(view)?;
        }
        let groups = self.groups.get_or_insert_with(|| {
            let mut rest = self.clusters.as_slice();
            let photos = self.records.iter().filter_map(|(photo, found)| {
                let photo = *photo;
                let faces = &found.faces;
                let clusters = rest.split_off(..faces.len())?;
                let people = self.people.get(&photo)?.as_deref()?;
                (!faces.is_empty() || !people.marks.is_empty()).then_some(PhotoFaces {
                    photo,
                    faces,
                    clusters,
                    people,
                })
            });
            Arc::new(Groups::of(&photos.collect::<Vec<_>>()))
        });
        Ok(Arc::clone(groups))
    }

    fn follow(&mut self, view: &View) -> Result<()> {
        let mut changed = self.seen.changed(view)?;
        // A rename does not change the photos on which the person was rejected.
        let rejects = |people: &PeopleInPhoto| {
            people
                .marks
                .iter()
                .any(|one| matches!(one.0.verdict, Verdict::IsNot(_)))
        };
        let rejecting = self
            .people
            .iter()
            .filter(|(_, people)| people.as_deref().is_some_and(rejects));
        changed.extend(rejecting.map(|(photo, _)| *photo));
        for photo in changed {
            if let Some(known) = self.people.get_mut(&photo) {
                let now = people(view, &photo)?;
                if *known != now {
                    (*known, self.groups) = (now, None);
                }
            }
        }
        self.seen = Seen::at(view);
        Ok(())
    }
}

/// What is recorded about the people in a photo of the timeline. Regions from its files count as the first decisions.
fn people(view: &View, photo: &FileHash) -> Result<Option<Arc<PeopleInPhoto>>> {
    /// Most photos share this value.
    static NOBODY: LazyLock<Arc<PeopleInPhoto>> = LazyLock::new(Arc::default);
    let Some(picture) = view.shown_picture(photo)? else {
        return Ok(None);
    };
    let mut people = view.people_in(photo)?;
    if people == **NOBODY {
        return Ok(Some(Arc::clone(&NOBODY)));
    }
    if people.names.is_empty() || picture.is_video {
        return Ok(Some(people.into()));
    }
    let past = Past::of(view, photo)?;
    if let Some(sidecar) = past.sidecar().and_then(packed::unpack) {
        let orientation = view
            .photo(photo)?
            .map_or(1, |photo| photo.metadata.orientation);
        let regions = face_regions(&sidecar).into_iter().map(|(name, area)| {
            let name = past.label_now(LabelKind::People, &name).unwrap_or(name);
            (
                FaceMark {
                    area: area.upright(orientation),
                    verdict: Verdict::Is(name),
                },
                0,
            )
        });
        people.marks.splice(..0, regions);
    }
    Ok(Some(people.into()))
}
