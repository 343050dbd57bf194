//! The worker that uploads originals to the backup. In each round it takes some originals from the [`UploadQueue`],
//! claims their uploads in the ledger so that other devices leave them alone, uploads them, reads them back to check
//! their hashes, and records them as stored.
//!
//! **An original is recorded as stored only after the backup also has the photo's record.** A restore needs both.
//! Otherwise a photo could be called safe, its card be erased and the PC be lost, and the backup would have only a file
//! without a name.
//!
//! Claims keep two PCs from uploading the same file, but storing an original twice does no harm:
//!
//! - After a crash, the claim expires, or the device finds it again as its own. The repeated upload finds the original
//!   already there.
//! - Without a majority nothing can be claimed, and each device uploads what it has.
//! - After a failure nothing is claimed until an upload succeeds, so a failure that repeats adds no blocks.

mod claims;

use std::collections::BTreeSet;
use std::io;
use std::panic::resume_unwind;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use futures_util::future::join_all;
use futures_util::{StreamExt, TryStreamExt, stream};
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, BackupStoreError, Put};
use kinfolio_catalog::{FileHash, LibraryEdit};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::known_backup::KnownBackup;
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send};
use kinfolio_environment::now_ms;
use kinfolio_node::Height;
use tokio::sync::Semaphore;
use tokio::time::Instant;
use tokio_util::task::AbortOnDropHandle;

use crate::claim::{self, RENEW_EVERY};
use crate::disks::{MarkerState, ensure_marker};
use crate::metered::transfer_kind;
use crate::original_check::original_id;
use crate::upload_queue::UploadQueue;
use crate::work::Work;
use crate::{Backup, bundles, new_versions, previews};
pub(crate) use claims::task;
use claims::{Upload, claim, renew, unclaimed};

/// This many large originals are uploaded in parallel. Each uses at most 24 MiB of memory.
const UPLOADS_AT_ONCE: u32 = 3;

/// This many small originals can be uploaded instead of one large original. They mostly wait: for the answers of a
/// cloud, or for syncs, which a disk does together if they come together.
const SMALL_PER_LARGE: u32 = 16;

/// An original is small up to this size, and large from [`SMALL_PER_LARGE`] times as much.
const SMALL_BYTES: u64 = 64 << 10;

/// This many large originals are claimed in one round. While the backup has a problem, only one original is tried.
const CLAIMED_AT_ONCE: u32 = 64;

/// The most originals in one round, however small they are.
const SMALL_CLAIMED_AT_ONCE: usize = 512;

/// How long a stored original may wait to be recorded together with others.
const RECORD_EVERY: Duration = Duration::from_secs(2);

/// The pause before the queue is checked again for postponed originals. An original is postponed while another device
/// has claimed its upload (`storing/claims.rs`).
const POSTPONED_PAUSE: Duration = Duration::from_secs(5);

/// Downloads an original again if it turns out to be damaged on this device, and returns whether that helped. This is
/// the work of `replication`, which builds on this crate.
pub type Repair = Arc<dyn Fn(FileHash) -> BoxFuture<'static, Result<bool>> + Send + Sync>;

/// The worker that uploads the originals that the backup lacks.
pub(crate) struct Storing {
    repair: Repair,
    queue: UploadQueue,
    /// The value of `arrivals` in `round` at the last rescan of the skipped originals. That value adds up the counters
    /// of the ways in which an original can reach this device. Only a change matters: a skipped original may be here
    /// now.
    arrivals: u64,
    /// The count of repaired originals in the last round.
    repaired: u64,
}

impl Storing {
    pub(crate) fn new(repair: Repair) -> Self {
        Self {
            repair,
            queue: UploadQueue::default(),
            arrivals: 0,
            repaired: 0,
        }
    }
}

