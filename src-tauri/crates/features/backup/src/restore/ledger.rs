//! Restores the chain from the backup's segments, in order, with some segments read ahead. The very last block may
//! exist only in the backup's vote, and is taken from there.
//!
//! The chain ends before the first block that is missing or does not fit. That is no error: `salvage` adopts the edits
//! in the later blocks. If even the first block is lost, a new household is founded for them.

use std::path::Path;

use futures_util::{StreamExt, stream};
use kinfolio_backup_branches::joining::Gap;
use kinfolio_backup_branches::segments::{self, SegmentError, intact_excerpts, next_existing};
use kinfolio_backup_branches::{BranchRange, as_store_error, store_error};
use kinfolio_backup_store::BackupStore;
use kinfolio_core::error::{LibraryError, Result, node_error};
use kinfolio_messages::Message;
use kinfolio_node::{Excerpt, Height, NodeError, Restoring, Voted};
use tokio::sync::watch;

use super::RestoreError;

/// This many segments are read ahead. In the worst case, each is as large as a block can be.
const READ_AHEAD: usize = 8;

/// The name of a household whose first block is lost.
const NAMELESS: &str = "Restored photos";

/// The restored chain.
#[derive(Default)]
pub(super) struct Chain {
    /// The ranges that were restored. Empty if the first block is lost.
    pub(super) ranges: Vec<BranchRange>,
    /// Where and why the chain ends early: the name of the branch, the number of the segment, and a message.
    pub(super) stop: Option<((String, u64), Message)>,
    /// Sentences for people about branches that the chain leaves, and about its first and last block.
    pub(super) notes: Vec<String>,
}

/// Restores the blocks of `ranges`, which lead to the newest branch. It tells `arrivals` of each segment.
pub(super) async fn restore(
    root: &Path,
    (store, ranges): (&BackupStore, &[BranchRange]),
    mut restoring: Restoring,
    arrivals: watch::Sender<()>,
) -> Result<(Restoring, Chain)> {
    let mut chain = Chain::default();
    for range in ranges {
        let end;
        (restoring, end) = restore_range(root, (store, range), restoring, &arrivals).await?;
        let next = restoring.next();
        chain.ranges.extend((next > range.from).then_some(*range));
        if let End::Gap(number) = end {
            let message = Gap::Lost(next, None).describe(&range.name(), number);
            chain.stop = Some(((range.name(), number), message));
            break;
        }
        if let (Some(to), End::Continued) = (range.to, end) {
            chain.notes.push(format!(
                "the household's earlier ledger continued after block {to}, where this one branches off"
            ));
        }
    }
    // The chain goes on from its last range, even if a gap (lost blocks) has kept it from reaching the next epoch.
    if let Some(last) = chain.ranges.last_mut() {
        last.to = None;
    }
    if chain.ranges.is_empty() {
        let founded = restoring.found_anew(NAMELESS);
        founded.map_err(|error| node_error(root, error))?;
        chain.notes.push(
            "the first block of the ledger is lost, so this is a new household with the same recovery key: keep the \
            old backup, and choose a new one for it"
                .to_owned(),
        );
    } else if chain.stop.is_none() {
        chain
            .notes
            .extend(take_voted(root, store, &mut restoring).await?);
    }
    Ok((restoring, chain))
}

/// Adds the block after the last segment, if the backup's vote shows that it was decided. Returns a sentence if that
/// block may have been decided but cannot be restored.
async fn take_voted(
    root: &Path,
    store: &BackupStore,
    restoring: &mut Restoring,
) -> Result<Option<String>> {
    let Some(vote) = restoring.last_vote() else {
        return Ok(None);
    };
    let register = store.register(&vote.voter.to_string(), &vote.name).await;
    let Some((register, _)) = register.map_err(store_error)? else {
        return Ok(None);
    };
    let block = restoring.next();
    let lost = match restoring.take_voted(&vote, register) {
        Ok(Voted::Decided | Voted::Nothing) => return Ok(None),
        Ok(Voted::Open) => "it is unknown whether it was decided".to_owned(),
        Err(error @ (NodeError::Unreadable { .. } | NodeError::Unfit { .. })) => error.to_string(),
        Err(error) => return Err(node_error(root, error)),
    };
    Ok(Some(format!(
        "changes from the household's last second may be missing: block {block}, which exists only in the backup's vote, was not restored ({lost})"
    )))
}

