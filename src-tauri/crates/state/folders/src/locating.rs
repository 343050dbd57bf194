//! Finds out whether each folder's disk is connected, at which root, and whether the folder is on it. The result is the
//! folder's [`Location`]. The app does this every few seconds.
//!
//! A path alone is not enough. A USB disk can be `E:` today and `F:` tomorrow, and a visitor's stick can be `E:` and
//! have its own `Pictures`, whose photos must not be imported. So a disk is recognised by its id. If the system reports
//! no id, or two clones have the same id, a sample of the folder's files decides.

use std::collections::BTreeSet;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FolderId, FolderState};
use kinfolio_common::platform::{self, Disk};
use kinfolio_environment::{connected_disks, now_ms};
use walkdir::WalkDir;

use crate::Folders;
use crate::error::Result;
use crate::folder::{Clones, Folder, Location, Question};
use crate::likely::{has_file, home_folder, is_on_card};
use crate::probe::has_stand_in;
use crate::status::state_of;
use crate::table::{Decision, FolderRow, ListedFile, Record, Sighting};
use crate::unseen::is_overdue;

/// How many of a folder's files are looked at to decide whether the folder is there.
const SAMPLE: usize = 16;

/// The most directory entries that are searched for those files on a disk without an id.
const DEEPER_ENTRIES_MAX: usize = 20_000;

/// The stored time of a folder's last sighting is updated only once it is this old. Otherwise each look would write to
/// the store.
pub(crate) const SEEN_AGE_MS: u64 = 3_600_000;

/// What was found at one path at which a folder may be.
struct Spot {
    path: PathBuf,
    /// The disk of the nearest folder that exists.
    disk: Disk,
    /// The path as a canonical one, also if its end does not exist.
    real: PathBuf,
    /// The folder's location, if this turns out to be its disk.
    location: Location,
    /// Whether the path is missing but its parent folder exists, and that parent is not the root of the disk.
    has_parent: bool,
    is_empty: bool,
    /// How many files of the sample are there with the right length.
    found: usize,
    /// Whether any file of the sample is there by name, whatever its length.
    has_names: bool,
}

impl Spot {
    /// `None` if no part of the path exists, as with a drive letter that is not in use.
    fn of(path: PathBuf, sample: &[ListedFile]) -> Option<Self> {
        let nearest = path.ancestors().find(|ancestor| ancestor.is_dir())?;
        let disk = platform::disk_of(nearest).ok()?;
        let real_nearest = nearest.canonicalize().ok()?;
        let mut real = real_nearest.clone();
        real.extend(path.strip_prefix(nearest).ok()?);
        let entries = fs::read_dir(&path).map(|mut entries| entries.next());
        let location = match entries.as_ref().map_err(std::io::Error::kind) {
            Ok(_) => Location::Here,
            // A dangling link or a sync client's placeholder (an online-only stub) means that the folder is away, not
            // deleted.
            Err(ErrorKind::NotFound | ErrorKind::NotADirectory) if has_stand_in(&path) => {
                Location::NoDisk
            }
            Err(ErrorKind::NotFound | ErrorKind::NotADirectory) => Location::NoFolder,
            Err(_) if disk.may_hang => Location::Hanging,
            Err(_) => Location::Unreadable,
        };
        let sample = sample.iter().filter(|_| location == Location::Here);
        let paths = sample.map(|file| (path.join(file.inside()), file.state().size));
        let found = paths
            .clone()
            .filter(|(path, size)| has_file(path, *size))
            .count();
        Some(Self {
            has_parent: path.parent() == Some(nearest) && real_nearest != disk.root,
            is_empty: !matches!(entries, Ok(Some(_))),
            has_names: found > 0
                || paths
                    .clone()
                    .any(|(path, _)| path.is_file() || has_stand_in(&path)),
            found,
            location,
            disk,
            real,
            path,
        })
    }
}

