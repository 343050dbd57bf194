//! Which branches belong to the holders of the newest recovery key.

use std::collections::BTreeSet;

use kinfolio_backup_store::BackupStore;
use kinfolio_node::{EpochId, Status};

use super::{Entry, What};

/// The entry with which this device confirms its epoch. `None` while it has only the first key, or is
/// no member.
pub(super) fn entry(store: &BackupStore, status: &Status, epoch: EpochId) -> Option<Entry> {
    status
        .members
        .iter()
        .find(|one| one.id == status.device.id)?;
    let epoch = epoch.to_string();
    let proof = store.key_proofs(&epoch).pop()?;
    Some(Entry {
        household: status.household_id.to_string(),
        epoch,
        device: status.device.id.to_string(),
        name: status.device.name.clone(),
        what: What::Confirmed { proof },
    })
}

/// The epochs that were confirmed with the newest key that has confirmed any. `None` if none was confirmed.
pub(crate) fn directly(store: &BackupStore, entries: &[Entry]) -> Option<BTreeSet<String>> {
    let key_of = |entry: &Entry| match &entry.what {
        What::Confirmed { proof } => store
            .key_proofs(&entry.epoch)
            .iter()
            .position(|one| one == proof),
        _ => None,
    };
    let newest = entries.iter().filter_map(key_of).max()?;
    let confirmed = entries.iter().filter(|entry| key_of(entry) == Some(newest));
    Some(confirmed.map(|entry| entry.epoch.clone()).collect())
}

/// The same, with the epochs that lead to them.
pub(super) fn epochs(store: &BackupStore, entries: &[Entry]) -> Option<BTreeSet<String>> {
    let mut epochs = BTreeSet::new();
    for confirmed in directly(store, entries)? {
        let mut next = Some(&confirmed);
        while let Some(epoch) = next.filter(|&epoch| epochs.insert(epoch.clone())) {
            // Only the first entry about an epoch's start counts.
            let before = entries.iter().find_map(|one| match &one.what {
                What::EpochStart { before, .. } if one.epoch == *epoch => Some(before.as_ref()),
                _ => None,
            });
            next = before.flatten();
        }
    }
    Some(epochs)
}
