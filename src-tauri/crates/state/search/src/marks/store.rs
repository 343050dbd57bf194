//! The marks of every photo that has a document.
//!
//! They are a log of records, of which the last one for each photo counts. A record is a photo's [`ShortId`] and an
//! optional [`Entry`] in postcard's encoding. The whole log is in memory, and is appended to a file before each commit
//! of the index. The commit names that file and its length, so documents and marks change together. When most records
//! are outdated, the others are copied to a new file.

use std::collections::HashMap;
use std::fs::{self, File};
use std::hash::BuildHasher;
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};

use foldhash::fast::RandomState;
use hashbrown::HashTable;
use kinfolio_catalog::{LabelKind, Marks};
use kinfolio_common::files;
use serde::{Deserialize, Serialize};

use super::{Bit, SHARED_BITS, bits};
use crate::schema::ShortId;

/// The name of the file, before its number.
const FILE_PREFIX: &str = "marks.";
/// This many outdated records are never worth a new file.
const OUTDATED_MIN: usize = if cfg!(test) { 8 } else { 10_000 };

/// The part of a file that belongs to a commit. The default is an empty one, which needs no file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Saved {
    pub(crate) file: u64,
    pub(crate) length: u64,
    /// CRC-32C.
    pub(crate) checksum: u32,
}

/// The marks of one photo.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Entry {
    /// [`Outline::rest`](kinfolio_catalog::Outline::rest) of the record from which its document was made.
    rest: [u8; 8],
    pub(super) bits: u16,
    pub(super) rating: u8,
    /// Positions in [`MarkStore::labels`].
    pub(super) labels: Vec<u32>,
    /// The labels that no earlier record has. They take the next positions.
    new_labels: Vec<(LabelKind, String)>,
}

/// What has changed about a photo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    Nothing,
    /// Only marks that concern no other file.
    OwnMarks,
    /// Only marks, which may change those of other files.
    SharedMarks,
    /// It needs its first document.
    Added,
    /// It needs another document.
    Replaced,
    /// Its document has to go.
    Removed,
}

#[derive(Default)]
pub(crate) struct MarkStore {
    log: Vec<u8>,
    /// The number of records in the log.
    records: usize,
    /// Where the last record of each photo begins, unless it has no entry.
    latest: HashTable<usize>,
    hasher: RandomState,
    pub(super) labels: Vec<(LabelKind, String)>,
    positions: HashMap<(LabelKind, String), u32, RandomState>,
    saved: Saved,
}

impl MarkStore {
    /// Reads the marks of a commit.
    pub(crate) fn read(dir: &Path, saved: Saved) -> io::Result<MarkStore> {
        let mut store = MarkStore {
            saved,
            ..MarkStore::default()
        };
        if saved.length > 0 {
            let file = File::open(path(dir, saved.file))?;
            let length = saved.length.min(file.metadata()?.len());
            store.log.reserve_exact(length as usize);
            file.take(length).read_to_end(&mut store.log)?;
        }
        let damaged = || {
            let text = format!("{FILE_PREFIX}{} differs from its checksum", saved.file);
            io::Error::new(io::ErrorKind::InvalidData, text)
        };
        if store.log.len() as u64 != saved.length || crc32c::crc32c(&store.log) != saved.checksum {
            return Err(damaged());
        }
        let mut start = 0;
        while start < store.log.len() {
            let (entry, end) = decode(&store.log, start).ok_or_else(damaged)?;
            store.note(start, entry);
            start = end;
        }
        Ok(store)
    }

    /// The number of photos.
    pub(crate) fn len(&self) -> usize {
        self.latest.len()
    }

    pub(crate) fn get(&self, id: &ShortId) -> Option<Entry> {
        let is_it = |&start: &usize| id_at(&self.log, start) == id;
        let start = self.latest.find(self.hasher.hash_one(&id[..]), is_it)?;
        decode(&self.log, *start)?.0
    }

    /// Whether a photo has these marks. [`Bit::Part`] is not compared: it depends on other photos, which the index may
    /// not have followed yet.
    pub(crate) fn agrees(&self, id: &ShortId, marks: &Marks) -> bool {
        self.get(id).is_some_and(|entry| {
            let labels = entry.labels.iter().map(|&at| &self.labels[at as usize]);
            (entry.bits ^ bits(marks)) & !Bit::Part.mask() == 0
                && entry.rating == marks.rating
                && labels.eq(&marks.labels)
        })
    }

    pub(crate) fn has_bit(&self, id: &ShortId, bit: Bit) -> bool {
        self.get(id)
            .is_some_and(|entry| entry.bits & bit.mask() != 0)
    }

