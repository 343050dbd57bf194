//! The folders from which this device reads originals in place, and the files in them.
//!
//! These files are only ever read. The list has each [`Folder`] with its disk, and each file with its path inside its
//! folder. So a folder that moves, or whose disk gets another letter, takes all its files along. An original can have
//! several files. The ledger knows the folders and which originals are in place, but the paths of the files stay here.
//!
//! A file is trusted from the moment that it was hashed until the system reports another length or another time.
//! Windows does not report a change that keeps both. Such a change is noticed when the whole file is read, and by the
//! scrub.
//!
//! This module finds out where folders and files are. What their absence means for the photos is decided in
//! `ingest/in_place.rs`.

mod adding;
mod answers;
mod destinations;
mod files;
mod folder;
mod journal;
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
    /// Never locked during I/O.
    table: Mutex<Table>,
    /// Locked before the table.
    log: Mutex<AppendLog>,
    /// Held while files are searched or a person's answer is carried out, so that two of those do not move the same
    /// files. Locked before all others.
    searching: Mutex<()>,
    /// Held while folders are located, so that an earlier result never replaces a later one.
    locating: Mutex<()>,
    /// The roots of the disks that are there whenever Kinfolio runs.
    system_disks: OnceLock<Vec<PathBuf>>,
    /// Never locked during I/O, and never before the table.
    found: Mutex<Found>,
    shares: Shares,
    arrivals: watch::Sender<u64>,
    file_news: watch::Sender<()>,
    folder_news: watch::Sender<()>,
    stop: Cancel,
}

/// What this process has found out, and need not keep.
#[derive(Default)]
struct Found {
    /// The files that were hashed and were not what was looked for.
    hashes: HashMap<PathBuf, (FileState, FileHash)>,
    /// The originals that the last search has not found, each with the files that it may have become.
    not_found: HashMap<FileHash, Vec<PathBuf>>,
    /// The originals that somebody has asked for in vain.
    missed: HashSet<FileHash>,
    /// The files that had another content although the system reported no change.
    rotten: HashSet<PathKey>,
}

/// The same for all spellings of a path.
pub type PathKey = [u8; 16];

impl InPlace {
    pub(crate) fn open(layout: &Layout) -> Result<Self> {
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

    /// Whether no original was.
    pub fn is_empty(&self) -> bool {
        self.table.lock().files.is_empty()
    }

    /// All those originals.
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

    /// The files with a mark. This is quick while there are none.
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

    /// The same by the key of the path.
    pub fn with_key(&self, key: &PathKey) -> Option<FileHash> {
        self.table.lock().by_path.get(key).copied()
    }

    /// The same, if this device has ever read that original there. The ledger of a lost PC does not say which version
    /// of a photo was in which folder, so another version at such a path is no change.
    pub fn read_at(&self, key: &PathKey) -> Option<FileHash> {
        let table = self.table.lock();
        let id = table.by_path.get(key)?;
        let mut entries = table.files.get(id).into_iter().flatten();
        let is_guessed =
            entries.any(|one| one.key == *key && one.state == FileState::of_size(one.state.size));
        (!is_guessed).then_some(*id)
    }

    /// The folder that the photos of the files at this path are listed in, such as `Pictures/2019`. `None` if the path
    /// is in no folder in place.
    pub fn listed_folder(&self, path: &Path) -> Option<String> {
        self.table.lock().listed_folder(path)
    }

    /// The moves that the ledger does not have yet: the next one of each original.
    pub fn moves(&self) -> Vec<Move> {
        self.table.lock().next_moves()
    }

    /// Notes durably that files have moved, each from a path to the one that it has now.
    pub fn add_moves(&self, moves: Vec<Move>) -> Result<()> {
        self.write(moves.into_iter().map(Record::Moved).collect())
    }

    /// Notes durably that these of the [`InPlace::moves`] are dealt with.
    pub fn forget_moves(&self, moves: &[Move]) -> Result<()> {
        let steps = moves.iter().flat_map(|one| (0..one.steps).map(|_| one.id));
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

    /// Hashes a listed file now. Returns whether it is intact.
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

    /// The same for files that were marked as deleted, unless they have come back since.
    pub fn forget_deleted(&self, files: &[ListedFile]) -> Result<()> {
        self.change(|table| {
            let listed = files.iter().filter_map(|file| table.current(file));
            let deleted = listed.filter(|file| file.mark() == Mark::Deleted);
            deleted.map(|file| file.removed()).collect()
        })
    }

    /// Takes files off the list that are gone from their folders, so that their photos leave those folders too.
    pub fn forget_second_copies(&self, files: &[ListedFile]) -> Result<()> {
        let left = |file: &ListedFile| Record::Moved(Move::new(file.id, file.path.clone(), None));
        let records = files.iter().flat_map(|file| [left(file), file.removed()]);
        self.write(records.collect())
    }

    /// Marks files as deleted, and lets their photos leave their folders.
    pub fn note_left(&self, files: &[ListedFile]) -> Result<()> {
        let left = |file: &ListedFile| Record::Moved(Move::new(file.id, file.path.clone(), None));
        self.write(files.iter().map(left).collect())?;
        self.mark(files, Mark::Deleted)
    }

    /// Notes that nobody needs to be asked for a folder, because all its files are in other ones too.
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

    /// Writes the records that `decide` makes from the table. Nobody else changes the table in between.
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
        let has_moves = records.iter().any(|one| matches!(one, Record::Moved(_)));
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

/// The key of a path. It asks the file system.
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
