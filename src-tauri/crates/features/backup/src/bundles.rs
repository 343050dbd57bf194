//! Pending edits in the backup: stores those that this device has, takes those that it lacks, and deletes bundles
//! whose edits the ledger there has.
//!
//! Every device does this for all authors, and relies only on bundles that it has read itself. So a damaged, forged or
//! deleted one is replaced by any device that has its edits.

mod gone;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bytes::Bytes;
use kinfolio_backup_branches::joining::read_bundle;
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, BundleFile};
use kinfolio_core::error::Result;
use kinfolio_core::gate::Gate;
use kinfolio_core::household::peers;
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

/// The shortest time between two listings. It doubles while nothing new is found.
const LIST_PAUSE_MIN: Duration = Duration::from_secs(2);

/// After this time all bundles are read again.
const READ_AGAIN_AFTER: Duration = Duration::from_hours(24);

/// The bundles of the open backup. Locked by the task that works with them.
#[derive(Default)]
pub(crate) struct Bundles {
    /// The opening of the backup, and when it was first listed.
    of: Option<(u64, Instant)>,
    /// The members and the number of branches by which the bundles were judged.
    household: (Vec<DeviceId>, usize),
    listing: Listing<BundleFile>,
}

/// The bundles in a backup.
struct StoredBundles<'a>(&'a BackupStore);

impl Source for StoredBundles<'_> {
    type Name = BundleFile;

    async fn read(&self, _: EditRange, file: &BundleFile) -> Result<Option<Bytes>> {
        read_bundle(self.0, file).await
    }
}

async fn list(store: &BackupStore) -> Result<Listing<BundleFile>> {
    let files = store.bundles().await.map_err(store_error)?.into_iter();
    Ok(files
        .filter_map(|file| Some(((EditRange::from_bytes(&file.label)?, file), Finding::Open)))
        .collect())
}

impl Bundles {
    fn knows(&self, store: &BackupStore) -> bool {
        self.of.is_some_and(|(opening, since)| {
            opening == store.opening() && since.elapsed() < READ_AGAIN_AFTER
        })
    }

    /// Lists the bundles, reads the unknown ones and shows their edits. Returns whether any edits were new.
    async fn fetch(&mut self, backup: &Backup, store: &BackupStore) -> Result<bool> {
        let node = backup.node();
        let before_strangers = gone::strangers(&self.listing);
        if !self.knows(store) {
            backup.connection().note(|status| status.backed_up = None);
            store.reach().await.map_err(store_error)?;
            self.listing.clear();
        }
        let household = (
            node.status().members.iter().map(|one| one.id).collect(),
            node.branches().len(),
        );
        if self.household != household {
            self.household = household;
            self.listing.retain(|_, finding| *finding == Finding::Good);
        }
        let mut listing = list(store).await?;
        for (key, finding) in &mut listing {
            *finding = self.listing.get(key).copied().unwrap_or(Finding::Open);
        }
        let before = std::mem::replace(&mut self.listing, listing);
        let gone = before
            .into_iter()
            .filter(|(key, finding)| *finding == Finding::Good && !self.listing.contains_key(key));
        let holdings = node
            .holding(gone.map(|((range, _), _)| range).collect())
            .await;
        if holdings
            .map_err(|error| backup.submit_error(error))?
            .contains(&Holding::Pending)
        {
            // The backup may have been put back to an earlier state, so originals may be gone too.
            backup.connection().notify_disk_change();
        }
        if !self.knows(store) {
            self.of = Some((store.opening(), Instant::now()));
        }
        let authors: BTreeSet<_> = self
            .listing
            .keys()
            .map(|(range, _)| range.author.device)
            .collect();
        let outdated = pending::outdated_voter(backup, &authors)?;
        let here = backup.device();
        let is_wanted = |range: &EditRange, holding| {
            outdated.is_none() || range.author.device == here || holding != Holding::Missing
        };
        let source = &StoredBundles(store);
        let mut is_new = pending::take(
            (node, &mut Gate::of(backup)),
            source,
            &mut self.listing,
            Intake::InOrder,
            is_wanted,
        )
        .await?;
        // The rest may build on blocks that are only in the backup. Other work reports what is wrong with those.
        if self.with(Finding::Open).next().is_some()
            && new_blocks::fetch(backup).await.is_ok_and(|is_new| is_new)
        {
            is_new |= pending::take(
                (node, &mut Gate::of(backup)),
                source,
                &mut self.listing,
                Intake::InOrder,
                is_wanted,
            )
            .await?;
        }
        let strangers = gone::strangers(&self.listing);
        if !strangers.is_empty() && strangers != before_strangers {
            backup.connection().knowledge.other_work.send_replace(());
        }
        if is_new {
            pace::note_news(backup);
            updating::update(backup).await?;
        }
        Ok(is_new)
    }

