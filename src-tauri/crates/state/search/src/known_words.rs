//! A word that is exactly a person, a tag, an album or a country is not a typo. Its near misses are offered, and not
//! found: Anna is neither Anne nor Annabel.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::{CatalogError, LabelKind, View};

use crate::fold;
use crate::forms::is_typo;
use crate::place_names::NAME_WORDS_MAX;
use crate::typed_word::{TypedWord, tokens_of};

/// A word of a query that is spelled right.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct KnownWord {
    pub(crate) word: String,
    /// Whether it is a person or a country, which have no other forms.
    pub(crate) is_name: bool,
    /// Whether it is a label that the view does not list.
    pub(crate) is_unlisted: bool,
    /// Its near misses among the labels.
    pub(crate) near: Vec<(String, LabelWord)>,
}

/// Another query that people may have meant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alternative {
    /// The word in which it differs.
    pub word: String,
    /// The whole query.
    pub query: String,
}

/// A label of one word, or a word of a person's name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LabelWord {
    pub(crate) written: String,
    is_person: bool,
    /// Whether the view lists it. One that is renamed, or only on hidden or trashed photos, is still no typo: the link
    /// to Anna's photos must not begin to show Anne.
    pub(crate) is_listed: bool,
}

/// All of them by their normalised spellings, and the words of each listed person's name.
#[derive(Default)]
pub(crate) struct LabelWords(BTreeMap<String, LabelWord>, Vec<Vec<String>>);

impl LabelWords {
    pub(crate) fn of(view: &View) -> Result<LabelWords, CatalogError> {
        let mut words = LabelWords::default();
        for list in LabelKind::ALL {
            let listed: BTreeSet<_> = view
                .labels(list)?
                .into_iter()
                .map(|label| label.name)
                .collect();
            if list == LabelKind::People {
                words
                    .1
                    .extend(listed.iter().flat_map(|name| fold::spellings(name)));
            }
            for name in view.names_ever_used(list)?.union(&listed) {
                words.add(name, list == LabelKind::People, listed.contains(name));
            }
        }
        for place in view.own_places()? {
            words.add(&place.name, false, true);
        }
        Ok(words)
    }

    fn add(&mut self, name: &str, is_person: bool, is_listed: bool) {
        let separates = |letter: char| letter == '/' || is_person && !letter.is_alphanumeric();
        for part in name
            .split(separates)
            .filter(|part| part.chars().all(char::is_alphabetic))
        {
            for word in fold::spellings(part)
                .into_iter()
                .filter(|tokens| tokens.len() == 1)
                .flatten()
            {
                let known = self.0.entry(word).or_default();
                if !known.is_listed {
                    (known.written, known.is_listed) = (part.to_owned(), is_listed);
                }
                known.is_person |= is_person;
            }
        }
    }

    /// Whether a word is in the name of a person on a listed photo.
    pub(crate) fn is_person(&self, word: &str) -> bool {
        self.0
            .get(word)
            .is_some_and(|label| label.is_listed && label.is_person)
    }

    /// The number of words in the longest whole name of a person with which a row begins; 0 if there is none.
    pub(crate) fn person_length(&self, row: &[TypedWord]) -> usize {
        let is_name = |length: &usize| self.1.contains(&tokens_of(&row[..*length]));
        (1..=row.len().min(NAME_WORDS_MAX))
            .rev()
            .find(is_name)
            .unwrap_or(0)
    }

    /// Whether a word is a listed label that begins with a capital letter.
    pub(crate) fn is_proper_name(&self, word: &str) -> bool {
        self.0
            .get(word)
            .is_some_and(|label| label.is_listed && label.written.starts_with(char::is_uppercase))
    }

    pub(crate) fn know(&self, word: &str) -> Option<KnownWord> {
        let label = self.0.get(word);
        let is_name = kinfolio_places::is_country(word) || label?.is_person;
        let mut near = Vec::new();
        for (spelling, other) in &self.0 {
            if (is_typo(word, spelling) || other.is_person && spelling.starts_with(word))
                && label.is_none_or(|own| own.written != other.written)
            {
                near.push((spelling.clone(), other.clone()));
            }
        }
        Some(KnownWord {
            word: word.to_owned(),
            is_name,
            is_unlisted: label.is_some_and(|label| !label.is_listed),
            near,
        })
    }
}
