//! This device's place in the bucket's segments: how it is found, and saved for the next time.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

use kinfolio_bucket::Bucket;
use kinfolio_node::{BlockHash, EpochId, Height};

use super::branches::{Part, parts};
use super::checking;
use super::disks::disk_of;
use super::link::Work;
use super::numbered::Numbered;
use super::segments::{SegmentError, has, read};
use crate::error::LibraryError;
use crate::layout::Layout;
use crate::library::Library;

/// This device's place in the bucket.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Place {
    /// The index of the part in the chain.
    pub(super) part: usize,
    /// The number of the next segment.
    pub(super) number: u64,
    /// The first block that it must contain.
    pub(super) next: Height,
    /// The hash of the block before it, if known.
    pub(super) below: Option<BlockHash>,
    /// Whether another device wrote the last segment.
    pub(super) is_second: bool,
}

/// The place to continue at in a part: the last existing segment, which is checked again, or the
/// first one.
pub(super) async fn find(
    library: &Library,
    bucket: &Bucket,
    parts: &[Part],
    index: usize,
) -> Result<Place, LibraryError> {
    let part = &parts[index];
    let noted = noted(library, bucket, part);
    if let Some(noted) = &noted
        && !has(bucket, part, noted.last).await?
    {
        let again = restart(bucket, part, index, noted.last).await?;
        lost(library, bucket, part, again.number, noted.next);
        return Ok(again);
    }
    let last = last_segment(bucket, part, noted.map(|noted| noted.last)).await?;
    let first = match last {
        Some(last) => read(bucket, part, last).await?,
        None => None,
    };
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
) -> Result<Option<u64>, LibraryError> {
    Numbered::Segments(part).last(bucket, noted).await
}

/// The saved progress of a bucket.
pub(super) struct Noted {
    line: String,
    /// The last segment of the branch that existed.
    pub(super) last: u64,
    /// The height after its last block.
    next: Height,
}

/// The saved progress of this bucket on this branch.
pub(super) fn noted(library: &Library, bucket: &Bucket, part: &Part) -> Option<Noted> {
    let of_bucket = read_note(library, bucket);
    of_bucket.filter(|noted| noted.line == part.name())
}

/// The saved epoch of this bucket.
pub(super) fn noted_line(library: &Library, bucket: &Bucket) -> Option<EpochId> {
    read_note(library, bucket)?.line.parse().ok()
}

fn read_note(library: &Library, bucket: &Bucket) -> Option<Noted> {
    let name = bucket.to_string();
    let text = fs::read_to_string(of_disk(&library.layout().bucket_ledger(), &name)).ok()?;
    let mut lines = text.lines();
    let address = lines.next()?;
    let line = lines.next()?.to_owned();
    let number: u64 = lines.next()?.parse().ok()?;
    let next = lines.next()?.parse().ok()?;
    let last = number.checked_sub(1)?;
    (address == name).then_some(Noted { line, last, next })
}

/// The file with this progress for the backup with this name, if several disks alternate.
pub(super) fn of_disk(file: &Path, name: &str) -> PathBuf {
    match disk_of(name) {
        None => file.to_path_buf(),
        Some(disk) => file.with_extension(disk),
    }
}

/// Whether there is saved progress for a backup at this address.
pub(super) fn is_noted(layout: &Layout, address: &str) -> bool {
    let text = fs::read_to_string(layout.bucket_ledger()).unwrap_or_default();
    text.lines().next() == Some(address)
}

/// When the progress of the backup with this name was last saved, in Unix milliseconds.
pub(super) fn noted_ms(layout: &Layout, name: &str) -> Option<i64> {
    let noted = fs::metadata(of_disk(&layout.bucket_ledger(), name)).ok()?;
    let since = noted.modified().ok()?.duration_since(UNIX_EPOCH).ok()?;
    i64::try_from(since.as_millis()).ok()
}

/// Whether a bucket without a marker is the one that the progress under its name was saved for.
pub(super) async fn fits(library: &Library, bucket: &Bucket) -> Result<bool, LibraryError> {
    let parts = parts(&library.node().branches());
    let noted = parts
        .iter()
        .rev()
        .find_map(|part| Some((part, noted(library, bucket, part)?)));
    match noted {
        Some((part, noted)) => has(bucket, part, noted.last).await,
        None => Ok(false),
    }
}

/// Saves the bucket's progress. If the file is lost, the bucket is checked again.
pub(super) fn note(library: &Library, part: &Part, at: Place) {
    let link = library.bucket();
    if let Some(last) = at.number.checked_sub(1) {
        link.expect_segment(part, last);
    }
    let mut is_new = false;
    link.note(|status| is_new = status.blocks.replace(at.next) != Some(at.next));
    let Some(address) = link.name().filter(|_| is_new && at.number > 0) else {
        return;
    };
    let path = of_disk(&library.layout().bucket_ledger(), &address);
    let draft = path.with_extension("new");
    let text = format!("{address}\n{}\n{}\n{}\n", part.name(), at.number, at.next);
    let written = fs::write(&draft, text).and_then(|()| fs::rename(&draft, &path));
    if let Err(error) = written {
        tracing::warn!(%error, path = %path.display(), "cannot save the ledger's progress in the bucket");
    }
}

/// Where to continue after a missing segment: at the end of the segments before it. Everything from
/// there on is written or compared again.
pub(super) async fn restart(
    bucket: &Bucket,
    part: &Part,
    index: usize,
    missing: u64,
) -> Result<Place, LibraryError> {
    let segments = Numbered::Segments(part);
    let last = match has(bucket, part, 0).await? {
        true => Some(segments.last_between(bucket, 0, missing).await?),
        false => None,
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
pub(super) fn lost(library: &Library, bucket: &Bucket, part: &Part, number: u64, blocks: Height) {
    // It is not known yet which backup this is.
    if !bucket.is_marked() {
        return;
    }
    let lost = SegmentError::Lost {
        bucket: bucket.to_string(),
        line: part.name(),
        number,
        blocks,
    };
    let mut told = lost.to_string();
    if bucket.is_folder() {
        told.push_str(". If you replaced the backup with an older copy, its originals are checked as well and stored again if they are missing. Leave the disk connected until nothing is waiting any more");
        checking::request_check(library, &bucket.to_string());
    } else {
        library.bucket().notify_disk_change();
    }
    library.bucket().report_problem(Work::Loss, &told);
}
