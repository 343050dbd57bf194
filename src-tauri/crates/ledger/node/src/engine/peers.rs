//! What is known about the other devices: which ones are within reach, their incarnations, how far
//! their logs reach, and whether that fits what was known before.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_chain::{BlockHash, ChainState, DeviceId, Height, Incarnation};
use kinfolio_consensus::Micros;
use kinfolio_transport::{Hello, Sighting};

/// The rate limit of a device in messages, both per second and as a burst. It is far above what the
/// consensus needs at full speed.
const ALLOWANCE: u64 = 20_000;

/// How often a device is told that it exceeds the limit.
const TELL_AGAIN: Micros = 1_000_000;

/// What is known about one device.
#[derive(Clone, Debug, Default)]
pub(crate) struct Peer {
    up: bool,
    greeted: bool,
    /// Whether its log holds all its votes.
    has_all_votes: bool,
    /// The latest incarnation that was seen.
    incarnation: Option<Incarnation>,
    /// The end of its log, which was durable when it was reported.
    tip: Option<(Height, BlockHash)>,
    /// The highest end that it ever reported as durable.
    durable_height_max: Height,
    /// How much of the rate limit it has used, in messages, and the time of that value.
    said: u64,
    said_at: Micros,
    told_at: Option<Micros>,
    /// Why this device and that one do not work together.
    trouble: Option<String>,
    /// Whether it runs the first released version.
    first_release: bool,
}

/// Whether messages of a device are accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PeerAccess {
    Open,
    /// The device exceeds its limit and the message is dropped. The value is whether to tell it.
    Closed {
        tell: bool,
    },
}

#[derive(Debug, Default)]
pub(crate) struct Peers {
    known: BTreeMap<DeviceId, Peer>,
    /// Devices that hold a different block than this one, and the height of that block.
    disagree: BTreeMap<DeviceId, Height>,
}

/// Whether the state of a device follows from its earlier state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Continuity {
    /// It continues where it was.
    Continues,
    /// It continues in a later incarnation, while an earlier one is still considered within reach.
    /// The earlier one may be a process whose folder was copied.
    Restarted,
    /// A later hello of the same incarnation has arrived first, over another link.
    Overtaken,
    /// Its disk went back in time: it is behind what it had reported as durable, or in an
    /// incarnation that had ended.
    WentBack,
    /// Another device uses its id.
    Cloned,
}

impl Peers {
    /// What the chain shows about the authors of its edits.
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

    /// `device` follows another branch.
    pub(super) fn part(&mut self, device: DeviceId) {
        if let Some(peer) = self.known.get_mut(&device) {
            peer.greeted = false;
        }
    }

    /// The chain changed to another branch after this height, so earlier reports of blocks above it
    /// no longer count.
    pub(super) fn forked_at(&mut self, fork: Height) {
        self.disagree.clear();
        for peer in self.known.values_mut() {
            peer.durable_height_max = peer.durable_height_max.min(fork);
            peer.trouble = None;
        }
    }

    /// A bucket can be asked. It is not a device, so there is no link to it.
    pub(super) fn store_is_up(&mut self, bucket: DeviceId) {
        let peer = self.known.entry(bucket).or_default();
        peer.greeted = true;
        peer.trouble = None;
    }

    /// The bucket can no longer be asked.
    pub(super) fn store_is_down(&mut self, bucket: DeviceId, trouble: Option<String>) {
        let peer = self.known.entry(bucket).or_default();
        peer.greeted = false;
        peer.trouble = trouble;
    }

    /// Counts a message of `device` that costs as much as `weight` messages.
    pub(super) fn hear(&mut self, device: DeviceId, now: Micros, weight: u64) -> PeerAccess {
        let peer = self.known.entry(device).or_default();
        let forgotten = now.saturating_sub(peer.said_at).saturating_mul(ALLOWANCE) / 1_000_000;
        if forgotten > 0 {
            peer.said = peer.said.saturating_sub(forgotten);
            peer.said_at = now;
        }
        if peer.said + weight <= ALLOWANCE {
            peer.said += weight;
            return PeerAccess::Open;
        }
        let tell = peer.told_at.is_none_or(|at| at + TELL_AGAIN <= now);
        if tell {
            peer.told_at = Some(now);
        }
        PeerAccess::Closed { tell }
    }

    /// Adds the cost of an answer to `device`, which is known only once the answer exists.
    pub(super) fn charge(&mut self, device: DeviceId, weight: u64) {
        if let Some(peer) = self.known.get_mut(&device) {
            peer.said += weight;
        }
    }

