//! Compiles a query tree to a [`Filter`].
//!
//! Scores are fixed numbers for how well a word matches. They depend only on the photo and the query, so the pages of
//! a search stay in order while photos are added or removed.

mod names;
mod text;

use std::ops::{Bound, RangeInclusive};
use std::sync::Arc;

use kinfolio_catalog::{DeviceId, FileHash};
use tantivy::query::{EnableScoring, Query as _, RangeQuery, TermSetQuery};
use tantivy::schema::Field;
use tantivy::{Term, i64_to_u64};

use crate::alike::Alike;
use crate::filter::Filter;
use crate::geo::{self, Circle, Rectangle};
use crate::homes::Homes;
use kinfolio_catalog::senders::NamedSender;

use crate::label_parts::LabelNames;
use crate::marks::Bit;
use crate::own::{self, Between};
use crate::query::{
    FieldCondition, Flag, Node, NumberField, Numbers, Own, Query, TextField, Words,
};
use crate::schema::Fields;
use crate::vocabulary::Vocabulary;
use crate::whereabouts::FromHome;
use text::SCORE_TYPO;

/// Each rank takes a pass over the index, so photos after the best ones share theirs.
const RANKED_ALONE: usize = 200;
const RANKED_TOGETHER: usize = 50;

/// The context for compiling a query.
pub(crate) struct Compiler<'a> {
    pub(crate) fields: &'a Fields,
    pub(crate) devices: &'a [(DeviceId, String)],
    /// Empty unless the query asks for one.
    pub(crate) senders: &'a [NamedSender],
    pub(crate) query: &'a Query,
    pub(crate) vocabulary: &'a Vocabulary,
    /// Photos that look alike, if the query asks for them.
    pub(crate) alike: &'a Alike,
    /// Where the family lives, if the query asks for that.
    pub(crate) homes: &'a Arc<Homes>,
    pub(crate) labels: &'a LabelNames,
    /// Whether hidden photos are left out, whatever the query says.
    pub(crate) withholds_hidden: bool,
    /// Whether the part that is being compiled leaves photos out.
    pub(crate) is_excluding: bool,
    /// Whether words do not count in the names that Tidy up has given to trips.
    pub(crate) skips_trip_names: bool,
    /// The labels of people whose names only resemble the one that is being compiled.
    pub(crate) other_people: &'a [u32],
}

