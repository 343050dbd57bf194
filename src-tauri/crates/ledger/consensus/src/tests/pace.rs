//! When to bid: the owner immediately, the others by rank, and the next one immediately if the
//! owner is away.

use super::numbers::{Numbers, proposer};
use crate::pace::Pace;

/// The wait per rank before anything was measured.
const TIMEOUT: u64 = 60_000;

/// A device's pace at a height with the order 1, 2, 3 and these devices within reach.
fn pace(present: &[u8]) -> Pace<Numbers> {
    let mut pace = Pace::new(7);
    for &device in present {
        pace.present(proposer(device, 1));
    }
    pace.begin(0, vec![1, 2, 3]);
    pace
}

#[track_caller]
fn check(present: &[u8], me: u8, favourite: u8, wait: u64) {
    let mut pace = pace(present);
    pace.want_to_bid(1_000);
    let due = pace.due(proposer(me, 1), Some(proposer(favourite, 1)));
    assert_eq!(
        due,
        Some(1_000 + wait),
        "{me} of {present:?}, owner {favourite}"
    );
}

#[test]
fn the_favourite_bids_immediately_regardless_of_its_position() {
    check(&[1, 2], 3, 3, 0);
    check(&[2, 3], 1, 1, 0);
}

#[test]
fn other_proposers_wait_for_the_favourite_and_for_those_ahead_of_them() {
    check(&[2, 3], 1, 3, TIMEOUT);
    check(&[1, 3], 2, 3, 2 * TIMEOUT);
    check(&[1, 3], 2, 1, TIMEOUT);
    check(&[1, 2], 3, 1, 2 * TIMEOUT);
}

#[test]
fn an_offline_proposer_is_skipped_immediately() {
    check(&[2], 1, 3, 0);
    check(&[3], 2, 1, 0);
    check(&[2], 3, 1, TIMEOUT);
}

#[test]
fn another_incarnation_of_the_favourite_is_not_waited_for() {
    let mut pace = pace(&[]);
    pace.present(proposer(3, 2));
    pace.want_to_bid(0);
    assert_eq!(pace.due(proposer(1, 1), Some(proposer(3, 1))), Some(0));
}

#[test]
fn without_edits_nobody_bids() {
    assert_eq!(pace(&[2, 3]).due(proposer(1, 1), None), None);
}

#[test]
fn activity_of_another_proposer_restarts_the_timeout() {
    let mut pace = pace(&[2, 3]);
    pace.want_to_bid(0);
    pace.heard(50_000);
    let due = pace.due(proposer(1, 1), Some(proposer(2, 1)));
    assert_eq!(due, Some(50_000 + TIMEOUT));
}

#[test]
fn an_outbid_proposer_backs_off_for_a_seeded_random_time() {
    let mut waits = std::collections::BTreeSet::new();
    for seed in 0..20 {
        let mut pace = Pace::<Numbers>::new(seed);
        pace.begin(0, vec![1, 2, 3]);
        pace.want_to_bid(0);
        pace.outbid(1_000);
        let due = pace.due(proposer(1, 1), Some(proposer(1, 1))).unwrap();
        assert!(
            (1_000..1_000 + 2 * TIMEOUT).contains(&due),
            "seed {seed}: {due}"
        );
        waits.insert(due);
    }
    assert!(waits.len() > 5, "the conflict does not end: {waits:?}");
}

#[test]
fn the_timeout_follows_the_measured_round_time_within_bounds() {
    let wait_after = |took: u64| {
        let mut pace = pace(&[2]);
        pace.want_to_bid(0);
        pace.begin(took, vec![2, 1]);
        pace.want_to_bid(took);
        pace.due(proposer(1, 1), None).unwrap() - took
    };
    assert_eq!(wait_after(100), 20_000);
    assert_eq!(wait_after(10_000), 80_000);
    assert_eq!(wait_after(3_600_000_000), 1_000_000);
}

#[test]
fn requests_are_retried_with_increasing_backoff() {
    let mut pace = pace(&[2, 3]);
    pace.bid(0);
    let mut waits = Vec::new();
    let mut now = 0;
    for _ in 0..8 {
        let at = pace.resend_at().unwrap();
        waits.push(at - now);
        now = at;
        pace.resent(now);
    }
    assert_eq!(waits[0], 2 * TIMEOUT);
    assert!(waits.is_sorted() && waits[7] <= 4_000_000, "{waits:?}");
}

/// A ballot in which a bucket votes takes seconds. A device that is outbid repeatedly must wait
/// that long.
#[test]
fn a_repeatedly_outbid_proposer_waits_long_enough_for_a_slow_ballot() {
    let mut pace = pace(&[2]);
    let me = proposer(1, 1);
    let mut waits = Vec::new();
    for _ in 0..40 {
        pace.want_to_bid(0);
        pace.outbid(0);
        waits.push(pace.due(me, Some(me)).unwrap());
    }
    assert!(waits[0] < 2 * TIMEOUT, "{waits:?}");
    let late = &waits[9..];
    assert!(late.iter().any(|wait| *wait > 4_000_000), "{waits:?}");
    assert!(late.iter().all(|wait| *wait < 8_000_000), "{waits:?}");
}

#[test]
fn after_a_slow_ballot_the_winner_gets_time_while_it_is_within_reach() {
    let mut pace = pace(&[2]);
    pace.bid(0);
    pace.outbid(30_000_000);
    let (me, winner) = (proposer(1, 1), Some(proposer(2, 1)));
    assert_eq!(pace.due(me, winner), Some(120_000_000));
    pace.away(2);
    assert!(pace.due(me, winner) < Some(31_000_000));
}
