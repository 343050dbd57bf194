//! The name under which the ledger records the copies on a backup disk. The disk keeps it at any drive letter and on
//! any PC, because its marker holds it.
//!
//! The name begins with the address at which the household has chosen the backup. Versions before 0.5 count only copies
//! with such a name, and so does a PC that never sees the disk.

use kinfolio_backup_store::BackupStore;
use kinfolio_core::backup_name::{address_of, disk_of};
use kinfolio_core::error::Result;
use kinfolio_node::engine::VotingStatus;

use super::{KnownHousehold, Mark};

/// The household's choice of a backup.
pub(crate) struct Setting {
    pub(crate) address: String,
    /// Whether this device has not opened a backup since somebody made the choice on it.
    pub(crate) is_new: bool,
}

impl KnownHousehold {
    /// The address in the name of the backup that is in `store`. It is noted in the marker if it is the chosen one.
    pub(super) async fn address_in_ledger(
        &self,
        store: &BackupStore,
        mark: &Mark,
        setting: &Setting,
    ) -> Result<String> {
        let found_at = store.to_string();
        let chosen_name = mark.name(&setting.address);
        let is_chosen = match &mark.address {
            Some(noted) if *noted == setting.address || found_at != setting.address => {
                return Ok(noted.clone());
            }
            // The disk of an earlier backup can get the drive letter of today's, and must not take its name.
            Some(_) => setting.is_new || !self.recorded_names().await?.contains(&chosen_name),
            None if found_at == setting.address => true,
            // Without a note it may be the disk of an earlier backup, unless the household has never had another.
            None => self.recorded_names().await?.iter().all(|name| {
                let is_alike = name.starts_with("file:") && disk_of(name) == disk_of(&chosen_name);
                !is_alike || address_of(name) == setting.address
            }),
        };
        if !is_chosen {
            return Ok(mark.address.clone().unwrap_or(found_at));
        }
        self.note_address(store, mark, &setting.address).await;
        Ok(setting.address.clone())
    }

    /// The names of all backups in which the ledger lists an original.
    async fn recorded_names(&self) -> Result<Vec<String>> {
        let catalog = self.catalog.clone();
        let look = move || Ok(catalog.view()?.stored_by_backup()?.into_keys().collect());
        tokio::task::spawn_blocking(look).await?
    }

    /// A restored device writes nothing into the backup before its first change. A disk can be read-only, too. The name
    /// is then found out again at the next opening.
    async fn note_address(&self, store: &BackupStore, mark: &Mark, address: &str) {
        if self.node.is_restored() || self.node.status().standing != VotingStatus::Good {
            return;
        }
        let noted = Mark {
            address: Some(address.to_owned()),
            ..mark.clone()
        };
        // Another disk may have been connected since the marker was read.
        let store = store.clone().guarded(&store.to_string(), true);
        if super::mark_of(&store)
            .await
            .is_ok_and(|now| now.as_ref() == Some(mark))
            && let Err(error) = noted.write(&store, true).await
        {
            tracing::debug!(%error, "the backup's marker may lack its address");
        }
    }
}
