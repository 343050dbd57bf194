//! Tables with two layers: the decided rows, and over them the rows that pending edits have written or hidden.
//!
//! The rest of the catalogue reads and writes them like plain tables, so blocks and pending edits are applied by the
//! same code, and neither needs memory. Pending edits never change a decided row, and their layer is dropped as a
//! whole.

use std::borrow::Borrow;
use std::cmp::Ordering;
use std::ops::RangeBounds;
use std::sync::Arc;

use redb::{
    AccessGuard, Key, ReadOnlyTable, ReadTransaction, StorageError, TableDefinition, TableError,
    TableHandle, Value, WriteTransaction,
};

type Result<T, E = StorageError> = std::result::Result<T, E>;
type Row<'a, K, V> = (AccessGuard<'a, K>, AccessGuard<'a, V>);

/// A table, with or without its pending layer.
pub(super) struct Layered<T, H> {
    decided: T,
    /// The pending rows, and the keys of the decided rows that are replaced or removed.
    pending: Option<(T, H)>,
}

pub(super) type Table<'t, K, V> = Layered<redb::Table<'t, K, V>, redb::Table<'t, K, ()>>;
pub(super) type ReadTable<K, V> = Layered<ReadOnlyTable<K, V>, ReadOnlyTable<K, ()>>;

/// A transaction that opens tables with or without their pending layers.
#[derive(Clone, Copy)]
pub(super) struct Layers<T> {
    pub(super) transaction: T,
    pub(super) has_pending: bool,
}

pub(super) type Reader = Layers<Arc<ReadTransaction>>;
pub(super) type Writer<'t> = Layers<&'t WriteTransaction>;

const WRITTEN: &str = "pending/written/";
const HIDDEN: &str = "pending/hidden/";

/// redb's two kinds of transaction have no trait in common.
macro_rules! open {
    ($layers:expr, $table:expr) => {{
        let name = |prefix| [prefix, $table.name()].concat();
        let pending = if $layers.has_pending {
            Some((
                $layers
                    .transaction
                    .open_table(TableDefinition::new(&name(WRITTEN)))?,
                $layers
                    .transaction
                    .open_table(TableDefinition::new(&name(HIDDEN)))?,
            ))
        } else {
            None
        };
        let decided = $layers.transaction.open_table($table)?;
        Ok(Layered { decided, pending })
    }};
}

impl Reader {
    pub(super) fn open_table<K: Key, V: Value>(
        &self,
        table: TableDefinition<'_, K, V>,
    ) -> Result<ReadTable<K, V>, TableError> {
        open!(self, table)
    }
}

impl<'t> Writer<'t> {
    pub(super) fn open_table<K: Key, V: Value>(
        self,
        table: TableDefinition<'_, K, V>,
    ) -> Result<Table<'t, K, V>, TableError> {
        open!(self, table)
    }
}

/// Deletes the pending layers of all tables.
pub(super) fn drop_pending(transaction: &WriteTransaction) -> Result<(), TableError> {
    for table in transaction.list_tables()?.collect::<Vec<_>>() {
        if table.name().starts_with(WRITTEN) || table.name().starts_with(HIDDEN) {
            transaction.delete_table(table)?;
        }
    }
    Ok(())
}

/// The reads of [`redb::ReadableTable`], through both layers.
pub(super) trait ReadableTable<K: Key + 'static, V: Value + 'static> {
    fn get<'k>(&self, key: impl Borrow<K::SelfType<'k>>) -> Result<Option<AccessGuard<'_, V>>>;

    fn range<'k, B: Borrow<K::SelfType<'k>> + 'k>(
        &self,
        keys: impl RangeBounds<B> + Clone + 'k,
    ) -> Result<Rows<'_, K, V>>;

    fn len(&self) -> Result<u64>;

    fn iter(&self) -> Result<Rows<'_, K, V>> {
        self.range::<K::SelfType<'_>>(..)
    }
}

