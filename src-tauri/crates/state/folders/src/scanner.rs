//! The [`Scanner`] compares one folder with the table, and yields what is new, changed, moved or gone. Every kind of
//! folder has one, so a file is treated alike wherever it is.
//!
//! A scan has three steps:
//!
//! 1. `listing` finds the paths that differ from their rows.
//! 2. `originals` finds out what has become of the files in place among them.
//! 3. `settling` yields the differences that have lasted, and the files that are complete.
//!
//! The scanner needs no events from the system, which network shares do not send. It never compares a file's time with
//! this device's clock, because a share has a clock of its own.

mod listing;
mod originals;
mod settling;

use std::collections::{BTreeMap, HashMap, HashSet};
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_common::platform::Disk;
use kinfolio_messages::Message;
use kinfolio_stores::FileState;
use tokio::time::Instant;

use crate::error::Result;
use crate::rows::{Outcome, Row};
use crate::table::Record;
use crate::{Absence, Folder, Folders, Location, Reason, key_of};
use listing::{Difference, Directory, Look, Unread};

/// A difference counts when it has stayed the same for this long. Programs save in several steps, and some file systems
/// count time in steps of two seconds.
const SETTLE_TIME: Duration = Duration::from_secs(3);

/// The pause before a file that was incomplete or could not be imported is tried again, unless it changes.
const RETRY: Duration = Duration::from_secs(60);

/// How long one scan hashes files whose times have changed, before it attends to the rest.
const HASHING_TIME: Duration = Duration::from_secs(10);

/// A quick scan lists only the directories whose times have changed. The pause after it is this many times as long as
/// it took, within these limits.
const QUICK_PAUSE: (u32, Duration, Duration) =
    (500, Duration::from_secs(2), Duration::from_mins(1));

/// The same for a full scan, which looks at every file, because a file can change without its directory.
const FULL_PAUSE: (u32, Duration, Duration) =
    (1200, Duration::from_secs(10), Duration::from_hours(1));

/// The most files that are left out and named. All are counted.
pub const NAMED_MAX: usize = 1_000;

/// What the scanner has to be told about names, contents and photos. Its caller knows that from imports.
pub trait Rules {
    /// Why a new file or directory is passed over without being opened, such as `a.jpg.part`.
    fn why_passed_over(&self, path: &Path, is_directory: bool) -> Option<Message>;

