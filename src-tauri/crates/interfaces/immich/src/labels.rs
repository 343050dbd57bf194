//! Albums and tags, for clients that sort their uploads. A phone's token sees only the albums that it has asked for.
//!
//! Album sync for such a token works only once all voting devices are updated.

use axum::Json;
use axum::extract::{Path, Query, State};
use axum::http::StatusCode;
use kinfolio_library::access::Scope;
use kinfolio_library::catalog::{LabelKind, PhotoChange, PhotoFile};
use kinfolio_library::phones::{Sender, uploads};
use kinfolio_library::{Library, labels};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::request::{Answer, User};
use crate::{Refusal, account, ids};

/// The fields of all schemas that describe an album. Since version 3, its owner comes from `albumUsers`.
pub(crate) fn about_album(owner: &Value, name: &str, count: u64) -> Value {
    json!({
        "id": ids::of_name(name), "albumName": name, "name": name, "assetCount": count, "description": "",
        "ownerId": owner["id"], "owner": owner, "albumUsers": [{ "user": owner, "role": "owner" }],
        "assets": [], "albumThumbnailAssetId": null, "thumbnailAssetId": null, "order": "desc",
        "shared": false, "hasSharedLink": false, "isActivityEnabled": false, "isPinned": false,
        "createdAt": ids::time(0), "updatedAt": ids::time(0),
    })
}

/// The labels that a sender sees, with the numbers of their photos.
async fn listed(
    library: &Library,
    sender: Sender,
    list: LabelKind,
) -> Result<Vec<(String, u64)>, Refusal> {
    if list == LabelKind::Albums && !sender.may(Scope::Add) {
        return Ok(uploads::albums(library.core(), sender.id).await?);
    }
    sender.expect(Scope::Add)?;
    let all = labels::list(library.core(), list, false).await?.value;
    Ok(all.into_iter().map(|one| (one.name, one.count)).collect())
}

/// The one with an id. An app goes on filling its album after the household has renamed it.
async fn named(
    library: &Library,
    sender: Sender,
    list: LabelKind,
    id: &str,
) -> Result<(String, u64), Refusal> {
    let find = |all: Vec<(String, u64)>| all.into_iter().find(|(name, _)| ids::of_name(name) == id);
    let mut found = find(listed(library, sender, list).await?);
    if found.is_none() && list == LabelKind::Albums {
        found = find(uploads::albums(library.core(), sender.id).await?);
    }
    let text = "there is no album or tag with this id, or it was renamed: list them again";
    found.ok_or_else(|| Refusal::bad(text))
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Filter {
    asset_id: Option<String>,
}

pub(crate) async fn albums(
    State(library): State<Library>,
    User { sender, .. }: User,
    Query(filter): Query<Filter>,
) -> Answer {
    let owner = account::about(&library, sender);
    let mut all = listed(&library, sender, LabelKind::Albums).await?;
    if let Some(id) = filter.asset_id {
        let photo = ids::assets(&library, &[id]).await?.pop().flatten();
        all.retain(|(name, _)| {
            photo
                .as_ref()
                .is_some_and(|(photo, _)| photo.albums.contains(name))
        });
    }
    Ok(Json(
        all.iter()
            .map(|(name, count)| about_album(&owner, name, *count))
            .collect(),
    ))
}

pub(crate) async fn album(
    State(library): State<Library>,
    user: User,
    Path(id): Path<String>,
) -> Answer {
    let owner = account::about(&library, user.sender);
    let (name, count) = named(&library, user.sender, LabelKind::Albums, &id).await?;
    Ok(Json(about_album(&owner, &name, count)))
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct NewAlbum {
    album_name: String,
    asset_ids: Option<Vec<String>>,
}

pub(crate) async fn create_album(
    State(library): State<Library>,
    user: User,
    Json(new): Json<NewAlbum>,
) -> Result<(StatusCode, Json<Value>), Refusal> {
    let owner = account::about(&library, user.sender);
    let id =
        ids::of_name(&uploads::make_album(library.phones(), user.sender, &new.album_name).await?);
    add(
        &library,
        user.sender,
        LabelKind::Albums,
        &id,
        new.asset_ids.unwrap_or_default(),
    )
    .await?;
    let (name, count) = named(&library, user.sender, LabelKind::Albums, &id).await?;
    Ok((StatusCode::CREATED, Json(about_album(&owner, &name, count))))
}

#[derive(Deserialize)]
pub(crate) struct NewTags {
    tags: Vec<String>,
}

pub(crate) async fn create_tags(
    State(library): State<Library>,
    user: User,
    Json(new): Json<NewTags>,
) -> Answer {
    user.sender.expect(Scope::Add)?;
    let mut made = Vec::new();
    for tag in new.tags {
        let id = ids::of_name(&uploads::make_label(library.phones(), LabelKind::Tags, &tag).await?);
        let name = tag.rsplit('/').next();
        made.push(json!({ "id": id, "name": name, "value": tag, "createdAt": ids::time(0), "updatedAt": ids::time(0) }));
    }
    Ok(Json(made.into()))
}

#[derive(Deserialize)]
pub(crate) struct Assets {
    ids: Vec<String>,
}

pub(crate) async fn add_to_album(
    State(library): State<Library>,
    user: User,
    Path(id): Path<String>,
    Json(assets): Json<Assets>,
) -> Answer {
    add(&library, user.sender, LabelKind::Albums, &id, assets.ids)
        .await
        .map(Json)
}

pub(crate) async fn add_to_tag(
    State(library): State<Library>,
    user: User,
    Path(id): Path<String>,
    Json(assets): Json<Assets>,
) -> Answer {
    add(&library, user.sender, LabelKind::Tags, &id, assets.ids)
        .await
        .map(Json)
}

async fn add(
    library: &Library,
    sender: Sender,
    list: LabelKind,
    label: &str,
    assets: Vec<String>,
) -> Result<Value, Refusal> {
    let (name, _) = named(library, sender, list, label).await?;
    let is_album = list == LabelKind::Albums;
    let found = ids::assets(library, &assets).await?;
    let has_label =
        |photo: &PhotoFile| (if is_album { &photo.albums } else { &photo.tags }).contains(&name);
    let lacking = found
        .iter()
        .flatten()
        .filter(|(photo, _)| !has_label(photo));
    let lacking = lacking.map(|(photo, _)| photo.id).collect();
    let change = if is_album {
        PhotoChange {
            add_albums: vec![name.clone()],
            ..PhotoChange::default()
        }
    } else {
        PhotoChange {
            add_tags: vec![name.clone()],
            ..PhotoChange::default()
        }
    };
    let changed = uploads::describe(library.phones(), sender, lacking, change).await?;
    let results = found.iter().zip(assets).map(|(found, id)| {
        let error = match found {
            Some((photo, _)) if changed.contains(&photo.id) => {
                return json!({ "id": id, "success": true });
            }
            Some((photo, _)) if has_label(photo) => "duplicate",
            Some(_) => "no_permission",
            None => "not_found",
        };
        json!({ "id": id, "success": false, "error": error })
    });
    Ok(results.collect())
}
