//! The last step of a scan: yields the files that have stopped changing and are complete.
//!
//! A file that is still being copied must not be imported, or half a photo would enter the library. So it waits until
//! its length and times have stayed the same for a few seconds, and until its end is there. A file that turns out to be
//! known is not yielded at all: only its row is brought up to date.

use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_catalog::FileHash;
use kinfolio_stores::FileState;
use kinfolio_stores::original_store::Hashed;
use tokio::time::Instant;

use super::listing::{Difference, Look, Unread};
use super::{Change, Content, Found, HASHING_TIME, Obstacle, Rules, Scanner};
use crate::error::Result;
use crate::rows::{Outcome, Row};
use crate::table::Record;
use crate::{Folder, Folders, Imported, key_of};

/// A file whose end is missing is yielded when it has not changed for this long. By then it is damaged, and not slow: a
/// laptop that went to sleep in the middle of a transfer is usually back within a day.
pub(super) const ABANDONED_TIME: Duration = Duration::from_hours(24);

/// The most files that one scan yields, unless that is less than one in [`SCANS_MAX`] of those that wait. Each scan
/// goes through all of them, so a million files must not take 2,000 scans.
const BATCH: usize = 500;
const SCANS_MAX: usize = 20;

/// Whether the library has a file already.
enum Recognition {
    /// It has this original, and nothing about the file is new.
    Known(FileHash),
    /// It has the file, but not what its sidecars say now.
    Described,
    /// It has the file from another path.
    Moved,
    Unknown,
    /// This scan has no time left to find that out.
    Later,
}

/// One run of [`Scanner::settle`].
struct Settling<'a> {
    folders: &'a Folders,
    rules: &'a dyn Rules,
    folder: &'a Folder,
    now: Instant,
    started_at: Instant,
    records: Vec<Record>,
}

impl Scanner {
    /// Deals with the differences that are due, and adds the files that have to be imported to `changes`.
    pub(super) fn settle(
        &mut self,
        folders: &Folders,
        rules: &dyn Rules,
        folder: &Folder,
        now: Instant,
        changes: &mut Vec<Change>,
    ) -> Result<()> {
        let mut run = Settling {
            folders,
            rules,
            folder,
            now,
            started_at: Instant::now(),
            records: Vec::new(),
        };
        self.note_comings_and_goings(&mut run);
        let all = self.directories.values().flat_map(|it| &it.differences);
        let unread = all.filter(|(_, difference)| difference.unread.is_some());
        let is_arriving = |it: &Difference| it.due > now && it.trouble.is_none();
        let mut files = unread
            .clone()
            .map(|(path, it)| (path.as_path(), is_arriving(it)));
        let waiting = rules.waiting_directories(&mut files);
        let batch = BATCH.max(self.waiting() / SCANS_MAX);
        let waits = |path: &Path| path.parent().is_some_and(|it| waiting.contains(it));
        let due =
            unread.filter(|(path, it)| it.due <= now && (!waits(path) || rules.is_list(path)));
        // Most of these turn out to be known if a folder has moved, so a scan looks at more than it may yield.
        let due = Vec::from_iter(
            due.map(|(path, _)| path.clone())
                .take(batch.max(100 * BATCH)),
        );
        let before = changes.len();
        for path in due {
            if changes.len() - before == batch || folders.stop.is_cancelled() {
                break;
            }
            changes.extend(self.settle_file(&mut run, path)?);
        }
        folders.write(run.records)?;
        if self.waiting() == 0 {
            self.departed.clear();
            if folder.is_copied && folder.is_reconstructed {
                folders.change_folder(self.id, |folder| folder.is_reconstructed = false)?;
            }
        }
        Ok(())
    }

    /// Notes in their rows which files have left their paths or are back, and drops the differences that are over.
    fn note_comings_and_goings(&mut self, run: &mut Settling<'_>) {
        let table = run.folders.table.lock();
        for (inside, directory) in &mut self.directories {
            directory.differences.retain(|path, difference| {
                if difference.unread.is_some() {
                    return true;
                }
                let place = (self.id, inside.join(path.file_name().unwrap_or_default()));
                let is_gone = difference.look.is_none();
                let Some(row) = table.rows.get(&place).filter(|row| row.is_gone != is_gone) else {
                    return difference.is_of_original;
                };
                if let Some(imported) = row
                    .imported
                    .as_ref()
                    .filter(|_| is_gone && run.folder.is_copied)
                {
                    let file = (row.state.size, row.state.modified_ns);
                    self.departed.insert(file, imported.id);
                }
                if difference.due > run.now {
                    return true;
                }
                let note = move |row: &mut Row| {
                    row.is_gone = is_gone;
                    row.outcome
                        .take_if(|it| is_gone && matches!(it, Outcome::LeftOut(_)));
                };
                run.records
                    .push(Record::Row(place, row.key, Box::new(note)));
                difference.is_of_original
            });
        }
    }

