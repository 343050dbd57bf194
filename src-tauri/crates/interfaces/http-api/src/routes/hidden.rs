//! Unlocking and locking the hidden photos.

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_http_access::Caller;
use kinfolio_http_access::client::Client;
use kinfolio_http_access::policy::not_for_phones;
use serde::{Deserialize, Serialize};

use super::session::check_password;
use crate::hidden::Lock;
use crate::{App, extract};

/// What unlocks the hidden photos.
#[derive(Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub(crate) struct UnlockBody {
    /// The household's password, if it has one.
    #[serde(default)]
    password: Option<String>,
}

/// A key to the hidden photos.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub(crate) struct HiddenKey {
    /// The value for the parameter `hidden`.
    key: String,
}

/// Unlocks the hidden photos
///
/// Any request with `?hidden=KEY` and the same credentials includes hidden photos, for an hour and on this device. The
/// answer is 403 with `password_needed` or `wrong_password` if the household has a password and it was not given, and
/// with `not_for_phones` for the token of a phone. Without a password only the PC itself and `admin` get a key, and
/// others get `password_not_set`. After a restore they get `locked_after_restore`, until it is set or removed.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/hidden/unlock",
    tag = "photos",
    responses((status = 200, body = HiddenKey), (status = 429, response = Problem))
))]
pub(crate) async fn unlock_hidden(
    State(app): State<App>,
    Extension(caller): Extension<Caller>,
    Extension(client): Extension<Client>,
    extract::Json(body): extract::Json<UnlockBody>,
) -> Result<Json<HiddenKey>, Problem> {
    match Lock::of(&app.library, &caller)? {
        Lock::Open => {}
        Lock::Password => expect_password(&app, &client, body.password.as_deref()).await?,
        Lock::Phone => return Err(not_for_phones()),
        Lock::NotAdmin => {
            let detail = "the household has no password, so only its PCs and the scope admin open hidden photos: \
                set one with `kinfolio password set`";
            return Err(refusal("password_not_set", detail));
        }
        Lock::Restored => {
            let detail = "hidden photos are locked, because a restore does not bring back the password: run \
                `kinfolio password set`, or `kinfolio password remove` to go without one";
            return Err(refusal("locked_after_restore", detail));
        }
    }
    let key = app.hidden_keys.create(&app.library, &caller);
    Ok(Json(HiddenKey { key }))
}

fn refusal(code: &str, detail: &str) -> Problem {
    Problem::new(StatusCode::FORBIDDEN, code, detail)
}

async fn expect_password(app: &App, client: &Client, given: Option<&str>) -> Result<(), Problem> {
    let detail = "hidden photos need the household's password: send it as `password`";
    let given = given.ok_or_else(|| refusal("password_needed", detail))?;
    match check_password(app, client, given).await {
        // A browser that gets 401 takes itself for signed out.
        Err(problem) if problem.code == "unauthorized" => Err(refusal(
            "wrong_password",
            "the password is wrong: try again",
        )),
        checked => checked.map(drop),
    }
}

/// Ends a key to the hidden photos
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/hidden/lock",
    tag = "photos",
    responses((status = 204, description = "Locked"))
))]
pub(crate) async fn lock_hidden(
    State(app): State<App>,
    extract::Json(body): extract::Json<HiddenKey>,
) -> StatusCode {
    app.hidden_keys.end(&body.key);
    StatusCode::NO_CONTENT
}
