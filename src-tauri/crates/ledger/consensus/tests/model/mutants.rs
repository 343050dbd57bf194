//! Every fault of the protocol that the model can find, and the invariant that it violates.

use std::collections::BTreeSet;
use std::io::Write;
use std::time::Instant;

use kinfolio_consensus::Mutant;
use stateright::{Checker, HasDiscoveries, Model};

use crate::household::{Change, Household, THREE};
use crate::invariants::{A, B, C, P, R_KEPT, V_PREFIX};

/// One height, and a process that crashes.
const CRASH: Household = Household {
    crashes: 1,
    ..THREE
};

/// One of four voters is replaced by another device.
const REPLACED: Household = Household {
    devices: 4,
    change: Some(Change {
        leaves: Some(2),
        joins: Some(3),
    }),
    ..THREE
};

/// Searches breadth first until the invariant is violated. Fails if it never is.
fn breaks(mutant: Mutant, model: &Household, invariant: &'static str) {
    let began = Instant::now();
    let model = Household {
        mutant: Some(mutant),
        ..model.clone()
    };
    let broken = HasDiscoveries::AnyOf(BTreeSet::from([invariant]));
    let checker = model
        .checker()
        .threads(2)
        .finish_when(broken)
        .spawn_bfs()
        .join();
    let found = checker.discovery(invariant);
    let steps = found.map(|path| path.into_actions().len());
    let mut out = std::io::stdout();
    writeln!(
        out,
        "{mutant:?} breaks \"{invariant}\" after {steps:?} steps, {} states, {:.1} s",
        checker.unique_state_count(),
        began.elapsed().as_secs_f64(),
    )
    .expect("standard output");
    assert!(steps.is_some(), "{mutant:?} does not break \"{invariant}\"");
}

#[test]
fn an_unsynced_promise_is_caught() {
    breaks(Mutant::PromiseNotSynced, &CRASH, C);
}

#[test]
fn an_unsynced_acceptance_is_caught() {
    breaks(Mutant::AcceptanceNotSynced, &CRASH, R_KEPT);
}

#[test]
fn counting_the_local_vote_early_is_caught() {
    breaks(Mutant::OwnVoteEarly, &CRASH, R_KEPT);
}

#[test]
fn reusing_round_0_is_caught() {
    breaks(Mutant::RoundZeroAgain, &CRASH, C);
}

#[test]
fn round_0_from_a_non_owner_is_caught() {
    breaks(Mutant::RoundZeroOfStranger, &THREE, C);
}

#[test]
fn a_resumed_ballot_is_caught() {
    breaks(Mutant::BallotResumed, &CRASH, B);
}

#[test]
fn a_missing_adoption_is_caught() {
    breaks(Mutant::NoAdoption, &THREE, C);
}

#[test]
fn adopting_the_lowest_ballot_is_caught() {
    let model = Household {
        bidders: &[0, 1, 2],
        ..THREE
    };
    breaks(Mutant::LowestAdopted, &model, C);
}

#[test]
fn a_hidden_vote_is_caught() {
    breaks(Mutant::VoteHidden, &THREE, C);
}

#[test]
fn an_undersized_quorum_is_caught() {
    breaks(Mutant::QuorumTooSmall, &THREE, A);
}

#[test]
fn a_broken_promise_is_caught() {
    breaks(Mutant::PromiseBroken, &THREE, P);
}

#[test]
fn a_decision_by_only_the_new_voters_is_caught() {
    breaks(Mutant::NewVotersAlone, &REPLACED, A);
}

#[test]
fn a_vote_without_history_is_caught() {
    let model = Household {
        heights: 2,
        ..THREE
    };
    breaks(Mutant::VoteWithoutHistory, &model, V_PREFIX);
}

#[test]
fn a_restored_disk_that_votes_is_caught() {
    let model = Household {
        restores: 1,
        ..THREE
    };
    breaks(Mutant::RestoredDiskVotes, &model, C);
}
