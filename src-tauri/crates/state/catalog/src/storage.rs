//! Typed tables on top of redb. This module does not know which tables there are.
//!
//! redb's trees are generic, and would be compiled again for each type of key and value. So redb and [`layers`] see
//! only bytes, and the generic code here does nothing but encode and decode.

mod any_table;
mod buffer;
mod disk;
mod header;
mod key;
mod layers;
mod raw;

use std::marker::PhantomData;
use std::ops::{Bound, RangeBounds};
use std::sync::Arc;

use redb::{ReadOnlyTable, ReadTransaction, TableError, Value, WriteTransaction};

pub(super) use any_table::AnyTable;
use buffer::Buffered;
pub(super) use buffer::Buffers;
pub(super) use disk::Disk;
pub(super) use header::{FILE_FORMAT, file_format, write_header};
pub(super) use key::Key;
use key::KeyBytes;
use layers::Layered;
pub(super) use layers::{LayerNames, drop_pending};
use raw::{Bounds, Bytes, Raw, RawTable, Result};

/// A table's name, with the types of its keys and values. [`table!`] makes one.
#[derive(Clone, Copy)]
pub(super) struct TableDefinition<K, V> {
    name: &'static str,
    layers: LayerNames,
    types: PhantomData<(K, V)>,
}

/// The [`TableDefinition`] with this name. Tables are opened for each read, so their names are joined beforehand.
macro_rules! table {
    ($name:literal) => {
        $crate::storage::TableDefinition::new(
            $name,
            $crate::storage::LayerNames {
                decided: concat!("rows/", $name),
                written: concat!("pending/written/", $name),
                hidden: concat!("pending/hidden/", $name),
            },
        )
    };
}
pub(super) use table;

impl<K, V> TableDefinition<K, V> {
    pub(super) const fn new(name: &'static str, layers: LayerNames) -> Self {
        Self {
            name,
            layers,
            types: PhantomData,
        }
    }

    /// Opens it for reading, without its pending layer.
    pub(super) fn read(self, transaction: &ReadTransaction) -> Result<ReadTable<K, V>, TableError> {
        open_to_read(transaction, self.layers, false).map(Typed::new)
    }

    /// Opens or creates it for writing, without its pending layer and without a buffer.
    pub(super) fn write(
        self,
        transaction: &WriteTransaction,
    ) -> Result<Table<'_, K, V>, TableError> {
        open_to_write(transaction, None, self.layers, false).map(Typed::new)
    }
}

/// A transaction that opens tables for reading, with or without their pending layers.
#[derive(Clone)]
pub(super) struct Reader {
    pub(super) transaction: Arc<ReadTransaction>,
    pub(super) has_pending: bool,
}

/// The same for writing.
#[derive(Clone, Copy)]
pub(super) struct Writer<'t> {
    pub(super) transaction: &'t WriteTransaction,
    pub(super) buffers: &'t Buffers,
    pub(super) has_pending: bool,
}

impl Reader {
    pub(super) fn open_table<K: Copy, V: Copy>(
        &self,
        table: TableDefinition<K, V>,
    ) -> Result<ReadTable<K, V>, TableError> {
        open_to_read(&self.transaction, table.layers, self.has_pending).map(Typed::new)
    }
}

impl<'t> Writer<'t> {
    pub(super) fn open_table<K: Copy, V: Copy>(
        self,
        table: TableDefinition<K, V>,
    ) -> Result<Table<'t, K, V>, TableError> {
        open_to_write(
            self.transaction,
            Some(self.buffers),
            table.layers,
            self.has_pending,
        )
        .map(Typed::new)
    }
}

fn open_to_read(
    transaction: &ReadTransaction,
    names: LayerNames,
    has_pending: bool,
) -> Result<Layered<ReadOnlyTable<Raw, Raw>>, TableError> {
    Layered::open(names, has_pending, |layer| {
        transaction.open_table(redb::TableDefinition::new(layer))
    })
}

fn open_to_write<'t>(
    transaction: &'t WriteTransaction,
    buffers: Option<&'t Buffers>,
    names: LayerNames,
    has_pending: bool,
) -> Result<Layered<Buffered<'t>>, TableError> {
    let open = |layer| Buffered::open(transaction, buffers, layer);
    Layered::open(names, has_pending, open)
}

/// An open table: a [`Table`] or a [`ReadTable`].
pub(super) struct Typed<T, K, V> {
    raw: Layered<T>,
    types: PhantomData<(K, V)>,
}

