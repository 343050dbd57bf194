//! Walks the files and folders of an import lazily, and pairs each file with the files that describe it. `scan.rs` runs
//! it on the given paths, and `archives.rs` on the skeletons of archives. It reads sidecars and the text files of
//! exports as far as it needs them, but no photos.
//!
//! Every file gets exactly one [`Found`], including the files that are skipped, so that the receipt accounts for all of
//! them. That is why the walk also enters a folder such as `$RECYCLE.BIN`, and reports each file in it.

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
use crate::export_parts::{children, in_all_parts};
use crate::exports::{Exports, OnDisk};
use crate::{backups, messages};

/// A result of the walk. Each file has exactly one.
#[derive(Debug, PartialEq)]
pub(super) enum Found {
    /// A regular file.
    File {
        path: PathBuf,
        /// The displayed folder, relative to the imported path.
        folder: String,
        /// The files that describe it; `None` if there are none, as in most folders.
        describing_files: Option<Box<DescribingFiles>>,
    },
    /// A path that is not imported on purpose.
    LeftOut { path: PathBuf, reason: Message },
    /// Something that is skipped on purpose, and that the source only refers to, by a link or in a database.
    Elsewhere { path: String, reason: Message },
    /// A folder whose files follow. It does not count as a file.
    Folder(PathBuf),
    /// A path that cannot be imported, with the reason.
    Rejected { path: String, reason: Message },
}

