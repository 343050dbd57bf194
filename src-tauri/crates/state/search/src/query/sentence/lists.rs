//! Lists in a sentence, where one item changes the meaning of another.

use super::small_words::{self, Small};
use super::{Form, Term};
use crate::fold;
use crate::query::{Meaning, Phrase, Query};

fn meaning<'a>(term: &Term, phrases: &'a [Phrase]) -> Option<&'a str> {
    let Form::Phrase(number) = term.form else {
        return None;
    };
    match &phrases[number].meaning {
        Meaning::Term(meaning) => Some(meaning),
        Meaning::NoSuchDay => None,
    }
}

fn is_conjunction(term: &Term) -> bool {
    term.form == Form::Word && matches!(small_words::of(&term.text), Some(Small::And | Small::Or))
}

/// Removes `photos and videos`, which asks for no kind. Returns where its words were.
pub(super) fn remove_both_kinds(terms: &mut Vec<Term>, phrases: &[Phrase]) -> Vec<usize> {
    let are_both = |photos: &Term, videos: &Term| {
        photos.form == Form::Word
            && small_words::means_photos(&photos.text)
            && meaning(videos, phrases) == Some("is:video")
    };
    let found = terms.windows(3).position(|three| {
        is_conjunction(&three[1])
            && (are_both(&three[0], &three[2]) || are_both(&three[2], &three[0]))
    });
    let removed = terms.drain(found.map_or(0..0, |at| at..at + 3));
    removed.map(|term| term.at.start).collect()
}

/// In `june or july 2019`, the year belongs to both. In `december and january 2019`, December is that of 2018.
pub(super) fn share_years(terms: &mut [Term], phrases: &mut [Phrase]) {
    for at in (0..terms.len()).rev() {
        let next = match &terms[at..] {
            [_, and, next, ..] if is_conjunction(and) => next,
            [own, next, ..] if own.has_comma() => next,
            _ => continue,
        };
        let dated = || {
            let month: u8 = meaning(&terms[at], phrases)?
                .strip_prefix("day:")?
                .parse()
                .ok()?;
            let (year, next) = meaning(next, phrases)?
                .strip_prefix("taken:")?
                .split_once('-')?;
            let is_year_before = month > next.parse::<u8>().ok()? + 6;
            let year = year.parse::<i32>().ok()? - i32::from(is_year_before);
            let dated = format!("taken:{year}-{month:02}");
            Some((Query::parse(&dated).ok()?.root?, dated))
        };
        if let (Some((node, dated)), Form::Phrase(number)) = (dated(), terms[at].form) {
            terms[at].node = node;
            phrases[number].meaning = Meaning::Term(dated);
        }
    }
}

/// Divides terms at their commas. `Hamburg, Germany` and `summer, 2019` are one item each.
pub(super) fn items(terms: &[Term]) -> impl Iterator<Item = &[Term]> {
    let is_wide = |term: &Term| {
        let word = fold::tokens(&term.text).concat();
        kinfolio_places::is_country(&word) || word.parse::<u16>().is_ok()
    };
    terms.chunk_by(move |last, next| !last.has_comma() || is_wide(next) && !is_wide(last))
}
