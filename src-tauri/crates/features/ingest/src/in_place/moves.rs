//! Gives photos the new folders and names of their files in place.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FeatureLevel, FileHash, FileMove, LibraryEdit, PhotoFile, View};
use kinfolio_core::error::Result;
use kinfolio_core::stores::in_place::{InPlace, ListedFile, Mark, Move, key_of};
use kinfolio_core::writing::feature_level;
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send};
use kinfolio_formats::names::escaped;
use kinfolio_ingest_pipeline::arriving;

use super::successors::has_picture_of;
use crate::filling_gaps::together;
use crate::sources::Source;
use crate::{Ingest, folder_records};

/// Moves that are in memory at a time.
const STEP: usize = 4096;

/// What the moves of some files amount to.
#[derive(Default)]
struct Moves {
    /// The moves that need no further look.
    done: Vec<Move>,
    changes: Vec<(FileHash, Vec<FolderChange>)>,
    /// The paths at which new versions have pushed the earlier files aside.
    displaced: Vec<PathBuf>,
}

/// A change of the folders that a photo is listed in. They are written in this order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum FolderChange {
    /// It leaves a folder that is not its first.
    Leaves(String),
    /// One folder takes the place of another. If that is its first, it may get another name too.
    Moves {
        from: String,
        to: String,
        name: Option<String>,
    },
    /// It gets a further folder.
    Joins(String),
}

/// Records the moves that were noticed. Returns the paths at which new versions have to be imported: some programs
/// keep the earlier file under another name when they save.
pub(super) async fn record(ingest: &Ingest) -> Result<BTreeSet<PathBuf>> {
    let mut displaced = BTreeSet::new();
    if !ingest.may_record() {
        return Ok(displaced);
    }
    let is_supported = feature_level::level(ingest)? >= FeatureLevel::VERSIONS;
    // Each pass has one move of each original, because the next one starts from its result.
    let mut has_more = true;
    let mut have_files_moved = false;
    while std::mem::take(&mut has_more) {
        for step in ingest.stores().in_place.moves().chunks(STEP) {
            let here = ingest.clone();
            let step = step.to_vec();
            let moves = ingest.read(move |view| judge(&here, view, step)).await?;
            displaced.extend(moves.displaced);
            if is_supported {
                has_more |= !moves.done.is_empty();
                have_files_moved |= !moves.changes.is_empty();
                write(ingest, moves.changes).await?;
                let in_place = ingest.stores().in_place.clone();
                ingest
                    .tasks()
                    .blocking(move || in_place.forget_moves(&moves.done))
                    .await?;
            }
        }
    }
    if have_files_moved {
        folder_records::update_after_moves(ingest).await?;
    }
    Ok(displaced)
}

fn judge(ingest: &Ingest, view: &View, moves: Vec<Move>) -> Result<Moves> {
    let in_place = &ingest.stores().in_place;
    let mut all = Moves::default();
    let mut sources = Vec::new();
    for moved in moves {
        let (id, from) = (moved.id, &moved.from);
        if !in_place.contains(&id) {
            all.done.push(moved);
            continue;
        }
        // Its record may still be on its way.
        let Some(photo) = view.photo(&id)? else {
            continue;
        };
        if let Some(to) = moved.to.as_ref().filter(|to| *to != from) {
            let is_still_there = || in_place.files_of(&id).iter().any(|file| file.path == *to);
            if arriving::is_temporary(to) && !from.exists() && is_still_there() {
                continue;
            }
            if is_kept_beside(from, to) {
                let key = key_of(from);
                let imported = ingest.state.sources.at(ingest.layout(), &key)?;
                let is_new =
                    in_place.with_key(&key).is_none() && imported.is_none_or(|one| one.id == id);
                if is_new && has_picture_of(&photo, from) {
                    let source = Source {
                        id,
                        sidecar: 0,
                        values: 0,
                    };
                    sources.push((from.clone(), imported.unwrap_or(source)));
                    all.displaced.push(from.clone());
                } else {
                    all.done.push(moved);
                }
                continue;
            }
        }
        let changes = changes(&photo, &moved, &files_of(in_place, &photo), &|path| {
            in_place.listed_folder(path)
        });
        all.changes
            .extend((!changes.is_empty()).then_some((photo.current(), changes)));
        all.done.push(moved);
    }
    ingest.state.sources.note(ingest.layout(), &sources)?;
    Ok(all)
}

