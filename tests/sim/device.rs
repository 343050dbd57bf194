//! One simulated device: its key, its disk, and the engine while it lives. Runs the engine as the
//! product's event loop does: all that waits in one turn, messages before the sync, one sync at a
//! time.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use ed25519_dalek::SigningKey;
use kinfolio_chain::config::device_id;
use kinfolio_chain::store::disk::DiskStore;
use kinfolio_chain::store::salvage::{OrphanedBlocks, Salvage};
use kinfolio_chain::store::unsynced_tail::UnsyncedTail;
use kinfolio_chain::store::{EndObserver, LogEnd, MissingVotes, StoreError};
use kinfolio_chain::{
    Block, ChainState, ConfigHash, Configuration, DeviceId, EditId, EpochId, EpochStart, Height,
    Role,
};
use kinfolio_node::engine::{Clock, Engine, Event, Heard};
use kinfolio_node::{NodeError, Ticket};

use crate::backup::FileName;
use crate::disk::{SimDisk, Snapshot};
use crate::household::{FOLDER, name};
use crate::plan::{Plan, Time};
use crate::world::{BucketChannel, View};

/// What became of a device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It joins once its ledger is written.
    Expected,
    /// It lives, or will again.
    Here,
    /// It was removed from the household.
    Removed,
    /// It is gone for good, and nobody is told.
    Lost,
}

/// A device on its way through lines of history, as seen from outside.
#[derive(Debug, Default)]
pub struct Branches {
    /// Those that led to where it was seen last.
    pub seen: Vec<EpochStart>,
    /// Whether a person has told it to begin one, or to follow another device.
    pub told: bool,
    /// Whether it is about to begin one. It refuses to be told again meanwhile.
    pub is_recovering: bool,
    /// Whether it had a quorum at the end of its last turn, and has not heard since who comes or goes.
    pub has_quorum: bool,
    /// Whether it went back to where its line was left.
    pub cut_at_fork: bool,
    /// Whether it ever did. A device that knew its longer chain may take it for one that was put back.
    pub was_ever_cut: bool,
    /// Whom it follows once it is there again.
    pub follows: Option<DeviceId>,
    /// Whether it has noted that it is to ask for a vote.
    pub wants_vote: bool,
    /// When it had a quorum last, by its clock, who was in that, and of how many voters.
    pub quorum: Option<(i64, Vec<DeviceId>, usize)>,
    /// What it has brought from lines that it left.
    pub owes: BTreeMap<EditId, Owed>,
}

impl Branches {
    /// Its disk has lost what it owed, and with whom it has decided.
    fn forget(&mut self) {
        self.owes.clear();
        (self.has_quorum, self.quorum) = (false, None);
    }
}

/// An edit that must enter the chain.
#[derive(Clone, Debug)]
pub struct Owed {
    /// For which line it was signed.
    pub branch: EpochId,
    /// Which device it removes.
    pub removes: Option<DeviceId>,
}

/// What is noted of a device outside of its library, as the product does it.
#[derive(Debug, Default)]
pub struct ExternalMarks {
    /// The number of its last start.
    starts: u64,
    ends: Arc<Ends>,
}

/// How far its ledger is durable: what would be read now, and what outlives a power cut for certain.
#[derive(Debug, Default)]
struct Ends(Mutex<(LogEnd, LogEnd)>);

impl Ends {
    fn lock(&self) -> MutexGuard<'_, (LogEnd, LogEnd)> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl EndObserver for Ends {
    fn reached(&self, end: LogEnd) {
        let mut ends = self.lock();
        ends.0 = ends.0.max(end);
    }

    fn last(&self) -> LogEnd {
        self.lock().0
    }
}

impl ExternalMarks {
    /// The machine loses its power.
    pub fn crash(&self) {
        let mut ends = self.ends.lock();
        ends.0 = ends.1;
    }

    /// Notes a start of a library whose ledger ends here.
    fn begin(&mut self, end: LogEnd) -> Arc<Ends> {
        self.starts += 1;
        *self.ends.lock() = (end, end);
        Arc::clone(&self.ends)
    }
}

/// An earlier state of a device.
#[derive(Clone, Debug)]
pub struct Backup {
    pub disk: Snapshot,
    /// Where the ledger was then.
    pub folder: PathBuf,
    starts: u64,
}

/// Who waits at a device, by what the world calls its requests.
pub type Request = usize;

