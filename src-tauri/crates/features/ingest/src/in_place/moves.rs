//! Gives photos the new folders and names of their files in place.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FeatureLevel, FileHash, FileMove, LibraryEdit, PhotoFile, View};
use kinfolio_core::error::Result;
use kinfolio_core::stores::in_place::key_of;
use kinfolio_core::writing::feature_level;
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send};
use kinfolio_formats::names::escaped;
use kinfolio_ingest_pipeline::arriving;

use super::successors::has_picture_of;
use crate::filling_gaps::together;
use crate::sources::Source;
use crate::{Ingest, link_guard, versions, watched};

/// Moves that are in memory at a time.
const STEP: usize = 4096;

/// What the moves of some files amount to.
#[derive(Default)]
struct Moves {
    /// The moves that need no further look.
    done: Vec<FileHash>,
    moved: Vec<(PhotoFile, FileMove)>,
    /// The paths of the files, before and after.
    paths: Vec<(PathBuf, PathBuf)>,
    /// The paths at which new versions have pushed the earlier files aside.
    displaced: Vec<PathBuf>,
}

/// Records the moves that were noticed. Returns the paths at which new versions have to be imported: some programs
/// keep the earlier file under another name when they save.
pub(super) async fn record(ingest: &Ingest) -> Result<BTreeSet<PathBuf>> {
    let mut displaced = BTreeSet::new();
    if !ingest.may_record() {
        return Ok(displaced);
    }
    let is_supported = feature_level::level(ingest)? >= FeatureLevel::VERSIONS;
    for step in ingest.stores().in_place.moves().chunks(STEP) {
        let here = ingest.clone();
        let step = step.to_vec();
        let moves = ingest.read(move |view| judge(&here, view, step)).await?;
        displaced.extend(moves.displaced);
        watched::follow_moves(ingest, moves.paths).await?;
        if is_supported {
            write(ingest, moves.moved).await?;
            let here = ingest.clone();
            let forget = move || here.stores().in_place.forget_moves(moves.done);
            ingest.tasks().blocking(forget).await?;
        }
    }
    Ok(displaced)
}

fn judge(ingest: &Ingest, view: &View, moves: Vec<(FileHash, PathBuf)>) -> Result<Moves> {
    let in_place = &ingest.stores().in_place;
    let mut all = Moves::default();
    let mut sources = Vec::new();
    for (id, from) in moves {
        let Some((to, _)) = in_place.path_of(&id) else {
            all.done.push(id);
            continue;
        };
        // Its record may still be on its way.
        let Some(photo) = view.photo(&id)? else {
            continue;
        };
        if arriving::is_temporary(&to) && !from.exists() {
            continue;
        }
        let key = key_of(&from);
        let imported = ingest.state.sources.at(ingest.layout(), &key)?;
        let is_new = in_place.with_key(&key).is_none() && imported.is_none_or(|one| one.id == id);
        if from != to && is_new && is_kept_beside(&from, &to) && has_picture_of(&photo, &from) {
            let source = Source {
                id,
                sidecar: 0,
                values: 0,
            };
            sources.push((from.clone(), imported.unwrap_or(source)));
            all.displaced.push(from);
            continue;
        }
        all.done.push(id);
        if versions::is_latest(&photo) && from != to && !is_kept_beside(&from, &to) {
            all.moved
                .extend(moved(&photo, &from, &to).map(|moved| (photo, moved)));
            all.paths.push((from, to));
        }
    }
    ingest.state.sources.note(ingest.layout(), &sources)?;
    Ok(all)
}

/// Whether a file was renamed to make room for another one, as in `IMG_1.jpg_original`.
fn is_kept_beside(from: &Path, to: &Path) -> bool {
    let has_other_ending = from.extension() != to.extension();
    from.is_file() && (has_other_ending || arriving::is_temporary(to))
}

/// What changes for a photo whose file has moved. Its folder stays relative to where the import has begun.
fn moved(photo: &PhotoFile, from: &Path, to: &Path) -> Option<FileMove> {
    let parts = |path: &Path| Some(Vec::from_iter(path.parent()?.iter().map(escaped)));
    let old = parts(from)?;
    let new = parts(to)?;
    let depth = |folder: &str| folder.split('/').count();
    let is_its_folder = |folder: &&String| {
        let start = old.len().checked_sub(depth(folder));
        start.is_some_and(|start| old[start..].join("/") == **folder)
    };
    let name = to.file_name().map(escaped);
    let name = name.filter(|_| from.file_name() != to.file_name());
    let (from, to) = match photo.folders().find(is_its_folder) {
        Some(folder) => {
            let above = &old[..old.len() - depth(folder)];
            // On another disk, only the end of the path is comparable.
            let end = &new[new.len().saturating_sub(depth(folder)).max(1)..];
            let inside = new.strip_prefix(above).filter(|rest| !rest.is_empty());
            (folder.clone(), inside.unwrap_or(end).join("/"))
        }
        None => (photo.folder.clone(), photo.folder.clone()),
    };
    (from != to || name.is_some()).then(|| FileMove {
        photos: vec![photo.id],
        from,
        to,
        name,
    })
}

async fn write(ingest: &Ingest, moves: Vec<(PhotoFile, FileMove)>) -> Result<()> {
    let mut alike = BTreeMap::<_, Vec<FileHash>>::new();
    for (photo, FileMove { from, to, name, .. }) in moves {
        let mut after = photo.clone();
        after.other_folders.retain(|folder| *folder != from);
        if photo.folder == from {
            after.folder.clone_from(&to);
            after.name = name.clone().unwrap_or(after.name);
        } else {
            after.other_folders.push(to.clone());
        }
        if !link_guard::would_show(ingest, &photo, vec![after]).await? {
            alike.entry((from, to, name)).or_default().push(photo.id);
        }
    }
    let mut edits = Vec::new();
    for ((from, to, name), photos) in alike {
        for photos in photos.chunks(PHOTOS_PER_PAYLOAD) {
            let moved = FileMove {
                photos: photos.to_vec(),
                from: from.clone(),
                to: to.clone(),
                name: name.clone(),
            };
            edits.push(LibraryEdit::FilesMoved(moved).encode());
        }
    }
    for edits in together(edits) {
        send(ingest, edits).await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::is_kept_beside;

    #[test]
    fn a_file_is_kept_beside_only_if_another_one_has_its_name() {
        let folder = tempfile::tempdir().unwrap();
        let photo = folder.path().join("a.jpg");
        let kept = folder.path().join("a.jpg_original");
        assert!(!is_kept_beside(&photo, &kept));
        std::fs::write(&photo, "new").unwrap();
        assert!(is_kept_beside(&photo, &kept));
        assert!(!is_kept_beside(&photo, &folder.path().join("b.jpg")));
    }
}
