//! The branches of the household's history as the backup stores them. Each epoch has a folder with
//! its segments, starting at the block that begins the epoch. Numbered objects under `epochs/`,
//! each created once, list the epochs.
//!
//! So a device that knows only the backup can find the newest branch. If two devices continued
//! without each other, there are two branches. The one with more epochs behind it counts. If they
//! are equal, the one that was recorded last counts, unless the device that started it has left it
//! since. Once the recovery key was replaced, only branches count that a device with the new key has
//! confirmed. Otherwise the old key could start one below the replacement. A restore follows that branch,
//! and [`joining`] adopts the work of the others.
//!
//! This crate reads and writes when it is asked. It has no workers, and does not know the originals.

mod confirmed;
mod entries;
mod error;
pub mod joining;
pub mod messages;
pub mod segments;

use kinfolio_backup_store::{BackupStore, LedgerFile};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_node::{EpochAuthor, EpochId, EpochStart, Height, HouseholdId, Node};

pub use entries::{Entries, Entry, Fork, What, create, encode, entries, entries_at, tell_forks};
pub use error::{AWAY_PAUSE_MAX, as_store_error, store_error};

/// A part of the history, and its place in the backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    /// The branch. `None` for the first one.
    pub line: Option<EpochId>,
    /// Its first block.
    pub from: Height,
    /// The last block that it shares with the next branch. `None` for the last branch.
    pub to: Option<Height>,
}

impl Part {
    /// The branch that the household was founded on.
    pub const FIRST: Self = Self {
        line: None,
        from: 0,
        to: None,
    };

    /// The name of its folder.
    pub fn folder(&self) -> Option<String> {
        self.line.map(|line| line.to_string())
    }

    /// Its name in entries.
    pub fn name(&self) -> String {
        self.line
            .map_or_else(|| "-".to_owned(), |line| line.to_string())
    }
}

/// The parts of a chain with these branches.
pub fn parts(lines: &[EpochStart]) -> Vec<Part> {
    let after = lines.iter().skip(1).map(|next| Some(next.fork));
    let ends = after.chain([None]);
    let parts = lines.iter().zip(ends).enumerate();
    let parts = parts.map(|(number, (begun, to))| Part {
        line: (number > 0).then_some(begun.epoch),
        from: if number > 0 { begun.fork + 1 } else { 0 },
        to,
    });
    parts.collect()
}

/// The same parts, with the branches of those `forks` that `is_taken` accepts. It gets the epoch that follows.
pub fn with_forks(
    parts: &[Part],
    forks: &[Fork],
    is_taken: impl Fn(&Fork, Option<EpochId>) -> bool,
) -> Vec<Part> {
    let mut all = Vec::new();
    for (index, mut part) in parts.iter().copied().enumerate() {
        let next = parts.get(index + 1).and_then(|next| next.line);
        while let Some(fork) = forks.iter().find(|fork| {
            let is_inside = fork.fork >= part.from && part.to.is_none_or(|to| fork.fork < to);
            fork.line == part.line && is_inside && is_taken(fork, next)
        }) {
            all.push(Part {
                to: Some(fork.fork),
                ..part
            });
            (part.line, part.from) = (Some(fork.id()), fork.fork + 1);
        }
        all.push(part);
    }
    all
}

/// Records the epochs of this device's history in the backup, if they are missing there. Also
/// records that this device has left the branch `left`, if that is not part of its history.
pub async fn tell(
    store: &BackupStore,
    node: &Node,
    lines: &[EpochStart],
    left: Option<EpochId>,
) -> Result<()> {
    let status = node.status();
    let mut told = entries(store).await?;
    let mut missing = Vec::new();
    for (number, begun) in lines.iter().enumerate().skip(1) {
        let block = node.block(begun.fork + 1).map_err(LibraryError::Node)?;
        let Some(epoch) = block.as_ref().and_then(|block| block.epoch()) else {
            continue;
        };
        let (by, name) = match &epoch.author_device {
            EpochAuthor::Restored { member, .. } => (member.id, Some(member.name.clone())),
            EpochAuthor::Survivor(device) => {
                let member = status.members.iter().find(|one| one.id == *device);
                (*device, member.map(|member| member.name.clone()))
            }
        };
        let before = lines.get(number - 1).filter(|_| number > 1);
        missing.push(Entry {
            household: status.household_id.to_string(),
            epoch: begun.epoch.to_string(),
            device: status.device.id.to_string(),
            name: name.unwrap_or_else(|| by.to_string()),
            what: What::EpochStart {
                before: before.map(|before| before.epoch.to_string()),
                fork: begun.fork,
                by: by.to_string(),
                restored: matches!(epoch.author_device, EpochAuthor::Restored { .. }),
            },
        });
    }
    let left = left.filter(|left| lines.iter().all(|line| line.epoch != *left));
    missing.extend(left.map(|left| Entry {
        household: status.household_id.to_string(),
        epoch: left.to_string(),
        device: status.device.id.to_string(),
        name: status.device.name.clone(),
        what: What::Left,
    }));
    missing.extend(
        lines
            .last()
            .and_then(|own| confirmed::entry(store, &status, own.epoch)),
    );
    for entry in missing {
        let is_told = |one: &Entry| {
            let same = match (&one.what, &entry.what) {
                (What::EpochStart { .. }, What::EpochStart { .. }) => true,
                (told, what) => told == what && one.device == entry.device,
            };
            same && one.epoch == entry.epoch
        };
        while !told.all.iter().any(is_told) {
            let found = if create(store, LedgerFile::Epoch(told.next), &entry).await? {
                vec![entry.clone()]
            } else {
                entries_at(store, told.next).await?
            };
            told.next += u64::from(!found.is_empty());
            told.all.extend(found);
        }
    }
    Ok(())
}

