//! Tests of when the household's feature level rises and falls.

use ed25519_dalek::SigningKey;
use kinfolio_chain::InvitationId;

use super::*;

const NEW: FeatureLevel = 2;

fn member(n: u8, role: Role) -> Member {
    let key = SigningKey::from_bytes(&[n; 32]).verifying_key();
    let mut member = Member::new(format!("PC {n}"), key, role);
    member.id = id(n);
    member
}

fn id(n: u8) -> DeviceId {
    DeviceId([n; 16])
}

fn joins(n: u8, role: Role) -> Change {
    Change::Join {
        member: Box::new(member(n, role)),
        invitation: InvitationId([n; 16]),
    }
}

fn role(n: u8, role: Role) -> Change {
    let device = id(n);
    Change::Role { device, role }
}

/// A household of devices with the first version.
fn founded(voters: &[u8]) -> Levels {
    let mut levels = Levels::default();
    let members: Vec<_> = voters.iter().map(|&n| member(n, Role::Voter)).collect();
    levels.found(&members);
    levels.end_block();
    levels
}

/// The level after a block with these announcements and membership changes.
fn after(levels: &mut Levels, announced: &[(u8, FeatureLevel)], changes: &[Change]) -> u32 {
    for &(n, level) in announced {
        levels.announced.insert(id(n).0, level);
    }
    for change in changes {
        levels.change(change);
    }
    levels.end_block();
    levels.level
}

#[test]
fn the_level_rises_when_the_last_voter_supports_it() {
    let mut levels = founded(&[1, 2, 3]);
    assert_eq!(after(&mut levels, &[(1, NEW)], &[]), 1);
    assert_eq!(after(&mut levels, &[(2, NEW)], &[]), 1);
    assert_eq!(after(&mut levels, &[(3, NEW)], &[]), 2);
}

#[test]
fn the_level_rises_to_the_highest_that_all_voters_support() {
    let mut levels = founded(&[1, 2]);
    assert_eq!(after(&mut levels, &[(1, 9)], &[]), 1);
    assert_eq!(after(&mut levels, &[(2, 5)], &[]), 5);
}

#[test]
fn a_former_voter_neither_blocks_the_level_nor_lowers_it_on_return() {
    for (leaves, returns) in [
        (role(3, Role::Silent), Some(role(3, Role::Voter))),
        (role(3, Role::Observer), Some(role(3, Role::Voter))),
        (Change::Remove { device: id(3) }, None),
    ] {
        let mut levels = founded(&[1, 2, 3]);
        assert_eq!(after(&mut levels, &[(1, NEW), (2, NEW)], &[]), 1);
        assert_eq!(after(&mut levels, &[], &[leaves]), 2);
        if let Some(returns) = returns {
            assert_eq!(after(&mut levels, &[], &[returns]), 2);
        }
    }
}

#[test]
fn an_older_device_that_joins_lowers_the_level_until_it_is_updated() {
    let mut levels = founded(&[1]);
    assert_eq!(after(&mut levels, &[(1, NEW)], &[]), 2);
    // It joins as an observer, and becomes a voter once it has caught up.
    assert_eq!(after(&mut levels, &[], &[joins(2, Role::Observer)]), 2);
    assert_eq!(after(&mut levels, &[], &[role(2, Role::Voter)]), 1);
    assert_eq!(after(&mut levels, &[(2, NEW)], &[]), 2);
    // A device with the same version has announced its level by then.
    assert_eq!(after(&mut levels, &[], &[joins(3, Role::Observer)]), 2);
    assert_eq!(after(&mut levels, &[(3, NEW)], &[]), 2);
    assert_eq!(after(&mut levels, &[], &[role(3, Role::Voter)]), 2);
}

#[test]
fn a_downgraded_device_and_the_bucket_change_nothing() {
    let mut levels = founded(&[1]);
    assert_eq!(after(&mut levels, &[(1, NEW)], &[]), 2);
    assert_eq!(after(&mut levels, &[], &[joins(9, Role::Bucket)]), 2);
    assert_eq!(after(&mut levels, &[(1, 1)], &[]), 2);
}

#[test]
fn the_device_that_starts_an_epoch_decides_alone() {
    let mut levels = founded(&[1, 2, 3]);
    assert_eq!(after(&mut levels, &[(1, NEW)], &[]), 1);
    levels.start_epoch(&Epoch {
        nonce: [0; 32],
        author_device: EpochAuthor::Survivor(id(1)),
    });
    assert_eq!(after(&mut levels, &[], &[]), 2);
}
