//! Locations of originals, as devices have reported them: results of their scrubs, later downloads, dropped
//! originals, and the content of the backup.

mod backups;

use std::collections::BTreeMap;

use kinfolio_chain::{DeviceId, Height};
use kinfolio_edits::ids::FileHash;
use kinfolio_metadata::{Kind, WallTime};

use crate::household::read_members;
use crate::row::PhotoRow;
use crate::storage::{ReadTable, ReadableTable};
use crate::tables::{Device, Id};
use crate::whole_photos::{ReadWholePhotos, parts};
use crate::{CatalogError, Snapshot, household, row, tables};

/// An original that is not purged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ListedOriginal {
    /// Its id.
    pub id: FileHash,
    /// Whether its photo is in the trash.
    pub is_trashed: bool,
    /// Whether it is a photo or a video.
    pub is_media: bool,
    /// The file that is shown for it, if it is one of several files or versions that belong together.
    pub whole_photo: Option<FileHash>,
}

/// The copies of an original that devices have verified, each with the time of that in Unix milliseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecordedCopies {
    /// On devices.
    pub devices: Vec<(DeviceId, i64)>,
    /// In backups, by name.
    pub backups: Vec<(String, i64)>,
    /// The devices that read it from a person's own folder. Those files are no copies.
    pub in_place: Vec<DeviceId>,
    /// Another version that has its picture and all its parts, is kept somewhere, and is preferred to this one. That is
    /// the current version if possible, and otherwise the latest. If this one is nowhere and there is no such version,
    /// it is one with an edited or an earlier picture.
    pub substitute: Option<FileHash>,
}

impl RecordedCopies {
    /// Whether no device has it and none has to get it, because another version takes its place. Usually it was a file
    /// in place that another program has overwritten.
    pub fn is_needless(&self) -> bool {
        self.substitute.is_some() && self.devices.is_empty() && self.in_place.is_empty()
    }

    /// Whether a device, a file in place or a backup has it.
    pub fn is_anywhere(&self) -> bool {
        !(self.devices.is_empty() && self.in_place.is_empty() && self.backups.is_empty())
    }
}

/// How well an original is protected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Safety {
    /// It has verified copies on two devices, or on a device and in a backup on another file system.
    Safe,
    /// One broken disk or lost backup would be its end.
    OneCopy,
    /// No copy is known, and no file in place.
    Lost,
}

/// The details that decide whether a device keeps an original, and its other locations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CopyLocations {
    /// Whether the photo is a favourite.
    pub favorite: bool,
    /// When it was taken.
    pub taken_at: WallTime,
    /// The time of the block that added it, in Unix milliseconds. `None` while it is pending.
    pub added_ms: Option<i64>,
    /// Whether its original was deleted on all devices.
    pub purged: bool,
    /// Whether the requested device is known to hold it.
    pub held: bool,
    /// Whether another member, or the household's backup, is known to hold it.
    pub held_elsewhere: bool,
    /// Whether the requested device reads it from a person's own folder.
    pub in_place: bool,
    /// [`RecordedCopies::is_needless`]
    pub is_needless: bool,
}

/// Originals that were purged at one height and may still be in a backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leftovers {
    /// The height of the purge.
    pub since: Height,
    /// The originals, each with its generation, see [`Snapshot::generation`].
    pub originals: Vec<(FileHash, Height)>,
}

/// The tables that record where originals are.
pub(super) struct Copies<V, A, H, S> {
    pub(super) verified: V,
    pub(super) absent: A,
    pub(super) held: H,
    pub(super) stored: S,
}

