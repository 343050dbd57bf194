//! The state that the event loop publishes after each turn, such as the tip, the members and who is within reach. A
//! `Node` reads it from any thread, so that showing the status or reading a block does not wait for the loop.
//!
//! The public [`Status`] is put together from this state.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use ed25519_dalek::VerifyingKey;
use kinfolio_chain::store::Store;
use kinfolio_chain::store::disk::BlockReader;
use kinfolio_chain::{
    BlockHash, ConfigHash, Configuration, DeviceId, EpochStart, Height, HouseholdId,
    KeyReplacement, Member, Role,
};
use kinfolio_environment::now_ms;
use kinfolio_messages::Trouble;
use kinfolio_transport::{Address, Condition, Contact, FileConnections, Traffic};
use parking_lot::{RwLock, RwLockWriteGuard};
use tokio::sync::watch;

use crate::contacts::reachable_at;
use crate::engine::{Counts, Engine, VotingStatus};
use crate::network::Network;
use crate::proofs::Prover;

/// The tip of this device's chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tip {
    /// Its height.
    pub height: Height,
    /// Its hash.
    pub hash: BlockHash,
}

/// What a device knows about the household and itself.
#[derive(Clone, Debug)]
pub struct Status {
    /// The household's name.
    pub household: String,
    /// The household's id.
    pub household_id: HouseholdId,
    /// This device.
    pub device: Member,
    /// The tip of its chain.
    pub tip: Tip,
    /// Number of edits in the chain.
    pub edits: u64,
    /// Edits of this device that are not in this chain yet.
    pub pending: u64,
    /// Whether a majority of the voters is within reach.
    pub quorum: bool,
    /// Whether this device may vote.
    pub standing: VotingStatus,
    /// Counters since it was started.
    pub counts: Counts,
    /// All members, including this device.
    pub members: Vec<MemberStatus>,
}

/// What this device knows about a member. "It" in the fields is that member.
#[derive(Clone, Debug)]
pub struct MemberStatus {
    /// Its id.
    pub id: DeviceId,
    /// Its name.
    pub name: String,
    /// Its role.
    pub role: Role,
    /// Whether it is within reach now.
    pub reachable: bool,
    /// The tip of its chain, if known here.
    pub tip: Option<Tip>,
    /// When it was last heard from, in milliseconds since 1970.
    pub last_seen_ms: Option<i64>,
    /// How long nothing was heard from it while this device was part of a quorum. Counted only for voters.
    pub silent: Duration,
    /// How much longer it may be silent before it stops counting towards the quorum. `None` if it never does.
    pub time_left: Option<Duration>,
    /// Why this device and the member do not work together, and what to do. `None` if they do, as far as is known.
    pub trouble: Option<Trouble>,
    /// How its version of Kinfolio compares with this device's. `None` if they have not met since this device started.
    pub version: Option<std::cmp::Ordering>,
    /// Its edits that were in no block when it last reported that.
    pub pending: Option<u64>,
    /// Free bytes on the disk of its library, as last reported.
    pub free_bytes: Option<u64>,
    /// Whether that disk was full, as last reported.
    pub disk_full: bool,
    /// How far its clock is ahead of the other devices, in milliseconds; negative if it is behind. `None` if the
    /// difference is small.
    pub clock_ahead_ms: Option<i64>,
    /// Whether a person has paused copying there, as last reported.
    pub paused: bool,
    /// Bytes of originals that it still has to download, as last reported.
    pub bytes_left: u64,
}

/// The state that the event loop and the handles of a node share.
pub(crate) struct Published {
    household: String,
    household_id: HouseholdId,
    me: DeviceId,
    quorum: AtomicBool,
    /// Whether the chain has another history than the one from which the derived data was built.
    has_new_history: AtomicBool,
    /// The number of edits in the chain.
    edits: AtomicU64,
    /// The number of this device's edits that are not in the chain.
    pending: AtomicU64,
    tip: watch::Sender<Tip>,
    /// The number of batches in the pending log that still wait for a block.
    pub(crate) stored_batches: watch::Sender<usize>,
    reader: RwLock<BlockReader>,
    /// Locked by the event loop while there is no reader.
    repairing: parking_lot::ReentrantMutex<()>,
    pub(crate) prover: Prover,
    household_state: RwLock<HouseholdState>,
    /// The public half of the recovery key, and the record that brought it.
    pub(crate) recovery: RwLock<(VerifyingKey, Option<Arc<KeyReplacement>>)>,
    /// A counter that only serves to wake the watchers of the household.
    household_changes: watch::Sender<u64>,
    contacts: RwLock<Contacts>,
    /// A `Node` writes this and `entered_addresses`, and the event loop watches both.
    pub(crate) traffic: Traffic,
    pub(crate) entered_addresses: watch::Sender<BTreeMap<DeviceId, Address>>,
    /// The connections for files. Empty if no files are exchanged. The event loop owns them, so that they end with it.
    pub(crate) files: OnceLock<Weak<FileConnections>>,
}

