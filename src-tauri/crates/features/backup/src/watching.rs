//! Notes when the backup is seen. Its copies count only for some time after that.

use std::time::Duration;

use kinfolio_backup_branches::as_store_error;
use kinfolio_backup_store::{BackupStore, BackupStoreError, Contents};
use kinfolio_core::error::Result;
use kinfolio_core::household::peers;
use kinfolio_core::services::{KnownBackup, Presence};
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_environment::now_ms;

use crate::{Backup, original_check, storing};

/// Enough for a disk to spin up. A NAS that is off may never answer.
const ANSWER_TIME: Duration = Duration::from_secs(15);

/// The pause between two rounds. Most of them ask nothing of the backup.
const PAUSE: Duration = Duration::from_secs(600);

/// How old this device's own note may become, and how old the ledger's newest record of a disk.
const NOTE_AGE_MS: u64 = 6 * 3_600_000;
const RECORD_AGE_MS: u64 = 30 * 86_400_000;

pub(crate) struct Watching;

impl Worker<Backup> for Watching {
    const WORK: power::Work = power::Work::Essential;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Backup> = Errors::Log("cannot record that the backup is still there");
    const TRIGGERS: &'static [Trigger] = &[Trigger::BackupDisk];

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let Some(name) = backup.connection().name() else {
            return Ok(Next::Change);
        };
        let noted = backup.connection().local().get().seen.get(&name).copied();
        if noted.is_none_or(|ms| now_ms().abs_diff(ms) >= NOTE_AGE_MS) {
            look(backup).await;
        }
        tell_other_devices(backup, &name).await?;
        Ok(Next::Within(PAUSE))
    }
}

/// Finds out what is at the backup's address now, and notes the time if it is the backup.
pub(crate) async fn look(backup: &Backup) -> Presence {
    let found = tokio::time::timeout(ANSWER_TIME, presence(backup)).await;
    let found = found.unwrap_or(Presence::Away);
    if let Presence::Connected(name) = &found {
        let local = backup.connection().local();
        if let Err(error) = local.change(|local| local.seen.extend([(name.clone(), now_ms())])) {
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

/// Opening a folder has read its marker, but a cloud stays open whatever happens to it.
async fn presence_of(store: &BackupStore) -> Presence {
    match store.contents().await {
        // A folder with other files than this device has stored there gets no marker.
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

/// Devices that never see a disk know only its records. So if nothing was stored on it for a month, one of its
/// originals is verified and recorded again.
async fn tell_other_devices(backup: &Backup, name: &str) -> Result<()> {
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
    if holder.as_deref() == Some(name) && store.to_string() == name {
        storing::record_stored(backup, &store, vec![(generation, id)]).await?;
    }
    Ok(())
}
