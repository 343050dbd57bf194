//! Search routes.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::bodies;
use kinfolio_api_types::map::{SuggestParams, Suggestions};
use kinfolio_api_types::search::{SearchParams, SearchResults, SortBy};
use kinfolio_library::edit::near_misses;
use kinfolio_library::query::{self, SEARCH_LIMIT_MAX, Sort, Wanted};
use kinfolio_library::{Library, suggest};
use tokio::time::Instant;

use crate::extract::Query;

/// Default number of photos per page.
pub(super) const LIMIT_DEFAULT: u32 = 100;

/// Searches for photos
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/search",
    tag = "photos",
    params(SearchParams),
    responses((status = 200, body = SearchResults))
))]
pub(crate) async fn search(
    State(library): State<Library>,
    Query(params): Query<SearchParams>,
) -> Result<Json<SearchResults>, Problem> {
    let begun = Instant::now();
    let wanted = Wanted {
        query: params.q,
        limit: bounded(params.limit, LIMIT_DEFAULT, SEARCH_LIMIT_MAX)?,
        cursor: params.cursor,
        of_whole_photos: params.group,
        forms: params.forms.unwrap_or(true),
        without_archive: params.archived == Some(false),
        sort: params.sort.map(|sort| match sort {
            SortBy::Newest => Sort::Newest,
            SortBy::Oldest => Sort::Oldest,
            SortBy::Relevance => Sort::Relevance,
        }),
    };
    let zone = params.zone.map(|zone| {
        query::parse_zone(&zone).ok_or_else(|| {
            let detail = "`zone` must be a time zone such as Europe/Berlin or +02:00";
            Problem::bad_request("bad_parameter", detail)
        })
    });
    let searcher = &library.searcher().in_zone(zone.transpose()?);
    let mut found = if params.guesses {
        query::guesses(searcher, wanted.clone()).await?
    } else {
        query::search(searcher, wanted.clone()).await?
    };
    let mut is_empty = found.total == 0;
    if is_empty && params.guesses {
        is_empty = query::search(searcher, wanted.clone()).await?.total == 0;
    }
    if is_empty && !wanted.forms {
        found.alternatives = near_misses::of(searcher, &wanted.query).await?;
    }
    let without = if is_empty {
        bodies(query::shorter(searcher, &wanted, params.guesses).await?)
    } else {
        Vec::new()
    };
    let mut archived = 0;
    if wanted.without_archive && wanted.cursor.is_none() && !params.guesses {
        let all = Wanted {
            limit: 1,
            without_archive: false,
            sort: Some(Sort::Newest),
            ..wanted
        };
        archived = query::search(searcher, all)
            .await?
            .total
            .saturating_sub(found.total);
    }
    Ok(Json(SearchResults {
        without,
        archived: (archived > 0).then_some(archived),
        ..SearchResults::new(found, begun)
    }))
}

/// Suggests searches for the start of a word
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/suggestions",
    tag = "photos",
    params(SuggestParams),
    responses((status = 200, body = Suggestions))
))]
pub(crate) async fn suggestions(
    State(library): State<Library>,
    Query(params): Query<SuggestParams>,
) -> Result<Json<Suggestions>, Problem> {
    let found = suggest::suggest(&library, &params.q).await?;
    let suggestions = bodies(found);
    Ok(Json(Suggestions { suggestions }))
}

/// Checks that a limit is between 1 and `max`.
pub(crate) fn bounded(given: Option<u32>, default: u32, max: u32) -> Result<usize, Problem> {
    let limit = given.unwrap_or(default);
    if limit == 0 || limit > max {
        let detail = format!("limit must be between 1 and {max}, not {limit}");
        return Err(Problem::bad_request("bad_limit", detail));
    }
    Ok(limit as usize)
}
