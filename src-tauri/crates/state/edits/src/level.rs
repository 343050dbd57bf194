//! Feature levels: which records and merge rules all devices of the household support.
//!
//! Devices of one household are updated at different times. A rule or kind of record that is newer than the released
//! versions has a required level, and is used only once every voting device supports that level. The level depends
//! only on the chain, so all devices change their rules at the same block. `docs/reference/compatibility.md`
//! describes how to add one.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_chain::edit::Change;
use kinfolio_chain::{DeviceId, Epoch, EpochAuthor, Member, Role};
use serde::{Deserialize, Serialize};

/// A set of records and merge rules. Each level includes the ones below it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct FeatureLevel(pub u32);

impl FeatureLevel {
    /// The level of the first released version, which does not announce one.
    pub const FIRST: Self = Self(1);
    /// Removing a label affects only photos on which the author had seen it under that name. Renaming a label that
    /// another user has already renamed applies to its new name.
    pub const LABELS_FOLLOW_RENAMES: Self = Self(2);
    /// A photo is not moved to the trash or purged if others worked on it and the author had not seen that. Both
    /// users are notified.
    pub const WORK_KEEPS_PHOTOS: Self = Self(2);
    /// [`LibraryEdit::Found`](crate::LibraryEdit::Found) is supported.
    pub const FOUND_VALUES: Self = Self(2);
    /// [`LibraryEdit::Reread`](crate::LibraryEdit::Reread) and [`Metadata::revision`](crate::Metadata::revision) are
    /// supported.
    pub const READ_AGAIN: Self = Self(2);
    /// [`Settings::time_zone`](crate::Settings::time_zone) is supported.
    pub const TIME_ZONE: Self = Self(2);
    /// [`PhotoChange::separate`](crate::PhotoChange::separate) is supported.
    pub const SEPARATED_FILES: Self = Self(2);
    /// [`Settings::tokens`](crate::Settings::tokens) and the version of the secrets are supported.
    pub const TOKENS: Self = Self(2);
    /// [`PhotoChange::adjustments`](crate::PhotoChange::adjustments) is supported.
    pub const ADJUSTMENTS: Self = Self(2);
    /// The settings of albums, their links and the public address are supported.
    pub const ALBUM_SETTINGS: Self = Self(2);
    /// Tokens of phones, the setting that allows them, and [`LibraryEdit::Uploads`](crate::LibraryEdit::Uploads) are
    /// supported.
    pub const PHONES: Self = Self(2);
    /// [`PhotoChange::faces`](crate::PhotoChange::faces), birthdays and the switches of recognition are supported.
    pub const RECOGNITION: Self = Self(2);
    /// An edit can name pending edits that its author had seen, and no rule depends on where a block ends.
    pub const SEEN_PENDING: Self = Self(3);
    /// [`LibraryEdit::BackupFound`](crate::LibraryEdit::BackupFound) is supported.
    pub const BACKUP_FOLDERS: Self = Self(3);
    /// Of values that people set without knowing of each other, the one with the latest recorded time counts.
    pub const LATER_CHANGE_COUNTS: Self = Self(3);
    /// Any work on one file of a photo keeps all its files, and
    /// [`LibraryEdit::Delivered`](crate::LibraryEdit::Delivered) is supported.
    pub const WHOLE_PHOTOS: Self = Self(3);
    /// [`AlbumSetting::Moved`](crate::album::AlbumSetting::Moved) is supported.
    pub const ALBUM_MOVES: Self = Self(3);
    /// The device speaks the version of the protocol in which the recovery key can be replaced.
    pub const KEY_REPLACEMENT: Self = Self(3);
    /// Hiding or archiving counts as work on a photo, and can be part of a larger change. On its own it needs no
    /// level: an older device skips it, and nothing else depends on it there.
    pub const HIDING: Self = Self(3);
    /// [`Scope::Family`](crate::settings::Scope::Family) is supported.
    pub const FAMILY_PHONES: Self = Self(3);
    /// [`LibraryEdit::Place`](crate::LibraryEdit::Place) is supported, and photos are named after areas.
    pub const OWN_PLACES: Self = Self(3);
    /// [`LibraryEdit::FoundIn`](crate::LibraryEdit::FoundIn) and dates from the names of folders are supported.
    pub const FOLDERS: Self = Self(3);
    /// Guessed values and answers to proposals are supported.
    pub const PROPOSALS: Self = Self(3);
    /// [`PhotoChange::title`](crate::PhotoChange::title) is supported, and so is a title in a file that is read again.
    pub const TITLES: Self = Self(3);
    /// [`Adjustments::colours`](crate::Adjustments::colours) is supported.
    pub const COLOURS: Self = Self(3);
    /// A photo can be added before its picture is decoded, see [`LibraryEdit::Drawn`](crate::LibraryEdit::Drawn).
    pub const LATER_PREVIEWS: Self = Self(3);
    /// A photo can have several [versions](crate::version), and its files in place can move.
    pub const VERSIONS: Self = Self(4);
    /// Importing a copy again is no work on it, so it does not undo what Tidy up has done.
    pub const TIDYING_STAYS: Self = Self(4);
    /// A guessed position can [stand for an area](crate::Guess::is_area).
    pub const TRIP_AREAS: Self = Self(4);
    /// A change says on which phone it was made.
    pub const PHONES_IN_HISTORY: Self = Self(4);
    /// [`LibraryEdit::FolderInPlace`](crate::LibraryEdit::FolderInPlace) is supported.
    pub const FOLDERS_IN_PLACE: Self = Self(5);
    /// A restored device does not lower the level before it has announced its own.
    pub const RESTORE_KEEPS_LEVEL: Self = Self(5);
    /// A version can have an edited picture or come from a phone, and
    /// [`PhotoChange::version`](crate::PhotoChange::version) is supported.
    pub const EDITED_VERSIONS: Self = Self(5);