impl Worker<Backup> for Storing {
    const WORK: power::Work = power::Work::InternetTransfer;
    const ASKS_POWER_ITSELF: bool = true;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report_round(Work::Originals, error));
    const TRIGGERS: &'static [Trigger] = &[
        Trigger::Catalog,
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
        let is_new = self.queue.switch_to(connection.name().as_deref());
        let repaired = *backup.copies().suspects.repairs().borrow();
        // An upload may have failed because the local file was damaged, and that file may be intact now.
        if std::mem::replace(&mut self.repaired, repaired) != repaired {
            self.queue.retry_failed();
            self.queue.mark_all_skipped();
        }
        // The queue has skipped originals that were not on this device. If any original has arrived, they are
        // rescanned.
        let arrivals = connection.status().map_or(0, |status| status.arrived)
            + repaired
            + backup.copies().downloads.borrow().here
            + *backup.stores().folders.arrivals().borrow();
        if self.queue.len() == 0 && std::mem::replace(&mut self.arrivals, arrivals) != arrivals {
            self.queue.rescan_skipped();
        }
        // A new backup is treated like one with a problem, because it is unknown whether it can be reached.
        let after_trouble = is_new || connection.has_trouble(Work::Originals);
        let has_more = upload_some(backup, &self.repair, &mut self.queue, after_trouble).await?;
        Ok(match has_more {
            true => Next::Now,
            // Postponed originals, a rescan or the marker are still to do.
            false
                if self.queue.len() > 0
                    || self.arrivals != arrivals
                    || connection.is_unmarked() =>
            {
                Next::Within(POSTPONED_PAUSE)
            }
            false => Next::Change,
        })
    }
}

/// Claims, uploads and records some originals, or only one `after_trouble`. Returns whether the next round should
/// follow at once.
async fn upload_some(
    backup: &Backup,
    repair: &Repair,
    queue: &mut UploadQueue,
    after_trouble: bool,
) -> Result<bool> {
    let connection = backup.connection();
    let Some(store) = connection.open().await.transpose()? else {
        return Ok(false);
    };
    let address = store.to_string();
    refresh_queue(backup, queue, &address).await?;
    match ensure_marker(backup, &store).await? {
        MarkerState::Present => {}
        MarkerState::JustWritten => return Ok(true),
        MarkerState::Undecided => return Ok(false),
    }
    let is_paused = !store.is_folder() && backup.node().traffic().state().paused;
    if is_paused || !backup.power().allows(transfer_kind(&store)) {
        return Ok(false);
    }
    let limit = if after_trouble {
        1
    } else {
        SMALL_CLAIMED_AT_ONCE
    };
    let mut ready = queue.ready(limit, Instant::now());
    let mut claimed_weight = 0;
    ready.retain(|(_, size, _)| {
        claimed_weight += weight(*size);
        claimed_weight <= CLAIMED_AT_ONCE * SMALL_PER_LARGE
    });
    let free = unclaimed(backup, queue, &address, ready).await?;
    // After trouble the round goes on without uploads, to find out whether the backup can be reached again.
    if free.is_empty() && !after_trouble {
        return Ok(false);
    }
    // The permit keeps the PC awake while it claims. A backup that fails again and again must not prevent sleep.
    let _permit = (!after_trouble).then(|| backup.power().begin(transfer_kind(&store)));
    // Do not claim work that cannot be done.
    store.reach().await.map_err(store_error)?;
    if !backup.may_record() {
        return Ok(false);
    }
    let mut claimed = claim(backup, queue, free).await?;
    if let Some(token) = claimed.iter().filter_map(|original| original.token).max() {
        // A claim's token is the height of the block that granted the claim. Originals that were purged before the
        // claim must not be uploaded (see `purging`), so the catalogue and the queue first catch up to that height.
        backup.projection().wait_until_shown(token).await?;
        refresh_queue(backup, queue, &address).await?;
        claimed.retain(|original| queue.holds(original.id, original.generation));
    }
    if claimed.is_empty() {
        return Ok(false);
    }
    let stored = upload_claimed(backup, repair, queue, &store, claimed).await;
    queue.is_failing = stored.is_err();
    connection.update_status(|status| status.waiting = Some(queue.len()));
    stored.map(|()| true)
}

