//! Lists the folders whose files are copied into the library, and finds them again after they have moved.
//!
//! No photo depends on such a folder, so nobody is asked about it. And whatever is at its path counts as the folder,
//! because people watch a camera's card, which gets another id each time that it is formatted.

use std::path::{Path, PathBuf};

use kinfolio_catalog::{FolderId, Following};
use kinfolio_common::platform::{Disk, file_id_at};
use kinfolio_environment::{connected_disks, now_ms};

use crate::error::Result;
use crate::folder::{Folder, Location};
use crate::likely::{Likeness, Match, has_file, is_on_card};
use crate::locating::SEEN_AGE_MS;
use crate::rows::{Outcome, Place, Row};
use crate::table::{Decision, ListedFile, Record, Table};
use crate::unseen::is_overdue;
use crate::{Folders, Sought, key_of_real};

/// How many files of an earlier folder are looked for in a newly imported one, before all are compared.
const SAMPLE: usize = 8;

impl Folders {
    /// Notes durably that a person imports the folder at `path` by copying. If it has the files of a folder that was
    /// imported before and is gone, it takes over what is known about them.
    pub fn add_copied(&self, path: &Path) -> Result<()> {
        let new = self.copied_at(path);
        let is_around =
            |folder: &Folder| folder.real.is_absolute() && new.real.starts_with(&folder.real);
        if self.table.lock().copied.values().any(is_around) {
            return Ok(());
        }
        self.list_copied(&new)
    }

    /// Notes durably that the new photos in the folder at `path` are copied automatically.
    pub fn follow_copied(&self, path: &Path, following: Following) -> Result<()> {
        let new = Folder {
            following: Some(following),
            ..self.copied_at(path)
        };
        let table = self.whole_table()?;
        let Some(listed) = table.copied_like(&new) else {
            drop(table);
            return self.list_copied(&new);
        };
        // A newly watched folder gives its albums to all photos in it.
        let is_newly_watched = listed.following.is_none() && listed.stopped.is_none();
        let rows = table.rows.in_folder(listed.id);
        let rows = rows.filter(|(_, row)| is_newly_watched && row.is_scanned);
        let again = |row: &mut Row| row.is_scanned = false;
        let mut records =
            Vec::from_iter(rows.map(|(place, row)| Record::Row(place, row.key, Box::new(again))));
        records.push(Record::folder(Folder {
            id: listed.id,
            is_reconstructed: listed.is_reconstructed && !is_newly_watched,
            ..new
        }));
        drop(table);
        self.write(records)
    }

    /// Lists a folder that was watched before, unless the table still has it. The path is not looked at, because it
    /// may be on a share that hangs.
    pub fn follow_copied_again(&self, path: &Path, following: Following) -> Result<()> {
        let new = Folder {
            is_copied: true,
            following: Some(following),
            is_reconstructed: true,
            ..Folder::at(path, path.to_owned(), Disk::default())
        };
        self.change(|table| {
            let is_listed = table.copied.values().any(|folder| folder.path == path);
            Vec::from_iter((!is_listed).then(|| Record::folder(new)))
        })
    }

    /// Whether a watched folder is at its path. If it is, its disk is noted, so that it is found under another letter.
    pub(crate) fn locate_watched(&self, folder: &Folder) -> Result<Location> {
        let path = folder.path.clone();
        let look = move || path.is_dir().then(|| inode_at(&path));
        let inode = match self.shares.ask(&folder.disk, look) {
            None => return Ok(Location::Hanging),
            Some(None) => return Ok(Location::NoDisk),
            Some(Some(inode)) => inode,
        };
        if folder.has_successor || folder.inode != inode {
            self.change_folder(folder.id, |folder| {
                (folder.has_successor, folder.inode) = (false, inode);
            })?;
        }
        if folder.disk == Disk::default() || now_ms().abs_diff(folder.seen_ms) >= SEEN_AGE_MS {
            let now = self.folder_at(&folder.path);
            self.change_folder(folder.id, |folder| {
                (folder.real, folder.disk, folder.seen_ms) = (now.real, now.disk, now.seen_ms);
            })?;
        }
        Ok(Location::Here)
    }

