//! Stores the ledger in the backup: decided blocks in numbered segments. Each segment is created
//! once, by the first device to do it. Devices do not claim this work: a claim adds a block, and
//! that block would need a claim again.
//!
//! When a device finds that another device stored the segment with its number, it reads it, checks
//! its blocks against the chain here, and continues after it. If the backup votes, each vote waits
//! until the blocks below it are stored. Each branch of the history has its own segments (`lines`),
//! so that devices on different branches do not interfere.
//!
//! Without conditional writes, several devices may each store a segment with one number. Every
//! segment then starts no later than the end of one with the number before it.
//!
//! If the backup has other blocks on this device's branch, the own ones go into a branch of their own (`forks`).
//!
//! The device saves how much of the ledger the backup is known to hold. It checks the last segment at
//! the start and once an hour. If that is missing, it reports it and writes the end again from the
//! chain here. `rehearsal` checks the others.

mod forks;
mod next_segment;

use std::time::Duration;

use kinfolio_backup_branches::segments::{SegmentError, has, read};
use kinfolio_backup_branches::{self as branches, Part, store_error};
use kinfolio_backup_store::{BackupStore, BackupStoreError};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_node::{Excerpt, Height};
use tokio::time::{Instant, sleep};

use crate::Backup;
use crate::keys::fingerprint;
use crate::segment_position::{
    SegmentPosition, find, last_segment, lost, note, noted, noted_line, own_parts, restart,
};
use crate::work::Work;
pub(crate) use next_segment::take;
use next_segment::{Created, Fit, create, follow, has_own_segments};

/// How long to collect further blocks after the first.
const GATHER: Duration = Duration::from_millis(200);

/// Extra wait of a device that lost the race for the last segment. So usually only one device tries
/// to write a segment.
const YIELD: Duration = Duration::from_millis(300);

/// Minimum time between two segments, unless many blocks are waiting.
const APART: Duration = Duration::from_millis(900);

/// Pause when the backup holds blocks that this device does not have yet.
const AHEAD_PAUSE: Duration = Duration::from_secs(5);

/// How often the last segment is looked for. Sooner after a loss.
const LOOK_EVERY: Duration = Duration::from_secs(3600);
const LOOK_AFTER_LOSS: Duration = Duration::from_secs(600);

/// What is known of a backup's segments. Locked by the task that continues from there.
#[derive(Default)]
pub(crate) struct Kept {
    /// The backup, and the branches of the chain that this is about.
    of: Option<(String, Vec<Part>)>,
    place: Option<SegmentPosition>,
    /// Another device's segment that ends above the local tip. Cached, so that it is not read again
    /// for each block.
    theirs: Option<(u64, Excerpt)>,
    /// The number of the first missing segment, and the height after the last stored block.
    end: Option<(u64, Height)>,
    /// While the backup is ahead: the own tip when the two were last compared. Later blocks may differ.
    compared: Option<Height>,
}

impl Kept {
    /// Switches to this backup and the current branches of the local chain, and returns the parts
    /// of the chain. Both can change: the household may choose another backup, and this device may
    /// follow another device. With a new key, the branch has to be confirmed again.
    fn turn_to(&mut self, backup: &Backup, store: &BackupStore) -> Vec<Part> {
        let keys = fingerprint(store);
        let name = format!("{store}, opening {}, keys {keys}", store.opening());
        let parts = own_parts(backup, store);
        let now = Some((name, parts.clone()));
        if self.of != now {
            *self = Self {
                of: now,
                ..Self::default()
            };
        }
        parts
    }

    /// Reads a segment. Segments never change once they exist.
    async fn read(
        &mut self,
        store: &BackupStore,
        part: &Part,
        number: u64,
    ) -> Result<Option<Excerpt>> {
        match &self.theirs {
            Some((of, excerpt)) if *of == number => Ok(Some(excerpt.clone())),
            _ => {
                let excerpt = read(store, part, number).await?;
                self.theirs = excerpt.clone().map(|excerpt| (number, excerpt));
                Ok(excerpt)
            }
        }
    }