#[derive(Debug)]
pub struct Device {
    pub name: String,
    pub id: DeviceId,
    pub key: SigningKey,
    pub disk: SimDisk,
    pub engine: Option<Engine<DiskStore>>,
    pub fate: Fate,
    /// Counts its starts and stops, so that what was due in an earlier life is not done in a
    /// later one.
    pub life: u64,
    pub inbox: Vec<Event>,
    pub turn_due: bool,
    pub wake_at: Option<Time>,
    pub syncing: bool,
    pub paused: bool,
    /// How far its clocks are off.
    pub ahead: Time,
    pub wall_off_ms: i64,
    /// Syncs take so many times longer.
    pub slowness: u64,
    /// Whether a fault was put on its disk that may make it unreadable.
    pub injured: bool,
    /// Whether its disk was put back to an earlier state.
    pub restored: bool,
    /// The number of its last start, in its library and outside of it.
    starts: u64,
    pub outside: ExternalMarks,
    /// When it heard of the others, as it was noted last.
    heard: BTreeMap<DeviceId, Heard>,
    /// Whom it has said that it misses.
    pub misses: BTreeSet<DeviceId>,
    /// Where its ledger is; one that was damaged is kept where it was.
    pub folder: PathBuf,
    pub damaged: Option<PathBuf>,
    heals: u32,
    /// What it knows of lines of history.
    pub branches: Branches,
    /// Whether edits that waited were lost with it.
    pub lost_pending: bool,
    pub backup: Option<Backup>,
    pub height_seen: u64,
    /// Who it took for members at the last look.
    pub members_seen: Option<ConfigHash>,
    pub waiting: BTreeMap<Ticket, Request>,
    /// Its questions to the bucket.
    pub channel: BucketChannel,
    /// Whether it is another device's turn.
    pub is_switched_off: bool,
    /// The bundles that it has written or found intact since it started.
    pub good_bundles: BTreeSet<FileName>,
    pub view: View,
}

impl Device {
    pub fn new(index: usize, key: SigningKey) -> Self {
        Self {
            name: name(index),
            id: device_id(&key.verifying_key()),
            key,
            disk: SimDisk::default(),
            engine: None,
            fate: Fate::Expected,
            life: 0,
            inbox: Vec::new(),
            turn_due: false,
            wake_at: None,
            syncing: false,
            paused: false,
            ahead: 0,
            wall_off_ms: 0,
            slowness: 1,
            injured: false,
            restored: false,
            starts: 0,
            outside: ExternalMarks::default(),
            heard: BTreeMap::new(),
            misses: BTreeSet::new(),
            folder: FOLDER.into(),
            damaged: None,
            heals: 0,
            branches: Branches::default(),
            lost_pending: false,
            backup: None,
            height_seen: 0,
            members_seen: None,
            waiting: BTreeMap::new(),
            channel: BucketChannel::default(),
            is_switched_off: false,
            good_bundles: BTreeSet::new(),
            view: View::default(),
        }
    }

    pub fn is_up(&self) -> bool {
        self.engine.is_some()
    }

    /// Whether nothing was done to it that it may not come back from.
    pub fn is_sound(&self) -> bool {
        self.fate == Fate::Here && !self.injured
    }

    /// What its clocks show.
    pub fn clock(&self, now: Time) -> Clock {
        Clock {
            now: now + self.ahead,
            wall_ms: (now / 1000) as i64 + self.wall_off_ms,
        }
    }

    /// Whether it takes `other` for a member.
    pub fn admits(&self, other: DeviceId) -> bool {
        let members = self
            .engine
            .as_ref()
            .map(|engine| engine.state().configuration());
        members.is_some_and(|members| members.member(other).is_some())
    }

    /// A new life, on what its disk holds.
    pub fn open(
        &mut self,
        now: Time,
        nonce: u64,
        plan: &Plan,
        members: &Configuration,
    ) -> Result<(), NodeError> {
        let files = self.disk.files();
        let (store, recovered) = DiskStore::open_in(files, &self.folder, plan.segment_bytes)?;
        let end = store.opened_at();
        let is_shorter = plan.notes_ends && self.outside.ends.last().is_beyond(end);
        let is_put_back = plan.sentinel && (self.starts != self.outside.starts || is_shorter);
        let key = self.key.clone();
        let clock = self.clock(now);
        let mut engine =
            Engine::open_with_mutant(clock, key, nonce, store, recovered, members, plan.mutant)?;
        if is_put_back {
            engine.forget_votes()?;
        }
        engine.store().tell(self.outside.begin(end));
        self.starts = self.outside.starts;
        engine.prune_after(plan.prune_after);
        engine.load_last_heard(self.heard.clone());
        if let Some(damaged) = self.damaged.clone().filter(|_| engine.is_healing()) {
            let orphaned_blocks = OrphanedBlocks::of(&*self.disk.files(), &damaged)?;
            engine.use_orphaned_blocks(clock, orphaned_blocks)?;
        }
        if self.branches.wants_vote {
            engine.mark_candidate();
        }
        if let Some(to) = self.branches.follows.take() {
            engine.follow(to);
        }
        self.height_seen = engine.state().height();
        self.engine = Some(engine);
        self.life += 1;
        Ok(())
    }

