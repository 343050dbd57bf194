//! Downloads in the background what other devices added: first the previews, then the originals.
//!
//! Follows the chain. Everything up to a certain block is here, and the blocks above it are
//! checked. If the chain's history has changed, all blocks are checked again. Files that no
//! reachable device holds are tried again when a device comes back. Pending photos come after the blocks.

mod mark;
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

use crate::attempt::{Came, is_paused, note_missing, original, previews, several_at_once};
use crate::placement::KeptOriginals;
use crate::recheck::is_whole;
use crate::{Replication, records, scrub};
use mark::{hash_at, read_mark, write_mark};
use seen::Seen;

/// Limit of missing photos. Above it, no further blocks are checked.
const MISSING_MAX: usize = 20_000;

/// Quiet time after the last download before the other devices are notified: once for an import,
/// not once for each photo.
const REPORT_AFTER: Duration = Duration::from_secs(3);

/// This many reports in this time do not wait, so that a few photos count as safe as soon as they are.
const PROMPT_REPORTS: (usize, Duration) = (4, Duration::from_secs(60));

/// While there is no source, a missing file can only arrive through an import. If more than this many are missing, they
/// are then checked only after [`CUT_OFF_PAUSE`], and not after every edit: a check of all takes seconds.
const CUT_OFF_MISSING_MAX: usize = 500;
const CUT_OFF_PAUSE: Duration = Duration::from_secs(600);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DownloadKind {
    Previews,
    Originals,
}

impl DownloadKind {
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

    /// Whether this file is in place on the device. It counts only once the ledger says so, because a report about
    /// whole blocks would otherwise make it a copy.
    fn is_in_place(self, view: &View, device: DeviceId, id: &FileHash) -> Result<bool> {
        Ok(self == Self::Originals && view.is_in_place(device, id)?)
    }
}

/// A photo whose file is missing on this device.
#[derive(Clone, Debug)]
struct Missing {
    /// The block that added it. For a pending photo it is above all blocks.
    height: Height,
    added_by: DeviceId,
    /// Why the last download failed.
    why: Option<Arc<str>>,
}

/// Downloads missing files of one kind.
pub(crate) struct Downloads {
    what: DownloadKind,
    /// Nothing is missing up to this block, and the household knows it.
    mark: Height,
    looked_at: Height,
    /// The hash of that block when it was checked.
    looked_at_hash: Option<BlockHash>,
    /// How far the pending photos were checked.
    pending_seen: Cursor,
    /// The originals of pending photos that are here, of which the household was not told yet.
    pending_here: Vec<FileHash>,
    /// The originals that are not downloaded: overwritten versions, and those that wait for a person to say where their
    /// folder is. A report about their blocks has to leave them out.
    needless: Vec<FileHash>,
    /// Those that wait for a person. They are downloaded after all if no folder gets them.
    held_back: BTreeMap<FileHash, Missing>,
    missing: BTreeMap<FileHash, Missing>,
    /// How many files of the checked blocks are here.
    here: u64,
    /// Whether originals arrived above the mark, or arrived again, and the household was not told
    /// yet.
    has_unreported: bool,
    /// When the last round ended.
    quiet_since: Instant,
    /// When the last reports were made that did not wait.
    prompt_reports: Vec<Instant>,
    /// When the missing files were last tried, if there was no source then.
    tried_cut_off: Option<Instant>,
}