/// The addresses and the conditions of this device and the others.
#[derive(Debug, Default)]
struct Contacts {
    /// The address of this device's listener.
    local: Option<SocketAddr>,
    advertised: Vec<Address>,
    others: Vec<Contact>,
    /// Free bytes on this device's disk, once measured.
    free_bytes: Option<u64>,
    /// Whether that disk is full.
    disk_full: bool,
    clocks_off: BTreeMap<DeviceId, i64>,
    conditions: BTreeMap<DeviceId, Condition>,
}

/// The part of the published state that is about the members.
#[derive(Debug)]
struct HouseholdState {
    configuration: Configuration,
    config_hash: ConfigHash,
    /// This device as it was when it was last a member.
    device: Member,
    standing: VotingStatus,
    counts: Counts,
    /// The backup that has a vote, or is to get one.
    backup: Option<DeviceId>,
    branches: Vec<EpochStart>,
    seen: BTreeMap<DeviceId, PeerState>,
}

/// What the engine knows about another member. [`MemberStatus`] explains the fields.
#[derive(Clone, Debug, Default)]
struct PeerState {
    reachable: bool,
    tip: Option<Tip>,
    last_seen_ms: Option<i64>,
    silent: Duration,
    time_left: Option<Duration>,
    trouble: Option<Trouble>,
    version: Option<std::cmp::Ordering>,
}

impl Published {
    /// The state of a newly opened engine.
    pub(crate) fn of<S: Store>(engine: &Engine<S>, device: Member, reader: BlockReader) -> Self {
        let state = engine.state();
        let current = HouseholdState {
            device,
            configuration: state.configuration().clone(),
            config_hash: state.config_hash(),
            standing: engine.standing().clone(),
            counts: engine.counts(),
            backup: engine.bucket(),
            branches: state.branches().to_vec(),
            seen: BTreeMap::new(),
        };
        let published = Self {
            household: state.household().to_owned(),
            household_id: state.branch().household,
            me: engine.me().device,
            quorum: AtomicBool::new(false),
            has_new_history: AtomicBool::new(false),
            edits: AtomicU64::new(0),
            pending: AtomicU64::new(0),
            tip: watch::Sender::new(tip_of(engine)),
            stored_batches: watch::Sender::new(0),
            reader: RwLock::new(reader),
            repairing: parking_lot::ReentrantMutex::default(),
            prover: Prover::default(),
            household_state: RwLock::new(current),
            recovery: RwLock::new((*state.recovery_key(), state.key_replacement().cloned())),
            household_changes: watch::Sender::new(0),
            contacts: RwLock::default(),
            traffic: Traffic::default(),
            entered_addresses: watch::Sender::default(),
            files: OnceLock::new(),
        };
        published.publish(engine);
        published
    }

