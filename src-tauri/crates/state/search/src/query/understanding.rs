//! The queries that follow from reading one as a sentence.

use super::sentence::{Names, Reader, Understood};
use super::{Query, parser};
use crate::known_words::Alternative;

/// Each shorter query is one more search.
const SHORTER_MAX: usize = 8;

impl Query {
    /// Notes what the words of the query's `text` are. Where forms count, it also finds what the sentence means.
    pub(crate) fn understanding(mut self, text: &str, names: Names) -> Query {
        self.names = names;
        if let Some(read) = self.read(text, false) {
            self.understood = read.understood;
            if self.has_forms() {
                (self.root, self.phrases) = (read.root, read.phrases);
            }
        }
        self
    }

    fn read(&self, text: &str, guesses: bool) -> Option<Query> {
        let reader = Reader {
            names: &self.names,
            guesses,
            knows_trips: self.knows_trips(),
            understood: Understood::default(),
        };
        parser::parse_with(text, self.today, Some(reader)).ok()
    }

    /// Whether the query's `text` may ask where the family lives, with a field or with everyday words.
    pub fn may_ask_for_homes(&self, text: &str) -> bool {
        let read = self.clone().understanding(text, Names::new());
        read.asks_for_homes()
    }

    /// How its words were understood by [`Index::know_words`](crate::Index::know_words).
    pub fn understood(&self) -> &Understood {
        &self.understood
    }

    /// The query for the photos that fit its description and its filters. `None` if it describes nothing.
    pub fn guesses(&self, text: &str) -> Option<Query> {
        let read = self.read(text, true)?;
        let root = read
            .root
            .filter(|_| !read.understood.descriptions.is_empty())?;
        Some(Query {
            root: Some(root),
            is_guessing: true,
            ..self.clone()
        })
    }

    /// Its `text` without one of its parts, for each of the last ones. The last comes first.
    pub fn shorter(&self, text: &str) -> Vec<Alternative> {
        let (chars, parts): (Vec<_>, _) = (text.chars().collect(), &self.understood.parts);
        let parts = parts.iter().rev().filter(|_| parts.len() > 1);
        let shorter = parts.take(SHORTER_MAX).map(|(whole, own)| {
            let [before, after] =
                [&chars[..whole.start], &chars[whole.end..]].map(String::from_iter);
            Alternative {
                word: chars[own.clone()].iter().collect(),
                query: format!("{} {}", before.trim_end(), after.trim_start())
                    .trim()
                    .to_owned(),
            }
        });
        shorter.collect()
    }
}
