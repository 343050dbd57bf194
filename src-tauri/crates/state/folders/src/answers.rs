//! Carries out a person's answer to *Where is this folder now?*, which is asked when a folder in place is missing.
//!
//! The person can choose the folder's new location ([`Folders::choose`]), get its files back from the backup
//! ([`Folders::get_back`]), or give it up ([`Folders::give_up`]). The first two answers are checked by
//! [`Folders::plan_choice`] and [`Folders::plan_new_place`] before they are carried out, so a refused answer changes
//! nothing.

mod new_place;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_common::limits::SEARCHED_ENTRIES_MAX;
use kinfolio_common::platform::Disk;
use kinfolio_environment::connected_disks;
use kinfolio_formats::names::escaped_path;
use kinfolio_stores::FileState;
use walkdir::WalkDir;

use crate::error::{AnswerError, IoContext, Result};
use crate::folder::{Clones, Folder, Location, Question};
use crate::likely::{Likeness, Match, SearchRoot, is_on_card, is_searched};
use crate::table::{Decision, Entry, ListedFile, Record};
use crate::{Folders, key_of_real};

pub use new_place::NewFolder;

/// A file that is known only from the ledger, such as a file of a lost PC.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sought {
    /// The file's hash.
    pub id: FileHash,
    /// The file's path inside its folder.
    pub inside: PathBuf,
    /// Its length in bytes.
    pub size: u64,
}

/// A folder that a person answers about, with the files that the answer is about.
pub struct Asked {
    folder: Folder,
    files: Vec<ListedFile>,
    location: Location,
    /// Whether the folder is not in this device's table yet, because it belonged to another device.
    is_new: bool,
}

/// The plan to use a chosen folder, which [`Folders::plan_choice`] has accepted.
pub struct Choice {
    found: Match,
    /// The number of files that were looked for.
    sought: usize,
}

/// The result of [`Folders::choose`]: how many of the files were found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chosen {
    /// The files that were found.
    pub found: usize,
    /// The files that were looked for.
    pub sought: usize,
}

impl Sought {
    /// The table's entry for this file in `folder`. It is not trusted until it is hashed.
    pub(crate) fn in_folder(&self, folder: &Folder, decision: Decision) -> ListedFile {
        ListedFile {
            id: self.id,
            path: folder.path.join(&self.inside),
            entry: Entry {
                folder: folder.id,
                inside: self.inside.clone(),
                key: key_of_real(&folder.real.join(&self.inside)),
                state: FileState::of_size(self.size),
                is_trusted: false,
                decision,
                is_offered: false,
            },
        }
    }
}

impl Asked {
    /// A folder of a device that was lost or removed.
    pub fn of_other_device(folder: Folder, files: &[Sought]) -> Self {
        Self {
            files: files
                .iter()
                .map(|file| file.in_folder(&folder, Decision::Missing))
                .collect(),
            folder,
            location: Location::NoFolder,
            is_new: true,
        }
    }

    /// The folder.
    pub fn folder(&self) -> &Folder {
        &self.folder
    }

    /// The files that are not there.
    pub fn files(&self) -> &[ListedFile] {
        &self.files
    }

    /// The records that put the folder and its files in the table. There are none if it is listed already.
    fn records(&self) -> Vec<Record> {
        let files = self
            .files
            .iter()
            .map(|file| Record::File(file.id, file.entry.clone()));
        let records = [Record::folder(self.folder.clone())]
            .into_iter()
            .chain(files);
        records.filter(|_| self.is_new).collect()
    }
}

impl Folders {
    /// Locates a listed folder, and collects the files that an answer about it concerns. `None` if it is not listed.
    pub fn asked(&self, id: FolderId) -> Result<Option<Asked>> {
        self.locate(&[id].into())?;
        let Some(status) = self.folder(id) else {
            return Ok(None);
        };
        let mut files = self.files_in(id);
        // In a folder that is here, the question is only about the files that it lacks.
        if status.location == Location::Here && status.question != Some(Question::TwoDisks) {
            files.retain(|file| matches!(file.decision(), Decision::Missing | Decision::Wanted));
        } else if !status.folder.is_given_up {
            files.retain(|file| file.decision() != Decision::Deleted);
        }
        Ok(Some(Asked {
            folder: status.folder,
            files,
            location: status.location,
            is_new: false,
        }))
    }

