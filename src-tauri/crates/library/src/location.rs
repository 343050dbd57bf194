//! Moves a library to another disk ([`choose`]), finds it there ([`root`]), and sets it aside to start over
//! ([`set_aside`]).
//!
//! Programs always name the *data folder*, which is the default folder or the folder after `--data`. If the library is
//! elsewhere, the file `moved-to` in the data folder has its path.
//!
//! A move copies the library, verifies each copy, writes `moved-to`, and only then deletes the old files. So a power
//! cut at any moment leaves a complete library: the old folder before `moved-to` is written, and the new folder
//! afterwards. After a crash just behind that step, a person can delete what is left in the old folder, except
//! `moved-to`.
//!
//! A library that is not migrated yet is moved as it is, because a move is the way out if its disk is too full for a
//! migration.
//!
//! The moved device keeps its vote. While the new disk is not connected, the app and the commands say so and create
//! nothing.

mod copying;

use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_common::files::{self, FileLock};
use kinfolio_common::platform;
use kinfolio_core::error::{Code, FeatureError, IoContext, LibraryError, Result};
use kinfolio_core::folder::files::{StateFile, lock, write_durably};
use kinfolio_core::folder::layout::{Layout, folder_marks};
use kinfolio_core::lifecycle::founding::{prepare, reset_unfinished};
use kinfolio_core::projection::rebuilding::Progress;

use crate::migrations::connected_paths;

/// The name of the folder that is created inside the chosen folder. A mount point can exist while its disk is not
/// connected, but this folder cannot, so its absence shows that the disk is missing.
const OWN_FOLDER: &str = "Kinfolio library";

/// The longest chain of `moved-to` files that is followed. A chain arises if a person passes a moved library's folder
/// to `--data` and moves the library again.
const MOVES_MAX: usize = 8;

/// Why a library cannot be found or moved.
#[derive(Debug, thiserror::Error)]
pub enum LocationError {
    /// The library's folder is not there.
    #[error(
        "the library is in {path}, which is not there: connect its disk and try again. If it has another path now, give that to `kinfolio move --to`"
    )]
    Missing {
        /// Where it should be.
        path: PathBuf,
    },
    /// The library's folder is missing, and the chosen folder has no library either.
    #[error(
        "the library is in {missing}, which is not there, and {path} has none: connect its disk, or choose the folder that it has now"
    )]
    NotThere {
        /// The chosen folder.
        path: PathBuf,
        /// Where the library should be.
        missing: PathBuf,
    },
    /// A person's own file would move with the library.
    #[error(
        "{path} was left in place inside the library's folder: import it again as a copy, and then move the library"
    )]
    HasFileInPlace {
        /// The file.
        path: PathBuf,
    },
    /// The chosen folder is part of the library.
    #[error("{path} is inside the library: choose a folder outside of it")]
    Inside {
        /// The chosen folder.
        path: PathBuf,
    },
    /// The chosen disk is too small.
    #[error(
        "the library needs {needed_mb} MB, and {path} has {free_mb} MB free: make room there, or choose another disk"
    )]
    NoRoom {
        /// The new folder.
        path: PathBuf,
        /// The size of the library in megabytes.
        needed_mb: u64,
        /// The free space in megabytes.
        free_mb: u64,
    },
}

impl FeatureError for LocationError {
    fn code(&self) -> Code {
        Code::Conflict(match self {
            Self::Missing { .. } | Self::NotThere { .. } => "library_folder_missing",
            Self::HasFileInPlace { .. } => "in_place_inside_library",
            Self::Inside { .. } => "inside_library",
            Self::NoRoom { .. } => "no_room_for_library",
        })
    }
}

/// Follows the `moved-to` files from a data folder, and returns where its library should be. That folder may not exist.
///
/// # Errors
/// A `moved-to` file cannot be read, or is damaged.
pub fn intended(data: &Path) -> Result<PathBuf> {
    let mut folder = data.to_owned();
    for _ in 0..MOVES_MAX {
        let note = Layout::new(&folder).moved_to();
        // Whatever else is wrong with the folder is reported when it is opened.
        if !note.is_file() {
            break;
        }
        let path = platform::path_from_bytes(fs::read(&note).doing("read", &note)?);
        let path = path.filter(|path| path.is_absolute());
        folder = path.ok_or(LibraryError::DamagedFile { path: note })?;
    }
    Ok(folder)
}

