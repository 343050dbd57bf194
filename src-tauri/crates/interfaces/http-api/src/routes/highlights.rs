//! The best photos of a search, an album or a proposal.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::search::SearchResults;
use kinfolio_api_types::tidy::ProposalId;
use kinfolio_library::highlights::{self, Among, COUNT_MAX, Purpose};
use kinfolio_library::{Library, tidy};
use serde::Deserialize;
use tokio::time::Instant;

use super::search::bounded;
use crate::extract::Query;

const COUNT_DEFAULT: u32 = 40;

/// Says what to choose from, and how many. Without `q`, `album` and `proposal`, that is the whole library.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct HighlightParams {
    /// A query, which is read as in an edit.
    q: Option<String>,
    /// The name of an album.
    album: Option<String>,
    /// The id of a proposal of Tidy up.
    #[cfg_attr(feature = "openapi", param(value_type = Option<String>))]
    proposal: Option<ProposalId>,
    /// Most highlights, 1 to 500; 40 by default.
    #[cfg_attr(feature = "openapi", param(minimum = 1, maximum = 500))]
    count: Option<u32>,
    /// What they are for.
    #[cfg_attr(feature = "openapi", param(inline))]
    purpose: Option<PurposeName>,
}

/// `memory` leaves out what the saved searches find whose names begin with `Not in memories: `. `cover` returns any
/// photos if none is good.
#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
enum PurposeName {
    Memory,
    Cover,
}

/// Chooses the best photos
///
/// There is one for each moment, spread over the days, places and people. Black, blurred, archived and hidden photos,
/// screenshots and documents are left out. The oldest comes first, or they are in the order of their album. `total` is
/// the number of all photos that they were chosen from.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/highlights",
    tag = "photos",
    params(HighlightParams),
    responses((status = 200, body = SearchResults))
))]
pub(crate) async fn highlights(
    State(library): State<Library>,
    Query(params): Query<HighlightParams>,
) -> Result<Json<SearchResults>, Problem> {
    let begun = Instant::now();
    let count = bounded(params.count, COUNT_DEFAULT, COUNT_MAX)?;
    let among = match (params.q, params.album, params.proposal) {
        (query, None, None) => Among::Search(query.unwrap_or_default()),
        (None, Some(album), None) => Among::Album(album),
        (None, None, Some(id)) => {
            let all = library.tidy().proposals().await?;
            let proposal = all.iter().filter(|one| one.id.to_be_bytes() == id.0);
            Among::Photos(proposal.flat_map(tidy::Proposal::ids).collect())
        }
        _ => {
            return Err(Problem::bad_request(
                "bad_parameter",
                "give only one of q, album and proposal".to_owned(),
            ));
        }
    };
    let purpose = match params.purpose {
        None => Purpose::Selection,
        Some(PurposeName::Memory) => Purpose::Memory,
        Some(PurposeName::Cover) => Purpose::Cover,
    };
    let found = highlights::of(&library, among, count, purpose).await?;
    Ok(Json(SearchResults::new(found, begun)))
}
