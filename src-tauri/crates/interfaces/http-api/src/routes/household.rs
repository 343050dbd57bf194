//! The household's devices and invitations.

use std::time::Duration;

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use kinfolio_api_types::Problem;
use kinfolio_api_types::history::Names;
use kinfolio_api_types::household::{
    DeviceChange, HouseholdBody, HouseholdChange, HouseholdChanged, InvitationBody,
    InvitationListed, InvitationMade, LetIn, RecoverBody, RecoveredBody, SettingChoice,
    SettingConflictBody, placed,
};
use kinfolio_api_types::ledger::MemberBody;
use kinfolio_api_types::safety::{LateChangesAnswer, RemoveQuery};
use kinfolio_api_types::theft::DeviceRemoved;
use kinfolio_api_types::transfers::{TransfersBody, TransfersChange};
use kinfolio_http_access::Caller;
use kinfolio_library::catalog::{Setting, SettingConflict};
use kinfolio_library::edit::CommitState;
use kinfolio_library::household::removal::{self, Reason};
use kinfolio_library::household::{self, SettingsChange, network};
use kinfolio_library::node::{Admission, DeviceId, InvitationId, Role};
use kinfolio_library::{HouseholdError, Library, LibraryError, backup};
use qrcode::render::svg;
use qrcode::{EcLevel, QrCode};

use crate::extract::{self, Segment};

/// Longest validity of an invitation: a week.
const MINUTES_MAX: u32 = 7 * 24 * 60;

/// Lists the household's devices, including this one
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/devices",
    tag = "household",
    responses((status = 200, body = Vec<MemberBody>))
))]
pub(crate) async fn devices(
    State(library): State<Library>,
) -> Result<Json<Vec<MemberBody>>, Problem> {
    let devices = household::devices(&library)?;
    Ok(Json(devices.iter().map(MemberBody::new).collect()))
}

/// Returns the household's settings
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/household",
    tag = "household",
    responses((status = 200, body = HouseholdBody))
))]
pub(crate) async fn settings(
    State(library): State<Library>,
) -> Result<Json<HouseholdBody>, Problem> {
    let devices = household::devices(&library)?;
    let status = household::status(library.core());
    let settings = household::settings(library.core());
    let (conflicts, names) = household::conflicts(library.core())?;
    let names = Names::new(names);
    let conflicts = conflicts.iter();
    let conflicts = conflicts.map(|one| SettingConflictBody::new(one, &names));
    let body = HouseholdBody::new(status.household, &settings, &devices, conflicts.collect());
    Ok(Json(body))
}

/// Resolves a setting that devices disagree about
///
/// `GET /api/v1/household` lists these settings under `conflicts`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/household/conflicts",
    tag = "household",
    responses((status = 200, body = HouseholdChanged))
))]
pub(crate) async fn choose_setting(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(body): extract::Json<SettingChoice>,
) -> Result<Json<HouseholdChanged>, Problem> {
    let (conflicts, _) = household::conflicts(library.core())?;
    let edit = |one: &SettingConflict| {
        let values = one.replaced.iter().chain([&one.kept]);
        let mut edits = values.map(|(_, written)| written.edit);
        let edit = edits.find(|edit| edit.to_string() == body.edit)?;
        Some((edit, one.setting.clone()))
    };
    let Some((edit, setting)) = conflicts.iter().find_map(edit) else {
        return Err(LibraryError::from(HouseholdError::ConflictUnknown).into());
    };
    // A new bucket receives a copy of everything in the household.
    if matches!(setting, Setting::Backup | Setting::BackupEncrypted) {
        caller.expect_token()?;
    }
    let settled = household::choose(&library, edit).await?;
    Ok(Json(settled.into()))
}

/// Changes the household's settings
///
/// The change applies to all devices once it is in the chain. Over the network, a change of the bucket needs the
/// token itself: with a browser's cookie the response is `token_needed_again`.
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/household",
    tag = "household",
    responses((status = 200, body = HouseholdChanged))
))]
pub(crate) async fn change_settings(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(body): extract::Json<HouseholdChange>,
) -> Result<Json<HouseholdChanged>, Problem> {
    // A new disk receives a copy of everything in the household.
    let add_disk = body.add_disk == Some(true);
    let replaced = body.replace_disk.clone();
    if add_disk && replaced.is_some() {
        let detail = "a disk takes turns with the old one or replaces it: give only one of add_disk and replace_disk";
        return Err(Problem::bad_request("bad_setting", detail));
    }
    let allows_versions = body.back_up_versions == Some(true);
    let is_about_disk = add_disk || replaced.is_some();
    if body.bucket.is_some() || body.bucket_encrypted.is_some() || is_about_disk {
        caller.expect_token()?;
    }
    let voter = body.bucket_voter;
    let change = SettingsChange::try_from(body)?;
    let mut settled = None;
    // Remove the vote before the bucket changes, and grant it only after.
    if voter == Some(false) {
        settled = Some(household::set_backup_voter(&library, false).await?);
    }
    if voter.is_none() && !is_about_disk && !allows_versions || change != SettingsChange::default()
    {
        settled = Some(household::change_settings(&library, change).await?);
    }
    if allows_versions {
        backup::allow_new_versions(library.backup()).await?;
    }
    if add_disk {
        backup::add_disk(library.backup()).await?;
    }
    if let Some(old) = replaced.as_deref() {
        backup::replace_disk(library.backup(), Some(old).filter(|old| *old != "old")).await?;
    }
    if voter == Some(true) {
        settled = Some(household::set_backup_voter(&library, true).await?);
    }
    Ok(Json(settled.unwrap_or(CommitState::Committed).into()))
}

