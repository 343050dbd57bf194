//! Other forms of a word in tags, albums and captions: its singular and plural in English and German, the same word
//! with a joined article in Arabic and Hebrew, and the compound words that it is a part of.

use std::collections::BTreeSet;
use std::ops::Bound;

use frostem::{Algorithm, Stemmer};

use crate::fold::{self, TOKEN_CHARS_MAX};

/// Typos are allowed only in words with at least this length, because shorter ones easily match other words.
pub(crate) const TYPO_CHARS_MIN: usize = 4;
/// Fewest letters of a stem, and of each part of a compound.
const PART_CHARS_MIN: usize = 3;
/// A part that is so short must begin or end its compound, and leave this many letters: Skiurlaub, but not skirts.
const REST_CHARS_MIN: usize = 5;

/// Plurals that the stemmers do not know.
#[rustfmt::skip]
const IRREGULAR: [[&str; 2]; 14] = [
    ["child", "children"], ["grandchild", "grandchildren"], ["man", "men"], ["woman", "women"], ["snowman", "snowmen"],
    ["mouse", "mice"], ["goose", "geese"], ["foot", "feet"], ["tooth", "teeth"], ["leaf", "leaves"],
    ["wolf", "wolves"], ["calf", "calves"], ["museum", "museen"], ["ei", "eier"],
];

/// The small words that a language writes as a part of the next one.
struct Joined {
    /// "And", which comes before all others.
    and: &'static str,
    /// The article, alone and after "in", "to" and the like. It is also taken off a word that is typed with it.
    articles: &'static [&'static str],
    /// Such words without an article. Many words begin with these letters anyway, so they are never taken off.
    others: &'static [&'static str],
}

/// Arabic and Hebrew.
const JOINED: [Joined; 2] = [
    Joined {
        and: "و",
        articles: &["ال", "بال", "كال", "فال", "لل"],
        others: &["", "ب", "ل", "ك", "ف"],
    },
    Joined {
        and: "ו",
        articles: &["ה", "מה", "שה", "כשה"],
        others: &["", "ב", "ל", "כ", "מ", "ש", "שב"],
    },
];

/// A word of Arabic or Hebrew with everything that can be joined to it, and without its own article: "the sea" and
/// "in the sea" for "sea", and the other way round.
fn with_joined_words(word: &str) -> Vec<String> {
    let mut all = Vec::new();
    for Joined {
        and,
        articles,
        others,
    } in JOINED.iter().filter(|_| !word.is_ascii())
    {
        let after_and = [Some(word), word.strip_prefix(and)].into_iter().flatten();
        let bare = after_and.flat_map(|word| {
            articles
                .iter()
                .filter_map(move |article| word.strip_prefix(article))
        });
        for bare in bare.chain([word]).filter(|bare| bare.chars().count() > 1) {
            for prefix in articles.iter().chain(*others) {
                all.extend([format!("{prefix}{bare}"), format!("{and}{prefix}{bare}")]);
            }
        }
    }
    all
}

/// The words of a text as they are indexed for this. One with hyphens is also there without them.
pub(crate) fn words_of(text: &str) -> Vec<String> {
    let mut words = fold::spellings(text).concat();
    for word in text.split_whitespace() {
        if word.contains('-') {
            words.extend(fold::spellings(&word.replace('-', "")).concat());
        }
        // A whole sentence can be one word there, and would be cut off.
        if word.contains(is_unspaced) {
            let letters: Vec<_> = word.chars().collect();
            let starts = (0..letters.len()).step_by(TOKEN_CHARS_MAX / 2).skip(1);
            let pieces = starts
                .map(|start| String::from_iter(letters[start..].iter().take(TOKEN_CHARS_MAX)));
            words.extend(pieces.flat_map(|piece| fold::tokens(&piece)));
        }
    }
    words
}

