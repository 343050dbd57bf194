//! [`InPlace`] is this device's list of *folders in place*: people's own folders, whose files serve as originals
//! without being copied into the library. `docs/reference/folders.md` describes the behaviour.
//!
//! These files are only ever read. The list has each [`Folder`] with its disk, and each file with its path inside its
//! folder. So a folder that moves, or whose disk gets another letter, takes all its files along. An original can have
//! several files. The ledger knows the folders and which originals are in place, but the paths of the files stay here.
//!
//! People can change their files at any time, so a file is *trusted* only from the moment that it was hashed until the
//! system reports another length or another time. Windows does not report a change that keeps both. Such a change is
//! noticed when the whole file is read, and by the scrub.
//!
//! This module finds out where folders and files are. `ingest/in_place.rs` decides what their absence means for the
//! photos. The submodules add methods to `InPlace`:
//!
//! - `table` is the list in memory, and `journal` is the list on disk.
//! - `adding` puts folders and files on the list, and `folder` decides the state of a folder.
//! - `locating` finds each folder's disk. `files`, `probe` and `trace` check single files.
//! - `search`, `likely` and `moving` find files and folders that have moved, and update the list.
//! - `answers` and `destinations` deal with the questions to a person.
//! - `shares` keeps a network share that hangs from blocking all of this.

mod adding;
mod answers;
mod destinations;
mod files;
mod folder;
pub mod journal;
mod likely;
mod locating;
mod moving;
mod probe;
mod search;
mod shares;
mod table;
mod trace;

