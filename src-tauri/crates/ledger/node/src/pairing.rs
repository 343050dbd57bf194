//! How a new device joins the household. This file has the inviting device's side, and `join` has the new device's.
//!
//! 1. The new device proves that it has an open invitation, or agrees on check words with a device nearby
//!    (`comparison`).
//! 2. If the invitation requires it, the user confirms that both devices show the same check words. Nothing is written
//!    or shared before that, because a member can read all photos and gets the recovery key.
//! 3. The inviting device writes the change that adds the new member, and waits until it is decided.
//! 4. The new device receives a `Welcome` with the founding block, the members and the recovery key.
//!
//! An invitation is kept in the memory of the inviting device, and ends when that process ends. The chain ensures that
//! only one device joins with it, because the change contains the invitation's id.

mod comparison;
mod download;
mod invitations;
mod join;
mod nearby;

use std::sync::{Arc, Weak};
use std::time::Duration;

use ed25519_dalek::VerifyingKey;
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use kinfolio_chain::config::{MEMBERS_MAX, device_id, is_same_name};
use kinfolio_chain::edit::Change;
use kinfolio_chain::{DeviceId, Member, Role};
use kinfolio_transport::{
    Commitment, Inviter, JoinRefused, JoinRequest, Meeting, Pairings, Welcome,
};

pub(crate) use invitations::Invitations;
pub use invitations::{InvitationState, InvitationStatus, Progress};
pub use join::{Joined, Newcomer};
pub use nearby::{Nearby, NearbySearch, inviters_among, inviters_nearby};

use crate::error::SubmitError;
use crate::founding::check_name;
use crate::mempool::EditState;
use crate::node::Node;
use crate::published::Status;

/// How often the edit of a new member is written again if another membership change came first.
const ATTEMPTS: usize = 20;

/// Maximum time for which an invitation can be open.
pub const INVITATION_TIME_MAX: Duration = Duration::from_secs(7 * 24 * 3600);

/// Answers the calls of new devices that the transport's listener receives.
#[derive(derive_more::Debug)]
#[debug("PairingListener")]
pub(crate) struct PairingListener {
    invitations: Weak<Invitations>,
    /// The weak reference from [`Node::weak`].
    node: Box<dyn Fn() -> Option<Node> + Send + Sync>,
}

impl PairingListener {
    /// Holds the node weakly, because it may end before its network does.
    pub(crate) fn of(node: &Node, invitations: &Arc<Invitations>) -> Self {
        Self {
            invitations: Arc::downgrade(invitations),
            node: Box::new(node.weak()),
        }
    }
}

impl Pairings for PairingListener {
    fn look(&self) -> Option<Inviter> {
        self.invitations
            .upgrade()
            .filter(|invitations| invitations.has_one_for_nearby())?;
        let status = (self.node)()?.status();
        Some(Inviter {
            household: status.household,
            name: status.device.name,
        })
    }

    fn meet(&self, newcomer: DeviceId, commitment: Commitment) -> Option<Meeting> {
        let meeting = self.invitations.upgrade()?.meet(commitment)?;
        tracing::info!(device = %newcomer, "a device nearby began to compare check words");
        (self.node)()?.notify_newcomer();
        Some(meeting)
    }

    fn join(
        &self,
        newcomer: VerifyingKey,
        request: JoinRequest,
        proven: Box<dyn FnOnce() + Send>,
    ) -> BoxFuture<'static, Result<Welcome, JoinRefused>> {
        let invitations = self.invitations.upgrade();
        let node = (self.node)();
        async move {
            let (Some(invitations), Some(node)) = (invitations, node) else {
                return Err(JoinRefused::NoInvitation);
            };
            let device = device_id(&newcomer);
            let call = invitations.claim(device, &request, proven)?;
            let role = call.role;
            let id = request.invitation;
            let outcome = let_in(&invitations, &node, newcomer, request).await;
            match &outcome {
                Ok(_) => invitations.settle(id, true),
                // Nothing was written, so another device may still use the invitation.
                Err(Refused::Before(_)) => invitations.settle(id, false),
                // The invitation stays reserved for this device, which may ask again.
                Err(Refused::Waiting(_) | Refused::Midway(_)) => {}
            }
            tracing::info!(%device, %role, joined = outcome.is_ok(), "a device asked to join");
            drop(call);
            let welcome = outcome.map_err(|refused| match refused {
                Refused::Before(why) | Refused::Waiting(why) | Refused::Midway(why) => why,
            })?;
            Ok(Welcome {
                votes: role == Role::Voter,
                ..welcome
            })
        }
        .boxed()
    }
}

