//! This device's place in the backup's segments: how it is found, and saved for the next time.

use std::fs;
use std::time::UNIX_EPOCH;

use kinfolio_backup_branches::segments::{SegmentError, has, intact, read};
use kinfolio_backup_branches::{Fork, Part, parts, with_forks};
use kinfolio_backup_store::BackupStore;
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::services::KnownBackup;
use kinfolio_node::{BlockHash, EpochId, Height};

use crate::check_request::{self, of_disk};
use crate::numbered::Numbered;
use crate::work::Work;
use crate::{Backup, messages};

/// This device's place in the backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SegmentPosition {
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

/// The parts of this device's chain in this backup.
pub(crate) fn own_parts(backup: &Backup, store: &BackupStore) -> Vec<Part> {
    let forks = backup.connection().knowledge.of(&store.to_string()).forks;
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
    store: &BackupStore,
    parts: &[Part],
    index: usize,
) -> Result<SegmentPosition> {
    let part = &parts[index];
    let noted = noted(backup, store, part);
    if let Some(noted) = &noted
        && !has(store, part, noted.last).await?
    {
        let again = restart(store, part, index, noted.last).await?;
        lost(backup, store, part, again.number, noted.next);
        return Ok(again);
    }
    let mut last = last_segment(store, part, noted.map(|noted| noted.last)).await?;
    let mut first = None;
    // A damaged one may lie behind the place where the own chain leaves this branch.
    while let Some(number) = last {
        first = intact(store, part, number, false)
            .await?
            .unwrap_or_default()
            .pop();
        if first.is_some() {
            break;
        }
        last = number.checked_sub(1);
    }
    let first = first.and_then(|last| last.blocks().first().map(|first| first.height()));
    Ok(SegmentPosition {
        part: index,
        number: last.unwrap_or(0),
        next: first.unwrap_or(part.from),
        below: None,
        is_second: last.is_some(),
    })
}

/// The number of the last segment of a branch.
pub(crate) async fn last_segment(
    store: &BackupStore,
    part: &Part,
    noted: Option<u64>,
) -> Result<Option<u64>> {
    Numbered::Segments(part).last(store, noted).await
}

/// The saved progress of a backup.
pub(crate) struct Noted {
    line: String,
    /// The last segment of the branch that existed.
    pub(crate) last: u64,
    /// The height after its last block.
    next: Height,
}

/// The saved progress of this backup on this branch.
pub(crate) fn noted(backup: &Backup, store: &BackupStore, part: &Part) -> Option<Noted> {
    let of_backup = read_note(backup, store);
    of_backup.filter(|noted| noted.line == part.name())
}

/// The saved epoch of this backup.
pub(crate) fn noted_line(backup: &Backup, store: &BackupStore) -> Option<EpochId> {
    read_note(backup, store)?.line.parse().ok()
}

fn read_note(backup: &Backup, store: &BackupStore) -> Option<Noted> {
    let name = store.to_string();
    let text = StateFile::text(of_disk(&backup.layout().backup_ledger(), &name)).read_cache()?;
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
    let text = StateFile::text(layout.backup_ledger())
        .read_cache()
        .unwrap_or_default();
    text.lines().next() == Some(address)
}

/// When the progress of the backup with this name was last saved, in Unix milliseconds.
pub(crate) fn noted_ms(layout: &Layout, name: &str) -> Option<i64> {
    let noted = fs::metadata(of_disk(&layout.backup_ledger(), name)).ok()?;
    let since = noted.modified().ok()?.duration_since(UNIX_EPOCH).ok()?;
    i64::try_from(since.as_millis()).ok()
}

/// Whether a backup without a marker is the one that the progress under its name was saved for.
pub(crate) async fn fits(backup: &Backup, store: &BackupStore) -> Result<bool> {
    let parts = own_parts(backup, store);
    let noted = parts
        .iter()
        .rev()
        .find_map(|part| Some((part, noted(backup, store, part)?)));
    match noted {
        Some((part, noted)) => has(store, part, noted.last).await,
        None => Ok(false),
    }
}

/// Saves the backup's progress. If the file is lost, the backup is checked again.
pub(crate) fn note(backup: &Backup, part: &Part, at: SegmentPosition) {
    let connection = backup.connection();
    if let Some(last) = at.number.checked_sub(1) {
        connection.expect_segment(part, last);
    }
    let mut is_new = false;
    connection.note(|status| is_new = status.blocks.replace(at.next) != Some(at.next));
    let Some(address) = connection.name().filter(|_| is_new && at.number > 0) else {
        return;
    };
    let path = of_disk(&backup.layout().backup_ledger(), &address);
    let text = format!("{address}\n{}\n{}\n{}\n", part.name(), at.number, at.next);
    StateFile::text(path).write_cache(&text);
}

/// Where to continue after a missing segment: at the end of the segments before it. Everything from
/// there on is written or compared again.
pub(crate) async fn restart(
    store: &BackupStore,
    part: &Part,
    index: usize,
    missing: u64,
) -> Result<SegmentPosition> {
    let segments = Numbered::Segments(part);
    let last = if has(store, part, 0).await? {
        Some(segments.last_between(store, 0, missing).await?)
    } else {
        None
    };
    let end = match last {
        Some(last) => read(store, part, last).await?.map(|last| last.end()),
        None => None,
    };
    Ok(SegmentPosition {
        part: index,
        number: last.map_or(0, |last| last + 1),
        next: end.unwrap_or(part.from),
        below: None,
        is_second: true,
    })
}

/// Reports that segments are gone. Originals may be gone as well.
pub(crate) fn lost(backup: &Backup, store: &BackupStore, part: &Part, number: u64, blocks: Height) {
    // It is not known yet which backup this is.
    if !store.is_marked() {
        return;
    }
    let lost = SegmentError::Lost {
        backup: store.local_name(),
        line: part.name(),
        number,
        blocks,
    };
    let mut told = lost.message();
    if store.is_folder() {
        told = messages::LOSS_ON_DISK.with_part("loss", told);
        check_request::request_check(backup, &store.to_string());
    } else {
        backup.connection().notify_disk_change();
    }
    backup.connection().report_problem(Work::Loss, told);
    if let Err(error) = backup
        .connection()
        .knowledge
        .request_repair(&store.to_string())
    {
        tracing::warn!(%error, "cannot save that a backup must be repaired");
    }
}