    /// Publishes the current state of the engine, and wakes the watchers of whatever has changed.
    pub(crate) fn publish<S: Store>(&self, engine: &Engine<S>) {
        self.pending.store(engine.pending(), Ordering::Relaxed);
        self.edits.store(engine.state().edits(), Ordering::Relaxed);
        let quorum = engine.has_quorum();
        let mut changed = self.quorum.swap(quorum, Ordering::Relaxed) != quorum;
        // The key is published before the tip, so that the new key is known when its block is stored in the backup.
        let key = engine.state().recovery_key();
        if self.recovery.read().0 != *key {
            changed = true;
            *self.recovery.write() = (*key, engine.state().key_replacement().cloned());
        }
        let tip = tip_of(engine);
        self.tip
            .send_if_modified(|before| std::mem::replace(before, tip) != tip);
        let stored = engine.stored_batches();
        self.stored_batches
            .send_if_modified(|before| std::mem::replace(before, stored) != stored);
        let mut current = self.write();
        let state = engine.state();
        if current.config_hash != state.config_hash() {
            changed = true;
            current.config_hash = state.config_hash();
            current.configuration = state.configuration().clone();
            if let Some(device) = current.configuration.member(self.me).cloned() {
                current.device = device;
            }
        }
        if current.standing != *engine.standing() {
            changed = true;
            current.standing = engine.standing().clone();
        }
        current.counts = engine.counts();
        if current.branches != state.branches() {
            current.branches = state.branches().to_vec();
        }
        let backup = engine.bucket();
        changed |= std::mem::replace(&mut current.backup, backup) != backup;
        let peers = engine.peers();
        for member in state
            .configuration()
            .members()
            .filter(|member| member.id != self.me)
        {
            let seen = current.seen.entry(member.id).or_default();
            let tip = peers.tip(member.id);
            seen.tip = tip.map(|(height, hash)| Tip { height, hash });
            let reachable = peers.has_greeted(member.id);
            if let Some(heard) = engine.last_heard().get(&member.id) {
                seen.last_seen_ms = heard.last_ms;
                seen.silent = Duration::from_micros(heard.silent);
            }
            seen.time_left = engine.time_left(member.id).map(Duration::from_micros);
            seen.version = peers.version(member.id);
            let trouble = peers.trouble(member.id);
            if seen.trouble.as_ref() != trouble {
                changed = true;
                seen.trouble = trouble.cloned();
            }
            changed |= seen.reachable != reachable;
            seen.reachable = reachable;
        }
        drop(current);
        if changed {
            self.household_changes.send_modify(|changes| *changes += 1);
        }
    }

    /// Publishes the addresses and conditions of the devices.
    pub(crate) fn publish_contacts(&self, network: &Network) {
        let mut contacts = self.contacts.write();
        contacts.local = network.listens_at();
        network.advertised().clone_into(&mut contacts.advertised);
        contacts.others = network.known_contacts();
        let count_paused = |all: &BTreeMap<DeviceId, Condition>| {
            all.values().filter(|condition| condition.paused).count()
        };
        if count_paused(&contacts.conditions) != count_paused(network.conditions()) {
            self.notify_household_watchers();
        }
        contacts.conditions.clone_from(network.conditions());
        contacts.clocks_off.clone_from(network.clocks_off());
    }

    /// Sets the free bytes on this device's disk, and whether it is full.
    pub(crate) fn set_disk_space(&self, free_bytes: u64, disk_full: bool) {
        let mut contacts = self.contacts.write();
        contacts.free_bytes = Some(free_bytes);
        contacts.disk_full = disk_full;
    }

    /// The addresses of this device and the others. This device's own addresses are determined at each call.
    pub(crate) fn contacts(&self) -> Vec<Contact> {
        let contacts = self.contacts.read();
        let own = contacts.local.map(|local| Contact {
            device: self.me,
            addresses: reachable_at(local, &contacts.advertised),
        });
        contacts.others.iter().cloned().chain(own).collect()
    }

    /// Whether copying is paused here or on `device`.
    pub(crate) fn is_paused_with(&self, device: DeviceId) -> bool {
        self.traffic.state().paused
            || self
                .contacts
                .read()
                .conditions
                .get(&device)
                .is_some_and(|condition| condition.paused)
    }

    /// The members at the tip.
    pub(crate) fn configuration(&self) -> Configuration {
        self.household_state.read().configuration.clone()
    }

    /// This device as a member.
    pub(crate) fn device(&self) -> Member {
        self.household_state.read().device.clone()
    }

    /// The backup that has a vote, or is to get one.
    pub(crate) fn backup_voter(&self) -> Option<DeviceId> {
        self.household_state.read().backup
    }

    /// The branches that led to the tip.
    pub(crate) fn branches(&self) -> Vec<EpochStart> {
        self.household_state.read().branches.clone()
    }

    /// This device.
    pub(crate) fn me(&self) -> DeviceId {
        self.me
    }

    /// Whether the chain has another history than the one from which the derived data was built.
    pub(crate) fn has_new_history(&self) -> bool {
        self.has_new_history.load(Ordering::Acquire)
    }

