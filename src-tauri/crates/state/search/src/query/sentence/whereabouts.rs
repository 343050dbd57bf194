//! Words about trips and home, in English and German: `our holiday in Greece`, `zu Hause`.

use super::{Form, Named, Reader, Term};
use crate::fold;
use crate::query::parser::joined;
use crate::query::{Meaning, Node, Phrase, Query};

/// All of these are without case and accents.
const TRIPS: &str = "trip trips holiday holidays vacation vacations travel travels travelling traveling journey \
    getaway urlaub urlaube urlauben urlaubs ferien reise reisen verreist unterwegs urlaubsfotos urlaubsbilder \
    reisefotos familienurlaub kurzurlaub kurztrip stadtereise rundreise";
const SUMMER_TRIPS: &str = "sommerurlaub sommerferien";
const WINTER_TRIPS: &str = "winterurlaub winterferien skiurlaub";
const AUTUMN_TRIPS: &str = "herbsturlaub herbstferien";
/// These can lead to the next village.
const OUTINGS: &str = "outing visit excursion ausflug ausfluge tagesausflug besuch";
/// Before a word for a trip, these add nothing.
const KINDS_OF_TRIPS: &str = "family road city day school";
/// The holidays of these feasts are often spent at home.
const FEASTS: &str = "christmas xmas easter";

/// What a word says about where the family was.
enum Says {
    /// The same as this query.
    Term(&'static str),
    Nothing,
}

impl Reader<'_> {
    /// Gives such words their meaning beside the one that they have as words, and removes those that add nothing.
    /// Returns whether there were any.
    pub(super) fn read_whereabouts(
        &self,
        terms: &mut Vec<Term>,
        phrases: &mut Vec<Phrase>,
    ) -> bool {
        // A place that the family has called "Home" is more exact than what is learned from the photos.
        let is_place = |term: &Term| {
            self.name(term)
                .is_some_and(|(_, name)| name.of == Named::Place)
        };
        let names_place = self.assumes_place || terms.iter().any(is_place);
        let words = Vec::from_iter(terms.iter().map(|term| fold::tokens(&term.text).concat()));
        let word = |at: Option<usize>| at.and_then(|at| words.get(at)).map_or("", String::as_str);
        let meanings = terms.iter().enumerate().map(|(at, term)| {
            let around = [at.checked_sub(2), at.checked_sub(1), Some(at), Some(at + 1)];
            let is_plain = term.form == Form::Word && !is_place(term);
            is_plain.then(|| meaning(around.map(word), names_place))?
        });
        let meanings: Vec<_> = meanings.collect();
        let has_any = meanings.iter().any(Option::is_some);
        for (mut term, says) in std::mem::take(terms).into_iter().zip(meanings) {
            match says {
                Some(Says::Nothing) => continue,
                Some(Says::Term(meant)) => term.mean(meant, phrases),
                None => {}
            }
            terms.push(term);
        }
        has_any
    }
}

impl Term {
    fn mean(&mut self, query: &str, phrases: &mut Vec<Phrase>) {
        let meant = Query::parse(query).ok().and_then(|query| query.root);
        self.node = joined(
            [self.node.clone()].into_iter().chain(meant).collect(),
            Node::Or,
        );
        self.form = Form::Phrase(phrases.len());
        // A chip shows one field.
        let field = query.split(' ').next().unwrap_or(query);
        phrases.push(Phrase {
            at: self.at.start,
            text: self.text.clone(),
            meaning: Meaning::Term(field.to_owned()),
            is_quoted: false,
        });
    }
}

/// What the third of four words says.
fn meaning([earlier, previous, word, next]: [&str; 4], names_place: bool) -> Option<Says> {
    let is_among = |words: &str, word: &str| words.split_whitespace().any(|one| one == word);
    let is_trip = |word: &str| is_among(TRIPS, word);
    // A trip to a place that is named need not lead far, and no home need be known for it.
    let away = |[far, named]: [&'static str; 2]| Says::Term(if names_place { named } else { far });
    Some(match (previous, word, next) {
        ("from", "home", _) if earlier == "away" => Says::Nothing,
        (_, "bei", "uns") | ("bei", "uns", _) => Says::Nothing,
        ("at" | "back" | "our" | "my", "home", _)
        | ("", "home", "")
        | ("zu", "hause", _)
        | (_, "zuhause" | "daheim", _) => Says::Term("is:home"),
        (_, "away", "from") | ("weekend" | "weekends", "away", _) => away(["is:away", "-is:home"]),
        _ if is_among(KINDS_OF_TRIPS, word) && is_trip(next) && names_place => Says::Nothing,
        ("" | "our", "family", _) if is_trip(next) => Says::Nothing,
        _ if is_among(FEASTS, previous) && is_trip(word) => Says::Nothing,
        _ if is_among(OUTINGS, word) && names_place => Says::Nothing,
        // A trip to the zoo can be one within the town.
        (_, "trip" | "trips", "to") if !names_place => return None,
        _ if is_trip(word) => away(["is:away", "-is:home"]),
        _ if is_among(SUMMER_TRIPS, word) => away(["is:away day:06..09", "-is:home day:06..09"]),
        _ if is_among(AUTUMN_TRIPS, word) => away(["is:away day:09..11", "-is:home day:09..11"]),
        _ if is_among(WINTER_TRIPS, word) => away(["is:away day:12..03", "-is:home day:12..03"]),
        _ => return None,
    })
}
