//! Converts a file of format 32, whose keys have redb's own types, to keys of bytes.
//!
//! A rebuild would not always give the same: the catalogue is ahead of the chain while the ledger is repaired or still
//! downloaded. The pending layer is left out, as after a crash, and comes back from the ledger's pending edits.

use std::io;
use std::panic::{self, AssertUnwindSafe};
use std::path::Path;

use kinfolio_common::files;
use redb::{Database, ReadableDatabase};

use crate::{CatalogError, open_sound, storage, tables};

const TYPED_KEYS_FORMAT: u64 = 32;

/// Opens the file, and converts it first if it has that format. The old file stays until the new one is complete.
pub(super) fn open(path: &Path) -> Result<Database, CatalogError> {
    let database = open_sound(path)?;
    if storage::file_format(&database.begin_read()?)? != Some(TYPED_KEYS_FORMAT) {
        return Ok(database);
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
            drop(database);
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
    let database = open_sound(to)?;
    let mut new = database.begin_write()?;
    new.set_quick_repair(true);
    storage::write_header(&new)?;
    for table in tables::ALL {
        table.copy_from_typed(&old, &new)?;
    }
    Ok(new.commit()?)
}
