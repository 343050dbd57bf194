//! Tests of what everyday words mean.

use jiff::civil::{Date, date};
use proptest::{prop_assert, proptest, sample};

use crate::query::{Meaning, Query};

const TODAY: Date = date(2026, 6, 17);

fn table() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("searches.tsv")
        .lines()
        .filter_map(|line| line.split_once('\t'))
}

/// The query with each phrase replaced by its meaning.
fn meant(typed: &str, today: Date) -> String {
    let mut chars: Vec<char> = typed.chars().collect();
    for phrase in Query::typed(typed, today).unwrap().phrases().iter().rev() {
        let term = match &phrase.meaning {
            Meaning::Term(term) => term,
            Meaning::NoSuchDay => "?",
        };
        chars.splice(
            phrase.at..phrase.at + phrase.text.chars().count(),
            term.chars(),
        );
    }
    chars.into_iter().collect()
}

#[test]
fn typed_phrases_parse_to_the_expected_queries() {
    let found = table().map(|(typed, expect)| (typed, meant(typed, TODAY), expect));
    let wrong: Vec<_> = found.filter(|(_, meant, expect)| meant != expect).collect();
    assert_eq!(wrong, []);
    assert!(table().count() >= 200);
}

#[test]
fn last_means_a_finished_period_and_this_may_start_in_the_previous_year() {
    assert_eq!(
        meant("last christmas", date(2026, 12, 26)),
        "taken:2025-12-24..2025-12-26"
    );
    assert_eq!(
        meant("last christmas", date(2026, 12, 27)),
        "taken:2026-12-24..2026-12-26"
    );
    assert_eq!(
        meant("this winter", date(2026, 1, 10)),
        "taken:2025-12..2026-02"
    );
    assert_eq!(
        meant("last weekend", date(2026, 6, 21)),
        "taken:2026-06-13..2026-06-14"
    );
    assert_eq!(meant("last month", date(2026, 3, 31)), "taken:2026-02");
}

#[test]
fn quoted_words_match_only_text_and_list_their_possible_meanings() {
    let typed = "beach \"june 2011\" \"june beach\" -\"2012\"";
    let query = Query::typed(typed, TODAY).unwrap();
    assert_eq!(query.root, Query::parse(typed).unwrap().root);
    let [phrase] = query.phrases() else {
        panic!("{:?}", query.phrases());
    };
    assert_eq!(
        (phrase.at, phrase.text.as_str(), phrase.is_quoted),
        (6, "june 2011", true)
    );
}

proptest! {
    #[test]
    fn every_meaning_is_a_valid_term(
        words in proptest::collection::vec(
            sample::select(table().flat_map(|(typed, _)| typed.split(' ')).collect::<Vec<_>>()),
            1..7,
        ),
        days in -20_000..20_000_i32,
    ) {
        let today = TODAY.saturating_add(jiff::Span::new().days(days));
        let typed = words.join(" ");
        let query = Query::typed(&typed, today);
        prop_assert!(query.is_ok() == Query::parse(&typed).is_ok(), "{}", typed);
        for phrase in query.iter().flat_map(Query::phrases) {
            if let Meaning::Term(term) = &phrase.meaning {
                prop_assert!(Query::parse(term).is_ok(), "{}: {}", typed, term);
            }
        }
    }

    #[test]
    fn the_parser_never_panics_on_arbitrary_numbers(typed in "([0-9]{1,4}|[-./,+ é]|s|er|mb|stars|june|to|ago|years|last){0,12}") {
        drop(Query::typed(&typed, TODAY));
    }
}
