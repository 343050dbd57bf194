//! Thousands of seeds, each a household of its own with faults of its own.

use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use harness::failures::{self, Failures};

use crate::checker::Violation;
use crate::plan::{Fault, Plan};
use crate::tally::Tally;
use crate::world::World;

/// Seeds in `make test`, of each kind of household. `make soak` begins with three times as many.
const MIXED: u64 = 50;
const LOSSES: u64 = 60;
const BUCKET: u64 = 30;
const TURNS: u64 = 60;
const SHORT: u64 = 250;
const IDLE: u64 = 100;

/// How often it is told how far a long run is, in seeds.
const TELL_EVERY: u64 = 50_000;

/// What kind of household a seed stands for; `KINFOLIO_PLAN` names one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    /// With all faults of devices and networks.
    Mixed,
    /// That loses most of its voters, and goes on without them.
    Losses,
    /// Whose bucket votes.
    Bucket,
    /// Small ones of all kinds, with short histories.
    Short,
    /// Whose devices take turns.
    Turns,
    /// That loses hellos and tips while nobody writes.
    Idle,
}

impl Kind {
    fn name(self) -> &'static str {
        match self {
            Self::Mixed => "mixed",
            Self::Losses => "losses",
            Self::Bucket => "bucket",
            Self::Short => "short",
            Self::Turns => "turns",
            Self::Idle => "idle",
        }
    }

    fn told() -> Option<Self> {
        let name = std::env::var("KINFOLIO_PLAN").ok()?;
        let all = [
            Self::Mixed,
            Self::Losses,
            Self::Bucket,
            Self::Short,
            Self::Turns,
            Self::Idle,
        ];
        let kind = all.into_iter().find(|kind| kind.name() == name);
        Some(kind.expect("KINFOLIO_PLAN is mixed, losses, bucket, short, turns or idle"))
    }

    fn plan(self, seed: u64) -> Plan {
        match self {
            Self::Mixed => Plan::of(seed),
            Self::Losses => Plan::with_losses(seed),
            Self::Bucket => Plan::with_bucket(seed),
            Self::Short => Plan::short(seed),
            Self::Idle => Plan::idle(seed),
            Self::Turns => Plan::taking_turns(seed),
        }
    }
}

/// How a failing seed is run again, with all that happens told.
fn how_to_replay(kind: Kind, seed: u64) -> String {
    format!(
        "KINFOLIO_PLAN={} KINFOLIO_SEED={seed} cargo test -p kinfolio-sim --test sim -- --nocapture --ignored replay",
        kind.name()
    )
}

/// Runs one seed. A failed assertion of the engine counts like a violation.
fn run_one(kind: Kind, seed: u64) -> Result<Tally, failures::Fault> {
    let outcome = failures::Fault::catch(|| World::new(kind.plan(seed)).and_then(World::run))?;
    outcome.map_err(|Violation(message)| failures::Fault {
        message,
        place: None,
    })
}

/// Runs seeds on two threads while `go_on` says so, also after a failure. Returns what happened in all, and the
/// failures, each with the command that replays it.
fn run_many(
    first: u64,
    kind_of: impl Fn(u64) -> Kind + Sync,
    go_on: impl Fn(u64) -> bool + Sync,
) -> (Tally, Failures<String>) {
    let began = Instant::now();
    let next = AtomicU64::new(first);
    let results = Mutex::new((Tally::default(), Failures::default()));
    let work = || {
        loop {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if !go_on(seed) {
                return;
            }
            if seed > first && (seed - first).is_multiple_of(TELL_EVERY) {
                eprintln!("{} seeds in {} s", seed - first, began.elapsed().as_secs());
            }
            let kind = kind_of(seed);
            let outcome = run_one(kind, seed);
            let mut results = results.lock().unwrap();
            results.0.one("seeds");
            match outcome {
                Ok(tally) => results.0.take_in(&tally),
                Err(fault) => {
                    let replay = how_to_replay(kind, seed);
                    results
                        .1
                        .add(&fault, format!("{}\nreplay: {replay}", fault.message));
                }
            }
        }
    };
    std::thread::scope(|scope| {
        scope.spawn(work);
        work();
    });
    results.into_inner().unwrap()
}

fn number(name: &str) -> Option<u64> {
    std::env::var(name).ok()?.parse().ok()
}

/// Runs the seeds of a kind, in which all of `expected` must occur.
fn come_to_rest(kind: Kind, usual: u64, expected: &[String]) {
    let first = number("KINFOLIO_SEED").unwrap_or(1);
    let seeds = number("KINFOLIO_SEEDS").unwrap_or(usual * harness::size(1, 3));
    let began = Instant::now();
    let (tally, failures) = run_many(first, |_| kind, |seed| seed < first + seeds);
    eprintln!("{tally}{:>12.1}  seconds", began.elapsed().as_secs_f64());
    failures.expect_none();
    if seeds < usual {
        return;
    }
    // What is tested must occur.
    for what in expected {
        assert!(tally.of(what) > 0, "in {seeds} seeds there were no {what}");
    }
}

