//! Finds out whether single files in place are unchanged, changed or gone.
//!
//! A reader of an original calls `unchanged`, and [`Folders::find`] if that fails. The scanner takes the files
//! that differ from the table through four steps, of which only the second and third read any content:
//!
//! 1. [`Folders::survey`] compares the length and times of each file with the table.
//! 2. [`Folders::check`] hashes the files that differ, and trusts the intact ones again.
//! 3. [`Folders::search`] looks elsewhere for the files that are gone.
//! 4. [`Folders::absences`] returns the files that are still absent.
//!
//! A file that merely cannot be read, as on an unplugged disk, is never reported as absent. Otherwise Kinfolio would
//! offer to trash photos that still exist.

use std::collections::{BTreeSet, HashSet};
use std::fs;
use std::io;
use std::path::Path;
use std::time::Duration;

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_common::platform::{self, Disk};
use kinfolio_stores::original_store::{FilesInPlace, Hashed};
use kinfolio_stores::{FileInPlace, FileState};
use tokio::time::Instant;

use crate::error::Result;
use crate::folder::{Clones, Location};
use crate::probe::{Probe, has_state, probe};
use crate::status::Status;
use crate::table::{Decision, Entry, ListedFile, Record};
use crate::{Folders, PathKey};

/// For this long after a folder has moved, its files are hashed only when somebody needs them, so that its photos
/// open at once.
const CHECK_DELAY: Duration = Duration::from_secs(30);

/// What has become of an original in place, from best to worst. The order of the variants matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// A file can be read, perhaps at another path.
    Here,
    /// The answer is unknown for now: the disk is not connected, or the file cannot be read or is being written.
    Away,
    /// The file is gone with its folder, and a person has to say where that is.
    Missing,
    /// The file was deleted or overwritten.
    Gone,
}

/// The result of [`Folders::survey`]: the files on connected disks that are not as they were when they were hashed.
pub(crate) struct Survey {
    /// The folders that were looked at.
    pub(crate) folders: BTreeSet<FolderId>,
    pub(crate) files: Vec<(ListedFile, Probe)>,
}

/// A listed file that is not at its path, and that no search has found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Absence {
    /// The file.
    pub file: ListedFile,
    /// What is at its path.
    pub instead: Instead,
    /// Whether its original has another file.
    pub other: OtherFile,
    /// Whether the connected disk may be an earlier clone of the disk that has the file. Then nobody has deleted the
    /// file.
    pub may_be_on_clone: bool,
    /// Whether the file that is there instead is complete, or has been waited for long enough.
    pub is_successor_ready: bool,
}

/// What is at the path of an absent file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Instead {
    /// Nothing.
    Nothing,
    /// An empty file, as a crash or some sync clients leave it.
    Empty,
    /// The file with this hash.
    File(FileHash),
}

/// Whether the original of an absent file has another file, from worst to best. The order of the variants matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OtherFile {
    /// There is no other file, or it is absent too.
    None,
    /// The other file is on a disk that is not connected, or only in a cloud.
    Away,
    /// The other file is at its path.
    Here,
}

impl FilesInPlace for Folders {
    fn contains(&self, id: &FileHash) -> bool {
        Self::contains(self, id)
    }

    fn unchanged(&self, id: &FileHash) -> Option<FileInPlace> {
        let files = self.files_of(id);
        let is_listed = !files.is_empty();
        let Some(file) = files.into_iter().find(|file| self.is_same(file)) else {
            // Wake the scanners, which find out what has become of the files.
            if is_listed && self.found.lock().missed.insert(*id) {
                self.file_news.send_replace(());
            }
            return None;
        };
        if self.found.lock().missed.remove(id) {
            self.note_arrival();
        }
        let state = file.state();
        let path = file.path;
        Some(FileInPlace { path, state })
    }
}

