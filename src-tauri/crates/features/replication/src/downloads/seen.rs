//! Finds the files that blocks have added and that are missing here.

use kinfolio_catalog::{FileHash, LibraryEdit, edits_by_device};
use kinfolio_core::error::Result;
use kinfolio_node::Block;

use super::{DownloadKind, Missing};
use crate::Replication;

/// The photos in a range of blocks, and which of their files are here.
#[derive(Default)]
pub(super) struct Seen {
    pub(super) missing: Vec<(FileHash, Missing)>,
    pub(super) here: u64,
    /// Whether other devices have added any.
    pub(super) others: bool,
}

impl Seen {
    pub(super) fn look_at(
        &mut self,
        replication: &Replication,
        what: DownloadKind,
        block: &Block,
    ) -> Result<()> {
        let here = replication.device();
        let view = replication.projection().view();
        for (added_by, edit) in edits_by_device(block) {
            let (id, thumbhash) = match edit {
                LibraryEdit::PhotoAdded(photo) => (photo.id, photo.metadata.thumbhash),
                LibraryEdit::Drawn(id, drawing)
                    if what == DownloadKind::Previews && view.contains(&id)? =>
                {
                    (id, drawing.thumbhash)
                }
                // A version that nobody needed may be back.
                LibraryEdit::FileChanged(change)
                    if what == DownloadKind::Originals && change.file != change.earlier =>
                {
                    (change.file, Vec::new())
                }
                _ => continue,
            };
            self.others |= added_by != here;
            if what.is_here(replication, &id, &thumbhash) || what.is_in_place(&view, here, &id)? {
                self.here += 1;
                continue;
            }
            let one = Missing {
                height: block.height(),
                added_by,
                why: None,
            };
            self.missing.push((id, one));
        }
        Ok(())
    }
}
