//! Writes the lists that links show.

use kinfolio_edits::merge::Visibility;
use kinfolio_edits::publication::{LinkId, ListEntry};

use super::Tables;
use crate::row::PhotoRow;
use crate::snapshot::records::whole_record;
use crate::{CatalogError, FileHash, PhotoFile, published, row};

impl Tables<'_> {
    /// The entries of a link for any of these versions of a photo.
    pub(crate) fn list_entries(
        &self,
        link: LinkId,
        versions: &[FileHash],
    ) -> Result<Vec<(FileHash, ListEntry)>, CatalogError> {
        let mut entries = Vec::new();
        for file in versions {
            entries
                .extend(published::entry(&self.published, link, file)?.map(|entry| (*file, entry)));
        }
        Ok(entries)
    }

    pub(crate) fn put_list_entry(
        &mut self,
        link: LinkId,
        file: &FileHash,
        entry: &ListEntry,
    ) -> Result<(), CatalogError> {
        let row = row::encode(entry, "published")?;
        Ok(self.published.insert((&link.0, &file.0), &*row)?)
    }

    pub(crate) fn remove_list_entry(
        &mut self,
        link: LinkId,
        file: &FileHash,
    ) -> Result<(), CatalogError> {
        Ok(self.published.remove((&link.0, &file.0))?)
    }

    pub(crate) fn remove_list_entries(&mut self, link: LinkId) -> Result<(), CatalogError> {
        Ok(self
            .published
            .remove_range((&link.0, &[0; 32])..=(&link.0, &[255; 32]))?)
    }

    /// The record of a stored file, without the household's own places.
    pub(crate) fn record(&self, id: &FileHash, row: &PhotoRow) -> Result<PhotoFile, CatalogError> {
        let visibility = Visibility {
            hidden: self.unlisted.is_hidden(id)?,
            archived: false,
        };
        whole_record(&self.edits, row, visibility, &[])
    }

    /// The files that have become hidden since the last call. That includes those with the picture of a hidden photo,
    /// whose rows do not change.
    pub(crate) fn take_newly_hidden(&mut self) -> Vec<FileHash> {
        std::mem::take(&mut self.unlisted.newly_hidden)
    }
}
