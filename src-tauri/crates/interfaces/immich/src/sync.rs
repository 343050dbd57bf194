//! The stream of changes, from which the app learns what is backed up. A position is a height of the ledger, and the
//! ledger records which one the app has confirmed. So it can continue at any device.
//!
//! The app has one list both for what it need not send and for what it may delete. `phones/app_list.rs` decides
//! which photos are on it, and when the app gets `SyncResetV1` to read it again. Hidden photos are not listed, so a
//! newly installed app sends them with each backup. A photo that the household has from elsewhere is sent once more,
//! and is not added twice.

use axum::Json;
use axum::body::Body;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use futures_util::{StreamExt, stream};
use kinfolio_library::catalog::SenderId;
use kinfolio_library::phones::app_list::AppSession;
use kinfolio_library::phones::uploads::{self, Changes};
use kinfolio_library::{Library, LibraryError};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::request::User;
use crate::{Refusal, account, assets, ids, labels};

/// What can be asked for, with the type of its lines. For other types there is nothing to send.
const USERS: [(&str, &str); 3] = [
    ("AuthUsersV2", "AuthUserV2"),
    ("AuthUsersV1", "AuthUserV1"),
    ("UsersV1", "UserV1"),
];
const ASSETS: [(&str, &str); 2] = [("AssetsV2", "AssetV2"), ("AssetsV1", "AssetV1")];
const ALBUMS: [(&str, &str); 3] = [
    ("AlbumsV3", "AlbumV3"),
    ("AlbumsV2", "AlbumV2"),
    ("AlbumsV1", "AlbumV1"),
];
/// The app shows no album without an owner.
const OWNERS: (&str, &str) = ("AlbumUsersV1", "AlbumUserV1");
const MEMBERS: (&str, &str) = ("AlbumToAssetsV1", "AlbumToAssetV1");
/// The app clears its list, confirms that and asks again. Unlike `AssetDeleteV1`, this touches none of its files.
const RESET: &str = "SyncResetV1";

#[derive(Deserialize)]
pub(crate) struct Wanted {
    #[serde(default)]
    types: Vec<String>,
    reset: Option<bool>,
}

fn line(kind: &str, height: u64, data: &Value) -> String {
    format!(
        "{}\n",
        json!({ "type": kind, "ack": format!("{kind}|{height}"), "data": data })
    )
}

pub(crate) async fn stream(
    State(library): State<Library>,
    User { sender, session }: User,
    Json(wanted): Json<Wanted>,
) -> Result<Response, Refusal> {
    if wanted.reset == Some(true) {
        uploads::set_synced(library.phones(), sender.id, session, 0).await?;
    }
    let is_wanted = |(name, _): &(&str, &str)| wanted.types.iter().any(|one| one == name);
    let app = AppSession {
        sender: sender.id,
        number: session,
    };
    if ASSETS.iter().any(is_wanted) {
        if app.needs_reset(library.phones()).await? {
            return Ok(answer(line(RESET, 0, &json!({})).into()));
        }
        app.note_safe_photos(library.phones()).await?;
    }
    let user = account::about(&library, sender);
    let mut first: String = USERS
        .into_iter()
        .filter(is_wanted)
        .map(|(_, kind)| line(kind, 0, &user))
        .collect();
    let mut albums = Vec::new();
    if let Some((_, kind)) = ALBUMS.into_iter().find(is_wanted) {
        // They are few, so they come every time.
        for (name, count) in uploads::albums(library.core(), sender.id).await? {
            first += &line(kind, 0, &labels::about_album(&user, &name, count));
            albums.push(name);
        }
        if kind != "AlbumV1" && is_wanted(&OWNERS) {
            for name in &albums {
                let owner =
                    json!({ "albumId": ids::of_name(name), "userId": user["id"], "role": "owner" });
                first += &line(OWNERS.1, 0, &owner);
            }
        }
    }
    albums.retain(|_| is_wanted(&MEMBERS));
    let since = uploads::synced(library.core(), sender.id, session).await?;
    let pages = stream::try_unfold(
        ASSETS
            .into_iter()
            .find(is_wanted)
            .map(|(_, kind)| (kind, since)),
        move |next| {
            let library = library.clone();
            let albums = albums.clone();
            async move {
                let Some((kind, since)) = next else {
                    return Ok::<_, LibraryError>(None);
                };
                let page = uploads::changes(library.phones(), sender.id, since).await?;
                let page = app.prepare(library.phones(), page).await?;
                Ok(Some((
                    asset_lines(kind, sender.id, since, &page) + &member_lines(&albums, &page),
                    page.more.then_some((kind, page.height)),
                )))
            }
        },
    );
    let all = stream::iter([Ok(first)])
        .chain(pages)
        .chain(stream::iter([Ok(line("SyncCompleteV1", 0, &json!({})))]));
    Ok(answer(Body::from_stream(all)))
}

fn answer(lines: Body) -> Response {
    let headers = [(header::CONTENT_TYPE, "application/jsonlines+json")];
    (headers, lines).into_response()
}

fn asset_lines(kind: &str, owner: SenderId, since: u64, page: &Changes) -> String {
    let lines = page.photos.iter().enumerate().map(|(at, photo)| {
        let mut asset = assets::about(owner, photo);
        if kind == "AssetV2" {
            asset["duration"] = json!(photo.0.metadata.duration_ms);
        }
        if page.live_videos.contains(&photo.0.id) {
            asset["visibility"] = json!("hidden");
        }
        asset["livePhotoVideoId"] = json!(page.video_of.get(&photo.0.id).map(ids::of_asset));
        // The app confirms the last line that it has stored. Only the last line of a page completes its height.
        let is_last = at + 1 == page.photos.len();
        line(kind, if is_last { page.height } else { since }, &asset)
    });
    lines.collect()
}

/// The app is not told when a photo leaves an album, because it would put it back.
fn member_lines(albums: &[String], page: &Changes) -> String {
    let mut lines = String::new();
    for (photo, sha1) in &page.photos {
        for name in photo.albums.iter().filter(|name| albums.contains(name)) {
            let member = json!({ "albumId": ids::of_name(name), "assetId": ids::of_asset(sha1) });
            lines += &line(MEMBERS.1, 0, &member);
        }
    }
    lines
}

#[derive(Deserialize)]
pub(crate) struct Confirmed {
    acks: Vec<String>,
}

pub(crate) async fn confirm(
    State(library): State<Library>,
    user: User,
    Json(confirmed): Json<Confirmed>,
) -> Result<StatusCode, Refusal> {
    let positions = confirmed.acks.iter().filter_map(|ack| ack.split_once('|'));
    if positions.clone().any(|(kind, _)| kind == RESET) {
        let app = AppSession {
            sender: user.sender.id,
            number: user.session,
        };
        app.confirm_reset(library.phones()).await?;
        return Ok(StatusCode::NO_CONTENT);
    }
    let of_assets = positions.filter(|(kind, _)| ASSETS.iter().any(|(_, known)| kind == known));
    if let Some(height) = of_assets
        .filter_map(|(_, height)| height.parse().ok())
        .max()
    {
        uploads::set_synced(library.phones(), user.sender.id, user.session, height).await?;
    }
    Ok(StatusCode::NO_CONTENT)
}

pub(crate) async fn reset(
    State(library): State<Library>,
    user: User,
) -> Result<StatusCode, Refusal> {
    uploads::set_synced(library.phones(), user.sender.id, user.session, 0).await?;
    Ok(StatusCode::NO_CONTENT)
}
