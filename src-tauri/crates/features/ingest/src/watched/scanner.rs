//! Finds the files of a watched folder that are new and no longer change.
//!
//! It needs no events from the system, which network shares do not send. Each look compares the times of the folders,
//! and lists only those that have changed. From time to time it lists all, because a file can change without its
//! folder. It never compares the times of files with this device's clock: a share has a clock of its own.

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
use kinfolio_ingest_pipeline::{messages, xmp_sidecars};
use kinfolio_messages::Message;
use sha2::{Digest, Sha256};
use tokio::time::Instant;

use super::seen::{self, Fingerprint, Seen};

/// A file is imported when it has not changed for this long. Some file systems count time in steps of two seconds.
const SETTLED: Duration = Duration::from_secs(3);

/// The same for a file whose end is missing. By then it is damaged, not slow.
const ABANDONED: Duration = Duration::from_secs(24 * 3600);

/// The pause before a file that was incomplete or unreadable is read again, unless it changes.
const RETRY: Duration = Duration::from_secs(60);

/// All folders are listed after this time, or after this many times as long as that took.
const FULL_LOOK: (Duration, u32) = (Duration::from_secs(30), 1000);

/// Files in one import. Its lists must keep all of them in memory.
const BATCH: usize = 500;

struct Waiting {
    fingerprint: Fingerprint,
    /// Since when it has this fingerprint.
    since: Instant,
    /// When it is read next.
    due: Instant,
    trouble: Option<Message>,
    /// Whether it was imported as it is.
    is_again: bool,
}

impl Waiting {
    fn new(fingerprint: Fingerprint, now: Instant) -> Self {
        Self {
            fingerprint,
            since: now,
            due: now + SETTLED,
            trouble: None,
            is_again: false,
        }
    }
}

pub(super) struct Scanner {
    root: PathBuf,
    /// The library's own folder, canonical.
    library: PathBuf,
    seen_file: PathBuf,
    /// Files that were imported or are no photos; `None` before the first look.
    seen: Option<Seen>,
    /// The time of each folder, and until when it is listed although that stays the same.
    folders: HashMap<PathBuf, (Option<SystemTime>, Option<Instant>)>,
    /// The folders by their canonical paths, so that none is read twice through links.
    real: HashMap<PathBuf, PathBuf>,
    unreadable: BTreeMap<PathBuf, Message>,
    pub(super) left_out: LeftOut,
    /// The new files that are no photos although their names say so, until the caller takes them.
    pub(super) unlike_their_names: Vec<PathBuf>,
    waiting: BTreeMap<PathBuf, Waiting>,
    next_full_look: Option<Instant>,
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
            next_full_look: None,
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

    /// Returns files to import. They are returned again until [`Scanner::imported`] is called. `is_read` says which
    /// new files need no import.
    pub(super) fn look(&mut self, now: Instant, is_read: &dyn Fn(&Path) -> bool) -> Vec<PathBuf> {
        if !self.root.is_dir() {
            self.note_missing();
            return Vec::new();
        }
        self.is_missing = false;
        let began = Instant::now();
        let is_full = self.next_full_look.is_none_or(|next| next <= now);
        let mut folders: Vec<_> = self.folders.keys().cloned().collect();
        folders.extend((!self.folders.contains_key(&self.root)).then(|| self.root.clone()));
        while let Some(folder) = folders.pop() {
            let listed = self.look_at_folder(&folder, is_full, now, &mut folders);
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
            self.next_full_look = Some(now + FULL_LOOK.0.max(began.elapsed() * FULL_LOOK.1));
        }
        self.ready(now, is_read)
    }

    /// Forgets what the folder had, because it is not there now.
    pub(super) fn note_missing(&mut self) {
        self.is_missing = true;
        (
            self.folders,
            self.waiting,
            self.unreadable,
            self.next_full_look,
            self.left_out,
        ) = Default::default();
    }

    fn look_at_folder(
        &mut self,
        folder: &Path,
        is_full: bool,
        now: Instant,
        new: &mut Vec<PathBuf>,
    ) -> io::Result<()> {
        let time = fs::metadata(folder)?.modified().ok();
        let (known, until) = self.folders.entry(folder.to_owned()).or_default();
        if *known != time || time.is_none() {
            // A further change can have the same time.
            (*known, *until) = (time, Some(now + SETTLED));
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
            if arriving::is_temporary(&path)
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
                let reason = if reason.0 == messages::NO_PHOTO.0 {
                    arriving::why_left_out(&path)
                } else {
                    reason.into()
                };
                self.left_out.add(&path, reason);
            } else if self.seen().contains(&fingerprint) {
                // 088a1b0 has not noted which files it left out.
                if !has_media_name(&path)
                    && !is_online_only(&path)
                    && arriving::look_at(&path, &path).ok() == Some(Arrival::Other)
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

    fn ready(&mut self, now: Instant, is_read: &dyn Fn(&Path) -> bool) -> Vec<PathBuf> {
        let mut ready = Vec::new();
        let mut others = Vec::new();
        let lists = self
            .waiting
            .keys()
            .filter(|path| arriving::is_list_of_photos(path));
        // Photos wait while the list beside them is being written.
        let with_new_list: BTreeSet<_> = lists
            .filter_map(|list| Some(list.parent()?.to_owned()))
            .collect();
        let mut arrived_lists = Vec::new();
        let mut sidecars = BTreeSet::new();
        for (path, mut file) in std::mem::take(&mut self.waiting) {
            let is_list = arriving::is_list_of_photos(&path);
            let waits = !is_list
                && path
                    .parent()
                    .is_some_and(|folder| with_new_list.contains(folder));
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
                    match arriving::look_at(&path, &path) {
                        Ok(Arrival::Other) => {
                            others.push(seen::left_out(fingerprint, &messages::NO_PHOTO.into()));
                            self.left_out.add(&path, arriving::why_left_out(&path));
                            if is_list {
                                arrived_lists.push(path);
                            } else if is_sidecar(&path) {
                                sidecars.insert(path);
                            } else if without_endings(&path).any(|one| has_media_name(&one)) {
                                self.unlike_their_names.push(path);
                            }
                            continue;
                        }
                        Ok(Arrival::Incomplete) if now - file.since < ABANDONED => {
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
        // The photos may have come before the list that hides some of them.
        for folder in arrived_lists.iter().filter_map(|list| list.parent()) {
            let files = fs::read_dir(folder).into_iter().flatten().flatten();
            let photos = files.map(|file| file.path());
            self.import_again(photos.filter(|path| has_media_name(path)), now);
        }
        for folder in BTreeSet::from_iter(sidecars.iter().filter_map(|path| path.parent())) {
            let pairs = xmp_sidecars(folder).into_iter();
            let changed = pairs.filter(|(_, own)| own.iter().any(|one| sidecars.contains(one)));
            self.import_again(changed.map(|(photo, _)| photo), now);
        }
        self.seen().add(&others);
        ready
    }

    /// Imports those of the files again that were imported, because more is known about them now.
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

    /// Notes that these files are in the library, except those in the two lists.
    pub(super) fn imported(&mut self, paths: &[PathBuf], rejected: &[Entry], left_out: &[Entry]) {
        let mut done = Vec::new();
        for path in paths {
            let shown = escaped_path(path);
            let reason_in = |list: &[Entry]| {
                list.iter()
                    .find(|(one, _)| *one == shown)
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

    /// `None` if it is not a regular file any more.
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
