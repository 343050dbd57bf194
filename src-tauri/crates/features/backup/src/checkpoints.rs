//! Stores checkpoints in the backup. A checkpoint is a copy of the catalogue, with which a restored device shows photos
//! without replaying the whole ledger first.
//!
//! One device stores each checkpoint. It claims the task through the ledger, and needs a verified catalogue. It writes
//! the content to a local file (`spool`), uploads that, and creates the manifest last. So a manifest always refers to a
//! complete checkpoint, even if the PC was switched off during an upload. The contents of the last two checkpoints are
//! kept.

use std::time::Duration;

use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, BackupStoreError};
use kinfolio_catalog::CHECKPOINT_FORMAT;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_node::TaskName;

use crate::checkpoint_manifest::{last_manifest, read_manifest};
use crate::claim::{ClaimStatus, claim, claim_status, finish, may_claim, with_renewals};
use crate::error::BackupError;
use crate::metered::transfer_kind;
use crate::work::Work;
use crate::{Backup, ledger, spool};

/// A new checkpoint must include at least this many edits more than the last. Fewer are replayed in a second or two.
const EDITS_MIN: u64 = 20_000;

/// The new edits must also be at least the edits of the last checkpoint divided by this, so that a large catalogue is
/// uploaded less often.
const GROWTH_DIVISOR: u64 = 4;

/// The pause while another device has the task, or while the claim is not decided. A failed claim adds a block, so
/// retrying after each block would never end.
const RETRY_PAUSE: Duration = Duration::from_secs(30);

/// The worker that stores a checkpoint when one is due.
#[derive(Default)]
pub(crate) struct Checkpoints {
    /// The name of the backup that the other fields are about.
    backup_name: Option<String>,
    /// The number of the last manifest, and how many edits that checkpoint spares a device of this version.
    last: Option<(u64, u64)>,
    /// The task that was claimed last. It is not claimed again, so that repeated failures add no blocks.
    claimed: Option<TaskName>,
}

/// Whether a ledger with this many edits needs a new checkpoint, if the last checkpoint includes `last` edits.
fn is_due(edits: u64, last: Option<u64>) -> bool {
    let last = last.unwrap_or(0);
    edits.saturating_sub(last) >= EDITS_MIN.max(last / GROWTH_DIVISOR)
}

impl Worker<Backup> for Checkpoints {
    const WORK: power::Work = power::Work::InternetTransfer;
    const ASKS_POWER_ITSELF: bool = true;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report_round(Work::Checkpoints, error));
    const TRIGGERS: &'static [Trigger] = &[Trigger::Ledger, Trigger::Household];
    const COLLECT: Duration = Duration::from_secs(2);
    const PAUSES: (Duration, Duration) = (Duration::from_secs(5), Duration::from_secs(600));

    /// Stores a checkpoint if one is due and no other device is storing it.
    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let edits = backup.node().status().edits;
        if !may_claim(backup) || !is_due(edits, None) {
            return Ok(Next::Change);
        }
        let Some(store) = backup.connection().open().await.transpose()? else {
            return Ok(Next::Change);
        };
        if !backup.power().allows(transfer_kind(&store)) {
            return Ok(Next::Change);
        }
        let address = store.to_string();
        if self.backup_name.as_ref() != Some(&address) {
            *self = Self {
                backup_name: Some(address.clone()),
                ..Self::default()
            };
        }
        let last_edits = |known: &Self| known.last.map(|(_, edits)| edits);
        if !is_due(edits, last_edits(self)) {
            return Ok(Next::Change);
        }
        // Only now is the backup asked: another device may have stored a checkpoint since.
        self.last = find_last(backup, &store, self.last.map(|(number, _)| number)).await?;
        if !is_due(edits, last_edits(self)) {
            discard_unfinished(backup, &store, self.last.map(|(number, _)| number)).await?;
            return Ok(Next::Change);
        }
        let number = self.last.map_or(0, |(number, _)| number + 1);
        let task = TaskName::new(format!("store checkpoint {number} in {address}").as_bytes());
        let task = task.map_err(BackupError::Task)?;
        let is_repeated = self.claimed.as_ref() == Some(&task);
        let status = if is_repeated {
            claim_status(backup, &task).await?
        } else {
            claim(backup, &task).await?
        };
        let token = match status {
            ClaimStatus::Ours(token) => Some(token),
            ClaimStatus::Undecided if is_repeated => None,
            // The task is done but its manifest is gone. Nobody can claim it again, so it is repeated without a claim.
            ClaimStatus::Done if !has_manifest(&store, number).await? => None,
            ClaimStatus::Done | ClaimStatus::Theirs | ClaimStatus::Undecided => {
                return Ok(Next::After(RETRY_PAUSE));
            }
        };
        self.claimed = Some(task.clone());
        let storing = store_checkpoint(backup, &store, number, last_edits(self));
        match with_renewals(backup, &task, token.filter(|_| !is_repeated), storing).await? {
            Outcome::Ours(edits) => self.last = Some((number, edits)),
            Outcome::Theirs => {}
            Outcome::Unfit => return Ok(Next::After(RETRY_PAUSE)),
        }
        if let Some(token) = token {
            finish(backup, task, token).await?;
        }
        Ok(Next::Change)
    }
}

