//! Stores the ledger in the bucket: decided blocks in numbered segments. Each segment is created
//! once, by the first device to do it. Devices do not claim this work: a claim adds a block, and
//! that block would need a claim again.
//!
//! When a device finds that another device stored the segment with its number, it reads it, checks
//! its blocks against the chain here, and continues after it. If the bucket votes, each vote waits
//! until the blocks below it are stored. Each branch of the history has its own segments (`lines`),
//! so that devices on different branches do not interfere.
//!
//! Without conditional writes, several devices may each store a segment with one number. Every
//! segment then starts no later than the end of one with the number before it.
//!
//! The device saves how much of the ledger the bucket is known to hold. It checks that at the start
//! and once an hour. If something is missing, it reports it and writes it again from the chain
//! here. That works because the missing objects can be created again.

use std::sync::Arc;
use std::time::Duration;

use kinfolio_bucket::{Bucket, BucketError, Segment};
use kinfolio_core::background::{Change, Errors, Next, Worker};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_node::{Block, EpochStart, Excerpt, Height};
use tokio::time::{Instant, sleep};

use crate::Backup;
use crate::branches::{self, Part, parts};
use crate::error::bucket_error;
use crate::keys::fingerprint;
use crate::segment_position::{Place, find, last_segment, lost, note, noted, noted_line, restart};
use crate::segments::{SegmentError, check, has, read};
use crate::work::Work;

/// Largest size of a segment's blocks, unless it is a single block.
const SEGMENT_BYTES_MAX: usize = 8 << 20;

/// How long to collect further blocks after the first.
const GATHER: Duration = Duration::from_millis(200);

/// Extra wait of a device that lost the race for the last segment. So usually only one device tries
/// to write a segment.
const YIELD: Duration = Duration::from_millis(300);

/// Minimum time between two segments, unless many blocks are waiting.
const APART: Duration = Duration::from_millis(900);

/// Pause when the bucket holds blocks that this device does not have yet.
const AHEAD_PAUSE: Duration = Duration::from_secs(5);

/// When to check for missing segments: the first time, and then regularly. Sooner after a loss.
const LOOK_FIRST: Duration = Duration::from_secs(5);
const LOOK_EVERY: Duration = Duration::from_secs(3600);
const LOOK_AFTER_LOSS: Duration = Duration::from_secs(600);

/// Segments checked at a time, besides the last one.
const LOOK_MAX: u64 = 128;

/// What is known of a bucket's segments. Locked by the task that continues from there.
#[derive(Default)]
pub(crate) struct Kept {
    /// The bucket, and the branches of the chain that this is about.
    of: Option<(String, Vec<EpochStart>)>,
    place: Option<Place>,
    /// Another device's segment that ends above the local tip. Cached, so that it is not read again
    /// for each block.
    theirs: Option<(u64, Excerpt)>,
    /// The number of the first missing segment, and the height after the last stored block.
    end: Option<(u64, Height)>,
    /// The next segment of the last branch to check.
    looked: u64,
}

impl Kept {
    /// Switches to this bucket and the current branches of the local chain, and returns the parts
    /// of the chain. Both can change: the household may choose another bucket, and this device may
    /// follow another device. With a new key, the branch has to be confirmed again.
    fn turn_to(&mut self, backup: &Backup, bucket: &Bucket) -> Vec<Part> {
        let keys = fingerprint(bucket);
        let name = format!("{bucket}, opening {}, keys {keys}", bucket.opening());
        let lines = backup.node().branches();
        let parts = parts(&lines);
        let now = Some((name, lines));
        if self.of != now {
            *self = Self {
                of: now,
                ..Self::default()
            };
        }
        parts
    }

    /// Reads a segment. Segments never change once they exist.
    async fn read(&mut self, bucket: &Bucket, part: &Part, number: u64) -> Result<Option<Excerpt>> {
        match &self.theirs {
            Some((of, excerpt)) if *of == number => Ok(Some(excerpt.clone())),
            _ => {
                let excerpt = read(bucket, part, number).await?;
                self.theirs = excerpt.clone().map(|excerpt| (number, excerpt));
                Ok(excerpt)
            }
        }
    }

