//! Reads the versions of photos, and which files have the same picture.

use kinfolio_edits::ids::FileHash;
use kinfolio_metadata::{PictureEdit, PictureHash};

use crate::storage::ReadableTable;
use crate::unlisted::files_with_picture;
use crate::{CatalogError, Snapshot, tables};

/// Most files that are listed for one picture. Only black frames and the like have more.
const SAME_PICTURE_MAX: usize = 64;

/// Methods fail only if the file cannot be read.
impl Snapshot {
    /// The version that is shown for a file, which is usually the file itself.
    pub fn current(&self, id: &FileHash) -> Result<FileHash, CatalogError> {
        let versions = self.transaction.open_table(tables::VERSIONS)?;
        let current = versions.get(&id.0)?;
        Ok(current.map_or(*id, |current| FileHash(*current.value())))
    }

    /// All versions of a file's photo, the latest one last.
    pub fn versions(&self, id: &FileHash) -> Result<Vec<FileHash>, CatalogError> {
        let row = self.row(&self.current(id)?)?;
        Ok(row
            .map(|row| row.lineage.versions)
            .filter(|versions| !versions.is_empty())
            .unwrap_or_else(|| vec![*id]))
    }

    /// The quarter turns with which a version looks like its photo as that is shown.
    pub fn turns_as_shown(&self, id: &FileHash) -> Result<u8, CatalogError> {
        let Some((own, shown)) = self.row(id)?.zip(self.row(&self.current(id)?)?) else {
            return Ok(0);
        };
        let turns = shown.annotations.adjustments().turns;
        Ok(own
            .reframing_from(&shown)
            .map_or(turns, |by| by.of_turns(turns)))
    }

    /// What has happened to the picture from one version of a photo to another. `None` if one of them is unknown.
    pub fn edit_between(
        &self,
        from: &FileHash,
        to: &FileHash,
    ) -> Result<Option<PictureEdit>, CatalogError> {
        let rows = self.row(from)?.zip(self.row(to)?);
        Ok(rows.map(|(from, to)| from.frame().edit_to(to.frame())))
    }

    /// When one version of a photo was added, in Unix milliseconds. That is unknown while it is pending.
    pub fn version_added_ms(&self, id: &FileHash) -> Result<Option<i64>, CatalogError> {
        Ok(self.row(id)?.and_then(|row| row.added_ms))
    }

    /// Number of versions that are neither shown nor purged.
    pub fn count_other_versions(&self) -> Result<u64, CatalogError> {
        let meta = self.transaction.open_table(tables::META)?;
        let count = meta.get(tables::META_VERSIONS)?;
        Ok(count.map_or(0, |count| count.value()))
    }

    /// The files that have this picture, including hidden and purged ones.
    pub fn with_picture(&self, picture: PictureHash) -> Result<Vec<FileHash>, CatalogError> {
        let pictures = self.transaction.open_table(tables::PICTURES)?;
        files_with_picture(&pictures, picture.0, SAME_PICTURE_MAX)
    }

    /// The files with the picture of this one, including itself. They are hidden if one of them is. Empty for a picture
    /// of one colour.
    pub fn with_picture_of(&self, id: &FileHash) -> Result<Vec<FileHash>, CatalogError> {
        let Some(picture) = self.row(id)?.and_then(|row| row.telling_picture()) else {
            return Ok(Vec::new());
        };
        let pictures = self.transaction.open_table(tables::PICTURES)?;
        files_with_picture(&pictures, picture, usize::MAX)
    }

    /// Those of the files whose contents are not recorded yet, without purged ones.
    pub fn without_contents(&self, ids: &[FileHash]) -> Result<Vec<FileHash>, CatalogError> {
        let rows = self.rows()?;
        let mut unread = Vec::new();
        for id in ids {
            let row = rows.get(id)?;
            if row.is_some_and(|row| row.purged.is_none() && row.version.values_by.is_none()) {
                unread.push(*id);
            }
        }
        Ok(unread)
    }

    /// Whether a photo is in the trash because Tidy up has found it to be a copy.
    pub fn is_tidied_away(&self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self
            .row_as_shown(id)?
            .is_some_and(|row| row.is_tidied_away()))
    }
}
