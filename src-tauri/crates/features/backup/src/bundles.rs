//! Exchanges pending edits through the backup. The worker [`Carrying`] uploads the pending edits that this device has,
//! takes those that it lacks, and deletes the bundles whose edits have reached the ledger in the backup.
//!
//! This is how two PCs that are never on at the same time see each other's work: without a majority no block is
//! decided, so a new photo or tag travels as a bundle.
//!
//! Every device does this for the edits of all authors, and relies only on bundles that it has read or written itself.
//! If it trusted the listing, one damaged or forged file could hide that some edits are in no backup. As it is, any
//! device that has those edits uploads them again.

mod gone;
mod older;

use std::collections::BTreeMap;
use std::time::Duration;

use bytes::Bytes;
use kinfolio_backup_branches::joining::read_bundle;
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, BundleFile};
use kinfolio_core::error::Result;
use kinfolio_core::household::peers;
use kinfolio_core::outsiders::Guard;
use kinfolio_core::pending::{self, Finding, Listing, Source};
use kinfolio_core::projection::updating;
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_messages::Message;
use kinfolio_node::{BundleError, DeviceId, EditRange, Holding, Intake, Owner, Role};
use tokio::time::Instant;

use crate::messages::{self, about_device, why_refused};
use crate::work::Work;
use crate::{Backup, ledger, new_blocks, pace};
pub(crate) use gone::{left_out_of_restore, of_other_branches, take_for_restore};

pub use gone::take_before_removal;

/// The shortest pause between two listings. The pause doubles while nothing new is found.
const LIST_PAUSE_MIN: Duration = Duration::from_secs(2);

/// After this time all bundles are read again, so that damage is noticed.
const READ_AGAIN_AFTER: Duration = Duration::from_hours(24);

/// What this device knows about the bundles in the open backup.
#[derive(Default)]
pub(crate) struct Bundles {
    /// The [`BackupStore::opening`] for which `listing` is valid, and when that was first listed.
    opening: Option<(u64, Instant)>,
    /// The members and the number of branches at the time at which the bundles were judged.
    members: Vec<DeviceId>,
    branch_count: usize,
    /// Each bundle, and what reading it has shown.
    listing: Listing<BundleFile>,
    older: older::OlderAuthors,
}

/// Lets the core's [`pending::take`] read bundles from a backup.
struct StoredBundles<'a>(&'a BackupStore);

impl Source for StoredBundles<'_> {
    type Name = BundleFile;

    async fn read(&self, _: EditRange, file: &BundleFile) -> Result<Option<Bytes>> {
        read_bundle(self.0, file).await
    }
}

/// Lists the bundles, all as unread. Files whose label is no edit range are left out.
async fn list(store: &BackupStore) -> Result<Listing<BundleFile>> {
    let files = store.bundles().await.map_err(store_error)?.into_iter();
    Ok(files
        .filter_map(|file| Some(((EditRange::from_bytes(&file.label)?, file), Finding::Open)))
        .collect())
}

impl Bundles {
    /// Whether the listing belongs to this opening of the backup, and is younger than [`READ_AGAIN_AFTER`].
    fn is_current(&self, store: &BackupStore) -> bool {
        self.opening.is_some_and(|(opening, since)| {
            opening == store.opening() && since.elapsed() < READ_AGAIN_AFTER
        })
    }