    /// Notes that the bucket holds everything below this place.
    fn stand_at(&mut self, at: Place) {
        self.place = Some(at);
        let parts = self.of.as_ref().map_or(0, |(_, lines)| lines.len());
        if at.part + 1 < parts {
            return;
        }
        if self.end.is_some_and(|(number, _)| number < at.number) {
            self.end = Some((at.number, at.next));
        }
    }
}

/// The result of a step.
enum Step {
    /// The bucket holds everything that is here.
    Done,
    /// The bucket holds more than this device.
    Ahead,
}

/// Stores the ledger in the bucket.
pub(crate) struct Ledger {
    look_at: Instant,
    /// Whether another device stored the last segment.
    is_second: bool,
}

impl Default for Ledger {
    fn default() -> Self {
        Self {
            look_at: Instant::now() + LOOK_FIRST,
            is_second: false,
        }
    }
}

impl Worker<Backup> for Ledger {
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.link().report(Work::Ledger, error));
    const CHANGES: &'static [Change] = &[Change::Ledger, Change::BackupDisk];
    const COLLECT: Duration = GATHER;

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        if self.is_second {
            sleep(YIELD).await;
        }
        let now = Instant::now();
        let mut kept = backup.state.kept.lock().await;
        if self.look_at <= now {
            self.look_at = match look(backup, &mut kept).await {
                Ok(true) => now + LOOK_EVERY,
                Ok(false) => now + LOOK_AFTER_LOSS,
                // A problem with the bucket is reported below.
                Err(_) => now + Self::PAUSES.1,
            };
        }
        let stepped = step(backup, &mut kept).await;
        self.is_second = kept.place.is_some_and(|place| place.is_second);
        drop(kept);
        if backup.link().has_trouble(Work::Loss) {
            self.look_at = self.look_at.min(now + LOOK_AFTER_LOSS);
        }
        let wait = match stepped? {
            Step::Done => LOOK_EVERY,
            Step::Ahead => AHEAD_PAUSE,
        };
        sleep(APART).await;
        Ok(Next::Within(wait.min(
            self.look_at.saturating_duration_since(Instant::now()),
        )))
    }
}

/// Stores the blocks of the local chain that the bucket does not have.
async fn step(backup: &Backup, kept: &mut Kept) -> Result<Step> {
    let Some(bucket) = backup.link().open().await.transpose()? else {
        return Ok(Step::Done);
    };
    fill(backup, &bucket, kept).await
}

/// Waits until the bucket holds the ledger up to `height`, and stores what is missing. The block at
/// `height` must be decided here.
pub(crate) async fn reach(backup: &Backup, bucket: &Bucket, height: Height) -> Result<()> {
    // The caller may be ahead of the height that is published.
    let mut tip = backup.node().watch();
    let reached = tip.wait_for(|tip| tip.height >= height).await;
    reached.map_err(|_| LibraryError::Closing)?;
    let mut kept = backup.state.kept.lock().await;
    let last = kept.turn_to(backup, bucket).len() - 1;
    let holds = |kept: &Kept| {
        let at = kept.place;
        at.is_some_and(|at| at.part == last && at.next > height)
    };
    if holds(&kept) {
        return Ok(());
    }
    match fill(backup, bucket, &mut kept).await? {
        Step::Done if !holds(&kept) => Err(bucket_error(BucketError::Missing {
            bucket: bucket.to_string(),
            object: format!("block {height}"),
        })),
        Step::Done | Step::Ahead => Ok(()),
    }
}

/// The height after the last block that the bucket holds on the branch of the local chain.
pub(crate) async fn end(backup: &Backup, bucket: &Bucket) -> Result<Height> {
    let mut kept = backup.state.kept.lock().await;
    let parts = kept.turn_to(backup, bucket);
    let Some(part) = parts.last() else {
        return Ok(0);
    };
    let (mut number, mut end) = match kept.end {
        Some(known) => known,
        None => {
            let noted = noted(backup, bucket, part).map(|noted| noted.last);
            let last = last_segment(bucket, part, noted).await?;
            (last.unwrap_or(0), part.from)
        }
    };
    while let Some(segment) = read(bucket, part, number).await? {
        (number, end) = (number + 1, segment.end());
    }
    kept.end = Some((number, end));
    Ok(end)
}

