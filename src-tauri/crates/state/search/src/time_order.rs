//! The documents of a segment in order of time, which the index itself does not have. It is read once and stays
//! valid, because segments never change. Deleted documents are handled elsewhere.

use std::sync::Arc;

use tantivy::columnar::ColumnValues;
use tantivy::{DocId, SegmentReader};

use crate::cursor::Key;
use crate::doc_set::DocSet;
use crate::query::Sort;
use crate::schema::{IdColumns, NAME_ORDER, TAKEN};

pub(crate) struct TimeOrder {
    /// All documents, newest first.
    order: Vec<DocId>,
    /// The index of each document in `order`.
    place: Vec<u32>,
    taken: Arc<dyn ColumnValues<i64>>,
    name_order: [Arc<dyn ColumnValues<u64>>; 2],
    ids: IdColumns,
}

impl TimeOrder {
    pub(crate) fn read(segment: &SegmentReader) -> tantivy::Result<TimeOrder> {
        let columns = segment.fast_fields();
        let half = |half: usize| columns.column_first_or_default(NAME_ORDER[half]);
        let mut this = TimeOrder {
            order: Vec::new(),
            place: Vec::new(),
            taken: columns.column_first_or_default(TAKEN)?,
            name_order: [half(0)?, half(1)?],
            ids: IdColumns::of(segment)?,
        };
        let documents = 0..segment.max_doc();
        let time = |document| Key::time(Sort::Newest, this.taken.get_val(document));
        let mut by_time: Vec<_> = documents
            .map(|document| (time(document), document))
            .collect();
        by_time.sort_unstable();
        // The rest of a key is in six more columns, so it is read only if the times are equal.
        for alike in by_time.chunk_by_mut(|one, other| one.0 == other.0) {
            if alike.len() > 1 {
                alike.sort_by_cached_key(|&(_, document)| this.key(Sort::Newest, 0, document));
            }
        }
        this.order = by_time.into_iter().map(|(_, document)| document).collect();
        this.place = vec![0; this.order.len()];
        for (place, &document) in (0..).zip(&this.order) {
            this.place[document as usize] = place;
        }
        Ok(this)
    }

    pub(crate) fn key(&self, sort: Sort, rank: u32, document: DocId) -> Key {
        Key {
            rank,
            time: Key::time(sort, self.taken.get_val(document)),
            name: self
                .name_order
                .each_ref()
                .map(|half| Key::id_part(sort, half.get_val(document))),
            id: self
                .ids
                .parts(document)
                .map(|part| Key::id_part(sort, part)),
        }
    }

    /// Number of documents up to and including a key, ignoring its rank.
    pub(crate) fn passed(&self, sort: Sort, key: Key) -> usize {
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
    pub(crate) fn first(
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
