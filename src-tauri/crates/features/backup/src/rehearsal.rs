//! Tests that a restore would work, without doing one. A *rehearsal* reads every file of the ledger and a sample of the
//! originals, and writes again what is damaged or missing. It passes only if the files lead through every branch of
//! this device's own chain, up to its tip.
//!
//! Nobody reads old files of a backup in daily use, so damage would otherwise show only at a restore, when no device is
//! left to repair it. Each scrub requests a rehearsal, and *Test the backup now* calls [`run`]. A new backup, and a
//! backup that an older version wrote, gets its spare files in the same way.

mod repair;

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, BackupStoreError};
use kinfolio_catalog::Cursor;
use kinfolio_core::error::{Code, FeatureError, LibraryError, Result};
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_environment::now_ms;
use tokio::sync::watch;

use crate::disks::{MarkerState, ensure_marker};
use crate::error::BackupError;
use crate::metered::transfer_kind;
use crate::old_catalogs::OldCatalogs;
use crate::restore::{self, RestoreError};
use crate::work::Work;
use crate::{Backup, bundles, check_request, checking, ledger, ledger_files};

/// The files that each backup has for people without Kinfolio: their names and contents.
const TEXTS: [(&str, &str); 2] = [
    ("README.txt", include_str!("rehearsal/README.txt")),
    (
        "rescue-originals.py",
        include_str!("../../../../../scripts/rescue-originals.py"),
    ),
];

/// If originals were missing, the rehearsal is repeated after this pause, in which they are stored again.
const AFTER_LOSS: Duration = Duration::from_secs(3600);

/// A scrub reads about this many files of the ledger in a cloud each day, to stay within a free account's caps.
const CLOUD_FILES_A_DAY: u64 = 300;
const DAY: Duration = Duration::from_hours(24);

/// The result of a rehearsal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rehearsed {
    /// The files of the ledger that were read.
    pub files: u64,
    /// The files that were missing or damaged, and were written again.
    pub repaired: u64,
    /// The originals that were missing or damaged. They are stored again while a device runs that has them.
    pub lost_originals: u64,
    /// The originals that are not in the backup yet, without the lost originals.
    pub waiting_originals: u64,
}

/// Why a restore would not bring back everything.
#[derive(Debug, thiserror::Error)]
pub enum RehearsalError {
    /// This device does not write to the backup.
    #[error(
        "this device is no member of the household, so it cannot test the backup: test it on another device, or make \
        a first change here"
    )]
    NoMember,
    /// Another branch goes on without this device.
    #[error(
        "a restore from the backup {0} would leave out this device's photos and changes: `kinfolio status` says what \
        to do"
    )]
    LeftOut(String),
    /// A copy of this file cannot be read, and it may hold edits that exist nowhere else.
    #[error(
        "the file {0} in the backup cannot be read: test the backup again, and replace the disk if this happens again"
    )]
    Unreadable(String),
    /// Blocks of this device's chain are missing in the backup, and could not be written again.
    #[error(
        "a restore from the backup {0} would lack a part of the albums, names and other changes: test the backup \
        again, and replace the disk if this happens again"
    )]
    Incomplete(String),
}

impl FeatureError for RehearsalError {
    fn code(&self) -> Code {
        Code::Conflict("not_restorable")
    }
}

/// Requests a rehearsal of the backup with this name, for the next time that it is connected.
pub(crate) fn request(backup: &Backup, name: &str) {
    let knowledge = &backup.connection().knowledge;
    if let Err(error) = knowledge.update(name, |known| known.is_due = true) {
        tracing::warn!(%error, "cannot save that a backup must be tested");
    }
    knowledge.rehearsal_requests.send_replace(());
}

