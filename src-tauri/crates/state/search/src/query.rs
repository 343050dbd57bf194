//! The query language: parses a text to a tree, or reports an error with its position.
//!
//! This module contains the grammar (see `docs/reference/search.md`) and does not depend on photos or the index.
//! The same text on the same day always gives the same tree.

mod amount;
mod arrivals;
pub mod messages;
mod parser;
mod phrases;
mod recognised;
mod safety;
mod sentence;
mod taken;
mod understanding;
mod value;

use std::ops::{Bound, Range};

use jiff::civil::Date;
use kinfolio_catalog::{FileHash, LabelKind, Safety};
pub use kinfolio_common::limits::{QUERY_CHARS_MAX, QUERY_DEPTH_MAX, QUERY_TERMS_MAX};
use kinfolio_messages::Message;

use crate::as_typed::{is_same_name, name_key};
use crate::geo::{Circle, Rectangle};
use crate::known_words::KnownWord;
use crate::own::Between;
use crate::place_names::NAME_WORDS_MAX;
use crate::typed_word::{TypedWord, tokens_of};
pub use arrivals::with_arrivals_spelled_out;
pub use phrases::Meaning;
pub use recognised::{Asked, Pattern, Recognised, Searchable};
pub use sentence::Understood;
pub(crate) use sentence::{Name, Named, Names};

/// A well-formed query.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Query {
    /// `None` for an empty query.
    pub(crate) root: Option<Node>,
    /// Whether files that belong together count as one.
    pub(crate) of_whole_photos: bool,
    phrases: Vec<Phrase>,
    /// Its words without quotes, in rows of those that follow each other. A row can spell the name of a place.
    pub(crate) rows: Vec<Vec<TypedWord>>,
    /// Those that are spelled right. [`Index::know_words`](crate::Index::know_words) finds them.
    pub(crate) known: Vec<KnownWord>,
    /// How much its words mean, if that was asked for.
    pub(crate) matching: Option<Matching>,
    /// See [`Query::exactly`].
    pub(crate) is_exact: bool,
    typed_names: Vec<TypedName>,
    /// The day on which it was typed.
    today: Option<Date>,
    names: Names,
    understood: Understood,
    /// Whether it is from [`Query::guesses`].
    is_guessing: bool,
    /// Whether archived photos are left out, unless it mentions them.
    leaves_out_archive: bool,
    /// By how much the local time is ahead of UTC.
    pub(crate) offset_ms: i64,
}

/// How much the words of a query mean. Each way includes those before it. A stored search names its way, so
/// that it keeps its meaning when a new one is added.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Matching {
    Words,
    /// Other forms of words count, and small words connect the others.
    Forms,
    /// `holiday` and `at home` say where the family was, and a place also finds the photos of its trips.
    Trips,
    /// The albums of trips say where the family was, unless a photo has a position of its own.
    Positions,
}

/// Everyday words in a query that have a meaning, such as `june 2011` or `5 stars`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    /// Position in the query in characters, starting at 0.
    pub at: usize,
    /// The words, without quotation marks.
    pub text: String,
    /// What they mean. Photos with these words in their texts match, too.
    pub meaning: Meaning,
    /// Whether they are in quotes, so that only texts match.
    pub is_quoted: bool,
}

/// A word, or the value of a field, that a query looks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TypedName {
    /// Position of the whole term in the query, in characters.
    pub at: Range<usize>,
    /// The field as it was typed. `None` for words.
    pub field: Option<String>,
    /// The value or the words, without quotation marks.
    pub text: String,
}

/// An error in a query, with its position.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{said} (at character {})", at + 1)]
pub struct QueryError {
    /// Position of the character, starting at 0. If something is missing at the end, this is the length of the query.
    pub at: usize,
    /// The problem and how to fix it.
    pub said: Message,
}

/// The order of results.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sort {
    /// By capture time, latest first.
    Newest,
    /// By capture time, earliest first.
    Oldest,
    /// Exact words first, then prefixes of words, then words with a typo; otherwise newest first.
    Relevance,
}

