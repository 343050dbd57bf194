//! Which version of a photo is read when no device and no backup has the one that was asked for.

use kinfolio_catalog::{FileHash, RecordedCopies, View};

use crate::Core;
use crate::error::Result;

/// The file itself, or the version that takes its place. It blocks.
///
/// A version that a backup has is never replaced, because its id is the hash of its bytes. For example, devices that
/// keep originals on demand leave the first version of a tagged photo only in the backup, and read it from there.
pub fn available_version(core: &Core, view: &View, id: FileHash) -> Result<FileHash> {
    if view.count_other_versions()? == 0 || core.stores().originals.holds(&id) {
        return Ok(id);
    }
    let copies = recorded(core, view, &id)?;
    Ok(copies
        .substitute
        .filter(|_| !copies.is_anywhere())
        .unwrap_or(id))
}

/// Whether a device that keeps all originals can do without this one. A restore takes all that the backup has.
pub fn is_skipped(core: &Core, view: &View, id: &FileHash) -> Result<bool> {
    if view.count_other_versions()? == 0 {
        return Ok(false);
    }
    let copies = recorded(core, view, id)?;
    Ok(copies.is_needless() && (copies.buckets.is_empty() || !core.node().is_restored()))
}

/// A restored device assumes that the other members are lost.
fn recorded(core: &Core, view: &View, id: &FileHash) -> Result<RecordedCopies> {
    Ok(if core.node().is_restored() {
        view.recorded_copies(id, &[])?
    } else {
        view.copies_in_household(id)?
    })
}
