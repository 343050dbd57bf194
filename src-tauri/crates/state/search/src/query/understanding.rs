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
            guesses,
            ..self.reader()
        };
        parser::parse_with(text, self.today, Some(reader)).ok()
    }

    fn reader(&self) -> Reader<'_> {
        Reader {
            names: &self.names,
            guesses: false,
            knows_trips: self.knows_trips(),
            assumes_place: false,
            understood: Understood::default(),
        }
    }

    /// Whether the query's `text` may ask where the family lives, with a field or with everyday words. Any of its words
    /// may become the name of a place with a later photo.
    pub fn may_ask_for_homes(&self, text: &str) -> bool {
        let asks_when = |assumes_place| {
            let reader = Reader {
                assumes_place,
                ..self.reader()
            };
            parser::parse_with(text, self.today, Some(reader))
                .is_ok_and(|read| read.asks_for_homes())
        };
        self.asks_for_homes() || asks_when(false) || asks_when(true)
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