use std::collections::{BTreeSet, HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_formats::hash::Hash;
use kinfolio_stores::{Cancel, FileState};
use parking_lot::Mutex;
use tokio::sync::watch;

use crate::error::Result;
use crate::folder::files::AppendLog;
use crate::folder::layout::Layout;
use shares::Shares;
use table::{Record, Table};

pub use answers::{AnswerError, Asked, Choice, Chosen, NewFolder, Sought};
pub use files::{Absence, Instead, OtherFile, Presence, Survey};
pub use folder::{Folder, Location, Question, Status};
pub use journal::connected_paths;
pub use likely::{common_folder, home_folder, is_on_card};
pub use table::{ListedFile, Mark, Move};
pub use trace::Trace;

/// The folders and files in place of one library. Methods that return a [`Result`] block, and fail if the list cannot
/// be written.
pub struct InPlace {
    /// The library's own folder.
    library: PathBuf,
    /// The list in memory. It is never locked during I/O.
    table: Mutex<Table>,
    /// The list on disk. It is locked before `table`.
    log: Mutex<AppendLog>,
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

impl InPlace {
    /// Reads the list. The caller has the library's lock.
    pub fn open(layout: &Layout) -> Result<Self> {
        let (log, table) = journal::open(layout)?;
        Ok(Self {
            library: layout.root().to_owned(),
            table: Mutex::new(table),
            log: Mutex::new(log),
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

    /// The files that have this mark. This is quick while there are none.
    pub fn marked(&self, mark: Mark) -> Vec<ListedFile> {
        let table = self.table.lock();
        let rows = table.folders.iter().filter(|(_, row)| row.count(mark) > 0);
        let files = rows.flat_map(|(id, _)| table.files_in(*id));
        files.filter(|file| file.mark() == mark).collect()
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
        entries.any(|entry| matches!(entry.mark, Mark::Missing | Mark::Wanted))
    }

    /// The original that was left in place at this path. The file may have changed since, or the photo been purged.
    pub fn at(&self, path: &Path) -> Option<FileHash> {
        if self.table.lock().by_path.is_empty() {
            return None;
        }
        self.with_key(&key_of(path))
    }

    /// As [`InPlace::at`], for a caller that has the key of the path.
    pub fn with_key(&self, key: &PathKey) -> Option<FileHash> {
        self.table.lock().by_path.get(key).copied()
    }

    /// As [`InPlace::with_key`], but only if this device has ever read that original at the path.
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

    /// Notes durably that these of the [`InPlace::moves`] are dealt with.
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

    /// Gives files a mark, if they are still listed.
    pub fn mark(&self, files: &[ListedFile], mark: Mark) -> Result<()> {
        self.change(|table| {
            let listed = files.iter().filter_map(|file| table.current(file));
            let others = listed.filter(|file| file.mark() != mark);
            others.map(|file| file.marked(mark)).collect()
        })
    }

    /// Takes files off the list. They stay on their disks.
    pub fn forget(&self, files: &[ListedFile]) -> Result<()> {
        self.write(files.iter().map(ListedFile::removed).collect())
    }

    /// As [`InPlace::forget`], for files that were marked as deleted. A file that has come back since stays listed.
    pub fn forget_deleted(&self, files: &[ListedFile]) -> Result<()> {
        self.change(|table| {
            let listed = files.iter().filter_map(|file| table.current(file));
            let deleted = listed.filter(|file| file.mark() == Mark::Deleted);
            deleted.map(|file| file.removed()).collect()
        })
    }

    /// Takes files off the list that are gone while their originals have other files. It also notes a [`Move`] without
    /// a new path for each, so that the photos are no longer listed in those folders.
    pub fn forget_second_copies(&self, files: &[ListedFile]) -> Result<()> {
        let left = |file: &ListedFile| Record::Moved(Move::new(file.id, file.path.clone(), None));
        let records = files.iter().flat_map(|file| [left(file), file.removed()]);
        self.write(records.collect())
    }

    /// Marks files as deleted, and notes a [`Move`] without a new path for each, so that their photos are no longer
    /// listed in those folders.
    pub fn note_left(&self, files: &[ListedFile]) -> Result<()> {
        let left = |file: &ListedFile| Record::Moved(Move::new(file.id, file.path.clone(), None));
        self.write(files.iter().map(left).collect())?;
        self.mark(files, Mark::Deleted)
    }

    /// Notes that all files of a folder are in other folders too, so that nobody is asked about it when it goes.
    pub fn supersede(&self, id: FolderId) -> Result<()> {
        self.change_folder(id, |folder| folder.has_successor = true)
    }

    /// Stops reading the files of a purged photo. They are still known as a person's files, which nothing may delete.
    pub fn release(&self, id: FileHash) -> Result<()> {
        self.change(|table| {
            let files = table.files_of(&id);
            files
                .map(|file| Record::Released(id, file.entry.key))
                .collect()
        })
    }

    /// Ends all searches, because the library closes.
    pub(crate) fn stop(&self) {
        self.stop.cancel();
    }

    fn write(&self, records: Vec<Record>) -> Result<()> {
        self.change(|_| records)
    }

    /// The only way to change the list durably. `decide` makes records from the table, and these are written to the log
    /// and then applied to the table. The log stays locked throughout, so no other records come in between.
    fn change(&self, decide: impl FnOnce(&Table) -> Vec<Record>) -> Result<()> {
        let mut log = self.log.lock();
        let table = self.table.lock();
        let records = decide(&table);
        if records.is_empty() {
            return Ok(());
        }
        let encoded = journal::encode(&records, &table);
        drop(table);
        log.append(encoded)?;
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

    fn note_arrival(&self) {
        self.arrivals.send_modify(|count| *count += 1);
    }
}

/// The key of a path. This resolves the path in the file system, so it blocks.
pub fn key_of(path: &Path) -> PathKey {
    key_of_real(path.canonicalize().as_deref().unwrap_or(path))
}

/// The key of a canonical path.
fn key_of_real(real: &Path) -> PathKey {
    let mut hash = Hash::default();
    hash.update(real.as_os_str().as_encoded_bytes());
    let id = hash.id();
    std::array::from_fn(|at| id.0[at])
}

#[cfg(test)]
mod tests;
