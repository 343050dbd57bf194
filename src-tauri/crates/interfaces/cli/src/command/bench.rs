//! `kinfolio bench ledger`: measures the ledger. It starts several node processes on this machine, each with its own
//! disk folder. Clients write random strings to random nodes as fast as they can. Afterwards, all chains must be
//! equal and contain every string once.

#![allow(clippy::disallowed_methods, reason = "a benchmark measures real time")]

mod cluster;
mod load;
mod node;

use std::collections::BTreeSet;
use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;

use kinfolio_library::node::{Block, Node, Payload};
use serde::Serialize;

use crate::failure::Result;
use crate::output::{Output, counted};
use clap::{Args, Subcommand};
use cluster::Cluster;
use load::Load;
use std::net::SocketAddr;

#[derive(Debug, Subcommand)]
pub(crate) enum Bench {
    /// Write random strings to several node processes on this machine, then compare their chains
    Ledger(BenchLedgerArgs),
    /// Run one node of this benchmark
    #[command(hide = true)]
    Node(BenchNodeArgs),
}

#[derive(Debug, Args)]
pub(crate) struct BenchLedgerArgs {
    /// Node processes to start, each with its own disk folder under TMPDIR
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u8).range(1..=15))]
    pub(crate) nodes: u8,
    /// Strings to write, each to a random node
    #[arg(long, value_name = "E", default_value_t = 10_000, value_parser = clap::value_parser!(u64).range(1..))]
    pub(crate) entries: u64,
    /// Size of each string in bytes
    #[arg(long, value_name = "BYTES", default_value_t = 128, value_parser = clap::value_parser!(u32).range(16..=65_536))]
    pub(crate) size: u32,
    /// Clients, each with one string in flight
    #[arg(long, value_name = "C", default_value_t = 64, value_parser = clap::value_parser!(u32).range(1..=4096))]
    pub(crate) clients: u32,
    /// Then leave the nodes idle for this long and measure their CPU use
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub(crate) idle_seconds: u64,
    /// Kill one node when half of the strings are written, and restart it
    #[arg(long)]
    pub(crate) kill_one: bool,
}

#[derive(Debug, Args)]
pub(crate) struct BenchNodeArgs {
    /// Address to listen on
    #[arg(long, value_name = "ADDR")]
    pub(crate) peer: SocketAddr,
    /// Another node, as DEVICE=ADDR; may be repeated
    #[arg(long = "other", value_name = "DEVICE=ADDR")]
    pub(crate) others: Vec<String>,
}
pub(crate) use node::node;

/// Time limit for the nodes to agree after the last string.
const AGREE: Duration = Duration::from_secs(60);

/// Results of the benchmark.
#[derive(Serialize)]
struct Measured {
    nodes: u8,
    entries: u64,
    size: u32,
    clients: u32,
    ops_per_s: f64,
    p50_ms: f64,
    p99_ms: f64,
    max_ms: f64,
    blocks: u64,
    height: u64,
    tip: String,
    chains_equal: bool,
    seconds: f64,
    /// Number of ballots that all nodes started.
    ballots: u64,
    /// How many of these ballots met a higher one.
    duels: u64,
    ballots_per_block: f64,
    /// Longest time without any acknowledgement. If a node was killed, this is the length of the outage.
    gap_ms: f64,
    /// Highest memory use of any node.
    rss_bytes_max: u64,
    fdatasync_p50_ms: f64,
    /// CPU use of the busiest node while idle, in percent of one core.
    idle_cpu_percent: Option<f64>,
}

