//! Tests random queries on random libraries. The expected results are computed photo by photo from the records, by
//! code that shares nothing with the parser, normalisation, geometry or index.

use std::collections::BTreeMap;

use kinfolio_catalog::{
    Exposure, FileHash, Kind, LibraryEdit, Metadata, PhotoAdded, PhotoChange, PhotoFile,
};
use proptest::prelude::{BoxedStrategy, Just, Strategy, any, prop, prop_oneof};
use proptest::{option, prop_assert_eq, proptest, sample};

use super::library::{Library, at, photo};
use crate::doc_set::DocSet;
use crate::documents::Segment;
use crate::filter::Filter;
use crate::query::{Query, Sort};

const WORDS: [&str; 10] = [
    "beach", "bench", "Beaches", "été", "ete", "sea", "seal", "12", "1234", "France",
];
pub(super) const TAGS: [&str; 5] = ["sea", "sea/Été", "sea/été/x", "beach 12", "Bench"];
const CAMERAS: [(&str, &str); 4] = [
    ("", ""),
    ("NIKON", "D70"),
    ("NIKON", "D7000"),
    ("Sea", "1234"),
];
const DAYS: [&str; 6] = [
    "2018-12-31",
    "2019-01-01",
    "2019-07-31",
    "2019-08-01",
    "2020-02-29",
    "1969-07-20",
];
const PERIODS: [&str; 6] = [
    "2019",
    "2019-07",
    "2019-08-01",
    "2018",
    "2020-02-29",
    "1969",
];
const LATS: [f64; 7] = [0.0, 48.1, 48.2, 89.9, 90.0, -90.0, -17.0];
const LONS: [f64; 7] = [0.0, 2.3, 2.4, 179.95, 180.0, -180.0, -179.95];
pub(super) const ALBUMS: [&str; 3] = ["Summer 12", "Été", "sea"];
pub(super) const PEOPLE: [&str; 3] = ["Anna Sea", "Benché", "anna"];
const VALUES: [&str; 7] = [
    "12",
    "-3",
    "2.5",
    "120",
    "12 beach",
    "2019-07-31",
    "2018-12-31",
];
const METRES: [u64; 6] = [0, 1_000, 9_000, 20_000, 600_000, 12_000_000];