impl Folders {
    /// Looks for a file of an original: at its paths, on other disks, in the folders and next to them. `None` if the
    /// original was not left in place. One search looks for all files that are gone, so it is not repeated for each.
    pub fn find(&self, id: FileHash) -> Result<Option<Presence>> {
        if self.unchanged(&id).is_some() {
            return Ok(Some(Presence::Here));
        }
        let folders = BTreeSet::from_iter(self.files_of(&id).iter().map(ListedFile::folder));
        if folders.is_empty() {
            return Ok(None);
        }
        self.locate(&folders)?;
        let presence = self.check_files_of(id)?;
        let is_absent = matches!(presence, Presence::Missing | Presence::Gone);
        // The other files were searched for before they were decided about, and the scanner goes on with that.
        let is_new = self
            .files_of(&id)
            .iter()
            .any(|file| file.decision() == Decision::Listed);
        if !is_absent || !is_new || self.found.lock().not_found.contains_key(&id) {
            return Ok(Some(presence));
        }
        if !self.search(&self.survey_all()?)? {
            return Ok(Some(Presence::Away));
        }
        self.check_files_of(id).map(Some)
    }

    /// Whether somebody has tried to read an original since its file was last readable. This is not remembered across
    /// restarts.
    pub fn was_missed(&self, id: &FileHash) -> bool {
        self.found.lock().missed.contains(id)
    }

    /// Whether an original has a file that exists or is only away, as far as that is known without hashing.
    pub fn is_there(&self, id: &FileHash) -> bool {
        let files = self.files_of(id);
        files
            .iter()
            .any(|file| self.as_other_file(file) != OtherFile::None)
    }

    /// The original that is in place at the path with this key, if nothing says that its file has changed.
    pub(crate) fn listed_at_key(&self, key: &PathKey) -> Option<FileHash> {
        let id = self.with_key(key)?;
        let files = self.files_of(&id);
        let mut files = files.iter().filter(|file| file.key() == *key);
        let is_listed = files.any(|file| match self.probe(file) {
            Probe::Same => true,
            // The file has moved with its folder, and will be hashed anyway.
            Probe::Other(_) => {
                !file.entry.is_trusted && self.as_other_file(file) == OtherFile::Here
            }
            Probe::Unavailable | Probe::Lacking => false,
        });
        is_listed.then_some(id)
    }

    /// Notes that the file of an original has the wrong content, although the system reports no change.
    pub fn distrust(&self, id: FileHash) -> Result<()> {
        let Some(file) = self
            .files_of(&id)
            .into_iter()
            .find(|file| self.is_same(file))
        else {
            return Ok(());
        };
        self.found.lock().hashes.remove(&file.path);
        self.distrust_file(&file)
    }

    /// Requires a file to be hashed before it is read again. If the system has reported no change of the file, it is
    /// also remembered as rotten.
    pub(crate) fn distrust_file(&self, file: &ListedFile) -> Result<()> {
        let id = file.id;
        if self.is_same(file) {
            self.found.lock().rotten.insert(file.key());
        }
        self.change(|table| {
            let distrusted = |file: ListedFile| {
                let is_trusted = false;
                Record::File(
                    id,
                    Entry {
                        is_trusted,
                        ..file.entry
                    },
                )
            };
            Vec::from_iter(table.current(file).map(distrusted))
        })
    }

    /// As [`Folders::survey`], for all files in place.
    pub(crate) fn survey_all(&self) -> Result<Survey> {
        let ids = self.statuses().into_iter().map(|status| status.folder.id);
        self.survey(ids.map(|id| (id, self.files_in(id))))
    }

