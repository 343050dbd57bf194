//! The files of released versions are rebuilt, and rows keep the form that the state hash has.

use redb::{Database, ReadableDatabase, TableDefinition};

use crate::storage::ReadableTable;
use crate::{Catalog, FILE, tables};

const RELEASED_META: TableDefinition<'_, &str, u64> = TableDefinition::new("meta");

#[test]
fn a_file_of_a_released_version_requires_a_rebuild() {
    let dir = tempfile::tempdir().unwrap();
    let database = Database::create(dir.path().join(FILE)).unwrap();
    let transaction = database.begin_write().unwrap();
    let mut meta = transaction.open_table(RELEASED_META).unwrap();
    meta.insert("format", 32).unwrap();
    meta.insert("next", 5).unwrap();
    drop(meta);
    transaction.commit().unwrap();
    drop(database);

    let error = Catalog::open(dir.path()).err().unwrap();
    assert!(error.wants_rebuild(), "{error}");
    assert_eq!(dir.path().read_dir().unwrap().count(), 1);
}

#[test]
fn rows_are_exchanged_in_the_released_form() {
    // The length of the text, the text, the id, and a little-endian number.
    let key = [&b"\x03nas"[..], &[7; 32], &258_u64.to_le_bytes()].concat();
    let value = 5_u64.to_le_bytes().to_vec();
    let leftovers = &tables::ALL[19];
    let catalog = Catalog::in_memory().unwrap();
    let transaction = catalog.inner.database.begin_write().unwrap();
    leftovers
        .create(&transaction)
        .unwrap()
        .insert(&key, &value)
        .unwrap();
    transaction.commit().unwrap();

    let transaction = catalog.inner.database.begin_read().unwrap();
    let table = tables::LEFTOVERS.read(&transaction).unwrap();
    let found = table.get(("nas", &[7; 32], 258)).unwrap().unwrap();
    assert_eq!(found.value(), 5);
    let mut rows = Vec::new();
    let collect = |key: &[u8], value: &[u8]| {
        rows.push((key.to_vec(), value.to_vec()));
    };
    leftovers.visit(&transaction, collect).unwrap();
    assert_eq!(rows, [(key, value)]);
}
