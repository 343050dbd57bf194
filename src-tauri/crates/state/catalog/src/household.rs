//! Decodes the rows of the household's members and settings, for snapshots and for writing.

use kinfolio_edits::album::AlbumLog;
use kinfolio_edits::settings::{Settings, Writers};
use serde::de::DeserializeOwned;

use crate::storage::ReadableTable;
use crate::{CatalogError, DeviceId, Report, Standings, row, tables};

/// The members in a table.
pub(super) fn read_members(
    table: &impl ReadableTable<tables::Device, ()>,
) -> Result<Vec<DeviceId>, CatalogError> {
    let mut members = Vec::new();
    for row in table.iter()? {
        members.push(DeviceId(*row?.0.value()));
    }
    Ok(members)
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

/// The reports about devices that count, if the ledger also had the `further` ones with their authors.
pub(super) fn read_standings(
    settings: &impl ReadableTable<&'static str, &'static [u8]>,
    members: &impl ReadableTable<tables::Device, ()>,
    devices: &impl ReadableTable<tables::Device, &'static str>,
    further: Vec<(DeviceId, Report)>,
) -> Result<Standings, CatalogError> {
    let mut all: Standings = read_or_default(settings, tables::STANDINGS_KEY)?;
    for (author, report) in further {
        all.add(author, report);
    }
    if all == Standings::default() {
        return Ok(all);
    }
    let known = devices.iter()?.map(|row| Ok(DeviceId(*row?.0.value())));
    let known: Vec<_> = known.collect::<Result<_, CatalogError>>()?;
    Ok(all.counting(&read_members(members)?, &known))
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
