//! Decides whether a photo is safe. All code that shows this to people, or that deletes a copy, asks here:
//! [`CopyHolders::copies`] for one original, and [`CopyHolders::visit`] for all originals.
//!
//! An original is safe if it survives the loss of any one disk. That needs copies on two devices, or on one device and
//! in a backup that is known to be on another disk. These do not count as a second copy:
//!
//! - a file in place, because its owner can delete it at any time;
//! - a copy on a device or backup disk that was not seen for [`UNSEEN_DAYS_MAX`] days;
//! - a copy in a backup that was seen erased, or without a part of the ledger;
//! - a copy that the cloud provider has archived, because a restore cannot read it.
//!
//! With two versions of this rule, *Check before deleting* could tell a person to format a camera's card while its
//! photos and their backup are on the same disk of one PC.

mod in_place;
mod sightings;

use std::collections::{BTreeMap, HashMap, HashSet};

use kinfolio_catalog::{BackupFolder, FileHash, ListedOriginal, RecordedCopies, View};
use kinfolio_environment::now_ms;
use kinfolio_node::{DeviceId, MemberStatus};
use kinfolio_search::Query;
use kinfolio_stores::original_check;

use crate::Core;
use crate::backup_name::{address_of, disk_of};
use crate::error::Result;
use crate::household::settings::settings;
use kinfolio_folders::unseen::is_overdue;
use sightings::last_seen;

pub use in_place::FoldersInPlace;
pub use kinfolio_catalog::Safety;
pub use kinfolio_folders::unseen::UNSEEN_DAYS_MAX;
pub use sightings::{Absent, CopyLocation};
pub(crate) use sightings::{Recent, Sightings};

/// A snapshot of the devices and backups whose copies count, and of when each was last seen.
pub struct CopyHolders {
    core: Core,
    here: DeviceId,
    /// Whether this device was restored and has not continued the household yet. It then assumes that the other members
    /// are lost, and the ledger does not record its own copies.
    is_restored: bool,
    /// The devices whose recorded copies count.
    devices: Vec<DeviceId>,
    /// The addresses of the backup, each with whether it is on this device's disk, if that is known.
    backups: Vec<(String, Option<bool>)>,
    /// What each device has recorded about the backup's folder, by the device's id.
    folders: BTreeMap<[u8; 16], BackupFolder>,
    members: Vec<MemberStatus>,
    seen: Sightings,
    now_ms: i64,
}

/// Why a backup's folder is no second copy of some of this device's photos.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SharedDisk {
    /// It is on the library's physical disk.
    Library,
    /// It is on the physical disk of a folder in place.
    Folders,
    /// The system cannot tell whether it is on one of these.
    Unknown,
}

/// The verified copies of an original, each with the time of its last check in Unix milliseconds.
#[derive(Clone, Debug)]
pub struct Copies {
    /// The copies on devices.
    pub devices: Vec<(DeviceId, i64)>,
    /// The copies in backups, by the name of the backup or of its disk.
    pub backups: Vec<(String, i64)>,
    /// The devices that read the original from a person's own folder. Such a file keeps the original from being lost,
    /// but it can vanish at any time, so it is no copy.
    pub in_place: Vec<DeviceId>,
    /// Whether the backup's provider has archived its copy. An archived copy is not lost, but it makes no photo safe.
    pub is_archived: bool,
    /// How well these copies protect the original. A copy that was not seen for [`UNSEEN_DAYS_MAX`] days makes no photo
    /// safe.
    pub safety: Safety,
}

/// How many of the photos outside the trash are safe. Files that belong together, such as those of a Live Photo, count
/// once, as the least safe of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SafetyCounts {
    /// See [`Safety::Safe`].
    pub safe: u64,
    /// See [`Safety::OneCopy`].
    pub one_copy: u64,
    /// The part of `one_copy` that was left in place on some device.
    pub in_place: u64,
    /// The part of `in_place` that is also in a backup on another disk.
    pub in_place_backed_up: u64,
    /// The part of `one_copy` that is not in place and has its copy on this device.
    pub only_here: u64,
    /// See [`Safety::Lost`].
    pub lost: u64,
    /// The part of `one_copy` that is neither a photo nor a video, such as documents.
    pub other_files: u64,
    /// The part of `other_files` that was left in place.
    pub other_files_in_place: u64,
}

