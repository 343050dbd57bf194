//! The first step of a scan: lists directories, and notes each path that differs from its row.
//!
//! A followed folder is listed whole. Of any other folder, only the directories that have rows are listed. It may be
//! `Documents`, into which somebody has moved one photo.

use std::collections::{BTreeMap, HashMap};
use std::ffi::OsString;
use std::fs::{self, Metadata};
use std::io::{self, ErrorKind};
use std::mem::take;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use kinfolio_common::platform::has_online_only_mark;
use kinfolio_messages::Message;
use kinfolio_stores::FileState;
use tokio::time::Instant;

use super::{NAMED_MAX, Obstacle, RETRY, Rules, SETTLE_TIME, Scanner};
use crate::error::Result;
use crate::probe::has_state;
use crate::rows::{Outcome, Row};
use crate::table::{Decision, Table};
use crate::{Folder, Folders, Location, Reason, sidecar_fingerprint};

/// What the scanner knows about one directory.
#[derive(Default)]
pub(super) struct Directory {
    /// Whether its new files are added.
    is_followed: bool,
    /// Its modification time at the last scan.
    modified: Option<SystemTime>,
    /// Until when it is listed even if that time stays the same. A further change within the same tick of the file
    /// system's clock would keep the time.
    listed_until: Option<Instant>,
    /// The files directly in it that differ from their rows, by their absolute paths.
    pub(super) differences: BTreeMap<PathBuf, Difference>,
    /// The number of its entries that are left out, and those of them that are named.
    pub(super) left_out: u64,
    pub(super) named: Vec<(PathBuf, Message)>,
    /// Its absolute path and the reason, if it cannot be listed.
    pub(super) trouble: Option<(PathBuf, Message)>,
}

/// What can be seen of a file without reading it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Look {
    pub(super) state: FileState,
    /// The fingerprint of its sidecars.
    pub(super) sidecars: u64,
    /// When the newest of them was written, in Unix milliseconds.
    pub(super) sidecars_ms: i64,
}

/// A path that differs from its row.
#[derive(Clone, Debug)]
pub(super) struct Difference {
    /// `None` if no file is there.
    pub(super) look: Option<Look>,
    /// Since when it has looked so.
    pub(super) since: Instant,
    /// When the file is read next.
    pub(super) due: Instant,
    /// Why the file has to be read, if it has.
    pub(super) unread: Option<Unread>,
    /// Whether a list about the file has arrived since it was read. No row records that, so the difference lasts until
    /// the file is read again, however it changes meanwhile.
    pub(super) has_new_list: bool,
    /// Whether an original is listed at the path, and is not known to be there.
    pub(super) is_of_original: bool,
    /// Why the last attempt to read or import the file has failed.
    pub(super) trouble: Option<Message>,
}

/// Why a file has to be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Unread {
    New,
    /// Its length or times have changed.
    Touched,
    /// One of its sidecars has.
    Sidecar,
}

/// One entry of a directory.
struct Entry {
    path: PathBuf,
    /// What is there, behind any link.
    found: io::Result<Metadata>,
    is_passed_over: bool,
}

impl Look {
    pub(super) fn of(state: FileState, sidecars: u64) -> Self {
        Self {
            state,
            sidecars,
            sidecars_ms: 0,
        }
    }

    fn with_sidecars(found: &Metadata, sidecars: &[FileState]) -> Self {
        let newest_ns = sidecars.iter().map(|state| state.modified_ns).max();
        Self {
            state: FileState::of(found),
            sidecars: sidecar_fingerprint(sidecars.iter().copied()),
            sidecars_ms: i64::try_from(newest_ns.unwrap_or(0) / 1_000_000).unwrap_or(i64::MAX),
        }
    }
}

impl Difference {
    pub(super) fn new(look: Option<Look>, now: Instant) -> Self {
        Self {
            look,
            since: now,
            due: now + SETTLE_TIME,
            unread: None,
            has_new_list: false,
            is_of_original: false,
            trouble: None,
        }
    }

    pub(super) fn postpone(&mut self, now: Instant, trouble: Message) {
        self.due = now + RETRY;
        self.trouble = Some(trouble);
    }
}

