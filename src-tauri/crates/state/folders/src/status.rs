//! [`state_of`] decides which state a folder in place is in, and what a person is asked about it.
//!
//! The state distinguishes a folder that is only *away*, such as one on an unplugged USB disk, from a folder that is
//! *missing* from its connected disk. An away folder is normal, and raises no question for 90 days. A missing folder is
//! always a question, because its photos may exist nowhere else, and new photos may be arriving at its new location.
//! All of the status comes from this one function, so it cannot be green while a followed folder (one whose new photos
//! are added automatically) is lost.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, FolderId, FolderRecord, FolderState};
use kinfolio_environment::now_ms;
use kinfolio_formats::names::{escaped, escaped_path};

use crate::Folders;
use crate::error::Result;
use crate::folder::{Clones, Folder, Location, Question};
use crate::table::{Decision, FolderRow, Record, Table};
use crate::unseen::is_overdue;

/// A folder with its state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Status {
    /// The folder.
    pub folder: Folder,
    /// What was found when the folder was last located.
    pub location: Location,
    /// The state that follows from that.
    pub state: FolderState,
    /// What a person has to be asked.
    pub question: Option<Question>,
    /// The number of its files, without deleted ones.
    pub files: usize,
    /// The number of its files that the question is about.
    pub missing: usize,
    /// The number of its files that are still to be written there from the backup.
    pub wanted: usize,
    /// Another place at which the folder may be.
    pub suggestion: Option<PathBuf>,
}

/// The state of a folder, and what a person has to be asked. `docs/reference/folders.md` has the same as a table.
pub(crate) fn state_of(row: &FolderRow, now_ms: i64) -> (FolderState, Option<Question>) {
    let folder = &row.folder;
    let location = row.sighting.location;
    let missing = row.count(Decision::Missing);
    let awaits_new_photos = folder.awaits_new_photos();
    let has_destinations = !folder.destinations.is_empty();
    let is_needed = row.files() > 0 || awaits_new_photos || has_destinations;
    let asks = |question| (FolderState::Missing, Some(question));
    match location {
        _ if folder.is_given_up => (FolderState::GivenUp, None),
        // A folder that has no files and expects none can go without a question.
        _ if !is_needed && location != Location::Here => (FolderState::GivenUp, None),
        Location::NoFolder => asks(Question::FolderGone),
        // Unplugging the disk does not answer the question.
        _ if missing > 0 => asks(Question::FilesGone),
        _ if has_destinations => asks(Question::FilesMoved),
        Location::Unreadable => asks(Question::Unreadable),
        Location::Here if row.sighting.has_clone && folder.clones != Clones::Accepted => {
            (FolderState::Here, Some(Question::TwoDisks))
        }
        Location::Here => (FolderState::Here, None),
        Location::NoDisk | Location::Hanging | Location::Unknown => {
            let overdue = is_overdue(Some(row.seen_ms()), now_ms).then_some(Question::Overdue);
            let copy = row.sighting.copy.as_ref().filter(|_| awaits_new_photos);
            (
                FolderState::Away,
                overdue.or(copy.map(|_| Question::CopyFound)),
            )
        }
    }
}

impl Status {
    fn of(row: &FolderRow, table: &Table, now_ms: i64) -> Self {
        let (state, question) = state_of(row, now_ms);
        let files = row.files();
        let copy = row.sighting.copy.clone().map(|(path, _)| path);
        let destination = table
            .destinations_of(&row.folder)
            .next()
            .map(|row| row.folder.path.clone());
        let suggestions = [
            &copy,
            &destination,
            &row.sighting.suggestion,
            &row.sighting.clone,
        ];
        Self {
            folder: Folder {
                seen_ms: row.seen_ms(),
                ..row.folder.clone()
            },
            location: row.sighting.location,
            state,
            question,
            files,
            missing: match question {
                Some(Question::FolderGone | Question::CopyFound | Question::Overdue) => files,
                _ => row.count(Decision::Missing),
            },
            wanted: row.count(Decision::Wanted),
            suggestion: question.and(suggestions.into_iter().find_map(Clone::clone)),
        }
    }

