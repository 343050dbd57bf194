//! Records when each device and backup was last seen. [Copies that stay unseen for too long](kinfolio_folders::unseen)
//! make no photo safe, and `CopyHolders` uses these times to find them.
//!
//! A PC need not see the backup disk itself. The PC that has the disk verifies an original there at least once a month,
//! and the time of that verification reaches the other PCs through the ledger.

use std::collections::BTreeMap;

use kinfolio_node::DeviceId;

use kinfolio_folders::unseen::is_overdue;

/// Where a copy is.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CopyLocation {
    /// On the device with this id and name.
    Device(DeviceId, String),
    /// In the backup, or on the backup disk, with this name in the ledger.
    Backup(String),
}

/// A device or backup that holds a copy and cannot be reached now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Absent {
    /// The device or backup.
    pub place: CopyLocation,
    /// When it was last seen, in Unix milliseconds. `None` if that is not known.
    pub seen_ms: Option<i64>,
    /// Whether that is too long ago for its copies to count.
    pub is_overdue: bool,
}

/// The latest time at which each device and backup is known to have existed, in Unix milliseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Sightings {
    pub(crate) devices: BTreeMap<DeviceId, i64>,
    pub(crate) backups: BTreeMap<String, i64>,
}

/// The devices and backups that were seen recently enough.
pub(crate) type Recent = (Vec<DeviceId>, Vec<String>);

impl Sightings {
    /// Merges these sightings in, and keeps the later time for each device and backup.
    pub(crate) fn add<'a>(
        &mut self,
        devices: impl IntoIterator<Item = (&'a DeviceId, &'a i64)>,
        backups: impl IntoIterator<Item = (&'a String, &'a i64)>,
    ) {
        keep_latest(&mut self.devices, devices);
        keep_latest(&mut self.backups, backups);
    }

    pub(crate) fn recent(&self, now_ms: i64) -> Recent {
        (recent(&self.devices, now_ms), recent(&self.backups, now_ms))
    }
}

/// When a copy was last seen: the later of the time of its verification and the last sighting of its device or backup.
/// A pending record has the time 0, which means unknown.
pub(super) fn last_seen(verified_ms: i64, location_ms: Option<&i64>) -> Option<i64> {
    Some(verified_ms)
        .filter(|ms| *ms > 0)
        .max(location_ms.copied())
}

fn keep_latest<'a, K: Clone + Ord + 'a>(
    known: &mut BTreeMap<K, i64>,
    seen: impl IntoIterator<Item = (&'a K, &'a i64)>,
) {
    for (location, ms) in seen {
        if *ms > known.get(location).copied().unwrap_or(0) {
            known.insert(location.clone(), *ms);
        }
    }
}

fn recent<K: Clone>(known: &BTreeMap<K, i64>, now_ms: i64) -> Vec<K> {
    let recent = known
        .iter()
        .filter(|(_, ms)| !is_overdue(Some(**ms), now_ms));
    recent.map(|(location, _)| location.clone()).collect()
}
