//! The words of texts, as the index takes them. Photos that follow each other share most of their texts, such as
//! camera and folder, so each text is normalised only once.

use std::cell::OnceCell;
use std::collections::HashMap;
use std::rc::Rc;

use foldhash::fast::RandomState;

use crate::rows::{self, rows};
use crate::{fold, forms, parts};

/// Maximum length of the indexed prefixes in characters.
pub(crate) const BEGINNING_CHARS_MAX: usize = 3;

/// A prefix of a word, filled up with zeros.
type Beginning = [char; BEGINNING_CHARS_MAX];

/// The words of one text.
pub(crate) struct Words {
    /// The whole words, as [`rows`] joins them.
    pub(crate) whole: String,
    /// The same for their [`parts`].
    pub(crate) parts: String,
    beginnings: Vec<Beginning>,
    described: OnceCell<String>,
}

impl Words {
    pub(crate) fn of(text: &str) -> Words {
        let spellings = fold::spellings(text);
        Words {
            parts: rows(spellings.iter().flat_map(|words| parts::rows(words))),
            beginnings: spellings
                .iter()
                .flatten()
                .flat_map(|word| prefixes(word))
                .collect(),
            whole: rows(spellings),
            described: OnceCell::new(),
        }
    }
}

/// The texts that were seen so far. It only grows, so it is kept for one batch of photos.
#[derive(Default)]
pub(crate) struct WordCache(HashMap<String, Rc<Words>, RandomState>);

impl WordCache {
    /// The words of titles and captions whose other [`forms`] find them.
    pub(crate) fn described<'a>(&mut self, texts: impl Iterator<Item = &'a String>) -> String {
        texts.fold(String::new(), |all, text| {
            all + self
                .words(text)
                .described
                .get_or_init(|| rows([forms::words_of(text)]))
        })
    }

    pub(crate) fn words(&mut self, text: &str) -> Rc<Words> {
        if let Some(words) = self.0.get(text) {
            return Rc::clone(words);
        }
        let words = Rc::new(Words::of(text));
        self.0.insert(text.to_owned(), Rc::clone(&words));
        words
    }
}

fn prefixes(word: &str) -> impl Iterator<Item = Beginning> {
    let mut prefix = Beginning::default();
    (0..BEGINNING_CHARS_MAX)
        .zip(word.chars())
        .map(move |(at, letter)| {
            prefix[at] = letter;
            prefix
        })
}

/// The prefixes of all words, each once, as one row.
pub(crate) fn beginnings<'a>(texts: impl Iterator<Item = &'a Rc<Words>>) -> String {
    let mut all: Vec<_> = texts.flat_map(|words| &words.beginnings).copied().collect();
    all.sort_unstable();
    all.dedup();
    let mut row = String::with_capacity(all.len() * (BEGINNING_CHARS_MAX + 1));
    for beginning in all {
        row.extend(beginning.into_iter().take_while(|&letter| letter != '\0'));
        row.push(rows::WORD_END);
    }
    row
}