    /// Compares files on connected disks with the table, without reading any of them. They are given by their folders.
    /// Files that have come back are expected at their paths again.
    pub(crate) fn survey(
        &self,
        suspects: impl IntoIterator<Item = (FolderId, Vec<ListedFile>)>,
    ) -> Result<Survey> {
        let mut folders = BTreeSet::new();
        let mut files = Vec::new();
        let mut back = Vec::new();
        for (id, suspects) in suspects {
            let is_connected =
                |status: &Status| matches!(status.location, Location::Here | Location::NoFolder);
            let Some(status) = self.folder(id).filter(is_connected) else {
                continue;
            };
            folders.insert(id);
            for file in suspects {
                if self.stop.is_cancelled() {
                    break;
                }
                let probe = self.probe_on(&status.folder.disk, status.location, &file);
                let is_back = match file.decision() {
                    Decision::Listed => false,
                    Decision::Missing => matches!(
                        probe,
                        Probe::Same | Probe::Other(FileState { size: 1.., .. })
                    ),
                    Decision::Deleted => probe == Probe::Same,
                    Decision::Wanted => continue,
                };
                back.extend(is_back.then(|| file.clone()));
                if probe != Probe::Same {
                    files.push((file, probe));
                }
            }
        }
        if !back.is_empty() {
            self.decide(&back, Decision::Listed)?;
            self.note_arrival();
        }
        Ok(Survey { folders, files })
    }

    /// Hashes the files of a survey whose state has changed, for about `time`, and trusts the intact files again.
    /// Returns whether files are left for another call.
    pub(crate) fn check(&self, survey: &Survey, time: Duration) -> Result<bool> {
        let began = Instant::now();
        let just_moved: HashSet<FolderId> = {
            let table = self.table.lock();
            let rows = table.folders.iter();
            let moved = rows.filter(|(_, row)| {
                row.sighting
                    .moved_at
                    .is_some_and(|at| at.elapsed() < CHECK_DELAY)
            });
            moved.map(|(id, _)| *id).collect()
        };
        let mut intact = Vec::new();
        let mut is_left = false;
        for (file, probe) in &survey.files {
            let Probe::Other(now) = *probe else {
                continue;
            };
            // The file was hashed in this state before, and had other content.
            if self
                .known_hash(&file.path, now)
                .is_some_and(|id| id != file.id)
            {
                continue;
            }
            let may_wait = now.size == file.state().size
                && just_moved.contains(&file.folder())
                && !self.found.lock().missed.contains(&file.id);
            if may_wait || began.elapsed() > time {
                is_left = true;
            } else if let Some((id, state)) = self.hash(&self.disk_of(file), &file.path) {
                intact.extend((id == file.id).then(|| (file.clone(), state)));
            }
        }
        self.trust(&intact)?;
        Ok(is_left)
    }

    /// The files of a survey that are still absent, after [`Folders::check`] and [`Folders::search`].
    pub(crate) fn absences(&self, survey: &Survey) -> Result<Vec<Absence>> {
        let mut absences = Vec::new();
        for (was, _) in &survey.files {
            let Some(file) = self.table.lock().current(was) else {
                continue;
            };
            let Some(instead) = self.instead_of(&file, self.probe(&file)) else {
                continue;
            };
            let others = self
                .files_of(&file.id)
                .into_iter()
                .filter(|other| *other != file);
            let other = others
                .map(|other| self.as_other_file_of(&file, &other))
                .max();
            absences.push(Absence {
                instead,
                other: other.unwrap_or(OtherFile::None),
                may_be_on_clone: instead == Instead::Nothing && self.may_be_on_clone(&file),
                is_successor_ready: false,
                file,
            });
        }
        // A disk that was unplugged meanwhile looks as if all its files were gone. So locate the folders again, and
        // keep only the absences on disks that are still connected.
        let folders = BTreeSet::from_iter(absences.iter().map(|absence| absence.file.folder()));
        self.locate(&folders)?;
        let table = self.table.lock();
        absences.retain(|absence| {
            let is_connected = matches!(
                table.location(absence.file.folder()),
                Location::Here | Location::NoFolder
            );
            is_connected && table.current(&absence.file).as_ref() == Some(&absence.file)
        });
        Ok(absences)
    }

    /// Runs `work`, which reads in the folder of `file`. Returns `None` if that folder is on a network share that
    /// hangs.
    pub fn unless_hanging<T: Send + 'static>(
        &self,
        file: &ListedFile,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Option<T> {
        self.shares.ask(&self.disk_of(file), work)
    }