    /// Stores the pending edits that no good bundle has.
    async fn store(&mut self, backup: &Backup, store: &BackupStore) -> Result<()> {
        let node = backup.node();
        let state = (node.tip().height, *node.watch_pending().borrow());
        let covered = self.covered();
        let plans = node.bundles(|range| !covered.has(range)).await;
        for plan in plans.map_err(|error| backup.submit_error(error))? {
            let range = plan.range;
            let file = store
                .put_bundle(range.to_bytes(), pending::encode(node, plan).await?)
                .await;
            let file =
                file.inspect_err(|_| backup.connection().note(|status| status.backed_up = None));
            self.listing
                .insert((range, file.map_err(store_error)?), Finding::Good);
        }
        backup
            .connection()
            .note(|status| status.backed_up = Some(state));
        Ok(())
    }

    /// Deletes the bundles whose edits are in the backup's ledger, and bad ones that were replaced.
    async fn tidy(&mut self, backup: &Backup, store: &BackupStore) -> Result<()> {
        let ranges = self.listing.keys().map(|(range, _)| *range).collect();
        let holdings = backup
            .node()
            .holding(ranges)
            .await
            .map_err(|error| backup.submit_error(error))?;
        let covered = self.covered();
        // The devices of another branch would store theirs again.
        let keeps_others = backup.connection().has_trouble(Work::Diverged);
        let is_spare = |range: &EditRange, finding, holding| match finding {
            _ if keeps_others && !self.household.0.contains(&range.author.device) => false,
            Finding::Open | Finding::Refused(BundleError::Newer) => false,
            Finding::Refused(_) if covered.has(range) => true,
            _ => holding == Holding::Decided,
        };
        let spare = self
            .listing
            .iter()
            .zip(holdings)
            .filter(|((key, finding), holding)| is_spare(&key.0, **finding, *holding));
        let spare: Vec<_> = spare.map(|((key, _), _)| key.clone()).collect();
        if spare.is_empty() || backup.connection().has_trouble(Work::Delete) {
            return Ok(());
        }
        ledger::reach(backup, store, backup.node().tip().height).await?;
        for key in spare {
            store.delete_bundle(&key.1).await.map_err(store_error)?;
            self.listing.remove(&key);
        }
        Ok(())
    }

    fn with(&self, wanted: Finding) -> impl Iterator<Item = EditRange> {
        self.listing
            .iter()
            .filter(move |(_, finding)| **finding == wanted)
            .map(|((range, _), _)| *range)
    }

    fn covered(&self) -> Covered {
        let mut ends = BTreeMap::<(Owner, u64), u64>::new();
        for range in self.with(Finding::Good) {
            match ends.iter_mut().next_back() {
                Some(((author, _), end)) if *author == range.author && *end >= range.start => {
                    *end = range.end.max(*end);
                }
                _ => _ = ends.insert((range.author, range.start), range.end),
            }
        }
        Covered(ends)
    }

