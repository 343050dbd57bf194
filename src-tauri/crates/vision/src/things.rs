//! The things that are named, with their words.

/// A thing that the model can name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Thing {
    /// Its English name in lower case.
    pub id: &'static str,
    /// Its German name.
    pub german: &'static str,
    /// Other words that find it, in both languages: plurals, and wider terms.
    pub words: Vec<&'static str>,
}

/// All things, by id.
pub fn all() -> &'static [Thing] {
    &[]
}
