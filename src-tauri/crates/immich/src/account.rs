//! What clients ask about the server and the user before they upload.

use axum::Json;
use axum::extract::{Path, State};
use axum::http::StatusCode;
use kinfolio_library::access::Scope;
use kinfolio_library::phones::{self, Sender};
use kinfolio_library::{Library, household};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::request::{Answer, Guest, User};
use crate::{Refusal, ids};

/// The version of the description that this follows. Clients choose their requests by it.
const MAJOR: u8 = 3;

pub(crate) async fn well_known(_: Guest) -> Json<Value> {
    Json(json!({ "api": { "endpoint": "/api" } }))
}

pub(crate) async fn server(
    State(library): State<Library>,
    _: Guest,
    Path(topic): Path<String>,
    user: Result<User, Refusal>,
) -> Answer {
    let endings = |all: &[&str]| {
        all.iter()
            .map(|ending| format!(".{ending}"))
            .collect::<Vec<_>>()
    };
    Ok(Json(match topic.as_str() {
        "ping" => json!({ "res": "pong" }),
        "version" => json!({ "major": MAJOR, "minor": 0, "patch": 0, "prerelease": null }),
        "about" => {
            json!({ "version": format!("v{MAJOR}.0.0"), "versionUrl": "", "licensed": false })
        }
        "media-types" => {
            json!({ "image": endings(&phones::PICTURES), "video": endings(&phones::MOVIES), "sidecar": [".xmp"] })
        }
        "features" => {
            let off = "configFile duplicateDetection email facialRecognition importFaces map oauth oauthAutoLaunch ocr \
                realtimeTranscoding reverseGeocoding search smartSearch trash";
            let on = [("passwordLogin", true), ("sidecar", true)];
            off.split(' ').map(|name| (name, false)).chain(on).collect()
        }
        "config" => json!({
            "loginPageMessage": "Kinfolio: enter any email address, and this phone's token as the password.",
            "isInitialized": true, "isOnboarded": true, "maintenanceMode": false, "publicUsers": false,
            "externalDomain": "", "mapDarkStyleUrl": "", "mapLightStyleUrl": "", "oauthButtonText": "",
            "oauthAccountManagementUrl": "", "minFaces": 3, "trashDays": 30, "userDeleteDelay": 7,
        }),
        "storage" => {
            user?;
            let (free, size) = phones::disk_space(&library);
            let (used, text) = (size.saturating_sub(free), |bytes: u64| {
                format!("{} GiB", bytes >> 30)
            });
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

#[derive(Deserialize)]
pub(crate) struct Credentials {
    password: String,
}

pub(crate) async fn login(
    State(library): State<Library>,
    guest: Guest,
    Json(given): Json<Credentials>,
) -> Result<(StatusCode, Json<Value>), Refusal> {
    let user = about(&library, guest.sign_in(&given.password).await?);
    let session = u64::from_be_bytes(kinfolio_common::random());
    let body = json!({
        "accessToken": format!("{}.{session}", given.password.trim()),
        "userId": user["id"], "userEmail": user["email"], "name": user["name"],
        "isAdmin": false, "isOnboarded": true, "profileImagePath": "", "shouldChangePassword": false,
    });
    Ok((StatusCode::CREATED, Json(body)))
}

/// The app forgets its token. Only the household can revoke it.
pub(crate) async fn logout(_: User) -> Json<Value> {
    Json(json!({ "successful": true, "redirectUri": "/" }))
}

pub(crate) async fn validate(_: User) -> Json<Value> {
    Json(json!({ "authStatus": true }))
}

/// The fields of all schemas that describe a user.
pub(crate) fn about(library: &Library, sender: Sender) -> Value {
    json!({
        "id": ids::of_user(sender.id), "name": sender.name(library),
        "email": format!("{}@{}", sender.id, phones::host_name(library)),
        "storageLabel": household::status(library).household,
        "avatarColor": "orange", "hasProfileImage": false, "profileImagePath": "", "status": "active",
        "isAdmin": false, "shouldChangePassword": false, "oauthId": "", "pinCode": null, "license": null,
        "quotaSizeInBytes": null, "quotaUsageInBytes": 0,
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
        "memories": { "enabled": false, "sidebarWeb": false, "duration": 5 },
        "purchase": { "showSupportBadge": false, "hideBuyButtonUntil": "2100-01-01T00:00:00.000Z" },
        "folders": off, "people": off, "ratings": off, "recentlyAdded": off, "sharedLinks": off, "tags": off,
    }))
}

pub(crate) async fn key(State(library): State<Library>, User { sender, .. }: User) -> Json<Value> {
    let permissions: &[&str] = if sender.may(Scope::Add) {
        &["all"]
    } else {
        &["asset.upload", "user.read"]
    };
    Json(json!({
        "id": ids::of_user(sender.id), "name": sender.name(&library), "permissions": permissions,
        "createdAt": ids::time(0), "updatedAt": ids::time(0),
    }))
}

/// Clients pause Immich's queues during an upload. Kinfolio has none.
pub(crate) async fn jobs(_: User) -> Json<Value> {
    Json(json!({}))
}
