//! The tables that find the versions of photos, and files with the same picture.

use kinfolio_edits::ids::FileHash;

use super::Tables;
use crate::row::PhotoRow;
use crate::storage::ReadableTable;
use crate::{CatalogError, tables};

impl Tables<'_> {
    /// The version that is shown for a file. Unlike the rows, this is up to date while photos are in the working set.
    pub(crate) fn current(&self, id: &FileHash) -> Result<FileHash, CatalogError> {
        let current = self.versions.get(&id.0)?;
        Ok(current.map_or(*id, |current| FileHash(*current.value())))
    }

    /// Whether any photo has several versions.
    pub(crate) fn has_versions(&self) -> Result<bool, CatalogError> {
        Ok(self.versions.iter()?.next().transpose()?.is_some())
    }

    /// Records which version is shown for a file.
    pub(crate) fn put_current(
        &mut self,
        id: &FileHash,
        current: &FileHash,
    ) -> Result<(), CatalogError> {
        if id == current {
            self.versions.remove(&id.0)?;
        } else {
            self.versions.insert(&id.0, &current.0)?;
        }
        Ok(())
    }

    pub(super) fn put_version(
        &mut self,
        id: &FileHash,
        before: Option<&PhotoRow>,
        now: &PhotoRow,
    ) -> Result<(), CatalogError> {
        if let Some(picture) = &now.version.picture
            && before.is_none_or(|before| before.version.picture.is_none())
        {
            self.pictures.insert((&picture.hash.0, &id.0), ())?;
        }
        let count = |row: &PhotoRow| i64::from(row.purged.is_none() && !row.is_current());
        match count(now) - before.map_or(0, count) {
            0 => Ok(()),
            by => tables::adjust(&mut self.meta, tables::META_VERSIONS, by),
        }
    }
}
