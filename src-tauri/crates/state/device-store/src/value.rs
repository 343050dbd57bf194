//! A single value in the store, under a name.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::{Change, DeviceStore, StoreError, Table};

/// The row of [`Table::Values`] that holds a `T`. It has no lock, so callers that write concurrently need their own.
pub struct Value<T> {
    store: DeviceStore,
    name: String,
    encode: fn(&T) -> Option<Vec<u8>>,
    decode: fn(&[u8]) -> Option<T>,
}

impl DeviceStore {
    /// A value in JSON, to which later versions can add fields.
    pub fn json<T: Serialize + DeserializeOwned>(&self, name: &str) -> Value<T> {
        Value {
            store: self.clone(),
            name: name.to_owned(),
            encode: |value| serde_json::to_vec(value).ok(),
            decode: |bytes| serde_json::from_slice(bytes).ok(),
        }
    }

    /// A value in postcard's format, which is smaller.
    pub fn binary<T: Serialize + DeserializeOwned>(&self, name: &str) -> Value<T> {
        Value {
            store: self.clone(),
            name: name.to_owned(),
            encode: |value| postcard::to_stdvec(value).ok(),
            decode: |bytes| postcard::from_bytes(bytes).ok(),
        }
    }
}

impl<T> Value<T> {
    /// The value. `None` if it was never written, or is lost.
    ///
    /// # Errors
    /// The store cannot be read.
    pub fn read(&self) -> Result<Option<T>, StoreError> {
        let bytes = self.store.get(Table::Values, self.name.as_bytes())?;
        Ok(bytes.as_deref().and_then(self.decode))
    }

    /// Writes the value, and returns once it is on the disk.
    ///
    /// # Errors
    /// It cannot be written. The old value stays.
    pub fn write(&self, value: &T) -> Result<(), StoreError> {
        let bytes = (self.encode)(value).expect("a stored type can be encoded");
        self.change(Some(bytes))
    }

    /// Removes the value.
    ///
    /// # Errors
    /// The store cannot be written.
    pub fn remove(&self) -> Result<(), StoreError> {
        self.change(None)
    }

    fn change(&self, value: Option<Vec<u8>>) -> Result<(), StoreError> {
        self.store.write(&[Change {
            table: Table::Values,
            key: self.name.clone().into_bytes(),
            value,
        }])
    }
}
