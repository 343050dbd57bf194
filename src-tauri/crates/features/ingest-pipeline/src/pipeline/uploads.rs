//! The pipeline's entry point for a single uploaded file, from a browser or a phone. The caller has already stored the
//! original. This module reads its metadata with the sidecars that came with it, and makes its previews.

use std::path::Path;
use std::time::SystemTime;

use bytes::Bytes;
use kinfolio_formats::details::Described;
use kinfolio_formats::names;
use kinfolio_formats::sidecars::SidecarDetails;
use kinfolio_metadata::Variant;
use kinfolio_pixels::source::Source;
use kinfolio_stores::metadata;
use kinfolio_stores::original_store::Stored;

use super::{
    Candidate, ImportError, KnownFile, Pipeline, Prepared, advice, is_from_locked_folder,
    list_state,
};
use crate::exports::has_details_list_name;
use crate::{export_parts, messages};

impl Pipeline {
    /// Reads a stored upload: completely if it is new, and only its sidecars if the ledger has it already. The
    /// arguments are those of [`Pipeline::prepare_stored`].
    pub fn read_upload(
        &self,
        stored: Stored,
        name: &str,
        modified: Option<SystemTime>,
        sidecar_files: &[Bytes],
    ) -> Result<Candidate, ImportError> {
        if !self.is_recorded(&stored.id) {
            let prepared = self.prepare_stored(stored, name, modified, sidecar_files)?;
            return Ok(Candidate::New(Box::new(prepared)));
        }
        Ok(Candidate::Known(Box::new(KnownFile {
            id: stored.id,
            path: String::new(),
            folder: names::uploaded_folder(name),
            described: self.details_of_known(stored, name, modified, sidecar_files)?,
            repaired: stored.repaired,
            in_place: None,
            source: None,
        })))
    }

    /// Reads the metadata of an uploaded original and makes its previews. `name` can start with folders, and
    /// `sidecar_files` has the contents of the uploaded sidecars. Blocks as long as decoding takes.
    pub fn prepare_stored(
        &self,
        stored: Stored,
        name: &str,
        modified: Option<SystemTime>,
        sidecar_files: &[Bytes],
    ) -> Result<Prepared, ImportError> {
        let folder = names::uploaded_folder(name);
        let name = names::uploaded(name);
        let path = self.originals.path(&stored.id);
        let source = Source::new(&path, stored.size, None);
        let sidecars = SidecarDetails::sent(&name, sidecar_files).with(self.entry.as_ref());
        let list = list_state(&sidecars, || export_parts::list_state(Path::new(&folder)));
        let (metadata, mut described) =
            self.inspect(source, &stored.id, &name, modified, sidecars, false)?;
        described.list = list;
        described.hidden |= is_from_locked_folder(&path, &name, &folder);
        // A details list of iCloud that went through `dropped.rs` is marked as notes. Without that mark nobody has read
        // it, so the photos that it hides may be shown, and the receipt warns about that.
        let is_unread_list =
            has_details_list_name(Path::new(&name)) && metadata.grouping.variant != Variant::Notes;
        let list_warning = is_unread_list.then(|| messages::LIST_ALONE.into());
        Ok(Prepared {
            advice: list_warning.or_else(|| advice(&path, &name, &folder, &metadata)),
            path,
            name,
            folder,
            id: stored.id,
            size: stored.size,
            new: stored.new,
            metadata,
            described,
            in_place: None,
            source: None,
        })
    }

    /// The details that the sidecars of a duplicate upload add, as in [`KnownFile`]. If the upload has repaired a
    /// damaged original, its previews are deleted.
    fn details_of_known(
        &self,
        stored: Stored,
        name: &str,
        modified: Option<SystemTime>,
        sidecar_files: &[Bytes],
    ) -> Result<Described, ImportError> {
        if stored.repaired {
            // The previews may show the damage.
            self.previews.remove(&stored.id)?;
        }
        let folder = names::uploaded_folder(name);
        let name = names::uploaded(name);
        let sidecars = SidecarDetails::sent(&name, sidecar_files).with(self.entry.as_ref());
        let list = list_state(&sidecars, || export_parts::list_state(Path::new(&folder)));
        let described = if sidecar_files.is_empty() && self.entry.is_none() {
            Described::default()
        } else {
            let source = Source::new(&self.originals.path(&stored.id), stored.size, None);
            metadata::duplicate_details(source, &self.dates(&name, modified), sidecars)
        };
        Ok(Described { list, ..described })
    }
}
