//! Downloads in the background what other devices added: first the previews, then the originals.
//!
//! Follows the chain. Everything up to a certain block is here, and the blocks above it are
//! checked. If the chain's history has changed, all blocks are checked again. Files that no
//! reachable device holds are tried again when a device comes back. Pending photos come after the blocks.

mod mark;
mod pending;

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use futures_util::{StreamExt, stream};
use kinfolio_catalog::{Cursor, DeviceId, Height, Metadata, PhotoId, Placement, photos_added};
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{Block, BlockHash};
use kinfolio_photos::PreviewSize;

use super::download_progress::DownloadProgress;
use super::original::fetch;
use super::placement::{self, KeptOriginals, placement};
use super::suspect_copies::is_whole;
use super::{preview, within_reach};
use crate::background::{self, Change, Errors, Next, Worker};
use crate::error::{Code, LibraryError};
use crate::follow::next_blocks;
use crate::library::Library;
use crate::scrub;

use mark::{hash_at, read_mark, write_mark};

/// Files downloaded at the same time.
pub(super) const AT_ONCE: usize = 4;

/// Limit of missing photos. Above it, no further blocks are checked.
const MISSING_MAX: usize = 20_000;

/// Quiet time after the last download before the other devices are notified: once for an import,
/// not once for each photo.
const REPORT_AFTER: Duration = Duration::from_secs(3);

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
    fn is_here(self, library: &Library, id: &PhotoId, metadata: &Metadata) -> bool {
        match self {
            // A photo without a thumbhash has no preview.
            Self::Previews => {
                let has = |size| library.previews().path(id, size).is_file();
                metadata.thumbhash.is_empty()
                    || [PreviewSize::Small, PreviewSize::Large]
                        .into_iter()
                        .all(has)
            }
            Self::Originals => library.originals().path(id).is_file(),
        }
    }
}

/// A photo whose file is missing on this device.
#[derive(Clone, Debug)]
struct Missing {
    /// The block that added it. For a pending photo it is above all blocks.
    height: Height,
    added_by: DeviceId,
    /// Why the last download failed.
    why: Option<String>,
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
    pending_here: Vec<PhotoId>,
    missing: BTreeMap<PhotoId, Missing>,
    /// How many files of the checked blocks are here.
    here: u64,
    /// Whether originals arrived above the mark, or arrived again, and the household was not told
    /// yet.
    has_unreported: bool,
    /// When the last round ended.
    quiet_since: Instant,
    /// When the missing files were last tried, if there was no source then.
    tried_cut_off: Option<Instant>,
}

impl Worker for Downloads {
    const ERRORS: Errors = Errors::Log("cannot download what other devices added");
    const CHANGES: &'static [Change] = &[Change::Catalogue, Change::Household, Change::BackupDisk];

    async fn round(&mut self, library: &Library) -> Result<Next, LibraryError> {
        library.after_first_photos().await;
        if self.what == DownloadKind::Originals && placement(library) != Placement::All {
            // Files that are dropped in the meantime may belong to blocks below the mark.
            write_mark(library, self.what, 0, None);
            // There is no download progress to show.
            library
                .download_progress()
                .send_replace(DownloadProgress::default());
            background::run(library, KeptOriginals::default()).await;
            *self = Self::read(library, self.what);
            // The household was told that this device drops some originals. Now it keeps all of
            // them again, no matter who added them.
            self.has_unreported = true;
        }
        if self.has_new_history(library) {
            write_mark(library, self.what, 0, None);
            *self = Self::read(library, self.what);
        }
        if self.has_unreported
            && self.missing.values().all(|one| one.height == Height::MAX)
            && self.quiet_since.elapsed() >= REPORT_AFTER
        {
            self.record(library).await;
        }
        let is_more = self.go_on(library, library.height()).await;
        self.quiet_since = Instant::now();
        let is_more = is_more.inspect_err(|error| {
            self.tell(library, false, Some(error.to_string()));
        })?;
        if is_more {
            return Ok(Next::Now);
        }
        self.tell(library, true, None);
        Ok(match self.has_unreported {
            _ if !self.missing.is_empty() => Next::Retry,
            true => Next::Within(REPORT_AFTER),
            false => Next::Change,
        })
    }
}

