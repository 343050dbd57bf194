//! The switch for phones and their list, and the few things that a phone may ask. It uploads with `uploads`.

use std::time::Duration;

use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::albums::PageParams;
use kinfolio_api_types::import::Rejected;
use kinfolio_api_types::moment;
use kinfolio_api_types::phones::{
    KnownPhotos, NewPhone, OwnSafety, OwnUpload, OwnUploads, PhoneAddress, PhoneBody,
    PhoneConnected, PhoneLink, Phones, PhonesChange, PhotoIds, SafePhotos, ThisPhone,
};
use kinfolio_http_access::client::Client;
use kinfolio_http_access::phones::FamilyToken;
use kinfolio_http_access::{Caller, cookie};
use kinfolio_library::access::{Scope, tokens};
use kinfolio_library::household::{self, SettingsChange};
use kinfolio_library::phones::uploads::SentState;
use kinfolio_library::phones::{self, PhoneError, Sender, uploads};
use kinfolio_library::query::SEARCH_LIMIT_MAX;
use kinfolio_library::{Library, cloud_links, links};

use super::household::qr;
use super::search::{LIMIT_DEFAULT, bounded};
use crate::extract::{self, Query};

/// More addresses would make the QR code hard to scan.
const LINKED_MAX: usize = 8;

/// The household's name first, and no loopback addresses, unless its devices have no others.
fn addresses(library: &Library) -> Vec<PhoneAddress> {
    let mut all = phones::addresses(library.phones());
    let port = all
        .iter()
        .find(|(_, address)| !address.ip().is_loopback())
        .map(|(_, address)| address.port());
    all.retain(|(_, address)| port.is_none() || !address.ip().is_loopback());
    let by_name = port.map(|port| PhoneAddress {
        url: format!("https://{}:{port}", phones::host_name(library.core())),
        device: None,
    });
    let of_devices = all.into_iter().map(|(device, address)| PhoneAddress {
        url: format!("https://{address}"),
        device: Some(device),
    });
    by_name.into_iter().chain(of_devices).collect()
}

/// Lists the household's phones
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/phones",
    tag = "phones",
    responses((status = 200, body = Phones))
))]
pub(crate) async fn list_phones(State(library): State<Library>) -> Result<Json<Phones>, Problem> {
    let links = links::list(&library)?;
    let in_cloud = cloud_links::list(&library).await?;
    let body = |phone: phones::Phone| {
        let own = links::made_by(&library, &phone.listed.hash)?;
        let open = links
            .iter()
            .filter(|listed| own.contains(&listed.id()) && !listed.is_expired());
        let mut linked_albums = Vec::from_iter(open.map(|listed| listed.album.clone()));
        linked_albums.dedup();
        let is_own = |listed: &&cloud_links::Listed| {
            own.contains(&links::LinkId(listed.link.id)) && !listed.has_ended
        };
        Ok::<_, Problem>(PhoneBody {
            cloud_links: in_cloud.iter().filter(is_own).count(),
            linked_albums,
            family: phone.listed.token.scope == Scope::Family,
            name: phone.listed.token.name,
            uploaded_at: phone.uploaded_ms.map(moment),
            state: phone.listed.state.into(),
        })
    };
    let left_out = phones::inbox::left_out(library.core()).await?;
    let trouble = phones::listening(library.phones()).and_then(Result::err);
    Ok(Json(Phones {
        left_out_count: left_out.count(),
        left_out: Rejected::first_of(&left_out),
        allowed: phones::are_allowed(library.core()),
        certificate_outdated: kinfolio_http_server::tls::root_has_wrong_dates(&library),
        trouble: trouble.as_ref().map(ToString::to_string),
        trouble_said: trouble.as_ref().map(Into::into),
        addresses: addresses(&library),
        phones: phones::list(library.phones())?
            .into_iter()
            .map(body)
            .collect::<Result<_, _>>()?,
    }))
}

/// Allows or refuses phones on all devices
///
/// While they are allowed, each device listens for them on a port of its own, and answers WebDAV and Immich's protocol.
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/phones",
    tag = "phones",
    request_body = PhonesChange,
    responses((status = 200, body = Phones))
))]
pub(crate) async fn allow_phones(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(PhonesChange { allowed }): extract::Json<PhonesChange>,
) -> Result<Json<Phones>, Problem> {
    if allowed {
        caller.expect_token()?;
    }
    household::change_settings(
        &library,
        SettingsChange {
            phones: Some(allowed),
            ..SettingsChange::default()
        },
    )
    .await?;
    wait_for_listener(&library, allowed).await;
    list_phones(State(library)).await
}

