//! The methods of [`Node`] that start a branch of the ledger, or follow one. `engine/epoch.rs` has the rules.
//!
//! A device starts a branch with an epoch in two cases: its user recovers the household after a majority was lost for
//! good, or it was restored from the backup and writes for the first time. A restored device first asks for
//! [`RestorePermission`], so that of two PCs that were restored from one backup, only one continues.

use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use kinfolio_chain::{DeviceId, Epoch, EpochId, Height, HouseholdId, Member, RecoveryKey, Role};

use super::Node;
use crate::engine::EpochReason;
use crate::error::{NodeError, SubmitError};
use crate::event_loop::Request;
use crate::identity;

/// A new epoch of the household.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recovered {
    /// The epoch's id.
    pub epoch: EpochId,
    /// The height of its first block.
    pub height: Height,
}

/// The epoch that a restored device is about to start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewEpoch {
    /// The household.
    pub household: HouseholdId,
    /// The new epoch's id.
    pub epoch: EpochId,
    /// The epoch that the new one follows. `None` if the household has had no epoch since its founding.
    pub before: Option<EpochId>,
    /// The last common block.
    pub fork: Height,
    /// The restored device.
    pub member: Member,
}

/// Why a restored device may not continue with the household, in words for the user.
#[derive(Clone, Debug, thiserror::Error)]
pub enum PermissionError {
    /// Another device continues the household.
    #[error("{0}")]
    Refused(String),
    /// The backup cannot be asked at the moment.
    #[error("{0}")]
    Unavailable(String),
}

/// The result of a request for permission.
pub type Answer<'a> = Pin<Box<dyn Future<Output = Result<(), PermissionError>> + Send + 'a>>;

/// Gives a restored device permission to continue with the household. Of all devices that were restored from one
/// backup, only one gets it.
pub trait RestorePermission: Send + Sync {
    /// Asks for permission. Repeated requests for the same device get the same answer.
    fn ask(&self, epoch: NewEpoch) -> Answer<'_>;
}

impl Node {
    /// Sets who is asked before this device, if it was restored, continues with the household. Only the first call has
    /// an effect.
    pub fn set_restore_permission(&self, permission: Arc<dyn RestorePermission>) {
        self.permission.get_or_init(|| permission);
    }

    /// Whether this device was restored and has not continued with the household yet.
    pub fn is_restored(&self) -> bool {
        self.is_restored.load(Ordering::Acquire)
    }

    /// Starts a new epoch in which this device is the only voter. Use it if a majority of the voters is lost for good.
    /// Everything that the devices within reach may have decided before is kept. The other devices stay members. If one
    /// of them comes back, it follows, brings the edits that only it had, and asks for its vote again. A restored
    /// device may start an epoch in this way even if it was refused permission.
    ///
    /// # Errors
    /// [`SubmitError::HasQuorum`] if a quorum is within reach; or the ledger cannot be written.
    pub async fn recover(&self) -> Result<Recovered, SubmitError> {
        let nonce = kinfolio_environment::random();
        if self.is_restored() {
            let (key, member) = self.restored_identity()?;
            return self.request_restored_epoch(key, member, nonce).await;
        }
        let right = EpochReason::Survivor;
        self.ask(|reply| Request::Recover {
            right,
            nonce,
            reply,
        })
        .await
    }

    /// Follows `device` if the two are in different epochs: this device gives up its own branch after the last common
    /// block, and its edits enter the other branch.
    ///
    /// # Errors
    /// If `device` is not another member, or the ledger cannot be opened.
    pub async fn follow(&self, device: DeviceId) -> Result<(), SubmitError> {
        self.ask(|reply| Request::Follow { device, reply }).await
    }

    /// Whether the chain has changed to another branch. All data derived from it must then be rebuilt from the founding
    /// block on.
    pub fn has_new_history(&self) -> bool {
        self.published.has_new_history()
    }

    /// Reports that the data derived from the earlier history has been deleted, so that [`Node::has_new_history`]
    /// becomes false.
    ///
    /// # Errors
    /// If that cannot be saved.
    pub fn acknowledge_new_history(&self) -> Result<(), NodeError> {
        identity::clear_new_history(&self.root)?;
        self.published.set_new_history(false);
        Ok(())
    }

    /// Starts the epoch of a restored device, which makes it the household's only member. On any other device this does
    /// nothing.
    ///
    /// Every write calls this first. So a restore alone, such as a trial on a spare PC, changes nothing.
    ///
    /// # Errors
    /// If the device may not continue with the household, nobody can be asked, or the ledger cannot be written.
    pub async fn begin_restored_epoch(&self) -> Result<(), SubmitError> {
        if !self.is_restored() {
            return Ok(());
        }
        let _first_write = self.first_write.lock().await;
        // Another write may have started the epoch while this one waited for the lock.
        if !self.is_restored() {
            return Ok(());
        }
        let (key, member) = self.restored_identity()?;
        let nonce = kinfolio_environment::random();
        // A cancelled write may have started the epoch. Permission is then not asked again, because the epoch's blocks
        // would look like those of a device that is still in use.
        let has_started = self
            .status()
            .members
            .iter()
            .any(|listed| listed.id == member.id);

        if let Some(permission) = self.permission.get().filter(|_| !has_started) {
            let epoch = self.restored_epoch(&key, &member, nonce);
            permission.ask(epoch).await?;
        }
        self.request_restored_epoch(key, member, nonce)
            .await
            .map(drop)
    }

    /// The recovery key with which this restored device continues, and the member that it becomes.
    fn restored_identity(&self) -> Result<(RecoveryKey, Member), SubmitError> {
        let key = identity::recovery_key(&self.root);
        let key = key.map_err(|error| SubmitError::Ledger(error.into()))?;
        // The ledger of an older backup disk knows only an earlier key.
        let key = key.earlier(&self.public_recovery_key()).unwrap_or(key);
        let me = self.published.device();
        let role = Role::Voter;
        Ok((key, Member { role, ..me }))
    }

    /// Describes the epoch that `request_restored_epoch` would start with the same arguments.
    fn restored_epoch(&self, key: &RecoveryKey, member: &Member, nonce: [u8; 32]) -> NewEpoch {
        let tip = self.tip();
        let household = self.status().household_id;
        let epoch = Epoch::restored(key, household, tip.hash, nonce, member.clone());
        NewEpoch {
            household,
            epoch: epoch.id(tip.hash),
            // The first branch starts with the founding, not with an epoch.
            before: self
                .branches()
                .get(1..)
                .and_then(|later| later.last())
                .map(|branch| branch.epoch),
            fork: tip.height,
            member: member.clone(),
        }
    }

    /// Asks the event loop to start the epoch of this restored device, without asking for permission.
    async fn request_restored_epoch(
        &self,
        key: RecoveryKey,
        member: Member,
        nonce: [u8; 32],
    ) -> Result<Recovered, SubmitError> {
        let right = EpochReason::Restored(key, Box::new(member));
        let recovered = self
            .ask(|reply| Request::Recover {
                right,
                nonce,
                reply,
            })
            .await?;
        self.is_restored.store(false, Ordering::Release);
        Ok(recovered)
    }
}