    /// The best [`Presence`] among the files of an original. Changed files are hashed until an intact file is found.
    fn check_files_of(&self, id: FileHash) -> Result<Presence> {
        let mut presences = Vec::new();
        for file in self.files_of(&id) {
            let location = self.table.lock().location(file.folder());
            let probe = match location {
                Location::Here | Location::NoFolder => self.probe(&file),
                _ => Probe::Unavailable,
            };
            let probe = match probe {
                Probe::Other(_) => match self.hash(&self.disk_of(&file), &file.path) {
                    Some((now, state)) if now == id => {
                        self.trust(&[(file, state)])?;
                        return Ok(Presence::Here);
                    }
                    Some(_) => Probe::Lacking,
                    None => Probe::Unavailable,
                },
                probe => probe,
            };
            presences.push(match (probe, file.decision()) {
                (Probe::Same, _) => return Ok(Presence::Here),
                (_, Decision::Deleted) => Presence::Gone,
                (_, Decision::Missing | Decision::Wanted) => Presence::Missing,
                (Probe::Unavailable, _) => Presence::Away,
                _ if location == Location::NoFolder => Presence::Missing,
                _ => Presence::Gone,
            });
        }
        let best = presences.into_iter().min_by_key(|presence| *presence as u8);
        Ok(best.unwrap_or(Presence::Gone))
    }

    /// Notes that files were hashed in these states, and are intact.
    pub(crate) fn trust(&self, files: &[(ListedFile, FileState)]) -> Result<()> {
        if files.is_empty() {
            return Ok(());
        }
        self.change(|table| {
            let trusted = |(file, state): &(ListedFile, FileState)| {
                let before = table.current(file)?.entry;
                let entry = Entry {
                    state: *state,
                    is_trusted: true,
                    decision: Decision::Listed,
                    is_offered: false,
                    ..before.clone()
                };
                (entry != before).then_some(Record::File(file.id, entry))
            };
            files.iter().filter_map(trusted).collect()
        })?;
        let mut found = self.found.lock();
        for (file, _) in files {
            found.hashes.remove(&file.path);
            found.not_found.remove(&file.id);
        }
        drop(found);
        self.note_arrival();
        Ok(())
    }

    /// What is at the path of a file, if that is known not to be the file.
    pub(crate) fn instead_of(&self, file: &ListedFile, probe: Probe) -> Option<Instead> {
        match probe {
            Probe::Same | Probe::Unavailable => None,
            Probe::Lacking => Some(Instead::Nothing),
            Probe::Other(now) if now.size == 0 => Some(Instead::Empty),
            Probe::Other(now) => {
                let id = self.known_hash(&file.path, now)?;
                (id != file.id).then_some(Instead::File(id))
            }
        }
    }

    /// Whether `file` can serve its original if another file of that original is absent. Nothing is hashed for this.
    pub(crate) fn as_other_file(&self, file: &ListedFile) -> OtherFile {
        let location = self.table.lock().location(file.folder());
        match location {
            _ if file.decision() != Decision::Listed => OtherFile::None,
            Location::NoFolder => OtherFile::None,
            Location::Here | Location::Unknown => match self.probe(file) {
                Probe::Same => OtherFile::Here,
                Probe::Unavailable => OtherFile::Away,
                probe @ Probe::Other(now)
                    if now.size == file.state().size && self.instead_of(file, probe).is_none() =>
                {
                    OtherFile::Here
                }
                Probe::Other(_) | Probe::Lacking => OtherFile::None,
            },
            Location::NoDisk | Location::Hanging | Location::Unreadable => OtherFile::Away,
        }
    }

