//! A search and its results.

use kinfolio_library::query::{Alternative, Facets, Found, Meaning, Phrase};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::labels::Counted;
use super::photo::PhotoCard;

/// What to search for.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct SearchParams {
    /// The query; an empty one finds every photo that is not in the trash.
    #[serde(default)]
    pub q: String,
    /// Photos per page, 1 to 20,000; 100 by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", param(minimum = 1, maximum = 20000))]
    pub limit: Option<u32>,
    /// The value of `next` from the previous page.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
    /// `newest`, `oldest` or `relevance`. The default is relevance for queries with words, and newest first for
    /// others.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", param(inline))]
    pub sort: Option<SortBy>,
    /// `true`: files that belong together are one result, such as a Live Photo and its video, or a RAW file and its
    /// JPEG.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub group: bool,
    /// `false`: the query means what it means in an edit, an export, a purge or a smart album. Names must match as a
    /// whole and as they were typed, and typos and suggested people do not count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub forms: Option<bool>,
    /// `true`: in place of the matches, the further photos that a model takes for what the query describes, the best
    /// first.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub guesses: bool,
    /// `false`: archived photos are only counted, unless the query has `is:archived`. In a query that edits or exports,
    /// `match:unarchived` leaves out the same.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub archived: Option<bool>,
    /// The time zone of the person who searches, such as `Europe/Berlin` or `+02:00`. It decides which days `today`
    /// and `added:` mean. By default it is the device's zone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone: Option<String>,
}

/// The order of results.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum SortBy {
    /// Latest capture time first.
    Newest,
    /// Earliest capture time first.
    Oldest,
    /// Best match first.
    Relevance,
}

/// One page of results.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SearchResults {
    /// Number of matching photos on all pages.
    pub total: u64,
    /// Duration of the search in milliseconds.
    pub took_ms: f64,
    /// The chain height of the results.
    pub height: u64,
    /// The photos on this page.
    pub photos: Vec<PhotoCard>,
    /// The cursor of the next page, if there is one.
    pub next: Option<String>,
    /// Counts over all matches; only on the first page.
    pub facets: Option<FacetsBody>,
    /// Everyday words in the query that have a meaning, such as `june 2011` or `5 stars`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub phrases: Vec<PhraseBody>,
    /// Near misses of words that are exactly a person, a tag, an album or a country. With `forms=false` and no match:
    /// the same query with similar names.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub did_you_mean: Vec<AlternativeBody>,
    /// The people and places that words of the query name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub names: Vec<PhraseBody>,
    /// What its other words describe. Only then can `guesses=true` find photos.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub descriptions: Vec<String>,
    /// Whether the query has nothing but words such as `of` and `the`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub only_small_words: bool,
    /// If nothing matches: the parts of the query without which something would.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub without: Vec<ShorterQuery>,
    /// With `archived=false`, on the first page: the number of further matches in the archive, if there are any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub archived: Option<u64>,
}

/// A query without one of its parts.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ShorterQuery {
    /// The part that is left out.
    pub part: String,
    /// What remains.
    pub query: String,
    /// The number of photos that it finds.
    pub total: u64,
}

impl From<(Alternative, u64)> for ShorterQuery {
    fn from((Alternative { word, query }, total): (Alternative, u64)) -> Self {
        Self {
            part: word,
            query,
            total,
        }
    }
}

/// Another query that people may have meant.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct AlternativeBody {
    /// The word in which it differs.
    pub word: String,
    /// The whole query.
    pub query: String,
}

impl From<Alternative> for AlternativeBody {
    fn from(Alternative { word, query }: Alternative) -> Self {
        Self { word, query }
    }
}

impl SearchResults {
    /// The results of a search that has taken the time since `begun`.
    pub fn new(found: Found, begun: Instant) -> Self {
        let parts = found.parts.iter().map(Vec::as_slice);
        let cards = found
            .photos
            .iter()
            .zip(parts.chain(std::iter::repeat(&[][..])));
        Self {
            photos: cards
                .map(|(photo, parts)| PhotoCard::of_whole_photo(photo, parts))
                .collect(),
            total: found.total,
            took_ms: begun.elapsed().as_secs_f64() * 1000.0,
            height: found.height,
            next: found.next,
            did_you_mean: super::bodies(found.alternatives),
            names: super::bodies(found.understood.names),
            descriptions: found.understood.descriptions,
            only_small_words: found.understood.has_only_small_words,
            without: Vec::new(),
            archived: None,
            facets: found.facets.map(Into::into),
            phrases: found.phrases.into_iter().map(Into::into).collect(),
        }
    }
}

/// Everyday words in a query. Photos match by their meaning, and also by having them in a text.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PhraseBody {
    /// The position in the query in characters, from 0.
    pub at: usize,
    /// The words, without quotation marks.
    pub text: String,
    /// The same in the query language, such as `taken:2011-06`. Null for a day that does not exist.
    pub term: Option<String>,
    /// Whether the words are in quotes, so that they match only texts.
    pub quoted: bool,
}

impl From<Phrase> for PhraseBody {
    fn from(phrase: Phrase) -> Self {
        Self {
            at: phrase.at,
            text: phrase.text,
            term: match phrase.meaning {
                Meaning::Term(term) => Some(term),
                Meaning::NoSuchDay => None,
            },
            quoted: phrase.is_quoted,
        }
    }
}

/// Common properties of the results, most frequent first.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FacetsBody {
    /// Tags.
    pub tags: Vec<Counted>,
    /// Albums.
    pub albums: Vec<Counted>,
    /// People.
    pub people: Vec<Counted>,
    /// Cameras.
    pub cameras: Vec<Counted>,
    /// Places: town, region, country.
    pub places: Vec<Counted>,
    /// Years of capture, latest first.
    pub years: Vec<Counted>,
}

impl From<Facets> for FacetsBody {
    fn from(facets: Facets) -> Self {
        let counted = |(name, count): (String, u64)| Counted { name, count };
        Self {
            tags: facets.tags.into_iter().map(counted).collect(),
            albums: facets.albums.into_iter().map(counted).collect(),
            people: facets.people.into_iter().map(counted).collect(),
            cameras: facets.cameras.into_iter().map(counted).collect(),
            places: facets.places.into_iter().map(counted).collect(),
            years: facets
                .years
                .into_iter()
                .map(|(y, n)| counted((y.to_string(), n)))
                .collect(),
        }
    }
}
