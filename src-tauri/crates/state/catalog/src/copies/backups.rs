//! What a backup lacks, and what it still holds of purged originals.

use kinfolio_chain::Height;
use kinfolio_edits::ids::FileHash;

use super::Leftovers;
use crate::storage::ReadableTable;
use crate::{CatalogError, Snapshot, tables};

/// Methods fail only if the file cannot be read.
impl Snapshot {
    /// Those of `ids` whose originals are not known to be in the backup, without purged and needless ones. Each
    /// has its generation, see [`Snapshot::generation`].
    pub fn not_stored(
        &self,
        backup: &str,
        ids: &[FileHash],
    ) -> Result<Vec<(FileHash, Height)>, CatalogError> {
        let mut missing = Vec::new();
        for (id, generation) in self.not_stored_with_needless(backup, ids)? {
            if !self.is_needless(&id)? {
                missing.push((id, generation));
            }
        }
        Ok(missing)
    }

    /// The same with the needless ones. No device can store those, but another backup may have them.
    pub fn not_stored_with_needless(
        &self,
        backup: &str,
        ids: &[FileHash],
    ) -> Result<Vec<(FileHash, Height)>, CatalogError> {
        let stored = self.transaction.open_table(tables::STORED)?;
        let mut missing = Vec::new();
        for id in ids {
            if stored.get((&id.0, backup))?.is_some() {
                continue;
            }
            let row = self.row(id)?.filter(|row| row.purged.is_none());
            missing.extend(row.map(|row| (*id, row.generation)));
        }
        Ok(missing)
    }

    /// The generation of a photo: 0, or the height at which it was purged before its file was added again. Copies of
    /// one generation in a backup do not count for the next.
    pub fn generation(&self, id: &FileHash) -> Result<Height, CatalogError> {
        Ok(self.row(id)?.map_or(0, |row| row.generation))
    }

    /// The earliest purged originals that this backup may still hold, from a height on.
    pub fn leftovers(&self, backup: &str, from: Height) -> Result<Option<Leftovers>, CatalogError> {
        let leftovers = self.transaction.open_table(tables::LEFTOVERS)?;
        let mut first: Option<Leftovers> = None;
        for row in leftovers.range((backup, &[0; 32], 0)..=(backup, &[255; 32], u64::MAX))? {
            let (key, since) = row?;
            let (_, id, generation) = key.value();
            let since = since.value();
            let one = (FileHash(*id), generation);
            match &mut first {
                _ if since < from => {}
                Some(first) if first.since == since => first.originals.push(one),
                Some(first) if first.since < since => {}
                _ => {
                    let originals = vec![one];
                    first = Some(Leftovers { since, originals });
                }
            }
        }
        Ok(first)
    }

    /// How often the backup's copy of an original was reported missing or damaged.
    pub fn times_lost(&self, backup: &str, id: &FileHash) -> Result<u64, CatalogError> {
        let losses = self.transaction.open_table(tables::LOSSES)?;
        let times = losses.get((&id.0, backup))?;
        Ok(times.map_or(0, |times| times.value()))
    }
}
