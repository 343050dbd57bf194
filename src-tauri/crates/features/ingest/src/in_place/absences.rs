//! Decides what it means that files in place are gone from their paths, after every search for them has failed.
//!
//! A single file that is gone was deleted. If a whole folder is gone, or most of it, a person has more likely moved it,
//! so Kinfolio asks where it is. Until the answer nothing is downloaded, and nobody is offered to trash its photos.
//! Otherwise moving `Pictures` to a new disk would download the whole archive again, and offer to trash all of it.
//!
//! [`plan_folder`] decides, and [`decide_and_note`] carries the plan out in the table. `deleted.rs` then tells
//! the ledger. Everything here blocks.

use std::collections::{HashMap, HashSet};
use std::path::Path;

use kinfolio_catalog::{FileHash, FolderId, View};
use kinfolio_core::error::Result;
use kinfolio_folders::{
    Absence, Decision, Instead, ListedFile, Location, OtherFile, Question, Status,
};

use super::successors;
use crate::Ingest;

/// What becomes of the absent files of one folder.
#[derive(Default)]
struct Plan {
    /// Files that have probably moved with their folder. A person is asked where they are.
    missing: Vec<ListedFile>,
    /// Files that were deleted or overwritten.
    deleted: Vec<ListedFile>,
    /// The originals of those `deleted` files whose photos people are offered to trash.
    offered: HashSet<FileHash>,
    /// Files whose originals have other files in place, so their photos only leave a folder.
    second_copies: Vec<ListedFile>,
    /// Files whose photos have other versions in place. The photos leave a folder, and the absent versions are
    /// downloaded.
    other_versions: Vec<ListedFile>,
    /// Files that nothing depends on. They only leave the table.
    unneeded: Vec<ListedFile>,
}

/// An absent file whose photo has no other file here, with what the library knows about it.
struct Loss {
    absence: Absence,
    /// Whether the library has its own copy.
    is_held: bool,
    is_trashed: bool,
}

/// Decides about the absent files of one folder, and notes that in the table. While the folder `is_emptying`, a file is
/// not called deleted yet, because it may only be the first of many to go.
///
/// Returns the originals whose overwritten files still have to be imported.
pub(crate) fn decide_and_note(
    ingest: &Ingest,
    view: &View,
    folder: FolderId,
    mut absences: Vec<Absence>,
    is_emptying: bool,
) -> Result<HashSet<FileHash>> {
    let in_place = &ingest.stores().folders;
    let mut awaited = HashSet::new();
    for absence in &absences {
        if successors::is_wanted(ingest, view, absence)? {
            awaited.insert(absence.file.id);
        }
    }
    // An import may have brought the file back, or found it elsewhere.
    absences.retain(|Absence { file, .. }| {
        file.decision() != Decision::Deleted && in_place.files_of(&file.id).contains(file)
    });
    let Some(status) = in_place.folder(folder).filter(|_| !absences.is_empty()) else {
        return Ok(awaited);
    };
    let plan = plan_folder(ingest, view, &status, absences, &awaited, is_emptying)?;
    in_place.decide(&plan.missing, Decision::Missing)?;
    in_place.note_deleted(&plan.deleted, &plan.offered)?;
    in_place.note_left(&plan.other_versions)?;
    in_place.forget_second_copies(&plan.second_copies)?;
    in_place.forget(&plan.unneeded)?;
    Ok(awaited)
}

/// Decides about the absent files of the folder with this `status`, and changes nothing. `awaited` are the originals
/// whose overwritten files still have to be imported.
fn plan_folder(
    ingest: &Ingest,
    view: &View,
    status: &Status,
    absences: Vec<Absence>,
    awaited: &HashSet<FileHash>,
    is_emptying: bool,
) -> Result<Plan> {
    let in_place = &ingest.stores().folders;
    let mut plan = Plan::default();
    let mut losses = Vec::new();
    let damaged = HashSet::<_>::from_iter(in_place.damaged().iter().map(|file| file.original));
    // Overwritten and damaged files are no sign that a directory has moved, so they are not counted for that.
    let lacking = absences.iter().filter(|absence| {
        !matches!(absence.instead, Instead::File(_)) && !damaged.contains(&absence.file.id)
    });
    let lacking = Vec::from_iter(lacking.map(|absence| absence.file.inside()));
    let gone = gone_directories(
        &ingest.stores().folders.files_in(status.folder.id),
        &lacking,
    );
    for absence in absences {
        let id = absence.file.id;
        // A purged photo needs no decision, and the record of a new one may not be written yet.
        let Some(photo) = view.photo(&id)?.filter(|photo| !photo.purged) else {
            continue;
        };
        let is_held = is_held(ingest, view, &id)?;
        let is_here = |other: &FileHash| *other != id && in_place.is_there(other);
        let has_other_version = photo.versions.iter().any(is_here);
        let is_replaced =
            view.current(&id)? != id && view.copies_in_household(&id)?.substitute.is_some();
        match (absence.instead, absence.other) {
            // The file stays listed until the new file at its path is imported as a version of it.
            (Instead::File(_), OtherFile::Here | OtherFile::Away) if awaited.contains(&id) => {}
            // Another version of the same photo is at the path now, so the photo stays in this folder.
            (Instead::File(now), OtherFile::Here | OtherFile::Away)
                if view.current(&now)? == view.current(&id)? =>
            {
                plan.unneeded.push(absence.file);
            }
            (_, OtherFile::Here) | (Instead::File(_), OtherFile::Away) => {
                plan.second_copies.push(absence.file);
            }
            // The library has its own copy, and nobody expects new photos from this folder.
            _ if is_held && status.folder.following.is_none() => plan.unneeded.push(absence.file),
            (instead, _) if matches!(instead, Instead::File(_)) || damaged.contains(&id) => {
                plan.deleted.push(absence.file);
            }
            _ if has_other_version
                && !is_replaced
                && absence.file.decision() == Decision::Listed =>
            {
                plan.other_versions.push(absence.file);
            }
            // Another version is shown for the photo and can stand in for this one, so nobody has to be asked.
            _ if is_replaced => plan.deleted.push(absence.file),
            _ => losses.push(Loss {
                absence,
                is_held,
                is_trashed: photo.trashed,
            }),
        }
    }
    // A person who has trashed photos and then deletes their folder need not be asked where it is.
    let needs_answer = losses.iter().any(|loss| !loss.is_trashed);
    for Loss {
        absence, is_held, ..
    } in losses
    {
        let is_with_others = absence
            .file
            .inside()
            .ancestors()
            .any(|directory| gone.contains(directory));
        let is_in_doubt =
            is_with_others || status.location == Location::NoFolder || absence.may_be_on_clone;
        // A person is being asked about this file already.
        if absence.file.decision() == Decision::Missing && needs_answer {
            continue;
        }
        if is_in_doubt && needs_answer {
            plan.missing.push(absence.file);
        } else if is_emptying {
            continue;
        } else if absence.other == OtherFile::Away {
            plan.second_copies.push(absence.file);
        } else {
            plan.offered.extend(
                (!is_held && absence.instead == Instead::Nothing).then_some(absence.file.id),
            );
            plan.deleted.push(absence.file);
        }
    }
    Ok(plan)
}

