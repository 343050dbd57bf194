//! Finds the new location of files that have moved together, such as a renamed folder. It looks in the *likely places*:
//! next to the old folder, in the home folder, and on the connected disks.
//!
//! Hashing a whole disk would take hours. So a candidate is judged by the relative paths and the lengths of the files,
//! and only a few hashes confirm the best [`Match`]. [`Folders::likeness`] then says whether the match is the same
//! folder or only contains the files. This module changes nothing: `moving` and `answers` act on its results.

use std::collections::{HashSet, VecDeque};
use std::ffi::{OsStr, OsString};
use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_common::platform::{self, Disk};
use kinfolio_formats::endings::has_media_name;
use kinfolio_formats::ignored_paths::{is_kinfolio_library, is_passed_over};
use kinfolio_formats::names::escaped;
use kinfolio_formats::placeholders::{has_placeholder_name, is_placeholder};
use kinfolio_stores::FileState;
use walkdir::{DirEntry, WalkDir};

use crate::Folders;
use crate::folder::{Folder, Location};
use crate::probe::has_stand_in;
use crate::table::ListedFile;

/// How many levels below a likely place are searched.
const DEPTH: usize = 4;
/// The most folders that are visited below each likely place.
const FOLDERS_MAX: usize = 5_000;

/// How many of the files are looked for in each candidate folder.
const SAMPLE: usize = 32;
/// How many files are hashed to confirm the best candidate.
const HASHED: usize = 8;

/// Folders in which people keep all kinds of files. Photos that were moved there do not make them folders of photos.
/// Linux translates their names.
const GENERAL_FOLDERS: [&str; 8] = [
    "Desktop",
    "Documents",
    "Dokumente",
    "Schreibtisch",
    "Downloads",
    "Dropbox",
    "OneDrive",
    "Public",
];

/// Folders of programs, which are large and have no photos of a family.
const PROGRAM_FOLDERS: [&str; 6] = [
    "AppData",
    "Program Files",
    "Program Files (x86)",
    "ProgramData",
    "Windows",
    "node_modules",
];

/// The folder at which a search starts, and how many levels below it the search goes.
#[derive(Clone, Debug)]
pub(crate) struct SearchRoot {
    pub(crate) path: PathBuf,
    pub(crate) disk: Disk,
    pub(crate) depth: usize,
}

/// A folder that has some of the files which are looked for.
#[derive(Debug)]
pub(crate) struct Match {
    pub(crate) path: PathBuf,
    pub(crate) real: PathBuf,
    pub(crate) disk: Disk,
    /// The prefix of the files' old relative paths that this folder stands for. It is `2019` if only the subfolder
    /// `2019` has moved here, and empty if this folder stands for the files' whole folder.
    pub(crate) skipped: PathBuf,
    /// For each file that is looked for: the state of the file at its path there, if there is one.
    pub(crate) files: Vec<Option<FileState>>,
    /// How many of the files are there with the right length.
    pub(crate) found: usize,
}

/// Whether a [`Match`] is the same folder as the folder whose files it has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Likeness {
    /// The match has no other photos.
    Same,
    /// The match has other photos too, but no more than known ones. They may be new photos, or somebody else's.
    WithMorePhotos,
    /// The match is another folder, into which the files were put.
    Other,
}

impl SearchRoot {
    pub(crate) fn new(path: PathBuf, disk: Disk) -> Self {
        let depth = DEPTH;
        Self { path, disk, depth }
    }
}

impl Match {
    /// The path of a file inside this folder.
    pub(crate) fn inside<'a>(&self, file: &'a ListedFile) -> &'a Path {
        let inside = file.inside();
        inside.strip_prefix(&self.skipped).unwrap_or(inside)
    }

    /// Whether at least half of the files were found, and at least one.
    pub(crate) fn has_half(&self) -> bool {
        self.found > 0 && 2 * self.found >= self.files.len()
    }

    pub(crate) fn has_name_of(&self, folder: &Folder) -> bool {
        self.real.file_name().map(escaped).unwrap_or_default() == folder.name
    }
}

impl Folders {
    /// The places to which people and systems move a folder: next to it, into the home folder, and onto another disk.
    pub(crate) fn likely_places(&self, folder: &Folder, connected: &[Disk]) -> Vec<SearchRoot> {
        let mut tops = Vec::new();
        if let Some(above) = self.above(folder) {
            tops.push(SearchRoot::new(above, folder.disk.clone()));
        }
        tops.extend(home_folder().map(|home| SearchRoot::new(home, Disk::default())));
        tops.extend(self.on_disks(folder, connected));
        tops
    }

