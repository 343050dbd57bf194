//! One node of a benchmark: the ledger node that every device runs, without a library. It prints its address to
//! stdout, and its state for every line on stdin. It ends when stdin closes, so that it never outlives its parent
//! process.

use std::path::Path;
use std::process::ExitCode;

use kinfolio_library::node::{DeviceId, NetworkOptions, Node};
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};

use crate::command::bench::BenchNodeArgs;
use crate::failure::{Failure, Result};

/// State of a node.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct State {
    pub(super) device: String,
    pub(super) height: u64,
    pub(super) tip: String,
    /// Its edits that are in no block yet.
    pub(super) pending: u64,
    pub(super) quorum: bool,
    pub(super) reachable: usize,
    pub(super) ballots: u64,
    pub(super) duels: u64,
    pub(super) rss_bytes: u64,
    /// CPU time of this process so far.
    pub(super) cpu_ms: u64,
}

pub(crate) async fn node(root: &Path, args: BenchNodeArgs) -> Result<ExitCode> {
    let mut lines = BufReader::new(tokio::io::stdin()).lines();
    // The token is not an argument, because every process can read those.
    let token = lines.next_line().await.map_err(Failure::Print)?;
    let listener = std::net::TcpListener::bind(args.peer);
    let listener = listener.map_err(|source| Failure::CannotListen {
        address: args.peer.to_string(),
        option: "--peer",
        source,
    })?;
    let peers: Result<_, _> = args.others.iter().map(|text| other(text)).collect();
    let options = NetworkOptions {
        listener: Some(listener),
        peers: peers?,
        token: token
            .as_deref()
            .map(kinfolio_library::node::EntryToken::new),
        ..NetworkOptions::default()
    };
    let node = Node::open_with(root, options)?;
    let mut out = tokio::io::stdout();
    loop {
        let mut text = serde_json::to_string(&state(&node)).unwrap_or_default();
        text.push('\n');
        let said = out.write_all(text.as_bytes()).await;
        if said.is_err() || out.flush().await.is_err() {
            break;
        }
        match lines.next_line().await {
            Ok(Some(_)) => {}
            Ok(None) | Err(_) => break,
        }
    }
    node.close().await?;
    Ok(ExitCode::SUCCESS)
}

fn state(node: &Node) -> State {
    let status = node.status();
    State {
        device: status.device.id.to_string(),
        height: status.tip.height,
        tip: status.tip.hash.to_string(),
        pending: status.pending,
        quorum: status.quorum,
        reachable: status.members.iter().filter(|one| one.reachable).count(),
        ballots: status.counts.ballots,
        duels: status.counts.duels,
        rss_bytes: rss_bytes(),
        cpu_ms: cpu_ms(),
    }
}

/// Resident memory of this process; 0 if the system does not report it.
fn rss_bytes() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"));
    let kib = line.and_then(|line| line.trim().trim_end_matches(" kB").parse::<u64>().ok());
    kib.unwrap_or(0) * 1024
}

/// CPU time of this process; 0 if the system does not report it.
fn cpu_ms() -> u64 {
    // The first number is the CPU time in nanoseconds.
    let tasks = std::fs::read_dir("/proc/self/task").into_iter().flatten();
    let spent = tasks.flatten().filter_map(|task| {
        let text = std::fs::read_to_string(task.path().join("schedstat")).ok()?;
        text.split_whitespace().next()?.parse::<u64>().ok()
    });
    spent.sum::<u64>() / 1_000_000
}

fn other(text: &str) -> Result<(DeviceId, Vec<std::net::SocketAddr>)> {
    let parsed = text
        .split_once('=')
        .and_then(|(device, address)| Some((device.parse().ok()?, vec![address.parse().ok()?])));
    parsed.ok_or_else(|| Failure::Bench(format!("“{text}” is not DEVICE=ADDR")))
}
