//! Searches for files in place that are no longer at their paths, so that a moved or renamed file is not taken for a
//! deleted one.
//!
//! The *listed* folders and files are those in this device's table of what it keeps in place (`table.rs`). The *likely
//! places* are next to the old folder, in the home folder, and on the connected disks (`likely.rs`).
//!
//! Each step of the search gets only the files that are still missing:
//!
//! 1. Folders that are gone are looked for as a whole, in the likely places.
//! 2. Single files are looked for inside the listed folders.
//! 3. Groups of files from folders that are still there are looked for in the likely places on their own disks.
//! 4. Groups are looked for at any depth next to their folders.
//! 5. Groups are looked for on the other disks. These come late, because a replaced disk still has a copy of each file.
//! 6. Single files are looked for at any depth next to their folders.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_common::limits::SEARCHED_ENTRIES_MAX;
use kinfolio_common::platform::{self, Disk};
use kinfolio_environment::connected_disks;
use kinfolio_formats::ignored_paths::is_passed_over;
use kinfolio_stores::{Cancel, FileState};
use walkdir::{DirEntry, WalkDir};

use crate::Folders;
use crate::adding::FileRecorder;
use crate::error::Result;
use crate::files::{Instead, Survey};
use crate::folder::{Folder, Location};
use crate::likely::{SearchRoot, common_folder, is_searched};
use crate::table::{Decision, ListedFile};

/// Most files that are read to find out what one missing file has become.
const LOOK_ALIKES_MAX: usize = 4;

/// Another program's metadata changes the length of a file by less than this.
const METADATA_BYTES_MAX: u64 = 256 << 10;

/// How long a search waits for another one to end.
const WAIT_MAX: Duration = Duration::from_secs(10);

/// Where to look for single files.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Area {
    /// In the listed folders.
    Inside,
    /// In the folders above the listed folders. Nobody has imported those, so a file there is read only if it also has
    /// the modification time of the missing file, which a move keeps.
    Nearby,
}

/// A file that may be one of those that are looked for.
struct Candidate {
    path: PathBuf,
    state: FileState,
    disk: Disk,
    /// The folder that becomes a new folder in place if the file is in no listed folder.
    top: PathBuf,
}

/// The lengths, names and directories of the missing files. A file is a candidate if it has any of these.
#[derive(Clone, Default)]
struct Wanted {
    sizes: HashSet<u64>,
    names: HashSet<OsString>,
    directories: HashSet<PathBuf>,
}

impl Folders {
    /// Looks for the files that `Folders::survey` has found to be gone or overwritten. Returns false if another search
    /// is in the way, or the library closes.
    pub(crate) fn search(&self, survey: &Survey) -> Result<bool> {
        let absent = survey.files.iter();
        let absent = absent.filter(|(file, probe)| self.instead_of(file, *probe).is_some());
        let absent = Vec::from_iter(absent.map(|(file, _)| file.clone()));
        // The results of earlier searches in these folders are outdated.
        let table = self.table.lock();
        self.found.lock().not_found.retain(|id, _| {
            let mut entries = table.files.get(id).into_iter().flatten();
            entries.any(|entry| !survey.folders.contains(&entry.folder))
        });
        drop(table);
        if !absent.is_empty() {
            let Some(_alone) = self.searching.try_lock_for(WAIT_MAX) else {
                return Ok(false);
            };
            self.search_for(absent)?;
        }
        Ok(!self.stop.is_cancelled())
    }

