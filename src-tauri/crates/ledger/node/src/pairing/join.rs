//! The first step on a new device: it asks to join, and saves what it receives.
//!
//! Every interrupted step can be repeated with the same invitation: the key is created first and
//! kept, and the ledger is written last.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use ed25519_dalek::SigningKey;
use kinfolio_chain::config::device_id;
use kinfolio_chain::store::Record;
use kinfolio_chain::{ChainState, DeviceId};
use kinfolio_transport::{
    Checkpoint, FileClient, Identity, JoinError, JoinRefused, JoinRequest, Protocol, Welcome,
};

use crate::contacts::Contacts;
use crate::error::NodeError;
use crate::founding::{check_name, refuse_existing, write};
use crate::identity;
use crate::invitation::{Admission, Invitation};

/// All rows of the catalogue of the inviting device, which has accepted the device in `root`. They
/// are what that device shows now, and are not proven yet.
///
/// # Errors
/// If the key cannot be read, or the device sends none. Reading the pieces may still fail.
pub async fn checkpoint(root: &Path, invitation: &Invitation) -> Result<Checkpoint, NodeError> {
    let tls = Identity::new(&identity::load(root)?)?;
    let client = FileClient::connect(&tls, invitation.inviter, &invitation.addresses).await?;
    Ok(client.checkpoint().await?)
}

/// The result of joining a household.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Joined {
    /// The household's name.
    pub household: String,
    /// The name of the inviting device.
    pub inviter: String,
    /// The check words, which the inviting device shows, too.
    pub check_words: String,
    /// Whether a user compared them before this device was accepted.
    pub compared: bool,
    /// Whether this device will vote once it has caught up.
    pub votes: bool,
}

/// A folder with a key and a name that is not a member yet.
#[derive(Debug)]
pub struct Newcomer {
    root: PathBuf,
    name: String,
    invitation: Invitation,
    key: SigningKey,
    id: DeviceId,
}

impl Newcomer {
    /// Prepares the folder `root` for a new device called `name` that has `invitation`.
    ///
    /// # Errors
    /// If there is a ledger already, the name is invalid, or the file system fails.
    pub fn prepare(root: &Path, invitation: &Invitation, name: &str) -> Result<Self, NodeError> {
        check_name("device's name", name)?;
        refuse_existing(root)?;
        let key = if identity::exists(root) {
            identity::load(root)?
        } else {
            identity::create(root)?
        };
        Ok(Self {
            root: root.to_owned(),
            name: name.to_owned(),
            invitation: invitation.clone(),
            id: device_id(&key.verifying_key()),
            key,
        })
    }

    /// The check words. The inviting device shows them as soon as this one has asked it.
    pub fn check_words(&self) -> String {
        self.invitation.check_words(self.id)
    }

    /// Whether a user of the inviting device must confirm the check words before this device may
    /// join.
    pub fn is_confirmed(&self) -> bool {
        self.invitation.admission == Admission::Confirmed
    }

    /// Asks the inviting device, which must be within reach, until it accepts or refuses this
    /// device.
    ///
    /// # Errors
    /// If the file system fails, or the household refuses this device.
    pub async fn join(&self) -> Result<Joined, NodeError> {
        let tls = Identity::new(&self.key)?;
        let welcome = loop {
            let inviter = self.invitation.inviter;
            let addresses = &self.invitation.addresses;
            match kinfolio_transport::join(&tls, inviter, addresses, self.request()).await {
                // The inviting device waits before it gives this answer, and stops giving it once
                // the invitation has expired.
                Err(JoinError::Refused(JoinRefused::Held(_))) => {}
                answer => break answer?,
            }
        };
        self.settle(welcome)
    }

    fn request(&self) -> JoinRequest {
        JoinRequest {
            protocol: Protocol::OWN,
            invitation: self.invitation.id(),
            proof: self.invitation.proof(self.id, &self.name),
            name: self.name.clone(),
        }
    }

    /// Saves the data that a new member receives, the ledger last.
    fn settle(&self, welcome: Welcome) -> Result<Joined, NodeError> {
        let Welcome {
            founding,
            members,
            contacts,
            votes,
            recovery,
        } = welcome;
        let root = &self.root;
        let state = ChainState::found(&founding)
            .map_err(|refusal| NodeError::Unfit { height: 0, refusal })?;
        let household = state.household().to_owned();
        if recovery.earlier(state.recovery_key()).is_none() {
            return Err(NodeError::OtherRecoveryKey { household });
        }
        let inviter = members.member(self.invitation.inviter);
        let (Some(inviter), Some(_)) = (inviter, members.member(self.id)) else {
            return Err(NodeError::Stranger { household });
        };
        identity::save_founding(root, &founding)?;
        identity::save_recovery_key(root, &recovery)?;
        identity::save_members(root, &members)?;
        let mut known = Contacts::read(root, Vec::new());
        known.hear(inviter.id, contacts);
        known.keep()?;
        if votes {
            identity::mark_candidate(root)?;
        }
        write(root, &[Record::Learned(Arc::clone(&founding))])?;
        Ok(Joined {
            household,
            inviter: inviter.name.clone(),
            check_words: self.check_words(),
            compared: self.is_confirmed(),
            votes,
        })
    }
}
