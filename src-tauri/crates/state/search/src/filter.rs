//! A compiled query, and how its matches in a segment are found.
//!
//! Each part yields a whole [`DocSet`], and parts are combined 64 documents at a time. tantivy's own combinations go
//! from one document to the next. That suits a search for the best few, but every search here counts all matches.

use std::any::Any;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::Arc;

use tantivy::collector::{Collector, SegmentCollector};
use tantivy::query::Weight;
use tantivy::schema::{Field, IndexRecordOption};
use tantivy::{Result, Score, SegmentReader, Term};

use crate::doc_set::DocSet;
use crate::documents::{Documents, Segment};
use crate::homes::Homes;
use crate::marks::Bit;
use crate::marks::terms::Labels;
use crate::schema::{LAT, LON};
use crate::whereabouts::FromHome;

/// Reading one value of a column takes about as long as scanning this many.
const SCANNED_PER_LOOKUP: usize = 8;
/// Number of documents in one scan of a column, so that the list of hits stays in the processor's cache.
const SCAN_DOCUMENTS: u32 = 8_192;

pub(crate) enum Filter {
    Term(Term),
    /// Photos with any of these.
    Terms(Vec<Term>),
    /// Photos with any of these labels.
    Labelled(Labels),
    Bit(Bit),
    /// Photos with so many stars.
    Rated(RangeInclusive<u64>),
    /// A query that tantivy answers, or why it cannot.
    Query(Result<Box<dyn Weight>>),
    /// Photos with a number in a column. Signed numbers are given as [`tantivy::i64_to_u64`] makes them.
    Range(Field, RangeInclusive<u64>),
    /// Photos whose latitude and longitude pass a test.
    Position(Box<dyn Fn(f64, f64) -> bool + Send + Sync>),
    /// Photos at this distance from the homes of their time.
    FromHome(Arc<Homes>, FromHome),
    /// Matches of all of these; the scores are added.
    All(Vec<Filter>),
    /// Matches of any of these; the scores are added.
    Any(Vec<Filter>),
    Not(Box<Filter>),
    /// Matches of any of these, with the score of the first that matches. No other filter gives scores.
    Tiers(Vec<(Score, Filter)>),
}

/// Matches by score. No document is in two sets, and no set is empty.
#[derive(Default)]
pub(crate) struct Scored(BTreeMap<u32, DocSet>);

impl Filter {
    pub(crate) const EVERYTHING: Filter = Filter::All(Vec::new());
    pub(crate) const NOTHING: Filter = Filter::Any(Vec::new());

    /// Filters that read columns come last, because they only look at what the others leave.
    pub(crate) fn all(filters: impl IntoIterator<Item = Filter>) -> Filter {
        let mut filters: Vec<_> = filters.into_iter().collect();
        filters.sort_by_key(Filter::reads_columns);
        Filter::All(filters)
    }

    /// Also matches the photos with any of these labels.
    pub(crate) fn or_labelled(self, mut labels: Labels) -> Filter {
        if labels.is_empty() {
            return self;
        }
        labels.sort_unstable();
        labels.dedup();
        Filter::Any(vec![Filter::Labelled(labels), self])
    }

    fn reads_columns(&self) -> bool {
        match self {
            Filter::Range(..) | Filter::Position(_) => true,
            Filter::All(filters) | Filter::Any(filters) => {
                filters.iter().any(Filter::reads_columns)
            }
            Filter::Not(filter) => filter.reads_columns(),
            _ => false,
        }
    }

    /// Passes all matches to a collector, without scores.
    pub(crate) fn collect<C: Collector>(
        &self,
        documents: &Documents,
        collector: &C,
    ) -> Result<C::Fruit> {
        let fruits = map_segments(documents, &|(number, segment)| {
            let mut child = collector.for_segment(number, segment)?;
            let matches = self.matches(segment, DocSet::alive(segment))?;
            matches.for_each(|document| child.collect(document, 0.0));
            Ok(Box::new(child.harvest()))
        })?;
        let unboxed = |fruit: AnyFruit| *fruit.downcast().expect("it was boxed above");
        collector.merge_fruits(fruits.into_iter().map(unboxed).collect())
    }

