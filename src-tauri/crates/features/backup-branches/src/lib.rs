//! The ledger as a backup stores it: which branches the backup holds, and which branch a restore follows. The crate
//! `backup` is the only caller. This crate starts no workers and knows nothing about originals.
//!
//! A household usually has one branch. A second branch starts when a device continues without the others, for example a
//! spare PC that was restored while the old PC is still in use. Both PCs then write different blocks at the same
//! heights, so each branch has its own folder of segments. Numbered entries, each created once, list the branches
//! (`entries.rs`). A device that has only the backup can therefore find all of them.
//!
//! [`newest_branch`] chooses the branch for a restore by these rules:
//!
//! - The branch with the most epochs wins. Among equals, the branch that was recorded last wins.
//! - A branch does not count if the device that started it has left it since.
//! - Once the recovery key was replaced, only branches count that a device with the new key has confirmed
//!   (`confirmed.rs`).
//!
//! [`joining`] then adopts the photos and edits of the other branches.

mod confirmed;
mod entries;
mod error;
pub mod joining;
pub mod messages;
pub mod segments;

use kinfolio_backup_store::{BackupStore, LedgerFile};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_node::{EpochAuthor, EpochId, EpochStart, Height, HouseholdId, Node};

pub use entries::{
    Entries, Entry, EntryKind, Fork, create_entry, encode_entry, epoch_entries_at, is_intact_entry,
    read_epoch_entries, record_forks,
};
pub use error::{AWAY_PAUSE_MAX, as_store_error, store_error};

/// Consecutive blocks of a chain that the backup stores in the folder of one branch.
///
/// For example, the chain of a PC that was restored at block 5 has two ranges: blocks 0 to 5 on the first branch, and
/// all later blocks on the branch of its epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BranchRange {
    /// The id of the branch. `None` for the household's first branch.
    pub branch: Option<EpochId>,
    /// The height of the first block.
    pub from: Height,
    /// The height of the last block, after which the chain continues on another branch. `None` if the range is open.
    pub to: Option<Height>,
}

impl BranchRange {
    /// The whole branch on which the household was founded.
    pub const FIRST: Self = Self {
        branch: None,
        from: 0,
        to: None,
    };

    /// The name of the branch's folder below `ledger/`. `None` for the first branch, which has no folder of its own.
    pub fn folder(&self) -> Option<String> {
        self.branch.map(|branch| branch.to_string())
    }

    /// The name of the branch in this device's state files: its id, or `-` for the first branch.
    pub fn name(&self) -> String {
        self.branch
            .map_or_else(|| "-".to_owned(), |branch| branch.to_string())
    }
}

/// Splits a chain into one range for each of its epochs. `epochs` comes from [`Node::branches`].
pub fn branch_ranges(epochs: &[EpochStart]) -> Vec<BranchRange> {
    let forks = epochs.iter().skip(1).map(|next| Some(next.fork));
    let ends = forks.chain([None]);
    let ranges = epochs.iter().zip(ends).enumerate();
    let ranges = ranges.map(|(number, (start, to))| BranchRange {
        branch: (number > 0).then_some(start.epoch),
        from: if number > 0 { start.fork + 1 } else { 0 },
        to,
    });
    ranges.collect()
}

/// Splits `ranges` further at the forks that the chain follows.
///
/// `is_followed` decides that for each fork inside a range. Its second argument is the epoch that comes after that
/// range.
pub fn with_forks(
    ranges: &[BranchRange],
    forks: &[Fork],
    is_followed: impl Fn(&Fork, Option<EpochId>) -> bool,
) -> Vec<BranchRange> {
    let mut split = Vec::new();
    for (index, mut range) in ranges.iter().copied().enumerate() {
        let next = ranges.get(index + 1).and_then(|next| next.branch);
        while let Some(fork) = forks.iter().find(|fork| {
            let is_inside = fork.fork >= range.from && range.to.is_none_or(|to| fork.fork < to);
            fork.parent == range.branch && is_inside && is_followed(fork, next)
        }) {
            split.push(BranchRange {
                to: Some(fork.fork),
                ..range
            });
            (range.branch, range.from) = (Some(fork.id()), fork.fork + 1);
        }
        split.push(range);
    }
    split
}