    /// Where to look for a folder on these disks: first at its old path below each root, and then near the roots.
    pub(crate) fn on_disks(&self, folder: &Folder, disks: &[Disk]) -> Vec<SearchRoot> {
        let inside = folder.on_disk().unwrap_or_default();
        let same_path = disks.iter().map(|disk| SearchRoot {
            depth: 0,
            ..SearchRoot::new(disk.root.join(&inside).components().collect(), disk.clone())
        });
        let roots = disks.iter().map(|disk| SearchRoot {
            // Deeper folders of the system's disk belong to programs or to other people.
            depth: if self.is_system_disk(disk) { 1 } else { DEPTH },
            ..SearchRoot::new(disk.root.clone(), disk.clone())
        });
        same_path.chain(roots).collect()
    }

    /// The nearest folder above this one that exists, on the same disk.
    pub(crate) fn above(&self, folder: &Folder) -> Option<PathBuf> {
        let depth = folder.on_disk().map_or(1, |inside| inside.iter().count());
        let path = folder.path.clone();
        let nearest = move || {
            let mut above = path.ancestors().skip(1).take(depth);
            above
                .find(|ancestor| ancestor.is_absolute() && ancestor.is_dir())
                .map(Path::to_owned)
        };
        self.shares.ask(&folder.disk, nearest)?
    }

    /// The folder below `tops` that has the most of these files, provided that a sample of them is intact there. Among
    /// equals, a folder with the files' whole relative paths wins, then a folder with the name of `folder`, and then
    /// the first that was visited.
    pub(crate) fn best_match(
        &self,
        folder: &Folder,
        files: &[ListedFile],
        tops: &[SearchRoot],
        is_allowed: &dyn Fn(&Path) -> bool,
    ) -> Option<Match> {
        let common = common_folder(files);
        let sample = Vec::from_iter(
            files
                .iter()
                .step_by(files.len().div_ceil(SAMPLE).max(1))
                .cloned(),
        );
        let first_name = |skipped: &Path, file: &ListedFile| {
            let inside = file.inside().strip_prefix(skipped).ok()?;
            Some(inside.iter().next()?.to_owned())
        };
        // Either the whole folder has moved, or only the subfolder that contains all these files.
        let mut skips = vec![PathBuf::new(), common];
        skips.dedup();
        let skips = Vec::from_iter(skips.into_iter().map(|skipped| {
            let names = sample.iter().filter_map(|file| first_name(&skipped, file));
            (HashSet::<OsString>::from_iter(names), skipped)
        }));
        let mut best: Option<((usize, bool, bool), Match)> = None;
        self.visit_folders(tops, &mut |path, disk, names| {
            for (wanted, skipped) in &skips {
                if !is_allowed(path) || !names.iter().any(|name| wanted.contains(name)) {
                    continue;
                }
                let Some(found) = self.match_at(path, disk, skipped, &sample) else {
                    continue;
                };
                // If the files there are listed as second copies in another folder, nothing has moved there.
                let is_listed = |file: &ListedFile| {
                    let there = found.path.join(found.inside(file));
                    // A listed folder whose disk is away does not count, because that disk may only have had the same
                    // letter.
                    let is_other =
                        |id| id != folder.id && self.table.lock().location(id) != Location::NoDisk;
                    self.files_of(&file.id)
                        .iter()
                        .any(|listed| listed.path == there && is_other(listed.folder()))
                };
                let rank = (
                    found.found,
                    skipped.as_os_str().is_empty(),
                    found.has_name_of(folder),
                );
                if found.found > 0
                    && best.as_ref().is_none_or(|(before, _)| rank > *before)
                    && !sample.iter().all(is_listed)
                {
                    best = Some((rank, found));
                }
            }
            // Stop at a perfect match.
            best.as_ref()
                .is_none_or(|(rank, _)| *rank != (sample.len(), true, true))
        });
        let (_, best) = best?;
        let whole = self.match_at(&best.path, &best.disk, &best.skipped, files)?;
        self.is_sample_intact(&whole, files).then_some(whole)
    }

