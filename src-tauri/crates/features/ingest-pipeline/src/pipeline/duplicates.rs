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

    /// Whether a new file is a version of a photo that this import may not bring back. Its original is
    /// [`Presence::Refused`] from then on.
    fn refuses_version(&self, _file: &Prepared) -> bool {
        false
    }

    /// Whether a file stays in place although the import copies others. Without its `id`: whether it may.
    fn stays_in_place(&self, _path: &Path, _id: Option<&FileHash>) -> bool {
        false
    }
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
