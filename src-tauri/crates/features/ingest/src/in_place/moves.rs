//! Gives photos the new folders and names of their files in place.
//!
//! When somebody moves `Inbox/IMG_1.jpg` to `Italy/Rome.jpg`, the table notes a [`Move`]. This module
//! turns the moves into edits, so that the page *Folders* matches the disk. A photo has a first folder and may have
//! further ones, because it can have files in several folders.
//!
//! A program that saves a photo may rename the earlier file, as exiftool does with `IMG_1.jpg_original`. That is no
//! move of the photo. The new file at the old path is imported as a version instead.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, FileMove, LibraryEdit, PhotoFile, View};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send};
use kinfolio_folders::{Decision, Folders, Imported, ListedFile, Move, Reading, key_of};
use kinfolio_formats::names::escaped;
use kinfolio_ingest_pipeline::arriving;
use kinfolio_stores::FileState;

use super::successors::has_picture_of;
use crate::filling_gaps::split_into_groups;
use crate::import::{self, Request};
use crate::{Ingest, folder_records};

/// The most moves that are decided together.
const STEP: usize = 4096;

/// What to do about some moves.
#[derive(Default)]
struct MovePlan {
    /// The moves that can leave the table once `changes` are written.
    done: Vec<Move>,
    /// The changes for each photo.
    changes: Vec<(FileHash, Vec<FolderChange>)>,
    /// The paths that have a new version, after the earlier file was renamed to make room for it.
    displaced: Vec<PathBuf>,
}

/// A change of the folders that a photo is listed in. The edits are written in the order of these variants.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum FolderChange {
    /// The photo leaves a folder that is not its first.
    Leaves(String),
    /// One of the photo's folders is replaced by another. If that is its first folder, the photo may get a new name
    /// too.
    Moves {
        from: String,
        to: String,
        name: Option<String>,
    },
    /// The photo gets a further folder.
    Joins(String),
}

/// Records the moves that were noticed. Some programs keep the earlier file under another name when they save, so this
/// also imports the new versions at the old paths.
pub(crate) async fn record(ingest: &Ingest) -> Result<()> {
    if ingest.stores().folders.moves().is_empty() || !ingest.may_record() {
        return Ok(());
    }
    let alone = ingest.state.recording.lock().await;
    let mut displaced = BTreeSet::new();
    // Each pass handles only one move of each original, because the next move starts from the result of that one.
    let mut has_more = true;
    let mut have_files_moved = false;
    while std::mem::take(&mut has_more) {
        for step in ingest.stores().folders.moves().chunks(STEP) {
            let here = ingest.clone();
            let step = step.to_vec();
            let moves = ingest
                .read(move |view| plan_moves(&here, view, step))
                .await?;
            displaced.extend(moves.displaced);
            has_more |= !moves.done.is_empty();
            have_files_moved |= !moves.changes.is_empty();
            write(ingest, moves.changes).await?;
            let in_place = ingest.stores().folders.clone();
            ingest
                .tasks()
                .blocking(move || Ok(in_place.forget_moves(&moves.done)?))
                .await?;
        }
    }
    if have_files_moved {
        folder_records::update_after_moves(ingest).await?;
    }
    drop(alone);
    if !displaced.is_empty() {
        let request = Request {
            paths: displaced.into_iter().collect(),
            in_place: true,
            ..Request::default()
        };
        // If this fails, the moves are still listed, and it is tried again.
        import::automatically(ingest, request).await;
    }
    Ok(())
}

