//! What the pipeline asks about each file that it has hashed. It keeps no list of files itself.

use std::path::Path;

use kinfolio_metadata::{Drawing, FileHash, Picture};

use super::outcome::Prepared;

/// Says which originals are new. All workers ask it before they make previews, so that a duplicate costs only its hash.
pub trait Duplicates: Send + Sync {
    /// Whether the library or this import has an original at the moment.
    fn presence(&self, id: &FileHash) -> Presence;

    /// Makes a new original [`Presence::Reserved`]. Of all calls for one id, only the first returns true. That caller
    /// must report its file as new, or the import must fail, because the other files count as duplicates of it.
    fn reserve(&self, id: FileHash) -> bool;

    /// An original whose previews show this picture, and what they have shown.
    fn drawn_like(&self, _picture: &Picture) -> Option<(FileHash, Drawing)> {
        None
    }

    /// Whether a photo was imported from a path. A new file there needs its previews at once, to be compared with it.
    fn knows_path(&self, _path: &Path) -> bool {
        false
    }

    /// Why a new file is not imported, after all that is known about the file that was at its path.
    fn refusal(&self, _file: &Prepared) -> Option<Refusal> {
        None
    }

    /// Whether a file stays in place although the import copies others. Without its `id`: whether it may.
    fn stays_in_place(&self, _path: &Path, _id: Option<&FileHash>) -> bool {
        false
    }
}

/// Why a file that has taken the place of a known one is not imported.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Refusal {
    /// It is a version of a photo that this import may not bring back. Its original is [`Presence::Refused`] from then
    /// on.
    Purged,
    /// It is the known file with damage.
    Damaged {
        /// Whether a person has asked for it, and so has to be told that the import is incomplete.
        is_asked_for: bool,
    },
}

/// Whether an original is there already.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Presence {
    /// Neither the ledger nor this import has it.
    New,
    /// Another file of this import brings it.
    Reserved,
    /// The ledger has it. The stored copy may still be missing or damaged.
    Recorded,
    /// It was deleted for good, and this import may not bring it back.
    Refused,
}