/// Stores the blocks of the local chain that this bucket does not have.
async fn fill(backup: &Backup, bucket: &Bucket, kept: &mut Kept) -> Result<Step> {
    let parts = kept.turn_to(backup, bucket);
    // If this fails, nothing is known of the bucket any more.
    let mut at = match kept.place.take() {
        Some(at) => at,
        None => {
            bucket.reach().await.map_err(bucket_error)?;
            probe(backup, bucket).await?;
            let lines = backup.node().branches();
            branches::tell(bucket, backup.node(), &lines, noted_line(backup, bucket)).await?;
            // Segments below this place existed when it was saved.
            let known = |part: &Part| noted(backup, bucket, part).is_some();
            let first = parts.iter().rposition(known).unwrap_or(0);
            find(backup, bucket, &parts, first).await?
        }
    };
    let mut read_again = None;
    let step = loop {
        let part = &parts[at.part];
        if part.to.is_some_and(|to| at.next > to) && at.part + 1 < parts.len() {
            at = find(backup, bucket, &parts, at.part + 1).await?;
            continue;
        }
        // Another device was faster the last time and may be so again: look for its segment first.
        let theirs = match at.is_second {
            true => kept.read(bucket, part, at.number).await?,
            false => None,
        };
        let theirs = match theirs {
            Some(theirs) => theirs,
            None => match create(backup, bucket, part, &mut at).await? {
                Created::Ours => {
                    note(backup, part, at);
                    continue;
                }
                Created::Nothing => break Step::Done,
                Created::Theirs(theirs) => theirs,
            },
        };
        // A longer segment with the previous number may have arrived since that was read.
        let starts = theirs.blocks().first().map(|first| first.height());
        let is_gap = starts > Some(at.next) && at.number > 0 && read_again < Some(at.number);
        if is_gap && has_own_segments(bucket).await? {
            read_again = Some(at.number);
            (at.number, at.is_second, kept.theirs) = (at.number - 1, true, None);
            continue;
        }
        if !adopt(backup, bucket, part, &mut at, &theirs).await? {
            break Step::Ahead;
        }
        note(backup, part, at);
    };
    note(backup, &parts[at.part], at);
    kept.stand_at(at);
    Ok(step)
}

/// Finds out what the store can do, and reports if it deletes nothing.
async fn probe(backup: &Backup, bucket: &Bucket) -> Result<()> {
    let is_conditional = bucket.is_conditional().await;
    // Only this device's settings can be the reason. Its own segments would end the bucket's vote.
    if !is_conditional.map_err(bucket_error)? && backup.node().bucket_voter().is_some() {
        let bucket = bucket.to_string();
        return Err(bucket_error(BucketError::CannotVote { bucket }));
    }
    let link = backup.link();
    match bucket.check_deletion().await {
        Err(error @ (BucketError::DeleteDenied { .. } | BucketError::Locked { .. })) => {
            link.report_problem(Work::Delete, &error.to_string());
        }
        Ok(()) | Err(_) => link.clear_problem(Work::Delete),
    }
    Ok(())
}

async fn has_own_segments(bucket: &Bucket) -> Result<bool> {
    let has = bucket.has_own_segments().await;
    has.map_err(bucket_error)
}

/// Checks that the bucket still holds its segments: the last one, and some of the others in turn.
/// If one is missing, reports it and continues from there.
async fn look(backup: &Backup, kept: &mut Kept) -> Result<bool> {
    let Some(bucket) = backup.link().open().await.transpose()? else {
        return Ok(true);
    };
    if backup.link().has_trouble(Work::Delete) {
        probe(backup, &bucket).await?;
    }
    let parts = kept.turn_to(backup, &bucket);
    let Some((at, part)) = kept.place.and_then(|at| Some((at, *parts.get(at.part)?))) else {
        return Ok(true);
    };
    let Some(last) = at.number.checked_sub(1) else {
        return Ok(true);
    };
    let from = if kept.looked < last { kept.looked } else { 0 };
    let upto = last.min(from + LOOK_MAX);
    for number in (from..upto).chain([last]) {
        if !has(&bucket, &part, number).await? {
            let again = restart(&bucket, &part, at.part, number).await?;
            lost(backup, &bucket, &part, again.number, at.next);
            kept.place = Some(again);
            kept.looked = 0;
            return Ok(false);
        }
    }
    kept.looked = upto;
    backup.link().clear_problem(Work::Loss);
    Ok(true)
}

