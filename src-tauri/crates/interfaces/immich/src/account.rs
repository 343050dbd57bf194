//! What clients ask about the server and the user before they upload.

use axum::extract::{Path, State};
use axum::http::{HeaderName, StatusCode, header};
use axum::response::{AppendHeaders, IntoResponse};
use axum::{Extension, Json};
use bytesize::ByteSize;
use cookie::time::Duration;
use cookie::{Cookie, SameSite};
use kinfolio_library::access::Scope;
use kinfolio_library::phones::{self, Sender};
use kinfolio_library::{Library, household};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::request::{Answer, COOKIE, Guest, IsHttps, User};
use crate::{Refusal, ids};

/// The version of the description that this follows. Clients choose their requests by it.
const MAJOR: u8 = 4;

/// The last of the description's optional features that Kinfolio has. They count up, so a higher number would promise
/// passkeys, and 5 would make the app send its photos to `/api/uploads`.
const FEATURE_LEVEL: u8 = 1;

const LOGIN_MESSAGE: &str =
    "Kinfolio: enter any email address, and this phone's token as the password.";

/// The longest that clients keep a cookie.
const COOKIE_LIFETIME: Duration = Duration::days(400);

pub(crate) async fn well_known(_: Guest) -> Json<Value> {
    Json(json!({ "api": { "endpoint": "/api" } }))
}

pub(crate) async fn server(
    State(library): State<Library>,
    _: Guest,
    Path(topic): Path<String>,
    user: Result<User, Refusal>,
) -> Answer {
    let endings = |usual: &[&str], rare: &[&str]| {
        usual
            .iter()
            .chain(rare)
            .map(|ending| format!(".{ending}"))
            .collect::<Vec<_>>()
    };
    Ok(Json(match topic.as_str() {
        "ping" => json!({ "res": "pong" }),
        "version" => {
            json!({ "major": MAJOR, "minor": 0, "patch": 0, "prerelease": null, "featureLevel": FEATURE_LEVEL })
        }
        "about" => {
            json!({ "version": format!("v{MAJOR}.0.0"), "versionUrl": "", "licensed": false })
        }
        // The app leaves out a file with another ending, and still calls its backup complete.
        "media-types" => json!({
            "image": endings(&phones::PICTURES, &phones::RARE_PICTURES),
            "video": endings(&phones::MOVIES, &phones::RARE_MOVIES),
            "sidecar": [".xmp"],
        }),
        "features" => {
            let off = "configFile duplicateDetection email facialRecognition importFaces map oauth oauthAutoLaunch ocr \
                realtimeTranscoding reverseGeocoding search smartSearch trash";
            let on = [("passwordLogin", true), ("sidecar", true)];
            off.split(' ').map(|name| (name, false)).chain(on).collect()
        }
        "config" => json!({
            "loginPageMessage": LOGIN_MESSAGE,
            "isInitialized": true, "isOnboarded": true, "maintenanceMode": false, "publicUsers": false,
            "externalDomain": "", "mapDarkStyleUrl": "", "mapLightStyleUrl": "", "oauthButtonText": "",
            "oauthAccountManagementUrl": "", "minFaces": 3, "trashDays": 30, "userDeleteDelay": 7,
        }),
        "storage" => {
            user?;
            let (free, size) = phones::disk_space(library.core());
            let used = size.saturating_sub(free);
            let text = |bytes: u64| ByteSize(bytes).display().iec().to_string();
            json!({
                "diskAvailable": text(free), "diskAvailableRaw": free, "diskSize": text(size), "diskSizeRaw": size,
                "diskUse": text(used), "diskUseRaw": used, "diskUsagePercentage": 100.0 * used as f64 / size.max(1) as f64,
            })
        }
        _ => {
            return Err(Refusal(
                StatusCode::NOT_FOUND,
                "Kinfolio answers only what backups need".to_owned(),
            ));
        }
    }))
}

/// The fields of the settings for everybody, and of those for users. They succeed the topics `config` and `features`.
pub(crate) async fn config(_: Guest) -> Json<Value> {
    let off = json!({ "enabled": false });
    Json(json!({
        "server": { "loginPageMessage": LOGIN_MESSAGE, "externalDomain": "", "publicUsers": false },
        "passwordLogin": { "enabled": true }, "passkey": off, "reverseGeocoding": off,
        "oauth": { "enabled": false, "autoLaunch": false, "buttonText": "" },
        "map": { "enabled": false, "darkStyle": "", "lightStyle": "" },
        "ffmpeg": { "realtime": { "enabled": false, "resolutions": [], "videoCodecs": [] } },
        "image": { "fullsize": off, "preview": { "size": 1080 }, "thumbnail": { "size": 256 } },
        "machineLearning": {
            "enabled": false, "clip": off, "duplicateDetection": off, "ocr": off,
            "facialRecognition": { "enabled": false, "minFaces": 3 },
        },
        "notifications": { "apprise": off, "smtp": off },
        "trash": { "enabled": false, "days": 30 }, "user": { "deleteDelay": 7 },
    }))
}

#[derive(Deserialize)]
pub(crate) struct Credentials {
    password: String,
}

