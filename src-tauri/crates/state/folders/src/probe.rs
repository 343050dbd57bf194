//! Checks whether a file in place is unchanged, changed, unavailable or gone, by its length and times alone. The file
//! is never read, so this is cheap, and makes no sync client download anything.
//!
//! *Unavailable* and *gone* must not be confused. If OneDrive replaces a photo by a placeholder to save space, nobody
//! has deleted the photo, and Kinfolio must not offer to trash it.

use std::fs::{self, Metadata};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kinfolio_common::platform;
use kinfolio_formats::placeholders::{is_placeholder, placeholders_of};
use kinfolio_stores::FileState;

use crate::table::Entry;

/// What the system says about the path of a listed file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Probe {
    /// The file is trusted, and has the length and times that it had when it was hashed.
    Same,
    /// There is a file with this state, which has to be hashed.
    Other(FileState),
    /// The file is only in a cloud, or cannot be looked at.
    Unavailable,
    /// There is no file.
    Lacking,
}

/// Whether a listed file is trusted, and still has the length and times that it had when it was hashed.
pub(crate) fn has_state(entry: &Entry, found: &Metadata) -> bool {
    entry.is_trusted && FileState::of(found) == entry.state
}

/// Looks at a path. Without the `entry` that is listed there, the result is never [`Probe::Same`].
pub(crate) fn probe(path: &Path, entry: Option<&Entry>) -> Probe {
    // The files of a lost PC have no path on this device yet.
    if !path.is_absolute() {
        return Probe::Lacking;
    }
    match fs::metadata(path) {
        Ok(found) if platform::has_online_only_mark(&found) => Probe::Unavailable,
        Ok(found) if !found.is_file() => Probe::Lacking,
        Ok(found) if entry.is_some_and(|entry| has_state(entry, &found)) => Probe::Same,
        Ok(found) if is_placeholder(path, found.len()) => Probe::Unavailable,
        Ok(found) => Probe::Other(FileState::of(&found)),
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {
            if has_stand_in(path) {
                Probe::Unavailable
            } else {
                Probe::Lacking
            }
        }
        Err(_) => Probe::Unavailable,
    }
}

/// Whether something stands for a file that does not exist: a link to a disk that is not connected, or the placeholder
/// that a sync client has left for the file or for a folder around it.
pub(crate) fn has_stand_in(path: &Path) -> bool {
    let gone = path
        .ancestors()
        .take_while(|ancestor| !ancestor.exists())
        .last();
    let exists = |path: PathBuf| path.symlink_metadata().is_ok();
    gone.is_some_and(|gone| gone.is_symlink() || placeholders_of(gone).any(exists))
}