/// How much an original is at risk, from least to most. A photo with several files gets the greatest risk of any of
/// them, so the order of the variants matters.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Risk {
    None,
    InPlaceBackedUp,
    OnlyElsewhere,
    OnlyHere,
    InPlace,
    Lost,
}

/// Adds up [`SafetyCounts`] from single originals.
#[derive(Default)]
pub(crate) struct SafetyCounter {
    counts: SafetyCounts,
    /// For each photo with several files: the worst risk so far, and whether any of the files is a photo or video.
    whole_photos: HashMap<FileHash, (Risk, bool)>,
}

impl CopyHolders {
    /// Takes the snapshot of the current members and backups.
    pub fn of(core: &Core) -> Self {
        let status = core.node().status();
        let is_restored = core.node().is_restored();
        let members = status.members.iter().map(|member| member.id);
        let addresses = [
            core.copies().known_backup.address_in_ledger(),
            settings(core).backup,
        ]
        .into_iter()
        .flatten();
        let backups = addresses.map(|address| {
            let is_on_own_disk = if address.starts_with("file:") {
                core.copies().known_backup.is_on_own_disk(&address)
            } else {
                Some(false)
            };
            (address, is_on_own_disk)
        });
        let now_ms = now_ms();
        let sighting = |member: &MemberStatus| {
            let seen_ms = member.reachable.then_some(now_ms).or(member.last_seen_ms);
            Some((member.id, seen_ms?))
        };
        let mut seen = Sightings {
            devices: status.members.iter().filter_map(sighting).collect(),
            backups: core.copies().known_backup.seen(),
        };
        // A device or backup in which anyone has verified a copy existed at that time.
        if let Some(counts) = core.copies().counts.borrow().as_ref() {
            seen.add(&counts.verified.devices, &counts.verified.backups);
        }
        Self {
            core: core.clone(),
            here: status.device.id,
            is_restored,
            devices: members.filter(|_| !is_restored).collect(),
            backups: backups.collect(),
            // The error can be ignored here, because each later question about copies reads the catalogue and fails
            // too.
            folders: core
                .projection()
                .view()
                .backup_folders()
                .unwrap_or_default(),
            members: status.members,
            seen,
            now_ms,
        }
    }

    /// Also counts the copies on the earlier devices of a restored household. These devices stay members until the
    /// restored device makes its first change.
    pub fn with_all_members(self) -> Self {
        Self {
            devices: self.members.iter().map(|member| member.id).collect(),
            ..self
        }
    }

    /// Whether the household has a backup or a second device, so that a photo can get a second copy.
    pub fn has_second_holder(&self) -> bool {
        !self.backups.is_empty() || self.members.len() > 1
    }

    /// The copies of one original. What the catalogue records about this device is checked against the disk, and a
    /// recorded copy that is missing is reported as suspect. It blocks.
    pub fn copies(&self, view: &View, id: &FileHash) -> Result<Copies> {
        let mut recorded = view.recorded_copies(id, &self.devices)?;
        let Some(photo) = view.photo(id)?.filter(|photo| !photo.purged) else {
            return Ok(self.evaluate(id, recorded));
        };
        let originals = &self.core.stores().originals.stored();
        let is_here = originals.len(id).ok().flatten() == Some(photo.size);
        // The record is wrong if the file is missing or has another length. Do not count that copy, and have it
        // checked.
        if !is_here
            && recorded
                .devices
                .extract_if(.., |(device, _)| *device == self.here)
                .count()
                > 0
        {
            self.core.copies().suspects.here(*id);
        }
        let copies = self.evaluate(id, recorded.clone());
        // The file is here although no copy is recorded. Either it has just come back, or it is the damaged file that
        // was recorded as lost, so it counts only after a check of its content.
        if is_here
            && copies.count() == 0
            && original_check::inspect(originals, *id, photo.size).is_none()
        {
            recorded.devices.push((self.here, now_ms()));
            return Ok(self.evaluate(id, recorded));
        }
        Ok(copies)
    }

    /// Whether the library has this photo, and its original is nowhere.
    pub fn is_lost(&self, view: &View, id: &FileHash) -> Result<bool> {
        Ok(view.contains_unpurged(id)?
            && !view.is_needless(id)?
            && self.copies(view, id)?.safety == Safety::Lost)
    }

