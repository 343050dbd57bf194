//! A member that lies, repeats itself or floods the others. It is refused with a reason and
//! counted, and the others still get answers.

mod blocks;
mod garbage;
mod raw;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use kinfolio_chain::block::Draft;
use kinfolio_chain::{Batch, Block, Incarnation, Owner, Payload};
use kinfolio_consensus::{Ballot, Message, Proposer};
use kinfolio_node::{DeviceId, Node};
use kinfolio_transport::{
    Dialer, Hello, Identity, LinkEvent, LinkSender, PeerMessage, Protocol, RefusalCode,
};
use tokio::sync::mpsc;

use crate::household::{Household, texts};
use crate::simulation::{in_time, pass, simulate, until};

/// A member's key in the hands of an attacker.
struct Stranger {
    link: LinkSender,
    events: mpsc::Receiver<LinkEvent>,
    _dialer: Dialer,
}

impl Stranger {
    async fn dial(key: &ed25519_dalek::SigningKey, device: DeviceId, address: SocketAddr) -> Self {
        let identity = Arc::new(Identity::new(key).expect("a key"));
        let (sender, mut events) = mpsc::channel(1 << 16);
        let dialer = Dialer::spawn(identity, device, vec![address.into()], sender);
        let link = loop {
            match events.recv().await.expect("events") {
                LinkEvent::Up { link, .. } => break link,
                LinkEvent::Rejected { reason, .. } => panic!("not let in: {reason}"),
                LinkEvent::Received { .. }
                | LinkEvent::Unreadable { .. }
                | LinkEvent::Down { .. } => {}
            }
        };
        let mut stranger = Self {
            link,
            events,
            _dialer: dialer,
        };
        // Messages before the node's own hello are refused, but the sender is not told.
        let greeting = |message| matches!(message, PeerMessage::Hello(_)).then_some(());
        stranger.hears("greeted", greeting).await;
        stranger
    }

    fn say(&self, message: &PeerMessage) {
        self.link.send(message).expect("queued");
    }

    /// Waits until it is refused for this reason. Returns the text of the refusal.
    async fn refused(&mut self, reason: RefusalCode) -> String {
        let refusal = |message| match message {
            PeerMessage::Refused { code, detail, .. } if code == reason => Some(detail),
            _ => None,
        };
        self.hears(&format!("refused as {reason:?}"), refusal).await
    }

    /// Waits for a certain message.
    async fn hears<T>(&mut self, what: &str, look: impl Fn(PeerMessage) -> Option<T>) -> T {
        let told = async {
            loop {
                if let LinkEvent::Received { message, .. } =
                    self.events.recv().await.expect("events")
                    && let Some(told) = look(message)
                {
                    return told;
                }
            }
        };
        in_time(what, told).await
    }
}

/// Checks that the household still works: writes through every node, and all agree.
async fn goes_on(household: &Household, edits: &mut usize) {
    for node in household.nodes.iter().flatten() {
        let text = Bytes::from(format!("edit {edits}"));
        node.submit(vec![text]).await.expect("acknowledged");
        *edits += 1;
    }
    household.agree(*edits).await;
}

/// What the hostile member knows about the household's chain.
fn hello(node: &Node) -> Hello {
    let status = node.status();
    let founding = node.block(0).expect("readable").expect("founded");
    Hello {
        protocol: Protocol::OWN,
        household: status.household_id,
        branches: vec![kinfolio_chain::EpochStart {
            epoch: kinfolio_chain::EpochId(status.household_id.0),
            fork: 0,
        }],
        incarnation: Incarnation {
            counter: 9,
            nonce: 9,
        },
        height: 0,
        tip: founding.hash(),
        accepted: 0,
        has_all_votes: true,
        yours: None,
        votes: true,
        again: false,
    }
}

/// A block that would follow the tip if `spoil` did not change it.
fn block(
    node: &Node,
    key: &ed25519_dalek::SigningKey,
    spoil: impl FnOnce(&mut Draft, &mut Vec<Batch>),
) -> (Owner, Arc<Block>) {
    let tip = node.tip();
    let below = node.block(tip.height).expect("readable").expect("a tip");
    let founding = node.block(0).expect("readable").expect("founded");
    let branch = kinfolio_chain::batch::Branch {
        household: node.status().household_id,
        epoch: kinfolio_chain::EpochId(node.status().household_id.0),
        number: 0,
    };
    let owner = Owner {
        device: kinfolio_chain::config::device_id(&key.verifying_key()),
        incarnation: hello(node).incarnation,
    };
    let mut history = kinfolio_chain::history::History::new();
    for height in 0..=tip.height {
        history.push(node.block(height).expect("readable").expect("there").hash());
    }
    let mut batches = vec![Batch::sign(
        key,
        branch,
        owner,
        0,
        tip.height,
        vec![Payload::Opaque(Bytes::from_static(b"hostile"))],
    )];
    let mut draft = Draft {
        height: tip.height + 1,
        prev: below.hash(),
        config_hash: founding.header().config_hash,
        config_hash_next: founding.header().config_hash,
        history_root: history.root(),
        state_root: None,
        timestamp_ms: 0,
        proposer: owner,
        next_owner: owner,
    };
    spoil(&mut draft, &mut batches);
    (owner, Arc::new(Block::build(draft, batches)))
}

