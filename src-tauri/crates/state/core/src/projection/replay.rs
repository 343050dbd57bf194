//! Applies the blocks of the chain to a catalogue. The blocks are read in steps of bounded size, so that replaying a
//! ledger of many years needs little memory. Opening a library and each later update both use this.

use kinfolio_catalog::{Catalog, FileHash, LibraryEdit, edits_by_device};
use kinfolio_node::{Batch, Block, Node};

use crate::error::{LibraryError, Result};
use crate::event::PHOTOS_NAMED_MAX;

/// Most blocks that are read into memory at once.
const BLOCKS_PER_STEP: usize = 64;

/// No further blocks or batches are read into memory once a step has this many bytes.
pub(crate) const BYTES_PER_STEP: usize = 8 << 20;

/// How far a replay has come.
pub(crate) enum Replayed {
    /// The blocks up to this height are applied, but nobody sees them yet.
    UpTo(u64),
    /// The catalogue shows more blocks.
    Committed,
}

/// Applies all blocks that `catalog` does not have yet, and reports the progress. Returns the photos that changed. That
/// list is cut to one more than [`PHOTOS_NAMED_MAX`], which tells the caller that there were too many to name.
///
/// A device that has joined at the height `goal` must not show a photo that a later block hides. So it applies nothing
/// before it has the blocks up to there, and if one of them hides a photo, it applies them all at once.
pub(crate) fn catch_up(
    node: &Node,
    catalog: &Catalog,
    goal: Option<u64>,
    mut report: impl FnMut(Replayed) -> Result<()>,
) -> Result<Vec<FileHash>> {
    let mut changed = Vec::new();
    let first_commit = match goal.filter(|goal| catalog.height() < Some(*goal)) {
        Some(goal) if node.tip().height < goal => return Ok(changed),
        Some(goal) if hides_a_photo(node, goal)? => goal,
        _ => 0,
    };
    loop {
        let next = catalog.height().map_or(0, |height| height + 1);
        // Blocks that come later wait for the next transaction, so that this one is shown soon.
        let mut last = node.tip().height;
        if goal.is_some() {
            // A person is waiting for the first photos, so the first transactions are small.
            last = last.min(first_commit.max(4 * next));
        }
        let mut blocks = next_blocks(node, next, last)?;
        if blocks.is_empty() {
            return Ok(changed);
        }
        let mut update = catalog.update()?;
        while !blocks.is_empty() {
            update.blocks(&std::mem::take(&mut blocks))?;
            report(Replayed::UpTo(update.next_height() - 1))?;
            if !update.is_full() || update.next_height() <= first_commit {
                blocks = next_blocks(node, update.next_height(), last)?;
            }
        }
        changed.extend(update.commit()?.changed);
        changed.truncate(PHOTOS_NAMED_MAX + 1);
        report(Replayed::Committed)?;
    }
}

/// Whether any edit up to the height `to` hides a photo.
fn hides_a_photo(node: &Node, to: u64) -> Result<bool> {
    let hides = |(_, edit)| match edit {
        LibraryEdit::PhotoAdded(photo) => photo.hidden,
        LibraryEdit::Change { change, .. } | LibraryEdit::Found { change, .. } => {
            change.hidden == Some(true)
        }
        _ => false,
    };
    for height in 0..=to {
        let block = node.block(height).map_err(LibraryError::Node)?;
        if block.iter().flat_map(edits_by_device).any(hides) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Reads blocks from the height `from` on, up to and including `to`, but no more than one step may hold.
pub fn next_blocks(node: &Node, from: u64, to: u64) -> Result<Vec<Block>> {
    let mut blocks = Vec::new();
    let mut bytes = 0;
    for height in (from..=to).take(BLOCKS_PER_STEP) {
        let Some(block) = node.block(height).map_err(LibraryError::Node)? else {
            break;
        };
        bytes += block
            .batches()
            .iter()
            .map(Batch::encoded_len)
            .sum::<usize>();
        blocks.push(block);
        if bytes >= BYTES_PER_STEP {
            break;
        }
    }
    Ok(blocks)
}
