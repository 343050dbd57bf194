//! A backup that was made while a device ran is restored over the folder that has run since.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use bytes::Bytes;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{EditState, Node};

use crate::household::{Household, commit, write};
use crate::simulation::{pass, simulate, until};

fn copy(from: &Path, to: &Path) {
    let status = Command::new("cp")
        .arg("-a")
        .arg(from.join("."))
        .arg(to)
        .status();
    assert!(status.expect("it runs").success());
}

async fn say(node: &Node, text: String) -> EditState {
    let receipt = node.submit(vec![Bytes::from(text)]).await;
    receipt.expect("acknowledged").state
}

async fn has_quorum(node: &Node) {
    until("a quorum", || node.status().quorum).await;
}

/// Three devices, of which the last was closed early. The first gets its own folder from that time
/// back; the second knows what both have decided since. Returns the number of acknowledged edits.
async fn put_back(household: &mut Household) -> usize {
    let written = write(household, 5, 1).await;
    household.agree(written).await;
    // A clean exit saves the height of the ledger, among other things, so the backup contains it.
    household.close(0).await;
    household.start(0);
    household.agree(written).await;
    household.close(2).await;
    let backup = tempfile::tempdir().expect("a folder");
    copy(&household.roots[0], backup.path());
    has_quorum(&household.node(0)).await;
    for n in 0..20 {
        commit(&household.node(n % 2), &format!("since the backup {n}")).await;
    }
    household.close(1).await;
    household.close(0).await;
    copy(backup.path(), &household.roots[0]);
    written + 20
}

#[test]
fn a_backup_copied_over_a_used_folder_is_detected() {
    simulate(async {
        let mut household = Household::found_with_folder_marks(3);
        let written = put_back(&mut household).await;
        household.start(0);
        assert_eq!(household.node(0).status().standing, VotingStatus::Healing);
        // The device that was away does not know the lost blocks either, so nothing is decided.
        household.start(2);
        let said = say(&household.node(2), "of two".to_owned()).await;
        assert_eq!(said, EditState::Pending);
        household.start(1);
        household.agree(written + 1).await;
    });
}

/// Without marks outside the library, other blocks are decided at the same heights. A device that
/// has the lost blocks is outvoted. Their edits were acknowledged, and come back.
#[test]
fn edits_of_superseded_blocks_are_committed_again() {
    simulate(async {
        for more in [4, 60] {
            let mut household = Household::found(3);
            let written = put_back(&mut household).await;
            household.start(0);
            household.start(2);
            has_quorum(&household.node(2)).await;
            for n in 0..more {
                commit(&household.node(2), &format!("instead {n}")).await;
            }
            household.start(1);
            tokio::select! {
                _ = household.agree(written + more) => {}
                () = recover_if_two_forgot(&household) => {}
            }
        }
    });
}

/// The restored device may learn this before the other one is outvoted. Then two of three have lost
/// votes, and the user lets the third one continue.
async fn recover_if_two_forgot(household: &Household) {
    let forgot = |n: usize| household.node(n).status().standing == VotingStatus::Healing;
    while !(forgot(0) && forgot(1) && household.node(2).recover().await.is_ok()) {
        pass(Duration::from_millis(100)).await;
    }
    std::future::pending::<()>().await;
}
