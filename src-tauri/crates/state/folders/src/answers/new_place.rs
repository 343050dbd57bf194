//! The answer *get the photos back*: plans a new folder for the files of a missing folder in place, and lists the files
//! there with [`Decision::Wanted`].
//!
//! This module writes no photos. The feature `replication` downloads each wanted file, and calls
//! [`Folders::note_written`]. The target must have no files, unless it is the folder that lacks them, so the photos are
//! never mixed into an unrelated folder.

use std::collections::{BTreeSet, HashSet};
use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_common::platform::{Disk, System};
use kinfolio_formats::names::escaped_path;
use kinfolio_stores::FileInPlace;
use walkdir::WalkDir;

use super::Asked;
use crate::error::{AnswerError, IoContext, Result};
use crate::folder::{Folder, Location};
use crate::likely::is_searched;
use crate::table::{Decision, Entry, ListedFile, Record};
use crate::{Folders, key_of, key_of_real};

/// The room that has to stay free on a disk after the files of a folder are written there.
const SPARE_BYTES: u64 = 10 << 20;

/// The name for a folder that had none, because it was a whole disk.
const UNNAMED: &str = "Photos";

/// The plan to write the files of a missing folder into a new folder, which has room for them.
pub struct NewFolder {
    path: PathBuf,
    disk: Disk,
    /// The files to write there.
    wanted: Vec<ListedFile>,
    /// The missing files whose originals are not available.
    others: Vec<ListedFile>,
}

impl NewFolder {
    /// The path of the new folder.
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// The number of files that will be written there.
    pub fn files(&self) -> usize {
        self.wanted.len()
    }

    /// The number of missing files that cannot be written, because their originals are not available.
    pub fn left_out(&self) -> usize {
        self.others.len()
    }
}

impl Folders {
    /// Checks that a new folder with the old name can be made in `place`, and has room for the files whose originals
    /// are `available`.
    pub fn plan_new_place(
        &self,
        asked: &Asked,
        place: &Path,
        available: &HashSet<FileHash>,
    ) -> Result<NewFolder> {
        let old = &asked.folder;
        let lacking = self.lacking(asked);
        let (wanted, others): (Vec<_>, Vec<_>) = lacking
            .into_iter()
            .partition(|file| available.contains(&file.id));
        if wanted.is_empty() {
            return Err(AnswerError::NothingToGet(old.name.clone()).into());
        }
        let disk = self.chosen_folder(place, &[])?.disk;
        let name = System::of_files().stored_name(&old.name.replace(['/', '\\'], "_"));
        let name = Some(name.as_str()).filter(|name| !name.trim_matches('.').is_empty());
        let mut path = place.join(name.unwrap_or(UNNAMED));
        // Files that a folder lacks can go back where they were. No file is replaced.
        let is_own = |path: &Path| {
            asked.location == Location::Here
                && path.canonicalize().is_ok_and(|real| real == old.real)
        };
        if is_own(place) || is_own(&path) {
            path.clone_from(&old.path);
        } else if has_files(&path) {
            return Err(AnswerError::Taken(escaped_path(&path)).into());
        }
        check_room(place, wanted.iter().map(|file| file.state().size).sum())?;
        Ok(NewFolder {
            path,
            disk,
            wanted,
            others,
        })
    }

    /// Creates the planned folder, and lists its files as wanted there. The files that are not available count as
    /// deleted. Returns the folder's id.
    pub fn get_back(
        &self,
        asked: &Asked,
        NewFolder {
            path,
            disk,
            wanted,
            others,
        }: NewFolder,
    ) -> Result<FolderId> {
        let old = &asked.folder;
        let _alone = self.searching.lock();
        fs::create_dir_all(&path).doing("create", &path)?;
        let real = path.canonicalize().doing("find", &path)?;
        let is_own_place = real == old.real && old.is_on(&disk) && old.path.is_absolute();
        // At another location the folder gets a new id, and the old folder stays listed, because its disk may turn up
        // with files that the backup lacks. A lost PC's folder has no location here, so it keeps its id.
        let keeps_id = !old.path.is_absolute() || is_own_place;
        let mut new = Folder {
            name: old.name.clone(),
            is_imported: true,
            following: old.following.clone(),
            destinations: old.destinations.clone(),
            ..Folder::at(&path, real, disk)
        };
        let mut records = asked.records();
        records.extend(
            others
                .into_iter()
                .map(|file| file.decided(Decision::Deleted)),
        );
        if keeps_id {
            (new.id, new.taken_from) = (old.id, old.taken_from);
        } else if asked.location != Location::Here {
            records.push(Record::folder(Folder {
                has_successor: true,
                destinations: BTreeSet::new(),
                ..old.clone()
            }));
        }
        records.push(Record::folder(new.clone()));
        for file in wanted {
            let key = key_of_real(&new.real.join(file.inside()));
            let entry = Entry {
                folder: new.id,
                key,
                is_trusted: false,
                decision: Decision::Wanted,
                ..file.entry.clone()
            };
            records.push(Record::File(file.id, entry));
            records.extend((!keeps_id).then(|| file.removed()));
        }
        self.write(records)?;
        self.note_found(new.id)?;
        Ok(new.id)
    }

    /// Notes that a wanted file was written, perhaps under another name in the same directory.
    pub fn note_written(&self, wanted: &ListedFile, written: &FileInPlace) -> Result<()> {
        let inside = wanted
            .inside()
            .with_file_name(written.path.file_name().unwrap_or_default());
        let entry = Entry {
            folder: wanted.folder(),
            key: key_of(&written.path),
            inside,
            state: written.state,
            is_trusted: true,
            decision: Decision::Listed,
            is_offered: false,
        };
        let is_renamed = entry.inside != wanted.entry.inside;
        self.change(|table| {
            // The photo may have been purged meanwhile, and its file must not be listed again then.
            let records = [Record::File(wanted.id, entry)].into_iter();
            let records = records.chain(is_renamed.then(|| wanted.removed()));
            records
                .filter(|_| table.current(wanted).is_some())
                .collect()
        })
    }
}

/// Whether a folder contains any file at any depth, apart from hidden files and others that searches skip.
fn has_files(path: &Path) -> bool {
    let entries = WalkDir::new(path).into_iter();
    let mut entries = entries.filter_entry(|entry| {
        entry.depth() == 0 || is_searched(entry.path(), entry.file_type().is_dir())
    });
    entries.any(|entry| entry.is_ok_and(|entry| !entry.file_type().is_dir()))
}

/// Checks that the disk of `place` has room for `needed` bytes.
fn check_room(place: &Path, needed: u64) -> Result<()> {
    let free = fs4::available_space(place).doing("measure", place)?;
    if free < needed.saturating_add(SPARE_BYTES) {
        let (path, needed) = (escaped_path(place), needed + SPARE_BYTES);
        return Err(AnswerError::NoRoom { path, needed, free }.into());
    }
    Ok(())
}