    /// Notes that the backup holds everything below this place.
    fn stand_at(&mut self, at: SegmentPosition) {
        self.place = Some(at);
        let parts = self.of.as_ref().map_or(0, |(_, parts)| parts.len());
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
    /// The backup holds everything that is here.
    Done,
    /// The backup holds more than this device.
    Ahead,
    /// The backup has other blocks on this device's branch, and the own ones have just got a branch of their own.
    Forked,
}

/// Stores the ledger in the backup.
pub(crate) struct Ledger {
    look_at: Instant,
    /// Whether another device stored the last segment.
    is_second: bool,
}

impl Default for Ledger {
    fn default() -> Self {
        Self {
            look_at: Instant::now() + LOOK_AFTER_LOSS,
            is_second: false,
        }
    }
}

impl Worker<Backup> for Ledger {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report(Work::Ledger, error));
    const TRIGGERS: &'static [Trigger] = &[Trigger::Ledger, Trigger::BackupDisk];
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
                // A problem with the backup is reported below.
                Err(_) => now + Self::PAUSES.1,
            };
        }
        let stepped = step(backup, &mut kept).await;
        self.is_second = kept.place.is_some_and(|place| place.is_second);
        drop(kept);
        if backup.connection().has_trouble(Work::Loss) {
            self.look_at = self.look_at.min(now + LOOK_AFTER_LOSS);
        }
        if let Some(SegmentError::Unreadable { store, .. } | SegmentError::Gap { store, .. }) =
            stepped.as_ref().err().and_then(LibraryError::of_feature)
        {
            backup.connection().knowledge.request_repair(store)?;
        }
        let wait = match stepped? {
            Step::Done | Step::Forked => LOOK_EVERY,
            Step::Ahead => {
                forks::part_if_alone(backup).await?;
                AHEAD_PAUSE
            }
        };
        sleep(APART).await;
        Ok(Next::Within(wait.min(
            self.look_at.saturating_duration_since(Instant::now()),
        )))
    }
}

/// Stores the blocks of the local chain that the backup does not have.
async fn step(backup: &Backup, kept: &mut Kept) -> Result<Step> {
    let Some(store) = backup.connection().open().await.transpose()? else {
        return Ok(Step::Done);
    };
    fill(backup, &store, kept).await
}

/// Waits until the backup holds the ledger up to `height`, and stores what is missing. The block at
/// `height` must be decided here.
pub(crate) async fn reach(backup: &Backup, store: &BackupStore, height: Height) -> Result<()> {
    // The caller may be ahead of the height that is published.
    let mut tip = backup.node().watch();
    let reached = tip.wait_for(|tip| tip.height >= height).await;
    reached.map_err(|_| LibraryError::Closing)?;
    let mut kept = backup.state.kept.lock().await;
    let last = kept.turn_to(backup, store).len() - 1;
    let holds = |kept: &Kept| {
        let at = kept.place;
        at.is_some_and(|at| at.part == last && at.next > height)
            && kept.compared.is_none_or(|tip| tip >= height)
    };
    if holds(&kept) {
        return Ok(());
    }
    match fill(backup, store, &mut kept).await? {
        Step::Done if !holds(&kept) => Err(store_error(BackupStoreError::Missing {
            backup: store.local_name(),
            object: format!("block {height}"),
        })),
        Step::Done | Step::Ahead | Step::Forked => Ok(()),
    }
}

/// The height after the last block that the backup holds on the branch of the local chain.
pub(crate) async fn end(backup: &Backup, store: &BackupStore) -> Result<Height> {
    let mut kept = backup.state.kept.lock().await;
    let parts = kept.turn_to(backup, store);
    let Some(part) = parts.last() else {
        return Ok(0);
    };
    let (mut number, mut end) = match kept.end {
        Some(known) => known,
        None => {
            let noted = noted(backup, store, part).map(|noted| noted.last);
            let last = last_segment(store, part, noted).await?;
            (last.unwrap_or(0), part.from)
        }
    };
    while let Some(segment) = read(store, part, number).await? {
        (number, end) = (number + 1, segment.end());
    }
    kept.end = Some((number, end));
    Ok(end)
}

/// Forgets how much of the ledger the backup holds, after files there were repaired.
pub(crate) async fn forget(backup: &Backup) {
    *backup.state.kept.lock().await = Kept::default();
}

/// Stores the blocks of the local chain that this backup does not have.
async fn fill(backup: &Backup, store: &BackupStore, kept: &mut Kept) -> Result<Step> {
    loop {
        match fill_parts(backup, store, kept).await? {
            Step::Forked => *kept = Kept::default(),
            step => return Ok(step),
        }
    }
}