/// Creates the entries about this device's history that the backup lacks:
///
/// - the start of each of `epochs`, except for the founding epoch,
/// - that this device has left the branch `left`, unless that branch is among `epochs`,
/// - the confirmation of the current epoch, if the recovery key was replaced.
pub async fn record_epochs(
    store: &BackupStore,
    node: &Node,
    epochs: &[EpochStart],
    left: Option<EpochId>,
) -> Result<()> {
    let status = node.status();
    let mut recorded = read_epoch_entries(store).await?;
    let mut wanted = Vec::new();
    for (number, start) in epochs.iter().enumerate().skip(1) {
        let block = node.block(start.fork + 1).map_err(LibraryError::Node)?;
        let Some(epoch) = block.as_ref().and_then(|block| block.epoch()) else {
            continue;
        };
        let (by, name) = match &epoch.author_device {
            EpochAuthor::Restored { member, .. } => (member.id, Some(member.name.clone())),
            EpochAuthor::Survivor(device) => {
                let member = status.members.iter().find(|member| member.id == *device);
                (*device, member.map(|member| member.name.clone()))
            }
        };
        let parent = epochs.get(number - 1).filter(|_| number > 1);
        wanted.push(Entry {
            household: status.household_id.to_string(),
            epoch: start.epoch.to_string(),
            device: status.device.id.to_string(),
            name: name.unwrap_or_else(|| by.to_string()),
            kind: EntryKind::EpochStart {
                parent: parent.map(|parent| parent.epoch.to_string()),
                fork: start.fork,
                by: by.to_string(),
                restored: matches!(epoch.author_device, EpochAuthor::Restored { .. }),
            },
        });
    }
    let left = left.filter(|left| epochs.iter().all(|start| start.epoch != *left));
    wanted.extend(left.map(|left| Entry {
        household: status.household_id.to_string(),
        epoch: left.to_string(),
        device: status.device.id.to_string(),
        name: status.device.name.clone(),
        kind: EntryKind::Left,
    }));
    wanted.extend(
        epochs
            .last()
            .and_then(|own| confirmed::entry(store, &status, own.epoch)),
    );
    for entry in wanted {
        let is_same_entry = |other: &Entry| {
            // One entry about the start of an epoch is enough, whichever device wrote it.
            let is_same_kind = match (&other.kind, &entry.kind) {
                (EntryKind::EpochStart { .. }, EntryKind::EpochStart { .. }) => true,
                (stored, new) => stored == new && other.device == entry.device,
            };
            is_same_kind && other.epoch == entry.epoch
        };
        // Another device may take the next number first. Its entry is then read, and the number after it is tried.
        while !recorded.epochs.iter().any(is_same_entry) {
            let found =
                if create_entry(store, LedgerFile::Epoch(recorded.next_epoch), &entry).await? {
                    vec![entry.clone()]
                } else {
                    epoch_entries_at(store, recorded.next_epoch).await?
                };
            recorded.next_epoch += u64::from(!found.is_empty());
            recorded.epochs.extend(found);
        }
    }
    Ok(())
}

/// The branch that a restore follows.
pub struct NewestBranch {
    /// The ranges that lead from the founding block to the end of the branch.
    pub ranges: Vec<BranchRange>,
    /// Whether surviving members started all these epochs, and no device that was restored from the backup.
    pub is_by_survivors: bool,
    /// A sentence about each other branch that its device has not left.
    pub others: Vec<String>,
}

/// Chooses the branch that a restore follows, by the rules in the crate's header.
///
/// Epochs without a first segment are ignored. So are those of other households, if `household` is given.
pub async fn newest_branch(
    store: &BackupStore,
    entries: &[Entry],
    household: Option<HouseholdId>,
) -> Result<NewestBranch> {
    let mut candidates: Vec<Candidate> = Vec::new();
    let confirmed = confirmed::with_ancestors(store, entries);
    let mut unconfirmed = Vec::new();
    for entry in parents_first(entries) {
        let EntryKind::EpochStart {
            parent,
            fork,
            by,
            restored,
        } = &entry.kind
        else {
            continue;
        };
        let is_ours = household.is_none_or(|ours| ours.to_string() == entry.household);
        let is_duplicate = candidates
            .iter()
            .any(|epoch| epoch.branch.to_string() == entry.epoch);
        let Ok(branch) = entry.epoch.parse::<EpochId>() else {
            continue;
        };
        // If the parent was ignored, the epoch is ignored too.
        let parent = match parent {
            None => None,
            Some(parent) => match candidates
                .iter()
                .position(|epoch| epoch.branch.to_string() == *parent)
            {
                Some(parent) => Some(parent),
                None => continue,
            },
        };
        let folder = Some(entry.epoch.as_str());
        let has_segment = store.has_segment(folder, 0).await.map_err(store_error)?;
        if !is_ours || is_duplicate || !has_segment && !has_spare(store, folder).await? {
            continue;
        }
        let says_left = |other: &Entry| {
            other.kind == EntryKind::Left && other.epoch == entry.epoch && other.device == *by
        };
        let is_left = entries.iter().any(says_left);
        if confirmed
            .as_ref()
            .is_some_and(|epochs| !epochs.contains(&entry.epoch))
        {
            let name = &entry.name;
            let sentence = format!(
                "“{name}” has continued after block {fork} with a recovery key that was replaced, so its changes are left out unless a person accepts them"
            );
            unconfirmed.extend((!is_left).then_some(sentence));
            continue;
        }
        candidates.push(Candidate {
            branch,
            fork: *fork,
            parent,
            depth: parent.map_or(1, |parent| candidates[parent].depth + 1),
            is_left,
            restored: *restored,
            name: entry.name.clone(),
        });
    }
    let mut newest = choose(&candidates);
    newest.others.extend(unconfirmed);
    Ok(newest)
}

