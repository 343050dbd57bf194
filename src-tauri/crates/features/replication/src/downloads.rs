//! The worker that downloads in the background what other devices have added. One instance runs for previews and one
//! for originals. On a device that keeps only some originals, the second instance hands over to `placement.rs`.
//!
//! The worker scans the ledger's blocks in order, then the pending photos, and collects the files that are missing
//! here. Files that no source can send are tried again later, for example when the other PC is switched on. The height
//! up to which nothing is missing is saved (`complete_height`), so a restart does not scan the whole ledger. If the
//! chain's history changes, the scan starts from the beginning.
//!
//! Arrived originals are *reported* to the household with one edit for a range of blocks: "this device holds all
//! originals of these blocks, except those named". Other devices count these copies, and may delete their own. So the
//! report waits until no decided photo is missing, and it must name each original that was skipped on purpose.

mod complete_height;
mod pending;
mod seen;

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt;
use kinfolio_catalog::{Cursor, DeviceId, FileHash, Height, Placement, View};
use kinfolio_core::copies::download_progress::DownloadProgress;
use kinfolio_core::copies::substitutes::is_skipped;
use kinfolio_core::error::Result;
use kinfolio_core::household::former_folders;
use kinfolio_core::household::peers::within_reach;
use kinfolio_core::household::settings::placement;
use kinfolio_core::projection::replay::next_blocks;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{self, Errors, Next, Trigger, Worker};
use kinfolio_node::BlockHash;
use kinfolio_node::engine::VotingStatus;
use kinfolio_stores::PreviewSize;
use tokio::time::Instant;

use crate::attempt::{
    Outcome, is_paused, original, previews, publish_missing_bytes, run_concurrently,
};
use crate::placement::KeptOriginals;
use crate::recheck::is_whole;
use crate::{Replication, records, scrub};
use complete_height::{hash_at, read_complete_height, write_complete_height};
use seen::BlockScan;

/// While this many files are missing, no further blocks or pending photos are scanned.
const MISSING_MAX: usize = 20_000;

/// How long the worker must have been idle before it reports. So an import causes one report, and not one for each
/// photo.
const REPORT_AFTER: Duration = Duration::from_secs(3);

/// This many reports within [`PROMPT_REPORTS_PERIOD`] do not wait for [`REPORT_AFTER`], so that a few new photos count
/// as safe at once.
const PROMPT_REPORTS_MAX: usize = 4;
const PROMPT_REPORTS_PERIOD: Duration = Duration::from_secs(60);

/// While there is no source, or copying is paused, a missing file can arrive only through an import. If more than this
/// many are missing, they are then checked only once in each [`CUT_OFF_PAUSE`] and not after every edit, because
/// checking all of them takes seconds.
const CUT_OFF_MISSING_MAX: usize = 500;
const CUT_OFF_PAUSE: Duration = Duration::from_secs(600);

/// The files for which one [`Downloads`] worker is responsible.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DownloadKind {
    Previews,
    Originals,
}

impl DownloadKind {
    /// Whether this device has a photo's files of this kind. Their content is not checked.
    fn is_here(self, replication: &Replication, id: &FileHash, thumbhash: &[u8]) -> bool {
        match self {
            // A photo without a thumbhash has no preview.
            Self::Previews => {
                let has = |size| replication.stores().previews.path(id, size).is_file();
                thumbhash.is_empty()
                    || [PreviewSize::Small, PreviewSize::Large]
                        .into_iter()
                        .all(has)
            }
            Self::Originals => replication.stores().originals.holds(id),
        }
    }

    /// Whether the ledger records that `device` reads this original from a folder in place. It is not enough that the
    /// file is there: without that record, a report about its block would count it as a copy.
    fn is_in_place(self, view: &View, device: DeviceId, id: &FileHash) -> Result<bool> {
        Ok(self == Self::Originals && view.is_in_place(device, id)?)
    }
}

/// A photo whose file is missing on this device.
#[derive(Clone, Debug)]
struct Missing {
    /// The block that added the photo, or `Height::MAX` for a pending photo.
    height: Height,
    added_by: DeviceId,
    /// Why the last download failed.
    failure: Option<Arc<str>>,
}

