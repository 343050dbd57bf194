//! Finds diverged ledgers: other branches of this household's ledger that are still in use, as far
//! as the bucket shows them. Either a device that was restored from the bucket started a branch, or
//! the devices that it left behind continue theirs. The two sides have no other way to learn about
//! each other, so both check the bucket. These checks also show when the bucket cannot be reached
//! while there is nothing to store.

use std::collections::BTreeMap;
use std::time::Duration;

use kinfolio_bucket::Bucket;
use kinfolio_core::background::{Errors, Next, Worker};
use kinfolio_core::error::Result;
use kinfolio_environment::now_ms;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{Block, EpochId, EpochStart, Height, Status};

use crate::Backup;
use crate::branches::{self, Entries, Entry, Part, What};
use crate::segment_position::last_segment;
use crate::segments::read;
use crate::work::Work;

/// Time between checks. Each costs one request, plus one for each other branch.
const LOOK_EVERY: Duration = Duration::from_secs(15);

/// A branch without new blocks for this long counts as abandoned.
const GIVEN_UP_MS: i64 = 7 * 86_400 * 1000;

/// Checks regularly, and reports what it finds. Remembers what the bucket holds, so that it is not
/// read again.
#[derive(Default)]
pub(crate) struct Diverged {
    of: String,
    entries: Entries,
    /// The last segment that was read of each branch.
    last: BTreeMap<Option<EpochId>, u64>,
}

/// A branch that is continued elsewhere.
struct DivergedLedger {
    /// The entry of the device that started it, if this ledger is not based on it.
    started_by: Option<Entry>,
    /// The name of the device that wrote its last block, if known.
    writer: Option<String>,
    /// The last block that it shares with the local ledger.
    fork: Height,
    /// Its last block.
    height: Height,
}

impl Worker<Backup> for Diverged {
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.link().report(Work::Reach, error));
    const NEEDS_PROOF: bool = false;

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        backup.after_first_photos().await;
        let mut known = std::mem::take(self);
        match look(backup, &mut known).await? {
            Some(told) => backup.link().report_problem(Work::Diverged, &told),
            None => backup.link().clear_problem(Work::Diverged),
        }
        *self = known;
        Ok(Next::After(LOOK_EVERY))
    }
}

/// The message about a diverged ledger, if there is one.
async fn look(backup: &Backup, known: &mut Diverged) -> Result<Option<String>> {
    let Some(bucket) = backup.link().open().await.transpose()? else {
        return Ok(None);
    };
    let name = bucket.to_string();
    if known.of != name {
        *known = Diverged {
            of: name,
            ..Diverged::default()
        };
    }
    known.entries.read_on(&bucket).await?;
    let status = backup.node().status();
    if !matches!(status.standing, VotingStatus::Good | VotingStatus::Healing) {
        return Ok(None);
    }
    let mut diverged = begun(backup, known, &status);
    diverged.extend(left(backup, known));
    let oldest = now_ms() - GIVEN_UP_MS;
    for Branch {
        started_by,
        part,
        fork,
    } in diverged
    {
        let Some(last) = last_block(&bucket, known, &part).await? else {
            continue;
        };
        if last.height() > fork && last.header().timestamp_ms >= oldest {
            let (height, writer) = (last.height(), last.header().proposer.device);
            let names = backup.read(|view| Ok(view.devices()?)).await?;
            let writer = names.into_iter().find(|(device, _)| *device == writer);
            let diverged = DivergedLedger {
                started_by,
                writer: writer.map(|(_, name)| name),
                fork,
                height,
            };
            return Ok(Some(diverged.in_words(&status)));
        }
    }
    Ok(None)
}

/// A branch other than the local one.
struct Branch {
    /// The entry of the device that started it, if the local chain is not based on it.
    started_by: Option<Entry>,
    /// Its place in the bucket.
    part: Part,
    /// The last block that it shares with the local chain.
    fork: Height,
}