/// One walk over the paths of an import.
pub(super) struct Walk<'a> {
    /// The files and folders that the user has named.
    given: &'a [PathBuf],
    /// Folders to skip, as canonical paths.
    excluded: Vec<PathBuf>,
    /// The names of directly given files, by folder.
    names: HashMap<&'a Path, Vec<&'a OsStr>>,
    /// The pairing across the archives of a Takeout. It needs all folders, so it is computed only when the walk reaches
    /// a Takeout.
    takeout_parts: OnceCell<TakeoutParts>,
    /// The text files of other services' exports. They are read when the walk reaches the first file that may need
    /// them.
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
            takeout_parts: OnceCell::new(),
            exports: OnceCell::new(),
            on_disk: OnDisk::default(),
        }
    }

    /// All results, in the order of the given paths.
    pub(super) fn found(&self) -> impl Iterator<Item = Found> {
        // Files are usually given folder by folder, so the last folder is cached.
        let mut cached: Option<GivenFolder> = None;
        self.given
            .iter()
            .flat_map(move |path| -> Box<dyn Iterator<Item = Found>> {
                let kind = match fs::metadata(path) {
                    Ok(metadata) => metadata.file_type(),
                    Err(error) => return Box::new(std::iter::once(rejected(path, reason(&error)))),
                };
                if backups::belongs_to_encrypted_backup(path) {
                    return Box::new(std::iter::once(left_out(path, messages::OF_BACKUP)));
                }
                if kind.is_dir() {
                    return Box::new(self.walk_folder(path));
                }
                let folder = path.parent().unwrap_or(Path::new(""));
                let given_folder = match cached.take() {
                    Some(given_folder) if given_folder.folder == folder => given_folder,
                    _ => self.given_folder(folder),
                };
                let found = given_folder.result_for(path, &kind);
                cached = Some(given_folder);
                Box::new(std::iter::once(found))
            })
            .map(|found| self.with_exports(found))
    }

    /// Adds the details from a service's export to a file's result, or leaves the file out if it was deleted there.
    fn with_exports(&self, mut found: Found) -> Found {
        let Found::File {
            path,
            describing_files,
            ..
        } = &mut found
        else {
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
            // Text files beside directly given files count too. A watched folder gives only its photos, but the list
            // beside them, or in another part of the export, says which are hidden.
            let neighbours = self
                .folders_of_given_files()
                .flat_map(|folder| children(&folder))
                .filter(|path| path.is_file());
            Exports::read(&self.on_disk, files.chain(neighbours))
        });
        match exports.about(&self.on_disk, path) {
            Some(info) if info.entry.is_deleted => return left_out(path, messages::DELETED_THERE),
            Some(info) => {
                let describing_files = describing_files.get_or_insert_default();
                doubt::set_entry(describing_files, info.entry);
                // An earlier note, such as that the photo was hidden because of a sidecar, matters more.
                describing_files.advice = describing_files.advice.take().or(info.advice);
            }
            None => {}
        }
        found
    }

    /// Lists the `folder` of directly given files, and finds the sidecars that those files use.
    fn given_folder(&self, folder: &Path) -> GivenFolder {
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
        GivenFolder {
            assigned: listing.assigned_to(names),
            folder: folder.to_owned(),
            listing,
        }
    }

    /// The sidecars in a folder, including the JSON files in other archives of the same Takeout.
    fn listing(&self, dir: &Path) -> Listing {
        let listing = Listing::of(dir);
        if !is_in_takeout(dir) {
            return listing;
        }
        let takeout_parts = self
            .takeout_parts
            .get_or_init(|| TakeoutParts::of(self.folders()));
        listing.with_takeout_parts(takeout_parts)
    }

    /// All folders of this import.
    fn folders(&self) -> impl Iterator<Item = PathBuf> {
        let dirs = self.given.iter().filter(|path| path.is_dir());
        let subfolders = dirs.flat_map(|path| {
            self.entries(path).filter_map(|entry| {
                Some(
                    entry
                        .ok()
                        .filter(|entry| entry.file_type().is_dir())?
                        .into_path(),
                )
            })
        });
        self.folders_of_given_files().chain(subfolders)
    }

    /// The folders of the directly given files, also in the other parts of their export.
    fn folders_of_given_files(&self) -> impl Iterator<Item = PathBuf> {
        self.names.keys().flat_map(|folder| in_all_parts(folder))
    }

    /// Walks below `given`. Yields `Ok` for each folder and file that may be imported, and `Err` with the final result
    /// for everything else.
    fn entries(&self, given: &Path) -> impl Iterator<Item = Result<DirEntry, Found>> {
        let mut entries = WalkDir::new(given).follow_links(true).into_iter();
        // While the walk is inside a skipped folder such as `.Trash`: the depth of that folder, and the reason.
        let mut passed_over: Option<(usize, Message)> = None;
        // The folders that were entered through a link. Each is entered once, or links to links would multiply the
        // work.
        let mut linked_folders = HashSet::new();
        // The last library of Kinfolio that was entered. Only its originals in `blobs` are imported.
        let mut library: Option<PathBuf> = None;
        // The canonical paths of the folders above the current entry. Asking the system for each folder would cost a
        // step for each level.
        let mut canonical_folders: Vec<PathBuf> = Vec::new();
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
                // At this depth the walk has left the skipped folder.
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
                let is_of_backup = backups::belongs_to_encrypted_backup(path);
                if is_folder && let Ok(entry) = &next {
                    canonical_folders.truncate(depth);
                    let canonical = match canonical_folders.last() {
                        Some(above) if !entry.path_is_symlink() => above.join(name),
                        _ => fs::canonicalize(path).unwrap_or_else(|_| path.to_owned()),
                    };
                    canonical_folders.push(canonical.clone());
                    // These folders are not entered, and count as one result each.
                    let not_entered = if self.excluded.iter().any(|own| canonical.starts_with(own))
                    {
                        Some(left_out(path, messages::OWN_COPY))
                    } else if is_of_library {
                        Some(left_out(path, messages::OF_LIBRARY))
                    } else if is_of_backup {
                        Some(left_out(path, messages::OF_BACKUP))
                    } else if depth > 0 && ignored_paths::holds_snapshots(name) {
                        Some(left_out(path, messages::SNAPSHOTS))
                    } else {
                        let is_repeated = entry.path_is_symlink()
                            && !linked_folders.insert((canonical, passed_over.is_some()));
                        is_repeated.then(|| Found::Elsewhere {
                            path: escaped_path(path),
                            reason: messages::SAME_FOLDER.into(),
                        })
                    };
                    if let Some(found) = not_entered {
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
                    // Picasa's file is not imported, but it is read: it has the albums and captions of the photos
                    // beside it.
                    Some((top, _))
                        if depth == *top
                            && ignored_paths::is_picasa_ini(name)
                            && path.is_file() =>
                    {
                        Err(sidecar_result(path))
                    }
                    Some((_, reason)) => Err(left_out(path, reason.clone())),
                    None => next.map_err(|error| walk_error_result(&error, given)),
                });
            }
        })
    }

    /// The results for the folder `given` and everything below it.
    fn walk_folder(&self, given: &Path) -> impl Iterator<Item = Found> {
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
                // Ente keeps JSON files in a subfolder, so the listing of the parent folder can claim this file too.
                let is_assigned = |listing: &Listing| listing.is_assigned(entry.path());
                if is_assigned(listing) || above.last().is_some_and(is_assigned) {
                    return sidecar_result(entry.path());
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
                    .filter(|component| !component.is_empty())
                    .collect::<Vec<_>>()
                    .join("/");
                file_result(entry.path(), &entry.file_type(), folder, listing)
            }
            Err(found) => found,
        })
    }
}

