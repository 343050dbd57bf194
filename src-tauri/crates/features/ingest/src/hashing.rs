//! Records the SHA-1 of originals, by which apps ask whether a photo is known. This reads every original once, so it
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
use crate::reread::{devices_ahead, mine};

/// Photos that are looked up and recorded together.
const PAGE: usize = 256;

/// After this time it looks again at photos whose originals were not here, or were left to another device.
const LONG_PAUSE: Duration = Duration::from_secs(900);

#[derive(Default)]
pub(crate) struct Hashing {
    /// The height up to which the changed photos were looked at.
    done: Option<u64>,
    /// When the first photo was left out, and the height before it.
    left_out: Option<(Instant, Option<u64>)>,
    ahead: Vec<DeviceId>,
}

impl Worker<Ingest> for Hashing {
    const WORK: Work = Work::Essential;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Ingest> = Errors::Log("the SHA-1 of photos is not recorded yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalogue, Trigger::Household];
    const COLLECT: Duration = Duration::from_secs(2);

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        if !allows_phones(ingest) || !ingest.belongs() {
            return Ok(Next::Change);
        }
        let ahead = devices_ahead(ingest)?;
        if let Some((_, before)) = self
            .left_out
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
                mine(view, missing, &ahead)?,
                height,
                height == view.height(),
            ))
        });
        let (mut missing, mine, height, is_last) = page.await?;
        for ids in mine.chunks(PAGE) {
            let mut notes = Vec::new();
            for &id in ids {
                let here = ingest.clone();
                let began = Instant::now();
                let sha1 = ingest
                    .tasks()
                    .blocking(move || Ok(sha1(&here, id).ok().flatten()))
                    .await?;
                notes.extend(sha1.map(|sha1| UploadNote::Sha1(id, sha1)));
                sleep(began.elapsed()).await;
            }
            missing -= notes.len();
            if !notes.is_empty() {
                send(ingest, vec![LibraryEdit::Uploads(notes).encode()]).await?;
            }
        }
        if missing > 0 {
            self.left_out.get_or_insert((Instant::now(), done));
        }
        self.done = height;
        Ok(match (is_last, self.left_out) {
            (false, _) => Next::Now,
            (true, Some(_)) => Next::Within(LONG_PAUSE),
            (true, None) => Next::Change,
        })
    }
}

/// `None` if this device's copy is damaged, or the library closes.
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
