//! Removes what a received catalogue has left in a library's folder. Versions up to 0.5 took the catalogue from the
//! inviting device or from the backup, and compared it with the ledger only later.
//!
//! Such a catalogue is never used, because it has an older format. It is deleted when the library opens.

use kinfolio_common::files::{self, ignore_missing};
use kinfolio_core::error::{IoContext, Result};
use kinfolio_core::folder::layout::Layout;
use kinfolio_node::IDENTITY_FOLDER;

use super::old_files;

/// Exists if the received catalogue did not agree with the ledger.
const FOUND_FALSE: &str = "catalog.false";

pub(super) fn remove(layout: &Layout) -> Result<()> {
    // The catalogue's height is that of the ledger when this device joined, unless the catalogue was false.
    let height = layout.root().join(IDENTITY_FOLDER).join("has-seen");
    let moved = if layout.root().join(FOUND_FALSE).exists() {
        files::remove_file(&height)
    } else {
        files::rename(&height, height.with_file_name("joined-at"))
    };
    ignore_missing(moved).doing("move", &height)?;
    [FOUND_FALSE, "bucket-checkpoint", "bucket-checkpoint.card"]
        .into_iter()
        .try_for_each(|name| old_files::remove(layout, name))
}
