//! Which areas the words of a query mean.
//!
//! A word means each area whose whole name it spells, alone or with the words beside it. Only if that is no well-known
//! name can it also be a word, the beginning or a misspelling of the name of a town, region or country. So Wales is not
//! New South Wales, but Garmisch is Garmisch-Partenkirchen.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::ops::Bound;
use std::sync::Arc;

use kinfolio_places::{Kind, is_well_known};

use crate::forms::is_typo;
use crate::typed_word::{TypedWord, tokens_of};
use crate::{fold, place_terms};

/// Most words of a name.
pub(crate) const NAME_WORDS_MAX: usize = 8;
/// Shorter beginnings fit too many of a town's names in other languages.
const BEGINNING_BYTES_MIN: usize = 5;

/// Nearly every shorter word is one letter away from the name of some place.
const TYPO_CHARS_MIN: usize = 5;

/// Terms of the index by a text.
type Terms = BTreeMap<Box<str>, Vec<Arc<str>>>;

/// The names of the areas in the index.
#[derive(Default)]
pub(crate) struct PlaceNames {
    added: HashSet<Arc<str>>,
    /// By their [`key`].
    names: Terms,
    /// The single words of usual names.
    words: Terms,
    /// Those of former names, which include counties. They must be spelled out.
    former_words: Terms,
    /// The codes of states. Some are also words, so they count only after another word.
    codes: Terms,
    /// The English and German names of the countries.
    pub(crate) countries: Vec<&'static str>,
}

/// A word of a query among its neighbours.
#[derive(Clone, Copy)]
pub(crate) struct InRow<'a> {
    pub(crate) row: &'a [String],
    pub(crate) at: usize,
    /// Whether it may be the beginning of a word.
    pub(crate) is_open: bool,
    /// Whether the end of the row may be the beginning of any name.
    pub(crate) completes_names: bool,
    pub(crate) typos: bool,
    /// Whether it may be one word of a longer name, such as Garmisch.
    pub(crate) may_be_part: bool,
}

/// The terms of the areas that fit a word: wholly, by their beginning, and with a typo.
pub(crate) type Fits = [BTreeSet<Arc<str>>; 3];

/// The form in which names are compared: "St. John's" and "saint johns" have the same. `scripts/places/model.py` makes
/// the same keys for the well-known names.
pub(crate) fn key(words: &[String]) -> String {
    let article = usize::from(words.first().is_some_and(|word| word == "the"));
    let short = words[article..].iter().map(|word| match word.as_str() {
        "saint" | "sankt" => "st",
        "mount" => "mt",
        "fort" => "ft",
        word => word,
    });
    short.collect()
}

/// The words of a German name as they are after "in den" or "im": "Niederlanden", "Vereinigten Königreich".
fn declined(name: &str, kind: Kind) -> Vec<String> {
    let mut words = fold::tokens(name);
    let declines = if words.len() == 1 && kind == Kind::Country {
        1
    } else {
        words.len().saturating_sub(1)
    };
    for word in &mut words[..declines] {
        let stem = ["e", "es", "er"]
            .iter()
            .find_map(|ending| word.strip_suffix(ending));
        if let Some(stem) = stem {
            *word = format!("{stem}en");
        }
    }
    words
}

