//! Decides which devices may connect: the members, except those that a person has banned here.
//!
//! A ban takes effect at once, whereas a removal needs a majority. So a stolen laptop is locked out of this PC even
//! while its removal is still pending. The node keeps a ban only in memory, and `library/household/removal.rs` sets it.
//!
//! This admission of devices is unrelated to the admission of imported files.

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
    /// Devices that count as strangers although the chain may still list them as members.
    pub(super) banned: BTreeSet<DeviceId>,
}

impl KnownDevices {
    pub(super) fn may_connect(&self, device: DeviceId) -> bool {
        self.members.contains(&device) && !self.banned.contains(&device)
    }
}

/// The function with which the transport looks up, at each connection, whether a device may connect.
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
    /// Sets the members, and closes the connections to all other devices. Returns whether the members have changed.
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

    /// Closes the connections to a member, and allows no new ones.
    pub(crate) fn ban(&mut self, device: DeviceId) {
        self.known.write().banned.insert(device);
        self.update_links();
    }

    pub(super) fn is_banned(&self, device: DeviceId) -> bool {
        self.known.read().banned.contains(&device)
    }

    /// Closes the connections that are no longer allowed, and dials new members.
    fn update_links(&mut self) {
        for device in self.up() {
            if !self.known.read().may_connect(device) {
                self.links.close(device);
            }
        }
        self.dial();
    }
}
