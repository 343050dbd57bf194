//! Read access to the ledger: status, blocks and proofs; and adding opaque entries.

use std::time::Duration;

use bytes::Bytes;
use kinfolio_catalog::LibraryEdit;
use kinfolio_core::Core;
use kinfolio_core::copies::copy_counts::{self, CopyCounts};
use kinfolio_core::copies::safety::{self, SafetyCounts};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::files::small_files::{self, LostFile};
use kinfolio_core::projection::{catching_up, rebuilding};
use kinfolio_core::tasks::power;
use kinfolio_core::writing::large_changes;
use kinfolio_node::{
    Address, Block, ConsistencyProof, Edit, EditName, InclusionProof, Receipt, Status as NodeStatus,
};
use kinfolio_replication::scrub;

use crate::error::HouseholdError;
use crate::{Library, household, in_place};

pub use kinfolio_core::copies::copy_counts::Overdue;

/// Blocks read from disk at a time, so that a long list needs little memory.
const BLOCKS_PER_READ: usize = 64;

/// New photos may wait this long for a PC that is off, or for a disk that is not connected, before that is a warning.
/// It covers a long weekend.
const CALM_MS: i64 = 4 * 86_400_000;

/// This device's view of the household's ledger.
#[derive(Clone, Debug)]
pub struct Status {
    /// The node's status.
    pub node: NodeStatus,
    /// The household's devices.
    pub devices: Vec<household::Device>,
    /// Whether this device was restored from the backup and has not written anything in the
    /// household yet.
    pub restored: bool,
    /// Whether it was restored only to look at the backup.
    pub is_read_only: bool,
    /// Whether a restore has switched links and tokens off, and nobody has resumed them.
    pub is_access_paused: bool,
    /// What a stolen device can still use.
    pub theft: Option<household::theft::Unfinished>,
    /// The small files that were lost or damaged not long ago.
    pub lost_files: Vec<LostFile>,
    /// Number of photos, including the trash.
    pub photos: u64,
    /// The status of the current or latest scrub.
    pub scrub: scrub::Status,
    /// The status of the backup. `None` if none is set.
    pub backup: Option<kinfolio_backup::Status>,
    /// How many blocks a new device shows, until it shows the whole library.
    pub catching_up: Option<rebuilding::Progress>,
    /// How far this device's change of very many photos is, while one is running.
    pub changing: Option<rebuilding::Progress>,
    /// How far the search index is, while it is far behind.
    pub indexing: Option<rebuilding::Progress>,
    /// Originals that this device should hold but has not downloaded yet. `None` before the first
    /// search.
    pub coming: Option<u64>,
    /// Number of edits that only a later version can read.
    pub newer_edits: u64,
    /// Settings in `library.toml` that this version does not know.
    pub unknown_settings: Vec<String>,
    /// Originals that neither a device nor the backup is known to hold. `None` until they are
    /// counted.
    pub lost: Option<u64>,
    /// Photos whose files in place were deleted, and that people have to be asked about.
    pub deleted_files: u64,
    /// The damaged files in this device's folders, the folder with the most first.
    pub damage: Vec<crate::damage::Report>,
    /// Changes that wait for a person, or for the end of a link.
    pub held_changes: u64,
    /// How many changes of shared albums are not shared yet.
    pub unshared_changes: u64,
    /// Whether an update has cancelled a purge, and its photos are still in the trash.
    pub has_cancelled_purge: bool,
    /// Links in a cloud that show more than they should, until a device has deleted their files.
    pub links_to_clean: u64,
    /// What needs attention among the folders in place.
    pub folders: in_place::Summary,
    /// How many photos are safe. `None` until they are counted.
    pub safety: Option<SafetyCounts>,
    /// The devices and backup disks whose copies no longer count, because they were not seen for too long.
    pub overdue: Vec<Overdue>,
    /// Which photos have waited for a copy for more than four days.
    pub waited_long: WaitedLong,
    /// The transfers of this device.
    pub transfers: household::network::Transfers,
    /// What waits for power or a network, and whether the computer is kept awake.
    pub power: power::Status,
    /// Where other machines reach it.
    pub addresses: Vec<Address>,
}