/// Changes a device's name, role or address, or which originals it keeps
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/devices/{id}",
    tag = "household",
    params(("id" = String, Path, description = "The device's id, hex")),
    responses((status = 200, body = HouseholdChanged))
))]
pub(crate) async fn change_device(
    State(library): State<Library>,
    Segment(device): Segment<DeviceId>,
    extract::Json(body): extract::Json<DeviceChange>,
) -> Result<Json<HouseholdChanged>, Problem> {
    let mut settled = None;
    if let Some(address) = body.address {
        network::set_address(&library, device, &address).await?;
        settled = Some(CommitState::Committed);
    }
    if let Some(name) = body.name {
        settled = Some(household::rename(&library, device, &name).await?);
    }
    if let Some(role) = body.role {
        settled = Some(household::set_role(&library, device, role.into()).await?);
    }
    if let Some(placement) = body.placement {
        let change = SettingsChange {
            placements: [(device, placed(&placement)?)].into(),
            ..SettingsChange::default()
        };
        settled = Some(household::change_settings(&library, change).await?);
    }
    match settled {
        Some(settled) => Ok(Json(settled.into())),
        None => {
            let detail = "the change is empty: give a `name`, a `role` or a `placement`";
            Err(Problem::unprocessable("empty_change", detail))
        }
    }
}

/// Pauses or limits the copying of photos on this device
///
/// `GET /api/v1/ledger` has the current values under `transfers`.
#[cfg_attr(feature = "openapi", utoipa::path(
    patch,
    path = "/api/v1/transfers",
    tag = "household",
    responses((status = 200, body = TransfersBody))
))]
pub(crate) async fn change_transfers(
    State(library): State<Library>,
    extract::Json(body): extract::Json<TransfersChange>,
) -> Result<Json<TransfersBody>, Problem> {
    network::limit_transfers(&library, body.paused, body.upload_limit).await?;
    Ok(Json(network::transfers(&library).into()))
}

/// Removes a device permanently
///
/// Its key is refused from that block on. It can join again only as a new device. Its pending changes to photos are
/// kept, if they are on this device or in the bucket. The tokens that were made on it are revoked.
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/devices/{id}",
    tag = "household",
    params(("id" = String, Path, description = "The device's id, hex"), RemoveQuery),
    responses((status = 200, body = DeviceRemoved))
))]
pub(crate) async fn remove_device(
    State(library): State<Library>,
    Segment(device): Segment<DeviceId>,
    extract::Query(query): extract::Query<RemoveQuery>,
) -> Result<Json<DeviceRemoved>, Problem> {
    let reason = match (query.stolen, query.gone) {
        (true, _) => Reason::Stolen,
        (false, true) => Reason::Gone,
        (false, false) => Reason::Unused,
    };
    // A task of its own, so that it goes on if the caller hangs up.
    let removing =
        tokio::spawn(async move { removal::remove_device(&library, device, reason).await });
    let (state, revoked) = removing.await.map_err(LibraryError::from)??;
    Ok(Json(DeviceRemoved {
        state: state.into(),
        revoked: revoked.into(),
    }))
}

/// Accepts or dismisses the late changes of a removed device
///
/// These are listed in `bucket.late` of `GET /api/v1/ledger`. Accepting them adds its photos and its work on photos,
/// and nothing else. Dismissed ones stay in the bucket, and can still be accepted.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/devices/{id}/late-changes",
    tag = "household",
    params(("id" = String, Path, description = "The device's id, hex")),
    responses((status = 204))
))]
pub(crate) async fn settle_late_changes(
    State(library): State<Library>,
    Segment(device): Segment<DeviceId>,
    extract::Json(body): extract::Json<LateChangesAnswer>,
) -> Result<StatusCode, Problem> {
    if backup::settle_late_changes(library.backup(), device, body.accept).await? {
        return Ok(StatusCode::NO_CONTENT);
    }
    let detail = format!(
        "the backup has no late changes of the device {device}: `kinfolio status` lists those that wait"
    );
    Err(Problem::not_found("no_late_changes", detail))
}

