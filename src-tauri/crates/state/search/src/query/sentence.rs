//! Reads words as a sentence, in English and German. In `Anna on the beach without Ben`, names and dates filter, small
//! words connect them, and the rest describes the picture.
//!
//! The search box shows the library's people and places as chips. A single lower-case word after `a` is not read as a
//! place, so `a nice sunset` need not be in Nice. A query of only small words is searched as text, and the answer says
//! what to add.

mod lists;
mod small_words;
mod units;
mod whereabouts;

use std::collections::BTreeMap;
use std::ops::Range;

use super::parser::{joined, not};
use super::{Meaning, Node, Phrase};
use small_words::Small;
use units::{Role, Unit, clauses, descriptions, group_node, grouped, whole_description};

/// What a word is the name of in this library.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Named {
    Person,
    Place,
    Camera,
    /// A tag or an album.
    Label,
}

/// Words that name something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Name {
    pub(crate) of: Named,
    /// The name without an ending such as `'s`.
    pub(crate) text: String,
    /// Where its last word ends in the query.
    pub(crate) end: usize,
}

/// The names in a query, by the position of their first word.
pub(crate) type Names = BTreeMap<usize, Name>;

/// How a query was understood as a sentence.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Understood {
    /// The people and places in it.
    pub names: Vec<Phrase>,
    /// What its other words describe.
    pub descriptions: Vec<String>,
    /// Whether it has nothing but words such as `of` and `the`.
    pub has_only_small_words: bool,
    /// The parts that it could do without: each with the small words before it, and by itself.
    pub(crate) parts: Vec<(Range<usize>, Range<usize>)>,
}

/// One term of the grammar.
#[derive(Clone)]
pub(super) struct Term {
    pub(super) node: Node,
    pub(super) at: Range<usize>,
    pub(super) text: String,
    pub(super) form: Form,
}

impl Term {
    fn has_comma(&self) -> bool {
        self.text.ends_with(',')
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    Word,
    /// The everyday words with this number in the query.
    Phrase(usize),
    Other,
}

/// Reads the sentences of one query.
pub(super) struct Reader<'a> {
    pub(super) names: &'a Names,
    /// Whether descriptions become `about:`, in place of words that must be in a text.
    pub(super) guesses: bool,
    /// Whether words about trips and home have their meaning.
    pub(super) knows_trips: bool,
    /// Whether words about trips are read as they are beside the name of a place.
    pub(super) assumes_place: bool,
    pub(super) understood: Understood,
}

