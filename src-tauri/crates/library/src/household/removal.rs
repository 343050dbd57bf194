//! Removes a device together with the access that it gave.
//!
//! What the household knows of the device is a report in the ledger, see [`reports`]. The file here only lists the
//! steps that this device still has to do. Each can be repeated, so a removal is finished after a crash, or once a
//! majority has decided it.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_access::{secrets, tokens, webhooks};
use kinfolio_catalog::SettingsChange;
use kinfolio_catalog::album::AlbumSetting;
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::reports;
use kinfolio_core::writing::submit::{CommitState, record_settings};
use kinfolio_node::{DeviceId, Role};
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

use super::recovery::{remove_gone, waits_for_others};
use super::theft::{self, TheftError};
use super::{is_removed, member, remove, require_quorum_without, status};
use crate::Library;
use crate::error::HouseholdError;

/// What has become of a device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// It is no longer needed. The removal waits for a majority.
    Unused,
    /// It is gone for good. If the others cannot decide without it, this device continues alone.
    Gone,
    /// The same, and it is in other hands.
    Stolen,
}

/// What was made on a removed device, and has ended with it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Revoked {
    /// The names of tokens and phones.
    pub tokens: BTreeSet<String>,
    /// The albums of links.
    pub links: BTreeSet<String>,
    /// The names of webhooks.
    pub webhooks: BTreeSet<String>,
}

/// A removal that is not finished.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Removal {
    pub(super) name: String,
    pub(super) is_stolen: bool,
    /// Whether a person was told that it has to wait. This device then does not continue alone by itself.
    is_waiting: bool,
    pub(super) revoked: Revoked,
}

fn file(layout: &Layout) -> StateFile<BTreeMap<String, Removal>> {
    StateFile::json(layout.removals())
}

/// The unfinished removals by the id of the device.
pub(super) fn unfinished(library: &Library) -> Result<BTreeMap<String, Removal>> {
    Ok(file(library.core().layout())
        .read_if_intact()?
        .unwrap_or_default())
}

/// The stolen devices whose removal is not finished. This device must not connect to them meanwhile.
pub(crate) fn reported_as_stolen(layout: &Layout) -> Result<BTreeSet<DeviceId>> {
    let all = file(layout).read_if_intact()?.unwrap_or_default();
    let stolen = all.iter().filter(|(_, removal)| removal.is_stolen);
    Ok(stolen.filter_map(|(id, _)| id.parse().ok()).collect())
}

fn note(library: &Library, device: DeviceId, removal: Option<&Removal>) -> Result<()> {
    let mut all = unfinished(library)?;
    match removal {
        Some(removal) => all.insert(device.to_string(), removal.clone()),
        None => all.remove(&device.to_string()),
    };
    file(library.core().layout()).write(&all)
}

/// Removes a device permanently and revokes the tokens that were made on it. If it is stolen, its links and webhooks
/// end too, the secrets that it knows are replaced, and [`theft::steps`] has what is left for people to do. A device
/// that was removed earlier can still be reported as stolen.
///
/// # Errors
/// There is no such device, the others cannot do without it, or the ledger cannot write. The removal of a stolen
/// device is then tried again by itself.
pub async fn remove_device(
    library: &Library,
    device: DeviceId,
    reason: Reason,
) -> Result<(CommitState, Revoked)> {
    library.core().projection().catching_up.expect_done()?;
    let _removing = library.inner.removing.lock().await;
    let now = status(library.core());
    let is_here = device == library.core().device();
    let mut removal = unfinished(library)?
        .remove(&device.to_string())
        .unwrap_or_default();
    removal.is_stolen |= reason == Reason::Stolen;
    removal.is_waiting = false;
    if removal.is_stolen {
        if is_here || member(&now, device).is_ok_and(|one| one.role == Role::Bucket) {
            return Err(TheftError::NoOtherDevice.into());
        }
        // The worker may have finished it since the caller looked. A second report must not empty the list.
        let earlier = theft::steps(library)?;
        if earlier.id == Some(device.to_string()) {
            removal.revoked = earlier.revoked;
        }
        let mut names = BTreeMap::from_iter(library.core().projection().view().devices()?);
        removal.name = names
            .remove(&device)
            .ok_or(HouseholdError::DeviceUnknown { device })?;
        note(library, device, Some(&removal))?;
        return finish(library, device, removal).await;
    }
    let leaving = member(&now, device)?;
    if is_here {
        // Afterwards this device can write nothing.
        require_quorum_without(&now, leaving)?;
        revoke(library, device, &mut removal).await?;
        return Ok((remove(library, device).await?, removal.revoked));
    }
    note(library, device, Some(&removal))?;
    match reason {
        Reason::Unused => remove(library, device).await?,
        Reason::Gone | Reason::Stolen => remove_gone(library, device).await?,
    };
    finish(library, device, removal).await
}

