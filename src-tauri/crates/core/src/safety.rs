//! The one answer to "is this photo safe?". Everything that reassures someone or lets go of a copy asks
//! [`Places::copies`] for one original, or [`Places::visit`] for all.

use std::collections::{BTreeMap, HashMap};

use kinfolio_catalog::{BackupFolder, ListedOriginal, PhotoId, RecordedCopies, View};
use kinfolio_node::DeviceId;
use kinfolio_photos::original_check;
use kinfolio_search::Query;

use crate::Core;
use crate::backup_name::address_of;
use crate::error::Result;
use crate::settings::settings;

pub use kinfolio_catalog::Safety;

/// The places in which a copy counts at this moment.
pub struct Places {
    core: Core,
    here: DeviceId,
    /// A restored device assumes that the other members are lost, and has not recorded its own copies yet.
    is_restored: bool,
    devices: Vec<DeviceId>,
    /// The addresses of the backup, each with whether it is on this device's disk, if that is known.
    backups: Vec<(String, Option<bool>)>,
    /// What the devices have recorded about the backup's folder.
    folders: BTreeMap<[u8; 16], BackupFolder>,
}

/// The verified copies of an original, each with the time of its last check in Unix milliseconds.
#[derive(Clone, Debug)]
pub struct Copies {
    /// By device.
    pub devices: Vec<(DeviceId, i64)>,
    /// By the name of the backup or its disk.
    pub backups: Vec<(String, i64)>,
    /// The devices that read the original from a person's own folder. Such a file keeps it from being lost, but it can
    /// vanish at any time, so it is no copy.
    pub in_place: Vec<DeviceId>,
    /// What they amount to.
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
    /// Those of `one_copy` that were left in place on some device.
    pub in_place: u64,
    /// The others of `one_copy` that are on this device.
    pub only_here: u64,
    /// See [`Safety::Lost`].
    pub lost: u64,
    /// Those of `one_copy` that are no photos or videos.
    pub other_files: u64,
    /// Those of `other_files` that were left in place.
    pub other_files_in_place: u64,
}

/// How safe an original is, from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Risk {
    None,
    OnlyElsewhere,
    OnlyHere,
    InPlace,
    Lost,
}

/// Adds up [`SafetyCounts`] from single originals.
#[derive(Default)]
pub(crate) struct SafetyCounter {
    counts: SafetyCounts,
    /// For files that belong together: the worst risk so far, and whether one is a photo or video.
    items: HashMap<PhotoId, (Risk, bool)>,
}

impl Places {
    /// The current members and backups.
    pub fn of(core: &Core) -> Self {
        let (status, is_restored) = (core.node().status(), core.node().is_restored());
        let members = status.members.iter().map(|member| member.id);
        let addresses = [core.backup_place().address(), settings(core).bucket]
            .into_iter()
            .flatten();
        let backups = addresses.map(|address| {
            let is_on_own_disk = match address.starts_with("file:") {
                true => core.backup_place().is_on_own_disk(&address),
                false => Some(false),
            };
            (address, is_on_own_disk)
        });
        Self {
            core: core.clone(),
            here: status.device.id,
            is_restored,
            devices: members.filter(|_| !is_restored).collect(),
            backups: backups.collect(),
            // A catalogue that cannot be read fails each question about copies, too.
            folders: core.shown().view().backup_folders().unwrap_or_default(),
        }
    }

    /// Also counts the earlier devices of a restored household, which are members until its first change.
    pub fn with_all_members(self) -> Self {
        let members = self.core.node().status().members;
        Self {
            devices: members.iter().map(|member| member.id).collect(),
            ..self
        }
    }

    /// The copies of one original. What the records say about this device is compared with its disk.
    pub fn copies(&self, view: &View, id: &PhotoId) -> Result<Copies> {
        let mut recorded = view.recorded_copies(id, &self.devices)?;
        let Some(photo) = view.photo(id)?.filter(|photo| !photo.purged) else {
            return Ok(self.judge(id, recorded));
        };
        let originals = &self.core.originals().stored();
        let is_here = originals.len(id).ok().flatten() == Some(photo.size);
        if !is_here
            && recorded
                .devices
                .extract_if(.., |(device, _)| *device == self.here)
                .count()
                > 0
        {
            self.core.suspect_copies().here(*id);
        }
        let copies = self.judge(id, recorded.clone());
        // The file has just come back, or it is the damaged one that was recorded as lost.
        if is_here
            && copies.count() == 0
            && original_check::inspect(originals, *id, photo.size).is_none()
        {
            recorded
                .devices
                .push((self.here, kinfolio_environment::now_ms()));
            return Ok(self.judge(id, recorded));
        }
        Ok(copies)
    }

    /// Whether the library has this photo, and its original is nowhere.
    pub fn is_lost(&self, view: &View, id: &PhotoId) -> Result<bool> {
        Ok(view.contains_unpurged(id)? && self.copies(view, id)?.safety == Safety::Lost)
    }

