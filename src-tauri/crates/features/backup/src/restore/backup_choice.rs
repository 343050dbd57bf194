//! Keeps a restored household on the backup that it was restored from, if the choice of that backup was not decided.
//!
//! For example, a family changes from a disk to an encrypted cloud while one of its two PCs is off, so the setting
//! stays pending. A restore leaves out pending settings. The restored household would therefore go back to the disk,
//! perhaps unencrypted, or have no backup at all.

use std::path::Path;

use kinfolio_backup_store::BackupStore;
use kinfolio_catalog::{LibraryEdit, SettingsChange, library_edits};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::send;
use kinfolio_node::{Node, Positions};

use crate::Backup;
use crate::local::LocalFile;

/// Saves `store` as the backup of the library in `root`, if a pending edit chooses a backup. With `has_gap` it is
/// always saved, because a lost edit may have chosen it.
pub(super) async fn save_if_undecided(
    root: &Path,
    node: &Node,
    store: &BackupStore,
    has_gap: bool,
) -> Result<()> {
    let chooses_backup =
        |edit| matches!(edit, LibraryEdit::Settings(change) if change.backup.is_some());
    let mut is_chosen = has_gap;
    for stored in node
        .waiting(Positions::new())
        .await
        .map_err(LibraryError::Submit)?
        .batches
    {
        let batch = stored
            .read()
            .map_err(|error| LibraryError::Node(node.unreadable_batch(error)))?;
        is_chosen |= library_edits(&batch).any(chooses_backup);
    }
    let choice = is_chosen.then(|| (store.to_string(), store.is_encrypted()));
    LocalFile::read(root).update(|local| local.restored_from = choice)
}

/// The worker that writes the saved choice into the household's settings, after this device's first change.
pub(crate) struct RecordingBackupChoice;

impl Worker<Backup> for RecordingBackupChoice {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> = Errors::Log("cannot make the restored backup the household's");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household];

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let _guard = backup.state.settings_lock.lock().await;
        if let Some((address, is_encrypted)) = backup.connection().local().get().restored_from
            && backup.may_record()
        {
            let change = SettingsChange {
                backup: Some(Some(address)),
                backup_encrypted: Some(is_encrypted),
                ..SettingsChange::default()
            };
            send(
                backup,
                vec![LibraryEdit::Settings(change.checked()?).encode()],
            )
            .await?;
            backup
                .connection()
                .local()
                .update(|local| local.restored_from = None)?;
        }
        Ok(Next::Change)
    }
}