impl Downloads {
    /// Reads the progress that the last run of the program saved.
    pub(crate) fn read(library: &Library, what: DownloadKind) -> Self {
        let (mark, looked_at_hash) = read_mark(library, what);
        Self {
            what,
            mark,
            looked_at: mark,
            looked_at_hash,
            pending_seen: Cursor::default(),
            pending_here: Vec::new(),
            missing: BTreeMap::new(),
            here: 0,
            has_unreported: false,
            quiet_since: Instant::now(),
            tried_cut_off: None,
        }
    }

    /// Checks the blocks up to `height` and downloads the missing files that are available. Returns
    /// whether more blocks can be checked now.
    async fn go_on(&mut self, library: &Library, height: Height) -> Result<bool, LibraryError> {
        let before = self.looked_at;
        self.look(library, height).await?;
        let has_more_pending = self.look_at_pending(library).await?;
        let is_cut_off = is_cut_off(library);
        let is_resting = is_cut_off
            && self.missing.len() > CUT_OFF_MISSING_MAX
            && self
                .tried_cut_off
                .is_some_and(|tried| tried.elapsed() < CUT_OFF_PAUSE);
        if !is_resting {
            self.forget_purged(library).await?;
            self.tell(library, false, None);
            self.fetch(library).await?;
            self.tried_cut_off = is_cut_off.then(Instant::now);
        }
        self.record_pending(library).await?;
        if !self.has_unreported {
            self.advance(library);
        }
        let has_room = self.missing.len() < MISSING_MAX;
        Ok((before < self.looked_at && self.looked_at < height || has_more_pending) && has_room)
    }

    /// Searches the blocks up to `height` for photos whose files are missing here. Stops at a block
    /// that does not build on the blocks checked before.
    async fn look(&mut self, library: &Library, height: Height) -> Result<(), LibraryError> {
        while self.looked_at < height && self.missing.len() < MISSING_MAX {
            let (here, what, from) = (library.clone(), self.what, self.looked_at + 1);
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
                    seen.look_at(&here, what, block);
                }
                let last = blocks.last().map(|last| (last.height(), last.hash()));
                Ok((last, seen))
            };
            let (last, seen) = library.blocking(look).await?;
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
    fn has_new_history(&self, library: &Library) -> bool {
        match (self.looked_at_hash, hash_at(library, self.looked_at)) {
            (None, _) => false,
            (Some(before), Some(now)) => before != now,
            (Some(_), None) => library.node().status().standing != VotingStatus::Healing,
        }
    }

    /// Purged photos are not downloaded.
    async fn forget_purged(&mut self, library: &Library) -> Result<(), LibraryError> {
        let ids: Vec<_> = self.missing.keys().copied().collect();
        let purged = library.read(move |catalog| {
            let mut purged = Vec::new();
            for id in ids {
                if catalog.contains(&id)? && !catalog.contains_unpurged(&id)? {
                    purged.push(id);
                }
            }
            Ok(purged)
        });
        for id in purged.await?.value {
            self.missing.remove(&id);
        }
        Ok(())
    }

    /// Records in the ledger that this device holds the downloaded originals.
    async fn record(&mut self, library: &Library) {
        if !library.belongs() {
            return;
        }
        let (from, to) = (self.mark + 1, self.looked_at);
        match record_all(library, from, to).await {
            Ok(()) => {
                self.has_unreported = false;
                self.advance(library);
            }
            Err(error) => {
                tracing::warn!(%error, "cannot tell the household which originals arrived here");
            }
        }
    }

    /// Downloads the missing files that are available.
    async fn fetch(&mut self, library: &Library) -> Result<(), LibraryError> {
        let unavailable = self.unavailable(library).await?;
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
                DownloadKind::Previews => previews(library, id, added_by).await,
                // The placement no longer asks for all originals.
                DownloadKind::Originals if placement(library) != Placement::All => {
                    Ok(Came::Not(None))
                }
                DownloadKind::Originals => original(library, id).await,
            };
            (id, done)
        });
        let mut fetched = stream::iter(fetched).buffer_unordered(AT_ONCE);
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
                    self.tell(library, false, None);
                }
                Came::Not(why) => {
                    let missing = self.missing.get_mut(&id);
                    missing.into_iter().for_each(|one| one.why.clone_from(&why));
                }
            }
        }
        Ok(())
    }

    /// Publishes the progress of the originals.
    fn tell(&self, library: &Library, settled: bool, trouble: Option<String>) {
        if self.what != DownloadKind::Originals {
            return;
        }
        let missing = self.missing.len() as u64;
        library.download_progress().send_modify(|coming| {
            (coming.here, coming.missing) = (self.here, Some(missing));
            if settled {
                let failed = self.missing.iter();
                let failed = failed.filter_map(|(&id, one)| Some((id, one.why.clone()?)));
                coming.failed = failed.collect::<BTreeMap<_, _>>().into();
            }
            (coming.settled, coming.trouble) = (settled, trouble);
        });
    }

    fn advance(&mut self, library: &Library) {
        let lowest = self.missing.values().map(|one| one.height).min();
        let done = lowest.map_or(self.looked_at, |lowest| {
            lowest.saturating_sub(1).min(self.looked_at)
        });
        if done <= self.mark {
            return;
        }
        let hash = hash_at(library, done);
        // Otherwise the block was not checked yet.
        if !self.has_new_history(library) {
            self.mark = done;
            write_mark(library, self.what, done, hash);
        }
    }
}

