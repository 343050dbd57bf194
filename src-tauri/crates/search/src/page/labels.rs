//! The labels of a segment's documents, and their counts in search results.
//!
//! Counts are exact. If most documents match, the others are counted and subtracted from the total.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use tantivy::{DocId, SegmentReader};

use super::Facets;
use super::brief::{Members, SegmentRow};
use crate::schema::{ALBUM_NAME, CAMERA_NAME, PERSON_NAME, PLACE_NAME, TAG_NAME, YEAR};

/// Maximum number of names of each kind in the facets.
const FACET_NAMES_MAX: usize = 20;
/// Maximum number of years in the facets.
const FACET_YEARS_MAX: usize = 100;

/// The columns whose names are counted.
const NAMED: [&str; 5] = [TAG_NAME, ALBUM_NAME, PERSON_NAME, CAMERA_NAME, PLACE_NAME];

/// The number that stands for no label.
const NONE: u32 = u32::MAX;

/// The labels of all documents in a segment.
pub(super) struct Labels {
    documents: usize,
    names: [Column<Arc<str>>; NAMED.len()],
    years: Column<i16>,
}

/// One kind of label.
struct Column<T> {
    /// The labels by number.
    labels: Vec<T>,
    each: Each,
    /// Number of documents with each label.
    all: Vec<u32>,
}

/// The label numbers of each document.
enum Each {
    /// At most one label per document, otherwise [`NONE`].
    One(Vec<u32>),
    /// Any number of labels. Those of a document start where those of the previous one end.
    Many { ends: Vec<u32>, numbers: Vec<u32> },
}

/// Number of matching documents in a segment for each label.
pub(super) struct Tally {
    of: Arc<SegmentRow>,
    names: [Vec<u32>; NAMED.len()],
    years: Vec<u32>,
}

impl Labels {
    pub(super) fn read(segment: &SegmentReader) -> tantivy::Result<Labels> {
        let documents = segment.max_doc();
        let mut names = NAMED.map(|_| Column::none(documents));
        for (column, name) in names.iter_mut().zip(NAMED) {
            *column = named(segment, name)?;
        }
        let year = segment.fast_fields().column_first_or_default::<i64>(YEAR)?;
        let mut numbers = BTreeMap::new();
        let years: Vec<i16> = (0..documents)
            .map(|document| i16::try_from(year.get_val(document)).unwrap_or_default())
            .collect();
        for &year in &years {
            numbers.insert(year, 0);
        }
        for (number, of_year) in (0..).zip(numbers.values_mut()) {
            *of_year = number;
        }
        let each = years.iter().map(|year| numbers[year]).collect();
        let years = Column::new(numbers.keys().copied().collect(), Each::One(each));
        Ok(Labels {
            documents: documents as usize,
            names,
            years,
        })
    }

    /// Counts the labels of some documents.
    fn tally(&self, documents: &[DocId]) -> ([Vec<u32>; NAMED.len()], Vec<u32>) {
        let mut names = self
            .names
            .each_ref()
            .map(|column| vec![0; column.labels.len()]);
        let mut years = vec![0; self.years.labels.len()];
        let mut count = |documents: &[DocId]| {
            for (column, counts) in self.names.iter().zip(&mut names) {
                column.count(documents, counts);
            }
            self.years.count(documents, &mut years);
        };
        if documents.len() * 2 <= self.documents {
            count(documents);
        } else {
            Members::of(self.documents, documents).others(count);
            for (column, counts) in self.names.iter().zip(&mut names) {
                column.take_off_all(counts);
            }
            self.years.take_off_all(&mut years);
        }
        (names, years)
    }
}

