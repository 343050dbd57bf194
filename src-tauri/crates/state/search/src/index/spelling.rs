//! Finds the words of a query that are spelled right, and what people may have meant instead.

use kinfolio_catalog::View;

use super::{Index, IndexError};
use crate::fold;
use crate::forms::is_typo;
use crate::known_words::{Alternative, LabelWords};
use crate::query::{Names, Query};
use crate::typed_word::TypedWord;

const ALTERNATIVES_MAX: usize = 5;

impl Index {
    /// Notes which words of a query's `text` are exactly a person, a tag, an album or a country, so that their near
    /// misses are not found, and reads it as a sentence. `is_thing` knows words that describe even if they are a tag.
    ///
    /// # Errors
    /// If the catalogue or the index cannot be read.
    pub fn know_words(
        &self,
        view: &View,
        mut query: Query,
        text: &str,
        is_thing: &dyn Fn(&str) -> bool,
    ) -> Result<Query, IndexError> {
        if query.rows.is_empty() {
            return Ok(query.understanding(text, Names::new()));
        }
        let cached = &mut self.inner.label_words.lock()[usize::from(view.shows_hidden())];
        let (_, labels) = match cached.take().filter(|(of, _)| *of == view.cursor()) {
            Some(current) => cached.insert(current),
            None => cached.insert((view.cursor(), LabelWords::of(view)?)),
        };
        let spellings = query
            .rows
            .iter()
            .flatten()
            .flat_map(|word| fold::spellings(&word.text));
        let words = spellings.filter(|tokens| tokens.len() == 1).flatten();
        query.known = words.filter_map(|word| labels.know(&word)).collect();
        let names = self.names_in(view, &query, labels, is_thing)?;
        Ok(query.understanding(text, names))
    }

    /// The query's `text` with each near miss in the place of a word. Call it after the search.
    ///
    /// # Errors
    /// If the index cannot be read.
    pub fn alternatives(
        &self,
        view: &View,
        query: &Query,
        text: &str,
    ) -> Result<Vec<Alternative>, IndexError> {
        let mut found = Vec::new();
        let is_plain = |typed: &&TypedWord| typed.at.len() == typed.text.chars().count();
        for typed in query.rows.iter().flatten().filter(is_plain) {
            let Some(known) = query
                .known
                .iter()
                .find(|known| typed.tokens == [known.word.as_str()])
            else {
                continue;
            };
            // Only a known word gets alternatives, so they would tell that hidden photos have this label.
            if known.is_unlisted && view.withholds_any()? {
                continue;
            }
            let (mut words, mut countries) = {
                let vocabulary = self.inner.vocabulary.lock();
                let forms = vocabulary.forms.inflected(&known.word);
                let near = known.near.iter().filter(|(word, label)| {
                    label.is_listed && (known.is_name || !forms.contains(word.as_str()))
                });
                (
                    Vec::from_iter(near.map(|(_, label)| label.written.as_str())),
                    vocabulary.places.countries.clone(),
                )
            };
            countries.retain(|name| is_typo(&known.word, &fold::fold(name)));
            for country in countries {
                // Its photos may be hidden, or be found already by its name in the other language.
                if let Ok(more) =
                    Query::parse(&format!("place:\"{country}\" -place:\"{}\"", known.word))
                    && self.collect(view, &more, &tantivy::collector::Count)? > 0
                {
                    words.push(country);
                }
            }
            words.sort_unstable();
            words.dedup();
            found.extend(
                words
                    .into_iter()
                    .take(ALTERNATIVES_MAX - found.len())
                    .map(|word| {
                        let before = text.chars().take(typed.at.start);
                        let after = text.chars().skip(typed.at.end);
                        Alternative {
                            word: word.to_owned(),
                            query: before.chain(word.chars()).chain(after).collect(),
                        }
                    }),
            );
        }
        Ok(found)
    }
}
