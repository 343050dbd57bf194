//! The tables that record where originals are.

use kinfolio_chain::{DeviceId, Height};
use kinfolio_edits::ids::FileHash;

use super::Tables;
use crate::CatalogError;
use crate::copies::stored_in;
use crate::household::read_members;
use crate::household::read_settings;
use crate::row::PhotoRow;
use crate::state::Verified;
use crate::storage::ReadableTable;

impl Tables<'_> {
    /// Records that these originals were verified in a backup at that time, in Unix milliseconds.
    pub(crate) fn put_stored(
        &mut self,
        backup: &str,
        originals: &[FileHash],
        verified_ms: i64,
    ) -> Result<(), CatalogError> {
        for id in originals {
            self.copies.stored.insert((&id.0, backup), verified_ms)?;
        }
        Ok(())
    }

    /// Records that a backup may still hold an original that was purged at that height.
    pub(crate) fn put_leftover(
        &mut self,
        backup: &str,
        id: &FileHash,
        generation: Height,
        height: Height,
    ) -> Result<(), CatalogError> {
        self.leftovers.insert((backup, &id.0, generation), height)?;
        Ok(())
    }

    /// Removes that record, unless it was made after `seen`.
    pub(crate) fn take_leftover(
        &mut self,
        backup: &str,
        id: &FileHash,
        generation: Height,
        seen: Height,
    ) -> Result<(), CatalogError> {
        let key = (backup, &id.0, generation);
        let since = self.leftovers.get(key)?.map(|since| since.value());
        if since.is_some_and(|since| since <= seen) {
            self.leftovers.remove(key)?;
        }
        Ok(())
    }

    /// Records that a backup's copy of an original is missing or damaged. Does nothing if no copy is known.
    pub(crate) fn take_stored(&mut self, backup: &str, id: &FileHash) -> Result<(), CatalogError> {
        let key = (&id.0, backup);
        if self.copies.stored.get(key)?.is_some() {
            self.copies.stored.remove(key)?;
            let before = self.losses.get(key)?.map_or(0, |times| times.value());
            self.losses.insert(key, before + 1)?;
        }
        Ok(())
    }

    /// Records the result of a device's check of its originals.
    pub(crate) fn put_verified(
        &mut self,
        device: DeviceId,
        found: &Verified,
    ) -> Result<(), CatalogError> {
        let device = &device.0;
        let copies = &mut self.copies;
        if found.from == 0 && !found.more {
            let all = (device, &[0; 32])..=(device, &[255; 32]);
            copies.absent.remove_range(all.clone())?;
            copies.held.remove_range(all)?;
            copies
                .verified
                .remove_range((device, 0)..=(device, u64::MAX))?;
        }
        if !found.more {
            let row = (found.height, found.verified_ms);
            copies.verified.insert((device, found.from), row)?;
        }
        for id in &found.missing {
            copies.absent.insert((device, &id.0), false)?;
        }
        Ok(())
    }

    /// Records that a device downloaded and hashed an original at that time, in Unix milliseconds.
    pub(crate) fn put_held(
        &mut self,
        device: DeviceId,
        id: &FileHash,
        verified_ms: i64,
    ) -> Result<(), CatalogError> {
        self.copies.absent.remove((&device.0, &id.0))?;
        self.copies.held.insert((&device.0, &id.0), verified_ms)?;
        Ok(())
    }

    /// Records that a device no longer holds an original, unless it has the last known copy.
    pub(crate) fn put_dropped(
        &mut self,
        device: DeviceId,
        id: &FileHash,
        photo: &PhotoRow,
    ) -> Result<(), CatalogError> {
        let members = read_members(&self.members)?;
        let backup = read_settings(&self.settings)?.backup;
        let backup = backup.as_deref();
        if self.copies.elsewhere(device, id, photo, &members, backup)? {
            self.put_absent(device, id, false)?;
        }
        Ok(())
    }

    /// Records that a device has no good copy of an original, whether or not there are others.
    pub(crate) fn put_absent(
        &mut self,
        device: DeviceId,
        id: &FileHash,
        is_in_place: bool,
    ) -> Result<(), CatalogError> {
        self.copies.held.remove((&device.0, &id.0))?;
        self.copies.absent.insert((&device.0, &id.0), is_in_place)?;
        Ok(())
    }

    /// The members that have no copy of an original, or are free to drop theirs.
    pub(crate) fn members_without(
        &self,
        id: &FileHash,
        photo: &PhotoRow,
    ) -> Result<Vec<[u8; 16]>, CatalogError> {
        let settings = read_settings(&self.settings)?;
        let mut without = Vec::new();
        for device in read_members(&self.members)? {
            if settings.placement(device) != crate::Placement::All
                || self.copies.on(device, id, photo)?.is_none()
            {
                without.push(device.0);
            }
        }
        Ok(without)
    }

    /// Records that a photo was purged at that height. Removes the records of its copies on devices, and marks the
    /// copies of this generation in backups for deletion.
    pub(crate) fn put_purged(
        &mut self,
        height: Height,
        id: &FileHash,
        generation: Height,
    ) -> Result<(), CatalogError> {
        // The configured backup may be receiving an upload that is not recorded yet.
        let mut backups: Vec<_> = read_settings(&self.settings)?.backup.into_iter().collect();
        for (backup, _) in stored_in(&self.copies.stored, id)? {
            self.copies.stored.remove((&id.0, backup.as_str()))?;
            backups.push(backup);
        }
        for backup in backups {
            self.put_leftover(&backup, id, generation, height)?;
        }
        for device in read_members(&self.members)? {
            self.copies.held.remove((&device.0, &id.0))?;
            self.copies.absent.remove((&device.0, &id.0))?;
        }
        self.purged.insert((height, &id.0), ())?;
        Ok(())
    }

    /// Removes the record that a photo was purged at that height, because its file was added again.
    pub(crate) fn take_purged(
        &mut self,
        height: Height,
        id: &FileHash,
    ) -> Result<(), CatalogError> {
        self.purged.remove((height, &id.0))?;
        Ok(())
    }
}
