//! Converts a file of format 32, whose keys have redb's own types, and whose rows know nothing of versions.
//!
//! A rebuild would not always give the same: the catalogue is ahead of the chain while the ledger is repaired or still
//! downloaded. The pending layer is left out, as after a crash, and comes back from the ledger's pending edits.

use std::io;
use std::panic::{self, AssertUnwindSafe};
use std::path::Path;

use kinfolio_common::files;
use redb::{Database, ReadTransaction, ReadableDatabase, WriteTransaction};

use crate::storage::Disk;
use crate::tables::Id;
use crate::versions::{Lineage, Version};
use crate::{CatalogError, open_sound, row, storage, tables};

const TYPED_KEYS_FORMAT: u64 = 32;

/// Opens the file, and converts it first if it has that format. The old file stays until the new one is complete.
pub(super) fn open(path: &Path) -> Result<(Database, Disk), CatalogError> {
    let (database, disk) = open_sound(path)?;
    if storage::file_format(&database.begin_read()?)? != Some(TYPED_KEYS_FORMAT) {
        return Ok((database, disk));
    }
    let failed = |source: io::Error| CatalogError::Io {
        path: path.to_owned(),
        source,
    };
    let damaged = |why: String| CatalogError::Rebuild {
        path: path.to_owned(),
        why,
    };
    let converted = path.with_extension("converted");
    files::ignore_missing(files::remove_file(&converted)).map_err(failed)?;
    // redb trusts its file, and can panic if it is damaged.
    let error = match panic::catch_unwind(AssertUnwindSafe(|| copy(&database, &converted))) {
        Ok(Ok(())) => {
            drop((database, disk));
            files::rename(&converted, path).map_err(failed)?;
            return open_sound(path);
        }
        Ok(Err(CatalogError::Store(error)))
            if !matches!(*error, redb::Error::Io(_) | redb::Error::PreviousIo) =>
        {
            damaged(error.to_string())
        }
        Ok(Err(error)) => error,
        Err(_) => damaged("it is inconsistent".to_owned()),
    };
    // The disk may be full.
    let _ = files::remove_file(&converted);
    Err(error)
}

fn copy(from: &Database, to: &Path) -> Result<(), CatalogError> {
    let old = from.begin_read()?;
    let (database, _) = open_sound(to)?;
    let mut new = database.begin_write()?;
    new.set_quick_repair(true);
    storage::write_header(&new)?;
    for table in tables::ALL {
        match table.name {
            "photos" => copy_photos(&old, &new)?,
            "pictures" | "versions" => drop(table.create(&new)?),
            _ => table.copy_from_typed(&old, &new)?,
        }
    }
    tables::META
        .write(&new)?
        .insert(tables::META_FORMAT, tables::FORMAT)?;
    Ok(new.commit()?)
}

/// A row is the encoding of its fields one after the other, so the new fields can be appended.
fn copy_photos(old: &ReadTransaction, new: &WriteTransaction) -> Result<(), CatalogError> {
    let typed = redb::TableDefinition::<(u64, Id), &[u8]>::new("photos");
    let new_fields = row::encode(&(Version::default(), Lineage::default()), "photos")?;
    let rows = old.open_table(typed)?;
    let mut photos = tables::PHOTOS.write(new)?;
    for row in redb::ReadableTable::iter(&rows)? {
        let (key, value) = row?;
        let extended = [value.value(), &new_fields].concat();
        photos.insert(key.value(), extended.as_slice())?;
    }
    Ok(())
}