impl Directory {
    /// Counts a path as left out. `named` is the number of those that are named in all directories.
    pub(super) fn leave_out(
        &mut self,
        path: &Path,
        named: &mut usize,
        why: impl FnOnce() -> Message,
    ) {
        self.left_out += 1;
        if *named < NAMED_MAX {
            *named += 1;
            self.named.push((path.to_owned(), why()));
        }
    }

    /// Whether the directory, which has this modification time now, may have other entries than at the last scan.
    fn may_have_changed(&mut self, modified: Option<SystemTime>, now: Instant) -> bool {
        if self.modified != modified || modified.is_none() {
            (self.modified, self.listed_until) = (modified, Some(now + SETTLE_TIME));
            return true;
        }
        let has_just_ended = self.listed_until.take_if(|until| *until <= now).is_some();
        has_just_ended || self.listed_until.is_some()
    }
}

impl Scanner {
    /// Lists the directories that may have changed, or all of them if the scan `is_full`.
    pub(super) fn list(
        &mut self,
        folders: &Folders,
        rules: &dyn Rules,
        folder: &Folder,
        (location, is_full, now): (Location, bool, Instant),
    ) -> Result<()> {
        if is_full {
            let table = folders.whole_table()?;
            for inside in table.rows.directories(self.id) {
                self.directories.entry(inside.clone()).or_default();
            }
        }
        if self.is_following {
            let top = self.directories.entry(PathBuf::new()).or_default();
            top.is_followed = true;
        }
        // Each directory comes before those inside it, because its listing says whether they are followed.
        let mut waiting = Vec::from_iter(self.directories.keys().rev().cloned());
        while let Some(inside) = waiting.pop().filter(|_| !folders.stop.is_cancelled()) {
            let Some(mut directory) = self.directories.remove(&inside) else {
                continue;
            };
            let path: PathBuf = folder.path.join(&inside).components().collect();
            // The path of a lost PC's folder is relative, and must not be looked at.
            let found = match location {
                Location::Here => fs::metadata(&path),
                _ => Err(ErrorKind::NotFound.into()),
            };
            let modified = found.as_ref().ok().and_then(|found| found.modified().ok());
            if !directory.may_have_changed(modified, now) && !is_full {
                self.directories.insert(inside, directory);
                continue;
            }
            self.named -= take(&mut directory.named).len();
            (directory.left_out, directory.trouble) = (0, None);
            let entries = match found.and_then(|_| entries_of(&path)) {
                Ok(entries) => entries,
                Err(error)
                    if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) =>
                {
                    directory.is_followed = false;
                    BTreeMap::new()
                }
                Err(error) => {
                    let trouble = rules.explain(&path, Obstacle::Unreadable(&error));
                    (directory.modified, directory.trouble) = (None, Some((path, trouble)));
                    self.directories.insert(inside, directory);
                    continue;
                }
            };
            let mut listing = Listing {
                inside: &inside,
                path: &path,
                entries,
                directory,
            };
            if listing.directory.is_followed {
                waiting.extend(self.pass_over_or_enter(folders, rules, folder, &mut listing));
            }
            let sidecars = listing.sidecars(rules);
            let left_out = listing.compare(&folders.table.lock(), folder, &sidecars, now);
            let mut directory = listing.directory;
            for (path, reason) in left_out {
                let why = || rules.explain(&path, Obstacle::LeftOut(reason));
                directory.leave_out(&path, &mut self.named, why);
            }
            if directory.is_followed || !directory.differences.is_empty() {
                self.directories.insert(inside, directory);
            }
        }
        Ok(())
    }

    /// Decides which entries of a followed directory are passed over. Returns the directories in it that are new.
    fn pass_over_or_enter(
        &mut self,
        folders: &Folders,
        rules: &dyn Rules,
        folder: &Folder,
        listing: &mut Listing<'_>,
    ) -> Vec<PathBuf> {
        let mut entered = Vec::new();
        for (name, entry) in &mut listing.entries {
            let path = &entry.path;
            let is_directory = entry.found.as_ref().is_ok_and(Metadata::is_dir);
            let inside = is_directory.then(|| listing.inside.join(name));
            let known = inside.as_ref().and_then(|it| self.directories.get(it));
            if known.is_some_and(|directory| directory.is_followed) {
                continue;
            }
            let why = rules.why_passed_over(path, is_directory).or_else(|| {
                let obstacle = match &entry.found {
                    Err(error) => Obstacle::Unreadable(error),
                    Ok(_) if is_directory => {
                        return self.why_not_entered(folders, rules, folder, path);
                    }
                    Ok(found) if !found.is_file() => Obstacle::Special,
                    Ok(found) if has_online_only_mark(found) => Obstacle::OnlineOnly,
                    Ok(_) => return None,
                };
                Some(rules.explain(path, obstacle))
            });
            let is_imported = || {
                let table = folders.table.lock();
                let row = table.rows.get(&(self.id, listing.inside.join(name)));
                row.is_some_and(|row| {
                    row.outcome == Some(Outcome::Imported) || !row.originals.is_empty()
                })
            };
            // A file is not left out if the library has it, as when OneDrive has moved it into the cloud since.
            if why.is_some() && is_imported() {
                entry.is_passed_over = true;
            } else if let Some(why) = why {
                listing.directory.leave_out(path, &mut self.named, || why);
                entry.is_passed_over = true;
            } else if let Some(inside) = inside {
                // A directory that is known is among those that wait to be listed.
                entered.extend((!self.directories.contains_key(&inside)).then(|| inside.clone()));
                let directory = self.directories.entry(inside).or_default();
                (directory.is_followed, directory.modified) = (true, None);
            }
        }
        entered
    }

    /// Why a directory is not followed. Otherwise this remembers its canonical path and returns `None`.
    fn why_not_entered(
        &mut self,
        folders: &Folders,
        rules: &dyn Rules,
        folder: &Folder,
        path: &Path,
    ) -> Option<Message> {
        let real = fs::canonicalize(path).ok()?;
        let is_same = |other: &PathBuf| {
            other != path && fs::canonicalize(other).is_ok_and(|theirs| theirs == real)
        };
        let obstacle = if fs::canonicalize(&folders.library).is_ok_and(|own| real.starts_with(own))
        {
            Obstacle::Library
        } else if folder.real.starts_with(&real) {
            Obstacle::Loop(&real)
        } else if self.real.get(&real).is_some_and(is_same) {
            Obstacle::SameDirectory
        } else {
            self.real.insert(real, path.to_owned());
            return None;
        };
        Some(rules.explain(path, obstacle))
    }
}

