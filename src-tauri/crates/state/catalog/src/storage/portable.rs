//! Whole tables, with their rows in the portable form that the state hash uses.
//!
//! That form is the encoding of [`redb::Value`]. Values are stored in it.
//! Keys are converted, because it does not sort by bytes.

use std::ops::Bound;

use redb::{ReadTransaction, TableError, Value, WriteTransaction};

use super::layers::{LayerNames, Layered};
use super::overlay::{Overlay, Writable};
use super::raw::{Raw, Result};
use super::{Key, TableDefinition, open_to_read, open_to_write};

type RawTable<'t> = Layered<Writable<'t>>;
type Insert = fn(&mut RawTable<'_>, &[u8], &[u8]) -> Result<()>;

/// A [`TableDefinition`] without its types, so that tables can be listed. It ignores the pending layer.
pub(crate) struct AnyTable {
    pub(crate) name: &'static str,
    layers: LayerNames,
    append_portable_key: fn(&[u8], &mut Vec<u8>),
    insert_portable: Insert,
}

impl<K: Key + redb::Key, V: Value + 'static> TableDefinition<K, V> {
    pub(crate) const fn untyped(&self) -> AnyTable {
        AnyTable {
            name: self.name,
            layers: self.layers,
            append_portable_key: append_portable_key::<K>,
            insert_portable: insert_portable::<K, V>,
        }
    }
}

impl AnyTable {
    /// Creates the table if it is missing, and opens it for portable rows.
    pub(crate) fn create<'t>(
        &self,
        transaction: &'t WriteTransaction,
    ) -> Result<PortableWriter<'t>, TableError> {
        Ok(PortableWriter {
            table: open_to_write(transaction, None, self.layers, false)?,
            insert: self.insert_portable,
        })
    }

    /// Deletes the table. Returns whether it existed.
    pub(crate) fn delete(&self, transaction: &WriteTransaction) -> Result<bool, TableError> {
        transaction.delete_table(redb::TableDefinition::<Raw, Raw>::new(self.layers.decided))
    }

    /// Visits the portable key and value of each row in order.
    pub(crate) fn visit(
        &self,
        transaction: &ReadTransaction,
        mut visit: impl FnMut(&[u8], &[u8]),
    ) -> Result<(), TableError> {
        let table = open_to_read(transaction, &Overlay::default(), self.layers, false)?;
        let mut portable_key = Vec::new();
        for row in table.range((Bound::Unbounded, Bound::Unbounded))? {
            let (key, value) = row?;
            portable_key.clear();
            (self.append_portable_key)(key.value(), &mut portable_key);
            visit(&portable_key, value.value());
        }
        Ok(())
    }
}

/// Fills a table with portable rows.
pub(crate) struct PortableWriter<'t> {
    table: RawTable<'t>,
    insert: Insert,
}

impl PortableWriter<'_> {
    /// Writes a row. redb panics if its bytes do not match the table's types.
    pub(crate) fn insert(&mut self, key: &[u8], value: &[u8]) -> Result<()> {
        (self.insert)(&mut self.table, key, value)
    }
}

fn append_portable_key<K: Key>(mut stored: &[u8], portable: &mut Vec<u8>) {
    let key = K::decode(&mut stored);
    portable.extend_from_slice(K::as_bytes(&K::borrowed(&key)).as_ref());
}

fn insert_portable<K: Key, V: Value + 'static>(
    table: &mut RawTable<'_>,
    key: &[u8],
    value: &[u8],
) -> Result<()> {
    let key = K::encoded(&K::from_bytes(key));
    // Decoding refuses a value that would otherwise fail when it is read.
    let value = V::from_bytes(value);
    table.insert(&key, V::as_bytes(&value).as_ref())
}