    /// Keeps a copy of its library as it is now.
    pub fn back_up(&mut self) {
        self.backup = Some(Backup {
            disk: self.disk.snapshot(),
            folder: self.folder.clone(),
            starts: self.starts,
        });
    }

    /// Puts a copy in the place of its library, while it does not run.
    pub fn put_back(&mut self, backup: Backup) {
        self.disk.restore(&backup.disk);
        self.folder = backup.folder;
        self.starts = backup.starts;
        self.damaged = None;
        self.restored = true;
        self.view = View::default();
        self.branches.forget();
        self.injured = true;
    }

    /// Where it decides alone, cuts off what a power cut has left of the end of its log, if that is all
    /// that is wrong.
    pub fn cut_hole(&mut self) -> Result<bool, StoreError> {
        let files = self.disk.files();
        let is_alone = |state: ChainState| {
            let members = state.configuration().members();
            let mut voters = members.filter(|one| one.role == Role::Voter);
            voters.all(|one| one.id == self.id)
        };
        let unsynced_tail = UnsyncedTail::of(&*files, &self.folder, self.outside.ends.last())?;
        let Some(unsynced_tail) = unsynced_tail else {
            return Ok(false);
        };
        let alone = Salvage::of(&*files, &self.folder)?
            .state
            .is_some_and(is_alone);
        if alone {
            self.heals += 1;
            let kept = PathBuf::from(format!("{FOLDER}-{}", self.heals));
            unsynced_tail.cut(&files, &kept)?;
        }
        Ok(alone)
    }

    /// Rebuilds a damaged ledger from what is left of it.
    pub fn heal(&mut self, founding: &Arc<Block>) -> Result<Salvage, StoreError> {
        let files = self.disk.files();
        let mut salvage = Salvage::of(&*files, &self.folder)?;
        if self.outside.ends.last().is_beyond(salvage.end) {
            salvage.missing_votes = MissingVotes::Unknown;
        }
        self.lost_pending |= salvage.corruptions.iter().any(is_about_pending);
        self.view.damaged();
        self.branches.forget();
        // An attempt that failed half-way has left files behind.
        self.heals += 1;
        let rebuilt = PathBuf::from(format!("{FOLDER}-{}", self.heals));
        salvage.rebuild(&files, &self.folder, &rebuilt, founding)?;
        self.damaged = Some(std::mem::replace(&mut self.folder, rebuilt));
        Ok(salvage)
    }

    /// Goes back to where another line has left the one here.
    pub fn part(&mut self, founding: &Arc<Block>, fork: Height) -> Result<(), StoreError> {
        let files = self.disk.files();
        let salvage = Salvage::of(&*files, &self.folder)?;
        let salvage = kinfolio_node::cut_at_fork(&self.key, salvage, &*files, &self.folder, fork)?;
        self.heals += 1;
        let rebuilt = PathBuf::from(format!("{FOLDER}-{}", self.heals));
        salvage.rebuild(&files, &self.folder, &rebuilt, founding)?;
        self.folder = rebuilt;
        self.damaged = None;
        self.branches.cut_at_fork = true;
        Ok(())
    }

    /// The end of a life; who waited for an answer never gets one.
    pub fn stop(&mut self) -> Vec<Request> {
        if let Some(engine) = self.engine.take() {
            self.heard = engine.last_heard().clone();
        }
        self.misses.clear();
        self.branches.is_recovering = false;
        self.good_bundles.clear();
        self.channel = BucketChannel::default();
        self.life += 1;
        self.inbox.clear();
        self.turn_due = false;
        self.wake_at = None;
        self.syncing = false;
        self.paused = false;
        std::mem::take(&mut self.waiting).into_values().collect()
    }
}

/// Whether an error of the engine is one that a fault of the disk explains.
pub fn is_of_disk(error: &NodeError) -> bool {
    matches!(
        error,
        NodeError::Store(StoreError::Io { .. } | StoreError::DiskFull { .. } | StoreError::Closed)
    )
}

/// Whether it says that the disk holds something else than what was written.
pub fn is_damage(error: &NodeError) -> bool {
    matches!(
        error,
        NodeError::NoChain
            | NodeError::Store(StoreError::Damaged { .. } | StoreError::MissingSegment { .. })
    )
}

fn is_about_pending(corruption: &StoreError) -> bool {
    matches!(corruption, StoreError::Damaged { path, .. } if path.ends_with("pending.log"))
}
