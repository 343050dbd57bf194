//! The labels of a segment's documents, and their counts in search results.
//!
//! Counts are exact. If most documents match, the others are counted and subtracted from the total.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};

use parking_lot::RwLock;
use tantivy::SegmentReader;

use super::Facets;
use crate::doc_set::DocSet;
use crate::schema::{ALBUM_NAME, CAMERA_NAME, PERSON_NAME, PLACE_NAME, TAG_NAME, YEAR};

/// Maximum number of names of each kind in the facets.
const FACET_NAMES_MAX: usize = 20;
/// Maximum number of years in the facets.
const FACET_YEARS_MAX: usize = 100;

/// The columns whose names are counted.
const NAMED: [&str; 5] = [TAG_NAME, ALBUM_NAME, PERSON_NAME, CAMERA_NAME, PLACE_NAME];

/// Most documents have no more labels than this.
const LABELS_USUAL: usize = 8;
/// Number of labels that are gathered before they are counted.
const GATHERED_MAX: usize = 2_048;

#[derive(Clone, PartialEq, Eq, Hash)]
enum Label {
    /// A name, with the position of its column in [`NAMED`].
    Name(usize, Box<str>),
    Year(i16),
}

/// Gives each label one number for all segments, so that adding up their counts needs no look at the names.
#[derive(Default)]
pub(super) struct Numbering(RwLock<HashMap<Label, u32>>);

/// The labels of all documents in a segment, which has its own numbers for them.
pub(super) struct Labels {
    /// The number that each label has in the [`Numbering`].
    shared: Vec<u32>,
    /// Where the labels of each document start in `numbers`, and where those of the last one end.
    starts: Vec<u32>,
    /// Followed by [`LABELS_USUAL`] zeros.
    numbers: Vec<u32>,
    /// Number of documents with each label.
    totals: Vec<u32>,
}

/// The labels of a segment's matches, by their number in the [`Numbering`], with their counts.
pub(super) struct Tally(Vec<(u32, u32)>);

impl Labels {
    pub(super) fn read(segment: &SegmentReader, numbering: &Numbering) -> tantivy::Result<Labels> {
        let mut labels = Vec::new();
        let mut columns = Vec::new();
        for (kind, name) in NAMED.into_iter().enumerate() {
            let Some(column) = segment.fast_fields().str(name)? else {
                continue;
            };
            let first = labels.len() as u32;
            let mut names = column.dictionary().stream()?;
            while names.advance() {
                labels.push(Label::Name(
                    kind,
                    String::from_utf8_lossy(names.key()).into(),
                ));
            }
            drop(names);
            columns.push((first, column));
        }
        let year = segment.fast_fields().column_first_or_default::<i64>(YEAR)?;
        let mut years = BTreeMap::new();
        let mut starts = Vec::with_capacity(segment.max_doc() as usize + 1);
        let mut numbers = Vec::new();
        for document in 0..segment.max_doc() {
            starts.push(numbers.len() as u32);
            for (first, column) in &columns {
                numbers.extend(column.term_ords(document).map(|nth| first + nth as u32));
            }
            let year = i16::try_from(year.get_val(document)).unwrap_or_default();
            numbers.push(*years.entry(year).or_insert_with(|| {
                labels.push(Label::Year(year));
                labels.len() as u32 - 1
            }));
        }
        starts.push(numbers.len() as u32);
        let mut totals = vec![0; labels.len()];
        count(&numbers, &mut totals);
        numbers.extend([0; LABELS_USUAL]);
        numbers.shrink_to_fit();
        Ok(Labels {
            shared: numbering.numbers(labels),
            starts,
            numbers,
            totals,
        })
    }

    /// Counts the labels of some documents.
    pub(super) fn tally(&self, segment: &SegmentReader, documents: &DocSet) -> Tally {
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

    /// A loop over each document's labels would end at a point that the processor cannot predict. So a fixed number of
    /// labels is copied, the next document overwrites those that were too many, and one long loop counts them.
    fn counts(&self, documents: &DocSet) -> Vec<u32> {
        let mut counts = vec![0; self.totals.len()];
        let mut gathered = [0; GATHERED_MAX + LABELS_USUAL];
        let mut length = 0;
        documents.for_each(|document| {
            let [start, end] = [document, document + 1].map(|at| self.starts[at as usize] as usize);
            if end - start > LABELS_USUAL {
                return count(&self.numbers[start..end], &mut counts);
            }
            gathered[length..][..LABELS_USUAL]
                .copy_from_slice(&self.numbers[start..][..LABELS_USUAL]);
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

impl Numbering {
    fn numbers(&self, labels: Vec<Label>) -> Vec<u32> {
        let mut known = self.0.write();
        let number = |label| {
            let next = known.len() as u32;
            *known.entry(label).or_insert(next)
        };
        labels.into_iter().map(number).collect()
    }

    /// Combines the counts of all segments into facets.
    pub(super) fn facets(&self, tallies: &[Tally]) -> Facets {
        let known = self.0.read();
        let mut counts = vec![0; known.len()];
        for &(number, count) in tallies.iter().flat_map(|tally| &tally.0) {
            counts[number as usize] += u64::from(count);
        }
        let mut names = NAMED.map(|_| Vec::new());
        let mut years = Vec::new();
        for (label, &number) in known.iter() {
            match (label, counts[number as usize]) {
                (_, 0) => {}
                (Label::Name(kind, name), count) => names[*kind].push((&**name, count)),
                (Label::Year(year), count) => years.push((*year, count)),
            }
        }
        years.sort_unstable_by_key(|&(year, _)| Reverse(year));
        years.truncate(FACET_YEARS_MAX);
        let [tags, albums, people, cameras, places] = names.map(most_frequent);
        Facets {
            tags,
            albums,
            people,
            cameras,
            places,
            years,
        }
    }
}

fn most_frequent(mut counts: Vec<(&str, u64)>) -> Vec<(String, u64)> {
    if counts.len() > FACET_NAMES_MAX {
        counts.select_nth_unstable_by_key(FACET_NAMES_MAX, |&(name, count)| (Reverse(count), name));
        counts.truncate(FACET_NAMES_MAX);
    }
    counts.sort_unstable_by_key(|&(name, count)| (Reverse(count), name));
    counts
        .into_iter()
        .map(|(name, count)| (name.to_owned(), count))
        .collect()
}