    /// As `as_other_file`, for the file `other` of the same original as the file `absent`.
    ///
    /// A copy of a followed folder counts as away, even if it is connected. The old photo disk still has every file,
    /// but the family puts new photos into the folder that has just moved, so a person must be asked where that is.
    fn as_other_file_of(&self, absent: &ListedFile, other: &ListedFile) -> OtherFile {
        let worth = self.as_other_file(other);
        let table = self.table.lock();
        let folder_of = |file: &ListedFile| Some(&table.folders.get(&file.folder())?.folder);
        match (folder_of(absent), folder_of(other)) {
            (Some(own), Some(copy)) if own.awaits_new_photos() && copy.is_copy_of(own) => {
                worth.min(OtherFile::Away)
            }
            _ => worth,
        }
    }

    /// Whether a missing file may never have been on the connected disk, because that disk is an earlier clone.
    ///
    /// Deleting a file changes the time of its folder. If that time is from before the file came, nobody has deleted
    /// the file on this disk. Windows does not keep such times on FAT, so a person is asked there.
    fn may_be_on_clone(&self, file: &ListedFile) -> bool {
        let Some(status) = self.folder(file.folder()) else {
            return false;
        };
        if status.folder.clones != Clones::Unknown {
            return true;
        }
        if status.folder.disk.may_hang || self.is_system_disk(&status.folder.disk) {
            return false;
        }
        let nearest = file
            .path
            .ancestors()
            .find_map(|ancestor| ancestor.metadata().ok());
        nearest.is_some_and(|folder| file.state().has_come_after(&folder))
    }

    pub(crate) fn disk_of(&self, file: &ListedFile) -> Disk {
        let table = self.table.lock();
        let row = table.folders.get(&file.folder());
        row.map(|row| row.folder.disk.clone()).unwrap_or_default()
    }

    /// Whether a file is trusted and can be read, and the system reports the same length and times as when it was
    /// hashed.
    fn is_same(&self, file: &ListedFile) -> bool {
        let path = file.path.clone();
        let found = self
            .shares
            .ask(&self.disk_of(file), move || fs::metadata(path));
        // A file that OneDrive has removed from the disk keeps its length and times, and reading it would download it.
        found.and_then(io::Result::ok).is_some_and(|found| {
            !platform::has_online_only_mark(&found) && has_state(&file.entry, &found)
        })
    }

    pub(crate) fn probe(&self, file: &ListedFile) -> Probe {
        let location = self.table.lock().location(file.folder());
        self.probe_on(&self.disk_of(file), location, file)
    }

    fn probe_on(&self, disk: &Disk, location: Location, file: &ListedFile) -> Probe {
        if location == Location::NoFolder {
            return Probe::Lacking;
        }
        if !disk.may_hang {
            return probe(&file.path, Some(&file.entry));
        }
        let file = file.clone();
        let work = move || probe(&file.path, Some(&file.entry));
        self.shares.ask(disk, work).unwrap_or(Probe::Unavailable)
    }

    /// The hash of a file, with its state. A cached hash is used if the state is unchanged. `None` if the file cannot
    /// be read, or changes meanwhile.
    pub(crate) fn hash(&self, disk: &Disk, path: &Path) -> Option<(FileHash, FileState)> {
        let (owned_path, stop) = (path.to_owned(), self.stop.clone());
        let known = self.found.lock().hashes.get(path).copied();
        let read = move || {
            let Probe::Other(now) = probe(&owned_path, None) else {
                return None;
            };
            match known {
                Some((state, id)) if state == now => Some((id, state)),
                _ => Hashed::read(&owned_path, 0, &stop)
                    .ok()
                    .map(|read| (read.id, read.file.state)),
            }
        };
        let (id, state) = self.shares.ask(disk, read)??;
        self.found
            .lock()
            .hashes
            .insert(path.to_owned(), (state, id));
        Some((id, state))
    }

    /// The cached hash of a file, if the file was hashed in the state `now`.
    fn known_hash(&self, path: &Path, now: FileState) -> Option<FileHash> {
        let known = self.found.lock().hashes.get(path).copied();
        known.filter(|(state, _)| *state == now).map(|(_, id)| id)
    }
}