    /// The text for people about what keeps a path out.
    fn explain(&self, path: &Path, obstacle: Obstacle<'_>) -> Message;

    /// The files in a directory that have XMP sidecars, each with those.
    fn sidecars(&self, directory: &Path) -> Vec<(PathBuf, Vec<PathBuf>)>;

    /// The directories whose files have to wait for one of these new files, each given with whether it is still
    /// arriving. Such a file is a list that may say that a photo is hidden.
    fn waiting_directories(
        &self,
        files: &mut dyn Iterator<Item = (&Path, bool)>,
    ) -> HashSet<PathBuf>;

    /// Whether a file is such a list, and so does not wait.
    fn is_list(&self, path: &Path) -> bool;

    /// Reads as much of a file as it takes to tell what it is.
    ///
    /// # Errors
    /// It cannot be read.
    fn inspect(&self, path: &Path) -> io::Result<Content>;

    /// When the library got an original, in Unix milliseconds. `None` if it has no record of it, or has lost it.
    fn added_ms(&self, id: &FileHash) -> Option<i64>;
}

/// What keeps a path out of the library.
#[derive(Clone, Copy, Debug)]
pub enum Obstacle<'a> {
    /// The file was read, and left out.
    LeftOut(Reason),
    /// The directory is a part of the library.
    Library,
    /// The directory is a link to this folder around it.
    Loop(&'a Path),
    /// The directory is scanned under another name.
    SameDirectory,
    /// It is a pipe, a socket or a device.
    Special,
    /// The file is only in a cloud.
    OnlineOnly,
    /// The file's end is missing.
    Incomplete,
    /// The system refuses to read it.
    Unreadable(&'a io::Error),
}

/// What a file is at the moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    /// A photo or video, and nothing shows that its end is missing.
    Photo,
    /// A photo or video without its end.
    Incomplete,
    /// Anything else.
    Other,
}

/// What has happened at a path. A file is yielded again until [`Scanner::finish`] is called for it.
#[derive(Clone, Debug)]
pub enum Change {
    /// A file is at a path that had none.
    New(Found),
    /// A file has other content than its row says.
    Changed(Found),
    /// A file that was copied into the library is at another path. A file in place takes its row along instead, and is
    /// among the [`Folders::moves`].
    Moved(Found),
    /// A file is as it was, but a sidecar or a list says more about it.
    Described(Found),
    /// A file in place is not at its path, and no search has found it. It is yielded until it leaves the table.
    Gone(Absence),
}

/// A file that has stopped changing.
#[derive(Clone, Debug)]
pub struct Found {
    /// Its absolute path.
    pub path: PathBuf,
    /// Whether it is a photo or video.
    pub is_photo: bool,
    inside: PathBuf,
    look: Look,
}

/// What the caller has made of a [`Found`] file.
#[derive(Clone, Debug)]
pub enum Verdict {
    /// The library has its photo.
    Imported,
    /// It is left out until it changes.
    LeftOut(Reason),
    /// It could not be imported, and is tried again later.
    Failed(Message),
}

/// The result of one scan.
#[derive(Debug, Default)]
pub struct Scan {
    /// What has happened.
    pub changes: Vec<Change>,
    /// Whether `changes` has all files in place that are gone. Most quick scans do not look for them.
    pub has_all_gone: bool,
    /// Whether files are still disappearing, so that those that are gone may only be the first of many.
    pub is_emptying: bool,
}

/// The state of the scans of one folder. Its methods block, and can do so for ever on a share that hangs.
pub struct Scanner {
    id: FolderId,
    /// The folder at the last scan. `None` if it was not there.
    folder: Option<Folder>,
    /// Whether it is followed, and whether that scan could look for new files.
    is_followed: bool,
    is_following: bool,
    /// The disks on which a watched folder was last looked for, since it left its path.
    searched_disks: Option<Vec<Disk>>,
    /// The directories that are followed or have rows, by their paths inside the folder.
    directories: BTreeMap<PathBuf, Directory>,
    /// The followed directories by their canonical paths, so that none is read twice through symbolic links.
    real: HashMap<PathBuf, PathBuf>,
    /// The number of files that are named as left out, in all directories.
    named: usize,
    /// The copied files that have just left their paths, by their lengths and modification times.
    departed: HashMap<(u64, u128), FileHash>,
    originals: originals::State,
    next_full_scan: Option<Instant>,
    quick_scan_time: Duration,
}

impl Scanner {
    /// A scanner that has seen nothing yet.
    pub fn new(id: FolderId) -> Self {
        Self {
            id,
            folder: None,
            is_followed: false,
            is_following: false,
            searched_disks: None,
            directories: BTreeMap::new(),
            real: HashMap::new(),
            named: 0,
            departed: HashMap::new(),
            originals: originals::State::default(),
            next_full_scan: None,
            quick_scan_time: Duration::ZERO,
        }
    }

