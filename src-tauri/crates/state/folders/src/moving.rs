//! Updates the table when files were found together in another folder. What that means depends on the old folder:
//!
//! | the old folder | the new folder is | result |
//! |---|---|---|
//! | is gone | the same folder | The folder has moved. |
//! | is still there | the same folder | Both are listed and followed, because new photos can come in either. |
//! | is away | the same folder | It is a copy. Both are listed, each with all the files. |
//! | is gone or still there | another folder | The files have moved, and that folder is not followed. |
//!
//! The difference matters because following a folder imports all its photos. A renamed `Pictures` must stay followed,
//! but `Documents` must not be followed just because some holiday photos were moved there.
//!
//! The moved files are not read for this. A file whose times have changed is hashed when it is needed, or in the
//! background.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::fs;
use std::path::Path;

use kinfolio_catalog::FolderId;
use kinfolio_common::platform::Disk;
use kinfolio_environment::now_ms;
use kinfolio_stores::FileState;
use tokio::time::Instant;

use crate::adding::{FileRecorder, old_path};
use crate::error::Result;
use crate::folder::{Folder, Location};
use crate::likely::{Likeness, Match, SearchRoot, common_folder, is_on_card};
use crate::table::{Decision, Entry, ListedFile, Move, Record};
use crate::{Folders, key_of_real};

impl Folders {
    /// Looks in `places` for the files that are `lacking` in a folder. If at least half of them are together somewhere,
    /// the table is updated. A smaller match only becomes a suggestion for the person.
    pub(crate) fn follow_files(
        &self,
        folder: &Folder,
        lacking: &[ListedFile],
        places: &[SearchRoot],
    ) -> Result<()> {
        // The camera's card may still have the photos that were copied from it.
        let is_allowed = |path: &Path| {
            !path.starts_with(&folder.path) && (!is_on_card(path) || is_on_card(&folder.real))
        };
        let Some(found) = self.best_match(folder, lacking, places, &is_allowed) else {
            return Ok(());
        };
        if !found.has_half() {
            if let Some(row) = self.table.lock().folders.get_mut(&folder.id) {
                row.sighting.suggestion = Some(found.path);
            }
            return Ok(());
        }
        let files = self.folder(folder.id).map_or(0, |status| status.files);
        let is_large_part = 2 * found.found >= files || found.has_name_of(folder);
        let is_same = || match self.likeness(folder, lacking, &found) {
            Likeness::Same => true,
            // For example, Windows has moved Pictures into OneDrive, and new photos have arrived before Kinfolio was
            // started. With another name or on a foreign disk, the other photos may be private.
            Likeness::WithMorePhotos => {
                let is_at_home = folder.is_on(&found.disk) || self.is_system_disk(&found.disk);
                folder.following.is_none() || is_at_home && found.has_name_of(folder)
            }
            Likeness::Other => false,
        };
        if is_large_part && is_same() {
            self.move_folder(folder, lacking, &found)
        } else {
            self.move_files(lacking, &found)
        }
    }

    /// Looks for a copy of a folder whose disk is away, as after the family has replaced that disk by a larger one.
    /// Each connected disk is searched only once. A doubtful copy of a followed folder becomes a question.
    pub(crate) fn look_for_copy(&self, id: FolderId, connected: &[Disk]) -> Result<()> {
        // Another search or an answer is running. The next look tries again.
        let Some(_alone) = self.searching.try_lock() else {
            return Ok(());
        };
        let with_names = |disk: &Disk| (disk.clone(), names_if_without_id(disk));
        let disks = Vec::from_iter(connected.iter().map(with_names));
        let (folder, new) = {
            let mut table = self.table.lock();
            let Some(row) = table.folders.get_mut(&id) else {
                return Ok(());
            };
            let searched = std::mem::replace(&mut row.sighting.searched_disks, disks.clone());
            row.sighting
                .copy
                .take_if(|(_, disk)| !connected.contains(disk));
            let new = disks.into_iter().filter(|disk| !searched.contains(disk));
            (
                row.folder.clone(),
                Vec::from_iter(new.map(|(disk, _)| disk)),
            )
        };
        if new.is_empty() || folder.is_given_up {
            return Ok(());
        }
        let files = self.expected_in(id);
        let mut tops = self.on_disks(&folder, &new);
        tops.insert(
            0,
            SearchRoot {
                depth: 0,
                ..SearchRoot::new(folder.path.clone(), folder.disk.clone())
            },
        );
        // A system without ids cannot say whether the folder was renamed on the disk that is there.
        let may_be_own =
            |path: &Path| folder.disk.id.is_none() && path.starts_with(&folder.disk.root);
        let is_allowed = |path: &Path| {
            let is_root = connected.iter().any(|disk| disk.root == path);
            let has_name = path.file_name() == folder.path.file_name()
                || is_root && folder.real == folder.disk.root;
            has_name || may_be_own(path) && !is_on_card(path)
        };
        let found = self.best_match(&folder, &files, &tops, &is_allowed);
        let Some(found) = found.filter(Match::has_half) else {
            return Ok(());
        };
        let likeness = self.likeness(&folder, &files, &found);
        let is_nearly_whole = 10 * found.files.iter().flatten().count() >= 9 * files.len();
        // A visitor's stick may have a part of the photos, and private ones beside them.
        if likeness == Likeness::Other
            || folder.following.is_some() && !(likeness == Likeness::Same && is_nearly_whole)
        {
            let disks = connected
                .iter()
                .filter(|disk| found.path.starts_with(&disk.root));
            let disk = disks
                .max_by_key(|disk| &disk.root)
                .filter(|_| folder.following.is_some());
            if let Some((row, disk)) = self.table.lock().folders.get_mut(&id).zip(disk) {
                row.sighting.copy = Some((found.path, disk.clone()));
            }
            return Ok(());
        }
        // Two disks without ids may be one disk under a new letter, so the folder moves. If either has an id, they are
        // two disks, and the old folder stays listed. Otherwise the old disk's copy would be taken for the folder if
        // that is renamed on the new disk. A folder that was reconstructed has no id, so it may be on any disk.
        let may_be_same_disk =
            folder.disk.id.is_none() && (found.disk.id.is_none() || folder.is_reconstructed);
        if may_be_same_disk && found.files.iter().all(Option::is_some) {
            self.move_folder(&folder, &files, &found)
        } else {
            self.add_copy(&folder, &files, &found)
        }
    }