    /// Whether the library has this photo and no copy of it, so that anyone who has the file should send it.
    pub fn lacks_copy(&self, view: &View, id: &FileHash) -> Result<bool> {
        Ok(view.contains_unpurged(id)? && self.copies(view, id)?.count() == 0)
    }

    /// Calls `visit` with the copies of every original. Unlike [`CopyHolders::copies`], this trusts the records and
    /// does not check them against this device's disk.
    pub fn visit(&self, view: &View, mut visit: impl FnMut(ListedOriginal, Copies)) -> Result<()> {
        Ok(view.visit_copies(&self.devices, |original, recorded| {
            visit(original, self.evaluate(&original.id, recorded));
        })?)
    }

    /// Applies the rule of this module to `copies`, and ignores their field `safety`. So a caller can remove a copy and
    /// ask whether the original would still be safe.
    pub fn safety(&self, copies: &Copies) -> Safety {
        if copies.count() == 0 && copies.in_place.is_empty() {
            return Safety::Lost;
        }
        let is_recent = |seen_ms| !is_overdue(seen_ms, self.now_ms);
        let mut devices = copies
            .devices
            .iter()
            .filter(|copy| is_recent(self.device_seen(copy)));
        let is_second_copy = |device, copy: &(String, i64)| {
            let backup = self.backup(&copy.0);
            self.is_reliable(copy)
                && !copies.is_archived
                && backup.is_some_and(|(address, is_here)| {
                    self.is_on_other_disk(device, address, *is_here)
                })
        };
        match (devices.next(), devices.next()) {
            (Some(_), Some(_)) => Safety::Safe,
            (Some((device, _)), None)
                if copies
                    .backups
                    .iter()
                    .any(|copy| is_second_copy(*device, copy)) =>
            {
                Safety::Safe
            }
            _ => Safety::OneCopy,
        }
    }

    /// The locations of these copies that cannot be reached now: the offline devices, and all backups except the backup
    /// with the name `connected`.
    pub fn absent(&self, copies: &Copies, connected: Option<&str>) -> Vec<Absent> {
        self.absent_where(copies, connected, |_| true)
    }

    /// The locations of these copies that were not seen for [`UNSEEN_DAYS_MAX`] days.
    pub(crate) fn overdue(&self, copies: &Copies) -> Vec<Absent> {
        let mut overdue =
            self.absent_where(copies, None, |seen_ms| is_overdue(seen_ms, self.now_ms));
        overdue.retain(|absent| match &absent.place {
            CopyLocation::Backup(name) => !self.has_later_name(name, copies),
            CopyLocation::Device(..) => true,
        });
        overdue
    }

    /// Whether the backup disk `name` was recently seen under another name. Versions before 0.5 gave a disk a new name
    /// when its drive letter changed, and people must not be asked to connect a disk that only has an outdated name.
    fn has_later_name(&self, name: &str, copies: &Copies) -> bool {
        copies.backups.iter().any(|copy| {
            name.starts_with("file:")
                && disk_of(&copy.0) == disk_of(name)
                && !is_overdue(self.backup_seen(copy), self.now_ms)
        })
    }

    /// As [`CopyHolders::absent`], but only the locations for which `is_wanted` accepts the time of the last sighting.
    fn absent_where(
        &self,
        copies: &Copies,
        connected: Option<&str>,
        is_wanted: impl Fn(Option<i64>) -> bool,
    ) -> Vec<Absent> {
        let devices = copies.devices.iter().filter_map(|copy| {
            let seen_ms = Some(self.device_seen(copy)).filter(|ms| is_wanted(*ms))?;
            let member = self.members.iter().find(|member| member.id == copy.0)?;
            (!member.reachable).then(|| {
                (
                    CopyLocation::Device(member.id, member.name.clone()),
                    seen_ms,
                )
            })
        });
        let backups = copies.backups.iter().filter_map(|copy| {
            let seen_ms = Some(self.backup_seen(copy)).filter(|ms| is_wanted(*ms))?;
            (connected != Some(copy.0.as_str()))
                .then(|| (CopyLocation::Backup(copy.0.clone()), seen_ms))
        });
        let absent = |(place, seen_ms)| Absent {
            place,
            seen_ms,
            is_overdue: is_overdue(seen_ms, self.now_ms),
        };
        devices.chain(backups).map(absent).collect()
    }