/// The folder of some directly given files.
struct GivenFolder {
    folder: PathBuf,
    listing: Listing,
    /// The sidecars of the given files. A sidecar whose photo was not given is missing here, and is imported as a file.
    assigned: HashSet<PathBuf>,
}

impl GivenFolder {
    /// The result for one directly given file of this folder.
    fn result_for(&self, path: &Path, kind: &FileType) -> Found {
        let listed = self.listing.path(path.file_name().unwrap_or_default());
        if self.assigned.contains(&listed) && self.listing.is_assigned(&listed) {
            return sidecar_result(path);
        }
        let absolute = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
        let folder = absolute.parent().and_then(Path::file_name);
        let folder = folder.map(escaped).unwrap_or_default();
        file_result(path, kind, folder, &self.listing)
    }
}

pub(super) fn left_out(path: &Path, reason: impl Into<Message>) -> Found {
    Found::LeftOut {
        path: path.to_owned(),
        reason: reason.into(),
    }
}

/// The result for a file that is read together with a photo. It is rejected if it cannot be opened, because its details
/// would be lost.
fn sidecar_result(path: &Path) -> Found {
    match fs::File::open(path) {
        Ok(_) => left_out(path, messages::DESCRIBES),
        Err(error) => rejected(path, reason(&error)),
    }
}

/// The result for a file that is to be imported, with the files that describe it. Pipes, sockets and devices are
/// rejected.
fn file_result(path: &Path, kind: &FileType, folder: String, listing: &Listing) -> Found {
    if kind.is_file() {
        let mut describing_files = listing.describing_files(path.file_name().unwrap_or_default());
        if doubt::has_oversized_sidecar(&describing_files) {
            doubt::hide(&mut describing_files);
        }
        return Found::File {
            path: path.to_owned(),
            folder,
            describing_files: (!describing_files.is_empty()).then(|| Box::new(describing_files)),
        };
    }
    rejected(path, special_file_reason(kind))
}

fn special_file_reason(kind: &FileType) -> MessageText {
    match platform::special_file(*kind) {
        Some(SpecialFile::Pipe) => messages::PIPE,
        Some(SpecialFile::Socket) => messages::SOCKET,
        Some(SpecialFile::Device) => messages::DEVICE,
        None => messages::SPECIAL,
    }
}

/// The result for an error of the walk, such as a folder that cannot be listed or a broken link.
fn walk_error_result(error: &walkdir::Error, root: &Path) -> Found {
    let path = error.path().unwrap_or(root);
    if let Some(ancestor) = error.loop_ancestor() {
        let message = messages::LINK_LOOP.with("path", escaped_path(ancestor));
        return rejected(path, message);
    }
    let is_link = path.is_symlink();
    match error.io_error() {
        Some(io) if io.kind() == io::ErrorKind::NotFound && is_link => {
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

/// The reason to show to people for an error from reading a file.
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
