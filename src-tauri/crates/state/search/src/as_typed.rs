//! Compares texts as they were typed, apart from letter case and Unicode normalisation. [`crate::fold`] also drops
//! accents and vowel signs, which helps a search but would make one person of दादा and दादी, the grandparents.
//!
//! The index has the folded words. For the few words that folding changes, it also has [`terms`] that tell how they
//! were typed.

use std::collections::BTreeSet;

use tantivy::schema::Field;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use crate::fold;

/// The form in which names are compared: two tags, albums or people are the same if their keys are equal.
///
/// `ß` does not become `ss`, because Maße and Masse are different words.
pub fn name_key(name: &str) -> String {
    if name.is_ascii() {
        return name.to_ascii_lowercase();
    }
    let lower = name.nfd().flat_map(char::to_lowercase);
    // A capital sigma has two small forms.
    lower
        .map(|c| if c == 'ς' { 'σ' } else { c })
        .nfc()
        .collect()
}

/// Whether two names are equal apart from letter case and Unicode normalisation.
pub fn is_same_name(one: &str, other: &str) -> bool {
    name_key(one) == name_key(other)
}

/// The words of a text in lower case, split like [`fold::tokens`], but with their accents.
pub(crate) fn words(text: &str) -> Vec<String> {
    let mut words = Vec::new();
    let mut word = String::new();
    for c in name_key(text).chars() {
        if fold::stands_alone(c) {
            fold::close(&mut words, &mut word);
            words.push(c.to_string());
        } else if is_combining_mark(c) {
            // A mark without a letter, such as the one that colours an emoji, spells nothing.
            word.extend((!word.is_empty()).then_some(c));
        } else if c.is_alphanumeric() {
            word.push(c);
        } else {
            fold::close(&mut words, &mut word);
        }
    }
    fold::close(&mut words, &mut word);
    words
}

/// What a document must have, so that a folded match of a word is also a match as it was typed.
pub(crate) enum Evidence {
    /// The word has accents, and this term says that the document has it with them.
    Present(String),
    /// The word has none, and this term would say that the document has it only with accents.
    Absent(String),
}

impl Evidence {
    /// `word` is one of [`words`].
    pub(crate) fn of(field: Field, word: &str) -> Evidence {
        if fold::tokens(word) == [word] {
            Evidence::Absent(only_folded(field, word))
        } else {
            Evidence::Present(format!("{}={word}", field.field_id()))
        }
    }
}

fn only_folded(field: Field, word: &str) -> String {
    format!("{}!{word}", field.field_id())
}

/// The terms of [`Evidence`] for all texts that a document has in a field. Texts in ASCII need none.
pub(crate) fn terms(field: Field, texts: &[&str]) -> BTreeSet<String> {
    let mut terms = BTreeSet::new();
    if texts.iter().all(|text| text.is_ascii()) {
        return terms;
    }
    let typed: BTreeSet<String> = texts.iter().flat_map(|text| words(text)).collect();
    for word in &typed {
        if let Evidence::Present(term) = Evidence::of(field, word) {
            terms.insert(term);
        }
    }
    let folded = texts.iter().flat_map(|text| fold::spellings(text));
    let untyped = folded.flatten().filter(|word| !typed.contains(word));
    terms.extend(untyped.map(|word| only_folded(field, &word)));
    terms
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_the_same_apart_from_case_and_normalisation() {
        for (one, other) in [
            ("Sea", "SEA"),
            ("Bà", "BA\u{300}"),
            ("ΟΔΥΣΣΕΑΣ", "Οδυσσεας"),
            ("한", "\u{1112}\u{1161}\u{11ab}"),
        ] {
            assert!(is_same_name(one, other), "{one} {other}");
        }
        for (one, other) in [
            ("Ba", "Bà"),
            ("दादा", "दादी"),
            ("Maße", "Masse"),
            ("Müller", "Mueller"),
            ("かき", "かぎ"),
            ("ปา", "ป้า"),
            ("Sıla", "Sila"),
            ("m²", "m2"),
        ] {
            assert!(!is_same_name(one, other), "{one} {other}");
        }
    }

    #[test]
    fn words_keep_their_marks() {
        assert_eq!(words("Bà_NỘI, दादी ❤\u{fe0f}"), ["bà", "nội", "दादी", "❤"]);
    }
}