/// A part of a query.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Node {
    /// All of these, at least two.
    And(Vec<Node>),
    /// Any of these, at least two.
    Or(Vec<Node>),
    Not(Box<Node>),
    /// Words anywhere in the photo's text.
    Words(Words),
    /// Words in the camera, lens, folder or place.
    Within(TextField, Words),
    /// A level of the page *Places*, such as `/Greece/Crete`.
    PlacePath(String),
    /// A folder on the page *Folders*, with those in it.
    FolderPath(String),
    /// Says how much words mean in the whole query. It matches every photo.
    Forms(Matching),
    /// "With a date" or "no date". Without forms it matches nothing, because these were only words in versions before
    /// bbfd3aa.
    DatedWithForms(bool),
    Album(Label),
    /// A condition for a custom field.
    Own(Own),
    /// A tag or any tag nested in it.
    Tag(Label),
    Number(NumberField, Numbers),
    /// The first and the last day in every year, see [`crate::calendar::day_number`].
    Days(u64, u64),
    /// Local time in milliseconds.
    Taken(Range<i64>),
    Near(Circle),
    In(Rectangle),
    Flag(Flag),
    /// A kind of file, media type or file extension, normalised.
    Type(String),
    /// A device's id or its prefix, or words of its name.
    Device(String),
    /// Added in this span of local milliseconds.
    Added(Range<i64>),
    /// Sent by the phone or device with this name, or with this key in hex.
    Sender(String),
    /// A recognised thing. This and the next three match nothing until [`Query::recognise`] replaces them.
    Thing(Words),
    /// Words in the picture.
    Text(Words),
    /// Pictures that look like this one.
    Like(FileHash),
    /// Pictures that fit a description.
    About(String),
    /// Photos whose originals are this safe.
    Safety(Safety),
    /// These photos.
    Photos(Vec<FileHash>),
    /// These photos, the most relevant first.
    Ranked(Vec<FileHash>),
}

/// The name of a tag or album.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Label {
    /// The name as it was typed, without white space around it or around the parts of a tag.
    pub(crate) typed: String,
    /// The whole name, normalised.
    pub(crate) path: String,
    /// Its words in each spelling, if it may be a part of a name.
    pub(crate) part: Vec<Vec<String>>,
}

impl Label {
    /// Whether `name` is this tag, or a tag that is nested in it.
    pub(crate) fn is_or_contains(&self, name: &str) -> bool {
        let name = name_key(name);
        let rest = name.strip_prefix(&name_key(&self.typed));
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    }
}

/// A number of a photo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NumberField {
    Iso,
    Rating,
    Bytes,
    Pixels,
    Width,
    Height,
}

/// A condition for a custom field.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Own {
    /// Position of the field in the query, in characters.
    pub(crate) at: usize,
    /// The field's normalised name.
    pub(crate) name: String,
    pub(crate) holds: FieldCondition,
    pub(crate) value: FieldValueKind,
}

/// The required value of a custom field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FieldValueKind {
    /// Position of the value in the query, in characters.
    pub at: usize,
    /// Whether the value can be a number.
    pub number: bool,
    /// Whether the value can be a date.
    pub day: bool,
}

/// The condition for a custom field's value.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum FieldCondition {
    /// Any value.
    Anything,
    /// These words, or this number. They may also spell a period, such as `2019-07`, given here in local milliseconds.
    Words(Words, Option<f64>, Option<Range<i64>>),
    /// A number or date in a range.
    Between(Between),
}

/// Consecutive normalised words; at least one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Words {
    pub(crate) tokens: Vec<String>,
    /// The text from which they come.
    pub(crate) typed: String,
    /// Whether the last token may be the start of a word.
    pub(crate) prefix: bool,
    /// Whether a single token may have one typo.
    pub(crate) typos: bool,
}

/// A text field that can be searched separately.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TextField {
    Camera,
    Lens,
    Folder,
    Place,
    Person,
}

/// A yes/no property of a photo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Flag {
    Favorite,
    Trashed,
    Hidden,
    Archived,
    Gps,
    /// More is known than the time of its file.
    Date,
    /// It is no photo or video. Unlike `type:file`, this does not match a photo to which such a file belongs.
    OtherFile,
    Caption,
    Conflict,
    Tags,
    Albums,
    People,
    Video,
    Pending,
    Portrait,
    Landscape,
    Square,
    Panorama,
    /// Taken between Good Friday and Easter Monday.
    Easter,
    /// The photo looks like another one. This is computed, not stored in its record.
    Duplicate,
    /// Taken where the family lived at that time. This is computed too.
    Home,
    /// Taken far from there. The index has it only for photos that have the area of a trip.
    Away,
}

