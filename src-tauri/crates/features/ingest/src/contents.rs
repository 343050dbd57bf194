//! Records the contents of originals that were added without them, so that their files can be followed. Files in place
//! come first: once another program has written into one, it cannot be read any more. The devices share the others as
//! they do in [`crate::reread`].

use std::time::Duration;

use kinfolio_catalog::{
    Contents, FeatureLevel, FileHash, Height, Kind, LibraryEdit, PhotoFile, View, version,
};
use kinfolio_core::error::Result;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::feature_level;
use kinfolio_core::writing::submit::send;
use kinfolio_stores::read_contents;
use tokio::time::{Instant, sleep};

use crate::Ingest;
use crate::filling_gaps::together;
use crate::reread::{devices_ahead, mine, zone};

/// Photos that are looked up and recorded together.
const PAGE: usize = 256;

/// After this time it looks again at photos whose originals were not here, or were left to another device.
const LONG_PAUSE: Duration = Duration::from_secs(900);

#[derive(Default)]
pub(crate) struct ReadingContents {
    /// Whether the files in place were looked at.
    has_begun: bool,
    /// The height up to which the changed photos were looked at.
    done: Option<Height>,
    /// When the first photo was left out.
    left_out: Option<Instant>,
}

impl Worker<Ingest> for ReadingContents {
    const WORK: Work = Work::Essential;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Ingest> = Errors::Log("the pictures of earlier photos are not hashed yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalogue, Trigger::Household];
    const COLLECT: Duration = Duration::from_secs(1);

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        if !ingest.may_record() || feature_level::level(ingest)? < FeatureLevel::VERSIONS {
            return Ok(Next::Change);
        }
        if self.left_out.is_some_and(|at| at.elapsed() >= LONG_PAUSE) {
            *self = Self::default();
        }
        if !self.has_begun {
            let in_place = Vec::from_iter(ingest.stores().in_place.ids());
            let unread = ingest.read(move |view| unread(view, &in_place)).await?;
            record(ingest, &unread).await?;
            self.has_begun = true;
            ingest.tasks().after_first_photos().await;
        }
        let ahead = devices_ahead(ingest)?;
        let done = self.done;
        let page = ingest.read(move |view| {
            let (ids, height) = view.snapshot().changed_since(done, PAGE)?;
            let unread = unread(view, &ids)?;
            let is_last = height == view.height();
            Ok((unread.len(), mine(view, unread, &ahead)?, height, is_last))
        });
        let (unread, mine, height, is_last) = page.await?;
        if record(ingest, &mine).await? < unread {
            self.left_out.get_or_insert_with(Instant::now);
        }
        self.done = height;
        Ok(match self.left_out {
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

/// Reads one original after the other, and rests as long as that took. Returns how many it has recorded.
async fn record(ingest: &Ingest, ids: &[FileHash]) -> Result<usize> {
    let mut recorded = 0;
    for page in ids.chunks(PAGE) {
        let mut edits = Vec::new();
        for &id in page {
            let here = ingest.clone();
            let began = Instant::now();
            let read = ingest.read(move |view| match view.photo(&id)? {
                Some(photo) if photo.metadata.contents.is_none() => of(&here, view, &photo),
                _ => Ok(None),
            });
            if let Some(contents) = read.await? {
                edits.push(LibraryEdit::ContentsRead(id, Box::new(contents)).encode());
                sleep(began.elapsed()).await;
            }
        }
        recorded += edits.len();
        for edits in together(edits) {
            send(ingest, edits).await?;
        }
    }
    Ok(recorded)
}

/// The contents of a file as they are recorded, or else from its original if that is here. It blocks.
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