    /// Compares the folder with the table.
    ///
    /// # Errors
    /// The table cannot be read or written.
    pub fn scan(&mut self, folders: &Folders, rules: &dyn Rules, now: Instant) -> Result<Scan> {
        let started_at = Instant::now();
        let (folder, location, is_following) = self.locate(folders)?;
        let is_connected = matches!(location, Location::Here | Location::NoFolder);
        let is_followed = folder.as_ref().is_some_and(|it| it.following.is_some());
        let moved = folder
            .clone()
            .filter(|it| it.is_copied && location == Location::NoDisk);
        let folder = folder.filter(|_| is_connected);
        let place = |folder: &Folder| (folder.path.clone(), folder.disk.id.clone());
        if self.folder.as_ref().map(place) != folder.as_ref().map(place)
            || self.is_following != is_following
        {
            *self = Self::new(self.id);
        }
        (self.folder, self.is_following) = (folder.clone(), is_following);
        self.is_followed = is_followed;
        let is_full = self.next_full_scan.is_none_or(|next| next <= now);
        let mut scan = Scan {
            has_all_gone: is_full,
            ..Scan::default()
        };
        // Hashing takes far longer than the usual scan, so it does not count for the pauses.
        let mut time = Duration::ZERO;
        if let Some(folder) = &folder {
            self.list(folders, rules, folder, (location, is_full, now))?;
            time = started_at.elapsed();
            time += self.follow_originals(folders, rules, now, &mut scan)?;
            self.settle(folders, rules, folder, now, &mut scan.changes)?;
        } else if let Some(folder) = moved {
            folders.look_for_watched(&folder, &mut self.searched_disks, is_full)?;
            time = started_at.elapsed();
        }
        if is_full {
            self.next_full_scan = Some(now + pause_after(time, FULL_PAUSE));
        } else if folder.is_some() {
            self.quick_scan_time = time;
        }
        // A camera's card may have got the drive letter of the folder's disk during the scan.
        if is_following && !scan.changes.is_empty() && !self.locate(folders)?.2 {
            return Ok(Scan::default());
        }
        Ok(scan)
    }

    /// The folder, where it is, and whether its new files are to be added now.
    fn locate(&self, folders: &Folders) -> Result<(Option<Folder>, Location, bool)> {
        let folder = || folders.table.lock().folder(self.id).cloned();
        let (location, is_own) = match folder() {
            Some(folder) if folder.is_copied => {
                let location = folders.locate_watched(&folder)?;
                (location, location == Location::Here)
            }
            _ => folders.locate_for_scan(self.id)?,
        };
        let folder = folder();
        let is_followed = folder.as_ref().is_some_and(|it| it.following.is_some());
        Ok((folder, location, is_own && is_followed))
    }

    /// Notes what has become of files that a scan has yielded.
    ///
    /// # Errors
    /// The table cannot be written.
    pub fn finish(
        &mut self,
        folders: &Folders,
        rules: &dyn Rules,
        files: Vec<(Found, Verdict)>,
    ) -> Result<()> {
        let mut records = Vec::new();
        for (found, verdict) in files {
            let outcome = match verdict {
                Verdict::Imported => Outcome::Imported,
                Verdict::LeftOut(reason) => {
                    let text = || rules.explain(&found.path, Obstacle::LeftOut(reason));
                    self.leave_out(&found.inside, &found.path, text);
                    Outcome::LeftOut(reason)
                }
                Verdict::Failed(trouble) => {
                    if let Some(difference) = self.difference(&found.inside) {
                        difference.postpone(Instant::now(), trouble);
                    }
                    continue;
                }
            };
            records.push(self.record(folders, &found, outcome)?);
        }
        folders.write(records)
    }

    /// Ends the difference at the path of a file, and returns the record for its row.
    fn record(&mut self, folders: &Folders, found: &Found, outcome: Outcome) -> Result<Record> {
        if let Some(difference) = self.difference(&found.inside) {
            (difference.unread, difference.has_new_list) = (None, false);
        }
        let key = key_of(&found.path);
        // The import may have written the row of another folder around this path.
        let Look {
            state, sidecars, ..
        } = found.look;
        let imported = folders.whole_table()?.rows.latest(&key).and_then(|row| {
            let mut row = row.clone();
            row.set(state, outcome);
            row.imported
        });
        let edit = move |row: &mut Row| {
            // The import has just noted the damage in detail.
            if !(row.is_damaged() && row.state == state) {
                row.set(state, outcome);
            }
            row.imported = imported;
            row.sidecars = sidecars;
            row.is_scanned = true;
        };
        let place = (self.id, found.inside.clone());
        Ok(Record::Import(place, key, Box::new(edit)))
    }

