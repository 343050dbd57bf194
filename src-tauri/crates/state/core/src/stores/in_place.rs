//! The originals that this device reads from a person's own folders, and where they are now.
//!
//! These files are only ever read. One is trusted from the moment that it was hashed until the system reports any
//! change of it. The ledger knows which originals are in place, but their paths stay on this device.
//!
//! A change means another length or another time. Windows does not report a change that keeps both. Such a change is
//! noticed when the whole file is read, and by the scrub.

mod journal;
mod search;

use std::collections::{BTreeSet, HashMap};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kinfolio_catalog::FileHash;
use kinfolio_common::platform;
use kinfolio_formats::hash::Hash;
use kinfolio_stores::original_store::FilesInPlace;
use kinfolio_stores::{Cancel, FileInPlace, FileState};
use parking_lot::Mutex;
use tokio::sync::watch;

use crate::error::Result;
use crate::folder::files::AppendLog;
use crate::folder::layout::Layout;
use journal::Record;
use search::Search;

pub use journal::connected_paths;

/// The files in place of one library. Methods that return a [`Result`] block, and fail if the list cannot be written.
pub struct InPlace {
    /// Never locked during I/O.
    table: Mutex<Table>,
    /// Locked before the table.
    log: Mutex<AppendLog>,
    /// Locked before the log.
    search: Mutex<Search>,
    arrivals: watch::Sender<u64>,
    news: watch::Sender<()>,
    stop: Cancel,
}

#[derive(Default)]
struct Table {
    files: HashMap<FileHash, Entry>,
    /// Where files that have moved are looked for. None of them contains another.
    folders: BTreeSet<PathBuf>,
    /// Which original each file was taken for. A file stays here when its photo is purged.
    by_path: HashMap<PathKey, FileHash>,
    /// The originals that somebody has asked for in vain.
    missed: BTreeSet<FileHash>,
    /// Where files were before they moved, until the ledger has their new folders and names.
    moved_from: HashMap<FileHash, PathBuf>,
}

/// The same for all spellings of a path.
pub type PathKey = [u8; 16];

#[derive(Clone)]
struct Entry {
    file: FileInPlace,
    key: PathKey,
    /// The mount point of its disk, if that is known.
    disk: Option<PathBuf>,
    /// False once the file has turned out to have another content.
    is_trusted: bool,
}

/// What has become of a file in place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Presence {
    /// It can be read, perhaps at another path.
    Here,
    /// That is unknown for now: its disk is not connected, or it cannot be read, or it is being written.
    Away,
    /// It is nowhere to be found.
    Gone,
    /// The same, and the file at its path has this hash.
    Changed(PathBuf, FileHash),
}

impl FilesInPlace for InPlace {
    fn unchanged(&self, id: &FileHash) -> Option<FileInPlace> {
        let entry = self.entry(id)?;
        if !entry.is_here() {
            if self.table.lock().missed.insert(*id) {
                self.news.send_replace(());
            }
            return None;
        }
        if self.table.lock().missed.remove(id) {
            self.arrivals.send_modify(|count| *count += 1);
        }
        Some(entry.file)
    }
}

impl InPlace {
    pub(crate) fn open(layout: &Layout) -> Result<Self> {
        let (log, table) = journal::open(layout)?;
        Ok(Self {
            table: Mutex::new(table),
            log: Mutex::new(log),
            search: Mutex::default(),
            arrivals: watch::Sender::new(0),
            news: watch::Sender::new(()),
            stop: Cancel::new(),
        })
    }

    /// Whether an original was left in place, whatever has become of its file.
    pub fn contains(&self, id: &FileHash) -> bool {
        self.table.lock().files.contains_key(id)
    }

    /// Whether no original was.
    pub fn is_empty(&self) -> bool {
        self.table.lock().files.is_empty()
    }

    /// All those originals.
    pub fn ids(&self) -> BTreeSet<FileHash> {
        self.table.lock().files.keys().copied().collect()
    }

    /// The original that was left in place at this path. The file may have changed since, or the photo been purged.
    pub fn at(&self, path: &Path) -> Option<FileHash> {
        if self.table.lock().by_path.is_empty() {
            return None;
        }
        self.with_key(&key_of(path))
    }

    /// The same by the key of the path.
    pub fn with_key(&self, key: &PathKey) -> Option<FileHash> {
        self.table.lock().by_path.get(key).copied()
    }

    /// Whether the file at this path is in place, and has not changed since it was hashed.
    pub fn is_unchanged_at(&self, path: &Path) -> bool {
        let entry = self.at(path).and_then(|id| self.entry(&id));
        entry.is_some_and(|entry| entry.file.path == path && entry.is_here())
    }

    /// Where an original was last seen, with the key of that path.
    pub fn path_of(&self, id: &FileHash) -> Option<(PathBuf, PathKey)> {
        self.entry(id).map(|entry| (entry.file.path, entry.key))
    }

    /// The mount point of the disk that an original is on.
    pub(crate) fn disk_of(&self, id: &FileHash) -> Option<PathBuf> {
        self.table.lock().files.get(id)?.disk.clone()
    }

