//! Finds the files in place that have to be imported again. Everything here blocks.

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FeatureLevel, FileHash, PhotoFile, View};
use kinfolio_core::error::Result;
use kinfolio_core::stores::in_place::key_of;
use kinfolio_core::writing::feature_level;
use kinfolio_ingest_pipeline::arriving::{self, Arrival};
use kinfolio_ingest_pipeline::xmp_sidecars;
use kinfolio_stores::FileState;
use kinfolio_stores::metadata::picture_at;

use crate::Ingest;
use crate::sources::sidecar_mark;

/// Whether the file with the hash `now`, which has taken the place of an original, has to be imported. A new version
/// always has. Another picture does not if the library knows it or nobody wants the earlier photo.
pub(super) fn is_wanted(
    ingest: &Ingest,
    view: &View,
    earlier: FileHash,
    path: &Path,
    now: FileHash,
) -> Result<bool> {
    let imported = ingest.state.sources.at(ingest.layout(), &key_of(path))?;
    let is_known = view.contains(&now)?;
    let is_done = is_known && imported.is_some_and(|source| source.id == now);
    let Some(photo) = view.photo(&earlier)?.filter(|_| !is_done) else {
        return Ok(false);
    };
    if is_known && !view.contains_unpurged(&now)?
        || arriving::look_at(path, path).is_ok_and(|file| file == Arrival::Incomplete)
    {
        return Ok(false);
    }
    Ok(!is_known && !photo.trashed || has_picture_of(&photo, path))
}

/// Whether the file at a path has the picture of a photo.
pub(super) fn has_picture_of(photo: &PhotoFile, path: &Path) -> bool {
    let known = photo.metadata.picture();
    known.is_some_and(|known| picture_at(path).is_some_and(|now| now.hash == known.hash))
}

/// The file that a missing original has become somewhere else.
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

/// The files whose XMP sidecars are not those that were read last.
pub(super) fn with_changed_sidecars(ingest: &Ingest, view: &View) -> Result<BTreeSet<PathBuf>> {
    let mut changed = BTreeSet::new();
    if feature_level::level(ingest)? < FeatureLevel::VERSIONS {
        return Ok(changed);
    }
    let in_place = &ingest.stores().in_place;
    let mut by_folder = HashMap::<_, Vec<_>>::new();
    for id in in_place.ids() {
        if let Some((mut folder, _)) = in_place.path_of(&id)
            && folder.pop()
        {
            by_folder.entry(folder).or_default().push(id);
        }
    }
    for (folder, ids) in by_folder {
        let sidecars: HashMap<_, _> = xmp_sidecars(&folder).into_iter().collect();
        for id in ids.iter().filter(|_| !sidecars.is_empty()) {
            let Some((path, key)) = in_place.path_of(id) else {
                continue;
            };
            let Some(Ok(sidecar)) = sidecars.get(&path).map(|sidecar| sidecar.metadata()) else {
                continue;
            };
            let state = FileState::of(&sidecar);
            let has_changed = match ingest.state.sources.at(ingest.layout(), &key)? {
                Some(source) => source.sidecar != sidecar_mark(Some(state)),
                // The file has moved, or an earlier version of Kinfolio has imported it.
                None => view.photo(id)?.is_some_and(|photo| {
                    i64::try_from(state.modified_ns / 1_000_000).ok() > photo.added_ms
                }),
            };
            if has_changed
                && ingest.stores().originals.can_read(id)
                && view.contains_unpurged(id)?
            {
                changed.insert(path);
            }
        }
    }
    Ok(changed)
}
