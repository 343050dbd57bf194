//! Reads the files of an index in order to check them. It writes nothing and takes no lock, so it works beside the
//! process that has the index open, and on a read-only disk.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::panic::{self, AssertUnwindSafe};
use std::path::Path;

use kinfolio_catalog::{Cursor, FileHash, Marks, PhotoFile, View};
use tantivy::schema::{Field, IndexRecordOption, Value};
use tantivy::{DocSet, IndexMeta, SegmentReader, TERMINATED, TantivyError};

use super::{Commit, IndexError, expect_checksums};
use crate::marks::Bit;
use crate::marks::store::MarkStore;
use crate::schema::{Fields, IdColumns, TAKEN, short_id};
use crate::words::WordCache;

/// How often reading starts, if a writer replaces the files meanwhile.
const ATTEMPTS: usize = 3;

/// The documents and marks in the last commit of an index.
pub struct StoredIndex {
    cursor: Cursor,
    /// Sorted by id.
    entries: Vec<Entry>,
    marks: MarkStore,
}

struct Entry {
    id: FileHash,
    /// The sum of the hashes of its flags, kinds and capture time.
    digest: u64,
}

/// How the index differs from the catalogue for one photo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mismatch {
    /// It has no document.
    Missing,
    /// It has a document, but is unknown or purged.
    Unexpected,
    /// Its document or its marks have other values.
    Outdated,
}

impl StoredIndex {
    /// Reads the index in a folder. `None` if there is nothing to check: the next start replaces an index that is
    /// missing or has another version, and one that changes all the time cannot be read as a whole.
    ///
    /// # Errors
    /// A file of its last commit is missing or damaged.
    pub fn read(dir: &Path) -> Result<Option<StoredIndex>, TantivyError> {
        for _ in 0..ATTEMPTS {
            let Some((index, meta)) = last_commit(dir) else {
                break;
            };
            let Some(Commit { cursor, marks, .. }) =
                meta.payload.as_deref().and_then(Commit::parse)
            else {
                break;
            };
            // tantivy panics if it reads the end of a truncated file.
            let read = panic::catch_unwind(AssertUnwindSafe(|| entries(&index, &meta)));
            let truncated = || TantivyError::InternalError("a file is truncated".to_owned());
            let read = read.unwrap_or_else(|_| Err(truncated()));
            match read.and_then(|entries| Ok((entries, MarkStore::read(dir, marks)?))) {
                Ok((entries, marks)) => {
                    return Ok(Some(StoredIndex {
                        cursor,
                        entries,
                        marks,
                    }));
                }
                Err(error) if is_last_commit(dir, &meta) => return Err(error),
                Err(_) => {}
            }
        }
        Ok(None)
    }

    /// The number of documents.
    pub fn documents(&self) -> usize {
        self.entries.len()
    }

    /// The photos that have more than one document.
    pub fn repeated(&self) -> impl Iterator<Item = FileHash> {
        self.entries
            .chunk_by(|one, next| one.id == next.id)
            .filter(|same| same.len() > 1)
            .map(|same| same[0].id)
    }

    /// Compares the documents with a view that has no pending edits. Photos are left out if the index has yet to follow
    /// their last change, or has them with pending edits. An index that is ahead of the view is not compared.
    ///
    /// # Errors
    /// If the catalogue cannot be read.
    pub fn mismatches(&self, view: &View) -> Result<Vec<(FileHash, Mismatch)>, IndexError> {
        let mut found = Vec::new();
        if self.cursor.height > view.height() {
            return Ok(found);
        }
        let fields = Fields::new();
        for entry in &self.entries {
            let id = short_id(&entry.id);
            if self.marks.has_bit(&id, Bit::Pending)
                || view.has_changed_since(&entry.id, self.cursor.height)?
            {
                continue;
            }
            match view.photo(&entry.id)?.filter(PhotoFile::is_current) {
                None => found.push((entry.id, Mismatch::Unexpected)),
                Some(photo)
                    if digest(&fields, &photo) != entry.digest
                        || !self.marks.agrees(&id, &Marks::of(&photo)) =>
                {
                    found.push((entry.id, Mismatch::Outdated));
                }
                Some(_) => {}
            }
        }
        // A pending purge leaves no document that could be marked.
        if self.cursor.pending.is_none() {
            for id in view.snapshot().changed_since(None, usize::MAX)?.0 {
                if self
                    .entries
                    .binary_search_by_key(&id, |one| one.id)
                    .is_err()
                    && view.contains_unpurged(&id)?
                    && view.current(&id)? == id
                    && !view.has_changed_since(&id, self.cursor.height)?
                {
                    found.push((id, Mismatch::Missing));
                }
            }
        }
        Ok(found)
    }
}