impl<K, V, T, H> ReadableTable<K, V> for Layered<T, H>
where
    K: Key + 'static,
    V: Value + 'static,
    T: redb::ReadableTable<K, V>,
    H: redb::ReadableTable<K, ()>,
{
    fn get<'k>(&self, key: impl Borrow<K::SelfType<'k>>) -> Result<Option<AccessGuard<'_, V>>> {
        if let Some((written, hidden)) = &self.pending {
            let row = written.get(key.borrow())?;
            if row.is_some() || hidden.get(key.borrow())?.is_some() {
                return Ok(row);
            }
        }
        self.decided.get(key)
    }

    fn range<'k, B: Borrow<K::SelfType<'k>> + 'k>(
        &self,
        keys: impl RangeBounds<B> + Clone + 'k,
    ) -> Result<Rows<'_, K, V>> {
        let decided = self.decided.range(keys.clone())?;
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
        let sides: [Rows<'_, K, V>; 2] = [Box::new(visible), Box::new(written.range(keys)?)];
        Ok(Box::new(Merged(sides.map(|rows| Side {
            rows: rows.fuse(),
            ends: [None, None],
        }))))
    }

    fn len(&self) -> Result<u64> {
        Ok(match &self.pending {
            Some((written, hidden)) => self.decided.len()? + written.len()? - hidden.len()?,
            None => self.decided.len()?,
        })
    }
}

impl<K: Key + 'static, V: Value + 'static> Table<'_, K, V> {
    /// Writes a row. Returns whether it replaces one.
    pub(super) fn insert<'k, 'v>(
        &mut self,
        key: impl Borrow<K::SelfType<'k>>,
        value: impl Borrow<V::SelfType<'v>>,
    ) -> Result<bool> {
        let replaces = self.top().insert(key.borrow(), value)?.is_some();
        Ok(replaces || self.hide(key.borrow())?)
    }

    /// Removes a row. Returns whether there was one.
    pub(super) fn remove<'k>(&mut self, key: impl Borrow<K::SelfType<'k>>) -> Result<bool> {
        let removes = self.top().remove(key.borrow())?.is_some();
        Ok(removes || self.hide(key.borrow())?)
    }

    /// Removes all rows with these keys.
    pub(super) fn remove_range<'k, B: Borrow<K::SelfType<'k>> + 'k>(
        &mut self,
        keys: impl RangeBounds<B> + Clone + 'k,
    ) -> Result<()> {
        if let Some((_, hidden)) = &mut self.pending {
            for row in redb::ReadableTable::range(&self.decided, keys.clone())? {
                hidden.insert(row?.0.value(), ())?;
            }
        }
        self.top().retain_in(keys, |_, _| false)
    }

    /// Hides a decided row from the pending layer. Returns whether it was visible.
    fn hide(&mut self, key: &K::SelfType<'_>) -> Result<bool> {
        let Some((_, hidden)) = &mut self.pending else {
            return Ok(false);
        };
        Ok(redb::ReadableTable::get(&self.decided, key)?.is_some()
            && hidden.insert(key, ())?.is_none())
    }
}

impl<T, H> Layered<T, H> {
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
pub(super) type Rows<'a, K, V> = Box<dyn DoubleEndedIterator<Item = Result<Row<'a, K, V>>> + 'a>;

/// The rows of two layers that have no key in common.
struct Merged<'a, K: Key + 'static, V: Value + 'static>([Side<'a, K, V>; 2]);

struct Side<'a, K: Key + 'static, V: Value + 'static> {
    rows: std::iter::Fuse<Rows<'a, K, V>>,
    /// The rows that were read ahead at the front and at the back.
    ends: [Option<Row<'a, K, V>>; 2],
}

impl<'a, K: Key + 'static, V: Value + 'static> Merged<'a, K, V> {
    fn pop(&mut self, is_back: bool) -> Result<Option<Row<'a, K, V>>> {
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
            (Some((one, _)), Some((other, _))) => {
                let order = K::compare(
                    K::as_bytes(&one.value()).as_ref(),
                    K::as_bytes(&other.value()).as_ref(),
                );
                (order == Ordering::Less) != is_back
            }
            _ => one.is_some(),
        };
        Ok(if takes_one { one.take() } else { other.take() })
    }
}

impl<'a, K: Key + 'static, V: Value + 'static> Iterator for Merged<'a, K, V> {
    type Item = Result<Row<'a, K, V>>;

    fn next(&mut self) -> Option<Self::Item> {
        self.pop(false).transpose()
    }
}

impl<K: Key + 'static, V: Value + 'static> DoubleEndedIterator for Merged<'_, K, V> {
    fn next_back(&mut self) -> Option<Self::Item> {
        self.pop(true).transpose()
    }
}
