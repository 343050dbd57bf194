//! A ledger is damaged, cut, missing or forged. Its device reports that, does not vote where it may
//! have lost votes, and is repaired by the others.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use kinfolio_chain::block::Draft;
use kinfolio_chain::history::History;
use kinfolio_chain::store::disk::DiskStore;
use kinfolio_chain::store::{Record, Store};
use kinfolio_chain::{Block, BlockHash};
use kinfolio_node::engine::{Event, VotingStatus};
use kinfolio_node::{EditState, Node, NodeError, verify};
use kinfolio_transport::PeerMessage;
use tokio::time::Instant;

use crate::cluster::{Cluster, SECONDS};
use crate::household::{Household, write};
use crate::simulation::{TIMEOUT, pass, simulate, until};

/// A household with `edits` edits of each device, of which the last one was closed.
async fn with_one_closed(size: usize, edits: usize) -> (Household, usize) {
    let mut household = Household::found(size);
    let written = write(&household, edits, 2).await;
    household.agree(written).await;
    household.close(size - 1).await;
    (household, written)
}

fn segment(root: &Path) -> PathBuf {
    root.join("ledger/00000000.log")
}

/// Changes a byte of the first segment at the relative position `part`.
fn flip(root: &Path, part: f64) {
    let path = segment(root);
    let mut bytes = std::fs::read(&path).expect("readable");
    let at = (bytes.len() as f64 * part) as usize;
    bytes[at] ^= 0x10;
    std::fs::write(&path, bytes).expect("written");
}

/// Changes the block that contains this text.
fn flip_block(root: &Path, text: &str) {
    let path = segment(root);
    let mut bytes = std::fs::read(&path).expect("readable");
    let mut all = bytes.windows(text.len());
    let at = all.position(|some| some == text.as_bytes());
    bytes[at.expect("it was written")] ^= 0x10;
    std::fs::write(&path, bytes).expect("written");
}

async fn stands(node: &Node, standing: &VotingStatus) {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        pass(Duration::from_millis(20)).await;
        let now = node.status();
        if now.standing == *standing {
            return;
        }
        assert!(Instant::now() < deadline, "{now:?}");
    }
}

/// After more edits all devices agree and vote again, and the damaged ledger was kept.
async fn is_healed(household: &Household, mut written: usize, kept: &str) {
    let last = household.nodes.len() - 1;
    household.agree(written).await;
    // Two more blocks take a device past the heights of its lost votes.
    let deadline = Instant::now() + TIMEOUT;
    while household.node(last).status().standing != VotingStatus::Good {
        assert!(
            Instant::now() < deadline,
            "{:?}",
            household.node(last).status()
        );
        let edit = Bytes::from(format!("past it {written}"));
        let receipt = household.node(0).submit(vec![edit]).await;
        receipt.expect("acknowledged");
        written += 1;
        pass(Duration::from_millis(20)).await;
    }
    let edit = Bytes::from_static(b"from the healed one");
    let receipt = household.node(last).submit(vec![edit]).await;
    receipt.expect("acknowledged");
    household.agree(written + 1).await;
    let root = &household.roots[last];
    assert!(root.join(kept).is_dir(), "{kept} is kept");
    let report = verify(&root.join("ledger"), |_| ());
    assert_eq!(report.faults, []);
}

#[test]
fn a_flipped_bit_is_healed_by_the_others() {
    simulate(async {
        let (mut household, written) = with_one_closed(3, 60).await;
        let last = household.roots[2].clone();
        flip(&last, 0.5);
        let refused = Node::open(&last).err().map(|error| error.to_string());
        let refused = refused.expect("alone it does not open");
        assert!(
            refused.contains("00000000.log is damaged at byte"),
            "{refused}"
        );
        household.start(2);
        is_healed(&household, written, "ledger.damaged-1").await;
    });
}

#[test]
fn a_household_of_two_is_healed_by_the_intact_device() {
    simulate(async {
        for part in [0.01, 0.5, 0.999] {
            let (mut household, written) = with_one_closed(2, 40).await;
            flip(&household.roots[1], part);
            household.start(1);
            is_healed(&household, written, "ledger.damaged-1").await;
        }
    });
}

