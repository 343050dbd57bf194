//! Finds files that were moved or renamed. Their lengths pick the candidates, and their hashes decide.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use kinfolio_catalog::FileHash;
use kinfolio_common::limits::SEARCHED_ENTRIES_MAX;
use kinfolio_common::platform;
use kinfolio_formats::ignored_paths::is_passed_over;
use kinfolio_stores::original_store::Hashed;
use kinfolio_stores::{Cancel, FileInPlace, FileState};
use walkdir::{DirEntry, WalkDir};

use super::{Entry, InPlace};

/// Most files that are read to find out what one missing file has become.
const LOOK_ALIKES_MAX: usize = 4;

/// Another program's metadata changes the length of a file by less than this.
const METADATA_BYTES_MAX: u64 = 256 << 10;

/// What was found out so far.
#[derive(Default)]
pub(super) struct Search {
    listings: [Listing; 2],
    /// The files that were hashed and were not what was looked for.
    hashes: HashMap<PathBuf, (FileState, FileHash)>,
    /// Where disks are connected, once that was needed.
    disks: Option<Vec<PathBuf>>,
}

/// Where to look.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Area {
    /// In the imported folders.
    Inside,
    /// In the folders above them. Nobody has offered the files there, so one is read only if it also has the time of
    /// the missing one, which a move keeps.
    Nearby,
}

/// The files of an area that may be missing originals.
#[derive(Default)]
struct Listing {
    sought: HashSet<FileHash>,
    by_size: HashMap<u64, Vec<FileInPlace>>,
    /// Those with the name of a missing file.
    by_name: HashMap<OsString, Vec<FileInPlace>>,
    /// Those in the folder of a missing file.
    by_folder: HashMap<PathBuf, Vec<FileInPlace>>,
}

impl Search {
    /// The file that has this hash. `was` is the state that it had.
    pub(super) fn find(
        &mut self,
        all: &InPlace,
        id: FileHash,
        was: FileState,
    ) -> Option<FileInPlace> {
        for area in [Area::Inside, Area::Nearby] {
            let listing = &mut self.listings[area as usize];
            if !listing.sought.contains(&id) {
                *listing = Listing::of(all, area);
            }
            let same_size = listing.by_size.get(&was.size).into_iter().flatten();
            let (mut likely, others): (Vec<_>, Vec<_>) =
                same_size.partition(|file| file.state.modified_ns == was.modified_ns);
            likely.extend(others.into_iter().filter(|_| area == Area::Inside));
            for path in Vec::from_iter(likely.into_iter().map(|file| file.path.clone())) {
                if let Some((_, file)) = self.hash(&path, &all.stop).filter(|found| found.0 == id) {
                    return Some(file);
                }
            }
        }
        None
    }

    /// The file on a disk that has got another drive letter or mount point, with the imported folder there.
    pub(super) fn on_other_disk(
        &mut self,
        all: &InPlace,
        id: FileHash,
        entry: &Entry,
    ) -> Option<(PathBuf, FileInPlace)> {
        let FileInPlace { path, state: was } = &entry.file;
        let disk = entry.disk.as_deref()?;
        let folder = all.folder_around(path)?;
        // The system's disk stays where it is. What is on another one under the same path is a backup.
        if disk == Path::new("/") || path.exists() || folder != disk && folder.exists() {
            return None;
        }
        let disks = self.disks.get_or_insert_with(|| {
            let named = kinfolio_environment::variable("KINFOLIO_MOUNTS").map(PathBuf::from);
            platform::mounted_disks(named.as_deref())
        });
        for other in disks.clone() {
            let there = other.join(path.strip_prefix(disk).ok()?);
            let now = there.metadata().map(|found| FileState::of(&found));
            if now.is_ok_and(|now| (now.size, now.modified_ns) == (was.size, was.modified_ns))
                && let Some((_, file)) = self.hash(&there, &all.stop).filter(|found| found.0 == id)
            {
                self.found(id, &there);
                let inside = folder.strip_prefix(disk).unwrap_or(Path::new(""));
                return Some((other.join(inside), file));
            }
        }
        None
    }

    /// The unknown files with the name of a missing one, and those beside it with about its length.
    pub(super) fn look_alikes(&self, missing: &FileInPlace) -> Vec<PathBuf> {
        let (Some(name), Some(folder)) = (missing.path.file_name(), missing.path.parent()) else {
            return Vec::new();
        };
        let listings = self.listings.iter();
        let named = listings.clone().filter_map(|one| one.by_name.get(name));
        let beside = listings.filter_map(|one| one.by_folder.get(folder));
        let distance = |file: &FileInPlace| file.state.size.abs_diff(missing.state.size);
        let mut files = Vec::from_iter(named.chain(beside).flatten());
        files.retain(|file| distance(file) <= METADATA_BYTES_MAX);
        files.sort_by_key(|file| (file.path.file_name() != Some(name), distance(file)));
        let paths = files.into_iter().map(|file| file.path.clone());
        paths.take(LOOK_ALIKES_MAX).collect()
    }