impl Reader<'_> {
    /// What terms that follow each other mean. A photo that has all of them in its texts is always found.
    pub(super) fn read(&mut self, mut terms: Vec<Term>, phrases: &mut Vec<Phrase>) -> Node {
        let literal = joined(
            terms.iter().map(|term| term.node.clone()).collect(),
            Node::And,
        );
        let typed_count = terms.len();
        let removed = lists::remove_both_kinds(&mut terms, phrases);
        lists::share_years(&mut terms, phrases);
        let has_whereabouts = self.knows_trips && self.read_whereabouts(&mut terms, phrases);
        let units = self.units(&terms, phrases);
        let asks_nothing = units
            .iter()
            .all(|unit| matches!(unit.terms[0].node, Node::Forms(_)));
        self.understood.has_only_small_words = asks_nothing && typed_count > units.len();
        self.note(&units, phrases);
        phrases.retain(|phrase| !removed.contains(&phrase.at));
        let has_small_words = typed_count > units.iter().map(|unit| unit.terms.len()).sum();
        let mut own_terms = units.iter().flat_map(|unit| &unit.terms).zip(&terms);
        let has_endings = own_terms.any(|(own, typed)| own.node != typed.node);
        let described_before = self.understood.descriptions.len();
        let sentence = joined(
            clauses(&units).map(|units| self.clause(units)).collect(),
            Node::Or,
        );
        if self.guesses && self.understood.descriptions.len() > described_before {
            sentence
        } else if !asks_nothing && (has_small_words || has_endings || has_whereabouts) {
            Node::Or(vec![literal, sentence])
        } else {
            literal
        }
    }

    fn clause(&mut self, units: &[Unit]) -> Node {
        let groups = grouped(units);
        let is_described = |group: &&Vec<&Unit>| group.iter().any(|unit| unit.describes());
        let (described, filters): (Vec<_>, Vec<_>) = groups.iter().partition(is_described);
        let descriptions = descriptions(&described);
        self.understood.descriptions.extend(descriptions.clone());
        if !self.guesses || descriptions.is_empty() {
            return joined(
                groups.iter().map(|group| group_node(group)).collect(),
                Node::And,
            );
        }
        // Matches have no score after two negations, so only the model decides the order.
        let unscored = |group: &&Vec<&Unit>| not(not(group_node(group)));
        let about = joined(
            descriptions.into_iter().map(Node::About).collect(),
            Node::Or,
        );
        joined(
            filters.iter().map(unscored).chain([about]).collect(),
            Node::And,
        )
    }

    fn units(&self, terms: &[Term], phrases: &[Phrase]) -> Vec<Unit> {
        let mut units = Vec::<Unit>::new();
        let mut lead = Vec::new();
        for (at, term) in terms.iter().enumerate() {
            let next = terms.get(at + 1);
            let next_describes = next.is_some_and(|next| self.describes(next));
            let previous = terms[..at].last();
            let is_code = is_state_code(&terms[..=at]);
            // "Anna without Outside" ends with a tag.
            let is_label = next.is_none()
                && term.text.len() > 3
                && self
                    .name(term)
                    .is_some_and(|(_, name)| name.of == Named::Label);
            let is_request = small_words::is_request(
                [previous, Some(term), next].map(|one| one.map_or("", |one| &one.text)),
            );
            // "No parking" is on a sign, and "a beach with no people" leaves something out.
            let small = self
                .small(term)
                .or(is_request.then_some(Small::Filler))
                .filter(|_| !is_code && !is_label)
                .filter(|small| *small != Small::No || !units.is_empty() || !next_describes);
            if let Some(small) = small {
                lead.push((
                    if small == Small::No {
                        Small::Without
                    } else {
                        small
                    },
                    term.clone(),
                ));
                continue;
            }
            let continues_description = units
                .last()
                .is_some_and(|last| last.role == Role::Describing);
            let role = match self.role(term, phrases, next_describes) {
                // Cameras are called Air, Mini and Note.
                Role::Name(Named::Camera) if continues_description && lead.is_empty() => {
                    Role::Describing
                }
                Role::Describing if is_code => Role::Filter,
                role => role,
            };
            let term = self.without_ending(term);
            match units.last_mut() {
                Some(last)
                    if lead.is_empty()
                        && last.role == role
                        && role != Role::Filter
                        && !last.lists_exclusions(self.names.contains_key(&term.at.start)) =>
                {
                    last.terms.push(term);
                }
                last => {
                    let mut unit = Unit {
                        role,
                        terms: vec![term],
                        lead: std::mem::take(&mut lead),
                        is_excluded: false,
                    };
                    let continues = unit.follows(Small::And)
                        || unit.follows(Small::Or)
                        || unit.lead.is_empty() && role != Role::Filter;
                    unit.is_excluded = unit.follows(Small::Without)
                        || continues
                            && !unit.follows(Small::With)
                            && last.is_some_and(|last| last.is_excluded && last.role == role);
                    units.push(unit);
                }
            }
        }
        units
    }

    fn name(&self, term: &Term) -> Option<(usize, &Name)> {
        let (&start, name) = self.names.range(..=term.at.start).next_back()?;
        (term.form == Form::Word && term.at.start < name.end).then_some((start, name))
    }

    fn small(&self, term: &Term) -> Option<Small> {
        // Will and An can be people, and the "am" in Frankfurt am Main belongs to the name.
        let is_name = self.name(term).is_some_and(|(start, name)| {
            (start..name.end) != term.at
                || name.of == Named::Person && term.text.starts_with(char::is_uppercase)
        });
        small_words::of(&term.text).filter(|_| term.form == Form::Word && !is_name)
    }

    fn describes(&self, term: &Term) -> bool {
        term.form == Form::Word
            && self.name(term).is_none()
            && self.small(term).is_none()
            && is_ordinary(&term.text)
    }

    fn role(&self, term: &Term, phrases: &[Phrase], next_describes: bool) -> Role {
        if let Some((_, name)) = self.name(term) {
            return Role::Name(name.of);
        }
        let is_count = term.text.len() <= 2 && term.text.bytes().all(|byte| byte.is_ascii_digit());
        match term.form {
            Form::Word if is_ordinary(&term.text) || is_count && next_describes => Role::Describing,
            Form::Phrase(number) => match &phrases[number].meaning {
                // A Christmas tree is one on any day.
                Meaning::Term(day) if next_describes && is_season_or_holiday(&term.text, day) => {
                    Role::Describing
                }
                Meaning::Term(day) if day.starts_with("day:") || day.starts_with("taken:") => {
                    Role::Date
                }
                _ => Role::Filter,
            },
            _ => Role::Filter,
        }
    }

    /// `Anna's` and `Omas` also find the person.
    fn without_ending(&self, term: &Term) -> Term {
        let person = self.name(term).filter(|(_, name)| {
            name.of == Named::Person
                && name.text != term.text.trim_end_matches(|c: char| !c.is_alphanumeric())
        });
        let field = person.and_then(|(_, name)| super::Query::parse(&name_term(name)?).ok()?.root);
        Term {
            node: joined(
                [term.node.clone()].into_iter().chain(field).collect(),
                Node::Or,
            ),
            ..term.clone()
        }
    }

    fn note(&mut self, units: &[Unit], phrases: &mut [Phrase]) {
        // The outermost sentence is read last.
        self.understood.parts = Vec::from_iter(whole_description(units));
        for (position, unit) in units.iter().enumerate() {
            // In "without Ben and Carl", Carl needs the small word before Ben.
            let dependent = units
                .get(position + 1)
                .filter(|next| next.is_excluded && !next.follows(Small::Without));
            let signed = |term: &str| match (unit.is_excluded, term.strip_prefix('-')) {
                (false, _) => term.to_owned(),
                (true, Some(positive)) => positive.to_owned(),
                (true, None) => format!("-{term}"),
            };
            for (number, term) in unit.terms.iter().enumerate() {
                if let Form::Phrase(phrase) = term.form
                    && let Meaning::Term(meaning) = &mut phrases[phrase].meaning
                {
                    *meaning = signed(meaning);
                }
                let name = self
                    .names
                    .get(&term.at.start)
                    .filter(|_| matches!(unit.role, Role::Name(_)));
                if name.is_none() && matches!(unit.role, Role::Name(_)) {
                    continue;
                }
                let at = term.at.start..name.map_or(term.at.end, |name| name.end);
                // Otherwise "without" would pass to the next word.
                let lead = unit.lead.first().filter(|_| {
                    number == 0 && unit.terms.last().is_some_and(|last| last.at.end == at.end)
                });
                let whole = match (lead, dependent) {
                    (Some(_), Some(next)) => at.start..next.terms[0].at.start,
                    (Some((_, first)), None) => first.at.start..at.end,
                    (None, _) => at.clone(),
                };
                self.understood.parts.push((whole, at.clone()));
                self.understood.names.extend(name.and_then(|name| {
                    Some(Phrase {
                        at: at.start,
                        text: name.text.clone(),
                        meaning: Meaning::Term(signed(&name_term(name)?)),
                        is_quoted: false,
                    })
                }));
            }
        }
    }
}

