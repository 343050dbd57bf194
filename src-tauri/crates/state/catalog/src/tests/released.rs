//! The files of released versions are rebuilt.

use redb::{Database, TableDefinition};

use crate::{Catalog, FILE};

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