/// As [`intended`], but fails if the library has moved to a folder that is missing. The returned folder may hold no
/// library yet.
///
/// # Errors
/// [`LocationError::Missing`], or that of [`intended`].
pub fn root(data: &Path) -> Result<PathBuf> {
    match intended(data)? {
        path if path == data || path.is_dir() => Ok(path),
        path => Err(LocationError::Missing { path }.into()),
    }
}

/// Makes `chosen`, or a new folder inside it, the location of the library of the data folder `data`, and returns that
/// location. It blocks. There are three cases:
///
/// - If `data` has a library, the library is moved.
/// - If `data` has no library yet, it only gets a pointer to the location, which may already hold a library.
/// - If the library's folder is missing, the location must hold a library or be `data` itself.
///
/// `on_progress` gets the number of copied bytes, and cancels the move by returning false.
///
/// # Errors
/// The library is open, or the location cannot hold it. The library then stays where it is.
pub fn choose(
    data: &Path,
    chosen: &Path,
    on_progress: &dyn Fn(Progress) -> bool,
) -> Result<PathBuf> {
    let old = Layout::new(&intended(data)?);
    let new = target_in(data, chosen)?;
    let from = old.root();
    let to = new.root();
    if is_same(from, to) {
        return Ok(from.to_owned());
    }
    // The target may contain a `moved-to` file, if the library moves back into the data folder.
    let pointer = new.moved_to();
    let pointer = pointer.file_name().and_then(|name| name.to_str());
    // There is no library to copy.
    if !old.settings().exists() {
        if !new.settings().exists() && !is_same(data, to) {
            if root(data).is_err() {
                let path = chosen.to_owned();
                let missing = from.to_owned();
                return Err(LocationError::NotThere { path, missing }.into());
            }
            prepare(&new, pointer.as_slice())?;
        }
        return write_pointer(data, &new).map(|()| to.to_owned());
    }
    let real = |path: &Path| path.canonicalize().doing("find", path);
    if real(to.parent().unwrap_or(to))?.starts_with(real(from)?) {
        let path = chosen.to_owned();
        return Err(LocationError::Inside { path }.into());
    }
    expect_no_file_in_place(&old)?;
    let locks = (lock(&old)?, claim_target(&old, &new, pointer.as_slice())?);
    if let Err(error) = copying::copy(&old, &new, on_progress) {
        drop(locks);
        clear(&new, data);
        return Err(error);
    }
    // This step completes the move.
    write_pointer(data, &new)?;
    if let Some((marks, device)) = folder_marks().zip(kinfolio_node::device(from))
        && let Err(error) = kinfolio_node::note_move(&marks, device, from, to)
    {
        tracing::warn!(%error, "the moved library will count as a copy, and not vote for a while");
    }
    files::remove_file(new.moving()).doing("remove", &new.moving())?;
    drop(locks);
    clear(&old, data);
    Ok(to.to_owned())
}

/// Renames the folder of the library of `data`, and leaves an empty one for a new library. Returns the new path of the
/// old one, at which it can still be opened. Blocks.
///
/// # Errors
/// The library is open, has a person's own files in its folder, or cannot be renamed. Then it stays where it is.
pub fn set_aside(data: &Path) -> Result<PathBuf> {
    let layout = Layout::new(&root(data)?);
    layout.expect_library()?;
    expect_no_file_in_place(&layout)?;
    // Windows renames no folder with an open file, so the lock cannot be kept.
    drop(lock(&layout)?);
    let failed = |source| LibraryError::io("rename", layout.root(), source);
    let root = fs::canonicalize(layout.root()).map_err(failed)?;
    let now = kinfolio_environment::now().to_zoned(jiff::tz::TimeZone::system());
    let mut aside = root.clone().into_os_string();
    aside.push(now.strftime("-until-%Y-%m-%d-%H%M%S").to_string());
    files::rename(&root, &aside).map_err(failed)?;
    fs::create_dir(&root).map_err(failed)?;
    Ok(aside.into())
}

