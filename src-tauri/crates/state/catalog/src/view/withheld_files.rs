//! Which stored files are withheld, because they may contain or describe a hidden photo.

use kinfolio_edits::photo::PhotoFile;

use super::View;
use crate::CatalogError;

impl View {
    /// Whether the bytes of a file that the view lists must not be handed out, because it leaves out some photo.
    pub fn withholds_content(&self, file: &PhotoFile) -> Result<bool, CatalogError> {
        if !file.may_be_about_others() || !self.withholds_any()? {
            return Ok(false);
        }
        // The notes of a shown photo are about that photo.
        Ok(self
            .files_of_photo(&file.id)?
            .first()
            .is_none_or(|id| *id == file.id))
    }
}
