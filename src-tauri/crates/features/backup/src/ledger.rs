//! Stores the decided blocks in the backup, in numbered segments. The worker [`Ledger`] does that about a second after
//! each block, and other modules call [`store_up_to`] when they depend on it.
//!
//! **A segment is created once, and an intact segment is never replaced.** Two PCs may try to write segment 7 at the
//! same time, with different numbers of blocks. If the second overwrote the first, blocks could vanish that the first
//! PC counts as stored. So the PC that loses the race reads the winner's segment, compares its blocks with the local
//! chain, and continues with segment 8. Devices do not claim this work: a claim adds a block, and that block would need
//! a claim again.
//!
//! - Each branch has its own segments, so that devices on different branches do not interfere.
//! - If the backup has other blocks on this device's branch, the local blocks get a branch of their own (`forks`).
//! - A missing segment keeps its number while it has an intact spare, and is written again from that.
//! - Without conditional writes, several devices may each store a segment with the same number. Every segment then
//!   starts no later than the end of one segment with the number before it.
//! - If the backup votes, each vote waits until the blocks below it are stored.
//!
//! The device saves how far the backup reaches (`segment_position`). It checks the last segment at the start and once
//! an hour. If that segment is missing, it reports the loss and writes the end again. `ledger_files` notices that other
//! segments are missing, and `rehearsal`, the test that a restore would work, reads and repairs them.

mod first_segment;
mod forks;
mod next_segment;
#[cfg(test)]
mod tests;

use std::time::Duration;

use futures_util::future::BoxFuture;
use kinfolio_backup_branches::segments::{SegmentError, exists, read};
use kinfolio_backup_branches::{BranchRange, record_epochs, store_error};
use kinfolio_backup_store::{BackupStore, BackupStoreError};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_environment::threads::block_in_place;
use kinfolio_node::{BlockHash, Excerpt, Height};
use tokio::time::{Instant, sleep};

use crate::Backup;
use crate::keys::key_fingerprint;
use crate::segment_position::{
    SegmentPosition, find_position, last_segment, own_ranges, position_before_loss, report_loss,
    save_progress, saved_branch, saved_progress,
};
use crate::work::Work;
pub(crate) use next_segment::blocks_for_segment;
use next_segment::{Created, Fit, create, follow, has_own_segments};

/// How long further blocks are collected after the first, so that they share a segment.
const COLLECT_TIME: Duration = Duration::from_millis(200);

/// The extra wait of a device that lost the race for the last segment. Usually only one device then tries to write.
const LOST_RACE_PAUSE: Duration = Duration::from_millis(300);

/// The pause after each round, so that a series of edits does not make many tiny segments.
const ROUND_PAUSE: Duration = Duration::from_millis(900);

/// Pause when the backup holds blocks that this device does not have yet.
const AHEAD_PAUSE: Duration = Duration::from_secs(5);

/// How often the worker checks that the last segment still exists.
const CHECK_EVERY: Duration = Duration::from_secs(3600);
/// The time until that check after a loss, and after the start.
const CHECK_AFTER_LOSS: Duration = Duration::from_secs(600);

/// What is known about the segments in the backup. Its lock is held while segments are written.
#[derive(Default)]
pub(crate) struct LedgerProgress {
    /// The opening of the backup with its keys, and the ranges of the chain, for which the other fields are valid.
    valid_for: Option<(String, Vec<BranchRange>)>,
    /// Where the next segment goes. `None` until that is found, and after an error.
    position: Option<SegmentPosition>,
    /// The segment of another device that was read last, with its number. If it ends above the local tip, it would
    /// otherwise be read again after each block.
    cached_segment: Option<(u64, Excerpt)>,
    /// The cached result of [`stored_end`]: the number of the first missing segment, and the height after the last
    /// stored block.
    end: Option<(u64, Height)>,
    /// While the backup is ahead: the local tip when the two were last compared. Later local blocks may differ.
    compared_tip: Option<Height>,
}

impl LedgerProgress {
    /// Returns the ranges of the local chain, and resets the progress if it was about something else.
    ///
    /// The household may have chosen another backup, or this device may have followed another branch. A new key resets
    /// the progress too, because the branch has to be confirmed with that key.
    fn switch_to(&mut self, backup: &Backup, store: &BackupStore) -> Vec<BranchRange> {
        let keys = key_fingerprint(store);
        let name = format!("{store}, opening {}, keys {keys}", store.opening());
        let ranges = own_ranges(backup, store);
        let current = Some((name, ranges.clone()));
        if self.valid_for != current {
            *self = Self {
                valid_for: current,
                ..Self::default()
            };
        }
        ranges
    }

