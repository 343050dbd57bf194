//! The values that a replay passes to the tables and gets from them.

use kinfolio_chain::Height;
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::LabelRename;
use kinfolio_edits::merge::Stamp;

/// The position of an edit: its block's height, and its index in that block. Each pending batch has a height of its
/// own, above all blocks.
pub(super) type EditPosition = (Height, u32);

/// One edit of an action: its position, and the photo that it added, or `None` if it changed photos.
pub(super) type Step = (EditPosition, Option<FileHash>);

/// An edit that renamed a label: its position, author and content.
pub(super) type Moved = (EditPosition, Stamp, LabelRename);

/// Result of a device's check of its originals.
pub(super) struct Verified {
    /// The first block whose originals were checked.
    pub(super) from: Height,
    /// The last block whose originals were checked.
    pub(super) height: Height,
    /// When the check finished, in Unix milliseconds.
    pub(super) verified_ms: i64,
    /// Originals that were missing or damaged.
    pub(super) missing: Vec<FileHash>,
    /// Whether this continues the list of the previous edit.
    pub(super) more: bool,
}
