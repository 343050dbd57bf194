//! Keeps track of when the backup was last seen. A disk in a drawer can die unnoticed, so its copies make a photo safe
//! only for 90 days after that (`core/copies`).
//!
//! This device saves the time in `backup.json`. Other devices may never see the disk, so they learn it from the ledger,
//! when an original is recorded as verified there.

use std::time::Duration;

use kinfolio_backup_branches::as_store_error;
use kinfolio_backup_store::{BackupStore, BackupStoreError, Contents};
use kinfolio_core::error::Result;
use kinfolio_core::household::peers;
use kinfolio_core::known_backup::KnownBackup;
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_environment::now_ms;

use crate::{Backup, losses, original_check, storing};

/// How long the backup may take to answer. That is enough for a disk to spin up, while a NAS that is off may never
/// answer.
const ANSWER_TIME: Duration = Duration::from_secs(15);

/// The pause between two rounds. While the backup is connected, most rounds send no request to it. A backup that was
/// not seen for [`SEEN_AGE_MS`] is probed in every round.
const PAUSE: Duration = Duration::from_secs(600);

/// The backup is probed again when the saved time is this old.
const SEEN_AGE_MS: u64 = 6 * 3_600_000;
/// An original is verified again when the ledger's newest record of a disk is this old.
const RECORD_AGE_MS: u64 = 30 * 86_400_000;

/// The worker that notes regularly that the backup is still there, and tells the household of a disk that is missed.
pub(crate) struct Watching;

impl Worker<Backup> for Watching {
    const WORK: power::Work = power::Work::Essential;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Backup> = Errors::Log("cannot record whether the backup is still there");
    const TRIGGERS: &'static [Trigger] = &[Trigger::BackupDisk, Trigger::Household];

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        losses::record_missed(backup).await?;
        let Some(name) = backup.connection().name() else {
            return Ok(Next::Change);
        };
        let seen_ms = backup.connection().local().get().seen.get(&name).copied();
        if seen_ms.is_none_or(|ms| now_ms().abs_diff(ms) >= SEEN_AGE_MS) {
            probe(backup).await;
        }
        renew_record(backup, &name).await?;
        Ok(Next::Within(PAUSE))
    }
}

/// What is at the backup's address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Presence {
    /// The backup with this name in the ledger.
    Connected(String),
    /// A disk or a cloud without the backup. It may have been erased.
    Lacking,
    /// Nothing that answers, or no backup is set.
    Away,
}

/// Finds out what is at the backup's address now, and saves the time if it is the backup. The result is `Lacking` if a
/// disk or cloud answers but does not have the backup, and `Away` if nothing answers.
pub(crate) async fn probe(backup: &Backup) -> Presence {
    let found = tokio::time::timeout(ANSWER_TIME, presence(backup)).await;
    let found = found.unwrap_or(Presence::Away);
    if let Presence::Connected(name) = &found {
        let local = backup.connection().local();
        if let Err(error) = local.update(|local| local.seen.extend([(name.clone(), now_ms())])) {
            tracing::warn!(%error, "cannot save when the backup was seen");
        }
    }
    found
}

async fn presence(backup: &Backup) -> Presence {
    let connection = backup.connection();
    let is_cloud = connection
        .address()
        .is_some_and(|at| !at.starts_with("file:"));
    match connection.open().await {
        Some(Ok(store)) => presence_of(&store).await,
        Some(Err(error)) => match as_store_error(&error) {
            Some(BackupStoreError::NoSuchBucket { .. }) if is_cloud => Presence::Lacking,
            _ if connection
                .status()
                .is_some_and(|status| status.is_other_disk) =>
            {
                Presence::Lacking
            }
            _ => Presence::Away,
        },
        None => Presence::Away,
    }
}

/// Asks an open store whether it still holds data. A cloud stays open whatever happens to its files, so being open
/// proves nothing.
async fn presence_of(store: &BackupStore) -> Presence {
    match store.contents().await {
        // Only the marker says which of the household's disks a folder is. A folder without a marker does not count
        // until `disks::ensure_marker` has written one, which happens before originals are stored there.
        Ok(Contents::Plain | Contents::Encrypted) if !store.is_marked() => Presence::Lacking,
        Ok(Contents::Plain | Contents::Encrypted) => Presence::Connected(store.to_string()),
        Ok(Contents::Nothing) | Err(BackupStoreError::NoSuchBucket { .. })
            if !store.is_folder() =>
        {
            Presence::Lacking
        }
        _ => Presence::Away,
    }
}

/// Verifies one original on the disk `name` and records it again, if nothing was recorded there for [`RECORD_AGE_MS`].
/// Devices that never see the disk then know that it still works.
async fn renew_record(backup: &Backup, name: &str) -> Result<()> {
    let disk = {
        let counts = backup.copies().counts.borrow();
        counts.as_ref().and_then(|all| all.disks.get(name).copied())
    };
    let Some((verified_ms, id)) = disk.and_then(|disk| disk.last_verified) else {
        return Ok(());
    };
    let is_due = now_ms().abs_diff(verified_ms) >= RECORD_AGE_MS;
    if !is_due || !backup.may_record() || peers::others(backup).next().is_none() {
        return Ok(());
    }
    // Other work reports what is wrong with the backup.
    let store = backup.connection().open().await.and_then(Result::ok);
    let read = backup.read(move |view| Ok((view.photo(&id)?, view.generation(&id)?)));
    let (Some(store), (Some(photo), generation)) = (store, read.await?) else {
        return Ok(());
    };
    let holder = original_check::holds_now(backup, id, photo.size, verified_ms).await?;
    // Another disk may have been connected in the meantime.
    if holder.as_deref() == Some(name) && store.to_string() == name {
        storing::record_stored(backup, &store, vec![(generation, id)]).await?;
    }
    Ok(())
}
