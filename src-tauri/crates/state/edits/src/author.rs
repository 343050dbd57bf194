//! Who wrote an edit, where it is in the ledger, and which other edits its author had seen. All merge rules build on
//! this.

use kinfolio_chain::{DeviceId, EditId, Height, Incarnation};
use serde::{Deserialize, Serialize};

use crate::ids::{ActionId, ActionName};
use crate::label::{LabelKind, LabelRename};
use crate::rules::MergeRules;

/// The height of the first pending batch. The others follow it, and no chain ever reaches it.
pub const PENDING: Height = 1 << 40;

/// An edit's id and position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stamp {
    pub(crate) device: [u8; 16],
    pub(crate) counter: u64,
    pub(crate) nonce: u64,
    pub(crate) seq: u64,
    /// The height of its block.
    pub height: Height,
    /// Its index in that block.
    pub index: u32,
}

impl Stamp {
    /// The stamp of the first edit of a block. [`Stamp::at`] gives those of the others.
    pub fn new(edit: EditId, height: Height) -> Stamp {
        Stamp {
            device: edit.device.0,
            counter: edit.incarnation.counter,
            nonce: edit.incarnation.nonce,
            seq: edit.seq,
            height,
            index: 0,
        }
    }

    /// The same edit with this index in its block.
    pub fn at(self, index: u32) -> Stamp {
        Stamp { index, ..self }
    }

    /// Its height and index, which are in the ledger's order.
    pub fn position(&self) -> (Height, u32) {
        (self.height, self.index)
    }

    /// The edit's id.
    pub fn edit(&self) -> EditId {
        EditId {
            device: DeviceId(self.device),
            incarnation: Incarnation {
                counter: self.counter,
                nonce: self.nonce,
            },
            seq: self.seq,
        }
    }

    /// The block that contains the edit; `None` while it is pending.
    pub fn block(&self) -> Option<Height> {
        (self.height < PENDING).then_some(self.height)
    }

    /// Whether the author of this edit, who had seen `seen`, had seen another edit.
    pub fn has_seen(&self, seen: &Seen, other: &Stamp) -> bool {
        let edit = other.edit();
        other.height <= seen.height
            || edit != self.edit() && edit.is_at_or_before(&self.edit())
            || seen
                .pending
                .iter()
                .any(|last| edit.is_at_or_before(&last.edit()))
    }

    /// The name that a label in this edit has after the renames that its author had not seen; `None` if it was removed.
    pub(crate) fn name_now(
        &self,
        seen: &Seen,
        list: LabelKind,
        name: &str,
        renames: &Renames,
    ) -> Option<String> {
        let mut name = name;
        for (by, rename) in renames {
            if rename.list == list && rename.from == name && !self.has_seen(seen, by) {
                name = rename.to.as_deref()?;
            }
        }
        Some(name.to_owned())
    }
}

/// What the author of an edit had seen, besides its own earlier edits.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seen {
    /// The chain up to this height.
    pub height: Height,
    /// The edits of other devices up to these, which were pending then.
    pending: Vec<Stamp>,
}

impl Seen {
    /// The chain up to `height`, and these pending edits.
    pub fn new(height: Height, pending: &[EditId]) -> Seen {
        Seen {
            height: height.min(PENDING - 1),
            pending: pending.iter().map(|&edit| Stamp::new(edit, 0)).collect(),
        }
    }

    /// Whether it names any pending edits.
    pub fn has_pending(&self) -> bool {
        !self.pending.is_empty()
    }
}

/// The author of an edit, and what it had seen when it wrote the edit.
#[derive(Clone, Debug)]
pub struct Author {
    /// The edit.
    pub stamp: Stamp,
    /// What the author had seen.
    pub seen: Seen,
    /// The rules by which the edit is merged.
    pub rules: MergeRules,
    /// When a person made the change, in Unix milliseconds. `None` where the ledger's order counts instead.
    pub written_ms: Option<i64>,
}

impl Author {
    /// One of this author's actions.
    pub fn action(&self, action: ActionId) -> ActionName {
        let device = DeviceId(self.stamp.device);
        ActionName { device, action }
    }

    /// Whether the author had seen another edit.
    pub fn has_seen(&self, stamp: &Stamp) -> bool {
        self.stamp.has_seen(&self.seen, stamp)
    }
}

/// The renames and removals of labels that were not undone, in chain order.
pub type Renames = [(Stamp, LabelRename)];