    /// Lists the bundles, reads the unknown ones and shows their edits. Returns whether any edits were new.
    async fn fetch(&mut self, backup: &Backup, store: &BackupStore) -> Result<bool> {
        let node = backup.node();
        let foreign_before = gone::foreign_bundles(&self.listing);
        if !self.is_current(store) {
            backup
                .connection()
                .update_status(|status| status.flushed_at = None);
            store.reach().await.map_err(store_error)?;
            self.listing.clear();
        }
        let members = Vec::from_iter(node.status().members.iter().map(|member| member.id));
        let branch_count = node.branches().len();
        // A new member or branch can make a refused bundle usable, so all but the good bundles are judged again.
        if self.members != members || self.branch_count != branch_count {
            (self.members, self.branch_count) = (members, branch_count);
            self.listing.retain(|_, finding| *finding == Finding::Good);
        }
        let mut listing = list(store).await?;
        for (key, finding) in &mut listing {
            *finding = self.listing.get(key).copied().unwrap_or(Finding::Open);
        }
        // A bundle is deleted only after its edits are decided. If a good bundle with pending edits has vanished, the
        // backup may have been set back to an earlier state.
        let previous = std::mem::replace(&mut self.listing, listing);
        let vanished = previous
            .into_iter()
            .filter(|(key, finding)| *finding == Finding::Good && !self.listing.contains_key(key));
        let holdings = node
            .holding(vanished.map(|((range, _), _)| range).collect())
            .await;
        if holdings
            .map_err(|error| backup.submit_error(error))?
            .contains(&Holding::Pending)
        {
            // Originals may be gone too, so they are checked.
            backup.connection().notify_disk_change();
        }
        if !self.is_current(store) {
            self.opening = Some((store.opening(), Instant::now()));
        }
        self.older.update(backup, store, &self.listing).await?;
        let older = &self.older;
        let is_wanted = |range: &EditRange, holding| {
            holding != Holding::Missing || !older.contains(range.author.device)
        };
        let source = &StoredBundles(store);
        let mut is_new = pending::take(
            (node, &mut Guard::of(backup)),
            source,
            &mut self.listing,
            Intake::InOrder,
            is_wanted,
        )
        .await?;
        // The remaining bundles may build on blocks that are only in the backup. The worker `NewBlocks` reports any
        // error.
        if self.ranges_with(Finding::Open).next().is_some()
            && new_blocks::fetch(backup).await.is_ok_and(|is_new| is_new)
        {
            is_new |= pending::take(
                (node, &mut Guard::of(backup)),
                source,
                &mut self.listing,
                Intake::InOrder,
                is_wanted,
            )
            .await?;
        }
        let foreign = gone::foreign_bundles(&self.listing);
        // The worker `Joining` decides about bundles that may belong to another branch.
        if !foreign.is_empty() && foreign != foreign_before {
            backup
                .connection()
                .knowledge
                .adoption_requests
                .send_replace(());
        }
        if is_new {
            pace::note_remote_change(backup);
            updating::update(backup).await?;
        }
        Ok(is_new)
    }

    /// Uploads the pending edits that no good bundle contains, and notes in the status that the backup has them all.
    async fn upload(&mut self, backup: &Backup, store: &BackupStore) -> Result<()> {
        let node = backup.node();
        let state = (node.tip().height, *node.watch_pending().borrow());
        let covered = self.covered();
        let plans = node.bundles(|range| !covered.has(range)).await;
        for plan in plans.map_err(|error| backup.submit_error(error))? {
            let range = plan.range;
            let file = store
                .put_bundle(range.to_bytes(), pending::encode(node, plan).await?)
                .await;
            let file = file.inspect_err(|_| {
                backup
                    .connection()
                    .update_status(|status| status.flushed_at = None);
            });
            self.listing
                .insert((range, file.map_err(store_error)?), Finding::Good);
        }
        backup
            .connection()
            .update_status_of(store, |status| status.flushed_at = Some(state));
        Ok(())
    }

