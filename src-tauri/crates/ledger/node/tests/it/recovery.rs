//! Households that lose their majority. The tests check which device continues and which ones join
//! it, and that no acknowledged edit of either side is lost or duplicated.

use bytes::Bytes;
use kinfolio_node::{Change, EditState, Node, Recovered, Role, SubmitError};

use crate::household::{Household, commit, texts, wait_for_commits};
use crate::simulation::{simulate, until};

/// Writes one text and returns its state.
async fn write(node: &Node, text: &str) -> EditState {
    let bytes = Bytes::copy_from_slice(text.as_bytes());
    let receipt = node.submit(vec![bytes]).await.expect("acknowledged");
    receipt.state
}

/// Recovers a device whose household is gone.
async fn recover(node: &Node) -> Recovered {
    loop {
        until("no quorum", || !node.status().quorum).await;
        match node.recover().await {
            // A device that has just started can read the others' hellos after they have closed.
            Err(SubmitError::HasQuorum) => {}
            recovered => return recovered.expect("recovered"),
        }
    }
}

fn voters(node: &Node) -> usize {
    let members = node.status().members;
    members.iter().filter(|one| one.role == Role::Voter).count()
}

/// Every text is on all devices exactly once, they have the same tip, and all of them vote.
async fn is_one_again(household: &Household, expect: &[&str]) {
    let size = household.nodes.len();
    until("everyone votes again", || {
        voters(&household.node(0)) == size
    })
    .await;
    let mut all = household.agree(expect.len()).await;
    all.sort();
    let mut expect: Vec<_> = expect.iter().map(|&text| text.to_owned()).collect();
    expect.sort();
    assert_eq!(all, expect);
    for n in 0..size {
        let status = household.node(n).status();
        assert!(status.quorum, "{status:?}");
        commit(&household.node(n), &format!("after {n}")).await;
    }
    household.agree(expect.len() + size).await;
}

#[test]
fn a_survivor_continues_and_a_returning_device_delivers_its_edits() {
    simulate(async {
        let mut household = Household::found(3);
        write(&household.node(0), "of all").await;
        household.agree(1).await;
        household.close(0).await;
        commit(&household.node(1), "without 0").await;
        commit(&household.node(2), "of 2, without 0").await;
        household.close(1).await;
        assert_eq!(
            write(&household.node(2), "pending on 2").await,
            EditState::Pending
        );
        household.close(2).await;

        household.start(0);
        assert_eq!(
            write(&household.node(0), "pending on 0").await,
            EditState::Pending
        );
        let begun = recover(&household.node(0)).await;
        assert_eq!(voters(&household.node(0)), 1);
        assert_eq!(
            write(&household.node(0), "alone").await,
            EditState::Committed
        );
        assert!(household.node(0).tip().height >= begun.height);
        household.close(0).await;
        // After a restart it is a normal device.
        household.start(0);
        assert_eq!(
            write(&household.node(0), "alone again").await,
            EditState::Committed
        );

        // Both together would be a majority of the old household, which continues on its own.
        household.start(1);
        until("1 votes again", || voters(&household.node(0)) == 2).await;
        household.start(2);
        let all = [
            "of all",
            "without 0",
            "of 2, without 0",
            "pending on 2",
            "pending on 0",
            "alone",
            "alone again",
        ];
        is_one_again(&household, &all).await;
    });
}

#[test]
fn edits_of_a_lost_device_are_delivered_by_a_peer_that_has_them() {
    simulate(async {
        let mut household = Household::found(3);
        household.close(0).await;
        for n in 0..20 {
            write(&household.node(1), &format!("lost {n}")).await;
        }
        household.close(1).await;
        household.close(2).await;
        household.start(0);
        recover(&household.node(0)).await;
        household.start(2);
        let all = household.agree(20).await;
        assert_eq!(all.len(), 20);
        until("two devices vote", || voters(&household.node(0)) == 2).await;
    });
}