    /// Reads a segment through the cache. That is safe because segments never change.
    async fn read(
        &mut self,
        store: &BackupStore,
        range: &BranchRange,
        number: u64,
    ) -> Result<Option<Excerpt>> {
        match &self.cached_segment {
            Some((cached, excerpt)) if *cached == number => Ok(Some(excerpt.clone())),
            _ => {
                let excerpt = read(store, range, number).await?;
                self.cached_segment = excerpt.clone().map(|excerpt| (number, excerpt));
                Ok(excerpt)
            }
        }
    }

    /// Notes that the backup holds everything before `position`.
    fn advance_to(&mut self, position: SegmentPosition) {
        self.position = Some(position);
        let range_count = self
            .valid_for
            .as_ref()
            .map_or(0, |(_, ranges)| ranges.len());
        // `end` is only about the last range.
        if position.range_index + 1 < range_count {
            return;
        }
        if self.end.is_some_and(|(number, _)| number < position.number) {
            self.end = Some((position.number, position.next));
        }
    }
}

/// The result of storing the missing blocks.
enum Outcome {
    /// Nothing more can be stored now. Usually the backup has all local blocks.
    Done,
    /// The backup has more blocks than this device.
    Ahead,
    /// The backup has other blocks on this device's branch, and the local blocks have just got a branch of their own.
    Forked,
}

/// The worker that stores the ledger in the backup.
pub(crate) struct Ledger {
    /// When the last segment is checked next.
    next_check: Instant,
    /// Whether another device stored the last segment.
    lost_race: bool,
}

impl Default for Ledger {
    fn default() -> Self {
        Self {
            next_check: Instant::now() + CHECK_AFTER_LOSS,
            lost_race: false,
        }
    }
}

impl Worker<Backup> for Ledger {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report_round(Work::Ledger, error));
    const TRIGGERS: &'static [Trigger] = &[Trigger::Ledger, Trigger::BackupDisk];
    const COLLECT: Duration = COLLECT_TIME;

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        if self.lost_race {
            sleep(LOST_RACE_PAUSE).await;
        }
        let now = Instant::now();
        let mut progress = backup.state.ledger_progress.lock().await;
        if self.next_check <= now {
            self.next_check = match check_last_segment(backup, &mut progress).await {
                Ok(true) => now + CHECK_EVERY,
                Ok(false) => now + CHECK_AFTER_LOSS,
                // A problem with the backup is reported below.
                Err(_) => now + Self::PAUSES.1,
            };
        }
        let result = open_and_store(backup, &mut progress).await;
        self.lost_race = progress.position.is_some_and(|position| position.lost_race);
        drop(progress);
        if backup.connection().has_trouble(Work::SegmentsLost) {
            self.next_check = self.next_check.min(now + CHECK_AFTER_LOSS);
        }
        // A rehearsal can write a damaged or missing segment again.
        if let Some(
            SegmentError::Unreadable { backup: name, .. } | SegmentError::Gap { backup: name, .. },
        ) = result.as_ref().err().and_then(LibraryError::of_feature)
        {
            backup.connection().knowledge.request_repair(name)?;
        }
        let wait = match result? {
            Outcome::Done | Outcome::Forked => CHECK_EVERY,
            Outcome::Ahead => {
                forks::diverge_if_sole_voter(backup).await?;
                AHEAD_PAUSE
            }
        };
        sleep(ROUND_PAUSE).await;
        Ok(Next::Within(wait.min(
            self.next_check.saturating_duration_since(Instant::now()),
        )))
    }
}

/// Opens the backup, if one is set, and stores the blocks that it lacks.
async fn open_and_store(backup: &Backup, progress: &mut LedgerProgress) -> Result<Outcome> {
    let Some(store) = backup.connection().open().await.transpose()? else {
        return Ok(Outcome::Done);
    };
    store_missing(backup, &store, progress).await
}

/// Stores the missing blocks, and returns once the backup holds the ledger up to `height`. The block at `height` must
/// be decided on this device.
pub(crate) fn store_up_to<'a>(
    backup: &'a Backup,
    store: &'a BackupStore,
    height: Height,
) -> BoxFuture<'a, Result<()>> {
    Box::pin(async move {
        // The caller may know of the block before the node has published it.
        let mut tip = backup.node().watch();
        let reached = tip.wait_for(|tip| tip.height >= height).await;
        reached.map_err(|_| LibraryError::Closing)?;
        let mut progress = backup.state.ledger_progress.lock().await;
        let last = progress.switch_to(backup, store).len() - 1;
        let holds = |progress: &LedgerProgress| {
            let position = progress.position;
            position.is_some_and(|position| position.range_index == last && position.next > height)
                && progress.compared_tip.is_none_or(|tip| tip >= height)
        };
        if holds(&progress) {
            return Ok(());
        }
        match store_missing(backup, store, &mut progress).await? {
            Outcome::Done if !holds(&progress) => Err(store_error(BackupStoreError::Missing {
                backup: store.local_name(),
                object: format!("block {height}"),
            })),
            Outcome::Done | Outcome::Ahead | Outcome::Forked => Ok(()),
        }
    })
}