/// A directory that has just been listed.
struct Listing<'a> {
    inside: &'a Path,
    path: &'a Path,
    entries: BTreeMap<OsString, Entry>,
    directory: Directory,
}

impl Listing<'_> {
    /// The states of the sidecars of each file that has some.
    fn sidecars(&self, rules: &dyn Rules) -> HashMap<PathBuf, Vec<FileState>> {
        let is_xmp = |entry: &Entry| {
            let ending = entry.path.extension();
            ending.is_some_and(|ending| ending.eq_ignore_ascii_case("xmp"))
        };
        if !self.entries.values().any(is_xmp) {
            return HashMap::new();
        }
        let state = |path: &PathBuf| {
            let entry = self.entries.get(path.file_name()?)?;
            entry.found.as_ref().ok().map(FileState::of)
        };
        let pairs = rules.sidecars(self.path).into_iter();
        pairs
            .map(|(file, sidecars)| (file, sidecars.iter().filter_map(state).collect()))
            .collect()
    }

    /// Brings the directory's differences up to date. Returns the unchanged files that were left out.
    fn compare(
        &mut self,
        table: &Table,
        folder: &Folder,
        sidecars: &HashMap<PathBuf, Vec<FileState>>,
        now: Instant,
    ) -> Vec<(PathBuf, Reason)> {
        let rows = table.rows.directory(folder.id, self.inside);
        let mut before = take(&mut self.directory.differences);
        let mut left_out = Vec::new();
        let is_followed = self.directory.is_followed;
        let mut note = |path: &Path,
                        look: Option<Look>,
                        unread: Option<Unread>,
                        is_of_original,
                        is_due: bool| {
            let known = before.remove(path);
            let has_new_list = look.is_some() && known.as_ref().is_some_and(|it| it.has_new_list);
            let unread = unread.or(has_new_list.then_some(Unread::Touched));
            let known = known.filter(|known| {
                known.look.map(|it| (it.state, it.sidecars))
                    == look.map(|it| (it.state, it.sidecars))
            });
            if unread.is_some() || is_of_original || is_due {
                let difference = Difference {
                    unread,
                    has_new_list,
                    is_of_original,
                    ..known.unwrap_or_else(|| Difference::new(look, now))
                };
                self.directory
                    .differences
                    .insert(path.to_owned(), difference);
            }
        };
        for (name, entry) in &self.entries {
            let Some(found) = entry.found.as_ref().ok().filter(|found| found.is_file()) else {
                continue;
            };
            let row = rows.and_then(|rows| rows.get(name));
            let look =
                Look::with_sidecars(found, sidecars.get(&entry.path).map_or(&[], Vec::as_slice));
            let is_followed = is_followed && !entry.is_passed_over;
            let unread = why_unread(folder, row, look, is_followed);
            let is_expected = |id| {
                let mut entries = table.files.get(id).into_iter().flatten();
                let listed = entries
                    .find(|it| it.folder == folder.id && Some(it.key) == row.map(|row| row.key));
                listed.is_some_and(|it| it.decision == Decision::Listed && has_state(it, found))
            };
            let is_of_original = row.is_some_and(|row| !row.originals.iter().all(is_expected));
            let is_back = row.is_some_and(|row| row.is_gone);
            note(&entry.path, Some(look), unread, is_of_original, is_back);
            let reason = match row.and_then(|row| row.outcome) {
                Some(Outcome::LeftOut(reason)) => Some(reason),
                Some(Outcome::Damaged { .. }) => Some(Reason::Damaged),
                _ => None,
            };
            if let Some(reason) = reason.filter(|_| is_followed && unread.is_none()) {
                left_out.push((entry.path.clone(), reason));
            }
        }
        for (name, row) in rows.into_iter().flatten() {
            let found = self.entries.get(name).and_then(|it| it.found.as_ref().ok());
            if !found.is_some_and(Metadata::is_file) {
                let is_of_original = !row.originals.is_empty();
                note(
                    &self.path.join(name),
                    None,
                    None,
                    is_of_original,
                    !row.is_gone,
                );
            }
        }
        left_out
    }
}

