//! Looks for work on other branches of the ledger while the library is open, and asks people about what waits.
//!
//! The regular look also shows when the backup cannot be reached while there is nothing to store.

use std::collections::BTreeMap;

use kinfolio_backup_branches::joining::{
    Adopter, Line, Others, Own, WaitReason, Waiting, held, news,
};
use kinfolio_backup_branches::{self as branches, Part, as_store_error, segments, store_error};
use kinfolio_backup_store::{BackupStore, BackupStoreError};
use kinfolio_catalog::Held;
use kinfolio_core::error::Result;
use kinfolio_core::gate::Gate;
use kinfolio_core::household::standing;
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
use crate::keys::fingerprint;
use crate::segment_position::own_parts;
use crate::work::Work;
use crate::{Backup, bundles, messages, pace};

/// People are told about another branch until it has had no new work for this long.
const NEWS_MS: i64 = 7 * 86_400 * 1000;

/// Looks for work on other branches regularly.
pub(crate) struct Joining;

impl Worker<Backup> for Joining {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report(Work::Reach, error));
    const TRIGGERS: &'static [Trigger] = &[Trigger::BackupDisk];
    const NEEDS_PROOF: bool = false;

    fn own_changes(backup: &Backup) -> Option<watch::Receiver<()>> {
        Some(backup.connection().knowledge.other_work.subscribe())
    }

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        backup.tasks().after_first_photos().await;
        if backup.may_record() {
            migrate(backup).await?;
        }
        let Some(store) = backup.connection().open().await.transpose()? else {
            return Ok(Next::Change);
        };
        let mut others = backup.state.others.lock().await;
        look(backup, &store, &mut others, None).await?;
        Ok(Next::Within(pace::look_pause(backup, &store)))
    }
}

/// Moves into the ledger what version 0.4 has kept on this device: removals, and the changes that wait.
async fn migrate(backup: &Backup) -> Result<()> {
    let knowledge = &backup.connection().knowledge;
    for device in knowledge.older_removals() {
        kinfolio_core::writing::reports::report(backup, device, false).await?;
    }
    knowledge.forget_older_removals()?;
    if held::migrate(backup.layout().root(), backup.node(), &Gate::of(backup)).await? {
        updating::update(backup).await?;
    }
    Ok(())
}

/// Adopts what is new now. Returns false if some of it waits for a person.
pub(crate) async fn join_now(backup: &Backup, store: &BackupStore) -> Result<bool> {
    let mut others = backup.state.others.lock().await;
    look(backup, store, &mut others, None).await?;
    let status = backup.connection().status();
    Ok(status.is_none_or(|status| status.late.is_empty()))
}

/// Adopts what is new, and says what waits. With `accepted`, the work of that device does not wait.
async fn look(
    backup: &Backup,
    store: &BackupStore,
    others: &mut Others,
    accepted: Option<DeviceId>,
) -> Result<()> {
    let joined = join(backup, store, others, accepted).await;
    if let Err(error) = &joined {
        // Copies may have been dropped before they were stored.
        others.begin_again();
        if let Some(BackupStoreError::WrongKey { .. }) = as_store_error(error) {
            note_left_out(backup, store, true)?;
        }
    }
    joined.and(report(backup, store, others).await)
}

