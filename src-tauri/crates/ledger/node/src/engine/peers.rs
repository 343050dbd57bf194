//! What the engine knows about each peer: whether it is connected, its incarnation, how far its log reaches, and how
//! many messages it has sent.
//!
//! A peer is *up* while a connection is open, and has *greeted* once its hello was accepted. Only a peer that has
//! greeted takes part in the consensus.
//!
//! Each hello is compared with what the peer reported before. For example, a PC that reported block 900 as durable and
//! now reports block 700 has had an old disk image put back. It has forgotten votes, so its hello is refused until it
//! says so itself (`missing_votes`).

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use kinfolio_chain::{BlockHash, ChainState, DeviceId, Height, Incarnation};
use kinfolio_consensus::Micros;
use kinfolio_messages::Trouble;
use kinfolio_transport::{Hello, Protocol, Sighting};

/// The rate limit of a device in messages, both per second and as a burst. It is far above what the consensus needs at
/// full speed.
const MESSAGES_PER_S: u64 = 20_000;

/// How often a peer is warned that it exceeds the rate limit.
const WARN_EVERY: Micros = 1_000_000;

/// What is known about one device.
#[derive(Clone, Debug, Default)]
pub(crate) struct Peer {
    /// Whether a connection is open.
    up: bool,
    /// Whether a hello from this branch was accepted on the open connection. For the backup: whether it can be asked.
    greeted: bool,
    /// Whether the peer's log holds all its votes.
    has_all_votes: bool,
    /// The latest incarnation that was seen.
    incarnation: Option<Incarnation>,
    /// The tip that the peer last reported.
    tip: Option<(Height, BlockHash)>,
    /// The height that the peer reported as durable in its last accepted hello.
    durable_height_max: Height,
    /// How much of the rate limit the peer had used at `load_at`, in messages.
    load: u64,
    load_at: Micros,
    /// When the peer was last warned that it exceeds the rate limit.
    warned_at: Option<Micros>,
    /// Why this device and the peer do not work together, in words for the status.
    trouble: Option<Trouble>,
    /// The protocol in its last hello, also if that was refused.
    protocol: Option<Protocol>,
}

/// Whether a message is within its sender's rate limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RateLimit {
    Within,
    /// The message is dropped. `warn` says whether to tell the sender.
    Exceeded {
        warn: bool,
    },
}

/// All peers that this incarnation knows of.
#[derive(Debug, Default)]
pub(crate) struct Peers {
    known: BTreeMap<DeviceId, Peer>,
    /// The peers that hold a different block than this device, each with the lowest such height.
    disagreeing: BTreeMap<DeviceId, Height>,
}

/// Whether a peer's hello fits what the peer reported before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Continuity {
    /// The peer continues where it was.
    Continues,
    /// The peer continues in a later incarnation, while an earlier one is still considered within reach. The earlier
    /// incarnation may be a process whose folder was copied.
    Restarted,
    /// A later hello of the same incarnation has arrived first, over another connection.
    Overtaken,
    /// The peer's disk went back in time: the peer is behind what it had reported as durable, or in an incarnation that
    /// had ended.
    WentBack,
    /// Two running processes use the peer's id.
    Cloned,
}

impl Peers {
    /// Starts with the members, and with the last incarnation of each that has an edit in the chain.
    pub(super) fn of(state: &ChainState) -> Self {
        let members = state.configuration().members();
        let known = members.map(|member| {
            let peer = Peer {
                incarnation: state.last_incarnation(member.id),
                ..Peer::default()
            };
            (member.id, peer)
        });
        Self {
            known: known.collect(),
            ..Self::default()
        }
    }

    pub(super) fn up(&mut self, device: DeviceId) {
        self.known.entry(device).or_default().up = true;
    }

    pub(super) fn down(&mut self, device: DeviceId) {
        if let Some(peer) = self.known.get_mut(&device) {
            peer.up = false;
            peer.greeted = false;
        }
    }

