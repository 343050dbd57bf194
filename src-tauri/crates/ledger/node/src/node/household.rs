//! The methods of [`Node`] about the household's devices: changing the members, inviting and banning devices, and the
//! addresses at which they reach each other.

use std::collections::BTreeMap;
use std::net::TcpListener;
use std::sync::{Arc, Weak};
use std::time::Duration;

use kinfolio_chain::edit::Change;
use kinfolio_chain::{DeviceId, InvitationId, Role};
use kinfolio_consensus::Micros;
use kinfolio_transport::{Address, Welcome};
use tokio::sync::{oneshot, watch};

use super::Node;
use crate::contacts::usable_by_others;
use crate::error::{NodeError, SubmitError};
use crate::event_loop::Request;
use crate::invitation::{Admission, Invitation};
use crate::mempool::Receipt;
use crate::pairing::{INVITATION_TIME_MAX, InvitationStatus};

impl Node {
    /// Changes the household's members, based on the members at the time of the call. [`Node::status`] shows whether
    /// the change took effect: it is void if another change came first.
    ///
    /// # Errors
    /// As [`Node::submit`].
    pub async fn change_members(&self, change: Change) -> Result<Receipt, SubmitError> {
        self.ask_to_write(|reply| Request::Change { change, reply })
            .await
    }

    /// Changes whenever the members in [`Node::status`] change, one of them comes within reach or goes offline, or a
    /// device asks to join.
    pub fn watch_household(&self) -> watch::Receiver<u64> {
        self.published.watch_household()
    }

    /// Invites one device. The invitation is valid for `time`, a week at most, and ends when this node ends.
    ///
    /// # Errors
    /// If this node does not listen, or too many invitations are open.
    pub fn invite(
        &self,
        role: Role,
        admission: Admission,
        time: Duration,
    ) -> Result<Invitation, NodeError> {
        let time = time.min(INVITATION_TIME_MAX);
        self.invitations.create(self, role, admission, time)
    }

    /// Lets devices in this network ask for an invitation without its text, three times at most. Such a device joins
    /// only after [`Node::let_in`].
    pub fn offer_nearby(&self, invitation: InvitationId) {
        self.invitations.offer_nearby(invitation);
    }

    /// Notifies the watchers of the household that a device asks to join, or has stopped asking.
    pub(crate) fn notify_newcomer(&self) {
        self.published.notify_household_watchers();
    }

    /// Lets the device join that uses this invitation and shows these check words.
    ///
    /// # Errors
    /// If this node did not create the invitation, no device uses it, or the check words differ.
    pub fn let_in(&self, invitation: InvitationId, check_words: &str) -> Result<(), NodeError> {
        self.invitations.let_in(invitation, check_words)
    }

    /// Withdraws an invitation that no device has joined with. A device that is waiting is refused.
    ///
    /// # Errors
    /// If this node did not create the invitation, or a device has joined with it.
    pub fn withdraw(&self, invitation: InvitationId) -> Result<(), NodeError> {
        self.invitations.withdraw(invitation)
    }

    /// The invitations that this node created, and their state.
    pub fn invitations(&self) -> Vec<InvitationStatus> {
        self.invitations.list()
    }

    /// Starts to listen for the other devices, unless it does already. The node must have been opened with network
    /// options.
    ///
    /// # Errors
    /// If the socket cannot be used, or the node is closed.
    pub async fn listen(&self, listener: TcpListener) -> Result<(), NodeError> {
        let (done, listening) = oneshot::channel();
        let request = Request::Listen { listener, done };
        let sent = self.requests.send(request).await;
        sent.map_err(|_| NodeError::Closed)?;
        listening.await.map_err(|_| NodeError::Closed)?
    }

    /// Refuses all connections with a member until the node is closed. Unlike a removal, this needs no majority, and
    /// the other devices do not learn of it. It takes effect before any later edit.
    pub async fn ban(&self, device: DeviceId) {
        // A closed node has no connections.
        drop(self.requests.send(Request::Ban(device)).await);
    }

    /// Reports the free bytes on this device's disk, and whether it is full, to the other devices.
    pub async fn set_disk_space(&self, free_bytes: u64, disk_full: bool) {
        self.published.set_disk_space(free_bytes, disk_full);
        let request = Request::DiskSpace {
            free_bytes,
            disk_full,
        };
        let sent = self.requests.send(request).await;
        // If the node is closed, no device is told.
        drop(sent);
    }

    /// Sets after how long a silent voter stops counting towards the quorum. The time counts only while this device is
    /// part of a quorum, and all devices within reach must agree. `None`: never.
    pub async fn prune_after(&self, limit: Option<Duration>) {
        let micros = |limit: Duration| Micros::try_from(limit.as_micros()).unwrap_or(Micros::MAX);
        let sent = self.requests.send(Request::PruneAfter(limit.map(micros)));
        // If the node is closed, nothing is counted.
        drop(sent.await);
    }

    /// The addresses of this device for other devices. `None` if it does not listen.
    pub fn reachable_at(&self) -> Option<Vec<Address>> {
        let device = self.published.me();
        let contacts = self.published.contacts();
        let own = contacts
            .into_iter()
            .find(|contact| contact.device == device);
        own.map(|own| own.addresses)
    }

    /// The addresses of [`Node::reachable_at`] that other machines can use. The list is empty without a network.
    pub fn network_addresses(&self) -> Option<Vec<Address>> {
        self.reachable_at().map(usable_by_others)
    }

    /// Sets the addresses that a person has entered for other devices. They are tried first.
    pub fn set_entered_addresses(&self, addresses: BTreeMap<DeviceId, Address>) {
        self.published.entered_addresses.send_replace(addresses);
    }

    /// The data that a new device receives when it has joined. The caller sets `votes` from the invitation.
    pub(crate) fn welcome(&self) -> Result<Welcome, NodeError> {
        let founding = self.block(0)?.ok_or(NodeError::NoChain)?;
        Ok(Welcome {
            founding: Arc::new(founding),
            members: self.published.configuration(),
            contacts: self.published.contacts(),
            votes: false,
            recovery: self.recovery_key()?,
            height: self.tip().height,
        })
    }

    /// A weak reference, which does not keep the node running. The function returns `None` once all handles are
    /// dropped.
    pub fn weak(&self) -> impl Fn() -> Option<Self> + Send + Sync + use<> {
        let root = Arc::clone(&self.root);
        let is_restored = Arc::clone(&self.is_restored);
        let requests = self.requests.downgrade();
        let backup_events = self.backup_events.clone();
        let published = Arc::clone(&self.published);
        let permission = Arc::clone(&self.permission);
        let invitations = Arc::downgrade(&self.invitations);
        let first_write = Arc::clone(&self.first_write);
        let entry_token = self.entry_token.clone();
        move || {
            Some(Self {
                root: Arc::clone(&root),
                is_restored: Arc::clone(&is_restored),
                permission: Arc::clone(&permission),
                first_write: Arc::clone(&first_write),
                requests: requests.upgrade()?,
                backup_events: backup_events.clone(),
                published: Arc::clone(&published),
                invitations: Weak::upgrade(&invitations)?,
                entry_token: entry_token.clone(),
            })
        }
    }
}
