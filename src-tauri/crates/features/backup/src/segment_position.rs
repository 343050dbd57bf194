//! This device's place in the bucket's segments: how it is found, and saved for the next time.

use std::fs;
use std::time::UNIX_EPOCH;

use kinfolio_backup_branches::segments::{SegmentError, has, intact, read};
use kinfolio_backup_branches::{Fork, Part, parts, with_forks};
use kinfolio_backup_store::Bucket;
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::services::BackupPlace;
use kinfolio_node::{BlockHash, EpochId, Height};

use crate::check_request::{self, of_disk};
use crate::numbered::Numbered;
use crate::work::Work;
use crate::{Backup, messages};

/// This device's place in the bucket.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Place {
    /// The index of the part in the chain.
    pub(crate) part: usize,
    /// The number of the next segment.
    pub(crate) number: u64,
    /// The first block that it must contain.
    pub(crate) next: Height,
    /// The hash of the block before it, if known.
    pub(crate) below: Option<BlockHash>,
    /// Whether another device wrote the last segment.
    pub(crate) is_second: bool,
}

/// The parts of this device's chain in this bucket.
pub(crate) fn own_parts(backup: &Backup, bucket: &Bucket) -> Vec<Part> {
    let forks = backup.link().knowledge.of(&bucket.to_string()).forks;
    let is_own = |fork: &Fork, _| {
        let block = backup.node().block(fork.fork + 1).ok().flatten();
        block.is_some_and(|block| block.hash() == fork.block)
    };
    with_forks(&parts(&backup.node().branches()), &forks, is_own)
}

/// The place to continue at in a part: the last existing segment, which is checked again, or the
/// first one.
pub(crate) async fn find(
    backup: &Backup,
    bucket: &Bucket,
    parts: &[Part],
    index: usize,
) -> Result<Place> {
    let part = &parts[index];
    let noted = noted(backup, bucket, part);
    if let Some(noted) = &noted
        && !has(bucket, part, noted.last).await?
    {
        let again = restart(bucket, part, index, noted.last).await?;
        lost(backup, bucket, part, again.number, noted.next);
        return Ok(again);
    }
    let mut last = last_segment(bucket, part, noted.map(|noted| noted.last)).await?;
    let mut first = None;
    // A damaged one may lie behind the place where the own chain leaves this branch.
    while let Some(number) = last {
        first = intact(bucket, part, number, false)
            .await?
            .unwrap_or_default()
            .pop();
        if first.is_some() {
            break;
        }
        last = number.checked_sub(1);
    }
    let first = first.and_then(|last| last.blocks().first().map(|first| first.height()));
    Ok(Place {
        part: index,
        number: last.unwrap_or(0),
        next: first.unwrap_or(part.from),
        below: None,
        is_second: last.is_some(),
    })
}

/// The number of the last segment of a branch.
pub(crate) async fn last_segment(
    bucket: &Bucket,
    part: &Part,
    noted: Option<u64>,
) -> Result<Option<u64>> {
    Numbered::Segments(part).last(bucket, noted).await
}

/// The saved progress of a bucket.
pub(crate) struct Noted {
    line: String,
    /// The last segment of the branch that existed.
    pub(crate) last: u64,
    /// The height after its last block.
    next: Height,
}

/// The saved progress of this bucket on this branch.
pub(crate) fn noted(backup: &Backup, bucket: &Bucket, part: &Part) -> Option<Noted> {
    let of_bucket = read_note(backup, bucket);
    of_bucket.filter(|noted| noted.line == part.name())
}

/// The saved epoch of this bucket.
pub(crate) fn noted_line(backup: &Backup, bucket: &Bucket) -> Option<EpochId> {
    read_note(backup, bucket)?.line.parse().ok()
}

