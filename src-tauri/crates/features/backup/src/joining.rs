//! The worker that adopts the work of other branches while the library is open, and the questions to people about work
//! that waits. The crate `backup-branches` does the reading and has the rules.
//!
//! For example, the family has restored onto a new PC, and the PC that was thought lost turns up and imports photos.
//! Both PCs find each other's blocks in the backup, adopt them, and report that there are two ledgers.
//!
//! These regular requests also show that the backup cannot be reached at times when there is nothing to store.

use std::collections::BTreeMap;

use futures_util::future::BoxFuture;
use kinfolio_backup_branches::joining::{
    Adopter, OtherBranches, OwnChain, StoredBranch, WaitReason, Waiting, news,
};
use kinfolio_backup_branches::{BranchRange, as_store_error, newest_branch, segments, store_error};
use kinfolio_backup_store::{BackupStore, BackupStoreError};
use kinfolio_catalog::WaitingRecord;
use kinfolio_core::error::Result;
use kinfolio_core::household::standing;
use kinfolio_core::outsiders::Guard;
use kinfolio_core::projection::updating;
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_environment::now_ms;
use kinfolio_node::DeviceId;
use kinfolio_node::Node;
use kinfolio_node::engine::VotingStatus;
use tokio::sync::watch;

use crate::connection::LateChanges;
use crate::error::BackupError;
use crate::keys::key_fingerprint;
use crate::segment_position::own_ranges;
use crate::work::Work;
use crate::{Backup, bundles, messages, pace};

/// The status mentions another branch until that branch has had no new work for this long.
const NEWS_MS: i64 = 7 * 86_400 * 1000;

/// The worker that looks for work on other branches regularly.
pub(crate) struct Joining;

impl Worker<Backup> for Joining {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report_round(Work::Reach, error));
    const TRIGGERS: &'static [Trigger] = &[Trigger::BackupDisk];

    fn own_changes(backup: &Backup) -> Option<watch::Receiver<()>> {
        Some(backup.connection().knowledge.adoption_requests.subscribe())
    }

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        backup.tasks().after_first_photos().await;
        let Some(store) = backup.connection().open().await.transpose()? else {
            return Ok(Next::Change);
        };
        let mut others = backup.state.other_branches.lock().await;
        adopt_and_report(backup, &store, &mut others, None).await?;
        Ok(Next::Within(pace::branches_pause(backup, &store)))
    }
}

/// Adopts the new work of other branches now. Returns false if a question to a person is open.
pub(crate) fn adopt_now<'a>(
    backup: &'a Backup,
    store: &'a BackupStore,
) -> BoxFuture<'a, Result<bool>> {
    Box::pin(async move {
        let mut others = backup.state.other_branches.lock().await;
        adopt_and_report(backup, store, &mut others, None).await?;
        let status = backup.connection().status();
        Ok(status.is_none_or(|status| status.late.is_empty()))
    })
}

/// Adopts the new work of other branches, and updates the status. The work of the device `accepted` does not wait.
async fn adopt_and_report(
    backup: &Backup,
    store: &BackupStore,
    others: &mut OtherBranches,
    accepted: Option<DeviceId>,
) -> Result<()> {
    let adopted = adopt_new_work(backup, store, others, accepted).await;
    if let Err(error) = &adopted {
        // The cursors may have passed batches whose copies were never written.
        others.reset_progress();
        // Somebody writes to the backup with a key that this device does not have.
        if let Some(BackupStoreError::WrongKey { .. }) = as_store_error(error) {
            note_left_out(backup, store, true)?;
        }
    }
    adopted.and(report(backup, store, others).await)
}