async fn join(
    backup: &Backup,
    store: &BackupStore,
    others: &mut Others,
    accepted: Option<DeviceId>,
) -> Result<()> {
    let name = store.to_string();
    let knowledge = &backup.connection().knowledge;
    let parts = own_parts(backup, store);
    let names = Vec::from_iter(parts.iter().map(Part::name));
    let of = format!("{name} {} {}", names.join(" "), fingerprint(store));
    let is_first = others.of != of;
    if is_first {
        *others = Others::default();
    }
    let counts = |others: &Others| (others.entries.next, others.entries.next_fork);
    let before = counts(others);
    others.entries.read_on(store, is_first).await?;
    let is_changed = is_first || counts(others) != before;
    if is_changed || accepted.is_some() {
        others.begin_again();
    }
    let standing = backup.node().status().standing;
    if !matches!(standing, VotingStatus::Good | VotingStatus::Healing) {
        return Ok(());
    }
    let state = format!("{} {:?}", names.join(" "), counts(others));
    others.of = of;

    let lines = to_adopt(backup.node(), others.lines(backup.node(), &parts));
    let mut strangers = bundles::of_other_branches(backup).await?;
    strangers.retain(|(range, _)| !others.examined.contains(range));
    let known = knowledge.of(&name);
    let adopted = if known.adopted_for == state && others.ends().next().is_none() {
        known.adopted
    } else {
        progress(others)
    };
    let mut is_new = accepted.is_some() || !strangers.is_empty();
    for line in &lines {
        is_new = match adopted.get(&line.part.name()) {
            Some(&next) => is_new || segments::has(store, &line.part, next).await?,
            None => true,
        };
    }
    if is_new {
        let mut adopter = Adopter::new(backup.node(), Gate::of(backup));
        adopter.accepted = accepted;
        // The chain does not show a removal that waits, or one of a device that a restore had removed already.
        let standings = standing::read(backup)?;
        let reported = standings.reports().map(|(_, report)| report.device);
        for device in reported.chain(knowledge.older_removals()) {
            if device != backup.device() {
                others.findings.signers.remove(device);
            }
        }
        let parts = &parts[..];
        let restored = None;
        let own = Own { parts, restored };
        others.join(&mut adopter, store, &own, &lines).await?;
        others
            .join_bundles(&mut adopter, store, &own, &strangers)
            .await?;
        if adopter.adopted > 0 {
            let batches = adopter.adopted;
            tracing::info!(batches, "adopted changes from another branch of the ledger");
            drop(adopter);
            updating::update(backup).await?;
            bundles::of_other_branches(backup).await?;
        }
        let forgery = news::of_forgery(others).map(|text| (now_ms(), text));
        let news = news::of_use(others, backup.node(), parts, &lines)?.or(forgery);
        // What waits is found again after each start, and so are the names of the devices whose changes are held.
        let is_done =
            others.findings.waiting.is_empty() && held_of_others(backup).await?.is_empty();
        knowledge.change(&name, |known| {
            known.adopted_for = if is_done { state } else { String::new() };
            known.adopted = progress(others);
            if news.as_ref().map(|news| &news.1) != known.news.as_ref().map(|news| &news.1) {
                known.news = news;
            }
        })?;
    } else if lines.is_empty() {
        knowledge.change(&name, |known| known.news = None)?;
    }
    if is_new || is_changed {
        let is_left_out = is_left_out(backup, store, others, &parts).await?;
        note_left_out(backup, store, is_left_out)?;
    }
    Ok(())
}

/// The branches with blocks that this device lacks, and that it will not get as blocks.
fn to_adopt(node: &Node, mut lines: Vec<Line>) -> Vec<Line> {
    let status = node.status();
    let tip = status.tip.height;
    let mut later = Vec::new();
    let own = lines.iter().find(|one| one.first_other.is_none());
    let own = own.map(|own| own.part.line);
    lines.retain(|line| {
        // The blocks below it come first. Without a majority, this device then follows a surviving one.
        let is_ahead = line.part.from > tip + 1
            || line.part.from > tip && !line.is_restored() && !status.quorum;
        let waits = line.part.line.is_some()
            && (Some(line.before) == own && is_ahead || later.contains(&line.before));
        later.extend(waits.then_some(line.part.line));
        line.first_other.is_some() && !waits
    });
    lines
}

/// The first unread segment of each branch.
fn progress(others: &Others) -> BTreeMap<String, u64> {
    let name = |line| {
        Part {
            line,
            ..Part::FIRST
        }
        .name()
    };
    let ends = others.ends();
    ends.map(|(line, number, _)| (name(line), number)).collect()
}

