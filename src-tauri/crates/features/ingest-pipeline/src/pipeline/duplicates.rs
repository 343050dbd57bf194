//! The questions that the pipeline asks its caller about each file, above all whether the library has it already. The
//! pipeline does not know the catalogue, so `ingest/admission/duplicates.rs` implements the answers.

use std::path::Path;

use kinfolio_metadata::{Drawing, FileHash, Picture};
use kinfolio_stores::FileState;

use super::outcome::Prepared;

/// Tells the pipeline which originals are new. All workers call it concurrently, and before they make previews, so that
/// a duplicate costs only its hash.
pub trait Duplicates: Send + Sync {
    /// Whether the library or this import has an original at the moment.
    fn presence(&self, id: &FileHash) -> Presence;

    /// Claims a new original, which is [`Presence::Reserved`] from then on. Of all calls for one id, only the first
    /// returns true.
    ///
    /// The caller that gets true must report its file as new, or the import must fail. Other files with the same bytes
    /// count as its duplicates, so the photo would otherwise be missing although the receipt calls it known.
    fn reserve(&self, id: FileHash) -> bool;

    /// Another original with the same picture, whose previews the new file can share, and what drawing them has found.
    fn drawn_like(&self, _picture: &Picture) -> Option<(FileHash, Drawing)> {
        None
    }

    /// Whether a photo was imported from this path before. A new file there needs its previews at once, because it is
    /// compared with that photo.
    fn knows_path(&self, _path: &Path) -> bool {
        false
    }

    /// Whether a new file must not be imported after all, now that it has been read and can be compared with the file
    /// that was at its path.
    fn refusal(&self, _file: &Prepared) -> Option<Refusal> {
        None
    }

    /// The original that the file at the canonical path `real` is, if an earlier import has read it in this `state` and
    /// it need not be read again. `in_place` says that this import leaves it there.
    fn unchanged(&self, _real: &Path, _state: FileState, _in_place: bool) -> Option<FileHash> {
        None
    }

    /// Whether a file of this original without sidecars, in this folder, would change nothing about its photo.
    fn adds_nothing(&self, _id: &FileHash, _folder: &str) -> bool {
        false
    }

    /// Whether this file stays in place although the import copies other files. The pipeline first asks without an id
    /// whether that is possible. Only then does it hash the file, and ask again with the id.
    fn stays_in_place(&self, _path: &Path, _id: Option<&FileHash>) -> bool {
        false
    }
}

/// Why a file that has replaced a known file is not imported.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Refusal {
    /// The file is a version of a purged photo, which this import may not bring back. Its original is
    /// [`Presence::Refused`] from then on.
    Purged,
    /// The file is a damaged copy of the known file.
    Damaged {
        /// Whether a person has started the import. The file is then rejected, so that the import counts as incomplete.
        /// Otherwise it is only left out.
        is_asked_for: bool,
    },
}

/// Whether an original is there already.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Presence {
    /// Neither the ledger nor this import has the original.
    New,
    /// Another file of this import has the same bytes, and is being stored.
    Reserved,
    /// The ledger has the original. The stored copy may still be missing or damaged.
    Recorded,
    /// The original was purged, and this import may not bring it back.
    Refused,
}