    /// Compares the folder at `path` with these files, by their relative paths and lengths. `None` if the path is no
    /// folder, or does not answer.
    pub(crate) fn match_at(
        &self,
        path: &Path,
        disk: &Disk,
        skipped: &Path,
        files: &[ListedFile],
    ) -> Option<Match> {
        let (path, skipped, files) = (path.to_owned(), skipped.to_owned(), files.to_vec());
        let look = move || {
            let mut found = Match {
                real: path.canonicalize().ok().filter(|real| real.is_dir())?,
                disk: platform::disk_of(&path).ok()?,
                path,
                skipped,
                files: Vec::with_capacity(files.len()),
                found: 0,
            };
            for file in &files {
                let size = file.state().size;
                let state = state_at(&found.path.join(found.inside(file)), size);
                found.found += usize::from(state.is_some_and(|state| state.size == size));
                found.files.push(state);
            }
            Some(found)
        };
        self.shares.ask(disk, look)?
    }

    /// Hashes a few small files among those that a match seems to have, and returns whether most of them are intact.
    /// Files that cannot be read, such as those only in a cloud, are left out. If no file can be read, the answer is
    /// yes.
    pub(crate) fn is_sample_intact(&self, found: &Match, files: &[ListedFile]) -> bool {
        let present = files.iter().zip(&found.files);
        let present =
            present.filter(|(file, now)| now.is_some_and(|now| now.size == file.state().size));
        let mut sample = Vec::from_iter(present.map(|(file, _)| file).take(SAMPLE));
        sample.sort_by_key(|file| file.state().size);
        let is_intact = |file: &ListedFile| {
            let (id, _) = self.hash(&found.disk, &found.path.join(found.inside(file)))?;
            Some(id == file.id)
        };
        let results = Vec::from_iter(sample.into_iter().filter_map(is_intact).take(HASHED));
        let intact = results.iter().filter(|is_intact| **is_intact).count();
        2 * intact > results.len() || results.is_empty()
    }

    /// Decides whether a match is `folder` itself at a new location, or another folder that contains its files.
    ///
    /// Following a folder imports all photos in it. If a family moves its holiday photos into `Documents`, the scanned
    /// passports beside them must stay out of the library.
    pub(crate) fn likeness(
        &self,
        folder: &Folder,
        files: &[ListedFile],
        found: &Match,
    ) -> Likeness {
        // A subfolder has moved on its own, or the files have moved up into a parent folder.
        if found.skipped != Path::new("")
            || folder.real != found.real && folder.real.starts_with(&found.real)
        {
            return Likeness::Other;
        }
        let is_root = found.real == found.disk.root;
        let was_root = folder.real == folder.disk.root;
        let name = found.real.file_name().unwrap_or_default();
        let is_for_anything = GENERAL_FOLDERS
            .iter()
            .any(|general| name.eq_ignore_ascii_case(general))
            || is_root && !was_root
            || home_folder().is_some_and(|home| home == found.path);
        if is_for_anything && !found.has_name_of(folder) {
            return Likeness::Other;
        }
        let present = files
            .iter()
            .zip(&found.files)
            .filter(|(_, state)| state.is_some());
        let known =
            HashSet::<_>::from_iter(present.map(|(file, _)| found.path.join(file.inside())));
        let unknown_max = known.len();
        // Files that are listed in other folders are not unknown. For example, a followed folder inside this folder has
        // moved with it.
        let table = self.table.lock();
        let others = table
            .folders
            .keys()
            .filter(|id| **id != folder.id)
            .flat_map(|id| table.files_in(*id));
        let listed =
            others.filter_map(|file| Some((file.path.file_name()?.to_owned(), file.state().size)));
        let listed = HashSet::<_>::from_iter(listed);
        drop(table);
        let path = found.path.clone();
        let count = move || {
            let entries = WalkDir::new(path).into_iter();
            let entries = entries.filter_entry(|entry| {
                entry.depth() == 0 || is_searched(entry.path(), entry.file_type().is_dir())
            });
            let is_listed = |entry: &DirEntry| {
                let size = entry.metadata().map_or(0, |found| found.len());
                listed.contains(&(entry.file_name().to_owned(), size))
            };
            let photos = entries
                .flatten()
                .filter(|entry| has_media_name(entry.path()));
            let unknown = photos.filter(|entry| !known.contains(entry.path()) && !is_listed(entry));
            unknown.take(unknown_max + 1).count()
        };
        match self.shares.ask(&found.disk, count) {
            Some(0) => Likeness::Same,
            Some(unknown) if unknown <= unknown_max => Likeness::WithMorePhotos,
            _ => Likeness::Other,
        }
    }

