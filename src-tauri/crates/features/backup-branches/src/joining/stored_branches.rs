//! Lists the branches in a backup, and works out for each branch which of its blocks this device's chain lacks.
//! `reading.rs` then reads those blocks. This module sends no requests.
//!
//! For example, a PC was restored at block 5 and has its own epoch since, while the old PC went on to block 9. Seen
//! from the restored PC, the first branch is shared up to block 5, and its blocks from 6 on are foreign.

use kinfolio_node::{EpochId, Height};

use crate::{BranchRange, Entries, Entry, EntryKind};

/// A branch in the backup, and how it relates to this device's chain.
#[derive(Clone, Debug)]
pub struct StoredBranch {
    /// The id and the first block of the branch. The range is always open.
    pub range: BranchRange,
    /// The branch from which this branch starts. `None` if that is the first branch, and for the first branch itself.
    pub parent: Option<EpochId>,
    /// The epoch for which the edits on the branch are signed. A fork has the epoch of its parent.
    pub(super) epoch: EpochId,
    /// The entry about the start of the epoch. `None` for a fork and for the first branch.
    pub(super) entry: Option<Entry>,
    /// The first block of the branch that this device's chain lacks. `None` for the branch that the chain is on now.
    pub first_foreign: Option<Height>,
    /// The last block that is an ancestor of both the branch and this device's tip.
    pub(super) shared: Height,
}

/// All branches of the household whose founding epoch is `first`, ordered by their first block.
///
/// This device's chain consists of the ranges `own`, up to `tip`. If `own` is empty, a restore has founded a new
/// household because the first block is lost. The branches of any household count then.
pub(super) fn list(
    entries: &Entries,
    first: EpochId,
    own: &[BranchRange],
    tip: Height,
) -> Vec<StoredBranch> {
    let is_ours = |household: &str| own.is_empty() || household == first.to_string();
    let epochs = entries
        .epochs
        .iter()
        .filter(|entry| is_ours(&entry.household));
    let epochs = epochs.filter_map(|entry| {
        let EntryKind::EpochStart { parent, fork, .. } = &entry.kind else {
            return None;
        };
        let parent_id = parent.as_ref().and_then(|parent| parent.parse().ok());
        Some((entry.epoch.parse().ok()?, parent_id, *fork, Some(entry)))
    });
    let forks = entries.forks.iter();
    let forks = forks.filter(|fork| is_ours(&fork.household.to_string()));
    let forks = forks.map(|fork| (fork.id(), fork.parent, fork.fork, None));
    let mut starts: Vec<_> = epochs.chain(forks).collect();
    starts.sort_by_key(|&(_, _, fork, _)| fork);

    let mut branches = Vec::<StoredBranch>::new();
    let starts = starts.into_iter();
    let starts =
        starts.map(|(id, parent_id, fork, entry)| (Some(id), parent_id, Some(fork), entry));
    // The first branch has no entry, so it is put in front.
    for (id, parent_id, fork, entry) in [(None, None, None, None)].into_iter().chain(starts) {
        // Several entries can describe one branch.
        if branches.iter().any(|branch| branch.id() == id) {
            continue;
        }
        let parent = branches.iter().find(|branch| branch.id() == parent_id);
        let from = fork.map_or(0, |fork| fork.saturating_add(1));
        let (first_foreign, shared) = match own.iter().find(|range| range.branch == id) {
            Some(range) => (range.to.map(|to| to + 1), range.to.unwrap_or(tip)),
            None => {
                let parent_shared = parent.map_or(tip, |parent| parent.shared);
                (Some(from), parent_shared.min(fork.unwrap_or(0)))
            }
        };
        branches.push(StoredBranch {
            range: BranchRange {
                branch: id,
                from,
                to: None,
            },
            parent: parent_id,
            epoch: match entry {
                Some(_) => id.unwrap_or(first),
                None => parent.map_or(first, |parent| parent.epoch),
            },
            entry: entry.cloned(),
            first_foreign,
            shared,
        });
    }
    branches
}

impl StoredBranch {
    /// The id of the branch. `None` for the first branch.
    pub fn id(&self) -> Option<EpochId> {
        self.range.branch
    }

    /// Whether a device that was restored from the backup started the branch.
    pub fn is_restored(&self) -> bool {
        let kind = self.entry.as_ref().map(|entry| &entry.kind);
        matches!(kind, Some(EntryKind::EpochStart { restored: true, .. }))
    }

    /// Whether the device that started the epoch has left it, or another epoch continues it. False if it is no epoch.
    pub(super) fn has_ended(&self, entries: &Entries) -> bool {
        let Some(Entry {
            epoch,
            kind: EntryKind::EpochStart { by, .. },
            ..
        }) = &self.entry
        else {
            return false;
        };
        entries.epochs.iter().any(|other| match &other.kind {
            EntryKind::EpochStart { parent, .. } => parent.as_ref() == Some(epoch),
            EntryKind::Left => other.epoch == *epoch && other.device == *by,
            EntryKind::Confirmed { .. } | EntryKind::Newer(_) => false,
        })
    }
}
