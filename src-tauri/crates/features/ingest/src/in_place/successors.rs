//! Finds the files in the folders in place that have to be imported because another program has changed them.
//!
//! That is a file that has overwritten a listed one, or a file that was both moved and changed. `scanning.rs` imports
//! them, and admission decides what each is. Everything here blocks.

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, PhotoFile, View};
use kinfolio_core::error::Result;
use kinfolio_folders::{Absence, Decision, Instead, Trace, key_of};
use kinfolio_ingest_pipeline::arriving;
use kinfolio_stores::metadata::picture_at;

use crate::{Ingest, damaged_files};

/// The files that these absent ones have become. `untraced` are the absent originals that were already searched for as
/// moved and changed files.
pub(crate) fn of(
    ingest: &Ingest,
    view: &View,
    absences: Vec<Absence>,
    untraced: &mut BTreeSet<FileHash>,
) -> Result<BTreeSet<PathBuf>> {
    // Encrypted files are listed as damaged first, so that the later steps see them as such.
    note_encrypted(ingest, &absences)?;
    let before = std::mem::take(untraced);
    let mut paths = BTreeSet::new();
    for absence in absences {
        let id = absence.file.id;
        if is_wanted(ingest, view, &absence)? {
            paths.extend(absence.is_successor_ready.then_some(absence.file.path));
        } else if absence.instead == Instead::Nothing
            && ingest.may_record()
            && untraced.insert(id)
            && !before.contains(&id)
        {
            paths.extend(moved_and_changed(ingest, view, id)?);
        }
    }
    Ok(paths)
}

/// Whether the file that has overwritten an absent file has to be imported.
///
/// A version of the photo is imported. Another picture is imported only if the library does not know it and the earlier
/// photo is not in the trash. Files that are damaged, purged or already imported from this path are not.
pub(super) fn is_wanted(ingest: &Ingest, view: &View, absence: &Absence) -> Result<bool> {
    let Instead::File(now) = absence.instead else {
        return Ok(false);
    };
    let (earlier, path) = (absence.file.id, &absence.file.path);
    // A person who has later imported the file as a copy does not expect its changes to be followed. But if the file
    // was missed, the library's copy may only be a download, because somebody opened the photo just after its file was
    // overwritten.
    let folder = ingest.stores().folders.folder(absence.file.folder());
    let is_followed = folder.is_some_and(|status| status.folder.following.is_some());
    let is_imported_as_copy = absence.file.decision() == Decision::Listed
        && !is_followed
        && ingest.stores().originals.holds(&earlier)
        && !ingest.stores().folders.was_missed(&earlier)
        && ingest.stores().folders.trace(&earlier, path) == Trace::Written;
    if is_imported_as_copy || ingest.stores().folders.is_damaged(path) {
        return Ok(false);
    }
    let imported = ingest.stores().folders.imported_at(&key_of(path))?;
    let is_known = view.contains(&now)?;
    let is_done = is_known && imported.is_some_and(|last| last.id == now);
    let Some(photo) = view.photo(&earlier)?.filter(|_| !is_done) else {
        return Ok(false);
    };
    if is_known && !view.contains_unpurged(&now)? {
        return Ok(false);
    }
    Ok(
        !is_known && !photo.trashed
            || photo.versions.contains(&now)
            || has_picture_of(&photo, path),
    )
}

/// Lists absent files as damaged if they are still there under other endings, but are no photos any more.
fn note_encrypted(ingest: &Ingest, absences: &[Absence]) -> Result<()> {
    let mut by_directory = HashMap::<_, Vec<_>>::new();
    for absence in absences
        .iter()
        .filter(|absence| absence.instead == Instead::Nothing)
    {
        if absence.file.decision() != Decision::Deleted {
            by_directory
                .entry(absence.file.path.parent())
                .or_default()
                .push(&absence.file);
        }
    }
    for files in by_directory.into_values() {
        let gone = Vec::from_iter(
            files
                .iter()
                .map(|file| (file.path.clone(), file.state().size)),
        );
        let find = move || damaged_files::encrypted_forms(&gone);
        let found = ingest.stores().folders.unless_hanging(files[0], find);
        for (file, path) in files.iter().zip(found.unwrap_or_default()) {
            if let Some(path) = path {
                damaged_files::note(ingest, &path, file.id, None)?;
            }
        }
    }
    Ok(())
}

/// Whether the file at a path has the picture of a photo.
pub(super) fn has_picture_of(photo: &PhotoFile, path: &Path) -> bool {
    let known = photo.metadata.picture();
    known.is_some_and(|known| picture_at(path).is_some_and(|now| now.hash == known.hash))
}

/// Finds the file that an absent original has become, if it was both moved and given other metadata.
fn moved_and_changed(ingest: &Ingest, view: &View, id: FileHash) -> Result<Option<PathBuf>> {
    let Some(photo) = view.photo(&id)?.filter(crate::versions::is_latest) else {
        return Ok(None);
    };
    let in_place = &ingest.stores().folders;
    let mut candidates = in_place.look_alikes(&id).into_iter();
    Ok(candidates.find(|path| {
        !arriving::is_temporary(path) && in_place.at(path).is_none() && has_picture_of(&photo, path)
    }))
}