/// Branches that the local chain does not follow, and that the device that started them has not
/// left.
fn begun(backup: &Backup, known: &Diverged, status: &Status) -> Vec<Branch> {
    let own = backup.node().branches();
    let is_own = |epoch: &str| own.iter().any(|line| line.epoch.to_string() == epoch);
    let household = status.household_id.to_string();
    let entries = &known.entries.all;
    let ours = entries.iter().filter(|entry| entry.household == household);
    let others = ours.filter(|entry| !is_own(&entry.epoch));
    let lines = others.filter_map(|entry| {
        let What::EpochStart {
            fork, by, restored, ..
        } = &entry.what
        else {
            return None;
        };
        // This device follows a branch that a surviving device started, unless the local chain is
        // longer by now.
        if !restored && status.tip.height <= *fork {
            return None;
        }
        let after = |one: &Entry| match &one.what {
            What::EpochStart { before, .. } => before.as_deref() == Some(&*entry.epoch),
            What::Left => one.epoch == entry.epoch && one.device == *by,
            What::Confirmed { .. } | What::Newer(_) => false,
        };
        let line = entry.epoch.parse().ok()?;
        let part = Part {
            line: Some(line),
            from: fork + 1,
            to: None,
        };
        let ended = entries.iter().any(after);
        (!ended).then(|| Branch {
            started_by: Some(entry.clone()),
            part,
            fork: parted(entries, entry, is_own).unwrap_or(*fork),
        })
    });
    lines.collect()
}

/// The last block that the branch started by `entry` shares with one of the local branches. It may
/// have left that through other branches in between.
fn parted(entries: &[Entry], entry: &Entry, is_own: impl Fn(&str) -> bool) -> Option<Height> {
    let mut at = entry;
    // At most as many steps as entries, because the entries in a bucket may form a loop.
    for _ in entries {
        let What::EpochStart { before, fork, .. } = &at.what else {
            return None;
        };
        let Some(before) = before.as_deref().filter(|before| !is_own(before)) else {
            return Some(*fork);
        };
        let begins =
            |one: &&Entry| one.epoch == before && matches!(one.what, What::EpochStart { .. });
        at = entries.iter().find(begins)?;
    }
    None
}

/// The branches that the local chain has left because a restored device started the next one. The
/// devices on them were thought lost and do not know about it.
fn left(backup: &Backup, known: &Diverged) -> Vec<Branch> {
    let own = backup.node().branches();
    let restored = |line: EpochId| {
        let line = line.to_string();
        let begun = |one: &Entry| matches!(one.what, What::EpochStart { restored: true, .. });
        let mut told = known.entries.all.iter();
        told.any(|one| one.epoch == line && begun(one))
    };
    let parts = branches::parts(&own);
    let next = own.iter().skip(1);
    let left = parts.into_iter().zip(next);
    let left = left.filter(|(_, next)| restored(next.epoch));
    let line = |(part, next): (Part, &EpochStart)| Branch {
        started_by: None,
        part,
        fork: next.fork,
    };
    left.map(line).collect()
}

/// The last block of a branch in the bucket.
async fn last_block(bucket: &Bucket, known: &mut Diverged, part: &Part) -> Result<Option<Block>> {
    let noted = known.last.get(&part.line).copied();
    let Some(last) = last_segment(bucket, part, noted).await? else {
        return Ok(None);
    };
    known.last.insert(part.line, last);
    let segment = read(bucket, part, last).await?;
    let last = segment.and_then(|segment| segment.blocks().last().cloned());
    Ok(last.map(|block| Block::clone(&block)))
}

impl DivergedLedger {
    fn in_words(&self, here: &Status) -> String {
        let Self {
            started_by,
            writer,
            fork,
            height,
        } = self;
        let restored = here.members.iter().all(|one| one.id != here.device.id);
        let who = match started_by {
            Some(entry) if restored => return gone_on(&entry.name),
            Some(entry) => format!("“{}”", entry.name),
            None => match writer {
                Some(name) => format!("“{name}”, which was thought lost,"),
                None => "a device that was thought lost".to_owned(),
            },
        };
        let member = started_by.as_ref().and_then(|entry| {
            let by = here
                .members
                .iter()
                .find(|one| one.id.to_string() == entry.device);
            by.map(|one| one.id)
        });
        let what_to_do = match member {
            Some(by) => format!("To follow it from this device, run `kinfolio devices follow {by}`"),
            None => "Decide which of the two to keep. Run `kinfolio invite` on that PC and `kinfolio join` on the other one, in an empty folder. Then import the photos that only the old folder has, and set their tags and captions again".to_owned(),
        };
        format!(
            "this household has two ledgers: {who} continues separately from this device, from block {fork} to block {height} so far. Changes there do not arrive here, and changes here do not arrive there. {what_to_do}"
        )
    }
}

/// Why a restored device refuses changes after another device has continued the household.
pub(crate) fn gone_on(other: &str) -> String {
    format!(
        "nothing can be changed here, because the household already continues on another device, “{other}”, and there would be two ledgers. To use this PC with it, run `kinfolio invite` there and `kinfolio join` here, in an empty folder"
    )
}
