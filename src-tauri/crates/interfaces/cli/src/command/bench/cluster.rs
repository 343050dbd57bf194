//! The node processes of a benchmark, and their folders.

use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, Instant};

use kinfolio_common::platform;
use kinfolio_library::node::{Founder, Node};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader, Lines};
use tokio::process::{Child, ChildStdin, ChildStdout, Command};

use super::node::State;
use crate::failure::{Failure, Result};

/// Time limit for the nodes to connect to each other.
const START: Duration = Duration::from_secs(60);

/// Folders that are deleted on drop.
pub(super) struct Folders {
    _all: tempfile::TempDir,
    roots: Vec<PathBuf>,
}

impl Folders {
    pub(super) fn roots(&self) -> Vec<&Path> {
        self.roots.iter().map(PathBuf::as_path).collect()
    }
}

/// Running nodes.
pub(super) struct Cluster {
    folders: Folders,
    members: Vec<Member>,
    token: String,
}

struct Member {
    device: String,
    address: SocketAddr,
    process: Option<Process>,
}

struct Process {
    child: Child,
    stdin: ChildStdin,
    stdout: Lines<BufReader<ChildStdout>>,
}

impl Cluster {
    /// Creates a household of `size` devices and starts them. Returns once all can reach each other.
    pub(super) async fn start(size: u8) -> Result<Self> {
        let folder = tempfile::Builder::new().prefix("kinfolio-bench-").tempdir();
        let folder =
            folder.map_err(|source| io("create a folder in", &std::env::temp_dir(), source))?;
        let roots: Vec<_> = (1..=size)
            .map(|n| folder.path().join(n.to_string()))
            .collect();
        for root in &roots {
            std::fs::create_dir(root).map_err(|source| io("create", root, source))?;
        }
        let founder = Founder {
            household: "Measurement".to_owned(),
            device: "Node".to_owned(),
        };
        let others: Vec<_> = roots[1..].iter().map(PathBuf::as_path).collect();
        founder.found_together(&roots[0], &others)?;
        let mut members = Vec::new();
        for (root, address) in roots.iter().zip(free_addresses(roots.len())?) {
            let node = Node::open(root)?;
            let device = node.status().device.id.to_string();
            node.close().await?;
            members.push(Member {
                device,
                address,
                process: None,
            });
        }
        let mut cluster = Self {
            folders: Folders {
                _all: folder,
                roots,
            },
            members,
            token: hex::encode(kinfolio_environment::random::<16>()),
        };
        for n in 0..cluster.members.len() {
            cluster.launch(n).await?;
        }
        let all = cluster.members.len();
        cluster
            .wait(START, "connected to each other", |states| {
                states.iter().all(|one| one.reachable == all)
            })
            .await?;
        Ok(cluster)
    }

    pub(super) fn size(&self) -> usize {
        self.members.len()
    }

    pub(super) fn token(&self) -> &str {
        &self.token
    }

    /// The address where a node accepts entries, and its device id.
    pub(super) fn endpoint(&self, n: usize) -> (SocketAddr, &str) {
        (self.members[n].address, &self.members[n].device)
    }

    /// Starts node `n` and waits until it serves requests.
    pub(super) async fn launch(&mut self, n: usize) -> Result<()> {
        let program = std::env::current_exe().map_err(Failure::Runtime)?;
        let mut command = Command::new(program);
        command.arg("bench").arg("node");
        command.arg("--data").arg(&self.folders.roots[n]);
        command
            .arg("--peer")
            .arg(self.members[n].address.to_string());
        for (other, member) in self.members.iter().enumerate() {
            if other != n {
                let other = format!("{}={}", member.device, member.address);
                command.arg("--other").arg(other);
            }
        }
        command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .kill_on_drop(true);
        let mut child = command.spawn().map_err(Failure::Runtime)?;
        let (Some(stdin), Some(stdout)) = (child.stdin.take(), child.stdout.take()) else {
            return Err(gone(n));
        };
        let mut process = Process {
            child,
            stdin,
            stdout: BufReader::new(stdout).lines(),
        };
        let token = format!("{}\n", self.token);
        process
            .stdin
            .write_all(token.as_bytes())
            .await
            .map_err(|_| gone(n))?;
        process.hears(n).await?;
        self.members[n].process = Some(process);
        Ok(())
    }

