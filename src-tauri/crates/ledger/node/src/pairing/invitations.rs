//! The invitations that this device created: which are open, which devices used them, and which of
//! those the user has confirmed.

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

/// How long a new device waits for the user before it is told to ask again. This must be shorter
/// than its own timeout.
const HELD: Duration = Duration::from_secs(20);

/// How long a new device may be disconnected before it counts as gone. It asks again immediately
/// when it is told to.
const AWAY_MAX: Duration = Duration::from_secs(3);

/// How long an invitation is offered nearby, in seconds. One for another network may last for days, and a laptop
/// should not tell the household's name wherever it goes meanwhile.
const NEARBY_S: u32 = 600;

/// The state of an invitation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InvitationState {
    /// It can be used.
    Open,
    /// It has expired.
    Expired,
    /// A device has used it.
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
    /// It waits for a user here to confirm that the check words are equal.
    Asking,
    /// The household is about to add it.
    Joining,
    /// It is a member.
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
    /// Whether it was withdrawn. It is kept to explain the refusal.
    withdrawn: bool,
    /// `None` unless devices nearby may ask for it.
    nearby: Option<Attempts>,
    /// When new attempts from nearby end, in seconds since 1970.
    nearby_until_s: u32,
}

#[derive(Clone, Debug)]
struct Used {
    device: DeviceId,
    name: String,
    check_words: String,
    progress: Progress,
    /// Whether the user of the new device still has to confirm the check words.
    is_unconfirmed: bool,
    /// Number of calls in progress that use it.
    calls: usize,
    /// When the last one ended.
    left: Instant,
}

/// The call of a new device, from the time when it claims its invitation until the call ends for
/// any reason.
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
    given: Mutex<BTreeMap<InvitationId, IssuedInvitation>>,
    /// Wakes new devices that wait for the user.
    answered: Notify,
}

impl Invitations {
    /// Creates an invitation that is valid for `time`.
    pub(crate) fn give(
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
        let mut given = self.given.lock();
        if given.len() >= INVITATIONS_MAX {
            // Used and expired ones are kept only to explain a refusal.
            let spent =
                |one: &IssuedInvitation| one.used.is_some() || one.withdrawn || one.is_expired();
            let oldest = given.iter().filter(|(_, one)| spent(one));
            let oldest = oldest.min_by_key(|(_, one)| one.invitation.expires_s);
            let Some((&oldest, _)) = oldest else {
                return Err(NodeError::Invitations {
                    max: INVITATIONS_MAX,
                });
            };
            given.remove(&oldest);
        }
        let entry = IssuedInvitation {
            invitation: invitation.clone(),
            used: None,
            withdrawn: false,
            nearby: None,
            nearby_until_s: 0,
        };
        given.insert(invitation.id(), entry);
        Ok(invitation)
    }

    /// Lets devices nearby ask for an invitation, without its text. No other one is offered from then on, because this
    /// is the one that a user is looking at.
    pub(crate) fn offer_nearby(&self, id: InvitationId) {
        let mut given = self.given.lock();
        for one in given.values_mut() {
            one.nearby_until_s = 0;
        }
        if let Some(one) = given.get_mut(&id) {
            one.nearby.get_or_insert_default();
            one.nearby_until_s = now_s().saturating_add(NEARBY_S);
        }
    }

    pub(super) fn has_one_for_nearby(&self) -> bool {
        self.list().iter().any(|one| one.is_open_nearby)
    }

    /// Answers the commitment of a device nearby with the invitation that is offered.
    pub(super) fn meet(&self, commitment: Commitment) -> Option<Meeting> {
        let mut given = self.given.lock();
        given
            .values_mut()
            .for_each(IssuedInvitation::forget_who_left);
        let (&invitation, one) = given.iter_mut().find(|(_, one)| one.is_open_nearby())?;
        let nonce = one.nearby.as_mut()?.answer(commitment);
        Some(Meeting { invitation, nonce })
    }

    /// Withdraws an invitation that no device has joined with. A device that is waiting is refused.
    pub(crate) fn withdraw(&self, id: InvitationId) -> Result<(), NodeError> {
        let mut given = self.given.lock();
        let one = given.get_mut(&id).filter(|one| !one.withdrawn);
        let one = one.ok_or(NodeError::NoInvitation { id })?;
        match &one.used {
            Some(used) if used.progress == Progress::Joined => Err(NodeError::InvitationUsed {
                name: used.name.clone(),
            }),
            _ => {
                one.withdrawn = true;
                self.answered.notify_waiters();
                Ok(())
            }
        }
    }

    /// Confirms the device that uses this invitation and shows these check words.
    pub(crate) fn let_in(&self, id: InvitationId, words: &str) -> Result<(), NodeError> {
        let mut given = self.given.lock();
        let one = given.get_mut(&id).filter(|one| !one.withdrawn);
        let one = one.ok_or(NodeError::NoInvitation { id })?;
        one.forget_who_left();
        let asks = !one.is_over();
        let used = one.used.as_mut().filter(|_| asks);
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
        let mut given = self.given.lock();
        given
            .values_mut()
            .for_each(IssuedInvitation::forget_who_left);
        let stand = given.iter().filter(|(_, one)| !one.withdrawn);
        let mut list: Vec<_> = stand.map(|(&id, one)| one.status(id)).collect();
        list.sort_by_key(|one| std::cmp::Reverse(one.expires_s));
        list
    }