/// Cut at the end of a record, it looks like a log after a crash. The other devices detect it,
/// whichever of them connects first.
#[test]
fn a_truncated_log_is_healed_by_the_others() {
    simulate(async {
        let (mut household, written) = with_one_closed(3, 60).await;
        let path = segment(&household.roots[2]);
        let whole = std::fs::read(&path).expect("readable");
        for part in [0.3, 0.5, 0.7, 0.9, 0.95, 0.5, 0.5, 0.7] {
            let left = (whole.len() as f64 * part) as usize;
            std::fs::write(&path, &whole[..left]).expect("written");
            household.start(2);
            household.agree(written).await;
            stands(&household.node(2), &VotingStatus::Good).await;
            household.close(2).await;
        }
    });
}

#[test]
fn an_emptied_log_is_healed_and_reported() {
    simulate(async {
        for left in [0, 10, 20] {
            let (mut household, written) = with_one_closed(3, 20).await;
            let root = household.roots[2].clone();
            let path = segment(&root);
            let whole = std::fs::read(&path).expect("readable");
            std::fs::write(&path, &whole[..left]).expect("written");
            let report = verify(&root.join("ledger"), |_| ());
            assert_eq!(report.faults.len(), 1, "{left} bytes are left: {report:?}");
            household.start(2);
            is_healed(&household, written, "ledger.damaged-1").await;
        }
    });
}

/// Two devices that lost their votes at the same time are no quorum with the third, because only
/// they may know what was decided. They report that, and treat nothing as decided.
#[test]
fn there_is_no_quorum_if_too_many_devices_have_lost_their_votes() {
    simulate(async {
        let (mut household, _) = with_one_closed(3, 20).await;
        household.close(1).await;
        for n in [1, 2] {
            std::fs::remove_dir_all(household.roots[n].join("ledger")).expect("removed");
            household.start(n);
        }
        for n in [1, 2] {
            stands(&household.node(n), &VotingStatus::Healing).await;
        }
        until("no device claims a quorum", || {
            (0..3).all(|n| !household.node(n).status().quorum)
        })
        .await;
        let edit = vec![Bytes::from_static(b"waits")];
        let receipt = household.node(0).submit(edit).await.expect("kept");
        assert_eq!(receipt.state, EditState::Pending);
    });
}

#[test]
fn a_missing_segment_and_a_missing_ledger_are_restored() {
    simulate(async {
        let (mut household, written) = with_one_closed(3, 60).await;
        let root = household.roots[2].clone();
        std::fs::remove_file(segment(&root)).expect("removed");
        household.start(2);
        is_healed(&household, written, "ledger.damaged-1").await;
        household.close(2).await;
        let written = household.edits(0);
        std::fs::remove_dir_all(root.join("ledger")).expect("removed");
        household.start(2);
        is_healed(&household, written, "ledger.damaged-1").await;
    });
}

#[test]
fn ledgers_damaged_in_different_places_heal_each_other() {
    simulate(async {
        let (mut household, written) = with_one_closed(3, 60).await;
        // This is not noticed before somebody requests the block: a running device reads only the end
        // of its log.
        flip_block(&household.roots[0], "1-15");
        flip_block(&household.roots[1], "1-45");
        let root = household.roots[2].clone();
        std::fs::remove_dir_all(root.join("ledger")).expect("removed");
        household.start(2);
        household.agree(written).await;
        // A device that the third one did not ask reads its own blocks.
        let read = household.node(1).blocks(0, usize::MAX);
        drop(read);
        stands(&household.node(1), &VotingStatus::Good).await;
        household.agree(written).await;
        for root in &household.roots[..2] {
            let kept = root.join("ledger.damaged-1");
            assert!(kept.is_dir(), "{} was not healed", root.display());
        }
        // The third device has lost all of its votes, but the other two only some old ones.
        is_healed(&household, written, "ledger").await;
    });
}

/// All blocks from `height` on, with changed clocks and matching hashes.
fn forged(blocks: &[Block], height: u64) -> Vec<Arc<Block>> {
    let mut history = History::new();
    let mut tip = BlockHash::NONE;
    let again = blocks.iter().map(|block| {
        let header = block.header();
        let draft = Draft {
            prev: tip,
            history_root: history.root(),
            timestamp_ms: header.timestamp_ms + i64::from(header.height == height),
            ..Draft::from(header)
        };
        let block = Block::build(draft, block.batches().to_vec());
        tip = block.hash();
        history.push(tip);
        Arc::new(block)
    });
    again.collect()
}