/// The listener follows the switch in a moment, if this process has one.
async fn wait_for_listener(library: &Library, is_open: bool) {
    for _ in 0..20 {
        if phones::listening(library.phones()).is_some() == is_open {
            return;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// Connects a phone
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/phones",
    tag = "phones",
    request_body = NewPhone,
    responses((status = 201, body = PhoneConnected))
))]
pub(crate) async fn connect_phone(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Extension(client): Extension<Client>,
    extract::Json(body): extract::Json<NewPhone>,
) -> Result<(StatusCode, Json<PhoneConnected>), Problem> {
    client.expect_secure()?;
    caller.expect_token()?;
    phones::are_allowed(library.core())
        .then_some(())
        .ok_or(PhoneError::Off)?;
    wait_for_listener(&library, true).await;
    let scope = if body.family {
        Scope::Family
    } else {
        Scope::Phone
    };
    let (token, _) = tokens::create(library.access(), &body.name, scope, None).await?;
    let all = addresses(&library);
    let hosts: Vec<_> = all
        .iter()
        .take(LINKED_MAX)
        .map(|address| address.url.trim_start_matches("https://"))
        .collect();
    let first = all
        .iter()
        .take(1 + usize::from(all.first().is_some_and(|address| address.device.is_none())));
    let links = first.map(|address| {
        let url = format!("{}/phone#{token},{}", address.url, hosts.join(","));
        Ok(PhoneLink { qr: qr(&url)?, url })
    });
    let links = links.collect::<Result<_, Problem>>()?;
    Ok((StatusCode::CREATED, Json(PhoneConnected { token, links })))
}

fn sender(library: &Library, caller: &Caller) -> Result<Sender, PhoneError> {
    Sender::of(library.phones(), caller.grant().ok_or(PhoneError::Scope)?)
}

/// Says which phone this token is, and where it can upload
///
/// On the port for phones, a token with the scope `family` also gets a cookie that opens the app at every device.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/phone",
    tag = "phones",
    responses((status = 200, body = ThisPhone))
))]
pub(crate) async fn this_phone(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    family: Option<Extension<FamilyToken>>,
) -> Result<Response, Problem> {
    let family_token = family.map(|Extension(FamilyToken(token))| token);
    let cookie = family_token
        .as_ref()
        .map(|token| [(header::SET_COOKIE, cookie::write_phone(&library, token))]);
    let phone = ThisPhone {
        name: sender(&library, &caller)?.name(library.phones()),
        household: household::status(library.core()).household,
        addresses: addresses(&library),
        family_token,
    };
    Ok((cookie, Json(phone)).into_response())
}

/// Says which files need not be sent
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/phone/known",
    tag = "phones",
    request_body = PhotoIds,
    responses((status = 200, body = KnownPhotos))
))]
pub(crate) async fn known_photos(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(body): extract::Json<PhotoIds>,
) -> Result<Json<KnownPhotos>, Problem> {
    kinfolio_library::delivered::record(
        library.core(),
        Some(sender(&library, &caller)?.id),
        body.ids.clone(),
    )
    .await?;
    Ok(Json(KnownPhotos {
        known: uploads::are_known(library.phones(), body.ids).await?,
    }))
}

/// Says which of these photos are safe
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/phone/safety",
    tag = "phones",
    request_body = PhotoIds,
    responses((status = 200, body = SafePhotos))
))]
pub(crate) async fn safe_photos(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(body): extract::Json<PhotoIds>,
) -> Result<Json<SafePhotos>, Problem> {
    let found = uploads::states(library.phones(), sender(&library, &caller)?.id, body.ids).await?;
    let states = found.iter().map(|(state, _)| *state);
    Ok(Json(SafePhotos {
        safe: states
            .clone()
            .map(|state| state == SentState::Safe)
            .collect(),
        states: states.map(Into::into).collect(),
        counted: found.iter().map(|(_, is_counted)| *is_counted).collect(),
    }))
}

/// Says how safe the uploads of this token are
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/phone/safety",
    tag = "phones",
    responses((status = 200, body = OwnSafety))
))]
pub(crate) async fn own_safety(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
) -> Result<Json<OwnSafety>, Problem> {
    let sent = uploads::safety(library.phones(), sender(&library, &caller)?.id).await?;
    Ok(Json(OwnSafety {
        safe: sent.safe,
        waiting: sent.waiting,
        waiting_names: sent.waiting_names,
    }))
}

/// Lists what this token has uploaded as a phone, by WebDAV or by Immich's protocol
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/phone/uploads",
    tag = "phones",
    params(PageParams),
    responses((status = 200, body = OwnUploads))
))]
pub(crate) async fn own_uploads(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Query(params): Query<PageParams>,
) -> Result<Json<OwnUploads>, Problem> {
    let limit = bounded(params.limit, LIMIT_DEFAULT, SEARCH_LIMIT_MAX)?;
    let (page, total) = uploads::list(
        library.phones(),
        sender(&library, &caller)?.id,
        params.from as usize,
        limit,
    )
    .await?;
    let upload = |(photo, sha1): uploads::Hashed| OwnUpload {
        id: photo.id.to_string(),
        sha1: hex::encode(sha1),
        name: photo.name,
        size: photo.size,
    };
    Ok(Json(OwnUploads {
        total: total as u64,
        uploads: page.into_iter().map(upload).collect(),
    }))
}