impl Missing {
    fn is_pending(&self) -> bool {
        self.height == Height::MAX
    }
}

/// Downloads missing files of one kind.
pub(crate) struct Downloads {
    kind: DownloadKind,
    /// Up to this block nothing is missing and nothing is left to report. This height is saved.
    complete_height: Height,
    /// The last block that was scanned.
    scanned_height: Height,
    /// The hash that this block had when it was scanned. Another hash means that the history has changed.
    scanned_hash: Option<BlockHash>,
    /// How far the pending photos were scanned.
    pending_cursor: Cursor,
    /// The originals of pending photos that are here and are not recorded in the ledger yet.
    unrecorded_pending: Vec<FileHash>,
    /// The originals that are skipped on purpose: needless versions, and those in `held_back`. A report about their
    /// blocks has to name them as exceptions.
    skipped: Vec<FileHash>,
    /// The originals that wait until a person says where their folder in place is. They are downloaded after all if no
    /// folder gets them.
    held_back: BTreeMap<FileHash, Missing>,
    /// The files to download.
    missing: BTreeMap<FileHash, Missing>,
    /// How many of the scanned files are here, for the progress display.
    present_count: u64,
    /// Whether a report is owed, because originals have arrived since the last report.
    has_unreported: bool,
    /// When the last round ended.
    quiet_since: Instant,
    /// The times of the recent reports that did not wait for [`REPORT_AFTER`].
    prompt_reports: Vec<Instant>,
    /// When the missing files were last tried, if there was no source then.
    last_try_without_source: Option<Instant>,
}

impl Worker<Replication> for Downloads {
    const WORK: Work = Work::Transfer;
    const ASKS_POWER_ITSELF: bool = true;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Replication> = Errors::Log("cannot download what other devices added");
    const TRIGGERS: &'static [Trigger] = &[
        Trigger::Catalog,
        Trigger::Household,
        Trigger::BackupDisk,
        Trigger::FolderInPlace,
    ];

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        replication.tasks().after_first_photos().await;
        if self.kind == DownloadKind::Originals && placement(replication) != Placement::All {
            // `KeptOriginals` may drop originals of any block, so the saved progress is no longer true.
            write_complete_height(replication, self.kind, 0, None);
            // There is no download progress to show.
            replication
                .copies()
                .downloads
                .send_replace(DownloadProgress::default());
            // This returns only when the device is set to keep all originals again.
            worker::run(replication, KeptOriginals::default()).await;
            *self = Self::read(replication, self.kind);
            // The ledger says that this device has dropped some originals, including ones that it added itself. So a
            // report is owed even if the scan finds no photo from another device.
            self.has_unreported = true;
        }
        if self.has_new_history(replication) {
            write_complete_height(replication, self.kind, 0, None);
            *self = Self::read(replication, self.kind);
        }
        // Missing pending photos do not delay the report, because it covers only blocks.
        if self.has_unreported
            && self.missing.values().all(Missing::is_pending)
            && self.quiet_since.elapsed() >= REPORT_AFTER
        {
            self.report(replication).await;
        }
        let has_more = self
            .scan_and_download(replication, replication.projection().height())
            .await;
        self.quiet_since = Instant::now();
        let has_more = has_more.inspect_err(|error| {
            self.publish_progress(replication, false, Some(error.to_string()));
        })?;
        if has_more {
            return Ok(Next::Now);
        }
        self.publish_progress(replication, true, None);
        self.prompt_reports
            .retain(|at| at.elapsed() < PROMPT_REPORTS_PERIOD);
        if self.has_unreported
            && self.missing.is_empty()
            && self.prompt_reports.len() < PROMPT_REPORTS_MAX
            && replication.node().status().quorum
        {
            self.prompt_reports.push(Instant::now());
            self.report(replication).await;
        }
        Ok(match self.has_unreported {
            _ if !self.missing.is_empty() => Next::Retry,
            true => Next::Within(REPORT_AFTER),
            false => Next::Change,
        })
    }
}

