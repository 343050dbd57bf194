//! Decides whether a restored device may continue the household. The node asks [`ContinuationCheck`] before the
//! device's first change, which starts an epoch and makes the device the only member.
//!
//! Two devices that both continue would have two ledgers, whose links, tokens and settings drift apart. So the change
//! is refused in two cases:
//!
//! - Another device has written to the old ledger since the restore, so that device is not lost. For example, somebody
//!   tries a restore on a laptop while the family's PC is still in use.
//! - Another device has recorded an epoch in the backup since the restore. Of several devices that were restored from
//!   one backup, the first to record its epoch wins.
//!
//! Epochs that the backup listed at the time of the restore do not count. A person who restores again, after a restored
//! device was lost too, knows about those.

use std::io;
use std::path::{Path, PathBuf};

use kinfolio_backup_branches::joining::news::continued_elsewhere;
use kinfolio_backup_branches::segments::intact_excerpts;
use kinfolio_backup_branches::{BranchRange, Entry, EntryKind, create_entry, epoch_entries_at};
use kinfolio_backup_store::{BackupStore, LedgerFile};
use kinfolio_core::error::{LibraryError, Result, node_error};
use kinfolio_core::folder::layout::Layout;
use kinfolio_node::{
    Answer, Height, HouseholdId, NewEpoch, PermissionError, RestorePermission, recovery_key,
};

use super::{RestoreError, RestoreMode};
use crate::keys::seal_for;
use crate::marker::DiskError;
use crate::origin::{OriginRecord, name_from_marker};
use crate::segment_position::last_segment;

/// Asks the backup that a library was restored from whether the library may start its epoch.
pub struct ContinuationCheck {
    root: PathBuf,
}

impl ContinuationCheck {
    /// The check for the library in `root`.
    pub fn of(root: &Path) -> Self {
        Self {
            root: root.to_path_buf(),
        }
    }

    /// Records `new_epoch` in the backup, or says why this device may not start it.
    async fn reserve(&self, new_epoch: NewEpoch) -> Result<(), PermissionError> {
        let record = OriginRecord::read(&Layout::new(&self.root)).ok().flatten();
        match record {
            Some(record) if record.mode == RestoreMode::LookOnly => {
                return Err(PermissionError::Refused(RestoreError::ReadOnly.to_string()));
            }
            // A newly founded household has no ledger there that it could leave.
            Some(record) if record.height == Height::MAX => return Ok(()),
            _ => {}
        }
        let unavailable = |error: LibraryError| {
            PermissionError::Unavailable(format!(
                "cannot check whether another device has already continued this household, because the backup that this device was restored from fails: {error}. Nothing was changed. If that backup is permanently gone, run `kinfolio devices recover` to continue without this check"
            ))
        };
        let (record, store) = self.open(new_epoch.household).await.map_err(unavailable)?;
        let since = written_since(&record, &store, &new_epoch).await;
        if let Some(height) = since.map_err(unavailable)? {
            return Err(PermissionError::Refused(format!(
                "another device of this household is still in use: it has saved changes since this one was restored (up to block {height}). Nothing was changed here, because there would be two ledgers. To use this PC with it, run `kinfolio invite` there and `kinfolio join` here, in an empty folder. If that device is lost by now, run `kinfolio devices recover` here"
            )));
        }
        let other = record_epoch_if_first(&record, &store, &new_epoch).await;
        match other.map_err(unavailable)? {
            None => Ok(()),
            Some(other) => Err(PermissionError::Refused(continued_elsewhere(&other.name))),
        }
    }

    /// Opens the backup of the restore. Another disk at its address is refused, because it would lack the other epochs.
    async fn open(&self, household: HouseholdId) -> Result<(OriginRecord, BackupStore)> {
        let layout = Layout::new(&self.root);
        let Some(record) = OriginRecord::read(&layout)? else {
            let gone = io::ErrorKind::NotFound.into();
            return Err(LibraryError::io("read", &layout.restored_from(), gone));
        };
        let seal = || match recovery_key(&self.root) {
            Ok(key) => Ok(seal_for(&key)),
            Err(error) => Err(node_error(&self.root, error)),
        };
        let store = record.open(&self.root, household, seal).await?;
        if name_from_marker(&store)
            .await?
            .is_some_and(|name| !record.is_disk(&name))
        {
            let backup = store.to_string();
            return Err(DiskError::OtherOrigin { backup }.into());
        }
        Ok((record, store))
    }
}

impl RestorePermission for ContinuationCheck {
    fn ask(&self, new_epoch: NewEpoch) -> Answer<'_> {
        Box::pin(self.reserve(new_epoch))
    }
}

/// The last block of the branch that this device would leave, if that branch has grown since the restore.
async fn written_since(
    record: &OriginRecord,
    store: &BackupStore,
    new_epoch: &NewEpoch,
) -> Result<Option<Height>> {
    let range = BranchRange {
        branch: new_epoch.before,
        from: 0,
        to: None,
    };
    let last = match last_segment(store, &range, None).await? {
        Some(last) => intact_excerpts(store, &range, last, false)
            .await?
            .unwrap_or_default()
            .pop(),
        None => None,
    };
    let height = last.map_or(0, |last| last.end().saturating_sub(1));
    let height = height.max(new_epoch.fork);
    Ok((height > record.height).then_some(height))
}

/// Records `new_epoch` in the backup. If another device has recorded an epoch since the restore, this returns that
/// device's entry instead.
async fn record_epoch_if_first(
    record: &OriginRecord,
    store: &BackupStore,
    new_epoch: &NewEpoch,
) -> Result<Option<Entry>> {
    let mut number = record.epoch_entries;
    let device = new_epoch.member.id.to_string();
    let own = Entry {
        household: new_epoch.household.to_string(),
        epoch: new_epoch.epoch.to_string(),
        device: device.clone(),
        name: new_epoch.member.name.clone(),
        kind: EntryKind::EpochStart {
            parent: new_epoch.before.map(|parent| parent.to_string()),
            fork: new_epoch.fork,
            by: device.clone(),
            restored: true,
        },
    };
    let is_competing = |entry: &&Entry| {
        let is_by_other = matches!(&entry.kind, EntryKind::EpochStart { by, .. } if *by != device);
        // This device itself writes the entries of earlier epochs again, under new numbers, if the backup loses them.
        is_by_other && entry.device != device && entry.household == own.household
    };
    loop {
        let entries = epoch_entries_at(store, number).await?;
        // Without conditional writes, the other device's entry may have the same number as this device's.
        if let Some(competing) = entries.iter().find(is_competing) {
            return Ok(Some(competing.clone()));
        }
        // An earlier attempt has recorded this epoch already.
        if entries == std::slice::from_ref(&own) {
            return Ok(None);
        }
        // If the number is free but another device takes it first, the loop reads that device's entry.
        if !entries.is_empty() {
            number += 1;
        } else if create_entry(store, LedgerFile::Epoch(number), &own).await? {
            return Ok(None);
        }
    }
}
