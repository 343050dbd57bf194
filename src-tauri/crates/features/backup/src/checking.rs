//! Checks that the backup still has the originals that the ledger lists there. A missing or damaged original is
//! recorded as lost, so that it stops counting as a copy and `storing` uploads it again.
//!
//! Whenever the backup is opened, one listing gives the length of every original. The same address may lead to an older
//! copy, another disk or another provider by now. For example, somebody puts last year's clone of the disk in its
//! place: without the check, this year's photos would still be called safe. `ledger_files` looks for the ledger in the
//! same listing.
//!
//! A scrub, or a reason for doubt such as a folder without the marker file that identifies it as the backup, also
//! hashes a random sample. The progress of the hashing is saved for each backup (`check_request`), so it continues
//! after a restart or a swap of disks.
//!
//! Each check also finds out what a cloud does: which originals it has archived, and what becomes of deleted files.

use std::collections::BTreeSet;
use std::time::Duration;

use futures_util::{StreamExt, stream};
use kinfolio_backup_branches::{as_store_error, store_error};
use kinfolio_backup_store::{BackupStore, BackupStoreError, Inventory, OriginalId, RemarkKind};
use kinfolio_catalog::{BackupFolder, Cursor, FileHash, LibraryEdit};
use kinfolio_core::backup_name::address_of;
use kinfolio_core::error::Result;
use kinfolio_core::known_backup::KnownBackup;
use kinfolio_core::projection::updating;
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::send;
use kinfolio_environment::now_ms;
use kinfolio_messages::Trouble;
use tokio::time::Instant;

use crate::error::BackupError;
use crate::original_check::original_id;
use crate::work::Work;
use crate::{Backup, check_request, ledger_files, losses, new_blocks};

/// Photos looked up in one step.
const PHOTOS_PER_STEP: usize = 1024;

/// Originals checked in parallel.
const CHECKS_AT_ONCE: usize = 8;

/// About this many bytes are hashed in one check of a folder.
const FOLDER_SAMPLE_BYTES: u64 = 8 << 30;
/// The same for a cloud, which charges for downloads.
const CLOUD_SAMPLE_BYTES: u64 = 256 << 20;

/// Pause while the backup cannot be checked yet.
const NOT_READY_PAUSE: Duration = Duration::from_secs(10);

/// This often, archived originals are checked again, and the expiry of the credentials is compared with the date.
const DAY: Duration = Duration::from_hours(24);

/// Credentials count as a problem from this long before they expire.
const EXPIRY_WARNING_MS: i64 = 30 * 86_400_000;

/// The worker that checks the backup after each disk change, which includes each opening.
#[derive(Default)]
pub(crate) struct Checking {
    /// The count of disk changes when [`examine`] last ran, and the time of that.
    examined: Option<(u64, Instant)>,
}

impl Worker<Backup> for Checking {
    const WORK: power::Work = power::Work::Essential;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report_round(Work::Check, error));
    const TRIGGERS: &'static [Trigger] = &[Trigger::BackupDisk, Trigger::Household];

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let connection = backup.connection();
        let opened = connection.open().await.transpose();
        // If the backup does not open because a file is archived, no original can be read there.
        if let Err(Some(BackupStoreError::Archived { backup: name, .. })) =
            opened.as_ref().map_err(as_store_error)
            && connection.archived.set(name, None)
        {
            connection.notify_disk_change();
        }
        let Some(store) = opened? else {
            return Ok(Next::Change);
        };
        // People may have moved the originals back, so a check is started once a day.
        if connection.has_trouble(Work::Archived)
            && self.examined.is_some_and(|(_, at)| at.elapsed() >= DAY)
        {
            self.examined = None;
            connection.notify_disk_change();
        }
        let disk_changes = *connection.disk_changes().borrow();
        if connection
            .status()
            .is_none_or(|status| status.checked != Some(disk_changes))
        {
            if !store.is_marked() || !backup.may_record() {
                return Ok(Next::Within(NOT_READY_PAUSE));
            }
            record_disk(backup, &store.to_string()).await?;
            check(backup, &store, false).await?;
            connection.update_status_of(&store, |status| status.checked = Some(disk_changes));
        }
        // Examining writes a test file, so it can fail while the originals are in order. It therefore comes second.
        if self
            .examined
            .is_none_or(|(before, _)| before != disk_changes)
        {
            examine(backup, &store).await?;
            self.examined = Some((disk_changes, Instant::now()));
        }
        warn_of_expiry(backup);
        Ok(Next::Within(DAY))
    }
}