/// Reads the entries, and adopts the branches and bundles that have grown. The progress is saved in `Knowledge`, so
/// that a restart does not read all branches again.
async fn adopt_new_work(
    backup: &Backup,
    store: &BackupStore,
    others: &mut OtherBranches,
    accepted: Option<DeviceId>,
) -> Result<()> {
    let name = store.to_string();
    let knowledge = &backup.connection().knowledge;
    let ranges = own_ranges(backup, store);
    let names = Vec::from_iter(ranges.iter().map(BranchRange::name));
    let key = format!("{name} {} {}", names.join(" "), key_fingerprint(store));
    // Progress is valid only for one backup, one set of own branches and one set of keys.
    let is_first_read = others.key != key;
    if is_first_read {
        *others = OtherBranches::default();
    }
    let entry_counts =
        |others: &OtherBranches| (others.entries.next_epoch, others.entries.next_fork);
    let before = entry_counts(others);
    others.entries.read_new(store, is_first_read).await?;
    let has_new_entries = is_first_read || entry_counts(others) != before;
    // A new entry or an acceptance can change who is trusted.
    if has_new_entries || accepted.is_some() {
        others.reset_progress();
    }
    let standing = backup.node().status().standing;
    if !matches!(standing, VotingStatus::Good | VotingStatus::Healing) {
        return Ok(());
    }
    let state = format!("{} {:?}", names.join(" "), entry_counts(others));
    others.key = key;

    let branches = branches_to_adopt(
        backup.node(),
        others.stored_branches(backup.node(), &ranges),
    );
    let mut foreign_bundles = bundles::of_other_branches(backup).await?;
    foreign_bundles.retain(|(edits, _)| !others.examined_bundles.contains(edits));
    let known = knowledge.of(&name);
    // After a start nothing was read yet. The saved progress then counts, if the branches are still the same.
    let adopted = if known.read_for == state && others.ends().next().is_none() {
        known.adopted
    } else {
        progress(others)
    };
    // A branch has new work if it was never read, or if its next segment exists.
    let mut is_new = accepted.is_some() || !foreign_bundles.is_empty();
    for branch in &branches {
        is_new = match adopted.get(&branch.range.name()) {
            Some(&next) => is_new || segments::exists(store, &branch.range, next).await?,
            None => true,
        };
    }
    if is_new {
        let mut adopter = Adopter::new(backup.node(), Guard::of(backup));
        adopter.accepted = accepted;
        // The chain shows neither a pending removal, nor that of a device which a restore had removed already.
        let standings = standing::read(backup)?;
        let reported = standings.reports().map(|(_, report)| report.device);
        for device in reported {
            if device != backup.device() {
                others.findings.signers.remove(device);
            }
        }
        let ranges = &ranges[..];
        let restored = None;
        let own = OwnChain { ranges, restored };
        others
            .adopt_branches(&mut adopter, store, &own, &branches)
            .await?;
        others
            .adopt_bundles(&mut adopter, store, &own, &foreign_bundles)
            .await?;
        if adopter.adopted > 0 {
            let batches = adopter.adopted;
            tracing::info!(batches, "adopted changes from another branch of the ledger");
            drop(adopter);
            updating::update(backup).await?;
            // This call marks the adopted bundles as good.
            bundles::of_other_branches(backup).await?;
        }
        let forgery = news::about_forgery(others).map(|forgery| (now_ms(), forgery));
        let news = news::about_active_branch(others, backup.node(), ranges, &branches)?.or(forgery);
        // Waiting work and the names of its devices are kept in memory only. While there is any, the saved progress is
        // invalid, so that the next start finds them again.
        let is_done = others.findings.waiting.is_empty()
            && waiting_from_other_branches(backup).await?.is_empty();
        knowledge.update(&name, |known| {
            known.read_for = if is_done { state } else { String::new() };
            known.adopted = progress(others);
            // What was missing at the restore already is no new loss.
            if backup.node().is_restored() && others.gaps.is_empty() {
                for (branch, count, _) in others.ends() {
                    known.note_read_while_restored(branch.map(|id| id.to_string()), count);
                }
            }
            // Unchanged news keeps its time, so that it expires after `NEWS_MS`.
            if news.as_ref().map(|news| &news.1) != known.branch_news.as_ref().map(|news| &news.1) {
                known.branch_news = news;
            }
        })?;
    } else if branches.is_empty() {
        knowledge.update(&name, |known| known.branch_news = None)?;
    }
    if is_new || has_new_entries {
        let is_left_out = is_left_out(backup, store, others, &ranges).await?;
        note_left_out(backup, store, is_left_out)?;
    }
    Ok(())
}

/// The branches whose work must be adopted: they have blocks that this device lacks, and will not get as blocks.
///
/// A branch that starts from this device's branch above its tip is left for later, and so are its descendants.
fn branches_to_adopt(node: &Node, mut branches: Vec<StoredBranch>) -> Vec<StoredBranch> {
    let status = node.status();
    let tip = status.tip.height;
    let mut postponed = Vec::new();
    let own = branches
        .iter()
        .find(|branch| branch.first_foreign.is_none());
    let own = own.map(StoredBranch::id);
    branches.retain(|branch| {
        // The blocks below the branch come first. If the branch starts right at the tip and a surviving member began
        // it, a device without a majority follows it instead (`new_blocks`).
        let is_ahead = branch.range.from > tip + 1
            || branch.range.from > tip && !branch.is_restored() && !status.quorum;
        let is_postponed = branch.id().is_some()
            && (Some(branch.parent) == own && is_ahead || postponed.contains(&branch.parent));
        postponed.extend(is_postponed.then_some(branch.id()));
        branch.first_foreign.is_some() && !is_postponed
    });
    branches
}

/// The number of the first unread segment of each branch, by the branch's name.
fn progress(others: &OtherBranches) -> BTreeMap<String, u64> {
    let name = |branch| {
        BranchRange {
            branch,
            ..BranchRange::FIRST
        }
        .name()
    };
    let ends = others.ends();
    ends.map(|(branch, number, _)| (name(branch), number))
        .collect()
}

