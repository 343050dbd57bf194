//! Everyday words about how photos came into the library: "added this week", and the name of a phone.
//!
//! They count only in the search box. A stored search with these words keeps the meaning that it had before 0.5.

use std::ops::Range;

use jiff::civil::Date;

use super::Query;
use super::phrases::{self, Meaning, WORDS_MAX};
use crate::fold;

const ADDED: [&str; 6] = [
    "added",
    "imported",
    "uploaded",
    "hinzugefugt",
    "importiert",
    "hochgeladen",
];
const RECENTLY: [&str; 3] = ["recently", "kurzlich", "zuletzt"];
const FROM: [&str; 3] = ["from", "von", "vom"];

/// The text with `added:` and `sender:` in place of such words. The fields follow at the end and the words become
/// spaces, so that all other words keep their positions.
pub fn with_arrivals_spelled_out(
    text: &str,
    today: Date,
    phones: impl FnOnce() -> Vec<String>,
) -> String {
    // With these, a term at the end would not mean the same as one in the middle.
    if text.contains(['"', '“', '(']) || text.split(' ').any(|word| word == "OR") {
        return text.to_owned();
    }
    let mut words = Vec::from_iter(text.split(' ').map(str::to_owned));
    let mut fields = String::new();
    let mut replace = |words: &mut [String], (span, field): (Range<usize>, String)| {
        for word in &mut words[span] {
            *word = " ".repeat(word.chars().count());
        }
        fields = format!("{fields} {field}");
    };
    if let Some(found) = period(&words, today) {
        replace(&mut words, found);
    }
    if words.len() > 1
        && let Some(found) = phones()
            .iter()
            .filter_map(|name| phone(&words, name))
            .max_by_key(|(span, _)| span.len())
    {
        replace(&mut words, found);
    }
    words.join(" ") + &fields
}

/// `added last week`, `gestern hinzugefügt`.
fn period(words: &[String], today: Date) -> Option<(Range<usize>, String)> {
    let at = words
        .iter()
        .position(|word| ADDED.contains(&fold::fold(word).as_str()))?;
    let is_recently = |at: &usize| {
        words
            .get(*at)
            .is_some_and(|word| RECENTLY.contains(&fold::fold(word).as_str()))
    };
    if let Some(other) = [at.saturating_sub(1), at + 1].into_iter().find(is_recently) {
        let since = today.saturating_sub(jiff::Span::new().days(30));
        return Some((at.min(other)..at.max(other) + 1, format!("added:>={since}")));
    }
    let read = |span: Range<usize>| match phrases::read(&words[span], today)? {
        (length, Meaning::Term(term)) => {
            Some((length, format!("added:{}", term.strip_prefix("taken:")?)))
        }
        _ => None,
    };
    let after = read(at + 1..words.len().min(at + 1 + WORDS_MAX));
    let before = || {
        (at.saturating_sub(WORDS_MAX)..at).find_map(|start| {
            let (_, field) = read(start..at).filter(|(length, _)| start + length == at)?;
            Some((start..at + 1, field))
        })
    };
    after
        .map(|(length, field)| (at..at + 1 + length, field))
        .or_else(before)
}

/// `Dad's phone`. A name of one word needs `from` before it, because "Anna" alone means the person.
fn phone(words: &[String], name: &str) -> Option<(Range<usize>, String)> {
    let (wanted, length) = (fold::tokens(name), name.split_whitespace().count());
    let is_name = |run: &[String]| {
        !run.concat().contains(':')
            && !run[0].starts_with('-')
            && fold::tokens(&run.join(" ")) == wanted
    };
    let at = words
        .windows(length.max(1))
        .position(is_name)
        .filter(|_| !wanted.is_empty())?;
    let has_from = at > 0 && FROM.contains(&fold::fold(&words[at - 1]).as_str());
    let name = wanted.join(" ");
    // "iPhone 13" is also the name of a camera.
    let field = format!("(sender:\"{name}\" OR \"{name}\")");
    (has_from || length > 1).then_some((at - usize::from(has_from)..at + length, field))
}

impl Query {
    /// Whether a span of local milliseconds includes the day on which the query was typed.
    pub(crate) fn is_today_in(&self, period: &Range<i64>) -> bool {
        let since_1970 =
            |day: Date| day.duration_since(jiff::civil::date(1970, 1, 1)).as_secs() * 1_000;
        self.today
            .is_some_and(|today| period.contains(&since_1970(today)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_about_arrivals_become_fields() {
        let phones = || vec!["Dad’s phone".to_owned(), "Anna".to_owned()];
        let spelled = |text| {
            let spelled = with_arrivals_spelled_out(text, jiff::civil::date(2026, 3, 11), phones);
            Vec::from_iter(spelled.split_whitespace()).join(" ")
        };
        assert_eq!(spelled("dog added yesterday"), "dog added:2026-03-10");
        assert_eq!(spelled("gestern hinzugefügt"), "added:2026-03-10");
        assert_eq!(spelled("recently added"), "added:>=2026-02-09");
        assert!(spelled("videos from dad's phone").starts_with("videos (sender:"));
        assert_eq!(spelled("from Anna"), "(sender:\"anna\" OR \"anna\")");
        for text in [
            "Anna beach",
            "added sugar",
            "\"added yesterday\"",
            "dog OR added today",
        ] {
            assert_eq!(spelled(text), text);
        }
    }
}
