//! Unlocking and locking the hidden photos.

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_http_access::Caller;
use kinfolio_http_access::client::Client;
use kinfolio_library::access::password;
use serde::{Deserialize, Serialize};

use super::session::check_password;
use crate::{App, extract, hidden};

/// What unlocks the hidden photos.
#[derive(Deserialize)]
#[cfg_attr(test, derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub(crate) struct UnlockBody {
    /// The household's password, if it has one.
    #[serde(default)]
    password: Option<String>,
}

/// A key to the hidden photos.
#[derive(Serialize, Deserialize)]
#[cfg_attr(test, derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub(crate) struct HiddenKey {
    /// The value for the parameter `hidden`.
    key: String,
}

/// Unlocks the hidden photos
///
/// Any request with `?hidden=KEY` and the same credentials includes hidden photos, for an hour and on this device. The
/// answer is 403 with `password_needed` or `wrong_password` if the household has a password and it was not given, and
/// with `not_for_phones` for the token of a phone.
#[cfg_attr(test, utoipa::path(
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
    let refusal = |code: &str, detail: &str| Problem::new(StatusCode::FORBIDDEN, code, detail);
    if !hidden::may_unlock(&caller) {
        let detail = "phones do not show hidden photos: open them on a PC";
        return Err(refusal("not_for_phones", detail));
    }
    if password::version(app.library.access()).is_some() {
        let detail = "hidden photos need the household's password: send it as `password`";
        let given = body
            .password
            .ok_or_else(|| refusal("password_needed", detail))?;
        match check_password(&app, &client, &given).await {
            // A browser that gets 401 takes itself for signed out.
            Err(problem) if problem.code == "unauthorized" => {
                return Err(refusal(
                    "wrong_password",
                    "the password is wrong: try again",
                ));
            }
            checked => checked?,
        };
    }
    let key = app.hidden_keys.create(&app.library, &caller);
    Ok(Json(HiddenKey { key }))
}

/// Ends a key to the hidden photos
#[cfg_attr(test, utoipa::path(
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
