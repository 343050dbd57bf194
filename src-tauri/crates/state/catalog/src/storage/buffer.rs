//! Keeps the writes of a transaction in memory, and takes them to the file in the order of their keys.
//!
//! Each write to redb searches its tree and rewrites a page. Sorted writes change each page once. Where they are close
//! together, the whole range is written anew, which is several times faster and leaves full pages.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ops::Bound;

use redb::{
    CursorError, ReadableTable, StorageError, Table, TableDefinition, TableError, WriteTransaction,
};

use super::Disk;
use super::layers::PENDING_PREFIX;
use super::raw::{Bounds, Bytes, Raw, RawTable, Result, Rows, in_pages, is_backwards, merged};

/// The memory for the writes to one table. Tests use tiny limits, to show that the result does not depend on them.
const BUFFER_BYTES: usize = if cfg!(test) { 2_000 } else { 6 << 20 };
/// What a write takes in memory besides its key and value.
const WRITE_BYTES: usize = 64;
/// This many writes are looked at together, to decide how they reach the file.
const RUN_WRITES: usize = if cfg!(test) { 4 } else { 256 };
/// A range is written anew if it has at most this many rows for each write.
const ROWS_PER_WRITE_MAX: usize = 4;

/// A key with its new value, or with none if its row is removed.
type Write = (Box<[u8]>, Option<Box<[u8]>>);

#[derive(Default)]
struct Buffer {
    writes: BTreeMap<Box<[u8]>, Option<Box<[u8]>>>,
    bytes: usize,
}

/// The writes of one transaction to the tables that are not open, by the tables' names.
pub(crate) struct Buffers {
    closed: RefCell<BTreeMap<&'static str, Buffer>>,
    disk: Disk,
}

impl Buffers {
    pub(crate) fn new(disk: Disk) -> Buffers {
        let closed = RefCell::default();
        Buffers { closed, disk }
    }

    /// Takes all writes to the file. Call it before the transaction is committed, while no table is open.
    pub(crate) fn flush(&mut self, transaction: &WriteTransaction) -> Result<(), TableError> {
        for (name, buffer) in self.closed.take() {
            let mut table = transaction.open_table(TableDefinition::new(name))?;
            flush(&mut table, buffer, &self.disk)?;
        }
        Ok(())
    }

    /// Drops the writes to the pending layers.
    pub(crate) fn drop_pending(&mut self) {
        let buffers = self.closed.get_mut();
        buffers.retain(|name, _| !name.starts_with(PENDING_PREFIX));
    }
}

/// A table that is open for writing. Its reads include its buffered writes.
pub(crate) struct Buffered<'t> {
    name: &'static str,
    table: Table<'t, Raw, Raw>,
    buffer: Buffer,
    /// Where the buffer stays while the table is closed. Without it, each write goes to the file at once.
    buffers: Option<&'t Buffers>,
}

impl<'t> Buffered<'t> {
    pub(super) fn open(
        transaction: &'t WriteTransaction,
        buffers: Option<&'t Buffers>,
        name: &'static str,
    ) -> Result<Self, TableError> {
        let table = transaction.open_table(TableDefinition::new(name))?;
        let buffer = buffers.and_then(|buffers| buffers.closed.borrow_mut().remove(name));
        Ok(Self {
            name,
            table,
            buffer: buffer.unwrap_or_default(),
            buffers,
        })
    }

    /// Writes a row, or removes it if there is no value.
    pub(super) fn put(&mut self, key: &[u8], value: Option<&[u8]>) -> Result<()> {
        if self.buffers.is_none() {
            return put(&mut self.table, key, value);
        }
        self.buffer.bytes += WRITE_BYTES + key.len() + value.map_or(0, <[u8]>::len);
        self.buffer.writes.insert(key.into(), value.map(Box::from));
        if self.buffer.bytes > BUFFER_BYTES {
            self.flush()?;
        }
        Ok(())
    }

    fn flush(&mut self) -> Result<()> {
        match self.buffers {
            Some(buffers) => flush(
                &mut self.table,
                std::mem::take(&mut self.buffer),
                &buffers.disk,
            ),
            None => Ok(()),
        }
    }

    pub(super) fn remove_range(&mut self, keys: Bounds<'_>) -> Result<()> {
        self.flush()?;
        self.table.retain_in::<&[u8], _>(keys, |_, _| false)
    }
}

impl RawTable for Buffered<'_> {
    fn get(&self, key: &[u8]) -> Result<Option<Bytes<'_>>> {
        Ok(match self.buffer.writes.get(key) {
            Some(value) => value.as_deref().map(Bytes::InBuffer),
            None => self.table.get(key)?.map(Bytes::InPage),
        })
    }

    fn range(&self, keys: Bounds<'_>) -> Result<Rows<'_>> {
        let stored = in_pages(&self.table, keys)?;
        let writes = &self.buffer.writes;
        let buffered = (!is_backwards(keys)).then(|| writes.range::<[u8], _>(keys));
        let Some(buffered) = buffered.filter(|rows| rows.clone().next().is_some()) else {
            return Ok(Box::new(stored));
        };
        let stored = stored.filter(|row| {
            !row.as_ref()
                .is_ok_and(|(key, _)| writes.contains_key(key.value()))
        });
        let buffered = buffered.filter_map(|(key, value)| {
            Some(Ok((
                Bytes::InBuffer(key),
                Bytes::InBuffer(value.as_deref()?),
            )))
        });
        Ok(merged(Box::new(stored), Box::new(buffered)))
    }
}