    /// The files of a folder that are neither deleted nor still to be written.
    pub(crate) fn expected_in(&self, id: FolderId) -> Vec<ListedFile> {
        let mut files = self.files_in(id);
        files.retain(|file| matches!(file.decision(), Decision::Listed | Decision::Missing));
        files
    }

    /// Records that the match `found` is `folder` itself at a new location. `files` are the files that were looked for,
    /// in the order of `found.files`.
    pub(crate) fn move_folder(
        &self,
        folder: &Folder,
        files: &[ListedFile],
        found: &Match,
    ) -> Result<()> {
        assert_eq!(
            files.len(),
            found.files.len(),
            "the match was made for these files"
        );
        let is_still_there = self.table.lock().location(folder.id) == Location::Here;
        let mut new = self.successor(folder, found);
        new.destinations.extend(&folder.destinations);
        let is_listed = self.folder(new.id).is_some();
        // If the folder has simply moved, its entry gets the new path. Otherwise the old entry stays, and the files go
        // to a second folder.
        let keeps_id = !is_still_there && !is_listed && found.skipped == Path::new("");
        let mut records = Vec::new();
        if keeps_id {
            records.extend(self.former_place(folder, &new).map(Record::folder));
            new = Folder {
                id: folder.id,
                taken_from: folder.taken_from,
                clones: folder.clones,
                ..new
            };
        } else {
            let all = self.folder(folder.id).map_or(0, |status| status.files);
            records.push(Record::folder(Folder {
                has_successor: !is_still_there || 2 * files.len() >= all,
                destinations: BTreeSet::new(),
                ..folder.clone()
            }));
        }
        records.push(Record::folder(new.clone()));
        let left_behind = found.files.iter().filter(|state| state.is_none()).count();
        for (file, state) in files.iter().zip(&found.files) {
            let Some(state) = state else {
                // Several files that did not come along may be at a third location, so they become a question and
                // nobody is offered to trash them. A single file was more likely deleted.
                if left_behind > 1 && file.decision() == Decision::Listed {
                    let key = if keeps_id {
                        key_of_real(&new.real.join(file.inside()))
                    } else {
                        file.key()
                    };
                    records.push(Record::File(
                        file.id,
                        Entry {
                            key,
                            decision: Decision::Missing,
                            ..file.entry.clone()
                        },
                    ));
                }
                continue;
            };
            records.push(Record::File(
                file.id,
                entry_in(&new, found.inside(file), file, *state),
            ));
            if !keeps_id {
                records.push(file.removed());
            }
            // The ledger needs to know only if the folder under which the photo is listed changes.
            if new.name != folder.name || found.skipped != Path::new("") {
                let to = new.path.join(found.inside(file));
                records.push(Record::Moved(Move::new(
                    file.id,
                    old_path(folder, file),
                    Some(to),
                )));
            }
        }
        self.write(records)?;
        self.note_moved_on(folder.id, new.id)?;
        self.note_found(new.id)
    }

