//! The branches in a backup, seen from one chain: which of their blocks it lacks.

use kinfolio_node::{EpochId, Height};

use crate::{Entries, Entry, Part, What};

/// A branch in the backup.
#[derive(Clone, Debug)]
pub struct Line {
    /// Its place in the backup.
    pub part: Part,
    /// The branch that it leaves.
    pub before: Option<EpochId>,
    /// The epoch for which its edits are signed.
    pub(super) epoch: EpochId,
    /// The entry of the device that started it, if it is an epoch.
    pub(super) entry: Option<Entry>,
    /// Its first block that the own chain lacks. `None` for the branch that the own chain continues.
    pub first_other: Option<Height>,
    /// The last block that leads both to it and to the own tip.
    pub(super) shared: Height,
}

/// All branches of the household whose first epoch is `first`, each after the one that it leaves. The own chain has
/// these parts up to `tip`. Without parts it shares nothing with the backup, so any household counts.
pub(super) fn all(entries: &Entries, first: EpochId, own: &[Part], tip: Height) -> Vec<Line> {
    let is_ours = |household: &str| own.is_empty() || household == first.to_string();
    let epochs = entries.all.iter().filter(|one| is_ours(&one.household));
    let epochs = epochs.filter_map(|entry| {
        let What::EpochStart { before, fork, .. } = &entry.what else {
            return None;
        };
        let before = before.as_ref().and_then(|before| before.parse().ok());
        Some((entry.epoch.parse().ok()?, before, *fork, Some(entry)))
    });
    let forks = entries.forks.iter();
    let forks = forks.filter(|one| is_ours(&one.household.to_string()));
    let forks = forks.map(|one| (one.id(), one.line, one.fork, None));
    let mut begun: Vec<_> = epochs.chain(forks).collect();
    begun.sort_by_key(|&(_, _, fork, _)| fork);

    let mut lines = Vec::<Line>::new();
    let begun = begun.into_iter();
    let begun = begun.map(|(id, before, fork, entry)| (Some(id), before, Some(fork), entry));
    for (id, before, fork, entry) in [(None, None, None, None)].into_iter().chain(begun) {
        if lines.iter().any(|one| one.part.line == id) {
            continue;
        }
        let parent = lines.iter().find(|one| one.part.line == before);
        let from = fork.map_or(0, |fork| fork.saturating_add(1));
        let (first_other, shared) = match own.iter().find(|part| part.line == id) {
            Some(part) => (part.to.map(|to| to + 1), part.to.unwrap_or(tip)),
            None => {
                let below = parent.map_or(tip, |parent| parent.shared);
                (Some(from), below.min(fork.unwrap_or(0)))
            }
        };
        lines.push(Line {
            part: Part {
                line: id,
                from,
                to: None,
            },
            before,
            epoch: match entry {
                Some(_) => id.unwrap_or(first),
                None => parent.map_or(first, |parent| parent.epoch),
            },
            entry: entry.cloned(),
            first_other,
            shared,
        });
    }
    lines
}

impl Line {
    /// Whether a device that was restored from the backup started it.
    pub fn is_restored(&self) -> bool {
        let what = self.entry.as_ref().map(|entry| &entry.what);
        matches!(what, Some(What::EpochStart { restored: true, .. }))
    }

    /// Whether the device that started it has left it, or another epoch continues it.
    pub(super) fn has_ended(&self, entries: &Entries) -> bool {
        let Some(Entry {
            epoch,
            what: What::EpochStart { by, .. },
            ..
        }) = &self.entry
        else {
            return false;
        };
        entries.all.iter().any(|one| match &one.what {
            What::EpochStart { before, .. } => before.as_ref() == Some(epoch),
            What::Left => one.epoch == *epoch && one.device == *by,
            What::Confirmed { .. } | What::Newer(_) => false,
        })
    }
}