    /// The imported folder that a path is in.
    pub fn folder_around(&self, path: &Path) -> Option<PathBuf> {
        let table = self.table.lock();
        let mut above = path.ancestors();
        above
            .find(|one| table.folders.contains(*one))
            .map(Path::to_owned)
    }

    /// The originals that have moved, each with its earlier path.
    pub fn moves(&self) -> Vec<(FileHash, PathBuf)> {
        let mut moves = Vec::from_iter(self.table.lock().moved_from.clone());
        moves.sort_unstable();
        moves
    }

    /// Notes durably that the photos of these originals were at other paths before.
    pub fn add_moves(&self, moves: Vec<(FileHash, PathBuf)>) -> Result<()> {
        if !moves.is_empty() {
            let records = moves.into_iter().map(|(id, from)| Record::Moved(id, from));
            self.write(records.collect())?;
            self.news.send_replace(());
        }
        Ok(())
    }

    /// Notes durably that these moves are dealt with.
    pub fn forget_moves(&self, ids: impl IntoIterator<Item = FileHash>) -> Result<()> {
        self.write(ids.into_iter().map(Record::MoveRecorded).collect())
    }

    /// Changes when the first files are added, and when one is missed or has moved.
    pub fn news(&self) -> watch::Receiver<()> {
        self.news.subscribe()
    }

    /// A number that grows when files are added, or can be read again after somebody has missed them.
    pub fn arrivals(&self) -> watch::Receiver<u64> {
        self.arrivals.subscribe()
    }

    /// Notes durably that files which have moved are to be looked for in these folders.
    pub fn add_folders(&self, folders: impl IntoIterator<Item = PathBuf>) -> Result<()> {
        let table = self.table.lock();
        let new = folders.into_iter().filter(|one| !table.covers(one));
        let records = BTreeSet::from_iter(new).into_iter().map(Record::Folder);
        drop(table);
        self.write(records.collect())
    }

    /// Notes durably where originals are.
    pub fn add(&self, files: Vec<(FileHash, FileInPlace)>) -> Result<()> {
        let was_empty = self.is_empty();
        let moved = files.iter().filter_map(|(id, file)| {
            let (from, _) = self.path_of(id)?;
            (from != file.path && from.is_absolute()).then_some(Record::Moved(*id, from))
        });
        let mut records = Vec::from_iter(moved);
        let has_news = was_empty || !records.is_empty();
        let mut disks = HashMap::new();
        let record = |(id, file): (FileHash, FileInPlace)| {
            let place = if file.path.is_symlink() {
                file.path.clone()
            } else {
                file.path.with_file_name("")
            };
            let disk = disks
                .entry(place)
                .or_insert_with(|| platform::mount_point(&file.path).ok());
            let entry = Entry {
                disk: disk.clone(),
                key: key_of(&file.path),
                file,
                is_trusted: true,
            };
            Record::File(id, entry)
        };
        records.extend(files.into_iter().map(record));
        self.write(records)?;
        self.arrivals.send_modify(|count| *count += 1);
        if has_news {
            self.news.send_replace(());
        }
        Ok(())
    }

    /// Notes durably that these are a person's files too, although their originals are read from elsewhere.
    pub fn add_duplicates(&self, files: &[(FileHash, FileInPlace)]) -> Result<()> {
        let keys = files.iter().map(|(id, file)| (*id, key_of(&file.path)));
        let new = keys.filter(|(_, key)| !self.table.lock().by_path.contains_key(key));
        self.write(new.map(|(id, key)| Record::Duplicate(id, key)).collect())
    }

    /// Has an original with this length looked for, if its path is unknown because the list was damaged.
    pub fn expect(&self, id: FileHash, size: u64) {
        let mut state = FileState::default();
        state.size = size;
        let path = PathBuf::new();
        self.table.lock().files.entry(id).or_insert(Entry {
            file: FileInPlace { path, state },
            key: PathKey::default(),
            disk: None,
            is_trusted: false,
        });
    }

    /// Forgets where originals are. Their files stay.
    pub fn forget(&self, ids: impl IntoIterator<Item = FileHash>) -> Result<()> {
        let known = ids.into_iter().filter(|id| self.contains(id));
        self.write(known.map(Record::Forgotten).collect())
    }

    /// Stops reading the file of a purged photo. It is still known as a person's file, which nothing may delete.
    pub fn release(&self, id: FileHash) -> Result<()> {
        let released = self.entry(&id).map(|entry| Record::Released(id, entry.key));
        self.write(Vec::from_iter(released))
    }

    /// Notes that a file has the wrong content, although the system reports no change.
    pub fn distrust(&self, id: FileHash) -> Result<()> {
        let Some(mut entry) = self.entry(&id).filter(Entry::is_here) else {
            return Ok(());
        };
        let mut search = self.search.lock();
        search.forget_hash(&entry.file.path);
        entry.is_trusted = false;
        self.write(vec![Record::File(id, entry)])
    }

