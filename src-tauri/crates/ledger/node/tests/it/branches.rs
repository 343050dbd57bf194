//! Engines on different branches exchange messages. The tests check which device follows which, and
//! which edits enter. They are small versions of cases that simulations found.

use bytes::Bytes;
use ed25519_dalek::SigningKey;
use kinfolio_chain::store::MissingVotes;
use kinfolio_chain::{Batch, Incarnation, InvitationId, Owner, Payload};
use kinfolio_node::engine::{Event, VotingStatus};
use kinfolio_node::{Change, Member, Role};
use kinfolio_transport::PeerMessage;

use crate::cluster::{Cluster, SECONDS};

/// Its majority exists, and only comes within reach a moment later.
#[test]
fn a_newly_started_device_waits_for_its_majority_before_switching_branches() {
    let mut cluster = Cluster::new(3);
    cluster.recover(0);
    cluster.pass(4 * SECONDS);
    assert_eq!(cluster.branches(0), 2);
    cluster.cut(1, 2);
    cluster.link(1, 2);
    cluster.pass(SECONDS);
    cluster.cut(1, 2);
    cluster.link(0, 1);
    cluster.pass(2 * SECONDS);
    cluster.link(1, 2);
    cluster.pass(20 * SECONDS);
    assert_eq!(cluster.branches(1), 1, "it left a majority by itself");
}

/// One of the two devices that continued together is restarted, which takes a while.
#[test]
fn a_device_that_met_its_majority_after_the_fork_does_not_switch_automatically() {
    let mut cluster = Cluster::new(3);
    cluster.recover(0);
    cluster.pass(4 * SECONDS);
    cluster.link(1, 2);
    cluster.pass(SECONDS);
    cluster.cut(1, 2);
    cluster.link(0, 1);
    cluster.pass(60 * SECONDS);
    assert_eq!(cluster.branches(1), 1, "it left a majority that lives");
    cluster.link(1, 2);
    cluster.write(1);
    cluster.pass(SECONDS);
    assert_eq!((cluster.height(1), cluster.height(2)), (1, 1));
}

/// The same, but it was lost before the other one continued.
#[test]
fn a_device_that_has_not_met_its_majority_since_the_fork_switches_automatically() {
    let mut cluster = Cluster::new(3);
    cluster.link(1, 2);
    cluster.pass(SECONDS);
    cluster.cut(1, 2);
    cluster.recover(0);
    cluster.pass(4 * SECONDS);
    cluster.link(0, 1);
    cluster.pass(10 * SECONDS);
    assert_eq!(cluster.branches(1), 2);
}

/// The removal is still pending when the other device recovers, which makes that one the only voter.
#[test]
fn a_removal_holds_although_its_device_has_become_the_last_voter() {
    for has_lost_votes in [false, true] {
        let mut cluster = Cluster::new(2);
        let device = cluster.devices[0].id;
        let change = Change::Remove { device };
        cluster.take(1, Event::Change { ticket: 5, change });
        cluster.recover(0);
        cluster.pass(4 * SECONDS);
        if has_lost_votes {
            cluster.devices[1].engine.forget_votes().unwrap();
        }
        cluster.link(0, 1);
        cluster.pass(20 * SECONDS);
        assert!(cluster.devices[1].engine.state().is_removed(device));

        cluster.cut(0, 1);
        let height = cluster.height(1);
        cluster.write(1);
        cluster.pass(SECONDS);
        assert_eq!(cluster.height(1), height + 1, "it continues alone");
    }
}

fn newcomer(role: Role) -> Change {
    let key = SigningKey::from_bytes(&[99; 32]);
    Change::Join {
        invitation: InvitationId([9; 16]),
        member: Box::new(Member::new("New".to_owned(), key.verifying_key(), role)),
    }
}

/// A device is lost before it answers, and the block that adds it as a voter needs its vote.
#[test]
fn a_device_lost_while_becoming_a_voter_does_not_block_the_others_forever() {
    for (count, role) in [(1, Role::Bucket), (1, Role::Voter), (3, Role::Voter)] {
        let mut cluster = Cluster::new(count);
        if count == 3 {
            // The third device is away.
            cluster.link(0, 1);
        }
        cluster.pass(SECONDS);
        let change = newcomer(role);
        cluster.take(0, Event::Change { ticket: 5, change });
        cluster.pass(5 * SECONDS);
        assert_eq!(cluster.height(0), 0, "{role:?} has not answered");
        cluster.recover(0);
        cluster.pass(10 * SECONDS);
        assert_eq!(cluster.branches(0), 2, "{role:?} holds up {count}");
        cluster.write(0);
        cluster.pass(20 * SECONDS);
        for index in 0..usize::from(count).min(2) {
            let engine = &cluster.devices[index].engine;
            assert_eq!((engine.pending(), engine.bucket()), (0, None));
            assert_eq!(cluster.height(index), cluster.height(0));
        }
    }
}

/// It sees the other branch start while it still waits for its own majority.
#[test]
fn a_device_that_saw_a_branch_start_follows_it_once_it_cannot_progress() {
    let mut cluster = Cluster::new(5);
    cluster.link(0, 1);
    cluster.pass(SECONDS);
    cluster.recover(0);
    cluster.pass(2 * SECONDS);
    assert_eq!((cluster.branches(0), cluster.branches(1)), (2, 1));
    cluster.pass(10 * SECONDS);
    assert_eq!(cluster.branches(1), 2);
}

