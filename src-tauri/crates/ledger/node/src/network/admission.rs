//! Which devices may connect: the members, except those that a person has banned here.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinfolio_chain::{Configuration, DeviceId};
use kinfolio_transport::{MemberState, Members};
use parking_lot::RwLock;

use super::Network;

/// The devices that the household knows.
#[derive(Debug, Default)]
pub(super) struct KnownDevices {
    pub(super) members: BTreeSet<DeviceId>,
    pub(super) removed: BTreeSet<DeviceId>,
    /// These count as strangers while they are members, because they are not removed yet.
    pub(super) banned: BTreeSet<DeviceId>,
}

impl KnownDevices {
    pub(super) fn may_connect(&self, device: DeviceId) -> bool {
        self.members.contains(&device) && !self.banned.contains(&device)
    }
}

/// Looks up whether a device may connect, at the time of each connection.
pub(super) fn admission(known: &Arc<RwLock<KnownDevices>>) -> Members {
    let known = Arc::clone(known);
    Arc::new(move |device| {
        let known = known.read();
        if known.may_connect(device) {
            MemberState::Member
        } else if known.removed.contains(&device) {
            MemberState::Removed
        } else {
            MemberState::Stranger
        }
    })
}

impl Network {
    /// Closes the links to devices that are no longer members, and allows new members. Returns
    /// whether anything changed.
    pub(crate) fn admit(
        &mut self,
        configuration: &Configuration,
        removed: impl Iterator<Item = DeviceId>,
    ) -> bool {
        if *configuration == self.admitted {
            return false;
        }
        self.admitted = configuration.clone();
        {
            let mut known = self.known.write();
            known.members = configuration.members().map(|member| member.id).collect();
            known.removed = removed.collect();
        }
        self.update_links();
        true
    }

    /// Closes the links to a member, and allows no new ones.
    pub(crate) fn ban(&mut self, device: DeviceId) {
        self.known.write().banned.insert(device);
        self.update_links();
    }

    pub(super) fn is_banned(&self, device: DeviceId) -> bool {
        self.known.read().banned.contains(&device)
    }

    fn update_links(&mut self) {
        for device in self.up() {
            if !self.known.read().may_connect(device) {
                self.links.close(device);
            }
        }
        self.dial();
    }
}
