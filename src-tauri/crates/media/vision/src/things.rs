//! The things that are named, with their words. `things.tsv` lists them, with their classes of ImageNet. Those
//! without a class are named by the model for descriptions.
//!
//! Some classes are left out on purpose. The classifier takes some people for apes or monkeys, and most monuments for
//! a palace, a mosque or a triumphal arch.

use std::ops::RangeInclusive;
use std::sync::LazyLock;

/// A thing that the model can name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Thing {
    /// Its English name in lower case.
    pub id: &'static str,
    /// Its German name.
    pub german: &'static str,
    /// Other words that find it, in both languages: plurals, and wider terms.
    pub words: Vec<&'static str>,
}

/// How many classes ImageNet has.
pub(crate) const CLASSES: usize = 1000;

type Classes = Vec<RangeInclusive<usize>>;

const ROWS: &str = include_str!("things.tsv");

static TABLE: LazyLock<(Vec<Thing>, Vec<Classes>)> =
    LazyLock::new(|| ROWS.lines().skip(1).filter_map(row).unzip());

/// All things, by id.
pub fn all() -> &'static [Thing] {
    &TABLE.0
}

pub(crate) fn with_classes() -> impl Iterator<Item = (&'static Thing, &'static Classes)> {
    TABLE.0.iter().zip(&TABLE.1)
}

fn row(line: &'static str) -> Option<(Thing, Classes)> {
    let [id, german, classes, words] = line.split('\t').collect::<Vec<_>>().try_into().ok()?;
    let range = |text: &str| {
        let (first, last) = text.split_once('-').unwrap_or((text, text));
        Some(first.parse().ok()?..=last.parse().ok().filter(|last| *last < CLASSES)?)
    };
    let words = words.split(", ").collect();
    Some((
        Thing { id, german, words },
        classes
            .split_whitespace()
            .map(range)
            .collect::<Option<_>>()?,
    ))
}

#[cfg(test)]
mod tests {
    use super::{ROWS, all, with_classes};

    #[test]
    fn every_row_is_read_and_the_ids_are_in_order() {
        assert_eq!(all().len(), ROWS.lines().count() - 1);
        assert!(all().is_sorted_by(|a, b| a.id < b.id));
        for (thing, classes) in with_classes() {
            assert_eq!(thing.id, thing.id.to_lowercase());
            assert!(
                thing.words.iter().all(|word| !word.is_empty()),
                "{}",
                thing.id
            );
            let mut classes: Vec<usize> = classes.iter().cloned().flatten().collect();
            classes.sort_unstable();
            assert!(
                classes.is_sorted_by(|a, b| a < b),
                "{} counts a class twice",
                thing.id
            );
        }
    }
}
