//! Finds the words of a query that name a person, a place, a camera, a tag or an album of this library.

use kinfolio_catalog::View;
use tantivy::Term;
use tantivy::collector::Count;

use super::{Index, IndexError};
use crate::known_words::LabelWords;
use crate::query::{Name, Named, Names, Query};
use crate::typed_word::TypedWord;

impl Index {
    /// What only hidden photos have is no name, because the search would give it away.
    pub(super) fn names_in(
        &self,
        view: &View,
        query: &Query,
        labels: &LabelWords,
        is_thing: &dyn Fn(&str) -> bool,
    ) -> Result<Names, IndexError> {
        let documents = self.documents();
        self.inner
            .vocabulary
            .lock()
            .follow(&documents, &self.inner.fields)?;
        let is_shown = |field: &str, text: &str| match Query::parse(&format!("{field}:\"{text}\""))
        {
            Ok(query) => Ok::<_, IndexError>(self.collect(view, &query, &Count)? > 0),
            Err(_) => Ok(false),
        };
        let mut names = Names::new();
        for row in &query.rows {
            let mut at = 0;
            while let Some(word) = row.get(at) {
                let length = self.inner.vocabulary.lock().places.name_length(&row[at..]);
                let place = text_of(&row[at..at + length]);
                let own = text_of(&row[at..=at]);
                let token = word.tokens.concat();
                let is_located = at > 0 && row[at - 1].tokens == ["in"];
                let follows_article = at > 0 && row[at - 1].tokens == ["a"];
                // Essen is a town and a meal, Apple makes cameras, and a nice sunset can be anywhere.
                let is_ordinary =
                    is_thing(&token) || follows_article && own.starts_with(char::is_lowercase);
                let camera = Term::from_field_text(self.inner.fields.camera, &token);
                let (of, text, length) = if length > 1 && is_shown("place", &place)? {
                    (Some(Named::Place), place, length)
                } else if let words @ 2.. = labels.person_length(&row[at..]) {
                    (Some(Named::Person), text_of(&row[at..at + words]), words)
                } else if let Some(name) = person(word, &own, labels) {
                    (Some(Named::Person), name, 1)
                } else if length == 1 && (is_located || !is_ordinary) && is_shown("place", &own)? {
                    (Some(Named::Place), own, 1)
                } else if is_ordinary {
                    (None, own, 1)
                } else if documents.searcher.doc_freq(&camera)? > 0 && is_shown("camera", &own)? {
                    (Some(Named::Camera), own, 1)
                } else {
                    (
                        labels.is_proper_name(&token).then_some(Named::Label),
                        own,
                        1,
                    )
                };
                at += length;
                let end = row[at - 1].at.end;
                names.extend(of.map(|of| (word.at.start, Name { of, text, end })));
            }
        }
        Ok(names)
    }
}

fn text_of(words: &[TypedWord]) -> String {
    let text = Vec::from_iter(words.iter().map(|word| word.text.as_str())).join(" ");
    text.trim_end_matches(|letter: char| !letter.is_alphanumeric())
        .to_owned()
}

/// The name of the person whom a word means: `Anna`, `Anna-Lena`, `Anna's` or `Annas`.
fn person(word: &TypedWord, text: &str, labels: &LabelWords) -> Option<String> {
    let is_person = |tokens: &[String]| tokens.iter().all(|token| labels.is_person(token));
    if is_person(&word.tokens) {
        return Some(text.to_owned());
    }
    let stem = text.strip_suffix('s')?.trim_end_matches(['\'', '’']);
    let tokens = crate::fold::tokens(stem);
    (stem.len() > 2 && !tokens.is_empty() && is_person(&tokens)).then(|| stem.to_owned())
}
