//! A key-value store on three nodes, none of which leads: `cargo run -p kinfolio-node --example key_value`.
//!
//! - `Founder::found_together` gives each folder a key and the first block, which names all members. Nodes on other
//!   machines join through `Node::invite`.
//! - `Node::open_with` listens, dials the others over TLS, and fetches the blocks that the node lacks.
//! - `Node::submit` works on any node. If the receipt has a height, a majority has the block on disk. Otherwise the
//!   write is pending: it is durable on this node, and enters a block exactly once when there is a majority.
//! - `Node::wait_until_current` needs a majority. The blocks up to the height that it returns contain every write that
//!   was committed before the call.
//!
//! An application's state is the result of applying the blocks in order, so it must depend on nothing else. Here the
//! last write of a key wins, and the state is rebuilt at each start. Kinfolio itself keeps its state in a database,
//! shows pending edits at once, and reads without asking the others.
//!
//! A payload has at most 1 MiB. Larger data stays outside the chain: an application serves it through the trait
//! `Files`, and other members get it with `Node::fetch`. `docs/internals/ledger.md` explains how nodes agree.

#![allow(clippy::disallowed_methods, reason = "it runs on the real system")]
#![allow(clippy::print_stdout, reason = "the result goes to the terminal")]

use std::collections::BTreeMap;
use std::net::{SocketAddr, TcpListener};
use std::path::Path;

use kinfolio_chain::Payload;
use kinfolio_node::{DeviceId, Founder, NetworkOptions, Node};

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

/// One replica. Its state is what the blocks result in.
struct Store {
    node: Node,
    values: BTreeMap<String, String>,
    next_block: u64,
}

impl Store {
    fn open(folder: &Path, listener: TcpListener, all: &[(DeviceId, SocketAddr)]) -> Result<Self> {
        let here = listener.local_addr()?;
        let others = all.iter().filter(|(_, address)| *address != here);
        let options = NetworkOptions {
            listener: Some(listener),
            peers: others
                .map(|&(device, address)| (device, vec![address]))
                .collect(),
            ..NetworkOptions::default()
        };
        Ok(Self {
            node: Node::open_with(folder, options)?,
            values: BTreeMap::new(),
            next_block: 0,
        })
    }

    /// Returns when a majority has the write on disk.
    async fn put(&self, key: &str, value: &str) -> Result<()> {
        let receipt = self
            .node
            .submit(vec![format!("{key}={value}").into()])
            .await?;
        if receipt.height.is_none() {
            // It is durable here, and enters a block as soon as there is a majority.
            self.node
                .watch_pending()
                .wait_for(|batches| *batches == 0)
                .await?;
        }
        Ok(())
    }

    /// Sees every write that was complete on any node before this call.
    async fn get(&mut self, key: &str) -> Result<Option<&str>> {
        let height = self.node.wait_until_current().await?;
        while self.next_block <= height {
            let block = self
                .node
                .block(self.next_block)?
                .ok_or("a block is missing")?;
            for edit in block.edits() {
                if let Payload::Opaque(bytes) = &edit.payload
                    && let Some((key, value)) = str::from_utf8(bytes)?.split_once('=')
                {
                    self.values.insert(key.to_owned(), value.to_owned());
                }
            }
            self.next_block += 1;
        }
        Ok(self.values.get(key).map(String::as_str))
    }
}

#[tokio::main]
async fn main() -> Result<()> {
    let folders = [
        tempfile::tempdir()?,
        tempfile::tempdir()?,
        tempfile::tempdir()?,
    ];
    let folders = folders.each_ref().map(tempfile::TempDir::path);
    let founder = Founder {
        household: "Example".into(),
        device: "Node".into(),
    };
    founder.found_together(folders[0], &folders[1..])?;
    let (mut all, mut listeners) = (Vec::new(), Vec::new());
    for folder in folders {
        let (node, listener) = (Node::open(folder)?, TcpListener::bind("127.0.0.1:0")?);
        all.push((node.status().device.id, listener.local_addr()?));
        listeners.push(listener);
        node.close().await?;
    }
    let open = |n: usize| Store::open(folders[n], listeners[n].try_clone()?, &all);
    let (mut a, mut b, c) = (open(0)?, open(1)?, open(2)?);

    tokio::try_join!(a.put("colour", "red"), b.put("colour", "blue"))?;
    assert_eq!(a.get("colour").await?, b.get("colour").await?);
    println!(
        "Two nodes wrote at once, and both read {:?}.",
        a.get("colour").await?
    );

    c.node.close().await?;
    b.put("colour", "green").await?;
    assert_eq!(open(2)?.get("colour").await?, Some("green"));
    println!("The third node was off during a write, and has caught up.");
    Ok(())
}

#[test]
fn the_example_runs() -> Result<()> {
    main()
}