impl Downloads {
    /// Creates the worker with the progress that was saved last.
    pub(crate) fn read(replication: &Replication, kind: DownloadKind) -> Self {
        let (complete_height, scanned_hash) = read_complete_height(replication, kind);
        Self {
            kind,
            complete_height,
            scanned_height: complete_height,
            scanned_hash,
            pending_cursor: Cursor::default(),
            unrecorded_pending: Vec::new(),
            skipped: Vec::new(),
            held_back: BTreeMap::new(),
            missing: BTreeMap::new(),
            present_count: 0,
            has_unreported: false,
            quiet_since: Instant::now(),
            prompt_reports: Vec::new(),
            last_try_without_source: None,
        }
    }

    /// Scans the blocks up to `height` and the pending photos, and downloads the missing files that are available.
    /// Returns whether there is more to scan right away.
    async fn scan_and_download(
        &mut self,
        replication: &Replication,
        height: Height,
    ) -> Result<bool> {
        let before = self.scanned_height;
        self.scan_blocks(replication, height).await?;
        let has_more_pending = self.scan_pending(replication).await?;
        let is_cut_off = is_cut_off(replication) || is_paused(replication.node());
        let skips_downloads = is_cut_off
            && self.missing.len() > CUT_OFF_MISSING_MAX
            && self
                .last_try_without_source
                .is_some_and(|tried| tried.elapsed() < CUT_OFF_PAUSE);
        if !skips_downloads {
            self.set_aside_unwanted(replication).await?;
            self.publish_progress(replication, false, None);
            let before = self.missing.len();
            self.publish_missing_bytes(replication).await?;
            self.fetch(replication).await?;
            if self.missing.len() < before {
                self.publish_missing_bytes(replication).await?;
            }
            self.last_try_without_source = is_cut_off.then(Instant::now);
        }
        self.record_pending(replication).await?;
        // The saved height waits for the report. Otherwise a restart would skip these blocks and never report them.
        if !self.has_unreported {
            self.save_progress(replication);
        }
        let has_room = self.missing.len() < MISSING_MAX;
        let has_more_blocks = before < self.scanned_height && self.scanned_height < height;
        Ok((has_more_blocks || has_more_pending) && has_room)
    }

    /// Scans the blocks up to `height` for photos whose files are missing here. Stops at a block that does not build on
    /// the blocks scanned before.
    async fn scan_blocks(&mut self, replication: &Replication, height: Height) -> Result<()> {
        while self.scanned_height < height && self.missing.len() < MISSING_MAX {
            let handle = replication.clone();
            let kind = self.kind;
            let from = self.scanned_height + 1;
            let mut previous_hash = self.scanned_hash;
            let scan_next = move || {
                let mut blocks = next_blocks(handle.node(), from, height)?;
                // If the history has changed meanwhile, stop at the first foreign block. The next round starts again.
                let continuing = blocks.iter().take_while(|block| {
                    let before = previous_hash.replace(block.hash());
                    before.is_none_or(|hash| hash == block.header().prev)
                });
                let continuing = continuing.count();
                blocks.truncate(continuing);
                let mut scan = BlockScan::default();
                for block in &blocks {
                    scan.add_block(&handle, kind, block)?;
                }
                let last = blocks.last().map(|last| (last.height(), last.hash()));
                Ok((last, scan))
            };
            let (last, scan) = replication.tasks().blocking(scan_next).await?;
            let Some((height, hash)) = last else {
                break;
            };
            self.missing.extend(scan.missing);
            self.present_count += scan.present_count;
            // A photo that this device has added itself already counts as held here.
            self.has_unreported |=
                scan.has_photos_of_others && self.kind == DownloadKind::Originals;
            self.scanned_height = height;
            self.scanned_hash = Some(hash);
        }
        Ok(())
    }

    /// Whether the chain's history differs from the one that was scanned. A chain under repair is shorter for a while,
    /// but its history is the same.
    fn has_new_history(&self, replication: &Replication) -> bool {
        match (
            self.scanned_hash,
            hash_at(replication.node(), self.scanned_height),
        ) {
            (None, _) => false,
            (Some(before), Some(now)) => before != now,
            (Some(_), None) => replication.node().status().standing != VotingStatus::Healing,
        }
    }

