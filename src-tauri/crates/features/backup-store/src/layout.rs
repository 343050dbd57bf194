//! The names under which originals and the ledger are stored, and the length of an original's chunks.

use std::fmt;

use object_store::path::Path;

/// Length of a chunk of an original. The last one may be shorter.
pub(crate) const CHUNK_BYTES: u64 = 1 << 20;

/// The extension of the folder with the devices' own objects, see [`crate::unconditional`].
pub(crate) const OWN: &str = "own";

/// The SHA-256 of an original's bytes, and its generation.
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, derive_more::Debug)]
#[debug("OriginalId({self})")]
pub struct OriginalId {
    pub(crate) sha256: [u8; 32],
    generation: u64,
}

impl OriginalId {
    /// The original with this hash when it is stored for the first time.
    pub const fn new(sha256: [u8; 32]) -> Self {
        Self {
            sha256,
            generation: 0,
        }
    }

    /// The same original in another generation: any number except 0. A number must not be used
    /// again after the original was deleted.
    #[must_use]
    pub const fn with_generation(self, generation: u64) -> Self {
        Self { generation, ..self }
    }

    /// Its generation.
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

/// The name of an object that belongs to an original.
pub(crate) fn named(kind: &str, id: OriginalId) -> Path {
    let hex = id.to_string();
    Path::from(format!("{kind}/{}/{}/{hex}", &hex[0..2], &hex[2..4]))
}

/// A file of the ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LedgerFile<'a> {
    /// The segment with this number on a branch. `None` is the first branch.
    Segment(Option<&'a str>, u64),
    /// An entry about an epoch.
    Epoch(u64),
    /// An entry about a device whose blocks differ from those that its branch already has here.
    Fork(u64),
}

impl LedgerFile<'_> {
    /// Its name, without the encryption.
    pub fn path(self) -> Path {
        match self {
            Self::Segment(line, number) => segment(line, number),
            Self::Epoch(number) => Path::from(format!("epochs/{number:020}")),
            Self::Fork(number) => Path::from(format!("forks/{number:020}")),
        }
    }

    pub(crate) fn spare(self) -> Path {
        Path::from(format!("spare/{}", self.path()))
    }
}

pub(crate) fn segment(line: Option<&str>, number: u64) -> Path {
    Path::from(match line {
        None => format!("ledger/{number:020}"),
        Some(line) => format!("ledger/{line}/{number:020}"),
    })
}
