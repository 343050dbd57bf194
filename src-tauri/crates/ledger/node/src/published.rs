//! The state that the event loop publishes. Only the loop writes it; all threads can read it.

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

/// What this device knows about a member.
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
    /// How long nothing was heard from it while this device was part of a quorum. Counted only for
    /// voters.
    pub silent: Duration,
    /// How much longer it may be silent before it stops counting towards the quorum. `None` if it
    /// never does.
    pub time_left: Option<Duration>,
    /// Why this device and that one do not work together, and what to do. `None` if they do, as far
    /// as is known.
    pub trouble: Option<String>,
    /// Whether it runs the first released version, which does not write into the ledger what it
    /// supports.
    pub first_release: bool,
    /// Its edits that were in no block when it last reported that.
    pub pending: Option<u64>,
    /// Free bytes on the disk of its library, as last reported.
    pub free_bytes: Option<u64>,
    /// Whether that disk was full, as last reported.
    pub disk_full: bool,
    /// How far its clock is ahead of the other devices, in milliseconds; negative if it is behind.
    /// `None` if the difference is small.
    pub clock_ahead_ms: Option<i64>,
    /// Whether a person has paused copying there, as last reported.
    pub paused: bool,
    /// Bytes of originals that it still has to download, as last reported.
    pub bytes_left: u64,
}

