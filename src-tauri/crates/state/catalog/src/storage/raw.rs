//! Tables of bytes, as the modules above read them.

use std::ops::Bound;

use redb::{AccessGuard, ReadOnlyTable, ReadableTable, StorageError};

pub(super) type Result<T, E = StorageError> = std::result::Result<T, E>;
/// The type of all keys and values, as redb sees them.
pub(super) type Raw = &'static [u8];
pub(super) type Bounds<'k> = (Bound<&'k [u8]>, Bound<&'k [u8]>);
pub(super) type Row<'a> = (Bytes<'a>, Bytes<'a>);
/// Rows in the order of their keys.
pub(super) type Rows<'a> = Box<dyn DoubleEndedIterator<Item = Result<Row<'a>>> + 'a>;

/// A key or a value.
pub(crate) enum Bytes<'a> {
    InPage(AccessGuard<'a, Raw>),
    InBuffer(&'a [u8]),
}

impl Bytes<'_> {
    pub(super) fn value(&self) -> &[u8] {
        match self {
            Bytes::InPage(guard) => guard.value(),
            Bytes::InBuffer(bytes) => bytes,
        }
    }
}

pub(crate) trait RawTable {
    fn get(&self, key: &[u8]) -> Result<Option<Bytes<'_>>>;

    fn range(&self, keys: Bounds<'_>) -> Result<Rows<'_>>;
}

impl RawTable for ReadOnlyTable<Raw, Raw> {
    fn get(&self, key: &[u8]) -> Result<Option<Bytes<'_>>> {
        Ok(ReadableTable::get(self, key)?.map(Bytes::InPage))
    }

    fn range(&self, keys: Bounds<'_>) -> Result<Rows<'_>> {
        Ok(Box::new(in_pages(self, keys)?))
    }
}

/// The rows that a table has in the file.
pub(super) fn in_pages<'a, T: ReadableTable<Raw, Raw>>(
    table: &'a T,
    keys: Bounds<'_>,
) -> Result<impl DoubleEndedIterator<Item = Result<Row<'a>>> + use<'a, T>> {
    let rows = table.range::<&[u8]>(keys)?;
    Ok(rows.map(|row| row.map(|(key, value)| (Bytes::InPage(key), Bytes::InPage(value)))))
}

/// Whether a range ends before it begins. A map would panic for it.
pub(super) fn is_backwards(keys: Bounds<'_>) -> bool {
    match keys {
        (Bound::Included(start), Bound::Included(end)) => start > end,
        (
            Bound::Included(start) | Bound::Excluded(start),
            Bound::Included(end) | Bound::Excluded(end),
        ) => start >= end,
        _ => false,
    }
}

/// Merges rows that have no key in common.
pub(super) fn merged<'a>(one: Rows<'a>, other: Rows<'a>) -> Rows<'a> {
    Box::new(Merged([one, other].map(|rows| Side {
        rows: rows.fuse(),
        ends: [None, None],
    })))
}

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
