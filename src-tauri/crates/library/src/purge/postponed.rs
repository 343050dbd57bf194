//! Holds purges back while a member runs an older version.
//!
//! Such a device deletes for every record of a purge, also in the backup, and also if the others refuse it. So the
//! request stays in a file, and the photos in the trash, until no unseen work can depend on the copies that would go.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kinfolio_catalog::{DeviceId, FileHash, HistoryEvent, View};
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::pending;
use kinfolio_core::reading::selection::PHOTOS_MAX;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::purge_conflict;
use kinfolio_core::writing::submit::{CommitState, Done};

use crate::Library;

const PAUSE: Duration = Duration::from_secs(10);

/// The files to purge, each with the edits of its photo that the person had seen.
type Requests = BTreeMap<FileHash, BTreeSet<String>>;

fn file(layout: &Layout) -> StateFile<Requests> {
    StateFile::json(layout.held_purges())
}

/// The other members that are not known to judge purges as this device does.
pub(super) fn older_members(library: &Library) -> Result<Vec<DeviceId>> {
    let levels = library.core().projection().view().levels()?;
    // The first change of a restored device ends the membership of all others.
    let older = purge_conflict::others(library.core())
        .into_iter()
        .filter(|one| {
            purge_conflict::is_older(&levels, one) && !library.core().node().is_restored()
        });
    Ok(older.map(|one| one.id).collect())
}

/// Stores a request, and carries it out at once if that is possible.
pub(super) async fn hold(library: &Library, files: Vec<FileHash>) -> Result<Done> {
    let _alone = library.core().writing().exclusive().await;
    let file = file(library.core().layout());
    let asked = files.clone();
    let store = library.core().read(move |view| {
        let mut requests = file.read()?.unwrap_or_default();
        for id in asked {
            requests.insert(id, edits(view, id)?);
        }
        file.write(&requests)
    });
    store.await?;
    release(library).await?;
    let is_left = library.core().read(move |view| {
        files.iter().try_fold(false, |any, id| {
            Ok(any || view.snapshot().contains_unpurged(id)?)
        })
    });
    let settled = if is_left.await? {
        CommitState::Pending
    } else {
        CommitState::Committed
    };
    Ok(Done {
        settled,
        ..Done::nothing(library.core())
    })
}

/// What people have done to all files of a photo.
fn edits(view: &View, id: FileHash) -> Result<BTreeSet<String>> {
    let mut edits = BTreeSet::from_iter(view.work_in_trash(&id)?.map(|edit| edit.to_string()));
    for file in [view.files_of_photo(&id)?, view.siblings(&id)?].concat() {
        let mut history = view.history(&file)?;
        history.retain(|entry| {
            !matches!(
                entry.what,
                HistoryEvent::Purged
                    | HistoryEvent::FileChanged(_)
                    | HistoryEvent::Reread(_)
                    | HistoryEvent::Relabelled(_)
            )
        });
        edits.extend(history.iter().map(|entry| entry.edit.to_string()));
    }
    Ok(edits)
}

/// Records the purges that are settled, and forgets those that other work has overtaken.
async fn release(library: &Library) -> Result<Next> {
    let stored = file(library.core().layout());
    let requests = library
        .core()
        .tasks()
        .blocking(move || stored.read())
        .await?
        .unwrap_or_default();
    let mut away = purge_conflict::away(library.core());
    if requests.is_empty() || !library.core().node().status().quorum {
        return Ok(Next::Change);
    }
    if !pending::has_heard_all(library.core()).await? {
        return Ok(Next::Within(PAUSE));
    }
    away.extend(purge_conflict::away(library.core()));
    let older = older_members(library)?;
    let count = requests.len();
    let sort = library.core().read(move |view| {
        let mut settled = Vec::new();
        let mut waiting = Requests::new();
        for (id, seen) in requests {
            if !view
                .photo(&id)?
                .is_some_and(|photo| photo.trashed && !photo.purged)
                || !edits(view, id)?.is_subset(&seen)
            {
                continue;
            }
            let mut waits = view.is_pending(&id)?;
            // A device that is up to date and has a copy can rescue the photo by itself.
            for one in away.iter().filter(|_| !older.is_empty()) {
                waits |= older.contains(&one.id) || view.holders(&id, &[one.id])?.is_empty();
            }
            if waits {
                waiting.insert(id, seen);
            } else {
                settled.push(id);
            }
        }
        Ok((settled, waiting))
    });
    let (settled, waiting) = sort.await?;
    for files in settled.chunks(PHOTOS_MAX) {
        super::record(library, files).await?;
    }
    if waiting.len() < count {
        let stored = file(library.core().layout());
        library
            .core()
            .tasks()
            .blocking(move || stored.write(&waiting))
            .await?;
    }
    Ok(Next::Change)
}

/// Carries out the purges that were held back.
pub(crate) struct ReleasingPurges;

impl Worker<Library> for ReleasingPurges {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Library> =
        Errors::Log("cannot carry out the purges that wait for an older device");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::Household];
    const COLLECT: Duration = Duration::from_secs(1);

    async fn round(&mut self, library: &Library) -> Result<Next> {
        let _alone = library.core().writing().exclusive().await;
        release(library).await
    }
}