    /// Runs all steps of the search for these files, and remembers those that were not found. The caller must hold the
    /// lock `searching`.
    pub(crate) fn search_for(&self, mut sought: Vec<ListedFile>) -> Result<()> {
        assert!(self.searching.is_locked(), "the caller holds the lock");
        let mut look_alikes = HashMap::<_, Vec<_>>::new();
        // A folder that is gone comes first, so that it is still followed if it was moved into another one.
        let likely =
            |folder: &Folder, _: &[ListedFile]| self.likely_places(folder, &connected_disks());
        self.follow_groups(&mut sought, &[Location::NoFolder], &likely)?;
        let inside = self.candidates(&sought, Area::Inside);
        self.find_singly(&mut sought, &inside, Area::Inside, &mut look_alikes)?;
        // A disk and its clone have the same id, and only their roots differ.
        let is_own =
            |folder: &Folder, disk: &Disk| folder.is_on(disk) && folder.disk.root == disk.root;
        let on_own_disk = |folder: &Folder, _: &[ListedFile]| {
            let mut disks = connected_disks();
            disks.retain(|disk| is_own(folder, disk));
            self.likely_places(folder, &disks)
        };
        self.follow_groups(&mut sought, &[Location::Here], &on_own_disk)?;
        let nearby = self.candidates(&sought, Area::Nearby);
        // Either the whole folder has moved, or only the subfolder that contains all these files.
        let deeper = |_: &Folder, files: &[ListedFile]| {
            let skips = [PathBuf::new(), common_folder(files)];
            Vec::from_iter(
                skips
                    .iter()
                    .filter_map(|skipped| shared_top(files, skipped, &nearby)),
            )
        };
        self.follow_groups(&mut sought, &[Location::NoFolder, Location::Here], &deeper)?;
        let elsewhere = |folder: &Folder, _: &[ListedFile]| {
            let mut disks = connected_disks();
            disks.retain(|disk| !is_own(folder, disk));
            self.on_disks(folder, &disks)
        };
        self.follow_groups(&mut sought, &[Location::Here], &elsewhere)?;
        self.find_singly(&mut sought, &nearby, Area::Nearby, &mut look_alikes)?;
        let not_found = sought.iter().map(|file| {
            let mut paths = look_alikes.get(&file.id).cloned().unwrap_or_default();
            paths.sort();
            paths.dedup();
            let paths = paths.into_iter().map(|(_, _, path)| path);
            (file.id, paths.take(LOOK_ALIKES_MAX).collect())
        });
        self.found.lock().not_found.extend(not_found);
        Ok(())
    }

    /// Keeps those of the files that are still absent, as they are listed now.
    fn keep_absent(&self, sought: &mut Vec<ListedFile>) {
        let table = self.table.lock();
        *sought = sought
            .iter()
            .filter_map(|file| table.current(file))
            .collect();
        drop(table);
        sought.retain(|file| self.instead_of(file, self.probe(file)).is_some());
    }

    /// Groups the missing files by their folders, for the folders with one of these `locations`, and looks for each
    /// group in its `places`. The files that are found are removed from `sought`.
    fn follow_groups(
        &self,
        sought: &mut Vec<ListedFile>,
        locations: &[Location],
        places: &dyn Fn(&Folder, &[ListedFile]) -> Vec<SearchRoot>,
    ) -> Result<()> {
        let location = |id| self.table.lock().location(id);
        let mut groups = BTreeMap::<FolderId, Vec<ListedFile>>::new();
        for file in sought
            .iter()
            .filter(|file| file.decision() != Decision::Deleted)
        {
            let is_wanted = locations.contains(&location(file.folder()));
            if is_wanted && self.instead_of(file, self.probe(file)) == Some(Instead::Nothing) {
                groups.entry(file.folder()).or_default().push(file.clone());
            }
        }
        // One file alone is no sign that a folder has moved.
        groups.retain(|id, files| files.len() > 1 || location(*id) == Location::NoFolder);
        if groups.is_empty() {
            return Ok(());
        }
        for (id, files) in groups {
            // A folder that was taken over from a lost PC has no absolute path until a person says where it is on this
            // device. The search does not guess that location, and skips the folder.
            if let Some(status) = self
                .folder(id)
                .filter(|status| status.folder.path.is_absolute())
            {
                self.follow_files(&status.folder, &files, &places(&status.folder, &files))?;
            }
        }
        self.keep_absent(sought);
        Ok(())
    }

