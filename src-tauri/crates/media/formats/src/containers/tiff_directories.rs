//! Walks the directories of a TIFF or BigTIFF. RAW files, EXIF blocks and many maker notes have this structure too.
//!
//! This module does not know what tags mean. It returns what is there of a damaged file, and each caller decides
//! whether that is enough.

use std::collections::{BTreeSet, VecDeque};
use std::ops::Range;

use kinfolio_common::limits::TIFF_DIRECTORIES_MAX;

/// A directory with more entries is damaged.
pub(crate) const ENTRIES_MAX: usize = 1024;
const SUBDIRECTORIES: u16 = 330;

/// The bytes from whose start offsets count.
#[derive(Clone, Copy)]
pub(crate) struct Tiff<'a> {
    bytes: &'a [u8],
    /// The size of offsets and counts: 4, or 8 in a BigTIFF.
    word: usize,
}

/// One directory of a [`Tiff`].
#[derive(Clone, Copy)]
pub(crate) struct Directory<'a> {
    tiff: Tiff<'a>,
    pub(crate) offset: usize,
    /// How many entries it claims to have.
    count: usize,
}

/// One entry of a [`Directory`]: a tag, a type, a count, and the values or their offset.
#[derive(Clone, Copy)]
pub(crate) struct Entry<'a> {
    tiff: Tiff<'a>,
    pub(crate) offset: usize,
    pub(crate) stored: &'a [u8],
}

/// Whether it is a BigTIFF, with offsets of 64 bits.
pub(crate) fn is_big(bytes: &[u8]) -> bool {
    bytes.starts_with(b"II+\0\x08\0\0\0") || bytes.starts_with(b"MM\0+\0\x08\0\0")
}

/// All directories, each level before the next one. Empty if any of them is damaged, or if there are too many.
pub(crate) fn directories(bytes: &[u8]) -> Vec<Directory<'_>> {
    let is_whole = |one: &Directory<'_>| one.count <= ENTRIES_MAX && one.has_all_entries();
    let all = Tiff::new(bytes).walk().map(|one| one.filter(is_whole));
    all.collect::<Option<Vec<_>>>()
        .filter(|all| all.len() <= TIFF_DIRECTORIES_MAX)
        .unwrap_or_default()
}

impl<'a> Tiff<'a> {
    /// A file, which may be a BigTIFF.
    pub(crate) fn new(bytes: &'a [u8]) -> Self {
        let word = if is_big(bytes) { 8 } else { 4 };
        Self { bytes, word }
    }

    /// An EXIF block or maker notes, whose offsets always have four bytes.
    pub(crate) fn of_exif(bytes: &'a [u8]) -> Self {
        Self { bytes, word: 4 }
    }

    /// The directory that the header names.
    pub(crate) fn first(self) -> Option<Directory<'a>> {
        self.directory(self.number_at(self.word, self.word)?)
    }

    pub(crate) fn directory(self, offset: usize) -> Option<Directory<'a>> {
        Some(Directory {
            tiff: self,
            offset,
            count: self.number_at(offset, self.count_size())?,
        })
    }

    /// Each directory and subdirectory once, each level before the next one. One that is outside the file is `None`.
    /// The walk ends with the first directory beyond [`TIFF_DIRECTORIES_MAX`].
    pub(crate) fn walk(self) -> impl Iterator<Item = Option<Directory<'a>>> {
        let first = self.number_at(self.word, self.word).filter(|at| *at != 0);
        let mut seen = BTreeSet::from_iter(first);
        let mut open = VecDeque::from_iter(first);
        std::iter::from_fn(move || {
            let directory = self.directory(open.pop_front()?);
            for offset in directory.into_iter().flat_map(Directory::links) {
                if offset != 0 && seen.len() <= TIFF_DIRECTORIES_MAX && seen.insert(offset) {
                    open.push_back(offset);
                }
            }
            Some(directory)
        })
    }

    /// Reads a number. Its most significant byte comes first, unless the header says otherwise.
    pub(crate) fn number(self, bytes: &[u8]) -> u64 {
        let append = |number: u64, byte: &u8| number << 8 | u64::from(*byte);
        if self.bytes.starts_with(b"II") {
            bytes.iter().rev().fold(0, append)
        } else {
            bytes.iter().fold(0, append)
        }
    }

    /// The lowest `N` bytes of a number, as they are stored.
    pub(crate) fn stored<const N: usize>(self, number: usize) -> [u8; N] {
        let mut bytes = std::array::from_fn(|at| number.to_le_bytes()[at]);
        if !self.bytes.starts_with(b"II") {
            bytes.reverse();
        }
        bytes
    }

    /// Where a stored entry says that its values are. `None` if they fit into the entry itself.
    pub(crate) fn values_outside(self, entry: &[u8]) -> Option<Range<usize>> {
        let length = self
            .values_length(entry)
            .filter(|length| *length > self.word)?;
        let start = usize::try_from(self.number(&entry[4 + self.word..])).ok()?;
        Some(start..start.checked_add(length)?)
    }

    fn values_length(self, entry: &[u8]) -> Option<usize> {
        let count = usize::try_from(self.number(&entry[4..4 + self.word])).ok()?;
        count.checked_mul(self.value_size(entry))
    }

    fn value_size(self, entry: &[u8]) -> usize {
        match self.number(&entry[2..4]) {
            3 | 8 => 2,
            4 | 9 | 11 | 13 => 4,
            5 | 10 | 12 | 16..=18 => 8,
            _ => 1,
        }
    }

    fn count_size(self) -> usize {
        if self.word == 8 { 8 } else { 2 }
    }

    fn entry_size(self) -> usize {
        4 + 2 * self.word
    }

    fn number_at(self, at: usize, size: usize) -> Option<usize> {
        self.number(self.bytes.get(at..)?.get(..size)?)
            .try_into()
            .ok()
    }
}

