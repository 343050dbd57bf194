//! The invitations that this device has created, in memory: which are open, which device uses each, and whether the
//! user has confirmed that device. `pairing.rs` calls this for the new device, and `Node` for the user.
//!
//! An invitation admits one device. The first device that proves to have it reserves it, and all others are refused. If
//! that device goes away before it was confirmed, the invitation is open again. So a laptop that was closed in the
//! middle of joining does not use it up.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use kinfolio_chain::{DeviceId, InvitationId, Role};
use kinfolio_environment::now_ms;
use kinfolio_transport::{Commitment, JoinRefused, JoinRequest, Meeting, Protocol};
use parking_lot::Mutex;
use tokio::sync::Notify;
use tokio::time::Instant;

use super::comparison::{Attempts, Ends};
use crate::error::NodeError;
use crate::invitation::{Admission, Invitation, Secret};
use crate::node::Node;

/// Maximum number of stored invitations, open or not.
const INVITATIONS_MAX: usize = 64;

/// How long a new device's call waits for the user before the device is told to ask again. This must be shorter than
/// the new device's own timeout.
const CONFIRMATION_WAIT: Duration = Duration::from_secs(20);

/// How long a new device may have no call in progress before it counts as gone. It calls again immediately when it is
/// told to.
const AWAY_MAX: Duration = Duration::from_secs(3);

/// How long an invitation is offered nearby, in seconds. An invitation for a device in another network may last for
/// days, and a laptop should not reveal the household's name wherever it goes in that time.
const NEARBY_S: u32 = 600;

/// The state of an invitation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InvitationState {
    /// The invitation can be used.
    Open,
    /// The invitation has expired.
    Expired,
    /// A device has reserved the invitation, or has joined with it.
    Used {
        /// The device.
        device: DeviceId,
        /// The name of the device.
        name: String,
        /// The check words, which the device shows, too.
        check_words: String,
        /// How far the device has got.
        progress: Progress,
    },
}

/// How far a new device has got.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The device waits for a user here to confirm that the check words are equal.
    Asking,
    /// The household is about to add the device.
    Joining,
    /// The device is a member.
    Joined,
}

/// An invitation and its state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvitationStatus {
    /// Its id.
    pub id: InvitationId,
    /// The future role of the new device.
    pub role: Role,
    /// What is required before the device may join.
    pub admission: Admission,
    /// When it expires, in seconds since 1970.
    pub expires_s: u32,
    /// Whether devices nearby can still ask for it.
    pub is_open_nearby: bool,
    /// Its state.
    pub state: InvitationState,
}

/// An invitation that this device created.
#[derive(Debug)]
struct IssuedInvitation {
    invitation: Invitation,
    used: Option<Used>,
    /// Whether the invitation was withdrawn. It is kept to explain the refusal.
    withdrawn: bool,
    /// The attempts of devices nearby. `None` if the invitation was never offered to them.
    nearby: Option<Attempts>,
    /// When new attempts from nearby end, in seconds since 1970.
    nearby_until_s: u32,
}

/// The device that has reserved an invitation, or has joined with it.
#[derive(Clone, Debug)]
struct Used {
    device: DeviceId,
    name: String,
    check_words: String,
    progress: Progress,
    /// Whether the user of the new device still has to confirm the check words.
    is_unconfirmed: bool,
    /// Whether the change that adds the device may be in the ledger. Without a majority that change stays pending, and
    /// nothing can take it back.
    may_be_written: bool,
    /// The number of the device's calls that are in progress.
    calls: usize,
    /// When the device's last call ended.
    last_call_at: Instant,
}

/// The call of a new device, from the time when it claims its invitation until the call ends for any reason.
#[derive(Debug)]
pub(super) struct PairingCall {
    invitations: Arc<Invitations>,
    id: InvitationId,
    device: DeviceId,
    /// The future role of the device.
    pub(super) role: Role,
}

/// The invitations that this device created.
#[derive(Debug, Default)]
pub(crate) struct Invitations {
    issued: Mutex<BTreeMap<InvitationId, IssuedInvitation>>,
    /// Wakes new devices that wait for the user.
    answered: Notify,
}