/// A part of a query, which can be written as text and evaluated for one photo.
#[derive(Clone, Debug)]
pub(super) enum Ask {
    Word(&'static str),
    Quoted(&'static str, &'static str),
    Tag(&'static str),
    Camera(&'static str),
    Place(&'static str),
    Number(&'static str, &'static str, u64),
    Numbers(&'static str, u64, u64),
    Taken(&'static str, &'static str),
    Period(&'static str, &'static str),
    Near(f64, f64, u64),
    In(f64, f64, f64, f64),
    Flag(&'static str),
    Album(&'static str),
    Person(&'static str),
    Own(&'static str, &'static str),
    OwnNumber(&'static str, &'static str, i32),
    OwnDay(&'static str, &'static str, &'static str),
    OwnDays(&'static str, &'static str, &'static str),
    Not(Box<Ask>),
    Any(Vec<Ask>),
    All(Vec<Ask>),
}

impl Ask {
    fn text(&self) -> String {
        let join = |asks: &[Ask], by: &str| {
            let texts: Vec<_> = asks.iter().map(Ask::text).collect();
            format!("({})", texts.join(by))
        };
        match self {
            Ask::Word(word) => (*word).to_owned(),
            Ask::Quoted(a, b) => format!("\"{a} {b}\""),
            Ask::Tag(tag) => format!("tag:\"{tag}\""),
            Ask::Camera(camera) => format!("camera:{camera}"),
            Ask::Place(place) => format!("place:{place}"),
            Ask::Number(field, sign, n) => format!("{field}:{sign}{n}"),
            Ask::Numbers(field, from, to) => format!("{field}:{from}..{to}"),
            Ask::Taken(sign, period) => format!("taken:{sign}{period}"),
            Ask::Period(from, to) => format!("taken:{from}..{to}"),
            Ask::Near(lat, lon, metres) => format!("near:{lat},{lon},{metres}m"),
            Ask::In(south, west, north, east) => format!("in:{south},{west},{north},{east}"),
            Ask::Flag(flag) => (*flag).to_owned(),
            Ask::Album(album) => format!("album:\"{album}\""),
            Ask::Person(person) => format!("person:{person}"),
            Ask::Own(name, value) => format!("field.{name}:{value}"),
            Ask::OwnNumber(name, sign, n) => format!("field.{name}:{sign}{n}"),
            Ask::OwnDay(name, sign, period) => format!("field.{name}:{sign}{period}"),
            Ask::OwnDays(name, from, to) => format!("field.{name}:{from}..{to}"),
            Ask::Not(ask) => format!("-{}", ask.text()),
            Ask::Any(asks) => join(asks, " OR "),
            Ask::All(asks) => join(asks, " "),
        }
    }

    /// Whether the photo matches. `all` is its library. With `open`, this is the end of the query, so the last word
    /// may be incomplete.
    fn holds(&self, photo: &PhotoFile, all: &[PhotoFile], open: bool) -> bool {
        match self {
            Ask::Word("France") | Ask::Quoted("France", "France") if is_in_france(photo) => true,
            Ask::Word(word) => texts(photo)
                .iter()
                .flatten()
                .any(|token| fits(token, word, open)),
            Ask::Quoted(a, b) => {
                let wanted = [plain(a), plain(b)];
                texts(photo)
                    .iter()
                    .any(|text| text.windows(2).any(|pair| pair == wanted))
            }
            Ask::Tag(tag) => photo.tags.iter().any(|own| {
                let own = plain(own);
                let tag = plain(tag);
                own == tag || own.starts_with(&format!("{tag}/"))
            }),
            Ask::Camera(camera) => {
                let camera = plain(camera);
                let own = [
                    words(&photo.metadata.camera_make),
                    words(&photo.metadata.camera_model),
                ]
                .concat();
                own.iter().any(|word| word.starts_with(&camera))
            }
            Ask::Place(place) => *place != "nowhere" && is_in_france(photo),
            Ask::Number(field, sign, n) => number(photo, field).is_some_and(|own| match *sign {
                "<" => own < *n,
                "<=" => own <= *n,
                ">" => own > *n,
                ">=" => own >= *n,
                _ => own == *n,
            }),
            Ask::Numbers(field, from, to) => {
                number(photo, field).is_some_and(|own| own >= *from && own <= *to)
            }
            Ask::Taken(sign, period) => {
                let order = day_part(photo, period).as_str().cmp(*period);
                match *sign {
                    "<" => order.is_lt(),
                    "<=" => order.is_le(),
                    ">" => order.is_gt(),
                    ">=" => order.is_ge(),
                    _ => order.is_eq(),
                }
            }
            Ask::Period(from, to) => {
                day_part(photo, from).as_str() >= *from && day_part(photo, to).as_str() <= *to
            }
            Ask::Near(lat, lon, metres) => photo.position.is_some_and(|own| {
                angle((*lat, *lon), (own.lat, own.lon)) * 6_371_008.8 <= *metres as f64
            }),
            Ask::In(south, west, north, east) => photo.position.is_some_and(|own| {
                let between = |lon: f64| {
                    if west <= east {
                        lon >= *west && lon <= *east
                    } else {
                        lon >= *west || lon <= *east
                    }
                };
                let same_meridian = own.lon.abs() == 180.0 && (between(180.0) || between(-180.0));
                own.lat >= *south && own.lat <= *north && (between(own.lon) || same_meridian)
            }),
            Ask::Flag(flag) => match *flag {
                "has:gps" => photo.position.is_some(),
                "has:caption" => !photo.caption.is_empty(),
                "has:tags" => !photo.tags.is_empty(),
                "has:albums" => !photo.albums.is_empty(),
                "has:people" => !photo.people.is_empty(),
                "is:favorite" => photo.favorite,
                "is:trashed" => photo.trashed,
                "is:video" => photo.metadata.kind == Kind::Video,
                "is:duplicate" => all.iter().any(|other| resemble(photo, other)),
                "type:raw" => photo.metadata.kind == Kind::Raw,
                other => panic!("{other}"),
            },
            Ask::Album(album) => photo.albums.iter().any(|own| plain(own) == plain(album)),
            Ask::Person(person) => {
                let own = photo.people.iter().flat_map(|name| words(name));
                own.into_iter().any(|word| word.starts_with(&plain(person)))
            }
            Ask::Own(name, wanted) => value(photo, name).is_some_and(|own| {
                let own = words(own);
                let wanted = words(wanted);
                let unfinished = wanted.last().is_some_and(|last| {
                    let others = &wanted[..wanted.len() - 1];
                    let rest = others.is_empty() || own.windows(others.len()).any(|w| w == others);
                    let letters = last.ends_with(char::is_alphabetic);
                    letters && rest && own.iter().any(|word| word.starts_with(last))
                });
                own.windows(wanted.len()).any(|row| row == wanted) || unfinished
            }),
            Ask::OwnNumber(name, sign, n) => {
                let own = value(photo, name).and_then(|own| own.parse::<f64>().ok());
                own.is_some_and(|own| match *sign {
                    "<" => own < f64::from(*n),
                    "<=" => own <= f64::from(*n),
                    ">" => own > f64::from(*n),
                    _ => own >= f64::from(*n),
                })
            }
            Ask::OwnDay(name, sign, period) => day(photo, name).is_some_and(|own| {
                let order = own[..period.len()].cmp(*period);
                match *sign {
                    "<" => order.is_lt(),
                    "<=" => order.is_le(),
                    ">" => order.is_gt(),
                    _ => order.is_ge(),
                }
            }),
            Ask::OwnDays(name, from, to) => day(photo, name)
                .is_some_and(|own| own[..from.len()] >= **from && own[..to.len()] <= **to),
            Ask::Not(ask) => !ask.holds(photo, all, open),
            Ask::Any(asks) => asks.iter().any(|ask| ask.holds(photo, all, false)),
            Ask::All(asks) => asks.iter().all(|ask| ask.holds(photo, all, false)),
        }
    }

    fn mentions_trash(&self) -> bool {
        self.text().contains("is:trashed")
    }
}

/// Whether two photos that are not in the trash differ in at most six bits.
fn resemble(one: &PhotoFile, other: &PhotoFile) -> bool {
    let (Some(a), Some(b)) = (one.metadata.likeness, other.metadata.likeness) else {
        return false;
    };
    let differ = (0..64).filter(|bit| a >> bit & 1 != b >> bit & 1).count();
    let is_video = |photo: &PhotoFile| photo.metadata.kind == Kind::Video;
    is_video(one) == is_video(other)
        && one.id != other.id
        && !one.trashed
        && !other.trashed
        && differ <= 6
}

/// The value of a custom field, ignoring the case of its name.
fn value<'p>(photo: &'p PhotoFile, name: &str) -> Option<&'p str> {
    let mut fields = photo.fields.iter();
    let found = fields.find(|(own, _)| plain(own) == plain(name));
    found.map(|(_, value)| value.as_str())
}

fn day<'p>(photo: &'p PhotoFile, name: &str) -> Option<&'p str> {
    value(photo, name).filter(|own| own.len() == 10 && own.matches('-').count() == 2)
}

fn plain(text: &str) -> String {
    text.to_lowercase().replace('é', "e")
}

fn words(text: &str) -> Vec<String> {
    let text = plain(text);
    let words = text
        .split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty());
    words.map(str::to_owned).collect()
}

fn texts(photo: &PhotoFile) -> Vec<Vec<String>> {
    let own = [
        &photo.name,
        &photo.caption,
        &photo.metadata.camera_make,
        &camera(photo),
        &photo.metadata.lens,
    ];
    own.into_iter()
        .chain(&photo.tags)
        .chain(&photo.albums)
        .chain(&photo.people)
        .chain(photo.fields.iter().map(|(_, value)| value))
        .map(|text| words(text))
        .collect()
}

/// The camera's common name: the manufacturer and the model, which may already start with the manufacturer.
fn camera(photo: &PhotoFile) -> String {
    let make = &photo.metadata.camera_make;
    let model = &photo.metadata.camera_model;
    match words(make).first() {
        Some(brand) if !plain(model).starts_with(brand) => format!("{make} {model}"),
        _ => model.to_owned(),
    }
}

fn is_in_france(photo: &PhotoFile) -> bool {
    photo
        .position
        .is_some_and(|at| (48.0..49.0).contains(&at.lat) && (0.0..3.0).contains(&at.lon))
}

fn fits(token: &str, word: &str, open: bool) -> bool {
    let word = plain(word);
    let forgiving = word.chars().count() >= 4 && word.chars().all(char::is_alphabetic);
    token == word || (open && token.starts_with(&word)) || (forgiving && one_typo(token, &word))
}

/// Whether the words differ by one inserted, removed or replaced letter, or by two swapped neighbours.
fn one_typo(a: &str, b: &str) -> bool {
    let (a, b): (Vec<char>, Vec<char>) = (a.chars().collect(), b.chars().collect());
    let without = |text: &[char], at: usize| [&text[..at], &text[at + 1..]].concat();
    let differ: Vec<_> = (0..a.len().min(b.len()))
        .filter(|&at| a[at] != b[at])
        .collect();
    match a.len().abs_diff(b.len()) {
        0 => match differ[..] {
            [] | [_] => true,
            [first, second] => {
                second == first + 1 && a[first] == b[second] && a[second] == b[first]
            }
            _ => false,
        },
        1 if a.len() > b.len() => (0..a.len()).any(|at| without(&a, at) == b),
        1 => (0..b.len()).any(|at| without(&b, at) == a),
        _ => false,
    }
}

fn number(photo: &PhotoFile, field: &str) -> Option<u64> {
    match field {
        "iso" => photo.metadata.exposure.iso.map(u64::from),
        "rating" => Some(photo.rating.into()),
        other => panic!("{other}"),
    }
}

/// The photo's date with the precision of the period.
fn day_part(photo: &PhotoFile, period: &str) -> String {
    photo.taken_at.to_string()[..period.len()].to_owned()
}

/// The angle between two positions as seen from the centre of the Earth, computed with vectors.
fn angle(a: (f64, f64), b: (f64, f64)) -> f64 {
    let vector = |(lat, lon): (f64, f64)| {
        let lat = lat.to_radians();
        let lon = lon.to_radians();
        [lat.cos() * lon.cos(), lat.cos() * lon.sin(), lat.sin()]
    };
    let a = vector(a);
    let b = vector(b);
    let cross = [
        a[1] * b[2] - a[2] * b[1],
        a[2] * b[0] - a[0] * b[2],
        a[0] * b[1] - a[1] * b[0],
    ];
    let dot: f64 = a.iter().zip(&b).map(|(a, b)| a * b).sum();
    cross
        .iter()
        .map(|part| part * part)
        .sum::<f64>()
        .sqrt()
        .atan2(dot)
}

pub(super) fn pick<T: Copy + std::fmt::Debug + 'static>(
    from: &'static [T],
) -> impl Strategy<Value = T> {
    sample::select(from)
}

fn field() -> impl Strategy<Value = Ask> {
    let numbered = || prop_oneof![Just(("iso", 900)), Just(("rating", 5))];
    let sign = || pick(&["", "<", "<=", ">", ">="]);
    prop_oneof![
        3 => pick(&WORDS).prop_map(Ask::Word),
        1 => (pick(&WORDS), pick(&WORDS)).prop_map(|(a, b)| Ask::Quoted(a, b)),
        2 => pick(&TAGS).prop_map(Ask::Tag),
        1 => pick(&["nikon", "d7", "D70", "sea"]).prop_map(Ask::Camera),
        1 => pick(&["france", "Frankreich", "fra", "nowhere"]).prop_map(Ask::Place),
        1 => (numbered(), sign(), 0..=5u64).prop_map(|((field, max), sign, n)| Ask::Number(field, sign, n * max / 5)),
        1 => (numbered(), 0..=5u64, 0..=5u64).prop_map(|((field, max), a, b)| Ask::Numbers(field, a.min(b) * max / 5, a.max(b) * max / 5)),
        2 => (sign(), pick(&PERIODS)).prop_map(|(sign, period)| Ask::Taken(sign, period)),
        1 => (pick(&DAYS), pick(&DAYS)).prop_map(|(a, b)| Ask::Period(a.min(b), a.max(b))),
        2 => (pick(&LATS), pick(&LONS), pick(&METRES)).prop_map(|(lat, lon, metres)| Ask::Near(lat, lon, metres)),
        2 => (pick(&LATS), pick(&LONS), pick(&LATS), pick(&LONS)).prop_map(|(a, west, b, east)| Ask::In(a.min(b), west, a.max(b), east)),
        1 => pick(&ALBUMS).prop_map(Ask::Album),
        1 => pick(&["ann", "Sea", "benche", "bob"]).prop_map(Ask::Person),
        1 => (own(), pick(&["12", "beach", "bea", "1", "2019-07", "2019"])).prop_map(|(name, value)| Ask::Own(name, value)),
        1 => (own(), pick(&["<", "<=", ">", ">="]), -4..20i32).prop_map(|(name, sign, n)| Ask::OwnNumber(name, sign, n)),
        1 => (own(), pick(&["<", "<=", ">", ">="]), pick(&["2019-07", "2018-12-31", "2019-07-31"])).prop_map(|(name, sign, period)| Ask::OwnDay(name, sign, period)),
        1 => own().prop_map(|name| Ask::OwnDays(name, "2018-12-31", "2019-07-30")),
        1 => pick(&["has:albums", "has:people"]).prop_map(Ask::Flag),
        2 => pick(&["has:gps", "has:caption", "has:tags", "is:favorite", "is:trashed", "is:video", "is:duplicate", "type:raw"]).prop_map(Ask::Flag),
    ]
}

fn own() -> impl Strategy<Value = &'static str> {
    pick(&["box", "BOX", "jahr", "none"])
}

pub(super) fn ask() -> BoxedStrategy<Ask> {
    let several = |inner: BoxedStrategy<Ask>| prop::collection::vec(inner, 2..4);
    let deeper = move |inner: BoxedStrategy<Ask>| {
        prop_oneof![
            inner.clone().prop_map(|ask| Ask::Not(Box::new(ask))),
            several(inner.clone()).prop_map(Ask::Any),
            several(inner).prop_map(Ask::All),
        ]
    };
    field().prop_recursive(3, 8, 3, deeper).boxed()
}

pub(super) fn text() -> impl Strategy<Value = String> {
    prop::collection::vec(pick(&WORDS), 0..3).prop_map(|words| words.join(" "))
}

/// Photos, each with later changes.
pub(super) fn pictures() -> impl Strategy<Value = Vec<(PhotoAdded, PhotoChange)>> {
    let tags = || prop::collection::vec(pick(&TAGS).prop_map(str::to_owned), 0..3);
    let position = option::of((pick(&LATS), pick(&LONS)));
    let kind = prop_oneof![Just(Kind::Photo), Just(Kind::Raw), Just(Kind::Video)];
    let file = (
        text(),
        pick(&DAYS),
        pick(&CAMERAS),
        option::of(0..6u32),
        position,
        kind,
        tags(),
    );
    let said = (
        option::of(text()),
        option::of(0..=5u8),
        any::<bool>(),
        0..8u8,
        tags(),
        tags(),
    );
    let lists = (
        prop::collection::vec(pick(&ALBUMS).prop_map(str::to_owned), 0..2),
        prop::collection::vec(pick(&PEOPLE).prop_map(str::to_owned), 0..3),
        option::of(pick(&VALUES)),
        option::of(pick(&VALUES)),
        option::of((any::<bool>(), 0..9u32)),
    );
    let picture = (file, said, lists).prop_map(|(file, said, lists)| {
        let (add_albums, add_people, boxed, year, look) = lists;
        let look =
            look.map(|(other, bits)| u64::from(other).wrapping_neg() ^ ((1 << (bits * 2)) - 1));
        let own = [("Box", boxed), ("Jahr", year)].into_iter();
        let own = own.filter_map(|(name, value)| Some((name.to_owned(), Some(value?.to_owned()))));
        let (name, day, (make, model), iso, position, kind, tags) = file;
        let (caption, rating, favorite, trash, add_tags, remove_tags) = said;
        let added = PhotoAdded {
            tags,
            metadata: Metadata {
                camera_make: make.to_owned(),
                camera_model: model.to_owned(),
                exposure: Exposure {
                    iso: iso.map(|n| n * 180),
                    ..Exposure::default()
                },
                position: position.and_then(|(lat, lon)| at(lat, lon)),
                kind,
                likeness: look,
                ..photo(&name, day).metadata
            },
            ..photo(&name, day)
        };
        let change = PhotoChange {
            caption,
            rating,
            favorite: Some(favorite),
            trash: Some(trash == 0),
            add_tags,
            remove_tags,
            add_albums,
            add_people,
            fields: own.collect(),
            ..PhotoChange::default()
        };
        (added, change)
    });
    prop::collection::vec(picture, 1..24)
}

pub(super) fn library(pictures: Vec<(PhotoAdded, PhotoChange)>) -> Library {
    let mut library = Library::founded();
    for (n, (mut added, change)) in (1..).zip(pictures) {
        added.id = FileHash([n; 32]);
        let photos = vec![added.id];
        // Some are changed in a separate block, so that the index has to replace them.
        let change = LibraryEdit::Change { photos, change };
        let added = LibraryEdit::PhotoAdded(Box::new(added));
        if n % 4 == 0 {
            library.edit([added]);
            library.edit([change]);
        } else {
            library.append([added, change]);
        }
    }
    library
        .index
        .follow(&library.catalog.view().unwrap())
        .unwrap();
    library
}

/// The whole query as text, and the matching photos, newest first.
pub(super) fn answer(library: &Library, asks: &[Ask], space: bool) -> (String, Vec<FileHash>) {
    let mut texts: Vec<_> = asks.iter().map(Ask::text).collect();
    if space {
        texts.push(String::new());
    }
    let trash_too = asks.iter().any(Ask::mentions_trash);
    let (ids, _) = library.catalog.changed_since(None, usize::MAX).unwrap();
    let mut photos = library.catalog.photos(&ids).unwrap();
    let all = photos.clone();
    photos.retain(|photo| {
        let holds = |(n, ask): (usize, &Ask)| {
            let open = !space && n + 1 == asks.len();
            ask.holds(photo, &all, open)
        };
        (trash_too || !photo.trashed) && asks.iter().enumerate().all(holds)
    });
    photos.sort_by_key(|photo| {
        let name = kinfolio_catalog::name_order::of(photo);
        std::cmp::Reverse((photo.taken_at.wall_ms, name, photo.id))
    });
    (
        texts.join(" "),
        photos.iter().map(|photo| photo.id).collect(),
    )
}

/// The score of the only candidate, if it matches.
fn score(filter: &Filter, segment: &Segment, only: &DocSet) -> Option<f32> {
    let of = |filter| score(filter, segment, only);
    match filter {
        Filter::All(filters) => filters.iter().map(of).sum(),
        Filter::Any(filters) => filters.iter().filter_map(of).reduce(|sum, one| sum + one),
        Filter::Tiers(tiers) => tiers
            .iter()
            .filter_map(|(score, filter)| of(filter).and(Some(*score)))
            .reduce(f32::max),
        _ => (!filter.matches(segment, only.clone()).unwrap().is_empty()).then_some(0.0),
    }
}

/// The order by relevance, with a score computed for each photo by itself.
fn scored(library: &Library, text: &str, newest_first: &[FileHash]) -> Vec<FileHash> {
    let index = &library.index;
    let view = library.catalog.view().unwrap();
    let documents = index.documents();
    let filter = index
        .compiled(&documents, &view, &Query::parse(text).unwrap())
        .unwrap();
    let mut ids = newest_first.to_vec();
    ids.sort_by_cached_key(|id| {
        let photo = Filter::Term(index.inner.fields.id_term(id));
        let score = documents.segments.iter().find_map(|segment| {
            let only = photo.matches(segment, DocSet::alive(segment)).unwrap();
            score(&filter, segment, &only).filter(|_| !only.is_empty())
        });
        std::cmp::Reverse((score.unwrap() * 2.0) as u32)
    });
    ids
}

/// The number of occurrences of each name, most frequent first.
pub(super) fn counts(names: impl Iterator<Item = String>) -> Vec<(String, u64)> {
    let mut counts = BTreeMap::new();
    for name in names {
        *counts.entry(name).or_default() += 1;
    }
    let mut counts: Vec<_> = counts.into_iter().collect();
    counts.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
    counts.truncate(20);
    counts
}

fn place(photo: &PhotoFile) -> Option<String> {
    photo
        .position
        .and_then(|at| kinfolio_places::place(at.lat, at.lon).name(None))
}

proptest! {
    #![proptest_config(proptest::prelude::ProptestConfig::with_cases(harness::size(10, 200)))]

    #[test]
    fn index_results_match_a_scan_of_the_records(
        pictures in pictures(),
        queries in prop::collection::vec((prop::collection::vec(ask(), 0..4), any::<bool>()), 30),
        page in 1..6usize,
    ) {
        let library = library(pictures);
        for (asks, space) in &queries {
            let (text, expect) = answer(&library, asks, *space);
            let found = library.page(&text, Sort::Newest, None, 1000);
            prop_assert_eq!(found.total, expect.len() as u64, "{}", text);
            prop_assert_eq!(&found.ids, &expect, "{}", text);
            let mut oldest = library.page(&text, Sort::Oldest, None, 1000).ids;
            oldest.reverse();
            prop_assert_eq!(&oldest, &expect, "{}", text);
            let sort = Query::parse(&text).unwrap().default_sort();
            let whole = library.page(&text, sort, None, 1000).ids;
            let mut paged = Vec::new();
            let mut cursor = None;
            loop {
                let next = library.page(&text, sort, cursor.as_deref(), page);
                paged.extend(next.ids);
                cursor = next.next;
                if cursor.is_none() {
                    break;
                }
            }
            prop_assert_eq!(&paged, &whole, "{}", text);
            let one_by_one = scored(&library, &text, &expect);
            let best = library.page(&text, Sort::Relevance, None, 1000).ids;
            prop_assert_eq!(&best, &one_by_one, "{}", text);
            let facets = library.page(&text, Sort::Newest, None, 1).facets.unwrap();
            let photos = library.catalog.photos(&expect).unwrap();
            let tags = counts(photos.iter().flat_map(|photo| photo.tags.clone()));
            prop_assert_eq!(facets.tags, tags, "{}", text);
            let places = |(_, count): &(String, u64)| *count;
            let located = photos.iter().filter(|photo| place(photo).is_some()).count();
            prop_assert_eq!(facets.places.iter().map(places).sum::<u64>(), located as u64, "{}", text);
            let years = counts(photos.iter().map(|photo| photo.taken_at.month().year.to_string()));
            let mut found: Vec<_> = facets.years.iter().map(|(year, n)| (year.to_string(), *n)).collect();
            found.sort_by_key(|(year, count)| (std::cmp::Reverse(*count), year.clone()));
            prop_assert_eq!(found, years, "{}", text);
            let mut sorted = whole;
            sorted.sort_unstable();
            let mut expect = expect;
            expect.sort_unstable();
            prop_assert_eq!(sorted, expect, "{}", text);
        }
    }
}