impl Drop for Buffered<'_> {
    fn drop(&mut self) {
        if let Some(buffers) = self.buffers.filter(|_| !self.buffer.writes.is_empty()) {
            let buffer = std::mem::take(&mut self.buffer);
            buffers.closed.borrow_mut().insert(self.name, buffer);
        }
    }
}

fn put(table: &mut Table<'_, Raw, Raw>, key: &[u8], value: Option<&[u8]>) -> Result<()> {
    match value {
        Some(value) => table.insert(key, value)?,
        None => table.remove(key)?,
    };
    Ok(())
}

fn flush(table: &mut Table<'_, Raw, Raw>, buffer: Buffer, disk: &Disk) -> Result<()> {
    let writes = Vec::from_iter(buffer.writes);
    let mut sparse_runs = 0_usize;
    for run in writes.chunks(RUN_WRITES) {
        disk.expect_room()?;
        // Looking at a range costs time too. So the longer they have been sparse, the more rarely that is done.
        let is_worth_a_look = run.len() == RUN_WRITES && (sparse_runs + 1).is_power_of_two();
        if is_worth_a_look && rewrite_if_dense(table, run)? {
            sparse_runs = 0;
            continue;
        }
        sparse_runs += 1;
        for (key, value) in run {
            put(table, key, value.as_deref())?;
        }
    }
    Ok(())
}

/// Writes the range of some sorted writes anew, unless it has too many other rows. Returns whether it did.
fn rewrite_if_dense(table: &mut Table<'_, Raw, Raw>, run: &[Write]) -> Result<bool> {
    let (Some((first, _)), Some((last, _))) = (run.first(), run.last()) else {
        return Ok(false);
    };
    let keys = (Bound::Included(&**first), Bound::Included(&**last));
    let mut kept: Vec<Write> = Vec::new();
    let mut writes = run.iter().peekable();
    let mut has_rows = false;
    for (number, row) in table.range::<&[u8]>(keys)?.enumerate() {
        if number >= run.len() * ROWS_PER_WRITE_MAX {
            return Ok(false);
        }
        has_rows = true;
        let (key, value) = row?;
        while writes
            .next_if(|(other, _)| **other < *key.value())
            .is_some()
        {}
        if writes
            .peek()
            .is_none_or(|(other, _)| **other != *key.value())
        {
            kept.push((key.value().into(), Some(value.value().into())));
        }
    }
    if has_rows {
        table.retain_in::<&[u8], _>(keys, |_, _| false)?;
    }
    let mut rows = Vec::from_iter(kept.iter().chain(run));
    // This merges the two sorted lists.
    rows.sort_by_key(|(key, _)| key);
    let mut cursor = table.lower_bound_mut(keys.0)?;
    for (key, value) in rows {
        let Some(value) = value else { continue };
        match cursor.insert_before(&**key, &**value) {
            Ok(()) => {}
            Err(CursorError::Storage(error)) => return Err(error),
            Err(error) => return Err(StorageError::Corrupted(error.to_string())),
        }
    }
    cursor.close()?;
    Ok(true)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::{any, prop};
    use proptest::{prop_assert_eq, proptest};
    use redb::backends::InMemoryBackend;
    use redb::{Database, ReadableDatabase};

    use super::*;

    type Model = BTreeMap<Vec<u8>, Vec<u8>>;

    fn rows(table: &impl RawTable, keys: Bounds<'_>) -> Vec<(Vec<u8>, Vec<u8>)> {
        let rows = table.range(keys).expect("it is in memory").flatten();
        let rows = rows.map(|(key, value)| (key.value().to_vec(), value.value().to_vec()));
        rows.collect()
    }

    proptest! {
        /// Each write has a key, a value if it is no removal, and whether the table is closed before it.
        #[test]
        fn a_buffered_table_reads_and_commits_what_was_written(
            transactions in prop::collection::vec(
                prop::collection::vec((any::<u8>(), prop::option::weighted(0.8, any::<u8>()), any::<bool>()), 0..120),
                1..5,
            ),
        ) {
            let disk = Disk::on(InMemoryBackend::new());
            let database = Database::builder().create_with_backend(disk.clone()).unwrap();
            let mut model = Model::new();
            for writes in transactions {
                let transaction = database.begin_write().unwrap();
                let mut buffers = Buffers::new(disk.clone());
                let mut table = Buffered::open(&transaction, Some(&buffers), "rows").unwrap();
                for (key, value, is_closed) in writes {
                    if is_closed {
                        drop(table);
                        table = Buffered::open(&transaction, Some(&buffers), "rows").unwrap();
                    }
                    let value = value.map(|byte| vec![byte; byte.into()]);
                    table.put(&[key], value.as_deref()).unwrap();
                    match value {
                        Some(value) => model.insert(vec![key], value),
                        None => model.remove(&vec![key]),
                    };
                    let (first, end) = ([key / 2], [key.wrapping_add(20)]);
                    let near = model.iter().filter(|(key, _)| (first[0]..end[0]).contains(&key[0]));
                    prop_assert_eq!(
                        rows(&table, (Bound::Included(&first), Bound::Excluded(&end))),
                        Vec::from_iter(near.map(|(key, value)| (key.clone(), value.clone())))
                    );
                    let found = table.get(&first).unwrap().map(|value| value.value().to_vec());
                    prop_assert_eq!(found.as_ref(), model.get(&first[..]));
                }
                drop(table);
                buffers.flush(&transaction).unwrap();
                transaction.commit().unwrap();
                let reader = database.begin_read().unwrap();
                let table = reader.open_table(TableDefinition::<Raw, Raw>::new("rows")).unwrap();
                prop_assert_eq!(rows(&table, (Bound::Unbounded, Bound::Unbounded)), Vec::from_iter(model.clone()));
            }
        }
    }
}
