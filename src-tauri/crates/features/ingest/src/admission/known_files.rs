//! Follows the changes at a path whose file has bytes that the library already knows.
//!
//! That happens in two ways. A program changes only the sidecar, as when Lightroom removes a tag from `IMG_1.xmp`. Or a
//! known file replaces another known file, as when a program takes a rotation back and restores the earlier bytes.
//!
//! An ordinary duplicate only adds details that the photo lacks, so the removed tag would stay on the photo. This
//! module records a change of the file instead, which can also remove and replace values. It must not do that for a
//! mere copy: importing an old backup of a folder must not take back the photos' newer values. `duplicates.rs` calls it
//! for files from paths on this device.

use std::path::Path;

use crate::replacement::{Content, Relation};
use kinfolio_catalog::{
    Contents, FileHash, FileValues, LibraryEdit, PhotoChange, PhotoFile, View, version,
};
use kinfolio_core::error::Result;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_core::reading::labels::may_be_shared;
use kinfolio_core::writing::submit::edit_context;
use kinfolio_folders::Imported;
use kinfolio_formats::Described;
use kinfolio_formats::xmp::packed;
use kinfolio_ingest_pipeline::SourceFile;
use tokio::time::Instant;

use super::Admission;
use crate::sidecars::values_fingerprint;
use crate::versions::{self, EarlierFile, NewFile};
use crate::{Ingest, contents};

/// The change of a file with known bytes: it has replaced another known file, or its sidecar has changed.
struct KnownFileChange {
    /// The file that was at the path before. That is the same file if only the sidecar has changed.
    earlier: EarlierFile,
    /// The contents of the file, if it has replaced another file.
    replacement: Option<Contents>,
    /// Whether the values in the ledger may come from the sidecar of another copy, and not from the one at this path.
    is_second_copy: bool,
}

impl Admission {
    /// Follows a file with known bytes that has come back to a path, or whose sidecar has changed.
    ///
    /// The caller merges `described` into the photo as the details of a further copy. So this function removes the
    /// values from `described` that it has handled as a change of the file.
    pub(super) async fn follow_known(
        &mut self,
        id: FileHash,
        mut source: SourceFile,
        folder: &str,
        described: &mut Described,
    ) -> Result<()> {
        let (key, last) = self.paths.queue_source(&self.ingest, id, &mut source)?;
        // A sidecar that Kinfolio has exported says nothing that the ledger does not know.
        let is_own = described.sidecar.as_deref().is_some_and(packed::is_own);
        let values = source
            .values
            .clone()
            .filter(|_| !is_own)
            .map(version::checked);
        let id_at_path = match versions::at_path(&self.ingest, &key)?.first() {
            Some(id) => Some(*id),
            None => self.moved_version(id, &source.path).await?,
        };
        let is_replacement = id_at_path.is_some_and(|earlier| earlier != id);
        if values.is_none() && !is_replacement {
            return Ok(());
        }
        // The change is recorded already if the path last had the same file with the same values.
        let fingerprint = values.as_ref().map_or(0, values_fingerprint);
        let is_recorded = last
            .as_ref()
            .is_some_and(|last| last.id == id && last.values == fingerprint);
        if !is_recorded {
            let here = self.ingest.clone();
            let location = (source.clone(), folder.to_owned());
            let look = move |view: &View| find_change(&here, view, id, &location, id_at_path, last);
            let Some(found) = self.ingest.read(look).await? else {
                return Ok(());
            };
            self.queue_change(id, found, &source, values.clone(), described)?;
        }
        if let Some(values) = &values {
            let of_sidecars = source
                .sidecars
                .iter()
                .filter_map(|sidecar| sidecar.values.as_ref());
            of_sidecars
                .chain([values])
                .for_each(|values| remove_file_values(described, values));
        }
        Ok(())
    }

    /// Returns the latest version of the file `id`, if that version was in place and is gone. Its file has then moved
    /// to `path` and changed back, and the move is queued.
    async fn moved_version(&mut self, id: FileHash, path: &Path) -> Result<Option<FileHash>> {
        let latest = self.ingest.projection().view().versions(&id)?.pop();
        let Some(latest) = latest.filter(|latest| *latest != id) else {
            return Ok(None);
        };
        let here = self.ingest.clone();
        let is_gone = self
            .ingest
            .tasks()
            .blocking(move || versions::is_gone(&here, &latest));
        if !is_gone.await? {
            return Ok(None);
        }
        self.paths.queue_move(&self.ingest, &latest, id, path);
        Ok(Some(latest))
    }