pub(crate) async fn login(
    State(library): State<Library>,
    guest: Guest,
    Extension(is_https): Extension<IsHttps>,
    given: Result<Json<Credentials>, axum::extract::rejection::JsonRejection>,
) -> Result<impl IntoResponse, Refusal> {
    let Json(given) = given.map_err(|error| {
        let text =
            "the sign-in is too large or cannot be read: send JSON with the token as its password";
        Refusal(error.status(), text.to_owned())
    })?;
    let user = about(&library, guest.sign_in(&given.password).await?);
    let session = u64::from_be_bytes(kinfolio_environment::random());
    let token = format!("{}.{session}", given.password.trim());
    let body = json!({
        "accessToken": token,
        "userId": user["id"], "userEmail": user["email"], "name": user["name"],
        "isAdmin": false, "isOnboarded": true, "profileImagePath": "", "shouldChangePassword": false,
    });
    let cookies = cookies(&token, COOKIE_LIFETIME, is_https);
    Ok((StatusCode::CREATED, cookies, Json(body)))
}

/// The cookies that Immich sets.
fn cookies(
    token: &str,
    lifetime: Duration,
    IsHttps(is_https): IsHttps,
) -> AppendHeaders<[(HeaderName, String); 3]> {
    let all = [
        (COOKIE, token),
        ("immich_auth_type", "password"),
        ("immich_is_authenticated", "true"),
    ];
    AppendHeaders(all.map(|name_and_value| {
        let cookie = Cookie::build(name_and_value)
            .http_only(true)
            .same_site(SameSite::Lax)
            .path("/")
            .max_age(lifetime)
            .secure(is_https);
        (header::SET_COOKIE, cookie.to_string())
    }))
}

/// The app forgets its token. Only the household can revoke it.
pub(crate) async fn logout(_: User, Extension(is_https): Extension<IsHttps>) -> impl IntoResponse {
    let body = json!({ "successful": true, "redirectUri": "/" });
    (cookies("", Duration::ZERO, is_https), Json(body))
}

pub(crate) async fn validate(_: User) -> Json<Value> {
    Json(json!({ "authStatus": true }))
}

/// The fields of all schemas that describe a user.
pub(crate) fn about(library: &Library, sender: Sender) -> Value {
    json!({
        "id": ids::of_user(sender.id), "name": sender.name(library.phones()),
        "email": format!("{}@{}", sender.id, phones::host_name(library.core())),
        "storageLabel": household::status(library.core()).household,
        "avatarColor": "orange", "hasProfileImage": false, "profileImagePath": "", "status": "active",
        "isAdmin": false, "shouldChangePassword": false, "oauthId": "", "pinCode": null, "license": null,
        "quotaSizeInBytes": null, "quotaUsageInBytes": 0, "clusterGroupId": ids::of_name("household"),
        "createdAt": ids::time(0), "updatedAt": ids::time(0), "profileChangedAt": ids::time(0), "deletedAt": null,
    })
}

pub(crate) async fn user(State(library): State<Library>, user: User) -> Json<Value> {
    Json(about(&library, user.sender))
}

pub(crate) async fn preferences(_: User) -> Json<Value> {
    let off = json!({ "enabled": false, "sidebarWeb": false });
    Json(json!({
        "albums": { "defaultAssetOrder": "asc" }, "cast": { "gCastEnabled": false },
        "download": { "archiveSize": 1 << 30, "includeEmbeddedVideos": false },
        "emailNotifications": { "enabled": false, "albumInvite": false, "albumUpdate": false },
        "appriseNotifications": {
            "enabled": false, "albumInvite": false, "albumUpdate": false, "tag": "", "urls": [],
            "useServerConfig": false,
        },
        "people": { "enabled": false, "sidebarWeb": false, "updateStrategy": "self" },
        "memories": { "enabled": false, "sidebarWeb": false, "duration": 5 },
        "purchase": { "showSupportBadge": false, "hideBuyButtonUntil": "2100-01-01T00:00:00.000Z" },
        "folders": off, "ratings": off, "recentlyAdded": off, "sharedLinks": off, "tags": off,
    }))
}

pub(crate) async fn key(State(library): State<Library>, User { sender, .. }: User) -> Json<Value> {
    let permissions: &[&str] = if sender.may(Scope::Add) {
        &["all"]
    } else {
        &["asset.upload", "user.read"]
    };
    Json(json!({
        "id": ids::of_user(sender.id), "name": sender.name(library.phones()), "permissions": permissions,
        "createdAt": ids::time(0), "updatedAt": ids::time(0),
    }))
}

/// Clients pause Immich's queues during an upload. Kinfolio has none.
pub(crate) async fn jobs(_: User) -> Json<Value> {
    Json(json!({}))
}

/// Any queue is empty, whatever the command.
pub(crate) async fn command_job(_: User) -> Json<Value> {
    Json(json!({
        "jobCounts": { "active": 0, "completed": 0, "delayed": 0, "failed": 0, "paused": 0, "waiting": 0 },
        "queueStatus": { "isActive": false, "isPaused": false },
    }))
}