impl Invitations {
    /// Creates an invitation that is valid for `time`.
    pub(crate) fn create(
        &self,
        node: &Node,
        role: Role,
        admission: Admission,
        time: Duration,
    ) -> Result<Invitation, NodeError> {
        let addresses = node.reachable_at().ok_or(NodeError::NotListening)?;
        let expires_s = now_s().saturating_add(u32::try_from(time.as_secs()).unwrap_or(u32::MAX));
        let invitation = Invitation {
            inviter: node.status().device.id,
            addresses,
            role,
            admission,
            expires_s,
            secret: Secret(kinfolio_environment::random()),
        };
        let mut issued = self.issued.lock();
        if issued.len() >= INVITATIONS_MAX {
            // Used and expired ones are kept only to explain a refusal.
            let spent = |entry: &IssuedInvitation| {
                entry.used.is_some() || entry.withdrawn || entry.is_expired()
            };
            let oldest = issued.iter().filter(|(_, entry)| spent(entry));
            let oldest = oldest.min_by_key(|(_, entry)| entry.invitation.expires_s);
            let Some((&oldest, _)) = oldest else {
                return Err(NodeError::Invitations {
                    max: INVITATIONS_MAX,
                });
            };
            issued.remove(&oldest);
        }
        let entry = IssuedInvitation {
            invitation: invitation.clone(),
            used: None,
            withdrawn: false,
            nearby: None,
            nearby_until_s: 0,
        };
        issued.insert(invitation.id(), entry);
        Ok(invitation)
    }

    /// Lets devices nearby ask for an invitation, without its text. No other invitation is offered from then on,
    /// because this is the one that a user is looking at.
    pub(crate) fn offer_nearby(&self, id: InvitationId) {
        let mut issued = self.issued.lock();
        for entry in issued.values_mut() {
            entry.nearby_until_s = 0;
        }
        if let Some(entry) = issued.get_mut(&id) {
            entry.nearby.get_or_insert_default();
            entry.nearby_until_s = now_s().saturating_add(NEARBY_S);
        }
    }

    pub(super) fn has_one_for_nearby(&self) -> bool {
        self.list().iter().any(|entry| entry.is_open_nearby)
    }

    /// Answers the commitment of a device nearby with the invitation that is offered.
    pub(super) fn meet(&self, commitment: Commitment) -> Option<Meeting> {
        let mut issued = self.issued.lock();
        issued
            .values_mut()
            .for_each(IssuedInvitation::release_if_abandoned);
        let (&invitation, entry) = issued
            .iter_mut()
            .find(|(_, entry)| entry.is_open_nearby())?;
        let nonce = entry.nearby.as_mut()?.answer(commitment);
        Some(Meeting { invitation, nonce })
    }

    /// Withdraws an invitation that no device has joined with. A device that is waiting is refused.
    ///
    /// Fails once the change that adds the device may be in the ledger. For example, the other PC goes off while a
    /// laptop joins. The laptop becomes a member when that PC is back, so the user must not hear that it is kept out.
    pub(crate) fn withdraw(&self, id: InvitationId) -> Result<(), NodeError> {
        let mut issued = self.issued.lock();
        let entry = issued.get_mut(&id).filter(|entry| !entry.withdrawn);
        let entry = entry.ok_or(NodeError::NoInvitation { id })?;
        match &entry.used {
            Some(used) if used.progress == Progress::Joined => Err(NodeError::InvitationUsed {
                name: used.name.clone(),
            }),
            used => {
                let joining = used.as_ref().filter(|used| used.may_be_written);
                let too_late = joining.map(|used| NodeError::AlreadyJoining {
                    name: used.name.clone(),
                });
                // Even if it is too late, the device gets no further answer from this one.
                entry.withdrawn = true;
                self.answered.notify_waiters();
                too_late.map_or(Ok(()), Err)
            }
        }
    }

