//! The words of a query as they were typed. Names of people and places are looked up in rows of them.

use std::ops::Range;

/// A word without quotes, or such a value of `place:`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TypedWord {
    /// Its position in the query, in characters.
    pub(crate) at: Range<usize>,
    pub(crate) text: String,
    pub(crate) tokens: Vec<String>,
    /// Whether the query ends in it, so that it may be incomplete.
    pub(crate) is_open: bool,
}

pub(crate) fn tokens_of(row: &[TypedWord]) -> Vec<String> {
    row.iter().flat_map(|word| word.tokens.clone()).collect()
}