async fn fill_parts(backup: &Backup, store: &BackupStore, kept: &mut Kept) -> Result<Step> {
    let parts = kept.turn_to(backup, store);
    // If this fails, nothing is known of the backup any more.
    let mut at = match kept.place.take() {
        Some(at) => at,
        None => {
            store.reach().await.map_err(store_error)?;
            probe(backup, store).await?;
            let lines = backup.node().branches();
            let is_left = |line: &_| parts.iter().all(|part| part.line != Some(*line));
            let left = noted_line(backup, store).filter(is_left);
            forks::tell(backup, store, &parts).await?;
            branches::tell(store, backup.node(), &lines, left).await?;
            // Segments below this place existed when it was saved.
            let known = |part: &Part| noted(backup, store, part).is_some();
            let first = parts.iter().rposition(known).unwrap_or(0);
            find(backup, store, &parts, first).await?
        }
    };
    let mut read_again = None;
    let compared = kept.compared.take();
    let step = loop {
        let part = &parts[at.part];
        if part.to.is_some_and(|to| at.next > to) && at.part + 1 < parts.len() {
            at = find(backup, store, &parts, at.part + 1).await?;
            continue;
        }
        // Another device was faster the last time and may be so again: look for its segment first.
        let theirs = if at.is_second {
            kept.read(store, part, at.number).await?
        } else {
            None
        };
        let theirs = match theirs {
            Some(theirs) => theirs,
            None => match create(backup, store, part, &mut at).await? {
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
        if is_gap && has_own_segments(store).await? {
            read_again = Some(at.number);
            (at.number, at.is_second, kept.theirs) = (at.number - 1, true, None);
            continue;
        }
        let tip = backup.node().tip().height;
        let fit = follow(backup, store, part, &mut at, &theirs).await?;
        // A segment above the own tip, or above the end of this part, does not show whether it builds on them.
        let is_above = starts > Some(part.to.unwrap_or(tip));
        let is_unsure = is_above && (part.to.is_some() || compared != Some(tip));
        if (fit == Fit::Differs || is_unsure) && forks::find(backup, store, part).await? {
            return Ok(Step::Forked);
        }
        if fit == Fit::Differs {
            return Err(LibraryError::from(SegmentError::Unfit {
                backup: store.local_name(),
                number: at.number,
                reason: "its blocks differ from those on this device".to_owned(),
            }));
        }
        if fit == Fit::Ahead {
            kept.compared = Some(tip);
            break Step::Ahead;
        }
        note(backup, part, at);
    };
    note(backup, &parts[at.part], at);
    if let Some(tip) = kept.compared {
        let blocks = Some(at.next.min(tip + 1));
        backup.connection().note(|status| status.blocks = blocks);
    }
    kept.stand_at(at);
    Ok(step)
}

/// Finds out what the store can do, and reports if it deletes nothing.
async fn probe(backup: &Backup, store: &BackupStore) -> Result<()> {
    let is_conditional = store.is_conditional().await;
    // Only this device's settings can be the reason. Its own segments would end the backup's vote.
    if !is_conditional.map_err(store_error)? && backup.node().bucket_voter().is_some() {
        let store = store.to_string();
        return Err(store_error(BackupStoreError::CannotVote { store }));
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

/// Checks that the backup still holds the last segment. If not, reports it and continues before it.
async fn look(backup: &Backup, kept: &mut Kept) -> Result<bool> {
    let Some(store) = backup.connection().open().await.transpose()? else {
        return Ok(true);
    };
    if backup.connection().has_trouble(Work::Delete) {
        probe(backup, &store).await?;
    }
    let parts = kept.turn_to(backup, &store);
    let Some((at, part)) = kept.place.and_then(|at| Some((at, *parts.get(at.part)?))) else {
        return Ok(true);
    };
    let Some(last) = at.number.checked_sub(1) else {
        return Ok(true);
    };
    if !has(&store, &part, last).await? {
        let again = restart(&store, &part, at.part, last).await?;
        lost(backup, &store, &part, again.number, at.next);
        kept.place = Some(again);
        return Ok(false);
    }
    backup.connection().clear_problem(Work::Loss);
    Ok(true)
}
