//! What follows the removal of a device that is in other hands: new secrets at once, and a new recovery key when a
//! person has saved it.

use std::collections::BTreeMap;

use kinfolio_access::{password, secrets, webhooks};
use kinfolio_core::Core;
use kinfolio_core::error::{Code, FeatureError, Result, node_error};
use kinfolio_core::household::standing;
use kinfolio_core::writing::submit::CommitState;
use kinfolio_environment::random;
use kinfolio_node::{Change, DeviceId, RecoveryKey, Status};
use serde::{Deserialize, Serialize};

use super::removal::{Removal, Revoked, unfinished};
use super::{change, invitations, withdraw};
use crate::Library;

/// The last theft is one of the household's secrets, so that people can go on at any device.
const SECRET: &str = "theft";

#[derive(Serialize, Deserialize)]
struct Theft {
    device: String,
    id: String,
    revoked: Revoked,
    /// The public half of the recovery key that the device has.
    key: [u8; 32],
    /// Webhooks that were created up to this height get a new key.
    height: u64,
}

/// What is left to do after a theft. It has no `Debug`, so that it cannot be logged.
#[derive(Default)]
pub struct Steps {
    /// The stolen device's name. `None` if there was no theft, or people have closed the list.
    pub device: Option<String>,
    /// Its id.
    pub id: Option<String>,
    /// Whether its removal is not finished. All other steps wait for that.
    pub is_removing: bool,
    /// What has ended with it.
    pub revoked: Revoked,
    /// Whether the recovery key has to be replaced.
    pub needs_key: bool,
    /// Whether the password is still the one that the device knows.
    pub needs_password: bool,
    /// The new secrets of webhooks, by their names.
    pub webhooks: BTreeMap<String, String>,
    /// The devices that were removed, but not as stolen, with their names. A burglar may have taken two.
    pub former: Vec<(DeviceId, String)>,
}

/// What a stolen device can still use. The status shows this to everybody, so it has no secret.
#[derive(Clone, Debug)]
pub struct Unfinished {
    /// The stolen device's name, while its removal waits. The key can be replaced only after that.
    pub removing: Option<String>,
    /// See [`Steps::needs_key`].
    pub needs_key: bool,
    /// See [`Steps::needs_password`].
    pub needs_password: bool,
}

/// Why a step after a theft is refused.
#[derive(Debug, thiserror::Error)]
pub enum TheftError {
    /// The member is this device or the backup.
    #[error(
        "only another device can be removed as stolen: do this on a device that you still have"
    )]
    NoOtherDevice,
    /// The stolen device with this name would get the new key.
    #[error("the stolen device “{0}” is not removed yet: start the other devices, then try again")]
    StillRemoving(String),
    /// The saved key is not the one that is offered now.
    #[error(
        "this recovery key is not used, because the household's devices or its key have changed meanwhile: begin again, and save the key that is shown then"
    )]
    OtherKey,
    /// The key has its greatest length.
    #[error(
        "the recovery key was replaced too often: export the photos, and import them into a new household"
    )]
    KeyTooLong,
    /// The list of steps cannot be closed.
    #[error("the stolen device still has the recovery key: replace it first")]
    KeyNotReplaced,
    /// The same, because of the password.
    #[error("the stolen device may still give the password away: set a new one first")]
    PasswordNotReplaced,
}

impl FeatureError for TheftError {
    fn code(&self) -> Code {
        match self {
            Self::NoOtherDevice => Code::Conflict("not_another_device"),
            Self::StillRemoving(_) => Code::Conflict("still_removing"),
            Self::OtherKey => Code::Conflict("other_next_key"),
            Self::KeyTooLong => Code::Conflict("key_too_long"),
            Self::KeyNotReplaced => Code::Conflict("key_not_replaced"),
            Self::PasswordNotReplaced => Code::Conflict("password_not_replaced"),
        }
    }
}

/// Replaces what a removed device knows, as far as that needs no person.
pub(super) async fn replace_secrets(
    library: &Library,
    device: DeviceId,
    removal: &Removal,
) -> Result<()> {
    let access = library.access();
    for invitation in invitations(library) {
        // A stolen token may have made it. One that was used cannot be withdrawn.
        let _ = withdraw(library.core(), invitation.id);
    }
    secrets::set(access, secrets::SESSIONS, Some(hex::encode(random::<16>()))).await?;
    replace_earlier_secrets(library).await?;
    let theft = Theft {
        device: removal.name.clone(),
        id: device.to_string(),
        revoked: removal.revoked.clone(),
        key: library.core().node().public_recovery_key().to_bytes(),
        height: library.core().projection().height(),
    };
    secrets::set(access, SECRET, serde_json::to_string(&theft).ok()).await
}

/// Replaces the root certificates and the keys of webhooks from before the last theft. A device that was off can
/// bring more of them at any time.
pub(super) async fn replace_earlier_secrets(library: &Library) -> Result<()> {
    let access = library.access();
    for (id, root) in secrets::all(access, secrets::CERTIFICATES) {
        if secrets::is_before_theft(access, root.written_ms) {
            secrets::set(access, &format!("{}{id}", secrets::CERTIFICATES), None).await?;
        }
    }
    webhooks::renew_stolen_keys(access).await
}

