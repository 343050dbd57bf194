//! Devices that write at the same time, disconnect and come back.

use std::collections::BTreeSet;

use bytes::Bytes;

use crate::household::{Household, texts, write};
use crate::simulation::simulate;

#[test]
fn three_devices_write_at_once_and_hold_one_chain() {
    simulate(async {
        let household = Household::found(3);
        let written = write(&household, 300, 16).await;
        let texts = household.agree(written).await;
        let distinct: BTreeSet<_> = texts.iter().collect();
        assert_eq!(distinct.len(), written, "every string is in once");
        for n in 0..3 {
            let status = household.node(n).status();
            assert!(status.quorum);
            assert_eq!(status.pending, 0);
        }
    });
}

#[test]
fn a_device_that_was_offline_catches_up_and_its_reads_see_every_edit() {
    simulate(async {
        let mut household = Household::found(3);
        write(&household, 5, 1).await;
        household.close(2).await;
        for k in 0..50 {
            let text = Bytes::from(format!("meanwhile {k}"));
            household
                .node(k % 2)
                .submit(vec![text])
                .await
                .expect("acknowledged");
        }
        household.start(2);
        household.node(2).wait_until_current().await.expect("read");
        assert_eq!(texts(&household.node(2)).len(), 15 + 50);
        household.agree(15 + 50).await;
    });
}

/// Only a real node has a thread of its own. That thread must drop the listener before `Node::close` returns.
#[tokio::test(flavor = "multi_thread")]
async fn system_a_closed_device_starts_again_at_once_on_the_same_port() {
    let mut household = Household::found(3);
    let written = write(&household, 5, 1).await;
    for n in 0..3 {
        household.close(n).await;
        household.start(n);
    }
    household.agree(written).await;
}
