//! Work that waits because of the battery or a metered network.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::power::{ContinueAnyway, PowerBody};
use kinfolio_library::Library;

use crate::extract;

/// Continues work on the battery or on a metered network
///
/// This lasts as long as the condition does, or until a restart. `GET /api/v1/ledger` says under `power` what waits.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/power/continue",
    tag = "household",
    responses((status = 200, body = PowerBody))
))]
pub(crate) async fn continue_anyway(
    State(library): State<Library>,
    extract::Json(body): extract::Json<ContinueAnyway>,
) -> Json<PowerBody> {
    let power = library.core().power();
    power.continue_despite(body.into());
    Json(power.status().into())
}
