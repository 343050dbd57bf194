//! Runs searches, for the UI and the API, and reads the data for the map.
//!
//! The crate `search` has the query language and the index. This module adds what the index does not know. A query goes
//! through these steps:
//!
//! 1. `spelled_out` replaces phrases such as "added this week" by fields.
//! 2. [`parse`] parses the text, and checks its custom fields against the household's settings.
//! 3. `interpret_words` finds out which words are people, tags, albums or places of this library.
//! 4. `resolve` adds the safety of copies and the findings of recognition.
//! 5. The index runs the query.
//!
//! A search guesses what a person means, because the person looks at its results. Every other query matches
//! [exactly](Query::exactly), unless it begins with [`AS_SHOWN`].

mod as_shown;
mod findings;
mod overviews;

use std::sync::Arc;

use futures_util::future::BoxFuture;
use jiff::Zoned;
use jiff::tz::TimeZone;
use kinfolio_catalog::{FieldType, FileHash, Naming, Part, PhotoFile, View};
use kinfolio_environment::threads::block_in_place;
use kinfolio_search::{Query, Recognised, folded};

use crate::copies::safety;
use crate::error::{LibraryError, Result};
use crate::household::settings::{self, settings};
use crate::{Core, messages};
pub(super) use as_shown::split_as_shown;
use as_shown::zone_of;

pub use as_shown::{AS_SHOWN, parse_zone};
pub use findings::Findings;
pub use kinfolio_search::map::ZOOM_MAX;
pub use kinfolio_search::{
    Alternative, Cluster, Facets, Meaning, Periods, Phrase, PlaceNode, QueryError, Sort, Understood,
};
pub use overviews::{Clusters, album_periods, cameras, clusters, place_tree, places};

/// Most photos on one page.
pub const SEARCH_LIMIT_MAX: u32 = 20_000;

/// What a search needs: the library, and the findings of recognition. Clones share both.
#[derive(Clone, derive_more::Deref)]
pub struct Searcher {
    #[deref]
    core: Core,
    pub(crate) findings: Arc<dyn Findings>,
    /// Where the person is who searches, if that is known.
    zone: Option<TimeZone>,
}

impl Searcher {
    /// Searches in this library.
    pub fn new(core: Core, findings: Arc<dyn Findings>) -> Self {
        Self {
            core,
            findings,
            zone: None,
        }
    }

    /// See [`Findings::unanalysed`].
    ///
    /// # Errors
    /// The catalogue or the findings cannot be read.
    pub fn unanalysed(
        &self,
        view: &View,
        kind: Recognised,
        photos: &[FileHash],
        only_awaited: bool,
    ) -> Result<Vec<FileHash>> {
        self.findings.unanalysed(view, kind, photos, only_awaited)
    }

    /// The same search, with or without hidden photos.
    #[must_use]
    pub fn showing_hidden(&self, shows_hidden: bool) -> Self {
        Self {
            core: self.core.showing_hidden(shows_hidden),
            ..self.clone()
        }
    }

    /// The same search for a person in this zone, if one is given. Shortly after midnight in Berlin, `today` must not
    /// mean the day that a server in London still has.
    #[must_use]
    pub fn in_zone(&self, zone: Option<TimeZone>) -> Self {
        Self {
            zone: zone.or_else(|| self.zone.clone()),
            ..self.clone()
        }
    }

    fn now(&self) -> Zoned {
        now_in(self, self.zone.clone())
    }
}

/// A search request.
#[derive(Clone, Debug)]
pub struct Wanted {
    /// The query as the user wrote it.
    pub query: String,
    /// Number of photos on this page.
    pub limit: usize,
    /// The cursor from the previous page.
    pub cursor: Option<String>,
    /// The order. `None` means the usual order for such a query.
    pub sort: Option<Sort>,
    /// Whether files that belong together count as one.
    pub of_whole_photos: bool,
    /// Whether a person looks at the results, so that typos, parts of names and other forms of words count. Otherwise
    /// the query means what it means in an edit.
    pub forms: bool,
    /// Whether archived photos are left out, unless the query asks for them.
    pub without_archive: bool,
}

impl Wanted {
    /// The same request, with [`AS_SHOWN`] moved from the text into the options.
    fn without_as_shown(self) -> Self {
        let (text, is_as_shown) = split_as_shown(&self.query);
        Self {
            query: text.to_owned(),
            forms: self.forms || is_as_shown,
            ..self
        }
    }
}