    /// Deletes the bundles whose edits are decided, and refused bundles whose edits are in good bundles by now.
    async fn delete_obsolete(&mut self, backup: &Backup, store: &BackupStore) -> Result<()> {
        let ranges = self.listing.keys().map(|(range, _)| *range).collect();
        let holdings = backup
            .node()
            .holding(ranges)
            .await
            .map_err(|error| backup.submit_error(error))?;
        let covered = self.covered();
        // While another branch is in use, its devices would only upload their deleted bundles again.
        let is_other_branch_active = backup.connection().has_trouble(Work::Diverged);
        let is_obsolete = |range: &EditRange, finding, holding| match finding {
            _ if is_other_branch_active && !self.members.contains(&range.author.device) => false,
            Finding::Open | Finding::Refused(BundleError::Newer) => false,
            Finding::Refused(_) if covered.has(range) => true,
            _ => holding == Holding::Decided,
        };
        let obsolete = self
            .listing
            .iter()
            .zip(holdings)
            .filter(|((key, finding), holding)| is_obsolete(&key.0, **finding, *holding));
        let obsolete: Vec<_> = obsolete.map(|((key, _), _)| key.clone()).collect();
        if obsolete.is_empty() || backup.connection().has_trouble(Work::Delete) {
            return Ok(());
        }
        // The blocks must be in the backup before the bundles go, or a restore would find these edits nowhere.
        ledger::store_up_to(backup, store, backup.node().tip().height).await?;
        for key in obsolete {
            store.delete_bundle(&key.1).await.map_err(store_error)?;
            self.listing.remove(&key);
        }
        Ok(())
    }

    /// The edit ranges of the bundles with this finding.
    fn ranges_with(&self, wanted: Finding) -> impl Iterator<Item = EditRange> {
        self.listing
            .iter()
            .filter(move |(_, finding)| **finding == wanted)
            .map(|((range, _), _)| *range)
    }

    /// The edits that good bundles contain.
    fn covered(&self) -> Covered {
        let mut ends = BTreeMap::<(Owner, u64), u64>::new();
        // The listing is sorted by author and start, so a range can only extend the last run.
        for range in self.ranges_with(Finding::Good) {
            match ends.iter_mut().next_back() {
                Some(((author, _), end)) if *author == range.author && *end >= range.start => {
                    *end = range.end.max(*end);
                }
                _ => _ = ends.insert((range.author, range.start), range.end),
            }
        }
        Covered(ends)
    }

    /// Shows in the status why changes in the backup are not shown on this device, or clears that problem.
    fn report(&self, backup: &Backup, store: &BackupStore) -> Result<()> {
        let names = BTreeMap::from_iter(backup.projection().view().devices()?);
        let name = |range: &EditRange| {
            names.get(&range.author.device).map_or(
                messages::of_branches::UNKNOWN_DEVICE.sentence,
                String::as_str,
            )
        };
        let covered = self.covered();
        let unused = self
            .listing
            .iter()
            .filter(|((range, _), finding)| **finding != Finding::Late && !covered.has(range))
            // The status asks for the update of such a device anyway.
            .filter(|((range, _), _)| !self.older.contains(range.author.device));
        // A refused bundle is reported first, because it is the reason why the open bundles wait.
        let trouble = unused
            .min_by_key(|(_, finding)| **finding == Finding::Open)
            .and_then(|((range, _), finding)| {
                let is_removed = !self.members.contains(&range.author.device)
                    && names.contains_key(&range.author.device);
                let name = name(range);
                let why = why_unused(*finding, is_removed)?;
                let unused = about_device(messages::BUNDLE_UNUSED, name);
                Some(
                    unused
                        .with("bucket", store.local_name())
                        .with_part("why", why),
                )
            });
        match trouble {
            Some(trouble) => backup
                .connection()
                .report_problem(Work::UnusedBundles, trouble),
            None => backup.connection().clear_problem(Work::UnusedBundles),
        }
        Ok(())
    }
}

/// Why a bundle is not used, and the remedy. `is_removed` says that the author is no member any more.
fn why_unused(finding: Finding, is_removed: bool) -> Option<Message> {
    Some(match finding {
        Finding::Refused(error) => {
            let advice = match error {
                BundleError::Newer => messages::UPDATE_HERE,
                _ if is_removed => messages::IMPORT_AGAIN,
                _ => messages::STORE_AGAIN,
            };
            advice.with_part("why", why_refused(error))
        }
        Finding::Open => messages::EARLIER_MISSING.into(),
        Finding::Good | Finding::Late => return None,
    })
}

/// The edits in good bundles, merged into runs: the end of each run, by its author and start.
struct Covered(BTreeMap<(Owner, u64), u64>);

