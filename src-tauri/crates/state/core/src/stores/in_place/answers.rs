//! The three answers to *Where is this folder now?*: a person chooses it, gets its files back, or gives it up.
//!
//! An answer is planned first and carried out afterwards, so one that is refused changes nothing.

mod error;

use std::collections::{BTreeSet, HashSet};
use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_common::limits::SEARCHED_ENTRIES_MAX;
use kinfolio_common::platform::{Disk, System};
use kinfolio_environment::connected_disks;
use kinfolio_formats::names::escaped_path;
use kinfolio_stores::{FileInPlace, FileState};
use walkdir::WalkDir;

use super::folder::{Clones, Folder, Location, Question};
use super::likely::{Likeness, Match, Top, is_on_card, is_searched};
use super::table::{Entry, ListedFile, Mark, Record};
use super::{InPlace, key_of, key_of_real};
use crate::error::{IoContext, Result};

pub use error::AnswerError;

/// The room that has to stay free on a disk after the files of a folder are written there.
const SPARE_BYTES: u64 = 10 << 20;

/// The name for a folder that had none, because it was a whole disk.
const UNNAMED: &str = "Photos";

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

/// A new folder that has room for the files of a missing one.
pub struct NewPlace {
    path: PathBuf,
    disk: Disk,
    /// The files to write there, and those that cannot be.
    wanted: Vec<ListedFile>,
    others: Vec<ListedFile>,
}

/// What a chosen folder has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chosen {
    /// The files that were found.
    pub found: usize,
    /// The files that were looked for.
    pub sought: usize,
}

impl NewPlace {
    /// The path of the new folder.
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// The number of files that will be written there.
    pub fn files(&self) -> usize {
        self.wanted.len()
    }

    /// The number of the others.
    pub fn left_out(&self) -> usize {
        self.others.len()
    }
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
        // Whoever accepts it follows that folder.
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
        let (count, sought) = match (&inside, &folder.left_for) {
            (Some(inside), _) => (inside.found, files.len()),
            _ if is_whole => (whole.found, files.len()),
            // Its files were found already, and the question is which folder to follow.
            (None, Some(left_for)) if files.is_empty() => {
                let there = self
                    .folders()
                    .into_iter()
                    .find(|one| one.folder.path == *left_for);
                let moved = there.map_or(0, |there| there.files);
                let is_meant = left_for.starts_with(path)
                    || path.starts_with(left_for)
                    || whole.real == folder.real;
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
        self.change_folder(folder.id, |folder| {
            folder.left_for = None;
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
            folder.left_for = None;
            if folder.clones == Clones::Seen {
                folder.clones = Clones::Accepted;
            }
            if asked.location != Location::Here {
                folder.is_given_up = true;
            }
        })?;
        self.file_news.send_replace(());
        Ok(())
    }

    /// Checks that a new folder with the old name can be made in `place`, and has room for the files whose originals
    /// are `available`.
    pub fn plan_new_place(
        &self,
        asked: &Asked,
        place: &Path,
        available: &HashSet<FileHash>,
    ) -> Result<NewPlace> {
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
        Ok(NewPlace {
            path,
            disk,
            wanted,
            others,
        })
    }

    /// Makes that folder, and notes that the files are to be written there. The other files are given up.
    pub fn get_back(
        &self,
        asked: &Asked,
        NewPlace {
            path,
            disk,
            wanted,
            others,
        }: NewPlace,
    ) -> Result<FolderId> {
        let old = &asked.folder;
        let _alone = self.searching.lock();
        fs::create_dir_all(&path).doing("create", &path)?;
        let real = path.canonicalize().doing("find", &path)?;
        let is_own_place = real == old.real && old.is_on(&disk) && old.path.is_absolute();
        // The old folder stays listed, because its disk may turn up with files that the backup lacks.
        let keeps_id = !old.path.is_absolute() || is_own_place;
        let mut new = Folder {
            name: old.name.clone(),
            is_imported: true,
            following: old.following.clone(),
            ..Folder::at(&path, real, disk)
        };
        let mut records = asked.records();
        records.extend(others.into_iter().map(|file| file.marked(Mark::Deleted)));
        if keeps_id {
            (new.id, new.taken_from) = (old.id, old.taken_from);
        } else if asked.location != Location::Here {
            records.push(Record::folder(Folder {
                has_successor: true,
                left_for: None,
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
                mark: Mark::Wanted,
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
            mark: Mark::Listed,
        };
        let is_renamed = entry.inside != wanted.entry.inside;
        self.change(|table| {
            // Its photo may have been purged meanwhile.
            let records = [Record::File(wanted.id, entry)].into_iter();
            let records = records.chain(is_renamed.then(|| wanted.removed()));
            records
                .filter(|_| table.current(wanted).is_some())
                .collect()
        })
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