    /// The record of this folder for the ledger, without its list of directories.
    pub fn record(&self) -> FolderRecord {
        let folder = &self.folder;
        let on_disk = folder.on_disk().unwrap_or_default();
        FolderRecord {
            id: folder.id,
            name: folder.name.clone(),
            path: escaped_path(&folder.path),
            disk: folder.disk.id.clone(),
            on_disk: Vec::from_iter(on_disk.iter().map(escaped)).join("/"),
            following: folder.following.clone(),
            state: self.state,
            is_overdue: self.question == Some(Question::Overdue),
            seen_ms: folder.seen_ms,
            files: self.files as u64,
            has_successor: folder.has_successor,
            directories: BTreeSet::new(),
        }
    }

    /// Whether the folder's files can be assumed to exist: the folder is here, or was seen not long ago.
    pub fn counts(&self) -> bool {
        let is_in_doubt = matches!(
            self.question,
            Some(Question::FolderGone | Question::Overdue | Question::Unreadable)
        );
        !is_in_doubt && self.state != FolderState::GivenUp
    }
}

impl Folders {
    /// All folders in place, as they were last found.
    pub fn statuses(&self) -> Vec<Status> {
        let table = self.table.lock();
        let now_ms = now_ms();
        let rows = table.folders.values();
        rows.map(|row| Status::of(row, &table, now_ms)).collect()
    }

    /// The folder in place with this id, as it was last found.
    pub fn folder(&self, id: FolderId) -> Option<Status> {
        let table = self.table.lock();
        table
            .folders
            .get(&id)
            .map(|row| Status::of(row, &table, now_ms()))
    }

    /// The folders in which an original has a file that is neither missing nor deleted.
    pub fn folders_of(&self, id: &FileHash) -> Vec<FolderId> {
        let table = self.table.lock();
        let entries = table.files.get(id).into_iter().flatten();
        let listed = entries.filter(|entry| entry.decision == Decision::Listed);
        listed.map(|entry| entry.folder).collect()
    }

    /// Changes whenever a folder does, or the decision about one of its files.
    pub fn revision(&self) -> u64 {
        self.table.lock().revision
    }

    /// The folders in place and those that are followed, or were until damage was found.
    pub fn in_use(&self) -> Vec<Folder> {
        let table = self.table.lock();
        let copied = table.copied.values();
        let copied = copied.filter(|folder| folder.following.is_some() || folder.stopped.is_some());
        let in_place = table.folders.values().map(|row| &row.folder);
        copied.chain(in_place).cloned().collect()
    }

    /// Stops adding the new photos of the folders at this path, except those of the kind that is `kept`: copied or not.
    /// Files in place stay there.
    pub fn unfollow(&self, path: &Path, kept: Option<bool>) -> Result<()> {
        let all = self.in_use();
        let is_meant = |folder: &&Folder| folder.path == path && Some(folder.is_copied) != kept;
        let meant = BTreeSet::from_iter(all.iter().filter(is_meant).map(|folder| folder.id));
        for folder in &all {
            // A watched folder is still watched at the path that it has left, and that ends too.
            let is_earlier = folder.is_copied
                && folder.has_successor
                && !folder.destinations.is_disjoint(&meant);
            if meant.contains(&folder.id) || is_earlier {
                self.change_folder(folder.id, |folder| {
                    folder.following = None;
                    folder.destinations.clear();
                })?;
            }
        }
        Ok(())
    }

    /// Stops following the folders at this path because of damage, or follows them again as before.
    pub fn set_stopped(&self, path: &Path, is_stopped: bool) -> Result<()> {
        for folder in self.in_use().iter().filter(|folder| folder.path == path) {
            self.change_folder(folder.id, |folder| {
                let following = folder.following.take().or(folder.stopped.take());
                if is_stopped {
                    folder.stopped = following;
                    folder.destinations.clear();
                } else {
                    folder.following = following;
                }
            })?;
        }
        Ok(())
    }

    /// Changes a folder durably, if it is still listed.
    pub(crate) fn change_folder(
        &self,
        id: FolderId,
        change: impl FnOnce(&mut Folder),
    ) -> Result<()> {
        self.change(|table| {
            let Some(before) = table.folder(id) else {
                return Vec::new();
            };
            let mut folder = before.clone();
            change(&mut folder);
            Vec::from_iter((folder != *before).then(|| Record::folder(folder)))
        })
    }
}