impl Worker<Replication> for Downloads {
    const WORK: Work = Work::Transfer;
    const ASKS_POWER_ITSELF: bool = true;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Replication> = Errors::Log("cannot download what other devices added");
    const TRIGGERS: &'static [Trigger] = &[
        Trigger::Catalogue,
        Trigger::Household,
        Trigger::BackupDisk,
        Trigger::FolderInPlace,
    ];

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        replication.tasks().after_first_photos().await;
        if self.what == DownloadKind::Originals && placement(replication) != Placement::All {
            // Files that are dropped in the meantime may belong to blocks below the mark.
            write_mark(replication, self.what, 0, None);
            // There is no download progress to show.
            replication
                .copies()
                .downloads
                .send_replace(DownloadProgress::default());
            worker::run(replication, KeptOriginals::default()).await;
            *self = Self::read(replication, self.what);
            // The household was told that this device drops some originals. Now it keeps all of
            // them again, no matter who added them.
            self.has_unreported = true;
        }
        if self.has_new_history(replication) {
            write_mark(replication, self.what, 0, None);
            *self = Self::read(replication, self.what);
        }
        if self.has_unreported
            && self.missing.values().all(|one| one.height == Height::MAX)
            && self.quiet_since.elapsed() >= REPORT_AFTER
        {
            self.record(replication).await;
        }
        let is_more = self
            .go_on(replication, replication.projection().height())
            .await;
        self.quiet_since = Instant::now();
        let is_more = is_more.inspect_err(|error| {
            self.tell(replication, false, Some(error.to_string()));
        })?;
        if is_more {
            return Ok(Next::Now);
        }
        self.tell(replication, true, None);
        self.prompt_reports
            .retain(|at| at.elapsed() < PROMPT_REPORTS.1);
        if self.has_unreported
            && self.missing.is_empty()
            && self.prompt_reports.len() < PROMPT_REPORTS.0
            && replication.node().status().quorum
        {
            self.prompt_reports.push(Instant::now());
            self.record(replication).await;
        }
        Ok(match self.has_unreported {
            _ if !self.missing.is_empty() => Next::Retry,
            true => Next::Within(REPORT_AFTER),
            false => Next::Change,
        })
    }
}

impl Downloads {
    /// Reads the progress that the last run of the program saved.
    pub(crate) fn read(replication: &Replication, what: DownloadKind) -> Self {
        let (mark, looked_at_hash) = read_mark(replication, what);
        Self {
            what,
            mark,
            looked_at: mark,
            looked_at_hash,
            pending_seen: Cursor::default(),
            pending_here: Vec::new(),
            needless: Vec::new(),
            held_back: BTreeMap::new(),
            missing: BTreeMap::new(),
            here: 0,
            has_unreported: false,
            quiet_since: Instant::now(),
            prompt_reports: Vec::new(),
            tried_cut_off: None,
        }
    }

    /// Checks the blocks up to `height` and downloads the missing files that are available. Returns
    /// whether more blocks can be checked now.
    async fn go_on(&mut self, replication: &Replication, height: Height) -> Result<bool> {
        let before = self.looked_at;
        self.look(replication, height).await?;
        let has_more_pending = self.look_at_pending(replication).await?;
        let is_cut_off = is_cut_off(replication) || is_paused(replication.node());
        let is_resting = is_cut_off
            && self.missing.len() > CUT_OFF_MISSING_MAX
            && self
                .tried_cut_off
                .is_some_and(|tried| tried.elapsed() < CUT_OFF_PAUSE);
        if !is_resting {
            self.forget_unwanted(replication).await?;
            self.tell(replication, false, None);
            let before = self.missing.len();
            self.note_missing(replication).await?;
            self.fetch(replication).await?;
            if self.missing.len() < before {
                self.note_missing(replication).await?;
            }
            self.tried_cut_off = is_cut_off.then(Instant::now);
        }
        self.record_pending(replication).await?;
        if !self.has_unreported {
            self.advance(replication);
        }
        let has_room = self.missing.len() < MISSING_MAX;
        Ok((before < self.looked_at && self.looked_at < height || has_more_pending) && has_room)
    }

    /// Searches the blocks up to `height` for photos whose files are missing here. Stops at a block
    /// that does not build on the blocks checked before.
    async fn look(&mut self, replication: &Replication, height: Height) -> Result<()> {
        while self.looked_at < height && self.missing.len() < MISSING_MAX {
            let here = replication.clone();
            let what = self.what;
            let from = self.looked_at + 1;
            let mut below = self.looked_at_hash;
            let look = move || {
                let mut blocks = next_blocks(here.node(), from, height)?;
                // If the chain's history changed in the meantime, all blocks are checked again.
                let stands = blocks.iter().take_while(|block| {
                    let before = below.replace(block.hash());
                    before.is_none_or(|hash| hash == block.header().prev)
                });
                let stands = stands.count();
                blocks.truncate(stands);
                let mut seen = Seen::default();
                for block in &blocks {
                    seen.look_at(&here, what, block)?;
                }
                let last = blocks.last().map(|last| (last.height(), last.hash()));
                Ok((last, seen))
            };
            let (last, seen) = replication.tasks().blocking(look).await?;
            let Some((height, hash)) = last else {
                break;
            };
            self.missing.extend(seen.missing);
            self.here += seen.here;
            self.has_unreported |= seen.others && self.what == DownloadKind::Originals;
            self.looked_at = height;
            self.looked_at_hash = Some(hash);
        }
        Ok(())
    }

