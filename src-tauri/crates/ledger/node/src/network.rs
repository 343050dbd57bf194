//! The event loop's connections to the other devices. `Network` listens, keeps dialling every member whose address is
//! known, and turns what arrives into events for the engine. The crate `transport` does the TLS and gRPC, and calls a
//! connection a `Link`.
//!
//! Two kinds of messages are handled here and not by the engine: addresses (`contacts`), and each device's condition,
//! such as its free disk space and its clock (`conditions`).

mod admission;
mod clocks;
mod conditions;
mod options;
mod own_addresses;

use std::collections::{BTreeMap, BTreeSet};
use std::net::{SocketAddr, TcpListener};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use ed25519_dalek::SigningKey;
use kinfolio_chain::config::device_id;
use kinfolio_chain::{Configuration, DeviceId, Role};
use kinfolio_transport::{
    Address, Condition, Contact, DialError, Dialer, Entry, FileConnections, Identity, LinkEvent,
    Links, PeerMessage, RejectReason, Replies, TrafficState,
};
use parking_lot::RwLock;
use tokio::sync::{mpsc, watch};
use tokio::time::Instant;
use tokio_util::sync::DropGuard;

use crate::contacts::{Contacts, reachable_at};
use crate::discovery::Discovery;
use crate::engine::Event;
use crate::error::NodeError;
use crate::pairing::PairingListener;
use crate::published::Published;
use admission::{KnownDevices, admission};
use conditions::Conditions;
pub use options::NetworkOptions;
use options::{EntryQueue, ListenerContext};
use own_addresses::OwnAddresses;

/// Maximum number of events that wait for the loop before the readers pause.
const EVENTS_MAX: usize = 4096;

/// The shortest time between two log lines about rejected incoming connections.
const LOG_EVERY: Duration = Duration::from_secs(1);

/// How often this device announces itself by broadcast while a member is not connected.
const SEARCH_EVERY: Duration = Duration::from_secs(10);

/// Entries sent by a program, and the channel for the answers.
pub(crate) type IncomingEntries = (Vec<Entry>, Replies);

/// An event from the network.
pub(crate) enum NetworkEvent {
    Link(LinkEvent),
    IncomingEntries(IncomingEntries),
    /// The addresses of the other devices may have changed.
    Addresses,
}

/// Waits until `moment`. `None`: for ever.
async fn until(moment: Option<Instant>) {
    match moment {
        Some(moment) => tokio::time::sleep_until(moment).await,
        None => std::future::pending().await,
    }
}

/// The listener, the dialers and the open connections of a node.
pub(crate) struct Network {
    me: DeviceId,
    links: Links,
    events: mpsc::Receiver<LinkEvent>,
    entries: mpsc::UnboundedReceiver<IncomingEntries>,
    /// Who may connect. The listener reads this at each connection.
    known: Arc<RwLock<KnownDevices>>,
    /// The members as `admit` last set them.
    admitted: Configuration,
    contacts: Contacts,
    conditions: Conditions,
    /// How far wrong clocks are ahead, in milliseconds.
    clocks_off: BTreeMap<DeviceId, i64>,
    /// When a rejected incoming connection was last logged.
    logged_at: Option<Instant>,
    /// `None` if no other device may be contacted.
    context: Option<ListenerContext>,
    /// The task that keeps dialling each member, with the addresses that it tries.
    dialers: BTreeMap<DeviceId, (Vec<Address>, Dialer)>,
    /// The listener's address, and the guard that stops the listener when it is dropped.
    listening: Option<(SocketAddr, DropGuard)>,
    advertised: Vec<Address>,
    own_addresses: OwnAddresses,
    discovery: Discovery,
    /// When to search next. `None` while no member is missing.
    search_at: Option<Instant>,
    /// The addresses that a person has entered.
    entered: watch::Receiver<BTreeMap<DeviceId, Address>>,
    /// Whether copying is paused, and how much is left.
    traffic: watch::Receiver<TrafficState>,
    /// Changes when the machine wakes from sleep.
    wakings: watch::Receiver<()>,
}