    /// The devices and backups that were seen within [`UNSEEN_DAYS_MAX`] days.
    pub(crate) fn recent(&self) -> Recent {
        self.seen.recent(self.now_ms)
    }

    /// Adds further sightings. The later time counts for each device and backup.
    pub(crate) fn add_sightings(&mut self, seen: &Sightings) {
        self.seen.add(&seen.devices, &seen.backups);
    }

    fn device_seen(&self, (device, verified_ms): &(DeviceId, i64)) -> Option<i64> {
        if *device == self.here {
            return Some(self.now_ms);
        }
        last_seen(*verified_ms, self.seen.devices.get(device))
    }

    /// Whether the backup with this copy was seen recently, and was whole then.
    fn is_reliable(&self, copy: &(String, i64)) -> bool {
        !is_overdue(self.backup_seen(copy), self.now_ms)
            && !self.core.copies().known_backup.is_in_doubt(&copy.0)
    }

    fn backup_seen(&self, (name, verified_ms): &(String, i64)) -> Option<i64> {
        last_seen(*verified_ms, self.seen.backups.get(name))
    }

    /// The entry of `backups` for the backup or disk with this name. `None` if the household no longer uses its
    /// address.
    fn backup(&self, name: &str) -> Option<&(String, Option<bool>)> {
        let mut backups = self.backups.iter();
        backups.find(|(address, _)| address == address_of(name))
    }

    /// Whether the backup at `address` is known not to be on the disk of `device`. `is_here` says whether the backup is
    /// on this device's disk.
    fn is_on_other_disk(&self, device: DeviceId, address: &str, is_here: Option<bool>) -> bool {
        if device == self.here || !address.starts_with("file:") {
            return is_here == Some(false);
        }
        is_apart_from_other(address, is_here, self.folders.get(&device.0))
    }

    /// Turns the recorded copies of an original into the copies that count, and decides how safe it is.
    fn evaluate(
        &self,
        id: &FileHash,
        RecordedCopies {
            mut devices,
            mut backups,
            in_place,
            ..
        }: RecordedCopies,
    ) -> Copies {
        // A restored device has not recorded its copies yet. Each of them was hashed when it was downloaded.
        if self.is_restored && self.core.stores().originals.holds(id) {
            devices.push((self.here, 0));
        }
        let known_backup = &*self.core.copies().known_backup;
        // A backup does not count if it is no longer used, or if a restore from it would leave out this device's
        // history.
        backups.retain(|(name, _)| {
            self.backup(name).is_some() && !known_backup.leaves_out_history(name)
        });
        let mut copies = Copies {
            is_archived: backups
                .iter()
                .any(|(name, _)| known_backup.is_archived(name, id)),
            devices,
            backups,
            in_place,
            safety: Safety::Lost,
        };
        copies.safety = self.safety(&copies);
        copies
    }
}

impl Copies {
    /// The number of copies. All disks of the backup together count as one copy, and files in place do not count.
    pub fn count(&self) -> usize {
        self.devices.len() + usize::from(!self.backups.is_empty())
    }

    /// Whether `device` has a copy.
    pub fn is_on(&self, device: DeviceId) -> bool {
        self.devices.iter().any(|(holder, _)| *holder == device)
    }

    /// When the copy in the backup with this name was checked, if it has one.
    pub fn in_backup(&self, name: &str) -> Option<i64> {
        self.backups
            .iter()
            .find(|(backup, _)| backup == name)
            .map(|(_, verified_ms)| *verified_ms)
    }
}

impl SafetyCounts {
    /// The number of all photos.
    pub fn photos(&self) -> u64 {
        self.safe + self.one_copy + self.lost
    }

    fn add(&mut self, risk: Risk, is_media: bool) {
        match risk {
            Risk::None => self.safe += 1,
            Risk::Lost => self.lost += 1,
            Risk::InPlaceBackedUp => {
                self.add(Risk::InPlace, is_media);
                self.in_place_backed_up += 1;
            }
            Risk::OnlyElsewhere | Risk::OnlyHere | Risk::InPlace => {
                self.one_copy += 1;
                self.only_here += u64::from(risk == Risk::OnlyHere);
                self.in_place += u64::from(risk == Risk::InPlace);
                self.other_files += u64::from(!is_media);
                self.other_files_in_place += u64::from(!is_media && risk == Risk::InPlace);
            }
        }
    }
}

