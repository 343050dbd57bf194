//! Restores the ledger from the bucket: its segments in order, with some read ahead, and the last
//! block, which may exist only in the bucket's vote.

use std::path::Path;

use futures_util::{StreamExt, stream};
use kinfolio_bucket::Bucket;
use kinfolio_core::error::{LibraryError, Result, node_error};
use kinfolio_node::{Excerpt, Height, HouseholdId, NodeError, Restoring, Voted};
use tokio::sync::watch;

use super::RestoreError;
use crate::branches::Part;
use crate::error::{as_bucket_error, bucket_error};
use crate::segments::{
    SegmentError, check as check_segment, has as has_segment, read as read_segment,
};

/// Segments read ahead. In the worst case, each is as large as a block can be.
const AHEAD: usize = 8;

/// How many numbers after a missing segment are checked: enough to tell a gap from the end.
const LOOK_BEHIND: u32 = 16;

/// The progress of the restore: the household and the current height. `None` at first.
pub(super) type Come = Option<(HouseholdId, Height)>;

/// Builds the ledger from the bucket's segments, along the parts that lead to the newest branch,
/// and reports each step to `come`. Returns messages about abandoned branches that were continued.
pub(super) async fn restore(
    root: &Path,
    (bucket, parts): (&Bucket, &[Part]),
    mut restoring: Restoring,
    come: watch::Sender<Come>,
    progress: &(dyn Fn(u64) + Sync),
) -> Result<(Restoring, Vec<String>)> {
    let mut left = Vec::new();
    for part in parts {
        let went_on;
        (restoring, went_on) = stretch(root, (bucket, part), restoring, &come, progress).await?;
        let blocks = restoring.next();
        if let Some(to) = part.to.filter(|&to| blocks <= to) {
            let reason = format!(
                "branch {} of the ledger in the backup {bucket} ends below block {to}, but an epoch begins after that block",
                part.name()
            );
            return Err(LibraryError::from(RestoreError::Broken { blocks, reason }));
        }
        if let Some(to) = part.to.filter(|_| went_on) {
            left.push(format!(
                "the household's earlier ledger continued after block {to}, where this one branches off: later changes there are included only if the devices that made them have joined this ledger since"
            ));
        }
    }
    left.extend(take_voted(root, bucket, &mut restoring).await?);
    let height = restoring.next().checked_sub(1);
    come.send_replace(restoring.household().zip(height));
    progress(restoring.next());
    Ok((restoring, left))
}

/// Adds the block after the last segment if the bucket's vote shows that it was decided. Otherwise
/// returns a message about what may be missing.
async fn take_voted(
    root: &Path,
    bucket: &Bucket,
    restoring: &mut Restoring,
) -> Result<Option<String>> {
    let Some(vote) = restoring.last_vote() else {
        return Ok(None);
    };
    let register = bucket.register(&vote.voter.to_string(), &vote.name).await;
    let Some((register, _)) = register.map_err(bucket_error)? else {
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

/// Adds the blocks of one part. Returns whether its branch continues after that part.
async fn stretch(
    root: &Path,
    (bucket, part): (&Bucket, &Part),
    mut restoring: Restoring,
    come: &watch::Sender<Come>,
    progress: &(dyn Fn(u64) + Sync),
) -> Result<(Restoring, bool)> {
    let mut behind = 0;
    let mut went_on = false;
    let segments = stream::iter(0..).map(|number| async move {
        let read = read_segment(bucket, part, number).await;
        (number, read)
    });
    let mut segments = Box::pin(segments.buffered(AHEAD));
    while part.to.is_none_or(|to| restoring.next() <= to)
        && let Some((number, read)) = segments.next().await
    {
        let blocks = restoring.next();
        let excerpt = match read {
            Ok(Some(excerpt)) => excerpt,
            Ok(None) => {
                is_the_end(bucket, part, number)
                    .await
                    .map_err(|error| broken(blocks, error))?;
                break;
            }
            Err(error) => return Err(broken(blocks, error)),
        };
        let household = restoring.household().unwrap_or(excerpt.household());
        check_segment(bucket, number, &excerpt, household, blocks)
            .map_err(|error| broken(blocks, error.into()))?;
        // Checking signatures takes time. Downloads continue in the meantime.
        let to = part.to;
        behind = number + 1;
        let last = excerpt.blocks().last().map(|last| last.height());
        went_on = to.is_some_and(|to| last > Some(to));
        let (moved, taken) = tokio::task::spawn_blocking(move || {
            let taken = take(&mut restoring, &excerpt, to);
            (restoring, taken)
        })
        .await?;
        restoring = moved;
        let blocks = restoring.next();
        taken.map_err(|error| match error {
            NodeError::Unfit { .. } => {
                let reason = format!(
                    "segment {number} of the ledger in the backup {bucket} was modified: {error}"
                );
                LibraryError::from(RestoreError::Broken { blocks, reason })
            }
            error => node_error(root, error),
        })?;
        let height = blocks.checked_sub(1);
        come.send_replace(restoring.household().zip(height));
        progress(blocks);
    }
    if part.to.is_some() && !went_on {
        went_on = has_segment(bucket, part, behind).await?;
    }
    Ok((restoring, went_on))
}

/// Adds the blocks that are not here yet, up to and including `to`.
fn take(restoring: &mut Restoring, excerpt: &Excerpt, to: Option<Height>) -> Result<(), NodeError> {
    let wanted = restoring.next()..=to.unwrap_or(Height::MAX);
    let blocks = excerpt.blocks().iter();
    let mut new = blocks.filter(|one| wanted.contains(&one.height()));
    new.try_for_each(|block| restoring.take(block))
}

/// Checks that no segment follows a missing one.
async fn is_the_end(bucket: &Bucket, part: &Part, number: u64) -> Result<()> {
    for behind in 0..LOOK_BEHIND {
        let later = number.saturating_add(1 << behind);
        if has_segment(bucket, part, later).await? {
            let bucket = bucket.to_string();
            return Err(LibraryError::from(RestoreError::Missing { bucket, number }));
        }
    }
    Ok(())
}

/// Adds to an error about one segment how many blocks before it are valid. Errors about the bucket
/// as a whole are returned unchanged.
fn broken(blocks: u64, error: LibraryError) -> LibraryError {
    let is_damage = as_bucket_error(&error).is_some_and(|error| !error.is_about_all())
        || error.of_feature::<SegmentError>().is_some()
        || error.of_feature::<RestoreError>().is_some();
    if !is_damage {
        return error;
    }
    let reason = error.to_string();
    RestoreError::Broken { blocks, reason }.into()
}
