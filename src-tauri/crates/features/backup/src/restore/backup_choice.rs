//! A restore leaves out pending settings. If one of them chose the backup, the household would go back to an earlier
//! one, perhaps unencrypted, or to none. So the backup that it was restored from stays in use.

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

/// Saves this backup as the backup of the library in `root`, if a pending edit has chosen a backup. So may an edit
/// that is missing.
pub(super) async fn keep(
    root: &Path,
    node: &Node,
    store: &BackupStore,
    has_gap: bool,
) -> Result<()> {
    let chooses = |edit| matches!(edit, LibraryEdit::Settings(change) if change.backup.is_some());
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
        is_chosen |= library_edits(&batch).any(chooses);
    }
    let choice = is_chosen.then(|| (store.to_string(), store.is_encrypted()));
    LocalFile::read(root).change(|local| local.restored_from = choice)
}

/// Makes that backup the household's, once this device has made its first change.
pub(crate) struct RecordingBackupChoice;

impl Worker<Backup> for RecordingBackupChoice {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> = Errors::Log("cannot make the restored backup the household's");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household];

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let _alone = backup.state.choosing.lock().await;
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
                .change(|local| local.restored_from = None)?;
        }
        Ok(Next::Change)
    }
}