/// The entries in their order, except that the start of an epoch comes after the start of its parent.
///
/// An epoch is recorded after its parent. But if the parent's entry is lost, it is written again at the end of the
/// list, and a restore must still follow the later epochs.
fn parents_first(entries: &[Entry]) -> Vec<&Entry> {
    let is_start = |entry: &Entry| matches!(entry.kind, EntryKind::EpochStart { .. });
    let mut ordered: Vec<&Entry> = Vec::new();
    let mut waiting = Vec::new();
    for entry in entries {
        waiting.push(entry);
        while let Some(ready) = waiting.iter().position(|entry| match &entry.kind {
            EntryKind::EpochStart {
                parent: Some(parent),
                ..
            } => ordered
                .iter()
                .any(|other| is_start(other) && other.epoch == *parent),
            _ => true,
        }) {
            ordered.push(waiting.remove(ready));
        }
    }
    ordered
}

/// Whether the backup has the spare of a branch's first segment.
async fn has_spare(store: &BackupStore, folder: Option<&str>) -> Result<bool> {
    let spare = store.read_spare(LedgerFile::Segment(folder, 0)).await;
    Ok(spare.map_err(store_error)?.is_some())
}

/// An epoch that a restore could follow.
struct Candidate {
    branch: EpochId,
    fork: Height,
    /// The index of the parent epoch among the candidates. `None` if the parent is the first branch.
    parent: Option<usize>,
    /// The number of epochs that lead here, including this epoch.
    depth: usize,
    /// Whether the device that started the epoch has left it.
    is_left: bool,
    /// Whether a device that was restored from the backup started the epoch.
    restored: bool,
    /// The name of the device that started the epoch.
    name: String,
}

