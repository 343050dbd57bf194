//! Finds the members whose bundles wait until they are updated.
//!
//! Devices of different versions refuse each other, and the backup is no way around that. An older device cannot read
//! today's bundles and segments, and from 0.3 on it deletes no original while it sees one.
//! This module is the other direction: its edits stay in the backup, where a restore or its removal still finds them.

use std::collections::BTreeMap;

use kinfolio_backup_branches::joining::read_bundle;
use kinfolio_backup_store::{BackupStore, BundleFile};
use kinfolio_catalog::{LibraryEdit, RulesVersion};
use kinfolio_core::error::Result;
use kinfolio_core::pending::Listing;
use kinfolio_node::{Bundle, DeviceId, EditRange, Payload};

use crate::Backup;

/// The last bundle of each member that is not updated yet.
#[derive(Default)]
pub(super) struct OlderAuthors(BTreeMap<DeviceId, (EditRange, BundleFile)>);

impl OlderAuthors {
    pub(super) fn contains(&self, device: DeviceId) -> bool {
        self.0.contains_key(&device)
    }

    /// Looks at the last bundle of each member that the ledger knows as older. An update shows there first, because a
    /// device writes an edit as soon as it is updated.
    pub(super) async fn update(
        &mut self,
        backup: &Backup,
        store: &BackupStore,
        listing: &Listing<BundleFile>,
    ) -> Result<()> {
        let versions = backup.projection().view().member_versions()?;
        let by_author = listing.keys().map(|key| (key.0.author.device, key));
        let mut older = BTreeMap::new();
        for (device, last) in BTreeMap::from_iter(by_author) {
            if device != backup.device()
                && versions.is_older(device)
                && (self.0.get(&device) == Some(last) || !has_todays_edit(store, last).await?)
            {
                older.insert(device, last.clone());
            }
        }
        self.0 = older;
        Ok(())
    }
}

/// A bundle that cannot be decoded counts too, so that it is reported for what it is.
async fn has_todays_edit(
    store: &BackupStore,
    (range, file): &(EditRange, BundleFile),
) -> Result<bool> {
    let bytes = read_bundle(store, file).await?.unwrap_or_default();
    let Ok(bundle) = Bundle::decode(&bytes, *range) else {
        return Ok(true);
    };
    let mut payloads = bundle.batches.iter().flat_map(|batch| &batch.payloads);
    Ok(payloads.any(|payload| match payload {
        Payload::Opaque(bytes) => LibraryEdit::decode_with(bytes)
            .is_ok_and(|read| read.context.rules == RulesVersion::TODAY),
        _ => false,
    }))
}
