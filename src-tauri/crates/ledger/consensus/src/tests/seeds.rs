//! Whatever the network and the disks do, there is one block per height, and reads see everything
//! that was acknowledged. After all faults end, every edit is decided once and all tips are equal.

use super::device::FaultRates;
use super::world::World;
use crate::Mutant;

const CLIMATE: FaultRates = FaultRates {
    devices: 3,
    voters: 3,
    crashes: 4,
    restores: 0,
    changes: 0,
    mutant: None,
};

/// Time limit for everything after the faults end, in microseconds since the start.
const HEALED: u64 = 60_000_000;

fn run(faults: FaultRates, seed: u64) -> World {
    let mut world = World::new(faults, seed);
    world.run(HEALED);
    world
}

fn all_is_well(name: &str, faults: FaultRates, seeds: u64) -> (usize, usize, usize) {
    let mut sums = (0, 0, 0);
    for seed in 0..seeds {
        let world = run(faults, seed);
        assert_eq!(world.broken, None, "{name}, seed {seed}");
        assert!(
            world.is_settled(),
            "{name}, seed {seed}: not settled in time"
        );
        sums.0 += world.duels;
        sums.1 += world.reads_answered;
        sums.2 += world.changes;
    }
    sums
}

#[test]
fn households_of_one_to_five() {
    for devices in [1, 2, 3, 5] {
        let faults = FaultRates {
            devices,
            voters: devices,
            ..CLIMATE
        };
        let (duels, reads, _) = all_is_well(&format!("{devices} devices"), faults, 60);
        assert!(
            devices == 1 || duels > 10,
            "ballot conflicts occur: {duels}"
        );
        assert!(reads > 100, "reads are answered: {reads}");
    }
}

#[test]
fn voters_come_and_go() {
    let faults = FaultRates {
        devices: 5,
        changes: 6,
        ..CLIMATE
    };
    let (_, reads, changes) = all_is_well("changing voters", faults, 120);
    assert!(changes > 100, "changes take effect: {changes}");
    assert!(reads > 100, "reads are answered: {reads}");
}

#[test]
fn a_restored_disk_stays_silent() {
    let faults = FaultRates {
        devices: 5,
        voters: 5,
        crashes: 2,
        restores: 1,
        ..CLIMATE
    };
    all_is_well("a restored disk", faults, 60);
}

/// The seed with which a fault of the protocol violates an invariant.
fn breaks(faults: FaultRates, mutant: Mutant, invariant: &str) {
    let faults = FaultRates {
        mutant: Some(mutant),
        ..faults
    };
    let mut worlds = (0..500).map(|seed| run(faults, seed));
    let found = worlds.find_map(|world| world.broken);
    let named = found.as_ref().is_some_and(|one| one.starts_with(invariant));
    assert!(named, "{mutant:?} should break {invariant}: {found:?}");
}

#[test]
fn reads_without_a_quorum_check_miss_acknowledged_writes() {
    breaks(CLIMATE, Mutant::ReadsUnasked, "R");
}

#[test]
fn a_restored_disk_that_votes_or_answers_is_caught() {
    let faults = FaultRates {
        restores: 3,
        ..CLIMATE
    };
    let faults = FaultRates {
        mutant: Some(Mutant::RestoredDiskVotes),
        ..faults
    };
    let broken = (0..500).find_map(|seed| run(faults, seed).broken);
    assert!(broken.is_some(), "500 seeds without a violation");
}
