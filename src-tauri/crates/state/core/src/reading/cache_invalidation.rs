//! Tells a reader that keeps something for each photo in memory which ones to read again.

use std::collections::BTreeSet;

use kinfolio_catalog::{Cursor, FileHash, View};
use kinfolio_node::BlockHash;

use crate::Core;
use crate::error::Result;

/// How far a reader has come. The default is before everything.
#[derive(Clone, Default)]
pub struct Position {
    cursor: Cursor,
    /// The hash of the block at the cursor.
    block: Option<BlockHash>,
    /// Pending edits can be dropped without leaving a trace.
    pending: Vec<FileHash>,
}

/// What has changed since a [`Position`].
pub struct Changed {
    /// Whether these are all photos, so that any other is gone: at first, and if the ledger has another history.
    pub is_all: bool,
    /// The changed files, and those that may belong to them.
    pub files: Vec<FileHash>,
    /// The position after them.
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
        if next.cursor.pending.is_none() || !view.continues(next.cursor)? {
            files.append(&mut next.pending);
        }
        let (pending, _) = view.pending_changes(next.cursor, usize::MAX)?;
        files.extend(&pending);
        next.pending.extend(pending);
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
