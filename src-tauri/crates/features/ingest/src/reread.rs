//! A worker that reads originals again if an earlier release has added them, because this release reads dates, places,
//! sizes, tags and texts better.
//!
//! Only one device reads each photo: the device with the lowest id among those that are within reach and hold the
//! original. If that device is off, the next one takes over. All results are collected in a journal first and then
//! written together, so that the user can undo them as one action.
//!
//! Values from people, sidecars and exports stay, and the history of each photo shows what has changed. Reading again
//! has these limits:
//!
//! - What only a database or an export knows needs another import of it.
//! - Edited versions, Pixel pairs and scans that were imported before version 0.3 stay separate photos, because people
//!   may have put them into different albums.
//! - A date that was misread from an ambiguous name stays, because the file's own time is no longer known.
//! - A photo whose last reading a person has undone keeps its date and place.

mod details;
mod journal;

use std::collections::HashSet;
use std::time::Duration;

use jiff::tz::TimeZone;
use kinfolio_catalog::{
    DeviceId, EditContext, FileHash, HistoryEvent, LibraryEdit, Metadata, READING_REVISION, View,
};
use kinfolio_core::error::{Result, preview_error};
use kinfolio_core::household::settings;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send, undoable_context};
use kinfolio_environment::threads::block_in_place;
use kinfolio_node::Role;
use kinfolio_stores::{OriginalError, PreviewError, Recorded, read_again};
use tokio::time::{Instant, sleep};

use crate::Ingest;
use crate::filling_gaps::split_into_groups;
use journal::Journal;

/// The number of photos that are looked up in one round.
const PAGE: usize = 256;

/// The number of edits that are sent together.
const EDITS_PER_BATCH: usize = 256;

/// The pause after a whole pass, in which other devices are expected to read the remaining photos.
const LONG_PAUSE: Duration = Duration::from_secs(300);

/// The worker. It reads one photo at a time, and after each rests as long as the read took.
#[derive(Default)]
pub(crate) struct Rereading {
    journal: Option<Journal>,
    /// Photos whose originals cannot be read here.
    unreadable: HashSet<FileHash>,
    /// The last photo that was looked up. The next round continues after it.
    after: Option<FileHash>,
}

impl Worker<Ingest> for Rereading {
    const WORK: Work = Work::Optional;
    const ERRORS: Errors<Ingest> =
        Errors::Log("photos of an earlier version are not read again yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::Household];
    const COLLECT: Duration = Duration::from_secs(2);
    const DELAY: Duration = Duration::from_secs(5);

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        if !is_ready(ingest).await? {
            return Ok(Next::Change);
        }
        let journal = match &mut self.journal {
            Some(journal) => journal,
            none => none.insert(Journal::open(&ingest.layout().reread())?),
        };
        let ahead = devices_ahead(ingest);
        let after = self.after;
        let page = ingest.read(move |view| {
            let ids = view.snapshot().outdated(after, PAGE)?;
            let last = ids.last().copied();
            Ok((last, assigned_here(view, ids, &ahead)?))
        });
        let (last, assigned_here) = page.await?;
        for id in assigned_here {
            if journal.contains(&id)
                || self.unreadable.contains(&id)
                || !ingest.stores().originals.can_read(&id)
            {
                continue;
            }
            match read(ingest, id).await? {
                Some(edit) => block_in_place(|| journal.add(id, &edit))?,
                None => drop(self.unreadable.insert(id)),
            }
        }
        self.after = last;
        if last.is_some() {
            return Ok(Next::Now);
        }
        if !journal.is_empty() {
            write(ingest, journal).await?;
        }
        Ok(Next::After(LONG_PAUSE))
    }
}

/// Whether there is anything to read, and the household can record it.
async fn is_ready(ingest: &Ingest) -> Result<bool> {
    if !ingest.belongs() || !ingest.node().status().quorum {
        return Ok(false);
    }
    let look = ingest.read(|view| Ok(!view.snapshot().outdated(None, 1)?.is_empty()));
    look.await
}

/// The reachable devices with a lower id than this one. Each of them reads the originals that it holds, so this device
/// need not.
pub(crate) fn devices_ahead(ingest: &Ingest) -> Vec<DeviceId> {
    let here = ingest.device();
    let members = ingest.node().status().members.into_iter();
    let ahead = members
        .filter(|member| member.role != Role::Bucket && member.reachable && member.id < here);
    ahead.map(|member| member.id).collect()
}

/// Those of the photos that this device has to read, because none of the devices `ahead` holds their originals. Photos
/// with pending edits are left for later, because such an edit may already contain the result.
pub(crate) fn assigned_here(
    view: &View,
    mut ids: Vec<FileHash>,
    ahead: &[DeviceId],
) -> Result<Vec<FileHash>> {
    ids.retain(|id| view.is_pending(id).is_ok_and(|is_pending| !is_pending));
    if ahead.is_empty() {
        return Ok(ids);
    }
    let mut assigned_here = Vec::new();
    for id in ids {
        if view.snapshot().holders(&id, ahead)?.is_empty() {
            assigned_here.push(id);
        }
    }
    Ok(assigned_here)
}