    /// Decides about one file that is due. Returns its change if it has to be imported now.
    fn settle_file(&mut self, run: &mut Settling<'_>, path: PathBuf) -> Result<Option<Change>> {
        let inside = path
            .strip_prefix(&run.folder.path)
            .unwrap_or(&path)
            .to_owned();
        let is_hashing = self.originals.is_hashing;
        let Some(difference) = self.difference(&inside) else {
            return Ok(None);
        };
        let (Some(look), Some(unread)) = (difference.look, difference.unread) else {
            return Ok(None);
        };
        // A file can grow without a change of its directory, so the listing may be outdated.
        let Ok(state) = path.metadata().map(|found| FileState::of(&found)) else {
            difference.unread = None;
            return Ok(None);
        };
        if state != look.state {
            *difference = Difference {
                unread: Some(if unread == Unread::New {
                    unread
                } else {
                    Unread::Touched
                }),
                has_new_list: difference.has_new_list,
                is_of_original: difference.is_of_original,
                ..Difference::new(Some(Look { state, ..look }), run.now)
            };
            return Ok(None);
        }
        let age = run.now - difference.since;
        let is_unhashed = is_hashing && difference.is_of_original;
        let has_new_list = difference.has_new_list;
        let mut found = Found {
            path,
            is_photo: true,
            inside,
            look,
        };
        let change = match self.recognise(run, &found, unread)? {
            Recognition::Known(_) if has_new_list => Change::Described,
            Recognition::Known(id) => return self.note_known(run, &found, id).map(|()| None),
            Recognition::Later => return Ok(None),
            Recognition::Described => Change::Described,
            Recognition::Moved => Change::Moved,
            Recognition::Unknown if is_unhashed => return Ok(None),
            // Only an overwritten original is imported from such a folder, and `originals.rs` yields that.
            Recognition::Unknown if !self.is_following => {
                if let Some(difference) = self.difference(&found.inside) {
                    (difference.unread, difference.has_new_list) = (None, false);
                }
                return Ok(None);
            }
            Recognition::Unknown if unread == Unread::New => Change::New,
            Recognition::Unknown => Change::Changed,
        };
        let trouble = match run.rules.inspect(&found.path) {
            Ok(Content::Incomplete) if age < ABANDONED_TIME => {
                run.rules.explain(&found.path, Obstacle::Incomplete)
            }
            Ok(content) => {
                found.is_photo = content != Content::Other;
                return Ok(Some(change(found)));
            }
            Err(error) => run.rules.explain(&found.path, Obstacle::Unreadable(&error)),
        };
        if let Some(difference) = self.difference(&found.inside) {
            difference.postpone(run.now, trouble);
        }
        Ok(None)
    }

    /// Finds out whether the library has a file. It is hashed only if there is a reason to think so.
    fn recognise(&self, run: &Settling<'_>, found: &Found, unread: Unread) -> Result<Recognition> {
        let Settling {
            folders, folder, ..
        } = run;
        let Look {
            state,
            sidecars,
            sidecars_ms,
        } = found.look;
        let key = key_of(&found.path);
        let table = folders.whole_table()?;
        let own = table.rows.get(&(self.id, found.inside.clone()));
        let is_left_out =
            own.is_some_and(|row| row.outcome.is_some_and(|it| it != Outcome::Imported));
        let last = table.rows.latest(&key);
        let last = last.and_then(|row| Some((row.imported.as_ref()?.id, row.state, row.sidecars)));
        drop(table);
        // A watched folder gives its albums to the known photos in it too, but only once.
        let is_new_here = unread == Unread::New && folder.is_copied && !folder.is_reconstructed;
        let has_albums = folder
            .following
            .as_ref()
            .is_some_and(|it| !it.albums.is_empty());
        let departed = self.departed.get(&(state.size, state.modified_ns));
        let is_worth_hashing = match last {
            _ if is_new_here => departed.is_some(),
            _ if folder.is_copied && folder.is_reconstructed => true,
            // The state of a file that an earlier version has imported is unknown.
            Some((_, was, _)) => folder.is_copied && (was.size == state.size || was.size == 0),
            None => false,
        };
        let id = match (folders.listed_at_key(&key), last) {
            (Some(_), _) if is_new_here && has_albums => None,
            (Some(id), _) => Some(id),
            (None, Some((id, was, _)))
                if was == state && folder.is_copied && !is_new_here && !is_left_out =>
            {
                Some(id)
            }
            (None, _) if !is_worth_hashing => None,
            (None, _) if run.started_at.elapsed() > HASHING_TIME => return Ok(Recognition::Later),
            (None, _) => {
                let id = Hashed::read(&found.path, 0, &folders.stop)
                    .ok()
                    .map(|read| read.id);
                if is_new_here && id.as_ref() == departed {
                    return Ok(Recognition::Moved);
                }
                let is_as_before = |id: &FileHash| match last {
                    Some((before, ..)) => before == *id && !is_new_here && !is_left_out,
                    None => folder.is_reconstructed,
                };
                id.filter(is_as_before)
            }
        };
        // A process may have been killed after it listed a file in place, and before it wrote the photo's record.
        let Some((id, added_ms)) = id.and_then(|id| Some((id, run.rules.added_ms(&id)?))) else {
            return Ok(Recognition::Unknown);
        };
        let has_other_sidecars = match last {
            _ if sidecars == 0 => false,
            Some((.., before)) => before != sidecars,
            // The file has moved, or an earlier version has imported it.
            None => sidecars_ms > added_ms,
        };
        Ok(if has_other_sidecars {
            Recognition::Described
        } else {
            Recognition::Known(id)
        })
    }

    /// Brings the row of a file up to date that is the original `id`.
    fn note_known(&mut self, run: &mut Settling<'_>, found: &Found, id: FileHash) -> Result<()> {
        run.records
            .push(self.record(run.folders, found, Outcome::Imported)?);
        // A file in place is known by its entry. And the values of a sidecar are unknown until an import reads them.
        if run.folder.is_copied && found.look.sidecars == 0 {
            let note = move |row: &mut Row| {
                row.imported.get_or_insert_with(|| Imported::of(id));
            };
            let place = (self.id, found.inside.clone());
            run.records
                .push(Record::Row(place, key_of(&found.path), Box::new(note)));
        }
        Ok(())
    }
}