    /// Must be called before the change that adds `newcomer` is written. Fails if the invitation was withdrawn since
    /// the user confirmed the device. Both happen under one lock, so a withdrawal that succeeds always keeps the device
    /// out.
    pub(super) fn begin_writing(
        &self,
        id: InvitationId,
        newcomer: DeviceId,
    ) -> Result<(), JoinRefused> {
        let mut issued = self.issued.lock();
        let entry = issued.get_mut(&id).ok_or(JoinRefused::NoInvitation)?;
        entry.check_usable_by(newcomer)?;
        let used = entry.used.as_mut().ok_or(JoinRefused::NoInvitation)?;
        used.may_be_written = true;
        Ok(())
    }

    /// Confirms the device that uses this invitation and shows these check words.
    pub(crate) fn let_in(&self, id: InvitationId, words: &str) -> Result<(), NodeError> {
        let mut issued = self.issued.lock();
        let entry = issued.get_mut(&id).filter(|entry| !entry.withdrawn);
        let entry = entry.ok_or(NodeError::NoInvitation { id })?;
        entry.release_if_abandoned();
        let is_valid = !entry.has_expired_unused();
        let used = entry.used.as_mut().filter(|_| is_valid);
        let used = used.ok_or(NodeError::NoJoinRequest { id })?;
        if used.check_words != words {
            return Err(NodeError::OtherCheckWords {
                name: used.name.clone(),
            });
        }
        if used.progress == Progress::Asking {
            used.progress = Progress::Joining;
        }
        self.answered.notify_waiters();
        Ok(())
    }

    /// All stored invitations that were not withdrawn, the latest to expire first.
    pub(crate) fn list(&self) -> Vec<InvitationStatus> {
        let mut issued = self.issued.lock();
        issued
            .values_mut()
            .for_each(IssuedInvitation::release_if_abandoned);
        let not_withdrawn = issued.iter().filter(|(_, entry)| !entry.withdrawn);
        let mut list: Vec<_> = not_withdrawn.map(|(&id, entry)| entry.status(id)).collect();
        list.sort_by_key(|entry| std::cmp::Reverse(entry.expires_s));
        list
    }

    /// Checks that `request` proves an invitation that `newcomer` may use, and reserves the invitation for it. `proven`
    /// is called as soon as the proof is accepted.
    pub(super) fn claim(
        self: &Arc<Self>,
        newcomer: DeviceId,
        request: &JoinRequest,
        proven: Box<dyn FnOnce() + Send>,
    ) -> Result<PairingCall, JoinRefused> {
        let mut issued = self.issued.lock();
        let entry = issued.get_mut(&request.invitation);
        let entry = entry.ok_or(JoinRefused::NoInvitation)?;
        // A wrong proof gets the same answer as an unknown invitation.
        let (check_words, admission) = entry
            .check_proof(newcomer, request)
            .ok_or(JoinRefused::NoInvitation)?;
        proven();
        if request.protocol != Protocol::OWN {
            let for_newcomer = crate::messages::about_versions(request.protocol, Protocol::OWN);
            return Err(JoinRefused::Version(for_newcomer.to_string()));
        }
        entry.release_if_abandoned();
        entry.check_usable_by(newcomer)?;
        let progress = match admission {
            Admission::AtOnce => Progress::Joining,
            Admission::Confirmed => Progress::Asking,
        };
        let used = entry.used.get_or_insert_with(|| Used {
            device: newcomer,
            name: request.name.clone(),
            check_words,
            progress,
            is_unconfirmed: true,
            may_be_written: false,
            calls: 0,
            last_call_at: Instant::now(),
        });
        used.is_unconfirmed &= request.is_unconfirmed;
        used.calls += 1;
        Ok(PairingCall {
            invitations: Arc::clone(self),
            id: request.invitation,
            device: newcomer,
            role: entry.invitation.role,
        })
    }

