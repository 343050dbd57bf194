//! Tables with two layers: the decided rows, and over them the rows that pending edits have written or hidden.
//!
//! The rest of the catalogue reads and writes them like plain tables, so blocks and pending edits are applied by the
//! same code, and neither needs memory. Pending edits never change a decided row, and their layer is dropped as a
//! whole.

use redb::{ReadOnlyTable, ReadableTableMetadata, TableError, TableHandle, WriteTransaction};

use super::buffer::Buffered;
use super::raw::{Bounds, Bytes, Raw, RawTable, Result, Rows, merged};

/// What the names of all pending layers begin with.
pub(super) const PENDING_PREFIX: &str = "pending/";

const EMPTY: &[u8] = &[];

/// The names of a table's layers in the file.
#[derive(Clone, Copy)]
pub(crate) struct LayerNames {
    pub(crate) decided: &'static str,
    pub(crate) written: &'static str,
    pub(crate) hidden: &'static str,
}

/// A table of bytes, with or without its pending layer. `T` is a table for reading or for writing.
pub(super) struct Layered<T> {
    decided: T,
    /// The pending rows, and the keys of the decided rows that are replaced or removed.
    pending: Option<(T, T)>,
}

/// Deletes the pending layers of all tables.
pub(crate) fn drop_pending(transaction: &WriteTransaction) -> Result<(), TableError> {
    for table in transaction.list_tables()?.collect::<Vec<_>>() {
        if table.name().starts_with(PENDING_PREFIX) {
            transaction.delete_table(table)?;
        }
    }
    Ok(())
}

impl<T: RawTable> Layered<T> {
    pub(super) fn open(
        names: LayerNames,
        has_pending: bool,
        open: impl Fn(&'static str) -> Result<T, TableError>,
    ) -> Result<Self, TableError> {
        let pending = if has_pending {
            Some((open(names.written)?, open(names.hidden)?))
        } else {
            None
        };
        let decided = open(names.decided)?;
        Ok(Self { decided, pending })
    }

    pub(super) fn get(&self, key: &[u8]) -> Result<Option<Bytes<'_>>> {
        if let Some((written, hidden)) = &self.pending {
            let row = written.get(key)?;
            if row.is_some() || hidden.get(key)?.is_some() {
                return Ok(row);
            }
        }
        self.decided.get(key)
    }

    pub(super) fn range(&self, keys: Bounds<'_>) -> Result<Rows<'_>> {
        let decided = self.decided.range(keys)?;
        let Some((written, hidden)) = &self.pending else {
            return Ok(decided);
        };
        let visible = decided.filter_map(|row| {
            row.and_then(|row| {
                let is_visible = hidden.get(row.0.value())?.is_none();
                Ok(is_visible.then_some(row))
            })
            .transpose()
        });
        Ok(merged(Box::new(visible), written.range(keys)?))
    }
}

impl Layered<ReadOnlyTable<Raw, Raw>> {
    pub(super) fn len(&self) -> Result<u64> {
        Ok(match &self.pending {
            Some((written, hidden)) => self.decided.len()? + written.len()? - hidden.len()?,
            None => self.decided.len()?,
        })
    }
}

impl Layered<Buffered<'_>> {
    pub(super) fn insert(&mut self, key: &[u8], value: &[u8]) -> Result<()> {
        self.top().put(key, Some(value))?;
        self.hide(key)
    }

    pub(super) fn remove(&mut self, key: &[u8]) -> Result<()> {
        self.top().put(key, None)?;
        self.hide(key)
    }

    pub(super) fn remove_range(&mut self, keys: Bounds<'_>) -> Result<()> {
        if let Some((_, hidden)) = &mut self.pending {
            for row in self.decided.range(keys)? {
                hidden.put(row?.0.value(), Some(EMPTY))?;
            }
        }
        self.top().remove_range(keys)
    }

    /// Hides a decided row from the pending layer.
    fn hide(&mut self, key: &[u8]) -> Result<()> {
        match &mut self.pending {
            Some((_, hidden)) if self.decided.get(key)?.is_some() => hidden.put(key, Some(EMPTY)),
            _ => Ok(()),
        }
    }
}

impl<T> Layered<T> {
    fn top(&mut self) -> &mut T {
        self.pending
            .as_mut()
            .map_or(&mut self.decided, |(written, _)| written)
    }

    /// Only the rows that pending edits have written.
    pub(super) fn into_pending(self) -> Option<Self> {
        self.pending.map(|(decided, _)| Self {
            decided,
            pending: None,
        })
    }
}