/// The same tables, opened for reading.
type Read = Copies<
    ReadTable<(Device, u64), (u64, i64)>,
    ReadTable<(Device, Id), bool>,
    ReadTable<(Device, Id), i64>,
    ReadTable<(Id, &'static str), i64>,
>;

impl<V, A, H, S> Copies<V, A, H, S>
where
    V: ReadableTable<(Device, u64), (u64, i64)>,
    A: ReadableTable<(Device, Id), bool>,
    H: ReadableTable<(Device, Id), i64>,
    S: ReadableTable<(Id, &'static str), i64>,
{
    /// When the original of `photo` was last verified on `device`, in Unix milliseconds; `None` if it is not known to
    /// be there.
    pub(super) fn on(
        &self,
        device: DeviceId,
        id: &FileHash,
        photo: &PhotoRow,
    ) -> Result<Option<i64>, CatalogError> {
        let device = &device.0;
        if photo.purged.is_some() || self.absent.get((device, &id.0))?.is_some() {
            return Ok(None);
        }
        let block = photo.added.height;
        let is_author = photo.added.edit().device.0 == *device;
        let added = is_author.then_some(photo.added_ms.unwrap_or(0));
        let reported = self
            .verified
            .range((device, 0)..=(device, block))?
            .next_back()
            .transpose()?;
        let reported = reported.and_then(|(first, found)| {
            let (last, verified_ms) = found.value();
            let (_, first) = first.value();
            // Downloaded originals were hashed at that time, and added ones when they were added.
            let hashed_ms = added.filter(|_| first > 0).unwrap_or(verified_ms);
            (last >= block).then_some(hashed_ms)
        });
        let held = self.held.get((device, &id.0))?.map(|held| held.value());
        Ok(reported.or(added).max(held))
    }

    fn of(
        &self,
        id: &FileHash,
        photo: &PhotoRow,
        devices: &[DeviceId],
    ) -> Result<RecordedCopies, CatalogError> {
        let mut copies = RecordedCopies {
            devices: Vec::new(),
            backups: stored_in(&self.stored, id)?,
            in_place: Vec::new(),
            substitute: None,
        };
        for &device in devices {
            match self.on(device, id, photo)? {
                Some(verified_ms) => copies.devices.push((device, verified_ms)),
                None if self.is_in_place(device, id)? => copies.in_place.push(device),
                None => {}
            }
        }
        Ok(copies)
    }

    fn is_in_place(&self, device: DeviceId, id: &FileHash) -> Result<bool, CatalogError> {
        let absent = self.absent.get((&device.0, &id.0))?;
        Ok(absent.is_some_and(|is_in_place| is_in_place.value()))
    }

    /// Whether a member other than `device`, or the backup, is known to hold the original.
    pub(super) fn elsewhere(
        &self,
        device: DeviceId,
        id: &FileHash,
        photo: &PhotoRow,
        members: &[DeviceId],
        backup: Option<&str>,
    ) -> Result<bool, CatalogError> {
        let copies = self.of(id, photo, members)?;
        Ok(copies.devices.iter().any(|(other, _)| *other != device)
            || copies
                .backups
                .iter()
                .any(|(name, _)| Some(name.as_str()) == backup))
    }
}

/// The backups that are known to hold an original, by address, each with the time of its last verification.
pub(super) fn stored_in(
    table: &impl ReadableTable<(Id, &'static str), i64>,
    id: &FileHash,
) -> Result<Vec<(String, i64)>, CatalogError> {
    let mut backups = Vec::new();
    for row in table.range((&id.0, "")..)? {
        let (key, verified_ms) = row?;
        let (found, backup) = key.value();
        if *found != id.0 {
            break;
        }
        backups.push((backup.into_owned(), verified_ms.value()));
    }
    Ok(backups)
}

/// Methods fail only if the file cannot be read.
impl Snapshot {
    /// The backups that hold the photo's original, by address, each with the time when its copy was last verified, in
    /// Unix milliseconds.
    pub fn stored(&self, id: &FileHash) -> Result<Vec<(String, i64)>, CatalogError> {
        stored_in(&self.transaction.open_table(tables::STORED)?, id)
    }

    /// Number of originals on each of the disks used in rotation at this backup's address. The first disk has that
    /// address as its name; the others add `#` and an id. Reads the records of all backups.
    pub fn stored_at(&self, address: &str) -> Result<BTreeMap<String, u64>, CatalogError> {
        let mut counts = self.stored_by_backup()?;
        counts.retain(|name, _| {
            let rest = name.strip_prefix(address);
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('#'))
        });
        Ok(counts)
    }

    /// Number of originals in each backup and on each backup disk, by name. Reads all their records.
    pub fn stored_by_backup(&self) -> Result<BTreeMap<String, u64>, CatalogError> {
        let mut counts = BTreeMap::new();
        for row in self.transaction.open_table(tables::STORED)?.iter()? {
            let key = row?.0;
            let (_, backup) = key.value();
            match counts.get_mut(&*backup) {
                Some(count) => *count += 1,
                None => drop(counts.insert(backup.into_owned(), 1)),
            }
        }
        Ok(counts)
    }

    /// Which of `devices` hold the photo's original, each with the time when it was last verified there, in Unix
    /// milliseconds. For a copy that was not checked yet, this is the time when its device added it. Empty if the
    /// photo is unknown or was purged.
    pub fn holders(
        &self,
        id: &FileHash,
        devices: &[DeviceId],
    ) -> Result<Vec<(DeviceId, i64)>, CatalogError> {
        Ok(self.recorded_copies(id, devices)?.devices)
    }

    /// The copies of an original on these devices and in all backups. There are none if it is unknown or purged.
    pub fn recorded_copies(
        &self,
        id: &FileHash,
        devices: &[DeviceId],
    ) -> Result<RecordedCopies, CatalogError> {
        match self.row(id)? {
            Some(photo) => self.copies_of(&self.copies()?, id, &photo, devices),
            None => Ok(RecordedCopies::default()),
        }
    }

    fn copies_of(
        &self,
        copies: &Read,
        id: &FileHash,
        photo: &PhotoRow,
        devices: &[DeviceId],
    ) -> Result<RecordedCopies, CatalogError> {
        let mut found = copies.of(id, photo, devices)?;
        if photo.version.current.is_none() && photo.lineage.versions.is_empty() {
            return Ok(found);
        }
        let latest_first = self.versions(id)?.into_iter().rev();
        let mut with_other_picture = None;
        for other in [self.current(id)?].into_iter().chain(latest_first) {
            let row = self.row(&other)?.ok_or(CatalogError::Row("versions"))?;
            if row.purged.is_some() || !copies.of(&other, &row, devices)?.is_anywhere() {
                continue;
            }
            if row.version.has_all_of(&photo.version) {
                found.substitute = Some(other).filter(|other| other != id);
                return Ok(found);
            }
            if !row.version.has_picture_of(&photo.version) {
                with_other_picture.get_or_insert(other);
            }
        }
        found.substitute = with_other_picture.filter(|_| !found.is_anywhere());
        Ok(found)
    }

    /// The [`recorded_copies`](Self::recorded_copies) on all members.
    pub fn copies_in_household(&self, id: &FileHash) -> Result<RecordedCopies, CatalogError> {
        let members = read_members(&self.transaction.open_table(tables::MEMBERS)?)?;
        self.recorded_copies(id, &members)
    }

    /// [`RecordedCopies::is_needless`]
    pub fn is_needless(&self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self.count_other_versions()? > 0 && self.copies_in_household(id)?.is_needless())
    }

    /// Visits every original that is neither purged nor needless, with its [`recorded_copies`](Self::recorded_copies).
    pub fn visit_copies(
        &self,
        devices: &[DeviceId],
        mut visit: impl FnMut(ListedOriginal, RecordedCopies),
    ) -> Result<(), CatalogError> {
        let copies = self.copies()?;
        let heads = self.transaction.open_table(tables::HEADS)?;
        let all_parts = self.transaction.open_table(tables::PARTS)?;
        for row in self.transaction.open_table(tables::PHOTOS)?.iter()? {
            let (id, photo) = row?;
            let id = FileHash(*id.value().1);
            let mut photo = row::decode::<PhotoRow>(photo.value(), "photos")?;
            if photo.purged.is_some() {
                continue;
            }
            let found = self.copies_of(&copies, &id, &photo, devices)?;
            if found.is_needless() {
                continue;
            }
            let current = photo.version.current.unwrap_or(id);
            if current != id {
                photo = self.row(&current)?.ok_or(CatalogError::Row("versions"))?;
            }
            let is_alone = photo.lineage.versions.is_empty()
                && heads.get(&id.0)?.is_none()
                && parts(&all_parts, &id)?.is_empty();
            let original = ListedOriginal {
                id,
                is_trashed: photo.annotations.trashed(),
                is_media: photo.kind() != Kind::File,
                whole_photo: if is_alone {
                    None
                } else {
                    Some(self.files_of_photo(&current)?[0])
                },
            };
            visit(original, found);
        }
        Ok(())
    }

    /// The earlier generations of an original that a backup may still hold.
    pub fn earlier_generations(&self, id: &FileHash) -> Result<Vec<Height>, CatalogError> {
        let mut purges = self.purges(id)?;
        purges.insert(0, 0);
        purges.pop();
        Ok(purges)
    }

    /// The details that decide whether `device` keeps these originals, and their other locations. In the order of the
    /// ids, without unknown ones.
    pub fn copy_locations(
        &self,
        ids: &[FileHash],
        device: DeviceId,
    ) -> Result<Vec<(FileHash, CopyLocations)>, CatalogError> {
        let members = read_members(&self.transaction.open_table(tables::MEMBERS)?)?;
        let settings = household::read_settings(&self.transaction.open_table(tables::SETTINGS)?)?;
        let backup = settings.backup.as_deref();
        let copies = self.copies()?;
        let mut found = Vec::with_capacity(ids.len());
        for id in ids {
            let Some(photo) = self.row_as_shown(id)? else {
                continue;
            };
            let copy_locations = CopyLocations {
                favorite: photo.annotations.favorite(),
                taken_at: photo.taken_at(),
                added_ms: photo.added_ms,
                purged: photo.purged.is_some(),
                held: copies.on(device, id, &photo)?.is_some(),
                held_elsewhere: copies.elsewhere(device, id, &photo, &members, backup)?,
                in_place: copies.is_in_place(device, id)?,
                is_needless: self.is_needless(id)?,
            };
            found.push((*id, copy_locations));
        }
        Ok(found)
    }

    /// Originals that `device` reported as missing and has not downloaded since.
    pub fn absent(&self, device: DeviceId) -> Result<Vec<FileHash>, CatalogError> {
        self.without_copy(device, false)
    }

    /// Originals that `device` reads from a person's own folders.
    pub fn in_place(&self, device: DeviceId) -> Result<Vec<FileHash>, CatalogError> {
        self.without_copy(device, true)
    }

    /// The devices that have ever reported an original as missing or in place, including those that were removed since.
    pub fn devices_without_copies(&self) -> Result<Vec<DeviceId>, CatalogError> {
        let absent = self.transaction.open_table(tables::ABSENT)?;
        let mut devices = Vec::new();
        let mut next = Some(0_u128);
        while let Some(from) = next.map(u128::to_be_bytes)
            && let Some(row) = absent.range((&from, &[0; 32])..)?.next()
        {
            let device = *row?.0.value().0;
            devices.push(DeviceId(device));
            next = u128::from_be_bytes(device).checked_add(1);
        }
        Ok(devices)
    }

    /// Whether an original is one of [`Snapshot::in_place`].
    pub fn is_in_place(&self, device: DeviceId, id: &FileHash) -> Result<bool, CatalogError> {
        self.copies()?.is_in_place(device, id)
    }

    fn without_copy(
        &self,
        device: DeviceId,
        in_place: bool,
    ) -> Result<Vec<FileHash>, CatalogError> {
        let absent = self.transaction.open_table(tables::ABSENT)?;
        let mut ids = Vec::new();
        for row in absent.range((&device.0, &[0; 32])..=(&device.0, &[255; 32]))? {
            let (key, is_in_place) = row?;
            ids.extend((is_in_place.value() == in_place).then(|| FileHash(*key.value().1)));
        }
        Ok(ids)
    }

    /// Photos that were purged above a height (`None`: all), by height.
    pub fn purged_since(&self, height: Option<Height>) -> Result<Vec<FileHash>, CatalogError> {
        let purged = self.transaction.open_table(tables::PURGED)?;
        let from = height.map_or(0, |height| height.saturating_add(1));
        let mut ids = Vec::new();
        for row in purged.range((from, &[0; 32])..)? {
            ids.push(FileHash(*row?.0.value().1));
        }
        Ok(ids)
    }

    /// Whether any photo is purged.
    pub fn has_purged_any(&self) -> Result<bool, CatalogError> {
        Ok(self
            .transaction
            .open_table(tables::PURGED)?
            .iter()?
            .next()
            .is_some())
    }

    fn copies(&self) -> Result<Read, CatalogError> {
        Ok(Copies {
            verified: self.transaction.open_table(tables::VERIFIED)?,
            absent: self.transaction.open_table(tables::ABSENT)?,
            held: self.transaction.open_table(tables::HELD)?,
            stored: self.transaction.open_table(tables::STORED)?,
        })
    }
}
