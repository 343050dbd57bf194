//! The state hash, which is equal on two devices exactly when their tables are.

use redb::ReadTransaction;
use sha2::{Digest, Sha256};

use crate::{CatalogError, tables};

/// SHA-256 over every table: its name, then each row as two length-prefixed byte strings, in
/// key order.
pub(super) fn state_hash(transaction: &ReadTransaction) -> Result<[u8; 32], CatalogError> {
    let mut hash = Sha256::new();
    hash.update(b"kinfolio catalogue v3\0");
    for table in tables::ALL {
        bytes(&mut hash, table.name.as_bytes());
        table.visit(transaction, |key, value| {
            bytes(&mut hash, key);
            bytes(&mut hash, value);
        })?;
    }
    Ok(hash.finalize().into())
}

fn bytes(hash: &mut Sha256, bytes: &[u8]) {
    hash.update((bytes.len() as u64).to_be_bytes());
    hash.update(bytes);
}