impl Network {
    /// Listens and dials on the current runtime, if there are network options.
    pub(crate) fn open(
        root: &Path,
        options: Option<NetworkOptions>,
        key: &SigningKey,
        configuration: &Configuration,
        removed: BTreeSet<DeviceId>,
        pairing_listener: PairingListener,
        published: &Published,
    ) -> Result<Self, NodeError> {
        let (event_sender, events) = mpsc::channel(EVENTS_MAX);
        let (queue, entries) = mpsc::unbounded_channel();
        let members = configuration.members().map(|member| member.id).collect();
        let banned = options.as_ref().map(|options| options.banned.clone());
        let known = Arc::new(RwLock::new(KnownDevices {
            members,
            removed,
            banned: banned.unwrap_or_default(),
        }));
        let mut listener = None;
        let mut configured = Vec::new();
        let mut advertised = Vec::new();
        let mut context = None;
        if let Some(options) = options {
            (listener, configured, advertised) =
                (options.listener, options.peers, options.advertised);
            let identity = Arc::new(Identity::new(key)?);
            let files = options.files.map(|files| {
                let files = FileConnections::new(
                    identity.clone(),
                    admission(&known),
                    files,
                    published.traffic.clone(),
                );
                published.files.get_or_init(|| Arc::downgrade(&files));
                files
            });
            context = Some(ListenerContext {
                identity,
                event_sender,
                entries: Arc::new(EntryQueue(queue)),
                files,
                token: options.token,
                pairing_listener: Arc::new(pairing_listener),
            });
        }
        let mut network = Self {
            me: device_id(&key.verifying_key()),
            links: Links::default(),
            events,
            entries,
            known,
            admitted: configuration.clone(),
            contacts: Contacts::read(root, configured),
            conditions: Conditions::default(),
            clocks_off: BTreeMap::new(),
            logged_at: None,
            context,
            dialers: BTreeMap::new(),
            listening: None,
            advertised,
            own_addresses: OwnAddresses::default(),
            discovery: Discovery::default(),
            search_at: None,
            entered: published.entered_addresses.subscribe(),
            traffic: published.traffic.watch(),
            wakings: kinfolio_environment::power::wakings(),
        };
        if let Some(listener) = listener {
            network.listen(root, listener)?;
        }
        network.dial();
        Ok(network)
    }

    /// Listens for the other devices, unless it does already.
    pub(crate) fn listen(&mut self, root: &Path, listener: TcpListener) -> Result<(), NodeError> {
        if let (Some(context), None) = (&self.context, &self.listening) {
            let (local, guard) = context.listen(root, listener, &self.known)?;
            self.listening = Some((local, guard));
            self.discovery = Discovery::start(self.me, local);
            self.announce_new_addresses();
            self.dial();
        }
        Ok(())
    }

    /// Waits for the next event, and meanwhile does the network's own timed work. Entries of programs are taken only if
    /// `takes_entries` is set.
    pub(crate) async fn next(&mut self, takes_entries: bool) -> NetworkEvent {
        loop {
            let due = self.conditions.due();
            // A device without connections has nobody to tell. It looks at its addresses when it gets a connection.
            let has_links = self.links.devices().next().is_some();
            let is_member = |device| self.admitted.member(device).is_some();
            // The arms with `break` may have changed whom to dial, or where.
            tokio::select! {
                biased;
                Some(event) = self.events.recv() => return NetworkEvent::Link(event),
                Some(incoming) = self.entries.recv(), if takes_entries => {
                    return NetworkEvent::IncomingEntries(incoming);
                }
                contact = self.discovery.next(is_member) => break self.add_discovered(&contact),
                Ok(()) = self.entered.changed() => break self.contacts.entered.clone_from(&self.entered.borrow()),
                Ok(()) = self.traffic.changed() => self.conditions.set_traffic(*self.traffic.borrow()),
                Ok(()) = self.wakings.changed() => break self.search_after_sleep(),
                () = until(self.search_at) => break self.search(),
                () = until(due) => self.send_condition(),
                () = until(self.own_addresses.due()), if has_links => {
                    if self.announce_new_addresses() {
                        break;
                    }
                }
            }
        }
        self.dial();
        NetworkEvent::Addresses
    }

    /// Looks for missing members by broadcast. `dial` schedules the next search if one is still missing.
    fn search(&mut self) {
        self.search_at = None;
        if let Some(local) = self.listens_at() {
            self.discovery.search(local);
        }
    }

    /// Dials all members again after the machine has slept. The peers have given up their connections in the meantime,
    /// which this device would notice only after a timeout.
    fn search_after_sleep(&mut self) {
        self.dialers.clear();
        self.search();
    }

    /// The next event of a connection, if one is queued.
    pub(crate) fn try_event(&mut self) -> Option<LinkEvent> {
        self.events.try_recv().ok()
    }

    /// The next entries of a program, if any are queued.
    pub(crate) fn try_next_entry(&mut self) -> Option<IncomingEntries> {
        self.entries.try_recv().ok()
    }