    /// Kills node `n` as a power cut would.
    pub(super) async fn kill(&mut self, n: usize) -> Result<()> {
        let mut process = self.members[n].process.take().ok_or_else(|| gone(n))?;
        process.child.kill().await.map_err(Failure::Runtime)
    }

    /// The state of every node.
    pub(super) async fn states(&mut self) -> Result<Vec<State>> {
        let mut states = Vec::new();
        for (n, member) in self.members.iter_mut().enumerate() {
            let process = member.process.as_mut().ok_or_else(|| gone(n))?;
            process.stdin.write_all(b"\n").await.map_err(|_| gone(n))?;
            states.push(process.hears(n).await?);
        }
        Ok(states)
    }

    /// Waits until all chains end in the same block, and no edit waits for a further one.
    pub(super) async fn agree(&mut self, within: Duration) -> Result<Vec<State>> {
        let equal = |states: &[State]| {
            states
                .iter()
                .all(|one| one.pending == 0 && one.tip == states[0].tip)
        };
        self.wait(within, "reached the same tip", equal).await
    }

    /// CPU use of the busiest node while idle, in percent of one core.
    pub(super) async fn idle_cpu_percent(&mut self, lasts: Duration) -> Result<f64> {
        // The threads that synced the disk end after ten idle seconds, and their time leaves the sum with them.
        tokio::time::sleep(Duration::from_secs(12)).await;
        let before = self.states().await?;
        tokio::time::sleep(lasts).await;
        let after = self.states().await?;
        let spent = after
            .iter()
            .zip(&before)
            .map(|(now, then)| now.cpu_ms.saturating_sub(then.cpu_ms));
        Ok(spent.max().unwrap_or(0) as f64 / lasts.as_secs_f64() / 10.0)
    }

    /// Stops all nodes cleanly and keeps their folders.
    pub(super) async fn stop(self) -> Result<Folders> {
        for (n, member) in self.members.into_iter().enumerate() {
            let Process {
                mut child, stdin, ..
            } = member.process.ok_or_else(|| gone(n))?;
            drop(stdin);
            let ended = child.wait().await.map_err(Failure::Runtime)?;
            if !ended.success() {
                return Err(Failure::Bench(format!("node {n} ended with {ended}")));
            }
        }
        Ok(self.folders)
    }

    async fn wait(
        &mut self,
        within: Duration,
        what: &str,
        done: impl Fn(&[State]) -> bool,
    ) -> Result<Vec<State>> {
        let deadline = Instant::now() + within;
        loop {
            let states = self.states().await?;
            if done(&states) {
                return Ok(states);
            }
            if Instant::now() > deadline {
                return Err(Failure::Bench(format!(
                    "the nodes have not {what} within {within:?}: {states:?}"
                )));
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    }
}

impl Process {
    async fn hears(&mut self, n: usize) -> Result<State> {
        let line = self.stdout.next_line().await.ok().flatten();
        let state = line.and_then(|line| serde_json::from_str(&line).ok());
        state.ok_or_else(|| gone(n))
    }
}

/// Ports that were free a moment ago.
fn free_addresses(count: usize) -> Result<Vec<SocketAddr>> {
    let bound: Result<Vec<_>, _> = (0..count)
        .map(|_| TcpListener::bind("127.0.0.1:0"))
        .collect();
    let bound = bound.map_err(Failure::Runtime)?;
    let addresses = bound.iter().map(TcpListener::local_addr);
    let addresses: Result<_, _> = addresses.collect();
    addresses.map_err(Failure::Runtime)
}

/// Median time of one durable append in the nodes' folder.
pub(super) fn fdatasync_p50_ms() -> Result<f64> {
    let place = std::env::temp_dir();
    let failed = |source| io("sync a file in", &place, source);
    let file = tempfile::tempfile_in(&place).map_err(failed)?;
    let mut taken = Vec::new();
    for n in 0..200 {
        platform::write_all_at(&file, &[1; 4096], n * 4096).map_err(failed)?;
        let began = Instant::now();
        file.sync_data().map_err(failed)?;
        taken.push(began.elapsed().as_secs_f64() * 1e3);
    }
    taken.sort_by(f64::total_cmp);
    Ok(taken[taken.len() / 2])
}

fn io(doing: &'static str, path: &Path, source: std::io::Error) -> Failure {
    let path = path.to_path_buf();
    Failure::Io {
        doing,
        path,
        source,
    }
}

fn gone(n: usize) -> Failure {
    Failure::Bench(format!("node {n} has exited"))
}
