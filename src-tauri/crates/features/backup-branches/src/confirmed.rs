//! Decides which branches belong to the holders of the newest recovery key.
//!
//! A household replaces its recovery key when the key is in other hands. A thief with the old key could still restore
//! as a new device, start an epoch below the replacement, and so become the branch that the next restore follows. Each
//! member with a newer key therefore *confirms* its own epoch with a proof that only this key can compute. A restore
//! follows only confirmed epochs, and the work on other branches waits for a person.

use std::collections::BTreeSet;

use kinfolio_backup_store::BackupStore;
use kinfolio_node::{EpochId, Status};

use super::{Entry, EntryKind};

/// The entry with which this device confirms `epoch`. `None` if the device has only the first key, or is no member.
pub(super) fn entry(store: &BackupStore, status: &Status, epoch: EpochId) -> Option<Entry> {
    status
        .members
        .iter()
        .find(|member| member.id == status.device.id)?;
    let epoch = epoch.to_string();
    let proof = store.key_proofs(&epoch).pop()?;
    Some(Entry {
        household: status.household_id.to_string(),
        epoch,
        device: status.device.id.to_string(),
        name: status.device.name.clone(),
        kind: EntryKind::Confirmed { proof },
    })
}

/// The epochs that have a proof by the newest key that has confirmed any epoch. `None` if no entry has a valid proof.
pub(crate) fn directly(store: &BackupStore, entries: &[Entry]) -> Option<BTreeSet<String>> {
    // Later keys have higher positions.
    let key_position = |entry: &Entry| match &entry.kind {
        EntryKind::Confirmed { proof } => store
            .key_proofs(&entry.epoch)
            .iter()
            .position(|valid| valid == proof),
        _ => None,
    };
    let newest = entries.iter().filter_map(key_position).max()?;
    let confirmed = entries
        .iter()
        .filter(|entry| key_position(entry) == Some(newest));
    Some(confirmed.map(|entry| entry.epoch.clone()).collect())
}

/// The epochs of [`directly`], and all their ancestors.
pub(super) fn with_ancestors(store: &BackupStore, entries: &[Entry]) -> Option<BTreeSet<String>> {
    let mut epochs = BTreeSet::new();
    for confirmed in directly(store, entries)? {
        let mut next = Some(&confirmed);
        while let Some(epoch) = next.filter(|&epoch| epochs.insert(epoch.clone())) {
            // Only the first entry about an epoch's start counts.
            let parent = entries.iter().find_map(|entry| match &entry.kind {
                EntryKind::EpochStart { parent, .. } if entry.epoch == *epoch => {
                    Some(parent.as_ref())
                }
                _ => None,
            });
            next = parent.flatten();
        }
    }
    Some(epochs)
}
