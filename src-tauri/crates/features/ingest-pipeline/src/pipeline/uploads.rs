//! Reads one file that was uploaded, with the sidecars that came with it.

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

use super::{Candidate, ImportError, KnownFile, Pipeline, Prepared, advice, is_locked};
use crate::exports::has_name_of_details;
use crate::messages;

impl Pipeline {
    /// Reads as much of a stored upload as is needed. The arguments are those of [`Pipeline::prepare_stored`].
    pub fn read_upload(
        &self,
        stored: Stored,
        name: &str,
        modified: Option<SystemTime>,
        beside: &[Bytes],
    ) -> Result<Candidate, ImportError> {
        if !self.is_recorded(&stored.id) {
            let prepared = self.prepare_stored(stored, name, modified, beside)?;
            return Ok(Candidate::New(Box::new(prepared)));
        }
        Ok(Candidate::Known(Box::new(KnownFile {
            id: stored.id,
            path: String::new(),
            folder: names::uploaded_folder(name),
            described: self.details_of_known(stored, name, modified, beside)?,
            repaired: stored.repaired,
            in_place: None,
            source: None,
        })))
    }

    /// Reads the metadata of a stored original (an upload) and makes its previews. `name` can start with folders;
    /// `beside` contains the uploaded sidecars. Blocks as long as decoding takes.
    pub fn prepare_stored(
        &self,
        stored: Stored,
        name: &str,
        modified: Option<SystemTime>,
        beside: &[Bytes],
    ) -> Result<Prepared, ImportError> {
        let folder = names::uploaded_folder(name);
        let name = names::uploaded(name);
        let path = self.originals.path(&stored.id);
        let source = Source::new(&path, stored.size, None);
        let sidecars = SidecarDetails::sent(&name, beside).with(self.entry.as_ref());
        let (metadata, mut described) =
            self.inspect(source, &stored.id, &name, modified, sidecars, false)?;
        described.hidden |= is_locked(&path, &name, &folder);
        let is_alone =
            has_name_of_details(Path::new(&name)) && metadata.grouping.variant != Variant::Notes;
        let alone = is_alone.then(|| messages::LIST_ALONE.into());
        Ok(Prepared {
            advice: alone.or_else(|| advice(&path, &name, &folder, &metadata)),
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

    /// The details from an upload whose file is already known, as in [`KnownFile`]. Deletes previews that
    /// were made from a damaged original.
    fn details_of_known(
        &self,
        stored: Stored,
        name: &str,
        modified: Option<SystemTime>,
        beside: &[Bytes],
    ) -> Result<Described, ImportError> {
        if stored.repaired {
            // They may show the damage.
            self.previews.remove(&stored.id)?;
        }
        if beside.is_empty() && self.entry.is_none() {
            return Ok(Described::default());
        }
        let name = names::uploaded(name);
        let source = Source::new(&self.originals.path(&stored.id), stored.size, None);
        let sidecars = SidecarDetails::sent(&name, beside).with(self.entry.as_ref());
        Ok(metadata::duplicate_details(
            source,
            &self.dates(&name, modified),
            sidecars,
        ))
    }
}