pub(crate) async fn ledger(args: &BenchLedgerArgs, output: &Output) -> Result<ExitCode> {
    let fdatasync_p50_ms = cluster::fdatasync_p50_ms()?;
    let mut cluster = Cluster::start(args.nodes).await?;
    let load = Load::run(args, &mut cluster).await?;
    let states = cluster.agree(AGREE).await?;
    let idle_cpu_percent = match args.idle_seconds {
        0 => None,
        seconds => Some(
            cluster
                .idle_cpu_percent(Duration::from_secs(seconds))
                .await?,
        ),
    };
    let folders = cluster.stop().await?;
    let equal = chains_equal(&folders.roots(), &load)?;
    let state = &states[0];
    let ballots = states.iter().map(|one| one.ballots).sum();
    let measured = Measured {
        nodes: args.nodes,
        entries: args.entries,
        size: args.size,
        clients: args.clients,
        ops_per_s: args.entries as f64 / load.seconds,
        p50_ms: load.percentile_ms(50.0),
        p99_ms: load.percentile_ms(99.0),
        max_ms: load.percentile_ms(100.0),
        blocks: state.height,
        height: state.height,
        tip: state.tip.clone(),
        chains_equal: equal,
        seconds: load.seconds,
        ballots,
        duels: states.iter().map(|one| one.duels).sum(),
        ballots_per_block: ballots as f64 / state.height.max(1) as f64,
        gap_ms: load.gap_ms,
        rss_bytes_max: states.iter().map(|one| one.rss_bytes).max().unwrap_or(0),
        fdatasync_p50_ms,
        idle_cpu_percent,
    };
    output.print(&measured, text)?;
    Ok(if equal {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}

fn text(measured: &Measured) -> String {
    let Measured {
        ops_per_s,
        p50_ms,
        p99_ms,
        seconds,
        gap_ms,
        ballots_per_block,
        fdatasync_p50_ms,
        ..
    } = measured;
    let equal = if measured.chains_equal {
        "all chains are equal and contain every string once"
    } else {
        "THE CHAINS DIFFER, or strings are missing or duplicated"
    };
    format!(
        "{} by {} to {}: {ops_per_s:.0}/s in {seconds:.2} s, p50 {p50_ms:.2} ms, p99 {p99_ms:.2} ms, \
         longest gap {gap_ms:.1} ms\n\
         {}, {ballots_per_block:.2} ballots a block, {}, fdatasync p50 {fdatasync_p50_ms:.2} ms\n\
         {equal}: tip {}\n",
        counted(measured.entries, "string", "strings"),
        counted(measured.clients.into(), "client", "clients"),
        counted(measured.nodes.into(), "node", "nodes"),
        counted(measured.blocks, "block", "blocks"),
        counted(measured.duels, "duel", "duels"),
        measured.tip,
    )
}

/// Whether the ledgers in `roots` contain the same blocks, and every acknowledged string once.
fn chains_equal(roots: &[&Path], load: &Load) -> Result<bool> {
    let mut tips = Vec::new();
    for root in roots {
        let node = Node::open(root)?;
        tips.push(node.tip());
        let mut unseen = load.acknowledged.clone();
        let mut unknown = load.unknown.clone();
        for height in 0..=node.tip().height {
            let Some(block) = node.block(height)? else {
                return Ok(false);
            };
            if !take_out(&block, &mut unseen, &mut unknown) {
                return Ok(false);
            }
        }
        if !unseen.is_empty() {
            return Ok(false);
        }
    }
    Ok(tips.windows(2).all(|pair| pair[0] == pair[1]))
}

/// Removes the strings of a block from those still expected. Returns false if a string is a duplicate or was never
/// written.
fn take_out(
    block: &Block,
    unseen: &mut BTreeSet<Vec<u8>>,
    unknown: &mut BTreeSet<Vec<u8>>,
) -> bool {
    block.edits().all(|edit| match &edit.payload {
        Payload::Opaque(bytes) => unseen.remove(bytes.as_ref()) || unknown.remove(bytes.as_ref()),
        Payload::Founding(_)
        | Payload::Membership(_)
        | Payload::Task(_)
        | Payload::Epoch(_)
        | Payload::Newer { .. } => true,
    })
}
