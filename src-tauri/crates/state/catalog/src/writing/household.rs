//! The household's members and settings.

use std::collections::BTreeMap;

use kinfolio_chain::edit::Change as MemberChange;
use kinfolio_chain::{DeviceId, Epoch, EpochAuthor, Height, Member, Role};
use kinfolio_edits::cloud_link::{CloudLinkId, CloudLinks, Step};
use kinfolio_edits::folder_in_place::{FolderLog, FolderRecord};
use kinfolio_edits::merge::{Author, Stamp};
use kinfolio_edits::own_place::PlaceLog;
use kinfolio_edits::payload::BackupFolder;
use kinfolio_edits::settings::{Settings, SettingsChange};

use super::Tables;
use crate::household::{
    read_albums, read_members, read_or_default, read_settings, read_standings, read_writers,
};
use crate::storage::ReadableTable;
use crate::waiting_rows::{self, WaitingRow};
use crate::{
    ActionName, CatalogError, LabelRename, PausedAccess, Report, Standings, WaitingId, row, tables,
};

impl Tables<'_> {
    pub(crate) fn put_founders(&mut self, members: &[Member]) -> Result<(), CatalogError> {
        members
            .iter()
            .try_for_each(|member| self.put_member(member))
    }

    fn put_member(&mut self, member: &Member) -> Result<(), CatalogError> {
        // A backup that votes runs no program.
        if member.role != Role::Bucket {
            self.member_versions.join(member.id);
        }
        self.devices.insert(&member.id.0, member.name.as_str())?;
        self.members.insert(&member.id.0, ())?;
        Ok(())
    }

    pub(crate) fn epoch_begins(
        &mut self,
        epoch: &Epoch,
        height: Height,
    ) -> Result<(), CatalogError> {
        let before = self
            .forks
            .iter()?
            .next_back()
            .transpose()?
            .map_or(0, |(number, _)| number.value());
        self.forks.insert(before + 1, height.saturating_sub(1))?;
        if let EpochAuthor::Restored { member, .. } = &epoch.author_device {
            for device in read_members(&self.members)? {
                self.member_changes(&MemberChange::Remove { device })?;
            }
            self.put_member(member)?;
        }
        Ok(())
    }

    pub(crate) fn member_changes(&mut self, change: &MemberChange) -> Result<(), CatalogError> {
        match change {
            MemberChange::Join { member, .. } => self.put_member(member)?,
            MemberChange::Name { device, name } => {
                self.devices.insert(&device.0, name.as_str())?;
            }
            MemberChange::Role { .. } | MemberChange::RecoveryKey(_) => {}
            MemberChange::Remove { device } => {
                self.members.remove(&device.0)?;
                self.member_versions.remove(*device);
                let mut settings = read_settings(&self.settings)?;
                if settings.forget(*device) {
                    self.write_settings(&settings)?;
                }
            }
        }
        Ok(())
    }

    pub(super) fn write_settings(&mut self, settings: &Settings) -> Result<(), CatalogError> {
        self.put_row(tables::SETTINGS_KEY, settings)
    }

    /// A row of the table of settings.
    pub(crate) fn row<T: Default + serde::de::DeserializeOwned>(
        &self,
        key: &str,
    ) -> Result<T, CatalogError> {
        read_or_default(&self.settings, key)
    }

    pub(crate) fn put_row(
        &mut self,
        key: &str,
        value: &impl serde::Serialize,
    ) -> Result<(), CatalogError> {
        self.settings
            .insert(key, row::encode(value, "settings")?.as_slice())?;
        Ok(())
    }

    pub(crate) fn change_places(
        &mut self,
        change: impl FnOnce(&mut PlaceLog),
    ) -> Result<(), CatalogError> {
        let mut log = read_or_default(&self.settings, tables::PLACE_LOG_KEY)?;
        change(&mut log);
        self.put_row(tables::PLACE_LOG_KEY, &log)?;
        self.put_row(tables::PLACES_KEY, &log.places(|_| true))
    }

    pub(crate) fn put_backup_folder(
        &mut self,
        device: DeviceId,
        folder: BackupFolder,
    ) -> Result<(), CatalogError> {
        let mut folders: BTreeMap<_, _> = read_or_default(&self.settings, tables::FOLDERS_KEY)?;
        folders.insert(device.0, folder);
        self.put_row(tables::FOLDERS_KEY, &folders)
    }

    pub(crate) fn put_folder_in_place(
        &mut self,
        device: DeviceId,
        record: FolderRecord,
        taken_from: Option<DeviceId>,
    ) -> Result<(), CatalogError> {
        let mut log: FolderLog = read_or_default(&self.settings, tables::IN_PLACE_KEY)?;
        log.write(device, record, taken_from);
        self.put_row(tables::IN_PLACE_KEY, &log)
    }

    pub(crate) fn put_report(&mut self, by: DeviceId, report: Report) -> Result<(), CatalogError> {
        let mut standings: Standings = read_or_default(&self.settings, tables::STANDINGS_KEY)?;
        standings.add(by, report);
        self.put_row(tables::STANDINGS_KEY, &standings)
    }

    /// The reports about devices that count.
    pub(crate) fn standings(&self) -> Result<Standings, CatalogError> {
        read_standings(&self.settings, &self.members, &self.devices, Vec::new())
    }

    /// The renames and removals of labels that were not undone.
    pub(crate) fn renames(&self) -> Result<Vec<(Stamp, LabelRename)>, CatalogError> {
        let moves = self.labels.moves_above(0)?.into_iter();
        Ok(moves.map(|(_, by, rename)| (by, rename)).collect())
    }

    pub(crate) fn change_paused(
        &mut self,
        change: impl FnOnce(&mut PausedAccess),
    ) -> Result<(), CatalogError> {
        let mut paused = read_or_default(&self.settings, tables::PAUSED_ACCESS_KEY)?;
        change(&mut paused);
        self.put_row(tables::PAUSED_ACCESS_KEY, &paused)
    }

    pub(crate) fn put_cloud_link(
        &mut self,
        by: DeviceId,
        id: CloudLinkId,
        step: Step,
    ) -> Result<(), CatalogError> {
        let mut links: CloudLinks = read_or_default(&self.settings, tables::CLOUD_LINKS_KEY)?;
        links.apply(by, id, step);
        self.put_row(tables::CLOUD_LINKS_KEY, &links)
    }

    pub(crate) fn put_waiting_change(
        &mut self,
        id: WaitingId,
        row: &WaitingRow,
    ) -> Result<(), CatalogError> {
        self.put_row(&waiting_rows::key(id), row)
    }

    pub(crate) fn take_waiting(&mut self, id: WaitingId) -> Result<(), CatalogError> {
        Ok(self.settings.remove(&waiting_rows::key(id))?)
    }

    /// What waits of an action must not be applied after that was undone.
    pub(crate) fn discard_waiting_of(&mut self, name: ActionName) -> Result<(), CatalogError> {
        for (id, row) in waiting_rows::rows(&self.settings)? {
            if row.by.edit().device == name.device && row.action == Some(name.action.0) {
                self.take_waiting(id)?;
            }
        }
        Ok(())
    }

    /// Applies a change of the settings and records its author. If it replaced a value that the author had not seen,
    /// the conflict can then be reported.
    pub(crate) fn put_settings(
        &mut self,
        author: &Author,
        mut change: SettingsChange,
    ) -> Result<(), CatalogError> {
        let has_labels = !change.albums.is_empty() || !change.birthdays.is_empty();
        let renames = if has_labels {
            self.renames()?
        } else {
            Vec::new()
        };
        if !change.albums.is_empty() {
            let mut albums = read_albums(&self.settings)?;
            albums.write(author, std::mem::take(&mut change.albums), &renames);
            self.put_row(tables::ALBUMS_KEY, &albums)?;
        }
        let mut writers = read_writers(&self.settings)?;
        writers.write(author, &mut change);
        self.put_row(tables::WRITERS_KEY, &writers)?;
        let mut settings = read_settings(&self.settings)?;
        settings
            .birthdays
            .write(author, std::mem::take(&mut change.birthdays), &renames);
        settings.apply(change);
        self.write_settings(&settings)
    }
}