    /// Checks whether the invitation allows `newcomer` to join. From then on no other device can
    /// use it.
    pub(super) fn claim(
        self: &Arc<Self>,
        newcomer: DeviceId,
        request: &JoinRequest,
        protocol: Protocol,
        proven: Box<dyn FnOnce() + Send>,
    ) -> Result<PairingCall, JoinRefused> {
        let mut given = self.given.lock();
        let one = given.get_mut(&request.invitation);
        let one = one.ok_or(JoinRefused::NoInvitation)?;
        let (check_words, admission) = one
            .terms(newcomer, request)
            .ok_or(JoinRefused::NoInvitation)?;
        proven();
        let common = protocol.common(request.protocol);
        common.map_err(|error| JoinRefused::Version(error.for_other().to_string()))?;
        one.forget_who_left();
        one.stands_for(newcomer)?;
        let progress = match admission {
            Admission::AtOnce => Progress::Joining,
            Admission::Confirmed => Progress::Asking,
        };
        let used = one.used.get_or_insert_with(|| Used {
            device: newcomer,
            name: request.name.clone(),
            check_words,
            progress,
            is_unconfirmed: true,
            calls: 0,
            left: Instant::now(),
        });
        used.is_unconfirmed &= request.is_unconfirmed;
        used.calls += 1;
        Ok(PairingCall {
            invitations: Arc::clone(self),
            id: request.invitation,
            device: newcomer,
            role: one.invitation.role,
        })
    }

    /// Waits until the user has confirmed `newcomer`, if that is required, but no longer than the
    /// new device waits for an answer.
    pub(super) async fn confirmed(
        &self,
        request: &JoinRequest,
        newcomer: DeviceId,
    ) -> Result<(), JoinRefused> {
        let answered = async {
            loop {
                let answered = self.answered.notified();
                tokio::pin!(answered);
                // No answer is missed after this.
                answered.as_mut().enable();
                if self.is_confirmed(request, newcomer)? {
                    return Ok(());
                }
                answered.await;
            }
        };
        let held = HELD.min(self.left(request.invitation));
        if let Ok(answer) = tokio::time::timeout(held, answered).await {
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

    /// How long it remains valid.
    fn left(&self, id: InvitationId) -> Duration {
        let given = self.given.lock();
        let expires_s = given.get(&id).map_or(0, |one| one.invitation.expires_s);
        Duration::from_secs(expires_s.saturating_sub(now_s()).into())
    }

    fn is_confirmed(&self, request: &JoinRequest, newcomer: DeviceId) -> Result<bool, JoinRefused> {
        let given = self.given.lock();
        let one = given
            .get(&request.invitation)
            .ok_or(JoinRefused::NoInvitation)?;
        one.stands_for(newcomer)?;
        let used = one.used.as_ref();
        Ok(!request.is_unconfirmed && used.is_some_and(|used| used.progress != Progress::Asking))
    }

    /// Saves the result for a new device: it is a member, or can never become one with this
    /// request.
    pub(super) fn settle(&self, id: InvitationId, joined: bool) {
        if let Some(one) = self.given.lock().get_mut(&id) {
            match (&mut one.used, joined) {
                (Some(used), true) => used.progress = Progress::Joined,
                (used, false) => *used = None,
                (None, true) => {}
            }
        }
    }
}

impl Drop for PairingCall {
    fn drop(&mut self) {
        let mut given = self.invitations.given.lock();
        let used = given.get_mut(&self.id).and_then(|one| one.used.as_mut());
        if let Some(used) = used.filter(|used| used.device == self.device) {
            used.calls = used.calls.saturating_sub(1);
            used.left = Instant::now();
        }
    }
}

impl IssuedInvitation {
    /// The check words of a request and what it still needs; `None` if its proof is not valid. A device without the
    /// secret always needs a user who compares the words.
    fn terms(&self, newcomer: DeviceId, request: &JoinRequest) -> Option<(String, Admission)> {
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

    fn is_open_nearby(&self) -> bool {
        let is_open = self.used.is_none() && !self.withdrawn && !self.is_expired();
        is_open
            && now_s() < self.nearby_until_s
            && self.nearby.as_ref().is_some_and(Attempts::are_left)
    }

    /// A device that asked and disconnected again has not used the invitation, because nothing was
    /// written for it.
    fn forget_who_left(&mut self) {
        let gone = self.used.as_ref().is_some_and(|used| {
            let is_waiting = used.progress == Progress::Asking || used.is_unconfirmed;
            is_waiting && used.calls == 0 && used.left.elapsed() > AWAY_MAX
        });
        if gone {
            self.used = None;
        }
    }

    fn is_expired(&self) -> bool {
        self.invitation.expires_s <= now_s()
    }

    /// Whether it expired before a device was confirmed.
    fn is_over(&self) -> bool {
        let let_in = |used: &Used| match used.progress {
            Progress::Asking => false,
            Progress::Joining => used.calls > 0 && !used.is_unconfirmed,
            Progress::Joined => true,
        };
        self.is_expired() && !self.used.as_ref().is_some_and(let_in)
    }

    /// Whether this device can use the invitation, or continue what it started.
    fn stands_for(&self, newcomer: DeviceId) -> Result<(), JoinRefused> {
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
            _ if self.is_over() => {
                spent("the invitation has expired. Ask for a new one".to_owned())
            }
            _ => Ok(()),
        }
    }

    fn status(&self, id: InvitationId) -> InvitationStatus {
        let invitation = &self.invitation;
        let state = match &self.used {
            _ if self.is_over() => InvitationState::Expired,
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
