//! What a seed stands for: how many devices, which faults and how often, how much work. Each seed
//! has some kinds of fault and not others, so that rare combinations come up.

use kinfolio_consensus::Mutant;

use crate::prng::Prng;

/// Virtual time, in microseconds.
pub type Time = u64;

pub const MILLIS: Time = 1_000;
pub const SECONDS: Time = 1_000_000;

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    /// The machine loses power: what was not synced is kept, lost or torn.
    Crash,
    /// All machines lose power at once.
    PowerCut,
    /// The process dies; the system keeps what was written.
    Kill,
    /// A clean exit and a new start.
    Quit,
    Pause,
    ClockJump,
    Partition,
    OneWay,
    /// No connection gets in at a device. It can still dial.
    Firewall,
    LinkReset,
    DiskFull,
    SyncFails,
    SlowDisk,
    BitRot,
    DiskRestored,
    /// The bucket is out of reach, for one device or for all.
    BucketAway,
    /// A bundle in the backup is damaged or lost.
    BundleSpoiled,
    /// A device is gone for good.
    Destroyed,
    /// A person removes such a device.
    RemoveGone,
    /// A person has a device continue alone, though the others are only switched off.
    Recover,
    /// A person renames a device, which is a change of the members.
    Rename,
}

impl Fault {
    pub const ALL: [Self; 14] = [
        Self::Crash,
        Self::PowerCut,
        Self::Kill,
        Self::Quit,
        Self::Pause,
        Self::ClockJump,
        Self::Partition,
        Self::OneWay,
        Self::LinkReset,
        Self::DiskFull,
        Self::SyncFails,
        Self::SlowDisk,
        Self::BitRot,
        Self::DiskRestored,
    ];
}

/// The bucket of a household in which it is to vote.
#[derive(Clone, Copy, Debug)]
pub struct BucketPlan {
    /// Mean of the way there, or back.
    pub travel: Time,
    /// Errands that fail, in a thousand; some are carried out all the same, then or later.
    pub lost: u64,
    /// Whether its vote is taken back, and given again.
    pub changes: bool,
    /// Whether the store minds what a write expects.
    pub swaps: bool,
}

/// How devices take turns with a backup that has no vote.
#[derive(Clone, Copy, Debug)]
pub struct Schedule {
    /// How often one more device is on in a turn.
    pub together_permille: u64,
    /// How often the others see a bundle only later.
    pub late_permille: u64,
    pub ending: Ending,
}

/// What happens after the last turn.
#[derive(Clone, Copy, Debug)]
pub enum Ending {
    AllOn,
    OneDestroyed,
    /// All devices are destroyed, and a new one is made from the backup.
    Restored,
}

/// One simulation.
#[derive(Clone, Debug)]
pub struct Plan {
    pub seed: u64,
    pub voters: usize,
    pub observers: usize,
    pub faults: Vec<Fault>,
    /// Mean time between two faults.
    pub fault_every: Time,
    /// How long faults go on.
    pub faults_until: Time,
    /// How long after that everything must have come to rest.
    pub rest_within: Time,
    /// Whether the members change.
    pub changes: bool,
    /// Whether most voters are lost now and then, and a person has one of the rest go on.
    pub losses: bool,
    pub bucket: Option<BucketPlan>,
    pub schedule: Option<Schedule>,
    pub writers: usize,
    pub readers: usize,
    /// Mean time between an answer and its client's next request.
    pub think: Time,
    /// Mean of a message's travel and of a sync.
    pub travel: Time,
    pub sync: Time,
    /// Most bytes of an edit.
    pub edit_bytes: u64,
    /// Messages that are lost, and that come twice, in a thousand; links then keep no order.
    pub lost: u64,
    pub doubled: u64,
    /// Whether hellos and tips are lost and reordered after the last write, and all must agree before the next.
    pub idles: bool,
    /// After how many bytes the log begins another segment.
    pub segment_bytes: u64,
    /// Whether a device that was put back knows so itself, by a sentinel outside its ledger.
    pub sentinel: bool,
    /// Whether that also notes how far the ledger was durable, and not its starts alone.
    pub notes_ends: bool,
    /// After how long a silent voter stops counting.
    pub prune_after: Option<Time>,
    pub mutant: Option<Mutant>,
    /// Whether all that happens is told.
    pub told: bool,
}

impl Plan {
    /// A household on a quiet network in which nothing goes wrong.
    pub fn quiet(seed: u64, voters: usize) -> Self {
        Self {
            voters,
            observers: 0,
            faults: Vec::new(),
            faults_until: Time::MAX / 2,
            changes: false,
            writers: 0,
            readers: 0,
            travel: 300,
            sync: 500,
            edit_bytes: 40,
            lost: 0,
            doubled: 0,
            segment_bytes: 1 << 20,
            prune_after: None,
            ..Self::of(seed)
        }
    }