/// Reads the original of a photo again, and returns the edit with the result. `None` if the original is missing or
/// damaged here.
async fn read(ingest: &Ingest, id: FileHash) -> Result<Option<LibraryEdit>> {
    let here = ingest.clone();
    let started_at = Instant::now();
    let read = ingest.tasks().blocking(move || {
        let view = here.projection().view();
        let (Some(photo), Some(added)) = (view.photo(&id)?, view.added(&id)?) else {
            return Ok(None);
        };
        let past = Past::of(&view, &id)?;
        let was_undone = was_undone(&view, &id)?;
        drop(view);
        let recorded = Recorded {
            id,
            name: &photo.name,
            metadata: &photo.metadata,
            added_ms: photo.added_ms.unwrap_or(0),
            caption: &added.caption,
            sidecar: past.sidecar(),
        };
        let read = read_again(
            &here.stores().originals,
            &here.stores().previews,
            &recorded,
            &zone(&here),
        );
        match read {
            Ok(reading) => {
                let better = reading.metadata.clone().filter(|_| !was_undone);
                let title = &better.as_ref().unwrap_or(&photo.metadata).title;
                let details = details::new_in(&reading, &photo, &added, &past, title);
                let unchanged = details.as_ref().map(|_| Metadata {
                    exif: Vec::new(),
                    ..photo.metadata.clone()
                });
                Ok(Some(LibraryEdit::Reread {
                    revision: READING_REVISION,
                    photos: vec![id],
                    metadata: better.or(unchanged).map(Box::new),
                    details: details.map(Box::new),
                }))
            }
            Err(PreviewError::Original(
                OriginalError::NotFound { .. } | OriginalError::Damaged { .. },
            )) => Ok(None),
            Err(error) => Err(preview_error(here.layout().root(), error)),
        }
    });
    let read = read.await?;
    sleep(started_at.elapsed()).await;
    Ok(read)
}

/// Whether a person has undone an earlier reading of this photo.
fn was_undone(view: &View, id: &FileHash) -> Result<bool> {
    let history = view.history(id)?;
    let mut readings = history
        .iter()
        .filter(|entry| matches!(entry.what, HistoryEvent::Reread(..)));
    Ok(readings.any(|reading| {
        let undoing = HistoryEvent::Undone { edit: reading.edit };
        history.iter().any(|entry| entry.what == undoing)
    }))
}

/// The time zone in which dates in UTC are read: the household's, or else this device's. The zone of the device that
/// imported the photo is not used.
pub(crate) fn zone(ingest: &Ingest) -> TimeZone {
    settings::household_zone(ingest).unwrap_or_else(TimeZone::system)
}

/// Writes all results of the journal into the ledger, and then deletes it.
async fn write(ingest: &Ingest, journal: &mut Journal) -> Result<()> {
    let (edits, action) = journal.read()?;
    // Results that are in the ledger already are dropped, because an earlier attempt may have written some.
    let edits = ingest.read(move |view| {
        let mut left = Vec::with_capacity(edits.len());
        for edit in edits {
            if let LibraryEdit::Reread { photos, .. } = &edit
                && let [id] = photos[..]
                && view.snapshot().is_outdated(&id)?
            {
                left.push((id, edit));
            }
        }
        Ok(left)
    });
    let mut same = Vec::new();
    let mut better = Vec::new();
    let context = EditContext {
        action: Some(action),
        ..undoable_context()
    };
    for (id, edit) in edits.await? {
        match &edit {
            LibraryEdit::Reread { metadata: None, .. } => same.push(id),
            _ => better.push(edit.encode_on(context)),
        }
    }
    // Photos without a better result only get the new revision, so that they are not read again. That is not part of
    // the action that the user can undo.
    let same = same.chunks(PHOTOS_PER_PAYLOAD).map(|photos| {
        let edit = LibraryEdit::Reread {
            revision: READING_REVISION,
            photos: photos.to_vec(),
            metadata: None,
            details: None,
        };
        edit.encode()
    });
    for payload in same {
        send(ingest, vec![payload]).await?;
    }
    let found = better.len();
    // Captions and tags can make edits large.
    let batches = better.chunks(EDITS_PER_BATCH).map(<[_]>::to_vec);
    for payloads in Vec::from_iter(batches.flat_map(split_into_groups)) {
        send(ingest, payloads).await?;
    }
    tracing::info!(
        photos = found,
        "better details were found for photos of an earlier version"
    );
    journal.clear()
}