    /// Looks for each of the `sought` files among `candidates`, and removes the files that it finds.
    ///
    /// A file that is not found may have been both moved and changed. So candidates of a similar length with its name
    /// or in its directory go into `look_alikes`, each with whether its name differs and by how much its length does.
    fn find_singly(
        &self,
        sought: &mut Vec<ListedFile>,
        candidates: &[Candidate],
        area: Area,
        look_alikes: &mut HashMap<FileHash, Vec<(bool, u64, PathBuf)>>,
    ) -> Result<()> {
        if sought.is_empty() {
            return Ok(());
        }
        let mut by_size = HashMap::<_, Vec<_>>::new();
        let mut by_name = HashMap::<_, Vec<_>>::new();
        let mut by_directory = HashMap::<_, Vec<_>>::new();
        for candidate in candidates {
            by_size
                .entry(candidate.state.size)
                .or_default()
                .push(candidate);
            by_name
                .entry(candidate.path.file_name())
                .or_default()
                .push(candidate);
            by_directory
                .entry(candidate.path.parent())
                .or_default()
                .push(candidate);
        }
        let mut recorder = FileRecorder::new(self);
        let mut taken = HashSet::new();
        let mut left = Vec::new();
        for file in sought.drain(..) {
            let same_size = by_size
                .get(&file.state().size)
                .into_iter()
                .flatten()
                .copied();
            let free = same_size.filter(|candidate| !taken.contains(&candidate.path));
            if let Some((found, state, is_trusted)) = self.pick(&file, free.collect(), area) {
                taken.insert(found.path.clone());
                recorder.move_file(&file, &found.path, state, is_trusted, &found.top);
                continue;
            }
            let named = by_name.get(&file.path.file_name()).into_iter().flatten();
            for candidate in
                named.chain(by_directory.get(&file.path.parent()).into_iter().flatten())
            {
                let distance = candidate.state.size.abs_diff(file.state().size);
                let is_renamed = candidate.path.file_name() != file.path.file_name();
                if distance <= METADATA_BYTES_MAX && candidate.path != file.path {
                    let alike = look_alikes.entry(file.id).or_default();
                    alike.push((is_renamed, distance, candidate.path.clone()));
                    alike.sort();
                    alike.truncate(LOOK_ALIKES_MAX);
                }
            }
            left.push(file);
        }
        *sought = left;
        recorder.write()
    }

    /// Picks the candidate that is `file`, among `candidates` of the right length. Also returns the state to list it
    /// with, and whether that state is trusted. An untrusted file has to be hashed before it is read, even if its
    /// length and times are as listed.
    fn pick<'a>(
        &self,
        file: &ListedFile,
        mut candidates: Vec<&'a Candidate>,
        area: Area,
    ) -> Option<(&'a Candidate, FileState, bool)> {
        let was = file.state();
        // The time of a file of a lost PC is unknown.
        let has_time = |candidate: &Candidate| {
            candidate.state.modified_ns == was.modified_ns
                || was.modified_ns == 0 && area == Area::Inside
        };
        let has_name = |candidate: &Candidate| candidate.path.file_name() == file.path.file_name();
        // A file is not moved onto a second copy that is listed already.
        let listed = self.files_of(&file.id);
        candidates.retain(|candidate| listed.iter().all(|other| other.path != candidate.path));
        candidates.retain(|candidate| area == Area::Inside || has_time(candidate));
        candidates.sort_by_key(|candidate| (!has_time(candidate), !has_name(candidate)));
        // A candidate with the same name, length and time is accepted without being read, so a folder of thousands is
        // found at once. The time alone is too little, because the RAW files of a burst have one length and one time.
        let is_overwritten = self.instead_of(file, self.probe(file)) != Some(Instead::Nothing);
        let is_obvious = |candidate: &Candidate| {
            has_time(candidate)
                && has_name(candidate)
                && self.at(&candidate.path).is_none_or(|id| id == file.id)
        };
        if let Some(candidate) = candidates
            .first()
            .filter(|candidate| is_obvious(candidate) && !is_overwritten)
        {
            return Some((
                candidate,
                was,
                file.entry.is_trusted && candidate.state == was,
            ));
        }
        candidates.into_iter().find_map(|candidate| {
            let (id, state) = self.hash(&candidate.disk, &candidate.path)?;
            (id == file.id).then_some((candidate, state, true))
        })
    }

    /// The files of an area that have the length, the name or the directory of a sought one, without those that are
    /// listed and unchanged.
    fn candidates(&self, sought: &[ListedFile], area: Area) -> Vec<Candidate> {
        if sought.is_empty() {
            return Vec::new();
        }
        let mut wanted = Wanted::default();
        for file in sought {
            wanted.sizes.insert(file.state().size);
            wanted
                .names
                .extend(file.path.file_name().map(ToOwned::to_owned));
            wanted
                .directories
                .extend(file.path.parent().map(Path::to_owned));
        }
        let folders = self.statuses();
        let mut tops = BTreeMap::new();
        for status in &folders {
            let top = match (area, status.location) {
                (Area::Inside, Location::Here) => Some(status.folder.path.clone()),
                (Area::Nearby, Location::Here | Location::NoFolder) => {
                    let has_lost_a_file =
                        sought.iter().any(|file| file.folder() == status.folder.id);
                    has_lost_a_file
                        .then(|| self.above(&status.folder))
                        .flatten()
                }
                _ => None,
            };
            tops.extend(top.map(|top| (top, status.folder.disk.clone())));
        }
        // A walk does not enter the other starting points, so that no folder is walked twice, and does not cross into
        // other disks.
        let mut excluded = HashSet::<PathBuf>::from_iter(platform::mount_points());
        excluded.extend(tops.keys().cloned());
        excluded.extend(folders.iter().map(|status| status.folder.path.clone()));
        excluded.insert(self.library.clone());
        let mut candidates = Vec::new();
        for (top, disk) in tops {
            let (wanted, excluded, stop, owned_disk) = (
                wanted.clone(),
                excluded.clone(),
                self.stop.clone(),
                disk.clone(),
            );
            let list = move || walk(&top, &owned_disk, area, &wanted, &excluded, &stop);
            candidates.extend(self.shares.ask(&disk, list).into_iter().flatten());
        }
        let table = self.table.lock();
        let unchanged = table.files.keys().flat_map(|id| table.files_of(id));
        let unchanged = unchanged
            .filter(|file| file.entry.is_trusted)
            .map(|file| (file.path, file.entry.state));
        let unchanged = HashMap::<_, _>::from_iter(unchanged);
        drop(table);
        candidates.retain(|candidate: &Candidate| {
            unchanged.get(&candidate.path) != Some(&candidate.state)
        });
        candidates
    }
}