/// The directories that have lost so many files that they were probably moved and not deleted. `files` are all files of
/// a folder in place, and `lacking` the absent ones. All paths are relative to that folder.
fn gone_directories<'a>(files: &[ListedFile], lacking: &[&'a Path]) -> HashSet<std::path::PathBuf> {
    // For each directory above an absent file: the number of its absent files, and of all its files.
    let mut counts = HashMap::<&'a Path, (usize, usize)>::new();
    for path in lacking {
        for directory in path.ancestors().skip(1) {
            counts.entry(directory).or_default().0 += 1;
        }
    }
    for file in files
        .iter()
        .filter(|file| !lacking.is_empty() && file.decision() != Decision::Deleted)
    {
        for directory in file.inside().ancestors().skip(1) {
            if let Some((_, all)) = counts.get_mut(directory) {
                *all += 1;
            }
        }
    }
    counts.retain(|directory, (lost, all)| is_gone(*lost, *all, *directory == Path::new("")));
    counts.into_keys().map(Path::to_owned).collect()
}

/// Whether a directory that has `lost` some of `all` its files counts as gone. About half is enough for the whole
/// folder in place. People do delete most shots of one outing, so a directory inside the folder has to lose all of
/// them.
fn is_gone(lost: usize, all: usize, is_whole_folder: bool) -> bool {
    match lost {
        0 | 1 => false,
        _ if !is_whole_folder => lost >= all,
        2 => 2 * lost > all,
        _ => 2 * lost >= all,
    }
}

/// Whether the library has its own copy of an original, and the ledger knows that.
fn is_held(ingest: &Ingest, view: &View, id: &FileHash) -> Result<bool> {
    Ok(ingest.stores().originals.holds(id) && !view.holders(id, &[ingest.device()])?.is_empty())
}

/// Takes the files on overdue disks out of the table, if their originals are in another folder or in the library
/// anyway. So nobody is asked for a disk that was replaced by a larger one.
pub(super) fn forget_overdue(ingest: &Ingest, view: &View) -> Result<()> {
    let in_place = &ingest.stores().folders;
    let folders = in_place.statuses();
    let counted = HashSet::<_>::from_iter(
        folders
            .iter()
            .filter(|status| status.counts())
            .map(|status| status.folder.id),
    );
    for status in folders
        .iter()
        .filter(|status| status.question == Some(Question::Overdue))
    {
        let mut unneeded = Vec::new();
        let mut is_copy = status.files > 0;
        for file in in_place.files_in(status.folder.id) {
            let is_elsewhere = in_place
                .folders_of(&file.id)
                .iter()
                .any(|folder| counted.contains(folder));
            is_copy &= is_elsewhere;
            if is_elsewhere || is_held(ingest, view, &file.id)? {
                unneeded.push(file);
            }
        }
        if is_copy {
            in_place.supersede(status.folder.id)?;
        }
        in_place.forget(&unneeded)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::is_gone;

    #[test]
    fn a_folder_is_gone_with_half_its_files_and_a_directory_in_it_with_all() {
        for (lost, all, is_whole_folder, expected) in [
            (1, 1, true, false),
            (2, 3, true, true),
            (2, 4, true, false),
            (6, 12, true, true),
            (200, 17_000, true, false),
            (40, 50, false, false),
            (2, 2, false, true),
        ] {
            assert_eq!(
                is_gone(lost, all, is_whole_folder),
                expected,
                "{lost} of {all}"
            );
        }
    }
}