#[test]
fn a_chain_that_is_rewritten_with_all_its_hashes_is_detected_refused_and_healed() {
    simulate(async {
        let (mut household, written) = with_one_closed(3, 60).await;
        let root = household.roots[2].clone();
        let blocks = household.node(0).blocks(0, usize::MAX).expect("readable");
        let middle = blocks.len() as u64 / 2;
        let ledger = root.join("ledger");
        std::fs::remove_dir_all(&ledger).expect("removed");
        let mut store = DiskStore::create(&ledger).expect("made");
        let forged = forged(&blocks, middle);
        for block in &forged {
            let record = Record::Learned(Arc::clone(block));
            store.append(&record).expect("written");
        }
        store.seal().expect("sealed");
        drop(store);
        // By itself it is valid.
        assert_eq!(verify(&ledger, |_| ()).faults, []);
        household.start(2);
        is_healed(&household, written, "ledger.forked-1").await;
        let healed = household.node(2).block(middle).expect("readable");
        assert_eq!(
            healed.expect("there").hash(),
            blocks[middle as usize].hash()
        );
    });
}

#[test]
fn a_household_of_one_names_the_damage_and_changes_nothing() {
    simulate(async {
        let (household, _) = {
            let mut household = Household::found(1);
            let written = write(&household, 20, 1).await;
            household.close(0).await;
            (household, written)
        };
        let root = &household.roots[0];
        flip(root, 0.5);
        let before = std::fs::read(segment(root)).expect("readable");
        for options in [None, Some(kinfolio_node::NetworkOptions::default())] {
            let opened = match options {
                None => Node::open(root),
                Some(options) => Node::open_with(root, options),
            };
            assert!(matches!(opened, Err(NodeError::Store(_))));
        }
        assert_eq!(std::fs::read(segment(root)).expect("readable"), before);
    });
}

/// It may be an earlier copy while the original continues elsewhere, so the user decides.
#[test]
fn a_household_of_one_continues_with_a_truncated_ledger_after_confirmation() {
    simulate(async {
        let mut household = Household::found(1);
        write(&household, 20, 1).await;
        household.close(0).await;
        let root = &household.roots[0];
        let whole = std::fs::read(segment(root)).expect("readable");
        std::fs::write(segment(root), &whole[..whole.len() / 2]).expect("written");
        let node = Node::open(root).expect("it opens");
        assert_eq!(node.status().standing, VotingStatus::Healing);
        let edit = vec![Bytes::from_static(b"since")];
        let receipt = node.submit(edit).await.expect("acknowledged");
        assert_eq!(receipt.state, EditState::Pending);
        node.recover().await.expect("it continues");
        until("nothing is pending", || node.status().pending == 0).await;
        node.close().await.expect("closed");
        let node = Node::open(root).expect("it opens");
        assert_eq!(node.status().standing, VotingStatus::Good);
    });
}

/// The copy that replaces the ledger is shorter, or only has the same file name.
#[test]
fn a_ledger_that_is_replaced_while_it_is_in_use_is_not_written_to() {
    simulate(async {
        for by_name in [false, true] {
            let mut household = Household::found_with_folder_marks(1);
            write(&household, 5, 1).await;
            let root = household.roots[0].clone();
            let copy = std::fs::read(segment(&root)).expect("readable");
            write(&household, 5, 1).await;
            if by_name {
                std::fs::remove_file(segment(&root)).expect("removed");
            }
            std::fs::write(segment(&root), &copy).expect("written");
            for _ in 0..2 {
                let edit = vec![Bytes::from_static(b"since")];
                let refused = household.node(0).submit(edit).await.expect_err("refused");
                assert!(refused.to_string().contains("was replaced"), "{refused}");
            }
            household.close(0).await;
            assert_eq!(std::fs::read(segment(&root)).expect("readable"), copy);
            household.start(0);
            assert_eq!(household.node(0).status().standing, VotingStatus::Healing);
        }
    });
}

