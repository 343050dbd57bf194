//! The texts that tell people about other branches: that a second ledger is in use, that changes are forged, or that
//! blocks are lost. Devices on different branches meet only in the backup, so without these texts a family would not
//! notice that two PCs have drifted apart.

use kinfolio_core::error::{LibraryError, Result};
use kinfolio_messages::{Message, Trouble};
use kinfolio_node::{Height, Node, Status};
use serde::{Deserialize, Serialize};

use super::reading::{Gap, OtherBranches};
use super::stored_branches::StoredBranch;
use crate::{BranchRange, messages};

/// What the status says about other branches. A device saves it, so the names are a stored format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum News {
    /// Another branch may still be in use. The text says by whom, and what to do.
    TwoLedgers(String),
    /// No device of the household has signed a change.
    Forgery {
        /// The name of the branch.
        branch: String,
        /// The number of the segment.
        segment: u64,
        /// The first block with such a change.
        height: Height,
    },
}

impl From<News> for Trouble {
    fn from(news: News) -> Self {
        match news {
            News::TwoLedgers(text) => Self::coded("two_ledgers", text),
            News::Forgery {
                branch,
                segment,
                height,
            } => Gap::Forged(height).describe(&branch, segment).into(),
        }
    }
}

/// The time of the latest work on another branch that may still be in use, and a text about that branch.
///
/// Either another device has started the branch, or this chain has left the branch through a restore and the earlier
/// devices continue it.
pub fn about_active_branch(
    others: &OtherBranches,
    node: &Node,
    own: &[BranchRange],
    branches: &[StoredBranch],
) -> Result<Option<(i64, News)>> {
    let mut news = Vec::new();
    for branch in branches {
        let cursor = others.cursors.get(&branch.id());
        let Some((time_ms, height, writer)) = cursor.and_then(|cursor| cursor.last_work) else {
            continue;
        };
        let status = node.status();
        let who = match own.iter().position(|range| range.branch == branch.id()) {
            // This chain has left the branch. Work there is news only if it is later than a restore that left it.
            Some(index) => {
                let all = others.stored_branches(node, own);
                let next = own.get(index + 1);
                let next = all
                    .iter()
                    .find(|stored| Some(stored.id()) == next.map(|range| range.branch));
                let first_after_fork = node.block(branch.shared + 1).map_err(LibraryError::Node)?;
                let is_later =
                    first_after_fork.is_some_and(|block| block.header().timestamp_ms < time_ms);
                if !is_later || !next.is_some_and(StoredBranch::is_restored) {
                    continue;
                }
                format!(
                    "“{}”, which was thought lost,",
                    others.findings.name(writer)
                )
            }
            None => match &branch.entry {
                // This restored device has made no change yet, and another device has continued its branch. An epoch
                // that starts from an earlier branch was there before the restore.
                Some(entry)
                    if node.is_restored()
                        && own.last().is_some_and(|own| own.branch == branch.parent) =>
                {
                    news.push((time_ms, continued_elsewhere(&entry.name)));
                    continue;
                }
                Some(entry) if !branch.has_ended(&others.entries) => format!("“{}”", entry.name),
                _ => continue,
            },
        };
        let fork = branch.shared;
        let what_to_do = what_to_do(branch, &status);
        news.push((time_ms, format!(
            "this household has two ledgers: {who} continues separately from this device, from block {fork} to block \
            {height} so far. Its photos and its changes to photos arrive here through the backup, but its links, \
            tokens and settings do not. {what_to_do}"
        )));
    }
    let latest = news.into_iter().max();
    Ok(latest.map(|(time_ms, text)| (time_ms, News::TwoLedgers(text))))
}

/// Advice on how to get back to one ledger. This device can follow the branch only if a member has recorded it.
fn what_to_do(branch: &StoredBranch, status: &Status) -> String {
    let by = branch.entry.as_ref().map(|entry| &entry.device);
    let mut members = status.members.iter().map(|member| member.id.to_string());
    match members.find(|member| Some(member) == by) {
        Some(by) => format!("To follow it from this device, run `kinfolio devices follow {by}`"),
        None => "If both PCs stay in use, wait until one has all photos. Then run `kinfolio invite` there, and \
            `kinfolio join` on the other one, in an empty folder"
            .to_owned(),
    }
}

/// The first changes that no device of the household has signed, if there are any.
pub fn about_forgery(others: &OtherBranches) -> Option<News> {
    others
        .gaps
        .iter()
        .find_map(|((branch, segment), gap)| match *gap {
            Gap::Forged(height) => Some(News::Forgery {
                branch: branch.clone(),
                segment: *segment,
                height,
            }),
            Gap::Lost(..) => None,
        })
}

impl Gap {
    /// Says which blocks are left out, for the segment `number` of the branch with the name `branch`.
    pub fn describe(self, branch: &str, number: u64) -> Message {
        let segment = match branch {
            "-" => messages::SEGMENT.with("number", number),
            branch => messages::BRANCH_SEGMENT
                .with("number", number)
                .with("branch", branch),
        };
        let message = match self {
            Self::Lost(first, Some(last)) if first == last => {
                messages::BLOCK_LOST.with("first", first)
            }
            Self::Lost(first, Some(last)) => messages::BLOCKS_LOST
                .with("first", first)
                .with("last", last),
            Self::Lost(first, None) => messages::END_LOST.with("first", first),
            Self::Forged(first) => messages::FORGED.with("first", first),
        };
        message.with_part("segment", segment)
    }
}

/// Why a restored device refuses changes after the device with the name `other` has continued the household.
pub fn continued_elsewhere(other: &str) -> String {
    format!(
        "nothing can be changed here, because the household already continues on another device, “{other}”, and there \
        would be two ledgers. To use this PC with it, run `kinfolio invite` there and `kinfolio join` here, in an \
        empty folder"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stored_forgery_is_told_apart_from_a_second_ledger() {
        let after_restart = |news: News| {
            let stored = serde_json::to_string(&news).unwrap();
            Trouble::from(serde_json::from_str::<News>(&stored).unwrap())
        };
        let forgery = after_restart(News::Forgery {
            branch: "ab12".to_owned(),
            segment: 2,
            height: 7,
        });
        assert_eq!(forgery, Trouble::from(Gap::Forged(7).describe("ab12", 2)));
        let second = after_restart(News::TwoLedgers(continued_elsewhere("Spare")));
        assert_eq!(second.code, Some("two_ledgers"));
    }

    /// A restore marks a gap (blocks that are lost in the backup) as answered with the hash of this text.
    #[test]
    fn the_text_of_a_gap_stays() {
        assert_eq!(
            Gap::Lost(4, Some(6)).describe("ab12", 2).to_string(),
            "segment 2 of branch ab12 of the ledger in the backup is missing or damaged, so the changes in blocks 4 \
            to 6 are left out"
        );
    }
}
