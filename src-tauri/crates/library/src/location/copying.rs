//! Copies a closed library to another folder, for a move to another disk.
//!
//! The old library is deleted afterwards and may hold the only copy of a photo. So each file is synced, and its copy is
//! read again and compared by its hash.

use std::fs::{self, File};
use std::io;
use std::path::Path;

use kinfolio_common::platform;
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::projection::rebuilding::Progress;
use kinfolio_stores::file_check::hash;
use walkdir::{DirEntry, WalkDir};

use super::LocationError;

/// What must stay free on the new disk, so that the library opens there.
const SPARE_BYTES: u64 = 16 << 20;

/// Copies the library durably. `library.toml` comes last, so an interrupted copy never counts as a library.
pub(super) fn copy(
    old: &Layout,
    new: &Layout,
    on_progress: &dyn Fn(Progress) -> bool,
) -> Result<()> {
    let size = |entry: &DirEntry| entry.metadata().map_or(0, |found| found.len());
    let of: u64 = entries(old).flatten().map(|entry| size(&entry)).sum();
    let free = fs4::available_space(new.root()).doing("measure", new.root())?;
    if free < of + SPARE_BYTES {
        return Err(LocationError::NoRoom {
            path: new.root().to_owned(),
            needed_mb: (of + SPARE_BYTES).div_ceil(1_000_000),
            free_mb: free / 1_000_000,
        }
        .into());
    }
    let mut done = 0;
    let mut folders = vec![new.root().to_owned()];
    for entry in entries(old) {
        let entry = entry.map_err(io::Error::from).doing("read", old.root())?;
        if !on_progress(Progress { done, of }) {
            return Err(LibraryError::Closing);
        }
        let from = entry.path();
        let to = new
            .root()
            .join(from.strip_prefix(old.root()).unwrap_or(from));
        if entry.file_type().is_dir() {
            platform::create_private_folder(&to).doing("create", &to)?;
            folders.push(to);
        } else if entry.file_type().is_file() {
            copy_file(from, &to).doing("copy", from)?;
        }
        done += size(&entry);
    }
    for folder in folders.iter().rev() {
        platform::sync_folder(folder).doing("write", folder)?;
    }
    copy_file(&old.settings(), &new.settings()).doing("copy", &old.settings())?;
    let above = new
        .root()
        .ancestors()
        .take(2)
        .try_for_each(platform::sync_folder);
    above.doing("write", new.root())
}

/// All files and folders to copy, except the settings, the lock, temporary files and the marker of a move.
fn entries(library: &Layout) -> impl Iterator<Item = walkdir::Result<DirEntry>> {
    let excluded = [
        library.lock(),
        library.settings(),
        library.scratch(),
        library.moving(),
    ];
    let walk = WalkDir::new(library.root()).min_depth(1).follow_links(true);
    walk.into_iter()
        .filter_entry(move |entry| excluded.iter().all(|path| path != entry.path()))
}

/// Copies one file with its modification time and permissions, and verifies the copy.
fn copy_file(from: &Path, to: &Path) -> io::Result<()> {
    let mut source = File::open(from)?;
    let found = source.metadata()?;
    let mut copy = platform::private_file().create_new(true).open(to)?;
    io::copy(&mut source, &mut copy)?;
    copy.set_modified(found.modified()?)?;
    copy.sync_all()?;
    drop(copy);
    fs::set_permissions(to, found.permissions())?;
    if hash(from)? == hash(to)? {
        Ok(())
    } else {
        Err(io::Error::other("the copy differs from the file"))
    }
}