/// Rehearses a restore from the connected backup now.
///
/// # Errors
/// There is no backup, it cannot be read or repaired, or a restore would leave out this device's history.
pub fn run(backup: &Backup) -> BoxFuture<'_, Result<Rehearsed>> {
    Box::pin(async move {
        if restore::is_read_only(backup) {
            return Err(RestoreError::ReadOnly.into());
        }
        let mut store = open(backup).await?;
        if !backup.may_record() {
            return Err(RehearsalError::NoMember.into());
        }
        // A folder that gets its marker during the test would look like another disk.
        if matches!(
            ensure_marker(backup, &store).await?,
            MarkerState::JustWritten
        ) {
            store = open(backup).await?;
        }
        let rehearsed = rehearse(backup, &store).await;
        if store.is_in_place() {
            return rehearsed;
        }
        // The disk was erased or pulled out during the test. Opening it again finds out which, and says what to do.
        open(backup).await?;
        Err(store_error(BackupStoreError::Replaced {
            backup: store.local_name(),
        }))
    })
}

async fn open(backup: &Backup) -> Result<Arc<BackupStore>> {
    let opened = backup.connection().open().await;
    opened.ok_or(BackupError::NoBackup)?
}

/// A whole rehearsal, from the first file on.
async fn rehearse(backup: &Backup, store: &BackupStore) -> Result<Rehearsed> {
    let name = store.to_string();
    let _guard = backup.state.rehearsal_lock.lock().await;
    let knowledge = &backup.connection().knowledge;
    knowledge.update(&name, |known| known.rehearsed_to = None)?;
    let mut rehearsed = Rehearsed::default();
    read_files(backup, store, u64::MAX, &mut rehearsed).await?;
    rehearsed.lost_originals = check_originals(backup, store).await?;
    let absent = count_absent(backup, name.clone()).await?;
    rehearsed.waiting_originals = absent.saturating_sub(rehearsed.lost_originals);
    if knowledge.leaves_out_history(&name) {
        Err(RehearsalError::LeftOut(name).into())
    } else {
        Ok(rehearsed)
    }
}

/// The number of originals that the backup with this name is not known to have.
async fn count_absent(backup: &Backup, name: String) -> Result<u64> {
    let count = backup.read(move |view| {
        let (ids, _) = view.changes(Cursor::default(), usize::MAX)?;
        Ok(view.not_stored(&name, &ids)?.len() as u64)
    });
    count.await
}

/// The last step of a rehearsal. Returns the number of originals that were missing or damaged. If there were any, the
/// rehearsal stays due.
async fn check_originals(backup: &Backup, store: &BackupStore) -> Result<u64> {
    let name = store.to_string();
    let knowledge = &backup.connection().knowledge;
    let checked = checking::check_now(backup, store).await;
    if matches!(&checked, Err(LibraryError::Feature(error)) if error.is_charged()) {
        // A cloud would charge for reading the ledger again, so only the check of the originals is repeated.
        knowledge.update(&name, |known| known.is_due = false)?;
        check_request::request_check(backup, &name);
    }
    let checked = checked?;
    // Files of the ledger have vanished since they were read.
    if !checked.has_ledger {
        return Err(RehearsalError::Incomplete(store.local_name()).into());
    }
    let lost = checked.lost as u64;
    knowledge.update(&name, |known| {
        known.is_due = lost > 0;
        if !known.is_due && !known.leaves_out_history {
            known.rehearsed_ms = Some(now_ms());
        }
    })?;
    Ok(lost)
}

/// Reads and repairs everything but the originals, and stores the blocks and pending edits that the backup lacks.
/// Returns false if it has stopped after about `files_max` files. The next call continues there.
async fn read_files(
    backup: &Backup,
    store: &BackupStore,
    files_max: u64,
    rehearsed: &mut Rehearsed,
) -> Result<bool> {
    store.reach().await.map_err(store_error)?;
    let connection = backup.connection();
    let name = store.to_string();
    repair::entries(store, rehearsed).await?;
    let is_whole = complete_ledger(backup, store, files_max, rehearsed).await;
    if let Err(Some(RehearsalError::Incomplete(_) | RehearsalError::Unreadable(_))) =
        is_whole.as_ref().map_err(LibraryError::of_feature)
        && store.is_in_place()
    {
        connection.set_gap(&name, true);
    }
    if rehearsed.repaired > 0 {
        let files = rehearsed.repaired;
        tracing::warn!(bucket = %store, files, "files of the ledger in the backup were missing or damaged, and were written again");
    }
    if !is_whole? {
        return Ok(false);
    }
    connection.set_gap(&name, false);
    bundles::read_again(backup, store).await?;
    bundles::flush(backup, store).await?;
    for (name, text) in TEXTS {
        store
            .ensure_plain_text(name, text)
            .await
            .map_err(store_error)?;
    }
    connection.knowledge.update(&name, |known| {
        (known.is_read, known.rehearsed_to) = (true, None);
    })?;
    Ok(true)
}