impl<'a> Directory<'a> {
    /// The entries, as far as they are in the file.
    pub(crate) fn entries(self) -> impl Iterator<Item = Entry<'a>> {
        let tiff = self.tiff;
        let start = self.offset + tiff.count_size();
        let all = tiff.bytes[start..].chunks_exact(tiff.entry_size());
        all.take(self.count)
            .enumerate()
            .map(move |(index, stored)| Entry {
                tiff,
                offset: start + index * stored.len(),
                stored,
            })
    }

    /// The first entry with this tag.
    pub(crate) fn entry(self, tag: u16) -> Option<Entry<'a>> {
        let mut entries = self.entries().take(ENTRIES_MAX);
        entries.find(|entry| entry.tag() == tag)
    }

    /// The values of an entry as they are stored.
    pub(crate) fn bytes(self, tag: u16) -> Option<&'a [u8]> {
        self.entry(tag)?.bytes()
    }

    /// The values of an entry with whole numbers; none if it is missing.
    pub(crate) fn numbers(self, tag: u16) -> impl Iterator<Item = u64> {
        self.entry(tag).into_iter().flat_map(Entry::numbers)
    }

    /// The offset of the next directory, which is 0 after the last one. `None` if the file ends before it.
    pub(crate) fn next_offset(self) -> Option<usize> {
        self.tiff.number_at(self.entries_end()?, self.tiff.word)
    }

    /// The offset behind the last entry.
    pub(crate) fn entries_end(self) -> Option<usize> {
        let length = self.count.checked_mul(self.tiff.entry_size())?;
        (self.offset + self.tiff.count_size()).checked_add(length)
    }

    fn has_all_entries(self) -> bool {
        self.entries_end()
            .is_some_and(|end| end <= self.tiff.bytes.len())
    }

    /// The offsets of the next directory and of the subdirectories.
    fn links(self) -> impl Iterator<Item = usize> {
        let below = self.numbers(SUBDIRECTORIES).take(TIFF_DIRECTORIES_MAX);
        let below = below.filter_map(|offset| usize::try_from(offset).ok());
        self.next_offset().into_iter().chain(below)
    }
}

impl<'a> Entry<'a> {
    pub(crate) fn tag(self) -> u16 {
        self.tiff.number(&self.stored[..2]) as u16
    }

    /// The type of its values.
    pub(crate) fn kind(self) -> u16 {
        self.tiff.number(&self.stored[2..4]) as u16
    }

    /// Where it says that its values are. That can be beyond the end of the file.
    pub(crate) fn place(self) -> Option<Range<usize>> {
        let length = self.tiff.values_length(self.stored)?;
        if length > self.tiff.word {
            return self.tiff.values_outside(self.stored);
        }
        let start = self.offset + 4 + self.tiff.word;
        Some(start..start + length)
    }

    /// Its values as they are stored, if all of them are in the file.
    pub(crate) fn bytes(self) -> Option<&'a [u8]> {
        self.tiff.bytes.get(self.place()?)
    }

    /// Its values as whole numbers.
    pub(crate) fn numbers(self) -> impl Iterator<Item = u64> {
        let values = self.bytes().unwrap_or_default();
        values
            .chunks_exact(self.tiff.value_size(self.stored))
            .map(move |value| self.tiff.number(value))
    }
}