fn read_note(backup: &Backup, bucket: &Bucket) -> Option<Noted> {
    let name = bucket.to_string();
    let text = StateFile::text(of_disk(&backup.layout().bucket_ledger(), &name)).read_cache()?;
    let mut lines = text.lines();
    let address = lines.next()?;
    let line = lines.next()?.to_owned();
    let number: u64 = lines.next()?.parse().ok()?;
    let next = lines.next()?.parse().ok()?;
    let last = number.checked_sub(1)?;
    (address == name).then_some(Noted { line, last, next })
}

/// Whether there is saved progress for a backup at this address.
pub(crate) fn is_noted(layout: &Layout, address: &str) -> bool {
    let text = StateFile::text(layout.bucket_ledger())
        .read_cache()
        .unwrap_or_default();
    text.lines().next() == Some(address)
}

/// When the progress of the backup with this name was last saved, in Unix milliseconds.
pub(crate) fn noted_ms(layout: &Layout, name: &str) -> Option<i64> {
    let noted = fs::metadata(of_disk(&layout.bucket_ledger(), name)).ok()?;
    let since = noted.modified().ok()?.duration_since(UNIX_EPOCH).ok()?;
    i64::try_from(since.as_millis()).ok()
}

/// Whether a bucket without a marker is the one that the progress under its name was saved for.
pub(crate) async fn fits(backup: &Backup, bucket: &Bucket) -> Result<bool> {
    let parts = own_parts(backup, bucket);
    let noted = parts
        .iter()
        .rev()
        .find_map(|part| Some((part, noted(backup, bucket, part)?)));
    match noted {
        Some((part, noted)) => has(bucket, part, noted.last).await,
        None => Ok(false),
    }
}

/// Saves the bucket's progress. If the file is lost, the bucket is checked again.
pub(crate) fn note(backup: &Backup, part: &Part, at: Place) {
    let link = backup.link();
    if let Some(last) = at.number.checked_sub(1) {
        link.expect_segment(part, last);
    }
    let mut is_new = false;
    link.note(|status| is_new = status.blocks.replace(at.next) != Some(at.next));
    let Some(address) = link.name().filter(|_| is_new && at.number > 0) else {
        return;
    };
    let path = of_disk(&backup.layout().bucket_ledger(), &address);
    let text = format!("{address}\n{}\n{}\n{}\n", part.name(), at.number, at.next);
    StateFile::text(path).write_cache(&text);
}

/// Where to continue after a missing segment: at the end of the segments before it. Everything from
/// there on is written or compared again.
pub(crate) async fn restart(
    bucket: &Bucket,
    part: &Part,
    index: usize,
    missing: u64,
) -> Result<Place> {
    let segments = Numbered::Segments(part);
    let last = if has(bucket, part, 0).await? {
        Some(segments.last_between(bucket, 0, missing).await?)
    } else {
        None
    };
    let end = match last {
        Some(last) => read(bucket, part, last).await?.map(|last| last.end()),
        None => None,
    };
    Ok(Place {
        part: index,
        number: last.map_or(0, |last| last + 1),
        next: end.unwrap_or(part.from),
        below: None,
        is_second: true,
    })
}

/// Reports that segments are gone. Originals may be gone as well.
pub(crate) fn lost(backup: &Backup, bucket: &Bucket, part: &Part, number: u64, blocks: Height) {
    // It is not known yet which backup this is.
    if !bucket.is_marked() {
        return;
    }
    let lost = SegmentError::Lost {
        bucket: bucket.local_name(),
        line: part.name(),
        number,
        blocks,
    };
    let mut told = lost.message();
    if bucket.is_folder() {
        told = messages::LOSS_ON_DISK.with_part("loss", told);
        check_request::request_check(backup, &bucket.to_string());
    } else {
        backup.link().notify_disk_change();
    }
    backup.link().report_problem(Work::Loss, told);
    if let Err(error) = backup.link().knowledge.request_repair(&bucket.to_string()) {
        tracing::warn!(%error, "cannot save that a backup must be repaired");
    }
}
