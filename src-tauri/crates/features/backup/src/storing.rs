//! Stores originals in the backup, each once per household.
//!
//! A device claims an original through the ledger, uploads it, reads it back, and records it
//! together with others. Then the task is done. If the process dies in between, its claim expires,
//! or the device finds the claim again as its own. A repeated upload finds the original already
//! there. So a crash costs at most one upload, and storing an original twice does no harm. Without a
//! majority nothing can be claimed, and each device stores what it has. After a failure nothing is
//! claimed either until an upload succeeds, so a failure that repeats adds no blocks.

mod claims;

use std::collections::BTreeSet;
use std::io;
use std::panic::resume_unwind;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use futures_util::{StreamExt, TryStreamExt, stream};
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, BackupStoreError, Put};
use kinfolio_catalog::{FileHash, LibraryEdit};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::services::{KnownBackup, PhotoFiles};
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send};
use kinfolio_environment::now_ms;
use kinfolio_node::Height;
use tokio::sync::Semaphore;
use tokio::time::Instant;
use tokio_util::task::AbortOnDropHandle;

use crate::claim::{self, RENEW_EVERY};
use crate::disks::{Marked, marked};
use crate::metered::transfer_to;
use crate::original_check::original_id;
use crate::upload_queue::UploadQueue;
use crate::work::Work;
use crate::{Backup, bundles, new_versions, previews};
pub(crate) use claims::task;
use claims::{Claimed, claim, free, renew};

/// Parallel uploads of large originals. Each uses at most 24 MiB of memory.
const UPLOADS_AT_ONCE: u32 = 3;

/// So many small originals take the place of a large one. Their time goes to waiting: for answers of a cloud, or for
/// syncs, which a disk does together if they come together.
const SMALL_PER_LARGE: u32 = 16;

/// An original is small up to this size, and large from [`SMALL_PER_LARGE`] times as much.
const SMALL_BYTES: u64 = 64 << 10;

/// Large originals that are claimed together. While the backup has a problem, only one is tried.
const CLAIMED_AT_ONCE: u32 = 64;

/// The same for small ones.
const SMALL_CLAIMED_AT_ONCE: usize = 512;

/// How long a stored original may wait to be recorded together with others.
const RECORD_EVERY: Duration = Duration::from_secs(2);

/// Pause before postponed originals are looked at again.
const POSTPONED_PAUSE: Duration = Duration::from_secs(5);

/// Stores missing originals in the backup.
pub(crate) struct Storing {
    files: Arc<dyn PhotoFiles>,
    waiting: UploadQueue,
    /// How many originals had been downloaded or had come back at the last look.
    downloaded: u64,
    /// How many had been repaired.
    repaired: u64,
}

impl Storing {
    pub(crate) fn new(files: Arc<dyn PhotoFiles>) -> Self {
        Self {
            files,
            waiting: UploadQueue::default(),
            downloaded: 0,
            repaired: 0,
        }
    }
}

impl Worker<Backup> for Storing {
    const WORK: power::Work = power::Work::InternetTransfer;
    const ASKS_POWER_ITSELF: bool = true;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report(Work::Originals, error));
    const TRIGGERS: &'static [Trigger] = &[
        Trigger::Catalogue,
        Trigger::BackupDisk,
        Trigger::Household,
        Trigger::InPlace,
        Trigger::Repair,
    ];

    fn own_changes(backup: &Backup) -> Option<tokio::sync::watch::Receiver<()>> {
        Some(backup.state.versions_allowed.subscribe())
    }

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let connection = backup.connection();
        let is_new = self.waiting.switch_to(connection.name().as_deref());
        let repaired = *backup.copies().suspects.repairs().borrow();
        if std::mem::replace(&mut self.repaired, repaired) != repaired {
            self.waiting.retry_failed();
            self.waiting.doubt_all();
        }
        let downloaded = connection.status().map_or(0, |status| status.arrived)
            + repaired
            + backup.copies().downloads.borrow().here
            + *backup.stores().in_place.arrivals().borrow();
        if self.waiting.len() == 0
            && std::mem::replace(&mut self.downloaded, downloaded) != downloaded
        {
            self.waiting.look_again();
        }
        // At first it is unknown whether the backup is there.
        let after_trouble = is_new || connection.has_trouble(Work::Originals);
        let is_more = round(backup, &self.files, &mut self.waiting, after_trouble).await?;
        Ok(match is_more {
            true => Next::Now,
            // Postponed originals are tried again.
            false
                if self.waiting.len() > 0
                    || self.downloaded != downloaded
                    || connection.is_unmarked() =>
            {
                Next::Within(POSTPONED_PAUSE)
            }
            false => Next::Change,
        })
    }
}

