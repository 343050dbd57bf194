//! Tells a cache with an entry for each photo which entries to read again. Tidy up and the updated folders of exports
//! use it, so that one new tag does not make them read the whole library.
//!
//! The cache keeps a [`Position`], and asks it for the changes up to the current view. These include pending edits, and
//! the photos whose pending edits were dropped.

use std::collections::BTreeSet;

use kinfolio_catalog::{Cursor, FileHash, View};
use kinfolio_node::BlockHash;

use crate::Core;
use crate::error::Result;

/// How far a cache has followed the library. The default is before the first block.
#[derive(Clone, Default)]
pub struct Position {
    cursor: Cursor,
    /// The hash of the block at the cursor. It differs if the ledger has changed to another branch.
    block: Option<BlockHash>,
    /// The photos that the pending edits up to the cursor have changed. A pending edit can be dropped without a trace
    /// in the catalogue, so the position has to remember them.
    pending: Vec<FileHash>,
}

/// What has changed since a [`Position`].
pub struct Changed {
    /// Whether `files` lists the whole library, so that the cache must drop all other entries. That happens at the
    /// first call, and after the ledger has changed to another branch.
    pub is_all: bool,
    /// The changed files, and those that may belong to them.
    pub files: Vec<FileHash>,
    /// The position for the next call.
    pub next: Position,
}

impl Position {
    /// Lists the changes up to a view. It blocks.
    pub fn changes(&self, core: &Core, view: &View) -> Result<Changed> {
        let hash_at = |cursor: Cursor| Some(core.node().block(cursor.height?).ok()??.hash());
        let is_all = self.cursor.height.is_none()
            || self.cursor.height > view.height()
            || hash_at(self.cursor) != self.block;
        let mut next = if is_all {
            Self::default()
        } else {
            self.clone()
        };
        let mut files = Vec::new();
        if next.cursor.height != view.height() {
            files = view
                .snapshot()
                .changed_since(next.cursor.height, usize::MAX)?
                .0;
            next.cursor.pending = None;
        }
        // The pending edits were decided, reordered or dropped, so their photos are read again.
        if next.cursor.pending.is_none() || !view.continues(next.cursor)? {
            files.append(&mut next.pending);
        }
        let (pending, _) = view.pending_changes(next.cursor, usize::MAX)?;
        files.extend(&pending);
        next.pending.extend(pending);
        // A change of one file can also hide a copy of its picture, or move a file to another photo.
        if !is_all {
            let mut related: BTreeSet<_> = view.alike_files(&files)?;
            for id in &files {
                related.extend(view.files_of_photo(id)?.into_iter().chain([*id]));
            }
            files = related.into_iter().collect();
        }
        (next.cursor, next.block) = (view.cursor(), hash_at(view.cursor()));
        Ok(Changed {
            is_all,
            files,
            next,
        })
    }
}
