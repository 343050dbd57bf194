//! Uploads, and what a client may know about them.
//!
//! `visibility=archive` archives an upload, and `locked` hides it. The ids of assets come from the SHA-1 of their
//! files. The check for known files does not find an older photo until its SHA-1 has been recorded in the background.

use axum::Json;
use axum::body::{Body, HttpBody};
use axum::extract::{Path, Query, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::IntoResponse;
use base64::prelude::{BASE64_STANDARD, Engine};
use futures_util::TryStreamExt;
use jiff::Timestamp;
use kinfolio_common::limits::{FORM_FIELD_BYTES_MAX, SIDECAR_BYTES_MAX};
use kinfolio_library::Origin;
use kinfolio_library::access::Scope;
use kinfolio_library::browse::PreviewSize;
use kinfolio_library::catalog::{Adjustments, Kind, PhotoChange, Position, SenderId, Sha1};
use kinfolio_library::phones::uploads::{self, Hashed};
use kinfolio_library::upload::{self, Received, Upload};
use kinfolio_library::{Library, LibraryEntry, pictures};
use multer::{Constraints, Multipart, SizeLimit};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::request::{Answer, User};
use crate::{Refusal, ids};

const PAGE_MAX: usize = 1000;

/// The fields of all schemas that describe an asset. `duration` is left to the caller, because its type differs.
pub(crate) fn about(owner: SenderId, (photo, sha1): &Hashed) -> Value {
    // An app that has the bytes of a purged photo does not learn what the household has recorded about it.
    let without_details = photo.purged.then(|| photo.clone().without_details());
    let photo = without_details.as_ref().unwrap_or(photo);
    let taken = photo.taken_at;
    let created = ids::time(taken.wall_ms - i64::from(taken.offset_minutes.unwrap_or(0)) * 60_000);
    let added = ids::time(photo.added_ms.unwrap_or(0));
    let is_deleted = photo.trashed || photo.purged;
    let kind = match photo.metadata.kind {
        Kind::Photo | Kind::Raw => "IMAGE",
        Kind::Video => "VIDEO",
        Kind::File => "OTHER",
    };
    json!({
        "id": ids::of_asset(sha1), "ownerId": ids::of_user(owner), "checksum": BASE64_STANDARD.encode(sha1),
        "originalFileName": photo.name, "originalPath": photo.name, "type": kind, "visibility": "timeline",
        "fileCreatedAt": created, "fileModifiedAt": created, "localDateTime": ids::time(taken.wall_ms),
        "createdAt": added, "updatedAt": added,
        // An asset that is removed from the list would be uploaded again. The app may move its own file to the trash
        // for this, so lost photos never get here.
        "deletedAt": is_deleted.then_some(&added), "isTrashed": is_deleted,
        "width": photo.metadata.width, "height": photo.metadata.height, "duration": null,
        "thumbhash": (!photo.metadata.thumbhash.is_empty()).then(|| BASE64_STANDARD.encode(&photo.metadata.thumbhash)),
        "isFavorite": photo.favorite, "isEdited": false, "isArchived": false, "isOffline": false, "hasMetadata": true,
        "libraryId": null, "livePhotoVideoId": null, "stackId": null,
        "exifInfo": { "fileSizeInByte": photo.size, "dateTimeOriginal": created },
    })
}

/// Reads the form. Its fields can come before or after the file.
async fn read_form(
    library: &Library,
    origin: Origin,
    headers: &HeaderMap,
    body: Body,
) -> Result<(Upload, Received), Refusal> {
    upload::check_form_length(library.ingest(), body.size_hint().lower())?;
    let broken = |error| Refusal::bad(format!("the form cannot be read ({error}): send it again"));
    let kind = headers
        .get(header::CONTENT_TYPE)
        .and_then(|kind| kind.to_str().ok());
    let limits = SizeLimit::new()
        .per_field(FORM_FIELD_BYTES_MAX)
        .for_field("sidecarData", SIDECAR_BYTES_MAX as u64);
    let whole = upload::form_bytes_max(library.ingest());
    let limits =
        Constraints::new().size_limit(limits.for_field("assetData", u64::MAX).whole_stream(whole));
    let boundary = multer::parse_boundary(kind.unwrap_or_default()).map_err(broken)?;
    let mut form = Multipart::with_constraints(body.into_data_stream(), boundary, limits);
    let mut about = Upload::new(origin, "");
    let mut entry = LibraryEntry::default();
    let mut received = None;
    while let Some(field) = form.next_field().await.map_err(broken)? {
        match field.name().unwrap_or_default() {
            "assetData" if received.is_some() => {
                return Err(Refusal::bad("the form has two files: send one at a time"));
            }
            "assetData" => {
                if about.name.is_empty() {
                    field
                        .file_name()
                        .unwrap_or("upload")
                        .clone_into(&mut about.name);
                }
                received = Some(
                    Received::from_sender(library.ingest(), field.map_err(std::io::Error::other))
                        .await?,
                );
            }
            "sidecarData" => about.beside = vec![field.bytes().await.map_err(broken)?],
            "filename" => about.name = field.text().await.map_err(broken)?,
            // It counts only if the file has no date, so a phone with a wrong clock does little harm.
            "fileCreatedAt" => {
                about.modified = field
                    .text()
                    .await
                    .map_err(broken)?
                    .parse::<Timestamp>()
                    .ok()
                    .map(Into::into);
            }
            "isFavorite" => entry.favorite = field.text().await.map_err(broken)? == "true",
            // `hidden` means the video of a Live Photo, which is recognised anyway.
            "visibility" => {
                let given = field.text().await.map_err(broken)?;
                (entry.archived, entry.hidden) = (given == "archive", given == "locked");
            }
            _ => {}
        }
    }
    about.entry = (entry.favorite || entry.archived || entry.hidden).then_some(entry);
    Ok((
        about,
        received.ok_or_else(|| Refusal::bad("the form has no file: send one as assetData"))?,
    ))
}

pub(crate) async fn upload(
    State(library): State<Library>,
    user: User,
    headers: HeaderMap,
    body: Body,
) -> Result<(StatusCode, Json<Value>), Refusal> {
    let (about, received) = read_form(&library, user.sender.into(), &headers, body).await?;
    let id = ids::of_asset(&received.sha1().unwrap_or_default());
    let stored = upload::record(library.ingest(), about, received).await?;
    let (code, status) = if stored.new {
        (StatusCode::CREATED, "created")
    } else {
        (StatusCode::OK, "duplicate")
    };
    Ok((code, Json(json!({ "id": id, "status": status }))))
}

#[derive(Deserialize)]
pub(crate) struct Checks {
    assets: Vec<Check>,
}

#[derive(Deserialize)]
struct Check {
    id: String,
    checksum: String,
}

pub(crate) async fn check(
    State(library): State<Library>,
    user: User,
    Json(Checks { assets }): Json<Checks>,
) -> Answer {
    let sha1 = |Check { checksum, .. }: &Check| {
        let bytes = hex::decode(checksum)
            .or_else(|_| BASE64_STANDARD.decode(checksum))
            .ok();
        let text = "a checksum is not valid: send a SHA-1 in hex or base64";
        bytes
            .filter(|bytes| bytes.len() == size_of::<Sha1>())
            .ok_or_else(|| Refusal::bad(text))
    };
    let found = uploads::with_sha1(
        library.phones(),
        assets.iter().map(sha1).collect::<Result<_, _>>()?,
    )
    .await?;
    kinfolio_library::delivered::record(
        library.core(),
        Some(user.sender.id),
        found.iter().flatten().map(|(photo, _)| photo.id).collect(),
    )
    .await?;
    let results = assets
        .iter()
        .zip(found)
        .map(|(Check { id, .. }, found)| match found.first() {
            Some((photo, sha1)) => json!({
                "id": id, "action": "reject", "reason": "duplicate",
                "assetId": ids::of_asset(sha1), "isTrashed": photo.trashed || photo.purged,
            }),
            None => json!({ "id": id, "action": "accept" }),
        });
    Ok(Json(json!({ "results": results.collect::<Vec<_>>() })))
}

pub(crate) async fn statistics(State(library): State<Library>, user: User) -> Answer {
    let mut total = 0;
    let mut videos = 0;
    loop {
        let (page, _) =
            uploads::list(library.phones(), user.sender.id, total, 10 * PAGE_MAX).await?;
        if page.is_empty() {
            return Ok(Json(
                json!({ "images": total - videos, "videos": videos, "total": total }),
            ));
        }
        total += page.len();
        videos += page
            .iter()
            .filter(|(photo, _)| photo.metadata.kind == Kind::Video)
            .count();
    }
}

/// Other filters are ignored: clients search to list everything.
#[derive(Deserialize)]
pub(crate) struct Search {
    page: Option<usize>,
    /// The number of a page too, as `nextCursor` has given it.
    cursor: Option<String>,
    size: Option<usize>,
    visibility: Option<String>,
}

pub(crate) async fn search(
    State(library): State<Library>,
    User { sender, .. }: User,
    Json(search): Json<Search>,
) -> Answer {
    let cursor = search.cursor.map(|cursor| cursor.parse()).transpose();
    let cursor = cursor.map_err(|_| {
        Refusal::bad("the cursor is not valid: send the nextCursor of the last page")
    })?;
    let page = cursor.or(search.page).unwrap_or(1).max(1);
    let size = search.size.unwrap_or(250).clamp(1, PAGE_MAX);
    let (photos, all) = match search.visibility.as_deref() {
        None | Some("" | "timeline") => {
            uploads::list(
                library.phones(),
                sender.id,
                (page - 1).saturating_mul(size),
                size,
            )
            .await?
        }
        Some(_) => (Vec::new(), 0),
    };
    let items: Vec<_> = photos.iter().map(|photo| about(sender.id, photo)).collect();
    let next = (page.saturating_mul(size) < all).then(|| (page + 1).to_string());
    Ok(Json(json!({
        "assets": {
            "count": items.len(), "total": all, "items": items, "facets": [], "nextPage": next, "nextCursor": next,
        },
        "albums": { "count": 0, "total": 0, "items": [], "facets": [] },
    })))
}

/// The asset with this id, if the sender has uploaded its bytes and it is not hidden.
pub(crate) async fn own(
    library: &Library,
    sender: SenderId,
    id: String,
) -> Result<Hashed, Refusal> {
    match ids::assets(library, &[id]).await?.pop().flatten() {
        Some(found) if uploads::is_from(library.core(), sender, found.0.id).await? => Ok(found),
        _ => Err(Refusal::bad(
            "this token has not uploaded an asset with this id: upload it first",
        )),
    }
}

pub(crate) async fn one(
    State(library): State<Library>,
    User { sender, .. }: User,
    Path(id): Path<String>,
) -> Answer {
    Ok(Json(about(sender.id, &own(&library, sender.id, id).await?)))
}

#[derive(Deserialize)]
pub(crate) struct Size {
    size: Option<String>,
}

/// A preview of a file that the token has sent, as it was sent.
pub(crate) async fn thumbnail(
    State(library): State<Library>,
    User { sender, .. }: User,
    Path(id): Path<String>,
    Query(Size { size }): Query<Size>,
) -> Result<impl IntoResponse, Refusal> {
    let (photo, _) = own(&library, sender.id, id).await?;
    let size = match size.as_deref() {
        None | Some("thumbnail") => PreviewSize::Small,
        Some(_) => PreviewSize::Large,
    };
    let bytes = pictures::preview(&library, photo.id, size, Adjustments::default()).await?;
    let headers = [
        (header::CONTENT_TYPE, "image/jpeg"),
        (header::CACHE_CONTROL, "private, max-age=86400"),
    ];
    Ok((headers, bytes))
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Update {
    description: Option<String>,
    is_favorite: Option<bool>,
    rating: Option<i8>,
    latitude: Option<f64>,
    longitude: Option<f64>,
    date_time_original: Option<String>,
}

/// Clients send what they know from other files after an upload, with zeros for the rest. Like a sidecar, it only fills
/// in what the photo lacks.
pub(crate) async fn update(
    State(library): State<Library>,
    user: User,
    Path(id): Path<String>,
    Json(update): Json<Update>,
) -> Answer {
    let sender = user.sender.expect(Scope::Add)?.id;
    let (photo, _) = own(&library, sender, id.clone()).await?;
    let position = update
        .latitude
        .zip(update.longitude)
        .filter(|at| *at != (0.0, 0.0) && photo.position.is_none());
    let taken = update
        .date_time_original
        .filter(|text| !text.starts_with("0001") && uploads::has_estimated_date(&photo));
    let change = PhotoChange {
        caption: update
            .description
            .filter(|text| !text.is_empty() && photo.caption.is_empty()),
        favorite: update.is_favorite.filter(|is| *is && !photo.favorite),
        rating: update
            .rating
            .and_then(|stars| stars.try_into().ok())
            .filter(|stars| *stars > 0 && photo.rating == 0),
        position: position
            .and_then(|(lat, lon)| Position::new(lat, lon))
            .map(Some),
        taken_at: taken.and_then(|text| text.parse().ok()),
        ..PhotoChange::default()
    };
    if change != PhotoChange::default()
        && uploads::describe(library.phones(), user.sender, vec![photo.id], change)
            .await?
            .is_empty()
    {
        let text = "the household had this photo before, so it was not changed: use a token with the scope edit";
        return Err(Refusal(StatusCode::FORBIDDEN, text.to_owned()));
    }
    Ok(Json(about(sender, &own(&library, sender, id).await?)))
}