/// How many small originals an original of this size counts as.
fn weight(size: u64) -> u32 {
    size.div_ceil(SMALL_BYTES).clamp(1, SMALL_PER_LARGE.into()) as u32
}

/// Brings the queue up to date with the catalogue, and shows its counts in the status.
async fn refresh_queue(backup: &Backup, queue: &mut UploadQueue, address: &str) -> Result<()> {
    let here = backup.clone();
    let address = address.to_owned();
    let mut taken = std::mem::take(queue);
    let read = backup.read(move |catalog| {
        let needs_consent = new_versions::needs_consent(&here, catalog)?;
        taken.refresh(catalog, &here.stores().originals, &address, needs_consent)?;
        Ok(taken)
    });
    *queue = read.await?;
    backup.connection().update_status(|status| {
        (status.waiting, status.mean_bytes) = (Some(queue.len()), queue.mean_bytes());
        (status.new_versions, status.new_version_bytes) = queue.awaiting_consent();
    });
    Ok(())
}

/// Uploads the claimed originals, several at a time, and records them every [`RECORD_EVERY`].
///
/// This stops early if the whole backup fails, if traffic is paused, or if the power policy forbids the transfer. The
/// finished uploads are still recorded.
async fn upload_claimed(
    backup: &Backup,
    repair: &Repair,
    queue: &mut UploadQueue,
    store: &BackupStore,
    claimed: Vec<Upload>,
) -> Result<()> {
    assert!(
        store.is_marked(),
        "a folder without a marker has no name under which copies could be recorded"
    );
    let _permit = backup.power().begin(transfer_kind(store));
    let mut held = claimed.clone();
    let mut stored = Vec::new();
    let mut recorded = Instant::now();
    let mut renewal = tokio::time::interval_at(recorded + RENEW_EVERY, RENEW_EVERY);
    let slots = Arc::new(Semaphore::new((UPLOADS_AT_ONCE * SMALL_PER_LARGE) as usize));
    let mut uploads = stream::iter(claimed)
        .map(|original| {
            // Each upload is a task, so that all cores hash and encrypt, and so that uploads go on while others are
            // recorded.
            let here = backup.clone();
            let repair = repair.clone();
            let store = store.clone();
            let slots = Arc::clone(&slots);
            let upload = async move {
                let _slots = slots.acquire_many(weight(original.size)).await;
                upload(&here, &repair, &store, original).await
            };
            AbortOnDropHandle::new(backup.tasks().spawn(upload))
        })
        .buffer_unordered((UPLOADS_AT_ONCE * SMALL_PER_LARGE) as usize);
    let ended = loop {
        let (original, put) = tokio::select! {
            _ = renewal.tick(), if !queue.is_failing => {
                renew(backup, &held).await?;
                continue;
            }
            () = backup.node().traffic().paused(), if !store.is_folder() => break Ok(()),
            () = backup.power().forbids(transfer_kind(store)) => break Ok(()),
            uploaded = uploads.next() => match uploaded {
                Some(Ok(uploaded)) => uploaded,
                Some(Err(ended)) if ended.is_panic() => resume_unwind(ended.into_panic()),
                Some(Err(_)) => break Err(LibraryError::Closing),
                None => break Ok(()),
            },
        };
        match put {
            Ok(()) => stored.push(original),
            Err(error) if error.affects_whole_backup() => break Err(store_error(error)),
            Err(_) if is_file_away(backup, &original.id) => {
                queue.skip(original.id);
                held.retain(|other| other.id != original.id);
            }
            Err(error) => {
                tracing::error!(%error, "an original was not stored in the bucket; it is tried again after a repair or a restart");
                backup
                    .connection()
                    .update_status(|status| status.failed += 1);
                queue.fail(original.id);
                held.retain(|other| other.id != original.id);
            }
        }
        if recorded.elapsed() >= RECORD_EVERY {
            record(backup, queue, store, &mut held, &mut stored).await?;
            recorded = Instant::now();
        }
    };
    drop(uploads);
    record(backup, queue, store, &mut held, &mut stored).await?;
    ended
}