/// One page of results.
#[derive(Clone, Debug, Default)]
pub struct Found {
    /// The ledger height that the records show.
    pub height: u64,
    /// Number of all matching photos.
    pub total: u64,
    /// The photos on this page.
    pub photos: Vec<PhotoFile>,
    /// For each of `photos`, the files that belong to it. Empty unless the search was for whole photos.
    pub parts: Vec<Vec<Part>>,
    /// The cursor for the next page, if there is one.
    pub next: Option<String>,
    /// Facets of all matching photos. Only with the first page.
    pub facets: Option<Facets>,
    /// The everyday words in the query, such as `june 2011`.
    pub phrases: Vec<Phrase>,
    /// What people may have meant instead.
    pub alternatives: Vec<Alternative>,
    /// How the query was read as a sentence. Empty unless forms count.
    pub understood: Understood,
}

/// Searches for photos.
///
/// # Errors
/// The query is invalid ([`LibraryError::BadQuery`] says where and why), or the index fails.
pub fn search(searcher: &Searcher, mut wanted: Wanted) -> BoxFuture<'_, Result<Found>> {
    Box::pin(async move {
        let searcher = &searcher.in_zone(zone_of(&wanted.query));
        wanted = wanted.without_as_shown();
        wanted.query = spelled_out(searcher, &wanted.query, wanted.forms);
        let query = parse_request(searcher, &wanted).await?;
        let query = resolve(searcher, query, &wanted.query).await?;
        page(searcher, query, wanted).await
    })
}

/// Searches by description: returns the photos that a model considers to show what the query describes, the best first.
/// They match the query's names, dates and fields, and leave out the photos that [`search`] finds.
///
/// # Errors
/// As [`search`], and there may be no model.
pub async fn guesses(searcher: &Searcher, mut wanted: Wanted) -> Result<Found> {
    let searcher = &searcher.in_zone(zone_of(&wanted.query));
    wanted = wanted.without_as_shown();
    wanted.forms = true;
    wanted.query = spelled_out(searcher, &wanted.query, true);
    let text = &wanted.query;
    let query = parse_request(searcher, &wanted).await?;
    let Some(guesses) = query.guesses(text) else {
        return Ok(Found::default());
    };
    let exact = all_ids(searcher, resolve(searcher, query, text).await?).await?;
    let guesses = resolve(searcher, guesses, text).await?.except(exact);
    wanted.sort.get_or_insert(Sort::Relevance);
    page(searcher, guesses, wanted).await
}

/// For a search that finds nothing: the shorter queries that would find photos, each with its number of photos. The
/// results of [`guesses`] count only if `with_guesses` is set, because they take longer.
///
/// # Errors
/// As [`search`].
pub async fn shorter(
    searcher: &Searcher,
    wanted: &Wanted,
    with_guesses: bool,
) -> Result<Vec<(Alternative, u64)>> {
    let searcher = &searcher.in_zone(zone_of(&wanted.query));
    let wanted = &wanted.clone().without_as_shown();
    let mut helpful = Vec::new();
    for shorter in parse_request(searcher, wanted)
        .await?
        .shorter(&wanted.query)
    {
        let wanted = Wanted {
            query: shorter.query.clone(),
            limit: 1,
            cursor: None,
            ..*wanted
        };
        // What remains may be no valid query.
        let total_of = |found: Result<Found>| found.map_or(0, |found| found.total);
        let mut total = total_of(search(searcher, wanted.clone()).await);
        if with_guesses {
            total += total_of(guesses(searcher, wanted).await);
        }
        helpful.extend((total > 0).then_some((shorter, total)));
    }
    Ok(helpful)
}

/// Replaces phrases such as "added this week" and the names of phones by the fields that they stand for. That is done
/// only for a query from the search box.
fn spelled_out(searcher: &Searcher, text: &str, has_forms: bool) -> String {
    let names_matching = text.replace("match:unarchived ", "").contains("match:");
    let is_of_box = text.contains("match:positions ") || has_forms && !names_matching;
    if !is_of_box {
        return text.to_owned();
    }
    let phones = || {
        settings(searcher)
            .tokens
            .into_values()
            .filter(|token| token.scope.is_phone())
            .map(|token| token.name)
            .collect()
    };
    kinfolio_search::query::with_arrivals_spelled_out(text, searcher.now().date(), phones)
}

/// The time at which a query is typed, unless the person has said in which zone.
pub fn local_now(core: &Core) -> Zoned {
    now_in(core, None)
}