/// What a check has found.
pub(crate) struct Checked {
    /// The number of originals that were missing or damaged.
    pub(crate) lost: usize,
    /// Whether the backup has all files that a restore needs of this device's ledger.
    pub(crate) has_ledger: bool,
}

/// Checks the originals with a sample, and finds out what the store does. A device that must not write to the ledger,
/// for example because it is no longer a member, only reads.
///
/// # Errors
/// [`BackupError::Archived`], or the backup fails.
pub(crate) async fn check_now(backup: &Backup, store: &BackupStore) -> Result<Checked> {
    let (checked, archived) = check(backup, store, true).await?;
    if backup.may_record() {
        examine(backup, store).await?;
        warn_of_expiry(backup);
    }
    archived.map_or(Ok(checked), |error| Err(error.into()))
}

/// Finds out how a cloud treats files, and shows that in the status. A refusal to delete counts as a problem.
async fn examine(backup: &Backup, store: &BackupStore) -> Result<()> {
    let mut remarks = store.examine().await.map_err(store_error)?;
    for refusal in remarks.extract_if(.., |remark| remark.kind == RemarkKind::RefusesDeletion) {
        backup.connection().report_problem(
            Work::Delete,
            Trouble::coded("bucket_keeps_files", refusal.text),
        );
    }
    backup
        .connection()
        .update_status(|status| status.remarks = remarks);
    Ok(())
}

/// Reports a problem if the credentials expire within [`EXPIRY_WARNING_MS`], and clears it otherwise.
fn warn_of_expiry(backup: &Backup) {
    let soon = now_ms() + EXPIRY_WARNING_MS;
    let mut remarks = backup
        .connection()
        .status()
        .into_iter()
        .flat_map(|status| status.remarks);
    match remarks
        .find(|remark| matches!(remark.kind, RemarkKind::TokenExpires { at_ms } if at_ms < soon))
    {
        Some(remark) => backup.connection().report_problem(
            Work::Expiry,
            Trouble::coded("bucket_token_expires", remark.text),
        ),
        None => backup.connection().clear_problem(Work::Expiry),
    }
}

/// Compares the backup with the ledger's records. Also returns the error about archived originals.
///
/// A sample is hashed if `wants_sample`, and also for the photos that a requested check has not reached yet.
async fn check(
    backup: &Backup,
    store: &BackupStore,
    wants_sample: bool,
) -> Result<(Checked, Option<BackupError>)> {
    let _guard = backup.state.check_lock.lock().await;
    // Originals that were purged while this device was off must not be reported as lost, so new blocks come first. The
    // worker `NewBlocks` reports any error.
    if new_blocks::fetch(backup).await.is_ok_and(|is_new| is_new) {
        updating::update(backup).await?;
    }
    let name = store.to_string();
    let request = check_request::request(backup.layout(), &name);
    // `None` if no check is requested, and `Some(None)` if a requested check has no progress yet.
    let sampled_to = request.read()?;
    let inventory = store.inventory().await.map_err(store_error)?;
    if backup.may_record() {
        losses::take_back(backup, &name, &inventory).await?;
    }
    let has_ledger = ledger_files::check(backup, store, &inventory).await?;
    let mut seen = Cursor::default();
    let mut lost = 0;
    let mut archived = BTreeSet::new();
    loop {
        let (stored, upto) = recorded_originals(backup, &name, seen).await?;
        let is_due = sampled_to.is_some_and(|height| upto.height >= height);
        let budget = match is_due || wants_sample {
            true if store.is_folder() => FOLDER_SAMPLE_BYTES,
            true => CLOUD_SAMPLE_BYTES,
            false => 0,
        };
        let faults = find_faults(backup, &name, &inventory, stored, budget).await?;
        // If the disk was pulled out meanwhile, the faults say nothing about the backup.
        if !store.is_in_place() {
            return Err(store_error(BackupStoreError::Replaced {
                backup: store.local_name(),
            }));
        }
        lost += faults.missing.len();
        archived.extend(faults.archived);
        if backup.may_record() {
            losses::record_lost(backup, &name, &faults.missing).await?;
        }
        if std::mem::replace(&mut seen, upto) == upto {
            break;
        }
        if is_due
            && seen.height.is_some()
            && let Err(error) = request.write(&seen.height)
        {
            tracing::warn!(%error, "a part of the backup will be checked again after a restart");
        }
    }
    if sampled_to.is_some() {
        request.remove()?;
    }
    match lost {
        0 => tracing::info!(bucket = name, "checked the backup: nothing is missing"),
        lost => tracing::warn!(
            bucket = name,
            lost,
            "checked the backup: originals were missing and will be stored again"
        ),
    }
    Ok((
        Checked { lost, has_ledger },
        show_archived(backup, name, archived),
    ))
}