/// What is left to do after the last theft.
///
/// # Errors
/// The library cannot be read.
pub fn steps(library: &Library) -> Result<Steps> {
    let access = library.access();
    let key = library.core().node().public_recovery_key();
    let standings = standing::read(library.core())?;
    let members = library.core().node().status().members;
    let mut former = library.core().projection().view().devices()?;
    former.retain(|(id, _)| members.iter().all(|member| member.id != *id));
    let (stolen, former): (Vec<_>, _) = former
        .into_iter()
        .partition(|(id, _)| standings.theft_of(*id).is_some());
    let mut steps = Steps {
        former,
        needs_key: library.core().belongs()
            && library.core().node().has_unrecorded_key()
            && library.core().node().member_without_key().is_none(),
        needs_password: password::is_stolen(access)?,
        ..Steps::default()
    };
    if let Some((id, removal)) = unfinished(library)?
        .into_iter()
        .find(|(_, one)| one.is_stolen)
    {
        (steps.id, steps.device, steps.revoked) = (Some(id), Some(removal.name), removal.revoked);
        (steps.is_removing, steps.needs_key) = (true, true);
    } else if let Some(secret) = secrets::get(access, SECRET)
        && let Ok(theft) = serde_json::from_str::<Theft>(&secret.value)
    {
        let renewed = webhooks::all(access)
            .into_iter()
            .filter(|(_, one)| one.height <= theft.height);
        steps.webhooks = renewed.map(|(name, one)| (name, one.secret())).collect();
        steps.needs_key |= theft.key == key.to_bytes();
        (steps.id, steps.device, steps.revoked) =
            (Some(theft.id), Some(theft.device), theft.revoked);
    } else {
        // The secrets are not in the backup, so a restored device has only the reports.
        let mut reports = standings.reports().map(|(_, report)| report);
        let thief = reports.find_map(|report| {
            let has_key = report.is_stolen && report.key == Some(key.to_bytes());
            stolen
                .iter()
                .find(|(id, _)| has_key && *id == report.device)
        });
        if let Some((id, name)) = thief {
            (steps.id, steps.device, steps.needs_key) =
                (Some(id.to_string()), Some(name.clone()), true);
        }
    }
    Ok(steps)
}

/// What a stolen device can still use. `None` if there was no theft, or the key and the password are replaced.
///
/// # Errors
/// The library cannot be read.
pub fn status(library: &Library) -> Result<Option<Unfinished>> {
    let steps = steps(library)?;
    // Only the device on which the theft was reported has the removal among its steps. The others have the report.
    let removing = steps.device.filter(|_| steps.is_removing);
    let removing = removing.or(standing::stolen_member(library.core())?);
    let needs_key = steps.needs_key || removing.is_some();
    Ok((needs_key || steps.needs_password).then_some(Unfinished {
        removing,
        needs_key,
        needs_password: steps.needs_password,
    }))
}

/// Closes the list of steps on all devices.
///
/// # Errors
/// The recovery key or the password is not replaced yet.
pub async fn close(library: &Library) -> Result<()> {
    let steps = steps(library)?;
    if steps.needs_key {
        return Err(TheftError::KeyNotReplaced.into());
    }
    if steps.needs_password {
        return Err(TheftError::PasswordNotReplaced.into());
    }
    secrets::remove_all(library.access(), SECRET).await
}

/// The household's recovery key.
///
/// # Errors
/// This device's copy cannot be used.
pub fn recovery_key(core: &Core) -> Result<RecoveryKey> {
    core.node()
        .recovery_key()
        .map_err(|error| node_error(core.layout().root(), error))
}

/// The key for a person to save before [`replace_key`]. It already restores everything that the current one does.
///
/// # Errors
/// A stolen device is still a member.
pub fn next_key(library: &Library) -> Result<RecoveryKey> {
    Ok(prepare(library)?.0)
}

fn prepare(library: &Library) -> Result<(RecoveryKey, Change)> {
    library.core().projection().catching_up.expect_done()?;
    // First, so that the record is void if a device joins or leaves after the checks.
    let next = library.core().node().next_recovery_key();
    let next = next.map_err(|error| node_error(library.core().layout().root(), error))?;
    let steps = steps(library)?;
    let stolen = steps.device.filter(|_| steps.is_removing);
    if let Some(device) = stolen.or_else(|| library.core().node().member_without_key()) {
        return Err(TheftError::StillRemoving(device).into());
    }
    Ok(next.ok_or(TheftError::KeyTooLong)?)
}

/// Makes the key that a person has `saved` the household's.
///
/// # Errors
/// As [`next_key`]; it is not that key any more; or the ledger cannot write.
pub async fn replace_key(library: &Library, saved: &RecoveryKey) -> Result<CommitState> {
    let wanted = |_: &Status| {
        if library.core().node().public_recovery_key() == saved.public_key() {
            return Ok(None);
        }
        match prepare(library)? {
            (next, change) if next == *saved => Ok(Some(change)),
            _ => Err(TheftError::OtherKey.into()),
        }
    };
    let state = change(library.core(), wanted).await?;
    recovery_key(library.core())?;
    Ok(state)
}
