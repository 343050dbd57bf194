//! Deletes purged originals from the backup, each batch once per household.
//!
//! The catalogue lists what to delete: copies that were stored before a purge, and copies from
//! uploads that ended too late. A device claims a batch through the ledger, deletes it, and records
//! that it is gone. If a photo is imported again in the meantime, its new copy has another name in
//! the backup, so a late deletion cannot affect it. The deletion waits for uploads that began
//! before the purge. The ledger orders the claims, so a device that claims an upload after the
//! purge finds that there is nothing to upload.

use std::time::Duration;

use futures_util::{StreamExt, stream};
use kinfolio_backup_branches::{as_store_error, store_error};
use kinfolio_backup_store::{BackupStore, BackupStoreError};
use kinfolio_catalog::{FileHash, Height, Leftovers, LibraryEdit};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::standing;
use kinfolio_core::pending;
use kinfolio_core::services::KnownBackup;
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::purge_conflict::{self, Fate, add_again, fate};
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send};
use kinfolio_environment::now_ms;
use kinfolio_node::MemberStatus;
use kinfolio_node::{TaskName, TaskState};

use crate::claim::{Turn, claim, finish, while_held, whose_turn};
use crate::error::BackupError;
use crate::original_check::original_id;
use crate::work::Work;
use crate::{Backup, bundles, joining, pace, storing};

/// Parallel requests.
const AT_ONCE: usize = 8;

/// Pause while another device has the task, or while it is not decided which one has it.
const LATER: Duration = Duration::from_secs(10);

/// Deletes purged originals from the backup.
#[derive(Default)]
pub(crate) struct Purging {
    /// The task that was claimed last. Further attempts at it add no blocks.
    claimed: Option<TaskName>,
    /// The pause while a batch has to wait.
    pause: Duration,
}

impl Purging {
    /// Waits for other devices. Each attempt costs a cloud some requests, so the pauses grow there.
    fn later(&mut self, backup: &Backup, store: &BackupStore) -> Duration {
        let longest = pace::pause(backup, store, &pace::WAITING_PURGE);
        self.pause = (self.pause * 2).max(LATER).min(longest);
        self.pause
    }
}