fn last_commit(dir: &Path) -> Option<(tantivy::Index, IndexMeta)> {
    let index = tantivy::Index::open_in_dir(dir).ok()?;
    let meta = index.load_metas().ok()?;
    Some((index, meta))
}

/// Whether no commit and no merge has followed. Both delete files.
fn is_last_commit(dir: &Path, meta: &IndexMeta) -> bool {
    let segments =
        |meta: &IndexMeta| Vec::from_iter(meta.segments.iter().map(tantivy::SegmentMeta::id));
    last_commit(dir)
        .is_some_and(|(_, now)| now.opstamp == meta.opstamp && segments(&now) == segments(meta))
}

fn entries(index: &tantivy::Index, meta: &IndexMeta) -> Result<Vec<Entry>, TantivyError> {
    expect_checksums(index)?;
    let fields = Fields::new();
    let mut entries = Vec::new();
    for segment in &meta.segments {
        // An `IndexReader` would create a lock file.
        let segment = SegmentReader::open(&index.segment(segment.clone()))?;
        let mut all = with_columns(&segment)?;
        add_terms(&segment, &fields, &mut all)?;
        let alive = (0..).zip(all).filter(|(doc, _)| !segment.is_deleted(*doc));
        entries.extend(alive.map(|(_, entry)| entry));
    }
    entries.sort_unstable_by_key(|entry| entry.id);
    Ok(entries)
}

/// An entry for each document of a segment, also for deleted ones, with the values from its columns.
fn with_columns(segment: &SegmentReader) -> Result<Vec<Entry>, TantivyError> {
    let taken = segment.fast_fields().i64(TAKEN)?;
    let ids = IdColumns::of(segment)?;
    let entry = |doc| Entry {
        id: ids.id(doc),
        digest: hash(taken.first(doc)),
    };
    Ok((0..segment.max_doc()).map(entry).collect())
}

fn add_terms(
    segment: &SegmentReader,
    fields: &Fields,
    entries: &mut [Entry],
) -> Result<(), TantivyError> {
    for field in compared(fields) {
        let index = segment.inverted_index(field)?;
        let mut terms = index.terms().stream()?;
        while terms.advance() {
            let term = term_hash(field, terms.key());
            let mut docs =
                index.read_postings_from_terminfo(terms.value(), IndexRecordOption::Basic)?;
            while docs.doc() != TERMINATED {
                let entry = &mut entries[docs.doc() as usize];
                entry.digest = entry.digest.wrapping_add(term);
                docs.advance();
            }
        }
    }
    Ok(())
}

/// What [`Entry::digest`] must be for a photo.
fn digest(fields: &Fields, photo: &PhotoFile) -> u64 {
    let document = fields.document(photo, &mut WordCache::default());
    let mut digest = hash(Some(photo.taken_at.wall_ms));
    for field in compared(fields) {
        let terms: BTreeSet<_> = document
            .get_all(field)
            .filter_map(|value| value.as_str())
            .collect();
        for term in terms {
            digest = digest.wrapping_add(term_hash(field, term.as_bytes()));
        }
    }
    digest
}

/// The fields whose values are indexed as they are.
fn compared(fields: &Fields) -> [Field; 2] {
    [fields.flag, fields.kind]
}

fn term_hash(field: Field, term: &[u8]) -> u64 {
    if term.is_empty() {
        return 0;
    }
    hash((field, term))
}

fn hash(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