/// The path to the newest branch, and the other branches.
pub struct Newest {
    /// The path.
    pub parts: Vec<Part>,
    /// Whether none of these branches was started by a device restored from the backup.
    pub by_survivors: bool,
    /// Descriptions of the other branches that are still in use.
    pub others: Vec<String>,
}

/// The path from the founding block to the newest branch that holds blocks.
pub async fn newest(
    store: &BackupStore,
    entries: &[Entry],
    household: Option<HouseholdId>,
) -> Result<Newest> {
    let mut known: Vec<Known> = Vec::new();
    let confirmed = confirmed::epochs(store, entries);
    let mut unconfirmed = Vec::new();
    for entry in entries {
        let What::EpochStart {
            before,
            fork,
            by,
            restored,
        } = &entry.what
        else {
            continue;
        };
        let ours = household.is_none_or(|ours| ours.to_string() == entry.household);
        let twice = known.iter().any(|one| one.line.to_string() == entry.epoch);
        let Ok(line) = entry.epoch.parse::<EpochId>() else {
            continue;
        };
        // An epoch is recorded after the one that it branches off.
        let before = match before {
            None => None,
            Some(before) => match known.iter().position(|one| one.line.to_string() == *before) {
                Some(before) => Some(before),
                None => continue,
            },
        };
        let folder = Some(entry.epoch.as_str());
        let has = store.has_segment(folder, 0).await.map_err(store_error)?;
        if !ours || twice || !has && !has_spare(store, folder).await? {
            continue;
        }
        let left =
            |one: &Entry| one.what == What::Left && one.epoch == entry.epoch && one.device == *by;
        let is_left = entries.iter().any(left);
        if confirmed
            .as_ref()
            .is_some_and(|all| !all.contains(&entry.epoch))
        {
            let name = &entry.name;
            let told = format!(
                "“{name}” has continued after block {fork} with a recovery key that was replaced, so its changes are left out unless a person accepts them"
            );
            unconfirmed.extend((!is_left).then_some(told));
            continue;
        }
        known.push(Known {
            line,
            fork: *fork,
            before,
            depth: before.map_or(1, |before| known[before].depth + 1),
            is_left,
            restored: *restored,
            name: entry.name.clone(),
        });
    }
    let mut newest = choose(&known);
    newest.others.extend(unconfirmed);
    Ok(newest)
}

async fn has_spare(store: &BackupStore, folder: Option<&str>) -> Result<bool> {
    let spare = store.spare_copy(LedgerFile::Segment(folder, 0)).await;
    Ok(spare.map_err(store_error)?.is_some())
}

/// An epoch that the backup knows.
struct Known {
    line: EpochId,
    fork: Height,
    /// The index of the epoch that it branches off. `None` for the first branch.
    before: Option<usize>,
    depth: usize,
    is_left: bool,
    restored: bool,
    name: String,
}

