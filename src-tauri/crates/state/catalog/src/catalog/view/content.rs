//! Which stored files may contain or describe a hidden photo. Kinfolio does not know what is in an archive, a catalogue
//! or an unknown file, so the rule lists only the files that stay open.

use kinfolio_metadata::{Kind, Variant};

use super::View;
use crate::catalog::CatalogError;
use crate::photo::Photo;

/// The endings of what people write themselves, and of tracks.
const DOCUMENTS: [&str; 14] = [
    "txt", "md", "rtf", "gpx", "doc", "docx", "odt", "xls", "xlsx", "ods", "ppt", "pptx", "odp",
    "pages",
];

impl View {
    /// Whether the bytes of a file that the view lists must not be handed out, because it leaves out some photo.
    pub fn withholds_content(&self, file: &Photo) -> Result<bool, CatalogError> {
        if !file.may_be_about_others() || !self.withholds_any()? {
            return Ok(false);
        }
        // The notes of a shown photo are about that photo.
        Ok(self.item(&file.id)?.first().is_none_or(|id| *id == file.id))
    }
}

impl Photo {
    /// Whether it is a file that may contain or describe other photos of the library.
    pub fn may_be_about_others(&self) -> bool {
        if self.metadata.kind != Kind::File {
            return false;
        }
        let ending = self.name.rsplit_once('.').map_or("", |(_, ending)| ending);
        let is_document = self.metadata.mime.starts_with("audio/")
            || self.metadata.mime == "application/pdf"
            || DOCUMENTS.iter().any(|one| one.eq_ignore_ascii_case(ending));
        !is_document || self.metadata.grouping.variant == Variant::Notes
    }
}