/// Whether a restore would follow another branch, and would not adopt this device's work without a person.
async fn is_left_out(
    backup: &Backup,
    store: &BackupStore,
    others: &Others,
    own: &[Part],
) -> Result<bool> {
    if !backup.belongs() {
        return Ok(false);
    }
    // Otherwise nobody can have left this device's branch.
    let has_epochs = !others.entries.all.is_empty();
    if has_epochs && store.key_notice().await.map_err(store_error)?.is_some() {
        return Ok(true);
    }
    if !others.findings.signers.is_removed(backup.device()) {
        return Ok(false);
    }
    let household = Some(backup.node().status().household_id);
    let newest = branches::newest(store, &others.entries.all, household).await?;
    Ok(newest.parts.last().map(|part| part.line) != own.last().map(|part| part.line))
}

fn note_left_out(backup: &Backup, store: &BackupStore, is_left_out: bool) -> Result<()> {
    let connection = backup.connection();
    let name = store.to_string();
    if connection.knowledge.leaves_out_history(&name) != is_left_out {
        let change =
            |known: &mut crate::knowledge::OfBackup| known.leaves_out_history = is_left_out;
        connection.knowledge.change(&name, change)?;
        // The copies are counted again.
        connection.notify_disk_change();
    }
    Ok(())
}

async fn report(backup: &Backup, store: &BackupStore, others: &Others) -> Result<()> {
    let connection = backup.connection();
    let known = connection.knowledge.of(&store.to_string());
    match known
        .news
        .filter(|(time_ms, _)| now_ms() - time_ms < NEWS_MS)
    {
        Some((_, text)) => connection.report_problem(Work::Diverged, news::as_trouble(text)),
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
    for held in held_of_others(backup).await? {
        if !dismissed.contains(&held.change.id.to_string()) {
            let name = names.get(&held.author).cloned();
            let name = name.unwrap_or_else(|| others.findings.name(held.author));
            late.insert(held.author, (name, WaitReason::ShowsMore));
        }
    }
    for (device, waiting) in &others.findings.waiting {
        if !waiting.dismissal().all(|key| dismissed.contains(&key)) {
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
    connection.note(|status| status.late = late.collect());
    Ok(())
}

/// The changes from other branches that the gate has held.
async fn held_of_others(backup: &Backup) -> Result<Vec<Held>> {
    let read = backup.read(|view| Ok(view.held(|change| change.is_adopted)?));
    let mut all = read.await?;
    all.retain(|held| !held.edits.is_empty());
    Ok(all)
}

/// Takes the changes of a device that wait for a person, or stops asking about them on this device. Dismissed ones
/// can still be accepted. Returns whether there were any.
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
    let mut others = backup.state.others.lock().await;
    look(backup, &store, &mut others, None).await?;
    let waiting = others.findings.waiting.get(&device);
    let mut all_held = held_of_others(backup).await?;
    all_held.retain(|held| held.author == device);
    match (waiting, accepts) {
        (None, _) if all_held.is_empty() => return Ok(false),
        (Some(_), true) => {
            look(backup, &store, &mut others, Some(device)).await?;
            // Its later work waits again.
            others.begin_again();
        }
        (None, true) => {
            let is_own =
                move |_: &_, held: &Held| Ok(held.change.is_adopted && held.author == device);
            kinfolio_core::writing::held::answer(backup, true, is_own).await?;
        }
        (waiting, false) => {
            let keys = waiting.into_iter().flat_map(Waiting::dismissal);
            let keys = keys.chain(all_held.iter().map(|held| held.change.id.to_string()));
            let local = backup.connection().local();
            local.change(|local| local.dismissed.extend(keys))?;
        }
    }
    report(backup, &store, &others).await?;
    Ok(true)
}