    /// Queues the edit for the change of a known file, unless the change makes no difference.
    fn queue_change(
        &mut self,
        id: FileHash,
        found: KnownFileChange,
        source: &SourceFile,
        values: Option<FileValues>,
        described: &mut Described,
    ) -> Result<()> {
        let earlier = &found.earlier;
        let own = found.replacement.as_ref().map(|all| all.values.clone());
        let (Some(mut values), Some(before)) = (values.or(own), &earlier.contents) else {
            return Ok(());
        };
        // This sidecar never had the values in the ledger, so it does not remove those that it lacks.
        if found.is_second_copy {
            values = version::checked(values.or(&before.values));
        }
        let sidecar = described.sidecar.as_deref().unwrap_or_default().to_vec();
        let change = self.build_change(earlier, id, values, sidecar);
        let has_difference = change.difference() != PhotoChange::default();
        if !has_difference && found.replacement.is_none() {
            return Ok(());
        }
        if let Some(contents) = found.replacement {
            // This edit has no effect if the contents are recorded already.
            let read = LibraryEdit::ContentsRead(id, Box::new(contents));
            self.batch.attach(read.encode(), Instant::now());
        }
        self.report_overruled(earlier, &change, source)?;
        self.written.completed += u64::from(has_difference);
        // The change carries the sidecar, so the caller must not record it again.
        described.sidecar = None;
        let edit = LibraryEdit::FileChanged(Box::new(change));
        self.batch
            .attach(edit.encode_on(edit_context()), Instant::now());
        Ok(())
    }
}

/// Finds out what the known file `id` has changed from. Returns `None` if the file is only a further copy of its photo,
/// or if the earlier values are unknown.
///
/// `id_at_path` is the original that was at the file's path, and `last` the saved entry for that path.
fn find_change(
    ingest: &Ingest,
    view: &View,
    id: FileHash,
    (source, folder): &(SourceFile, String),
    id_at_path: Option<FileHash>,
    last: Option<Imported>,
) -> Result<Option<KnownFileChange>> {
    let (Some(mut file), Some(replaced)) =
        (view.photo(&id)?, view.photo(&id_at_path.unwrap_or(id))?)
    else {
        return Ok(None);
    };
    let changed_ns = source
        .sidecars
        .iter()
        .map(|sidecar| sidecar.state.modified_ns)
        .max();
    if id_at_path.is_none()
        && !versions::is_at_original_path(ingest, &file, source, folder, changed_ns)?
    {
        return Ok(None);
    }
    let is_replacement = replaced.id != id;
    if is_replacement {
        // Within one photo, only the latest version can be replaced, because a synced copy of the folder may just be
        // catching up. Two photos are joined only if both or neither are in the trash, so that a file never takes a
        // photo out of the trash.
        let is_change = if replaced.current() == file.current() {
            versions::is_latest(&replaced)
        } else {
            replaced.trashed == file.trashed
        };
        if !is_change
            || replaced.purged
            || replaced.current() != file.current() && !may_join(view, &replaced, &file)?
        {
            return Ok(None);
        }
        file.metadata.contents = contents::of(ingest, view, &file)?;
    }
    let content = Content::new(file.size, &file.metadata);
    let mut earlier =
        EarlierFile::without_previews(ingest, view, replaced, NewFile { id, content }, None)?;
    if !is_replacement {
        earlier.relation = Relation::Version;
    } else if earlier.relation != Relation::Version {
        // The pictures differ, so a program has taken an edit back or made it again. That counts only between versions
        // of one photo.
        let edit = view.edit_between(&earlier.photo.id, &id)?;
        let Some(edit) = edit.filter(|_| earlier.photo.current() == file.current()) else {
            return Ok(None);
        };
        earlier.relation = Relation::Edited(edit);
    }
    if earlier.contents.is_none() {
        return Ok(None);
    }
    let is_second_copy = match last {
        Some(last) => !versions::has_had_values(view, &earlier, last.values)?,
        None => false,
    };
    Ok(Some(KnownFileChange {
        earlier,
        replacement: file.metadata.contents.filter(|_| is_replacement),
        is_second_copy,
    }))
}

/// Whether two photos can become one without losing what a person has written. Joining cannot be held or undone, so two
/// photos stay separate if a link may show either.
fn may_join(view: &View, replaced: &PhotoFile, other: &PhotoFile) -> Result<bool> {
    let is_shared = may_be_shared(view, replaced)? || may_be_shared(view, other)?;
    let has_own_text = |photo: &PhotoFile| -> Result<bool> {
        Ok(Past::of(view, &photo.id)?
            .was_set_by_hand(|by| by.caption.is_some() || by.title.is_some()))
    };
    let are_texts_equal = (&replaced.caption, &replaced.title) == (&other.caption, &other.title);
    Ok(!is_shared && (are_texts_equal || !has_own_text(other)?))
}

/// Removes the `values` of a file and its sidecar from `described`.
fn remove_file_values(described: &mut Described, values: &FileValues) {
    described.tags.retain(|tag| !values.tags.contains(tag));
    described
        .people
        .retain(|name| !values.people.contains(name));
    described.caption.take_if(|text| *text == values.caption);
    described.title.take_if(|text| *text == values.title);
    described.rating.take_if(|rating| *rating == values.rating);
    described.favorite &= !values.favorite;
    described
        .taken
        .take_if(|taken| Some(taken.at) == values.taken);
    described
        .position
        .take_if(|at| Some(*at) == values.position);
}