/// Recovers the household after a majority of the voters is permanently lost
///
/// Starts a new epoch with this device as its only voter. Refused if a majority can be reached.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/devices/recover",
    tag = "household",
    responses((status = 200, body = RecoveredBody))
))]
pub(crate) async fn recover(
    State(library): State<Library>,
    extract::Json(body): extract::Json<RecoverBody>,
) -> Result<Json<RecoveredBody>, Problem> {
    let begun = household::recover(&library, body.household.as_deref()).await?;
    Ok(Json(RecoveredBody {
        epoch: begun.epoch.to_string(),
        height: begun.height,
    }))
}

/// Follows a device that is in another epoch
///
/// This device gives up its own branch of the history from the point where the two diverge. Its edits that are
/// missing in the other branch are added there.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/devices/{id}/follow",
    tag = "household",
    params(("id" = String, Path, description = "The device's id, hex")),
    responses((status = 204))
))]
pub(crate) async fn follow(
    State(library): State<Library>,
    Segment(device): Segment<DeviceId>,
) -> Result<StatusCode, Problem> {
    household::follow(&library, device).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Invites one device
///
/// The invitation can be used once, until it expires or this device stops. Over the network this needs the token
/// itself: with a browser's cookie the response is `token_needed_again`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/invitations",
    tag = "household",
    responses((status = 201, body = InvitationMade))
))]
pub(crate) async fn invite(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    extract::Json(body): extract::Json<InvitationBody>,
) -> Result<(StatusCode, Json<InvitationMade>), Problem> {
    caller.expect_token()?;
    let time = match body.for_minutes {
        None => household::INVITATION_TIME,
        Some(minutes @ 1..=MINUTES_MAX) => Duration::from_secs(u64::from(minutes) * 60),
        Some(minutes) => {
            let detail = format!("for_minutes must be between 1 and {MINUTES_MAX}, not {minutes}");
            return Err(Problem::unprocessable("bad_body", detail));
        }
    };
    let role = if body.observer {
        Role::Observer
    } else {
        Role::Voter
    };
    let admission = if body.confirm {
        Admission::Confirmed
    } else {
        Admission::AtOnce
    };
    let invitation = household::invite(&library, role, admission, time).await?;
    if body.nearby {
        library.core().node().offer_nearby(invitation.id());
    }
    let made = InvitationMade::new(
        &invitation,
        qr(&invitation.to_string().to_ascii_uppercase())?,
        library
            .core()
            .node()
            .network_addresses()
            .unwrap_or_default()
            .is_empty(),
    );
    Ok((StatusCode::CREATED, Json(made)))
}

/// Admits the device that uses an invitation
///
/// The request contains the check words that were compared, so that no other device is admitted by mistake. Over the
/// network this needs the token itself, as inviting does.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/invitations/{id}/let-in",
    tag = "household",
    params(("id" = String, Path, description = "The invitation's id, hex")),
    responses((status = 204))
))]
pub(crate) async fn let_in(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Segment(invitation): Segment<InvitationId>,
    extract::Json(body): extract::Json<LetIn>,
) -> Result<StatusCode, Problem> {
    caller.expect_token()?;
    household::let_in(library.core(), invitation, &body.check_words)?;
    Ok(StatusCode::NO_CONTENT)
}

/// Withdraws an unused invitation
///
/// A device that waits to be admitted is refused.
#[cfg_attr(feature = "openapi", utoipa::path(
    delete,
    path = "/api/v1/invitations/{id}",
    tag = "household",
    params(("id" = String, Path, description = "The invitation's id, hex")),
    responses((status = 204))
))]
pub(crate) async fn withdraw(
    State(library): State<Library>,
    Segment(invitation): Segment<InvitationId>,
) -> Result<StatusCode, Problem> {
    household::withdraw(library.core(), invitation)?;
    Ok(StatusCode::NO_CONTENT)
}

/// Lists the invitations that this device created, and their state
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/invitations",
    tag = "household",
    responses((status = 200, body = Vec<InvitationListed>))
))]
pub(crate) async fn invitations(State(library): State<Library>) -> Json<Vec<InvitationListed>> {
    let given = household::invitations(&library);
    Json(given.into_iter().map(InvitationListed::new).collect())
}

/// `text` as a QR code. Upper case needs half as many modules.
pub(super) fn qr(text: &str) -> Result<String, Problem> {
    let code = QrCode::with_error_correction_level(text, EcLevel::L);
    let code = code.map_err(|error| {
        let detail = format!("cannot create a QR code: {error}");
        Problem::internal(detail)
    })?;
    Ok(code
        .render::<svg::Color<'_>>()
        .min_dimensions(240, 240)
        .build())
}
