//! Tables with two layers: the decided rows, and over them the rows that pending edits have written or hidden.
//!
//! The rest of the catalogue reads and writes them like plain tables, so blocks and pending edits are applied by the
//! same code, and neither needs memory. Pending edits never change a decided row, and their layer is dropped as a
//! whole.

use std::ops::Bound;

use redb::{
    AccessGuard, ReadableTable, StorageError, TableDefinition, TableError, TableHandle,
    WriteTransaction,
};

pub(super) type Result<T, E = StorageError> = std::result::Result<T, E>;
/// The type of all keys and values, as redb sees them.
pub(super) type Raw = &'static [u8];
pub(super) type Row<'a> = (AccessGuard<'a, Raw>, AccessGuard<'a, Raw>);
pub(super) type Bounds<'k> = (Bound<&'k [u8]>, Bound<&'k [u8]>);

const EMPTY: &[u8] = &[];

/// The names of a table's layers in the file.
#[derive(Clone, Copy)]
pub(crate) struct LayerNames {
    pub(crate) decided: &'static str,
    pub(crate) written: &'static str,
    pub(crate) hidden: &'static str,
}

/// A table of bytes, with or without its pending layer. `T` is redb's table for reading or for writing.
pub(super) struct Layered<T> {
    decided: T,
    /// The pending rows, and the keys of the decided rows that are replaced or removed.
    pending: Option<(T, T)>,
}

/// Deletes the pending layers of all tables.
pub(crate) fn drop_pending(transaction: &WriteTransaction) -> Result<(), TableError> {
    for table in transaction.list_tables()?.collect::<Vec<_>>() {
        if table.name().starts_with("pending/") {
            transaction.delete_table(table)?;
        }
    }
    Ok(())
}

impl<T: ReadableTable<Raw, Raw>> Layered<T> {
    pub(super) fn open(
        names: LayerNames,
        has_pending: bool,
        open: impl Fn(TableDefinition<'_, Raw, Raw>) -> Result<T, TableError>,
    ) -> Result<Self, TableError> {
        let open = |name| open(TableDefinition::new(name));
        let pending = if has_pending {
            Some((open(names.written)?, open(names.hidden)?))
        } else {
            None
        };
        let decided = open(names.decided)?;
        Ok(Self { decided, pending })
    }

    pub(super) fn get(&self, key: &[u8]) -> Result<Option<AccessGuard<'_, Raw>>> {
        if let Some((written, hidden)) = &self.pending {
            let row = written.get(key)?;
            if row.is_some() || hidden.get(key)?.is_some() {
                return Ok(row);
            }
        }
        self.decided.get(key)
    }

    pub(super) fn len(&self) -> Result<u64> {
        Ok(match &self.pending {
            Some((written, hidden)) => self.decided.len()? + written.len()? - hidden.len()?,
            None => self.decided.len()?,
        })
    }

    pub(super) fn range(&self, keys: Bounds<'_>) -> Result<Rows<'_>> {
        let decided = self.decided.range::<&[u8]>(keys)?;
        let Some((written, hidden)) = &self.pending else {
            return Ok(Box::new(decided));
        };
        let visible = decided.filter_map(|row| {
            row.and_then(|row| {
                let is_visible = hidden.get(row.0.value())?.is_none();
                Ok(is_visible.then_some(row))
            })
            .transpose()
        });
        let sides: [Rows<'_>; 2] = [Box::new(visible), Box::new(written.range::<&[u8]>(keys)?)];
        Ok(Box::new(Merged(sides.map(|rows| Side {
            rows: rows.fuse(),
            ends: [None, None],
        }))))
    }
}

impl Layered<redb::Table<'_, Raw, Raw>> {
    pub(super) fn insert(&mut self, key: &[u8], value: &[u8]) -> Result<bool> {
        let replaces = self.top().insert(key, value)?.is_some();
        Ok(replaces || self.hide(key)?)
    }

    pub(super) fn remove(&mut self, key: &[u8]) -> Result<bool> {
        let removes = self.top().remove(key)?.is_some();
        Ok(removes || self.hide(key)?)
    }

    pub(super) fn remove_range(&mut self, keys: Bounds<'_>) -> Result<()> {
        if let Some((_, hidden)) = &mut self.pending {
            for row in self.decided.range::<&[u8]>(keys)? {
                hidden.insert(row?.0.value(), EMPTY)?;
            }
        }
        self.top().retain_in::<&[u8], _>(keys, |_, _| false)
    }

    /// Hides a decided row from the pending layer. Returns whether it was visible.
    fn hide(&mut self, key: &[u8]) -> Result<bool> {
        let Some((_, hidden)) = &mut self.pending else {
            return Ok(false);
        };
        Ok(self.decided.get(key)?.is_some() && hidden.insert(key, EMPTY)?.is_none())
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

/// Rows in the order of their keys.
pub(super) type Rows<'a> = Box<dyn DoubleEndedIterator<Item = Result<Row<'a>>> + 'a>;

/// The rows of two layers that have no key in common.
struct Merged<'a>([Side<'a>; 2]);

struct Side<'a> {
    rows: std::iter::Fuse<Rows<'a>>,
    /// The rows that were read ahead at the front and at the back.
    ends: [Option<Row<'a>>; 2],
}

impl<'a> Merged<'a> {
    fn pop(&mut self, is_back: bool) -> Result<Option<Row<'a>>> {
        let end = usize::from(is_back);
        for Side { rows, ends } in &mut self.0 {
            if ends[end].is_none() {
                let row = if is_back {
                    rows.next_back()
                } else {
                    rows.next()
                };
                ends[end] = row.transpose()?.or_else(|| ends[1 - end].take());
            }
        }
        let [one, other] = self.0.each_mut().map(|side| &mut side.ends[end]);
        let takes_one = match (&one, &other) {
            (Some((one, _)), Some((other, _))) => (one.value() < other.value()) != is_back,
            _ => one.is_some(),
        };
        Ok(if takes_one { one.take() } else { other.take() })
    }
}

impl<'a> Iterator for Merged<'a> {
    type Item = Result<Row<'a>>;

    fn next(&mut self) -> Option<Self::Item> {
        self.pop(false).transpose()
    }
}

impl DoubleEndedIterator for Merged<'_> {
    fn next_back(&mut self) -> Option<Self::Item> {
        self.pop(true).transpose()
    }
}
