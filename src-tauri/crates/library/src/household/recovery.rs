//! Continues the household when most of its devices are permanently lost.

use std::time::Duration;

use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::writing::submit::CommitState;
use kinfolio_node::{DeviceId, Recovered, Role, Status, SubmitError};
use tokio::time::timeout;

use super::{member, remove, status};
use crate::Library;
use crate::error::HouseholdError;

/// How long after its start a device may still be looking for the others.
const FIRST_LOOK: Duration = Duration::from_secs(5);

/// How long it waits for them later. It dials an absent device every two seconds.
const LATER_LOOK: Duration = Duration::from_millis(2500);

/// Begins a new epoch with this device as the only voter, see [`Node::recover`]. If `named` is
/// given, it must be this household's name.
///
/// [`Node::recover`]: kinfolio_node::Node::recover
///
/// # Errors
/// Another household is named, a majority is reachable, or the ledger cannot write.
pub async fn recover(library: &Library, named: Option<&str>) -> Result<Recovered> {
    library.core().projection().catching_up.expect_done()?;
    let household = status(library.core()).household;
    if named.is_some_and(|named| named.trim() != household) {
        return Err(HouseholdError::OtherHousehold { household }.into());
    }
    if kinfolio_backup::restore::is_read_only(library.backup()) {
        return Err(kinfolio_backup::restore::RestoreError::ReadOnly.into());
    }
    let mut changes = library.core().node().watch_household();
    let gathered = async {
        while !status(library.core()).quorum {
            if changes.changed().await.is_err() {
                return;
            }
        }
    };
    let look = FIRST_LOOK
        .saturating_sub(library.core().tasks().uptime())
        .max(LATER_LOOK);
    // The new epoch should build on the blocks that only the backup has. It does not depend on that backup.
    let (gathered, _) = tokio::join!(
        timeout(look, gathered),
        timeout(look, kinfolio_backup::fetch_new_blocks(library.backup()))
    );
    if gathered.is_ok() {
        return Err(LibraryError::Submit(SubmitError::HasQuorum));
    }
    let recovered = library.core().node().recover().await;
    recovered.map_err(|error| library.core().submit_error(error))
}

/// Whether devices that are off can form a majority without this one. They may have decided photos with it, which a
/// new epoch would leave behind.
pub(super) fn waits_for_others(now: &Status, leaving: DeviceId) -> bool {
    let voters = || {
        now.members
            .iter()
            .filter(|one| matches!(one.role, Role::Voter | Role::Bucket))
    };
    let others = voters().filter(|one| one.id != leaving).count();
    !now.quorum && others * 2 > voters().count()
}

/// Removes a device that is gone for good. If the others are too few to decide that without it, this one continues
/// alone first, as [`recover`] does.
///
/// # Errors
/// As [`remove`].
pub(super) async fn remove_gone(library: &Library, device: DeviceId) -> Result<CommitState> {
    let before = status(library.core());
    if !member(&before, device)?.reachable && !before.quorum && !waits_for_others(&before, device) {
        // A slow backup gets more time here than the recovery gives it.
        kinfolio_backup::take_before_removal(library.backup(), device).await;
        match recover(library, None).await {
            Ok(_) | Err(LibraryError::Submit(SubmitError::HasQuorum)) => {}
            Err(error) => return Err(error),
        }
        // A restored device has just removed all others.
        if member(&status(library.core()), device).is_err() {
            return Ok(CommitState::Committed);
        }
    }
    remove(library, device).await
}

/// Makes this device follow `device`, if the two are in different epochs. Changes that exist only
/// in this device's branch are added to the other one as new edits.
///
/// # Errors
/// There is no such device, or the ledger cannot be opened.
pub async fn follow(library: &Library, device: DeviceId) -> Result<()> {
    member(&status(library.core()), device)?;
    let followed = library.core().node().follow(device).await;
    followed.map_err(|error| library.core().submit_error(error))
}
