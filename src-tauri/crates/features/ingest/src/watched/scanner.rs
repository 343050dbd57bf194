//! Finds the files of a watched folder that are new and no longer change.
//!
//! A file that is still being copied must not be imported, or half a photo would enter the library. So a new file waits
//! until its size and modification time have stayed the same for [`SETTLE_TIME`], and until its end is there.
//!
//! The scanner needs no events from the system, which network shares do not send. Each scan compares the modification
//! times of the directories, and lists only those that have changed. From time to time it lists all, because a file can
//! change without its directory. It never compares a file's time with this device's clock, because a share has a clock
//! of its own.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};
use std::{fs, io};

use super::left_out::LeftOut;
use crate::damaged_files::without_endings;
use crate::file_list::{Entry, FileList};
use kinfolio_common::platform::is_online_only;
use kinfolio_formats::endings::has_media_name;
use kinfolio_formats::ignored_paths::is_passed_over;
use kinfolio_formats::names::escaped_path;
use kinfolio_ingest_pipeline::arriving::{self, Arrival};
use kinfolio_ingest_pipeline::other_libraries::is_apple_library;
use kinfolio_ingest_pipeline::pipeline::reason;
use kinfolio_ingest_pipeline::{arriving_lists, messages, xmp_sidecars};
use kinfolio_messages::Message;
use sha2::{Digest, Sha256};
use tokio::time::Instant;

use super::seen::{self, Fingerprint, Seen};

/// A file is imported when it has not changed for this long. Some file systems count time in steps of two seconds.
const SETTLE_TIME: Duration = Duration::from_secs(3);

/// A file whose end is missing is imported when it has not changed for this long. By then it is damaged, and not slow.
const ABANDONED_TIME: Duration = Duration::from_secs(24 * 3600);

/// The pause before a file that was incomplete or unreadable is read again, unless it changes.
const RETRY: Duration = Duration::from_secs(60);

/// The shortest pause between two scans that list all directories.
const FULL_SCAN_PAUSE_MIN: Duration = Duration::from_secs(30);
/// That pause is this many times as long as the last full scan took, if that is longer.
const REST_PER_FULL_SCAN: u32 = 1000;

/// The most files in one import. This must stay below `FIRST_MAX`, because [`Scanner::imported`] sees only that many of
/// the import's rejected files.
const BATCH: usize = 500;

/// A file that is not imported yet.
struct Waiting {
    fingerprint: Fingerprint,
    /// Since when the file has had this fingerprint.
    since: Instant,
    /// When the file is read next.
    due: Instant,
    /// Why the last attempt to read or import the file has failed.
    trouble: Option<Message>,
    /// Whether the file was imported before, and is imported again because a sidecar or a list has arrived.
    is_again: bool,
}

impl Waiting {
    fn new(fingerprint: Fingerprint, now: Instant) -> Self {
        Self {
            fingerprint,
            since: now,
            due: now + SETTLE_TIME,
            trouble: None,
            is_again: false,
        }
    }
}

/// The state of the scans of one watched folder. Its methods block.
pub(super) struct Scanner {
    root: PathBuf,
    /// The library's own folder, canonical.
    library: PathBuf,
    seen_file: PathBuf,
    /// The files that were imported or left out. `None` until they are first needed.
    seen: Option<Seen>,
    /// For each directory: its modification time, and until when it is listed even if that time stays the same.
    folders: HashMap<PathBuf, (Option<SystemTime>, Option<Instant>)>,
    /// The directories by their canonical paths, so that none is read twice through symbolic links.
    real: HashMap<PathBuf, PathBuf>,
    /// The directories that cannot be listed, with the reasons.
    unreadable: BTreeMap<PathBuf, Message>,
    pub(super) left_out: LeftOut,
    /// New files that have the name of a photo but are none, and so may be damaged. The caller takes them.
    pub(super) unlike_their_names: Vec<PathBuf>,
    waiting: BTreeMap<PathBuf, Waiting>,
    next_full_scan: Option<Instant>,
    is_missing: bool,
}