/// A range of whole numbers.
pub(crate) type Numbers = (Bound<u64>, Bound<u64>);

impl Query {
    /// Parses a query.
    ///
    /// # Errors
    /// [`QueryError`] with the position and the reason.
    pub fn parse(text: &str) -> Result<Query, QueryError> {
        parser::parse(text, None)
    }

    /// Parses what a person has typed. Everyday words such as `last weekend` have their meaning.
    ///
    /// # Errors
    /// [`QueryError`] with the position and the reason.
    pub fn typed(text: &str, today: Date) -> Result<Query, QueryError> {
        parser::parse(text, Some(today))
    }

    /// The same query, in which words mean all that they can unless it has `match:`.
    pub fn with_forms(self) -> Query {
        Query {
            matching: self.matching.or(Some(Matching::Positions)),
            ..self
        }
    }

    /// The same query for an action or a smart album, where nobody looks at the results first. What it looks for must
    /// match as it was typed, and `person:` means a confirmed name.
    ///
    /// What it leaves out stays as wide as in a search, so it never finds a photo that the search would not. For
    /// example, `tag:old -person:ann` misses the tag "old town", and still leaves out Anna.
    pub fn exactly(self) -> Query {
        Query {
            is_exact: true,
            ..self
        }
    }

    /// The words and values that it looks for, without those that it leaves out.
    pub fn typed_names(&self) -> &[TypedName] {
        &self.typed_names
    }

    /// The same query without archived photos, unless it has `is:archived`.
    pub fn without_archive(self) -> Query {
        Query {
            leaves_out_archive: true,
            ..self
        }
    }

    /// The same query for somebody whose local time is this far ahead of UTC. Only `added:` depends on that.
    pub fn at_offset(self, offset_ms: i64) -> Query {
        Query { offset_ms, ..self }
    }

    /// Whether archived photos are left out.
    pub(crate) fn excludes_archive(&self) -> bool {
        let archived = |node: &Node| *node == Node::Flag(Flag::Archived);
        self.leaves_out_archive && !self.root.as_ref().is_some_and(|root| root.any(&archived))
    }

    /// Whether it has `sender:`.
    pub(crate) fn names_sender(&self) -> bool {
        self.root
            .as_ref()
            .is_some_and(|root| root.any(&|node| matches!(node, Node::Sender(_))))
    }

    /// Takes every word for a possible typo, as versions before bbfd3aa did.
    pub fn allow_all_typos(&mut self) {
        self.known.clear();
    }

    /// Whether other forms of words count, and small words connect the others.
    pub fn has_forms(&self) -> bool {
        self.matching >= Some(Matching::Forms)
    }

    pub(crate) fn knows_trips(&self) -> bool {
        self.matching >= Some(Matching::Trips)
    }

    pub(crate) fn knows_trip_albums(&self) -> bool {
        self.matching >= Some(Matching::Positions)
    }

    /// Whether it asks where the family lives.
    pub(crate) fn asks_for_homes(&self) -> bool {
        let asks = |node: &Node| matches!(node, Node::Flag(Flag::Home | Flag::Away));
        self.root.as_ref().is_some_and(|root| root.any(&asks))
    }

    /// Whether it has words that can mean a place.
    pub fn has_words(&self) -> bool {
        let is_words =
            |node: &Node| matches!(node, Node::Words(_) | Node::Within(TextField::Place, _));
        self.root.as_ref().is_some_and(|root| root.any(&is_words))
    }

    /// Whether it asks for a tag, an album or a person by its field.
    pub(crate) fn has_labels(&self) -> bool {
        LabelKind::ALL.into_iter().any(|list| self.has_label(list))
    }

    /// The same for one of these.
    pub(crate) fn has_label(&self, list: LabelKind) -> bool {
        let is_label = |node: &Node| match list {
            LabelKind::Tags => matches!(node, Node::Tag(_)),
            LabelKind::Albums => matches!(node, Node::Album(_)),
            LabelKind::People => matches!(node, Node::Within(TextField::Person, _)),
        };
        self.root.as_ref().is_some_and(|root| root.any(&is_label))
    }

