//! Creates links for a week whose files are in the family's cloud. `links` lists and revokes them.

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::bodies;
use kinfolio_api_types::cloud_links::{
    CloudLinks, LinkBucket, LinkEstimate, LinkUpload, NewCloudLink,
};
use kinfolio_http_access::Caller;
use kinfolio_library::catalog::FileHash;
use kinfolio_library::showing::Chosen;
use kinfolio_library::{Library, cloud_links};

use super::backup::unusable;
use super::edits::selected;
use super::session::grant;
use crate::{App, extract};

/// The album or the selection in a request.
pub(super) fn chosen(
    album: Option<String>,
    ids: Option<Vec<FileHash>>,
    query: Option<String>,
    except: Option<Vec<FileHash>>,
) -> Result<Chosen, Problem> {
    match album {
        None => Ok(Chosen::Photos(selected(ids, query, except, true)?)),
        Some(album) if ids.is_none() && query.is_none() && except.is_none() => {
            Ok(Chosen::Album(album))
        }
        Some(_) => Err(Problem::unprocessable(
            "bad_body",
            "give only one of `album`, `ids` and `query`",
        )),
    }
}

pub(super) async fn overview(library: &Library, caller: &Caller) -> Result<CloudLinks, Problem> {
    Ok(CloudLinks {
        bucket: cloud_links::bucket(library),
        named: cloud_links::named_bucket(library).is_some(),
        uploads: bodies(cloud_links::uploads_of(library, grant(caller)?)),
        links: bodies(cloud_links::list(library).await?),
    })
}

/// Says how much a link in the cloud would upload
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/cloud-links/estimate",
    tag = "share",
    responses((status = 200, body = LinkEstimate), (status = 404, response = Problem))
))]
pub(crate) async fn estimate_cloud_link(
    State(library): State<Library>,
    extract::Json(body): extract::Json<NewCloudLink>,
) -> Result<Json<LinkEstimate>, Problem> {
    let chosen = chosen(body.album, body.ids, body.query, body.except)?;
    Ok(Json(
        cloud_links::estimate(&library, chosen, body.size.map(Into::into))
            .await?
            .into(),
    ))
}

/// Creates a link for a week in the cloud
///
/// It shows the photos as they are now, and works while all devices are off. The answer comes once the cloud is known
/// to allow links. `GET /api/v1/links` has the progress of the upload, and finally the address.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/cloud-links",
    tag = "share",
    responses((status = 202, body = LinkUpload), (status = 404, response = Problem))
))]
pub(crate) async fn create_cloud_link(
    State(app): State<App>,
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(body): extract::Json<NewCloudLink>,
) -> Result<(StatusCode, Json<LinkUpload>), Problem> {
    let chosen = chosen(body.album, body.ids, body.query, body.except)?;
    let no_page = || {
        Problem::not_found(
            "no_ui",
            "this build has no web UI: run `make`, then build Kinfolio again",
        )
    };
    let page = (app.cloud_page)().ok_or_else(no_page)?;
    let upload = cloud_links::start(
        &library,
        chosen,
        body.size.map(Into::into),
        grant(&caller)?,
        page,
    )
    .await;
    Ok((StatusCode::ACCEPTED, Json(upload.map_err(unusable)?.into())))
}

/// Names the bucket for links in the cloud
///
/// Each device needs credentials for it, which `POST /api/v1/backup/prepare` saves. Existing links stay where they are.
#[cfg_attr(feature = "openapi", utoipa::path(
    put,
    path = "/api/v1/cloud-links/bucket",
    tag = "share",
    responses((status = 200, body = CloudLinks))
))]
pub(crate) async fn name_link_bucket(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(body): extract::Json<LinkBucket>,
) -> Result<Json<CloudLinks>, Problem> {
    caller.expect_token()?;
    cloud_links::name_bucket(&library, body.bucket.as_deref()).await?;
    Ok(Json(overview(&library, &caller).await?))
}