/// The state that the event loop publishes.
pub(crate) struct Published {
    household: String,
    household_id: HouseholdId,
    me: DeviceId,
    quorum: AtomicBool,
    cut_at_fork: AtomicBool,
    edits: AtomicU64,
    pending: AtomicU64,
    tip: watch::Sender<Tip>,
    pub(crate) stored_batches: watch::Sender<usize>,
    reader: RwLock<BlockReader>,
    /// Locked by the event loop while there is no reader.
    repairing: parking_lot::ReentrantMutex<()>,
    pub(crate) prover: Prover,
    household_now: RwLock<Now>,
    /// The public half of the recovery key, and the record that brought it.
    pub(crate) recovery: RwLock<(VerifyingKey, Option<Arc<KeyReplacement>>)>,
    household_changes: watch::Sender<u64>,
    contacts: RwLock<Contacts>,
    /// The handle writes these two, and the loop watches them.
    pub(crate) traffic: Traffic,
    pub(crate) entered_addresses: watch::Sender<BTreeMap<DeviceId, Address>>,
    /// Empty if no files are exchanged. The loop owns them, so that they end with it.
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

/// The part that changes with the household.
#[derive(Debug)]
struct Now {
    configuration: Configuration,
    config_hash: ConfigHash,
    /// This device, as when it was last a member.
    device: Member,
    standing: VotingStatus,
    counts: Counts,
    /// The bucket that has a vote, or is to get one.
    bucket: Option<DeviceId>,
    branches: Vec<EpochStart>,
    seen: BTreeMap<DeviceId, Seen>,
}

#[derive(Clone, Debug, Default)]
struct Seen {
    reachable: bool,
    tip: Option<Tip>,
    last_seen_ms: Option<i64>,
    silent: Duration,
    time_left: Option<Duration>,
    trouble: Option<String>,
    first_release: bool,
}

impl Published {
    /// The state of a newly opened engine.
    pub(crate) fn of<S: Store>(engine: &Engine<S>, device: Member, reader: BlockReader) -> Self {
        let state = engine.state();
        let now = Now {
            device,
            configuration: state.configuration().clone(),
            config_hash: state.config_hash(),
            standing: engine.standing().clone(),
            counts: engine.counts(),
            bucket: engine.bucket(),
            branches: state.branches().to_vec(),
            seen: BTreeMap::new(),
        };
        let published = Self {
            household: state.household().to_owned(),
            household_id: state.branch().household,
            me: engine.me().device,
            quorum: AtomicBool::new(false),
            cut_at_fork: AtomicBool::new(false),
            edits: AtomicU64::new(0),
            pending: AtomicU64::new(0),
            tip: watch::Sender::new(tip_of(engine)),
            stored_batches: watch::Sender::new(0),
            reader: RwLock::new(reader),
            repairing: parking_lot::ReentrantMutex::default(),
            prover: Prover::default(),
            household_now: RwLock::new(now),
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

    /// Publishes the current state of the engine.
    pub(crate) fn publish<S: Store>(&self, engine: &Engine<S>) {
        self.pending.store(engine.pending(), Ordering::Relaxed);
        self.edits.store(engine.state().edits(), Ordering::Relaxed);
        let quorum = engine.has_quorum();
        let mut changed = self.quorum.swap(quorum, Ordering::Relaxed) != quorum;
        // Before the tip, so that the new key is known when its block is stored in the backup.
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
        let mut now = self.write();
        let state = engine.state();
        if now.config_hash != state.config_hash() {
            changed = true;
            now.config_hash = state.config_hash();
            now.configuration = state.configuration().clone();
            if let Some(device) = now.configuration.member(self.me).cloned() {
                now.device = device;
            }
        }
        if now.standing != *engine.standing() {
            changed = true;
            now.standing = engine.standing().clone();
        }
        now.counts = engine.counts();
        if now.branches != state.branches() {
            now.branches = state.branches().to_vec();
        }
        let bucket = engine.bucket();
        changed |= std::mem::replace(&mut now.bucket, bucket) != bucket;
        let peers = engine.peers();
        for member in state
            .configuration()
            .members()
            .filter(|one| one.id != self.me)
        {
            let seen = now.seen.entry(member.id).or_default();
            let tip = peers.tip(member.id);
            seen.tip = tip.map(|(height, hash)| Tip { height, hash });
            let reachable = peers.was_sent_hello(member.id);
            if let Some(heard) = engine.last_heard().get(&member.id) {
                seen.last_seen_ms = heard.last_ms;
                seen.silent = Duration::from_micros(heard.silent);
            }
            seen.time_left = engine.time_left(member.id).map(Duration::from_micros);
            seen.first_release = peers.is_first_release(member.id);
            let trouble = peers.trouble(member.id);
            if seen.trouble.as_deref() != trouble {
                changed = true;
                seen.trouble = trouble.map(str::to_owned);
            }
            changed |= seen.reachable != reachable;
            seen.reachable = reachable;
        }
        drop(now);
        if changed {
            self.household_changes.send_modify(|changes| *changes += 1);
        }
    }

    /// Publishes the addresses and conditions of the devices.
    pub(crate) fn show_contacts(&self, network: &Network) {
        let mut contacts = self.contacts.write();
        contacts.local = network.listens_at();
        network.advertised().clone_into(&mut contacts.advertised);
        contacts.others = network.known_contacts();
        let paused =
            |all: &BTreeMap<DeviceId, Condition>| all.values().filter(|one| one.paused).count();
        if paused(&contacts.conditions) != paused(network.conditions()) {
            self.touch_household();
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

    /// The addresses of this device and the others. This device's own addresses are determined at
    /// each call.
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
                .is_some_and(|said| said.paused)
    }

    /// The members at the tip.
    pub(crate) fn configuration(&self) -> Configuration {
        self.household_now.read().configuration.clone()
    }

    /// This device as a member.
    pub(crate) fn device(&self) -> Member {
        self.household_now.read().device.clone()
    }

    /// The bucket that has a vote, or is to get one.
    pub(crate) fn bucket(&self) -> Option<DeviceId> {
        self.household_now.read().bucket
    }

    /// The branches that led to the tip.
    pub(crate) fn branches(&self) -> Vec<EpochStart> {
        self.household_now.read().branches.clone()
    }

    /// This device.
    pub(crate) fn me(&self) -> DeviceId {
        self.me
    }

    /// Whether the chain has changed to another branch than the one from which the derived data was
    /// built.
    pub(crate) fn has_new_history(&self) -> bool {
        self.cut_at_fork.load(Ordering::Acquire)
    }

    pub(crate) fn set_cut_at_fork(&self, cut_at_fork: bool) {
        if cut_at_fork {
            self.prover.forget();
        }
        self.cut_at_fork.store(cut_at_fork, Ordering::Release);
    }

    /// The engine is gone, so no edits wait in it any more.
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
    pub(crate) fn touch_household(&self) {
        self.household_changes.send_modify(|changes| *changes += 1);
    }

    /// Changes whenever a member comes, goes or changes, or a device asks to join.
    pub(crate) fn watch_household(&self) -> watch::Receiver<u64> {
        self.household_changes.subscribe()
    }

    /// The complete status. A removed device keeps showing the household as it was before the
    /// removal.
    pub(crate) fn status(&self) -> Status {
        let now = self.household_now.read();
        let tip = self.tip();
        let pending = self.pending.load(Ordering::Relaxed);
        let contacts = self.contacts.read();
        let member = |member: &Member| {
            let said = contacts.conditions.get(&member.id);
            let (waiting, free_bytes, disk_full) = if member.id == self.me {
                (Some(pending), contacts.free_bytes, contacts.disk_full)
            } else {
                (
                    said.map(|said| said.pending),
                    said.and_then(|said| said.free_bytes),
                    said.is_some_and(|said| said.disk_full),
                )
            };
            let seen = if member.id == self.me {
                Seen {
                    reachable: true,
                    tip: Some(tip),
                    last_seen_ms: Some(now_ms()),
                    ..Seen::default()
                }
            } else {
                now.seen.get(&member.id).cloned().unwrap_or_default()
            };
            let own = self.traffic.state();
            let (paused, bytes_left) = if member.id == self.me {
                (own.paused, own.bytes_left)
            } else {
                said.map_or((false, 0), |said| (said.paused, said.bytes_left))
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
                first_release: seen.first_release,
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
            device: now.device.clone(),
            tip,
            edits: self.edits.load(Ordering::Relaxed),
            pending,
            quorum: self.quorum.load(Ordering::Relaxed),
            standing: now.standing.clone(),
            counts: now.counts,
            members: now.configuration.members().map(member).collect(),
        }
    }

    fn write(&self) -> RwLockWriteGuard<'_, Now> {
        self.household_now.write()
    }
}

fn tip_of<S: Store>(engine: &Engine<S>) -> Tip {
    let state = engine.state();
    Tip {
        height: state.height(),
        hash: state.tip(),
    }
}
