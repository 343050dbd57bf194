//! Everyday words in English and German that mean a field of the query language: `5 stars` means `rating:5`.

mod dates;
mod periods;

use jiff::civil::Date;

use crate::fold::fold;

/// Most words of a phrase.
pub(super) const WORDS_MAX: usize = 10;

/// What a phrase means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// The same as this field with its value.
    Term(String),
    /// A day that the calendar does not have, such as 31 February.
    NoSuchDay,
}

/// Phrases, separated by commas, and their terms.
const FIXED: [(&str, &str); 12] = [
    ("video, videos, movies, filme", "is:video"),
    (
        "favorite, favorites, favourite, favourites, favorit, favoriten, lieblingsfotos",
        "is:favorite",
    ),
    ("duplicates, duplikate, doppelte", "is:duplicate"),
    ("raw, raws, raw files, raw-dateien", "type:raw"),
    (
        "unrated, without stars, no stars, without rating, unbewertet, ohne sterne, ohne bewertung",
        "rating:0",
    ),
    ("untagged", "-has:tags"),
    ("undated, undatiert, undatierte", "-has:date"),
    // `portrait` and `landscape` by themselves are what a photo shows.
    (
        "portrait format, portrait orientation, vertical, upright, hochformat, hochkant",
        "is:portrait",
    ),
    (
        "landscape format, landscape orientation, horizontal, querformat",
        "is:landscape",
    ),
    ("square format, quadratisch, quadratische", "is:square"),
    ("panorama, panoramas, panoramen", "is:panorama"),
    ("geotagged", "has:gps"),
];

/// What can follow `with` and `without`.
const PROPERTIES: [(&str, &str); 6] = [
    ("date, datum", "date"),
    (
        "tag, tags, keywords, schlagwort, schlagworte, schlagworter, stichwort, stichworter",
        "tags",
    ),
    ("album, albums, alben", "albums"),
    ("people, personen", "people"),
    ("place, location, gps, ort, standort", "gps"),
    (
        "caption, description, beschreibung, bildunterschrift",
        "caption",
    ),
];

const COMPARISONS: [(&str, &str); 4] = [
    (
        "more than, larger than, bigger than, over, above, mehr als, grosser als, uber",
        ">",
    ),
    (
        "less than, fewer than, smaller than, under, below, weniger als, kleiner als, unter",
        "<",
    ),
    ("at least, mindestens, ab", ">="),
    ("at most, up to, hochstens, bis zu", "<="),
];

/// What can follow a number: the field and its unit.
const UNITS: [(&str, (&str, &str)); 5] = [
    ("star, stars, stern, sterne, sternen", ("rating", "")),
    ("kb, kilobyte, kilobytes", ("size", "kb")),
    ("mb, megabyte, megabytes", ("size", "mb")),
    ("gb, gigabyte, gigabytes", ("size", "gb")),
    ("mp, megapixel, megapixels", ("pixels", "mp")),
];

const NUMBERS: [(&str, u8); 10] = [
    ("a, one, ein, eins, einem, einer", 1),
    ("two, zwei", 2),
    ("three, drei", 3),
    ("four, vier", 4),
    ("five, funf", 5),
    ("six, sechs", 6),
    ("seven, sieben", 7),
    ("eight, acht", 8),
    ("nine, neun", 9),
    ("ten, zehn", 10),
];

/// Words that add nothing to the phrase after them.
const FILLERS: &str = "photos, pictures, pics, taken, fotos, bilder, aufgenommen";

/// The longest phrase at the start of `words`: the number of its words, and its meaning.
pub(super) fn read(words: &[String], today: Date) -> Option<(usize, Meaning)> {
    let words: Vec<_> = words.iter().map(|word| plain(word)).collect();
    let words: Vec<_> = words.iter().map(String::as_str).collect();
    let mut rest = Rest(&words);
    while rest.take(FILLERS) {}
    let meaning = rest
        .attempt(amount)
        .or_else(|| rest.attempt(property))
        .or_else(|| rest.choose(&FIXED).map(str::to_owned))
        .map(Meaning::Term)
        .or_else(|| dates::read(&mut rest, today))?;
    Some((words.len() - rest.0.len(), meaning))
}