/// Decides what each move changes for its photo. A move that cannot be decided yet is left out, and stays in the table.
/// For a displaced file, this also saves which original was at the path, so that the import finds it. It blocks.
fn plan_moves(ingest: &Ingest, view: &View, moves: Vec<Move>) -> Result<MovePlan> {
    let in_place = &ingest.stores().folders;
    let mut all = MovePlan::default();
    let mut readings = Vec::new();
    for moved in moves {
        let (id, from) = (moved.id, &moved.from);
        if !in_place.contains(&id) {
            all.done.push(moved);
            continue;
        }
        // The photo's record may not be written yet.
        let Some(photo) = view.photo(&id)? else {
            continue;
        };
        if let Some(to) = moved.to.as_ref().filter(|to| *to != from) {
            let is_still_there = || in_place.files_of(&id).iter().any(|file| file.path == *to);
            // A program may be in the middle of saving: the file has a temporary name, and its successor is not there
            // yet.
            if arriving::is_temporary(to) && !from.exists() && is_still_there() {
                continue;
            }
            if is_kept_beside(from, to) {
                let key = key_of(from);
                let imported = in_place.imported_at(&key)?;
                let is_new = in_place.with_key(&key).is_none()
                    && imported.as_ref().is_none_or(|last| last.id == id);
                if is_new && has_picture_of(&photo, from) {
                    readings.extend(imported.is_none().then(|| Reading {
                        path: from.clone(),
                        key,
                        state: FileState::default(),
                        sidecars: 0,
                        imported: Imported::of(id),
                    }));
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
    in_place.note_imports(readings)?;
    Ok(all)
}

/// The paths of a photo's files in place, in all its versions.
fn files_of(in_place: &Folders, photo: &PhotoFile) -> Vec<PathBuf> {
    let ids = BTreeSet::from_iter(photo.versions.iter().chain([&photo.id]));
    let files = ids.into_iter().flat_map(|id| in_place.files_of(id));
    let is_listed = |file: &ListedFile| file.decision() != Decision::Deleted;
    // An overwritten version stays listed at its path for a moment, which may be the old path of the latest one.
    let is_current = |file: &ListedFile| file.id == photo.id || in_place.is_there(&file.id);
    files
        .filter(is_listed)
        .filter(is_current)
        .map(|file| file.path)
        .collect()
}

/// Whether a file was renamed to make room for another file at its old path, as in `IMG_1.jpg_original`.
fn is_kept_beside(from: &Path, to: &Path) -> bool {
    let has_other_ending = from.extension() != to.extension();
    from.is_file() && (has_other_ending || arriving::is_temporary(to))
}

/// The one among a photo's folders that `file` is in. A folder such as `2019/Italy` matches if the file's directory
/// ends with it, and the longest match wins.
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

/// What changes for a photo after one of its files has moved or gone. `files` are the paths that the photo has now, and
/// `listed_folder` returns the folder in which a file at some path is listed.
fn changes(
    photo: &PhotoFile,
    Move { from, to, .. }: &Move,
    files: &[PathBuf],
    listed_folder: &dyn Fn(&Path) -> Option<String>,
) -> Vec<FolderChange> {
    let others = || files.iter().filter(|file| Some(*file) != to.as_ref());
    let name_of = |path: &Path| path.file_name().map(escaped);
    // The photo takes the file's new name, unless another of its files still has the old name.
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
    // If the file has stayed in its directory, or was in none of the photo's folders, only the name can change.
    let old = folder_of(photo, from);
    let Some(old) = old.filter(|_| to.as_ref().is_none_or(|to| to.parent() != from.parent()))
    else {
        let is_first = old.is_none_or(|old| *old == photo.folder);
        return Vec::from_iter(to.as_ref().filter(|_| is_first).and_then(rename));
    };
    let new = to.as_deref().and_then(listed_folder);
    let is_known = |folder: &String| photo.folders().any(|known| known == folder);
    // The same holds if the file is still listed in the same folder, or has moved outside all folders in place.
    if new.as_ref() == Some(old) || to.is_some() && new.is_none() {
        return Vec::from_iter(
            to.as_ref()
                .filter(|_| *old == photo.folder)
                .and_then(rename),
        );
    }
    // Another file keeps the photo in the old folder.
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
        // The photo loses its first folder, so one of its further folders becomes the first.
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

/// Sends the changes. Photos with the same change share an edit.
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
    for edits in split_into_groups(edits) {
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
