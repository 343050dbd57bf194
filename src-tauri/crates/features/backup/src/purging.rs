//! Deletes purged originals from the backup. The catalogue lists these *leftovers* in batches, one for each purge:
//! copies that were stored before the purge, and copies whose upload ended after it. A device claims a batch through
//! the ledger, deletes the files, and records that they are gone.
//!
//! The backup may have the last copy, so a deletion waits for everything that could bring the photo back. For example,
//! one PC purges a photo while another PC, out of reach, takes it out of the trash. The worker therefore first takes
//! all pending edits and the work of other branches. It keeps an original that is needed after all.
//!
//! Two rules keep deletions and uploads apart:
//!
//! - A photo that is imported again gets a new generation, and so another name in the backup. A late deletion cannot
//!   hit the new copy.
//! - A deletion waits for an upload that was claimed before the purge. A device that claims an upload after the purge
//!   sees the purge, and uploads nothing.

use std::time::Duration;

use futures_util::{StreamExt, stream};
use kinfolio_backup_branches::{as_store_error, store_error};
use kinfolio_backup_store::{BackupStore, BackupStoreError};
use kinfolio_catalog::{FileHash, Height, Leftovers, LibraryEdit};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::standing;
use kinfolio_core::known_backup::KnownBackup;
use kinfolio_core::pending;
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::purge_conflict::{self, Fate, add_again, fate};
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send};
use kinfolio_environment::now_ms;
use kinfolio_node::MemberStatus;
use kinfolio_node::{TaskName, TaskState};

use crate::claim::{ClaimStatus, claim, claim_status, finish, with_renewals};
use crate::error::BackupError;
use crate::original_check::original_id;
use crate::work::Work;
use crate::{Backup, bundles, joining, pace, storing};

/// This many originals are deleted in parallel.
const DELETIONS_AT_ONCE: usize = 8;

/// The first pause while a batch has to wait, for example for a majority or for another device's claim.
const WAIT_PAUSE: Duration = Duration::from_secs(10);

/// The worker that deletes purged originals from the backup.
#[derive(Default)]
pub(crate) struct Purging {
    /// The task that was claimed last. It is not claimed again, so that repeated attempts add no blocks.
    claimed: Option<TaskName>,
    /// The pause while a batch has to wait.
    pause: Duration,
}

impl Purging {
    /// The next pause while a batch has to wait. Each attempt costs a cloud some requests, so the pauses grow there.
    fn next_pause(&mut self, backup: &Backup, store: &BackupStore) -> Duration {
        let longest = pace::pause(backup, store, &pace::WAITING_PURGE);
        self.pause = (self.pause * 2).max(WAIT_PAUSE).min(longest);
        self.pause
    }
}

impl Worker<Backup> for Purging {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report_round(Work::Purge, error));
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::Household];

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let Some(address) = backup.connection().name() else {
            return Ok(Next::Change);
        };
        let Some((batch, _)) = next_batch(backup, &address).await? else {
            return Ok(Next::Change);
        };
        // Without a quorum no task can be assigned, and a restored device changes nothing by itself.
        if !backup.node().status().quorum {
            return Ok(Next::Within(WAIT_PAUSE));
        }
        let mut others = purge_conflict::others(backup);

        let Some(store) = backup.connection().open().await.transpose()? else {
            return Ok(Next::Change);
        };
        if store.to_string() != address {
            // Another disk is connected by now.
            return Ok(Next::Within(WAIT_PAUSE));
        }
        // Do not claim work that cannot be done.
        store.reach().await.map_err(store_error)?;
        // Another device may have imported one of the files again, or taken it out of the trash.
        if !bundles::fetch_all(backup, &store).await? || !pending::has_heard_all(backup).await? {
            return Ok(Next::After(self.next_pause(backup, &store)));
        }
        // A device on another branch may have done the same, and the backup may have that device's only copy.
        if !joining::adopt_now(backup, &store).await? {
            return Ok(Next::After(self.next_pause(backup, &store)));
        }
        // A device may have gone out of reach before it was asked, so the members are listed as they were before and
        // after.
        others.extend(purge_conflict::others(backup));
        let task = format!(
            "delete purged originals from {address} (block {})",
            batch.since
        );
        let task = TaskName::new(task.as_bytes()).map_err(BackupError::Task)?;
        let is_repeated = self.claimed.as_ref() == Some(&task);
        let status = if is_repeated {
            claim_status(backup, &task).await?
        } else {
            claim(backup, &task).await?
        };
        let token = match status {
            ClaimStatus::Ours(token) => Some(token),
            // Any device may delete what remains after the task is done.
            ClaimStatus::Done => None,
            ClaimStatus::Undecided if is_repeated => None,
            ClaimStatus::Theirs | ClaimStatus::Undecided => {
                return Ok(Next::Within(self.next_pause(backup, &store)));
            }
        };
        self.claimed = Some(task.clone());
        // Use the catalogue as of the claim: another device may have done the work before.
        backup
            .projection()
            .wait_until_shown(backup.node().tip().height)
            .await?;
        let purge_height = batch.since;
        let (batch, seen) = match next_batch(backup, &address).await? {
            Some((batch, seen)) if batch.since == purge_height => (batch, seen),
            _ => return Ok(Next::Now),
        };
        let count = batch.originals.len();
        let deleting = delete(backup, &store, &address, (batch, seen), &others);
        let gone = with_renewals(backup, &task, token.filter(|_| !is_repeated), deleting).await?;
        // Some originals are still being uploaded, or still needed. The pause is fixed, because the block with this
        // device's own claim must not start the next attempt.
        if gone < count {
            return Ok(Next::After(self.next_pause(backup, &store)));
        }
        self.pause = Duration::ZERO;
        if let Some(token) = token {
            finish(backup, task, token).await?;
        }
        tracing::info!(
            count,
            bucket = address,
            "deleted purged originals from the bucket"
        );
        Ok(Next::Now)
    }
}