/// Which photos have waited too long for a copy.
#[derive(Clone, Copy, Debug, Default)]
pub struct WaitedLong {
    /// Some that are not safe.
    pub for_second_copy: bool,
    /// Some that the backup lacks.
    pub for_backup: bool,
}

impl WaitedLong {
    fn of(counts: &CopyCounts) -> Self {
        // A time in the future comes from a wrong clock, and must not keep the status calm until then.
        let is_long = |since_ms: i64| {
            kinfolio_environment::now_ms()
                .saturating_sub(since_ms)
                .saturating_abs()
                > CALM_MS
        };
        Self {
            for_second_copy: counts.unsafe_since_ms.is_some_and(is_long),
            for_backup: counts.not_backed_up_since_ms.is_some_and(is_long),
        }
    }
}

/// This device's view of the household's ledger.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn status(library: &Library) -> Result<Status> {
    // This looks for the folders in place if nothing has yet, and the counts depend on that.
    let folders = in_place::summary(library).await?;
    copy_counts::wait_for_first(library.core()).await;
    copy_counts::refresh(library.core()).await?;
    let photos = library.core().read(|catalog| Ok(catalog.count()?)).await?;
    let (lost, overdue, waited_long) = {
        let counts = library.core().copies().counts.borrow();
        let overdue = counts.as_ref().map(|counts| counts.overdue.clone());
        (
            counts.as_ref().map(CopyCounts::lost),
            overdue,
            counts.as_ref().map(WaitedLong::of),
        )
    };
    Ok(Status {
        node: library.core().node().status(),
        devices: household::devices(library)?,
        restored: library.core().node().is_restored(),
        is_read_only: kinfolio_backup::restore::is_read_only(library.backup()),
        is_access_paused: kinfolio_backup::restore::is_access_paused(library.backup())?,
        theft: household::theft::status(library)?,
        lost_files: lost_files(library).await?,
        deleted_files: deleted_files(library).await?,
        damage: crate::damage::reports(library),
        held_changes: crate::waiting::count(library).await?,
        unshared_changes: crate::waiting::unshared::count(&library.inner.sharing).await?,
        has_cancelled_purge: crate::migrations::has_cancelled_purge(library.core()).await?,
        links_to_clean: crate::cloud_links::count_pending_removals(library).await?,
        folders,
        photos,
        scrub: scrub::status(library.replication()),
        backup: kinfolio_backup::status(library.backup()),
        catching_up: catching_up::progress(library.core()),
        changing: large_changes::progress(library.core()),
        indexing: rebuilding::index_progress(library.core()).await?,
        newer_edits: library.core().read(|view| Ok(view.newer_edits()?)).await?,
        unknown_settings: library.core().settings().unknown.clone(),
        coming: library.core().copies().downloads.borrow().missing,
        safety: safety::counts(library.core()),
        transfers: household::network::transfers(library),
        power: library.core().power().status(),
        addresses: library
            .core()
            .node()
            .network_addresses()
            .unwrap_or_default(),
        lost,
        overdue: overdue.unwrap_or_default(),
        waited_long: waited_long.unwrap_or_default(),
    })
}

async fn deleted_files(library: &Library) -> Result<u64> {
    let ingest = library.ingest().clone();
    let ids = library
        .core()
        .read(move |view| crate::deleted_files::unanswered(&ingest, view));
    Ok(ids.await?.len() as u64)
}

/// The loss of the secrets is reported for as long as it keeps access closed, and no longer.
async fn lost_files(library: &Library) -> Result<Vec<LostFile>> {
    let root = library.core().layout().root().to_owned();
    let mut lost = library
        .core()
        .tasks()
        .blocking(move || Ok(small_files::lost(&root)))
        .await?;
    lost.retain(|file| file.name != small_files::SECRETS);
    if kinfolio_access::secrets::is_password_unknown(library.access()) {
        let secrets = LostFile {
            name: small_files::SECRETS,
            message: kinfolio_core::messages::SECRETS_LOST.with("name", small_files::SECRETS),
            is_repaired: false,
        };
        lost.insert(0, secrets);
    }
    Ok(lost)
}