    /// The hash of a file. `None` if it cannot be read, or changes meanwhile.
    pub(super) fn hash(&mut self, path: &Path, stop: &Cancel) -> Option<(FileHash, FileInPlace)> {
        let state = FileState::of(&path.metadata().ok()?);
        if let Some(&(_, id)) = self.hashes.get(path).filter(|known| known.0 == state) {
            let path = path.to_owned();
            return Some((id, FileInPlace { path, state }));
        }
        let Hashed { id, file, .. } = Hashed::read(path, 0, stop).ok()?;
        self.hashes.insert(path.to_owned(), (file.state, id));
        Some((id, file))
    }

    /// Notes that an original is at this path. If it goes missing again, the folders are listed again.
    pub(super) fn found(&mut self, id: FileHash, path: &Path) {
        self.forget_hash(path);
        for listing in &mut self.listings {
            listing.sought.remove(&id);
        }
    }

    pub(super) fn forget_hash(&mut self, path: &Path) {
        self.hashes.remove(path);
    }

    pub(super) fn forget_folders(&mut self) {
        self.listings = Default::default();
        self.disks = None;
    }
}

impl Listing {
    fn of(all: &InPlace, area: Area) -> Self {
        let mut listing = Self::default();
        let mut taken = HashSet::new();
        for id in all.ids() {
            match all.entry(&id) {
                Some(entry) if entry.is_here() => drop(taken.insert(entry.file.path)),
                Some(entry) => {
                    listing.sought.insert(id);
                    listing.by_size.entry(entry.file.state.size).or_default();
                    let path = entry.file.path;
                    if let (Some(name), Some(folder)) = (path.file_name(), path.parent()) {
                        listing.by_name.entry(name.to_owned()).or_default();
                        listing.by_folder.entry(folder.to_owned()).or_default();
                    }
                }
                None => {}
            }
        }
        let folders = all.table.lock().folders.clone();
        let tops: BTreeSet<_> = match area {
            Area::Inside => folders.iter().map(PathBuf::as_path).collect(),
            Area::Nearby => folders.iter().filter_map(|one| above(one)).collect(),
        };
        let is_searched = |entry: &DirEntry| {
            let is_hidden = entry.file_name().as_encoded_bytes().starts_with(b".");
            let is_skipped = area == Area::Nearby && (is_hidden || folders.contains(entry.path()));
            entry.depth() == 0
                || !is_skipped
                    && !is_passed_over(entry.path(), entry.file_type().is_dir(), Path::exists)
        };
        let entries = tops.into_iter().flat_map(|top| {
            let walk = WalkDir::new(top).same_file_system(area == Area::Nearby);
            walk.into_iter().filter_entry(is_searched).flatten()
        });
        for entry in entries
            .take(SEARCHED_ENTRIES_MAX)
            .take_while(|_| !all.stop.is_cancelled())
            .filter(|entry| entry.file_type().is_file() && !taken.contains(entry.path()))
        {
            let Ok(found) = entry.metadata() else {
                continue;
            };
            let folder = entry.path().parent().unwrap_or(entry.path());
            let lists = [
                listing.by_size.get_mut(&found.len()),
                listing.by_name.get_mut(entry.file_name()),
                listing.by_folder.get_mut(folder),
            ];
            for list in lists.into_iter().flatten() {
                if !is_named_by_hash(&entry) && !platform::is_online_only(entry.path()) {
                    list.push(FileInPlace {
                        path: entry.path().to_owned(),
                        state: FileState::of(&found),
                    });
                }
            }
        }
        listing
    }
}

/// The nearest folder above this one that exists, on the same disk.
fn above(folder: &Path) -> Option<&Path> {
    let mut above = folder.ancestors().skip(1);
    above
        .find(|one| one.is_dir())
        .filter(|_| !platform::is_mounted(folder))
}

/// Whether a file is named like the copies in a library or a backup, which are not a person's own.
fn is_named_by_hash(entry: &DirEntry) -> bool {
    let start = entry.file_name().to_str().and_then(|name| name.get(..64));
    start.is_some_and(|start| start.parse::<FileHash>().is_ok())
}