    /// An empty followed folder for the path that a followed folder leaves. The folder may come back there from the
    /// system's trash, or a camera's program may create it again, and its new photos must be added then.
    ///
    /// `None` if the disk has no id and is not the system's, because any stick at that letter would be taken for it.
    fn former_place(&self, old: &Folder, new: &Folder) -> Option<Folder> {
        let is_known = old.disk.id.is_some() || self.is_system_disk(&old.disk);
        let is_other = old.real != new.real || old.disk.id != new.disk.id;
        (old.following.is_some() && old.path.is_absolute() && is_known && is_other).then(|| {
            Folder {
                name: old.name.clone(),
                is_imported: true,
                following: old.following.clone(),
                has_successor: true,
                ..Folder::at(&old.path, old.real.clone(), old.disk.clone())
            }
        })
    }

    /// Lists the match `found` as a copy of `folder`, whose disk is away. Both stay listed, and nobody is asked for the
    /// old disk.
    pub(crate) fn add_copy(
        &self,
        folder: &Folder,
        files: &[ListedFile],
        found: &Match,
    ) -> Result<()> {
        assert_eq!(
            files.len(),
            found.files.len(),
            "the match was made for these files"
        );
        let new = Folder {
            name: folder.name.clone(),
            ..self.successor(folder, found)
        };
        let old = Folder {
            has_successor: true,
            ..folder.clone()
        };
        let mut records = vec![Record::folder(old), Record::folder(new.clone())];
        for (file, state) in files.iter().zip(&found.files) {
            // A file with another length may be an earlier version, which must not replace the one on the other disk.
            if let Some(state) = state.filter(|state| state.size == file.state().size) {
                records.push(Record::File(
                    file.id,
                    entry_in(&new, file.inside(), file, state),
                ));
            }
        }
        self.write(records)?;
        self.note_found(new.id)
    }

    /// Records that files have moved into a folder that is not their own folder at a new location.
    fn move_files(&self, files: &[ListedFile], found: &Match) -> Result<()> {
        assert_eq!(
            files.len(),
            found.files.len(),
            "the match was made for these files"
        );
        let present = files.iter().zip(&found.files).filter_map(|(file, state)| {
            let state = state.filter(|state| state.size == file.state().size)?;
            Some((file.clone(), state))
        });
        let (files, states): (Vec<_>, Vec<_>) = present.unzip();
        let common = common_folder(&files);
        let first = common
            .strip_prefix(&found.skipped)
            .ok()
            .and_then(|rest| rest.iter().next());
        let top = first.map_or(found.path.clone(), |first| found.path.join(first));
        let mut recorder = FileRecorder::new(self);
        for (file, state) in files.iter().zip(states) {
            let is_trusted = file.entry.is_trusted && state == file.state();
            recorder.move_file(
                file,
                &found.path.join(found.inside(file)),
                file.state(),
                is_trusted,
                &top,
            );
        }
        recorder.write()
    }

    /// The folder at a match, with the properties that it inherits from the `old` folder. It keeps its id if it is
    /// listed already.
    fn successor(&self, old: &Folder, found: &Match) -> Folder {
        let listed = self.statuses().into_iter().map(|status| status.folder);
        let mut listed = listed.filter(|folder| {
            folder.id != old.id && folder.real == found.real && folder.is_on(&found.disk)
        });
        let mut new = listed
            .next()
            .unwrap_or_else(|| Folder::at(&found.path, found.real.clone(), found.disk.clone()));
        // The name of a disk's root depends on where the disk is connected.
        if found.real == found.disk.root && old.real == old.disk.root {
            new.name.clone_from(&old.name);
        }
        Folder {
            is_imported: new.is_imported || old.is_imported,
            following: new.following.clone().or_else(|| old.following.clone()),
            seen_ms: now_ms(),
            is_given_up: false,
            has_successor: false,
            is_reconstructed: old.is_reconstructed,
            ..new
        }
    }

    /// Locates a folder that has just got a new path, and wakes the workers that wait for its files.
    pub(crate) fn note_found(&self, id: FolderId) -> Result<()> {
        if let Some(row) = self.table.lock().folders.get_mut(&id) {
            row.sighting.moved_at = Some(Instant::now());
        }
        self.locate_now(id)?;
        self.note_arrival();
        self.file_news.send_replace(());
        Ok(())
    }
}

/// The names in the root of a disk without an id, which are all that distinguishes it from another disk at the same
/// letter. The set is empty for other disks.
fn names_if_without_id(disk: &Disk) -> BTreeSet<OsString> {
    if disk.id.is_some() || disk.may_hang {
        return BTreeSet::new();
    }
    let entries = fs::read_dir(&disk.root).into_iter().flatten().flatten();
    entries.map(|entry| entry.file_name()).collect()
}

/// The entry of a file that has moved into `folder`. It stays trusted only if its length and times are unchanged.
fn entry_in(folder: &Folder, inside: &Path, file: &ListedFile, now: FileState) -> Entry {
    Entry {
        folder: folder.id,
        inside: inside.to_owned(),
        key: key_of_real(&folder.real.join(inside)),
        state: file.state(),
        is_trusted: file.entry.is_trusted && now == file.state(),
        decision: Decision::Listed,
        is_offered: false,
    }
}
