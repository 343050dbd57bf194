//! In-memory data of a segment for pages and facets: its documents in order of time, with their labels. It is read
//! once and stays valid, because segments never change. Deleted documents are handled elsewhere.
//!
//! It needs about 40 bytes per photo. Without it, reading the index columns for a million photos takes half a second,
//! and their order is not available at all.

use std::collections::HashMap;
use std::sync::Arc;

use parking_lot::Mutex;
use tantivy::columnar::ColumnValues;
use tantivy::index::SegmentId;
use tantivy::{DocId, Searcher, SegmentReader};

use super::cursor::Key;
use super::labels::{Labels, Numbering};
use crate::doc_set::DocSet;
use crate::query::Sort;
use crate::schema::{ID_PARTS, TAKEN};

/// The in-memory data of all open segments; clones share it.
#[derive(Clone, Default)]
pub(crate) struct SegmentRows {
    by_segment: Arc<Mutex<HashMap<SegmentId, Arc<SegmentRow>>>>,
    numbering: Arc<Numbering>,
}

impl SegmentRows {
    /// Reads the data of new segments in advance for the next search, and removes that of deleted ones.
    pub(crate) fn follow(&self, searcher: &Searcher) -> tantivy::Result<()> {
        let segments = searcher.segment_readers();
        for segment in segments {
            self.of(segment)?;
        }
        let mut by_segment = self.by_segment.lock();
        by_segment.retain(|id, _| segments.iter().any(|segment| segment.segment_id() == *id));
        Ok(())
    }

    pub(super) fn numbering(&self) -> &Numbering {
        &self.numbering
    }

    pub(super) fn of(&self, segment: &SegmentReader) -> tantivy::Result<Arc<SegmentRow>> {
        let id = segment.segment_id();
        let by_segment = || self.by_segment.lock();
        if let Some(brief) = by_segment().get(&id) {
            return Ok(Arc::clone(brief));
        }
        // Read without holding the lock, so that searches in other segments continue. Two simultaneous searches may
        // both read the data.
        let brief = Arc::new(SegmentRow::read(segment, &self.numbering)?);
        by_segment().insert(id, Arc::clone(&brief));
        Ok(brief)
    }
}

pub(super) struct SegmentRow {
    /// All documents, newest first.
    order: Vec<DocId>,
    /// The index of each document in `order`.
    place: Vec<u32>,
    pub(super) labels: Labels,
    taken: Arc<dyn ColumnValues<i64>>,
    id: [Arc<dyn ColumnValues<u64>>; 4],
}

impl SegmentRow {
    fn read(segment: &SegmentReader, numbering: &Numbering) -> tantivy::Result<SegmentRow> {
        let columns = segment.fast_fields();
        let id = |part: usize| columns.column_first_or_default::<u64>(ID_PARTS[part]);
        let mut brief = SegmentRow {
            order: Vec::new(),
            place: Vec::new(),
            labels: Labels::read(segment, numbering)?,
            taken: columns.column_first_or_default(TAKEN)?,
            id: [id(0)?, id(1)?, id(2)?, id(3)?],
        };
        let documents = 0..segment.max_doc();
        let time = |document| Key::time(Sort::Newest, brief.taken.get_val(document));
        let mut by_time: Vec<_> = documents
            .map(|document| (time(document), document))
            .collect();
        by_time.sort_unstable();
        // Ids are in four more columns, so they are read only if the times are equal.
        for alike in by_time.chunk_by_mut(|one, other| one.0 == other.0) {
            if alike.len() > 1 {
                alike.sort_by_cached_key(|&(_, document)| brief.key(Sort::Newest, 0, document));
            }
        }
        brief.order = by_time.into_iter().map(|(_, document)| document).collect();
        brief.place = vec![0; brief.order.len()];
        for (place, &document) in (0..).zip(&brief.order) {
            brief.place[document as usize] = place;
        }
        Ok(brief)
    }

    pub(super) fn key(&self, sort: Sort, rank: u32, document: DocId) -> Key {
        Key {
            rank,
            time: Key::time(sort, self.taken.get_val(document)),
            id: self
                .id
                .each_ref()
                .map(|part| Key::id_part(sort, part.get_val(document))),
        }
    }

    /// Number of documents up to and including a key, ignoring its rank.
    pub(super) fn passed(&self, sort: Sort, key: Key) -> usize {
        let mut low = 0;
        let mut high = self.order.len();
        while low < high {
            let middle = low.midpoint(high);
            if self.key(sort, key.rank, self.nth(sort, middle)) <= key {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// The first `wanted` of some documents in order, after skipping those with fewer than `from` documents before
    /// them.
    ///
    /// There are two methods: go through all documents in order until enough of them match, or sort the given ones.
    /// The one that is expected to read fewer documents is used.
    pub(super) fn first(
        &self,
        sort: Sort,
        documents: &DocSet,
        from: usize,
        wanted: usize,
    ) -> Vec<DocId> {
        if wanted == 0 {
            return Vec::new();
        }
        let all = self.order.len();
        let given = documents.len();
        if all / given.max(1) * wanted < given {
            let in_order = (from..all).map(|nth| self.nth(sort, nth));
            return in_order
                .filter(|&document| documents.contains(document))
                .take(wanted)
                .collect();
        }
        let mut nths = Vec::with_capacity(given);
        documents.for_each(|document| nths.push(self.nth_of(sort, document)));
        nths.retain(|&nth| nth >= from);
        if wanted < nths.len() {
            nths.select_nth_unstable(wanted);
            nths.truncate(wanted);
        }
        nths.sort_unstable();
        nths.into_iter().map(|nth| self.nth(sort, nth)).collect()
    }

    fn nth(&self, sort: Sort, nth: usize) -> DocId {
        self.order[if sort == Sort::Oldest {
            self.order.len() - 1 - nth
        } else {
            nth
        }]
    }

    fn nth_of(&self, sort: Sort, document: DocId) -> usize {
        let place = self.place[document as usize] as usize;
        if sort == Sort::Oldest {
            self.order.len() - 1 - place
        } else {
            place
        }
    }
}
