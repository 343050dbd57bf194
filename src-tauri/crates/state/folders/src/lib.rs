//! The family's own folders on this device: one table of what was at each path, and one [`Scanner`] that compares a
//! folder with it. `docs/reference/folders.md` describes the behaviour.
//!
//! A [`Folder`] has two switches, *copy* and *follow*:
//!
//! | | its files are copied | its files stay in place |
//! |---|---|---|
//! | new photos are added | a watched folder | a followed folder in place |
//! | they are not | a folder that was imported | a folder in place |
//!
//! The files are only ever read. Each is listed with its path inside its folder, so a folder that moves, or whose disk
//! gets another letter, takes all its files along. Paths mean nothing on other devices, so the table is in the device
//! store. The ledger knows only the folders in place, and which originals are in them.
//!
//! A file in place serves as an original, and people can change it at any time. So it is *trusted* only from the moment
//! that it was hashed until the system reports another length or another time. Windows does not report a change that
//! keeps both. Such a change is noticed when the whole file is read, and by the scrub.
//!
//! This crate finds out what has happened to files. `ingest` decides what that means for the photos.
//!
//! - `table` and `rows` are the table in memory, and `stored` is the table on disk.
//! - `scanner` compares a folder with it. `readings` has what imports have made of each file.
//! - `adding` and `copied` list folders and files, and `status` decides the state of a folder in place.
//! - `locating` finds each folder's disk. `files`, `probe` and `trace` check single files in place.
//! - `search`, `likely` and `moving` find files and folders that have moved, and update the table.
//! - `answers` and `destinations` deal with the questions to a person, and `recorded` with a table that is lost.
//! - `shares` keeps a network share that hangs from blocking all of this.

mod adding;
mod answers;
mod copied;
mod destinations;
mod error;
mod files;
mod folder;
mod likely;
mod locating;
mod moving;
mod probe;
mod readings;
pub mod recorded;
mod rows;
pub mod scanner;
mod search;
mod shares;
mod status;
pub mod stored;
mod table;
mod trace;
pub mod unseen;