/// Without case, accents, apostrophes and a comma at the end. `März` and `Maerz` both become `marz`.
fn plain(word: &str) -> String {
    let word = fold(word.trim_end_matches(',')).replace(['\'', '’'], "");
    match word.as_str() {
        "querformat" | "tuesday" => word,
        _ => word
            .replace("ae", "a")
            .replace("oe", "o")
            .replace("ue", "u"),
    }
}

/// The words that are not read yet.
#[derive(Clone, Copy)]
struct Rest<'a>(&'a [&'a str]);

impl<'a> Rest<'a> {
    /// Reads the longest of these phrases, which are separated by commas.
    fn take(&mut self, phrases: &str) -> bool {
        self.choose(&[(phrases, ())]).is_some()
    }

    /// Reads the longest phrase of a table, and returns its value.
    fn choose<T: Copy>(&mut self, table: &[(&str, T)]) -> Option<T> {
        let phrases = table
            .iter()
            .flat_map(|(phrases, value)| phrases.split(", ").map(move |one| (one, *value)));
        let matching = phrases.filter_map(|(phrase, value)| {
            let length = phrase.split(' ').count();
            phrase
                .split(' ')
                .eq(self.0.get(..length)?.iter().copied())
                .then_some((length, value))
        });
        let (length, value) = matching.max_by_key(|(length, _)| *length)?;
        self.0 = &self.0[length..];
        Some(value)
    }

    /// Reads one word, if `read` accepts it.
    fn word<T>(&mut self, read: impl FnOnce(&'a str) -> Option<T>) -> Option<T> {
        let (first, rest) = self.0.split_first()?;
        let value = read(first)?;
        self.0 = rest;
        Some(value)
    }

    /// Reads nothing if `read` fails halfway.
    fn attempt<T>(&mut self, read: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        let mut tried = *self;
        let value = read(&mut tried)?;
        *self = tried;
        Some(value)
    }

    /// A small number, in digits or as a word.
    fn count(&mut self) -> Option<u8> {
        self.choose(&NUMBERS)
            .or_else(|| self.word(|word| word.parse().ok()))
    }
}

/// `without tags`, `mit Ort`.
fn property(rest: &mut Rest<'_>) -> Option<String> {
    let sign = rest.choose(&[("with, mit", ""), ("without, no, not in, ohne", "-")])?;
    rest.take("a, an, any");
    Some(format!("{sign}has:{}", rest.choose(&PROPERTIES)?))
}

/// `5 stars`, `4+ stars`, `larger than 10 MB`, `12mp`.
fn amount(rest: &mut Rest<'_>) -> Option<String> {
    rest.take("with, mit");
    let mut compare = rest.choose(&COMPARISONS).unwrap_or_default();
    // "A star" is more likely what a photo shows.
    let in_words = rest.attempt(|rest| (!rest.take("a, ein")).then(|| rest.choose(&NUMBERS))?);
    let (number, suffix) = match in_words {
        Some(n) => (n.to_string(), ""),
        None => rest.word(|word| {
            let suffix =
                word.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.' || c == ',');
            let number = word[..word.len() - suffix.len()].replace(',', ".");
            let is_number = number.parse::<f64>().is_ok() && !number.ends_with('.');
            is_number.then_some((number, suffix))
        })?,
    };
    let (field, unit) = match suffix.trim_start_matches(['+', '-']) {
        "" => rest.choose(&UNITS)?,
        joined => Rest(&[joined]).choose(&UNITS)?,
    };
    if compare.is_empty()
        && (suffix.starts_with('+') || rest.take("or more, and up, oder mehr, und mehr"))
    {
        compare = ">=";
    }
    let is_possible = field != "rating" || matches!(number.as_bytes(), [b'0'..=b'5']);
    is_possible.then(|| format!("{field}:{compare}{number}{unit}"))
}

#[cfg(test)]
mod tests;
