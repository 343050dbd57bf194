//! What devices say to each other, as text: the protocol at work, and a change of it that nobody meant.
//!
//! Times are in milliseconds. Block #0 founds the household, the others are numbered as they appear.

use std::collections::BTreeMap;
use std::fmt::Write;

use kinfolio_chain::BlockHash;
use kinfolio_consensus::{Ballot, Message};
use kinfolio_node::engine::Event;
use kinfolio_node::{Change, DeviceId, Role};
use kinfolio_transport::{Ledger, PeerMessage};

use crate::cluster::{Cluster, MILLIS, SECONDS};

struct Transcript {
    cluster: Cluster,
    blocks: BTreeMap<BlockHash, usize>,
    text: String,
}

impl Transcript {
    /// Devices that are all within reach of each other, and have nothing left to say.
    fn of(count: u8) -> Self {
        let mut cluster = Cluster::new(count);
        let all = 0..usize::from(count);
        for (one, other) in all.clone().flat_map(|n| (0..n).map(move |m| (m, n))) {
            cluster.link(one, other);
        }
        cluster.pass(SECONDS);
        cluster.heard.clear();
        let founding = cluster.devices[0].engine.state().tip();
        Self {
            cluster,
            blocks: BTreeMap::from([(founding, 0)]),
            text: String::new(),
        }
    }

    fn note(&mut self, text: &str) {
        let _ = writeln!(self.text, "\n{text}");
    }

    fn pass(&mut self, time: u64) {
        self.cluster.pass(time);
        for (at, from, to, message) in std::mem::take(&mut self.cluster.heard) {
            let what = self.message(&message);
            let from = letter(from);
            let to = letter(to);
            let _ = writeln!(self.text, "{:>6}  {from} → {to}  {what}", at / MILLIS);
        }
    }

    fn block(&mut self, hash: BlockHash) -> String {
        let next = self.blocks.len();
        format!("#{}", self.blocks.entry(hash).or_insert(next))
    }

    fn device(&self, id: DeviceId) -> char {
        let index = self.cluster.devices.iter().position(|one| one.id == id);
        index.map_or('?', letter)
    }

    fn ballot(&self, ballot: &Ballot<Ledger>) -> String {
        format!("{}{}", ballot.round, self.device(ballot.proposer.device))
    }

    fn message(&mut self, message: &PeerMessage) -> String {
        match message {
            PeerMessage::Hello(hello) => {
                let tip = self.block(hello.tip);
                let votes = if hello.votes {
                    "votes"
                } else {
                    "does not vote"
                };
                format!("hello      tip {} {tip}, {votes}", hello.height)
            }
            PeerMessage::Synod(message) => self.agreement(message),
            PeerMessage::Edits(batches) => {
                let from = batches.iter().map(|one| self.device(one.author.device));
                format!("edits      of {}", from.collect::<String>())
            }
            PeerMessage::Tip { height, hash } => {
                format!("tip        {height} {}", self.block(*hash))
            }
            PeerMessage::Fetch { from, .. } => format!("fetch      from {from} on"),
            PeerMessage::Blocks(blocks) => {
                let blocks = blocks.iter().map(|one| self.block(one.hash()));
                format!("blocks     {}", blocks.collect::<Vec<_>>().join(" "))
            }
            PeerMessage::Refused { code, .. } => format!("refused    {code:?}"),
            PeerMessage::Contacts(_) => "contacts".to_owned(),
            PeerMessage::Condition(_) => "condition".to_owned(),
        }
    }

    fn agreement(&mut self, message: &Message<Ledger>) -> String {
        match message {
            Message::Prepare { height, ballot } => {
                format!("prepare    {height}, ballot {}", self.ballot(ballot))
            }
            Message::Promise {
                height,
                ballot,
                accepted,
            } => {
                let before = accepted.as_ref().map(|vote| self.block(vote.1.hash()));
                let before = before.map(|block| format!(", accepted {block} before"));
                let ballot = self.ballot(ballot);
                format!(
                    "promise    {height}, ballot {ballot}{}",
                    before.unwrap_or_default()
                )
            }
            Message::Accept {
                height,
                ballot,
                block,
            } => {
                let ballot = self.ballot(ballot);
                let block = self.block(block.hash());
                format!("accept     {height} {block}, ballot {ballot}")
            }
            Message::Accepted {
                height,
                ballot,
                hash,
            } => {
                let ballot = self.ballot(ballot);
                let block = self.block(*hash);
                format!("accepted   {height} {block}, ballot {ballot}")
            }
            Message::Nack {
                height, promised, ..
            } => format!("nack       {height}, promised {}", self.ballot(promised)),
            Message::Decided { height, hash } => {
                format!("decided    {height} {}", self.block(*hash))
            }
            Message::Ask { .. } => "ask        for the highest vote".to_owned(),
            Message::Seen { height, .. } => format!("seen       {height}"),
        }
    }

