//! Collects what an admission learns about paths on this device, so that later changes of the files can be followed.
//!
//! Paths mean nothing on other devices, so they go into this device's own lists and not into the ledger. `writing.rs`
//! decides when each list is saved.

use std::path::{Path, PathBuf};

use bytes::Bytes;
use kinfolio_catalog::{FileHash, LibraryEdit, version};
use kinfolio_core::error::Result;
use kinfolio_core::stores::in_place::{Move, PathKey, key_of};
use kinfolio_ingest_pipeline::SourceFile;
use kinfolio_stores::FileInPlace;

use crate::sidecars::SidecarValues;
use crate::sources::{Source, sidecar_fingerprint, values_fingerprint};
use crate::{Ingest, damaged_files, sidecars, versions};

/// The entries for this device's lists of paths that are not saved yet.
#[derive(Default)]
pub(super) struct UnsavedPaths {
    /// Files that stay in place and become this device's originals. The ledger has to be told about them.
    in_place: Vec<(FileHash, FileInPlace)>,
    /// Files that stay in place, but whose originals this device can read already. The ledger stays as it is.
    duplicates_in_place: Vec<(FileHash, FileInPlace)>,
    /// The moves of versions in place whose earlier files were at other paths.
    moved: Vec<Move>,
    /// Which original is at each imported path.
    sources: Vec<(PathBuf, Source)>,
    /// The values in each sidecar, for the files that have two sidecars.
    sidecars: Vec<(PathKey, SidecarValues)>,
}

impl UnsavedPaths {
    /// The number of files in place that wait to be saved.
    pub(super) fn in_place_count(&self) -> usize {
        self.in_place.len() + self.duplicates_in_place.len()
    }

    /// The number of imported paths that wait to be saved.
    pub(super) fn source_count(&self) -> usize {
        self.sources.len()
    }

    /// Whether [`UnsavedPaths::save_sources`] has anything to save.
    pub(super) fn has_sources(&self) -> bool {
        !self.sources.is_empty() || !self.sidecars.is_empty()
    }

    /// Queues a file in place that becomes this device's original.
    pub(super) fn queue_in_place(&mut self, id: FileHash, file: FileInPlace) {
        self.in_place.push((id, file));
    }

    /// Queues a file in place of a known photo. The file becomes this device's original, unless the device has one.
    pub(super) fn queue_duplicate_in_place(
        &mut self,
        ingest: &Ingest,
        id: FileHash,
        file: FileInPlace,
    ) {
        if ingest.stores().originals.can_read(&id) {
            self.duplicates_in_place.push((id, file));
        } else {
            self.queue_in_place(id, file);
        }
    }

    /// Queues a move to `path`, where the version `id` is, if a file in place of the `earlier` version is gone.
    pub(super) fn queue_move(
        &mut self,
        ingest: &Ingest,
        earlier: &FileHash,
        id: FileHash,
        path: &Path,
    ) {
        let files = ingest.stores().in_place.files_of(earlier);
        // The earlier file was overwritten at its own path, so nothing has moved.
        if files.iter().any(|file| file.path == path) {
            return;
        }
        let gone = files.into_iter().find(|file| !file.path.exists());
        self.moved
            .extend(gone.map(|file| Move::new(id, file.path, Some(path.to_owned()))));
    }

    /// Queues the entry that the original `id` is at the path of `file`. Returns the key of that path, and the entry
    /// that was saved for it before.
    ///
    /// The path also leaves the list of damaged files. If the file has two sidecars, their merged values replace
    /// `file.values`.
    pub(super) fn queue_source(
        &mut self,
        ingest: &Ingest,
        id: FileHash,
        file: &mut SourceFile,
    ) -> Result<(PathKey, Option<Source>)> {
        let key = key_of(&file.path);
        let last = ingest.state.sources.at(ingest.layout(), &key)?;
        damaged_files::forget(ingest, &file.path);
        if file.values.is_some() {
            self.merge_sidecars(ingest, id, key, file)?;
        }
        let values = file.values.clone().map(version::checked);
        let now = Source {
            id,
            sidecar: sidecar_fingerprint(file.sidecars.iter().map(|sidecar| sidecar.state)),
            values: values.as_ref().map_or(0, values_fingerprint),
        };
        if last != Some(now) {
            self.sources.push((file.path.clone(), now));
        }
        Ok((key, last))
    }

    /// For a file that has or had two sidecars: sets `file.values` to the photo's recorded values plus what has changed
    /// in each sidecar, and queues the sidecars' current values for the next comparison.
    fn merge_sidecars(
        &mut self,
        ingest: &Ingest,
        id: FileHash,
        key: PathKey,
        file: &mut SourceFile,
    ) -> Result<()> {
        let before = ingest.state.sidecars.at(ingest.layout(), &key)?;
        if before.is_empty() && file.sidecars.len() < 2 {
            return Ok(());
        }
        let earlier = versions::at_path(ingest, &key)?.first().copied();
        let photo = ingest.projection().view().photo(&earlier.unwrap_or(id))?;
        if let Some(known) = photo.and_then(|photo| photo.metadata.contents) {
            file.values = Some(sidecars::merged(known.values, file, &before));
        }
        let now = sidecars::updated(before.clone(), file);
        self.sidecars.extend((now != before).then_some((key, now)));
        Ok(())
    }

    /// Saves where the files in place are, and returns the edits that tell the ledger about them.
    ///
    /// The caller must send these edits in one batch with the records. The device that adds a photo counts as having a
    /// copy of it, and only these edits say that this device has none.
    pub(super) async fn save_in_place(&mut self, ingest: &Ingest) -> Result<Vec<Bytes>> {
        if !self.duplicates_in_place.is_empty() {
            let files = std::mem::take(&mut self.duplicates_in_place);
            let here = ingest.clone();
            let save = move || here.stores().in_place.add(files);
            ingest.tasks().blocking(save).await?;
        }
        if self.in_place.is_empty() {
            return Ok(Vec::new());
        }
        let here = ingest.clone();
        let files = std::mem::take(&mut self.in_place);
        let moved = std::mem::take(&mut self.moved);
        let ids = Vec::from_iter(files.iter().map(|(id, _)| *id));
        let save = move || {
            here.stores().in_place.add(files)?;
            here.stores().in_place.add_moves(moved)
        };
        ingest.tasks().blocking(save).await?;
        Ok(LibraryEdit::left_in_place(&ids).into())
    }

    /// Saves what is at the imported paths and in their sidecars. The caller must have sent the batch before.
    pub(super) async fn save_sources(&mut self, ingest: &Ingest) -> Result<()> {
        let here = ingest.clone();
        let sources = std::mem::take(&mut self.sources);
        let sidecars = std::mem::take(&mut self.sidecars);
        let save = move || {
            here.state.sidecars.note(here.layout(), sidecars)?;
            here.state.sources.note(here.layout(), &sources)
        };
        ingest.tasks().blocking(save).await
    }
}