    /// Whether the library has this photo and no copy of it, so that anyone who has the file should send it.
    pub fn lacks_copy(&self, view: &View, id: &PhotoId) -> Result<bool> {
        Ok(view.contains_unpurged(id)? && self.copies(view, id)?.count() == 0)
    }

    /// Visits the copies of every original by the records alone.
    pub fn visit(&self, view: &View, mut visit: impl FnMut(ListedOriginal, Copies)) -> Result<()> {
        Ok(view.visit_copies(&self.devices, |original, recorded| {
            visit(original, self.judge(&original.id, recorded));
        })?)
    }

    /// Whether a backup is known not to be on a device's disk. `is_here` says whether it is on this device's.
    fn is_apart(&self, device: DeviceId, address: &str, is_here: Option<bool>) -> bool {
        if device == self.here || !address.starts_with("file:") {
            return is_here == Some(false);
        }
        is_apart_from_other(address, is_here, self.folders.get(&device.0))
    }

    fn judge(
        &self,
        id: &PhotoId,
        RecordedCopies {
            mut devices,
            buckets: mut backups,
            in_place,
        }: RecordedCopies,
    ) -> Copies {
        // It was hashed when it arrived.
        if self.is_restored && self.core.originals().holds(id) {
            devices.push((self.here, 0));
        }
        let backup = |name: &str| {
            self.backups
                .iter()
                .find(|(address, _)| address == address_of(name))
        };
        backups.retain(|(name, _)| backup(name).is_some());
        let is_apart = |device, name: &str| {
            backup(name).is_some_and(|(address, is_here)| self.is_apart(device, address, *is_here))
        };
        let safety = match devices[..] {
            [] if backups.is_empty() && in_place.is_empty() => Safety::Lost,
            [_, _, ..] => Safety::Safe,
            [(device, _)] if backups.iter().any(|(name, _)| is_apart(device, name)) => Safety::Safe,
            _ => Safety::OneCopy,
        };
        Copies {
            devices,
            backups,
            in_place,
            safety,
        }
    }
}

impl Copies {
    /// Their number. The backup counts once.
    pub fn count(&self) -> usize {
        self.devices.len() + usize::from(!self.backups.is_empty())
    }

    /// Whether this device has one.
    pub fn is_on(&self, device: DeviceId) -> bool {
        self.devices.iter().any(|(one, _)| *one == device)
    }

    /// When the copy in the backup with this name was checked, if it has one.
    pub fn in_backup(&self, name: &str) -> Option<i64> {
        self.backups
            .iter()
            .find(|(one, _)| one == name)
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
    pub(crate) fn add(&mut self, original: ListedOriginal, copies: &Copies, here: DeviceId) {
        let risk = match copies.safety {
            _ if original.is_trashed => return,
            Safety::Safe => Risk::None,
            Safety::Lost => Risk::Lost,
            Safety::OneCopy if !copies.in_place.is_empty() => Risk::InPlace,
            Safety::OneCopy if copies.is_on(here) => Risk::OnlyHere,
            Safety::OneCopy => Risk::OnlyElsewhere,
        };
        match original.item {
            Some(item) => {
                let (worst, is_media) = self.items.entry(item).or_insert((risk, false));
                *worst = risk.max(*worst);
                *is_media |= original.is_media;
            }
            None => self.counts.add(risk, original.is_media),
        }
    }

    pub(crate) fn finish(mut self) -> SafetyCounts {
        for (risk, is_media) in self.items.into_values() {
            self.counts.add(risk, is_media);
        }
        self.counts
    }
}

/// How many photos are safe. `None` until they are counted.
pub fn counts(core: &Core) -> Option<SafetyCounts> {
    core.copy_counts()
        .borrow()
        .as_ref()
        .map(|counts| counts.safety)
}

/// Answers `is:safe`, `is:only-copy` and `is:lost` in a query.
pub async fn resolve(core: &Core, mut query: Query) -> Result<Query> {
    if !query.asks_for_safety() {
        return Ok(query);
    }
    let places = Places::of(core);
    let resolved = core.read(move |view| {
        let mut photos = Vec::new();
        places.visit(view, |original, copies| {
            photos.push((original.id, copies.safety));
        })?;
        query.set_safety(&photos);
        Ok(query)
    });
    resolved.await
}

/// Whether a folder is known not to be on the disk of another device, by what that device has recorded.
fn is_apart_from_other(
    address: &str,
    is_here: Option<bool>,
    theirs: Option<&BackupFolder>,
) -> bool {
    // If this device knows the folder, it may have another path there.
    let is_about_it = |theirs: &BackupFolder| is_here.is_some() || theirs.address == address;
    is_here == Some(true)
        || theirs.is_some_and(|theirs| is_about_it(theirs) && !theirs.is_on_own_disk)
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