    /// Looks for a watched folder that is not at its path, and watches it where it is now. The old path stays watched
    /// for some time, because a scanner's program may create the folder there again.
    ///
    /// `searched` are the disks of the last search. The folder's own disk is searched again if the scan `is_full`,
    /// because a file manager may have been in the middle of the move.
    pub(crate) fn look_for_watched(
        &self,
        folder: &Folder,
        searched: &mut Option<Vec<Disk>>,
        is_full: bool,
    ) -> Result<()> {
        if folder.has_successor {
            if is_overdue(Some(folder.seen_ms), now_ms()) {
                self.change_folder(folder.id, |folder| folder.following = None)?;
            }
            return Ok(());
        }
        let connected = connected_disks();
        let is_due = searched.as_ref() != Some(&connected)
            || is_full && self.is_disk_here(folder, &connected);
        let Some(_alone) = self.searching.try_lock().filter(|_| is_due) else {
            return Ok(());
        };
        *searched = Some(connected.clone());
        let files = self.whole_table()?.copied_files(folder, usize::MAX);
        // A card is away most of the time, and people copy its photos to other folders.
        if is_on_card(&folder.path) || files.iter().any(|file| is_on_card(&file.path)) {
            return Ok(());
        }
        let on_own_disk = self.under_other_letter(folder, &files, &connected);
        // While its disk is away, a folder may come back with new photos, whatever has been found elsewhere.
        let has_moved = on_own_disk.is_some() || self.is_disk_here(folder, &connected);
        let found = on_own_disk.or_else(|| {
            let places = self.likely_places(folder, &connected);
            let is_allowed = |path: &Path| path != folder.path && !is_on_card(path);
            let found = (!files.is_empty())
                .then(|| self.best_match(folder, &files, &places, &is_allowed))??;
            self.is_watched_folder(folder, &files, &found, &connected)
                .then_some(found)
        });
        let Some(found) = found.or_else(|| self.at_earlier_path(folder)) else {
            return Ok(());
        };
        let new = Folder {
            is_copied: true,
            following: folder.following.clone(),
            ..Folder::at(&found.path, found.real, found.disk)
        };
        self.change(|table| {
            let Some(old) = table.copied.get(&folder.id).filter(|old| *old == folder) else {
                return Vec::new();
            };
            let listed = table.copied_like(&new);
            let new = Folder {
                id: listed.map_or(new.id, |listed| listed.id),
                following: listed.and_then(|it| it.following.clone()).or(new.following),
                ..new
            };
            let mut records = table.inherited_rows(old.id, &new);
            let is_left = |it: &&Folder| it.id == old.id || it.destinations.contains(&old.id);
            let left = table.copied.values().filter(is_left);
            for left in left.filter(|it| has_moved && it.id != new.id) {
                records.push(Record::folder(Folder {
                    has_successor: left.has_successor || left.id == old.id,
                    destinations: [new.id].into(),
                    ..left.clone()
                }));
            }
            records.insert(0, Record::folder(new));
            records
        })
    }

    /// The folder on its own disk, if that is connected at another root. Two sticks of one make can have the same id,
    /// so one of the folder's files has to be there.
    fn under_other_letter(
        &self,
        folder: &Folder,
        files: &[ListedFile],
        connected: &[Disk],
    ) -> Option<Match> {
        let inside = folder.on_disk()?;
        let mut disks = connected.iter().filter(|disk| {
            disk.id.is_some() && disk.id == folder.disk.id && disk.root != folder.disk.root
        });
        disks.find_map(|disk| {
            let path = disk.root.join(&inside).components().collect::<PathBuf>();
            let found = self.match_at(&path, disk, Path::new(""), files)?;
            (files.is_empty() || found.found > 0).then_some(found)
        })
    }

    /// The folder at a path that it has left, if one is there again.
    fn at_earlier_path(&self, folder: &Folder) -> Option<Match> {
        let mut earlier = self.in_use().into_iter();
        earlier.find_map(|old| {
            let is_earlier = old.is_copied && old.destinations.contains(&folder.id);
            is_earlier.then(|| self.match_at(&old.path, &old.disk, Path::new(""), &[]))?
        })
    }