pub(super) type Table<'t, K, V> = Typed<Buffered<'t>, K, V>;
pub(super) type ReadTable<K, V> = Typed<ReadOnlyTable<Raw, Raw>, K, V>;

impl<T, K, V> Typed<T, K, V> {
    fn new(raw: Layered<T>) -> Self {
        Self {
            raw,
            types: PhantomData,
        }
    }

    /// Only the rows that pending edits have written.
    pub(super) fn into_pending(self) -> Option<Self> {
        self.raw.into_pending().map(Self::new)
    }
}

/// The reads of both kinds of table, through both layers.
pub(super) trait ReadableTable<K: Key, V> {
    fn get(&self, key: K::SelfType<'_>) -> Result<Option<StoredValue<'_, V>>>;

    fn range<'k>(&self, keys: impl RangeBounds<K::SelfType<'k>>) -> Result<Rows<'_, K, V>>;

    fn iter(&self) -> Result<Rows<'_, K, V>> {
        self.range(..)
    }
}

impl<T: RawTable, K: Key, V> ReadableTable<K, V> for Typed<T, K, V> {
    fn get(&self, key: K::SelfType<'_>) -> Result<Option<StoredValue<'_, V>>> {
        let value = self.raw.get(&K::encoded(&key))?;
        Ok(value.map(|value| StoredValue(value, PhantomData)))
    }

    fn range<'k>(&self, keys: impl RangeBounds<K::SelfType<'k>>) -> Result<Rows<'_, K, V>> {
        let start = keys.start_bound().map(K::encoded);
        let end = keys.end_bound().map(K::encoded);
        Ok(Rows(self.raw.range(bounds(&start, &end))?, PhantomData))
    }
}

impl<K, V> ReadTable<K, V> {
    pub(super) fn len(&self) -> Result<u64> {
        self.raw.len()
    }
}

#[expect(
    clippy::needless_pass_by_value,
    reason = "keys and values are numbers and references"
)]
impl<K: Key, V: Value + 'static> Table<'_, K, V> {
    pub(super) fn insert(&mut self, key: K::SelfType<'_>, value: V::SelfType<'_>) -> Result<()> {
        self.raw
            .insert(&K::encoded(&key), V::as_bytes(&value).as_ref())
    }

    pub(super) fn remove(&mut self, key: K::SelfType<'_>) -> Result<()> {
        self.raw.remove(&K::encoded(&key))
    }

    /// Removes all rows with these keys.
    pub(super) fn remove_range<'k>(
        &mut self,
        keys: impl RangeBounds<K::SelfType<'k>>,
    ) -> Result<()> {
        let start = keys.start_bound().map(K::encoded);
        let end = keys.end_bound().map(K::encoded);
        self.raw.remove_range(bounds(&start, &end))
    }
}

fn bounds<'k>(start: &'k Bound<KeyBytes>, end: &'k Bound<KeyBytes>) -> Bounds<'k> {
    let bytes = |bound: &'k Bound<KeyBytes>| bound.as_ref().map(|key| &**key);
    (bytes(start), bytes(end))
}

/// A key of a row.
pub(super) struct StoredKey<'a, K>(Bytes<'a>, PhantomData<K>);

impl<K: Key> StoredKey<'_, K> {
    pub(super) fn value(&self) -> K::Decoded<'_> {
        K::decode(&mut self.0.value())
    }
}

/// A value of a row.
pub(super) struct StoredValue<'a, V>(Bytes<'a>, PhantomData<V>);

impl<V: Value> StoredValue<'_, V> {
    pub(super) fn value(&self) -> V::SelfType<'_> {
        V::from_bytes(self.0.value())
    }
}

/// Rows in the order of their keys.
pub(super) struct Rows<'a, K, V>(raw::Rows<'a>, PhantomData<(K, V)>);

impl<'a, K, V> Iterator for Rows<'a, K, V> {
    type Item = Result<(StoredKey<'a, K>, StoredValue<'a, V>)>;

    fn next(&mut self) -> Option<Self::Item> {
        Some(self.0.next()?.map(typed))
    }
}

impl<K, V> DoubleEndedIterator for Rows<'_, K, V> {
    fn next_back(&mut self) -> Option<Self::Item> {
        Some(self.0.next_back()?.map(typed))
    }
}

fn typed<K, V>((key, value): raw::Row<'_>) -> (StoredKey<'_, K>, StoredValue<'_, V>) {
    (StoredKey(key, PhantomData), StoredValue(value, PhantomData))
}
