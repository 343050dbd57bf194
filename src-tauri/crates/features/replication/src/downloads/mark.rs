//! Saves up to which block nothing is missing.

use std::path::PathBuf;

use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_node::Node;
use kinfolio_node::{BlockHash, Height};

use super::DownloadKind;
use crate::Replication;

/// The last block up to which nothing was missing, with its hash. Starts at the founding block if
/// there is no such record, or if the chain now has another block there.
pub(super) fn read_mark(
    replication: &Replication,
    what: DownloadKind,
) -> (Height, Option<BlockHash>) {
    let text = StateFile::text(path(replication.layout(), what))
        .read_cache()
        .unwrap_or_default();
    let noted = text.trim().split_once(' ').and_then(|(height, hash)| {
        let noted = (height.parse().ok()?, hash.parse().ok()?);
        Some((noted.0, Some(noted.1)))
    });
    noted
        .filter(|&(height, hash)| {
            hash_at(replication.node(), height).is_none_or(|now| Some(now) == hash)
        })
        .unwrap_or_else(|| (0, hash_at(replication.node(), 0)))
}

/// The hash of the block at `height`. `None` if there is no such block or it cannot be read.
pub(super) fn hash_at(node: &Node, height: Height) -> Option<BlockHash> {
    let block = node.block(height).ok().flatten();
    block.map(|block| block.hash())
}

/// If the mark is lost, some blocks are only checked again.
pub(super) fn write_mark(
    replication: &Replication,
    what: DownloadKind,
    mark: Height,
    hash: Option<BlockHash>,
) {
    let path = path(replication.layout(), what);
    let hash = hash.map_or_else(String::new, |hash| hash.to_string());
    let text = format!("{mark} {hash}\n");
    StateFile::text(path).write_cache(&text);
}

fn path(layout: &Layout, what: DownloadKind) -> PathBuf {
    layout.downloaded(match what {
        DownloadKind::Previews => "previews",
        DownloadKind::Originals => "originals",
    })
}