    /// Whether a match is the watched folder itself. Watching imports all that is put there, so Anna's own `Camera`
    /// must not count because it has some of the family's photos, nor `Doctor` because one scan was copied into it.
    fn is_watched_folder(
        &self,
        folder: &Folder,
        files: &[ListedFile],
        found: &Match,
        connected: &[Disk],
    ) -> bool {
        if 10 * found.found < 9 * files.len() {
            return false;
        }
        let is_on_own_disk = folder.is_on(&found.disk);
        // The very same directory may have got new photos just before it was renamed.
        let path = found.path.clone();
        let inode = self
            .shares
            .ask(&found.disk, move || inode_at(&path))
            .flatten();
        if is_on_own_disk
            && inode.is_some()
            && inode == folder.inode
            && found.skipped.as_os_str().is_empty()
        {
            return true;
        }
        // What the PC has of a stick that is unplugged is a copy, and not the stick's new place.
        let is_copy = !self.is_disk_here(folder, connected) && self.is_system_disk(&found.disk);
        (is_on_own_disk && found.found > 1 || found.has_name_of(folder) && !is_copy)
            && self.likeness(folder, files, found) == Likeness::Same
    }

    fn is_disk_here(&self, folder: &Folder, connected: &[Disk]) -> bool {
        self.is_system_disk(&folder.disk) || connected.iter().any(|disk| folder.is_on(disk))
    }

    fn copied_at(&self, path: &Path) -> Folder {
        Folder {
            is_copied: true,
            ..self.folder_at(path)
        }
    }

    /// Lists a new folder. It inherits the rows of an earlier folder that has moved there.
    fn list_copied(&self, new: &Folder) -> Result<()> {
        let table = self.whole_table()?;
        let earlier = table.copied.values().filter(|old| old.following.is_none());
        let samples = earlier.map(|old| (old.clone(), table.copied_files(old, SAMPLE)));
        let samples = Vec::from_iter(samples);
        drop(table);
        let has_moved = |(old, sample): &(Folder, Vec<ListedFile>)| {
            let is_there =
                |file: &ListedFile| has_file(&new.path.join(file.inside()), file.state().size);
            let path = old.path.clone();
            if !sample.iter().any(is_there)
                || self.shares.ask(&old.disk, move || path.is_dir()) != Some(false)
            {
                return false;
            }
            let files = self.table.lock().copied_files(old, usize::MAX);
            let found = self.match_at(&new.path, &new.disk, Path::new(""), &files);
            found.is_some_and(|found| found.has_half() && self.is_sample_intact(&found, &files))
        };
        let moved = samples.into_iter().find(has_moved);
        self.change(|table| {
            let mut records = vec![Record::folder(new.clone())];
            if let Some((old, _)) = moved {
                records.extend(table.inherited_rows(old.id, new));
            }
            records
        })
    }
}

fn inode_at(path: &Path) -> Option<u64> {
    file_id_at(path).ok().map(|id| id.inode)
}

impl Table {
    /// The listed folder whose files are copied and that is at the path of `new`.
    fn copied_like(&self, new: &Folder) -> Option<&Folder> {
        let mut folders = self.copied.values();
        folders.find(|folder| folder.real == new.real || folder.path == new.path)
    }

    /// Up to `limit` imported files that were in a folder when it was last read, in the form that searches take.
    fn copied_files(&self, folder: &Folder, limit: usize) -> Vec<ListedFile> {
        let rows = self.rows.in_folder(folder.id);
        let rows = rows.filter(|(_, row)| row.outcome == Some(Outcome::Imported) && !row.is_gone);
        let files = rows.filter_map(|((_, inside), row)| {
            let sought = Sought {
                id: row.imported.as_ref()?.id,
                inside,
                size: row.state.size,
            };
            Some(sought.in_folder(folder, Decision::Listed))
        });
        files.take(limit).collect()
    }

    /// The records that give the folder `new` what is known about the files of the folder `old`.
    fn inherited_rows(&self, old: FolderId, new: &Folder) -> Vec<Record> {
        let rows = self.rows.in_folder(old);
        let rows = rows.filter(|(_, row)| !row.is_gone && !row.is_damaged());
        let inherit = |((_, inside), row): (Place, &Row)| {
            let key = key_of_real(&new.real.join(&inside));
            let place = (new.id, inside);
            let is_known = self.rows.get(&place).is_some_and(|own| own.is_scanned);
            let old = Row {
                is_scanned: row.is_scanned && self.copied.get(&old)?.following.is_some(),
                known: None,
                ..row.clone()
            };
            let copy = move |row: &mut Row| {
                let order = row.order;
                *row = Row { key, order, ..old };
            };
            (!is_known).then(|| Record::Import(place, key, Box::new(copy)))
        };
        rows.filter_map(inherit).collect()
    }
}
