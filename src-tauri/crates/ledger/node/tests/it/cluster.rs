//! Engines that send each other their messages in virtual time, without threads, disks or sockets.

use std::collections::BTreeSet;
use std::sync::Arc;

use bytes::Bytes;
use ed25519_dalek::SigningKey;
use kinfolio_chain::apply::founding_block;
use kinfolio_chain::store::memory::MemoryStore;
use kinfolio_chain::store::{MissingVotes, Record, Store};
use kinfolio_chain::{Block, Configuration, Founding, Incarnation, Owner, RecoveryKey};
use kinfolio_node::engine::{Action, Clock, Engine, EpochReason, Event};
use kinfolio_node::{DeviceId, Member, Role};
use kinfolio_transport::PeerMessage;

pub(crate) const MILLIS: u64 = 1_000;
pub(crate) const SECONDS: u64 = 1_000_000;

pub(crate) struct Device {
    pub(crate) key: SigningKey,
    pub(crate) id: DeviceId,
    pub(crate) engine: Engine<MemoryStore>,
}

/// Devices in virtual time.
pub(crate) struct Cluster {
    pub(crate) devices: Vec<Device>,
    pub(crate) links: BTreeSet<(usize, usize)>,
    now: u64,
    /// Each message that arrived: when, from whom, to whom.
    pub(crate) heard: Vec<(u64, usize, usize, PeerMessage)>,
}

fn founded(keys: &[SigningKey]) -> Arc<Block> {
    let names = ["A", "B", "C", "D", "E"];
    let members = keys.iter().zip(names);
    let members: Vec<_> = members
        .map(|(key, name)| Member::new(name.to_owned(), key.verifying_key(), Role::Voter))
        .collect();
    let owner = Owner {
        device: members[0].id,
        incarnation: Incarnation {
            counter: 1,
            nonce: 1,
        },
    };
    let founding = Founding {
        household: "Lines".to_owned(),
        nonce: [7; 32],
        recovery: RecoveryKey::new([7; 32]).public_key(),
        members,
    };
    Arc::new(founding_block(&keys[0], owner, 0, founding))
}

impl Cluster {
    pub(crate) fn new(count: u8) -> Self {
        Self::with(count, &MissingVotes::Nothing)
    }

    /// The same, where the first device lacks votes.
    pub(crate) fn with(count: u8, lacks: &MissingVotes) -> Self {
        let keys: Vec<_> = (1..=count)
            .map(|n| SigningKey::from_bytes(&[n; 32]))
            .collect();
        let founding = founded(&keys);
        let devices = keys.into_iter().map(|key| {
            let mut store = MemoryStore::new();
            let learned = Record::Learned(Arc::clone(&founding));
            store.append(&learned).expect("written");
            store.sync().expect("synced");
            let (store, mut recovered) = store.crash().expect("whole");
            let members = Configuration::default();
            let nonce = u64::from(key.to_bytes()[0]);
            if nonce == 1 {
                recovered.missing_votes = lacks.clone();
            }
            let clock = Clock { now: 0, wall_ms: 0 };
            let engine = Engine::open(clock, key.clone(), nonce, store, recovered, &members);
            let engine = engine.expect("opened");
            let id = engine.me().device;
            Device { key, id, engine }
        });
        Self {
            devices: devices.collect(),
            links: BTreeSet::new(),
            now: 0,
            heard: Vec::new(),
        }
    }

    pub(crate) fn clock(&self) -> Clock {
        Clock {
            now: self.now,
            wall_ms: i64::try_from(self.now / MILLIS).unwrap(),
        }
    }

    pub(crate) fn take(&mut self, index: usize, event: Event) {
        let clock = self.clock();
        let taken = self.devices[index].engine.take(clock, event);
        taken.expect("it goes on");
    }

    pub(crate) fn link(&mut self, one: usize, other: usize) {
        for (here, there) in [(one, other), (other, one)] {
            self.links.insert((here, there));
            let id = self.devices[there].id;
            self.take(here, Event::Up(id));
        }
    }

    pub(crate) fn cut(&mut self, one: usize, other: usize) {
        for (here, there) in [(one, other), (other, one)] {
            self.links.remove(&(here, there));
            let id = self.devices[there].id;
            self.take(here, Event::Down(id));
        }
    }

    /// Lets all talk until nobody has anything to say, for so long.
    pub(crate) fn pass(&mut self, time: u64) {
        let until = self.now + time;
        while self.now < until {
            self.now += 50 * MILLIS;
            for index in 0..self.devices.len() {
                self.take(index, Event::Tick);
            }
            while self.talk() {}
        }
    }

    /// One turn of each; whether anything was said or synced.
    pub(crate) fn talk(&mut self) -> bool {
        let mut busy = false;
        for index in 0..self.devices.len() {
            let clock = self.clock();
            let from = self.devices[index].id;
            let engine = &mut self.devices[index].engine;
            let actions = engine.finish(clock).expect("it goes on");
            if engine.wants_sync() {
                let mark = engine.begin_sync();
                engine.store().sync().expect("synced");
                self.take(index, Event::Synced(mark));
                busy = true;
            }
            for action in actions {
                let Action::Send { to, message } = action else {
                    continue;
                };
                let to = self.devices.iter().position(|one| one.id == to);
                if let Some(to) = to.filter(|&to| self.links.contains(&(index, to))) {
                    self.heard.push((self.now, index, to, message.clone()));
                    self.take(to, Event::Received { from, message });
                    busy = true;
                }
            }
        }
        busy
    }

    /// A device loses its power and starts again. Its links are gone.
    pub(crate) fn restart(&mut self, index: usize) {
        for other in 0..self.devices.len() {
            if self.links.contains(&(index, other)) {
                self.cut(index, other);
            }
        }
        let clock = self.clock();
        let device = self.devices.remove(index);
        let (store, recovered) = device.engine.into_store().crash().expect("whole");
        let members = Configuration::default();
        let engine = Engine::open(clock, device.key.clone(), 77, store, recovered, &members);
        let engine = engine.expect("opened");
        self.devices.insert(index, Device { engine, ..device });
    }

    /// A person has a device go on alone.
    pub(crate) fn recover(&mut self, index: usize) {
        let ticket = 1;
        let nonce = [index as u8; 32];
        let right = EpochReason::Survivor;
        self.take(
            index,
            Event::Recover {
                ticket,
                nonce,
                right,
            },
        );
    }

    pub(crate) fn write(&mut self, index: usize) {
        let payloads = vec![Bytes::from_static(b"text")];
        let ticket = 2;
        self.take(index, Event::Submit { ticket, payloads });
    }

    pub(crate) fn height(&self, index: usize) -> u64 {
        self.devices[index].engine.state().height()
    }

    pub(crate) fn branches(&self, index: usize) -> usize {
        self.devices[index].engine.state().branches().len()
    }
}
