//! Finds the files in the folders in place that have to be imported because another program has changed them.
//!
//! That is a file that has overwritten a listed one, a file that was both moved and changed, or a file whose sidecar
//! has changed. The worker in `in_place.rs` imports them, and admission decides what each is. Everything here blocks.

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, PhotoFile, View};
use kinfolio_core::error::Result;
use kinfolio_core::stores::in_place::{Absence, Instead, Location, Mark, Trace, key_of};
use kinfolio_ingest_pipeline::arriving::{self, Arrival};
use kinfolio_ingest_pipeline::xmp_sidecars;
use kinfolio_stores::metadata::picture_at;

use crate::sources::sidecar_fingerprint;
use crate::{Ingest, damaged_files};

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
    let folder = ingest.stores().in_place.folder(absence.file.folder());
    let is_followed = folder.is_some_and(|status| status.folder.following.is_some());
    let is_imported_as_copy = absence.file.mark() == Mark::Listed
        && !is_followed
        && ingest.stores().originals.holds(&earlier)
        && !ingest.stores().in_place.was_missed(&earlier)
        && ingest.stores().in_place.trace(&earlier, path) == Trace::Written;
    if is_imported_as_copy || damaged_files::is_noted(ingest, path) {
        return Ok(false);
    }
    let imported = ingest.state.sources.at(ingest.layout(), &key_of(path))?;
    let is_known = view.contains(&now)?;
    let is_done = is_known && imported.is_some_and(|source| source.id == now);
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

/// Whether the end of a file is missing, as while a program writes it.
pub(super) fn is_incomplete(path: &Path) -> bool {
    arriving::inspect_content(path, path).is_ok_and(|file| file == Arrival::Incomplete)
}

/// Lists absent files as damaged if they are still there under other endings, but are no photos any more.
pub(super) fn note_encrypted(ingest: &Ingest, absences: &[Absence]) {
    let mut by_directory = HashMap::<_, Vec<_>>::new();
    for absence in absences
        .iter()
        .filter(|absence| absence.instead == Instead::Nothing)
    {
        if absence.file.mark() != Mark::Deleted {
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
        let found = ingest.stores().in_place.unless_hanging(files[0], find);
        for (file, path) in files.iter().zip(found.unwrap_or_default()) {
            path.inspect(|path| damaged_files::note(ingest, path, file.id, None));
        }
    }
}

/// Whether the file at a path has the picture of a photo.
pub(super) fn has_picture_of(photo: &PhotoFile, path: &Path) -> bool {
    let known = photo.metadata.picture();
    known.is_some_and(|known| picture_at(path).is_some_and(|now| now.hash == known.hash))
}

/// Finds the file that an absent original has become, if it was both moved and given other metadata.
pub(super) fn moved_and_changed(
    ingest: &Ingest,
    view: &View,
    id: FileHash,
) -> Result<Option<PathBuf>> {
    let Some(photo) = view.photo(&id)?.filter(crate::versions::is_latest) else {
        return Ok(None);
    };
    let in_place = &ingest.stores().in_place;
    let mut candidates = in_place.look_alikes(&id).into_iter();
    Ok(candidates.find(|path| {
        !arriving::is_temporary(path) && in_place.at(path).is_none() && has_picture_of(&photo, path)
    }))
}

/// The files in place whose XMP sidecars have changed since they were last read.
pub(super) fn with_changed_sidecars(ingest: &Ingest, view: &View) -> Result<BTreeSet<PathBuf>> {
    let mut changed = BTreeSet::new();
    let in_place = &ingest.stores().in_place;
    // The files are grouped so that each directory is listed only once.
    let mut by_directory = HashMap::<_, Vec<_>>::new();
    for status in in_place
        .folders()
        .iter()
        .filter(|status| status.location == Location::Here)
    {
        for file in in_place.files_in(status.folder.id) {
            if let Some(directory) = file.path.parent().filter(|_| file.mark() == Mark::Listed) {
                by_directory
                    .entry(directory.to_owned())
                    .or_default()
                    .push(file);
            }
        }
    }
    for (directory, files) in by_directory {
        let list = move || {
            let sidecars = xmp_sidecars(&directory).into_iter();
            let states = |paths: Vec<PathBuf>| {
                Vec::from_iter(
                    paths
                        .iter()
                        .filter_map(|path| damaged_files::state_at(path)),
                )
            };
            HashMap::<_, _>::from_iter(sidecars.map(|(photo, sidecars)| (photo, states(sidecars))))
        };
        let sidecars = in_place.unless_hanging(&files[0], list).unwrap_or_default();
        for file in files {
            let Some(states) = sidecars.get(&file.path).filter(|states| !states.is_empty()) else {
                continue;
            };
            let (id, key) = (&file.id, file.key());
            let has_changed = match ingest.state.sources.at(ingest.layout(), &key)? {
                Some(source) => source.sidecar != sidecar_fingerprint(states.iter().copied()),
                // view.photo(id) => The path has no entry, because the file has moved or an earlier release has
                // imported it. A sidecar then counts as changed if it is newer than the photo's record.
                None => view.photo(id)?.is_some_and(|photo| {
                    states.iter().any(|state| {
                        i64::try_from(state.modified_ns / 1_000_000).ok() > photo.added_ms
                    })
                }),
            };
            if has_changed
                && !ingest.stores().originals.holds(id)
                && ingest.stores().originals.can_read(id)
                && view.contains_unpurged(id)?
            {
                changed.insert(file.path);
            }
        }
    }
    Ok(changed)
}