impl PlaceNames {
    pub(crate) fn add(&mut self, text: &str) {
        let term: Arc<str> = text.into();
        if !self.added.insert(term.clone()) {
            return;
        }
        let insert = |terms: &mut Terms, text: String| {
            let terms = terms
                .entry(text.into())
                .or_insert_with(|| Vec::with_capacity(1));
            terms.push(term.clone());
            terms.dedup();
        };
        let mut usual = Vec::from_iter(place_terms::own_name(text));
        let mut others: Vec<&str> = Vec::new();
        if let Some(area) = place_terms::area(text) {
            others = Vec::from_iter(area.names());
            match area.kind {
                Kind::Country | Kind::State | Kind::Region | Kind::Town => {
                    usual.extend([area.name(), area.german()]);
                }
                Kind::District | Kind::Landmark | Kind::Island | Kind::Other => {}
            }
            if area.german() != area.name() {
                insert(&mut self.names, key(&declined(area.german(), area.kind)));
            }
            match area.kind {
                Kind::Country => self.countries.extend([area.name(), area.german()]),
                Kind::State => insert(&mut self.codes, fold::fold(area.code())),
                _ => {
                    for words in area.former_names().map(fold::tokens) {
                        insert(&mut self.names, key(&words));
                        for word in words {
                            insert(&mut self.former_words, word);
                        }
                    }
                }
            }
        }
        for words in usual
            .iter()
            .chain(&others)
            .flat_map(|name| fold::spellings(name))
        {
            insert(&mut self.names, key(&words));
        }
        for word in usual
            .iter()
            .flat_map(|name| fold::spellings(name))
            .flatten()
        {
            insert(&mut self.words, word);
        }
    }

    /// The number of words in the longest whole name with which a row begins; 0 if there is none.
    pub(crate) fn name_length(&self, row: &[TypedWord]) -> usize {
        // `key` drops "the", which would then count as a word of the name.
        let longest = if row[0].tokens == ["the"] {
            0
        } else {
            row.len().min(NAME_WORDS_MAX)
        };
        let is_name = |length: &usize| {
            self.names
                .contains_key(key(&tokens_of(&row[..*length])).as_str())
        };
        (1..=longest).rev().find(is_name).unwrap_or(0)
    }

    /// Adds the areas that fit a word.
    pub(crate) fn find(&self, asked: InRow<'_>, [whole, begun, mistyped]: &mut Fits) {
        let InRow { row, at, .. } = asked;
        let word = row[at].as_str();
        let own_key = key(&row[at..=at]);
        let exactly = |terms: &Terms, text: &str| terms.get(text).cloned().unwrap_or_default();
        let mut is_name = false;
        for first in at.saturating_sub(NAME_WORDS_MAX - 1)..=at {
            for last in at..row.len().min(first + NAME_WORDS_MAX) {
                let name = key(&row[first..=last]);
                if name.is_empty() {
                    continue;
                }
                whole.extend(exactly(&self.names, &name));
                if is_well_known(&name) {
                    is_name = true;
                } else if asked.completes_names
                    && last + 1 == row.len()
                    && name.len() >= BEGINNING_BYTES_MIN
                {
                    begun.extend(beginning_with(&self.names, &name));
                }
            }
        }
        if at > 0 {
            whole.extend(
                exactly(&self.codes, &own_key)
                    .into_iter()
                    .filter(|_| !own_key.is_empty()),
            );
        }
        if !asked.may_be_part {
            return;
        }
        // "Cabin in Norway" is a name of the household, and is found by each of its words.
        let words = [&self.words, &self.former_words]
            .into_iter()
            .flat_map(|words| exactly(words, word));
        whole.extend(words.filter(|term| !is_name || term.starts_with(place_terms::OWN)));
        if !is_name && asked.is_open {
            begun.extend(beginning_with(&self.words, word));
        }
        if !is_name
            && asked.typos
            && word.chars().count() >= TYPO_CHARS_MIN
            && word.chars().all(char::is_alphabetic)
        {
            let near = self.words.iter().filter(|(other, _)| is_typo(word, other));
            mistyped.extend(near.flat_map(|(_, terms)| terms).cloned());
        }
    }
}

fn beginning_with<'a>(terms: &'a Terms, text: &'a str) -> impl Iterator<Item = Arc<str>> + 'a {
    let from_there = terms.range::<str, _>((Bound::Included(text), Bound::Unbounded));
    from_there
        .take_while(move |(name, _)| name.starts_with(text))
        .flat_map(|(_, terms)| terms)
        .cloned()
}