impl Scanner {
    pub(super) fn new(root: PathBuf, library: PathBuf, seen_file: PathBuf) -> Self {
        Self {
            root,
            library,
            seen_file,
            seen: None,
            folders: HashMap::new(),
            real: HashMap::new(),
            unreadable: BTreeMap::new(),
            left_out: LeftOut::default(),
            unlike_their_names: Vec::new(),
            waiting: BTreeMap::new(),
            next_full_scan: None,
            is_missing: false,
        }
    }

    pub(super) fn is_missing(&self) -> bool {
        self.is_missing
    }

    pub(super) fn waiting(&self) -> usize {
        self.waiting.len()
    }

    /// The files and folders that cannot be read, or not completely.
    pub(super) fn rejected(&self) -> FileList {
        let files = self
            .waiting
            .iter()
            .filter_map(|(path, file)| Some((path, file.trouble.as_ref()?)));
        self.unreadable
            .iter()
            .chain(files)
            .map(|(path, reason)| (escaped_path(path), reason.clone()))
            .collect()
    }

    /// Scans the folder, and returns the files that are ready to be imported. They are returned again until
    /// [`Scanner::imported`] is called. `is_read` says which new files need no import.
    pub(super) fn scan(&mut self, now: Instant, is_read: &dyn Fn(&Path) -> bool) -> Vec<PathBuf> {
        if !self.root.is_dir() {
            self.note_missing();
            return Vec::new();
        }
        self.is_missing = false;
        let started_at = Instant::now();
        let is_full = self.next_full_scan.is_none_or(|next| next <= now);
        let mut folders: Vec<_> = self.folders.keys().cloned().collect();
        folders.extend((!self.folders.contains_key(&self.root)).then(|| self.root.clone()));
        while let Some(folder) = folders.pop() {
            let listed = self.scan_folder(&folder, is_full, now, &mut folders);
            match listed {
                Ok(()) => drop(self.unreadable.remove(&folder)),
                Err(error) if error.kind() == io::ErrorKind::NotFound => {
                    self.folders.remove(&folder);
                    self.left_out.forget(&folder);
                    self.unreadable.remove(&folder);
                }
                Err(error) => {
                    self.folders.insert(folder.clone(), (None, None));
                    self.unreadable.insert(folder, reason(&error));
                }
            }
        }
        if is_full {
            self.next_full_scan =
                Some(now + FULL_SCAN_PAUSE_MIN.max(started_at.elapsed() * REST_PER_FULL_SCAN));
        }
        self.ready(now, is_read)
    }

    /// Notes that the watched folder is not there. The next scan that finds it lists all directories again.
    pub(super) fn note_missing(&mut self) {
        self.is_missing = true;
        (
            self.folders,
            self.waiting,
            self.unreadable,
            self.next_full_scan,
            self.left_out,
        ) = Default::default();
    }