    /// What was seen of a device.
    pub(super) fn observation(&self, device: DeviceId) -> Option<Sighting> {
        let peer = self.known.get(&device)?;
        let height = peer.durable_height_max;
        let lives = peer.greeted;
        let observation = |incarnation| Sighting {
            incarnation,
            height,
            lives,
        };
        peer.incarnation.map(observation)
    }

    /// Applies a hello, unless it contradicts what the device reported before. A device that says
    /// that it lost votes may be behind.
    pub(super) fn greeted(&mut self, device: DeviceId, hello: &Hello) -> Continuity {
        let peer = self.known.entry(device).or_default();
        let now = hello.incarnation;
        if let Some(before) = peer.incarnation {
            let twin = now.counter == before.counter && now.nonce != before.nonce;
            if twin && peer.greeted {
                return Continuity::Cloned;
            }
            let is_shorter = hello.has_all_votes && hello.height < peer.durable_height_max;
            if is_shorter && now == before && peer.greeted {
                return Continuity::Overtaken;
            }
            if twin || now < before || is_shorter {
                return Continuity::WentBack;
            }
        }
        let restarted = peer.greeted && peer.incarnation.is_some_and(|before| before < now);
        peer.greeted = true;
        peer.trouble = None;
        peer.has_all_votes = hello.has_all_votes;
        peer.first_release = hello.first_release;
        peer.incarnation = Some(now);
        peer.tip = Some((hello.height, hello.tip));
        peer.durable_height_max = hello.height;
        if restarted {
            Continuity::Restarted
        } else {
            Continuity::Continues
        }
    }

    /// The chain of `device` reaches this block.
    pub(super) fn has_tip(&mut self, device: DeviceId, height: Height, hash: BlockHash) {
        if let Some(peer) = self.known.get_mut(&device) {
            peer.tip = Some((height, hash));
        }
    }

    /// The chain of `device` equals this one as far as both reach.
    pub(super) fn agrees(&mut self, device: DeviceId, height: Height, hash: BlockHash) {
        self.disagree.remove(&device);
        self.has_tip(device, height, hash);
    }

    /// This device and `device` do not work together until `device` sends a valid hello.
    pub(super) fn set_trouble(&mut self, device: DeviceId, trouble: String) {
        if let Some(peer) = self.known.get_mut(&device) {
            peer.trouble = Some(trouble);
        }
    }

    /// Why this device and another one do not work together.
    pub(crate) fn trouble(&self, device: DeviceId) -> Option<&str> {
        self.known.get(&device)?.trouble.as_deref()
    }

    pub(super) fn has_other_block(&self, device: DeviceId) -> bool {
        self.disagree.contains_key(&device)
    }

    pub(super) fn is_up(&self, device: DeviceId) -> bool {
        self.known.get(&device).is_some_and(|peer| peer.up)
    }

    pub(crate) fn was_sent_hello(&self, device: DeviceId) -> bool {
        self.known.get(&device).is_some_and(|peer| peer.greeted)
    }

    /// Whether a device ran the first released version at its last hello.
    pub(crate) fn is_first_release(&self, device: DeviceId) -> bool {
        self.known
            .get(&device)
            .is_some_and(|peer| peer.first_release)
    }

    /// Devices that are within reach and have sent a hello.
    pub(super) fn present(&self) -> Vec<DeviceId> {
        let greeted = self.known.iter().filter(|(_, peer)| peer.greeted);
        greeted.map(|(device, _)| *device).collect()
    }

    /// Devices that are within reach.
    pub(super) fn all_up(&self) -> Vec<DeviceId> {
        let up = self.known.iter().filter(|(_, peer)| peer.up);
        up.map(|(device, _)| *device).collect()
    }

    /// The incarnation of a device that is within reach and may vote.
    pub(super) fn voting_incarnation(&self, device: DeviceId) -> Option<Incarnation> {
        let peer = self.known.get(&device)?;
        let peer = Some(peer).filter(|peer| peer.greeted && peer.has_all_votes)?;
        peer.incarnation
    }

    /// The end of a device's chain, if known.
    pub(crate) fn tip(&self, device: DeviceId) -> Option<(Height, BlockHash)> {
        self.known.get(&device)?.tip
    }

    /// `device` holds a different block at `height`. Returns how many of `voters` disagree with
    /// this device.
    pub(super) fn disagrees(
        &mut self,
        device: DeviceId,
        height: Height,
        voters: &BTreeSet<DeviceId>,
    ) -> usize {
        let lowest = self.disagree.entry(device).or_insert(height);
        *lowest = height.min(*lowest);
        let disagreeing = self.disagree.keys().filter(|one| voters.contains(one));
        disagreeing.count()
    }
}