/// The height after the last block that the backup holds on this device's branch. It may be above the local tip.
pub(crate) async fn stored_end(backup: &Backup, store: &BackupStore) -> Result<Height> {
    let mut progress = backup.state.ledger_progress.lock().await;
    let ranges = progress.switch_to(backup, store);
    let Some(range) = ranges.last() else {
        return Ok(0);
    };
    let (mut number, mut end) = match progress.end {
        Some(known) => known,
        None => {
            let hint = saved_progress(backup, store, range).map(|saved| saved.last_segment);
            let last = last_segment(store, range, hint).await?;
            (last.unwrap_or(0), range.from)
        }
    };
    while let Some(segment) = read(store, range, number).await? {
        (number, end) = (number + 1, segment.end());
    }
    progress.end = Some((number, end));
    Ok(end)
}

/// Forgets how much of the ledger the backup holds, after files there were repaired.
pub(crate) async fn forget(backup: &Backup) {
    *backup.state.ledger_progress.lock().await = LedgerProgress::default();
}

/// The hash of this device's block at `height`. `None` above its tip.
pub(crate) fn own_hash(backup: &Backup, height: Height) -> Result<Option<BlockHash>> {
    let block = block_in_place(|| backup.node().block(height)).map_err(LibraryError::Node)?;
    Ok(block.map(|block| block.hash()))
}

/// Gives the local blocks of `range` a branch of their own, if the backup has other blocks at their heights.
pub(crate) async fn fork_off(
    backup: &Backup,
    store: &BackupStore,
    range: &BranchRange,
) -> Result<()> {
    let _guard = backup.state.ledger_progress.lock().await;
    // The worker may have found the fork meanwhile.
    if own_ranges(backup, store).contains(range) {
        forks::detect(backup, store, range).await?;
    }
    Ok(())
}

/// Stores the blocks that `store` lacks. After a fork it starts again, because the chain has other ranges then.
async fn store_missing(
    backup: &Backup,
    store: &BackupStore,
    progress: &mut LedgerProgress,
) -> Result<Outcome> {
    loop {
        match store_ranges(backup, store, progress).await? {
            Outcome::Forked => *progress = LedgerProgress::default(),
            outcome => return Ok(outcome),
        }
    }
}