/// Whether a letter is Thai, Lao, Burmese, Khmer or Korean, where no space need separate words.
fn is_unspaced(letter: char) -> bool {
    matches!(letter, '\u{e00}'..='\u{eff}' | '\u{1000}'..='\u{109f}' | '\u{1780}'..='\u{17ff}' | '가'..='힣')
}

/// The words of the tags, albums and captions in the index.
#[derive(Default)]
pub(crate) struct Forms {
    sorted: BTreeSet<Box<str>>,
    /// The same with a space after each, which is searched much faster.
    text: String,
}

impl Forms {
    pub(crate) fn add(&mut self, word: &str) {
        if self.sorted.insert(word.into()) {
            self.text.extend([word, " "]);
        }
    }

    /// The words with the same stem in English or in German, or with another article in Arabic or Hebrew.
    pub(crate) fn inflected(&self, word: &str) -> BTreeSet<&str> {
        let irregular = IRREGULAR.into_iter().filter(|forms| forms.contains(&word));
        let mut found: BTreeSet<&str> = irregular.flatten().collect();
        let joined = with_joined_words(word);
        found.extend(
            joined
                .iter()
                .filter_map(|form| Some(&**self.sorted.get(form.as_str())?)),
        );
        for stemmer in [Algorithm::English, Algorithm::German].map(Stemmer::new) {
            let stem = stemmer.stem(word);
            // The stem of "baby" is "babi".
            let Some((last, _)) = stem.char_indices().skip(PART_CHARS_MIN - 1).last() else {
                continue;
            };
            let words = self
                .sorted
                .range::<str, _>((Bound::Included(&stem[..last]), Bound::Unbounded));
            let words = words
                .map(|other| &**other)
                .take_while(|other| other.starts_with(&stem[..last]));
            found.extend(words.filter(|other| stemmer.stem(other) == stem));
        }
        found
    }

    /// The words that have this one as a part, or its German singular.
    pub(crate) fn compounds(&self, word: &str) -> BTreeSet<&str> {
        let is_anywhere = word.contains(is_unspaced);
        let stem = Stemmer::new(Algorithm::German).stem(word);
        let singular = Some(&*stem).filter(|stem| *stem != word && stem.len() > REST_CHARS_MIN);
        let is_word = is_anywhere
            || word.chars().count() >= PART_CHARS_MIN && word.chars().all(char::is_alphabetic);
        let parts = singular.into_iter().chain([word]).filter(|_| is_word);
        let around = |(at, part): (usize, &str)| {
            let before = self.text[..at].rsplit(' ').next()?;
            let after = self.text[at + part.len()..].split(' ').next()?;
            let is_part = match [before, part, after].map(|text| text.chars().count()) {
                _ if is_anywhere => true,
                [0, PART_CHARS_MIN, rest] | [rest, PART_CHARS_MIN, 0] => rest >= REST_CHARS_MIN,
                [_, PART_CHARS_MIN, _] => false,
                [0, _, rest] => rest == 0 || rest >= PART_CHARS_MIN,
                [first, ..] => first >= PART_CHARS_MIN,
            };
            is_part.then(|| &self.text[at - before.len()..at + part.len() + after.len()])
        };
        parts
            .flat_map(|part| self.text.match_indices(part))
            .filter_map(around)
            .collect()
    }
}

/// Whether two words differ by one letter that is added, missing or wrong, or by two swapped neighbours.
pub(crate) fn is_typo(one: &str, other: &str) -> bool {
    let same = one.chars().zip(other.chars()).take_while(|(a, b)| a == b);
    let start: usize = same.map(|(letter, _)| letter.len_utf8()).sum();
    let one = &one[start..];
    let other = &other[start..];
    let mut rest = one.chars();
    let mut other_rest = other.chars();
    let letter = rest.next();
    let other_letter = other_rest.next();
    let after = rest.as_str();
    let other_after = other_rest.as_str();
    let is_swap = rest.next() == other_letter && other_rest.next() == letter && rest.eq(other_rest);
    letter != other_letter
        && (after == other_after || after == other || one == other_after || is_swap)
}
