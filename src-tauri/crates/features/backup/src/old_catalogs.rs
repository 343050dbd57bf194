//! Deletes the catalogues that versions up to 0.5 have stored in a backup. Nothing reads them, they cost space, and
//! they would keep the captions and names of photos that are purged later.

use std::collections::BTreeSet;

use kinfolio_backup_store::BackupStore;

use crate::Backup;

/// Deletes the old catalogues of each backup once.
#[derive(Default)]
pub(crate) struct OldCatalogs {
    /// The names of the backups that were tried since the library was opened.
    tried: BTreeSet<String>,
}

impl OldCatalogs {
    /// Deletes those in `store`, unless this device has done that before. A failure harms no photo, so it is only
    /// logged. The next attempt is at the next start, because a cloud that refuses deletions charges for each.
    pub(crate) async fn delete_once(&mut self, backup: &Backup, store: &BackupStore) {
        let name = store.to_string();
        let knowledge = &backup.connection().knowledge;
        if knowledge.of(&name).has_no_old_catalogs || !self.tried.insert(name.clone()) {
            return;
        }
        if let Err(error) = store.delete_old_catalogs().await {
            tracing::info!(%error, "old copies of the catalogue may remain in the backup");
        } else if let Err(error) = knowledge.update(&name, |known| known.has_no_old_catalogs = true)
        {
            tracing::debug!(%error, "the backup will be searched for copies of the catalogue again");
        }
    }
}