/// Checks that no file in place lies inside the library's folder. Such a file belongs to a person, and would change its
/// path together with the library.
fn expect_no_file_in_place(library: &Layout) -> Result<()> {
    let mut paths = connected_paths(library)?.into_values();
    let inside = library
        .root()
        .canonicalize()
        .doing("find", library.root())?;
    let is_inside = |path: &PathBuf| {
        path.canonicalize()
            .is_ok_and(|path| path.starts_with(&inside))
    };
    match paths.find(is_inside) {
        Some(path) => Err(LocationError::HasFileInPlace { path }.into()),
        None => Ok(()),
    }
}

/// The folder that the library gets if a person chooses `chosen`. An existing folder gets `OWN_FOLDER` inside it,
/// unless it is the data folder, holds a library or an interrupted move, or has that name itself.
fn target_in(data: &Path, chosen: &Path) -> Result<Layout> {
    let target = Layout::new(&std::path::absolute(chosen).doing("find", chosen)?);
    let root = target.root();
    if is_same(data, root) || target.settings().exists() || target.moving().exists() {
        return Ok(target);
    }
    if root.exists() && !root.ends_with(OWN_FOLDER) {
        return Ok(Layout::new(&root.join(OWN_FOLDER)));
    }
    // The parent must exist. Otherwise the library would be created below the mount point of a disk that is not
    // connected.
    let parent = root.parent().unwrap_or(root);
    parent.metadata().doing("find", parent)?;
    Ok(target)
}

/// Locks the empty target folder of a move, and marks it with the id of the moving device. The leftovers of an
/// interrupted move of the same library are deleted first.
fn claim_target(old: &Layout, new: &Layout, allowed: &[&str]) -> Result<FileLock> {
    let device = kinfolio_node::device(old.root()).map(|id| id.to_string());
    let mark = StateFile::text(new.moving());
    let lock = if device.is_some() && mark.read_cache() == device {
        reset_unfinished(new, &[new.moving(), new.moved_to()])?
    } else {
        prepare(new, allowed)?
    };
    mark.write(&device.unwrap_or_default())?;
    Ok(lock)
}

/// Records durably that the library of `data` is at `target`. A `moved-to` file in the target is removed, because it
/// would lead away from the library.
fn write_pointer(data: &Path, target: &Layout) -> Result<()> {
    let stale_pointer = target.moved_to();
    let root = target.root();
    files::ignore_missing(files::remove_file(&stale_pointer)).doing("remove", &stale_pointer)?;
    if is_same(data, root) {
        return files::ignore_missing(platform::sync_folder(root)).doing("write", root);
    }
    platform::create_private_folder(data).doing("create", data)?;
    let path = root.as_os_str().as_encoded_bytes();
    write_durably(&Layout::new(data).moved_to(), path)
}

/// Deletes the old library after a move, or the incomplete copy after a failed move. A `moved-to` file stays, and so
/// does the data folder itself.
fn clear(folder: &Layout, data: &Path) {
    // Delete the settings first, so that a half-deleted folder never counts as a library.
    let _ = files::remove_file(folder.settings());
    let entries = fs::read_dir(folder.root()).into_iter().flatten().flatten();
    for entry in entries.filter(|entry| entry.path() != folder.moved_to()) {
        let removed = if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            files::remove_dir_all(entry.path())
        } else {
            files::remove_file(entry.path())
        };
        if let Err(error) = removed {
            tracing::warn!(%error, path = %entry.path().display(), "this is left over from a move and can be deleted");
        }
    }
    if !is_same(data, folder.root()) {
        // An empty folder that stays does no harm.
        let _ = fs::remove_dir(folder.root());
    }
}

/// Whether two paths name the same folder, also through a link.
fn is_same(one: &Path, other: &Path) -> bool {
    one == other
        || platform::file_id_at(one).is_ok_and(|id| platform::file_id_at(other).ok() == Some(id))
}

#[cfg(test)]
mod tests;
