//! The changes that wait. Each has a row in the table of settings, which names the payload of its record.

use kinfolio_edits::merge::Stamp;
use serde::{Deserialize, Serialize};

use crate::storage::ReadableTable;
use crate::{CatalogError, WaitingId, row};

/// The keys are between these two.
const PREFIX: &str = "held/";
const END: &str = "held0";

#[derive(Serialize, Deserialize)]
pub(super) struct WaitingRow {
    /// The edit that has recorded it.
    pub(super) by: Stamp,
    /// The action that it is a part of.
    pub(super) action: Option<[u8; 8]>,
}

pub(super) fn key(id: WaitingId) -> String {
    format!("{PREFIX}{id}")
}

/// All rows, in the ledger's order.
pub(super) fn rows(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
) -> Result<Vec<(WaitingId, WaitingRow)>, CatalogError> {
    let mut rows = Vec::<(WaitingId, WaitingRow)>::new();
    for row in table.range(PREFIX..END)? {
        let (key, value) = row?;
        let id = key.value()[PREFIX.len()..].parse();
        let id = id.map_err(|_| CatalogError::Row("settings"))?;
        rows.push((id, row::decode(value.value(), "settings")?));
    }
    rows.sort_by_key(|(_, row)| row.by.position());
    Ok(rows)
}

pub(super) fn count(
    table: &impl ReadableTable<&'static str, &'static [u8]>,
) -> Result<u64, CatalogError> {
    let mut rows = table.range(PREFIX..END)?;
    rows.try_fold(0, |count, row| Ok(row.map(|_| count + 1)?))
}
