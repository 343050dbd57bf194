//! The one table that every version can read. It says whether a version can read the others.
//!
//! Released versions open it with these types, expect both rows, and rebuild a file with another format. With other
//! types they would fail instead. So this is the only table whose keys are not bytes.

use redb::{ReadTransaction, TableDefinition, TableError, WriteTransaction};

use crate::CatalogError;

/// The version of the way in which tables and keys are stored. It concerns only this device's file. Up to 32, it was
/// also the version of the rows.
pub(crate) const FILE_FORMAT: u64 = 33;

const HEADER: TableDefinition<'_, &str, u64> = TableDefinition::new("meta");

pub(crate) fn write_header(transaction: &WriteTransaction) -> Result<(), CatalogError> {
    let mut header = transaction.open_table(HEADER)?;
    header.insert("format", FILE_FORMAT)?;
    header.insert("next", 0)?;
    Ok(())
}

/// The file's format; `None` if it is new.
pub(crate) fn file_format(transaction: &ReadTransaction) -> Result<Option<u64>, CatalogError> {
    let header = match transaction.open_table(HEADER) {
        Err(TableError::TableDoesNotExist(_)) => return Ok(None),
        header => header?,
    };
    let format = header.get("format")?.ok_or(CatalogError::Row("meta"))?;
    Ok(Some(format.value()))
}
