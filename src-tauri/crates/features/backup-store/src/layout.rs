//! The names under which originals and the ledger are stored, and the length of an original's chunks.
//!
//! These are the real names of all files in a backup, each with the module that describes it. An encrypted backup hides
//! them (`encryption.rs`). Hashes and ids are in lower-case hexadecimal. `<number>` and `<height>` are decimal with 20
//! digits, and numbers count from 0 without gaps.
//!
//! - `README.txt` and `rescue-originals.py` are for people without Kinfolio. They are never encrypted or hidden.
//! - `encrypted` exists only in an encrypted backup, and holds that word, encrypted. Its name is not hidden
//!   (`key_check.rs`).
//! - `kinfolio-backup` is the marker of a folder (`marker.rs`).
//! - `originals/aa/bb/<id>` is an original, byte for byte. `<id>` is its SHA-256, and `aa` and `bb` are the first two
//!   pairs of digits. If the photo was purged and added again, `-<generation>` follows: the height of the block that
//!   purged it, in decimal without leading zeros (`original.rs`).
//! - `sums/aa/bb/<id>` has the hashes of the parts of an unencrypted original above 16 MiB (`sums.rs`).
//! - `previews/aa/bb/<id>` belongs to a photo that was stored while it was pending. It has the length of the small
//!   preview (4 bytes, little-endian), the small preview and the large one. Both are JPEG files.
//! - `ledger/<number>` is a segment of the ledger's first branch. `ledger/<epoch>/<number>` and
//!   `ledger/<block>/<number>` are segments of other branches (`segment.rs`).
//! - `epochs/<number>` and `forks/<number>` are entries about such branches (`backup-branches/entries.rs`).
//! - `spare/<name>` is a second copy of the segment or entry `<name>` (`spare.rs`).
//! - `pending/<label>` is a bundle of edits that are not decided yet (`bundle.rs`).
//! - `checkpoints/<number>` and `catalogues/<height>-<sha256>` are no longer written (`old_catalogs.rs`).
//! - `voter/<id>/key` and `voter/<id>/<epoch>/<height>` are the public key (32 bytes) and the votes of a backup that
//!   votes (`register.rs`).
//! - `replaced-keys/<key id>` is the notice about a replaced key (`replaced_keys.rs`).
//! - `unconditional` is a line of text that marks a store without conditional writes (`unconditional.rs`).
//! - `links/<end>-<id>/` has the files of a link, which are no part of the backup. They have their own encryption, and
//!   their names are not hidden (`link_folder.rs`).
//! - `probe/<random>` and `probe/deletion` hold a word that tests the store, and are deleted again (`probe.rs`).
//! - `.kinfolio-chosen` and `kinfolio-lock` are empty files in a folder, and are never hidden. The first stands in for
//!   the marker until the first write. Writers lock the second on a disk without hard links (`folder.rs`).
//!
//! A file whose name ends with `#` and a number is an unfinished write. Backups of versions up to 0.3 lack
//! `README.txt`, the script, `spare/`, `forks/` and `ledger/<block>/`.

use std::fmt;

use object_store::path::Path;

/// Length of a chunk of an original. The last one may be shorter.
pub(crate) const CHUNK_BYTES: u64 = 1 << 20;

/// The extension of the folder in which each device stores its own version of a ledger file (`unconditional.rs`).
pub(crate) const OWN: &str = "own";

/// Identifies an original in a backup by its SHA-256 and its generation. A photo that is purged and added again has a
/// new generation and so a new name (`original.rs` says why).
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, derive_more::Debug)]
#[debug("OriginalId({self})")]
pub struct OriginalId {
    pub(crate) sha256: [u8; 32],
    generation: u64,
}

impl OriginalId {
    /// The original with this hash in generation 0, which it has until it is purged.
    pub const fn new(sha256: [u8; 32]) -> Self {
        Self {
            sha256,
            generation: 0,
        }
    }

    /// The same original in another generation. A generation must not be used again after its original was deleted.
    #[must_use]
    pub const fn with_generation(self, generation: u64) -> Self {
        Self { generation, ..self }
    }

    /// The generation, which is 0 unless the photo was purged and added again.
    pub const fn generation(self) -> u64 {
        self.generation
    }
}

impl fmt::Display for OriginalId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&hex::encode(self.sha256))?;
        match self.generation {
            0 => Ok(()),
            generation => write!(f, "-{generation}"),
        }
    }
}

/// The real name of an object that belongs to an original. `kind` is `originals`, `previews` or `sums`.
pub(crate) fn object_path(kind: &str, id: OriginalId) -> Path {
    let hex = id.to_string();
    Path::from(format!("{kind}/{}/{}/{hex}", &hex[0..2], &hex[2..4]))
}

/// A file of the ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LedgerFile<'a> {
    /// The segment with this number on a branch. `None` is the first branch.
    Segment(Option<&'a str>, u64),
    /// The entry with this number in the list of epochs, which are the branches that were started on purpose.
    Epoch(u64),
    /// The entry with this number in the list of forks. A device adds one if its blocks differ from those that its
    /// branch already has in the backup.
    Fork(u64),
}

impl LedgerFile<'_> {
    /// The file's real name. An encrypted backup stores it under another name.
    pub fn path(self) -> Path {
        match self {
            Self::Segment(branch, number) => segment(branch, number),
            Self::Epoch(number) => Path::from(format!("epochs/{number:020}")),
            Self::Fork(number) => Path::from(format!("forks/{number:020}")),
        }
    }

    /// The real name of the file's second copy.
    pub(crate) fn spare(self) -> Path {
        Path::from(format!("spare/{}", self.path()))
    }
}

/// The real name of a segment. The first branch is `None`, and has no folder of its own.
pub(crate) fn segment(branch: Option<&str>, number: u64) -> Path {
    Path::from(match branch {
        None => format!("ledger/{number:020}"),
        Some(branch) => format!("ledger/{branch}/{number:020}"),
    })
}
