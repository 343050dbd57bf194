//! Saves the block up to which no file is missing on this device. After a restart, a `Downloads` worker scans only the
//! blocks above it.
//!
//! The file has the block's height and hash. The hash shows whether the ledger has switched to another branch since,
//! whose blocks at the same heights have other photos.

use std::path::PathBuf;

use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_node::Node;
use kinfolio_node::{BlockHash, Height};

use super::DownloadKind;
use crate::Replication;

/// The height and the hash of the saved block. The result is the founding block if none is saved, or if the chain now
/// has another block at that height.
pub(super) fn read_complete_height(
    replication: &Replication,
    kind: DownloadKind,
) -> (Height, Option<BlockHash>) {
    let text = StateFile::text(path(replication.layout(), kind))
        .read_cache()
        .unwrap_or_default();
    let saved = text.trim().split_once(' ').and_then(|(height, hash)| {
        let saved = (height.parse().ok()?, hash.parse().ok()?);
        Some((saved.0, Some(saved.1)))
    });
    saved
        // A block that cannot be read now proves nothing. `Downloads::has_new_history` judges that case.
        .filter(|&(height, hash)| {
            hash_at(replication.node(), height)
                .is_none_or(|current_hash| Some(current_hash) == hash)
        })
        .unwrap_or_else(|| (0, hash_at(replication.node(), 0)))
}

/// The hash of the block at `height`. `None` if there is no such block or it cannot be read.
pub(super) fn hash_at(node: &Node, height: Height) -> Option<BlockHash> {
    let block = node.block(height).ok().flatten();
    block.map(|block| block.hash())
}

/// Saves the block. A failure is only logged, because its loss only means that some blocks are scanned again.
pub(super) fn write_complete_height(
    replication: &Replication,
    kind: DownloadKind,
    height: Height,
    hash: Option<BlockHash>,
) {
    let path = path(replication.layout(), kind);
    let hash = hash.map_or_else(String::new, |hash| hash.to_string());
    let text = format!("{height} {hash}\n");
    StateFile::text(path).write_cache(&text);
}

fn path(layout: &Layout, kind: DownloadKind) -> PathBuf {
    layout.downloaded(match kind {
        DownloadKind::Previews => "previews",
        DownloadKind::Originals => "originals",
    })
}