    /// A small household with little else than faults, and this mutant.
    pub fn harsh(seed: u64, mutant: Option<Mutant>) -> Self {
        let mut prng = Prng::new(seed);
        let faults = [
            Fault::Crash,
            Fault::Crash,
            Fault::PowerCut,
            Fault::Kill,
            Fault::Partition,
            Fault::OneWay,
            Fault::LinkReset,
            Fault::SlowDisk,
        ];
        Self {
            voters: prng.between(2, 5) as usize,
            observers: 1,
            faults: faults.into(),
            fault_every: prng.between(40, 150) * MILLIS,
            faults_until: 6 * SECONDS,
            changes: prng.permille(500),
            writers: 5,
            readers: 3,
            think: 10 * MILLIS,
            lost: prng.below(250),
            doubled: prng.below(250),
            mutant,
            ..Self::of(seed)
        }
    }

    /// The same with disks that are put back, where no sentinel tells of it: peers must notice.
    pub fn put_back(seed: u64, mutant: Option<Mutant>) -> Self {
        let voters = 5;
        let faults = vec![Fault::DiskRestored, Fault::Kill, Fault::Quit];
        Self {
            voters,
            faults,
            fault_every: 100 * MILLIS,
            changes: false,
            sentinel: false,
            ..Self::harsh(seed, mutant)
        }
    }

    /// Disks that are put back over the ones that ran, without a start in between. Whether it is noted how
    /// far they were durable is all that tells of it.
    pub fn put_back_unseen(seed: u64, notes_ends: bool) -> Self {
        let faults = vec![Fault::DiskRestored, Fault::Partition, Fault::OneWay];
        Self {
            voters: 3,
            observers: 0,
            faults,
            fault_every: 150 * MILLIS,
            changes: false,
            notes_ends,
            ..Self::harsh(seed, None)
        }
    }

    /// A household whose bucket votes.
    pub fn with_bucket(seed: u64) -> Self {
        let mut prng = Prng::new(seed ^ 0xb0c7);
        let mixed = Self::of(seed);
        let mut faults = mixed.faults.clone();
        faults.extend([Fault::BucketAway, Fault::Partition]);
        let changes = prng.permille(250);
        let losses = prng.permille(250);
        if losses {
            // Whether a majority has lived on is told by clocks: a wrong one leaves it to the person.
            faults.retain(|fault| *fault != Fault::ClockJump);
        }
        Self {
            voters: prng.between(1, 4) as usize,
            observers: prng.below(4).saturating_sub(2) as usize,
            faults,
            fault_every: prng.between(200, 1_500) * MILLIS,
            faults_until: prng.between(8, 25) * SECONDS,
            rest_within: 300 * SECONDS,
            changes,
            losses,
            think: prng.between(20, 300) * MILLIS,
            bucket: Some(BucketPlan {
                travel: prng.between(10, 150) * MILLIS,
                lost: prng.below(200),
                changes: prng.permille(400),
                swaps: true,
            }),
            ..mixed
        }
    }

    /// Two devices that meet little but in a bucket that writes whatever it is given.
    pub fn with_false_bucket(seed: u64, swaps: bool) -> Self {
        let mut prng = Prng::new(seed);
        Self {
            voters: 2,
            observers: 0,
            faults: vec![Fault::Partition, Fault::LinkReset, Fault::Kill],
            fault_every: prng.between(200, 600) * MILLIS,
            faults_until: 6 * SECONDS,
            changes: false,
            writers: 5,
            think: 20 * MILLIS,
            bucket: Some(BucketPlan {
                travel: 30 * MILLIS,
                lost: 100,
                changes: false,
                swaps,
            }),
            ..Self::with_bucket(seed)
        }
    }

    /// A household that loses most of its voters now and then, for a while or for good, and goes on
    /// without them by a person's word.
    pub fn with_losses(seed: u64) -> Self {
        let mut prng = Prng::new(seed ^ 0x105e);
        let faults = [
            Fault::Crash,
            Fault::PowerCut,
            Fault::Kill,
            Fault::Quit,
            Fault::Pause,
            Fault::Partition,
            Fault::OneWay,
            Fault::LinkReset,
            Fault::DiskFull,
            Fault::SyncFails,
            Fault::SlowDisk,
        ];
        let density = prng.between(100, 600);
        let faults = faults.into_iter().filter(|_| prng.permille(density));
        let faults: Vec<_> = faults.collect();
        Self {
            voters: prng.between(2, 6) as usize,
            observers: prng.below(2) as usize,
            faults,
            fault_every: prng.between(300, 3_000) * MILLIS,
            faults_until: prng.between(12, 40) * SECONDS,
            rest_within: 240 * SECONDS,
            changes: prng.permille(350),
            losses: true,
            think: prng.between(50, 600) * MILLIS,
            ..Self::of(seed)
        }
    }