/// The folder below which the most candidates have the same relative paths that `files` had in their old folder,
/// without the prefix `skipped`.
fn shared_top(
    files: &[ListedFile],
    skipped: &Path,
    candidates: &[Candidate],
) -> Option<SearchRoot> {
    let by_name = files
        .iter()
        .map(|file| ((file.path.file_name(), file.state().size), file));
    let by_name = HashMap::<_, _>::from_iter(by_name);
    let mut counts = BTreeMap::<&Path, (usize, &Disk)>::new();
    for candidate in candidates {
        if let Some(file) = by_name.get(&(candidate.path.file_name(), candidate.state.size))
            && let Ok(inside) = file.inside().strip_prefix(skipped)
            && candidate.path.ends_with(inside)
            && let Some(top) = candidate.path.ancestors().nth(inside.iter().count())
        {
            counts.entry(top).or_insert((0, &candidate.disk)).0 += 1;
        }
    }
    let (top, (_, disk)) = counts.into_iter().max_by_key(|(_, (count, _))| *count)?;
    Some(SearchRoot {
        depth: 0,
        ..SearchRoot::new(top.to_owned(), disk.clone())
    })
}

/// Walks the folder `top`, and returns the files in it that match `wanted`.
fn walk(
    top: &Path,
    disk: &Disk,
    area: Area,
    wanted: &Wanted,
    excluded: &HashSet<PathBuf>,
    stop: &Cancel,
) -> Vec<Candidate> {
    let is_entered = |entry: &DirEntry| {
        let (path, is_folder) = (entry.path(), entry.file_type().is_dir());
        let is_open = match area {
            Area::Inside => !is_passed_over(path, is_folder, Path::exists),
            Area::Nearby => is_searched(path, is_folder),
        };
        entry.depth() == 0 || is_open && !(is_folder && excluded.contains(path))
    };
    let entries = WalkDir::new(top)
        .into_iter()
        .filter_entry(is_entered)
        .flatten();
    let entries = entries
        .take(SEARCHED_ENTRIES_MAX)
        .take_while(|_| !stop.is_cancelled());
    let candidate = |entry: DirEntry| {
        let found = entry.metadata().ok().filter(std::fs::Metadata::is_file)?;
        let is_wanted = wanted.sizes.contains(&found.len())
            || wanted.names.contains(entry.file_name())
            || wanted.directories.contains(entry.path().parent()?);
        if !is_wanted || is_named_by_hash(&entry) || platform::has_online_only_mark(&found) {
            return None;
        }
        Some(Candidate {
            state: FileState::of(&found),
            disk: disk.clone(),
            // The subfolder of `top` that contains the file, or `top` itself for a file directly in it.
            top: entry
                .path()
                .ancestors()
                .nth(entry.depth().max(2) - 1)?
                .to_owned(),
            path: entry.into_path(),
        })
    };
    entries.filter_map(candidate).collect()
}

/// Whether a file is named like the copies in a library or a backup, which are not a person's own.
fn is_named_by_hash(entry: &DirEntry) -> bool {
    let start = entry.file_name().to_str().and_then(|name| name.get(..64));
    start.is_some_and(|start| start.parse::<FileHash>().is_ok())
}
