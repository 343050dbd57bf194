//! Which edits may start an epoch, and what remains valid across epochs.

use std::collections::BTreeSet;

use bytes::Bytes;

use super::membership::{House, id, key, member, remove};
use crate::apply::{EPOCHS_MAX, Refusal};
use crate::wire::{Reader, Writer};
use crate::{
    Batch, Block, BlockHash, ChainState, Change, Epoch, EpochAuthor, KeyReplacement, Payload,
    RecoveryKey, Role,
};

fn text(text: &'static str) -> Payload {
    Payload::Opaque(Bytes::from_static(text.as_bytes()))
}

fn survivor(device: u8, nonce: u8) -> Epoch {
    Epoch {
        nonce: [nonce; 32],
        author_device: EpochAuthor::Survivor(id(device)),
    }
}

impl House {
    fn epoch_batch(&mut self, device: u8, epoch: Epoch) -> Batch {
        let branch = self.state.branch_of(&epoch);
        self.sign_epoch(device, branch, epoch)
    }

    fn epoch_block(&mut self, device: u8, epoch: Epoch) -> Block {
        let batch = self.epoch_batch(device, epoch);
        self.block_of(device, vec![batch])
    }

    fn write(&mut self, device: u8, words: &'static str) -> Batch {
        let batch = self.sign(device, vec![text(words)]);
        let block = self.block_of(device, vec![batch.clone()]);
        self.state.apply(&block).unwrap();
        batch
    }
}

fn three() -> House {
    let mut house = House::of([(0, Role::Voter), (1, Role::Voter), (2, Role::Voter)]);
    house.write(0, "before");
    house
}

#[test]
fn a_survivor_continues_alone_and_the_others_can_rejoin() {
    let mut house = three();
    let (fork, old) = (house.state.height(), house.state.branch());
    let epoch = survivor(1, 1);
    let block = house.epoch_block(1, epoch.clone());
    let all = BTreeSet::from([id(0), id(1), id(2)]);
    assert_eq!(block.voters_after(&all), BTreeSet::from([id(1)]));
    house.state.apply(&block).unwrap();

    let voters: Vec<_> = house.state.configuration().voters().collect();
    assert_eq!(voters, [id(1)]);
    assert_eq!(house.state.configuration().len(), 3);
    let branch = house.state.branch();
    assert_eq!((branch.number, branch.household), (1, old.household));
    assert_eq!(branch.epoch, epoch.id(block.header().prev));
    assert_eq!(house.state.branches().last().unwrap().fork, fork);

    let mut to = Writer::new();
    house.state.encode(&mut to);
    let kept = ChainState::decode(&mut Reader::new(to.finish().into())).unwrap();
    assert_eq!(kept, house.state);
    assert_eq!(Block::decode(block.encode().into()).unwrap(), block);
}

#[test]
fn edits_of_the_previous_branch_apply_once_with_their_base_capped_at_the_fork() {
    let mut house = three();
    let old = house.state.branch();
    let fork = house.state.height();
    let block = house.epoch_block(1, survivor(1, 1));
    house.state.apply(&block).unwrap();
    // Written on the old branch, two blocks above the fork.
    let late = house.sign_at(2, old, fork + 2, vec![text("late")]);
    assert_eq!(house.state.check_batch_alone(&late), Ok(()));
    assert_eq!(house.state.base_of(&late), fork);
    let block = house.block_of(1, vec![late.clone()]);
    house.state.apply(&block).unwrap();
    let again = house.block_of(1, vec![late]);
    assert!(matches!(
        house.state.check(&again),
        Err(Refusal::Duplicate { .. })
    ));
    // A new edit has really seen the height that it names.
    let now = house.write(1, "now");
    assert_eq!(house.state.base_of(&now), now.base);
}

#[test]
fn edits_of_another_branch_are_rejected() {
    let mut house = three();
    let rival = survivor(2, 9);
    let elsewhere = house.state.branch_of(&rival);
    let block = house.epoch_block(1, survivor(1, 1));
    house.state.apply(&block).unwrap();
    let batch = house.sign_for(2, elsewhere, vec![text("elsewhere")]);
    assert!(matches!(
        house.state.check_batch_alone(&batch),
        Err(Refusal::Signature { .. })
    ));
    let mut batch = house.sign(2, vec![text("of no line")]);
    batch.branch = 7;
    let refusal = house.state.check_batch_alone(&batch);
    assert!(matches!(refusal, Err(Refusal::Branch { .. })));
}