    /// Notes that `device` is on another branch. It stays connected, but no longer counts as greeted.
    pub(super) fn mark_other_branch(&mut self, device: DeviceId) {
        if let Some(peer) = self.known.get_mut(&device) {
            peer.greeted = false;
        }
    }

    /// Notes that this chain has changed to another branch after the height `fork`. Earlier reports of blocks above
    /// that height no longer count.
    pub(super) fn forked_at(&mut self, fork: Height) {
        self.disagreeing.clear();
        for peer in self.known.values_mut() {
            peer.durable_height_max = peer.durable_height_max.min(fork);
            peer.trouble = None;
        }
    }

    /// Notes that the backup can be asked. It counts as greeted but never as up, because no messages are sent to it
    /// over a connection.
    pub(super) fn backup_up(&mut self, backup: DeviceId) {
        let peer = self.known.entry(backup).or_default();
        peer.greeted = true;
        peer.trouble = None;
    }

    /// The backup can no longer be asked.
    pub(super) fn backup_down(&mut self, backup: DeviceId, trouble: Option<Trouble>) {
        let peer = self.known.entry(backup).or_default();
        peer.greeted = false;
        peer.trouble = trouble;
    }

    /// Counts a message of `device` against the rate limit. The message costs as much as `weight` plain messages.
    pub(super) fn count_message(
        &mut self,
        device: DeviceId,
        now: Micros,
        weight: u64,
    ) -> RateLimit {
        let peer = self.known.entry(device).or_default();
        // This is a leaky bucket: the load drains by `MESSAGES_PER_S` each second.
        let drained = now
            .saturating_sub(peer.load_at)
            .saturating_mul(MESSAGES_PER_S)
            / 1_000_000;
        if drained > 0 {
            peer.load = peer.load.saturating_sub(drained);
            peer.load_at = now;
        }
        if peer.load + weight <= MESSAGES_PER_S {
            peer.load += weight;
            return RateLimit::Within;
        }
        let warn = peer.warned_at.is_none_or(|at| at + WARN_EVERY <= now);
        if warn {
            peer.warned_at = Some(now);
        }
        RateLimit::Exceeded { warn }
    }

    /// Adds the cost of an answer to `device`, which is known only once the answer exists.
    pub(super) fn charge(&mut self, device: DeviceId, weight: u64) {
        if let Some(peer) = self.known.get_mut(&device) {
            peer.load += weight;
        }
    }

    /// What this device has seen of `device`. It is sent in the hello, so that `device` can tell whether its own disk
    /// went back in time.
    pub(super) fn sighting(&self, device: DeviceId) -> Option<Sighting> {
        let peer = self.known.get(&device)?;
        let height = peer.durable_height_max;
        let lives = peer.greeted;
        let with_incarnation = |incarnation| Sighting {
            incarnation,
            height,
            lives,
        };
        peer.incarnation.map(with_incarnation)
    }

    /// Applies a hello, unless it contradicts what the device reported before. A device that says that it lost votes
    /// may be behind.
    pub(super) fn on_hello(&mut self, device: DeviceId, hello: &Hello) -> Continuity {
        let peer = self.known.entry(device).or_default();
        let current = hello.incarnation;
        if let Some(before) = peer.incarnation {
            // One log never gives the same counter to two incarnations.
            let is_twin = current.counter == before.counter && current.nonce != before.nonce;
            if is_twin && peer.greeted {
                return Continuity::Cloned;
            }
            let is_shorter = hello.has_all_votes && hello.height < peer.durable_height_max;
            if is_shorter && current == before && peer.greeted {
                return Continuity::Overtaken;
            }
            if is_twin || current < before || is_shorter {
                return Continuity::WentBack;
            }
        }
        let restarted = peer.greeted && peer.incarnation.is_some_and(|before| before < current);
        peer.greeted = true;
        peer.trouble = None;
        peer.has_all_votes = hello.has_all_votes;
        peer.incarnation = Some(current);
        peer.tip = Some((hello.height, hello.tip));
        peer.durable_height_max = hello.height;
        if restarted {
            Continuity::Restarted
        } else {
            Continuity::Continues
        }
    }