impl Folders {
    /// Locates all folders, and takes the folders out of the table that have no files and that nobody needs any more.
    pub fn locate_all(&self) -> Result<()> {
        let ids = BTreeSet::from_iter(self.table.lock().folders.keys().copied());
        self.locate(&ids)?;
        self.drop_settled_destinations()?;
        self.change(|table| {
            let unneeded = table.folders.values().filter(|row| {
                let folder = &row.folder;
                // A followed folder that has left its place may come back for some time.
                let may_return = (folder.following.is_some() || folder.stopped.is_some())
                    && !is_overdue(Some(folder.seen_ms), now_ms());
                let is_gone = row.sighting.location == Location::NoFolder && !may_return
                    || folder.is_given_up;
                let is_over = is_gone && state_of(row, now_ms()).0 == FolderState::GivenUp;
                // Without its entry, a folder of another device would be asked for again.
                row.ids.is_empty()
                    && (is_over || !folder.is_imported)
                    && folder.taken_from.is_none()
            });
            unneeded
                .map(|row| Record::FolderRemoved(row.folder.id))
                .collect()
        })
    }

    /// Locates one folder.
    pub fn locate_now(&self, id: FolderId) -> Result<Location> {
        self.locate_one(id, &connected_disks())
    }

    /// As [`Folders::locate_all`], unless this process has done it before.
    pub fn locate_once(&self) -> Result<()> {
        let is_new = |row: &FolderRow| row.sighting.location == Location::Unknown;
        if self.table.lock().folders.values().any(is_new) {
            self.locate_all()?;
        }
        Ok(())
    }

    /// Locates a folder in place. Also returns whether its new files may be imported.
    ///
    /// Cheap disks can have the same serial number. So if a disk has none of the known files, its new files are not
    /// imported before a person has said what became of the known files.
    pub(crate) fn locate_for_scan(&self, id: FolderId) -> Result<(Location, bool)> {
        self.locate(&[id].into())?;
        let table = self.table.lock();
        let sighting = table.folders.get(&id).map(|row| &row.sighting);
        Ok(sighting.map_or((Location::Unknown, false), |seen| {
            let is_own = seen.location == Location::Here && !seen.looks_foreign;
            (seen.location, is_own)
        }))
    }

    /// Locates these folders. For a folder whose disk is away, it also looks for a copy on newly connected disks.
    pub(crate) fn locate(&self, ids: &BTreeSet<FolderId>) -> Result<()> {
        if ids.is_empty() {
            return Ok(());
        }
        let connected = connected_disks();
        for id in ids {
            if self.locate_one(*id, &connected)? == Location::NoDisk {
                self.look_for_copy(*id, &connected)?;
            }
        }
        Ok(())
    }

    /// Whether a disk is there whenever Kinfolio runs, so that a folder on it cannot be away.
    pub(crate) fn is_system_disk(&self, disk: &Disk) -> bool {
        let roots = self.system_disks.get_or_init(|| {
            let paths = [Some(self.library.clone()), home_folder()]
                .into_iter()
                .flatten();
            let disks = paths.filter_map(|path| platform::disk_of(&path).ok());
            disks.map(|disk| disk.root).chain(["/".into()]).collect()
        });
        roots.contains(&disk.root)
    }

    /// Up to `SAMPLE` files that are expected in a folder.
    pub(crate) fn sample(&self, id: FolderId) -> Vec<ListedFile> {
        let table = self.table.lock();
        let files = table.files_in(id);
        let expected =
            files.filter(|file| matches!(file.decision(), Decision::Listed | Decision::Missing));
        expected.take(SAMPLE).collect()
    }

    /// Finds a folder's disk, updates the folder's path if the disk has another root now, and records the sighting.
    fn locate_one(&self, id: FolderId, connected: &[Disk]) -> Result<Location> {
        let _alone = self.locating.lock();
        loop {
            let folder = self
                .table
                .lock()
                .folders
                .get(&id)
                .map(|row| row.folder.clone());
            let Some(folder) = folder else {
                return Ok(Location::Unknown);
            };
            if let Some(location) = self.locate_from(&folder, connected)? {
                return Ok(location);
            }
        }
    }

