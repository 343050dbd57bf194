//! Normalises texts from files for the library: trimmed, limited in length, without control characters, in Unicode
//! normal form C. This module does not depend on where they come from.

use std::collections::HashSet;
use std::hash::Hash;

use kinfolio_common::limits::{CAPTION_CHARS_MAX, FILE_LABELS_MAX, LABEL_CHARS_MAX, TAG_PARTS_MAX};
use unicode_normalization::UnicodeNormalization;

/// Replaces a slash inside one part of a tag, as in `AC/DC`, because `/` separates the parts.
const SLASH: &str = "\u{2215}";

/// A name on one line; `None` if nothing is left of it.
pub fn name(text: &str) -> Option<String> {
    // Names are short, so the rest of a long text is ignored.
    let visible = text.chars().take(LABEL_CHARS_MAX * 16);
    let plain: String = visible
        .map(|c| if c.is_control() { ' ' } else { c })
        .nfc()
        .collect();
    let cut: String = plain.trim().chars().take(LABEL_CHARS_MAX).collect();
    let cut = cut.trim();
    (!cut.is_empty()).then(|| cut.to_owned())
}

/// A tag from its parts, from general to specific.
pub(crate) fn tag<'a>(parts: impl Iterator<Item = &'a str>) -> Option<String> {
    let mut tag = String::new();
    for part in parts.filter_map(name).take(TAG_PARTS_MAX) {
        if !tag.is_empty() {
            tag.push('/');
        }
        tag.push_str(&part);
    }
    let cut: String = tag.chars().take(LABEL_CHARS_MAX).collect();
    let cut = cut.trim_end_matches(['/', ' ']);
    (!cut.is_empty()).then(|| cut.to_owned())
}

/// A text in which slashes do not separate parts of a tag.
pub(crate) fn with_inner_slashes(text: &str) -> String {
    text.replace('/', SLASH)
}

/// The text for other programs, with real slashes.
pub(crate) fn with_real_slashes(text: &str) -> String {
    text.replace(SLASH, "/")
}

/// A tag from a keyword without parts.
pub(crate) fn keyword(text: &str) -> Option<String> {
    tag(std::iter::once(with_inner_slashes(text).as_str()))
}

/// A caption. Line breaks are kept, other control characters are removed.
pub fn caption(text: &str) -> Option<String> {
    let text = text.trim_matches(|c: char| c.is_whitespace() || c == '\0');
    let kept = text
        .chars()
        .take(CAPTION_CHARS_MAX)
        .filter(|c| !c.is_control() || matches!(c, '\n' | '\t'));
    let caption = kept.collect::<String>();
    (!caption.is_empty()).then_some(caption)
}

/// The names of a spot, its city, its region and its country as one text, as far as they are given.
pub(crate) fn place(names: [Option<impl AsRef<str>>; 4]) -> Option<String> {
    let names = distinct(
        names
            .into_iter()
            .flatten()
            .filter_map(|text| name(text.as_ref()))
            .collect(),
    );
    (!names.is_empty()).then(|| names.join(", "))
}

/// A rating from one to five stars; zero and less (rejected) are none.
pub(crate) fn stars(number: f64) -> Option<u8> {
    let stars = number.round();
    (1.0..=5.0).contains(&stars).then_some(stars as u8)
}

/// A rating as Windows stores it: 1, 25, 50, 75 and 99 are one to five stars.
pub(crate) fn stars_of_percent(percent: f64) -> Option<u8> {
    stars((percent / 25.0).round() + 1.0).filter(|_| (1.0..=100.0).contains(&percent))
}

/// Removes duplicates, keeps the order, and returns at most [`FILE_LABELS_MAX`].
pub(crate) fn distinct<T: Clone + Eq + Hash>(all: Vec<T>) -> Vec<T> {
    let mut met = HashSet::new();
    all.into_iter()
        .filter(|one| met.insert(one.clone()))
        .take(FILE_LABELS_MAX)
        .collect()
}

