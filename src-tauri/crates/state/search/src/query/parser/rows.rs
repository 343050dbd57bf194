//! Notes the words that follow each other, because a row of them can spell the name of a place.

use super::Parser;
use crate::typed_word::{TypedWord, tokens_of};
use crate::{fold, place_names};

impl Parser<'_, '_> {
    /// Whether this `OR` follows a town in Oregon, after a comma or at the end.
    pub(super) fn at_oregon(&self) -> bool {
        let row = self.row_before(self.at);
        let words = [tokens_of(row), vec!["or".to_owned()]].concat();
        let is_town = |length| {
            kinfolio_places::is_well_known(&place_names::key(&words[words.len() - length..]))
        };
        let is_last = self.chars[self.at + 2..]
            .iter()
            .all(|&c| c.is_whitespace() || c == ')');
        row.last()
            .is_some_and(|word| is_last || word.text.ends_with(','))
            && (2..=words.len().min(4)).any(is_town)
    }

    /// The row that a word at this position continues.
    fn row_before(&self, at: usize) -> &[TypedWord] {
        let is_beside = |last: &TypedWord| {
            self.chars[last.at.end..at]
                .iter()
                .all(|c| c.is_whitespace())
        };
        let row = self.query.rows.last();
        let row = row.filter(|row| {
            row.last().is_some_and(is_beside) && !self.follows_minus(row[0].at.start)
        });
        row.map_or(&[], Vec::as_slice)
    }

    /// Notes the word that was just read.
    pub(super) fn note_word(&mut self, start: usize, text: &str) {
        let word = TypedWord {
            at: start..self.at,
            text: text.to_owned(),
            tokens: fold::tokens(text),
            is_open: self.at == self.chars.len(),
        };
        let continues = !self.row_before(start).is_empty();
        match self.query.rows.last_mut() {
            Some(row) if continues => row.push(word),
            _ => self.query.rows.push(vec![word]),
        }
    }
}