/// Repairs the segments and stores the newest, until a restore would find this device's whole chain. Returns false if
/// it has stopped after about `files_max` files.
async fn complete_ledger(
    backup: &Backup,
    store: &BackupStore,
    files_max: u64,
    rehearsed: &mut Rehearsed,
) -> Result<bool> {
    let tip = backup.node().tip().height;
    let mut previous_end = None;
    loop {
        let end = repair::segments(backup, store, files_max, rehearsed).await?;
        // The worker's position is searched for again, which also writes the entries of this device that are missing.
        ledger::forget(backup).await;
        let Some(end) = end else {
            return Ok(false);
        };
        // The chain gets shorter if this device follows another branch meanwhile.
        let tip = tip.min(backup.node().tip().height);
        ledger::store_up_to(backup, store, tip).await?;
        if end > tip {
            return Ok(true);
        }
        // What was just stored is read in the next pass. A pass that gets no further has found a gap.
        if previous_end.replace(end) == Some(end) {
            return Err(RehearsalError::Incomplete(store.local_name()).into());
        }
    }
}

/// The worker that does the requested rehearsals and repairs.
#[derive(Default)]
pub(crate) struct Rehearsing {
    old_catalogs: OldCatalogs,
}

impl Worker<Backup> for Rehearsing {
    const WORK: power::Work = power::Work::InternetTransfer;
    const ASKS_POWER_ITSELF: bool = true;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report_round(Work::Rehearsal, error));
    const TRIGGERS: &'static [Trigger] = &[Trigger::BackupDisk, Trigger::Household];
    const PAUSES: (Duration, Duration) = (Duration::from_secs(2), AFTER_LOSS);

    fn own_changes(backup: &Backup) -> Option<watch::Receiver<()>> {
        Some(backup.connection().knowledge.rehearsal_requests.subscribe())
    }

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        // Other work reports why the backup cannot be opened.
        let Some(Ok(store)) = backup.connection().open().await else {
            return Ok(Next::Change);
        };
        let _guard = backup.state.rehearsal_lock.lock().await;
        let has_gap = backup.connection().doubts.has_gap(&store.to_string());
        // Before its first change, a restored device writes only what the next restore would lack.
        let may_repair = backup.may_record() || has_gap && backup.node().is_restored();
        if !store.is_marked() || !may_repair {
            return Ok(Next::Change);
        }
        if backup.may_record() {
            self.old_catalogs.delete_once(backup, &store).await;
        }
        // It cannot write the files of another branch again, so it stores their work in a branch of its own.
        let must_continue = has_gap && !ledger_files::needed_of_others(backup, &store).is_empty();
        let known = backup.connection().knowledge.of(&store.to_string());
        let is_whole = known.is_read && !has_gap;
        let is_allowed = backup.power().allows(transfer_kind(&store));
        if is_whole && !(known.is_due && is_allowed) {
            return Ok(Next::Change);
        }
        // Only a routine rehearsal of a cloud is spread over several days. A repair must not wait.
        let files_max = if store.is_folder() || !is_whole {
            u64::MAX
        } else {
            CLOUD_FILES_A_DAY
        };
        if !read_files(backup, &store, files_max, &mut Rehearsed::default()).await? {
            return Ok(Next::After(DAY));
        }
        if must_continue {
            let begun = backup.node().begin_restored_epoch().await;
            begun.map_err(LibraryError::Submit)?;
        }
        if known.is_due && check_originals(backup, &store).await? > 0 {
            return Ok(Next::After(AFTER_LOSS));
        }
        Ok(Next::Change)
    }
}