/// Why a new device was refused, and how far it had got.
enum Refused {
    /// Nothing was written.
    Before(JoinRefused),
    /// The wait for a user's confirmation has ended without one.
    Waiting(JoinRefused),
    /// Something may have been written.
    Midway(JoinRefused),
}

/// Adds the device that has claimed an invitation, after the user has confirmed the check words if that is required.
/// Reasons for a refusal are reported before the user is asked.
async fn let_in(
    invitations: &Invitations,
    node: &Node,
    newcomer: VerifyingKey,
    request: JoinRequest,
) -> Result<Welcome, Refused> {
    check_name("device's name", &request.name)
        .map_err(|error| Refused::Before(JoinRefused::Spent(error.to_string())))?;
    // The new device starts as an observer, whatever its future role is (`engine/candidacy.rs`).
    let member = Member::new(request.name.clone(), newcomer, Role::Observer);
    expect_room(&node.status(), &member).map_err(Refused::Before)?;
    node.notify_newcomer();
    let confirmed = invitations.confirmed(&request, member.id).await;
    confirmed.map_err(Refused::Waiting)?;
    // The majority may have gone while the user compared the words. The invitation can then still be withdrawn.
    expect_room(&node.status(), &member).map_err(Refused::Before)?;
    let writing = invitations.begin_writing(request.invitation, member.id);
    writing.map_err(Refused::Waiting)?;
    let change = Change::Join {
        member: Box::new(member.clone()),
        invitation: request.invitation,
    };
    add_member(node, &member, change).await
}

/// Writes `change`, which adds `member`, and returns the welcome once the change is in force.
async fn add_member(node: &Node, member: &Member, change: Change) -> Result<Welcome, Refused> {
    let midway = |detail: String| Err(Refused::Midway(JoinRefused::NotNow(detail)));
    for _ in 0..ATTEMPTS {
        let status = node.status();
        if is_member(&status, member) {
            return node.welcome().map_err(|error| {
                Refused::Midway(JoinRefused::NotNow(format!("the inviter failed: {error}")))
            });
        }
        expect_room(&status, member).map_err(Refused::Before)?;
        match node.change_members(change.clone()).await {
            // The change is decided, but may be void. The next round checks that.
            Ok(receipt) if receipt.state == EditState::Committed => {}
            Ok(_) => {
                let detail = "the household's devices have not agreed yet. Try again later with the same invitation";
                return midway(detail.to_owned());
            }
            Err(SubmitError::Closed) => return midway("the inviting device is closing".to_owned()),
            Err(error) => return midway(format!("the inviter's ledger failed: {error}")),
        }
    }
    midway("the household's members keep changing. Try again".to_owned())
}

fn is_member(status: &Status, member: &Member) -> bool {
    status.members.iter().any(|listed| listed.id == member.id)
}

/// Checks that the household can add this member now, unless it is one already.
fn expect_room(status: &Status, member: &Member) -> Result<(), JoinRefused> {
    if is_member(status, member) {
        return Ok(());
    }
    let mut others = status.members.iter();
    if let Some(other) = others.find(|listed| is_same_name(&listed.name, &member.name)) {
        return Err(JoinRefused::NameTaken(format!(
            "the household already has a device called “{}”. Choose another name",
            other.name
        )));
    }
    if status.members.len() >= MEMBERS_MAX {
        return Err(JoinRefused::Spent(format!(
            "the household already has the maximum of {MEMBERS_MAX} devices. Remove one first"
        )));
    }
    if !status.quorum {
        let away = status.members.iter().filter(|listed| !listed.reachable);
        let names: Vec<_> = away.map(|listed| format!("“{}”", listed.name)).collect();
        return Err(JoinRefused::NotNow(format!(
            "too few of the household's devices are within reach to add a new one. Start {}, then try again \
            with the same invitation",
            names.join(" or ")
        )));
    }
    Ok(())
}
