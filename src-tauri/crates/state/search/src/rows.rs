//! Passes normalised words to the index, in rows, so that phrases do not match across rows.
//!
//! The words are passed as one text. If they were passed as tokens, tantivy would serialise them to JSON and parse
//! them again.

use tantivy::tokenizer::{Token, TokenStream, Tokenizer};

/// The tokenizer's name in the index.
pub(crate) const TOKENIZER: &str = "rows";

/// Characters after a word and after a row; they do not occur in words.
pub(crate) const WORD_END: char = '\t';
const ROW_END: char = '\n';

/// Additional distance between the words of two rows.
const ROW_GAP: usize = 2;

/// Joins rows of words to one text.
pub(crate) fn rows(rows: impl IntoIterator<Item = Vec<String>>) -> String {
    let mut text = String::new();
    for row in rows {
        for word in row {
            text.push_str(&word);
            text.push(WORD_END);
        }
        text.push(ROW_END);
    }
    text
}

/// The words of such a text.
pub(crate) fn words(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split([WORD_END, ROW_END]);
    words.filter(|word| !word.is_empty())
}

/// Whether these words follow each other in one row of such a text.
pub(crate) fn has_row(text: &str, wanted: &[String]) -> bool {
    text.split(ROW_END).any(|row| {
        let row = Vec::from_iter(words(row));
        wanted.is_empty() || row.windows(wanted.len()).any(|some| some == wanted)
    })
}

/// Splits such a text into tokens.
#[derive(Clone, Default)]
pub(crate) struct Rows {
    token: Token,
}

impl Tokenizer for Rows {
    type TokenStream<'a> = RowsStream<'a>;

    fn token_stream<'a>(&'a mut self, text: &'a str) -> RowsStream<'a> {
        self.token.reset();
        RowsStream {
            rest: text,
            position: 0,
            token: &mut self.token,
        }
    }
}

/// The stream of words in such a text.
pub(crate) struct RowsStream<'a> {
    rest: &'a str,
    /// Position of the next word.
    position: usize,
    token: &'a mut Token,
}

impl TokenStream for RowsStream<'_> {
    fn advance(&mut self) -> bool {
        while let Some(rest) = self.rest.strip_prefix(ROW_END) {
            self.rest = rest;
            self.position += ROW_GAP;
        }
        // Words are short, so this is faster than `split_once`.
        let Some(end) = self.rest.bytes().position(|byte| byte == WORD_END as u8) else {
            return false;
        };
        let word = &self.rest[..end];
        self.rest = &self.rest[end + 1..];
        self.token.text.clear();
        self.token.text.push_str(word);
        self.token.position = self.position;
        self.position += 1;
        true
    }

    fn token(&self) -> &Token {
        self.token
    }

    fn token_mut(&mut self) -> &mut Token {
        self.token
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn token_positions_have_gaps_between_rows() {
        let words = |row: &[&str]| row.iter().map(|&word| word.to_owned()).collect::<Vec<_>>();
        let text = rows([words(&["a", "bc"]), words(&[]), words(&["d"]), words(&[])]);
        let mut tokenizer = Rows::default();
        let mut stream = tokenizer.token_stream(&text);
        let mut found = Vec::new();
        while stream.advance() {
            found.push((stream.token().text.clone(), stream.token().position));
        }
        let expect = [("a", 0), ("bc", 1), ("d", 6)];
        assert_eq!(
            found,
            expect.map(|(word, position)| (word.to_owned(), position))
        );
    }
}