    /// Waits until the user has confirmed `newcomer`, if that is required. After `CONFIRMATION_WAIT` it fails with
    /// `JoinRefused::Held`, which makes the new device ask again.
    pub(super) async fn confirmed(
        &self,
        request: &JoinRequest,
        newcomer: DeviceId,
    ) -> Result<(), JoinRefused> {
        let answered = async {
            loop {
                let answered = self.answered.notified();
                tokio::pin!(answered);
                // This comes before the check, so that a confirmation between the check and the wait is not missed.
                answered.as_mut().enable();
                if self.is_confirmed(request, newcomer)? {
                    return Ok(());
                }
                answered.await;
            }
        };
        let wait = CONFIRMATION_WAIT.min(self.time_left(request.invitation));
        if let Ok(answer) = tokio::time::timeout(wait, answered).await {
            return answer;
        }
        if self.is_confirmed(request, newcomer)? {
            Ok(())
        } else {
            Err(JoinRefused::Held(
                "the check words have not been confirmed yet".to_owned(),
            ))
        }
    }

    /// How long the invitation remains valid.
    fn time_left(&self, id: InvitationId) -> Duration {
        let issued = self.issued.lock();
        let expires_s = issued
            .get(&id)
            .map_or(0, |entry| entry.invitation.expires_s);
        Duration::from_secs(expires_s.saturating_sub(now_s()).into())
    }

    /// Whether every confirmation that is required has been given, on this device and on the new one. Fails if the
    /// invitation can no longer be used.
    fn is_confirmed(&self, request: &JoinRequest, newcomer: DeviceId) -> Result<bool, JoinRefused> {
        let issued = self.issued.lock();
        let entry = issued
            .get(&request.invitation)
            .ok_or(JoinRefused::NoInvitation)?;
        entry.check_usable_by(newcomer)?;
        let used = entry.used.as_ref();
        Ok(!request.is_unconfirmed && used.is_some_and(|used| used.progress != Progress::Asking))
    }

    /// Records the result for the device that has reserved an invitation. If it has not `joined`, the invitation is
    /// open again, unless an earlier call of that device may have written its change.
    pub(super) fn settle(&self, id: InvitationId, joined: bool) {
        if let Some(entry) = self.issued.lock().get_mut(&id) {
            match (&mut entry.used, joined) {
                (Some(used), true) => used.progress = Progress::Joined,
                (Some(used), false) if used.may_be_written => {}
                (used, false) => *used = None,
                (None, true) => {}
            }
        }
    }
}

impl Drop for PairingCall {
    fn drop(&mut self) {
        let mut issued = self.invitations.issued.lock();
        let used = issued
            .get_mut(&self.id)
            .and_then(|entry| entry.used.as_mut());
        if let Some(used) = used.filter(|used| used.device == self.device) {
            used.calls = used.calls.saturating_sub(1);
            used.last_call_at = Instant::now();
        }
    }
}

impl IssuedInvitation {
    /// The check words for `request`, and what is required before the device may join. `None` if its proof is not
    /// valid.
    ///
    /// The proof is either made with the invitation's secret, or is the nonce to which a device nearby has committed. A
    /// device without the secret always needs a user who compares the words.
    fn check_proof(
        &self,
        newcomer: DeviceId,
        request: &JoinRequest,
    ) -> Option<(String, Admission)> {
        let invitation = &self.invitation;
        if invitation.is_proven(newcomer, &request.name, &request.proof) {
            return Some((invitation.check_words(newcomer), invitation.admission));
        }
        let inviter = invitation.inviter;
        let words = self
            .nearby
            .as_ref()?
            .check_words(Ends { inviter, newcomer }, &request.proof)?;
        Some((words, Admission::Confirmed))
    }

    /// Whether a device nearby may begin a new attempt.
    fn is_open_nearby(&self) -> bool {
        let is_open = self.used.is_none() && !self.withdrawn && !self.is_expired();
        is_open
            && now_s() < self.nearby_until_s
            && self.nearby.as_ref().is_some_and(Attempts::are_left)
    }

    /// Opens the invitation again if its device has gone away before it was confirmed. Nothing was written for that
    /// device.
    fn release_if_abandoned(&mut self) {
        let gone = self.used.as_ref().is_some_and(|used| {
            let is_waiting = used.progress == Progress::Asking || used.is_unconfirmed;
            is_waiting && used.calls == 0 && used.last_call_at.elapsed() > AWAY_MAX
        });
        if gone {
            self.used = None;
        }
    }

