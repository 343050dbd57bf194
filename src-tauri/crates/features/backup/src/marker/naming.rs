//! Works out the address in a backup disk's name, under which the ledger records the copies on that disk.
//!
//! A disk keeps its name at any drive letter and on any PC, because its marker holds the address. If the name came from
//! the current path, a disk that turns from `E:` into `F:` would look like a new backup, and none of its copies would
//! count.
//!
//! The address is the one at which the household has chosen the backup. A PC that never sees the disk counts only
//! copies with such a name.

use kinfolio_backup_store::BackupStore;
use kinfolio_core::backup_name::{address_of, disk_of};
use kinfolio_core::error::Result;
use kinfolio_node::engine::VotingStatus;

use super::{KnownHousehold, Marker};

/// The household's choice of a backup.
pub(crate) struct Setting {
    /// The address in the household's settings.
    pub(crate) address: String,
    /// Whether this device remembers no backup folder, as right after a person has made the choice on it.
    pub(crate) is_new: bool,
}

impl KnownHousehold {
    /// The address in the name of the backup in `store`. If the disk turns out to be the chosen backup, the chosen
    /// address is written into its marker.
    pub(super) async fn address_in_ledger(
        &self,
        store: &BackupStore,
        marker: &Marker,
        setting: &Setting,
    ) -> Result<String> {
        let found_at = store.to_string();
        let chosen_name = marker.name(&setting.address);
        let is_chosen = match &marker.address {
            // The marker's address stands if it is the chosen address, or if the disk was found somewhere else.
            Some(in_marker) if *in_marker == setting.address || found_at != setting.address => {
                return Ok(in_marker.clone());
            }
            // The disk is at the chosen address, but its marker has another. The disk of an earlier backup can get the
            // drive letter of today's backup, and must not take a name that has records.
            Some(_) => setting.is_new || !self.recorded_names().await?.contains(&chosen_name),
            None if found_at == setting.address => true,
            // A marker without an address may be that of an earlier backup, unless the ledger knows this disk id at no
            // other address.
            None => self.recorded_names().await?.iter().all(|name| {
                let is_alike = name.starts_with("file:") && disk_of(name) == disk_of(&chosen_name);
                !is_alike || address_of(name) == setting.address
            }),
        };
        if !is_chosen {
            return Ok(marker.address.clone().unwrap_or(found_at));
        }
        self.save_address(store, marker, &setting.address).await;
        Ok(setting.address.clone())
    }

    /// The names of all backups in which the ledger lists an original.
    async fn recorded_names(&self) -> Result<Vec<String>> {
        let catalog = self.catalog.clone();
        let read = move || Ok(catalog.view()?.stored_by_backup()?.into_keys().collect());
        tokio::task::spawn_blocking(read).await?
    }

    /// Writes `address` into the marker, if possible. A restored device writes nothing before its first change, and a
    /// disk can be read-only. The name is then worked out again at the next opening.
    async fn save_address(&self, store: &BackupStore, marker: &Marker, address: &str) {
        if self.node.is_restored() || self.node.status().standing != VotingStatus::Good {
            return;
        }
        let updated = Marker {
            address: Some(address.to_owned()),
            ..marker.clone()
        };
        // Another disk may have been connected since the marker was read.
        let store = store.clone().guarded(&store.to_string(), true);
        if super::read_marker(&store)
            .await
            .is_ok_and(|current| current.as_ref() == Some(marker))
            && let Err(error) = updated.write(&store, true).await
        {
            tracing::debug!(%error, "the backup's marker may lack its address");
        }
    }
}
