//! The areas and the words that the index has, kept in memory. A query looks up which of them it means, so the index
//! needs only one term for an area with fifty names, and none for the forms of a word.
//!
//! It only grows. An entry whose photos are gone finds nothing, and has no effect on the others.

use std::collections::HashSet;

use tantivy::index::SegmentId;
use tantivy::schema::Field;
use tantivy::{Searcher, SegmentReader};

use crate::forms::Forms;
use crate::place_names::PlaceNames;
use crate::schema::Fields;

/// Most segments that are remembered as read. Each commit makes a new one.
const SEGMENTS_MAX: usize = 10_000;

#[derive(Default)]
pub(crate) struct Vocabulary {
    read: HashSet<SegmentId>,
    pub(crate) places: PlaceNames,
    pub(crate) forms: Forms,
}

impl Vocabulary {
    /// Adds the terms of the segments that are new.
    pub(crate) fn follow(&mut self, searcher: &Searcher, fields: &Fields) -> tantivy::Result<()> {
        if self.read.len() > SEGMENTS_MAX {
            self.read.clear();
        }
        for segment in searcher.segment_readers() {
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