/// Whether there is no source to download from: no reachable device, and no bucket.
fn is_cut_off(library: &Library) -> bool {
    within_reach(library, None).is_empty()
        && library.bucket().address().is_none()
        && library.origin().address().is_none()
}

/// Records that this device holds the originals that the blocks from `from` to `to` added, and
/// those that it had reported as dropped.
async fn record_all(library: &Library, from: Height, to: Height) -> Result<(), LibraryError> {
    let here = library.device();
    let absent = library.read(move |catalog| Ok(catalog.absent(here)?));
    let mut back = Vec::new();
    for id in absent.await?.value {
        // A damaged file may be there as well.
        let found = library.read(move |catalog| Ok(catalog.photo(&id)?)).await?;
        if let Some(photo) = found.value
            && is_whole(library, &photo).await?
        {
            back.push(id);
        }
    }
    let _held = library.copies_lock().lock().await;
    back.retain(|id| library.originals().path(id).is_file());
    scrub::record(library, from, to, &[]).await?;
    placement::record(library, &back, &[]).await.map(drop)
}

/// The photos in a range of blocks, and which of their files are here.
#[derive(Default)]
struct Seen {
    missing: Vec<(PhotoId, Missing)>,
    here: u64,
    /// Whether other devices have added any.
    others: bool,
}

impl Seen {
    fn look_at(&mut self, library: &Library, what: DownloadKind, block: &Block) {
        let here = library.device();
        for (added_by, photo) in photos_added(block) {
            self.others |= added_by != here;
            if what.is_here(library, &photo.id, &photo.metadata) {
                self.here += 1;
                continue;
            }
            let one = Missing {
                height: block.height(),
                added_by,
                why: None,
            };
            self.missing.push((photo.id, one));
        }
    }
}

/// The result of the download of one photo.
pub(super) enum Came {
    Here,
    /// Not downloaded, with the reason if it is known.
    Not(Option<String>),
}

/// Downloads a photo's previews.
async fn previews(
    library: &Library,
    id: PhotoId,
    added_by: DeviceId,
) -> Result<Came, LibraryError> {
    for size in [PreviewSize::Small, PreviewSize::Large] {
        match preview::fetch(library, id, size, Some(added_by)).await {
            Ok(_) | Err(LibraryError::NoPreview { .. }) => {}
            Err(error) if error.code() == Code::DiskFull => return Err(error),
            Err(error) => {
                tracing::debug!(%id, %error, "a preview was not downloaded");
                return Ok(Came::Not(None));
            }
        }
    }
    Ok(Came::Here)
}

/// Downloads a photo's original, and generates its previews if no device can send them.
pub(super) async fn original(library: &Library, id: PhotoId) -> Result<Came, LibraryError> {
    let found = library.read(move |catalog| Ok(catalog.photo(&id)?)).await?;
    let Some(photo) = found.value else {
        return Ok(Came::Not(None));
    };
    match fetch(library, &photo).await {
        Ok(()) => {
            if !photo.metadata.thumbhash.is_empty() && within_reach(library, None).is_empty() {
                previews(library, id, photo.added_by).await?;
            }
            Ok(Came::Here)
        }
        Err(error) if error.code() == Code::DiskFull => Err(error),
        Err(error) => {
            if !matches!(error, LibraryError::OriginalMissing { .. }) {
                tracing::warn!(%id, %error, "an original was not downloaded");
            }
            Ok(Came::Not(Some(error.to_string())))
        }
    }
}
