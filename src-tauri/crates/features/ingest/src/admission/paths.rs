//! Collects what an admission learns about paths on this device, so that later changes of the files can be followed.
//!
//! Paths mean nothing on other devices, so they go into the table of the crate `folders` and not into the ledger.
//! `writing.rs` decides when each part is saved.

use std::path::Path;

use bytes::Bytes;
use kinfolio_catalog::{FileHash, LibraryEdit, version};
use kinfolio_common::platform;
use kinfolio_core::error::Result;
use kinfolio_environment::now_ms;
use kinfolio_folders::{
    CheckedCopy, Imported, Move, PathKey, Reading, SidecarValues, key_of, sidecar_fingerprint,
};
use kinfolio_ingest_pipeline::SourceFile;
use kinfolio_stores::FileInPlace;

use super::unchanged::copy_state;
use crate::sidecars::values_fingerprint;
use crate::{Ingest, sidecars, versions};

/// The changes of the table that are not saved yet.
#[derive(Default)]
pub(super) struct UnsavedPaths {
    /// Files that stay in place and become this device's originals. The ledger has to be told about them.
    in_place: Vec<(FileHash, FileInPlace)>,
    /// Files that stay in place, but whose originals this device can read already. The ledger stays as it is.
    duplicates_in_place: Vec<(FileHash, FileInPlace)>,
    /// The moves of versions in place whose earlier files were at other paths.
    moved: Vec<Move>,
    /// Which original is at each imported path.
    sources: Vec<Reading>,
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
        !self.sources.is_empty()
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
        let files = ingest.stores().folders.files_of(earlier);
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
    /// If the file has two sidecars, their merged values replace `file.values`.
    pub(super) fn queue_source(
        &mut self,
        ingest: &Ingest,
        id: FileHash,
        file: &mut SourceFile,
    ) -> Result<(PathKey, Option<Imported>)> {
        let key = key_of(&file.path);
        let last = ingest.stores().folders.imported_at(&key)?;
        let mut now = last.clone().unwrap_or_else(|| Imported::of(id));
        if file.values.is_some() {
            merge_sidecars(ingest, id, key, file, &mut now.two_sidecars)?;
        }
        let values = file.values.clone().map(version::checked);
        now.id = id;
        now.values = values.as_ref().map_or(0, values_fingerprint);
        now.checked_copy.take_if(|_| file.was_read);
        self.sources.push(Reading {
            path: file.path.clone(),
            key,
            state: file.state,
            sidecars: sidecar_fingerprint(file.sidecars.iter().map(|sidecar| sidecar.state)),
            imported: now,
        });
        Ok((key, last))
    }

    /// Saves where the files in place are, and returns the edits that tell the ledger about them.
    ///
    /// The caller must send these edits in one batch with the records. The device that adds a photo counts as having a
    /// copy of it, and only these edits say that this device has none.
    pub(super) async fn save_in_place(&mut self, ingest: &Ingest) -> Result<Vec<Bytes>> {
        if !self.duplicates_in_place.is_empty() {
            let files = std::mem::take(&mut self.duplicates_in_place);
            let here = ingest.clone();
            let save = move || Ok(here.stores().folders.add(files)?);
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
            here.stores().folders.add(files)?;
            Ok(here.stores().folders.add_moves(moved)?)
        };
        ingest.tasks().blocking(save).await?;
        Ok(LibraryEdit::left_in_place(&ids).into())
    }

    /// Saves what is at the imported paths and in their sidecars. The caller must have sent the batch before.
    pub(super) async fn save_sources(&mut self, ingest: &Ingest) -> Result<()> {
        let here = ingest.clone();
        let mut sources = std::mem::take(&mut self.sources);
        let save = move || {
            for Reading { imported, .. } in &mut sources {
                imported.checked_copy = imported
                    .checked_copy
                    .or_else(|| checked_copy(&here, &imported.id));
            }
            Ok(here.stores().folders.note_imports(sources)?)
        };
        ingest.tasks().blocking(save).await
    }
}

/// The library's copy of an original, which the import has just written or compared with the file. It is noted only
/// where `unchanged.rs` can rely on it. It blocks.
fn checked_copy(ingest: &Ingest, id: &FileHash) -> Option<CheckedCopy> {
    let state = platform::records_each_write().then(|| copy_state(ingest, id))??;
    let at_ms = now_ms();
    Some(CheckedCopy { state, at_ms })
}

/// For a file that has or had two sidecars: sets `file.values` to the photo's recorded values plus what has changed in
/// each sidecar since it said what is `recorded`, and brings that up to date.
fn merge_sidecars(
    ingest: &Ingest,
    id: FileHash,
    key: PathKey,
    file: &mut SourceFile,
    recorded: &mut SidecarValues,
) -> Result<()> {
    if recorded.is_empty() && file.sidecars.len() < 2 {
        return Ok(());
    }
    let earlier = versions::at_path(ingest, &key)?.first().copied();
    let photo = ingest.projection().view().photo(&earlier.unwrap_or(id))?;
    if let Some(known) = photo.and_then(|photo| photo.metadata.contents) {
        file.values = Some(sidecars::merged(known.values, file, recorded));
    }
    *recorded = sidecars::updated(std::mem::take(recorded), file);
    Ok(())
}
