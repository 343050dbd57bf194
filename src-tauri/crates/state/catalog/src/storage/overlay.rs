//! Writes that never reach the file. With them a view shows what edits would do, computed by the code that applies
//! them for real.

use std::cell::RefCell;
use std::collections::BTreeMap;

use redb::{ReadOnlyTable, ReadTransaction, ReadableTableMetadata, TableDefinition, TableError};
use rpds::RedBlackTreeMapSync;

use super::buffer::Buffered;
use super::raw::{Bounds, Bytes, Raw, RawTable, Result, Rows, is_backwards, merged};

/// Keys with their new values, or with none if their rows are removed. A copy shares the rows, so a trial on top of
/// another one costs only its own writes.
type Writes = RedBlackTreeMapSync<Box<[u8]>, Option<Box<[u8]>>>;

/// The writes to each table, by its name in the file.
#[derive(Clone, Default)]
pub(crate) struct Overlay(BTreeMap<&'static str, Writes>);

/// A table of the file, with the writes of an overlay on top.
pub(crate) struct Overlaid {
    table: ReadOnlyTable<Raw, Raw>,
    writes: Option<Writes>,
}

impl Overlay {
    pub(super) fn open(
        &self,
        transaction: &ReadTransaction,
        name: &'static str,
    ) -> Result<Overlaid, TableError> {
        Ok(Overlaid {
            table: transaction.open_table(TableDefinition::new(name))?,
            writes: self.0.get(name).cloned(),
        })
    }
}

impl Overlaid {
    pub(super) fn len(&self) -> Result<u64> {
        let mut len = self.table.len()?;
        for (key, value) in self.writes.iter().flatten() {
            len += u64::from(value.is_some());
            len -= u64::from(RawTable::get(&self.table, key)?.is_some());
        }
        Ok(len)
    }
}

impl RawTable for Overlaid {
    fn get(&self, key: &[u8]) -> Result<Option<Bytes<'_>>> {
        match self.writes.as_ref().and_then(|writes| writes.get(key)) {
            Some(value) => Ok(value.as_deref().map(Bytes::InBuffer)),
            None => RawTable::get(&self.table, key),
        }
    }

    fn range(&self, keys: Bounds<'_>) -> Result<Rows<'_>> {
        let stored = RawTable::range(&self.table, keys)?;
        let Some(writes) = self.writes.as_ref().filter(|_| !is_backwards(keys)) else {
            return Ok(stored);
        };
        let stored = stored.filter(|row| {
            !row.as_ref()
                .is_ok_and(|(key, _)| writes.contains_key(key.value()))
        });
        let owned = (keys.0.map(Box::from), keys.1.map(Box::from));
        let written = writes.range::<Box<[u8]>, _>(owned);
        let written = written.filter_map(|(key, value)| {
            let value = Bytes::InBuffer(value.as_deref()?);
            Some(Ok((Bytes::InBuffer(key), value)))
        });
        Ok(merged(Box::new(stored), Box::new(written)))
    }
}

/// A table that is open for writing.
pub(crate) enum Writable<'t> {
    /// Its writes go to the file.
    InFile(Buffered<'t>),
    /// Its writes go to this overlay, under this name, when it is closed.
    InOverlay(Overlaid, &'t RefCell<Overlay>, &'static str),
}

impl Writable<'_> {
    /// Writes a row, or removes it if there is no value.
    pub(super) fn put(&mut self, key: &[u8], value: Option<&[u8]>) -> Result<()> {
        match self {
            Self::InFile(table) => table.put(key, value),
            Self::InOverlay(table, ..) => {
                let writes = table.writes.get_or_insert_default();
                writes.insert_mut(key.into(), value.map(Box::from));
                Ok(())
            }
        }
    }

    pub(super) fn remove_range(&mut self, keys: Bounds<'_>) -> Result<()> {
        if let Self::InFile(table) = self {
            return table.remove_range(keys);
        }
        let keys = self.range(keys)?.map(|row| Ok(row?.0.value().to_vec()));
        let keys: Vec<_> = keys.collect::<Result<_>>()?;
        keys.iter().try_for_each(|key| self.put(key, None))
    }
}

impl RawTable for Writable<'_> {
    fn get(&self, key: &[u8]) -> Result<Option<Bytes<'_>>> {
        match self {
            Self::InFile(table) => table.get(key),
            Self::InOverlay(table, ..) => table.get(key),
        }
    }

    fn range(&self, keys: Bounds<'_>) -> Result<Rows<'_>> {
        match self {
            Self::InFile(table) => table.range(keys),
            Self::InOverlay(table, ..) => table.range(keys),
        }
    }
}

impl Drop for Writable<'_> {
    fn drop(&mut self) {
        if let Self::InOverlay(table, overlay, name) = self
            && let Some(writes) = table.writes.take()
        {
            overlay.borrow_mut().0.insert(name, writes);
        }
    }
}
