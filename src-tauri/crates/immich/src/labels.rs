//! Albums and tags, for command lines that sort their uploads. A phone's token sees none and creates none.

use axum::Json;
use axum::extract::{Path, Query, State};
use axum::http::StatusCode;
use kinfolio_library::access::Scope;
use kinfolio_library::catalog::{Change, LabelKind};
use kinfolio_library::phones::{Sender, uploads};
use kinfolio_library::{Library, labels};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::request::{Answer, User};
use crate::{Refusal, account, ids};

fn about_album(owner: &Value, name: &str, count: u64) -> Value {
    json!({
        "id": ids::of_name(name), "albumName": name, "assetCount": count, "description": "",
        "ownerId": owner["id"], "owner": owner, "albumUsers": [], "assets": [], "albumThumbnailAssetId": null,
        "shared": false, "hasSharedLink": false, "isActivityEnabled": false,
        "createdAt": ids::time(0), "updatedAt": ids::time(0),
    })
}

/// The name of the label with an id, and the number of its photos.
async fn named(library: &Library, list: LabelKind, id: &str) -> Result<(String, u64), Refusal> {
    let found = labels::list(library, list, false)
        .await?
        .value
        .into_iter()
        .find(|label| ids::of_name(&label.name) == id);
    let text = "there is no album or tag with this id, or it was renamed: list them again";
    found
        .map(|label| (label.name, label.count))
        .ok_or_else(|| Refusal::bad(text))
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
    if !sender.may(Scope::Add) {
        return Ok(Json(json!([])));
    }
    let (owner, mut all) = (
        account::about(&library, sender),
        labels::list(&library, LabelKind::Albums, false)
            .await?
            .value,
    );
    if let Some(id) = filter.asset_id {
        let photo = ids::assets(&library, &[id]).await?.pop().flatten();
        all.retain(|album| {
            photo
                .as_ref()
                .is_some_and(|(photo, _)| photo.albums.contains(&album.name))
        });
    }
    Ok(Json(
        all.iter()
            .map(|album| about_album(&owner, &album.name, album.count))
            .collect(),
    ))
}

pub(crate) async fn album(
    State(library): State<Library>,
    user: User,
    Path(id): Path<String>,
) -> Answer {
    let owner = account::about(&library, user.sender.expect(Scope::Add)?);
    let (name, count) = named(&library, LabelKind::Albums, &id).await?;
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
    let owner = account::about(&library, user.sender.expect(Scope::Add)?);
    let id =
        ids::of_name(&uploads::make_label(&library, LabelKind::Albums, &new.album_name).await?);
    add(
        &library,
        user.sender,
        LabelKind::Albums,
        &id,
        new.asset_ids.unwrap_or_default(),
    )
    .await?;
    let (name, count) = named(&library, LabelKind::Albums, &id).await?;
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
        let id = ids::of_name(&uploads::make_label(&library, LabelKind::Tags, &tag).await?);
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
    sender.expect(Scope::Add)?;
    let ((name, _), is_album) = (
        named(library, list, label).await?,
        list == LabelKind::Albums,
    );
    let (mut results, mut photos) = (Vec::new(), Vec::new());
    for (found, id) in ids::assets(library, &assets).await?.into_iter().zip(assets) {
        results.push(match found {
            None => json!({ "id": id, "success": false, "error": "not_found" }),
            Some((photo, _))
                if (if is_album { &photo.albums } else { &photo.tags }).contains(&name) =>
            {
                json!({ "id": id, "success": false, "error": "duplicate" })
            }
            Some((photo, _)) => {
                photos.push(photo.id);
                json!({ "id": id, "success": true })
            }
        });
    }
    let change = match is_album {
        true => Change {
            add_albums: vec![name],
            ..Change::default()
        },
        false => Change {
            add_tags: vec![name],
            ..Change::default()
        },
    };
    uploads::describe(library, &photos, change).await?;
    Ok(results.into())
}
