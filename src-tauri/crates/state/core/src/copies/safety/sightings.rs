//! When the devices and backups that have copies were last seen. After [some time](crate::unseen) their copies
//! make no photo safe.
//!
//! A PC that has the backup disk tells the others about it at least once a month, by verifying one original there.

use std::collections::BTreeMap;

use kinfolio_node::DeviceId;

use crate::unseen::is_overdue;

/// Where a copy is.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CopyLocation {
    /// On the device with this id and name.
    Device(DeviceId, String),
    /// In the backup, or on the backup disk, with this name in the ledger.
    Backup(String),
}

/// A place that is not in reach.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Absent {
    /// The place.
    pub place: CopyLocation,
    /// When it was last seen, in Unix milliseconds. `None` if that is not known.
    pub seen_ms: Option<i64>,
    /// Whether that is too long ago for its copies to count.
    pub is_overdue: bool,
}

/// The latest time at which each place is known to have been there, in Unix milliseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Sightings {
    pub(crate) devices: BTreeMap<DeviceId, i64>,
    pub(crate) backups: BTreeMap<String, i64>,
}

/// The devices and backups that were seen recently enough.
pub(crate) type Recent = (Vec<DeviceId>, Vec<String>);

impl Sightings {
    /// Keeps the later time for each of these places.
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

/// When a copy was last seen: when it was verified, or its place was seen. A pending record has the time 0.
pub(super) fn last_seen(verified_ms: i64, place_ms: Option<&i64>) -> Option<i64> {
    Some(verified_ms)
        .filter(|ms| *ms > 0)
        .max(place_ms.copied())
}

fn keep_latest<'a, K: Clone + Ord + 'a>(
    known: &mut BTreeMap<K, i64>,
    seen: impl IntoIterator<Item = (&'a K, &'a i64)>,
) {
    for (place, ms) in seen {
        if *ms > known.get(place).copied().unwrap_or(0) {
            known.insert(place.clone(), *ms);
        }
    }
}

fn recent<K: Clone>(known: &BTreeMap<K, i64>, now_ms: i64) -> Vec<K> {
    let recent = known
        .iter()
        .filter(|(_, ms)| !is_overdue(Some(**ms), now_ms));
    recent.map(|(place, _)| place.clone()).collect()
}