fn now_in(core: &Core, zone: Option<TimeZone>) -> Zoned {
    kinfolio_environment::now().to_zoned(settings::zone(core, zone))
}

/// Parses the query of a request, applies the request's options, and interprets the query's words.
async fn parse_request(searcher: &Searcher, wanted: &Wanted) -> Result<Query> {
    let query = parse_at(searcher, &wanted.query, &searcher.now())?;
    let query = if wanted.without_archive {
        query.without_archive()
    } else {
        query
    };
    let query = if wanted.forms {
        query.with_forms()
    } else {
        query.exactly()
    };
    searcher.projection().wait_for_initial_index().await?;
    interpret_words(searcher, query, &wanted.query, wanted.of_whole_photos).await
}

/// Runs a resolved query, and reads the records of one page of its results.
async fn page(searcher: &Searcher, query: Query, wanted: Wanted) -> Result<Found> {
    let here = searcher.clone();
    searcher
        .tasks()
        .blocking(move || {
            let cursor = wanted.cursor.as_deref();
            let sort = wanted.sort.unwrap_or_else(|| query.default_sort());
            let view = here.view();
            let index = &here.projection().index;
            let page = index.search(&view, &query, sort, cursor, wanted.limit)?;
            let photos = view.photos(&page.ids)?;
            let parts = if wanted.of_whole_photos {
                photos.iter().map(|photo| view.parts(&photo.id)).collect()
            } else {
                Ok(Vec::new())
            };
            Ok(Found {
                height: view.height().unwrap_or(0),
                total: page.total,
                photos,
                parts: parts?,
                next: page.next,
                facets: page.facets,
                phrases: query.phrases().to_vec(),
                alternatives: index.alternatives(&view, &query, &wanted.query)?,
                understood: if query.has_forms() {
                    query.understood().clone()
                } else {
                    Understood::default()
                },
            })
        })
        .await
}

/// The query for exactly this value of a field.
pub fn term(field: &str, value: &str) -> String {
    format!(
        "{field}:\"{}\"",
        value.replace('\\', "\\\\").replace('"', "\\\"")
    )
}

/// Parses a query. Custom fields in it must be defined and have a matching type.
pub fn parse(core: &Core, text: &str) -> Result<Query> {
    parse_at(core, split_as_shown(text).0, &now_in(core, zone_of(text)))
}

fn parse_at(core: &Core, text: &str, now: &Zoned) -> Result<Query> {
    let query = Query::typed(text, now.date()).map_err(LibraryError::BadQuery)?;
    let query = query.at_offset(1_000 * i64::from(now.offset().seconds()));
    let wrong = |at, message| Err(LibraryError::BadQuery(QueryError { at, said: message }));
    let fields = settings(core).fields;
    for (at, key, asked) in query.own_fields() {
        let mut known = fields.iter();
        let Some((name, of)) = known.find(|(name, _)| folded(name) == key) else {
            let names = fields.into_keys().collect::<Vec<_>>().join(", ");
            let message = match names.as_str() {
                "" => messages::NO_FIELDS.with("field", key),
                names => messages::NO_FIELD.with("field", key).with("fields", names),
            };
            return wrong(at, message);
        };
        let holds = match of {
            FieldType::Number if !asked.number => messages::NUMBERS,
            FieldType::Date if !asked.day => messages::DAYS,
            _ => continue,
        };
        return wrong(asked.at, holds.with("field", name));
    }
    Ok(query)
}

/// Notes in a parsed query which of its words are people, tags, albums or places of this library.
async fn interpret_words(
    searcher: &Searcher,
    query: Query,
    text: &str,
    of_whole_photos: bool,
) -> Result<Query> {
    let query = if of_whole_photos {
        query.of_whole_photos()
    } else {
        query
    };
    let here = searcher.clone();
    let text = text.to_owned();
    let know = move |view: &View| {
        let is_thing = |word: &str| here.findings.is_thing(word);
        Ok(here
            .projection()
            .index
            .know_words(view, query, &text, &is_thing)?)
    };
    searcher.read(know).await
}

/// Adds to a query what the index does not know: the safety of copies, and the findings of recognition.
async fn resolve(searcher: &Searcher, query: Query, text: &str) -> Result<Query> {
    let query = safety::resolve(searcher, query).await?;
    // Recognition gets the text as it was typed, without the options in front.
    let text = text
        .trim_start_matches("match:forms ")
        .trim_start_matches("match:trips ")
        .trim_start_matches("match:positions ")
        .trim_start_matches("match:unarchived ");
    searcher.findings.add_to(query, text).await
}