/// The paths of a photo's files in place, in all its versions.
fn files_of(in_place: &InPlace, photo: &PhotoFile) -> Vec<PathBuf> {
    let ids = BTreeSet::from_iter(photo.versions.iter().chain([&photo.id]));
    let files = ids.into_iter().flat_map(|id| in_place.files_of(id));
    let is_listed = |file: &ListedFile| file.mark() != Mark::Deleted;
    // An overwritten version stays listed at its path for a moment, which may be the old path of the latest one.
    let is_current = |file: &ListedFile| file.id == photo.id || in_place.is_there(&file.id);
    files
        .filter(is_listed)
        .filter(is_current)
        .map(|file| file.path)
        .collect()
}

/// Whether a file was renamed to make room for another one, as in `IMG_1.jpg_original`.
fn is_kept_beside(from: &Path, to: &Path) -> bool {
    let has_other_ending = from.extension() != to.extension();
    from.is_file() && (has_other_ending || arriving::is_temporary(to))
}

/// The folder of a photo that a file is in, if it has one whose names are the end of the file's directory.
fn folder_of<'a>(photo: &'a PhotoFile, file: &Path) -> Option<&'a String> {
    let names = Vec::from_iter(file.parent()?.iter().map(escaped));
    let is_its_folder = |folder: &&String| {
        let start = names.len().checked_sub(folder.split('/').count());
        start.is_some_and(|start| names[start..].join("/") == **folder)
    };
    photo
        .folders()
        .filter(is_its_folder)
        .max_by_key(|folder| folder.len())
}

/// What changes for a photo if one of its files has moved or gone. `files` are those that it has now.
fn changes(
    photo: &PhotoFile,
    Move { from, to, .. }: &Move,
    files: &[PathBuf],
    listed_folder: &dyn Fn(&Path) -> Option<String>,
) -> Vec<FolderChange> {
    let others = || files.iter().filter(|file| Some(*file) != to.as_ref());
    let name_of = |path: &Path| path.file_name().map(escaped);
    // The photo has the name of this file, unless another one with that name stays.
    let renamed = |now: &Path| {
        let is_kept = others().any(|other| other.file_name() == from.file_name());
        name_of(now).filter(|_| !is_kept && now.file_name() != from.file_name())
    };
    let rename = |to: &PathBuf| {
        let name = Some(renamed(to)?);
        Some(FolderChange::Moves {
            from: photo.folder.clone(),
            to: photo.folder.clone(),
            name,
        })
    };
    let old = folder_of(photo, from);
    let Some(old) = old.filter(|_| to.as_ref().is_none_or(|to| to.parent() != from.parent()))
    else {
        let is_first = old.is_none_or(|old| *old == photo.folder);
        return Vec::from_iter(to.as_ref().filter(|_| is_first).and_then(rename));
    };
    let new = to.as_deref().and_then(listed_folder);
    let is_known = |folder: &String| photo.folders().any(|known| known == folder);
    if new.as_ref() == Some(old) || to.is_some() && new.is_none() {
        return Vec::from_iter(
            to.as_ref()
                .filter(|_| *old == photo.folder)
                .and_then(rename),
        );
    }
    if others().any(|other| folder_of(photo, other) == Some(old)) {
        return Vec::from_iter(new.filter(|new| !is_known(new)).map(FolderChange::Joins));
    }
    let from = old.clone();
    match new.zip(to.as_ref()) {
        Some((new, to)) if !is_known(&new) => vec![FolderChange::Moves {
            from,
            to: new,
            name: renamed(to),
        }],
        _ if *old != photo.folder => vec![FolderChange::Leaves(from)],
        // One of its other folders becomes its first.
        new => {
            let other = others().find_map(|other| Some((folder_of(photo, other)?.clone(), other)));
            let Some((to, file)) = new.or(other) else {
                return Vec::new();
            };
            vec![
                FolderChange::Leaves(to.clone()),
                FolderChange::Moves {
                    from,
                    to,
                    name: renamed(file),
                },
            ]
        }
    }
}

impl FolderChange {
    fn edit(self, photos: Vec<FileHash>) -> LibraryEdit {
        let (from, to, name) = match self {
            Self::Joins(folder) => return LibraryEdit::FoundIn { photos, folder },
            Self::Leaves(from) => (from, String::new(), None),
            Self::Moves { from, to, name } => (from, to, name),
        };
        LibraryEdit::FilesMoved(FileMove {
            photos,
            from,
            to,
            name,
        })
    }
}

async fn write(ingest: &Ingest, all: Vec<(FileHash, Vec<FolderChange>)>) -> Result<()> {
    let mut alike = BTreeMap::<_, Vec<FileHash>>::new();
    for (id, changes) in all {
        for change in changes {
            alike.entry(change).or_default().push(id);
        }
    }
    let mut edits = Vec::new();
    for (change, photos) in alike {
        for photos in photos.chunks(PHOTOS_PER_PAYLOAD) {
            edits.push(change.clone().edit(photos.to_vec()).encode());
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