/// The earliest batch with an original that does not have to wait, and the height of the catalogue that lists it.
async fn next_batch(backup: &Backup, address: &str) -> Result<Option<(Leftovers, Height)>> {
    let address = address.to_owned();
    let others = purge_conflict::others(backup);
    let standings = standing::read(backup)?;
    let read = backup.read(move |view| {
        let mut from = 0;
        while let Some(batch) = view.snapshot().leftovers(&address, from)? {
            for (id, _) in &batch.originals {
                if fate(view, &others, &standings, id)? != Fate::Wait {
                    return Ok(Some((batch, view.height().unwrap_or(0))));
                }
            }
            from = batch.since + 1;
        }
        Ok(None)
    });
    read.await
}

/// Deletes the originals of a batch that [`delete_one`] allows, and records them as gone. Returns their number. After
/// an error, those that were deleted so far are still recorded.
async fn delete(
    backup: &Backup,
    store: &BackupStore,
    address: &str,
    (batch, seen): (Leftovers, Height),
    others: &[MemberStatus],
) -> Result<usize> {
    let mut gone = Vec::with_capacity(batch.originals.len());
    let mut deletions = stream::iter(batch.originals.iter().copied())
        .map(|original| async move {
            (
                original,
                delete_one(backup, store, address, original, others).await,
            )
        })
        .buffer_unordered(DELETIONS_AT_ONCE);
    let mut failed = None;
    while let Some((original, deleted)) = deletions.next().await {
        match deleted {
            Ok(true) => gone.push(original),
            Ok(false) => {}
            Err(error) => {
                let affects_whole_backup = affects_whole_backup(&error);
                failed.get_or_insert(error);
                if affects_whole_backup {
                    break;
                }
            }
        }
    }
    drop(deletions);
    let count = gone.len();
    record(backup, address, seen, gone).await?;
    failed.map_or(Ok(count), Err)
}

/// Whether an error would also hit all other deletions, and not just one file.
fn affects_whole_backup(error: &LibraryError) -> bool {
    as_store_error(error).is_none_or(BackupStoreError::affects_whole_backup)
}

/// Deletes one original. Returns false if it is still being uploaded, or still needed.
async fn delete_one(
    backup: &Backup,
    store: &BackupStore,
    address: &str,
    (id, generation): (FileHash, Height),
    others: &[MemberStatus],
) -> Result<bool> {
    if is_needed(backup, store, id, generation, others.to_vec()).await? {
        return Ok(false);
    }
    let at = address.to_owned();
    let lost = backup.read(move |catalog| Ok(catalog.snapshot().times_lost(&at, &id)?));
    let upload = storing::task(id, generation, address, lost.await?)?;
    let state = backup.node().task(upload).await;
    if let TaskState::Held(holding) = state.map_err(|error| backup.submit_error(error))?
        && !holding.is_lapsed(now_ms())
    {
        return Ok(false);
    }
    let deleted: Result<(), BackupStoreError> =
        store.delete_original(original_id(id, generation)).await;
    deleted.map_err(store_error)?;
    Ok(true)
}

/// Whether a purged original must stay in the backup for now. That is so in three cases:
///
/// - The photo was imported again, and its new generation is not in the backup yet.
/// - Its [`Fate`] is not decided.
/// - Somebody worked on the photo without knowing of the purge. No device may have the file any more, so this function
///   adds the photo again from the backup's copy, if that is intact.
async fn is_needed(
    backup: &Backup,
    store: &BackupStore,
    id: FileHash,
    generation: Height,
    others: Vec<MemberStatus>,
) -> Result<bool> {
    let name = store.to_string();
    let standings = standing::read(backup)?;
    let read = backup.read(move |view| {
        let is_back = !view.not_stored(&name, &[id])?.is_empty();
        let fate = fate(view, &others, &standings, &id)?;
        Ok((
            is_back || fate == Fate::Wait,
            view.added(&id)?.filter(|_| fate == Fate::Restore),
        ))
    });
    let (stays, rescued) = read.await?;
    let Some(photo) = rescued else {
        return Ok(stays);
    };
    // A device that has the file adds the photo again by itself.
    if !backup.stores().originals.can_read(&id) {
        match store
            .verify_original(original_id(id, generation), photo.size)
            .await
        {
            Ok(()) => add_again(backup, photo).await?,
            Err(BackupStoreError::Missing { .. } | BackupStoreError::Damaged { .. }) => {
                return Ok(false);
            }
            Err(error) => return Err(store_error(error)),
        }
    }
    Ok(true)
}

/// Records in the ledger that these originals are deleted, with one edit for each generation. `seen` is the height on
/// which the deletion was based.
async fn record(
    backup: &Backup,
    address: &str,
    seen: Height,
    mut gone: Vec<(FileHash, Height)>,
) -> Result<()> {
    gone.sort_unstable_by_key(|(id, generation)| (*generation, *id));
    let by_generation = gone.chunk_by(|(_, left), (_, right)| left == right);
    let batches = by_generation.flat_map(|same| same.chunks(PHOTOS_PER_PAYLOAD));
    for batch in batches {
        let edit = LibraryEdit::Deleted {
            backup: address.to_owned(),
            originals: batch.iter().map(|(id, _)| *id).collect(),
            generation: batch.first().map_or(0, |(_, generation)| *generation),
            seen,
        };
        send(backup, vec![edit.encode()]).await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests;
