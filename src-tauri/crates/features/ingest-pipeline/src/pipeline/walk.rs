//! Finds the files to import lazily, together with the files that describe them. It does not open files to import; it
//! only reads the text files of exports.

use std::cell::OnceCell;
use std::collections::{HashMap, HashSet};
use std::ffi::OsStr;
use std::fs::{self, FileType};
use std::io;
use std::path::{Path, PathBuf};

use crate::sidecar_finder::{DescribingFiles, Listing, TakeoutParts, is_in_takeout};
use kinfolio_common::platform::{self, SpecialFile};
use kinfolio_formats::ignored_paths::{self, is_passed_over};
use kinfolio_formats::names::{escaped, escaped_path};
use kinfolio_messages::{Message, MessageText};
use walkdir::{DirEntry, WalkDir};

use super::doubt;
use crate::exports::{Exports, OnDisk};
use crate::{backups, messages};

/// A result of the search. Each file has exactly one.
#[derive(Debug, PartialEq)]
pub(super) enum Found {
    /// A regular file.
    File {
        path: PathBuf,
        /// The displayed folder, relative to the imported path.
        folder: String,
        /// The files that describe it; `None` if there are none, as in most folders.
        beside: Option<Box<DescribingFiles>>,
    },
    /// A path that is not imported on purpose.
    LeftOut { path: PathBuf, reason: Message },
    /// The same for something that is only referred to here, by a link or a database.
    Elsewhere { path: String, reason: Message },
    /// A folder whose files follow. It does not count.
    Folder(PathBuf),
    /// A path that cannot be imported, with the reason.
    Rejected { path: String, reason: Message },
}

/// The paths of one import, as given.
pub(super) struct Walk<'a> {
    given: &'a [PathBuf],
    /// Folders to skip, as canonical paths.
    excluded: Vec<PathBuf>,
    /// The names of directly given files, by folder.
    names: HashMap<&'a Path, Vec<&'a OsStr>>,
    /// The parts of Google Takeouts, compared when the first of them is found.
    parts: OnceCell<TakeoutParts>,
    /// The same for the exports of other services.
    exports: OnceCell<Exports>,
    on_disk: OnDisk,
}

impl<'a> Walk<'a> {
    pub(super) fn new(given: &'a [PathBuf], excluded: Vec<PathBuf>) -> Self {
        let mut names: HashMap<_, Vec<_>> = HashMap::new();
        for path in given {
            if let (Some(folder), Some(name)) = (path.parent(), path.file_name()) {
                names.entry(folder).or_default().push(name);
            }
        }
        Self {
            given,
            excluded,
            names,
            parts: OnceCell::new(),
            exports: OnceCell::new(),
            on_disk: OnDisk::default(),
        }
    }

    /// All results, path by path.
    pub(super) fn found(&self) -> impl Iterator<Item = Found> {
        // Files are usually given folder by folder, so the last folder is cached.
        let mut last: Option<Together> = None;
        self.given
            .iter()
            .flat_map(move |path| -> Box<dyn Iterator<Item = Found>> {
                let kind = match fs::metadata(path) {
                    Ok(metadata) => metadata.file_type(),
                    Err(error) => return Box::new(std::iter::once(rejected(path, reason(&error)))),
                };
                if backups::is_encrypted_part(path) {
                    return Box::new(std::iter::once(left_out(path, messages::OF_BACKUP)));
                }
                if kind.is_dir() {
                    return Box::new(self.below(path));
                }
                let folder = path.parent().unwrap_or(Path::new(""));
                let together = match last.take() {
                    Some(together) if together.folder == folder => together,
                    _ => self.together(folder),
                };
                let found = together.found(path, &kind);
                last = Some(together);
                Box::new(std::iter::once(found))
            })
            .map(|found| self.with_exports(found))
    }

    /// The result for a file after what the exports of services say.
    fn with_exports(&self, mut found: Found) -> Found {
        let Found::File { path, beside, .. } = &mut found else {
            return found;
        };
        if !Exports::may_concern(&self.on_disk, path) {
            return found;
        }
        let exports = self.exports.get_or_init(|| {
            let files = self
                .given
                .iter()
                .flat_map(|path| self.entries(path).flatten());
            let files = files
                .filter(|entry| entry.file_type().is_file())
                .map(DirEntry::into_path);
            // A watched folder gives only its photos, and the list beside them says which are hidden.
            let beside = self
                .names
                .keys()
                .flat_map(fs::read_dir)
                .flatten()
                .flatten()
                .map(|entry| entry.path())
                .filter(|path| path.is_file());
            Exports::read(&self.on_disk, files.chain(beside))
        });
        match exports.about(&self.on_disk, path) {
            Some(told) if told.entry.is_deleted => return left_out(path, messages::DELETED_THERE),
            Some(told) => {
                let beside = beside.get_or_insert_default();
                doubt::set_entry(beside, told.entry);
                // That a sidecar has hidden it matters more.
                beside.advice = beside.advice.take().or(told.advice);
            }
            None => {}
        }
        found
    }

