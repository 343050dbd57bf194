//! Answers the page while the folder has no library: with the page itself and the requests that create a library. All
//! other API routes return `no_library`.

use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;
use axum::routing::{any, post};
use axum::{Json, Router};
use kinfolio_http::Problem;
use kinfolio_http::dto::backup::CloudCredentials;
use kinfolio_http::dto::household::JoinedBody;
use kinfolio_library::node::KeyError;
use kinfolio_library::restore::NOT_RESTORED;
use kinfolio_library::{Founding, LibraryError};
use serde::{Deserialize, Serialize};

use crate::home::LibraryHost;

/// A household to create on this device; the response has the same form.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Household {
    household: String,
    device: String,
}

/// The routes while there is no library.
pub fn router(home: &Arc<LibraryHost>) -> Router {
    Router::new()
        .route("/api/v1/household", post(found))
        .route(
            "/api/v1/household/join",
            post(join).get(joining).delete(stop),
        )
        .route(
            "/api/v1/household/restore",
            post(restore).get(restoring).delete(stop),
        )
        .route("/api/v1/{*rest}", any(no_library))
        .with_state(Arc::clone(home))
        .merge(home.welcome())
}

/// The route with which a device that was removed from its household starts over. It answers with the old folder.
pub fn starting_over(home: Arc<LibraryHost>) -> Router {
    let start_over = async |State(home): State<Arc<LibraryHost>>| match home.start_over().await? {
        Some(folder) => Ok(Json(
            serde_json::json!({ "folder": folder.to_string_lossy() }),
        )),
        None => {
            let detail = "this device belongs to its household, so it cannot start over: remove it there first";
            Err(Problem::new(StatusCode::CONFLICT, "desktop", detail))
        }
    };
    Router::new()
        .route("/shell/start-over", post(start_over))
        .with_state(home)
}

async fn found(
    State(home): State<Arc<LibraryHost>>,
    Json(request): Json<Household>,
) -> Result<(StatusCode, Json<Household>), Problem> {
    home.found(Founding {
        household: request.household.clone(),
        device: request.device.clone(),
    })
    .await?;
    Ok((StatusCode::CREATED, Json(request)))
}

/// A household to join; the response describes the joined household.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct JoinRequest {
    invitation: String,
    device: String,
}

async fn join(
    State(home): State<Arc<LibraryHost>>,
    Json(request): Json<JoinRequest>,
) -> Result<(StatusCode, Json<JoinedBody>), Problem> {
    let invitation = request.invitation.parse().map_err(LibraryError::from)?;
    let joined = home.join(&invitation, &request.device).await?;
    let Some(joined) = joined else {
        let detail = "the join was cancelled; if the other device lists this one, remove it there";
        return Err(Problem::new(
            StatusCode::CONFLICT,
            "joining_stopped",
            detail,
        ));
    };
    let body = JoinedBody::new(joined, &request.device);
    Ok((StatusCode::CREATED, Json(body)))
}

/// The check words to compare before the current join continues.
#[derive(Serialize)]
struct JoiningBody {
    check_words: Option<String>,
}

async fn joining(State(home): State<Arc<LibraryHost>>) -> Json<JoiningBody> {
    let check_words = home.to_compare();
    Json(JoiningBody { check_words })
}

/// What to restore from. It holds the recovery key, so never show or log it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Source {
    bucket: String,
    credentials: Option<CloudCredentials>,
    recovery_key: String,
    device: String,
}

/// The restored household. Its originals are downloaded afterwards.
#[derive(Serialize)]
struct RestoredBody {
    household: String,
    device: String,
    /// When the newest ledger entry in the bucket was made, in Unix milliseconds.
    as_of_ms: Option<i64>,
    /// Descriptions of other branches of the household's history in the bucket, which were not restored.
    others: Vec<String>,
    /// Why pending changes in the bucket were left out, if any were.
    left_out: Vec<String>,
    /// What no backup holds.
    not_restored: &'static [&'static str],
}

/// Progress of a restore in ledger blocks.
#[derive(Serialize)]
struct RestoringBody {
    running: bool,
    blocks: Option<u64>,
}

async fn restore(
    State(home): State<Arc<LibraryHost>>,
    Json(source): Json<Source>,
) -> Result<(StatusCode, Json<RestoredBody>), Problem> {
    let key = source.recovery_key.parse().map_err(|error: KeyError| {
        Problem::new(
            StatusCode::UNPROCESSABLE_ENTITY,
            "bad_key",
            error.to_string(),
        )
    })?;
    let (url, credentials) = (source.bucket.trim(), source.credentials.map(Into::into));
    let restored = home.restore(url, credentials, &key, &source.device).await?;
    let Some(restored) = restored else {
        let detail = "the restore was cancelled and nothing was created; you can start it again";
        return Err(Problem::new(
            StatusCode::CONFLICT,
            "restoring_stopped",
            detail,
        ));
    };
    let body = RestoredBody {
        household: restored.household,
        device: source.device,
        as_of_ms: restored.as_of_ms,
        others: restored.others,
        left_out: restored.left_out,
        not_restored: &NOT_RESTORED,
    };
    Ok((StatusCode::CREATED, Json(body)))
}

async fn restoring(State(home): State<Arc<LibraryHost>>) -> Json<RestoringBody> {
    let blocks = home.restoring();
    let running = blocks.is_some();
    Json(RestoringBody { running, blocks })
}

async fn stop(State(home): State<Arc<LibraryHost>>) -> StatusCode {
    home.stop();
    StatusCode::NO_CONTENT
}

/// The problem, a suggested name for this device, and whether a restore was started here.
#[derive(Serialize)]
struct NoLibrary {
    #[serde(flatten)]
    problem: Problem,
    device: String,
    restoring: bool,
}

async fn no_library(State(home): State<Arc<LibraryHost>>) -> (StatusCode, Json<NoLibrary>) {
    let status = StatusCode::SERVICE_UNAVAILABLE;
    let detail = "this folder has no library yet: create or join a household first";
    let problem = Problem::new(status, "no_library", detail);
    (
        status,
        Json(NoLibrary {
            problem,
            device: kinfolio_library::device_name(),
            restoring: home.is_half_restored(),
        }),
    )
}
