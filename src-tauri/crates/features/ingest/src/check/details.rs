//! Tells a check whether the library has the details that are kept beside a photo.
//!
//! Somebody imports a folder of scans, and later writes captions in digiKam. The photos' bytes are safe, but deleting
//! the folder would lose the captions. So the check asks what an import would do now, with the import's own rules. A
//! tag that a person has removed in Kinfolio was read, and importing again is always enough to read the rest.

use kinfolio_catalog::{FileHash, PhotoChange};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::edit_context;
use kinfolio_formats::Described;
use kinfolio_messages::Message;

use crate::filling_gaps::{MetadataMerger, change_of};
use crate::{Ingest, messages};

/// The reason to keep the source if the library lacks any of these details of the photo `id`. It blocks.
pub(super) fn unread(
    ingest: &Ingest,
    id: FileHash,
    mut described: Described,
) -> Result<Option<Message>> {
    let has_sidecar = described.sidecar.is_some();
    let overruled = std::mem::take(&mut described.overruled_captions);
    let change = change_of(ingest, described);
    let view = ingest.projection().view();
    if !view.contains(&id)? {
        let has_details = change != PhotoChange::default();
        return Ok(has_details.then(|| messages::DETAILS_UNREAD.into()));
    }
    let mut merger = MetadataMerger::default();
    merger.note(id, String::new(), change, &[]);
    merger.note_overruled(id, "", overruled);
    let merged = merger.edits(&view, edit_context())?;
    if !merged.edits.is_empty() {
        return Ok(Some(messages::DETAILS_UNREAD.into()));
    }
    // An import does not record a second title. The library then has it only if it is in a sidecar that is kept whole.
    let mut differences = merged
        .differing
        .into_iter()
        .flat_map(|remark| remark.messages);
    Ok(differences.next().filter(|_| !has_sidecar))
}
