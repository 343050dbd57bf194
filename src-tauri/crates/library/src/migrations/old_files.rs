//! Finds, reads and deletes the files that migrations replace.
//!
//! Some of them have a copy in the folder `spare`. The core no longer knows these files, so it neither puts them back
//! nor deletes their copies.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kinfolio_common::files::{self, ignore_missing};
use kinfolio_core::error::{IoContext, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;

/// The path of the entry in `spare` for the file `name`.
pub(super) fn spare(layout: &Layout, name: &str) -> PathBuf {
    layout.root().join("spare").join(name)
}

/// The value in the file `name`, or that in its copy if the file is lost or damaged.
pub(super) fn read<T>(
    layout: &Layout,
    name: &str,
    format: fn(PathBuf) -> StateFile<T>,
) -> Result<Option<T>> {
    match format(layout.root().join(name)).read_if_intact()? {
        Some(value) => Ok(Some(value)),
        None => format(spare(layout, name)).read_if_intact(),
    }
}

/// Deletes the file `name`, its copy, and the note about its last loss.
pub(super) fn remove(layout: &Layout, name: &str) -> Result<()> {
    let spare = spare(layout, name);
    let note = spare.with_added_extension("lost");
    for path in [note, spare, layout.root().join(name)] {
        ignore_missing(files::remove_file(&path)).doing("remove", &path)?;
    }
    Ok(())
}

/// The entries of a folder. A missing folder has none.
pub(super) fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    let entries = match fs::read_dir(folder) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries.doing("read", folder)?,
    };
    let paths = entries.map(|entry| Ok(entry.doing("read", folder)?.path()));
    paths.collect()
}

/// The files in a folder whose names have this ending.
pub(super) fn with_ending(folder: &Path, ending: &str) -> Result<Vec<PathBuf>> {
    let mut paths = entries(folder)?;
    paths.retain(|path| path.extension().is_some_and(|found| found == ending));
    Ok(paths)
}