impl Covered {
    /// Whether one run contains all edits of `range`.
    fn has(&self, range: &EditRange) -> bool {
        let run = self
            .0
            .range((range.author, 0)..=(range.author, range.start))
            .next_back();
        run.is_some_and(|(_, end)| *end >= range.end)
    }
}

/// Uploads the pending edits and the blocks that the backup lacks. When this succeeds, the backup has every edit that
/// this device had at the call.
pub(crate) async fn flush(backup: &Backup, store: &BackupStore) -> Result<()> {
    if *backup.node().watch_pending().borrow() > 0 {
        let mut bundles = backup.state.bundles.lock().await;
        if !bundles.is_current(store) {
            bundles.fetch(backup, store).await?;
        }
        bundles.upload(backup, store).await?;
    }
    // The blocks come last, because some pending edits may have been decided in the meantime.
    ledger::store_up_to(backup, store, backup.node().tip().height).await
}

/// Reads all bundles again, and uploads the edits of those that are damaged.
pub(crate) async fn read_again(backup: &Backup, store: &BackupStore) -> Result<()> {
    let mut bundles = backup.state.bundles.lock().await;
    bundles.opening = None;
    bundles.fetch(backup, store).await?;
    bundles.upload(backup, store).await
}

/// Takes the pending edits that are in the backup now. Returns false if some bundle cannot be taken yet, for example
/// because it builds on missing edits or needs a newer version.
pub(crate) async fn fetch_all(backup: &Backup, store: &BackupStore) -> Result<bool> {
    let mut bundles = backup.state.bundles.lock().await;
    bundles.fetch(backup, store).await?;
    Ok(bundles
        .ranges_with(Finding::Open)
        .chain(bundles.ranges_with(Finding::Refused(BundleError::Newer)))
        .next()
        .is_none())
}

/// The worker that keeps the pending edits of this device and of the backup the same.
#[derive(Default)]
pub(crate) struct Carrying {
    /// When the bundles were last listed.
    listed_at: Option<Instant>,
    /// The time from that listing to the next.
    pause: Duration,
}

impl Worker<Backup> for Carrying {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report_round(Work::Bundles, error));
    const TRIGGERS: &'static [Trigger] = &[
        Trigger::Pending,
        Trigger::Ledger,
        Trigger::Household,
        Trigger::BackupDisk,
    ];
    const COLLECT: Duration = Duration::from_millis(300);

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let Some(store) = backup
            .connection()
            .open()
            .await
            .filter(|_| !peers::is_removed(backup))
        else {
            return Ok(Next::Change);
        };
        let store = store?;
        let mut members = backup.node().status().members.into_iter();
        // Devices in reach send their edits directly, so the backup is asked less often while all are in reach.
        let pauses = if members.any(|member| !member.reachable && member.role != Role::Bucket) {
            pace::BUNDLES
        } else {
            pace::LATE_BUNDLES
        };
        let longest = pace::pause(backup, &store, &pauses);
        self.pause = self.pause.min(longest);
        let mut bundles = backup.state.bundles.lock().await;
        if !bundles.is_current(&store)
            || self
                .listed_at
                .is_none_or(|listed_at| listed_at.elapsed() >= self.pause)
        {
            let is_new = bundles.fetch(backup, &store).await?;
            self.pause = if is_new {
                LIST_PAUSE_MIN
            } else {
                (self.pause * 2).clamp(LIST_PAUSE_MIN, longest)
            };
            self.listed_at = Some(Instant::now());
        }
        // An upload that fails must not prevent the deletions and the report, so its error is returned last.
        let uploaded = bundles.upload(backup, &store).await;
        // A restored device deletes nothing before its first change.
        let deleted = if backup.belongs() {
            bundles.delete_obsolete(backup, &store).await
        } else {
            Ok(())
        };
        bundles.report(backup, &store)?;
        uploaded.and(deleted)?;
        Ok(Next::Within(
            self.pause.saturating_sub(
                self.listed_at
                    .map_or(Duration::ZERO, |listed_at| listed_at.elapsed()),
            ),
        ))
    }
}