    fn together(&self, folder: &Path) -> Together {
        let dir = if folder.as_os_str().is_empty() {
            Path::new(".")
        } else {
            folder
        };
        let listing = self.listing(dir);
        let names = self
            .names
            .get(folder)
            .map(Vec::as_slice)
            .unwrap_or_default();
        Together {
            assigned: listing.assigned_to(names),
            folder: folder.to_owned(),
            listing,
        }
    }

    fn listing(&self, dir: &Path) -> Listing {
        let listing = Listing::of(dir);
        if !is_in_takeout(dir) {
            return listing;
        }
        let parts = self.parts.get_or_init(|| TakeoutParts::of(self.folders()));
        listing.with_parts(parts)
    }

    /// All folders of this import.
    fn folders(&self) -> impl Iterator<Item = PathBuf> {
        let dirs = self.given.iter().filter(|path| path.is_dir());
        let below = dirs.flat_map(|path| {
            self.entries(path).filter_map(|entry| {
                Some(
                    entry
                        .ok()
                        .filter(|entry| entry.file_type().is_dir())?
                        .into_path(),
                )
            })
        });
        let of_files = self.names.keys().map(|folder| folder.to_path_buf());
        of_files.chain(below)
    }

    /// The entries below a folder that may be imported, and the results for all others.
    fn entries(&self, given: &Path) -> impl Iterator<Item = Result<DirEntry, Found>> {
        let mut entries = WalkDir::new(given).follow_links(true).into_iter();
        // The depth of the entry that is passed over with all that is in it, and the reason.
        let mut passed_over: Option<(usize, Message)> = None;
        // Links to links would multiply the work.
        let mut linked = HashSet::new();
        // The last library of Kinfolio that was entered.
        let mut library: Option<PathBuf> = None;
        // The canonical paths of the folders above. Asking the system for each would take a step for each level.
        let mut real_folders: Vec<PathBuf> = Vec::new();
        std::iter::from_fn(move || {
            loop {
                let next = entries.next()?;
                let (depth, path) = match &next {
                    Ok(entry) => (entry.depth(), entry.path()),
                    // A folder that cannot be listed is reported after its entry, with the same depth.
                    Err(error) => (error.depth(), error.path().unwrap_or(given)),
                };
                let is_folder = next
                    .as_ref()
                    .map_or_else(|_| path.is_dir(), |entry| entry.file_type().is_dir());
                let name = path.file_name().unwrap_or_default();
                passed_over.take_if(|(top, _)| depth <= *top);
                let is_of_library =
                    depth > 0 && path.parent() == library.as_deref() && name != "blobs";
                if passed_over.is_none()
                    && depth > 0
                    && is_passed_over(path, is_folder, Path::exists)
                {
                    let reason = if ignored_paths::is_preview(path, Path::exists) {
                        messages::AMONG_PREVIEWS
                    } else {
                        messages::PASSED_OVER
                    };
                    passed_over = Some((depth, reason.with("name", escaped(name))));
                }
                let is_of_backup = backups::is_encrypted_part(path);
                if is_folder && let Ok(entry) = &next {
                    real_folders.truncate(depth);
                    let real = match real_folders.last() {
                        Some(above) if !entry.path_is_symlink() => above.join(name),
                        _ => fs::canonicalize(path).unwrap_or_else(|_| path.to_owned()),
                    };
                    real_folders.push(real.clone());
                    let closed = if self.excluded.iter().any(|own| real.starts_with(own)) {
                        Some(left_out(path, messages::OWN_COPY))
                    } else if is_of_library {
                        Some(left_out(path, messages::OF_LIBRARY))
                    } else if is_of_backup {
                        Some(left_out(path, messages::OF_BACKUP))
                    } else if depth > 0 && ignored_paths::holds_snapshots(name) {
                        Some(left_out(path, messages::SNAPSHOTS))
                    } else {
                        let is_repeated = entry.path_is_symlink()
                            && !linked.insert((real, passed_over.is_some()));
                        is_repeated.then(|| Found::Elsewhere {
                            path: escaped_path(path),
                            reason: messages::SAME_FOLDER.into(),
                        })
                    };
                    if let Some(found) = closed {
                        entries.skip_current_dir();
                        return Some(Err(found));
                    }
                    if passed_over.is_some() {
                        continue;
                    }
                    if ignored_paths::is_kinfolio_library(path) {
                        library = Some(path.to_owned());
                    }
                }
                return Some(match &passed_over {
                    _ if is_of_library => Err(left_out(path, messages::OF_LIBRARY)),
                    _ if is_of_backup => Err(left_out(path, messages::OF_BACKUP)),
                    // It has the albums and captions of the photos beside it.
                    Some((top, _))
                        if depth == *top
                            && ignored_paths::is_picasa_ini(name)
                            && path.is_file() =>
                    {
                        Err(accompanying(path))
                    }
                    Some((_, reason)) => Err(left_out(path, reason.clone())),
                    None => next.map_err(|error| fault(&error, given)),
                });
            }
        })
    }

