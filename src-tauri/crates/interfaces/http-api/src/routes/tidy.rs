//! The imported folders, and the proposals for sorting a library.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::bodies;
use kinfolio_api_types::change::EditsDone;
use kinfolio_api_types::tidy::{
    CardName, ProposalBody, ProposalId, SourceFolders, TidyBody, TidyCard, TidyCards, TripDay,
    correction,
};
use kinfolio_library::{Library, tidy};
use serde::Deserialize;

use crate::extract::{self, Query};

/// Selects proposals.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct TidyParams {
    /// Only this card.
    card: Option<CardName>,
    /// Only the proposal with this id.
    #[cfg_attr(feature = "openapi", param(value_type = Option<String>))]
    proposal: Option<ProposalId>,
    /// Most proposals of each card; 50 by default.
    limit: Option<u32>,
    /// Most photos of each proposal; 6 by default.
    photos: Option<u32>,
    /// `false`: the card `stacks`, which takes longest, is left out.
    stacks: Option<bool>,
}

/// Lists proposals for sorting the library
///
/// They are the same on all devices, and never include hidden photos. This changes nothing.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/tidy",
    tag = "organise",
    params(TidyParams),
    responses((status = 200, body = TidyCards))
))]
pub(crate) async fn proposals(
    State(library): State<Library>,
    Query(params): Query<TidyParams>,
) -> Result<Json<TidyCards>, Problem> {
    let with_stacks = params.stacks != Some(false);
    let all = tidy::proposals(&library, params.card.map(Into::into), with_stacks).await?;
    let cards = all
        .chunk_by(|one, other| one.card == other.card)
        .filter(|all| params.card.is_none_or(|card| card == all[0].card.into()));
    let cards = cards.map(|all| {
        let wanted = all.iter().filter(|one| {
            params
                .proposal
                .is_none_or(|id| id.0 == one.id.to_be_bytes())
        });
        let wanted = wanted
            .take(params.limit.unwrap_or(50) as usize)
            .map(|one| ProposalBody::new(one, params.photos.unwrap_or(6) as usize));
        TidyCard::new(all[0].card, all, wanted.collect())
    });
    Ok(Json(TidyCards {
        cards: cards.collect(),
    }))
}

/// Names proposed trips, and the days that a person gives them.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct TripParams {
    /// The ids of proposals of the card `trips`, separated by commas.
    proposals: String,
    /// The first day, such as `2024-07-03`.
    #[cfg_attr(feature = "openapi", param(value_type = Option<String>))]
    first_day: Option<TripDay>,
    /// The last day.
    #[cfg_attr(feature = "openapi", param(value_type = Option<String>))]
    last_day: Option<TripDay>,
}

/// Shows a proposed trip with other days, or joined with others
///
/// It has all photos that an answer with the same values would put into the album, and lists the other photos of its
/// days. This changes nothing.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/tidy/trip",
    tag = "organise",
    params(TripParams),
    responses(
        (status = 200, body = ProposalBody),
        (status = 409, description = "The proposals have changed since they were listed: `proposals_changed`")
    )
))]
pub(crate) async fn corrected_trip(
    State(library): State<Library>,
    Query(params): Query<TripParams>,
) -> Result<Json<ProposalBody>, Problem> {
    // A text that is no id names no proposal, as an outdated id does.
    let number = |id: &str| {
        id.parse()
            .map_or(0, |id: ProposalId| u64::from_be_bytes(id.0))
    };
    let ids = params.proposals.split(',').map(number).collect();
    let parts = tidy::chosen(
        &library.tidy().proposals().await?,
        tidy::Card::Trips,
        Some(&ids),
    )?;
    let correction = correction(true, params.first_day, params.last_day);
    let trip = tidy::corrected(&library, parts, correction).await?;
    Ok(Json(trip.into()))
}

/// Accepts or dismisses proposals
///
/// One undo reverts it. If one of the named proposals has changed, nothing happens and the answer is 409
/// `proposals_changed`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/tidy",
    tag = "organise",
    responses((status = 200, body = EditsDone))
))]
pub(crate) async fn answer_proposals(
    State(library): State<Library>,
    extract::Json(body): extract::Json<TidyBody>,
) -> Result<Json<EditsDone>, Problem> {
    let plan = tidy::plan(&library, body.into()).await?;
    let done = tidy::carry_out(&library, &plan).await?;
    Ok(Json(EditsDone {
        stayed: plan.stayed,
        ..done.into()
    }))
}

/// Names a folder.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct PathParams {
    /// The path of a folder. Without it, those that were imported are listed.
    #[serde(default)]
    path: String,
}

/// Lists the folders in which photos were found, one level at a time
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/folders",
    tag = "organise",
    params(PathParams),
    responses((status = 200, body = SourceFolders))
))]
pub(crate) async fn source_folders(
    State(library): State<Library>,
    Query(params): Query<PathParams>,
) -> Result<Json<SourceFolders>, Problem> {
    let folders = bodies(library.tidy().folders(params.path).await?);
    Ok(Json(SourceFolders { folders }))
}
