//! Faces and their groups, birthdays, and the state of recognition.

use axum::Json;
use axum::extract::State;
use axum::response::Response;
use kinfolio_api_types::Problem;
use kinfolio_api_types::bodies;
use kinfolio_api_types::faces::{
    AreaParams, BirthdayBody, BirthdayChange, Birthdays, Decided, FaceDecision, FaceGroups,
    FacesParams, GroupFaces, group_id,
};
use kinfolio_api_types::labels::Defined;
use kinfolio_api_types::recognition::{RecognitionChange, RecognitionStatus};
use kinfolio_library::Library;
use kinfolio_library::catalog::{Area, FileHash};
use kinfolio_library::query::SEARCH_LIMIT_MAX;
use kinfolio_library::recognition::{self, decisions, download, people};

use super::photos::FOR_GOOD;
use super::pictures::jpeg_response;
use super::search::bounded;
use crate::extract::{self, Query, Segment};

const FACES_DEFAULT: u32 = 200;

/// Lists the people with names, and the groups of faces that have none yet
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/face-groups",
    tag = "organise",
    responses((status = 200, body = FaceGroups))
))]
pub(crate) async fn face_groups(
    State(library): State<Library>,
) -> Result<Json<FaceGroups>, Problem> {
    let groups = bodies(people::list(library.recognizer()).await?);
    Ok(Json(FaceGroups { groups }))
}

/// Lists the faces of a group
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/face-groups/{id}",
    tag = "organise",
    params(("id" = String, Path, description = "the group's id, percent-encoded"), FacesParams),
    responses((status = 200, body = GroupFaces))
))]
pub(crate) async fn face_group(
    State(library): State<Library>,
    Segment(id): Segment<String>,
    Query(params): Query<FacesParams>,
) -> Result<Json<GroupFaces>, Problem> {
    let limit = bounded(params.limit, FACES_DEFAULT, SEARCH_LIMIT_MAX)?;
    let (person, members) = people::with_faces(library.recognizer(), group_id(&id)?).await?;
    Ok(Json(GroupFaces {
        group: person.into(),
        faces: members
            .iter()
            .skip(params.from as usize)
            .take(limit)
            .map(Into::into)
            .collect(),
        total: members.len() as u64,
    }))
}

/// Names, merges, splits, rejects or hides faces, or chooses a cover
///
/// One undo reverts it.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/face-decisions",
    tag = "organise",
    responses((status = 200, body = Decided))
))]
pub(crate) async fn decide_faces(
    State(library): State<Library>,
    extract::Json(body): extract::Json<FaceDecision>,
) -> Result<Json<Decided>, Problem> {
    let (decision, faces) = body.try_into()?;
    let (done, group) = decisions::decide(library.recognizer(), decision, faces).await?;
    Ok(Json(Decided {
        state: done.settled.into(),
        height: done.height,
        photos: done.photos,
        action: done.action.map(|id| id.to_string()),
        group: group.map(|id| id.to_string()),
    }))
}

/// Returns a square picture of a face
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/photos/{id}/face",
    tag = "photos",
    params(("id" = String, Path, description = "SHA-256 of the original, hex"), AreaParams),
    responses((status = 200, body = Vec<u8>, content_type = "image/jpeg"))
))]
pub(crate) async fn face(
    State(library): State<Library>,
    Segment(id): Segment<FileHash>,
    Query(params): Query<AreaParams>,
) -> Result<Response, Problem> {
    let area = params.area.parse::<Area>();
    let area = area.map_err(|error| Problem::bad_request("bad_parameter", error.to_string()))?;
    let tag = format!("\"{id}-face-{}\"", area.to_string().replace(',', "-"));
    Ok(jpeg_response(
        people::picture(library.recognizer(), id, area).await?,
        tag,
        FOR_GOOD,
    ))
}

/// Lists the known birthdays
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/birthdays",
    tag = "organise",
    responses((status = 200, body = Birthdays))
))]
pub(crate) async fn birthdays(State(library): State<Library>) -> Result<Json<Birthdays>, Problem> {
    let all = people::birthdays(library.recognizer()).await?.into_iter();
    let birthdays = all
        .map(|(name, day)| BirthdayBody {
            name,
            birthday: day.to_string(),
        })
        .collect();
    Ok(Json(Birthdays { birthdays }))
}

/// Sets or removes a person's birthday
#[cfg_attr(feature = "openapi", utoipa::path(
    put,
    path = "/api/v1/people/{name}/birthday",
    tag = "organise",
    params(("name" = String, Path, description = "percent-encoded, `/` as `%2F`")),
    responses((status = 200, body = Defined))
))]
pub(crate) async fn set_birthday(
    State(library): State<Library>,
    Segment(name): Segment<String>,
    extract::Json(body): extract::Json<BirthdayChange>,
) -> Result<Json<Defined>, Problem> {
    let state = people::set_birthday(library.recognizer(), &name, body.birthday.as_deref()).await?;
    Ok(Json(state.into()))
}

/// Says how many photos are analysed, and what is missing for that
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/recognition",
    tag = "organise",
    responses((status = 200, body = RecognitionStatus))
))]
pub(crate) async fn recognition_status(
    State(library): State<Library>,
) -> Result<Json<RecognitionStatus>, Problem> {
    let status = recognition::status(library.recognizer()).await?;
    let folder = library.core().layout().models();
    Ok(Json(RecognitionStatus {
        jobs: status.jobs.into_iter().map(Into::into).collect(),
        waiting_for: status.pause.map(Into::into),
        cores: (status.cores > 0).then_some(status.cores),
        folder: std::path::absolute(&folder)
            .unwrap_or(folder)
            .display()
            .to_string(),
        download: status.download.map(Into::into),
    }))
}

/// Downloads the models that this device lacks
///
/// This is the consent to ask their publishers' servers. It holds across restarts until the models have arrived.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/recognition/download",
    tag = "organise",
    responses((status = 200, body = RecognitionStatus))
))]
pub(crate) async fn download_models(
    State(library): State<Library>,
) -> Result<Json<RecognitionStatus>, Problem> {
    download::agree(library.recognizer()).await?;
    recognition_status(State(library)).await
}

/// Stops downloading models, also from other devices, and deletes what is incomplete
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/recognition/download",
    tag = "organise",
    responses((status = 200, body = RecognitionStatus))
))]
pub(crate) async fn stop_model_download(
    State(library): State<Library>,
) -> Result<Json<RecognitionStatus>, Problem> {
    download::stop(library.recognizer()).await?;
    recognition_status(State(library)).await
}

/// Switches the recognition of faces, things or text on or off for the household
///
/// Every device deletes what it has found for a kind that is off. Names stay.
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/recognition",
    tag = "organise",
    responses((status = 200, body = Defined))
))]
pub(crate) async fn switch_recognition(
    State(library): State<Library>,
    extract::Json(body): extract::Json<RecognitionChange>,
) -> Result<Json<Defined>, Problem> {
    let state = recognition::switch(library.recognizer(), body.into()).await?;
    Ok(Json(state.into()))
}