    /// Lists one directory if it may have changed, or if the scan `is_full`. New files begin to wait, and new
    /// subdirectories are added to `new`.
    fn scan_folder(
        &mut self,
        folder: &Path,
        is_full: bool,
        now: Instant,
        new: &mut Vec<PathBuf>,
    ) -> io::Result<()> {
        let time = fs::metadata(folder)?.modified().ok();
        let (known, until) = self.folders.entry(folder.to_owned()).or_default();
        if *known != time || time.is_none() {
            // A further change within the same tick of the file system's clock would keep this time, so the directory
            // is listed for a while longer.
            (*known, *until) = (time, Some(now + SETTLE_TIME));
        } else if until.take_if(|until| *until <= now).or(*until).is_none() && !is_full {
            return Ok(());
        }
        self.left_out.forget(folder);
        for entry in fs::read_dir(folder)? {
            let (path, kind) = entry.and_then(|entry| Ok((entry.path(), entry.file_type()?)))?;
            if self.folders.contains_key(&path) || self.waiting.contains_key(&path) {
                continue;
            }
            let is_folder = kind.is_dir() || kind.is_symlink() && path.is_dir();
            if arriving::is_temporary(&path) && !arriving_lists::is_about_folder(&path)
                || is_folder && is_passed_over(&path, true, Path::exists)
            {
                self.left_out.add(&path, arriving::why_left_out(&path));
                continue;
            }
            if is_folder {
                match self.why_not_entered(&path) {
                    Some(reason) => self.left_out.add(&path, reason),
                    None => new.push(path),
                }
                continue;
            }
            let Some(fingerprint) = self.fingerprint(&path) else {
                self.left_out.add(
                    &path,
                    fs::metadata(&path)
                        .map_or_else(|error| reason(&error), |_| messages::SPECIAL.into()),
                );
                continue;
            };
            if let Some(reason) = self.seen().why_left_out(&fingerprint) {
                // `NO_PHOTO` is stored for all reasons that the file itself shows, so the exact one is looked up again.
                let reason = if reason == messages::NO_PHOTO {
                    arriving::why_left_out(&path)
                } else {
                    reason.into()
                };
                self.left_out.add(&path, reason);
            } else if self.seen().contains(&fingerprint) {
                // A fingerprint without a reason does not prove an import, because migrated ones have no reasons. So a
                // file that is no photo is still reported as left out.
                if !has_media_name(&path)
                    && !is_online_only(&path)
                    && arriving::inspect_content(&path, &path).ok() == Some(Arrival::Other)
                {
                    self.left_out.add(&path, arriving::why_left_out(&path));
                }
            } else if is_online_only(&path) {
                self.left_out.add(&path, messages::ONLINE_ONLY.into());
            } else {
                self.waiting.insert(path, Waiting::new(fingerprint, now));
            }
        }
        Ok(())
    }

    /// Returns why a subdirectory is not scanned. Otherwise this remembers its canonical path and returns `None`.
    fn why_not_entered(&mut self, folder: &Path) -> Option<Message> {
        let real = fs::canonicalize(folder).ok()?;
        let root = fs::canonicalize(&self.root).ok()?;
        if real.starts_with(&self.library) {
            return Some(messages::OWN_COPY.into());
        }
        if is_apple_library(&real) {
            return Some(messages::APPLE_LIBRARY.into());
        }
        if root.starts_with(&real) {
            return Some(messages::LINK_LOOP.with("path", escaped_path(&real)));
        }
        let is_other = |other: &PathBuf| {
            other != folder && fs::canonicalize(other).is_ok_and(|theirs| theirs == real)
        };
        if self.real.get(&real).is_some_and(is_other) {
            return Some(messages::SAME_FOLDER.into());
        }
        self.real.insert(real, folder.to_owned());
        None
    }

    /// Checks the waiting files, and returns those that are ready to be imported. Files that turn out to need no import
    /// stop waiting and count as seen.
    fn ready(&mut self, now: Instant, is_read: &dyn Fn(&Path) -> bool) -> Vec<PathBuf> {
        let mut ready = Vec::new();
        let mut others = Vec::new();
        let is_fresh = |file: &Waiting| file.due > now && file.trouble.is_none();
        let files = self.waiting.iter();
        let unfinished = arriving_lists::unfinished_folders(
            files.map(|(path, file)| (path.as_path(), is_fresh(file))),
        );
        let mut arrived_lists = Vec::new();
        let mut sidecars = BTreeSet::new();
        for (path, mut file) in std::mem::take(&mut self.waiting) {
            let is_list = arriving_lists::is_list(&path);
            // A list that is still being written may say that the photo is hidden.
            let waits = !is_list
                && path
                    .parent()
                    .is_some_and(|folder| unfinished.contains(folder));
            if ready.len() < BATCH && !waits {
                let Some(fingerprint) = self.fingerprint(&path) else {
                    continue;
                };
                if fingerprint != file.fingerprint {
                    file = Waiting::new(fingerprint, now);
                } else if file.due <= now && !file.is_again && is_read(&path) {
                    others.push(fingerprint);
                    continue;
                } else if file.due <= now {
                    match arriving::inspect_content(&path, &path) {
                        Ok(Arrival::Other) => {
                            others.push(seen::left_out(fingerprint, &messages::NO_PHOTO.into()));
                            self.left_out.add(&path, arriving::why_left_out(&path));
                            if is_list {
                                arrived_lists.push(path);
                            } else if is_sidecar(&path) {
                                sidecars.insert(path);
                            } else if without_endings(&path).any(|shorter| has_media_name(&shorter))
                            {
                                self.unlike_their_names.push(path);
                            }
                            continue;
                        }
                        Ok(Arrival::Incomplete) if now - file.since < ABANDONED_TIME => {
                            (file.due, file.trouble) =
                                (now + RETRY, Some(messages::END_MISSING.into()));
                        }
                        Ok(_) => ready.push(path.clone()),
                        Err(error) => {
                            (file.due, file.trouble) = (now + RETRY, Some(reason(&error)));
                        }
                    }
                }
            }
            self.waiting.insert(path, file);
        }
        // The photos may have come before the list that hides or shows them.
        self.import_again(arriving_lists::photos_of(&arrived_lists).into_iter(), now);
        // A new or changed sidecar is read by importing its photo again.
        for folder in BTreeSet::from_iter(sidecars.iter().filter_map(|path| path.parent())) {
            let pairs = xmp_sidecars(folder).into_iter();
            let changed =
                pairs.filter(|(_, own)| own.iter().any(|sidecar| sidecars.contains(sidecar)));
            self.import_again(changed.map(|(photo, _)| photo), now);
        }
        self.seen().add(&others);
        ready
    }