/// Claims, uploads and records some originals, or only one after an error. Returns false if there
/// is nothing to do.
async fn round(
    backup: &Backup,
    files: &Arc<dyn PhotoFiles>,
    waiting: &mut UploadQueue,
    after_trouble: bool,
) -> Result<bool> {
    let connection = backup.connection();
    let Some(store) = connection.open().await.transpose()? else {
        return Ok(false);
    };
    let address = store.to_string();
    look(backup, waiting, &address).await?;
    match marked(backup, &store).await? {
        Marked::Before => {}
        Marked::Now => return Ok(true),
        Marked::NotYet => return Ok(false),
    }
    let is_paused = !store.is_folder() && backup.node().traffic().state().paused;
    if is_paused || !backup.power().allows(transfer_to(&store)) {
        return Ok(false);
    }
    let limit = if after_trouble {
        1
    } else {
        SMALL_CLAIMED_AT_ONCE
    };
    let mut ready = waiting.ready(limit, Instant::now());
    let mut claimed_weight = 0;
    ready.retain(|(_, size, _)| {
        claimed_weight += weight(*size);
        claimed_weight <= CLAIMED_AT_ONCE * SMALL_PER_LARGE
    });
    let free = free(backup, waiting, &address, ready).await?;
    if free.is_empty() && !after_trouble {
        return Ok(false);
    }
    // Claiming takes a moment between two uploads. A backup that fails again and again must not prevent sleep.
    let _permit = (!after_trouble).then(|| backup.power().begin(transfer_to(&store)));
    // Do not claim work that cannot be done.
    store.reach().await.map_err(store_error)?;
    if !backup.may_record() {
        return Ok(false);
    }
    let mut claimed = claim(backup, waiting, free).await?;
    if let Some(token) = claimed.iter().filter_map(|one| one.token).max() {
        // Originals that were purged before the claim are not uploaded: see `purging`.
        backup.projection().wait_until_shown(token).await?;
        look(backup, waiting, &address).await?;
        claimed.retain(|one| waiting.holds(one.id, one.generation));
    }
    if claimed.is_empty() {
        return Ok(false);
    }
    let stored = store(backup, files, waiting, &store, claimed).await;
    waiting.is_failing = stored.is_err();
    connection.note(|status| status.waiting = Some(waiting.len()));
    stored.map(|()| true)
}

/// For how many small originals one of this size counts.
fn weight(size: u64) -> u32 {
    size.div_ceil(SMALL_BYTES).clamp(1, SMALL_PER_LARGE.into()) as u32
}

async fn look(backup: &Backup, waiting: &mut UploadQueue, address: &str) -> Result<()> {
    let here = backup.clone();
    let address = address.to_owned();
    let mut looking = std::mem::take(waiting);
    let looked = backup.read(move |catalog| {
        let need_answer = new_versions::need_answer(&here, catalog)?;
        looking.look(catalog, &here.stores().originals, &address, need_answer)?;
        Ok(looking)
    });
    *waiting = looked.await?;
    backup.connection().note(|status| {
        (status.waiting, status.mean_bytes) = (Some(waiting.len()), waiting.mean_bytes());
        (status.new_versions, status.new_version_bytes) = waiting.unasked();
    });
    Ok(())
}

/// Uploads the claimed originals, several at a time, and records each as soon as it is stored.
async fn store(
    backup: &Backup,
    files: &Arc<dyn PhotoFiles>,
    waiting: &mut UploadQueue,
    store: &BackupStore,
    claimed: Vec<Claimed>,
) -> Result<()> {
    let _permit = backup.power().begin(transfer_to(store));
    let mut held = claimed.clone();
    let mut stored = Vec::new();
    let mut recorded = Instant::now();
    let mut renewal = tokio::time::interval_at(recorded + RENEW_EVERY, RENEW_EVERY);
    let room = Arc::new(Semaphore::new((UPLOADS_AT_ONCE * SMALL_PER_LARGE) as usize));
    let mut uploads = stream::iter(claimed)
        .map(|one| {
            // Each is a task, so that all cores hash and encrypt, and go on while others are recorded.
            let here = backup.clone();
            let files = files.clone();
            let store = store.clone();
            let room = Arc::clone(&room);
            let upload = async move {
                let _room = room.acquire_many(weight(one.size)).await;
                upload(&here, &*files, &store, one).await
            };
            AbortOnDropHandle::new(backup.tasks().spawn(upload))
        })
        .buffer_unordered((UPLOADS_AT_ONCE * SMALL_PER_LARGE) as usize);
    let ended = loop {
        let (one, put) = tokio::select! {
            _ = renewal.tick(), if !waiting.is_failing => {
                renew(backup, &held).await?;
                continue;
            }
            () = backup.node().traffic().paused(), if !store.is_folder() => break Ok(()),
            () = backup.power().forbids(transfer_to(store)) => break Ok(()),
            uploaded = uploads.next() => match uploaded {
                Some(Ok(uploaded)) => uploaded,
                Some(Err(ended)) if ended.is_panic() => resume_unwind(ended.into_panic()),
                Some(Err(_)) => break Err(LibraryError::Closing),
                None => break Ok(()),
            },
        };
        match put {
            Ok(()) => stored.push(one),
            Err(error) if error.is_about_all() => break Err(store_error(error)),
            Err(_) if is_file_away(backup, &one.id) => {
                waiting.skip(one.id);
                held.retain(|other| other.id != one.id);
            }
            Err(error) => {
                tracing::error!(%error, "an original was not stored in the bucket; it is tried again after a repair or a restart");
                backup.connection().note(|status| status.failed += 1);
                waiting.fail(one.id);
                held.retain(|other| other.id != one.id);
            }
        }
        if recorded.elapsed() >= RECORD_EVERY {
            record(backup, waiting, store, &mut held, &mut stored).await?;
            recorded = Instant::now();
        }
    };
    drop(uploads);
    record(backup, waiting, store, &mut held, &mut stored).await?;
    ended
}