    /// Removes from `missing` what must not be downloaded. Purged photos and originals in place are forgotten. Needless
    /// versions go to `skipped`. Originals whose folder in place is being asked for go to `held_back` and `skipped`.
    async fn set_aside_unwanted(&mut self, replication: &Replication) -> Result<()> {
        // A person may have answered since the last round, so the held back originals are judged again.
        let was_held_back = BTreeSet::from_iter(self.held_back.keys().copied());
        self.missing.append(&mut self.held_back);
        self.skipped.retain(|id| !was_held_back.contains(id));
        let ids: Vec<_> = self.missing.keys().copied().collect();
        let kind = self.kind;
        let this_device = replication.device();
        let core = replication.core.clone();
        let unwanted = replication.read(move |view| {
            let awaited = match kind {
                DownloadKind::Originals if !ids.is_empty() => former_folders::held_back(&core)?,
                _ => HashSet::new(),
            };
            let is_awaited = |id: &FileHash| {
                let stores = core.stores();
                kind == DownloadKind::Originals
                    && (awaited.contains(id) || stores.folders.is_awaited(id))
            };
            let mut unwanted = Vec::new();
            let mut skipped = Vec::new();
            let mut held_back = Vec::new();
            for id in ids {
                let is_purged = view.contains(&id)? && !view.contains_unpurged(&id)?;
                if is_purged || kind.is_in_place(view, this_device, &id)? {
                    unwanted.push(id);
                } else if is_skipped(&core, view, &id)? {
                    skipped.push(id);
                } else if is_awaited(&id) {
                    held_back.push(id);
                }
            }
            Ok((unwanted, skipped, held_back))
        });
        let (unwanted, skipped, held_back) = unwanted.await?;
        for id in unwanted.iter().chain(&skipped) {
            self.missing.remove(id);
        }
        for id in &held_back {
            self.held_back.extend(self.missing.remove_entry(id));
        }
        if kind == DownloadKind::Originals {
            self.skipped.extend(skipped.into_iter().chain(held_back));
        }
        Ok(())
    }

    /// Reports in the ledger that this device holds the originals of the scanned blocks. After a failure the report is
    /// still owed.
    async fn report(&mut self, replication: &Replication) {
        // `belongs` is false on a restored device until its user makes the first edit. That edit starts a new branch,
        // so background work must not write before it.
        if !replication.belongs() {
            return;
        }
        assert!(
            self.complete_height <= self.scanned_height,
            "only scanned blocks can be complete"
        );
        let from = self.complete_height + 1;
        let to = self.scanned_height;
        match report_blocks(replication, from, to, &self.skipped).await {
            Ok(()) => {
                self.skipped.clear();
                self.has_unreported = false;
                self.save_progress(replication);
            }
            Err(error) => {
                tracing::warn!(%error, "cannot tell the household which originals arrived here");
            }
        }
    }

    /// Downloads the missing files that are available.
    async fn fetch(&mut self, replication: &Replication) -> Result<()> {
        let unavailable = self.unavailable(replication).await?;
        // The latest photos come first, because people look at those.
        let wanted = self
            .missing
            .iter()
            .filter(|(id, _)| !unavailable.contains(id));
        let mut wanted: Vec<_> = wanted
            .map(|(&id, file)| (id, file.height, file.added_by))
            .collect();
        wanted.sort_by_key(|&(_, height, _)| std::cmp::Reverse(height));
        let kind = self.kind;
        let fetched = wanted.into_iter().map(|(id, _, added_by)| async move {
            let done = match kind {
                DownloadKind::Previews => previews(replication, id, added_by).await,
                // The placement has changed during this round, and no longer asks for all originals.
                DownloadKind::Originals if placement(replication) != Placement::All => {
                    Ok(Outcome::Absent(None))
                }
                DownloadKind::Originals => original(replication, id).await,
            };
            (id, done)
        });
        let mut fetched = run_concurrently(replication.node(), fetched);
        while let Some((id, outcome)) = fetched.next().await {
            match outcome? {
                Outcome::Present => {
                    let is_pending = self
                        .missing
                        .remove(&id)
                        .is_some_and(|file| file.is_pending());
                    self.present_count += 1;
                    match kind {
                        DownloadKind::Originals if is_pending => self.unrecorded_pending.push(id),
                        DownloadKind::Originals => self.has_unreported = true,
                        DownloadKind::Previews => {}
                    }
                    self.publish_progress(replication, false, None);
                }
                Outcome::Absent(failure) => {
                    let missing = self.missing.get_mut(&id);
                    missing
                        .into_iter()
                        .for_each(|file| file.failure.clone_from(&failure));
                }
            }
        }
        Ok(())
    }