    /// Handles the event of a connection, and returns what it means for the engine, if anything.
    ///
    /// Every new connection becomes an `Event::Up`, even to a device that is connected already, because its other end
    /// may be a new incarnation that needs a hello.
    pub(crate) fn translate(&mut self, event: LinkEvent) -> Option<Event> {
        match event {
            // These events were on their way when the device was banned.
            LinkEvent::Up { device, .. } | LinkEvent::Received { device, .. }
                if self.is_banned(device) =>
            {
                None
            }
            LinkEvent::Up { device, link } => {
                tracing::info!(%device, "a device is within reach");
                if let Some(files) = self
                    .context
                    .as_ref()
                    .and_then(|context| context.files.as_ref())
                {
                    files.add_link(&link);
                }
                self.announce_new_addresses();
                self.links.up(link);
                self.send(device, &self.introduction());
                self.send(device, &PeerMessage::Condition(self.conditions.own()));
                Some(Event::Up(device))
            }
            LinkEvent::Received {
                device,
                message: PeerMessage::Contacts(contacts),
            } => {
                self.add_reported(device, contacts);
                None
            }
            LinkEvent::Received {
                device,
                message: PeerMessage::Condition(condition),
            } => {
                let voters = condition.misses.clone();
                self.conditions.note_report(device, condition);
                self.compare_clocks();
                Some(Event::Misses { device, voters })
            }
            LinkEvent::Received { device, message } => Some(Event::Received {
                from: device,
                message,
            }),
            LinkEvent::Unreadable { device, error } => Some(Event::Unreadable {
                from: device,
                detail: error.to_string(),
            }),
            LinkEvent::Down {
                device,
                link_id,
                reason,
            } => {
                // A device can have several connections. It is gone when the last one is down.
                let gone = self.links.down(device, link_id);
                tracing::info!(%device, %reason, gone, "a link is down");
                self.dial();
                self.compare_clocks();
                gone.then_some(Event::Down(device))
            }
            LinkEvent::Rejected {
                device: Some(device),
                reason: RejectReason::Dial(DialError::Removed { .. }),
                ..
            } => Some(Event::ToldRemoved(device)),
            LinkEvent::Rejected {
                device,
                addr,
                reason,
            } => {
                let is_incoming = !matches!(reason, RejectReason::Dial(_));
                if is_incoming && !self.may_log() {
                    return Some(Event::Rejected);
                }
                tracing::warn!(?device, %addr, %reason, "a link could not be made");
                is_incoming.then_some(Event::Rejected)
            }
        }
    }

    /// Whether a rejected incoming connection may be logged now. Strangers must not be able to flood the log.
    fn may_log(&mut self) -> bool {
        let is_due = self.logged_at.is_none_or(|at| at.elapsed() >= LOG_EVERY);
        if is_due {
            self.logged_at = Some(Instant::now());
        }
        is_due
    }

    /// Sends a message. If that is not possible, the message is lost, as any message may be.
    pub(crate) fn send(&self, device: DeviceId, message: &PeerMessage) {
        let sent = match message {
            // A hello goes over all connections. If two processes use the device's key, the earlier one thus learns of
            // the later one.
            PeerMessage::Hello(_) => self.links.send_on_all(device, message),
            _ => self.links.send(device, message),
        };
        if let Err(error) = sent {
            tracing::debug!(%device, %error, "a message was not sent");
        }
    }

    /// Adds addresses that a device reported.
    fn add_reported(&mut self, from: DeviceId, mut contacts: Vec<Contact>) {
        contacts.retain(|contact| contact.device != self.me);
        if !self.contacts.add_reported(from, contacts) {
            return;
        }
        // Two devices that both have new addresses find each other through a third that has not.
        self.introduce();
        if let Err(error) = self.contacts.save() {
            tracing::warn!(%error, "could not save the addresses of the other devices");
        }
        self.dial();
    }

    /// Adds an address that was found on the network. Strangers are ignored.
    fn add_discovered(&mut self, contact: &Contact) {
        let is_other = contact.device != self.me;
        let is_member = self.admitted.member(contact.device).is_some();
        if is_other && is_member && self.contacts.add_discovered(contact) {
            tracing::info!(device = %contact.device, "a device was found on the network");
        }
    }

    /// Keeps a dialer running for each member with a known address, and for no other device. A device that is connected
    /// is not dialled again when its address changes.
    fn dial(&mut self) {
        let Some(context) = &self.context else {
            return;
        };
        let is_wanted = |device| device != self.me && self.known.read().may_connect(device);
        self.dialers.retain(|&device, _| is_wanted(device));
        let up: BTreeSet<_> = self.links.devices().collect();
        // This device's own addresses are never dialled. Every PC has the same loopback address, and this PC may have
        // got a peer's old address.
        let own = self
            .listens_at()
            .map(|local| reachable_at(local, &[]))
            .unwrap_or_default();
        for member in self
            .admitted
            .members()
            .filter(|member| is_wanted(member.id))
        {
            let mut addresses = self.contacts.addresses(member.id);
            addresses.retain(|address| !own.contains(address));
            if let Some(files) = &context.files {
                files.set_addresses(member.id, addresses.clone());
            }
            if member.role != Role::Bucket && !up.contains(&member.id) {
                self.search_at
                    .get_or_insert_with(|| Instant::now() + SEARCH_EVERY);
            }
            let dialled = self.dialers.get(&member.id);
            let keeps_dialer = dialled
                .is_some_and(|(dialled_at, _)| *dialled_at == addresses || up.contains(&member.id));
            if !keeps_dialer && !addresses.is_empty() {
                let dialer = context.dial(member.id, addresses.clone());
                self.dialers.insert(member.id, (addresses, dialer));
            } else if !keeps_dialer {
                self.dialers.remove(&member.id);
            }
        }
    }