/// The author had seen far more of the abandoned branch than the new one has blocks.
#[test]
fn edits_from_a_long_branch_are_accepted_on_a_short_one() {
    let mut cluster = Cluster::new(2);
    let branch = cluster.devices[1].engine.state().branch();
    cluster.recover(0);
    cluster.pass(4 * SECONDS);
    cluster.link(0, 1);
    cluster.pass(10 * SECONDS);
    assert_eq!((cluster.branches(0), cluster.branches(1)), (2, 2));

    let from = cluster.devices[1].id;
    let incarnation = Incarnation {
        counter: 7,
        nonce: 7,
    };
    let author = Owner {
        device: from,
        incarnation,
    };
    let text = vec![Payload::Opaque(Bytes::from_static(b"late"))];
    let batch = Batch::sign(&cluster.devices[1].key, branch, author, 0, 5_000, text);
    let message = PeerMessage::Edits(vec![batch]);
    cluster.take(0, Event::Received { from, message });
    cluster.pass(5 * SECONDS);
    let state = cluster.devices[0].engine.state();
    assert_eq!(state.next_seq(from, incarnation), 1);
}

/// It does not know what the others have decided since, and sends them its own block.
#[test]
fn the_start_of_a_branch_is_not_mistaken_for_a_fork() {
    let mut cluster = Cluster::new(5);
    cluster.link(0, 1);
    cluster.pass(SECONDS);
    cluster.links.remove(&(1, 0));
    for (one, other) in [(1, 2), (2, 3), (1, 3)] {
        cluster.link(one, other);
    }
    cluster.write(1);
    cluster.pass(SECONDS);
    assert_eq!((cluster.height(0), cluster.height(1)), (0, 1));
    cluster.recover(0);
    cluster.pass(5 * SECONDS);
    assert_eq!((cluster.height(0), cluster.branches(0)), (1, 2));
    assert_eq!(cluster.devices[1].engine.counts().refused, 0);
    assert_eq!(*cluster.devices[1].engine.standing(), VotingStatus::Good);
}

/// The last block that it knows was lost together with its votes, before the other device had
/// received it.
#[test]
fn two_devices_continue_if_one_knows_which_votes_it_has_lost() {
    let lacks = MissingVotes::Below {
        height: 2,
        promised: None,
        accepted: None,
    };
    let mut cluster = Cluster::with(2, &lacks);
    cluster.link(0, 1);
    cluster.write(1);
    cluster.pass(10 * SECONDS);
    assert!(
        cluster.height(0) >= 1,
        "it waits for a block that needs its vote"
    );
    assert_eq!(*cluster.devices[0].engine.standing(), VotingStatus::Good);
    cluster.write(0);
    cluster.pass(5 * SECONDS);
    assert_eq!(cluster.height(0), cluster.height(1));
    assert_eq!(cluster.devices[0].engine.pending(), 0);
}

/// A device that is cut off from the others invites another one and removes it again. The others
/// have changed the members meanwhile, so both changes are void.
#[test]
fn a_device_invited_and_removed_during_a_partition_does_not_become_a_member() {
    let mut cluster = Cluster::new(3);
    cluster.link(0, 1);
    cluster.link(1, 2);
    cluster.pass(SECONDS);
    cluster.cut(1, 2);
    let change = newcomer(Role::Observer);
    let new = change.device();
    cluster.take(2, Event::Change { ticket: 5, change });
    let change = Change::Remove { device: new };
    cluster.take(2, Event::Change { ticket: 6, change });
    let change = Change::Name {
        device: cluster.devices[0].id,
        name: "Kitchen".to_owned(),
    };
    cluster.take(0, Event::Change { ticket: 5, change });
    cluster.pass(5 * SECONDS);
    cluster.link(1, 2);
    cluster.pass(20 * SECONDS);
    for device in &cluster.devices {
        let members = device.engine.state().configuration();
        assert!(members.member(new).is_none(), "it is a member again");
        assert_eq!(device.engine.pending(), 0);
    }
}

/// The block that removes its vote is its own, and makes it the next proposer.
#[test]
fn a_device_that_gives_up_its_vote_can_still_write() {
    let mut cluster = Cluster::new(3);
    for (one, other) in [(0, 1), (0, 2), (1, 2)] {
        cluster.link(one, other);
    }
    cluster.write(0);
    cluster.pass(SECONDS);
    let device = cluster.devices[0].id;
    let role = Role::Observer;
    let change = Change::Role { device, role };
    cluster.take(0, Event::Change { ticket: 5, change });
    cluster.pass(SECONDS);
    cluster.write(0);
    cluster.pass(5 * SECONDS);
    assert_eq!(cluster.devices[0].engine.pending(), 0);
    assert_eq!(cluster.height(0), 3);
}

/// A device that lost votes still accepts messages from all devices that it knew. It must not put
/// edits of a removed device into its blocks, because the others would refuse them.
#[test]
fn a_healing_device_proposes_no_edits_of_a_removed_device() {
    let mut cluster = Cluster::with(5, &MissingVotes::Unknown);
    cluster.link(0, 4);
    cluster.write(4);
    cluster.pass(SECONDS);
    cluster.cut(0, 4);
    for (one, other) in [(1, 2), (1, 3), (2, 3), (0, 1), (0, 2), (0, 3)] {
        cluster.link(one, other);
    }
    let device = cluster.devices[4].id;
    let change = Change::Remove { device };
    cluster.take(1, Event::Change { ticket: 5, change });
    cluster.pass(5 * SECONDS);
    for _ in 0..10 {
        cluster.write(0);
        cluster.pass(SECONDS);
    }
    assert_eq!(cluster.devices[0].engine.pending(), 0);
    assert_eq!(cluster.height(0), cluster.height(1));
}