fn is_member(library: &Library, device: DeviceId) -> bool {
    member(&status(library.core()), device).is_ok()
}

/// Does the steps that are possible now.
async fn finish(
    library: &Library,
    device: DeviceId,
    mut removal: Removal,
) -> Result<(CommitState, Revoked)> {
    // This needs no majority.
    revoke(library, device, &mut removal).await?;
    if removal.is_stolen && is_member(library, device) {
        let removed = match removal.is_waiting || waits_for_others(&status(library.core()), device)
        {
            false => remove_gone(library, device).await,
            true if status(library.core()).quorum => remove(library, device).await,
            true => Ok(CommitState::Pending),
        };
        // Until now its vote could help to remove it.
        if is_member(library, device) {
            library.core().node().ban(device).await;
        }
        removal.is_waiting = true;
        note(library, device, Some(&removal))?;
        removed?;
    }
    if is_member(library, device) {
        return Ok((CommitState::Pending, removal.revoked));
    }
    // Until its removal the device could make more tokens, and would have fetched new secrets.
    library
        .core()
        .projection()
        .wait_until_shown(library.core().node().tip().height)
        .await?;
    revoke(library, device, &mut removal).await?;
    if removal.is_stolen {
        theft::replace_secrets(library, device, &removal).await?;
    }
    note(library, device, None)?;
    Ok((CommitState::Committed, removal.revoked))
}

/// Reports the device to the household, revokes what was made on it, and adds the names to `removal`.
async fn revoke(library: &Library, device: DeviceId, removal: &mut Removal) -> Result<()> {
    let access = library.access();
    let before = removal.revoked.clone();
    let made = library.core().projection().view().tokens_made_on(device)?;
    let (names, hashes): (Vec<_>, Vec<_>) = made.into_iter().unzip();
    let mut links = Vec::new();
    let mut hooks = BTreeMap::new();
    if removal.is_stolen {
        links = library.core().projection().view().links_made_on(device)?;
        hooks = webhooks::all(access);
        hooks.retain(|_, hook| hook.device == device.to_string());
    }
    removal.revoked.tokens.extend(names);
    removal
        .revoked
        .links
        .extend(links.iter().map(|(album, _)| album.clone()));
    removal.revoked.webhooks.extend(hooks.keys().cloned());
    if removal.revoked != before {
        note(library, device, Some(removal))?;
    }
    // A device that cannot write yet, such as one with a forked ledger, can once it has removed the other.
    if device != library.core().device()
        && (library.core().may_record() || !is_member(library, device))
    {
        reports::report(library.core(), device, removal.is_stolen).await?;
    }
    if !hashes.is_empty() {
        tokens::revoke_all(access, &hashes).await?;
    }
    if !links.is_empty() {
        let albums = links
            .into_iter()
            .map(|(album, hash)| (album, AlbumSetting::Link(hash, None)))
            .collect();
        record_settings(
            library.core(),
            SettingsChange {
                albums,
                ..SettingsChange::default()
            },
        )
        .await?;
    }
    for name in hooks.keys() {
        webhooks::set(access, name, None).await?;
    }
    Ok(())
}

/// Finishes removals that were interrupted or have waited, and follows up on those of other devices.
pub(crate) struct FinishingRemovals;

impl Worker<Library> for FinishingRemovals {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Library> =
        Errors::Log("the removal of a device is not finished and will be tried again");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household];

    fn own_changes(library: &Library) -> Option<watch::Receiver<()>> {
        Some(secrets::watch(library.access()))
    }

    async fn round(&mut self, library: &Library) -> Result<Next> {
        if library.core().node().key_replacement().is_some() {
            theft::recovery_key(library.core())?;
        }
        if !library.core().belongs() || is_removed(library.core()) {
            return Ok(Next::Change);
        }
        let _removing = library.inner.removing.lock().await;
        theft::replace_earlier_secrets(library).await?;
        for (device, removal) in unfinished(library)? {
            // Any other removal was refused, or waits in the ledger.
            if let Ok(device) = device.parse()
                && (removal.is_stolen || !is_member(library, device))
            {
                finish(library, device, removal).await?;
            }
        }
        Ok(Next::Change)
    }
}
