//! The areas, words and labels that the index has, kept in memory. A query looks up which of them it means, so the
//! index needs only one term for an area with fifty names, and none for the forms of a word.
//!
//! It only grows. An entry whose photos are gone finds nothing, and has no effect on the others.

use std::collections::HashSet;

use tantivy::SegmentReader;
use tantivy::index::SegmentId;
use tantivy::schema::Field;

use crate::documents::Documents;
use crate::forms::Forms;
use crate::marks::terms::LabelTerms;
use crate::place_names::PlaceNames;
use crate::schema::Fields;

/// Most segments that are remembered as read. Each commit makes a new one.
const SEGMENTS_MAX: usize = 10_000;

#[derive(Default)]
pub(crate) struct Vocabulary {
    read: HashSet<SegmentId>,
    pub(crate) places: PlaceNames,
    pub(crate) forms: Forms,
    pub(crate) labels: LabelTerms,
    /// The number of the first label that is not read yet.
    next_label: u32,
}

impl Vocabulary {
    /// Adds the labels that are new.
    pub(crate) fn follow_labels(&mut self, documents: &Documents, fields: &Fields) {
        let add = |label, list, name: &str| {
            for word in self.labels.add(fields, label, list, name) {
                self.forms.add(&word);
            }
        };
        self.next_label = documents.numbering.labels_from(self.next_label, add);
    }

    /// Adds the labels and the terms of the segments that are new.
    pub(crate) fn follow(&mut self, documents: &Documents, fields: &Fields) -> tantivy::Result<()> {
        self.follow_labels(documents, fields);
        if self.read.len() > SEGMENTS_MAX {
            self.read.clear();
        }
        for segment in &documents.segments {
            if !self.read.contains(&segment.segment_id()) {
                for field in [fields.area, fields.trip_area] {
                    for_each_term(segment, field, "", |term| self.places.add(term))?;
                }
                for_each_term(segment, fields.described, "", |word| self.forms.add(word))?;
                self.read.insert(segment.segment_id());
            }
        }
        Ok(())
    }
}

/// Visits the terms of a field in order, beginning at `first`.
pub(crate) fn for_each_term(
    segment: &SegmentReader,
    field: Field,
    first: &str,
    mut visit: impl FnMut(&str),
) -> tantivy::Result<()> {
    let index = segment.inverted_index(field)?;
    let mut terms = index.terms().range().ge(first).into_stream()?;
    while terms.advance() {
        visit(&String::from_utf8_lossy(terms.key()));
    }
    Ok(())
}
