//! Complete nodes of one household in this process, with real files and TLS. In a simulated test their connections stay
//! in memory, and in a system test they use loopback.

use std::collections::BTreeSet;
use std::net::{SocketAddr, TcpListener};
use std::path::PathBuf;
use std::time::Duration;

use bytes::Bytes;
use ed25519_dalek::SigningKey;
use harness::tools::free_address;
use kinfolio_node::{DeviceId, Founder, NetworkOptions, Node, NodeError, Payload};
use tokio::time::Instant;

use crate::simulation::{TIMEOUT, pass, until, wait_for_release};

pub(crate) struct Household {
    _folder: tempfile::TempDir,
    pub(crate) roots: Vec<PathBuf>,
    pub(crate) devices: Vec<DeviceId>,
    pub(crate) addresses: Vec<SocketAddr>,
    pub(crate) nodes: Vec<Option<Node>>,
    /// Where it is recorded which folders ran last. `None`: nowhere.
    folder_marks: Option<PathBuf>,
}

impl Household {
    /// A household of `size` running devices.
    pub(crate) fn found(size: usize) -> Self {
        Self::found_and_start(size, size, false)
    }

    /// The same, with marks outside the libraries that show which folder ran last.
    pub(crate) fn found_with_folder_marks(size: usize) -> Self {
        Self::found_and_start(size, size, true)
    }

    /// A household in which all devices run except the last one. Returns the key of that one.
    pub(crate) fn found_with_silent_member(running: usize) -> (Self, SigningKey) {
        let household = Self::found_and_start(running + 1, running, false);
        let path = household.roots[running].join("identity/device.key");
        let text = std::fs::read_to_string(path).expect("a key");
        let mut bytes = [0; 32];
        hex::decode_to_slice(text.trim(), &mut bytes).expect("a key");
        (household, SigningKey::from_bytes(&bytes))
    }

    fn found_and_start(size: usize, running: usize, minds: bool) -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let roots: Vec<_> = (0..size)
            .map(|n| folder.path().join(n.to_string()))
            .collect();
        for root in &roots {
            std::fs::create_dir(root).expect("made");
        }
        let founder = Founder {
            household: "Loopback".into(),
            device: "PC".into(),
        };
        let others: Vec<_> = roots[1..].iter().map(PathBuf::as_path).collect();
        founder.found_together(&roots[0], &others).expect("founded");
        let listeners: Vec<_> = roots
            .iter()
            .map(|_| TcpListener::bind(free_address()).expect("bound"))
            .collect();
        let addresses = listeners.iter().map(|one| one.local_addr().expect("bound"));
        let addresses: Vec<_> = addresses.collect();
        let nodes: Vec<_> = roots
            .iter()
            .map(|root| kinfolio_node::device(root).expect("an identity"))
            .collect();
        let mut household = Self {
            folder_marks: minds.then(|| folder.path().join("outside")),
            _folder: folder,
            roots,
            devices: nodes,
            addresses,
            nodes: vec![None; size],
        };

        for (n, listener) in listeners.into_iter().enumerate().take(running) {
            household.start_on(n, listener);
        }
        household
    }

    pub(crate) fn start(&mut self, n: usize) {
        self.start_on(
            n,
            TcpListener::bind(self.addresses[n]).expect("a closed node has released its port"),
        );
    }

    fn start_on(&mut self, n: usize, listener: TcpListener) {
        let peers = (0..self.roots.len())
            .filter(|&other| other != n)
            .map(|other| (self.devices[other], vec![self.addresses[other]]));
        let options = NetworkOptions {
            listener: Some(listener),
            peers: peers.collect(),
            folder_marks: self.folder_marks.clone(),
            ..NetworkOptions::default()
        };
        self.nodes[n] = Some(Node::open_with(&self.roots[n], options).expect("opened"));
    }

    /// Closes a device with a clean exit.
    pub(crate) async fn close(&mut self, n: usize) {
        let node = self.nodes[n].take().expect("is running");
        node.close().await.expect("closed");
        wait_for_release(self.addresses[n]).await;
    }

    /// Number of edits in a device's chain.
    pub(crate) fn edits(&self, n: usize) -> usize {
        texts(&self.node(n)).len()
    }

    pub(crate) fn node(&self, n: usize) -> Node {
        self.nodes[n].clone().expect("is running")
    }

    /// Waits until all running devices have the same tip, with this number of edits. Returns their texts.
    pub(crate) async fn agree(&self, edits: usize) -> Vec<String> {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            pass(Duration::from_millis(20)).await;
            let running: Vec<_> = self.nodes.iter().flatten().collect();
            let tips: BTreeSet<_> = running
                .iter()
                .map(|node| (node.tip().height, node.tip().hash))
                .collect();
            // A device that is being repaired cannot read all of its blocks.
            let texts = try_texts(running[0]).unwrap_or_default();
            if tips.len() == 1 && texts.len() == edits {
                return texts;
            }
            assert!(
                Instant::now() < deadline,
                "{} tips, {} of {edits} edits: {:#?}",
                tips.len(),
                texts.len(),
                running.iter().map(|node| node.status()).collect::<Vec<_>>()
            );
        }
    }
}

pub(crate) fn texts(node: &Node) -> Vec<String> {
    try_texts(node).expect("readable")
}

fn try_texts(node: &Node) -> Result<Vec<String>, NodeError> {
    let blocks = node.blocks(0, usize::MAX)?;
    let edits = blocks
        .iter()
        .flat_map(|block| block.edits().collect::<Vec<_>>());
    let texts = edits.filter_map(|edit| match edit.payload {
        // A device that is being repaired writes these to extend the chain.
        Payload::Opaque(bytes) if bytes.is_empty() => None,
        Payload::Opaque(bytes) => Some(String::from_utf8_lossy(&bytes).into_owned()),
        Payload::Founding(_)
        | Payload::Membership(_)
        | Payload::Task(_)
        | Payload::Epoch(_)
        | Payload::Newer { .. } => None,
    });
    Ok(texts.collect())
}

/// Writes `count` strings through each node, `clients` at the same time.
pub(crate) async fn write(household: &Household, count: usize, clients: usize) -> usize {
    let size = household.nodes.len();
    let mut writers = tokio::task::JoinSet::new();
    for client in 0..clients {
        for n in 0..size {
            let node = household.node(n);
            writers.spawn(async move {
                for k in (client..count).step_by(clients) {
                    let text = format!("{n}-{k}");
                    let receipt = node.submit(vec![Bytes::from(text)]).await;
                    receipt.expect("acknowledged");
                }
            });
        }
    }
    writers.join_all().await;
    for n in 0..size {
        wait_for_commits(&household.node(n)).await;
    }
    size * count
}

/// Writes a string, and waits until it is committed.
pub(crate) async fn commit(node: &Node, text: &str) {
    let receipt = node.submit(vec![Bytes::from(text.to_owned())]).await;
    receipt.expect("acknowledged");
    wait_for_commits(node).await;
}

/// A receipt says "pending" if the votes took over a second.
pub(crate) async fn wait_for_commits(node: &Node) {
    until("nothing is pending", || node.status().pending == 0).await;
}