#[test]
fn households_with_mixed_faults_stay_consistent_and_converge() {
    let faults = Fault::ALL.iter().map(|fault| format!("faults: {fault:?}"));
    let others = [
        "blocks",
        "duels",
        "adoptions",
        "changes of members",
        "messages lost",
        "messages doubled",
        "torn writes",
        "edits acknowledged as pending",
        "consistent reads",
    ];
    let expected: Vec<_> = faults.chain(others.map(str::to_owned)).collect();
    come_to_rest(Kind::Mixed, MIXED, &expected);
}

#[test]
fn devices_catch_up_on_an_idle_chain_although_hellos_and_tips_are_lost() {
    come_to_rest(
        Kind::Idle,
        IDLE,
        &["faults: Firewall", "messages lost"].map(str::to_owned),
    );
}

#[test]
fn small_households_with_short_histories_stay_consistent_and_converge() {
    let expected = ["blocks", "epochs", "buckets that get a vote", "torn writes"];
    come_to_rest(Kind::Short, SHORT, &expected.map(str::to_owned));
}

#[test]
fn households_that_lose_most_voters_continue_and_converge() {
    let expected = [
        "changes of members",
        "majorities lost",
        "majorities out of sight",
        "devices lost for good",
        "epochs",
        "epochs that were not needed",
        "lines followed",
        "devices told to follow",
        "devices gone back to a fork",
        "edits brought from a line that was left",
        "edits held above a fork",
    ];
    come_to_rest(Kind::Losses, LOSSES, &expected.map(str::to_owned));
}

/// A removes D. Meanwhile C has gone on alone, and removes A. B follows C with A's block, which cannot enter C's chain.
#[test]
fn a_removal_holds_on_a_branch_that_has_removed_its_author() {
    let outcome = World::new(Plan::with_losses(20_342)).and_then(World::run);
    let tally = outcome.unwrap_or_else(|violation| panic!("{violation}"));
    let expected = "removals brought to a line without their author";
    assert!(
        tally.of(expected) > 0,
        "this seed has no {expected}: find one that has"
    );
}

/// A removes D, while C and D go on with a longer branch. C is told to follow A, and fetches its old blocks from D
/// again on the way. The edits of D cannot enter A's chain.
#[test]
fn the_members_in_the_end_are_those_of_the_branch_that_all_follow() {
    let outcome = World::new(Plan::with_losses(1_799_063_863_081_330)).and_then(World::run);
    let tally = outcome.unwrap_or_else(|violation| panic!("{violation}"));
    assert!(tally.of("devices gone back to a fork") > 1, "{tally}");
}

#[test]
fn households_with_a_voting_bucket_stay_consistent_and_each_device_makes_progress() {
    let expected = [
        "answers of the bucket",
        "blocks taken from the bucket",
        "buckets that get a vote",
        "buckets that lose their vote",
        "changes of members",
        "devices that went on with the bucket alone",
        "troubles with the bucket",
        "faults: BucketAway",
        "buckets lost for good",
        "epochs",
    ];
    come_to_rest(Kind::Bucket, BUCKET, &expected.map(str::to_owned));
}

/// A asks for its own removal. Before that is decided, B is taken away, and the seed would destroy it.
#[test]
fn the_last_device_that_stays_is_not_destroyed() {
    let outcome = World::new(Plan::with_bucket(1_799_054_508_144_691)).and_then(World::run);
    let tally = outcome.unwrap_or_else(|violation| panic!("{violation}"));
    assert!(tally.of("majorities lost") > 0, "{tally}");
}

#[test]
fn devices_that_take_turns_lose_nothing_and_keep_the_order() {
    let expected = [
        "batches carried",
        "batches adopted",
        "originals after their copies",
        "late batches accepted",
        "bundles that wait: Missing",
        "bundles refused: Damaged",
        "downloads of blocks",
        "devices that found their own later edits",
        "devices gone back to a fork",
        "shown orders compared with the chain",
        "faults: RemoveGone",
        "faults: Rename",
        "endings: AllOn",
        "endings: OneDestroyed",
        "endings: Restored",
    ];
    come_to_rest(Kind::Turns, TURNS, &expected.map(str::to_owned));
}

#[test]
#[ignore = "replays the seed that KINFOLIO_SEED names, with all that happens told"]
fn replay() {
    let seed = number("KINFOLIO_SEED").expect("KINFOLIO_SEED names the seed");
    let mut plan = Kind::told().unwrap_or(Kind::Mixed).plan(seed);
    eprintln!("{plan:?}");
    plan.told = true;
    match World::new(plan).and_then(World::run) {
        Ok(tally) => eprintln!("{tally}"),
        Err(violation) => panic!("{violation}"),
    }
}

#[test]
#[ignore = "runs for KINFOLIO_SECONDS_MAX seconds: make soak"]
fn soak() {
    let lasts = Duration::from_secs(number("KINFOLIO_SECONDS_MAX").unwrap_or(60));
    let clock = || std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    let first =
        number("KINFOLIO_SEED").unwrap_or_else(|| clock().map_or(1, |now| now.as_micros() as u64));
    let began = Instant::now();
    let told = Kind::told();
    let kind_of = |seed: u64| {
        told.unwrap_or(match seed % 5 {
            0 => Kind::Losses,
            1 => Kind::Bucket,
            2 => Kind::Turns,
            _ => Kind::Mixed,
        })
    };
    let (tally, failures) = run_many(first, kind_of, |_| began.elapsed() < lasts);
    eprintln!("{tally}");
    failures.expect_none();
}