/// The survivor may have accepted the last block without learning that it was decided.
#[test]
fn the_survivor_keeps_edits_that_were_acknowledged_on_another_device() {
    simulate(async {
        for round in 0..5 {
            let mut household = Household::found(3);
            household.close(0).await;
            for n in 0..=round {
                write(&household.node(1), &format!("lost {n}")).await;
            }
            household.close(1).await;
            household.close(2).await;
            household.start(2);
            recover(&household.node(2)).await;
            let expect: Vec<_> = (0..=round).map(|n| format!("lost {n}")).collect();
            assert_eq!(household.agree(expect.len()).await, expect);
        }
    });
}

#[test]
fn recovery_is_refused_while_a_majority_is_reachable() {
    simulate(async {
        let household = Household::found(3);
        write(&household.node(0), "of all").await;
        until("a quorum", || household.node(1).status().quorum).await;
        let refused = household.node(1).recover().await.expect_err("a quorum");
        assert!(matches!(refused, SubmitError::HasQuorum), "{refused}");
        assert_eq!(voters(&household.node(1)), 3);
    });
}

#[test]
fn an_intact_majority_stays_on_its_branch_until_a_user_switches_it() {
    simulate(async {
        let mut household = Household::found(3);
        household.close(1).await;
        household.close(2).await;
        recover(&household.node(0)).await;
        write(&household.node(0), "alone").await;
        household.close(0).await;
        household.start(1);
        household.start(2);
        commit(&household.node(1), "of two").await;
        household.start(0);
        let troubled = |n: usize, by: usize| {
            let device = household.devices[by];
            let members = household.node(n).status().members;
            members
                .iter()
                .any(|one| one.id == device && one.trouble.is_some() && !one.reachable)
        };
        until("they tell of each other", || {
            troubled(0, 1) && troubled(1, 0)
        })
        .await;
        commit(&household.node(2), "of two again").await;
        assert_eq!(texts(&household.node(0)), ["alone"]);

        let zero = household.devices[0];
        let one = household.node(1);
        one.follow(zero).await.expect("follows");
        is_one_again(&household, &["alone", "of two", "of two again"]).await;
    });
}

#[test]
fn a_user_chooses_between_two_recoveries() {
    simulate(async {
        let mut household = Household::found(3);
        write(&household.node(0), "of all").await;
        household.agree(1).await;
        household.close(1).await;
        household.close(2).await;
        recover(&household.node(0)).await;
        write(&household.node(0), "on 0").await;
        household.close(0).await;
        household.start(1);
        recover(&household.node(1)).await;
        write(&household.node(1), "on 1").await;
        household.start(0);
        let zero = household.node(0);
        let one = household.node(1);
        let troubled = |node: &Node, by: usize| {
            let members = node.status().members;
            let by = household.devices[by];
            members
                .iter()
                .any(|member| member.id == by && member.trouble.is_some())
        };
        until("they tell of each other", || {
            troubled(&zero, 1) && troubled(&one, 0)
        })
        .await;
        one.follow(household.devices[0]).await.expect("follows");
        household.start(2);
        is_one_again(&household, &["of all", "on 0", "on 1"]).await;
    });
}

/// The author is lost, and the survivor has never received the removal. The device that brings it
/// makes sure that it takes effect.
#[test]
fn a_device_stays_removed_though_the_one_that_removed_it_is_lost() {
    simulate(async {
        let mut household = Household::found(4);
        write(&household.node(0), "of all").await;
        household.agree(1).await;
        household.close(0).await;
        let device = household.devices[3];
        let is_member = |node: &Node| node.status().members.iter().any(|one| one.id == device);
        let change = Change::Remove { device };
        household.node(2).change_members(change).await.unwrap();
        wait_for_commits(&household.node(2)).await;
        until("another one knows", || !is_member(&household.node(1))).await;
        for n in 1..4 {
            household.close(n).await;
        }
        household.start(0);
        recover(&household.node(0)).await;
        assert!(is_member(&household.node(0)));
        household.start(1);
        until("it follows", || voters(&household.node(0)) == 2).await;
        until("it is removed here, too", || {
            !is_member(&household.node(0)) && !is_member(&household.node(1))
        })
        .await;
    });
}