/// Whether a restore would follow another branch, and would not adopt this device's work without asking a person.
async fn is_left_out(
    backup: &Backup,
    store: &BackupStore,
    others: &OtherBranches,
    own: &[BranchRange],
) -> Result<bool> {
    // `belongs` is false on a restored device, which is no member before its first edit.
    if !backup.belongs() {
        return Ok(false);
    }
    // A notice means that the recovery key was replaced without this device. That matters only if there are epochs,
    // because otherwise nobody can have left this device's branch.
    let has_epochs = !others.entries.epochs.is_empty();
    if has_epochs && store.key_notice().await.map_err(store_error)?.is_some() {
        return Ok(true);
    }
    if !others.findings.signers.is_removed(backup.device()) {
        return Ok(false);
    }
    let household = Some(backup.node().status().household_id);
    let newest = newest_branch(store, &others.entries.epochs, household).await?;
    Ok(newest.ranges.last().map(|range| range.branch) != own.last().map(|range| range.branch))
}

/// Saves whether a restore would leave out this device's history. While it would, the backup counts as no copy.
fn note_left_out(backup: &Backup, store: &BackupStore, is_left_out: bool) -> Result<()> {
    let connection = backup.connection();
    let name = store.to_string();
    if connection.knowledge.leaves_out_history(&name) != is_left_out {
        let change =
            |known: &mut crate::knowledge::BackupKnowledge| known.leaves_out_history = is_left_out;
        connection.knowledge.update(&name, change)?;
        // The copies are counted again.
        connection.notify_disk_change();
    }
    Ok(())
}

/// Shows in the status what is known about other branches, and the questions that nobody has dismissed.
async fn report(backup: &Backup, store: &BackupStore, others: &OtherBranches) -> Result<()> {
    let connection = backup.connection();
    let known = connection.knowledge.of(&store.to_string());
    match known
        .branch_news
        .filter(|(time_ms, _)| now_ms() - time_ms < NEWS_MS)
    {
        Some((_, news)) => connection.report_problem(Work::Diverged, news),
        None => connection.clear_problem(Work::Diverged),
    }
    if known.leaves_out_history {
        connection.report_problem(Work::LeftOut, messages::HISTORY_LEFT_OUT);
    } else {
        connection.clear_problem(Work::LeftOut);
    }
    let dismissed = connection.local().get().dismissed;
    let mut late = BTreeMap::new();
    let names = BTreeMap::from_iter(backup.projection().view().devices()?);
    for held in waiting_from_other_branches(backup).await? {
        if !dismissed.contains(&held.change.id.to_string()) {
            let name = names.get(&held.author).cloned();
            let name = name.unwrap_or_else(|| others.findings.name(held.author));
            late.insert(held.author, (name, WaitReason::ShowsMore));
        }
    }
    for (device, waiting) in &others.findings.waiting {
        if !waiting.dismissal_keys().all(|key| dismissed.contains(&key)) {
            late.insert(*device, (waiting.name.clone(), waiting.reason));
        }
    }
    let late = late
        .into_iter()
        .map(|(device, (name, reason))| LateChanges {
            device,
            name,
            reason,
        });
    connection.update_status(|status| status.late = late.collect());
    Ok(())
}

/// The changes from other branches that the guard has held.
async fn waiting_from_other_branches(backup: &Backup) -> Result<Vec<WaitingRecord>> {
    let read = backup.read(|view| Ok(view.waiting(|change| change.is_adopted)?));
    let mut all = read.await?;
    all.retain(|held| !held.edits.is_empty());
    Ok(all)
}

/// Answers the question about the waiting changes of `device`. If `accepts`, they are applied. Otherwise this device
/// stops asking about them, and they can still be accepted later. Returns whether there were any.
///
/// # Errors
/// There is no backup, it cannot be read, or the ledger cannot write.
pub async fn settle_late_changes(backup: &Backup, device: DeviceId, accepts: bool) -> Result<bool> {
    let store = backup
        .connection()
        .open()
        .await
        .ok_or(BackupError::NoBackup)??;
    bundles::fetch_all(backup, &store).await?;
    let mut others = backup.state.other_branches.lock().await;
    adopt_and_report(backup, &store, &mut others, None).await?;
    let waiting = others.findings.waiting.get(&device);
    let mut all_held = waiting_from_other_branches(backup).await?;
    all_held.retain(|held| held.author == device);
    match (waiting, accepts) {
        (None, _) if all_held.is_empty() => return Ok(false),
        (Some(_), true) => {
            adopt_and_report(backup, &store, &mut others, Some(device)).await?;
            // The acceptance covers only the work so far. Later work of the device waits again.
            others.reset_progress();
        }
        (None, true) => {
            let is_own = move |_: &_, held: &WaitingRecord| {
                Ok(held.change.is_adopted && held.author == device)
            };
            kinfolio_core::writing::waiting::answer(backup, true, is_own).await?;
        }
        (waiting, false) => {
            let keys = waiting.into_iter().flat_map(Waiting::dismissal_keys);
            let keys = keys.chain(all_held.iter().map(|held| held.change.id.to_string()));
            let local = backup.connection().local();
            local.update(|local| local.dismissed.extend(keys))?;
        }
    }
    report(backup, &store, &others).await?;
    Ok(true)
}