    /// Locates a folder, starting from its entry in the table. If that entry has changed meanwhile, this records
    /// nothing and returns `None`. For example, a person has just chosen the clone of the disk. Writing the old path
    /// back would undo that answer, and the new photos on the clone would never be imported.
    pub(crate) fn locate_from(
        &self,
        folder: &Folder,
        connected: &[Disk],
    ) -> Result<Option<Location>> {
        let id = folder.id;
        let sample = self.sample(id);
        let (location, mut spots) = self.spots(folder, &sample, connected);
        // Of two clones, the disk with more of the files counts. The sort is stable, so among equals the old path wins.
        spots.sort_by_key(|spot| {
            (
                spot.location != Location::Here,
                std::cmp::Reverse(spot.found),
            )
        });
        let clone = spots.get(1).filter(|spot| spot.found > 0);
        let clone = clone.map(|spot| spot.path.clone());
        // The folder may have vanished from the clone in use because it was moved on that disk. The other clone must
        // not silently take over then, so a person is asked.
        let has_left_clone = folder.clones != Clones::Unknown
            && spots.iter().skip(1).any(|spot| spot.path == folder.path);
        let has_clone =
            clone.is_some() || spots.len() > 1 && (has_left_clone || folder.clones == Clones::Seen);
        let spot = spots.into_iter().next();
        let location = spot.as_ref().map_or(location, |spot| spot.location);
        let is_here = location == Location::Here;
        let has_files = self
            .table
            .lock()
            .folders
            .get(&id)
            .is_some_and(|row| row.files() > 0);
        let looked_for = folder;
        let mut is_current = false;
        self.change_folder(id, |folder| {
            is_current = folder == looked_for;
            if !is_current {
                return;
            }
            if let Some(spot) = &spot {
                // A folder without a disk id adopts the id of this disk only once its files have shown that this is the
                // right disk.
                let is_certain = folder.disk.id.is_some() || spot.has_names || sample.is_empty();
                let id = spot.disk.id.clone().filter(|_| is_certain);
                folder.disk = Disk {
                    id,
                    ..spot.disk.clone()
                };
                folder.path.clone_from(&spot.path);
                folder.real.clone_from(&spot.real);
            }
            if is_here && now_ms().abs_diff(folder.seen_ms) >= SEEN_AGE_MS {
                folder.seen_ms = now_ms();
            }
            if has_left_clone || clone.is_some() && folder.clones == Clones::Unknown {
                folder.clones = Clones::Seen;
            }
            // A folder that was given up is used again if it comes back with its files.
            folder.is_given_up &= !(is_here && has_files);
        })?;
        if !is_current {
            return Ok(None);
        }
        let has_moved = spot.as_ref().is_some_and(|spot| spot.path != folder.path);
        let sighting = Sighting {
            location,
            has_clone,
            clone,
            sample_found: spot.as_ref().map(|spot| spot.found),
            looks_foreign: spot.is_some_and(|spot| {
                !sample.is_empty() && !spot.has_names && !self.is_system_disk(&spot.disk)
            }),
            ..Sighting::default()
        };
        self.note_sighting(id, sighting, has_moved);
        Ok(Some(location))
    }

    /// The paths at which the folder would be on each connected disk that may be its own, the old path first. The
    /// returned location is the folder's if there is no such path.
    fn spots(
        &self,
        folder: &Folder,
        sample: &[ListedFile],
        connected: &[Disk],
    ) -> (Location, Vec<Spot>) {
        let look = |disk: &Disk, path: PathBuf| {
            let sample = sample.to_vec();
            self.shares.ask(disk, move || Spot::of(path, &sample))
        };
        // A folder of a lost PC has no place here until a person has chosen one.
        if !folder.path.is_absolute() {
            return (Location::NoFolder, Vec::new());
        }
        // An older version has recorded neither the disk's id nor whether it is a network share, so assume that it may
        // hang.
        let disk = Disk {
            may_hang: folder.disk.may_hang || folder.disk.id.is_none(),
            ..folder.disk.clone()
        };
        let Some(old) = look(&disk, folder.path.clone()) else {
            return (Location::Hanging, Vec::new());
        };
        let mut spots = Vec::from_iter(old.filter(|spot| self.is_own(folder, sample, spot)));
        let same_id = connected
            .iter()
            .filter(|disk| disk.id.is_some() && disk.id == folder.disk.id);
        for disk in same_id {
            let Some(inside) = folder.on_disk() else {
                break;
            };
            let path: PathBuf = disk.root.join(inside).components().collect();
            if path == folder.path {
                continue;
            }
            let Some(Some(spot)) = look(disk, path) else {
                continue;
            };
            // One file system can be mounted twice, and a share has the same id at each of its letters.
            let is_same = |known: &Spot| {
                known.disk.root == spot.disk.root
                    || spot.disk.may_hang
                    || platform::is_same_file_system(&known.disk.root, &spot.disk.root)
                        .unwrap_or(true)
            };
            if spot.disk.id == folder.disk.id && !spots.iter().any(is_same) {
                spots.push(spot);
            }
        }
        // The system's disk cannot be unplugged, so the folder is gone rather than away.
        if self.is_system_disk(&folder.disk) {
            return (Location::NoFolder, spots);
        }
        (Location::NoDisk, spots)
    }

