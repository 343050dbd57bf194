//! Says which photos may need previews.

use kinfolio_chain::{DeviceId, Height};
use kinfolio_edits::ids::FileHash;

use crate::storage::ReadableTable;
use crate::{CatalogError, Snapshot, tables};

/// Methods fail only if the file cannot be read.
impl Snapshot {
    /// Whether a photo's picture still has to be decoded.
    pub fn is_undrawn(&self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self.row(id)?.is_some_and(|row| row.is_undrawn()))
    }

    /// All such photos that a device has added.
    pub fn undrawn(&self, device: DeviceId) -> Result<Vec<FileHash>, CatalogError> {
        let table = self.transaction.open_table(tables::UNDRAWN)?;
        let rows = table.range((&device.0, &[0; 32])..=(&device.0, &[255; 32]))?;
        rows.map(|row| Ok(FileHash(*row?.0.value().1))).collect()
    }

    /// Those of the photos that were added, drawn or read again above a height.
    pub fn read_since(
        &self,
        photos: Vec<FileHash>,
        height: Option<Height>,
    ) -> Result<Vec<FileHash>, CatalogError> {
        let rows = self.rows()?;
        let mut read = Vec::new();
        for id in rows.in_import_order(photos)? {
            let last = rows
                .get(&id)?
                .map(|row| row.drawn.or(row.reread).unwrap_or(row.facts).0);
            read.extend((last > height).then_some(id));
        }
        Ok(read)
    }
}
