//! The progress of something that follows the chain, and what blocks it.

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
    /// The height that it shows. `None` if it shows nothing yet.
    pub(crate) height: Option<u64>,
    /// The revision that it shows. Pending edits create new ones at the same height.
    pub(crate) revision: Revision,
    /// What blocks it at the moment.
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
    pub fn held_up(&self, error: &LibraryError, root: &Path) -> Self {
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
    /// Whether a full disk blocks it.
    pub(crate) fn is_out_of_room(&self) -> bool {
        matches!(self.trouble, Some(Trouble::DiskFull))
    }
}

/// Whether the disk is full.
fn has_no_room(root: &Path) -> bool {
    let probe = root.join(".room");
    let written = std::fs::write(&probe, [0; PROBE_BYTES]);
    // If the file could not be created, there is nothing to delete.
    let _ = files::remove_file(&probe);
    written.is_err_and(|error| is_disk_full(&error))
}

/// Waits until `what` is `there`. Returns an error while it is blocked.
pub async fn wait_for(
    mut followed: watch::Receiver<Followed>,
    there: impl Fn(&Followed) -> bool,
    what: &'static str,
    root: &Path,
) -> Result<()> {
    let now = followed
        .wait_for(|now| there(now) || now.trouble.is_some())
        .await
        .map_err(|_| LibraryError::Closing)?;
    match &now.trouble {
        Some(_) if there(&now) => Ok(()),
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