/// The result of storing a checkpoint.
#[derive(Debug, PartialEq, Eq)]
enum Outcome {
    /// This device has stored the checkpoint, which includes this many edits.
    Ours(u64),
    /// Another device was faster.
    Theirs,
    /// The catalogue does not match the chain at the moment.
    Unfit,
}

/// The number of the last manifest, and how many edits that checkpoint spares a restore. That is 0 if the manifest is
/// damaged, has an older format, or belongs to a branch that this chain has left. `hint` shortens the search.
async fn find_last(
    backup: &Backup,
    store: &BackupStore,
    hint: Option<u64>,
) -> Result<Option<(u64, u64)>> {
    let Some(number) = last_manifest(store, hint).await? else {
        return Ok(None);
    };
    let manifest = read_manifest(store, number).await?;
    let Some(manifest) = manifest.filter(|manifest| manifest.format >= CHECKPOINT_FORMAT) else {
        return Ok(Some((number, 0)));
    };
    let block = backup.node().block(manifest.tip.height);
    let block = block.map_err(LibraryError::Node)?;
    let was_left = block.is_some_and(|block| block.hash() != manifest.tip.hash);
    Ok(Some((number, if was_left { 0 } else { manifest.edits })))
}

async fn has_manifest(store: &BackupStore, number: u64) -> Result<bool> {
    store.has_manifest(number).await.map_err(store_error)
}

/// Stores the checkpoint `number`, and deletes those that it replaces. The previous checkpoint includes `last` edits.
async fn store_checkpoint(
    backup: &Backup,
    store: &BackupStore,
    number: u64,
    last: Option<u64>,
) -> Result<Outcome> {
    let here = backup.clone();
    let spooled = backup
        .tasks()
        .blocking(move || spool::existing(&here))
        .await?;
    // The file of an interrupted upload is used again, if it is still worth a checkpoint.
    let manifest =
        match spooled.filter(|manifest| manifest.is_readable() && is_due(manifest.edits, last)) {
            Some(manifest) => manifest,
            None => {
                discard_unfinished(backup, store, number.checked_sub(1)).await?;
                let here = backup.clone();
                let Some(manifest) = backup
                    .tasks()
                    .blocking(move || spool::create(&here))
                    .await?
                else {
                    return Ok(Outcome::Unfit);
                };
                manifest
            }
        };
    // A checkpoint that is ahead of the ledger in the backup is useless.
    ledger::store_up_to(backup, store, manifest.tip.height).await?;
    let bytes = spool::read(backup.layout()).await?;
    if let Err(error) = store.put_content(manifest.content(), bytes).await {
        // The local file is damaged, so the next attempt writes it again.
        if let BackupStoreError::Source { .. } = error {
            spool::clear(backup.layout())?;
        }
        return Err(store_error(error));
    }
    let created = store.create_manifest(number, manifest.encode()).await;
    if !created.map_err(store_error)? {
        discard_unfinished(backup, store, Some(number)).await?;
        return Ok(Outcome::Theirs);
    }
    spool::clear(backup.layout())?;
    tracing::info!(number, height = manifest.tip.height, bucket = %store, "stored a checkpoint in the bucket");
    delete_old(store, number).await?;
    Ok(Outcome::Ours(manifest.edits))
}

/// Deletes the contents of all checkpoints before the number `last - 1`. The manifests stay, so that their numbers have
/// no gap.
async fn delete_old(store: &BackupStore, last: u64) -> Result<()> {
    for number in (0..last.saturating_sub(1)).rev() {
        let Some(old) = read_manifest(store, number).await? else {
            break;
        };
        let deleted = store.delete_content(old.content()).await;
        // An earlier call has deleted this content, and those before it.
        if !deleted.map_err(store_error)? {
            break;
        }
    }
    Ok(())
}

/// Deletes the local file of an unfinished checkpoint, and its content in the backup. The content stays if the manifest
/// `last` or its predecessor refers to it.
async fn discard_unfinished(backup: &Backup, store: &BackupStore, last: Option<u64>) -> Result<()> {
    if !spool::exists(backup.layout()) {
        return Ok(());
    }
    let here = backup.clone();
    if let Some(ours) = backup
        .tasks()
        .blocking(move || spool::existing(&here))
        .await?
    {
        let mut is_referenced = false;
        for number in last.map_or(0..0, |last| last.saturating_sub(1)..last + 1) {
            let manifest = read_manifest(store, number).await?;
            is_referenced |= manifest.is_some_and(|manifest| manifest.content() == ours.content());
        }
        if !is_referenced {
            let deleted = store.delete_content(ours.content()).await;
            deleted.map_err(store_error)?;
        }
    }
    spool::clear(backup.layout())
}

#[cfg(test)]
mod tests;
