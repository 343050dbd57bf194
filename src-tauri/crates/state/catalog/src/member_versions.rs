//! Which version of Kinfolio each member runs, as far as the ledger shows it. Two PCs that are never on together have
//! no other way to learn that one of them still needs its update.

use std::collections::BTreeMap;

use kinfolio_edits::rules::RulesVersion;
use serde::{Deserialize, Serialize};

use crate::DeviceId;

/// The rules that each member has last written by.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberVersions {
    /// The latest rules of any edit. `None` before the first edit.
    latest: Option<RulesVersion>,
    /// `None` for those that were members before the first edit.
    members: BTreeMap<[u8; 16], Option<RulesVersion>>,
}

impl MemberVersions {
    /// Whether the device is a member that has not written anything since its update, if it was updated at all.
    pub fn is_older(&self, device: DeviceId) -> bool {
        let known = self.members.get(&device.0).copied().flatten();
        known.is_some_and(|rules| rules < RulesVersion::TODAY)
    }

    /// Whether the ledger has edits, and all of them are by earlier versions.
    pub fn are_all_edits_older(&self) -> bool {
        self.latest.is_some_and(|rules| rules < RulesVersion::TODAY)
    }

    /// A device can only join one of its own version, and only the latest version can still decide a block.
    pub(crate) fn join(&mut self, device: DeviceId) {
        self.members.insert(device.0, self.latest);
    }

    pub(crate) fn remove(&mut self, device: DeviceId) {
        self.members.remove(&device.0);
    }

    /// Notes an edit. The household's first one tells the version of all who have joined until then.
    pub(crate) fn note_edit(&mut self, author: DeviceId, rules: RulesVersion) {
        let rules = Some(rules);
        if self.latest.is_none() {
            self.members.values_mut().for_each(|known| *known = rules);
        }
        self.latest = self.latest.max(rules);
        if let Some(known) = self.members.get_mut(&author.0) {
            *known = rules.max(*known);
        }
    }
}