impl Compiler<'_> {
    /// Excludes the trash, unless the query mentions it, and files that belong to others, if it is about whole
    /// photos.
    pub(crate) fn filter(&self) -> Filter {
        let query = self.query;
        let trashed = (!query.mentions_trash()).then_some(Bit::Trashed);
        let excluded = trashed
            .into_iter()
            .chain(query.of_whole_photos.then_some(Bit::Part));
        let excluded = excluded.chain(self.withholds_hidden.then_some(Bit::Hidden));
        let excluded = excluded.chain(query.excludes_archive().then_some(Bit::Archived));
        let excluded = excluded.map(|bit| Filter::Not(Box::new(Filter::Bit(bit))));
        let root = query.root.as_ref();
        Filter::all(excluded.chain([root.map_or(Filter::EVERYTHING, |root| self.node(root))]))
    }

    /// Whether the part that is being compiled must match as it was typed, see [`Query::exactly`].
    fn is_exact(&self) -> bool {
        self.query.is_exact && !self.is_excluding
    }

    fn node(&self, node: &Node) -> Filter {
        match node {
            Node::And(nodes) => Filter::all(nodes.iter().map(|node| self.node(node))),
            Node::Or(nodes) => Filter::Any(nodes.iter().map(|node| self.node(node)).collect()),
            Node::Not(node) => {
                let inner = Compiler {
                    is_excluding: !self.is_excluding,
                    ..*self
                };
                Filter::Not(Box::new(inner.node(node)))
            }
            Node::Words(words) => self.anywhere(words),
            Node::Forms(_) => Filter::EVERYTHING,
            Node::DatedWithForms(_) if !self.has_forms() => Filter::NOTHING,
            Node::DatedWithForms(true) => self.node(&Node::Flag(Flag::Date)),
            Node::DatedWithForms(false) => {
                Filter::Not(Box::new(self.node(&Node::Flag(Flag::Date))))
            }
            Node::PlacePath(path) => token(self.fields.place_path, path),
            Node::FolderPath(path) => token(self.fields.folder_path, path),
            Node::Within(text_field, words) => {
                let field = match text_field {
                    TextField::Camera => self.fields.camera,
                    TextField::Lens => self.fields.lens,
                    TextField::Folder if self.has_forms() => self.fields.folders,
                    TextField::Folder => self.fields.folder,
                    TextField::Place => return self.in_place(words),
                    TextField::Person => return self.person(words),
                };
                let has_words = self.unscored_words(field, words);
                if *text_field == TextField::Folder && self.is_exact() {
                    Filter::all([has_words, self.in_folder_named(&words.typed)])
                } else {
                    has_words
                }
            }
            Node::Tag(tag) => self.tag(tag),
            Node::Album(album) => self.album(album),
            Node::Own(own) => self.own(own),
            Node::Number(field, numbers) => {
                let field = match field {
                    NumberField::Iso => self.fields.iso,
                    NumberField::Rating => {
                        return inclusive(*numbers).map_or(Filter::NOTHING, Filter::Rated);
                    }
                    NumberField::Bytes => self.fields.bytes,
                    NumberField::Pixels => self.fields.pixels,
                    NumberField::Width => self.fields.width,
                    NumberField::Height => self.fields.height,
                };
                range(field, *numbers)
            }
            Node::Days(first, last) if first > last => {
                Filter::Any(vec![self.days(*first, u64::MAX), self.days(0, *last)])
            }
            Node::Days(first, last) => self.days(*first, *last),
            Node::Taken(period) => {
                let [start, end] = [period.start, period.end].map(i64_to_u64);
                let period = (Bound::Included(start), Bound::Excluded(end));
                Filter::all(
                    [self.fields.taken, self.fields.taken_last].map(|field| range(field, period)),
                )
            }
            Node::Near(circle) => within(self.fields, *circle),
            Node::In(rectangle) => {
                let rectangle = *rectangle;
                positions(self.fields, &rectangle, move |lat, lon| {
                    rectangle.holds(lat, lon)
                })
            }
            Node::Thing(_) | Node::Text(_) | Node::Like(_) | Node::About(_) | Node::Safety(_) => {
                Filter::NOTHING
            }
            Node::Photos(photos) => any_photo(self.fields, photos),
            Node::Ranked(photos) => {
                let (best, rest) = photos.split_at(photos.len().min(RANKED_ALONE));
                let tier = |(rank, ids): (u32, &[FileHash])| {
                    (SCORE_TYPO / rank as f32, any_photo(self.fields, ids))
                };
                let ranks = best.chunks(1).chain(rest.chunks(RANKED_TOGETHER));
                Filter::Tiers((2..).zip(ranks).map(tier).collect())
            }
            Node::Flag(Flag::Duplicate) => {
                self.any_term(self.alike.photos().map(|id| self.fields.id_term(id)))
            }
            Node::Flag(Flag::Home) => self.by_homes(FromHome::AtHome),
            Node::Flag(Flag::Away) => {
                let far = Filter::all([
                    self.by_homes(FromHome::NotNearby),
                    self.node(&Node::Flag(Flag::Gps)),
                ]);
                let placed = token(self.fields.flag, Flag::Away.token());
                Filter::Any(vec![placed, far, self.on_trips_without_home()])
            }
            Node::Flag(flag) => {
                Bit::of(*flag).map_or_else(|| token(self.fields.flag, flag.token()), Filter::Bit)
            }
            Node::Type(kind) if self.query.of_whole_photos => Filter::Any(vec![
                token(self.fields.kind, kind),
                token(self.fields.kind_of_parts, kind),
            ]),
            Node::Type(kind) => token(self.fields.kind, kind),
            Node::Device(device) => self.device(device),
            Node::Added(period) => self.added(period),
            Node::Sender(sender) => self.sender(sender),
        }
    }

    fn by_homes(&self, wanted: FromHome) -> Filter {
        Filter::FromHome(Arc::clone(self.homes), wanted)
    }

    /// The photos in the albums of trips, from the times for which no home is known.
    fn on_trips_without_home(&self) -> Filter {
        if !self.query.knows_trip_albums() {
            return Filter::NOTHING;
        }
        let albums = self.vocabulary.labels.trips().iter().copied().collect();
        let with_home = self.by_homes(FromHome::Anywhere);
        Filter::all([Filter::Labelled(albums), Filter::Not(Box::new(with_home))])
    }

    /// Photos that were surely taken on these days of some year.
    fn days(&self, first: u64, last: u64) -> Filter {
        Filter::all(
            [self.fields.day, self.fields.day_last].map(|field| Filter::Range(field, first..=last)),
        )
    }

    fn own(&self, own: &Own) -> Filter {
        let values = self.fields.own_values;
        match &own.holds {
            FieldCondition::Anything => token(values, &own::any(&own.name)),
            FieldCondition::Words(words, number, days) => {
                let mut ways = Vec::new();
                if self.is_exact() {
                    ways.push(token(values, &own::whole(&own.name, &words.typed)));
                    // `2019-07` is no part of the value 2019-07-14, but the month in which that day lies.
                    let period = Between {
                        numbers: None,
                        days: days.clone(),
                    };
                    ways.push(Filter::all([
                        self.own_between(&own.name, &period),
                        self.own_words(&own.name, words),
                    ]));
                } else {
                    ways.push(self.own_words(&own.name, words));
                }
                ways.extend(number.map(|number| token(values, &own::number(&own.name, number))));
                Filter::Any(ways)
            }
            FieldCondition::Between(between) => self.own_between(&own.name, between),
        }
    }

    fn own_words(&self, name: &str, words: &Words) -> Filter {
        let tokens = words.tokens.iter();
        let words = Words {
            tokens: tokens.map(|token| own::word(name, token)).collect(),
            ..words.clone()
        };
        self.unscored_words(self.fields.own, &words)
    }

    fn own_between(&self, name: &str, between: &Between) -> Filter {
        let term = |text: &String| Term::from_field_text(self.fields.own_values, text);
        let range = |(from, to): &(Bound<String>, Bound<String>)| {
            self.by_tantivy(&RangeQuery::new(
                from.as_ref().map(term),
                to.as_ref().map(term),
            ))
        };
        Filter::Any(between.ranges(name).iter().map(range).collect())
    }

    /// A photo whose time of arrival is not known yet counts as added today.
    fn added(&self, period: &std::ops::Range<i64>) -> Filter {
        let [start, end] = [period.start, period.end]
            .map(|ms| i64_to_u64(ms.saturating_sub(self.query.offset_ms)));
        let decided = range(
            self.fields.added,
            (
                Bound::Included(start),
                Bound::Excluded(end.min(u64::MAX - 1)),
            ),
        );
        let pending = self
            .query
            .is_today_in(period)
            .then_some(Filter::Range(self.fields.added, u64::MAX..=u64::MAX));
        Filter::Any([decided].into_iter().chain(pending).collect())
    }

    fn any_term(&self, terms: impl Iterator<Item = Term>) -> Filter {
        self.by_tantivy(&TermSetQuery::new(terms))
    }

    fn by_tantivy(&self, query: &dyn tantivy::query::Query) -> Filter {
        Filter::Query(query.weight(EnableScoring::disabled_from_schema(&self.fields.schema)))
    }
}