    /// The candidates that match.
    pub(crate) fn matches(&self, segment: &Segment, mut candidates: DocSet) -> Result<DocSet> {
        if candidates.is_empty() {
            return Ok(candidates);
        }
        match self {
            Filter::Term(_)
            | Filter::Terms(_)
            | Filter::Labelled(_)
            | Filter::Query(_)
            | Filter::Any(_)
            | Filter::Tiers(_) => {
                let mut found = DocSet::empty(segment);
                self.add_matches(segment, &candidates, &mut found)?;
                Ok(found.and(&candidates))
            }
            Filter::Bit(bit) => Ok(candidates.and(segment.marks.with_bit(*bit))),
            Filter::Rated(stars) => {
                let sets = segment.marks.with_rating(stars);
                Ok(candidates.and(&sets.fold(DocSet::empty(segment), DocSet::or)))
            }
            Filter::Range(field, range) => in_range(segment, *field, range, candidates),
            Filter::Position(holds) => {
                let column = |name| segment.fast_fields().column_opt::<f64>(name);
                let Some((lat, lon)) = column(LAT)?.zip(column(LON)?) else {
                    return Ok(DocSet::empty(segment));
                };
                candidates.retain(|document| {
                    let position = lat.first(document).zip(lon.first(document));
                    position.is_some_and(|(lat, lon)| holds(lat, lon))
                });
                Ok(candidates)
            }
            Filter::FromHome(homes, wanted) => segment
                .whereabouts
                .matches(segment, homes, *wanted, candidates),
            Filter::All(filters) => filters
                .iter()
                .try_fold(candidates, |left, filter| filter.matches(segment, left)),
            Filter::Not(filter) => {
                let excluded = filter.matches(segment, candidates.clone())?;
                Ok(candidates.without(&excluded))
            }
        }
    }

    /// Adds the candidates that match, and perhaps other matches. A word stands for many lists of documents, so they
    /// all go into one set.
    fn add_matches(
        &self,
        segment: &Segment,
        candidates: &DocSet,
        found: &mut DocSet,
    ) -> Result<()> {
        match self {
            Filter::Term(term) => add_with_term(segment, term, found),
            Filter::Terms(terms) => terms
                .iter()
                .try_for_each(|term| add_with_term(segment, term, found)),
            Filter::Labelled(labels) => {
                for &label in labels {
                    found.extend(segment.marks.with_label(label));
                }
                Ok(())
            }
            Filter::Query(weight) => {
                let weight = weight.as_ref().map_err(Clone::clone)?;
                weight.for_each_no_score(segment, &mut |some| found.extend(some))
            }
            Filter::Any(filters) => filters
                .iter()
                .try_for_each(|filter| filter.add_matches(segment, candidates, found)),
            Filter::Tiers(tiers) => tiers
                .iter()
                .try_for_each(|(_, filter)| filter.add_matches(segment, candidates, found)),
            Filter::Bit(_)
            | Filter::Rated(_)
            | Filter::Range(..)
            | Filter::Position(_)
            | Filter::FromHome(..)
            | Filter::All(_)
            | Filter::Not(_) => {
                let left = candidates.clone().without(found);
                *found = self.matches(segment, left)?.or(found);
                Ok(())
            }
        }
    }