    /// Whether the chain's history differs from the one that was checked. A chain under repair is
    /// shorter for a while, but its history is the same.
    fn has_new_history(&self, replication: &Replication) -> bool {
        match (
            self.looked_at_hash,
            hash_at(replication.node(), self.looked_at),
        ) {
            (None, _) => false,
            (Some(before), Some(now)) => before != now,
            (Some(_), None) => replication.node().status().standing != VotingStatus::Healing,
        }
    }

    /// Purged photos are not downloaded, and neither are originals in place and versions that nobody needs. Originals
    /// whose folder in place is asked for wait for the answer.
    async fn forget_unwanted(&mut self, replication: &Replication) -> Result<()> {
        let was_held_back = BTreeSet::from_iter(self.held_back.keys().copied());
        self.missing.append(&mut self.held_back);
        self.needless.retain(|id| !was_held_back.contains(id));
        let ids: Vec<_> = self.missing.keys().copied().collect();
        let what = self.what;
        let here = replication.device();
        let core = replication.core.clone();
        let unwanted = replication.read(move |view| {
            let awaited = match what {
                DownloadKind::Originals if !ids.is_empty() => former_folders::held_back(&core)?,
                _ => HashSet::new(),
            };
            let is_awaited = |id: &FileHash| {
                let stores = core.stores();
                what == DownloadKind::Originals
                    && (awaited.contains(id) || stores.in_place.is_awaited(id))
            };
            let mut unwanted = Vec::new();
            let mut needless = Vec::new();
            let mut held_back = Vec::new();
            for id in ids {
                if view.contains(&id)? && !view.contains_unpurged(&id)?
                    || what.is_in_place(view, here, &id)?
                {
                    unwanted.push(id);
                } else if is_skipped(&core, view, &id)? {
                    needless.push(id);
                } else if is_awaited(&id) {
                    held_back.push(id);
                }
            }
            Ok((unwanted, needless, held_back))
        });
        let (unwanted, needless, held_back) = unwanted.await?;
        for id in unwanted.iter().chain(&needless) {
            self.missing.remove(id);
        }
        for id in &held_back {
            self.held_back.extend(self.missing.remove_entry(id));
        }
        if what == DownloadKind::Originals {
            self.needless.extend(needless.into_iter().chain(held_back));
        }
        Ok(())
    }

    /// Records in the ledger that this device holds the downloaded originals.
    async fn record(&mut self, replication: &Replication) {
        if !replication.belongs() {
            return;
        }
        let from = self.mark + 1;
        let to = self.looked_at;
        match record_all(replication, from, to, &self.needless).await {
            Ok(()) => {
                self.needless.clear();
                self.has_unreported = false;
                self.advance(replication);
            }
            Err(error) => {
                tracing::warn!(%error, "cannot tell the household which originals arrived here");
            }
        }
    }

