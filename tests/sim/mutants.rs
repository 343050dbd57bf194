//! Deliberate faults of the shipped protocol: each must show in a simulation before long, in which
//! nothing shows without it.

use std::panic::{AssertUnwindSafe, catch_unwind};

use kinfolio_consensus::Mutant;

use crate::checker::Violation;
use crate::plan::Plan;
use crate::world::World;

/// Most seeds that a mutant is given to show.
const SEEDS_MAX: u64 = 1_500;

/// Runs seeds until one shows a violation whose words hold `sign`: how many it took, and which.
fn find(plan: impl Fn(u64) -> Plan, seeds: u64, sign: &str) -> Option<(u64, String)> {
    (1..=seeds).find_map(|seed| {
        let run = || World::new(plan(seed)).and_then(World::run);
        // What the shipped code asserts about itself counts, too.
        let caught = match catch_unwind(AssertUnwindSafe(run)) {
            Ok(Ok(_)) => return None,
            Ok(Err(Violation(what))) => what,
            Err(_) => "an assertion of the shipped code failed".to_owned(),
        };
        caught.contains(sign).then_some((seed, caught))
    })
}

fn is_caught(mutant: Mutant) {
    // These show only in late seeds, so their search starts near them.
    let skipped = match mutant {
        Mutant::OwnVoteEarly | Mutant::PromiseBroken => 145,
        Mutant::RoundZeroOfStranger => 100,
        _ => 0,
    };
    let found = find(
        |seed| Plan::harsh(skipped + seed, Some(mutant)),
        SEEDS_MAX,
        "",
    );
    let (seed, what) =
        found.unwrap_or_else(|| panic!("{mutant:?} does not show in {SEEDS_MAX} seeds"));
    eprintln!("{mutant:?} shows after {seed} seeds: {what}");
}

macro_rules! mutants {
    ($($test:ident: $mutant:ident,)*) => {
        $(
            #[test]
            fn $test() {
                is_caught(Mutant::$mutant);
            }
        )*
    };
}

// Four are left to the model checker. A promise that is not synced, new voters who decide alone,
// and the adoption of the lowest need more coincidences than seeds bring about in this time; votes
// above the open height do not get past the node, which keeps them until the height opens.
mutants! {
    an_unsynced_acceptance_is_caught: AcceptanceNotSynced,
    counting_the_local_vote_early_is_caught: OwnVoteEarly,
    reusing_round_0_is_caught: RoundZeroAgain,
    round_0_from_a_non_owner_is_caught: RoundZeroOfStranger,
    a_resumed_ballot_is_caught: BallotResumed,
    a_missing_adoption_is_caught: NoAdoption,
    a_hidden_vote_is_caught: VoteHidden,
    an_undersized_quorum_is_caught: QuorumTooSmall,
    a_broken_promise_is_caught: PromiseBroken,
    reads_without_a_quorum_check_are_caught: ReadsUnasked,
}

#[test]
fn no_violation_is_found_without_a_mutant() {
    assert_eq!(
        find(|seed| Plan::harsh(seed, None), harness::size(50, 200), ""),
        None
    );
}

#[test]
fn a_restored_disk_that_votes_is_caught() {
    let sign = "though it has forgotten";
    let mutant = Some(Mutant::RestoredDiskVotes);
    let found = find(|seed| Plan::put_back(seed, mutant), SEEDS_MAX, sign);
    eprintln!("{found:?}");
    assert!(found.is_some());
    assert_eq!(
        find(
            |seed| Plan::put_back(seed, None),
            harness::size(10, 50),
            sign
        ),
        None
    );
}

#[test]
fn a_disk_rollback_with_no_start_in_between_is_safe_only_if_the_log_end_is_recorded() {
    let found = find(|seed| Plan::put_back_unseen(seed, false), SEEDS_MAX, "");
    eprintln!("{found:?}");
    assert!(found.is_some());
    assert_eq!(
        find(
            |seed| Plan::put_back_unseen(seed, true),
            harness::size(40, 100),
            ""
        ),
        None
    );
}

#[test]
fn a_bucket_without_compare_and_swap_splits_the_household() {
    let found = find(
        |seed| Plan::with_false_bucket(seed, false),
        SEEDS_MAX,
        "a split",
    );
    eprintln!("{found:?}");
    assert!(found.is_some());
    let found = find(|seed| Plan::with_false_bucket(seed, true), 20, "");
    assert_eq!(found, None);
}

/// Peers alone cannot keep a restored disk from a vote that contradicts a forgotten one: it may
/// come back in a new life and at the height at which it was last seen. That is what the sentinel
/// is for, and why a device without one must ask the others first.
#[test]
#[ignore = "counts what a restored disk does where no sentinel tells of it"]
fn list_violations_of_disk_rollbacks_without_a_sentinel() {
    let mut kinds: std::collections::BTreeMap<String, Vec<u64>> = Default::default();
    for seed in 1..=300 {
        if let Err(Violation(what)) = World::new(Plan::put_back(seed, None)).and_then(World::run) {
            let what = what.split(": ").nth(1).unwrap_or(&what);
            let words = what
                .split(' ')
                .filter(|word| word.len() < 16 && word.len() > 1);
            let kind: Vec<_> = words.take(4).collect();
            kinds.entry(kind.join(" ")).or_default().push(seed);
        }
    }
    eprintln!("{kinds:#?}");
}
