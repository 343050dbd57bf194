//! Tracks the *destinations* of a followed folder: the folders that its files have moved to, and that are not followed
//! themselves. A folder in place is *followed* if its new photos are added automatically.
//!
//! A family that has moved *Norway* to another disk puts its next photos of Norway there, and those would silently stay
//! out of the library. But that folder may have private files too, so a person is asked before it is followed. Each
//! destination stays a question until it has its own answer, even if it moves again.

use std::path::Path;

use kinfolio_catalog::FolderId;

use crate::Folders;
use crate::error::Result;
use crate::folder::Folder;
use crate::table::{FolderRow, Record, Table};

impl Table {
    /// The destinations of a folder that are still a question: they have files, and are not followed.
    pub(crate) fn destinations_of<'a>(
        &'a self,
        folder: &'a Folder,
    ) -> impl Iterator<Item = &'a FolderRow> {
        let rows = folder
            .destinations
            .iter()
            .filter_map(|id| self.folders.get(id));
        rows.filter(|row| row.files() > 0 && !self.is_followed(&row.folder))
    }

    /// Whether a folder is followed, or lies in a followed one.
    fn is_followed(&self, folder: &Folder) -> bool {
        let mut others = self.folders.values().map(|row| &row.folder);
        others.any(|other| {
            other.following.is_some()
                && other.is_on(&folder.disk)
                && folder.real.starts_with(&other.real)
        })
    }
}

impl Folders {
    /// Notes that files have moved again, from the folder `from` to the folder `to`. Each folder that has `from` as a
    /// destination gets `to` as a further destination.
    pub(crate) fn note_moved_on(&self, from: FolderId, to: FolderId) -> Result<()> {
        self.change(|table| {
            let folders = table.folders.values().map(|row| &row.folder);
            let asking = folders.filter(|folder| folder.destinations.contains(&from));
            let with_new = |folder: &Folder| {
                let mut folder = folder.clone();
                folder.destinations.insert(to);
                Record::folder(folder)
            };
            asking.map(with_new).collect()
        })?;
        self.drop_settled_destinations()
    }

    /// Stops asking about destinations that are followed by now, or have none of the files any more.
    pub(crate) fn drop_settled_destinations(&self) -> Result<()> {
        self.change(|table| {
            let folders = table.folders.values().map(|row| &row.folder);
            let changed = folders.filter_map(|folder| {
                let destinations = table
                    .destinations_of(folder)
                    .map(|row| row.folder.id)
                    .collect();
                (destinations != folder.destinations).then(|| Folder {
                    destinations,
                    ..folder.clone()
                })
            });
            changed.map(Record::folder).collect()
        })
    }

    /// The destinations of a folder that contain a chosen `path`, or lie inside it.
    pub(crate) fn destinations_at(&self, folder: &Folder, path: &Path) -> Vec<FolderId> {
        let table = self.table.lock();
        let is_meant = |row: &&FolderRow| {
            row.folder.path.starts_with(path) || path.starts_with(&row.folder.path)
        };
        let meant = table.destinations_of(folder).filter(is_meant);
        meant.map(|row| row.folder.id).collect()
    }

    /// The number of files in all destinations of a folder.
    pub(crate) fn files_in_destinations(&self, folder: &Folder) -> usize {
        self.table
            .lock()
            .destinations_of(folder)
            .map(FolderRow::files)
            .sum()
    }
}
