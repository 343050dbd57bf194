//! The links to the other devices, as the event loop uses them: which devices may connect, and
//! which are dialled at which address.

mod admission;
mod clocks;
mod conditions;
mod options;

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

/// Maximum number of events that wait for the loop before the readers pause.
const EVENTS_MAX: usize = 4096;

/// How often rejected strangers are logged.
const TELL_AGAIN: Duration = Duration::from_secs(1);

/// How often this device searches while a member is missing.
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

/// The links and their events.
pub(crate) struct Network {
    me: DeviceId,
    links: Links,
    events: mpsc::Receiver<LinkEvent>,
    entries: mpsc::UnboundedReceiver<IncomingEntries>,
    known: Arc<RwLock<KnownDevices>>,
    admitted: Configuration,
    contacts: Contacts,
    conditions: Conditions,
    /// How far wrong clocks are ahead, in milliseconds.
    clocks_off: BTreeMap<DeviceId, i64>,
    /// When a stranger was last logged.
    told_at: Option<Instant>,
    /// `None` if no other device may be contacted.
    frame: Option<ListenerContext>,
    dialers: BTreeMap<DeviceId, (Vec<Address>, Dialer)>,
    listening: Option<(SocketAddr, DropGuard)>,
    advertised: Vec<Address>,
    discovery: Discovery,
    /// When to search next. `None` while no member is missing.
    search_at: Option<Instant>,
    entered: watch::Receiver<BTreeMap<DeviceId, Address>>,
    traffic: watch::Receiver<TrafficState>,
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
        let (news, events) = mpsc::channel(EVENTS_MAX);
        let (queue, entries) = mpsc::unbounded_channel();
        let members = configuration.members().map(|member| member.id).collect();
        let banned = options.as_ref().map(|options| options.banned.clone());
        let known = Arc::new(RwLock::new(KnownDevices {
            members,
            removed,
            banned: banned.unwrap_or_default(),
        }));
        let mut listener = None;
        let mut given = Vec::new();
        let mut advertised = Vec::new();
        let mut frame = None;
        if let Some(options) = options {
            (listener, given, advertised) = (options.listener, options.peers, options.advertised);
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
            frame = Some(ListenerContext {
                identity,
                news,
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
            contacts: Contacts::read(root, given),
            conditions: Conditions::default(),
            clocks_off: BTreeMap::new(),
            told_at: None,
            frame,
            dialers: BTreeMap::new(),
            listening: None,
            advertised,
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
        if let (Some(frame), None) = (&self.frame, &self.listening) {
            let (local, guard) = frame.listen(root, listener, &self.known)?;
            self.listening = Some((local, guard));
            self.discovery = Discovery::start(self.me, local);
            self.introduce();
            self.dial();
        }
        Ok(())
    }

    /// The next event of the links or, if `entries` is set, the next entries of a program. Never
    /// returns without network options.
    pub(crate) async fn next(&mut self, entries: bool) -> NetworkEvent {
        loop {
            let due = self.conditions.due();
            let is_member = |device| self.admitted.member(device).is_some();
            tokio::select! {
                biased;
                Some(event) = self.events.recv() => return NetworkEvent::Link(event),
                Some(brought) = self.entries.recv(), if entries => return NetworkEvent::IncomingEntries(brought),
                contact = self.discovery.next(is_member) => break self.find(&contact),
                Ok(()) = self.entered.changed() => break self.contacts.entered.clone_from(&self.entered.borrow()),
                Ok(()) = self.traffic.changed() => self.conditions.set_traffic(*self.traffic.borrow()),
                Ok(()) = self.wakings.changed() => break self.search_after_sleep(),
                () = until(self.search_at) => break self.search(),
                () = until(due) => self.send_condition(),
            }
        }
        self.dial();
        NetworkEvent::Addresses
    }

    fn search(&mut self) {
        self.search_at = None;
        if let Some(local) = self.listens_at() {
            self.discovery.search(local);
        }
    }

    /// The others have given up their links during the sleep, which this device would notice only after a timeout.
    fn search_after_sleep(&mut self) {
        self.dialers.clear();
        self.search();
    }

    /// An event of the links that is already there.
    pub(crate) fn try_event(&mut self) -> Option<LinkEvent> {
        self.events.try_recv().ok()
    }

    /// Entries of a program that are already there.
    pub(crate) fn try_next_entry(&mut self) -> Option<IncomingEntries> {
        self.entries.try_recv().ok()
    }

    /// The meaning of a link event for the ledger. Every new link gets a hello, because the device
    /// at its other end may be a new incarnation.
    pub(crate) fn translate(&mut self, event: LinkEvent) -> Option<Event> {
        match event {
            // These were on their way when the device was banned.
            LinkEvent::Up { device, .. } | LinkEvent::Received { device, .. }
                if self.is_banned(device) =>
            {
                None
            }
            LinkEvent::Up { device, link } => {
                tracing::info!(%device, "a device is within reach");
                if let Some(files) = self.frame.as_ref().and_then(|frame| frame.files.as_ref()) {
                    files.add_link(&link);
                }
                self.links.up(link);
                self.send(device, &self.introduction());
                self.send(device, &PeerMessage::Condition(self.conditions.own()));
                Some(Event::Up(device))
            }
            LinkEvent::Received {
                device,
                message: PeerMessage::Contacts(contacts),
            } => {
                self.hear(device, contacts);
                None
            }
            LinkEvent::Received {
                device,
                message: PeerMessage::Condition(condition),
            } => {
                let voters = condition.misses.clone();
                self.conditions.hear(device, condition);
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
                let came_here = !matches!(reason, RejectReason::Dial(_));
                if came_here && !self.may_log() {
                    return Some(Event::Rejected);
                }
                tracing::warn!(?device, %addr, %reason, "a link could not be made");
                came_here.then_some(Event::Rejected)
            }
        }
    }

    /// Whether a rejected stranger may be logged. Not every one is, if there are many.
    fn may_log(&mut self) -> bool {
        let quiet = self.told_at.is_none_or(|at| at.elapsed() >= TELL_AGAIN);
        if quiet {
            self.told_at = Some(Instant::now());
        }
        quiet
    }

    /// Sends a message. If that is not possible, the message is lost, as any message may be.
    pub(crate) fn send(&self, device: DeviceId, message: &PeerMessage) {
        let sent = match message {
            // This shows a process whose folder was copied that a later one uses its key.
            PeerMessage::Hello(_) => self.links.send_on_all(device, message),
            _ => self.links.send(device, message),
        };
        if let Err(error) = sent {
            tracing::debug!(%device, %error, "a message was not sent");
        }
    }

    /// Adds addresses that a device reported.
    fn hear(&mut self, from: DeviceId, mut contacts: Vec<Contact>) {
        contacts.retain(|contact| contact.device != self.me);
        if !self.contacts.hear(from, contacts) {
            return;
        }
        // Two devices that both have new addresses find each other through a third that has not.
        self.introduce();
        if let Err(error) = self.contacts.keep() {
            tracing::warn!(%error, "could not save the addresses of the other devices");
        }
        self.dial();
    }

    /// Adds an address that was found on the network. Strangers are ignored.
    fn find(&mut self, contact: &Contact) {
        let is_other = contact.device != self.me;
        let is_member = self.admitted.member(contact.device).is_some();
        if is_other && is_member && self.contacts.find(contact) {
            tracing::info!(device = %contact.device, "a device was found on the network");
        }
    }

    /// Keeps a link to each member with a known address, and to no other device. A device that is
    /// within reach is not dialled again when its address changes.
    fn dial(&mut self) {
        let Some(frame) = &self.frame else {
            return;
        };
        let is_wanted = |device| device != self.me && self.known.read().may_connect(device);
        self.dialers.retain(|&device, _| is_wanted(device));
        let up: BTreeSet<_> = self.links.devices().collect();
        // Every PC has the same loopback address, and this one may have got another's old address.
        let own = self
            .listens_at()
            .map(|local| reachable_at(local, &[]))
            .unwrap_or_default();
        for member in self.admitted.members().filter(|one| is_wanted(one.id)) {
            let mut addresses = self.contacts.addresses(member.id);
            addresses.retain(|address| !own.contains(address));
            if let Some(files) = &frame.files {
                files.set_addresses(member.id, addresses.clone());
            }
            if member.role != Role::Bucket && !up.contains(&member.id) {
                self.search_at
                    .get_or_insert_with(|| Instant::now() + SEARCH_EVERY);
            }
            let dialled = self.dialers.get(&member.id);
            let stays = dialled.is_some_and(|(at, _)| *at == addresses || up.contains(&member.id));
            if !stays && !addresses.is_empty() {
                let dialer = frame.dial(member.id, addresses.clone());
                self.dialers.insert(member.id, (addresses, dialer));
            } else if !stays {
                self.dialers.remove(&member.id);
            }
        }
    }

    /// Sends this device's addresses to everyone within reach.
    fn introduce(&self) {
        let introduction = self.introduction();
        for device in self.links.devices() {
            self.send(device, &introduction);
        }
    }

    fn introduction(&self) -> PeerMessage {
        let own = self.listens_at().map(|local| Contact {
            device: self.me,
            addresses: reachable_at(local, &self.advertised),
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

    /// Finds wrong clocks, and logs each one once.
    fn compare_clocks(&mut self) {
        let others = self.conditions.ahead(self.links.devices());
        let off = clocks::off(self.me, &others);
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

    fn send_condition(&mut self) {
        let condition = PeerMessage::Condition(self.conditions.own());
        for device in self.links.devices() {
            self.send(device, &condition);
        }
        self.conditions.is_told();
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

    /// The addresses of that listener besides those of this machine.
    pub(crate) fn advertised(&self) -> &[Address] {
        &self.advertised
    }

    /// Whether this device can listen or dial.
    pub(crate) fn meets(&self) -> bool {
        self.listening.is_some() || !self.dialers.is_empty()
    }

    /// Closes everything for good: another process uses this device's key, and a message for one of
    /// the two does not reach the other.
    pub(crate) fn withdraw(&mut self) {
        self.frame = None;
        self.discovery = Discovery::default();
        self.listening = None;
        self.dialers.clear();
        self.close_links();
    }

    /// Closes all current links. New ones are made, and the devices at their other ends wait for a
    /// hello.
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
