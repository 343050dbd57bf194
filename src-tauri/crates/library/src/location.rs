//! Moves a library, or sets it aside. The core does that, and this module adds what it cannot know: the files in place
//! of a library that is not migrated yet.
//!
//! Such a library is moved as it is, because a move is the way out if its disk is too full for a migration.

use std::path::{Path, PathBuf};

use kinfolio_core::error::Result;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::lifecycle::location;
pub use kinfolio_core::lifecycle::location::{LocationError, intended, root};
use kinfolio_core::projection::rebuilding::Progress;

use crate::migrations;

/// See [`location::choose`].
///
/// # Errors
/// The library is open, or the location cannot hold it. The library then stays where it is.
pub fn choose(
    data: &Path,
    chosen: &Path,
    on_progress: &dyn Fn(Progress) -> bool,
) -> Result<PathBuf> {
    migrations::expect_movable(&Layout::new(&intended(data)?))?;
    location::choose(data, chosen, on_progress)
}

/// See [`location::set_aside`].
///
/// # Errors
/// The library is open, has a person's own files in its folder, or cannot be renamed. Then it stays where it is.
pub fn set_aside(data: &Path) -> Result<PathBuf> {
    migrations::expect_movable(&Layout::new(&intended(data)?))?;
    location::set_aside(data)
}