    /// Calls `visit` with each folder below `tops` and the names in it, breadth first, until `visit` returns false. The
    /// search enters neither other disks nor the library's folder.
    fn visit_folders(
        &self,
        tops: &[SearchRoot],
        visit: &mut dyn FnMut(&Path, &Disk, &[OsString]) -> bool,
    ) {
        let mut excluded = HashSet::<PathBuf>::from_iter(platform::mount_points());
        excluded.insert(self.library.clone());
        for top in tops {
            let mut waiting = VecDeque::from([(top.path.clone(), 0)]);
            for _ in 0..FOLDERS_MAX {
                let Some((path, depth)) = waiting.pop_front() else {
                    break;
                };
                let owned_path = path.clone();
                let Some((names, folders)) = self.shares.ask(&top.disk, move || list(&owned_path))
                else {
                    break;
                };
                if self.stop.is_cancelled() || !visit(&path, &top.disk, &names) {
                    return;
                }
                let open = folders
                    .into_iter()
                    .filter(|folder| depth < top.depth && !excluded.contains(folder));
                waiting.extend(open.map(|folder| (folder, depth + 1)));
            }
        }
    }
}

/// The names in a folder, and the subfolders that a search enters. For a sync client's placeholder (a stub for an
/// online-only file), the name of the file that it stands for is included.
fn list(folder: &Path) -> (Vec<OsString>, Vec<PathBuf>) {
    let mut names = Vec::new();
    let mut folders = Vec::new();
    if is_kinfolio_library(folder) {
        return (names, folders);
    }
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if has_placeholder_name(&path) {
            names.extend(path.file_stem().map(OsStr::to_owned));
        }
        names.push(entry.file_name());
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) && is_searched(&path, true) {
            folders.push(path);
        }
    }
    folders.sort();
    (names, folders)
}

/// Whether a search outside the imported folders looks at this entry. A file in the system's trash counts as deleted.
pub(crate) fn is_searched(path: &Path, is_folder: bool) -> bool {
    let name = path.file_name().unwrap_or_default();
    !name.as_encoded_bytes().starts_with(b".")
        && !PROGRAM_FOLDERS
            .iter()
            .any(|program| name.eq_ignore_ascii_case(program))
        && !is_passed_over(path, is_folder, Path::exists)
}

/// The deepest folder that all these files were in, as a path inside their folder in place.
pub fn common_folder(files: &[ListedFile]) -> PathBuf {
    let mut folders = files.iter().filter_map(|file| file.inside().parent());
    let mut common = folders.next().unwrap_or(Path::new(""));
    for folder in folders {
        let mut above = common.ancestors();
        common = above
            .find(|ancestor| folder.starts_with(ancestor))
            .unwrap_or(Path::new(""));
    }
    common.to_owned()
}

/// The state of the file at a path. A placeholder is taken to stand for a file of this `size`.
fn state_at(path: &Path, size: u64) -> Option<FileState> {
    match fs::metadata(path) {
        Ok(found) if !found.is_file() => None,
        Ok(found) if is_placeholder(path, found.len()) => Some(FileState::of_size(size)),
        Ok(found) => Some(FileState::of(&found)),
        Err(_) => {
            let has_folder = path.parent().is_some_and(Path::is_dir);
            (has_folder && has_stand_in(path)).then(|| FileState::of_size(size))
        }
    }
}

/// Whether a file of this length is at a path.
pub(crate) fn has_file(path: &Path, size: u64) -> bool {
    state_at(path, size).is_some_and(|state| state.size == size)
}

/// Whether a path is inside a `DCIM` folder, and so probably on a camera's card.
pub fn is_on_card(path: &Path) -> bool {
    path.iter().any(|name| name.eq_ignore_ascii_case("DCIM"))
}

/// The user's home folder.
pub fn home_folder() -> Option<PathBuf> {
    let name = if cfg!(windows) { "USERPROFILE" } else { "HOME" };
    let home = PathBuf::from(kinfolio_environment::variable(name)?);
    // A service may have the root of the system's disk as its home.
    home.parent().is_some().then_some(home)
}