    fn is_expired(&self) -> bool {
        self.invitation.expires_s <= now_s()
    }

    /// Whether the invitation has expired, and no device has joined with it or is being added right now.
    fn has_expired_unused(&self) -> bool {
        let is_admitted = |used: &Used| match used.progress {
            Progress::Asking => false,
            Progress::Joining => used.calls > 0 && !used.is_unconfirmed,
            Progress::Joined => true,
        };
        self.is_expired() && !self.used.as_ref().is_some_and(is_admitted)
    }

    /// Checks that `newcomer` can use the invitation, or continue what it has started.
    fn check_usable_by(&self, newcomer: DeviceId) -> Result<(), JoinRefused> {
        let spent = |detail: String| Err(JoinRefused::Spent(detail));
        match &self.used {
            Some(used) if used.device != newcomer => spent(format!(
                "the invitation was used by another device, “{}”. Ask for a new one",
                used.name
            )),
            Some(_) if self.withdrawn => Err(JoinRefused::Declined(
                "the inviting device rejected this one. If the check words differ, another device may be \
                intercepting the connection. Ask for a new invitation, and use a network that you trust".to_owned(),
            )),
            _ if self.withdrawn => {
                spent("the invitation was withdrawn. Ask for a new one".to_owned())
            }
            _ if self.has_expired_unused() => {
                spent("the invitation has expired. Ask for a new one".to_owned())
            }
            _ => Ok(()),
        }
    }

    fn status(&self, id: InvitationId) -> InvitationStatus {
        let invitation = &self.invitation;
        let state = match &self.used {
            _ if self.has_expired_unused() => InvitationState::Expired,
            Some(used) => InvitationState::Used {
                device: used.device,
                name: used.name.clone(),
                check_words: used.check_words.clone(),
                progress: used.progress,
            },
            None => InvitationState::Open,
        };
        InvitationStatus {
            id,
            role: invitation.role,
            admission: invitation.admission,
            expires_s: invitation.expires_s,
            is_open_nearby: self.is_open_nearby(),
            state,
        }
    }
}

fn now_s() -> u32 {
    u32::try_from(now_ms() / 1000).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LAPTOP: DeviceId = DeviceId([2; 16]);

    /// An invitation whose device has been confirmed, and for which nothing is written yet.
    fn confirmed_invitation() -> (Invitations, InvitationId) {
        let invitation = Invitation {
            inviter: DeviceId([1; 16]),
            addresses: Vec::new(),
            role: Role::Voter,
            admission: Admission::Confirmed,
            expires_s: u32::MAX,
            secret: Secret(Default::default()),
        };
        let id = invitation.id();
        let used = Used {
            device: LAPTOP,
            name: "Laptop".to_owned(),
            check_words: String::new(),
            progress: Progress::Joining,
            is_unconfirmed: false,
            may_be_written: false,
            calls: 1,
            last_call_at: Instant::now(),
        };
        let entry = IssuedInvitation {
            invitation,
            used: Some(used),
            withdrawn: false,
            nearby: None,
            nearby_until_s: 0,
        };
        let invitations = Invitations::default();
        invitations.issued.lock().insert(id, entry);
        (invitations, id)
    }

    #[test]
    fn nothing_is_written_after_a_withdrawal_has_succeeded() {
        let (invitations, id) = confirmed_invitation();
        invitations.withdraw(id).unwrap();
        let refusal = invitations.begin_writing(id, LAPTOP).unwrap_err();
        assert!(matches!(refusal, JoinRefused::Declined(_)), "{refusal:?}");
    }

    #[test]
    fn a_withdrawal_fails_while_the_change_that_adds_the_device_is_pending() {
        let (invitations, id) = confirmed_invitation();
        invitations.begin_writing(id, LAPTOP).unwrap();
        // The laptop asks again, and is refused because there is still no majority.
        invitations.settle(id, false);
        let error = invitations.withdraw(id).unwrap_err();
        assert!(matches!(error, NodeError::AlreadyJoining { .. }), "{error}");
    }
}