    /// Tells every connected peer if this device's addresses have changed, and returns whether they have.
    fn announce_new_addresses(&mut self) -> bool {
        let has_changed = self
            .listens_at()
            .is_some_and(|local| self.own_addresses.update(local, &self.advertised));
        if has_changed {
            self.introduce();
        }
        has_changed
    }

    /// Sends all known addresses to every connected peer.
    fn introduce(&self) {
        let introduction = self.introduction();
        for device in self.links.devices() {
            self.send(device, &introduction);
        }
    }

    /// The message with the addresses of this device and of all other members.
    fn introduction(&self) -> PeerMessage {
        let own = self.listens_at().map(|_| Contact {
            device: self.me,
            addresses: self.own_addresses.list().to_vec(),
        });
        PeerMessage::Contacts(self.known_contacts().into_iter().chain(own).collect())
    }

    /// Sets how many edits of this device wait for a block.
    pub(crate) fn set_pending_edits(&mut self, pending: u64) {
        self.conditions.set_pending_edits(pending);
    }

    /// Sets the free bytes on this device's disk, and whether it is full.
    pub(crate) fn set_disk_space(&mut self, free_bytes: u64, disk_full: bool) {
        self.conditions.set_disk_space(free_bytes, disk_full);
    }

    /// Updates which devices have a wrong clock, and logs each one when its clock becomes wrong.
    fn compare_clocks(&mut self) {
        let others = self.conditions.ahead(self.links.devices());
        let off = clocks::wrong_clocks(self.me, &others);
        for (device, ahead_ms) in &off {
            if !self.clocks_off.contains_key(device) {
                let name = self.admitted.member(*device).map(|member| &member.name);
                let ahead_s = ahead_ms / 1000;
                tracing::warn!(%device, ?name, ahead_s, "a device's clock differs from the others. Set it to \
                the right time");
            }
        }
        self.clocks_off = off;
    }

    /// How far wrong clocks are ahead, in milliseconds.
    pub(crate) fn clocks_off(&self) -> &BTreeMap<DeviceId, i64> {
        &self.clocks_off
    }

    /// Sets the voters that this device has not heard from for so long that they may stop counting.
    pub(crate) fn set_missing_voters(&mut self, voters: BTreeSet<DeviceId>) {
        self.conditions.set_missing_voters(voters);
    }

    /// Sends this device's condition to every connected peer.
    fn send_condition(&mut self) {
        let condition = PeerMessage::Condition(self.conditions.own());
        for device in self.links.devices() {
            self.send(device, &condition);
        }
        self.conditions.mark_sent();
    }

    /// The condition of each other device, as it reported it.
    pub(crate) fn conditions(&self) -> &BTreeMap<DeviceId, Condition> {
        self.conditions.others()
    }

    /// The known addresses of other members.
    pub(crate) fn known_contacts(&self) -> Vec<Contact> {
        let others = self.admitted.members().map(|member| member.id);
        self.contacts.of(others.filter(|&device| device != self.me))
    }

    /// The address of this device's listener.
    pub(crate) fn listens_at(&self) -> Option<SocketAddr> {
        self.listening.as_ref().map(|(local, _)| *local)
    }

    /// The configured addresses of the listener besides those of this machine, such as a router's.
    pub(crate) fn advertised(&self) -> &[Address] {
        &self.advertised
    }

    /// Whether this device listens or dials, so that it may reach a peer.
    pub(crate) fn can_reach_peers(&self) -> bool {
        self.listening.is_some() || !self.dialers.is_empty()
    }

    /// Leaves the network for good, because another process uses this device's key. A message for one of the two would
    /// not reach the other.
    pub(crate) fn withdraw(&mut self) {
        self.context = None;
        self.discovery = Discovery::default();
        self.listening = None;
        self.own_addresses = OwnAddresses::default();
        self.dialers.clear();
        self.close_links();
    }

    /// Closes all open connections. New ones are made, but the peers do not count this device as within reach before it
    /// sends a hello.
    pub(crate) fn close_links(&mut self) {
        let up: Vec<_> = self.links.devices().collect();
        for device in up {
            self.links.close(device);
        }
    }

    /// The devices within reach.
    pub(crate) fn up(&self) -> Vec<DeviceId> {
        self.links.devices().collect()
    }
}