/// Why the file with this row has to be read. `is_followed` says that new and changed files at its path are added.
fn why_unread(folder: &Folder, row: Option<&Row>, look: Look, is_followed: bool) -> Option<Unread> {
    let Some(row) = row else {
        return is_followed.then_some(Unread::New);
    };
    // A sidecar that is gone has removed nothing.
    let has_other_sidecars = look.sidecars != 0 && look.sidecars != row.sidecars;
    match row.outcome {
        _ if !is_followed => {
            (has_other_sidecars && !row.originals.is_empty()).then_some(Unread::Sidecar)
        }
        None if row.imported.is_none() => Some(Unread::New),
        // An import by hand has not given the photo the folder's albums.
        Some(Outcome::Imported) if folder.is_copied && !row.is_scanned => Some(Unread::New),
        None => Some(Unread::Touched),
        Some(_) if row.state != look.state => Some(Unread::Touched),
        Some(Outcome::Imported) if has_other_sidecars => Some(Unread::Sidecar),
        Some(_) => None,
    }
}

fn entries_of(directory: &Path) -> io::Result<BTreeMap<OsString, Entry>> {
    let describe = |entry: io::Result<fs::DirEntry>| {
        let entry = entry?;
        let path = entry.path();
        let described = Entry {
            // What Windows lists about a file can be outdated, so the file itself is asked.
            found: fs::metadata(&path),
            path,
            is_passed_over: false,
        };
        Ok((entry.file_name(), described))
    };
    fs::read_dir(directory)?.map(describe).collect()
}