    /// Looks for the file of an original: at its path, on other disks, in the folders, then next to them. `None` if
    /// the original was not left in place. Folders are searched once for all files that are missing, until the next
    /// [`InPlace::search_again`].
    pub fn find(&self, id: FileHash) -> Result<Option<Presence>> {
        if self.unchanged(&id).is_some() {
            return Ok(Some(Presence::Here));
        }
        let Some(entry) = self.entry(&id) else {
            return Ok(None);
        };
        let mut search = self.search.lock();
        if let Some((folder, file)) = search.on_other_disk(self, id, &entry) {
            self.add_folders([folder])?;
            self.add(vec![(id, file)])?;
            return Ok(Some(Presence::Here));
        }
        if entry.is_away() {
            return Ok(Some(Presence::Away));
        }
        let path = entry.file.path.clone();
        let mut absence = Presence::Gone;
        let mut found = None;
        if path
            .metadata()
            .is_ok_and(|file| file.is_file() && file.len() > 0)
        {
            match search.hash(&path, &self.stop) {
                None => return Ok(Some(Presence::Away)),
                Some((now, file)) if now == id => found = Some(file),
                Some((now, _)) => absence = Presence::Changed(path, now),
            }
        }
        let Some(file) = found.or_else(|| search.find(self, id, entry.file.state)) else {
            let is_cut_short = self.stop.is_cancelled();
            return Ok(Some(if is_cut_short {
                Presence::Away
            } else {
                absence
            }));
        };
        search.found(id, &file.path);
        self.add_folders(file.path.parent().map(Path::to_owned))?;
        self.add(vec![(id, file)])?;
        Ok(Some(Presence::Here))
    }

    /// The files that a missing original may have become, if it was both moved and changed. Call it after
    /// [`InPlace::find`].
    pub fn look_alikes(&self, id: &FileHash) -> Vec<PathBuf> {
        let entry = self.entry(id);
        entry.map_or_else(Vec::new, |entry| {
            self.search.lock().look_alikes(&entry.file)
        })
    }

    /// Forgets which files the folders had.
    pub fn search_again(&self) {
        self.search.lock().forget_folders();
    }

    /// Ends all searches, because the library closes.
    pub(crate) fn stop(&self) {
        self.stop.cancel();
    }

    fn entry(&self, id: &FileHash) -> Option<Entry> {
        self.table.lock().files.get(id).cloned()
    }

    fn write(&self, records: Vec<Record>) -> Result<()> {
        if !records.is_empty() {
            let mut log = self.log.lock();
            log.append(records.iter().map(Record::encode))?;
            let mut table = self.table.lock();
            records.into_iter().for_each(|record| table.apply(record));
        }
        Ok(())
    }
}

impl Table {
    fn apply(&mut self, record: Record) {
        match record {
            Record::Folder(folder) if self.covers(&folder) => {}
            Record::Folder(folder) => {
                let below = self.folders.range(folder.clone()..);
                let below = below.take_while(|one| one.starts_with(&folder)).cloned();
                for one in Vec::from_iter(below) {
                    self.folders.remove(&one);
                }
                self.folders.insert(folder);
            }
            Record::File(id, entry) => {
                self.remove(id);
                self.by_path.insert(entry.key, id);
                self.files.insert(id, entry);
            }
            Record::Forgotten(id) => {
                self.remove(id);
                self.missed.remove(&id);
                self.moved_from.remove(&id);
            }
            Record::Moved(id, from) => {
                self.moved_from.entry(id).or_insert(from);
            }
            Record::MoveRecorded(id) => {
                self.moved_from.remove(&id);
            }
            Record::Released(id, key) => {
                self.files.remove(&id);
                self.by_path.entry(key).or_insert(id);
            }
            Record::Duplicate(id, key) => {
                self.by_path.entry(key).or_insert(id);
            }
        }
    }

    fn remove(&mut self, id: FileHash) {
        if let Some(entry) = self.files.remove(&id)
            && self.by_path.get(&entry.key) == Some(&id)
        {
            self.by_path.remove(&entry.key);
        }
    }

    fn covers(&self, path: &Path) -> bool {
        path.ancestors().any(|one| self.folders.contains(one))
    }
}

impl Entry {
    fn is_here(&self) -> bool {
        self.is_trusted && self.file.is_unchanged()
    }

    fn is_away(&self) -> bool {
        let is_unplugged = || {
            self.disk
                .as_ref()
                .is_some_and(|disk| !platform::is_mounted(disk))
        };
        match self.file.path.metadata().map_err(|error| error.kind()) {
            // Reading it would download it.
            Ok(_) => platform::is_online_only(&self.file.path),
            Err(ErrorKind::NotFound | ErrorKind::NotADirectory) => is_unplugged(),
            Err(_) => true,
        }
    }
}

/// The key of a path. It asks the file system.
pub fn key_of(path: &Path) -> PathKey {
    let real = path.canonicalize();
    let mut hash = Hash::default();
    hash.update(
        real.as_deref()
            .unwrap_or(path)
            .as_os_str()
            .as_encoded_bytes(),
    );
    let id = hash.id();
    std::array::from_fn(|at| id.0[at])
}

#[cfg(test)]
mod tests;