/// Whether an original was left in place, and cannot be read there now. It may come back by itself.
fn is_file_away(backup: &Backup, id: &FileHash) -> bool {
    backup.stores().in_place.contains(id) && !backup.stores().originals.can_read(id)
}

/// Uploads an original. If the local file is damaged, it is downloaded again first.
async fn upload(
    backup: &Backup,
    files: &dyn PhotoFiles,
    store: &BackupStore,
    one: Claimed,
) -> (Claimed, Result<(), BackupStoreError>) {
    let put = put(backup, store, &one).await;
    match put {
        Err(error) if !error.is_about_all() => {
            match files.repair_if_damaged(one.id).await {
                Ok(true) => {
                    let again = self::put(backup, store, &one).await;
                    (one, again)
                }
                // The function that found the error has reported it.
                Ok(false) | Err(_) => (one, Err(error)),
            }
        }
        put => (one, put),
    }
}

async fn put(backup: &Backup, store: &BackupStore, one: &Claimed) -> Result<(), BackupStoreError> {
    let id = original_id(one.id, one.generation);
    let opened = backup.stores().originals.open_range(&one.id, None).await;
    let put = match opened {
        Ok(original) => {
            let mut bytes = original.stream.map_err(io::Error::other).boxed();
            if !store.is_folder() {
                bytes = backup.node().traffic().upload(bytes);
            }
            store.put_original(id, one.size, bytes).await
        }
        Err(error) => {
            let bytes = stream::iter([Err(io::Error::other(error))]);
            store.put_original(id, one.size, bytes).await
        }
    };
    if put? == Put::New
        && let Err(error) = previews::store(backup, store, one.id, id).await
    {
        // They can be made from the original.
        tracing::debug!(%error, "previews were not stored in the bucket");
    }
    Ok(())
}

/// Records stored originals together in the ledger, and marks their tasks as done.
async fn record(
    backup: &Backup,
    waiting: &mut UploadQueue,
    store: &BackupStore,
    held: &mut Vec<Claimed>,
    stored: &mut Vec<Claimed>,
) -> Result<()> {
    if stored.is_empty() {
        return Ok(());
    }
    record_stored(
        backup,
        store,
        stored.iter().map(|one| (one.generation, one.id)).collect(),
    )
    .await?;
    let done = std::mem::take(stored);
    let ids = BTreeSet::from_iter(done.iter().map(|one| one.id));
    held.retain(|one| !ids.contains(&one.id));
    let count = done.len() as u64;
    backup.connection().note(|status| status.stored += count);
    let finished = done.into_iter().map(async |one| {
        if let Some(token) = one.token {
            claim::finish(backup, one.task, token).await?;
        }
        Ok::<_, LibraryError>(one.id)
    });
    for id in join_all(finished).await {
        waiting.forget(id?);
    }
    backup
        .connection()
        .note(|status| status.waiting = Some(waiting.len()));
    Ok(())
}

/// Records that originals of these generations were verified in the backup.
pub(crate) async fn record_stored(
    backup: &Backup,
    store: &BackupStore,
    mut stored: Vec<(Height, FileHash)>,
) -> Result<()> {
    if stored.is_empty() {
        return Ok(());
    }
    // A restore brings back only the originals whose records it finds.
    bundles::flush(backup, store).await?;
    stored.sort_unstable();
    for lot in stored
        .chunk_by(|one, other| one.0 == other.0)
        .flat_map(|lot| lot.chunks(PHOTOS_PER_PAYLOAD))
    {
        let edit = LibraryEdit::Stored {
            backup: store.to_string(),
            originals: lot.iter().map(|(_, id)| *id).collect(),
            generation: lot[0].0,
            verified_ms: now_ms(),
        };
        send(backup, vec![edit.encode()]).await?;
    }
    Ok(())
}
