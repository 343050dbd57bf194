//! Lists the directories of a TIFF or BigTIFF with all values of their entries.

use std::collections::{BTreeSet, VecDeque};

use kinfolio_common::limits::TIFF_DIRECTORIES_MAX;

const ENTRIES_MAX: usize = 1024;
const SUBDIRECTORIES: u16 = 330;

/// One directory of a file.
#[derive(Clone, Copy)]
pub(crate) struct Directory<'a> {
    file: File<'a>,
    entries: &'a [u8],
}

#[derive(Clone, Copy)]
struct File<'a> {
    bytes: &'a [u8],
    is_little_endian: bool,
    /// The size of offsets and counts: 4, or 8 in a BigTIFF.
    word: usize,
}

/// All directories, each level before the next one. Empty if any of them is damaged, or if there are too many.
pub(crate) fn directories(bytes: &[u8]) -> Vec<Directory<'_>> {
    let file = File {
        bytes,
        is_little_endian: bytes.starts_with(b"II"),
        word: if super::tiff::is_big(bytes) { 8 } else { 4 },
    };
    file.directories().unwrap_or_default()
}

impl<'a> File<'a> {
    fn directories(self) -> Option<Vec<Directory<'a>>> {
        let mut all = Vec::new();
        let mut seen = BTreeSet::from([0]);
        let mut open = VecDeque::from([self.number_at(self.word, self.word)?]);
        while let Some(offset) = open.pop_front() {
            if !seen.insert(offset) {
                continue;
            }
            let count_size = if self.word == 8 { 8 } else { 2 };
            let count = self
                .number_at(offset, count_size)
                .filter(|count| *count <= ENTRIES_MAX)?;
            let start = offset + count_size;
            let entries = self.bytes.get(start..start + count * self.entry_size())?;
            let directory = Directory {
                file: self,
                entries,
            };
            open.extend(self.number_at(start + entries.len(), self.word));
            let below = directory.numbers(SUBDIRECTORIES).take(TIFF_DIRECTORIES_MAX);
            open.extend(below.filter_map(|offset| usize::try_from(offset).ok()));
            all.push(directory);
            if all.len() + open.len() > TIFF_DIRECTORIES_MAX {
                return None;
            }
        }
        Some(all)
    }

    fn entry_size(self) -> usize {
        4 + 2 * self.word
    }

    fn number(self, bytes: &[u8]) -> u64 {
        let append = |number: u64, byte: &u8| number << 8 | u64::from(*byte);
        if self.is_little_endian {
            bytes.iter().rev().fold(0, append)
        } else {
            bytes.iter().fold(0, append)
        }
    }

    fn number_at(self, at: usize, size: usize) -> Option<usize> {
        self.number(self.bytes.get(at..)?.get(..size)?)
            .try_into()
            .ok()
    }
}

impl<'a> Directory<'a> {
    /// The values of an entry as they are stored.
    pub(crate) fn bytes(&self, tag: u16) -> Option<&'a [u8]> {
        Some(self.values(tag)?.0)
    }

    /// The values of an entry with whole numbers; none if it is missing.
    pub(crate) fn numbers(&self, tag: u16) -> impl Iterator<Item = u64> + use<'a> {
        let file = self.file;
        let (values, size) = self.values(tag).unwrap_or((&[], 1));
        values
            .chunks_exact(size)
            .map(move |value| file.number(value))
    }

    /// The values of an entry, and the size of each.
    fn values(&self, tag: u16) -> Option<(&'a [u8], usize)> {
        let file = self.file;
        let mut entries = self.entries.chunks_exact(file.entry_size());
        let entry = entries.find(|entry| file.number(&entry[..2]) == u64::from(tag))?;
        let size = match file.number(&entry[2..4]) {
            3 | 8 => 2,
            4 | 9 | 11 | 13 => 4,
            5 | 10 | 12 | 16..=18 => 8,
            _ => 1,
        };
        let (count, value) = entry[4..].split_at(file.word);
        let length = usize::try_from(file.number(count))
            .ok()?
            .checked_mul(size)?;
        let values = if length <= file.word {
            value
        } else {
            file.bytes
                .get(usize::try_from(file.number(value)).ok()?..)?
        };
        Some((values.get(..length)?, size))
    }
}
