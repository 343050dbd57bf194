//! What has become of single files: whether they are unchanged, changed or gone.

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

use super::folder::{Clones, Location};
use super::probe::{Probe, has_state, probe};
use super::table::{Entry, ListedFile, Mark, Record};
use super::{InPlace, key_of};
use crate::error::Result;

/// After a folder has moved, its files are hashed only when somebody needs them for this long, so that they open at
/// once.
const CHECK_DELAY: Duration = Duration::from_secs(30);

/// What has become of an original in place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// It can be read, perhaps at another path.
    Here,
    /// That is unknown for now: its disk is not connected, or it cannot be read, or it is being written.
    Away,
    /// It is gone with its folder, and a person has to say where that is.
    Missing,
    /// It was deleted or overwritten.
    Gone,
}

/// The files that are not as they were hashed, in the folders whose disks are connected.
pub struct Survey {
    pub(super) files: Vec<(ListedFile, Probe)>,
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
    /// Whether the disk may be an earlier clone of the one that has the file. Then nobody has deleted it.
    pub may_be_on_clone: bool,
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

/// The best of the other files of an original.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OtherFile {
    /// There is none, or it is absent too.
    None,
    /// It is on a disk that is not connected, or only in a cloud.
    Away,
    /// It is there.
    Here,
}

impl FilesInPlace for InPlace {
    fn contains(&self, id: &FileHash) -> bool {
        Self::contains(self, id)
    }