    /// Whether the disk that is now at a folder's old path is the folder's own disk.
    fn is_own(&self, folder: &Folder, sample: &[ListedFile], spot: &Spot) -> bool {
        // The system's disk gets another id when it is replaced by a larger one.
        if self.is_system_disk(&folder.disk) && folder.disk.root == spot.disk.root {
            return true;
        }
        if let (Some(own), Some(other)) = (&folder.disk.id, &spot.disk.id) {
            return own == other;
        }
        // Without ids, the files decide. On a camera's card the names alone prove nothing, because every card has the
        // same names.
        let has_files = spot.found > 0 || spot.has_names && !is_on_card(&folder.real);
        let is_at_old_root = folder.disk.root == spot.disk.root;
        match spot.location {
            Location::Here if has_files => true,
            Location::Here if sample.is_empty() => {
                is_at_old_root || folder.disk.root == Path::new("")
            }
            // A stick can have a folder of the same name. On the right disk, the files may be in other subfolders.
            Location::Here => {
                is_at_old_root
                    && (spot.is_empty
                        || !is_on_card(&spot.real) && self.has_any_deeper(spot, sample))
            }
            Location::NoFolder => is_at_old_root && spot.has_parent && !is_on_card(&spot.real),
            _ => is_at_old_root,
        }
    }

    /// Whether a file of the sample is anywhere inside a folder, by its name and length.
    fn has_any_deeper(&self, spot: &Spot, sample: &[ListedFile]) -> bool {
        let (top, sample) = (spot.path.clone(), sample.to_vec());
        let look = move || {
            let mut entries = WalkDir::new(top)
                .into_iter()
                .flatten()
                .take(DEEPER_ENTRIES_MAX);
            entries.any(|entry| {
                let mut named = sample
                    .iter()
                    .filter(|file| file.path.file_name() == Some(entry.file_name()));
                named.any(|file| has_file(entry.path(), file.state().size))
            })
        };
        self.shares.ask(&spot.disk, look) == Some(true)
    }

    /// Records the result of locating a folder, and wakes the workers if anything has changed.
    fn note_sighting(&self, id: FolderId, now: Sighting, has_moved: bool) {
        let Sighting {
            location,
            sample_found,
            ..
        } = now;
        let mut table = self.table.lock();
        let Some(row) = table.folders.get_mut(&id) else {
            return;
        };
        let before = row.sighting.clone();
        row.sighting.location = location;
        (row.sighting.has_clone, row.sighting.clone) = (now.has_clone, now.clone);
        row.sighting.looks_foreign = now.looks_foreign;
        row.sighting.sample_found = sample_found;
        if location == Location::Here {
            row.sighting.seen_ms = now_ms();
            row.sighting.searched_disks.clear();
            row.sighting.copy = None;
        }
        let question = state_of(row, now_ms()).1;
        row.sighting.question = question;
        if !matches!(question, Some(Question::FolderGone | Question::FilesGone)) {
            row.sighting.suggestion = None;
        }
        let has_changed = has_moved || (before.location, before.question) != (location, question);
        table.revision += u64::from(has_changed);
        drop(table);
        if has_changed {
            self.folder_news.send_replace(());
            self.note_arrival();
        }
        if has_changed || before.sample_found != sample_found {
            self.file_news.send_replace(());
        }
    }
}