    /// Searches the likely places for a folder that has at least half of the files. The result is only a suggestion,
    /// and nothing is changed.
    pub fn suggest(&self, asked: &Asked) -> Option<PathBuf> {
        let folder = &asked.folder;
        let places = self.likely_places(folder, &connected_disks());
        let is_allowed = |path: &Path| !is_on_card(path) || is_on_card(&folder.real);
        let found = self.best_match(folder, &asked.files, &places, &is_allowed)?;
        // Accepting the suggestion makes Kinfolio follow that folder, so it must not be full of other photos.
        let is_fit = folder.following.is_none()
            || self.likeness(folder, &asked.files, &found) != Likeness::Other;
        (found.has_half() && is_fit).then_some(found.path)
    }

    /// Checks that the folder at `path`, or a folder inside it, is the folder that was asked about.
    ///
    /// It must have half of the files, unless the person insists with `anyway`. A wrong folder would be followed, and
    /// all its photos would be imported.
    pub fn plan_choice(&self, asked: &Asked, path: &Path, anyway: bool) -> Result<Choice> {
        let Asked { folder, files, .. } = asked;
        let whole = self.chosen_folder(path, files)?;
        let inside = || {
            self.best_match(
                folder,
                files,
                &[SearchRoot::new(path.to_owned(), whole.disk.clone())],
                &|_| true,
            )
        };
        let is_whole = whole.has_half() && self.is_sample_intact(&whole, files);
        let inside = (!is_whole).then(inside).flatten().filter(Match::has_half);
        let (count, sought) = match &inside {
            Some(inside) => (inside.found, files.len()),
            _ if is_whole => (whole.found, files.len()),
            // The files were found already, and the question is which of their new folders to follow.
            None if files.is_empty() && !folder.destinations.is_empty() => {
                let is_meant =
                    !self.destinations_at(folder, path).is_empty() || whole.real == folder.real;
                let moved = self.files_in_destinations(folder);
                (if is_meant { moved } else { 0 }, moved)
            }
            _ => (self.count_at_other_paths(&whole, files), files.len()),
        };
        if 2 * count < sought && !anyway {
            let (path, name) = (escaped_path(path), folder.name.clone());
            return Err(AnswerError::TooFew {
                path,
                name,
                found: count,
                sought,
            }
            .into());
        }
        let found = inside.unwrap_or(whole);
        Ok(Choice { found, sought })
    }

    /// Reads the files from the chosen folder from now on. The files that it lacks are searched for, and otherwise stay
    /// missing.
    pub fn choose(&self, asked: &Asked, Choice { found, sought }: Choice) -> Result<Chosen> {
        let Asked { folder, files, .. } = asked;
        let _alone = self.searching.lock();
        self.write(asked.records())?;
        let is_own_place =
            found.real == folder.real && folder.is_on(&found.disk) && folder.path.is_absolute();
        let answered = self.destinations_at(folder, &found.path);
        self.change_folder(folder.id, |folder| {
            // Only the chosen destinations are answered. The other destinations stay a question.
            folder.destinations.retain(|id| !answered.contains(id));
            // If only destinations were asked about and the person chooses none of them, none is to be followed.
            if files.is_empty() && answered.is_empty() {
                folder.destinations.clear();
            }
            folder.is_given_up = false;
            if folder.clones == Clones::Seen {
                folder.clones = Clones::Accepted;
            }
        })?;
        let folder = &self
            .folder(folder.id)
            .map_or_else(|| folder.clone(), |status| status.folder);
        if is_own_place {
            self.note_found(folder.id)?;
        } else if folder.clones != Clones::Unknown
            && found.disk.id == folder.disk.id
            && found.skipped == Path::new("")
        {
            // The person has picked one of two cloned disks. The files keep their entries.
            self.change_folder(folder.id, |folder| {
                (folder.path, folder.real, folder.disk) = (found.path, found.real, found.disk);
            })?;
            self.note_found(folder.id)?;
        } else {
            // The files may have been found one by one already. They belong to the chosen folder from now on.
            if files.is_empty() {
                self.add_folder(&found.path, folder.following.clone())?;
            }
            self.move_folder(
                &Folder {
                    is_imported: true,
                    ..folder.clone()
                },
                files,
                &found,
            )?;
        }
        self.search_for(self.absent_among(files))?;
        self.forget_found_elsewhere(files)?;
        let ids = BTreeSet::from_iter(files.iter().map(|file| file.id));
        let gone = ids
            .iter()
            .filter(|id| self.folders_of(id).is_empty())
            .count();
        Ok(Chosen {
            found: sought.saturating_sub(gone),
            sought,
        })
    }

