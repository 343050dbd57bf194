//! [`Followed`] says how far the catalogue or the index has followed the ledger, and which error stops it.
//!
//! Tasks wait on this value until their change appears. The error is part of the value so that they fail with the
//! reason, such as a full disk, instead of waiting for ever.

use std::path::Path;
use std::sync::Arc;

use kinfolio_catalog::{Revision, View};
use kinfolio_common::files::{self, is_disk_full};
use tokio::sync::watch;

use crate::error::{Code, LibraryError, Result};

/// More disk space than the smallest step of a follower needs.
const PROBE_BYTES: usize = 256 << 10;

/// The progress of a follower of the chain.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Followed {
    /// The height that the follower shows. `None` if it shows nothing yet.
    pub(crate) height: Option<u64>,
    /// The revision that the follower shows. Pending edits create new revisions at the same height.
    pub(crate) revision: Revision,
    /// The error that blocks the follower at the moment.
    trouble: Option<Trouble>,
}

#[derive(Clone, Debug, PartialEq)]
enum Trouble {
    DiskFull,
    Other(Arc<str>),
}

impl Followed {
    /// The progress of a follower that shows this view.
    pub(crate) fn at(view: &View) -> Self {
        Self {
            height: Some(view.height().unwrap_or(0)),
            revision: view.revision(),
            trouble: None,
        }
    }

    /// The same progress, but blocked by `error`, in the library at `root`.
    pub fn blocked_by(&self, error: &LibraryError, root: &Path) -> Self {
        // A thread that dies because of a full disk does not report the cause.
        let full = error.code() == Code::DiskFull || has_no_room(root);
        let trouble = if full {
            Trouble::DiskFull
        } else {
            Trouble::Other(error.to_string().into())
        };
        Self {
            height: self.height,
            revision: self.revision,
            trouble: Some(trouble),
        }
    }
}

impl Followed {
    /// Whether a full disk blocks the follower.
    pub(crate) fn is_out_of_room(&self) -> bool {
        matches!(self.trouble, Some(Trouble::DiskFull))
    }
}

/// Finds out whether the library's disk is full, by writing a temporary file.
fn has_no_room(root: &Path) -> bool {
    let probe = root.join(".room");
    let written = std::fs::write(&probe, [0; PROBE_BYTES]);
    // If the file could not be created, there is nothing to delete.
    let _ = files::remove_file(&probe);
    written.is_err_and(|error| is_disk_full(&error))
}

/// Waits until a follower's progress satisfies `is_reached`, and fails if the follower is blocked before that. `what`
/// names the follower in the error.
pub async fn wait_for(
    mut followed: watch::Receiver<Followed>,
    is_reached: impl Fn(&Followed) -> bool,
    what: &'static str,
    root: &Path,
) -> Result<()> {
    let now = followed
        .wait_for(|now| is_reached(now) || now.trouble.is_some())
        .await
        .map_err(|_| LibraryError::Closing)?;
    match &now.trouble {
        Some(_) if is_reached(&now) => Ok(()),
        None => Ok(()),
        Some(Trouble::DiskFull) => Err(LibraryError::BehindFull {
            what,
            recorded: None,
            path: root.to_path_buf(),
        }),
        Some(Trouble::Other(why)) => Err(LibraryError::Behind {
            what,
            recorded: None,
            why: why.to_string(),
        }),
    }
}
