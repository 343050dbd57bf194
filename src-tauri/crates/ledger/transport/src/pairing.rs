//! The only calls that strangers may make: joining the household with an invitation, and asking for one nearby.
//!
//! This module knows how the calls are sent and what they prove. Which invitations are open, and how a
//! household adds a device, is defined by [`Pairings`].

pub(crate) mod client;
pub(crate) mod service;

use std::fmt;
use std::sync::Arc;

use ed25519_dalek::VerifyingKey;
use futures_util::future::BoxFuture;
use kinfolio_chain::{Block, Configuration, DeviceId, InvitationId, RecoveryKey};

use crate::contact::Contact;
use crate::message::Protocol;

/// Proves that the sender knows the secret of an invitation, without revealing it.
pub type Proof = [u8; 32];

/// A random number that is used once.
pub type Nonce = [u8; 32];

/// A hash that binds its sender to a nonce, without revealing it.
pub type Commitment = [u8; 32];

/// What a device that invites others nearby says about itself. Nothing proves it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inviter {
    /// The name of its household.
    pub household: String,
    /// Its own name.
    pub name: String,
}

/// The inviter's answer to the commitment of a device nearby.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Meeting {
    /// The invitation that the device may ask to join with.
    pub invitation: InvitationId,
    /// The inviter's share of the check words.
    pub nonce: Nonce,
}

/// The request of a new device.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JoinRequest {
    /// The protocol of the new device.
    pub protocol: Protocol,
    /// The id of its invitation.
    pub invitation: InvitationId,
    /// The proof that it has the invitation, or the nonce that it has committed to in a [`Meeting`].
    pub proof: Proof,
    /// Its name.
    pub name: String,
    /// Whether its own user still has to confirm the check words. Such a request only makes the inviter show them.
    pub is_unconfirmed: bool,
}

/// The data that a new member receives.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Welcome {
    /// The block that founded the household.
    pub founding: Arc<Block>,
    /// All members, including the new one.
    pub members: Configuration,
    /// Their known addresses.
    pub contacts: Vec<Contact>,
    /// Whether the new device gets a vote once it has caught up.
    pub votes: bool,
    /// The household's recovery key.
    pub recovery: RecoveryKey,
    /// The height of the inviter's chain, which lists the new device.
    pub height: u64,
}

/// Why a new device is refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum JoinRefused {
    /// It has no invitation of this device. A stranger learns nothing more.
    #[error(
        "the inviting device does not know this invitation, perhaps because it was restarted: ask for a new one"
    )]
    NoInvitation,
    /// It runs another version of Kinfolio.
    #[error("{0}")]
    Version(String),
    /// Its invitation is genuine, but can no longer be used.
    #[error("{0}")]
    Spent(String),
    /// A user of the inviting device rejected it.
    #[error("{0}")]
    Declined(String),
    /// The user there has not confirmed the check words yet. The new device must ask again
    /// immediately.
    #[error("{0}")]
    Held(String),
    /// Another device of the household has this name.
    #[error("{0}")]
    NameTaken(String),
    /// It cannot join now, but perhaps later with the same invitation.
    #[error("{0}")]
    NotNow(String),
}

/// Adds new devices.
pub trait Pairings: fmt::Debug + Send + Sync + 'static {
    /// Answers once the new device is a member or was refused. The device has proven that it has
    /// this key. `proven` is called as soon as the invitation is known to be genuine. Until then
    /// the caller is a stranger, whose connection is closed after a few seconds.
    fn join(
        &self,
        newcomer: VerifyingKey,
        request: JoinRequest,
        proven: Box<dyn FnOnce() + Send>,
    ) -> BoxFuture<'static, Result<Welcome, JoinRefused>>;

    /// Who invites here; `None` unless an invitation is open to devices nearby.
    fn look(&self) -> Option<Inviter>;

    /// Answers the commitment of a device nearby, which has proven its key; `None` unless an invitation is open to it.
    fn meet(&self, newcomer: DeviceId, commitment: Commitment) -> Option<Meeting>;
}
