//! Keeps this device from writing edits that the household's other devices would not understand.
//!
//! Each version of Kinfolio supports a *feature level*, and each device announces its level in the ledger. The
//! household's level rises once all voters support it. Code that writes a newer kind of edit calls [`need`] first.
//! Otherwise a PC that was not updated would skip the edit, and the two PCs would show different libraries.

use std::sync::atomic::Ordering;
use std::time::Duration;

use kinfolio_catalog::{FeatureLevel, LibraryEdit};
use kinfolio_node::{MemberStatus, Role};
use tokio::time::timeout;

use crate::Core;
use crate::error::{LibraryError, Result};
use crate::tasks::power::Work;
use crate::tasks::worker::{Errors, Next, Trigger, Worker};

/// How long a change waits for a device that has just joined to announce its level.
const ANNOUNCEMENT_TIMEOUT: Duration = Duration::from_secs(10);

/// The household's feature level compared with this version's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Features {
    /// The household's level.
    pub level: FeatureLevel,
    /// Number of edits from newer versions that this one cannot read. They are kept, and applied
    /// after this device is updated.
    pub newer_edits: u64,
}

impl Features {
    /// Whether this device must be updated to show everything that the household has recorded.
    pub fn need_update(&self) -> bool {
        self.newer_edits > 0 || self.level > FeatureLevel::NEWEST
    }
}

/// The household's feature level compared with this version's.
pub async fn features(core: &Core) -> Result<Features> {
    let here = core.clone();
    let read = move || {
        let snapshot = here.projection().view();
        Ok(Features {
            level: snapshot.levels()?.level(),
            newer_edits: snapshot.newer_edits()?,
        })
    };
    core.tasks().blocking(read).await
}

/// Whether `member` runs an older version than this device. Version 0.1 announces no level. After a downgrade to it,
/// the previously announced level is still in the ledger.
pub fn is_outdated(announced: Option<FeatureLevel>, member: &MemberStatus) -> bool {
    member.first_release || announced.is_some_and(|level| level < FeatureLevel::NEWEST)
}

/// Records in the ledger which feature level this version supports, unless it already is there.
pub async fn announce(core: &Core) -> Result<()> {
    let announced = &core.writing().is_level_announced;
    if announced.load(Ordering::Relaxed) {
        return Ok(());
    }
    let here = core.clone();
    let known = move || {
        let levels = here.projection().view().levels()?;
        Ok(levels.announced_by(here.device()) == Some(FeatureLevel::NEWEST))
    };
    if !core.tasks().blocking(known).await? {
        let edit = LibraryEdit::Supports(FeatureLevel::NEWEST).encode();
        let submitted = core.node().submit(vec![edit]).await;
        submitted.map_err(|error| core.submit_error(error))?;
    }
    announced.store(true, Ordering::Relaxed);
    Ok(())
}

/// Announces this device's level before its next edit, if the library has photos with several versions. In other
/// libraries the announcement can wait until an edit is decided.
///
/// The catalogue ignores the trashing and purging of such a photo by a device that seems too old to know versions. A
/// restored device, for example, has announced nothing before its first change.
pub(crate) async fn announce_if_needed_first(core: &Core) -> Result<()> {
    if core.writing().is_level_announced.load(Ordering::Relaxed) {
        return Ok(());
    }
    if core.read(|view| Ok(view.count_other_versions()?)).await? > 0 {
        announce(core).await?;
    }
    Ok(())
}

/// Checks that all voting devices support `level`.
///
/// # Errors
/// [`LibraryError::OutdatedDevices`] if one does not, or the ledger or the catalogue fails.
pub async fn need(core: &Core, level: FeatureLevel) -> Result<()> {
    if level == FeatureLevel::FIRST || features(core).await?.level >= level {
        return Ok(());
    }
    // This device may not have announced its own yet.
    announce(core).await?;
    core.projection()
        .wait_until_shown(core.node().tip().height)
        .await?;
    if let Ok(waited) = timeout(ANNOUNCEMENT_TIMEOUT, wait_for_newcomers(core)).await {
        waited?;
    }
    if features(core).await?.level >= level {
        Ok(())
    } else {
        Err(LibraryError::OutdatedDevices)
    }
}

/// Waits for the levels of the voters in reach. A new device can get its vote before it has announced its level, and
/// until then it counts as version 0.1.
async fn wait_for_newcomers(core: &Core) -> Result<()> {
    let mut shown = core.projection().watch_shown();
    loop {
        let levels = core.read(|view| Ok(view.levels()?)).await?;
        let status = core.node().status();
        let is_awaited = |member: &MemberStatus| {
            member.role == Role::Voter
                && member.reachable
                && !member.first_release
                && levels.announced_by(member.id).is_none()
        };
        let waits = status.quorum && status.members.iter().any(is_awaited);
        if !waits || shown.changed().await.is_err() {
            return Ok(());
        }
    }
}

/// Records the level as soon as the household has a quorum, so that an updated device that nobody
/// uses does not hold the others back.
pub(crate) struct Announcing;

impl Worker for Announcing {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors = Errors::Log("cannot record which feature level this device supports");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household];

    async fn round(&mut self, core: &Core) -> Result<Next> {
        // Without a majority the announcement usually waits. But of three voters that never meet, two learn only
        // through the backup that the third is updated, so it is written as a pending edit then.
        let status = core.node().status();
        let voters = status
            .members
            .iter()
            .filter(|member| member.role == Role::Voter);
        let is_awaited = voters.count() > 2 && core.copies().known_backup.address().is_some();
        // `belongs` is false on a restored device, which is no member before its first edit.
        if !core.belongs() || !status.quorum && !is_awaited {
            return Ok(Next::Change);
        }
        announce(core).await?;
        Ok(Next::Done)
    }
}

/// The household's feature level, by the decided blocks alone.
pub fn level(core: &Core) -> Result<FeatureLevel> {
    Ok(core.projection().view().snapshot().levels()?.level())
}
