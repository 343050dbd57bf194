//! Joins a household at the first start: with the text of an invitation, or through a device that invites nearby.

use axum::Json;
use axum::extract::State;
use axum::http::StatusCode;
use kinfolio_api_types::Problem;
use kinfolio_api_types::household::{JoinedBody, LetIn};
use kinfolio_http_api::extract;
use kinfolio_library::founding::Joining;
use kinfolio_library::node::{Contact, NodeError};
use kinfolio_library::{LibraryError, location};
use serde::{Deserialize, Serialize};

use super::{Created, Shared, Shown, Welcome, created};

/// Check words that people compare.
#[derive(Clone)]
pub(super) struct Comparison {
    check_words: String,
    /// Whether the user of this device still has to confirm them.
    to_confirm: bool,
}

/// The devices in this network that invite others.
#[derive(Serialize)]
pub(super) struct Nearby {
    devices: Vec<NearbyDevice>,
    /// How many others were heard, but accept no connection.
    unreachable: usize,
}

#[derive(Serialize)]
struct NearbyDevice {
    id: String,
    name: String,
    household: String,
}

pub(super) async fn nearby(
    State(Shared { welcome, .. }): State<Shared>,
) -> Result<Json<Nearby>, Problem> {
    let found = welcome.nearby.search().await.map_err(LibraryError::Node)?;
    let devices = found
        .inviters
        .into_iter()
        .map(|(contact, inviter)| NearbyDevice {
            id: contact.device.to_string(),
            name: inviter.name,
            household: inviter.household,
        });
    Ok(Json(Nearby {
        devices: devices.collect(),
        unreachable: found.unreachable,
    }))
}

/// A household to join; the response describes the joined household.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct JoinRequest {
    invitation: Option<String>,
    /// The id of a device that was found nearby.
    nearby: Option<String>,
    device: String,
}

pub(super) async fn join(
    State(Shared { welcome, host }): State<Shared>,
    extract::Json(request): extract::Json<JoinRequest>,
) -> Created<JoinedBody> {
    let invitation = request.invitation.as_deref().map(str::parse).transpose();
    let invitation = invitation.map_err(LibraryError::BadInvitation)?;
    let _making = welcome.making.lock().await;
    let stopped = welcome.stop.notified();
    let root = location::root(&welcome.data)?;
    let joining = match (invitation, &request.nearby) {
        (Some(invitation), None) => Joining::begin(&root, &invitation, &request.device)?,
        (None, Some(id)) => {
            Joining::meet(&root, found_nearby(&welcome, id)?, &request.device).await?
        }
        _ => {
            return Err(Problem::unprocessable(
                "bad_body",
                "send either `invitation` or `nearby`",
            ));
        }
    };
    let newcomer = joining.newcomer();
    let comparison = newcomer.is_confirmed().then(|| Comparison {
        check_words: newcomer.check_words(),
        to_confirm: request.nearby.is_some(),
    });
    let _shown = Shown::new(&welcome.to_compare, comparison);
    let confirmed = async {
        let mut shown = welcome.to_compare.subscribe();
        // The sender lives as long as this request.
        let _ = shown
            .wait_for(|shown| shown.as_ref().is_none_or(|one| !one.to_confirm))
            .await;
    };
    let Some(joined) = joining.finish_when(confirmed, stopped).await? else {
        let detail = "the join was cancelled; if the other device lists this one, remove it there";
        return Err(Problem::new(
            StatusCode::CONFLICT,
            "joining_stopped",
            detail,
        ));
    };
    created(&*host, JoinedBody::new(joined, &request.device)).await
}

fn found_nearby(welcome: &Welcome, id: &str) -> Result<Contact, LibraryError> {
    let contact = id
        .parse()
        .ok()
        .and_then(|device| welcome.nearby.contact(device));
    contact.ok_or(LibraryError::Node(NodeError::NotInviting))
}

/// The check words to compare before the current join continues.
#[derive(Serialize)]
pub(super) struct JoiningBody {
    check_words: Option<String>,
    to_confirm: bool,
}

pub(super) async fn state(State(Shared { welcome, .. }): State<Shared>) -> Json<JoiningBody> {
    let shown = welcome.to_compare.borrow().clone();
    Json(JoiningBody {
        to_confirm: shown.as_ref().is_some_and(|one| one.to_confirm),
        check_words: shown.map(|one| one.check_words),
    })
}

/// The request has the words that the user has seen, so that it confirms no later attempt.
pub(super) async fn confirm(
    State(Shared { welcome, .. }): State<Shared>,
    extract::Json(body): extract::Json<LetIn>,
) -> Result<StatusCode, Problem> {
    let is_confirmed = welcome.to_compare.send_if_modified(|shown| {
        let same = shown
            .as_mut()
            .filter(|one| one.check_words == body.check_words);
        same.map(|one| one.to_confirm = false).is_some()
    });
    if is_confirmed {
        Ok(StatusCode::NO_CONTENT)
    } else {
        let detail =
            "this device does not show these check words any more: choose the other device again";
        Err(Problem::new(
            StatusCode::CONFLICT,
            "other_check_words",
            detail,
        ))
    }
}
