//! The clients of a benchmark. Each writes a random string to a random node, waits for the acknowledgement, and
//! writes the next. All clients share one stream to each node.

use std::collections::{BTreeMap, BTreeSet};
use std::iter::repeat_with;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use fastrand::Rng;
use kinfolio_library::node::{Entry, EntryClient, EntryReceipts, EntrySender};
use tokio::sync::{Mutex, mpsc, oneshot};

use super::cluster::Cluster;
use crate::command::bench::BenchLedgerArgs;
use crate::failure::{Failure, Result};

/// How long a client retries a string that no node acknowledges.
const ANSWER: Duration = Duration::from_secs(30);

/// Results of the load.
pub(super) struct Load {
    pub(super) seconds: f64,
    /// Longest time without any acknowledgement.
    pub(super) gap_ms: f64,
    /// Acknowledged strings. Each must be in the chain exactly once.
    pub(super) acknowledged: BTreeSet<Vec<u8>>,
    /// Strings in flight when a node died. Each may be in the chain, at most once.
    pub(super) unknown: BTreeSet<Vec<u8>>,
    latencies: Vec<Duration>,
}

/// One acknowledgement.
struct Done {
    payload: Vec<u8>,
    at: Instant,
    took: Duration,
}

impl Load {
    pub(super) async fn run(args: &BenchLedgerArgs, cluster: &mut Cluster) -> Result<Self> {
        let mut connections = Vec::new();
        for n in 0..cluster.size() {
            connections.push(Arc::new(NodeConnection::open(cluster, n).await?));
        }
        let left = Arc::new(AtomicU64::new(args.entries));
        let (done, mut dones) = mpsc::unbounded_channel();
        let began = Instant::now();
        for client in 0..args.clients {
            let connections = connections.clone();
            let left = Arc::clone(&left);
            let done = done.clone();
            let size = args.size as usize;
            tokio::spawn(async move {
                let mut chance = Rng::with_seed(client.into());
                while take_one(&left) {
                    let one = write_one(&connections, &mut chance, size).await;
                    if done.send(one).is_err() {
                        return;
                    }
                }
            });
        }
        drop(done);
        let mut all = Vec::new();
        let mut unknown = BTreeSet::new();
        let mut killed = !args.kill_one;
        while let Some(one) = dones.recv().await {
            let (one, without_answer) = one?;
            all.push(one);
            unknown.extend(without_answer);
            if !killed && all.len() as u64 * 2 >= args.entries {
                killed = true;
                let victim = Rng::with_seed(args.entries).usize(..cluster.size());
                connections[victim].close().await;
                cluster.kill(victim).await?;
                cluster.launch(victim).await?;
                connections[victim].reopen(cluster, victim).await?;
            }
        }
        Ok(Self::of(all, unknown, began))
    }

    fn of(mut all: Vec<Done>, unknown: BTreeSet<Vec<u8>>, began: Instant) -> Self {
        all.sort_by_key(|one| one.at);
        let ended = all.last().map_or(began, |one| one.at);
        let gaps = all.windows(2).map(|pair| pair[1].at - pair[0].at);
        let gap = gaps.max().unwrap_or_default();
        let mut latencies: Vec<_> = all.iter().map(|one| one.took).collect();
        latencies.sort();
        Self {
            seconds: (ended - began).as_secs_f64(),
            gap_ms: gap.as_secs_f64() * 1e3,
            acknowledged: all.into_iter().map(|one| one.payload).collect(),
            unknown,
            latencies,
        }
    }

    pub(super) fn percentile_ms(&self, percent: f64) -> f64 {
        let Some(last) = self.latencies.len().checked_sub(1) else {
            return 0.0;
        };
        let place = (last as f64 * percent / 100.0).round() as usize;
        self.latencies[place.min(last)].as_secs_f64() * 1e3
    }
}

