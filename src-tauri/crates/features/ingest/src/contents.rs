//! A worker that records the [`Contents`] of originals that were added without them, for example by an earlier release.
//!
//! The contents are the hash of a file's picture data, and the values in the file and its sidecar. Without them, a file
//! into which another program has written a star cannot be compared with its earlier form. Files in place come first,
//! because their earlier bytes are gone once such a program has saved them. The devices share the other originals as
//! they do in [`crate::reread`].

use std::time::Duration;

use kinfolio_catalog::{Contents, FileHash, Height, Kind, LibraryEdit, PhotoFile, View, version};
use kinfolio_core::error::Result;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::send;
use kinfolio_stores::read_contents;
use tokio::time::{Instant, sleep};

use crate::Ingest;
use crate::filling_gaps::split_into_groups;
use crate::reread::{assigned_here, devices_ahead, zone};

/// The number of photos that are looked up and recorded together.
const PAGE: usize = 256;

/// After this time the worker looks again at photos whose originals were not here, or were left to another device.
const LONG_PAUSE: Duration = Duration::from_secs(900);

#[derive(Default)]
pub(crate) struct ReadingContents {
    /// Whether the files in place have been read.
    has_read_in_place: bool,
    /// The height of the ledger up to which the changed photos were looked at.
    done: Option<Height>,
    /// When the worker first had to skip a photo. It starts over [`LONG_PAUSE`] later.
    first_skipped: Option<Instant>,
}

impl Worker<Ingest> for ReadingContents {
    const WORK: Work = Work::Essential;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Ingest> = Errors::Log("the pictures of earlier photos are not hashed yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::Household];
    const COLLECT: Duration = Duration::from_secs(1);

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        if !ingest.may_record() {
            return Ok(Next::Change);
        }
        if self
            .first_skipped
            .is_some_and(|at| at.elapsed() >= LONG_PAUSE)
        {
            *self = Self::default();
        }
        if !self.has_read_in_place {
            let in_place = Vec::from_iter(ingest.stores().folders.ids());
            let unread = ingest.read(move |view| unread(view, &in_place)).await?;
            record(ingest, &unread).await?;
            self.has_read_in_place = true;
            ingest.tasks().after_first_photos().await;
        }
        let ahead = devices_ahead(ingest);
        let done = self.done;
        let page = ingest.read(move |view| {
            let (ids, height) = view.snapshot().changed_since(done, PAGE)?;
            let unread = unread(view, &ids)?;
            let is_last = height == view.height();
            Ok((
                unread.len(),
                assigned_here(view, unread, &ahead)?,
                height,
                is_last,
            ))
        });
        let (unread, assigned_here, height, is_last) = page.await?;
        if record(ingest, &assigned_here).await? < unread {
            self.first_skipped.get_or_insert_with(Instant::now);
        }
        self.done = height;
        Ok(match self.first_skipped {
            _ if !is_last => Next::Now,
            Some(_) => Next::Within(LONG_PAUSE),
            None => Next::Change,
        })
    }
}

/// The photos and videos among these files whose contents are not recorded.
fn unread(view: &View, ids: &[FileHash]) -> Result<Vec<FileHash>> {
    let mut unread = Vec::new();
    for id in view.without_contents(ids)? {
        let photo = view.photo(&id)?;
        if photo.is_some_and(|photo| photo.metadata.kind != Kind::File) {
            unread.push(id);
        }
    }
    Ok(unread)
}

/// Reads and records the contents of these originals, and returns how many it has recorded. After each original it
/// rests as long as the read took, which leaves the disk to other work.
async fn record(ingest: &Ingest, ids: &[FileHash]) -> Result<usize> {
    let mut recorded = 0;
    for page in ids.chunks(PAGE) {
        let mut edits = Vec::new();
        for &id in page {
            let here = ingest.clone();
            let started_at = Instant::now();
            let read = ingest.read(move |view| match view.photo(&id)? {
                Some(photo) if photo.metadata.contents.is_none() => of(&here, view, &photo),
                _ => Ok(None),
            });
            if let Some(contents) = read.await? {
                edits.push(LibraryEdit::ContentsRead(id, Box::new(contents)).encode());
                sleep(started_at.elapsed()).await;
            }
        }
        recorded += edits.len();
        for edits in split_into_groups(edits) {
            send(ingest, edits).await?;
        }
    }
    Ok(recorded)
}

/// The contents of a file from its record, or else read from its original. `None` if neither is available. It blocks.
pub(crate) fn of(ingest: &Ingest, view: &View, photo: &PhotoFile) -> Result<Option<Contents>> {
    let originals = &ingest.stores().originals;
    if photo.metadata.contents.is_some() || !originals.can_read(&photo.id) {
        return Ok(photo.metadata.contents.clone());
    }
    let past = Past::of(view, &photo.id)?;
    let read = read_contents(
        originals,
        photo.id,
        &photo.name,
        past.sidecar(),
        &zone(ingest),
    );
    Ok(read.map(|contents| Contents {
        values: version::checked(contents.values),
        ..contents
    }))
}
