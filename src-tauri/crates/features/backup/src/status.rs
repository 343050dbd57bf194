//! Puts together the backup's status for people: what the workers have reported to the connection, and how far the
//! backup is behind this device's ledger and originals. It sends no request to a cloud.

use kinfolio_core::backup_name::address_of;
use kinfolio_core::copies::safety::SharedDisk;
use kinfolio_core::household::peers;
use kinfolio_core::known_backup::KnownBackup;

use crate::connection::Status;
use crate::{Backup, disks, messages};

/// Looks at a backup in a folder now. A command runs none of the workers that do so, and would otherwise report a disk
/// as it was when Kinfolio last ran, although it has been erased since.
pub async fn look_at_folder(backup: &Backup) {
    let address = backup.connection().address();
    if address.is_some_and(|address| address.starts_with("file:")) {
        backup.look().await;
    }
}

/// The status of the backup on this device. `None` if none is set.
pub fn status(backup: &Backup) -> Option<Status> {
    let status = backup.connection().status()?;
    // After a restore, the choice of this backup may still have to be recorded (`restore/backup_choice.rs`). That
    // counts as a missing change, because the next restore would go back to an earlier backup.
    let lacks_choice = backup.may_record() && backup.connection().restored_from().is_some();
    let blocks = backup.node().tip().height + 1;
    // The disk may take seconds, so it is asked before the counts are locked.
    let connected = backup.connection().connected_name_for_display();
    let counts = backup.copies().counts.borrow();
    let name = backup.connection().name();
    let knowledge = &backup.connection().knowledge;
    let known = knowledge.of(name.as_deref().unwrap_or_default());
    let doubts = &backup.connection().doubts;
    let is_in_doubt = doubts.has(name.as_deref().unwrap_or_default());
    let ledger_address = address_of(name.as_deref().unwrap_or_default()).to_owned();
    let missed = doubts.missed_at(&ledger_address);
    let mut counted = name.and_then(|name| counts.as_ref()?.backup(&name));
    if let Some(counted) = counted.as_mut().filter(|_| is_in_doubt) {
        counted.waiting += std::mem::take(&mut counted.stored);
    }
    // The count of stored batches is valid only at the height at which it was taken, because a block takes batches
    // away.
    let stored_batches = status
        .flushed_at
        .filter(|(height, _)| height + 1 == blocks)
        .map_or(0, |(_, batches)| batches);
    let changes_behind = backup
        .node()
        .watch_pending()
        .borrow()
        .saturating_sub(stored_batches) as u64;
    let changes_behind = changes_behind + u64::from(lacks_choice);
    let address = status.backup.as_deref().unwrap_or_default();
    let is_listed = status.checked == Some(*backup.connection().disk_changes().borrow());
    let is_checked = !is_in_doubt && (is_listed && known.is_read || !backup.may_record());
    // The backup has gone on without a removed device, so its errors are no fault of the backup.
    let trouble = status.trouble.map(|trouble| {
        if peers::is_removed(backup) {
            messages::REMOVED.into()
        } else {
            trouble
        }
    });
    let is_on_own_disk = backup.connection().is_on_own_disk(address) == Some(true);
    let shared_disk = match backup.connection().local().get().folder {
        Some(found) if is_on_own_disk && found.is_disk_unknown => Some(SharedDisk::Unknown),
        _ if is_on_own_disk => Some(SharedDisk::Library),
        _ => counts.as_ref().and_then(|counts| counts.shared_disk),
    };
    Some(Status {
        changes_behind,
        trouble,
        leaves_out_history: known.leaves_out_history,
        rehearsed_ms: known.rehearsed_ms,
        is_on_own_disk,
        shared_disk,
        votes: backup.node().bucket_voter().is_some(),
        originals: counted.map(|counted| counted.stored.saturating_sub(status.lost)),
        // The count may be a moment old. Originals that arrived since must be stored, too.
        waiting: counted.map(|counted| counted.waiting.max(status.waiting.unwrap_or(0))),
        // The backup is not called up to date before its originals and its ledger were checked.
        blocks_behind: status
            .blocks
            .map(|held| blocks.saturating_sub(held) + changes_behind.min(1))
            .filter(|behind| *behind > 0 || is_checked),
        disks: disks::disks(
            backup.layout(),
            &ledger_address,
            connected,
            missed,
            counts.as_ref(),
        ),
        ..status
    })
}
