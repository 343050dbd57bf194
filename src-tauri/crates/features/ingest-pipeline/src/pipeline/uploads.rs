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

use super::{ImportError, Pipeline, Prepared, advice, is_locked};
use crate::exports::has_name_of_details;
use crate::messages;

impl Pipeline {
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
            self.inspect(source, &stored.id, &name, modified, sidecars)?;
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
        })
    }

    /// The details from an upload whose file is already known, as in [`Outcome::Duplicate`]. Deletes previews that
    /// were made from a damaged original.
    pub fn met_stored(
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
