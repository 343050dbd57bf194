//! Reads of the household's settings and feature levels.

use std::collections::BTreeMap;

use kinfolio_chain::DeviceId;
use kinfolio_edits::album::{AlbumLog, LinkHash};
use kinfolio_edits::level::{FeatureLevel, Levels};
use kinfolio_edits::own_place::OwnPlace;
use kinfolio_edits::payload::BackupFolder;
use kinfolio_edits::settings::{SettingConflict, Settings, TokenHash, Writers};
use serde::de::DeserializeOwned;

use crate::layers::ReadableTable;
use crate::{CatalogError, Snapshot, row, tables};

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

    /// The household's own places, the smallest first.
    pub fn own_places(&self) -> Result<Vec<OwnPlace>, CatalogError> {
        read_or_default(
            &self.transaction.open_table(tables::SETTINGS)?,
            tables::PLACES_KEY,
        )
    }

    pub(super) fn album_log(&self) -> Result<AlbumLog, CatalogError> {
        read_albums(&self.transaction.open_table(tables::SETTINGS)?)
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

    /// The reason why a version with this feature level would have written other rows for the same chain; `None` if
    /// it would not.
    pub(super) fn outdated_for(
        &self,
        supports: FeatureLevel,
    ) -> Result<Option<String>, CatalogError> {
        let meta = self.transaction.open_table(tables::META)?;
        let Some(written) = meta.get(tables::META_SUPPORTS)? else {
            return Ok(None);
        };
        let written = written.value();
        let now = u64::from(supports.0);
        let used = u64::from(self.levels()?.level().0);
        let same = written == now || (used <= written.min(now) && self.newer_edits()? == 0);
        Ok((!same).then(|| {
            format!("it was made by a version with feature level {written}; this version has level {now}")
        }))
    }

    /// The household's feature level, and the levels of its devices.
    pub fn levels(&self) -> Result<Levels, CatalogError> {
        read_levels(&self.transaction.open_table(tables::SETTINGS)?)
    }
}

/// The feature levels in a table.
pub(super) fn read_levels(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
) -> Result<Levels, CatalogError> {
    read_or_default(table, tables::LEVELS_KEY)
}

/// The settings in a table.
pub(super) fn read_settings(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
) -> Result<Settings, CatalogError> {
    read_or_default(table, tables::SETTINGS_KEY)
}

/// The settings of albums in a table.
pub(super) fn read_albums(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
) -> Result<AlbumLog, CatalogError> {
    read_or_default(table, tables::ALBUMS_KEY)
}

/// The last writer of each setting.
pub(super) fn read_writers(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
) -> Result<Writers, CatalogError> {
    read_or_default(table, tables::WRITERS_KEY)
}

/// A row of the table of settings.
pub(super) fn read_or_default<T: Default + DeserializeOwned>(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
    key: &str,
) -> Result<T, CatalogError> {
    table.get(key)?.map_or_else(
        || Ok(T::default()),
        |found| row::decode(found.value(), "settings"),
    )
}