    /// A household whose devices take turns. In half of them, no two are on together before the end.
    pub fn taking_turns(seed: u64) -> Self {
        let mut prng = Prng::new(seed ^ 0x7a45);
        let mut plan = Self::with_losses(seed);
        let more = [
            Fault::BitRot,
            Fault::DiskRestored,
            Fault::BucketAway,
            Fault::BundleSpoiled,
            Fault::Destroyed,
            Fault::Recover,
            Fault::Rename,
        ];
        plan.faults
            .extend(more.into_iter().filter(|_| prng.permille(300)));
        if plan.faults.contains(&Fault::Destroyed) {
            plan.faults.push(Fault::RemoveGone);
        }
        Self {
            voters: [1, 2, 2, 2, 2, 3, 3, 4][prng.index(8)],
            writers: prng.between(1, 3) as usize,
            readers: prng.below(2) as usize,
            think: prng.between(200, 1_200) * MILLIS,
            edit_bytes: if prng.permille(100) { 6 << 10 } else { 40 },
            schedule: Some(Schedule {
                together_permille: prng.below(2) * prng.between(200, 600),
                late_permille: prng.below(2) * prng.below(400),
                ending: [Ending::AllOn, Ending::OneDestroyed, Ending::Restored][prng.index(3)],
            }),
            ..plan
        }
    }

    /// A small household with a short history, of any of these kinds: few devices, edits and faults, so
    /// that a million of them can be run. What takes many of either does not come up.
    pub fn short(seed: u64) -> Self {
        let mut prng = Prng::new(seed ^ 0x5407);
        let long = match prng.below(20) {
            0 => Self::with_losses(seed),
            1 => Self::with_bucket(seed),
            _ => Self::of(seed),
        };
        // Who loses a majority, or waits for a bucket, needs time for it; nothing happens meanwhile.
        let (until, think) = match (long.losses, long.bucket) {
            (true, _) => (
                prng.between(6, 12) * SECONDS,
                prng.between(500, 2_000) * MILLIS,
            ),
            (false, Some(_)) => (
                prng.between(2, 5) * SECONDS,
                prng.between(300, 900) * MILLIS,
            ),
            (false, None) => (
                prng.between(150, 900) * MILLIS,
                prng.between(30, 200) * MILLIS,
            ),
        };
        Self {
            voters: [1, 2, 2, 3, 3, 3, 4][prng.index(7)],
            observers: usize::from(prng.permille(100)),
            fault_every: until / prng.between(2, 7),
            faults_until: until,
            writers: prng.between(1, 3) as usize,
            readers: prng.below(2) as usize,
            think,
            edit_bytes: if prng.permille(100) { 12 << 10 } else { 40 },
            ..long
        }
    }

    /// A household on a bad network, in which nobody writes after the faults.
    pub fn idle(seed: u64) -> Self {
        Self {
            faults: vec![
                Fault::Firewall,
                Fault::Partition,
                Fault::LinkReset,
                Fault::Kill,
                Fault::Crash,
            ],
            faults_until: 2 * SECONDS,
            changes: false,
            prune_after: None,
            idles: true,
            ..Self::of(seed)
        }
    }

    /// The plan of a seed.
    pub fn of(seed: u64) -> Self {
        let mut prng = Prng::new(seed);
        let mut silence = Prng::new(seed ^ 0x511e);
        let voters = prng.between(1, 8) as usize;
        let observers = prng.below(3).min(8 - voters as u64) as usize;
        let disorderly = prng.permille(400);
        let kinds = Fault::ALL.into_iter();
        let density = prng.between(150, 800);
        let faults: Vec<_> = kinds.filter(|_| prng.permille(density)).collect();
        Self {
            seed,
            voters,
            observers,
            faults,
            fault_every: prng.between(60, 600) * MILLIS,
            faults_until: prng.between(3, 9) * SECONDS,
            rest_within: 90 * SECONDS,
            changes: prng.permille(500),
            losses: false,
            bucket: None,
            schedule: None,
            writers: prng.between(1, 6) as usize,
            readers: prng.between(0, 3) as usize,
            think: prng.between(5, 150) * MILLIS,
            travel: prng.between(50, 5_000),
            sync: prng.between(100, 8_000),
            edit_bytes: if prng.permille(250) { 24 << 10 } else { 40 },
            lost: if disorderly { prng.below(150) } else { 0 },
            doubled: if disorderly { prng.below(150) } else { 0 },
            segment_bytes: prng.between(2, 64) << 10,
            idles: false,
            sentinel: true,
            notes_ends: true,
            prune_after: silence
                .permille(150)
                .then(|| silence.between(2, 8) * SECONDS),
            mutant: None,
            told: false,
        }
    }
}
