//! Removes what checkpoints have left in a library's folder. A *checkpoint* was a copy of the catalogue, which versions
//! up to 0.5 took from the inviting device or from the backup, and compared with the ledger only later.

use std::path::Path;

use kinfolio_common::files;
use kinfolio_node::IDENTITY_FOLDER;

use crate::error::{IoContext, Result};
use crate::folder::layout::Layout;

/// Deletes a catalogue that was never compared with the ledger, so that it is rebuilt, and the other files of
/// checkpoints. It can be interrupted and repeated. The library must be locked, and its ledger not open yet.
pub(crate) fn remove_old_checkpoints(layout: &Layout) -> Result<()> {
    let root = layout.root();
    let catalog = layout.catalog();
    let found_false = root.join("catalog.false");
    // A forged catalogue could call a photo purged, and so make this device delete the original. The marker `unproven`
    // is in the catalogue's folder, so the database goes first and can never be left without its marker.
    if catalog.join("unproven").exists() || found_false.exists() {
        for path in [layout.index(), catalog.join("catalog.redb"), catalog] {
            remove(&path)?;
        }
    }
    // The checkpoint's height is that of the ledger when this device joined, unless the checkpoint was false.
    let height = root.join(IDENTITY_FOLDER).join("has-seen");
    if found_false.exists() {
        remove(&height)?;
    } else if height.exists() {
        files::rename(&height, height.with_file_name("joined-at")).doing("rename", &height)?;
    }
    let leftovers = [
        "catalog.false",
        "catalog/proof",
        "catalog/received.redb",
        "bucket-checkpoint",
        "bucket-checkpoint.card",
    ];
    leftovers
        .into_iter()
        .try_for_each(|name| remove(&root.join(name)))
}

/// Deletes a file or a folder if it exists.
fn remove(path: &Path) -> Result<()> {
    if path.is_dir() {
        files::remove_dir_all(path).doing("remove", path)
    } else if path.exists() {
        files::remove_file(path).doing("remove", path)
    } else {
        Ok(())
    }
}
