//! Reads of the household's members and settings.

use std::collections::BTreeMap;

use kinfolio_chain::DeviceId;
use kinfolio_edits::album::{AlbumLog, LinkHash};
use kinfolio_edits::cloud_link::{CloudLink, CloudLinks};
use kinfolio_edits::folder_in_place::FolderLog;
use kinfolio_edits::own_place::OwnPlace;
use kinfolio_edits::payload::BackupFolder;
use kinfolio_edits::settings::{SettingConflict, Settings, TokenHash};

use crate::household::{read_albums, read_or_default, read_settings, read_standings, read_writers};
use crate::{CatalogError, MemberVersions, PausedAccess, Report, Snapshot, Standings, tables};

/// Methods fail only if the file cannot be read.
impl Snapshot {
    /// The household's settings.
    pub fn settings(&self) -> Result<Settings, CatalogError> {
        read_settings(&self.transaction.open_table(tables::SETTINGS)?)
    }

    /// The folder in which each device has last found the backup.
    pub fn backup_folders(&self) -> Result<BTreeMap<[u8; 16], BackupFolder>, CatalogError> {
        read_or_default(
            &self.transaction.open_table(tables::SETTINGS)?,
            tables::FOLDERS_KEY,
        )
    }

    /// The folders in place of all devices.
    pub fn folders_in_place(&self) -> Result<FolderLog, CatalogError> {
        read_or_default(
            &self.transaction.open_table(tables::SETTINGS)?,
            tables::IN_PLACE_KEY,
        )
    }

    /// The household's own places, the smallest first.
    pub fn own_places(&self) -> Result<Vec<OwnPlace>, CatalogError> {
        read_or_default(
            &self.transaction.open_table(tables::SETTINGS)?,
            tables::PLACES_KEY,
        )
    }

    pub(crate) fn album_log(&self) -> Result<AlbumLog, CatalogError> {
        read_albums(&self.transaction.open_table(tables::SETTINGS)?)
    }

    /// When the next link or token expires of which the ledger does not know that yet, in Unix milliseconds.
    pub fn next_expiry_ms(&self) -> Result<Option<i64>, CatalogError> {
        let table = self.transaction.open_table(tables::SETTINGS)?;
        read_or_default(&table, tables::NEXT_EXPIRY_KEY)
    }

    /// The hashes of all links that are not revoked, also of those whose albums were removed.
    pub fn link_hashes(&self) -> Result<Vec<LinkHash>, CatalogError> {
        Ok(self.album_log()?.links().map(|(hash, _)| *hash).collect())
    }

    /// The links that may still have files in a cloud, the oldest first.
    pub fn cloud_links(&self) -> Result<Vec<CloudLink>, CatalogError> {
        let table = self.transaction.open_table(tables::SETTINGS)?;
        let links: CloudLinks = read_or_default(&table, tables::CLOUD_LINKS_KEY)?;
        Ok(links.into_list())
    }

    /// What restores have closed, and nobody has opened since.
    pub fn paused_access(&self) -> Result<PausedAccess, CatalogError> {
        let table = self.transaction.open_table(tables::SETTINGS)?;
        read_or_default(&table, tables::PAUSED_ACCESS_KEY)
    }

    /// The reports about devices that count.
    pub fn standings(&self) -> Result<Standings, CatalogError> {
        self.standings_with(Vec::new())
    }

    /// The same, if the ledger also had these reports, each with its author.
    pub fn standings_with(
        &self,
        further: Vec<(DeviceId, Report)>,
    ) -> Result<Standings, CatalogError> {
        read_standings(
            &self.transaction.open_table(tables::SETTINGS)?,
            &self.transaction.open_table(tables::MEMBERS)?,
            &self.transaction.open_table(tables::DEVICES)?,
            further,
        )
    }

    /// The tokens that were made on a device, with their names.
    pub fn tokens_made_on(
        &self,
        device: DeviceId,
    ) -> Result<Vec<(String, TokenHash)>, CatalogError> {
        let makers = read_writers(&self.transaction.open_table(tables::SETTINGS)?)?.tokens;
        let tokens = self.settings()?.tokens.into_iter();
        let own = tokens.filter(|(hash, _)| makers.get(hash) == Some(&device.0));
        Ok(own.map(|(hash, token)| (token.name, hash)).collect())
    }

    /// The links that were made on a device, with the names that their albums had then. Those of removed albums are
    /// included, because an undo brings them back.
    pub fn links_made_on(&self, device: DeviceId) -> Result<Vec<(String, LinkHash)>, CatalogError> {
        Ok(self.album_log()?.links_made_on(device))
    }

    /// Settings that two devices changed without knowing of each other's change.
    pub fn setting_conflicts(&self) -> Result<Vec<SettingConflict>, CatalogError> {
        let settings = self.transaction.open_table(tables::SETTINGS)?;
        Ok(read_writers(&settings)?.conflicts())
    }

    /// Which version each member runs.
    pub fn member_versions(&self) -> Result<MemberVersions, CatalogError> {
        let settings = self.transaction.open_table(tables::SETTINGS)?;
        read_or_default(&settings, tables::MEMBER_VERSIONS_KEY)
    }
}
