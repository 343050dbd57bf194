//! Restores the chain from the backup: its segments in order, with some read ahead, and the last block, which may
//! exist only in the backup's vote. It ends before the first block that is missing or does not fit.

use std::path::Path;

use futures_util::{StreamExt, stream};
use kinfolio_backup_branches::joining::Gap;
use kinfolio_backup_branches::segments::{self, SegmentError, following, intact};
use kinfolio_backup_branches::{Part, as_store_error, store_error};
use kinfolio_backup_store::BackupStore;
use kinfolio_core::error::{LibraryError, Result, node_error};
use kinfolio_messages::Message;
use kinfolio_node::{Excerpt, Height, HouseholdId, NodeError, Restoring, Voted};
use tokio::sync::watch;

use super::RestoreError;

/// Segments read ahead. In the worst case, each is as large as a block can be.
const AHEAD: usize = 8;

/// The name of a household whose first block is lost.
const NAMELESS: &str = "Restored photos";

/// The progress of the restore: the household and the current height. `None` at first.
pub(super) type Come = Option<(HouseholdId, Height)>;

/// How far the chain was restored.
#[derive(Default)]
pub(super) struct Chain {
    /// Its parts. It has none if its first block is lost.
    pub(super) parts: Vec<Part>,
    /// Where and why it ends early: the branch, the segment and a sentence.
    pub(super) stop: Option<((String, u64), Message)>,
    /// Messages about the branches that it leaves, and about its last block.
    pub(super) notes: Vec<String>,
}

/// Builds the ledger from the backup's segments, along the parts that lead to the newest branch, and reports each
/// step to `come`.
pub(super) async fn restore(
    root: &Path,
    (store, parts): (&BackupStore, &[Part]),
    mut restoring: Restoring,
    come: watch::Sender<Come>,
    progress: &(dyn Fn(u64) + Sync),
) -> Result<(Restoring, Chain)> {
    let mut chain = Chain::default();
    for part in parts {
        let end;
        (restoring, end) = stretch(root, (store, part), restoring, &come, progress).await?;
        let next = restoring.next();
        chain.parts.extend((next > part.from).then_some(*part));
        if let End::Gap(number) = end {
            let sentence = Gap::Lost(next, None).in_words(&part.name(), number);
            chain.stop = Some(((part.name(), number), sentence));
            break;
        }
        if let (Some(to), End::GoesOn) = (part.to, end) {
            chain.notes.push(format!(
                "the household's earlier ledger continued after block {to}, where this one branches off"
            ));
        }
    }
    if let Some(last) = chain.parts.last_mut() {
        last.to = None;
    }
    if chain.parts.is_empty() {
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
    let height = restoring.next().checked_sub(1);
    come.send_replace(restoring.household().zip(height));
    progress(restoring.next());
    Ok((restoring, chain))
}

/// Adds the block after the last segment if the backup's vote shows that it was decided. Otherwise
/// returns a message about what may be missing.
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

/// How a part ends.
#[derive(Clone, Copy)]
enum End {
    /// With the last block of its branch.
    Whole,
    /// Its branch has further blocks.
    GoesOn,
    /// No copy of the segment with this number continues the chain.
    Gap(u64),
}

/// Adds the blocks of one part.
async fn stretch(
    root: &Path,
    (store, part): (&BackupStore, &Part),
    mut restoring: Restoring,
    come: &watch::Sender<Come>,
    progress: &(dyn Fn(u64) + Sync),
) -> Result<(Restoring, End)> {
    let segments = stream::iter(0..).map(|number| async move {
        let read = intact(store, part, number, true).await;
        (number, read)
    });
    let mut segments = Box::pin(segments.buffered(AHEAD));
    while let Some((number, read)) = segments.next().await {
        let blocks = restoring.next();
        let Some(mut excerpts) = read.map_err(|error| broken(blocks, error))? else {
            let is_end = part.to.is_none()
                && blocks > part.from
                && following(store, part, number).await?.is_none();
            return Ok((
                restoring,
                if is_end { End::Whole } else { End::Gap(number) },
            ));
        };
        let mut end;
        (restoring, end) = take(root, restoring, excerpts.pop(), part.to).await?;
        if end.is_none() {
            let spare = segments::spare(store, part, number).await?;
            (restoring, end) = take(root, restoring, spare, part.to).await?;
        }
        let Some(end) = end else {
            return Ok((restoring, End::Gap(number)));
        };
        come.send_replace(restoring.household().zip(restoring.next().checked_sub(1)));
        progress(restoring.next());
        if let Some(to) = part.to.filter(|&to| restoring.next() > to) {
            let goes_on = end > to + 1 || segments::has(store, part, number + 1).await?;
            return Ok((restoring, if goes_on { End::GoesOn } else { End::Whole }));
        }
    }
    Ok((restoring, End::Whole))
}

/// Adds the blocks that are not here yet, up to and including `to`. Returns the height after the segment, or `None`
/// if it does not continue the chain.
async fn take(
    root: &Path,
    mut restoring: Restoring,
    excerpt: Option<Excerpt>,
    to: Option<Height>,
) -> Result<(Restoring, Option<Height>)> {
    let is_ours = |one: &Excerpt| {
        restoring
            .household()
            .is_none_or(|ours| ours == one.household())
    };
    let Some(excerpt) = excerpt.filter(is_ours) else {
        return Ok((restoring, None));
    };
    // Checking signatures takes time. Downloads continue in the meantime.
    let (restoring, taken) = tokio::task::spawn_blocking(move || {
        let wanted = restoring.next()..=to.unwrap_or(Height::MAX);
        let blocks = excerpt.blocks().iter();
        let mut new = blocks.filter(|one| wanted.contains(&one.height()));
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

/// A segment that is archived, or that needs a newer version, can be had later. So it stops the restore, and the error
/// says how many blocks before it are valid. Errors about the backup as a whole are returned unchanged.
fn broken(blocks: u64, error: LibraryError) -> LibraryError {
    let is_about_one = as_store_error(&error).is_some_and(|error| !error.is_about_all())
        || error.of_feature::<SegmentError>().is_some();
    if !is_about_one {
        return error;
    }
    let reason = error.to_string();
    RestoreError::Broken { blocks, reason }.into()
}
