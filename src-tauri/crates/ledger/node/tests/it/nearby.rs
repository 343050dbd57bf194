//! Devices that join without the text of an invitation, and a relay between two that try.

use std::time::Duration;

use kinfolio_node::{
    Admission, Contact, Invitation, InvitationState, JoinError, JoinRefused, NearbySearch,
    Newcomer, Node, NodeError, Role, inviters_among,
};
use tempfile::{TempDir, tempdir};
use tokio::sync::oneshot;

use crate::pairing::founded;
use crate::simulation::{simulate, until};

fn invite(node: &Node) -> Invitation {
    // Even an invitation whose text needs no confirmation lets nobody in who has only asked nearby.
    let invitation = node
        .invite(Role::Voter, Admission::AtOnce, Duration::from_secs(3600))
        .unwrap();
    node.offer_nearby(invitation.id());
    invitation
}

async fn meet(inviter: Contact) -> (TempDir, Result<Newcomer, NodeError>) {
    let root = tempdir().unwrap();
    let newcomer = Newcomer::meet(root.path(), inviter, "Laptop").await;
    (root, newcomer)
}

/// The words that a device shows once another one asks it.
async fn shown_words(node: &Node) -> String {
    let words = || match node.invitations().pop()?.state {
        InvitationState::Used { check_words, .. } => Some(check_words),
        _ => None,
    };
    until("a device asks", || words().is_some()).await;
    words().unwrap()
}

#[test]
fn a_device_nearby_joins_once_both_sides_have_confirmed_the_words() {
    simulate(async {
        let (_root, study) = founded();
        let invitation = invite(&study);
        let (root, newcomer) = meet(invitation.contact()).await;
        let newcomer = newcomer.unwrap();
        let words = newcomer.check_words();
        let (confirm, confirmed) = oneshot::channel();
        let joining =
            tokio::spawn(
                async move { newcomer.join_when(async { confirmed.await.unwrap() }).await },
            );
        assert_eq!(shown_words(&study).await, words);
        assert_eq!(study.status().members.len(), 1);

        study.let_in(invitation.id(), &words).unwrap();
        assert!(!joining.is_finished() && !root.path().join("ledger").exists());
        confirm.send(()).unwrap();
        assert_eq!(joining.await.unwrap().unwrap().household, "Miller");
        assert!(
            inviters_among(vec![invitation.contact()])
                .await
                .unwrap()
                .is_empty()
        );
    });
}

#[test]
fn a_device_whose_own_user_does_not_confirm_is_not_added() {
    simulate(async {
        let (_root, study) = founded();
        let invitation = invite(&study);
        let (_new_root, newcomer) = meet(invitation.contact()).await;
        let newcomer = newcomer.unwrap();
        let joining = tokio::spawn(async move { newcomer.join_when(std::future::pending()).await });
        let words = shown_words(&study).await;
        study.let_in(invitation.id(), &words).unwrap();

        joining.abort();
        until("the invitation is open again", || {
            study.invitations()[0].is_open_nearby
        })
        .await;
        assert_eq!(study.status().members.len(), 1);
    });
}

#[test]
fn only_the_newest_invitation_is_offered_nearby() {
    simulate(async {
        let (_root, study) = founded();
        let [_, newest] = [(); 2].map(|()| invite(&study).id());
        let offered = study
            .invitations()
            .into_iter()
            .filter(|one| one.is_open_nearby);
        assert_eq!(Vec::from_iter(offered.map(|one| one.id)), [newest]);
    });
}

#[test]
fn a_device_stays_listed_after_a_search_that_hears_nothing_and_a_silent_one_is_counted() {
    simulate(async {
        let [(_one, study), (_two, behind_firewall)] = [(); 2].map(|()| founded());
        let (contact, mut blocked) = (invite(&study).contact(), invite(&behind_firewall).contact());
        blocked.addresses = vec!["127.0.0.1:1".parse().unwrap()];
        let search = NearbySearch::default();
        let first = search.ask(vec![contact.clone(), blocked]).await.unwrap();
        assert_eq!((first.inviters.len(), first.unreachable), (1, 1));
        assert_eq!(
            search.ask(Vec::new()).await.unwrap().inviters,
            first.inviters
        );
        assert_eq!(search.contact(contact.device), Some(contact));
    });
}

#[test]
fn only_devices_that_invite_nearby_tell_their_names() {
    simulate(async {
        let [(_one, study), (_two, neighbour), (_three, quiet)] = [(); 3].map(|()| founded());
        let unoffered = quiet
            .invite(Role::Voter, Admission::AtOnce, Duration::from_secs(3600))
            .unwrap();
        let contacts =
            [invite(&study), invite(&neighbour), unoffered].map(|invitation| invitation.contact());
        let found = inviters_among(contacts.to_vec()).await.unwrap();
        let is_found = |contact: &Contact| {
            found
                .iter()
                .any(|(one, inviter)| one == contact && inviter.name == "Study")
        };
        assert_eq!(contacts.each_ref().map(is_found), [true, true, false]);
        assert!(matches!(
            meet(contacts[2].clone()).await.1,
            Err(NodeError::NotInviting)
        ));
    });
}

#[test]
fn a_relay_in_the_middle_gets_different_words_on_its_two_sides() {
    simulate(async {
        let [(_one, study), (_two, relay)] = [(); 2].map(|()| founded());
        let (real, forged) = (invite(&study), invite(&relay));

        // It cannot answer under the id of the real device, because it lacks that key.
        let disguised = Contact {
            device: real.inviter,
            ..forged.contact()
        };
        assert!(matches!(
            meet(disguised).await.1,
            Err(NodeError::Join(JoinError::Unreachable(_)))
        ));

        // So it answers as itself, with the same names, and asks the real device at the same time.
        let (_victim_root, victim) = meet(forged.contact()).await;
        let (relay_root, asking) = meet(real.contact()).await;
        let asking = asking.unwrap();
        let asking = tokio::spawn(async move { asking.join().await });
        let victim_words = victim.unwrap().check_words();
        assert_ne!(shown_words(&study).await, victim_words);
        let refused = study.let_in(real.id(), &victim_words);
        assert!(matches!(refused, Err(NodeError::OtherCheckWords { .. })));

        study.withdraw(real.id()).unwrap();
        let answer = asking.await.unwrap();
        assert!(matches!(
            answer,
            Err(NodeError::Join(JoinError::Refused(JoinRefused::Declined(
                _
            ))))
        ));
        assert_eq!(study.status().members.len(), 1);
        assert!(!relay_root.path().join("ledger").exists());
    });
}

#[test]
fn a_relay_that_tries_again_for_other_words_has_three_attempts() {
    simulate(async {
        let (_root, study) = founded();
        let invitation = invite(&study);
        for _ in 0..3 {
            assert!(study.invitations()[0].is_open_nearby);
            meet(invitation.contact()).await.1.unwrap();
        }
        assert!(!study.invitations()[0].is_open_nearby);
        assert!(matches!(
            meet(invitation.contact()).await.1,
            Err(NodeError::NotInviting)
        ));
    });
}