/// Ids share no prefixes, so looking up each is faster than building one automaton for all.
pub(crate) fn any_photo(fields: &Fields, photos: &[FileHash]) -> Filter {
    Filter::Terms(photos.iter().map(|id| fields.id_term(id)).collect())
}

pub(crate) fn within(fields: &Fields, circle: Circle) -> Filter {
    let bounds = circle.bounds();
    positions(fields, &bounds, move |lat, lon| {
        bounds.holds(lat, lon) && circle.holds(lat, lon)
    })
}

/// Photos with a position in an area. Candidates come from the area's cells and are then checked exactly.
fn positions(
    fields: &Fields,
    bounds: &Rectangle,
    holds: impl Fn(f64, f64) -> bool + Send + Sync + 'static,
) -> Filter {
    let cells = geo::cells_over(bounds)
        .into_iter()
        .map(|cell| Term::from_field_u64(fields.cell, cell));
    let around =
        TermSetQuery::new(cells).weight(EnableScoring::disabled_from_schema(&fields.schema));
    Filter::all([Filter::Query(around), Filter::Position(Box::new(holds))])
}

pub(crate) fn token(field: Field, token: &str) -> Filter {
    Filter::Term(Term::from_field_text(field, token))
}

fn range(field: Field, numbers: Numbers) -> Filter {
    inclusive(numbers).map_or(Filter::NOTHING, |range| Filter::Range(field, range))
}

fn inclusive((from, to): Numbers) -> Option<RangeInclusive<u64>> {
    let first = match from {
        Bound::Included(number) => Some(number),
        Bound::Excluded(number) => number.checked_add(1),
        Bound::Unbounded => Some(0),
    };
    let last = match to {
        Bound::Included(number) => Some(number),
        Bound::Excluded(number) => number.checked_sub(1),
        Bound::Unbounded => Some(u64::MAX),
    };
    Some(first?..=last?)
}
