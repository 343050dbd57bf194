//! The family adds, deletes and moves its files.

use std::fs;
use std::path::{Path, PathBuf};

use harness::drives::{Drive, copy_with_times};
use harness::library::ran;
use harness::pictures::{put, small};
use harness::prng::Prng;

use super::disks::plug;
use super::{Disk, Family, Folder, Role, files_in, one_of};
use crate::world::sha256;

/// The family has no more folders than this, so that steps meet the same ones.
const FOLDERS_MAX: usize = 3;

/// The folders that each followed folder has inside.
const TRIPS: [&str; 3] = ["Italy", "Spain", "Norway"];

impl Family {
    /// The folder is in the home folder, on a new disk, or on a disk that has another one.
    pub(super) fn follow_new_folder(&mut self, prng: &mut Prng) -> Option<String> {
        if self.node.is_none()
            || self.folders.iter().filter(|one| one.is_followed).count() >= FOLDERS_MAX
        {
            return None;
        }
        // A restored PC lets imports wait until it has asked the backup.
        if !self.backup.is_plugged() && self.get("ledger")["restored"] == true {
            return None;
        }
        let disk = match prng.below(5) {
            0 => None,
            1 => self.some_folder(prng).and_then(|at| self.folders[at].disk),
            2 => Some(self.add_disk(Drive::without_serial(), Role::Photos)),
            _ => Some(self.add_disk(Drive::blank(), Role::Photos)),
        };
        if let Some(disk) = disk {
            self.connect(disk, prng);
        }
        let folder = Folder {
            disk,
            path: self.name("Photos").into(),
            is_followed: true,
        };
        let path = self.path_of(&folder);
        for trip in TRIPS {
            for _ in 0..2 + prng.below(4) {
                self.put_picture(&path.join(trip));
            }
        }
        ran(self
            .pc
            .command(["import", "--in-place", "--follow"])
            .arg(&path))
        .succeeded();
        self.folders.push(folder);
        Some(format!("{} is followed", self.shown(&path)))
    }

    pub(super) fn add_disk(&mut self, drive: Drive, role: Role) -> usize {
        self.disks.push(Disk {
            drive,
            role,
            days_away: 0,
            is_noticed: false,
            has_unseen_move: false,
        });
        self.disks.len() - 1
    }

    /// Plugs a disk in, unless it is.
    pub(super) fn connect(&mut self, disk: usize, prng: &mut Prng) {
        if !self.disks[disk].drive.is_plugged() {
            plug(&mut self.disks[disk].drive, &self.pc, prng);
        }
    }

    pub(super) fn put_new_photos(&mut self, prng: &mut Prng) -> Option<String> {
        let folder = self.path_of(&self.folders[self.some_folder(prng)?]);
        let folder = folder.join(one_of(prng, TRIPS)?);
        let count = 1 + prng.below(3);
        for _ in 0..count {
            self.put_picture(&folder);
        }
        Some(format!(
            "{count} photos are put into {}",
            self.shown(&folder)
        ))
    }

    fn put_picture(&mut self, folder: &Path) {
        let name = self.name("Picture");
        let bytes = small(&mut Prng::new(self.named as u64));
        put(&folder.join(name).with_extension("png"), &bytes);
        self.pictures.insert(sha256(&bytes), bytes);
    }

    pub(super) fn delete_file(&mut self, prng: &mut Prng) -> Option<String> {
        let folder = self.some_folder(prng).filter(|_| self.is_backed_up())?;
        let files = files_in(&self.path_of(&self.folders[folder]));
        let (path, id) = one_of(prng, files.clone()).filter(|_| files.len() > 4)?;
        fs::remove_file(&path).unwrap();
        self.let_go.insert(id);
        Some(format!("{} is deleted", self.shown(&path)))
    }

    /// Some of the places are likely ones, and about others Kinfolio has to ask.
    pub(super) fn move_folder(&mut self, prng: &mut Prng) -> Option<String> {
        let at = self.some_folder(prng)?;
        // A new disk that lacks the folder under its name looks like any other disk, so the PC has to see it first.
        if self.folders[at]
            .disk
            .is_some_and(|disk| !self.disks[disk].is_noticed)
        {
            return None;
        }
        let from = self.path_of(&self.folders[at]);
        let name = from.file_name()?;
        // A disk without a serial number that lacks the folder looks like any other disk, so the folder has to be
        // found.
        let has_serial = self.folders[at]
            .disk
            .is_none_or(|disk| self.disks[disk].drive.has_serial());
        let path = match prng.below(if has_serial { 4 } else { 2 }) {
            0 => Path::new("OneDrive").join(name),
            1 => Path::new(&self.name("Family")).join(name),
            2 => self.name("Renamed").into(),
            _ => self.far_place(),
        };
        let disk = match prng.below(3) {
            0 => self.folders[self.some_folder(prng)?].disk,
            _ => self.folders[at].disk,
        };
        let to = Some(self.root_of(disk).join(&path)).filter(|to| !to.exists())?;
        move_files(&from, &to, disk == self.folders[at].disk);
        // Windows leaves an empty Pictures behind.
        if prng.below(3) == 0 {
            fs::create_dir(&from).unwrap();
        }
        (self.folders[at].disk, self.folders[at].path) = (disk, path);
        if let Some(disk) = disk {
            self.disks[disk].has_unseen_move = true;
        }
        Some(format!(
            "{} is moved to {}",
            self.shown(&from),
            self.shown(&to)
        ))
    }

    /// One of the folders inside is renamed, or moved out.
    pub(super) fn move_part(&mut self, prng: &mut Prng) -> Option<String> {
        let at = self.some_folder(prng)?;
        let (disk, folder) = (self.folders[at].disk, self.path_of(&self.folders[at]));
        let from = folder.join(one_of(prng, TRIPS)?);
        let count = files_in(&from).len();
        if count < 2 || count == files_in(&folder).len() {
            return None;
        }
        let path = match prng.below(3) {
            0 => self.folders[at].path.clone().join(self.name("Sorted")),
            1 => self.name("Beside").into(),
            _ => self.far_place(),
        };
        let to = self.root_of(disk).join(&path);
        move_files(&from, &to, true);
        if !to.starts_with(folder) {
            self.folders.push(Folder {
                disk,
                path,
                is_followed: false,
            });
        }
        Some(format!(
            "{} is moved to {}",
            self.shown(&from),
            self.shown(&to)
        ))
    }

    fn far_place(&mut self) -> PathBuf {
        Path::new("Old/Computer/Things/To sort/Later").join(self.name("Stuff"))
    }

    /// A path as a story tells it.
    pub(super) fn shown(&self, path: &Path) -> String {
        let path = path.strip_prefix(self.pc.folder("")).unwrap_or(path);
        path.display().to_string()
    }
}

/// A file manager renames on one disk, and copies and deletes between two.
fn move_files(from: &Path, to: &Path, is_same_disk: bool) {
    fs::create_dir_all(to.parent().unwrap()).unwrap();
    if is_same_disk {
        fs::rename(from, to).unwrap();
    } else {
        copy_with_times(from, to);
        fs::remove_dir_all(from).unwrap();
    }
}