    /// Searches one folder.
    fn below(&self, given: &Path) -> impl Iterator<Item = Found> {
        let absolute = fs::canonicalize(given).unwrap_or_else(|_| given.to_owned());
        let top = absolute.file_name().map(escaped).unwrap_or_default();
        let root = given.to_owned();
        // The folders on the current path, each listed when it was entered.
        let mut listings: Vec<Listing> = Vec::new();
        self.entries(given).map(move |entry| match entry {
            Ok(entry) if entry.file_type().is_dir() => {
                listings.truncate(entry.depth());
                listings.push(self.listing(entry.path()));
                Found::Folder(entry.into_path())
            }
            Ok(entry) => {
                listings.truncate(entry.depth());
                let Some((listing, above)) = listings.split_last() else {
                    return rejected(entry.path(), messages::CHANGED);
                };
                // The files that describe photos can be in a folder beside these.
                let is_assigned = |listing: &Listing| listing.is_assigned(entry.path());
                if is_assigned(listing) || above.last().is_some_and(is_assigned) {
                    return accompanying(entry.path());
                }
                if listing.is_trashed(entry.file_name()) {
                    return left_out(entry.path(), messages::DELETED_THERE);
                }
                let parent = entry
                    .path()
                    .parent()
                    .and_then(|parent| parent.strip_prefix(&root).ok());
                let folder = std::iter::once(top.clone())
                    .chain(parent.into_iter().flatten().map(escaped))
                    .filter(|part| !part.is_empty())
                    .collect::<Vec<_>>()
                    .join("/");
                found(entry.path(), &entry.file_type(), folder, listing)
            }
            Err(found) => found,
        })
    }
}

/// Directly given files of one folder.
struct Together {
    folder: PathBuf,
    listing: Listing,
    /// Files that describe another given file. If the photo itself was not given, they are imported.
    assigned: HashSet<PathBuf>,
}

impl Together {
    fn found(&self, path: &Path, kind: &FileType) -> Found {
        let listed = self.listing.path(path.file_name().unwrap_or_default());
        if self.assigned.contains(&listed) && self.listing.is_assigned(&listed) {
            return accompanying(path);
        }
        let absolute = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
        let folder = absolute.parent().and_then(Path::file_name);
        let folder = folder.map(escaped).unwrap_or_default();
        found(path, kind, folder, &self.listing)
    }
}

pub(super) fn left_out(path: &Path, reason: impl Into<Message>) -> Found {
    Found::LeftOut {
        path: path.to_owned(),
        reason: reason.into(),
    }
}

/// The result for a file that is read together with a photo.
fn accompanying(path: &Path) -> Found {
    match fs::File::open(path) {
        Ok(_) => left_out(path, messages::DESCRIBES),
        Err(error) => rejected(path, reason(&error)),
    }
}

fn found(path: &Path, kind: &FileType, folder: String, listing: &Listing) -> Found {
    if kind.is_file() {
        let mut beside = listing.beside(path.file_name().unwrap_or_default());
        if doubt::has_oversized_sidecar(&beside) {
            doubt::hide(&mut beside);
        }
        return Found::File {
            path: path.to_owned(),
            folder,
            beside: (!beside.is_empty()).then(|| Box::new(beside)),
        };
    }
    rejected(path, special(kind))
}

fn special(kind: &FileType) -> MessageText {
    match platform::special_file(*kind) {
        Some(SpecialFile::Pipe) => messages::PIPE,
        Some(SpecialFile::Socket) => messages::SOCKET,
        Some(SpecialFile::Device) => messages::DEVICE,
        None => messages::SPECIAL,
    }
}

fn fault(error: &walkdir::Error, root: &Path) -> Found {
    let path = error.path().unwrap_or(root);
    if let Some(ancestor) = error.loop_ancestor() {
        let said = messages::LINK_LOOP.with("path", escaped_path(ancestor));
        return rejected(path, said);
    }
    let linked = path.is_symlink();
    match error.io_error() {
        Some(io) if io.kind() == io::ErrorKind::NotFound && linked => {
            rejected(path, messages::LINK_NOWHERE)
        }
        Some(io) => rejected(path, reason(io)),
        None => rejected(path, messages::UNREADABLE.with("error", error)),
    }
}

pub(super) fn rejected(path: &Path, reason: impl Into<Message>) -> Found {
    Found::Rejected {
        path: escaped_path(path),
        reason: reason.into(),
    }
}

/// The message for a system error.
pub fn reason(error: &io::Error) -> Message {
    match error.kind() {
        _ if platform::System::CURRENT.is_in_use(error) => messages::IN_USE.into(),
        io::ErrorKind::PermissionDenied => messages::DENIED.into(),
        io::ErrorKind::NotFound => messages::MISSING.into(),
        _ => messages::UNREADABLE.with("error", error),
    }
}

#[cfg(test)]
mod tests;