impl Worker<Backup> for Purging {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report(Work::Purge, error));
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalogue, Trigger::Household];

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let Some(address) = backup.connection().name() else {
            return Ok(Next::Change);
        };
        let Some((lot, _)) = first(backup, &address).await? else {
            return Ok(Next::Change);
        };
        // Without a quorum no task can be assigned, and a restored device changes nothing by itself.
        if !backup.node().status().quorum {
            return Ok(Next::Within(LATER));
        }
        let mut others = purge_conflict::others(backup);

        let Some(store) = backup.connection().open().await.transpose()? else {
            return Ok(Next::Change);
        };
        if store.to_string() != address {
            // Another disk is connected by now.
            return Ok(Next::Within(LATER));
        }
        // Do not claim work that cannot be done.
        store.reach().await.map_err(store_error)?;
        // Another device may have imported one of the files again, or taken it out of the trash.
        if !bundles::fetch_all(backup, &store).await? || !pending::has_heard_all(backup).await? {
            return Ok(Next::After(self.later(backup, &store)));
        }
        // So may a device on another branch, and the backup may have its only copy.
        if !joining::join_now(backup, &store).await? {
            return Ok(Next::After(self.later(backup, &store)));
        }
        // A device may have left before it was asked.
        others.extend(purge_conflict::others(backup));
        let task = format!(
            "delete purged originals from {address} (block {})",
            lot.since
        );
        let task = TaskName::new(task.as_bytes()).map_err(BackupError::Task)?;
        let is_repeated = self.claimed.as_ref() == Some(&task);
        let turn = if is_repeated {
            whose_turn(backup, &task).await?
        } else {
            claim(backup, &task).await?
        };
        let token = match turn {
            Turn::Ours(token) => Some(token),
            // Any device may delete what remains after the task is done.
            Turn::Done => None,
            Turn::Undecided if is_repeated => None,
            Turn::Theirs | Turn::Undecided => return Ok(Next::Within(self.later(backup, &store))),
        };
        self.claimed = Some(task.clone());
        // Use the catalogue as of the claim: another device may have done the work before.
        backup
            .projection()
            .wait_until_shown(backup.node().tip().height)
            .await?;
        let before = lot.since;
        let (lot, seen) = match first(backup, &address).await? {
            Some((lot, seen)) if lot.since == before => (lot, seen),
            _ => return Ok(Next::Now),
        };
        let count = lot.originals.len();
        let deleting = delete(backup, &store, &address, (lot, seen), &others);
        let gone = while_held(backup, &task, token.filter(|_| !is_repeated), deleting).await?;
        if gone < count {
            // Some are still being uploaded. The claim itself changes the ledger. It must not trigger
            // the next attempt.
            return Ok(Next::After(self.later(backup, &store)));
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

/// The first batch of which not all has to wait, and the ledger height that it is based on.
async fn first(backup: &Backup, address: &str) -> Result<Option<(Leftovers, Height)>> {
    let address = address.to_owned();
    let others = purge_conflict::others(backup);
    let standings = standing::read(backup)?;
    let look = backup.read(move |view| {
        let mut from = 0;
        while let Some(lot) = view.snapshot().leftovers(&address, from)? {
            for (id, _) in &lot.originals {
                if fate(view, &others, &standings, id)? != Fate::Wait {
                    return Ok(Some((lot, view.height().unwrap_or(0))));
                }
            }
            from = lot.since + 1;
        }
        Ok(None)
    });
    look.await
}

/// Deletes a batch, except for originals that are still being uploaded, and records what is gone.
/// Returns their number.
async fn delete(
    backup: &Backup,
    store: &BackupStore,
    address: &str,
    (lot, seen): (Leftovers, Height),
    others: &[MemberStatus],
) -> Result<usize> {
    let mut gone = Vec::with_capacity(lot.originals.len());
    let mut deletions = stream::iter(lot.originals.iter().copied())
        .map(|one| async move { (one, delete_one(backup, store, address, one, others).await) })
        .buffer_unordered(AT_ONCE);
    let mut failed = None;
    while let Some((one, deleted)) = deletions.next().await {
        match deleted {
            Ok(true) => gone.push(one),
            Ok(false) => {}
            Err(error) => {
                let is_about_all = is_about_all(&error);
                failed.get_or_insert(error);
                if is_about_all {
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

fn is_about_all(error: &LibraryError) -> bool {
    as_store_error(error).is_none_or(BackupStoreError::is_about_all)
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

/// Whether this is the backup's only copy of a photo that was imported again, or that somebody edited without knowing
/// of the purge. No device may have that one any more, so it is added again from here.
async fn is_needed(
    backup: &Backup,
    store: &BackupStore,
    id: FileHash,
    generation: Height,
    others: Vec<MemberStatus>,
) -> Result<bool> {
    let name = store.to_string();
    let standings = standing::read(backup)?;
    let look = backup.read(move |view| {
        let is_back = !view.not_stored(&name, &[id])?.is_empty();
        let fate = fate(view, &others, &standings, &id)?;
        Ok((
            is_back || fate == Fate::Wait,
            view.added(&id)?.filter(|_| fate == Fate::Restore),
        ))
    });
    let (stays, rescued) = look.await?;
    let Some(photo) = rescued else {
        return Ok(stays);
    };
    // A device that has the file adds it by itself.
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

/// Records in the ledger what the backup no longer holds.
async fn record(
    backup: &Backup,
    address: &str,
    seen: Height,
    mut gone: Vec<(FileHash, Height)>,
) -> Result<()> {
    gone.sort_unstable_by_key(|(id, generation)| (*generation, *id));
    let of_one_life = gone.chunk_by(|(_, one), (_, other)| one == other);
    let lots = of_one_life.flat_map(|lot| lot.chunks(PHOTOS_PER_PAYLOAD));
    for lot in lots {
        let edit = LibraryEdit::Deleted {
            backup: address.to_owned(),
            originals: lot.iter().map(|(id, _)| *id).collect(),
            generation: lot.first().map_or(0, |(_, generation)| *generation),
            seen,
        };
        send(backup, vec![edit.encode()]).await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests;