fn choose(known: &[Known]) -> Newest {
    let ends = (0..known.len()).filter(|&end| {
        let goes_on = |one: &Known| one.before == Some(end) && !one.is_left;
        !known[end].is_left && !known.iter().any(goes_on)
    });
    let ends: Vec<_> = ends.collect();
    let best = ends
        .iter()
        .copied()
        .max_by_key(|&end| (known[end].depth, end));
    let mut way = Vec::new();
    let mut at = best;
    while let Some(number) = at {
        way.push(number);
        at = known[number].before;
    }
    way.reverse();
    let forks = way
        .iter()
        .map(|&number| Some(known[number].fork))
        .chain([None]);
    let lines = [None]
        .into_iter()
        .chain(way.iter().map(|&number| Some(&known[number])));
    let parts = lines.zip(forks).map(|(line, to)| Part {
        line: line.map(|one| one.line),
        from: line.map_or(0, |one| one.fork + 1),
        to,
    });
    let others = ends.iter().filter(|&&end| Some(end) != best);
    let others = others.map(|&end| {
        let Known {
            name, fork, line, ..
        } = &known[end];
        format!("“{name}” has continued separately after block {fork} (epoch {line})")
    });
    Newest {
        parts: parts.collect(),
        by_survivors: way.iter().all(|&number| !known[number].restored),
        others: others.collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn known(n: u8, fork: Height, before: Option<usize>, depth: usize, is_left: bool) -> Known {
        Known {
            line: EpochId([n; 32]),
            fork,
            before,
            depth,
            is_left,
            restored: n == 9,
            name: format!("device {n}"),
        }
    }

    /// The path as branches with their first and last block.
    fn way(known: &[Known]) -> Vec<(u8, Height, Option<Height>)> {
        let parts = choose(known).parts;
        let number = |part: &Part| part.line.map_or(0, |line| line.0[0]);
        parts
            .iter()
            .map(|part| (number(part), part.from, part.to))
            .collect()
    }

    #[test]
    fn an_unknown_epoch_event_from_a_newer_version_is_tolerated() {
        let read = |what: &str| {
            let entry = format!(
                r#"{{"household":"h","epoch":"e","device":"d","name":"PC","since":7,"what":{what}}}"#
            );
            serde_json::from_str::<Entry>(&entry).map(|entry| entry.what)
        };
        assert_eq!(read("\"left\"").unwrap(), What::Left);
        let newer = serde_json::json!({ "merged": { "with": "f" } });
        assert_eq!(read(&newer.to_string()).unwrap(), What::Newer(newer));
    }

    /// These names are in the backups of every released version.
    #[test]
    fn the_start_of_an_epoch_keeps_its_stored_form() {
        let stored = serde_json::json!({
            "begun": { "before": null, "fork": 5, "by": "d", "restored": false }
        });
        let start = What::EpochStart {
            before: None,
            fork: 5,
            by: "d".to_owned(),
            restored: false,
        };
        assert_eq!(serde_json::to_value(&start).unwrap(), stored);
        assert_eq!(serde_json::from_value::<What>(stored).unwrap(), start);
    }

    #[test]
    fn the_newest_branch_is_chosen_and_the_others_are_listed() {
        assert_eq!(way(&[]), [(0, 0, None)]);
        let one = || known(1, 5, None, 1, false);
        assert_eq!(way(&[one()]), [(0, 0, Some(5)), (1, 6, None)]);
        let two = || known(2, 8, Some(0), 2, false);
        let deeper = [one(), two()];
        assert_eq!(
            way(&deeper),
            [(0, 0, Some(5)), (1, 6, Some(8)), (2, 9, None)]
        );
        assert!(choose(&deeper).others.is_empty());
        // A competing branch loses to one with more epochs behind it, and wins over one with as
        // many.
        let three = [one(), two(), known(3, 4, None, 1, false)];
        assert_eq!(way(&three), way(&deeper));
        let others = choose(&three).others;
        assert!(
            others.len() == 1 && others[0].contains("“device 3”"),
            "{others:?}"
        );
        let diverged = [one(), known(3, 4, None, 1, false)];
        assert_eq!(way(&diverged), [(0, 0, Some(4)), (3, 5, None)]);
        // A branch does not count if the device that started it has left it.
        let settled = [one(), known(3, 4, None, 1, true)];
        assert_eq!(way(&settled), way(&[one()]));
        assert!(choose(&settled).others.is_empty());
        assert_eq!(way(&[known(1, 5, None, 1, true)]), [(0, 0, None)]);
        assert!(choose(&deeper).by_survivors);
        assert!(!choose(&[known(9, 5, None, 1, false)]).by_survivors);
    }

    #[test]
    fn a_chain_is_split_into_one_height_range_per_branch() {
        let begun = |n, fork| EpochStart {
            epoch: EpochId([n; 32]),
            fork,
        };
        let lines = [begun(7, 0), begun(1, 5), begun(2, 8)];
        let expect = [
            (None, 0, Some(5)),
            (Some(1), 6, Some(8)),
            (Some(2), 9, None),
        ];
        let parts = parts(&lines);
        let got = parts
            .iter()
            .map(|part| (part.line.map(|line| line.0[0]), part.from, part.to));
        assert_eq!(got.collect::<Vec<_>>(), expect);
    }
}