/// Saves and shows which originals are archived in the backup `name`. Returns the error about them, if there are any.
fn show_archived(
    backup: &Backup,
    name: String,
    originals: BTreeSet<FileHash>,
) -> Option<BackupError> {
    let connection = backup.connection();
    let count = originals.len();
    connection.update_status(|status| status.archived = count as u64);
    if connection.archived.set(&name, Some(originals)) {
        // The safe photos are counted again.
        connection.notify_disk_change();
    }
    let error = (count > 0).then_some(BackupError::Archived {
        backup: name,
        count,
    });
    match &error {
        Some(error) => connection.report_problem(
            Work::Archived,
            Trouble::coded("originals_archived", error.to_string()),
        ),
        None => connection.clear_problem(Work::Archived),
    }
    error
}

/// Records in the ledger whether the backup's folder is on the disk of this device's library. One broken disk would
/// then destroy both copies, and the other devices cannot see that for themselves.
async fn record_disk(backup: &Backup, name: &str) -> Result<()> {
    let address = address_of(name).to_owned();
    let Some(is_on_own_disk) = backup.connection().is_on_own_disk(&address) else {
        return Ok(());
    };
    let found = BackupFolder {
        address,
        is_on_own_disk,
    };
    record_folder(backup, found).await
}

/// Records this device's backup folder, unless the ledger has it already.
pub(crate) async fn record_folder(backup: &Backup, found: BackupFolder) -> Result<()> {
    let view = backup.projection().view();
    let is_new = view.backup_folders()?.get(&backup.device().0) != Some(&found);
    drop(view);
    if is_new {
        send(backup, vec![LibraryEdit::BackupFound(found).encode()]).await?;
    }
    Ok(())
}

/// An original, its id in the backup, and its length in bytes.
type RecordedOriginal = (FileHash, OriginalId, u64);

/// The originals that the ledger lists in the backup `name`, among the next photos that changed after the cursor
/// `seen`. Also returns the cursor after those photos.
async fn recorded_originals(
    backup: &Backup,
    name: &str,
    seen: Cursor,
) -> Result<(Vec<RecordedOriginal>, Cursor)> {
    let name = name.to_owned();
    let read = backup.read(move |catalog| {
        let (ids, upto) = catalog.changes(seen, PHOTOS_PER_STEP)?;
        let mut stored = Vec::new();
        for id in ids {
            let is_stored = catalog
                .stored(&id)?
                .iter()
                .any(|(holder, _)| *holder == name);
            if is_stored && let Some(photo) = catalog.photo(&id)? {
                stored.push((id, original_id(id, catalog.generation(&id)?), photo.size));
            }
        }
        Ok((stored, upto))
    });
    read.await
}

/// The originals of a batch that a restore could not read.
#[derive(Default)]
struct Faults {
    /// Originals that are missing, have the wrong length, or were in the sample and are damaged.
    missing: Vec<FileHash>,
    archived: Vec<FileHash>,
}

/// Checks a batch of originals. The sample of all batches together has about `budget` bytes.
async fn find_faults(
    backup: &Backup,
    name: &str,
    inventory: &Inventory,
    stored: Vec<RecordedOriginal>,
    budget: u64,
) -> Result<Faults> {
    let checks = stored.into_iter().map(|(id, object, size)| async move {
        // Listings do not show every kind of archive, so the store is asked about each original that was archived
        // before.
        let is_doubted = backup.connection().archived.has(name, &id);
        (id, inventory.check(object, size, budget, is_doubted).await)
    });
    let mut checks = stream::iter(checks).buffer_unordered(CHECKS_AT_ONCE);
    let mut faults = Faults::default();
    while let Some((id, found)) = checks.next().await {
        match found {
            Ok(()) => {}
            Err(BackupStoreError::Archived { .. }) => faults.archived.push(id),
            Err(BackupStoreError::Missing { .. } | BackupStoreError::Damaged { .. }) => {
                faults.missing.push(id);
            }
            Err(error) => return Err(store_error(error)),
        }
    }
    Ok(faults)
}
