//! Reads what `replay/removal.rs` has recorded.

use std::collections::BTreeMap;

use kinfolio_chain::{DeviceId, Height};
use kinfolio_edits::ids::FileHash;

use crate::household::read_or_default;
use crate::{CatalogError, Snapshot, tables};

/// Methods fail only if the file cannot be read.
impl Snapshot {
    /// Whether a file is purged, and somebody worked on its photo without knowing of that.
    pub fn is_purge_contested(&self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self
            .row(id)?
            .and_then(|row| row.removal.purge)
            .is_some_and(|purge| purge.is_contested))
    }

    /// The devices that had no copy of a purged file, and have written nothing since they learnt of the purge.
    pub fn unheard_since_purge(&self, id: &FileHash) -> Result<Vec<DeviceId>, CatalogError> {
        let Some(purge) = self.row(id)?.and_then(|row| row.removal.purge) else {
            return Ok(Vec::new());
        };
        let heard: BTreeMap<[u8; 16], Height> = read_or_default(
            &self.transaction.open_table(tables::SETTINGS)?,
            tables::HEARD_KEY,
        )?;
        let unheard = purge
            .without_copy
            .into_iter()
            .filter(|device| heard.get(device) < Some(&purge.by.height));
        Ok(unheard.map(DeviceId).collect())
    }

    /// Whether it is recorded that more than one source has brought a file.
    pub fn is_delivered_again(&self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self
            .row_as_shown(id)?
            .is_some_and(|row| row.removal.is_delivered_again))
    }
}