/// Picks the deepest epoch that no other epoch continues. `candidates` are in the order of their entries.
fn choose(candidates: &[Candidate]) -> NewestBranch {
    assert!(
        candidates
            .iter()
            .enumerate()
            .all(|(index, epoch)| epoch.parent.is_none_or(|parent| parent < index)),
        "a parent must come before its children, or the walk to the first branch may not end"
    );
    let leaves = (0..candidates.len()).filter(|&index| {
        let is_live_child = |epoch: &Candidate| epoch.parent == Some(index) && !epoch.is_left;
        !candidates[index].is_left && !candidates.iter().any(is_live_child)
    });
    let leaves: Vec<_> = leaves.collect();
    // The index breaks ties, so the epoch that was recorded last wins.
    let best = leaves
        .iter()
        .copied()
        .max_by_key(|&index| (candidates[index].depth, index));
    let mut path = Vec::new();
    let mut current = best;
    while let Some(index) = current {
        path.push(index);
        current = candidates[index].parent;
    }
    path.reverse();
    let forks = path
        .iter()
        .map(|&index| Some(candidates[index].fork))
        .chain([None]);
    let epochs = [None]
        .into_iter()
        .chain(path.iter().map(|&index| Some(&candidates[index])));
    let ranges = epochs.zip(forks).map(|(branch, to)| BranchRange {
        branch: branch.map(|epoch| epoch.branch),
        from: branch.map_or(0, |epoch| epoch.fork + 1),
        to,
    });
    let others = leaves.iter().filter(|&&index| Some(index) != best);
    let others = others.map(|&index| {
        let Candidate {
            name, fork, branch, ..
        } = &candidates[index];
        format!("“{name}” has continued separately after block {fork} (epoch {branch})")
    });
    NewestBranch {
        ranges: ranges.collect(),
        is_by_survivors: path.iter().all(|&index| !candidates[index].restored),
        others: others.collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn candidate(
        n: u8,
        fork: Height,
        parent: Option<usize>,
        depth: usize,
        is_left: bool,
    ) -> Candidate {
        Candidate {
            branch: EpochId([n; 32]),
            fork,
            parent,
            depth,
            is_left,
            restored: n == 9,
            name: format!("device {n}"),
        }
    }

    /// The path as branches with their first and last block.
    fn path(candidates: &[Candidate]) -> Vec<(u8, Height, Option<Height>)> {
        let ranges = choose(candidates).ranges;
        let number = |range: &BranchRange| range.branch.map_or(0, |branch| branch.0[0]);
        ranges
            .iter()
            .map(|range| (number(range), range.from, range.to))
            .collect()
    }

    #[test]
    fn an_unknown_epoch_event_from_a_newer_version_is_tolerated() {
        let read = |kind: &str| {
            let entry = format!(
                r#"{{"household":"h","epoch":"e","device":"d","name":"PC","since":7,"what":{kind}}}"#
            );
            serde_json::from_str::<Entry>(&entry).map(|entry| entry.kind)
        };
        assert_eq!(read("\"left\"").unwrap(), EntryKind::Left);
        let newer = serde_json::json!({ "merged": { "with": "f" } });
        assert_eq!(read(&newer.to_string()).unwrap(), EntryKind::Newer(newer));
    }

    /// These names are in the backups of every released version.
    #[test]
    fn the_start_of_an_epoch_keeps_its_stored_form() {
        let stored = serde_json::json!({
            "begun": { "before": null, "fork": 5, "by": "d", "restored": false }
        });
        let start = EntryKind::EpochStart {
            parent: None,
            fork: 5,
            by: "d".to_owned(),
            restored: false,
        };
        assert_eq!(serde_json::to_value(&start).unwrap(), stored);
        assert_eq!(serde_json::from_value::<EntryKind>(stored).unwrap(), start);
    }

    #[test]
    fn the_newest_branch_is_chosen_and_the_others_are_listed() {
        assert_eq!(path(&[]), [(0, 0, None)]);
        let one = || candidate(1, 5, None, 1, false);
        assert_eq!(path(&[one()]), [(0, 0, Some(5)), (1, 6, None)]);
        let two = || candidate(2, 8, Some(0), 2, false);
        let deeper = [one(), two()];
        assert_eq!(
            path(&deeper),
            [(0, 0, Some(5)), (1, 6, Some(8)), (2, 9, None)]
        );
        assert!(choose(&deeper).others.is_empty());
        // A competing branch loses to one with more epochs behind it, and wins over one with as
        // many.
        let three = [one(), two(), candidate(3, 4, None, 1, false)];
        assert_eq!(path(&three), path(&deeper));
        let others = choose(&three).others;
        assert!(
            others.len() == 1 && others[0].contains("“device 3”"),
            "{others:?}"
        );
        let diverged = [one(), candidate(3, 4, None, 1, false)];
        assert_eq!(path(&diverged), [(0, 0, Some(4)), (3, 5, None)]);
        // A branch does not count if the device that started it has left it.
        let settled = [one(), candidate(3, 4, None, 1, true)];
        assert_eq!(path(&settled), path(&[one()]));
        assert!(choose(&settled).others.is_empty());
        assert_eq!(path(&[candidate(1, 5, None, 1, true)]), [(0, 0, None)]);
        assert!(choose(&deeper).is_by_survivors);
        assert!(!choose(&[candidate(9, 5, None, 1, false)]).is_by_survivors);
    }

    #[test]
    fn a_chain_is_split_into_one_height_range_per_branch() {
        let start = |n, fork| EpochStart {
            epoch: EpochId([n; 32]),
            fork,
        };
        let epochs = [start(7, 0), start(1, 5), start(2, 8)];
        let expect = [
            (None, 0, Some(5)),
            (Some(1), 6, Some(8)),
            (Some(2), 9, None),
        ];
        let ranges = branch_ranges(&epochs);
        let got = ranges
            .iter()
            .map(|range| (range.branch.map(|branch| branch.0[0]), range.from, range.to));
        assert_eq!(got.collect::<Vec<_>>(), expect);
    }
}