/// Whether the last term is the code of a state, as in `Portland, OR` and `Gary, IN`.
fn is_state_code(terms: &[Term]) -> bool {
    let is_code =
        |text: &str| text.len() == 2 && text.bytes().all(|byte| byte.is_ascii_uppercase());
    matches!(terms, [.., town, state] if state.text == "OR" || town.has_comma() && is_code(&state.text))
}

fn name_term(name: &Name) -> Option<String> {
    let field = match name.of {
        Named::Person => "person",
        Named::Place => "place",
        Named::Camera | Named::Label => return None,
    };
    Some(format!("{field}:\"{}\"", name.text.replace('\\', "\\\\")))
}

/// Whether a word can describe a picture: it is no number, no file name, and more than a first letter.
fn is_ordinary(word: &str) -> bool {
    let word = word.trim_end_matches([',', '.', '!', '?', ';']);
    let is_part = |letter: char| !letter.is_numeric() && !"_./\\".contains(letter);
    word.chars().all(is_part) && word.len() >= 2 && !small_words::is_of_file_names(word)
}

fn is_season_or_holiday(words: &str, term: &str) -> bool {
    !words.contains(' ') && term.starts_with("day:") && term.len() > "day:06".len()
}

#[cfg(test)]
mod tests {
    use proptest::{prop_assert, proptest, sample};

    use super::Names;
    use crate::query::Query;

    proptest! {
        #[test]
        fn any_query_can_be_read_as_a_sentence(
            words in proptest::collection::vec(
                sample::select(Vec::from_iter("dog or and without no the of 2019 june may, photos videos ( ) OR -cat \"a\" tag:x 2 é".split(' '))),
                1..9,
            ),
        ) {
            let text = words.join(" ");
            if let Ok(query) = Query::typed(&text, jiff::civil::date(2026, 6, 17)) {
                let query = query.with_forms().understanding(&text, Names::new());
                prop_assert!(query.guesses(&text).is_some() != query.understood().descriptions.is_empty());
                for shorter in query.shorter(&text) {
                    prop_assert!(Query::parse(&shorter.query).is_ok(), "{}: {:?}", text, shorter);
                }
            }
        }
    }
}
