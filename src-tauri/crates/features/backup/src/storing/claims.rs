//! Decides which originals this device stores, and which ones it leaves to another device.

use std::fmt::Write;
use std::time::Duration;

use futures_util::future::join_all;
use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_core::writing::purge_conflict;
use kinfolio_node::{Height, TaskName};
use sha2::{Digest, Sha256};
use tokio::time::Instant;

use crate::Backup;
use crate::claim::{self, Turn, may_claim, whose_turn};
use crate::error::BackupError;
use crate::upload_queue::UploadQueue;

/// Pause when another device has a task. It may have been switched off, and then its claim lapses.
const TAKEN_PAUSE: Duration = Duration::from_secs(20);

/// An original that this device has to store.
#[derive(Clone, Debug)]
pub(super) struct Claimed {
    pub(super) id: FileHash,
    /// Length in bytes.
    pub(super) size: u64,
    /// Its generation, see `Snapshot::generation`.
    pub(super) generation: Height,
    pub(super) task: TaskName,
    /// `None` if it is stored without a claim.
    pub(super) token: Option<Height>,
}

/// The originals that no other device is storing. Postpones the others. This needs no request and writes nothing.
pub(super) async fn free(
    backup: &Backup,
    waiting: &mut UploadQueue,
    address: &str,
    ready: Vec<(FileHash, u64, Height)>,
) -> Result<Vec<Claimed>> {
    if ready.is_empty() {
        return Ok(Vec::new());
    }
    let at = address.to_owned();
    let lost = backup.read(move |catalog| {
        let snapshot = catalog.snapshot();
        let times =
            |(id, size, generation)| Ok((id, size, generation, snapshot.times_lost(&at, &id)?));
        ready.into_iter().map(times).collect::<Result<Vec<_>>>()
    });
    let has_majority = may_claim(backup);
    let levels = backup.projection().view().levels()?;
    let has_older = purge_conflict::others(backup)
        .iter()
        .any(|one| one.reachable && purge_conflict::is_older(&levels, one));
    let turns = lost.await?.into_iter();
    let turns = turns.map(async |(id, size, generation, lost)| {
        let task = task(id, generation, address, lost)?;
        let turn = match has_majority {
            // An older version that takes the photo for purged deletes each new copy.
            _ if has_older && lost > 1 => Turn::Theirs,
            true => whose_turn(backup, &task).await?,
            false => Turn::Undecided,
        };
        let token = None;
        Ok((
            Claimed {
                id,
                size,
                generation,
                task,
                token,
            },
            turn,
        ))
    });
    keep_own(waiting, join_all(turns).await)
}

/// Claims originals, all at once. Postpones those that another device gets.
pub(super) async fn claim(
    backup: &Backup,
    waiting: &mut UploadQueue,
    free: Vec<Claimed>,
) -> Result<Vec<Claimed>> {
    if waiting.is_failing || !may_claim(backup) {
        return Ok(free);
    }
    let turns = free.into_iter().map(async |one| {
        let turn = claim::claim(backup, &one.task).await?;
        Ok((one, turn))
    });
    keep_own(waiting, join_all(turns).await)
}

fn keep_own(
    waiting: &mut UploadQueue,
    turns: Vec<Result<(Claimed, Turn)>>,
) -> Result<Vec<Claimed>> {
    let mut own = Vec::new();
    for turn in turns {
        let (one, turn) = turn?;
        let token = match turn {
            Turn::Ours(token) => Some(token),
            Turn::Undecided => None,
            Turn::Theirs | Turn::Done => {
                waiting.put_off(one.id, Instant::now() + TAKEN_PAUSE);
                continue;
            }
        };
        own.push(Claimed { token, ..one });
    }
    Ok(own)
}

/// Renews the claims on originals that are still being stored.
pub(super) async fn renew(backup: &Backup, held: &[Claimed]) -> Result<()> {
    let renewals = held
        .iter()
        .filter_map(|one| Some(claim::renew(backup, &one.task, one.token?)));
    for renewed in join_all(renewals).await {
        renewed?;
    }
    Ok(())
}

/// The name of the task that stores an original. It changes with each generation, and each time the
/// backup has lost the original.
pub(crate) fn task(id: FileHash, generation: Height, address: &str, lost: u64) -> Result<TaskName> {
    let mut name = match generation {
        0 => format!("store original {id} in {address}"),
        generation => {
            format!("store original {id}, purged at block {generation} before, in {address}")
        }
    };
    if lost > 0 {
        // Writing to a `String` cannot fail.
        let _ = write!(name, ", lost there {lost} times");
    }
    let short = || {
        format!(
            "store original {id}: {}",
            hex::encode(Sha256::digest(&name))
        )
    };
    let task = TaskName::new(name.as_bytes()).or_else(|_| TaskName::new(short().as_bytes()));
    Ok(task.map_err(BackupError::Task)?)
}