#[test]
fn a_new_recovery_key_reaches_only_the_members_and_the_old_one_starts_no_epoch() {
    let (mut house, old) = (three(), RecoveryKey::new([1; 32]));
    let prepare = |house: &House, author| {
        KeyReplacement::prepare(
            &key(author),
            old.public_key(),
            &old,
            house.state.configuration(),
        )
        .unwrap()
    };
    let decide = |house: &mut House, change| {
        let batch = house.sign(0, vec![Payload::Membership(house.edit(change))]);
        let block = Block::decode(house.block_of(0, vec![batch]).encode().into()).unwrap();
        house.state.apply(&block).unwrap();
        *house.state.recovery_key()
    };
    let (known_to_all, too_early) = prepare(&house, 0);
    decide(&mut house, remove(2));
    assert_eq!(
        decide(&mut house, Change::RecoveryKey(too_early.into())),
        old.public_key()
    );

    let ((new, first), (_, second)) = (prepare(&house, 0), prepare(&house, 1));
    assert_ne!(new, known_to_all);
    assert_eq!(new, prepare(&house, 0).0);
    let opened = [0, 1, 2].map(|device| first.open(&key(device)));
    assert_eq!(opened, [Some(new.clone()), Some(new.clone()), None]);
    // The record of one device does not pass for that of another.
    let mut renamed = prepare(&house, 2).1.to_bytes();
    renamed[64..96].copy_from_slice(key(0).verifying_key().as_bytes());
    let renamed = KeyReplacement::decode(&mut Reader::new(renamed.into())).unwrap();
    assert_eq!((renamed.author(), renamed.open(&key(1))), (id(0), None));
    for record in [first, second] {
        assert_eq!(
            decide(&mut house, Change::RecoveryKey(record.into())),
            new.public_key()
        );
    }

    let mut snapshot = Writer::new();
    house.state.encode(&mut snapshot);
    house.state = ChainState::decode(&mut Reader::new(snapshot.finish().into())).unwrap();
    let (household, tip) = (house.state.branch().household, house.state.tip());
    for (key, expected) in [
        (&old, Err(Refusal::NotRecovered { device: id(7) })),
        (&new, Ok(())),
    ] {
        let block = house.epoch_block(
            7,
            Epoch::restored(key, household, tip, [3; 32], member(7, Role::Voter)),
        );
        assert_eq!(house.state.check(&block), expected);
    }
}

#[test]
fn the_recovery_key_holder_starts_an_epoch_and_the_others_are_removed() {
    let mut house = three();
    let recovery = RecoveryKey::new([1; 32]);
    let household = house.state.branch().household;
    let newcomer = member(7, Role::Voter);
    let restored =
        |key: &RecoveryKey, fork| Epoch::restored(key, household, fork, [3; 32], newcomer.clone());
    let tip = house.state.tip();
    let stranger = house.epoch_block(7, restored(&RecoveryKey::new([2; 32]), tip));
    assert_eq!(
        house.state.check(&stranger),
        Err(Refusal::NotRecovered { device: id(7) })
    );
    let elsewhere = restored(&recovery, BlockHash([9; 32]));
    let elsewhere = house.epoch_block(7, elsewhere);
    assert_eq!(
        house.state.check(&elsewhere),
        Err(Refusal::NotRecovered { device: id(7) })
    );
    let right = house.epoch_block(7, restored(&recovery, tip));
    house.state.apply(&right).unwrap();
    let voters: Vec<_> = house.state.configuration().voters().collect();
    assert_eq!(voters, [id(7)]);
    assert_eq!(house.state.configuration().len(), 1);
    assert!((0..3).all(|device| house.state.is_removed(id(device))));
}

#[test]
fn an_epoch_start_must_be_alone_in_its_block_and_come_from_a_member() {
    let mut house = three();
    let batch = house.epoch_batch(1, survivor(1, 1));
    assert_eq!(
        house.state.check_batch_alone(&batch),
        Err(Refusal::EpochNotAlone)
    );
    let other = house.sign(0, vec![text("beside it")]);
    let beside = house.block_of(1, vec![batch.clone(), other]);
    assert_eq!(house.state.check(&beside), Err(Refusal::EpochNotAlone));
    let by_another = house.block_of(0, vec![batch]);
    assert_eq!(house.state.check(&by_another), Err(Refusal::EpochNotAlone));
    let device = id(9);
    let stranger = house.epoch_block(9, survivor(9, 1));
    assert_eq!(
        house.state.check(&stranger),
        Err(Refusal::Stranger { device })
    );
}

#[test]
fn the_number_of_epochs_is_bounded() {
    let mut house = three();
    for nonce in 1..EPOCHS_MAX {
        let block = house.epoch_block(1, survivor(1, nonce as u8));
        house.state.apply(&block).unwrap();
    }
    let block = house.epoch_block(1, survivor(1, 0));
    assert_eq!(house.state.check(&block), Err(Refusal::Epochs));
}

/// A device may lose its majority again before it is ever restarted.
#[test]
fn epoch_starts_from_one_incarnation_have_distinct_edit_ids() {
    let mut house = three();
    let ids = [1, 2].map(|nonce| {
        let block = house.epoch_block(1, survivor(1, nonce));
        house.state.apply(&block).unwrap();
        block.edits().next().map(|edit| edit.id)
    });
    assert!(ids[0].is_some() && ids[0] != ids[1], "{ids:?}");
}