    /// Stops asking for a folder, or for the files that it lacks. They stay listed as deleted, in case they come back.
    pub fn give_up(&self, asked: &Asked) -> Result<()> {
        let _alone = self.searching.lock();
        self.write(asked.records())?;
        self.decide(&self.lacking(asked), Decision::Deleted)?;
        self.change_folder(asked.folder.id, |folder| {
            // If files were missing too, this answer is only about those, and the destinations are the next question.
            if asked.files.is_empty() {
                folder.destinations.clear();
            }
            if folder.clones == Clones::Seen {
                folder.clones = Clones::Accepted;
            }
            if asked.location != Location::Here && folder.destinations.is_empty() {
                folder.is_given_up = true;
            }
        })?;
        self.file_news.send_replace(());
        Ok(())
    }

    /// Stops asking for missing files whose originals are listed at another path. For example, the folder was copied
    /// to a larger disk, and a directory was renamed there.
    fn forget_found_elsewhere(&self, files: &[ListedFile]) -> Result<()> {
        let table = self.table.lock();
        let mut missing = Vec::from_iter(files.iter().filter_map(|file| table.current(file)));
        drop(table);
        let is_here = |folder: &FolderId| self.table.lock().location(*folder) == Location::Here;
        missing.retain(|file| {
            file.decision() == Decision::Missing && self.folders_of(&file.id).iter().any(is_here)
        });
        self.forget(&missing)
    }

    /// The files of a question that cannot be read now.
    fn lacking(&self, asked: &Asked) -> Vec<ListedFile> {
        match asked.location {
            Location::Here => self.absent_among(&asked.files),
            _ => asked.files.clone(),
        }
    }

    /// Those of `files` that are still listed, and are known not to be at their paths.
    fn absent_among(&self, files: &[ListedFile]) -> Vec<ListedFile> {
        let table = self.table.lock();
        let mut listed = Vec::from_iter(files.iter().filter_map(|file| table.current(file)));
        drop(table);
        listed.retain(|file| self.instead_of(file, self.probe(file)).is_some());
        listed
    }

    /// Compares a folder that a person has chosen with `files`. Fails if the path is no folder or is inside the
    /// library.
    fn chosen_folder(&self, path: &Path, files: &[ListedFile]) -> Result<Match> {
        // It is not known yet whether the folder is on a share.
        let unknown = Disk {
            root: path.to_owned(),
            id: None,
            may_hang: true,
        };
        let found = self.match_at(path, &unknown, Path::new(""), files);
        let library = self.library.canonicalize().doing("find", &self.library)?;
        let found = found.filter(|found| path.is_absolute() && !found.real.starts_with(library));
        Ok(found.ok_or_else(|| AnswerError::NotAFolder(escaped_path(path)))?)
    }

    /// How many of the files a folder seems to have at other paths, by their names and lengths. Up to three of them are
    /// hashed, and the result is 0 if all of those have other content.
    fn count_at_other_paths(&self, folder: &Match, files: &[ListedFile]) -> usize {
        let top = folder.path.clone();
        let list = move || {
            let entries = WalkDir::new(top).into_iter();
            let entries = entries.filter_entry(|entry| {
                entry.depth() == 0 || is_searched(entry.path(), entry.file_type().is_dir())
            });
            let entries = entries.flatten().take(SEARCHED_ENTRIES_MAX);
            let named = entries.filter_map(|entry| {
                Some((
                    (entry.file_name().to_owned(), entry.metadata().ok()?.len()),
                    entry.into_path(),
                ))
            });
            std::collections::HashMap::<_, _>::from_iter(named)
        };
        let paths = self.shares.ask(&folder.disk, list).unwrap_or_default();
        let found = files.iter().filter_map(|file| {
            let path = paths.get(&(file.inside().file_name()?.to_owned(), file.state().size))?;
            Some((file, path))
        });
        let found = Vec::from_iter(found);
        let is_intact = |(file, path): &(&ListedFile, &PathBuf)| {
            self.hash(&folder.disk, path)
                .is_none_or(|(id, _)| id == file.id)
        };
        if found.iter().take(3).any(is_intact) {
            found.len()
        } else {
            0
        }
    }
}