/// Writes strings, each to a random node, until one is acknowledged. Also returns those that got no answer because
/// their node died.
async fn write_one(
    connections: &[Arc<NodeConnection>],
    chance: &mut Rng,
    size: usize,
) -> Result<(Done, Vec<Vec<u8>>)> {
    let mut unknown = Vec::new();
    let first = Instant::now();
    loop {
        let text: String = repeat_with(|| chance.alphanumeric()).take(size).collect();
        let payload = text.into_bytes();
        let began = Instant::now();
        let outcome = connections[chance.usize(..connections.len())]
            .write(&payload)
            .await;
        let at = Instant::now();
        match outcome {
            Ok(()) => {
                let took = at - began;
                return Ok((Done { payload, at, took }, unknown));
            }
            Err(reason) if at - first > ANSWER => return Err(Failure::Bench(reason)),
            Err(_) => {
                unknown.push(payload);
                tokio::time::sleep(Duration::from_millis(1)).await;
            }
        }
    }
}

/// Claims one of the strings that are left to write.
fn take_one(left: &AtomicU64) -> bool {
    left.fetch_update(Ordering::Relaxed, Ordering::Relaxed, |left| {
        left.checked_sub(1)
    })
    .is_ok()
}

/// Waiting clients, by the number of their string.
type Waiting = Arc<std::sync::Mutex<BTreeMap<u64, oneshot::Sender<Result<(), String>>>>>;

/// The connection to one node.
struct NodeConnection {
    sender: Mutex<Option<EntrySender>>,
    waiting: Waiting,
    next: AtomicU64,
}

impl NodeConnection {
    async fn open(cluster: &Cluster, n: usize) -> Result<Self> {
        let lane = Self {
            sender: Mutex::new(None),
            waiting: Arc::default(),
            next: AtomicU64::new(0),
        };
        lane.reopen(cluster, n).await?;
        Ok(lane)
    }

    async fn reopen(&self, cluster: &Cluster, n: usize) -> Result<()> {
        let (address, device) = cluster.endpoint(n);
        let failed = |what: String| Failure::Bench(format!("node {n} accepts no entries: {what}"));
        let device = device
            .parse()
            .map_err(|_| failed("its device id is not valid".to_owned()))?;
        let client = EntryClient::connect(address, device, cluster.token()).await;
        let client = client.map_err(|error| failed(error.to_string()))?;
        let (sender, receipts) = client
            .open()
            .await
            .map_err(|error| failed(error.to_string()))?;
        tokio::spawn(answer(receipts, Arc::clone(&self.waiting)));
        *self.sender.lock().await = Some(sender);
        Ok(())
    }

    async fn close(&self) {
        *self.sender.lock().await = None;
    }

    /// Writes a string. Returns once it is acknowledged, or the reason why its outcome is unknown.
    async fn write(&self, payload: &[u8]) -> Result<(), String> {
        let sender = self.sender.lock().await.clone();
        let sender = sender.ok_or("the node is down")?;
        let id = self.next.fetch_add(1, Ordering::Relaxed);
        let (reply, answer) = oneshot::channel();
        if let Ok(mut waiting) = self.waiting.lock() {
            waiting.insert(id, reply);
        }
        let entry = Entry {
            id,
            payload: payload.to_vec().into(),
        };
        sender
            .send(entry)
            .await
            .map_err(|error| error.to_string())?;
        answer
            .await
            .map_err(|_| "the node disconnected".to_owned())?
    }
}

/// Passes each receipt to the client that waits for it. When the stream ends, all waiting clients are notified.
async fn answer(mut receipts: EntryReceipts, waiting: Waiting) {
    while let Ok(Some((id, outcome))) = receipts.next().await {
        let reply = waiting
            .lock()
            .ok()
            .and_then(|mut waiting| waiting.remove(&id));
        let outcome = match outcome {
            Ok(_) => Ok(()),
            Err(refused) => Err(refused.to_string()),
        };
        if let Some(reply) = reply {
            // The client may have stopped waiting.
            drop(reply.send(outcome));
        }
    }
    if let Ok(mut waiting) = waiting.lock() {
        waiting.clear();
    }
}
