//! Puts a library on another disk, or sets it aside.
//!
//! Programs keep naming the *data folder*: the usual one, or the one after `--data`. If the library is elsewhere, a
//! file in that folder says where. Writing that file is the one step that moves the library: before it the old folder
//! is complete, and after it the new one.
//!
//! The device keeps its vote. After a crash just behind that step, a person can delete what is left in the old folder,
//! except `moved-to`. While the new disk is not connected, the app and the commands say so and create nothing.

mod copying;

use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_common::files::{self, FileLock};
use kinfolio_common::platform;

use crate::error::{Code, FeatureError, IoContext, LibraryError, Result};
use crate::folder::files::{StateFile, lock, write_durably};
use crate::folder::layout::{Layout, folder_marks};
use crate::lifecycle::founding::{prepare, reset_unfinished};
use crate::projection::rebuilding::Progress;
use crate::stores::in_place::connected_paths;

/// The folder that is made inside a chosen one. It is missing while its disk is, whereas a mount point may stay.
const OWN_FOLDER: &str = "Kinfolio library";

/// The folder that a library has moved to can be named after `--data` too, and be left again.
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
    /// It is not in the chosen folder either.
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

/// Where the library of a data folder is meant to be, whether or not that folder exists.
///
/// # Errors
/// The file that says so cannot be read.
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

/// The folder of the library of a data folder. There may be no library in it yet.
///
/// # Errors
/// [`LocationError::Missing`], or that of [`intended`].
pub fn root(data: &Path) -> Result<PathBuf> {
    match intended(data)? {
        path if path == data || path.is_dir() => Ok(path),
        path => Err(LocationError::Missing { path }.into()),
    }
}

/// Makes `chosen`, or a new folder in it, the place of the library of `data`, and returns that place. A library is
/// moved there. If there is none, the place may have one already. If its folder is missing, the place must have
/// one, or be `data` itself. Blocks.
///
/// `go_on` gets the number of bytes that are copied, and cancels the move by returning false.
///
/// # Errors
/// The library is open, or the place cannot hold it. Then it stays where it is.
pub fn choose(data: &Path, chosen: &Path, go_on: &dyn Fn(Progress) -> bool) -> Result<PathBuf> {
    let old = Layout::new(&intended(data)?);
    let new = place_in(data, chosen)?;
    let from = old.root();
    let to = new.root();
    if is_same(from, to) {
        return Ok(from.to_owned());
    }
    let pointer = new.moved_to();
    let pointer = pointer.file_name().and_then(|name| name.to_str());
    if !old.settings().exists() {
        if !new.settings().exists() && !is_same(data, to) {
            if root(data).is_err() {
                let path = chosen.to_owned();
                let missing = from.to_owned();
                return Err(LocationError::NotThere { path, missing }.into());
            }
            prepare(&new, pointer.as_slice())?;
        }
        return point(data, &new).map(|()| to.to_owned());
    }
    let real = |path: &Path| path.canonicalize().doing("find", path);
    if real(to.parent().unwrap_or(to))?.starts_with(real(from)?) {
        let path = chosen.to_owned();
        return Err(LocationError::Inside { path }.into());
    }
    expect_no_file_in_place(&old)?;
    let locks = (lock(&old)?, claim(&old, &new, pointer.as_slice())?);
    if let Err(error) = copying::copy(&old, &new, go_on) {
        drop(locks);
        clear(&new, data);
        return Err(error);
    }
    point(data, &new)?;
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
    layout.set_aside()
}

/// Checks that no file of a person would change its path together with the library.
fn expect_no_file_in_place(library: &Layout) -> Result<()> {
    let inside = library
        .root()
        .canonicalize()
        .doing("find", library.root())?;
    let is_inside = |path: &PathBuf| {
        path.canonicalize()
            .is_ok_and(|path| path.starts_with(&inside))
    };
    match connected_paths(library)?.into_values().find(is_inside) {
        Some(path) => Err(LocationError::HasFileInPlace { path }.into()),
        None => Ok(()),
    }
}

fn place_in(data: &Path, chosen: &Path) -> Result<Layout> {
    let place = Layout::new(&std::path::absolute(chosen).doing("find", chosen)?);
    let root = place.root();
    if is_same(data, root) || place.settings().exists() || place.moving().exists() {
        return Ok(place);
    }
    if root.exists() && !root.ends_with(OWN_FOLDER) {
        return Ok(Layout::new(&root.join(OWN_FOLDER)));
    }
    // Otherwise the library would go below the mount point of a disk that is not connected.
    let parent = root.parent().unwrap_or(root);
    parent.metadata().doing("find", parent)?;
    Ok(place)
}

/// Locks an empty folder for a library. What an interrupted move of the same library has left there is deleted.
fn claim(old: &Layout, new: &Layout, allowed: &[&str]) -> Result<FileLock> {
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

/// Notes durably that the library of `data` is at `place`.
fn point(data: &Path, place: &Layout) -> Result<()> {
    let own = place.moved_to();
    let root = place.root();
    files::ignore_missing(files::remove_file(&own)).doing("remove", &own)?;
    if is_same(data, root) {
        return files::ignore_missing(platform::sync_folder(root)).doing("write", root);
    }
    platform::create_private_folder(data).doing("create", data)?;
    let path = root.as_os_str().as_encoded_bytes();
    write_durably(&Layout::new(data).moved_to(), path)
}

/// Deletes a folder whose content is all in the other one. The data folder itself stays, with its note.
fn clear(folder: &Layout, data: &Path) {
    // This comes first, because it is what makes the folder a library.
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

fn is_same(one: &Path, other: &Path) -> bool {
    one == other
        || platform::file_id_at(one).is_ok_and(|id| platform::file_id_at(other).ok() == Some(id))
}

#[cfg(test)]
mod tests;
