//! Index terms of custom fields. Words, numbers and dates of all fields are in the same index fields, each prefixed
//! with the custom field's name.
//!
//! Numbers and dates are encoded as texts with the same order, so that a range of values is a range of texts.

use std::collections::BTreeSet;
use std::ops::Bound;

use kinfolio_catalog::field;
use tantivy::Searcher;
use tantivy::schema::Field;

use crate::as_typed::name_key;
use crate::fold::fold;

/// Separates a field's name from its value; occurs in neither.
const END: char = '\u{1}';

/// Milliseconds in a day.
const DAY_MS: i64 = 86_400_000;

/// The term for a word in a field's value.
pub(crate) fn word(name: &str, token: &str) -> String {
    format!("{}{END}{token}", fold(name))
}

/// The term for a field with any value.
pub(crate) fn any(name: &str) -> String {
    fold(name)
}

/// The term for the whole value of a field, as it was typed.
pub(crate) fn whole(name: &str, value: &str) -> String {
    format!("{}{END}v{}", fold(name), name_key(value.trim()))
}

/// The term for a number in a field.
pub(crate) fn number(name: &str, number: f64) -> String {
    // Zero has two equal forms, so use one of them. The bit patterns of other numbers are in order once negative ones
    // are inverted.
    let number = if number == 0.0 { 0.0 } else { number };
    let bits = number.to_bits();
    let turned = if bits >> 63 == 1 {
        !bits
    } else {
        bits | 1 << 63
    };
    format!("{}{END}n{turned:016x}", fold(name))
}

/// The term for a date in a field, in days since 1970.
pub(crate) fn day(name: &str, day: i64) -> String {
    let turned = day.cast_unsigned() ^ 1 << 63;
    format!("{}{END}d{turned:016x}", fold(name))
}

/// All terms of a value except its words.
pub(crate) fn values(name: &str, value: &str) -> Vec<String> {
    let mut values = vec![any(name), whole(name, value)];
    values.extend(field::number(value).map(|found| number(name, found)));
    values.extend(field::date(value).map(|date| day(name, field::days(date))));
    values
}

/// The names of all custom fields with a value in the index; `of` is the index field with [`values`]. Reads one term
/// for each name.
pub(crate) fn names(searcher: &Searcher, of: Field) -> tantivy::Result<BTreeSet<String>> {
    let mut names = BTreeSet::new();
    for segment in searcher.segment_readers() {
        let index = segment.inverted_index(of)?;
        let mut from: Vec<u8> = Vec::new();
        loop {
            let mut terms = index.terms().range().ge(&from).into_stream()?;
            if !terms.advance() {
                break;
            }
            let name = terms.key().split(|byte| *byte == END as u8).next();
            let name = name.unwrap_or_default().to_vec();
            names.extend(String::from_utf8(name.clone()));
            // Skip all terms that start with this name and `END`.
            from = name;
            from.push(END as u8 + 1);
        }
    }
    Ok(names)
}

/// A range that a custom field is compared with.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Between {
    pub(crate) numbers: Option<(Bound<f64>, Bound<f64>)>,
    /// Local time in milliseconds, for whole days.
    pub(crate) days: Option<std::ops::Range<i64>>,
}

impl Between {
    /// The ranges of index terms.
    pub(crate) fn ranges(&self, name: &str) -> Vec<(Bound<String>, Bound<String>)> {
        let mut ranges = Vec::new();
        if let Some((from, to)) = self.numbers {
            let end = |bound: Bound<f64>, open: f64| match bound {
                Bound::Unbounded => Bound::Included(number(name, open)),
                bound => bound.map(|at| number(name, at)),
            };
            ranges.push((end(from, f64::MIN), end(to, f64::MAX)));
        }
        if let Some(days) = &self.days {
            let first = day(name, days.start.div_euclid(DAY_MS));
            let end = day(name, days.end.div_euclid(DAY_MS));
            ranges.push((Bound::Included(first), Bound::Excluded(end)));
        }
        ranges
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn encoded_numbers_and_days_keep_their_sort_order() {
        let numbers = [-1e9, -2.5, -2.0, -0.5, 0.0, 0.25, 1.0, 9.0, 10.0, 1e9];
        let texts: Vec<_> = numbers.iter().map(|one| number("K", *one)).collect();
        assert!(texts.is_sorted(), "{texts:?}");
        assert_eq!(number("k", -0.0), number("K", 0.0));
        let days = [-700_000, -1, 0, 1, 18_000, 700_000];
        let texts: Vec<_> = days.iter().map(|one| day("é", *one)).collect();
        assert!(texts.is_sorted(), "{texts:?}");
        assert_eq!(word("É", "x"), "e\u{1}x");
    }
}
