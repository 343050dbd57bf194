//! The rules for edits of the formats 1 to 5, which did not name their own. **This module is frozen**: any change would
//! give the ledgers of those versions another meaning.
//!
//! Each device of that time announced the *feature level* that it supported. The household's level rose once all voters
//! supported a higher one, and each edit was merged by the level of its block.
//!
//! That ends with the first edit that names its rules. Later edits without a name, such as those that a laptop had
//! pending at its update, count as level 5. Nobody announces a level any more, so a new PC would otherwise lower the
//! level to 1, and the laptop's titles and crops would be dropped.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_chain::edit::Change;
use kinfolio_chain::{DeviceId, Epoch, EpochAuthor, Member, Role};
use kinfolio_edits::merge::Stamp;
use kinfolio_edits::rules::{MergeRules, RulesVersion};
use kinfolio_edits::{Colours, LibraryEdit, PhotoChange};
use serde::{Deserialize, Serialize};

use super::EditOrigin;
use crate::pending_rights::Rights;

/// A set of records and merge rules, from 1 to 5. Each includes the ones below it.
type FeatureLevel = u32;

/// The household's feature level, with the data that determines it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Levels {
    level: FeatureLevel,
    /// Whether any edit has named its rules.
    has_ended: bool,
    /// Devices that count towards the majority.
    voters: BTreeSet<[u8; 16]>,
    /// Devices that counted at the end of any earlier block.
    voted_before: BTreeSet<[u8; 16]>,
    /// The levels that devices have announced.
    announced: BTreeMap<[u8; 16], FeatureLevel>,
    /// The edit from which on each device has named photos after areas instead of towns, in the ledger's order.
    pub(super) areas_since: Vec<Stamp>,
}

impl Default for Levels {
    fn default() -> Self {
        Self {
            level: 1,
            has_ended: false,
            voters: BTreeSet::new(),
            voted_before: BTreeSet::new(),
            announced: BTreeMap::new(),
            areas_since: Vec::new(),
        }
    }
}

impl Levels {
    /// Follows the next edit, and returns its rules. `None` if the household has skipped such edits at that time.
    pub(super) fn rules_of(
        &mut self,
        place: &EditOrigin,
        edit: &LibraryEdit,
    ) -> Option<MergeRules> {
        let stamp = place.author.stamp;
        let device = stamp.edit().device;
        if place.context.rules != RulesVersion::UNNAMED {
            self.has_ended = true;
            self.note_areas(stamp);
            return Some(MergeRules::TODAY);
        }
        if let LibraryEdit::Supports(level) = *edit {
            self.announced.insert(device.0, level);
            if level >= 3 {
                self.note_areas(stamp);
            }
        }
        let level = if self.has_ended {
            5
        } else if place.author.seen.has_pending() {
            // An author named pending edits only if all voters supported that, even if no block said so yet.
            self.level.max(3)
        } else {
            self.level
        };
        (level >= level_of(edit)).then(|| MergeRules {
            labels_follow_renames: level >= 2,
            work_keeps_photos: level >= 2,
            all_work_counts: level >= 3,
            work_keeps_whole_photos: level >= 3,
            hiding_is_work: level >= 3,
            later_change_counts: level >= 3,
            tidying_stays: level >= 4,
            has_versions: level >= 4,
            has_edited_versions: level >= 5,
            removes_all_versions: match self.announced.get(&device.0) {
                Some(announced) => *announced >= 4,
                None => place.rights != Rights::All,
            },
        })
    }

    fn note_areas(&mut self, by: Stamp) {
        let device = by.edit().device;
        if !self
            .areas_since
            .iter()
            .any(|one| one.edit().device == device)
        {
            self.areas_since.push(by);
        }
    }

    /// The first version announced nothing.
    fn supported(&self, device: &[u8; 16]) -> FeatureLevel {
        self.announced.get(device).copied().unwrap_or(1)
    }