    /// Ends with where every device stands.
    fn finish(mut self) -> String {
        self.text.push('\n');
        for index in 0..self.cluster.devices.len() {
            let state = self.cluster.devices[index].engine.state();
            let height = state.height();
            let tip = state.tip();
            let tip = self.block(tip);
            let _ = writeln!(self.text, "{} ends at {height} {tip}", letter(index));
        }
        self.text
    }
}

fn letter(index: usize) -> char {
    char::from(b'A' + u8::try_from(index).unwrap())
}

#[test]
fn a_block() {
    let mut all = Transcript::of(3);
    all.note("B writes an edit.");
    all.cluster.write(1);
    all.pass(SECONDS);
    all.note("B writes again. The last block was C's, so C needs no prepare for the next one.");
    all.cluster.write(1);
    all.pass(SECONDS);
    insta::assert_snapshot!(all.finish());
}

#[test]
fn two_at_once() {
    let mut all = Transcript::of(3);
    all.note("C is lost. A and B write at the same moment.");
    all.cluster.cut(0, 2);
    all.cluster.cut(1, 2);
    all.cluster.write(0);
    all.cluster.write(1);
    all.pass(2 * SECONDS);
    insta::assert_snapshot!(all.finish());
}

#[test]
fn a_lost_proposer() {
    let mut all = Transcript::of(3);
    all.note("A writes.");
    all.cluster.write(0);
    all.pass(SECONDS);
    all.note("C, which may propose the next block, is lost. B writes.");
    all.cluster.cut(0, 2);
    all.cluster.cut(1, 2);
    all.cluster.write(1);
    all.pass(3 * SECONDS);
    insta::assert_snapshot!(all.finish());
}

#[test]
fn a_device_that_was_away() {
    let mut all = Transcript::of(3);
    all.note("C is away. A writes.");
    all.cluster.cut(0, 2);
    all.cluster.cut(1, 2);
    all.cluster.write(0);
    all.pass(SECONDS);
    all.note("C is back.");
    all.cluster.link(0, 2);
    all.pass(SECONDS);
    insta::assert_snapshot!(all.finish());
}

#[test]
fn a_restart() {
    let mut all = Transcript::of(3);
    all.note("A writes. Then C loses its power before it has noted that the block was decided, and starts again.");
    all.cluster.write(0);
    all.pass(SECONDS);
    all.cluster.restart(2);
    all.cluster.link(0, 2);
    all.cluster.link(1, 2);
    all.pass(SECONDS);
    insta::assert_snapshot!(all.finish());
}

#[test]
fn a_new_voter() {
    let mut all = Transcript::of(3);
    let device = all.cluster.devices[2].id;
    all.note("C gives up its vote.");
    let change = |role| Event::Change {
        ticket: 5,
        change: Change::Role { device, role },
    };
    all.cluster.take(2, change(Role::Observer));
    all.pass(SECONDS);
    all.note("C gets its vote back: old and new voters decide that block.");
    all.cluster.take(0, change(Role::Voter));
    all.pass(2 * SECONDS);
    insta::assert_snapshot!(all.finish());
}

#[test]
fn an_abandoned_branch() {
    let mut all = Transcript::of(3);
    all.note("The devices lose each other. On A a person goes on without the others.");
    for (one, other) in [(0, 1), (0, 2), (1, 2)] {
        all.cluster.cut(one, other);
    }
    all.cluster.recover(0);
    all.pass(4 * SECONDS);
    all.note("B is back, has no majority, and follows A.");
    all.cluster.link(0, 1);
    all.pass(10 * SECONDS);
    insta::assert_snapshot!(all.finish());
}