    /// Sets what `has_new_history` returns. A new history also clears the prover's cache.
    pub(crate) fn set_new_history(&self, has_new_history: bool) {
        if has_new_history {
            self.prover.forget();
        }
        self.has_new_history
            .store(has_new_history, Ordering::Release);
    }

    /// Publishes that the engine has stopped: there is no quorum, and no edits wait in it any more.
    pub(crate) fn stopped(&self) {
        self.pending.store(0, Ordering::Relaxed);
        self.quorum.store(false, Ordering::Relaxed);
    }

    pub(crate) fn replace_reader(&self, reader: BlockReader) {
        *self.reader.write() = reader;
    }

    /// Closes the ledger's files. Other threads wait for the next reader until the result is dropped.
    pub(crate) fn close_reader(&self) -> parking_lot::ReentrantMutexGuard<'_, ()> {
        let repairing = self.repairing.lock();
        self.replace_reader(BlockReader::default());
        repairing
    }

    /// A reader for the decided blocks. This blocks while `close_reader` keeps the files closed.
    pub(crate) fn reader(&self) -> BlockReader {
        let _waited = self.repairing.lock();
        let reader = self.reader.read();
        reader.clone()
    }

    pub(crate) fn tip(&self) -> Tip {
        *self.tip.borrow()
    }

    pub(crate) fn watch(&self) -> watch::Receiver<Tip> {
        self.tip.subscribe()
    }

    /// Notifies the watchers of the household.
    pub(crate) fn notify_household_watchers(&self) {
        self.household_changes.send_modify(|changes| *changes += 1);
    }

    /// Changes whenever a member comes, goes or changes, or a device asks to join.
    pub(crate) fn watch_household(&self) -> watch::Receiver<u64> {
        self.household_changes.subscribe()
    }

    /// The complete status. A removed device keeps showing the household as it was before the removal.
    pub(crate) fn status(&self) -> Status {
        let current = self.household_state.read();
        let tip = self.tip();
        let pending = self.pending.load(Ordering::Relaxed);
        let contacts = self.contacts.read();
        let member = |member: &Member| {
            let condition = contacts.conditions.get(&member.id);
            let (waiting, free_bytes, disk_full) = if member.id == self.me {
                (Some(pending), contacts.free_bytes, contacts.disk_full)
            } else {
                (
                    condition.map(|condition| condition.pending),
                    condition.and_then(|condition| condition.free_bytes),
                    condition.is_some_and(|condition| condition.disk_full),
                )
            };
            let seen = if member.id == self.me {
                PeerState {
                    reachable: true,
                    tip: Some(tip),
                    last_seen_ms: Some(now_ms()),
                    ..PeerState::default()
                }
            } else {
                current.seen.get(&member.id).cloned().unwrap_or_default()
            };
            let own = self.traffic.state();
            let (paused, bytes_left) = if member.id == self.me {
                (own.paused, own.bytes_left)
            } else {
                condition.map_or((false, 0), |condition| {
                    (condition.paused, condition.bytes_left)
                })
            };
            MemberStatus {
                id: member.id,
                name: member.name.clone(),
                role: member.role,
                reachable: seen.reachable,
                tip: seen.tip,
                last_seen_ms: seen.last_seen_ms,
                silent: seen.silent,
                time_left: seen.time_left,
                trouble: seen.trouble,
                version: seen.version,
                pending: waiting,
                free_bytes,
                disk_full,
                clock_ahead_ms: contacts.clocks_off.get(&member.id).copied(),
                paused,
                bytes_left,
            }
        };
        Status {
            household: self.household.clone(),
            household_id: self.household_id,
            device: current.device.clone(),
            tip,
            edits: self.edits.load(Ordering::Relaxed),
            pending,
            quorum: self.quorum.load(Ordering::Relaxed),
            standing: current.standing.clone(),
            counts: current.counts,
            members: current.configuration.members().map(member).collect(),
        }
    }

    fn write(&self) -> RwLockWriteGuard<'_, HouseholdState> {
        self.household_state.write()
    }
}

fn tip_of<S: Store>(engine: &Engine<S>) -> Tip {
    let state = engine.state();
    Tip {
        height: state.height(),
        hash: state.tip(),
    }
}