/// The result of creating a segment.
enum Created {
    Ours,
    Nothing,
    Theirs(Excerpt),
}

async fn create(backup: &Backup, bucket: &Bucket, part: &Part, at: &mut Place) -> Result<Created> {
    let (here, from, of) = (backup.clone(), at.next, *part);
    let Some(excerpt) = backup.blocking(move || take(&here, of, from)).await? else {
        return Ok(Created::Nothing);
    };
    // One of these blocks may have replaced the key.
    backup.link().update_keys(bucket).await?;
    // The chain's history may be changing at this moment.
    let stands_on = excerpt.blocks().first().map(|first| first.header().prev);
    if at.below.is_some() && at.below != stands_on {
        return Ok(Created::Nothing);
    }
    let created = bucket
        .create_segment(part.folder().as_deref(), at.number, excerpt.encode().into())
        .await;
    match created.map_err(bucket_error)? {
        Segment::Created | Segment::Same => {
            *at = Place {
                part: at.part,
                number: at.number + 1,
                next: excerpt.end(),
                below: excerpt.blocks().last().map(|last| last.hash()),
                is_second: false,
            };
            Ok(Created::Ours)
        }
        Segment::Other => match read(bucket, part, at.number).await? {
            Some(theirs) => Ok(Created::Theirs(theirs)),
            None => Ok(Created::Nothing),
        },
    }
}

/// The blocks of a part from `from` on, as many as fit into a segment.
fn take(backup: &Backup, part: Part, from: Height) -> Result<Option<Excerpt>> {
    let mut blocks: Vec<Arc<Block>> = Vec::new();
    let mut bytes = 0;
    let tip = backup.node().tip().height;
    for height in from..=part.to.map_or(tip, |to| to.min(tip)) {
        let block = backup.node().block(height).map_err(LibraryError::Node)?;
        let Some(block) = block else { break };
        // A block that starts another epoch belongs to that epoch's part.
        if block.epoch().is_some() && (part.line.is_none() || height != part.from) {
            break;
        }
        bytes += block.encode().len();
        if bytes > SEGMENT_BYTES_MAX && !blocks.is_empty() {
            break;
        }
        blocks.push(Arc::new(block));
    }
    let household = backup.node().status().household_id;
    Ok(Excerpt::new(household, blocks))
}

/// Continues after another device's segment if its blocks match the local chain. Returns false if
/// the local chain is not that long yet.
async fn adopt(
    backup: &Backup,
    bucket: &Bucket,
    part: &Part,
    at: &mut Place,
    theirs: &Excerpt,
) -> Result<bool> {
    let number = at.number;
    let household = backup.node().status().household_id;
    check(bucket, number, theirs, household, at.next)?;
    // Where the local chain left this branch, other devices may have continued it.
    let shared = theirs.blocks().iter();
    let shared = shared.filter(|block| part.to.is_none_or(|to| block.height() <= to));
    let blocks: Vec<_> = shared.cloned().collect();
    let end = blocks.last().map_or(at.next, |last| last.height() + 1);
    let below = blocks.last().map(|last| last.hash());
    let here = backup.clone();
    let compare = move || {
        for block in blocks {
            let height = block.height();
            match here.node().block(height).map_err(LibraryError::Node)? {
                Some(ours) if ours.hash() == block.hash() => {}
                Some(_) => return Ok(Some(height)),
                None => break,
            }
        }
        Ok(None)
    };
    if let Some(height) = backup.blocking(compare).await? {
        let bucket = bucket.to_string();
        return Err(LibraryError::from(SegmentError::Forked {
            bucket,
            number,
            height,
        }));
    }
    at.is_second = true;
    if end > backup.node().tip().height + 1 {
        return Ok(false);
    }
    at.number += 1;
    if end >= at.next || has_own_segments(bucket).await? {
        (at.next, at.below) = (end, below);
    }
    // No later segment of this branch is shared.
    if let Some(to) = part.to.filter(|&to| theirs.end() > to + 1) {
        at.next = at.next.max(to + 1);
    }
    Ok(true)
}