fn named(segment: &SegmentReader, name: &str) -> tantivy::Result<Column<Arc<str>>> {
    let Some(column) = segment.fast_fields().str(name)? else {
        return Ok(Column::none(segment.max_doc()));
    };
    let mut names = Vec::with_capacity(column.num_terms());
    let mut stream = column.dictionary().stream()?;
    while stream.advance() {
        names.push(Arc::from(String::from_utf8_lossy(stream.key())));
    }
    let mut ends = Vec::new();
    let mut numbers = Vec::new();
    let mut most = 0;
    for document in 0..segment.max_doc() {
        let before = numbers.len();
        numbers.extend(column.term_ords(document).map(|number| number as u32));
        most = most.max(numbers.len() - before);
        ends.push(numbers.len() as u32);
    }
    let each = if most > 1 {
        numbers.shrink_to_fit();
        Each::Many { ends, numbers }
    } else {
        let mut before = 0;
        let one = |&end: &u32| {
            let has = std::mem::replace(&mut before, end) < end;
            if has { numbers[end as usize - 1] } else { NONE }
        };
        Each::One(ends.iter().map(one).collect())
    };
    Ok(Column::new(names, each))
}

impl<T> Column<T> {
    fn new(labels: Vec<T>, each: Each) -> Column<T> {
        let mut column = Column {
            labels,
            each,
            all: Vec::new(),
        };
        column.all = match &column.each {
            Each::One(numbers) => column.counted(|add| numbers.iter().copied().for_each(add)),
            Each::Many { numbers, .. } => {
                column.counted(|add| numbers.iter().copied().for_each(add))
            }
        };
        column
    }

    fn none(documents: DocId) -> Column<T> {
        Column::new(Vec::new(), Each::One(vec![NONE; documents as usize]))
    }

    fn counted(&self, count: impl FnOnce(&mut dyn FnMut(u32))) -> Vec<u32> {
        let mut counts = vec![0; self.labels.len()];
        count(&mut |number| {
            // Documents without a label have a number above all labels.
            if let Some(count) = counts.get_mut(number as usize) {
                *count += 1;
            }
        });
        counts
    }

    /// Adds the labels of some documents to the counts.
    fn count(&self, documents: &[DocId], counts: &mut [u32]) {
        let mut add = |number: u32| {
            if let Some(count) = counts.get_mut(number as usize) {
                *count += 1;
            }
        };
        match &self.each {
            Each::One(numbers) => {
                for &document in documents {
                    add(numbers[document as usize]);
                }
            }
            Each::Many { ends, numbers } => {
                for &document in documents {
                    let document = document as usize;
                    let from = document.checked_sub(1).map_or(0, |before| ends[before]);
                    let some = &numbers[from as usize..ends[document] as usize];
                    some.iter().copied().for_each(&mut add);
                }
            }
        }
    }

    /// Replaces counts for some documents with the counts for all others.
    fn take_off_all(&self, counts: &mut [u32]) {
        for (count, all) in counts.iter_mut().zip(&self.all) {
            *count = all - *count;
        }
    }
}

impl Tally {
    pub(super) fn of(brief: Arc<SegmentRow>, documents: &[DocId]) -> Tally {
        let (names, years) = brief.labels.tally(documents);
        Tally {
            of: brief,
            names,
            years,
        }
    }
}

/// Combines the counts of all segments into facets.
pub(super) fn facets(tallies: &[Tally]) -> Facets {
    let mut years = BTreeMap::<i16, u64>::new();
    for tally in tallies {
        let counted = tally.of.labels.years.labels.iter().zip(&tally.years);
        for (&year, &count) in counted.filter(|(_, count)| **count > 0) {
            *years.entry(year).or_default() += u64::from(count);
        }
    }
    Facets {
        tags: most_frequent(tallies, 0),
        albums: most_frequent(tallies, 1),
        people: most_frequent(tallies, 2),
        cameras: most_frequent(tallies, 3),
        places: most_frequent(tallies, 4),
        years: years.into_iter().rev().take(FACET_YEARS_MAX).collect(),
    }
}

fn most_frequent(tallies: &[Tally], column: usize) -> Vec<(String, u64)> {
    let mut counts = HashMap::<&str, u64>::new();
    for tally in tallies {
        let counted = tally.of.labels.names[column]
            .labels
            .iter()
            .zip(&tally.names[column]);
        for (name, &count) in counted.filter(|(_, count)| **count > 0) {
            *counts.entry(name).or_default() += u64::from(count);
        }
    }
    let mut counts: Vec<_> = counts.into_iter().collect();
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