impl SafetyCounter {
    /// Counts one original, unless it is in the trash. `is_backed_up` says whether it has a file in place and a backup
    /// on another disk.
    pub(crate) fn add(
        &mut self,
        original: ListedOriginal,
        copies: &Copies,
        here: DeviceId,
        is_backed_up: bool,
    ) {
        let risk = match copies.safety {
            _ if original.is_trashed => return,
            Safety::Safe => Risk::None,
            Safety::Lost => Risk::Lost,
            Safety::OneCopy if is_backed_up => Risk::InPlaceBackedUp,
            Safety::OneCopy if !copies.in_place.is_empty() => Risk::InPlace,
            Safety::OneCopy if copies.is_on(here) => Risk::OnlyHere,
            Safety::OneCopy => Risk::OnlyElsewhere,
        };
        match original.whole_photo {
            Some(whole_photo) => {
                let (worst, is_media) = self
                    .whole_photos
                    .entry(whole_photo)
                    .or_insert((risk, false));
                *worst = risk.max(*worst);
                *is_media |= original.is_media;
            }
            None => self.counts.add(risk, original.is_media),
        }
    }

    /// Returns the totals, in which each photo with several files counts once.
    pub(crate) fn finish(mut self) -> SafetyCounts {
        for (risk, is_media) in self.whole_photos.into_values() {
            self.counts.add(risk, is_media);
        }
        self.counts
    }
}

/// How many photos are safe. `None` until they are counted.
pub fn counts(core: &Core) -> Option<SafetyCounts> {
    core.copies()
        .counts
        .borrow()
        .as_ref()
        .map(|counts| counts.safety)
}

/// Gives a query the safety of each photo if it contains `is:safe`, `is:only-copy` or `is:lost`. The search index does
/// not know about copies.
pub async fn resolve(core: &Core, mut query: Query) -> Result<Query> {
    if !query.asks_for_safety() {
        return Ok(query);
    }
    let holders = CopyHolders::of(core);
    let resolved = core.read(move |view| {
        let mut photos = Vec::new();
        holders.visit(view, |original, copies| {
            photos.push((original.id, copies.safety));
        })?;
        if view.count_other_versions()? > 0 {
            // Searches find only current versions. A current version that exists nowhere is not visited, so it gets the
            // safety of the visited version that stands in for it.
            let listed = HashSet::<_>::from_iter(photos.iter().map(|(id, _)| *id));
            for (id, _) in &mut photos {
                *id = Some(view.current(id)?)
                    .filter(|id| !listed.contains(id))
                    .unwrap_or(*id);
            }
        }
        query.set_safety(&photos);
        Ok(query)
    });
    resolved.await
}

/// Whether the backup's folder is known not to be on the disk of another device. `is_here` says whether the folder is
/// on this device's disk, and `theirs` is what the other device has recorded.
///
/// A folder that is not on this device's disk may be a network share of the other PC. A photo on that PC and in the
/// backup would then be on one disk. So the answer is no until that PC has recorded otherwise.
/// The answer stays no if that PC never sees the folder.
fn is_apart_from_other(
    address: &str,
    is_here: Option<bool>,
    theirs: Option<&BackupFolder>,
) -> bool {
    // The other device may know the folder by another path. So if this device has seen the folder, the addresses need
    // not match.
    let is_about_backup = |theirs: &BackupFolder| is_here.is_some() || theirs.address == address;
    is_here == Some(true)
        || theirs.is_some_and(|theirs| is_about_backup(theirs) && !theirs.is_on_own_disk)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_may_be_a_share_of_the_other_pc_until_that_pc_says_otherwise() {
        for (is_here, theirs, expected) in [
            (Some(true), None, true),
            (Some(false), None, false),
            (Some(false), Some(("file:///other", true)), false),
            (Some(false), Some(("file:///other", false)), true),
            (None, Some(("file:///other", false)), false),
            (None, Some(("file:///backup", false)), true),
        ] {
            let folder = theirs.map(|(address, is_on_own_disk)| BackupFolder {
                address: address.to_owned(),
                is_on_own_disk,
            });
            assert_eq!(
                is_apart_from_other("file:///backup", is_here, folder.as_ref()),
                expected,
                "{is_here:?}, {theirs:?}"
            );
        }
    }
}