    /// Yields these files again, even if they turn out to be known, because a list now says more about them. It may say
    /// that they are hidden.
    pub fn read_again(&mut self, folders: &Folders, paths: &[PathBuf], now: Instant) {
        let Some(top) = self.folder.as_ref().map(|folder| folder.path.clone()) else {
            return;
        };
        for path in paths {
            let (Ok(inside), Ok(found)) = (path.strip_prefix(&top), path.metadata()) else {
                continue;
            };
            let Some(directory) = inside.parent().and_then(|it| self.directories.get_mut(it))
            else {
                continue;
            };
            let table = folders.table.lock();
            let row = table.rows.get(&(self.id, inside.to_owned()));
            if let Some(row) = row.filter(|row| row.outcome == Some(Outcome::Imported)) {
                let look = Look::of(FileState::of(&found), row.sidecars);
                let known = directory.differences.entry(path.clone());
                let difference = known.or_insert_with(|| Difference::new(Some(look), now));
                difference.unread.get_or_insert(Unread::Touched);
                // A file that has not changed need not settle.
                if row.state == look.state {
                    difference.due = now;
                }
            }
            if let Some(difference) = directory.differences.get_mut(path) {
                difference.has_new_list = difference.unread.is_some();
            }
        }
    }

    /// Makes the next scan a full one.
    pub fn look_at_all(&mut self) {
        self.next_full_scan = None;
    }

    /// How long to wait before the next scan.
    pub fn pause(&self, now: Instant) -> Duration {
        let (_, shortest, _) = QUICK_PAUSE;
        if self.waiting() > 0 || self.originals.is_unsettled {
            shortest.max(self.quick_scan_time)
        } else if self.is_followed {
            pause_after(self.quick_scan_time, QUICK_PAUSE)
        } else {
            self.next_full_scan.map_or(shortest, |next| next - now)
        }
    }

    /// Whether the last scan has looked for new files. It has not if the folder is not followed, or was not there.
    pub fn is_following(&self) -> bool {
        self.is_following
    }

    /// The number of files that are not imported yet, for example because they still grow.
    pub fn waiting(&self) -> usize {
        self.differences().filter(|it| it.unread.is_some()).count()
    }

    /// The files and directories that cannot be read, or not completely.
    pub fn troubles(&self) -> impl Iterator<Item = (&Path, &Message)> {
        let directories = self.directories.values().filter_map(|directory| {
            let (path, trouble) = directory.trouble.as_ref()?;
            Some((path.as_path(), trouble))
        });
        let files = self.directories.values().flat_map(|it| &it.differences);
        let files = files.filter(|(_, difference)| difference.unread.is_some());
        directories
            .chain(files.filter_map(|(path, it)| Some((path.as_path(), it.trouble.as_ref()?))))
    }

    /// The number of files that are in the folder and left out on purpose, and up to [`NAMED_MAX`] of them.
    pub fn left_out(&self) -> (u64, impl Iterator<Item = &(PathBuf, Message)>) {
        let all = self.directories.values();
        let count = all.clone().map(|directory| directory.left_out).sum();
        (count, all.flat_map(|directory| &directory.named))
    }

    fn differences(&self) -> impl Iterator<Item = &Difference> {
        let directories = self.directories.values();
        directories.flat_map(|directory| directory.differences.values())
    }

    fn difference(&mut self, inside: &Path) -> Option<&mut Difference> {
        let path = self.folder.as_ref()?.path.join(inside);
        let directory = self.directories.get_mut(inside.parent()?)?;
        directory.differences.get_mut(&path)
    }

    /// Counts a file as left out, and names it while there is room.
    fn leave_out(&mut self, inside: &Path, path: &Path, reason: impl FnOnce() -> Message) {
        if let Some(directory) = inside.parent().and_then(|it| self.directories.get_mut(it)) {
            directory.leave_out(path, &mut self.named, reason);
        }
    }
}

fn pause_after(time: Duration, (factor, shortest, longest): (u32, Duration, Duration)) -> Duration {
    (time * factor).clamp(shortest, longest)
}

#[cfg(test)]
mod tests;