    fn unchanged(&self, id: &FileHash) -> Option<FileInPlace> {
        let files = self.files_of(id);
        let is_listed = !files.is_empty();
        let Some(file) = files.into_iter().find(|file| self.is_same(file)) else {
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

impl InPlace {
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
        // Files with a mark were searched for before they got it, and the worker goes on with that.
        let is_new = self
            .files_of(&id)
            .iter()
            .any(|file| file.mark() == Mark::Listed);
        if !is_absent || !is_new || self.found.lock().not_found.contains_key(&id) {
            return Ok(Some(presence));
        }
        if !self.search(&self.survey()?)? {
            return Ok(Some(Presence::Away));
        }
        self.check_files_of(id).map(Some)
    }

    /// Whether somebody has needed the file of an original in vain since it was last readable, in this process.
    pub fn was_missed(&self, id: &FileHash) -> bool {
        self.found.lock().missed.contains(id)
    }

    /// Whether an original has a file that exists, as far as that is known without hashing.
    pub fn is_there(&self, id: &FileHash) -> bool {
        let files = self.files_of(id);
        files
            .iter()
            .any(|file| self.as_other_file(file) != OtherFile::None)
    }

    /// Whether the file at this path needs no import, because it is listed and nothing says that it has changed.
    pub fn is_listed_at(&self, path: &Path) -> bool {
        let key = key_of(path);
        let files = self.with_key(&key).map(|id| self.files_of(&id));
        let mut files = files.into_iter().flatten().filter(|file| file.key() == key);
        files.any(|file| match self.probe(&file) {
            Probe::Same => true,
            // It has moved with its folder, and will be hashed anyway.
            Probe::Other(_) => {
                !file.entry.is_trusted && self.as_other_file(&file) == OtherFile::Here
            }
            Probe::Unavailable | Probe::Lacking => false,
        })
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

    pub(super) fn distrust_file(&self, file: &ListedFile) -> Result<()> {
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

    /// Looks at all files whose disks are connected, without reading any. Files that are back lose their marks.
    pub fn survey(&self) -> Result<Survey> {
        let mut files = Vec::new();
        let mut back = Vec::new();
        for status in self.folders() {
            if !matches!(status.location, Location::Here | Location::NoFolder) {
                continue;
            }
            for file in self.files_in(status.folder.id) {
                if self.stop.is_cancelled() {
                    return Ok(Survey { files: Vec::new() });
                }
                let probe = self.probe_on(&status.folder.disk, status.location, &file);
                let is_back = match file.mark() {
                    Mark::Listed => false,
                    Mark::Missing => matches!(
                        probe,
                        Probe::Same | Probe::Other(FileState { size: 1.., .. })
                    ),
                    Mark::Deleted => probe == Probe::Same,
                    Mark::Wanted => continue,
                };
                back.extend(is_back.then(|| file.clone()));
                if probe != Probe::Same {
                    files.push((file, probe));
                }
            }
        }
        if !back.is_empty() {
            self.mark(&back, Mark::Listed)?;
            self.note_arrival();
        }
        Ok(Survey { files })
    }

    /// Hashes the files whose state has changed, for about this long. Returns whether some are left.
    pub fn check(&self, survey: &Survey, time: Duration) -> Result<bool> {
        let began = Instant::now();
        let resting: HashSet<FolderId> = {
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
            if self
                .known_hash(&file.path, now)
                .is_some_and(|id| id != file.id)
            {
                continue;
            }
            let may_wait = now.size == file.state().size
                && resting.contains(&file.folder())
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

    /// The files of a survey that are still absent, after [`InPlace::check`] and [`InPlace::search`].
    pub fn absences(&self, survey: &Survey) -> Result<Vec<Absence>> {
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
            let other = others.map(|other| self.worth_for(&file, &other)).max();
            absences.push(Absence {
                instead,
                other: other.unwrap_or(OtherFile::None),
                may_be_on_clone: instead == Instead::Nothing && self.may_be_on_clone(&file),
                file,
            });
        }
        // A disk that was pulled out meanwhile looks as if all its files were gone.
        let folders = BTreeSet::from_iter(absences.iter().map(|one| one.file.folder()));
        self.locate(&folders)?;
        let table = self.table.lock();
        absences.retain(|one| {
            let is_connected = matches!(
                table.location(one.file.folder()),
                Location::Here | Location::NoFolder
            );
            is_connected && table.current(&one.file).as_ref() == Some(&one.file)
        });
        Ok(absences)
    }

    /// Does work that reads in the folder of a file. `None` if that is on a share that hangs.
    pub fn unless_hanging<T: Send + 'static>(
        &self,
        file: &ListedFile,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Option<T> {
        self.shares.ask(&self.disk_of(file), work)
    }

    /// Hashes the changed files of an original until one is intact.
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
            presences.push(match (probe, file.mark()) {
                (Probe::Same, _) => return Ok(Presence::Here),
                (_, Mark::Deleted) => Presence::Gone,
                (_, Mark::Missing | Mark::Wanted) => Presence::Missing,
                (Probe::Unavailable, _) => Presence::Away,
                _ if location == Location::NoFolder => Presence::Missing,
                _ => Presence::Gone,
            });
        }
        let best = presences.into_iter().min_by_key(|one| *one as u8);
        Ok(best.unwrap_or(Presence::Gone))
    }

    /// Notes that files were hashed in these states, and are intact.
    pub(super) fn trust(&self, files: &[(ListedFile, FileState)]) -> Result<()> {
        if files.is_empty() {
            return Ok(());
        }
        self.change(|table| {
            let trusted = |(file, state): &(ListedFile, FileState)| {
                let before = table.current(file)?.entry;
                let entry = Entry {
                    state: *state,
                    is_trusted: true,
                    mark: Mark::Listed,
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
    pub(super) fn instead_of(&self, file: &ListedFile, probe: Probe) -> Option<Instead> {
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

    /// What a file is worth if another file of its original is absent.
    pub(super) fn as_other_file(&self, file: &ListedFile) -> OtherFile {
        let location = self.table.lock().location(file.folder());
        match location {
            _ if file.mark() != Mark::Listed => OtherFile::None,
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

    /// What `other` is worth now that `absent`, a file of the same original, is gone.
    ///
    /// A copy of a followed folder counts as away, even if it is connected. The old photo disk still has every file,
    /// but the family puts new photos into the folder that has just moved, so a person must be asked where that is.
    fn worth_for(&self, absent: &ListedFile, other: &ListedFile) -> OtherFile {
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

    /// Deleting a file changes the time of its folder. If that time is from before the file came, the file was never
    /// on this disk. Windows does not keep such times on FAT, so a person is asked there.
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
        let nearest = file.path.ancestors().find_map(|one| one.metadata().ok());
        nearest.is_some_and(|folder| file.state().has_come_after(&folder))
    }

    pub(super) fn disk_of(&self, file: &ListedFile) -> Disk {
        let table = self.table.lock();
        let row = table.folders.get(&file.folder());
        row.map(|row| row.folder.disk.clone()).unwrap_or_default()
    }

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

    pub(super) fn probe(&self, file: &ListedFile) -> Probe {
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

    /// The hash of a file, with its state. `None` if it cannot be read, or changes meanwhile.
    pub(super) fn hash(&self, disk: &Disk, path: &Path) -> Option<(FileHash, FileState)> {
        let (own, stop) = (path.to_owned(), self.stop.clone());
        let known = self.found.lock().hashes.get(path).copied();
        let read = move || {
            let Probe::Other(now) = probe(&own, None) else {
                return None;
            };
            match known {
                Some((state, id)) if state == now => Some((id, state)),
                _ => Hashed::read(&own, 0, &stop)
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

    fn known_hash(&self, path: &Path, now: FileState) -> Option<FileHash> {
        let known = self.found.lock().hashes.get(path).copied();
        known.filter(|(state, _)| *state == now).map(|(_, id)| id)
    }
}