    /// The highest level that this version supports.
    pub const NEWEST: Self = Self(5);
}

/// The household's feature level, with the data that determines it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Levels {
    level: FeatureLevel,
    /// Devices that count towards the majority.
    voters: BTreeSet<[u8; 16]>,
    /// Devices that counted at the end of any earlier block.
    voted_before: BTreeSet<[u8; 16]>,
    /// The levels that devices have announced.
    announced: BTreeMap<[u8; 16], FeatureLevel>,
}

impl Default for Levels {
    fn default() -> Self {
        Self {
            level: FeatureLevel::FIRST,
            voters: BTreeSet::new(),
            voted_before: BTreeSet::new(),
            announced: BTreeMap::new(),
        }
    }
}

impl Levels {
    /// The level that applies after the last block.
    pub fn level(&self) -> FeatureLevel {
        self.level
    }

    /// The highest level that a device supports, if it has announced one.
    pub fn announced_by(&self, device: DeviceId) -> Option<FeatureLevel> {
        self.announced.get(&device.0).copied()
    }

    fn supported(&self, device: &[u8; 16]) -> FeatureLevel {
        let announced = self.announced.get(device);
        announced.copied().unwrap_or(FeatureLevel::FIRST)
    }

    /// Notes the level that a device supports.
    pub fn announce(&mut self, device: DeviceId, level: FeatureLevel) {
        self.announced.insert(device.0, level);
    }

    /// Notes the members of the first block.
    pub fn found(&mut self, members: &[Member]) {
        for member in members {
            self.set_role(member.id, member.role);
        }
    }

    /// Follows a change of the members.
    pub fn change(&mut self, change: &Change) {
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
    pub fn start_epoch(&mut self, epoch: &Epoch) {
        if let EpochAuthor::Restored { .. } = epoch.author_device {
            self.announced.clear();
            // It adopts the pending edits of the lost devices first. At a lower level, a new version of a file among
            // them would become a photo of its own.
            if self.level >= FeatureLevel::RESTORE_KEEPS_LEVEL {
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
    pub fn end_block(&mut self) {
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

#[cfg(test)]
mod tests;