    /// Records the marks of a photo, with a hash of all else that its document is made from.
    pub(crate) fn put(&mut self, id: &ShortId, marks: &Marks, rest: [u8; 8]) -> Change {
        let now = Entry {
            rest,
            bits: bits(marks),
            rating: marks.rating,
            ..Entry::default()
        };
        let now = self.with_labels(now, marks.labels.iter());
        let change = match self.get(id) {
            None => Change::Added,
            Some(before) if before.rest != rest => Change::Replaced,
            Some(before) if (before.bits ^ now.bits) & SHARED_BITS != 0 => Change::SharedMarks,
            Some(before)
                if (before.bits, before.rating, &before.labels)
                    != (now.bits, now.rating, &now.labels) =>
            {
                Change::OwnMarks
            }
            Some(_) => return Change::Nothing,
        };
        self.append(id, Some(now));
        change
    }

    pub(crate) fn remove(&mut self, id: &ShortId) -> Change {
        if self.get(id).is_none() {
            return Change::Nothing;
        }
        self.append(id, None);
        Change::Removed
    }

    /// Removes all photos. The file of the last commit stays until the next one is made.
    pub(crate) fn clear(&mut self) {
        *self = self.successor();
    }

    /// Syncs all records to disk, and returns what the next commit has to name.
    pub(crate) fn save(&mut self, dir: &Path) -> io::Result<Saved> {
        if self.records - self.len() > self.len().max(OUTDATED_MIN) {
            self.compact();
        }
        let Saved {
            file,
            length,
            checksum,
        } = self.saved;
        let new = &self.log[length as usize..];
        if new.is_empty() {
            return Ok(self.saved);
        }
        let mut out = File::options()
            .write(true)
            .create(length == 0)
            .truncate(false)
            .open(path(dir, file))?;
        // What is there already belongs to no commit.
        out.seek(SeekFrom::Start(length))?;
        out.write_all(new)?;
        files::sync(&out)?;
        self.saved = Saved {
            file,
            length: self.log.len() as u64,
            checksum: crc32c::crc32c_append(checksum, new),
        };
        Ok(self.saved)
    }

    /// Deletes the files of earlier and unfinished commits. One that cannot be deleted only takes room.
    pub(crate) fn delete_other_files(&self, dir: &Path) {
        let own = path(dir, self.saved.file);
        for file in fs::read_dir(dir).into_iter().flatten().flatten() {
            if file.file_name().to_string_lossy().starts_with(FILE_PREFIX) && file.path() != own {
                let _ = files::remove_file(file.path());
            }
        }
    }

    /// An empty store with the next file.
    fn successor(&self) -> MarkStore {
        let file = self.saved.file + 1;
        MarkStore {
            saved: Saved {
                file,
                ..Saved::default()
            },
            ..MarkStore::default()
        }
    }

    fn compact(&mut self) {
        let mut next = self.successor();
        let mut starts = Vec::from_iter(self.latest.iter().copied());
        starts.sort_unstable();
        for start in starts {
            if let Some((Some(entry), _)) = decode(&self.log, start) {
                let labels = entry.labels.iter().map(|&at| &self.labels[at as usize]);
                let entry = next.with_labels(entry.clone(), labels);
                if let Some(id) = self.log[start..].first_chunk() {
                    next.append(id, Some(entry));
                }
            }
        }
        *self = next;
    }

    /// The entry with these labels, as the next record would have them.
    fn with_labels<'a>(
        &self,
        mut entry: Entry,
        labels: impl Iterator<Item = &'a (LabelKind, String)>,
    ) -> Entry {
        entry.labels.clear();
        entry.new_labels.clear();
        for label in labels {
            let position = self.positions.get(label).copied().unwrap_or_else(|| {
                entry.new_labels.push(label.clone());
                (self.labels.len() + entry.new_labels.len() - 1) as u32
            });
            entry.labels.push(position);
        }
        entry
    }

    fn append(&mut self, id: &ShortId, entry: Option<Entry>) {
        let start = self.log.len();
        self.log.extend(id);
        postcard::to_io(&entry, &mut self.log).expect("writing to memory cannot fail");
        self.note(start, entry);
    }

    /// Takes note of the record that begins at `start`.
    fn note(&mut self, start: usize, entry: Option<Entry>) {
        self.records += 1;
        let id = id_at(&self.log, start);
        let slot = self.latest.entry(
            self.hasher.hash_one(id),
            |&other| id_at(&self.log, other) == id,
            |&other| self.hasher.hash_one(id_at(&self.log, other)),
        );
        let slot = slot.insert(start);
        let Some(entry) = entry else {
            slot.remove();
            return;
        };
        for label in entry.new_labels {
            self.positions
                .insert(label.clone(), self.labels.len() as u32);
            self.labels.push(label);
        }
    }
}

fn path(dir: &Path, file: u64) -> PathBuf {
    dir.join(format!("{FILE_PREFIX}{file}"))
}

fn id_at(log: &[u8], start: usize) -> &[u8] {
    &log[start..start + size_of::<ShortId>()]
}

/// The entry of the record that begins at `start`, and where that ends.
fn decode(log: &[u8], start: usize) -> Option<(Option<Entry>, usize)> {
    let encoded = log.get(start + size_of::<ShortId>()..)?;
    let (entry, rest) = postcard::take_from_bytes(encoded).ok()?;
    Some((entry, log.len() - rest.len()))
}
