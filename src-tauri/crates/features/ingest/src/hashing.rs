//! A worker that records the SHA-1 of each original.
//!
//! Backup apps on phones ask by SHA-1 whether a photo is known, but the library names originals by SHA-256. Without the
//! SHA-1, a phone would upload again all photos that were imported from a PC. Hashing reads every original once, so it
//! runs only while the household allows phones. The devices share the work as they do in [`crate::reread`].

use std::fs::File;
use std::io::{self, Read};
use std::time::Duration;

use kinfolio_catalog::{DeviceId, FileHash, LibraryEdit, Sha1, UploadNote};
use kinfolio_core::error::Result;
use kinfolio_core::household::settings::allows_phones;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::send;
use ring::digest::{Context, SHA1_FOR_LEGACY_USE_ONLY, SHA256};
use tokio::time::{Instant, sleep};

use crate::Ingest;
use crate::reread::{assigned_here, devices_ahead};

/// The number of photos that are looked up and recorded together.
const PAGE: usize = 256;

/// After this time the worker looks again at photos whose originals were not here, or were left to another device.
const LONG_PAUSE: Duration = Duration::from_secs(900);

#[derive(Default)]
pub(crate) struct Hashing {
    /// The height of the ledger up to which the changed photos were looked at.
    done: Option<u64>,
    /// When the worker first had to skip a photo, and the value of `done` to go back to for that photo.
    first_skipped: Option<(Instant, Option<u64>)>,
    /// The result of [`devices_ahead`] in the last round. When it changes, skipped photos may have become this
    /// device's.
    ahead: Vec<DeviceId>,
}

impl Worker<Ingest> for Hashing {
    const WORK: Work = Work::Essential;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Ingest> = Errors::Log("the SHA-1 of photos is not recorded yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::Household];
    const COLLECT: Duration = Duration::from_secs(2);

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        // `belongs` is false on a restored device, which is no member before its first edit.
        if !allows_phones(ingest) || !ingest.belongs() {
            return Ok(Next::Change);
        }
        let ahead = devices_ahead(ingest);
        if let Some((_, before)) = self
            .first_skipped
            .take_if(|(at, _)| ahead != self.ahead || at.elapsed() >= LONG_PAUSE)
        {
            self.done = before;
        }
        self.ahead.clone_from(&ahead);
        let done = self.done;
        let page = ingest.read(move |view| {
            let (ids, height) = view.snapshot().changed_since(done, PAGE)?;
            let mut missing = Vec::new();
            for id in ids {
                if view.sha1(&id)?.is_none() && view.contains_unpurged(&id)? {
                    missing.push(id);
                }
            }
            Ok((
                missing.len(),
                assigned_here(view, missing, &ahead)?,
                height,
                height == view.height(),
            ))
        });
        let (mut missing, assigned_here, height, is_last) = page.await?;
        for ids in assigned_here.chunks(PAGE) {
            let mut notes = Vec::new();
            for &id in ids {
                let here = ingest.clone();
                let started_at = Instant::now();
                let sha1 = ingest
                    .tasks()
                    .blocking(move || Ok(sha1(&here, id).ok().flatten()))
                    .await?;
                notes.extend(sha1.map(|sha1| UploadNote::Sha1(id, sha1)));
                // Resting as long as the read took leaves the disk to other work.
                sleep(started_at.elapsed()).await;
            }
            missing -= notes.len();
            if !notes.is_empty() {
                send(ingest, vec![LibraryEdit::Uploads(notes).encode()]).await?;
            }
        }
        if missing > 0 {
            self.first_skipped.get_or_insert((Instant::now(), done));
        }
        self.done = height;
        Ok(match (is_last, self.first_skipped) {
            (false, _) => Next::Now,
            (true, Some(_)) => Next::Within(LONG_PAUSE),
            (true, None) => Next::Change,
        })
    }
}

/// Computes the SHA-1 of an original. Returns `None` if the bytes that were read do not have the original's SHA-256,
/// because this device's copy is damaged or the library is closing. It blocks.
fn sha1(ingest: &Ingest, id: FileHash) -> io::Result<Option<Sha1>> {
    let mut file = File::open(ingest.stores().originals.path(&id))?;
    let mut piece = vec![0; 256 << 10];
    let mut sha1 = Context::new(&SHA1_FOR_LEGACY_USE_ONLY);
    let mut sha256 = Context::new(&SHA256);
    while let length @ 1.. = file.read(&mut piece)?
        && !ingest.tasks().closing().is_cancelled()
    {
        sha1.update(&piece[..length]);
        sha256.update(&piece[..length]);
    }
    Ok(sha1
        .finish()
        .as_ref()
        .try_into()
        .ok()
        .filter(|_| sha256.finish().as_ref() == id.0))
}