    /// Says which changes in the backup are not shown here, and why.
    fn report(&self, backup: &Backup, store: &BackupStore) -> Result<()> {
        let names = BTreeMap::from_iter(backup.projection().view().devices()?);
        let name = |range: &EditRange| {
            names
                .get(&range.author.device)
                .map_or(messages::of_branches::UNKNOWN_DEVICE.0, String::as_str)
        };
        let authors = self
            .listing
            .keys()
            .map(|(range, _)| range.author.device)
            .collect();
        let outdated = pending::outdated_voter(backup, &authors)?;
        let covered = self.covered();
        let unused = self
            .listing
            .iter()
            .filter(|((range, _), finding)| **finding != Finding::Late && !covered.has(range));
        // A refused bundle is the reason why others wait.
        let trouble = unused
            .min_by_key(|(_, finding)| **finding == Finding::Open)
            .and_then(|((range, _), finding)| {
                let is_gone = !self.household.0.contains(&range.author.device)
                    && names.contains_key(&range.author.device);
                let name = name(range);
                let why = why_unused(*finding, outdated.as_deref(), is_gone)?;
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

/// Why a bundle is not used, and the remedy.
fn why_unused(finding: Finding, outdated: Option<&str>, is_gone: bool) -> Option<Message> {
    Some(match finding {
        Finding::Refused(error) => {
            let advice = match error {
                BundleError::Newer => messages::UPDATE_HERE,
                _ if is_gone => messages::IMPORT_AGAIN,
                _ => messages::STORE_AGAIN,
            };
            advice.with_part("why", why_refused(error))
        }
        Finding::Open => match outdated {
            Some(name) => messages::UPDATE_THERE.with("name", name),
            None => messages::EARLIER_MISSING.into(),
        },
        Finding::Good | Finding::Late => return None,
    })
}

/// The edits in good bundles: the end of each run of them, by its author and start.
struct Covered(BTreeMap<(Owner, u64), u64>);

impl Covered {
    fn has(&self, range: &EditRange) -> bool {
        let run = self
            .0
            .range((range.author, 0)..=(range.author, range.start))
            .next_back();
        run.is_some_and(|(_, end)| *end >= range.end)
    }
}

/// Returns once a restore from this backup would bring back every edit that this device has now.
pub(crate) async fn flush(backup: &Backup, store: &BackupStore) -> Result<()> {
    if *backup.node().watch_pending().borrow() > 0 {
        let mut bundles = backup.state.bundles.lock().await;
        if !bundles.knows(store) {
            bundles.fetch(backup, store).await?;
        }
        bundles.store(backup, store).await?;
    }
    // Afterwards, because some of the edits may have been decided in the meantime.
    ledger::reach(backup, store, backup.node().tip().height).await
}

/// Reads all bundles again, so that damaged ones are replaced.
pub(crate) async fn read_again(backup: &Backup, store: &BackupStore) -> Result<()> {
    let mut bundles = backup.state.bundles.lock().await;
    bundles.of = None;
    bundles.fetch(backup, store).await?;
    bundles.store(backup, store).await
}

/// Shows the pending edits that are in the backup now. Returns false if some of them have to wait.
pub(crate) async fn fetch_all(backup: &Backup, store: &BackupStore) -> Result<bool> {
    let mut bundles = backup.state.bundles.lock().await;
    bundles.fetch(backup, store).await?;
    Ok(bundles
        .with(Finding::Open)
        .chain(bundles.with(Finding::Refused(BundleError::Newer)))
        .next()
        .is_none())
}

/// Keeps the pending edits of this device and of the backup the same.
#[derive(Default)]
pub(crate) struct Carrying {
    listed: Option<Instant>,
    pause: Duration,
}

impl Worker<Backup> for Carrying {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report(Work::Bundles, error));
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
        let look = if members.any(|one| !one.reachable && one.role != Role::Bucket) {
            pace::BUNDLES
        } else {
            pace::LATE_BUNDLES
        };
        let longest = pace::pause(backup, &store, &look);
        self.pause = self.pause.min(longest);
        let mut bundles = backup.state.bundles.lock().await;
        if !bundles.knows(&store)
            || self
                .listed
                .is_none_or(|listed| listed.elapsed() >= self.pause)
        {
            let is_new = bundles.fetch(backup, &store).await?;
            self.pause = if is_new {
                LIST_PAUSE_MIN
            } else {
                (self.pause * 2).clamp(LIST_PAUSE_MIN, longest)
            };
            self.listed = Some(Instant::now());
        }
        let stored = bundles.store(backup, &store).await;
        // A restored device deletes nothing by itself.
        let tidied = if backup.belongs() {
            bundles.tidy(backup, &store).await
        } else {
            Ok(())
        };
        bundles.report(backup, &store)?;
        stored.and(tidied)?;
        Ok(Next::Within(
            self.pause.saturating_sub(
                self.listed
                    .map_or(Duration::ZERO, |listed| listed.elapsed()),
            ),
        ))
    }
}