    /// Queues those of the files again that were imported before, because a sidecar or a list now says more about them.
    fn import_again(&mut self, paths: impl Iterator<Item = PathBuf>, now: Instant) {
        for path in paths {
            if let Some(fingerprint) = self.fingerprint(&path)
                && self.seen().contains(&fingerprint)
            {
                self.waiting.entry(path).or_insert(Waiting {
                    due: now,
                    is_again: true,
                    ..Waiting::new(fingerprint, now)
                });
            }
        }
    }

    /// Notes the result of importing `paths`. The `rejected` files are tried again after [`RETRY`], and all others
    /// count as seen.
    pub(super) fn imported(&mut self, paths: &[PathBuf], rejected: &[Entry], left_out: &[Entry]) {
        let mut done = Vec::new();
        for path in paths {
            let shown = escaped_path(path);
            let reason_in = |list: &[Entry]| {
                list.iter()
                    .find(|(listed, _)| *listed == shown)
                    .map(|(_, reason)| reason.clone())
            };
            let Some(file) = self.waiting.remove(path) else {
                continue;
            };
            if let trouble @ Some(_) = reason_in(rejected) {
                self.waiting.insert(
                    path.clone(),
                    Waiting {
                        due: Instant::now() + RETRY,
                        trouble,
                        ..file
                    },
                );
            } else if let Some(reason) = reason_in(left_out) {
                done.push(seen::left_out(file.fingerprint, &reason));
                self.left_out.add(path, reason);
            } else {
                done.push(file.fingerprint);
            }
        }
        self.seen().add(&done);
    }

    /// Hashes a file's path inside the watched folder, its size and its modification time. `None` if it is not a
    /// regular file any more.
    fn fingerprint(&self, path: &Path) -> Option<Fingerprint> {
        let found = fs::metadata(path).ok().filter(fs::Metadata::is_file)?;
        let time = found
            .modified()
            .ok()
            .and_then(|time| jiff::Timestamp::try_from(time).ok())
            .unwrap_or_default();
        let hash = Sha256::new_with_prefix(
            path.strip_prefix(&self.root)
                .ok()?
                .as_os_str()
                .as_encoded_bytes(),
        );
        let hash = hash
            .chain_update(found.len().to_be_bytes())
            .chain_update(time.as_nanosecond().to_be_bytes());
        hash.finalize().first_chunk().copied()
    }

    fn seen(&mut self) -> &mut Seen {
        self.seen.get_or_insert_with(|| Seen::read(&self.seen_file))
    }
}

fn is_sidecar(path: &Path) -> bool {
    path.extension()
        .is_some_and(|ending| ending.eq_ignore_ascii_case("xmp"))
}

#[cfg(test)]
mod tests;
