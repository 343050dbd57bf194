//! If several devices are restored from the same backup, only one of them may continue the
//! household: the first one whose epoch is recorded in the backup. Later ones get an error that
//! names it.
//!
//! A restored device also may not continue while another device still writes to the ledger that it
//! would leave. That device is not lost.
//!
//! Epochs that the backup already listed when this device was restored do not count. The user who
//! restores again, after a restored device is lost too, knows about those.

use std::io;
use std::path::{Path, PathBuf};

use kinfolio_backup_branches::joining::news::gone_on;
use kinfolio_backup_branches::segments::intact;
use kinfolio_backup_branches::{
    Entry, Part, What, create as create_epoch, entries_at as epochs_at,
};
use kinfolio_backup_store::{BackupStore, LedgerFile};
use kinfolio_core::error::{LibraryError, Result, node_error};
use kinfolio_core::folder::layout::Layout;
use kinfolio_node::{
    Answer, Height, HouseholdId, NewEpoch, PermissionError, RestorePermission, recovery_key,
};

use super::{RestoreError, RestoreMode};
use crate::keys::seal_of;
use crate::marker::DiskError;
use crate::origin::{Noted, name};
use crate::segment_position::last_segment;

/// Checks with the backup that the library in `root` was restored from.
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

    async fn reserve(&self, new_epoch: NewEpoch) -> Result<(), PermissionError> {
        let noted = Noted::read(&Layout::new(&self.root)).ok().flatten();
        match noted {
            Some(noted) if noted.mode == RestoreMode::LookOnly => {
                return Err(PermissionError::Refused(RestoreError::ReadOnly.to_string()));
            }
            // A newly founded household has no ledger there that it could leave.
            Some(noted) if noted.height == Height::MAX => return Ok(()),
            _ => {}
        }
        let unasked = |error: LibraryError| {
            PermissionError::Unavailable(format!(
                "cannot check whether another device has already continued this household, because the backup that this device was restored from fails: {error}. Nothing was changed. If that backup is permanently gone, run `kinfolio devices recover` to continue without this check"
            ))
        };
        let (noted, store) = self.open(new_epoch.household).await.map_err(unasked)?;
        let since = written_since(&noted, &store, &new_epoch).await;
        if let Some(height) = since.map_err(unasked)? {
            return Err(PermissionError::Refused(format!(
                "another device of this household is still in use: it has saved changes since this one was restored (up to block {height}). Nothing was changed here, because there would be two ledgers. To use this PC with it, run `kinfolio invite` there and `kinfolio join` here, in an empty folder. If that device is lost by now, run `kinfolio devices recover` here"
            )));
        }
        let other = first_other(&noted, &store, &new_epoch).await;
        match other.map_err(unasked)? {
            None => Ok(()),
            Some(other) => Err(PermissionError::Refused(gone_on(&other.name))),
        }
    }

    async fn open(&self, household: HouseholdId) -> Result<(Noted, BackupStore)> {
        let layout = Layout::new(&self.root);
        let Some(noted) = Noted::read(&layout)? else {
            let gone = io::ErrorKind::NotFound.into();
            return Err(LibraryError::io("read", &layout.restored_from(), gone));
        };
        let seal = || match recovery_key(&self.root) {
            Ok(key) => Ok(seal_of(&key)),
            Err(error) => Err(node_error(&self.root, error)),
        };
        let store = noted.open(&self.root, household, seal).await?;
        if name(&store)
            .await?
            .is_some_and(|name| !noted.is_disk(&name))
        {
            let store = store.to_string();
            return Err(DiskError::OtherOrigin { store }.into());
        }
        Ok((noted, store))
    }
}

impl RestorePermission for ContinuationCheck {
    fn ask(&self, new_epoch: NewEpoch) -> Answer<'_> {
        Box::pin(self.reserve(new_epoch))
    }
}

/// The last block that another device has written since the restore to the ledger that this device
/// would leave.
async fn written_since(
    noted: &Noted,
    store: &BackupStore,
    new_epoch: &NewEpoch,
) -> Result<Option<Height>> {
    let line = Part {
        line: new_epoch.before,
        from: 0,
        to: None,
    };
    let last = match last_segment(store, &line, None).await? {
        Some(last) => intact(store, &line, last, false)
            .await?
            .unwrap_or_default()
            .pop(),
        None => None,
    };
    let height = last.map_or(0, |last| last.end().saturating_sub(1));
    let height = height.max(new_epoch.fork);
    Ok((height > noted.height).then_some(height))
}

/// Records this epoch in the backup, unless another device has recorded one since the restore. Then
/// returns that one.
async fn first_other(
    noted: &Noted,
    store: &BackupStore,
    new_epoch: &NewEpoch,
) -> Result<Option<Entry>> {
    let mut number = noted.told;
    let device = new_epoch.member.id.to_string();
    let own = Entry {
        household: new_epoch.household.to_string(),
        epoch: new_epoch.epoch.to_string(),
        device: device.clone(),
        name: new_epoch.member.name.clone(),
        what: What::EpochStart {
            before: new_epoch.before.map(|before| before.to_string()),
            fork: new_epoch.fork,
            by: device.clone(),
            restored: true,
        },
    };
    let is_rival = |told: &&Entry| {
        let begun = matches!(&told.what, What::EpochStart { by, .. } if *by != device);
        begun && told.household == own.household
    };
    loop {
        let told = epochs_at(store, number).await?;
        // Without conditional writes, the other's entry may stand beside this device's.
        if let Some(rival) = told.iter().find(is_rival) {
            return Ok(Some(rival.clone()));
        }
        if told == std::slice::from_ref(&own) {
            return Ok(None);
        }
        if !told.is_empty() {
            number += 1;
        } else if create_epoch(store, LedgerFile::Epoch(number), &own).await? {
            return Ok(None);
        }
    }
}