    /// Notes the tip that `device` has reported.
    pub(super) fn set_tip(&mut self, device: DeviceId, height: Height, hash: BlockHash) {
        if let Some(peer) = self.known.get_mut(&device) {
            peer.tip = Some((height, hash));
        }
    }

    /// Notes that the tip of `device` is a block of this chain, which ends any earlier disagreement.
    pub(super) fn agrees(&mut self, device: DeviceId, height: Height, hash: BlockHash) {
        self.disagreeing.remove(&device);
        self.set_tip(device, height, hash);
    }

    /// Notes why this device and `device` do not work together. The next valid hello of `device` clears that.
    pub(super) fn set_trouble(&mut self, device: DeviceId, trouble: impl Into<Trouble>) {
        if let Some(peer) = self.known.get_mut(&device) {
            peer.trouble = Some(trouble.into());
        }
    }

    /// Why this device and `device` do not work together.
    pub(crate) fn trouble(&self, device: DeviceId) -> Option<&Trouble> {
        self.known.get(&device)?.trouble.as_ref()
    }

    /// Whether `device` holds a different block than this device at some height.
    pub(super) fn has_other_block(&self, device: DeviceId) -> bool {
        self.disagreeing.contains_key(&device)
    }

    /// Whether a connection to `device` is open.
    pub(super) fn is_up(&self, device: DeviceId) -> bool {
        self.known.get(&device).is_some_and(|peer| peer.up)
    }

    /// Whether `device` is connected and its hello was accepted, or is the backup and can be asked.
    pub(crate) fn has_greeted(&self, device: DeviceId) -> bool {
        self.known.get(&device).is_some_and(|peer| peer.greeted)
    }

    /// Notes the protocol in a hello of `device`.
    pub(super) fn set_protocol(&mut self, device: DeviceId, protocol: Protocol) {
        self.known.entry(device).or_default().protocol = Some(protocol);
    }

    /// How the version of `device` compares with this one's. `None` before its first hello.
    pub(crate) fn version(&self, device: DeviceId) -> Option<Ordering> {
        Some(self.known.get(&device)?.protocol?.cmp(&Protocol::OWN))
    }

    /// The peers that have greeted, and the backup if it can be asked.
    pub(super) fn present(&self) -> Vec<DeviceId> {
        let greeted = self.known.iter().filter(|(_, peer)| peer.greeted);
        greeted.map(|(device, _)| *device).collect()
    }

    /// The connected peers, whether or not they have greeted.
    pub(super) fn all_up(&self) -> Vec<DeviceId> {
        let up = self.known.iter().filter(|(_, peer)| peer.up);
        up.map(|(device, _)| *device).collect()
    }

    /// The incarnation of `device`, if it has greeted and has all its votes.
    pub(super) fn voting_incarnation(&self, device: DeviceId) -> Option<Incarnation> {
        let peer = self.known.get(&device)?;
        let peer = Some(peer).filter(|peer| peer.greeted && peer.has_all_votes)?;
        peer.incarnation
    }

    /// The end of a device's chain, if known.
    pub(crate) fn tip(&self, device: DeviceId) -> Option<(Height, BlockHash)> {
        self.known.get(&device)?.tip
    }

    /// Notes that `device` holds a different block at `height`. Returns how many of `voters` disagree with this device.
    pub(super) fn disagrees(
        &mut self,
        device: DeviceId,
        height: Height,
        voters: &BTreeSet<DeviceId>,
    ) -> usize {
        let lowest = self.disagreeing.entry(device).or_insert(height);
        *lowest = height.min(*lowest);
        let disagreeing = self.disagreeing.keys().filter(|peer| voters.contains(peer));
        disagreeing.count()
    }
}