use std::collections::{BTreeSet, HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_device_store::DeviceStore;
use kinfolio_formats::hash::Hash;
use kinfolio_stores::{Cancel, FileState};
use parking_lot::{Mutex, MutexGuard};
use tokio::sync::watch;

use error::Result;
use shares::Shares;
use table::{Record, Table};

pub use answers::{Asked, Choice, Chosen, NewFolder, Sought};
pub use error::{AnswerError, FoldersError};
pub use files::{Absence, Instead, OtherFile, Presence};
pub use folder::{Folder, Location, Question};
pub use likely::{common_folder, home_folder, is_on_card};
pub use readings::{DamagedFile, Reading, sidecar_fingerprint};
pub use rows::{CheckedCopy, Imported, Reason, SidecarValues};
pub use scanner::Scanner;
pub use status::Status;
pub use table::{Decision, ListedFile, Move};
pub use trace::Trace;

/// The folders of one library, with their files. Methods that return a [`Result`] block, and fail if the table cannot
/// be read or written.
pub struct Folders {
    /// The library's own folder.
    library: PathBuf,
    /// The table in memory. It is never locked during I/O.
    table: Mutex<Table>,
    /// The table on disk. It is locked before `table`.
    store: Mutex<DeviceStore>,
    /// Held while files are searched or a person's answer is carried out, so that two such operations do not move the
    /// same files. It is locked before all other locks.
    searching: Mutex<()>,
    /// Held while folders are located, so that an earlier result never replaces a later one.
    locating: Mutex<()>,
    /// The roots of the disks that are there whenever Kinfolio runs.
    system_disks: OnceLock<Vec<PathBuf>>,
    /// It is never locked during I/O, and never before `table`.
    found: Mutex<Caches>,
    shares: Shares,
    arrivals: watch::Sender<u64>,
    file_news: watch::Sender<()>,
    folder_news: watch::Sender<()>,
    stop: Cancel,
}

/// The results of earlier checks and searches. They are kept only in memory.
#[derive(Default)]
struct Caches {
    /// The hashes of the files that were read and have not become trusted, each with the file's state at that time.
    /// This keeps a changed file from being hashed in every round.
    hashes: HashMap<PathBuf, (FileState, FileHash)>,
    /// The originals that the last search has not found, each with the files that it may have become.
    not_found: HashMap<FileHash, Vec<PathBuf>>,
    /// The originals that somebody wanted to read while none of their files was unchanged.
    missed: HashSet<FileHash>,
    /// The files that had another content although the system reported no change.
    rotten: HashSet<PathKey>,
}

/// A hash of a canonical path, and so the same for all spellings of the path.
pub type PathKey = [u8; 16];

impl Folders {
    /// Reads the folders of the library in `root`, and the files that every command needs. The caller has the library's
    /// lock.
    pub fn open(root: &Path) -> Result<Self> {
        let store = DeviceStore::of(root);
        Ok(Self {
            library: root.to_owned(),
            table: Mutex::new(stored::read(&store)?),
            store: Mutex::new(store),
            searching: Mutex::default(),
            locating: Mutex::default(),
            system_disks: OnceLock::new(),
            found: Mutex::default(),
            shares: Shares::default(),
            arrivals: watch::Sender::new(0),
            file_news: watch::Sender::new(()),
            folder_news: watch::Sender::new(()),
            stop: Cancel::new(),
        })
    }

    /// Whether an original was left in place, whatever has become of its files.
    pub fn contains(&self, id: &FileHash) -> bool {
        self.table.lock().files.contains_key(id)
    }

    /// Whether no original was left in place.
    pub fn is_empty(&self) -> bool {
        self.table.lock().files.is_empty()
    }

    /// Whether the table has had a folder in place since the library was opened.
    pub fn has_had_any_in_place(&self) -> bool {
        self.table.lock().has_had_any_in_place
    }

    /// All originals that were left in place.
    pub fn ids(&self) -> BTreeSet<FileHash> {
        self.table.lock().files.keys().copied().collect()
    }

    /// The files of an original.
    pub fn files_of(&self, id: &FileHash) -> Vec<ListedFile> {
        self.table.lock().files_of(id).collect()
    }

    /// The files in a folder.
    pub fn files_in(&self, folder: FolderId) -> Vec<ListedFile> {
        self.table.lock().files_in(folder).collect()
    }

    /// The files in place that count as deleted. This is quick while there are none.
    pub fn deleted(&self) -> Vec<ListedFile> {
        self.table.lock().deleted().collect()
    }

    /// Notes that people are to be asked whether the photos of these deleted files go to the trash, or that they have
    /// answered.
    pub fn offer_for_trash(&self, ids: &[FileHash], is_offered: bool) -> Result<()> {
        self.change(|table| {
            let files = ids.iter().flat_map(|id| table.files_of(id));
            let deleted = files.filter(|file| file.decision() == Decision::Deleted);
            deleted.map(|file| file.deleted(is_offered)).collect()
        })
    }

    /// Notes that files in place were deleted, and that people are to be asked about the photos that are `offered`.
    pub fn note_deleted(&self, files: &[ListedFile], offered: &HashSet<FileHash>) -> Result<()> {
        self.change(|table| {
            let listed = files.iter().filter_map(|file| table.current(file));
            let deleted = |file: ListedFile| {
                let is_offered = offered.contains(&file.id);
                file.deleted(is_offered)
            };
            listed.map(deleted).collect()
        })
    }

    /// The files that a missing original may have become, if it was both moved and changed. Call it after a search.
    pub fn look_alikes(&self, id: &FileHash) -> Vec<PathBuf> {
        let found = self.found.lock();
        found.not_found.get(id).cloned().unwrap_or_default()
    }

    /// Whether an original must not be downloaded yet, because a person has to say where its folder is, or because it
    /// is being written to a new folder.
    pub fn is_awaited(&self, id: &FileHash) -> bool {
        let table = self.table.lock();
        let mut entries = table.files.get(id).into_iter().flatten();
        entries.any(|entry| matches!(entry.decision, Decision::Missing | Decision::Wanted))
    }

    /// The original that was left in place at this path. The file may have changed since, or the photo been purged.
    pub fn at(&self, path: &Path) -> Option<FileHash> {
        if self.table.lock().by_path.is_empty() {
            return None;
        }
        self.with_key(&key_of(path))
    }

    /// As [`Folders::at`], for a caller that has the key of the path.
    pub fn with_key(&self, key: &PathKey) -> Option<FileHash> {
        self.table.lock().by_path.get(key).copied()
    }

    /// As [`Folders::with_key`], but only if this device has ever read that original at the path.
    ///
    /// The paths of a lost PC's files are guessed from the ledger, which does not say which version of a photo was in
    /// which folder. Another version at such a path does not mean that the file has changed.
    pub fn read_at(&self, key: &PathKey) -> Option<FileHash> {
        let table = self.table.lock();
        let id = table.by_path.get(key)?;
        let mut entries = table.files.get(id).into_iter().flatten();
        // A guessed entry has only a length, and no times.
        let is_guessed = entries
            .any(|entry| entry.key == *key && entry.state == FileState::of_size(entry.state.size));
        (!is_guessed).then_some(*id)
    }

    /// The folder under which the photo of the file at `path` is listed in the library, such as `Pictures/2019`. `None`
    /// if the path is in no folder in place.
    pub fn listed_folder(&self, path: &Path) -> Option<String> {
        self.table.lock().listed_folder(path)
    }

    /// The moves that the ledger does not have yet: the earliest move of each original.
    pub fn moves(&self) -> Vec<Move> {
        self.table.lock().next_moves()
    }

    /// Notes durably that files have moved, each from a path to the one that it has now.
    pub fn add_moves(&self, moves: Vec<Move>) -> Result<()> {
        self.write(moves.into_iter().map(Record::Moved).collect())
    }

    /// Notes durably that these of the [`Folders::moves`] are dealt with.
    pub fn forget_moves(&self, moves: &[Move]) -> Result<()> {
        let steps = moves
            .iter()
            .flat_map(|moved| (0..moved.steps).map(|_| moved.id));
        self.write(steps.map(Record::MoveRecorded).collect())
    }

    /// Changes when there is a reason to look at all files: one was missed or has moved, or a folder is back.
    pub fn file_news(&self) -> watch::Receiver<()> {
        self.file_news.subscribe()
    }

    /// Changes when a folder or its state does.
    pub fn folder_news(&self) -> watch::Receiver<()> {
        self.folder_news.subscribe()
    }

    /// A number that grows when files are added, or can be read again after somebody has missed them.
    pub fn arrivals(&self) -> watch::Receiver<u64> {
        self.arrivals.subscribe()
    }

    /// Hashes a listed file now, and updates whether it is trusted. Returns whether it is intact.
    pub fn is_intact(&self, file: &ListedFile) -> Result<bool> {
        self.found.lock().hashes.remove(&file.path);
        let hashed = self.hash(&self.disk_of(file), &file.path);
        match hashed {
            Some((id, state)) if id == file.id => {
                self.trust(&[(file.clone(), state)]).map(|()| true)
            }
            Some(_) => self.distrust_file(file).map(|()| false),
            None => Ok(false),
        }
    }

    /// Notes a decision about files in place, if they are still listed.
    pub fn decide(&self, files: &[ListedFile], decision: Decision) -> Result<()> {
        self.change(|table| {
            let listed = files.iter().filter_map(|file| table.current(file));
            let others = listed.filter(|file| file.decision() != decision);
            others.map(|file| file.decided(decision)).collect()
        })
    }

    /// Takes files out of the table. They stay on their disks.
    pub fn forget(&self, files: &[ListedFile]) -> Result<()> {
        self.write(files.iter().map(ListedFile::removed).collect())
    }

    /// As [`Folders::forget`], for files that count as deleted. A file that has come back since stays listed.
    pub fn forget_deleted(&self, files: &[ListedFile]) -> Result<()> {
        self.change(|table| {
            let listed = files.iter().filter_map(|file| table.current(file));
            let deleted = listed.filter(|file| file.decision() == Decision::Deleted);
            deleted.map(|file| file.removed()).collect()
        })
    }

    /// Takes files out of the table that are gone while their originals have other files. It also notes a [`Move`]
    /// without a new path for each, so that the photos are no longer listed in those folders.
    pub fn forget_second_copies(&self, files: &[ListedFile]) -> Result<()> {
        let left = |file: &ListedFile| Record::Moved(Move::new(file.id, file.path.clone(), None));
        let records = files.iter().flat_map(|file| [left(file), file.removed()]);
        self.write(records.collect())
    }

    /// Notes that files are deleted, and notes a [`Move`] without a new path for each, so that their photos are no
    /// longer listed in those folders.
    pub fn note_left(&self, files: &[ListedFile]) -> Result<()> {
        let left = |file: &ListedFile| Record::Moved(Move::new(file.id, file.path.clone(), None));
        self.write(files.iter().map(left).collect())?;
        self.decide(files, Decision::Deleted)
    }

    /// Notes that all files of a folder are in other folders too, so that nobody is asked about it when it goes.
    pub fn supersede(&self, id: FolderId) -> Result<()> {
        self.change_folder(id, |folder| folder.has_successor = true)
    }

    /// Stops reading the files of a purged photo. They are still known as a person's files, which nothing may delete.
    pub fn release(&self, id: FileHash) -> Result<()> {
        self.change(|table| {
            let is_listed = table.files.contains_key(&id);
            Vec::from_iter(is_listed.then_some(Record::Released(id)))
        })
    }

    /// Ends all searches, because the library closes.
    pub fn stop(&self) {
        self.stop.cancel();
    }

    fn write(&self, records: Vec<Record>) -> Result<()> {
        self.change(|_| records)
    }

    /// The only way to change the table. `decide` makes records from it, which are applied and then saved in one
    /// transaction. If saving fails, the change holds in memory, and the next change saves it too.
    fn change(&self, decide: impl FnOnce(&Table) -> Vec<Record>) -> Result<()> {
        let store = self.store.lock();
        let records = decide(&self.table.lock());
        if records.is_empty() {
            return Ok(());
        }
        self.apply(&store, records)?;
        stored::save(&store, &self.table)
    }

    /// Applies records in memory, and wakes the workers that they concern.
    fn apply(&self, store: &DeviceStore, records: Vec<Record>) -> Result<()> {
        stored::read_other_files(store, &self.table)?;
        let has_moves = records
            .iter()
            .any(|record| matches!(record, Record::Moved(_)));
        let mut table = self.table.lock();
        let before = table.revision;
        records.into_iter().for_each(|record| table.apply(record));
        let has_folder_news = table.revision != before;
        drop(table);
        if has_moves {
            self.file_news.send_replace(());
        }
        if has_folder_news {
            self.folder_news.send_replace(());
        }
        Ok(())
    }

    /// Saves the changes that are only in memory.
    pub fn save(&self) -> Result<()> {
        stored::save(&self.store.lock(), &self.table)
    }

    /// The table with all its rows. Most commands need only the files in place, so the others are read now.
    fn whole_table(&self) -> Result<MutexGuard<'_, Table>> {
        let table = self.table.lock();
        if table.is_whole {
            return Ok(table);
        }
        drop(table);
        stored::read_other_files(&self.store.lock(), &self.table)?;
        Ok(self.table.lock())
    }

    fn note_arrival(&self) {
        self.arrivals.send_modify(|count| *count += 1);
    }
}

/// The key of a path. This resolves the path in the file system, so it blocks.
pub fn key_of(path: &Path) -> PathKey {
    key_of_real(path.canonicalize().as_deref().unwrap_or(path))
}

/// The key of a canonical path.
pub fn key_of_real(real: &Path) -> PathKey {
    let mut hash = Hash::default();
    hash.update(real.as_os_str().as_encoded_bytes());
    let id = hash.id();
    std::array::from_fn(|at| id.0[at])
}

#[cfg(test)]
mod tests;
