//! The new device's side of `pairing`: it creates its key, asks the inviting device to let it join, and saves what it
//! receives. The result is a ledger with the founding block, and [`Newcomer::download_ledger`] adds the others.
//!
//! Every interrupted step can be repeated with the same invitation: the key is created first and kept, and the ledger
//! is written last.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use ed25519_dalek::SigningKey;
use kinfolio_chain::ChainState;
use kinfolio_chain::config::device_id;
use kinfolio_chain::store::Record;
use kinfolio_transport::{
    Contact, FileRef, Identity, JoinError, JoinRefused, JoinRequest, Protocol, Welcome,
};

use super::comparison::Ends;
use crate::contacts::Contacts;
use crate::error::NodeError;
use crate::founding::{check_name, refuse_existing, write_ledger};
use crate::identity;
use crate::invitation::{Admission, Invitation};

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

/// A new device that has a key and a name, and is not a member yet.
#[derive(Debug)]
pub struct Newcomer {
    root: PathBuf,
    key: SigningKey,
    inviter: Contact,
    request: JoinRequest,
    check_words: String,
    admission: Admission,
}

impl Newcomer {
    /// Prepares the folder `root` for a new device called `name` that has `invitation`.
    ///
    /// # Errors
    /// If there is a ledger already, the name is invalid, or the file system fails.
    pub fn prepare(root: &Path, invitation: &Invitation, name: &str) -> Result<Self, NodeError> {
        let key = own_key(root, name)?;
        let id = device_id(&key.verifying_key());
        Ok(Self {
            root: root.to_owned(),
            key,
            inviter: invitation.contact(),
            request: JoinRequest {
                protocol: Protocol::OWN,
                invitation: invitation.id(),
                proof: invitation.proof(id, name),
                name: name.to_owned(),
                is_unconfirmed: false,
            },
            check_words: invitation.check_words(id),
            admission: invitation.admission,
        })
    }

    /// Like [`Newcomer::prepare`], but without the text of an invitation: agrees on check words with a device that
    /// invites others nearby. Only these words show that it is the right device, so use [`Newcomer::join_when`].
    ///
    /// # Errors
    /// As [`Newcomer::prepare`], or the device does not invite any more.
    pub async fn meet(root: &Path, inviter: Contact, name: &str) -> Result<Self, NodeError> {
        let key = own_key(root, name)?;
        let ends = Ends {
            inviter: inviter.device,
            newcomer: device_id(&key.verifying_key()),
        };
        let nonce = kinfolio_environment::random();
        let tls = Identity::new(&key)?;
        let met = kinfolio_transport::meet(
            &tls,
            inviter.device,
            &inviter.addresses,
            ends.commitment(&nonce),
        );
        let meeting = met.await.map_err(|error| match error {
            JoinError::Refused(_) => NodeError::NotInviting,
            error => error.into(),
        })?;
        Ok(Self {
            root: root.to_owned(),
            key,
            inviter,
            request: JoinRequest {
                protocol: Protocol::OWN,
                invitation: meeting.invitation,
                // Revealing the committed nonce takes the place of a proof with the secret.
                proof: nonce,
                name: name.to_owned(),
                is_unconfirmed: false,
            },
            check_words: ends.check_words(&nonce, &meeting.nonce),
            admission: Admission::Confirmed,
        })
    }

    /// The check words. The inviting device shows them as soon as this one has asked it.
    pub fn check_words(&self) -> String {
        self.check_words.clone()
    }

    /// Whether a user of the inviting device must confirm the check words before this device may join.
    pub fn is_confirmed(&self) -> bool {
        self.admission == Admission::Confirmed
    }

    /// Asks the inviting device, which must be within reach, until it accepts or refuses this device.
    ///
    /// # Errors
    /// If the file system fails, or the household refuses this device.
    pub async fn join(&self) -> Result<Joined, NodeError> {
        self.join_when(std::future::ready(())).await
    }

    /// Like [`Newcomer::join`], but the household does not add this device before `confirmed` completes. That future
    /// stands for a user here who confirms the check words, too.
    ///
    /// # Errors
    /// As [`Newcomer::join`].
    pub async fn join_when(
        &self,
        confirmed: impl Future<Output = ()>,
    ) -> Result<Joined, NodeError> {
        let tls = Identity::new(&self.key)?;
        let unconfirmed = JoinRequest {
            is_unconfirmed: true,
            ..self.request.clone()
        };
        // The unconfirmed request makes the inviting device show the check words in the meantime.
        tokio::select! {
            biased;
            () = confirmed => {}
            // A Kinfolio device never welcomes an unconfirmed request, so even a welcome is an error.
            answer = self.ask(&tls, &unconfirmed) => return Err(answer.err().unwrap_or(NodeError::NotInviting)),
        }
        self.save_welcome(self.ask(&tls, &self.request).await?)
    }

    /// Adds the household's blocks to the ledger of a device that has just joined. The inviting device serves them as
    /// `file`.
    ///
    /// # Errors
    /// If the download fails. The node then fetches the missing blocks once it is opened.
    pub async fn download_ledger(&self, file: FileRef) -> Result<(), NodeError> {
        super::download::download(&self.root, &self.inviter, file).await
    }

    /// Sends `request` until the answer is something other than "ask again".
    async fn ask(&self, tls: &Identity, request: &JoinRequest) -> Result<Welcome, NodeError> {
        let Contact { device, addresses } = &self.inviter;
        loop {
            match kinfolio_transport::join(tls, *device, addresses, request.clone()).await {
                // The inviting device waits before it gives this answer, and stops giving it once the invitation has
                // expired.
                Err(JoinError::Refused(JoinRefused::Held(_))) => {}
                answer => return Ok(answer?),
            }
        }
    }

    /// Checks the data that a new member receives, and saves it, the ledger last.
    fn save_welcome(&self, welcome: Welcome) -> Result<Joined, NodeError> {
        let Welcome {
            founding,
            members,
            contacts,
            votes,
            recovery,
            height,
        } = welcome;
        let root = &self.root;
        let state = ChainState::found(&founding)
            .map_err(|refusal| NodeError::Unfit { height: 0, refusal })?;
        let household = state.household().to_owned();
        if recovery.earlier(state.recovery_key()).is_none() {
            return Err(NodeError::OtherRecoveryKey { household });
        }
        let inviter = members.member(self.inviter.device);
        let own = members.member(device_id(&self.key.verifying_key()));
        let (Some(inviter), Some(_)) = (inviter, own) else {
            return Err(NodeError::Stranger { household });
        };
        identity::save_founding(root, &founding)?;
        identity::save_recovery_key(root, &recovery)?;
        identity::save_members(root, &members)?;
        identity::save_joined_at(root, height)?;
        let mut known = Contacts::read(root, Vec::new());
        known.add_reported(inviter.id, contacts);
        known.save()?;
        if votes {
            identity::mark_candidate(root)?;
        }
        write_ledger(root, &[Record::Learned(Arc::clone(&founding))])?;
        Ok(Joined {
            household,
            inviter: inviter.name.clone(),
            check_words: self.check_words(),
            compared: self.is_confirmed(),
            votes,
        })
    }
}

/// Creates the key of a new device in `root`, or loads the key of an earlier attempt. Fails if `name` is invalid or
/// there is a ledger already.
fn own_key(root: &Path, name: &str) -> Result<SigningKey, NodeError> {
    check_name("device's name", name)?;
    refuse_existing(root)?;
    if identity::exists(root) {
        identity::load(root)
    } else {
        identity::create(root)
    }
}