/// No other device has the block. It stays missing, and everything else works.
#[test]
fn a_household_of_one_continues_without_an_unreadable_block() {
    simulate(async {
        let household = Household::found(1);
        write(&household, 20, 1).await;
        let node = household.node(0);
        flip_block(&household.roots[0], "0-10");
        let read = node.blocks(0, usize::MAX);
        assert!(
            matches!(read, Err(NodeError::Unreadable { .. })),
            "{read:?}"
        );
        let edit = vec![Bytes::from_static(b"after it")];
        let receipt = node.submit(edit).await.expect("acknowledged");
        assert_eq!(receipt.state, EditState::Committed);
        assert!(!household.roots[0].join("ledger.damaged-1").exists());
    });
}

/// A node without a network leaves a damaged ledger unchanged for a later one with a network.
#[test]
fn a_ledger_that_is_opened_alone_is_not_rebuilt() {
    simulate(async {
        let (household, _) = with_one_closed(3, 20).await;
        let root = &household.roots[2];
        let node = Node::open(root).expect("opened");
        flip_block(root, "1-10");
        assert!(node.blocks(0, usize::MAX).is_err());
        node.close().await.expect("closed");
        assert!(!root.join("ledger.damaged-1").exists());
        assert!(Node::open(root).is_err());
    });
}

/// A power cut left an empty page where data was not synced yet, and wrote later pages.
#[test]
fn a_household_of_one_continues_after_a_power_cut_that_left_a_hole() {
    simulate(async {
        let household = Household::found(1);
        write(&household, 20, 1).await;
        let node = household.node(0);
        let root = &household.roots[0];
        let whole = std::fs::read(segment(root)).expect("readable");
        let large = Bytes::from(vec![b'x'; 20_000]);
        node.submit(vec![large]).await.expect("acknowledged");
        let mut torn = std::fs::read(segment(root)).expect("readable");
        node.close().await.expect("closed");
        // The write reached the end of the block.
        let length = whole[..].len() + 9;
        let body = u32::from_le_bytes(torn[length - 9..length - 5].try_into().expect("a length"));
        torn.truncate(length + body as usize + 4);
        let page = whole.len().next_multiple_of(4096);
        torn[page..page + 4096].fill(0);

        for options in [None, Some(kinfolio_node::NetworkOptions::default())] {
            std::fs::write(segment(root), &torn).expect("written");
            let _ = std::fs::remove_file(root.join("identity/ledger.reached"));
            let opened = match options {
                None => Node::open(root),
                Some(options) => Node::open_with(root, options),
            };
            let node = opened.expect("it opens");
            assert_eq!(crate::household::texts(&node).len(), 20);
            let edit = vec![Bytes::from_static(b"after it")];
            let receipt = node.submit(edit).await.expect("acknowledged");
            assert_eq!(receipt.state, EditState::Committed);
            node.close().await.expect("closed");
        }
        let kept = root.join("ledger.damaged-1/00000000.log");
        assert_eq!(std::fs::read(kept).expect("it is kept"), torn);
        // The same gap in acknowledged data is damage.
        let mut damaged = whole.clone();
        damaged[4096..8192].fill(0);
        std::fs::write(segment(root), &damaged).expect("written");
        assert!(Node::open_with(root, kinfolio_node::NetworkOptions::default()).is_err());
        assert_eq!(std::fs::read(segment(root)).expect("readable"), damaged);
    });
}

/// Hellos go over all links, and one of them may be full of edits.
#[test]
fn a_late_hello_over_a_second_link_is_no_sign_of_an_older_library() {
    let mut cluster = Cluster::new(2);
    cluster.link(0, 1);
    cluster.pass(SECONDS);
    let hello = cluster.heard.iter().find_map(|(_, from, _, message)| {
        (*from == 0 && matches!(message, PeerMessage::Hello(_))).then(|| message.clone())
    });
    cluster.write(0);
    cluster.pass(SECONDS);
    cluster.link(0, 1);
    cluster.pass(SECONDS);

    let from = cluster.devices[0].id;
    let message = hello.expect("it has sent a hello");
    cluster.take(1, Event::Received { from, message });
    cluster.pass(SECONDS);
    assert_eq!(cluster.devices[1].engine.counts().refused, 0);
}