/// Goes through the ranges of the chain, and creates each missing segment or compares the segment of another device.
async fn store_ranges(
    backup: &Backup,
    store: &BackupStore,
    progress: &mut LedgerProgress,
) -> Result<Outcome> {
    let ranges = progress.switch_to(backup, store);
    // With nothing new to store, there is no race to lose. A cloud would count the request for the next segment.
    let is_idle = progress.compared_tip.is_none()
        && (progress.position).is_some_and(|known| known.next > backup.node().tip().height);
    // The position is taken out, so that it is searched for again after any error.
    let mut position = match progress.position.take() {
        Some(position) => position,
        None => {
            store.reach().await.map_err(store_error)?;
            probe(backup, store).await?;
            // A backup that refuses to replace a file, such as a locked bucket, must go on working.
            if backup.belongs()
                && let Err(error) = first_segment::raise_format(store).await
            {
                tracing::info!(%error, "an older version of Kinfolio could still restore this backup");
            }
            let epochs = backup.node().branches();
            let is_left = |branch: &_| ranges.iter().all(|range| range.branch != Some(*branch));
            let left = saved_branch(backup, store).filter(is_left);
            // The entries come before the segments, because a reader finds a branch only through its entry.
            forks::record(backup, store, &ranges).await?;
            record_epochs(store, backup.node(), &epochs, left).await?;
            // The ranges before that of the saved progress were complete when the progress was saved.
            let has_progress = |range: &BranchRange| saved_progress(backup, store, range).is_some();
            let first = ranges.iter().rposition(has_progress).unwrap_or(0);
            find_position(backup, store, &ranges, first).await?
        }
    };
    let mut read_again = None;
    let compared_tip = progress.compared_tip.take();
    let outcome = loop {
        let range = &ranges[position.range_index];
        // This range is complete, so the next range follows.
        if range.to.is_some_and(|to| position.next > to) && position.range_index + 1 < ranges.len()
        {
            position = find_position(backup, store, &ranges, position.range_index + 1).await?;
            continue;
        }
        // The device that was faster the last time may be so again, so its segment is looked for first.
        let theirs = if position.lost_race && !is_idle {
            progress.read(store, range, position.number).await?
        } else {
            None
        };
        let theirs = match theirs {
            Some(theirs) => theirs,
            None => match create(backup, store, range, &mut position).await? {
                Created::Ours => {
                    save_progress(backup, store, range, position);
                    continue;
                }
                Created::Nothing => break Outcome::Done,
                Created::Theirs(theirs) => theirs,
            },
        };
        // Without conditional writes, a longer segment with the previous number may have arrived since that number was
        // read. So the previous number is read once more before this counts as a gap (blocks that are missing between
        // two segments).
        let first_height = theirs.blocks().first().map(|first| first.height());
        let is_gap = first_height > Some(position.next)
            && position.number > 0
            && read_again < Some(position.number);
        if is_gap && has_own_segments(store).await? {
            read_again = Some(position.number);
            (position.number, position.lost_race, progress.cached_segment) =
                (position.number - 1, true, None);
            continue;
        }
        let tip = backup.node().tip().height;
        let fit = follow(backup, store, range, &mut position, &theirs).await?;
        // A segment above the local tip, or above the end of this range, does not show whether it builds on the local
        // blocks.
        let is_above = first_height > Some(range.to.unwrap_or(tip));
        let is_unsure = is_above && (range.to.is_some() || compared_tip != Some(tip));
        if (fit == Fit::Differs || is_unsure) && forks::detect(backup, store, range).await? {
            return Ok(Outcome::Forked);
        }
        if fit == Fit::Differs {
            return Err(LibraryError::from(SegmentError::Unfit {
                backup: store.local_name(),
                number: position.number,
                reason: "its blocks differ from those on this device".to_owned(),
            }));
        }
        if fit == Fit::Ahead {
            progress.compared_tip = Some(tip);
            break Outcome::Ahead;
        }
        save_progress(backup, store, range, position);
    };
    save_progress(backup, store, &ranges[position.range_index], position);
    // Blocks above the local tip do not count as this device's.
    if let Some(tip) = progress.compared_tip {
        let blocks = Some(position.next.min(tip + 1));
        backup
            .connection()
            .update_status_of(store, |status| status.blocks = blocks);
    }
    progress.advance_to(position);
    Ok(outcome)
}

/// Tests what the store can do. Fails if it votes but lacks conditional writes, and reports a problem if it refuses to
/// delete.
async fn probe(backup: &Backup, store: &BackupStore) -> Result<()> {
    let is_conditional = store.is_conditional().await;
    // A voter had conditional writes, so only this device's settings can be the reason. Segments that are written
    // without them would end the backup's vote.
    if !is_conditional.map_err(store_error)? && backup.node().bucket_voter().is_some() {
        let name = store.to_string();
        return Err(store_error(BackupStoreError::CannotVote { backup: name }));
    }
    let connection = backup.connection();
    match store.check_deletion().await {
        Err(error @ (BackupStoreError::DeleteDenied { .. } | BackupStoreError::Locked { .. })) => {
            connection.report_problem(Work::Delete, &store_error(error));
        }
        Ok(()) | Err(_) => connection.clear_problem(Work::Delete),
    }
    Ok(())
}

/// Checks that the backup still holds the last segment. If not, this reports the loss, moves the position back to the
/// last existing segment, and returns false.
async fn check_last_segment(backup: &Backup, progress: &mut LedgerProgress) -> Result<bool> {
    let Some(store) = backup.connection().open().await.transpose()? else {
        return Ok(true);
    };
    if backup.connection().has_trouble(Work::Delete) {
        probe(backup, &store).await?;
    }
    let ranges = progress.switch_to(backup, &store);
    let Some((position, range)) = progress
        .position
        .and_then(|position| Some((position, *ranges.get(position.range_index)?)))
    else {
        return Ok(true);
    };
    let Some(last) = position.number.checked_sub(1) else {
        return Ok(true);
    };
    if !exists(&store, &range, last).await? {
        let again = position_before_loss(&store, &range, position.range_index, last).await?;
        report_loss(backup, &store, &range, again.number, position.next);
        progress.position = Some(again);
        return Ok(false);
    }
    backup.connection().clear_problem(Work::SegmentsLost);
    Ok(true)
}