    async fn publish_missing_bytes(&self, replication: &Replication) -> Result<()> {
        match self.kind {
            DownloadKind::Originals => {
                publish_missing_bytes(replication, self.missing.keys().copied().collect()).await
            }
            DownloadKind::Previews => Ok(()),
        }
    }

    /// Publishes the progress of the originals for the status. `settled` means that each missing original was tried,
    /// and `trouble` is an error that stops all downloads.
    fn publish_progress(&self, replication: &Replication, settled: bool, trouble: Option<String>) {
        if self.kind != DownloadKind::Originals {
            return;
        }
        let missing = self.missing.len() as u64;
        replication.copies().downloads.send_modify(|progress| {
            (progress.here, progress.missing) = (self.present_count, Some(missing));
            progress.held_back = self.held_back.len() as u64;
            if settled {
                let failed = self.missing.iter();
                let failed = failed.filter_map(|(&id, file)| Some((id, file.failure.clone()?)));
                progress.failed = failed.collect::<BTreeMap<_, _>>().into();
            }
            (progress.settled, progress.trouble) = (settled, trouble);
        });
    }

    /// Raises `complete_height` to just below the first block with a missing or held back file, and saves it.
    fn save_progress(&mut self, replication: &Replication) {
        let missing = self.missing.values().chain(self.held_back.values());
        let lowest = missing.map(|file| file.height).min();
        let done = lowest.map_or(self.scanned_height, |lowest| {
            lowest.saturating_sub(1).min(self.scanned_height)
        });
        if done <= self.complete_height {
            return;
        }
        let hash = hash_at(replication.node(), done);
        // After a change of history, `hash` may belong to a block that was never scanned.
        if !self.has_new_history(replication) {
            self.complete_height = done;
            write_complete_height(replication, self.kind, done, hash);
        }
    }
}

/// Whether there is no source to download from: no reachable device, and no backup.
fn is_cut_off(replication: &Replication) -> bool {
    within_reach(replication, None).is_empty()
        && replication.copies().known_backup.address().is_none()
        && replication.copies().known_backup.origin_address().is_none()
}

/// Records that this device holds the originals that the blocks from `from` to `to` added, except those in `skipped`.
/// Originals that the ledger lists as absent here, and that are intact again, are recorded one by one.
async fn report_blocks(
    replication: &Replication,
    from: Height,
    to: Height,
    skipped: &[FileHash],
) -> Result<()> {
    let this_device = replication.device();
    let absent = replication.read(move |catalog| Ok(catalog.absent(this_device)?));
    let mut recovered = Vec::new();
    for id in absent.await? {
        // The file may be the damaged one for which it was recorded as absent, so it is hashed.
        if replication.stores().originals.holds(&id)
            && let Some(photo) = replication.find_photo(id).await?
            && is_whole(replication, &photo).await?
        {
            recovered.push(id);
        }
    }
    let _held = replication.state.copies_lock.lock().await;
    // A file may have been deleted before the lock was taken.
    recovered.retain(|id| replication.stores().originals.holds(id));
    // The report counts each original that it does not name as a copy, unless the ledger has that original in place.
    let mut lacking = skipped.to_vec();
    let lacking = replication.read(move |view| {
        let in_place = HashSet::<_>::from_iter(view.in_place(this_device)?);
        lacking.retain(|id| !in_place.contains(id));
        Ok(lacking)
    });
    scrub::record(replication, from, to, &lacking.await?).await?;
    records::record(replication, &recovered, &[])
        .await
        .map(drop)
}