/// Takes the text of a query through all steps before the index runs it. `read` says how much the query may guess,
/// unless it begins with [`AS_SHOWN`].
fn prepare<'a>(
    searcher: &'a Searcher,
    text: &'a str,
    read: fn(Query) -> Query,
    of_whole_photos: bool,
    naming: Naming,
) -> BoxFuture<'a, Result<Query>> {
    Box::pin(async move {
        let searcher = &searcher.in_zone(zone_of(text));
        let (text, is_as_shown) = split_as_shown(text);
        let text = &spelled_out(searcher, text, is_as_shown);
        let query = parse_at(searcher, text, &searcher.now())?;
        let query = if is_as_shown {
            query.with_forms()
        } else {
            read(query)
        };
        let mut query = interpret_words(searcher, query, text, of_whole_photos).await?;
        // The former names of places go with the rules of the version that used them.
        if naming != Naming::Current {
            query.allow_all_typos();
        }
        resolve(searcher, query, text).await
    })
}

/// For each query, returns those of `photos` that it would find if their places had this `naming`, which the
/// index may not have. Pass at most a few thousand photos. An invalid query, as after the removal of a field, finds
/// nothing.
pub fn matching<'a>(
    searcher: &'a Searcher,
    view: &'a View,
    texts: &'a [&'a str],
    photos: &'a [PhotoFile],
    naming: Naming,
) -> BoxFuture<'a, Result<Vec<Vec<FileHash>>>> {
    Box::pin(async move {
        // The places in the index decide what a sentence means.
        searcher.projection().wait_for_initial_index().await?;
        let mut queries = Vec::new();
        let mut are_valid = Vec::new();
        for text in texts {
            let prepared = prepare(searcher, text, Query::exactly, true, naming).await;
            let is_valid = !matches!(prepared, Err(LibraryError::BadQuery(_)));
            are_valid.push(is_valid);
            queries.extend(is_valid.then_some(prepared).transpose()?);
        }
        let index = &searcher.projection().index;
        let mut found =
            block_in_place(|| index.matching(view, &queries, photos, naming))?.into_iter();
        let next = |is_valid: bool| is_valid.then(|| found.next()).flatten().unwrap_or_default();
        Ok(are_valid.into_iter().map(next).collect())
    })
}

/// The number of photos that match a query.
pub async fn count(searcher: &Searcher, query: &str) -> Result<u64> {
    let wanted = Wanted {
        query: query.to_owned(),
        limit: 1,
        cursor: None,
        sort: Some(Sort::Newest),
        of_whole_photos: false,
        forms: false,
        without_archive: false,
    };
    Ok(search(searcher, wanted).await?.total)
}

/// All photos that match the query `text` exactly, newest first, based on everything that is shown now. With
/// `of_whole_photos`, files that belong together count as one.
pub async fn all(searcher: &Searcher, text: &str, of_whole_photos: bool) -> Result<Vec<FileHash>> {
    all_read(searcher, text, Query::exactly, of_whole_photos).await
}

/// As [`all`] for whole photos, with those that only resemble the query. These are for people to look at, or to be left
/// out.
pub async fn all_similar(searcher: &Searcher, text: &str) -> Result<Vec<FileHash>> {
    all_read(searcher, text, std::convert::identity, true).await
}

async fn all_read(
    searcher: &Searcher,
    text: &str,
    read: fn(Query) -> Query,
    of_whole_photos: bool,
) -> Result<Vec<FileHash>> {
    // The places in the index decide what a sentence means.
    searcher.projection().wait_until_indexed().await?;
    let query = prepare(searcher, text, read, of_whole_photos, Naming::Current).await?;
    all_ids(searcher, query).await
}

/// All photos that a resolved query finds, newest first.
async fn all_ids(searcher: &Searcher, query: Query) -> Result<Vec<FileHash>> {
    let here = searcher.clone();
    searcher
        .tasks()
        .blocking(move || {
            let view = here.view();
            let index = &here.projection().index;
            let mut found = Vec::new();
            let mut cursor: Option<String> = None;
            loop {
                let limit = SEARCH_LIMIT_MAX as usize;
                let after = cursor.as_deref();
                let page = index.search(&view, &query, Sort::Newest, after, limit)?;
                found.extend(page.ids);
                cursor = page.next;
                if cursor.is_none() {
                    return Ok(found);
                }
            }
        })
        .await
}