fn accept(owner: Owner, block: &Arc<Block>) -> PeerMessage {
    let ballot = Ballot {
        round: 7,
        proposer: Proposer {
            device: owner.device,
            incarnation: owner.incarnation,
        },
    };
    PeerMessage::Synod(Message::Accept {
        height: block.height(),
        ballot,
        block: Arc::clone(block),
    })
}

#[test]
fn false_messages_are_rejected_with_a_reason_and_other_peers_are_served() {
    simulate(async {
        // The fourth voter never runs. The attacker has its key.
        let (household, key) = Household::found_with_silent_member(3);
        let node = household.node(0);
        node.submit(vec![Bytes::from_static(b"before")])
            .await
            .expect("acknowledged");
        let device = household.devices[0];
        let mut hostile = Stranger::dial(&key, device, household.addresses[0]).await;

        hostile.say(&PeerMessage::Tip {
            height: 0,
            hash: node.tip().hash,
        });
        hostile.refused(RefusalCode::Ungreeted).await;
        let other = Hello {
            household: kinfolio_node::HouseholdId([7; 32]),
            ..hello(&node)
        };
        hostile.say(&PeerMessage::Hello(other));
        let told = hostile.refused(RefusalCode::Household).await;
        assert!(told.contains("070707"), "{told}");
        hostile.say(&PeerMessage::Hello(hello(&node)));

        for (what, spoil) in [
            (
                "parent",
                (|draft, _| draft.prev.0[0] ^= 1) as fn(&mut Draft, &mut Vec<Batch>),
            ),
            ("root", |draft, _| draft.history_root.0[0] ^= 1),
            ("state", |draft, _| {
                draft.state_root = Some(kinfolio_chain::StateRoot([1; 32]));
            }),
            ("members", |draft, _| draft.config_hash.0[0] ^= 1),
            ("signature", |_, batches| batches[0].base = 0),
            ("no member", |_, batches| {
                batches[0].author.device = DeviceId([1; 16]);
            }),
        ] {
            let (owner, block) = block(&node, &key, spoil);
            hostile.say(&accept(owner, &block));
            let told = hostile.refused(RefusalCode::Block).await;
            assert!(told.contains("block"), "{what}: {told}");
        }
        let (_, good) = block(&node, &key, |_, _| ());
        let mut forged = good.batches()[0].clone();
        forged.first_seq = 1;
        hostile.say(&PeerMessage::Edits(vec![forged]));
        hostile.refused(RefusalCode::Edits).await;
        hostile.say(&PeerMessage::Tip {
            height: 0,
            hash: good.hash(),
        });
        hostile.refused(RefusalCode::Fork).await;
        assert!(
            node.status().counts.refused >= 9,
            "{:?}",
            node.status().counts
        );
        node.submit(vec![Bytes::from_static(b"after")])
            .await
            .expect("acknowledged");
        household.agree(2).await;
        assert_eq!(texts(&node), ["before", "after"]);
        assert!(matches!(
            node.status().standing,
            kinfolio_node::engine::VotingStatus::Good
        ));
    });
}

#[test]
fn a_flood_of_valid_messages_is_dropped_and_other_peers_are_served() {
    simulate(async {
        let (household, key) = Household::found_with_silent_member(3);
        let node = household.node(0);
        let device = household.devices[0];
        let mut hostile = Stranger::dial(&key, device, household.addresses[0]).await;
        hostile.say(&PeerMessage::Hello(hello(&node)));
        // This is the cheapest message, so that a million of them take little work.
        let nothing_new = PeerMessage::Edits(Vec::new());
        let shouted = nothing_new.encode().expect("encoded");
        for said in 1..=1_000_000_u64 {
            hostile.link.send_encoded(shouted.clone()).expect("queued");
            if said % 10_000 == 0 {
                let edit = Bytes::from(format!("while it shouts {said}"));
                node.submit(vec![edit]).await.expect("acknowledged");
                // A full outbox would end the link, so most of the messages must be received first.
                for _ in 0..8 {
                    if said < node.status().counts.dropped + 200_000 {
                        break;
                    }
                    pass(Duration::from_millis(20)).await;
                }
            }
        }
        hostile.refused(RefusalCode::Flood).await;
        until("the flood is dropped", || {
            node.status().counts.dropped >= 10_000
        })
        .await;
        household.agree(100).await;
    });
}
