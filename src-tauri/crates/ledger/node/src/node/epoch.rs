//! Continuing after a majority of the household was lost for good.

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
    /// Its id.
    pub epoch: EpochId,
    /// The height of its first block.
    pub height: Height,
}

/// The epoch that a restored device is about to start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewEpoch {
    /// The household.
    pub household: HouseholdId,
    /// Its id.
    pub epoch: EpochId,
    /// The epoch that it follows. `None` if that is the first one.
    pub before: Option<EpochId>,
    /// The last common block.
    pub fork: Height,
    /// The device.
    pub member: Member,
}

/// Why a restored device may not continue with the household, in words for the user.
#[derive(Clone, Debug, thiserror::Error)]
pub enum PermissionError {
    /// Another device continues it.
    #[error("{0}")]
    Refused(String),
    /// Nobody can be asked at the moment.
    #[error("{0}")]
    Unavailable(String),
}

/// The result of a request for permission.
pub type Answer<'a> = Pin<Box<dyn Future<Output = Result<(), PermissionError>> + Send + 'a>>;

/// Gives a restored device permission to continue with the household. Of all devices that were
/// restored from one bucket, only one gets it.
pub trait RestorePermission: Send + Sync {
    /// Asks for permission. Repeated requests for the same device get the same answer.
    fn ask(&self, epoch: NewEpoch) -> Answer<'_>;
}

impl Node {
    /// Sets who is asked before this device, if it was restored, continues with the household. Only
    /// the first call has an effect.
    pub fn set_restore_permission(&self, permission: Arc<dyn RestorePermission>) {
        self.permission.get_or_init(|| permission);
    }

    /// Whether this device was restored and has not continued with the household yet.
    pub fn is_restored(&self) -> bool {
        self.is_restored.load(Ordering::Acquire)
    }

    /// Starts a new epoch in which this device is the only voter. Use it if a majority of the
    /// voters is lost for good. Everything that the devices within reach may have decided before is
    /// kept. The other devices stay members. If one of them comes back, it follows, brings the
    /// edits that only it had, and asks for its vote again. A restored device may start an epoch in
    /// this way even if it was refused permission.
    ///
    /// # Errors
    /// [`SubmitError::HasQuorum`] if a quorum is within reach; or the ledger cannot be written.
    pub async fn recover(&self) -> Result<Recovered, SubmitError> {
        let nonce = kinfolio_environment::random();
        if self.is_restored() {
            let (key, member) = self.restored()?;
            return self.start_epoch_alone(key, member, nonce).await;
        }
        let right = EpochReason::Survivor;
        self.ask(|reply| Request::Recover {
            right,
            nonce,
            reply,
        })
        .await
    }

    /// Follows `device` if the two are in different epochs: this device gives up its own branch
    /// after the last common block, and its edits enter the other branch.
    ///
    /// # Errors
    /// If `device` is not another member, or the ledger cannot be opened.
    pub async fn follow(&self, device: DeviceId) -> Result<(), SubmitError> {
        self.ask(|reply| Request::Follow { device, reply }).await
    }

    /// Whether the chain has changed to another branch. All data derived from it must then be
    /// rebuilt from the founding block on.
    pub fn has_new_history(&self) -> bool {
        self.published.has_new_history()
    }

    /// The data derived from the chain has been deleted.
    ///
    /// # Errors
    /// If that cannot be saved.
    pub fn acknowledge_new_history(&self) -> Result<(), NodeError> {
        identity::clear_new_history(&self.root)?;
        self.published.set_cut_at_fork(false);
        Ok(())
    }

    /// A restored device becomes the household's only member with its first write. So a restore
    /// alone changes nothing.
    ///
    /// # Errors
    /// It may not continue with the household, or nobody can be asked, or the ledger cannot write.
    pub async fn begin_restored_epoch(&self) -> Result<(), SubmitError> {
        if !self.is_restored() {
            return Ok(());
        }
        let _alone = self.first_write.lock().await;
        if !self.is_restored() {
            return Ok(());
        }
        let (key, member) = self.restored()?;
        let nonce = kinfolio_environment::random();
        // A cancelled write may have started the epoch. Its blocks would look like those of a device still in use.
        let has_begun = self.status().members.iter().any(|one| one.id == member.id);

        if let Some(permission) = self.permission.get().filter(|_| !has_begun) {
            let epoch = self.restored_epoch(&key, &member, nonce);
            permission.ask(epoch).await?;
        }
        self.start_epoch_alone(key, member, nonce).await.map(drop)
    }

    /// The recovery key with which this restored device continues, and the member that it becomes.
    fn restored(&self) -> Result<(RecoveryKey, Member), SubmitError> {
        let key = identity::recovery_key(&self.root);
        let key = key.map_err(|error| SubmitError::Ledger(error.into()))?;
        // The ledger of an older disk knows only an earlier key.
        let key = key.earlier(&self.public_recovery_key()).unwrap_or(key);
        let me = self.published.device();
        let role = Role::Voter;
        Ok((key, Member { role, ..me }))
    }

    fn restored_epoch(&self, key: &RecoveryKey, member: &Member, nonce: [u8; 32]) -> NewEpoch {
        let tip = self.tip();
        let household = self.status().household_id;
        let epoch = Epoch::restored(key, household, tip.hash, nonce, member.clone());
        NewEpoch {
            household,
            epoch: epoch.id(tip.hash),
            before: self
                .branches()
                .get(1..)
                .and_then(|later| later.last())
                .map(|branch| branch.epoch),
            fork: tip.height,
            member: member.clone(),
        }
    }

    async fn start_epoch_alone(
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
