//! What people are told about other branches. The two sides have no other way to learn about each other.

use kinfolio_core::error::{LibraryError, Result};
use kinfolio_node::{Node, Status};

use super::lines::Line;
use super::reading::{Gap, Others};
use crate::Part;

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
        matches!(gap, Gap::Forged(_)).then(|| gap.in_words(line, *number))
    })
}

impl Gap {
    /// Says what is left out, for the segment with this number on the branch with this name.
    pub fn in_words(self, line: &str, number: u64) -> String {
        let segment = match line {
            "-" => format!("segment {number} of the ledger in the backup"),
            line => format!("segment {number} of branch {line} of the ledger in the backup"),
        };
        match self {
            Self::Lost(first, Some(last)) if first == last => format!(
                "{segment} is missing or damaged, so the changes in block {first} are left out"
            ),
            Self::Lost(first, Some(last)) => format!(
                "{segment} is missing or damaged, so the changes in blocks {first} to {last} are left out"
            ),
            Self::Lost(first, None) => format!(
                "{segment} is missing or damaged, so its changes from block {first} on are left out"
            ),
            Self::Forged(height) => format!(
                "{segment} has changes from block {height} on that no known device of this household signed, so they \
                are left out"
            ),
        }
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