/// Whether an original is a file in place that cannot be read now. Its disk may come back, so that is no failure.
fn is_file_away(backup: &Backup, id: &FileHash) -> bool {
    backup.stores().folders.contains(id) && !backup.stores().originals.can_read(id)
}

/// Uploads an original. If that fails because the local file is damaged, the file is repaired and uploaded again.
async fn upload(
    backup: &Backup,
    repair: &Repair,
    store: &BackupStore,
    original: Upload,
) -> (Upload, Result<(), BackupStoreError>) {
    let put = put(backup, store, &original).await;
    match put {
        Err(error) if !error.affects_whole_backup() => {
            match repair(original.id).await {
                Ok(true) => {
                    let again = self::put(backup, store, &original).await;
                    (original, again)
                }
                // The repair has reported its own error.
                Ok(false) | Err(_) => (original, Err(error)),
            }
        }
        put => (original, put),
    }
}

/// One attempt to upload an original, and its previews if the original is new in the backup.
async fn put(
    backup: &Backup,
    store: &BackupStore,
    original: &Upload,
) -> Result<(), BackupStoreError> {
    let id = original_id(original.id, original.generation);
    let opened = backup
        .stores()
        .originals
        .open_range(&original.id, None)
        .await;
    let put = match opened {
        Ok(file) => {
            let mut bytes = file.stream.map_err(io::Error::other).boxed();
            if !store.is_folder() {
                bytes = backup.node().traffic().upload(bytes);
            }
            store.put_original(id, original.size, bytes).await
        }
        Err(error) => {
            // The backup may have the original already. The store then succeeds without the local file.
            let bytes = stream::iter([Err(io::Error::other(error))]);
            store.put_original(id, original.size, bytes).await
        }
    };
    if put? == Put::New
        && let Err(error) = previews::store(backup, store, original.id, id).await
    {
        // Previews can be drawn from the original, so the upload has still succeeded.
        tracing::debug!(%error, "previews were not stored in the bucket");
    }
    Ok(())
}

/// Records the originals in `stored` in the ledger, marks their tasks as done, and removes them from `stored`, from
/// `held` and from the queue.
async fn record(
    backup: &Backup,
    queue: &mut UploadQueue,
    store: &BackupStore,
    held: &mut Vec<Upload>,
    stored: &mut Vec<Upload>,
) -> Result<()> {
    if stored.is_empty() {
        return Ok(());
    }
    record_stored(
        backup,
        store,
        stored
            .iter()
            .map(|original| (original.generation, original.id))
            .collect(),
    )
    .await?;
    let done = std::mem::take(stored);
    let ids = BTreeSet::from_iter(done.iter().map(|original| original.id));
    held.retain(|original| !ids.contains(&original.id));
    let count = done.len() as u64;
    backup
        .connection()
        .update_status(|status| status.stored += count);
    let finished = done.into_iter().map(async |original| {
        if let Some(token) = original.token {
            claim::finish(backup, original.task, token).await?;
        }
        Ok::<_, LibraryError>(original.id)
    });
    for id in join_all(finished).await {
        queue.forget(id?);
    }
    backup
        .connection()
        .update_status(|status| status.waiting = Some(queue.len()));
    Ok(())
}

/// Records in the ledger that these originals, each with its generation, were verified in the backup.
pub(crate) async fn record_stored(
    backup: &Backup,
    store: &BackupStore,
    mut stored: Vec<(Height, FileHash)>,
) -> Result<()> {
    if stored.is_empty() {
        return Ok(());
    }
    // The photos' records must reach the backup first, see the module's header.
    bundles::flush(backup, store).await?;
    stored.sort_unstable();
    for batch in stored
        .chunk_by(|left, right| left.0 == right.0)
        .flat_map(|batch| batch.chunks(PHOTOS_PER_PAYLOAD))
    {
        let edit = LibraryEdit::Stored {
            backup: store.to_string(),
            originals: batch.iter().map(|(_, id)| *id).collect(),
            generation: batch[0].0,
            verified_ms: now_ms(),
        };
        send(backup, vec![edit.encode()]).await?;
    }
    Ok(())
}
