//! The table that says how the other tables of a file are stored. A file with another format is rebuilt.
//!
//! This table has to be readable in a file of any format, so its name and its types never change. It is the only table
//! whose keys are not bytes.

use redb::{ReadTransaction, TableDefinition, TableError, WriteTransaction};

use crate::CatalogError;

/// The version of the way in which tables and keys are stored. It concerns only this device's file.
pub(crate) const FILE_FORMAT: u64 = 33;

const HEADER: TableDefinition<'_, &str, u64> = TableDefinition::new("meta");

pub(crate) fn write_header(transaction: &WriteTransaction) -> Result<(), CatalogError> {
    let mut header = transaction.open_table(HEADER)?;
    header.insert("format", FILE_FORMAT)?;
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
