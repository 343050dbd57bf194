//! Runs a search in one pass. It finds all matches and selects the photos on the page. For the first page, it also
//! counts the facets.

use crate::cursor::Key;
use crate::doc_set::DocSet;
use crate::documents::{Documents, Segment};
use crate::filter::{Filter, Scored};
use crate::marks::numbering::{Facets, Tally};
use crate::query::Sort;

/// Selects the first `limit` photos after a key.
pub(super) struct Pass<'a> {
    pub(super) documents: &'a Documents,
    pub(super) sort: Sort,
    pub(super) after: Option<Key>,
    pub(super) limit: usize,
}

/// The result of a pass.
pub(super) struct Found {
    pub(super) total: u64,
    /// The first keys after the given one, in order.
    pub(super) keys: Vec<Key>,
    /// Whether there are more after those.
    pub(super) more: bool,
    pub(super) facets: Option<Facets>,
}

/// The result for one segment.
#[derive(Default)]
struct Piece {
    total: u64,
    /// The first keys after the given one, in order: up to one more than the size of the page.
    keys: Vec<Key>,
    tally: Option<Tally>,
}

impl Pass<'_> {
    pub(super) fn of(&self, filter: &Filter) -> tantivy::Result<Found> {
        let threads = self.documents.searcher.index().search_executor();
        let segments = self.documents.segments.iter();
        let pieces = threads.map(|segment| self.piece(segment, filter), segments)?;
        let mut keys: Vec<_> = pieces
            .iter()
            .flat_map(|piece| &piece.keys)
            .copied()
            .collect();
        keys.sort_unstable();
        let more = keys.len() > self.limit;
        keys.truncate(self.limit);
        let total = pieces.iter().map(|piece| piece.total).sum();
        let tallies: Vec<_> = pieces.into_iter().filter_map(|piece| piece.tally).collect();
        let facets = self
            .after
            .is_none()
            .then(|| self.documents.numbering.facets(&tallies));
        Ok(Found {
            total,
            keys,
            more,
            facets,
        })
    }

    /// Counts the matches in a segment, and selects those that can be on the page.
    fn piece(&self, segment: &Segment, filter: &Filter) -> tantivy::Result<Piece> {
        let alive = DocSet::alive(segment);
        let scored = match self.sort {
            Sort::Relevance => filter.scored(segment, alive)?,
            Sort::Newest | Sort::Oldest => Scored::equally(filter.matches(segment, alive)?),
        };
        let all = scored.all(segment);
        if all.is_empty() {
            return Ok(Piece::default());
        }
        let order = &segment.order;
        let mut keys = Vec::new();
        for (score, documents) in scored.sets() {
            let rank = Key::rank(self.sort, score);
            let passed = match self.after {
                Some(after) if rank < after.rank => continue,
                Some(after) if rank == after.rank => order.passed(self.sort, after),
                _ => 0,
            };
            let first = order.first(self.sort, documents, passed, self.limit + 1 - keys.len());
            keys.extend(
                first
                    .into_iter()
                    .map(|document| order.key(self.sort, rank, document)),
            );
        }
        Ok(Piece {
            total: all.len() as u64,
            keys,
            tally: self
                .after
                .is_none()
                .then(|| segment.marks.tally(segment, &all)),
        })
    }
}