/// How the restore of one range has ended.
#[derive(Clone, Copy)]
enum End {
    /// The range is complete, and its branch has no further blocks.
    Whole,
    /// The range is complete, and other devices have continued its branch.
    Continued,
    /// No copy of the segment with this number continues the chain.
    Gap(u64),
}

/// Restores the blocks of one range.
async fn restore_range(
    root: &Path,
    (store, range): (&BackupStore, &BranchRange),
    mut restoring: Restoring,
    arrivals: &watch::Sender<()>,
) -> Result<(Restoring, End)> {
    let segments = stream::iter(0..).map(|number| async move {
        let read = intact_excerpts(store, range, number, true).await;
        (number, read)
    });
    let mut segments = Box::pin(segments.buffered(READ_AHEAD));
    while let Some((number, read)) = segments.next().await {
        let blocks = restoring.next();
        let Some(mut excerpts) = read.map_err(|error| explain_segment_error(blocks, error))? else {
            // A missing segment is the regular end only for an open range that has blocks, and if no later segment
            // exists.
            let is_end = range.to.is_none()
                && blocks > range.from
                && next_existing(store, range, number).await?.is_none();
            return Ok((
                restoring,
                if is_end { End::Whole } else { End::Gap(number) },
            ));
        };
        let mut end;
        (restoring, end) = add_segment(root, restoring, excerpts.pop(), range.to).await?;
        // The first copy does not continue the chain, but the spare may.
        if end.is_none() {
            let spare = segments::intact_spare(store, range, number).await?;
            (restoring, end) = add_segment(root, restoring, spare, range.to).await?;
        }
        let Some(end) = end else {
            return Ok((restoring, End::Gap(number)));
        };
        arrivals.send_replace(());
        if let Some(to) = range.to.filter(|&to| restoring.next() > to) {
            let is_continued = end > to + 1 || segments::exists(store, range, number + 1).await?;
            return Ok((
                restoring,
                if is_continued {
                    End::Continued
                } else {
                    End::Whole
                },
            ));
        }
    }
    Ok((restoring, End::Whole))
}

/// Adds the blocks of a segment that the chain lacks, up to and including the height `to`. Returns the height after the
/// segment, or `None` if the segment does not continue the chain.
async fn add_segment(
    root: &Path,
    mut restoring: Restoring,
    excerpt: Option<Excerpt>,
    to: Option<Height>,
) -> Result<(Restoring, Option<Height>)> {
    let is_ours = |excerpt: &Excerpt| {
        restoring
            .household()
            .is_none_or(|ours| ours == excerpt.household())
    };
    let Some(excerpt) = excerpt.filter(is_ours) else {
        return Ok((restoring, None));
    };
    // Checking signatures takes time. Downloads continue in the meantime.
    let (restoring, taken) = tokio::task::spawn_blocking(move || {
        let wanted = restoring.next()..=to.unwrap_or(Height::MAX);
        let blocks = excerpt.blocks().iter();
        let mut new = blocks.filter(|block| wanted.contains(&block.height()));
        let taken = new.try_for_each(|block| restoring.take(block));
        (restoring, taken.map(|()| excerpt.end()))
    })
    .await?;
    match taken {
        Ok(end) => Ok((restoring, Some(end))),
        Err(NodeError::Unfit { .. }) => Ok((restoring, None)),
        Err(error) => Err(node_error(root, error)),
    }
}

/// Explains an error about one segment. A segment that is archived, or that needs a newer version, can be read later,
/// so it is no gap: it stops the restore, and the error says how many blocks before it are valid. Errors about the
/// whole backup are returned unchanged.
fn explain_segment_error(blocks: u64, error: LibraryError) -> LibraryError {
    let is_about_one = as_store_error(&error).is_some_and(|error| !error.affects_whole_backup())
        || error.of_feature::<SegmentError>().is_some();
    if !is_about_one {
        return error;
    }
    let reason = error.to_string();
    RestoreError::Broken { blocks, reason }.into()
}