/// Combines tags and keywords. Programs repeat the parts of a tag as keywords; these do not become separate tags.
pub(crate) fn united_tags(tags: Vec<String>, keywords: Vec<String>) -> Vec<String> {
    let mut tags = distinct(tags);
    let keywords = without_parts_of(&tags, distinct(keywords));
    // Some programs list `a/b` as a keyword without parts and again with parts.
    let nested: HashSet<String> = keywords
        .iter()
        .filter(|keyword| keyword.contains('/'))
        .cloned()
        .collect();
    let is_listed =
        |keyword: &String| keyword.contains(SLASH) && nested.contains(&with_real_slashes(keyword));
    tags.extend(keywords.into_iter().filter(|keyword| !is_listed(keyword)));
    distinct(tags)
}

/// The keywords that only repeat parts of nested tags are left out.
pub(crate) fn without_parts_of(tags: &[String], keywords: Vec<String>) -> Vec<String> {
    let deep: Vec<Vec<String>> = tags
        .iter()
        .map(|tag| parts_folded(tag))
        .filter(|parts| parts.len() > 1)
        .collect();
    let has = |parts: Vec<String>| {
        deep.iter()
            .any(|deep| deep.windows(parts.len()).any(|window| window == parts))
    };
    let is_part = |keyword: &String| {
        has(parts_folded(keyword))
            || (keyword.contains(SLASH) && has(parts_folded(&with_real_slashes(keyword))))
    };
    let own = keywords.into_iter().filter(|keyword| !is_part(keyword));
    own.collect()
}

fn parts_folded(tag: &str) -> Vec<String> {
    tag.split('/').map(str::to_lowercase).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_trimmed_and_bounded() {
        fn check(text: &str, expect: Option<&str>) {
            assert_eq!(name(text).as_deref(), expect);
        }
        check(" Anna\0 ", Some("Anna"));
        check("two\nlines", Some("two lines"));
        check("Cafe\u{301}", Some("Café"));
        check(" \t\0", None);
        assert_eq!(name(&"x".repeat(1000)).map(|name| name.len()), Some(200));
    }

    #[test]
    fn tags_are_joined_from_their_parts() {
        fn check(parts: &[&str], expect: Option<&str>) {
            assert_eq!(tag(parts.iter().copied()).as_deref(), expect);
        }
        check(&["holiday", " greece "], Some("holiday/greece"));
        check(&["", "a", " ", "b"], Some("a/b"));
        check(&["", " "], None);
        assert_eq!(
            tag(["xxxxxxxxx"; 40].into_iter()).map(|tag| tag.len()),
            Some(159)
        );
        assert_eq!(
            tag([&*"y".repeat(199), "z"].into_iter()).map(|tag| tag.len()),
            Some(199)
        );
    }

    #[test]
    fn keywords_that_are_parts_of_tags_are_dropped() {
        fn check(tags: &[&str], keywords: &[&str], expect: &[&str]) {
            let owned = |list: &[&str]| list.iter().map(|&text| text.to_owned()).collect();
            assert_eq!(united_tags(owned(tags), owned(keywords)), expect);
        }
        check(
            &["Places/France/Paris"],
            &["paris", "France", "Family"],
            &["Places/France/Paris", "Family"],
        );
        check(&["Places"], &["Places", "Trip"], &["Places", "Trip"]);
        check(&["a/b", "a", "a/b"], &["a/b", "b"], &["a/b", "a"]);
        check(&["a/b/c"], &["b/c", "a/c"], &["a/b/c", "a/c"]);
        check(&["Music/AC∕DC"], &["AC∕DC", "Music"], &["Music/AC∕DC"]);
        check(&["Places/Paris"], &["Places∕Paris"], &["Places/Paris"]);
        check(&[], &["a∕b", "a/b", "c∕d"], &["a/b", "c∕d"]);
    }

    #[test]
    fn rejected_and_unrated_have_no_stars() {
        for (number, expect) in [
            (-1.0, None),
            (0.0, None),
            (1.0, Some(1)),
            (5.0, Some(5)),
            (6.0, None),
            (f64::NAN, None),
        ] {
            assert_eq!(stars(number), expect);
        }
    }
}
