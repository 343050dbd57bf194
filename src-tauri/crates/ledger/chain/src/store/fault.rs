//! Errors and damage of a log.

use std::path::{Path, PathBuf};

use kinfolio_common::files::is_disk_full;

use crate::apply::Refusal;
use crate::id::Height;
use crate::wire::WireError;

/// Why a log could not be read or written.
#[derive(Debug, thiserror::Error)]
pub enum StoreError {
    /// The file system failed.
    #[error("{doing} {path}: {source}", path = path.display())]
    Io {
        /// What was tried, as "could not …".
        doing: &'static str,
        /// The file or folder.
        path: PathBuf,
        /// The error of the system.
        source: std::io::Error,
    },
    /// The disk is full. Nothing that was being written counts.
    #[error("the disk with {path} is full. Free some space and try again", path = path.display())]
    DiskFull {
        /// The file that could not grow.
        path: PathBuf,
    },
    /// Bytes that differ from what was written. They may contain a vote, so they are never cut off.
    #[error("{path} is damaged at byte {offset}: {damage}", path = path.display())]
    Damaged {
        /// The file.
        path: PathBuf,
        /// Where the record starts.
        offset: u64,
        /// What is wrong.
        damage: Damage,
    },
    /// A newer version of Kinfolio wrote it, and this version must not change it.
    #[error(
        "a newer version of Kinfolio wrote {path} ({what}). Nothing was changed. To open this library, update \
        Kinfolio on this device",
        path = path.display()
    )]
    Newer {
        /// The file.
        path: PathBuf,
        /// The part that this version does not know.
        what: String,
    },
    /// A required segment is missing.
    #[error("{path} is missing", path = path.display())]
    MissingSegment {
        /// The file.
        path: PathBuf,
    },
    /// The file was replaced or changed by another program.
    #[error(
        "{path} was replaced while Kinfolio was running, for example by a backup. Nothing more is written to \
        it. Close Kinfolio, make sure that the right files are there, and start it again",
        path = path.display()
    )]
    Replaced {
        /// The file.
        path: PathBuf,
    },
    /// The log cannot be written any more in this incarnation.
    #[error("the log was closed because an earlier write to it failed. Open the library again")]
    Closed,
    /// There is a log already where a new one was to be created.
    #[error("{path} already contains a ledger", path = path.display())]
    Exists {
        /// The folder.
        path: PathBuf,
    },
}

impl StoreError {
    /// The error for the record at `offset`. An intact record with contents that this version does
    /// not know is not damaged, and must not be repaired.
    pub(crate) fn of_record(path: &Path, offset: u64, damage: Damage) -> Self {
        let path = path.to_path_buf();
        match damage {
            Damage::Meaningless(error @ WireError::Unknown { .. }) => Self::Newer {
                path,
                what: error.to_string(),
            },
            damage => Self::Damaged {
                path,
                offset,
                damage,
            },
        }
    }
}

/// How a record differs from what was written.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Damage {
    /// The head of the record does not match its checksum.
    #[error("the head of the record does not match its checksum")]
    Head,
    /// The body of the record does not match its checksum.
    #[error("the body of the record does not match its checksum")]
    Body,
    /// The file does not start as a segment of this ledger.
    #[error("the file does not start as segment {expected} of a ledger")]
    SegmentHead {
        /// The number in its name.
        expected: u32,
    },
    /// The record is incomplete, although it is not the last one.
    #[error("the record is incomplete, although other records follow it")]
    Incomplete,
    /// The bytes are intact but cannot be decoded.
    #[error("{0}")]
    Meaningless(#[from] WireError),
    /// A block that is invalid at its position.
    #[error("block {height} is not valid here: {refusal}")]
    Refused {
        /// Its height.
        height: Height,
        /// The reason.
        refusal: Refusal,
    },
    /// A decision about a block that is not in the log.
    #[error("block {height} was decided but is not in the log")]
    Undecidable {
        /// Its height.
        height: Height,
    },
    /// A seal that does not match the bytes before it.
    #[error("the seal does not match the records before it")]
    Seal,
    /// Records before the founding block.
    #[error("the log does not start with a founding block")]
    NoFounding,
}

/// An I/O error, with the action and the path. A full disk has its own variant.
pub(crate) fn io(doing: &'static str, path: &Path) -> impl FnOnce(std::io::Error) -> StoreError {
    move |source| {
        let path = path.to_path_buf();
        if is_disk_full(&source) {
            StoreError::DiskFull { path }
        } else {
            StoreError::Io {
                doing,
                path,
                source,
            }
        }
    }
}