    /// The candidates that match, by score.
    pub(crate) fn scored(&self, segment: &Segment, candidates: DocSet) -> Result<Scored> {
        match self {
            Filter::Tiers(tiers) => {
                let mut scored = Scored::default();
                let mut left = candidates;
                for (score, filter) in tiers {
                    let found = filter.matches(segment, left.clone())?;
                    left = left.without(&found);
                    scored.add(*score, found);
                }
                Ok(scored)
            }
            Filter::All(filters) => {
                let mut scored = Scored::equally(candidates);
                for filter in filters {
                    scored = scored.and(&filter.scored(segment, scored.all(segment))?);
                }
                Ok(scored)
            }
            Filter::Any(filters) => {
                let mut found = DocSet::empty(segment);
                let mut scored = Scored::equally(candidates.clone());
                for filter in filters {
                    let mut one = filter.scored(segment, candidates.clone())?;
                    let matches = one.all(segment);
                    one.add(0.0, candidates.clone().without(&matches));
                    scored = scored.and(&one);
                    found = found.or(&matches);
                }
                Ok(scored.and(&Scored::equally(found)))
            }
            _ => Ok(Scored::equally(self.matches(segment, candidates)?)),
        }
    }
}

impl Scored {
    pub(crate) fn equally(documents: DocSet) -> Scored {
        let mut scored = Scored::default();
        scored.add(0.0, documents);
        scored
    }

    /// The sets, best first.
    pub(crate) fn sets(&self) -> impl Iterator<Item = (Score, &DocSet)> {
        // Scores are never negative, so their bits are in the same order.
        let sets = self.0.iter().rev();
        sets.map(|(&bits, documents)| (Score::from_bits(bits), documents))
    }

    pub(crate) fn all(&self, segment: &SegmentReader) -> DocSet {
        self.0.values().fold(DocSet::empty(segment), DocSet::or)
    }

    fn add(&mut self, score: Score, documents: DocSet) {
        if !documents.is_empty() {
            let known = self.0.remove(&score.to_bits());
            self.0
                .insert(score.to_bits(), known.iter().fold(documents, DocSet::or));
        }
    }

    /// The documents that are in both, with the sums of their scores.
    fn and(&self, other: &Scored) -> Scored {
        let mut both = Scored::default();
        for (score, documents) in self.sets() {
            for (other_score, others) in other.sets() {
                both.add(score + other_score, documents.clone().and(others));
            }
        }
        both
    }
}

fn add_with_term(segment: &SegmentReader, term: &Term, found: &mut DocSet) -> Result<()> {
    let index = segment.inverted_index(term.field())?;
    if let Some(mut blocks) = index.read_block_postings(term, IndexRecordOption::Basic)? {
        while !blocks.docs().is_empty() {
            found.extend(blocks.docs());
            blocks.advance();
        }
    }
    Ok(())
}

fn in_range(
    segment: &SegmentReader,
    field: Field,
    range: &RangeInclusive<u64>,
    mut candidates: DocSet,
) -> Result<DocSet> {
    let mut found = DocSet::empty(segment);
    let name = segment.schema().get_field_name(field);
    let Some((column, _)) = segment.fast_fields().u64_lenient(name)? else {
        return Ok(found);
    };
    let range = column.min_value().max(*range.start())..=column.max_value().min(*range.end());
    if range.is_empty() {
        return Ok(found);
    }
    let size = segment.max_doc();
    if candidates.len() * SCANNED_PER_LOOKUP < size as usize {
        candidates.retain(|document| {
            column
                .first(document)
                .is_some_and(|number| range.contains(&number))
        });
        return Ok(candidates);
    }
    let mut hits = Vec::new();
    for first in (0..size).step_by(SCAN_DOCUMENTS as usize) {
        hits.clear();
        column.get_docids_for_value_range(
            range.clone(),
            first..size.min(first + SCAN_DOCUMENTS),
            &mut hits,
        );
        found.extend(&hits);
    }
    Ok(found.and(&candidates))
}

/// What a collector has found in one segment.
type AnyFruit = Box<dyn Any + Send>;

/// Calls `collect` for each segment, on the index's threads. This is not generic, because the executor's channels and
/// jobs would be compiled again for every collector.
fn map_segments(
    documents: &Documents,
    collect: &(dyn Fn((u32, &Segment)) -> Result<AnyFruit> + Sync),
) -> Result<Vec<AnyFruit>> {
    let segments = (0..).zip(&documents.segments);
    let threads = documents.searcher.index().search_executor();
    threads.map(collect, segments)
}
