//! The household's webhooks.

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::access::{NewWebhook, WebhookCreated, Webhooks};
use kinfolio_http_access::Caller;
use kinfolio_http_access::client::Client;
use kinfolio_library::Library;

use crate::extract::{self, Segment};

/// Lists the household's webhooks
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/webhooks",
    tag = "events",
    responses((status = 200, body = Webhooks))
))]
pub(crate) async fn list_webhooks(State(library): State<Library>) -> Json<Webhooks> {
    let webhooks = kinfolio_webhooks::list(&library);
    Json(Webhooks { webhooks })
}

/// Creates a webhook
///
/// This device calls it whenever photos change, with `{"type": "photos.changed", "timestamp": …, "data": ChangesBody}`
/// and the signature of Standard Webhooks. It repeats a call until the answer is 2xx.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/webhooks",
    tag = "events",
    responses((status = 201, body = WebhookCreated))
))]
pub(crate) async fn create_webhook(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Extension(client): Extension<Client>,
    extract::Json(body): extract::Json<NewWebhook>,
) -> Result<(StatusCode, Json<WebhookCreated>), Problem> {
    client.expect_secure()?;
    caller.expect_token()?;
    Ok((
        StatusCode::CREATED,
        Json(kinfolio_webhooks::create(&library, body).await?),
    ))
}

/// Removes a webhook
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/webhooks/{name}",
    tag = "events",
    params(("name" = String, Path, description = "The webhook's name")),
    responses((status = 204, description = "It is no longer called"))
))]
pub(crate) async fn remove_webhook(
    State(library): State<Library>,
    Segment(name): Segment<String>,
) -> Result<StatusCode, Problem> {
    kinfolio_webhooks::remove(&library, &name).await?;
    Ok(StatusCode::NO_CONTENT)
}
