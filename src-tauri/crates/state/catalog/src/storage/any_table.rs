//! Whole tables without their types, to create, delete and hash all of them.

use std::ops::Bound;

use redb::{ReadTransaction, TableError, Value, WriteTransaction};

use super::layers::LayerNames;
use super::raw::{Raw, Result};
use super::{Key, TableDefinition, open_to_read, open_to_write};

/// A [`TableDefinition`] without its types, so that tables can be listed. It ignores the pending layer.
pub(crate) struct AnyTable {
    pub(crate) name: &'static str,
    layers: LayerNames,
}

impl<K: Key, V: Value + 'static> TableDefinition<K, V> {
    pub(crate) const fn untyped(&self) -> AnyTable {
        AnyTable {
            name: self.name,
            layers: self.layers,
        }
    }
}

impl AnyTable {
    /// Creates the table if it is missing.
    pub(crate) fn create(&self, transaction: &WriteTransaction) -> Result<(), TableError> {
        open_to_write(transaction, None, self.layers, false).map(drop)
    }

    /// Deletes the table. Returns whether it existed.
    pub(crate) fn delete(&self, transaction: &WriteTransaction) -> Result<bool, TableError> {
        transaction.delete_table(redb::TableDefinition::<Raw, Raw>::new(self.layers.decided))
    }

    /// Visits the stored key and value of each row in order.
    pub(crate) fn visit(
        &self,
        transaction: &ReadTransaction,
        mut visit: impl FnMut(&[u8], &[u8]),
    ) -> Result<(), TableError> {
        let table = open_to_read(transaction, self.layers, false)?;
        for row in table.range((Bound::Unbounded, Bound::Unbounded))? {
            let (key, value) = row?;
            visit(key.value(), value.value());
        }
        Ok(())
    }
}
