//! The parts of a sentence between its small words, and how these connect them.

use std::ops::Range;

use super::small_words::Small;
use super::{Named, Term, lists};
use crate::query::Node;
use crate::query::parser::{joined, not};

/// `or` between descriptions makes several of them, and each takes a run of the model.
const DESCRIPTIONS_MAX: usize = 4;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Name(Named),
    Date,
    Describing,
    Filter,
}

/// Terms of one role without small words between them.
pub(super) struct Unit {
    pub(super) role: Role,
    pub(super) terms: Vec<Term>,
    /// The small words before it.
    pub(super) lead: Vec<(Small, Term)>,
    pub(super) is_excluded: bool,
}

impl Unit {
    pub(super) fn follows(&self, small: Small) -> bool {
        self.lead.iter().any(|(kind, _)| *kind == small)
    }

    pub(super) fn describes(&self) -> bool {
        self.role == Role::Describing && !self.is_excluded
    }

    /// `without Ben Carl`, `without dogs, cats and cows`.
    pub(super) fn lists_exclusions(&self, is_next_a_name: bool) -> bool {
        self.is_excluded && (is_next_a_name || self.terms.last().is_some_and(Term::has_comma))
    }

    /// Whether it is the start of a list such as `Hamburg, Berlin or Munich`. `Austin, Texas or Reno, Nevada` is none.
    fn is_listed_with(&self, next: &Unit) -> bool {
        self.role == next.role && !next.terms.iter().rev().skip(1).any(Term::has_comma)
    }

    /// Its words, after `before` and the small words that connect them.
    fn after(&self, before: &str, lead: &[(Small, Term)]) -> String {
        let connects = |(kind, _): &&(Small, Term)| !before.is_empty() && *kind != Small::Filler;
        let terms = lead
            .iter()
            .filter(connects)
            .map(|(_, term)| term)
            .chain(&self.terms);
        let words = [before]
            .into_iter()
            .chain(terms.map(|term| term.text.as_str()));
        let text = words.collect::<Vec<_>>().join(" ");
        text.trim().trim_end_matches(['.', '?', '!']).to_owned()
    }
}

/// `Anna in 2011 or Ben in 2018` has two, because after `or` it begins again.
pub(super) fn clauses(units: &[Unit]) -> impl Iterator<Item = &[Unit]> {
    let first = units.first().map(|unit| unit.role);
    units.chunk_by(move |last, unit| {
        !(unit.follows(Small::Or) && Some(unit.role) == first && last.role != unit.role)
    })
}

/// Units that are alternatives to each other stand in one group.
pub(super) fn grouped(units: &[Unit]) -> Vec<Vec<&Unit>> {
    let mut groups: Vec<Vec<&Unit>> = Vec::new();
    for unit in units {
        let is_alternative = |last: &&Unit| {
            // No photo is from two times or places.
            let has_one = matches!(unit.role, Role::Date | Role::Name(Named::Place))
                && last.role == unit.role;
            (unit.follows(Small::Or) || unit.follows(Small::And) && has_one)
                && !unit.is_excluded
                && !last.is_excluded
        };
        match groups.last_mut() {
            Some(group) if group.last().is_some_and(is_alternative) => group.push(unit),
            _ => groups.push(vec![unit]),
        }
    }
    groups
}

pub(super) fn group_node(group: &[&Unit]) -> Node {
    let all = |terms: &[Term]| {
        joined(
            terms.iter().map(|term| term.node.clone()).collect(),
            Node::And,
        )
    };
    let node = |(at, unit): (usize, &&Unit)| match group.get(at + 1) {
        _ if unit.is_excluded => not(all(&unit.terms)),
        Some(next) if unit.is_listed_with(next) => {
            joined(lists::items(&unit.terms).map(all).collect(), Node::Or)
        }
        _ => all(&unit.terms),
    };
    joined(group.iter().enumerate().map(node).collect(), Node::Or)
}

/// One text for each way to choose among the alternatives.
pub(super) fn descriptions(groups: &[&Vec<&Unit>]) -> Vec<String> {
    let mut texts = vec![String::new()];
    for group in groups {
        let longer = texts.iter().flat_map(|text| {
            group
                .iter()
                .filter(|unit| unit.describes())
                .map(|unit| unit.after(text, &group[0].lead))
        });
        texts = longer.take(DESCRIPTIONS_MAX).collect();
    }
    texts.retain(|text| !text.is_empty());
    texts
}

/// A description of several words with the small words before it, and by itself, if the sentence has more than that.
pub(super) fn whole_description(units: &[Unit]) -> Option<(Range<usize>, Range<usize>)> {
    let run = units
        .split(|unit| !unit.describes())
        .find(|run| !run.is_empty())?;
    let first = run.first()?.terms.first()?;
    let last = run.last()?.terms.last()?;
    let start = run[0]
        .lead
        .first()
        .map_or(first, |(_, small)| small)
        .at
        .start;
    (first.at != last.at && run.len() < units.len())
        .then_some((start..last.at.end, first.at.start..last.at.end))
}
