//! Clients that connect and say nothing: everybody else is answered all the same.

use std::io::{BufRead, BufReader};
use std::os::unix::net::UnixStream;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use harness::library::Household;
use serde_json::json;

/// The usual limit of open files of a process.
const OPEN_FILES: u32 = 1024;

/// The server closes idle connections after 30 seconds. An answer that takes almost as long has waited for that.
const ANSWERED_WITHIN: Duration = Duration::from_secs(25);

/// Connections that one process holds.
const EACH: usize = 275;

/// Idle connections, open until this is dropped. They are held by several processes, none of which
/// needs a higher limit of open files.
struct Idle(Vec<Child>);

impl Idle {
    fn open(address: &str, count: usize) -> Self {
        let (host, port) = address.rsplit_once(':').unwrap();
        let script = "for ((i = 0; i < $2; i++)); do exec {fd}<>/dev/tcp/$0/$1; done; echo; read";
        let hold = |count: usize| {
            let mut command = Command::new("bash");
            command.args(["-c", script, host, port, &count.to_string()]);
            command.stdin(Stdio::piped()).stdout(Stdio::piped());
            command.spawn().unwrap()
        };
        let mut holders = Self((0..count / EACH).map(|_| hold(EACH)).collect());
        for holder in &mut holders.0 {
            let mut line = String::new();
            let stdout = holder.stdout.as_mut().unwrap();
            BufReader::new(stdout).read_line(&mut line).unwrap();
            assert_eq!(line, "\n", "all are open");
        }
        holders
    }
}

impl Drop for Idle {
    fn drop(&mut self) {
        for holder in &mut self.0 {
            let _ = holder.kill();
            let _ = holder.wait();
        }
    }
}

#[test]
fn system_a_thousand_idle_connections_do_not_block_other_clients() {
    let home = Household::found();
    let node = home.serve_with_open_files(OPEN_FILES);
    let mut idle = None;
    let mut longest = Duration::ZERO;
    // A stream of events that was open before goes on.
    node.client().listen(
        || {
            idle = Some(Idle::open(&node.address, 1100));
            for at in 0..20 {
                let asked = Instant::now();
                // Each time on a new connection.
                let tag = json!({ "name": format!("tag {at}") });
                let _ = node.client().send("POST", "/api/v1/tags", &tag).is(200);
                longest = longest.max(asked.elapsed());
            }
        },
        |name, _| name == "block",
    );
    assert!(longest < ANSWERED_WITHIN, "{longest:?}");
    // The command line has a listener of its own, for which the same goes.
    let socket = home.root().join("api.sock");
    let silent: Vec<_> = (0..300)
        .map(|_| UnixStream::connect(&socket).unwrap())
        .collect();
    let asked = Instant::now();
    assert_eq!(home.json(["status"])["household"], "Test");
    assert!(asked.elapsed() < ANSWERED_WITHIN, "{:?}", asked.elapsed());
    drop((idle, silent));
}
