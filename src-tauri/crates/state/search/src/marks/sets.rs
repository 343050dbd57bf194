//! The documents of one segment that have each mark, and the values that facets count for each document. When marks
//! of a segment's photos change, it is read again as a whole.
//!
//! Counts are exact. If most documents match, the others are counted and subtracted from the total.

use std::collections::{BTreeMap, HashMap};
use std::ops::RangeInclusive;

use foldhash::fast::RandomState;
use tantivy::{DocId, SegmentReader};

use super::Bit;
use super::numbering::{Facet, Numbering, Tally};
use super::store::MarkStore;
use crate::doc_set::DocSet;
use crate::schema::{CAMERA_NAME, IdColumns, PLACE_NAME, YEAR};

/// Most documents have no more values than this.
const VALUES_USUAL: usize = 8;
/// Number of values that are gathered before they are counted.
const GATHERED_MAX: usize = 2_048;

/// A segment has its own numbers for the values in its documents, counted from 0.
pub(crate) struct MarkSets {
    bits: [DocSet; Bit::COUNT],
    ratings: BTreeMap<u8, DocSet>,
    /// The number that each value has in the [`Numbering`].
    shared: Vec<u32>,
    /// Where the values of each document start in `numbers`, and where those of the last one end.
    starts: Vec<u32>,
    /// Followed by [`VALUES_USUAL`] zeros.
    numbers: Vec<u32>,
    /// Number of documents with each value.
    totals: Vec<u32>,
    /// The documents of each label, by its number in the [`Numbering`].
    labelled: HashMap<u32, Vec<DocId>, RandomState>,
}

impl MarkSets {
    pub(crate) fn read(
        segment: &SegmentReader,
        store: &MarkStore,
        numbering: &Numbering,
    ) -> tantivy::Result<MarkSets> {
        let mut values = Vec::new();
        let mut columns = Vec::new();
        let named = [
            (CAMERA_NAME, Facet::Camera as fn(String) -> Facet),
            (PLACE_NAME, Facet::Place),
        ];
        for (name, value) in named {
            let Some(column) = segment.fast_fields().str(name)? else {
                continue;
            };
            let first = values.len() as u32;
            let mut names = column.dictionary().stream()?;
            while names.advance() {
                values.push(value(String::from_utf8_lossy(names.key()).into_owned()));
            }
            drop(names);
            columns.push((first, column));
        }
        let ids = IdColumns::of(segment)?;
        let year = segment.fast_fields().column_first_or_default::<i64>(YEAR)?;
        let mut bits = [(); Bit::COUNT].map(|()| DocSet::empty(segment));
        let mut ratings = BTreeMap::new();
        let mut years = BTreeMap::new();
        let mut labels = HashMap::<u32, (u32, Vec<DocId>), RandomState>::default();
        let mut starts = Vec::with_capacity(segment.max_doc() as usize + 1);
        let mut numbers = Vec::new();
        for document in 0..segment.max_doc() {
            starts.push(numbers.len() as u32);
            let Some(entry) = store.get(&ids.short_id(document)) else {
                continue;
            };
            for (bit, documents) in bits.iter_mut().enumerate() {
                if entry.bits >> bit & 1 == 1 {
                    documents.extend(&[document]);
                }
            }
            let rated = ratings.entry(entry.rating);
            rated
                .or_insert_with(|| DocSet::empty(segment))
                .extend(&[document]);
            let mut next_number = |value| {
                values.push(value);
                values.len() as u32 - 1
            };
            for position in entry.labels {
                let (number, documents) = labels.entry(position).or_insert_with(|| {
                    let (list, name) = store.labels[position as usize].clone();
                    (next_number(Facet::Label(list, name)), Vec::new())
                });
                numbers.push(*number);
                documents.push(document);
            }
            for (first, column) in &columns {
                numbers.extend(column.term_ords(document).map(|nth| first + nth as u32));
            }
            let year = i16::try_from(year.get_val(document)).unwrap_or_default();
            let number = years.entry(year);
            numbers.push(*number.or_insert_with(|| next_number(Facet::Year(year))));
        }
        starts.push(numbers.len() as u32);
        let mut totals = vec![0; values.len()];
        count(&numbers, &mut totals);
        numbers.extend([0; VALUES_USUAL]);
        numbers.shrink_to_fit();
        let shared = numbering.numbers(values);
        let labelled = labels.into_values().map(|(number, mut documents)| {
            documents.shrink_to_fit();
            (shared[number as usize], documents)
        });
        Ok(MarkSets {
            bits,
            ratings,
            labelled: labelled.collect(),
            shared,
            starts,
            numbers,
            totals,
        })
    }

    pub(crate) fn with_bit(&self, bit: Bit) -> &DocSet {
        &self.bits[bit as usize]
    }

    pub(crate) fn with_rating(&self, stars: &RangeInclusive<u64>) -> impl Iterator<Item = &DocSet> {
        let ratings = self.ratings.iter();
        ratings.filter_map(|(&rating, set)| stars.contains(&rating.into()).then_some(set))
    }

    /// The documents with the label that has this number in the [`Numbering`].
    pub(crate) fn with_label(&self, label: u32) -> &[DocId] {
        self.labelled.get(&label).map_or(&[], Vec::as_slice)
    }

    /// Counts the values of some documents.
    pub(crate) fn tally(&self, segment: &SegmentReader, documents: &DocSet) -> Tally {
        let counts = if documents.len() * 2 <= segment.max_doc() as usize {
            self.counts(documents)
        } else {
            let others = self.counts(&DocSet::full(segment).without(documents));
            self.totals
                .iter()
                .zip(others)
                .map(|(total, others)| total - others)
                .collect()
        };
        let counts = self.shared.iter().copied().zip(counts);
        Tally(counts.filter(|&(_, count)| count > 0).collect())
    }

    /// A loop over each document's values would end at a point that the processor cannot predict. So a fixed number of
    /// values is copied, the next document overwrites those that were too many, and one long loop counts them.
    fn counts(&self, documents: &DocSet) -> Vec<u32> {
        let mut counts = vec![0; self.totals.len()];
        let mut gathered = [0; GATHERED_MAX + VALUES_USUAL];
        let mut length = 0;
        documents.for_each(|document| {
            let [start, end] = [document, document + 1].map(|at| self.starts[at as usize] as usize);
            if end - start > VALUES_USUAL {
                return count(&self.numbers[start..end], &mut counts);
            }
            gathered[length..][..VALUES_USUAL]
                .copy_from_slice(&self.numbers[start..][..VALUES_USUAL]);
            length += end - start;
            if length >= GATHERED_MAX {
                count(&gathered[..std::mem::take(&mut length)], &mut counts);
            }
        });
        count(&gathered[..length], &mut counts);
        counts
    }
}

fn count(numbers: &[u32], counts: &mut [u32]) {
    for &number in numbers {
        counts[number as usize] += 1;
    }
}
