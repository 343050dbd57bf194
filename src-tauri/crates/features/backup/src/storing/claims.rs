//! Decides which originals this device uploads, and which it leaves to another device. Each original is a task in the
//! ledger (see `claim.rs`). An original that another device has claimed is postponed and not dropped, because that
//! device may be switched off before it finishes.

use std::fmt::Write;
use std::time::Duration;

use futures_util::future::join_all;
use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_node::{Height, TaskName};
use sha2::{Digest, Sha256};
use tokio::time::Instant;

use crate::Backup;
use crate::claim::{self, ClaimStatus, claim_status, may_claim};
use crate::error::BackupError;
use crate::upload_queue::UploadQueue;

/// For how long an original is postponed while another device has its task.
const TAKEN_PAUSE: Duration = Duration::from_secs(20);

/// An original that this device is about to upload.
#[derive(Clone, Debug)]
pub(super) struct Upload {
    pub(super) id: FileHash,
    /// Length in bytes.
    pub(super) size: u64,
    /// Its generation, see `Snapshot::generation`.
    pub(super) generation: Height,
    pub(super) task: TaskName,
    /// The token of the claim, which is the height of the block that granted it. `None` if the original is uploaded
    /// without a claim.
    pub(super) token: Option<Height>,
}

/// Those of the `ready` originals that no other device has claimed. The others are postponed. This sends no request to
/// the backup, and writes nothing to the ledger.
pub(super) async fn unclaimed(
    backup: &Backup,
    queue: &mut UploadQueue,
    address: &str,
    ready: Vec<(FileHash, u64, Height)>,
) -> Result<Vec<Upload>> {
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
    let statuses = lost.await?.into_iter();
    let statuses = statuses.map(async |(id, size, generation, lost)| {
        let task = task(id, generation, address, lost)?;
        let status = if has_majority {
            claim_status(backup, &task).await?
        } else {
            ClaimStatus::Undecided
        };
        let token = None;
        Ok((
            Upload {
                id,
                size,
                generation,
                task,
                token,
            },
            status,
        ))
    });
    keep_own(queue, join_all(statuses).await)
}

/// Claims the originals, all at once, and postpones those that another device gets. Without a majority, and after a
/// failed upload, all are returned without a claim.
pub(super) async fn claim(
    backup: &Backup,
    queue: &mut UploadQueue,
    free: Vec<Upload>,
) -> Result<Vec<Upload>> {
    if queue.is_failing || !may_claim(backup) {
        return Ok(free);
    }
    let statuses = free.into_iter().map(async |upload| {
        let status = claim::claim(backup, &upload.task).await?;
        Ok((upload, status))
    });
    keep_own(queue, join_all(statuses).await)
}

/// Keeps the originals that this device has claimed or that nobody has, and postpones the rest.
fn keep_own(
    queue: &mut UploadQueue,
    statuses: Vec<Result<(Upload, ClaimStatus)>>,
) -> Result<Vec<Upload>> {
    let mut own = Vec::new();
    for status in statuses {
        let (upload, status) = status?;
        let token = match status {
            ClaimStatus::Ours(token) => Some(token),
            ClaimStatus::Undecided => None,
            ClaimStatus::Theirs | ClaimStatus::Done => {
                queue.postpone(upload.id, Instant::now() + TAKEN_PAUSE);
                continue;
            }
        };
        own.push(Upload { token, ..upload });
    }
    Ok(own)
}

/// Renews the claims on originals that are still being stored.
pub(super) async fn renew(backup: &Backup, held: &[Upload]) -> Result<()> {
    let renewals = held
        .iter()
        .filter_map(|upload| Some(claim::renew(backup, &upload.task, upload.token?)));
    for renewed in join_all(renewals).await {
        renewed?;
    }
    Ok(())
}

/// The name of the task that stores an original. A task can be done only once, so the name changes with each
/// generation, and each time that the backup has `lost` the original. All devices must compute the same name.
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
    // A long address can exceed the limit for names, and the name is hashed then.
    let short = || {
        format!(
            "store original {id}: {}",
            hex::encode(Sha256::digest(&name))
        )
    };
    let task = TaskName::new(name.as_bytes()).or_else(|_| TaskName::new(short().as_bytes()));
    Ok(task.map_err(BackupError::Task)?)
}
