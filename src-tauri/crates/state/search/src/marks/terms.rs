//! The terms of labels. A query looks its words up here as it does in the documents, and a photo matches if its
//! document or one of its labels does.
//!
//! It only grows. A label whose photos are gone finds nothing.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ops::Bound;

use jiff::civil::Date;
use kinfolio_catalog::LabelKind;
use tantivy::schema::Field;

use crate::fold;
use crate::forms::is_typo;
use crate::rows;
use crate::schema::Fields;
use crate::words::Words;

/// Labels by their numbers in the [`Numbering`](super::numbering::Numbering). A label can come more than once.
pub(crate) type Labels = Vec<u32>;

#[derive(Default)]
pub(crate) struct LabelTerms {
    by_field: HashMap<Field, BTreeMap<Box<str>, Labels>>,
    /// The words of each label, as [`rows`] joins them.
    texts: HashMap<u32, String>,
    /// The name of each label.
    names: HashMap<u32, String>,
    /// The albums whose names Tidy up has made for trips.
    trips: BTreeSet<u32>,
}

impl LabelTerms {
    /// Adds a label. Returns the words whose other forms find it.
    pub(crate) fn add(
        &mut self,
        fields: &Fields,
        label: u32,
        list: LabelKind,
        name: &str,
    ) -> Vec<String> {
        let words = Words::of(name);
        // Names of people have no parts: Johanna is not Anna.
        let (text, described) = match list {
            LabelKind::People => (words.whole, Vec::new()),
            _ => (words.whole + &words.parts, crate::forms::words_of(name)),
        };
        let (field, terms) = match list {
            LabelKind::Tags => (fields.tag, fold::path_and_above(name)),
            LabelKind::Albums => (fields.album, vec![fold::path(name)]),
            LabelKind::People => (fields.person, rows::words(&text).map(Into::into).collect()),
        };
        self.insert(field, terms.iter().map(String::as_str), label);
        self.insert(fields.text, rows::words(&text), label);
        self.insert(
            fields.described,
            described.iter().map(String::as_str),
            label,
        );
        self.texts.insert(label, text);
        self.names.insert(label, name.to_owned());
        if list == LabelKind::Albums && is_name_of_trip(name) {
            self.trips.insert(label);
        }
        described
    }

    /// Those of `labels` whose names are wanted.
    pub(crate) fn named(&self, mut labels: Labels, is_wanted: impl Fn(&str) -> bool) -> Labels {
        labels.retain(|label| is_wanted(&self.names[label]));
        labels
    }

    pub(crate) fn trips(&self) -> &BTreeSet<u32> {
        &self.trips
    }

    fn insert<'a>(&mut self, field: Field, terms: impl Iterator<Item = &'a str>, label: u32) {
        let known = self.by_field.entry(field).or_default();
        for term in terms {
            known.entry(term.into()).or_default().push(label);
        }
    }

    pub(crate) fn with_term(&self, field: Field, term: &str) -> Labels {
        let labels = self.by_field.get(&field).and_then(|terms| terms.get(term));
        labels.cloned().unwrap_or_default()
    }

    /// The labels in which these words follow each other.
    pub(crate) fn with_row(&self, field: Field, words: &[String]) -> Labels {
        let mut labels = self.with_term(field, words.first().map_or("", String::as_str));
        labels.retain(|label| words.len() == 1 || rows::has_row(&self.texts[label], words));
        labels
    }

    pub(crate) fn with_beginning(&self, field: Field, beginning: &str) -> Labels {
        let terms = self.terms_from(field, beginning);
        let terms = terms.take_while(|(term, _)| term.starts_with(beginning));
        terms.flat_map(|(_, labels)| labels).copied().collect()
    }

    /// The labels with this word, or with one that differs by a typo.
    pub(crate) fn with_typo(&self, field: Field, word: &str) -> Labels {
        let terms = self.terms_from(field, "");
        let terms = terms.filter(|(term, _)| *term == word || is_typo(word, term));
        terms.flat_map(|(_, labels)| labels).copied().collect()
    }

    fn terms_from(&self, field: Field, first: &str) -> impl Iterator<Item = (&str, &Labels)> {
        let from = (Bound::Included(first), Bound::Unbounded);
        let terms = self
            .by_field
            .get(&field)
            .map(|all| all.range::<str, _>(from));
        terms
            .into_iter()
            .flatten()
            .map(|(term, labels)| (&**term, labels))
    }
}

/// Whether a name has the form of "Norway and Sweden, July 2022" or "Rome, 3 May 2019".
fn is_name_of_trip(name: &str) -> bool {
    name.rsplit_once(", ").is_some_and(|(_, date)| {
        let is_day = |text: &str| Date::strptime("%d %B %Y", text).is_ok();
        is_day(date) || is_day(&format!("1 {date}"))
    })
}
