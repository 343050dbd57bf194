//! Stores checkpoints in the backup, so that a device restored from it need not replay the whole
//! ledger before it shows photos.
//!
//! One device stores each checkpoint. It claims the task through the ledger, and needs a verified
//! catalogue. The checkpoint is first written to a local file and uploaded, and then its manifest is
//! created. So a manifest always refers to a complete checkpoint. The contents of the last two are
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
use crate::claim::{Turn, claim, finish, may_claim, while_held, whose_turn};
use crate::error::BackupError;
use crate::metered::transfer_to;
use crate::work::Work;
use crate::{Backup, ledger, spool};

/// A new checkpoint must save a device the replay of at least this many edits. Fewer take only a
/// second or two.
const EDITS_MIN: u64 = 20_000;

/// A new checkpoint must also save a device at least one in this many of the ledger's edits.
const PART_MIN: u64 = 4;

/// Pause while another device has the task, or while it is not decided which one has it. A failed
/// claim adds a block, so this does not retry with each block.
const LOOK_AGAIN: Duration = Duration::from_secs(30);

/// Stores checkpoints when they are due. Remembers what is in the backup.
#[derive(Default)]
pub(crate) struct Checkpoints {
    /// The backup.
    of: Option<String>,
    /// The number of the last manifest, and how many edits it saves a device of this version.
    last: Option<(u64, u64)>,
    /// The task that was claimed last. Further attempts at it add no blocks.
    claimed: Option<TaskName>,
}

/// Whether a ledger with this many edits needs a new checkpoint, if the last one saves `last`
/// edits.
fn is_due(edits: u64, last: Option<u64>) -> bool {
    let last = last.unwrap_or(0);
    edits.saturating_sub(last) >= EDITS_MIN.max(last / PART_MIN)
}

impl Worker<Backup> for Checkpoints {
    const WORK: power::Work = power::Work::InternetTransfer;
    const ASKS_POWER_ITSELF: bool = true;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report(Work::Checkpoints, error));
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
        if !backup.power().allows(transfer_to(&store)) {
            return Ok(Next::Change);
        }
        let address = store.to_string();
        if self.of.as_ref() != Some(&address) {
            *self = Self {
                of: Some(address.clone()),
                ..Self::default()
            };
        }
        let saved = |known: &Self| known.last.map(|(_, edits)| edits);
        if !is_due(edits, saved(self)) {
            return Ok(Next::Change);
        }
        self.last = look(backup, &store, self.last.map(|(number, _)| number)).await?;
        if !is_due(edits, saved(self)) {
            clear(backup, &store, self.last.map(|(number, _)| number)).await?;
            return Ok(Next::Change);
        }
        let number = self.last.map_or(0, |(number, _)| number + 1);
        let task = TaskName::new(format!("store checkpoint {number} in {address}").as_bytes());
        let task = task.map_err(BackupError::Task)?;
        let is_repeated = self.claimed.as_ref() == Some(&task);
        let turn = if is_repeated {
            whose_turn(backup, &task).await?
        } else {
            claim(backup, &task).await?
        };
        let token = match turn {
            Turn::Ours(token) => Some(token),
            Turn::Undecided if is_repeated => None,
            // Nobody can claim again a checkpoint that was stored once and is gone.
            Turn::Done if !has_card(&store, number).await? => None,
            Turn::Done | Turn::Theirs | Turn::Undecided => return Ok(Next::After(LOOK_AGAIN)),
        };
        self.claimed = Some(task.clone());
        let storing = store(backup, &store, number, saved(self));
        match while_held(backup, &task, token.filter(|_| !is_repeated), storing).await? {
            Stored::Ours(edits) => self.last = Some((number, edits)),
            Stored::Theirs => {}
            Stored::Unfit => return Ok(Next::After(LOOK_AGAIN)),
        }
        if let Some(token) = token {
            finish(backup, task, token).await?;
        }
        Ok(Next::Change)
    }
}

/// The result of storing a checkpoint.
#[derive(Debug, PartialEq, Eq)]
enum Stored {
    /// This device has stored it. It saves this many edits.
    Ours(u64),
    /// Another device has stored it.
    Theirs,
    /// The catalogue cannot be used for one now.
    Unfit,
}

/// The number of the last manifest, and how many edits it saves. It saves none if its content has an
/// older format or belongs to an abandoned branch.
async fn look(
    backup: &Backup,
    store: &BackupStore,
    noted: Option<u64>,
) -> Result<Option<(u64, u64)>> {
    let Some(number) = last_manifest(store, noted).await? else {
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

async fn has_card(store: &BackupStore, number: u64) -> Result<bool> {
    store.has_card(number).await.map_err(store_error)
}

/// Stores checkpoint `number`, and deletes the ones that it replaces.
async fn store(
    backup: &Backup,
    store: &BackupStore,
    number: u64,
    last: Option<u64>,
) -> Result<Stored> {
    let here = backup.clone();
    let left = backup.tasks().blocking(move || spool::left(&here)).await?;
    let manifest = match left
        .filter(|manifest| manifest.is_legible() && is_due(manifest.edits, last))
    {
        Some(manifest) => manifest,
        None => {
            clear(backup, store, number.checked_sub(1)).await?;
            let here = backup.clone();
            let Some(manifest) = backup.tasks().blocking(move || spool::fill(&here)).await? else {
                return Ok(Stored::Unfit);
            };
            manifest
        }
    };
    // A checkpoint that is ahead of the ledger in the backup is useless.
    ledger::reach(backup, store, manifest.tip.height).await?;
    let bytes = spool::read(backup.layout()).await?;
    if let Err(error) = store.put_content(manifest.content(), bytes).await {
        if let BackupStoreError::Source { .. } = error {
            spool::clear(backup.layout())?;
        }
        return Err(store_error(error));
    }
    let created = store.create_manifest(number, manifest.encode()).await;
    if !created.map_err(store_error)? {
        clear(backup, store, Some(number)).await?;
        return Ok(Stored::Theirs);
    }
    spool::clear(backup.layout())?;
    tracing::info!(number, height = manifest.tip.height, bucket = %store, "stored a checkpoint in the bucket");
    delete_old(store, number).await?;
    Ok(Stored::Ours(manifest.edits))
}

/// Deletes the contents of all checkpoints except the last two.
async fn delete_old(store: &BackupStore, last: u64) -> Result<()> {
    for number in (0..last.saturating_sub(1)).rev() {
        let Some(old) = read_manifest(store, number).await? else {
            break;
        };
        let deleted = store.delete_content(old.content()).await;
        if !deleted.map_err(store_error)? {
            break;
        }
    }
    Ok(())
}

/// Deletes an unfinished checkpoint. If one of the last two manifests, of which `last` is the later
/// one, refers to it, only the local file is deleted.
async fn clear(backup: &Backup, store: &BackupStore, last: Option<u64>) -> Result<()> {
    if !spool::is_there(backup.layout()) {
        return Ok(());
    }
    let here = backup.clone();
    if let Some(ours) = backup.tasks().blocking(move || spool::left(&here)).await? {
        let mut is_named = false;
        for number in last.map_or(0..0, |last| last.saturating_sub(1)..last + 1) {
            let manifest = read_manifest(store, number).await?;
            is_named |= manifest.is_some_and(|manifest| manifest.content() == ours.content());
        }
        if !is_named {
            let deleted = store.delete_content(ours.content()).await;
            deleted.map_err(store_error)?;
        }
    }
    spool::clear(backup.layout())
}

#[cfg(test)]
mod tests;