/// Up to `limit` blocks starting at height `from`, each converted by `view`.
///
/// # Errors
/// The chain cannot be read.
pub async fn blocks<T: Send + 'static>(
    core: &Core,
    from: u64,
    limit: usize,
    view: impl Fn(&Block) -> T + Send + 'static,
) -> Result<Vec<T>> {
    let node = core.node().clone();
    core.tasks()
        .blocking(move || {
            let mut seen = Vec::new();
            while seen.len() < limit {
                let next = from.saturating_add(seen.len() as u64);
                let wanted = BLOCKS_PER_READ.min(limit - seen.len());
                let blocks = node.blocks(next, wanted).map_err(LibraryError::Node)?;
                if blocks.is_empty() {
                    break;
                }
                seen.extend(blocks.iter().map(&view));
            }
            Ok(seen)
        })
        .await
}

/// The block at `height`, if it exists.
///
/// # Errors
/// The chain cannot be read.
pub async fn block(core: &Core, height: u64) -> Result<Option<Block>> {
    let node = core.node().clone();
    core.tasks()
        .blocking(move || node.block(height).map_err(LibraryError::Node))
        .await
}

/// Largest opaque entry, in bytes.
pub const ENTRY_BYTES_MAX: usize = 64 << 10;

/// Appends an opaque entry as an edit of its own. Returns when a quorum has stored it durably, or,
/// if there is no quorum for a second, when this device has.
///
/// # Errors
/// The entry is empty, too large, or looks like an edit of the library; or the ledger cannot be
/// written.
pub async fn append(core: &Core, entry: Bytes) -> Result<Receipt> {
    if entry.is_empty() || entry.len() > ENTRY_BYTES_MAX {
        return Err(HouseholdError::BadEntry {
            reason: format!(
                "an entry has 1 to {ENTRY_BYTES_MAX} bytes, this one has {}",
                entry.len()
            ),
        }
        .into());
    }
    if LibraryEdit::is_library_edit(&entry) {
        let reason = "it starts like an edit of the library: use the routes for photos instead";
        return Err(HouseholdError::BadEntry {
            reason: reason.to_owned(),
        }
        .into());
    }
    let submitted = core.node().submit(vec![entry]).await;
    submitted.map_err(|error| core.submit_error(error))
}

/// Waits until the chain and the catalogue on this device include everything that was acknowledged
/// on any device before this call.
///
/// # Errors
/// No majority of the voters answers within `timeout`, or the ledger cannot be read.
pub async fn consistent(core: &Core, timeout: Duration) -> Result<()> {
    let waited = tokio::time::timeout(timeout, async {
        let height = core.node().wait_until_current().await;
        let height = height.map_err(|error| core.submit_error(error))?;
        core.projection().wait_until_shown(height).await
    });
    waited.await.unwrap_or(Err(HouseholdError::NoQuorum.into()))
}

/// Proves that an edit is in the chain up to the current tip. Also returns the edit, which the proof contains.
///
/// # Errors
/// The chain cannot be read.
pub async fn prove_inclusion(
    core: &Core,
    edit: EditName,
    height: Option<u64>,
) -> Result<Option<(InclusionProof, Edit)>> {
    let node = core.node().clone();
    let prove = move || {
        node.prove_inclusion(edit, height)
            .map_err(LibraryError::Node)
    };
    core.tasks().blocking(prove).await
}

/// Proves that the chain up to the block at `new` (by default the tip) continues the chain up to
/// the block at `old`.
///
/// # Errors
/// The chain cannot be read.
pub async fn prove_consistency(
    core: &Core,
    old: u64,
    new: Option<u64>,
) -> Result<Option<ConsistencyProof>> {
    let node = core.node().clone();
    let new = new.unwrap_or(node.tip().height);
    let prove = move || node.prove_consistency(old, new).map_err(LibraryError::Node);
    core.tasks().blocking(prove).await
}