    /// Whether it leaves photos out by words that can mean a place.
    pub fn excludes_by_name(&self) -> bool {
        let is_name = |node: &Node| {
            matches!(
                node,
                Node::Words(_) | Node::Within(TextField::Place, _) | Node::PlacePath(_)
            )
        };
        let excludes = |node: &Node| matches!(node, Node::Not(inner) if inner.any(&is_name));
        self.root.as_ref().is_some_and(|root| root.any(&excludes))
    }

    /// Whether it has `place:`, or the name of a well-known place.
    pub fn names_place(&self) -> bool {
        let is_name =
            |words: &[String]| kinfolio_places::is_well_known(&crate::place_names::key(words));
        let has_name =
            |row: &[String]| (1..=NAME_WORDS_MAX).any(|length| row.windows(length).any(is_name));
        let is_place = |node: &Node| match node {
            Node::Words(words) => has_name(&words.tokens),
            node => matches!(node, Node::Within(TextField::Place, _) | Node::PlacePath(_)),
        };
        self.rows.iter().any(|row| has_name(&tokens_of(row)))
            || self.root.as_ref().is_some_and(|root| root.any(&is_place))
    }

    /// The everyday words in it, except those after a minus.
    pub fn phrases(&self) -> &[Phrase] {
        &self.phrases
    }

    /// Whether it has an `album:` with this name.
    pub fn names_album(&self, name: &str) -> bool {
        let names =
            |node: &Node| matches!(node, Node::Album(label) if is_same_name(&label.typed, name));
        self.root.as_ref().is_some_and(|root| root.any(&names))
    }

    /// Whether it has `is:hidden`, other than as an exclusion.
    pub fn asks_for_hidden(&self) -> bool {
        let root = self.root.as_ref();
        root.is_some_and(|root| root.asks_for(Flag::Hidden, false))
    }

    /// The empty query: every photo that is not in the trash.
    pub(crate) fn all() -> Query {
        Query::default()
    }

    /// The same query for whole photos: of the files that belong together, it finds the one that is shown.
    pub fn of_whole_photos(self) -> Query {
        Query {
            of_whole_photos: true,
            ..self
        }
    }

    /// The default order: by relevance for queries with words, otherwise newest first.
    pub fn default_sort(&self) -> Sort {
        let words = |node: &Node| matches!(node, Node::Words(_) | Node::Ranked(_));
        if self.root.as_ref().is_some_and(|root| root.any(&words)) {
            Sort::Relevance
        } else {
            Sort::Newest
        }
    }

    /// The custom fields in the query: their positions in characters, normalised names and required values.
    pub fn own_fields(&self) -> Vec<(usize, String, FieldValueKind)> {
        let named = std::cell::RefCell::new(Vec::new());
        let note = |node: &Node| {
            if let Node::Own(own) = node {
                named
                    .borrow_mut()
                    .push((own.at, own.name.clone(), own.value));
            }
            false
        };
        if let Some(root) = &self.root {
            root.any(&note);
        }
        named.into_inner()
    }

    /// Whether it asks for photos that look alike.
    pub(crate) fn asks_for_duplicates(&self) -> bool {
        let duplicate = |node: &Node| *node == Node::Flag(Flag::Duplicate);
        self.root.as_ref().is_some_and(|root| root.any(&duplicate))
    }

    /// Whether the query mentions the trash, which is otherwise excluded.
    pub fn mentions_trash(&self) -> bool {
        let trash = |node: &Node| *node == Node::Flag(Flag::Trashed);
        self.root.as_ref().is_some_and(|root| root.any(&trash))
    }
}

impl Node {
    fn asks_for(&self, flag: Flag, is_negated: bool) -> bool {
        match self {
            Node::And(nodes) | Node::Or(nodes) => {
                nodes.iter().any(|node| node.asks_for(flag, is_negated))
            }
            Node::Not(node) => node.asks_for(flag, !is_negated),
            node => !is_negated && *node == Node::Flag(flag),
        }
    }

    fn any(&self, wanted: &dyn Fn(&Node) -> bool) -> bool {
        wanted(self)
            || match self {
                Node::And(nodes) | Node::Or(nodes) => nodes.iter().any(|node| node.any(wanted)),
                Node::Not(node) => node.any(wanted),
                _ => false,
            }
    }
}

#[cfg(test)]
mod tests;
