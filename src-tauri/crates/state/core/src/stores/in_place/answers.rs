//! The three answers to *Where is this folder now?*: a person chooses it, gets its files back, or gives it up.
//!
//! An answer is planned first and carried out afterwards, so one that is refused changes nothing.

mod error;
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

use super::folder::{Clones, Folder, Location, Question};
use super::likely::{Likeness, Match, Top, is_on_card, is_searched};
use super::table::{Entry, ListedFile, Mark, Record};
use super::{InPlace, key_of_real};
use crate::error::{IoContext, Result};

pub use error::AnswerError;
pub use new_place::NewFolder;

/// A file of which only the ledger knows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sought {
    /// Its original.
    pub id: FileHash,
    /// Its path in its folder.
    pub inside: PathBuf,
    /// Its length in bytes.
    pub size: u64,
}

/// A folder that a person answers about, with the files that the answer is about.
pub struct Asked {
    folder: Folder,
    files: Vec<ListedFile>,
    location: Location,
    /// Whether it is not on the list yet, because it was another device's.
    is_new: bool,
}

/// A chosen folder that was found to be the right one.
pub struct Choice {
    found: Match,
    /// The number of files that were looked for.
    sought: usize,
}

/// What a chosen folder has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chosen {
    /// The files that were found.
    pub found: usize,
    /// The files that were looked for.
    pub sought: usize,
}

impl Sought {
    pub(super) fn in_folder(&self, folder: &Folder, mark: Mark) -> ListedFile {
        ListedFile {
            id: self.id,
            path: folder.path.join(&self.inside),
            entry: Entry {
                folder: folder.id,
                inside: self.inside.clone(),
                key: key_of_real(&folder.real.join(&self.inside)),
                state: FileState::of_size(self.size),
                is_trusted: false,
                mark,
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
                .map(|file| file.in_folder(&folder, Mark::Missing))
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

    /// The records that put it on the list, if it is not yet.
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

impl InPlace {
    /// A listed folder as it is now.
    pub fn asked(&self, id: FolderId) -> Result<Option<Asked>> {
        self.locate(&[id].into())?;
        let Some(status) = self.folder(id) else {
            return Ok(None);
        };
        let mut files = self.files_in(id);
        // In a folder that is here, the question is only about the files that it lacks.
        if status.location == Location::Here && status.question != Some(Question::TwoDisks) {
            files.retain(|file| matches!(file.mark(), Mark::Missing | Mark::Wanted));
        } else if !status.folder.is_given_up {
            files.retain(|file| file.mark() != Mark::Deleted);
        }
        Ok(Some(Asked {
            folder: status.folder,
            files,
            location: status.location,
            is_new: false,
        }))
    }

    /// A likely place that has at least half of the files. It is only a suggestion, and nothing is changed.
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

    /// Checks that the folder at `path`, or one inside it, is the one that was asked about. It must have half of the
    /// files, unless it is meant `anyway`. A wrong folder would be followed, and all its photos imported.
    pub fn plan_choice(&self, asked: &Asked, path: &Path, anyway: bool) -> Result<Choice> {
        let Asked { folder, files, .. } = asked;
        let whole = self.chosen_folder(path, files)?;
        let inside = || {
            self.best_match(
                folder,
                files,
                &[Top::new(path.to_owned(), whole.disk.clone())],
                &|_| true,
            )
        };
        let is_whole = whole.has_half() && self.is_sample_intact(&whole, files);
        let inside = (!is_whole).then(inside).flatten().filter(Match::has_half);
        let (count, sought) = match &inside {
            Some(inside) => (inside.found, files.len()),
            _ if is_whole => (whole.found, files.len()),
            // Its files were found already, and the question is which folder to follow.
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

    /// Reads the files in the chosen folder from now on. Those that it lacks stay missing.
    pub fn choose(&self, asked: &Asked, Choice { found, sought }: Choice) -> Result<Chosen> {
        let Asked { folder, files, .. } = asked;
        let _alone = self.searching.lock();
        self.write(asked.records())?;
        let is_own_place =
            found.real == folder.real && folder.is_on(&found.disk) && folder.path.is_absolute();
        let answered = self.destinations_at(folder, &found.path);
        self.change_folder(folder.id, |folder| {
            // A choice of the place of the missing files says nothing about the files that are elsewhere.
            folder.destinations.retain(|id| !answered.contains(id));
            // Somebody who chooses none of the destinations wants none of them followed.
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
            self.change_folder(folder.id, |folder| {
                (folder.path, folder.real, folder.disk) = (found.path, found.real, found.disk);
            })?;
            self.note_found(folder.id)?;
        } else {
            // Its files may have been found one by one, and belong to the chosen folder from now on.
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
        self.mark(&self.lacking(asked), Mark::Deleted)?;
        self.change_folder(asked.folder.id, |folder| {
            // The files that have moved elsewhere are the next question.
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
            file.mark() == Mark::Missing && self.folders_of(&file.id).iter().any(is_here)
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

    /// Those of the files that are listed and not at their paths.
    fn absent_among(&self, files: &[ListedFile]) -> Vec<ListedFile> {
        let table = self.table.lock();
        let mut listed = Vec::from_iter(files.iter().filter_map(|file| table.current(file)));
        drop(table);
        listed.retain(|file| self.instead_of(file, self.probe(file)).is_some());
        listed
    }

    /// What a folder that a person has chosen has of these files.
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

    /// How many of the files a folder seems to have at other paths, by their names and lengths. One of them is hashed.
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
        let there = self.shares.ask(&folder.disk, list).unwrap_or_default();
        let found = files.iter().filter_map(|file| {
            let path = there.get(&(file.inside().file_name()?.to_owned(), file.state().size))?;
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