    /// Notes the members of the first block.
    pub(super) fn found(&mut self, members: &[Member]) {
        for member in members {
            self.set_role(member.id, member.role);
        }
    }

    /// Follows a change of the members.
    pub(super) fn change(&mut self, change: &Change) {
        match change {
            Change::Join { member, .. } => self.set_role(member.id, member.role),
            Change::Role { device, role } => self.set_role(*device, *role),
            Change::Remove { device } => {
                self.voters.remove(&device.0);
                self.announced.remove(&device.0);
            }
            Change::Name { .. } | Change::RecoveryKey(_) => {}
        }
    }

    /// The device that starts an epoch is its only voter.
    pub(super) fn start_epoch(&mut self, epoch: &Epoch) {
        if let EpochAuthor::Restored { .. } = epoch.author_device {
            self.announced.clear();
            // From level 5 on, a restored device does not lower the level before it has announced its own.
            if self.level >= 5 {
                self.voted_before.insert(epoch.device().0);
            }
        }
        self.voters = BTreeSet::from([epoch.device().0]);
    }

    /// The backup also votes, but reads no records.
    fn set_role(&mut self, device: DeviceId, role: Role) {
        match role {
            Role::Voter => self.voters.insert(device.0),
            Role::Observer | Role::Silent | Role::Bucket => self.voters.remove(&device.0),
        };
    }

    /// Ends a block: its changes apply from the next block on.
    ///
    /// The level rises to the highest one that all voters support. It falls only when a device with an older version
    /// joins for the first time, so that all devices merge in the same way. If a member returns after a long time
    /// with an old version, the level does not change.
    pub(super) fn end_block(&mut self) {
        let newcomers = self.voters.difference(&self.voted_before);
        let lowest = newcomers.map(|device| self.supported(device)).min();
        self.level = lowest.map_or(self.level, |lowest| lowest.min(self.level));
        let common = self
            .voters
            .iter()
            .map(|device| self.supported(device))
            .min();
        self.level = common.map_or(self.level, |common| common.max(self.level));
        self.voted_before.extend(&self.voters);
    }
}

/// Whether the author of an edit had published lists, and let its time end links and tokens.
pub(super) fn is_from_after_levels(place: &EditOrigin) -> bool {
    place.context.rules != RulesVersion::UNNAMED
}

/// The level below which an edit was skipped.
fn level_of(edit: &LibraryEdit) -> FeatureLevel {
    match edit {
        LibraryEdit::Change { change, .. } => level_of_change(change),
        LibraryEdit::Found { .. } | LibraryEdit::Reread { .. } | LibraryEdit::Uploads(_) => 2,
        LibraryEdit::Delivered { .. } => 3,
        LibraryEdit::FileChanged(_)
        | LibraryEdit::ContentsRead(..)
        | LibraryEdit::FilesMoved(_) => 4,
        LibraryEdit::FolderInPlace { .. } => 5,
        _ => 1,
    }
}

pub(crate) fn level_of_change(change: &PhotoChange) -> FeatureLevel {
    let only_visibility = PhotoChange {
        hidden: change.hidden,
        archived: change.archived,
        ..PhotoChange::default()
    };
    let has_colours = (change.adjustments).is_some_and(|all| all.colours != Colours::default());
    let levels = [
        (2, change.separate.is_some()),
        (2, change.adjustments.is_some()),
        (2, !change.faces.is_empty()),
        (3, has_colours),
        (3, change.sets_visibility() && *change != only_visibility),
        (3, change.answer.is_some()),
        (3, change.guessed_time.is_some()),
        (3, change.guessed_position.is_some()),
        (3, change.title.is_some()),
        (
            4,
            change.guessed_position.is_some_and(|guess| guess.is_area()),
        ),
        (5, change.version.is_some()),
    ];
    let needed = levels.into_iter().filter(|(_, is_used)| *is_used);
    needed.map(|(level, _)| level).max().unwrap_or(1)
}

#[cfg(test)]
mod tests;
