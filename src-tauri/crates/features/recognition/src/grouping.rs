//! Keeps the groups of faces up to date. A group is what the page *People* shows as one person.
//!
//! Groups are made in two steps. *Clustering* puts similar faces together. It can take long, so a worker runs it in the
//! background after new findings. Then people's decisions, such as "this is Anna", are applied to the clusters. That
//! step runs when the groups are read, so a new name shows as soon as the catalogue has it.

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
use crate::changed::CatalogPosition;
use crate::store::Found;

/// The clusters are saved whenever the number of faces has changed by this much, so that the next start is quick.
const SAVED_EVERY: usize = 1_000;
/// After a start, searches and the details of a photo wait this long for the first clusters, and then go on without
/// faces.
const FIRST_CLUSTERING_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Default)]
pub(crate) struct Grouping {
    clustering: Mutex<Clustering>,
    shown: Mutex<Shown>,
    /// Signals that the first clustering has finished. "Cancelled" here only means that the signal is set.
    ready: CancellationToken,
}

#[derive(Default)]
struct Clustering {
    clusters: Clusters,
    /// The `faces_version` of the findings that were clustered last. `None` before the first clustering.
    version: Option<u64>,
    /// The number of faces in the file `clusters`.
    saved_faces: usize,
}

/// The result of the last clustering, and the groups that follow from it. It has a lock of its own, so that the groups
/// can be read while the next clustering runs.
#[derive(Default)]
struct Shown {
    /// The findings about faces, in the order in which they were made. New faces thus come last, and clustering can
    /// continue where it stopped.
    records: Vec<(FileHash, Arc<Found>)>,
    /// The cluster of each face in `records`, in the same order.
    clusters: Vec<usize>,
    /// The names and decisions of each photo in `records`. The value is `None` for a photo that is not in the timeline.
    people: HashMap<FileHash, Option<Arc<PeopleInPhoto>>>,
    /// The state of the catalogue that `people` reflects.
    seen: CatalogPosition,
    /// The cached groups. A change of clusters or decisions resets it to `None`.
    groups: Option<Arc<Groups>>,
}

/// The worker that clusters new faces. It also notifies the listener of new findings of any job.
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
        let started = Instant::now();
        let has_findings =
            move || cluster(&here).map(|()| here.state.store.path("findings").exists());
        if recognizer.tasks().blocking(has_findings).await? {
            recognizer.notify_listener();
        }
        // Rest four times as long as the clustering took. In a large library it would otherwise take most of the time
        // from the analysis.
        sleep(started.elapsed() * 4).await;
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

/// Like [`groups`], but returns no groups if the first clustering takes longer than [`FIRST_CLUSTERING_TIMEOUT`].
pub(crate) async fn groups_if_ready(recognizer: &Recognizer) -> Result<Arc<Groups>> {
    let grouping = &recognizer.state.grouping;
    if grouping.ready.is_cancelled() {
        return groups(recognizer).await;
    }
    let soon = async {
        // A clustering is running, so wait for its signal instead of blocking a thread on its lock.
        if grouping.clustering.is_locked() {
            grouping.ready.cancelled().await;
        }
        groups(recognizer).await
    };
    tokio::time::timeout(FIRST_CLUSTERING_TIMEOUT, soon)
        .await
        .unwrap_or_else(|_| Ok(Arc::default()))
}

/// Clusters the faces if the findings have changed, and publishes the result in [`Grouping::shown`]. It blocks.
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

    // Read the people of the new photos without the lock on `shown`, so that the last groups stay readable meanwhile.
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

    let seen = CatalogPosition::at(&view);
    let mut shown = state.grouping.shown.lock();
    shown.people.extend(people);
    // A reader may have moved `shown` past `view` meanwhile. Go back to `view`, so that the next reader applies the
    // changes since then to the new photos too.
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
    /// The cluster of each face in `records`. The first call resumes from the saved clusters.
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
        assert_eq!(clusters.len(), faces.len(), "each face is in one cluster");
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
    /// The groups with the decisions in `view`. They are computed again only after a change.
    fn groups(&mut self, view: &View) -> Result<Arc<Groups>> {
        if !self.seen.is_at(view) {
            self.catch_up(view)?;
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

    /// Reads the names and decisions of the changed photos again, and drops the cached groups if any differ.
    fn catch_up(&mut self, view: &View) -> Result<()> {
        let mut changed = self.seen.changed(view)?;
        // Renaming a person does not list the photos with "not this person" as changed, so always read those again.
        let rejects = |people: &PeopleInPhoto| {
            people
                .marks
                .iter()
                .any(|(mark, _)| matches!(mark.verdict, Verdict::IsNot(_)))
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
        self.seen = CatalogPosition::at(view);
        Ok(())
    }
}

/// The names and the decisions about faces of a photo. Returns `None` if the photo is not in the timeline.
///
/// Face regions that another program wrote into the photo's XMP count as the oldest decisions, so any decision in
/// Kinfolio overrides them.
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
