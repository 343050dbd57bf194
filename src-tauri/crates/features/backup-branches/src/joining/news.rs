//! What people are told about other branches. The two sides have no other way to learn about each other.

use kinfolio_core::error::{LibraryError, Result};
use kinfolio_messages::{Message, Trouble};
use kinfolio_node::{Node, Status};

use super::lines::Line;
use super::reading::{Gap, Others};
use crate::{Part, messages};

/// The time of the last work on another branch that may still be in use, and a message about it. Either a device
/// started that branch, or the devices that a restored one left behind continue theirs.
pub fn of_use(
    others: &Others,
    node: &Node,
    own: &[Part],
    lines: &[Line],
) -> Result<Option<(i64, String)>> {
    let mut news = Vec::new();
    for line in lines {
        let cursor = others.cursors.get(&line.part.line);
        let Some((time_ms, height, writer)) = cursor.and_then(|cursor| cursor.last) else {
            continue;
        };
        let status = node.status();
        let who = match own.iter().position(|part| part.line == line.part.line) {
            Some(index) => {
                let all = others.lines(node, own);
                let next = own.get(index + 1);
                let next = all
                    .iter()
                    .find(|one| Some(one.part.line) == next.map(|it| it.line));
                let begun = node.block(line.shared + 1).map_err(LibraryError::Node)?;
                let is_later = begun.is_some_and(|one| one.header().timestamp_ms < time_ms);
                if !is_later || !next.is_some_and(Line::is_restored) {
                    continue;
                }
                format!(
                    "“{}”, which was thought lost,",
                    others.findings.name(writer)
                )
            }
            None => match &line.entry {
                // One that leaves an earlier branch was there before this device was restored.
                Some(entry)
                    if node.is_restored()
                        && own.last().is_some_and(|own| own.line == line.before) =>
                {
                    news.push((time_ms, gone_on(&entry.name)));
                    continue;
                }
                Some(entry) if !line.has_ended(&others.entries) => format!("“{}”", entry.name),
                _ => continue,
            },
        };
        let fork = line.shared;
        let what_to_do = what_to_do(line, &status);
        news.push((time_ms, format!(
            "this household has two ledgers: {who} continues separately from this device, from block {fork} to block \
            {height} so far. Its photos and its changes to photos arrive here through the backup, but its links, \
            tokens and settings do not. {what_to_do}"
        )));
    }
    Ok(news.into_iter().max())
}

fn what_to_do(line: &Line, here: &Status) -> String {
    let by = line.entry.as_ref().map(|entry| &entry.device);
    let mut members = here.members.iter().map(|one| one.id.to_string());
    match members.find(|member| Some(member) == by) {
        Some(by) => format!("To follow it from this device, run `kinfolio devices follow {by}`"),
        None => "If both PCs stay in use, wait until one has all photos. Then run `kinfolio invite` there, and \
            `kinfolio join` on the other one, in an empty folder"
            .to_owned(),
    }
}

/// A message about changes that no device of the household has signed, if there are any.
pub fn of_forgery(others: &Others) -> Option<String> {
    others.gaps.iter().find_map(|((line, number), gap)| {
        matches!(gap, Gap::Forged(_)).then(|| gap.in_words(line, *number).to_string())
    })
}

/// A text of [`of_use`] or [`of_forgery`] for the status. Devices have only that text on their disks.
pub fn as_trouble(text: String) -> Trouble {
    match messages::FORGED.parse(&text, &[messages::BRANCH_SEGMENT, messages::SEGMENT]) {
        Some(forgery) => forgery.into(),
        None => Trouble::coded("two_ledgers", text),
    }
}

impl Gap {
    /// Says what is left out, for the segment with this number on the branch with this name.
    pub fn in_words(self, line: &str, number: u64) -> Message {
        let segment = match line {
            "-" => messages::SEGMENT.with("number", number),
            line => messages::BRANCH_SEGMENT
                .with("number", number)
                .with("branch", line),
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

/// Why a restored device refuses changes after another device has continued the household.
pub fn gone_on(other: &str) -> String {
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
        for branch in ["-", "ab12"] {
            let forgery = Gap::Forged(7).in_words(branch, 2);
            let read = as_trouble(forgery.to_string()).message.unwrap();
            assert_eq!(read.to_string(), forgery.to_string());
            assert_eq!(read.parts().next(), forgery.parts().next());
        }
        assert_eq!(as_trouble(gone_on("Spare")).code, Some("two_ledgers"));
    }

    /// A restore marks a gap as answered with the hash of this text.
    #[test]
    fn the_text_of_a_gap_stays() {
        assert_eq!(
            Gap::Lost(4, Some(6)).in_words("ab12", 2).to_string(),
            "segment 2 of branch ab12 of the ledger in the backup is missing or damaged, so the changes in blocks 4 \
            to 6 are left out"
        );
    }
}