    /// Downloads the missing files that are available.
    async fn fetch(&mut self, replication: &Replication) -> Result<()> {
        let unavailable = self.unavailable(replication).await?;
        // The latest photos first, because people look at those.
        let wanted = self
            .missing
            .iter()
            .filter(|(id, _)| !unavailable.contains(id));
        let mut wanted: Vec<_> = wanted
            .map(|(&id, one)| (id, one.height, one.added_by))
            .collect();
        wanted.sort_by_key(|&(_, height, _)| std::cmp::Reverse(height));
        let what = self.what;
        let fetched = wanted.into_iter().map(|(id, _, added_by)| async move {
            let done = match what {
                DownloadKind::Previews => previews(replication, id, added_by).await,
                // The placement no longer asks for all originals.
                DownloadKind::Originals if placement(replication) != Placement::All => {
                    Ok(Came::Not(None))
                }
                DownloadKind::Originals => original(replication, id).await,
            };
            (id, done)
        });
        let mut fetched = several_at_once(replication.node(), fetched);
        while let Some((id, came)) = fetched.next().await {
            match came? {
                Came::Here => {
                    let is_pending = self
                        .missing
                        .remove(&id)
                        .is_some_and(|one| one.height == Height::MAX);
                    self.here += 1;
                    match what {
                        DownloadKind::Originals if is_pending => self.pending_here.push(id),
                        DownloadKind::Originals => self.has_unreported = true,
                        DownloadKind::Previews => {}
                    }
                    self.tell(replication, false, None);
                }
                Came::Not(why) => {
                    let missing = self.missing.get_mut(&id);
                    missing.into_iter().for_each(|one| one.why.clone_from(&why));
                }
            }
        }
        Ok(())
    }

    async fn note_missing(&self, replication: &Replication) -> Result<()> {
        match self.what {
            DownloadKind::Originals => {
                note_missing(replication, self.missing.keys().copied().collect()).await
            }
            DownloadKind::Previews => Ok(()),
        }
    }

    /// Publishes the progress of the originals.
    fn tell(&self, replication: &Replication, settled: bool, trouble: Option<String>) {
        if self.what != DownloadKind::Originals {
            return;
        }
        let missing = self.missing.len() as u64;
        replication.copies().downloads.send_modify(|coming| {
            (coming.here, coming.missing) = (self.here, Some(missing));
            coming.held_back = self.held_back.len() as u64;
            if settled {
                let failed = self.missing.iter();
                let failed = failed.filter_map(|(&id, one)| Some((id, one.why.clone()?)));
                coming.failed = failed.collect::<BTreeMap<_, _>>().into();
            }
            (coming.settled, coming.trouble) = (settled, trouble);
        });
    }

    fn advance(&mut self, replication: &Replication) {
        let missing = self.missing.values().chain(self.held_back.values());
        let lowest = missing.map(|one| one.height).min();
        let done = lowest.map_or(self.looked_at, |lowest| {
            lowest.saturating_sub(1).min(self.looked_at)
        });
        if done <= self.mark {
            return;
        }
        let hash = hash_at(replication.node(), done);
        // Otherwise the block was not checked yet.
        if !self.has_new_history(replication) {
            self.mark = done;
            write_mark(replication, self.what, done, hash);
        }
    }
}

/// Whether there is no source to download from: no reachable device, and no backup.
fn is_cut_off(replication: &Replication) -> bool {
    within_reach(replication, None).is_empty()
        && replication.copies().known_backup.address().is_none()
        && replication.copies().known_backup.origin_address().is_none()
}

/// Records that this device holds the originals that the blocks from `from` to `to` added, except the `needless` ones,
/// and those that it had reported as dropped.
async fn record_all(
    replication: &Replication,
    from: Height,
    to: Height,
    needless: &[FileHash],
) -> Result<()> {
    let here = replication.device();
    let absent = replication.read(move |catalog| Ok(catalog.absent(here)?));
    let mut back = Vec::new();
    for id in absent.await? {
        // A damaged file may be there as well.
        if replication.stores().originals.holds(&id)
            && let Some(photo) = replication.find_photo(id).await?
            && is_whole(replication, &photo).await?
        {
            back.push(id);
        }
    }
    let _held = replication.state.copies_lock.lock().await;
    back.retain(|id| replication.stores().originals.holds(id));
    // The report makes a copy of each original that it does not name, unless the ledger has that one in place.
    let mut lacking = needless.to_vec();
    let lacking = replication.read(move |view| {
        let in_place = HashSet::<_>::from_iter(view.in_place(here)?);
        lacking.retain(|id| !in_place.contains(id));
        Ok(lacking)
    });
    scrub::record(replication, from, to, &lacking.await?).await?;
    records::record(replication, &back, &[]).await.map(drop)
}
