//! Scans decided blocks for `Downloads`: finds the edits that add a file, and checks whether this device has that file.

use kinfolio_catalog::{FileHash, LibraryEdit, edits_by_device};
use kinfolio_core::error::Result;
use kinfolio_node::Block;

use super::{DownloadKind, Missing};
use crate::Replication;

/// The result of scanning a range of blocks.
#[derive(Default)]
pub(super) struct BlockScan {
    pub(super) missing: Vec<(FileHash, Missing)>,
    /// The number of files that are already on this device.
    pub(super) present_count: u64,
    /// Whether another device has written any of these edits.
    pub(super) has_photos_of_others: bool,
}

impl BlockScan {
    /// Adds the files of one block to the result.
    pub(super) fn add_block(
        &mut self,
        replication: &Replication,
        kind: DownloadKind,
        block: &Block,
    ) -> Result<()> {
        let this_device = replication.device();
        let view = replication.projection().view();
        for (added_by, edit) in edits_by_device(block) {
            let (id, thumbhash) = match edit {
                LibraryEdit::PhotoAdded(photo) => (photo.id, photo.metadata.thumbhash),
                // Some photos, such as HEIC files, get their previews later, with an edit of their own.
                LibraryEdit::Drawn(id, drawing)
                    if kind == DownloadKind::Previews && view.contains(&id)? =>
                {
                    (id, drawing.thumbhash)
                }
                // A version that was skipped because nobody needed it may have become the current one again.
                LibraryEdit::FileChanged(change)
                    if kind == DownloadKind::Originals && change.file != change.earlier =>
                {
                    (change.file, Vec::new())
                }
                _ => continue,
            };
            self.has_photos_of_others |= added_by != this_device;
            if kind.is_here(replication, &id, &thumbhash)
                || kind.is_in_place(&view, this_device, &id)?
            {
                self.present_count += 1;
                continue;
            }
            let missing = Missing {
                height: block.height(),
                added_by,
                failure: None,
            };
            self.missing.push((id, missing));
        }
        Ok(())
    }
}
