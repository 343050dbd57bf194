//! A device that is switched on: the ways to start `kinfolio serve`, and the [`Node`] that they return.

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::Arc;

use super::{Household, wait};
use crate::house::simulation::{CLOCK_VARIABLE, Running};
use crate::house::{self, programs};
use crate::http::Client;
use crate::network::Switch;
use crate::program::IN_PROCESS;
use crate::skip;
use crate::tools::free_address;

/// A node that serves; killed when dropped.
pub struct Node {
    /// `None` once it has ended.
    process: Option<Process>,
    socket: Arc<PathBuf>,
    /// The address of its API.
    pub address: String,
    /// Its one line on stdout.
    pub ready: String,
    token: String,
}

enum Process {
    /// With the signal that asks it to end.
    Real(Child, &'static str),
    Simulated(Running),
}

impl Household {
    /// Serves on a free port until the node is stopped or dropped.
    #[must_use]
    pub fn serve(&self) -> Node {
        self.serve_with([])
    }

    /// The same with these variables in its environment.
    #[must_use]
    pub fn serve_with(&self, variables: impl IntoIterator<Item = (String, String)>) -> Node {
        self.serve_api_with(&free_address(), variables)
    }

    /// The same with its API at this address.
    #[must_use]
    pub fn serve_api(&self, api: &str) -> Node {
        self.serve_api_with(api, [])
    }

    fn serve_api_with(
        &self,
        api: &str,
        variables: impl IntoIterator<Item = (String, String)>,
    ) -> Node {
        let serve = ["serve", "--api", api, "--peer", self.peer_address()];
        self.serving(self.command(serve).envs(variables))
    }

    /// The same at a port where no device looks for it: of two that do so neither finds the other.
    #[must_use]
    pub fn serve_unfound(&self, variables: impl IntoIterator<Item = (String, String)>) -> Node {
        let serve = ["serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"];
        self.serving(self.command(serve).envs(variables))
    }

    /// The same with a clock that is wrong, and starts at this second since 1970. Nothing, where a real program lacks
    /// libfaketime.
    #[must_use]
    pub fn serve_at_time(&self, second: i64) -> Option<Node> {
        if house::is_story() {
            return Some(self.serve_with([(CLOCK_VARIABLE.to_owned(), second.to_string())]));
        }
        let offset = format!("{:+}", second - house::now_ms() / 1000);
        let library = crate::tools::FAKETIME;
        if !Path::new(library).exists() {
            return skip::none("libfaketime is not installed");
        }
        let variables = [
            ("LD_PRELOAD", library),
            ("FAKETIME", &offset),
            // Only what the time of day is, not how long something takes.
            ("FAKETIME_DONT_FAKE_MONOTONIC", "1"),
        ];
        let variables = variables.map(|(name, value)| (name.to_owned(), value.to_owned()));
        Some(self.serve_with(variables))
    }

    /// The same, and listens for other devices at this address.
    #[must_use]
    pub fn serve_at(&self, peer: &str) -> Node {
        self.serving(&mut self.command(["serve", "--api", "127.0.0.1:0", "--peer", peer]))
    }

    /// The same as behind a firewall: it dials, but nobody can connect to the broadcast address at which it listens.
    #[must_use]
    pub fn serve_behind_firewall(&self) -> Node {
        self.serve_at("127.255.255.255:0")
    }

    /// The same with at most so many open files and connections.
    #[must_use]
    pub fn serve_with_open_files(&self, limit: u32) -> Node {
        let serve = self.command(["serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"]);
        let mut limited = Command::new("bash");
        let script = format!("ulimit -n {limit}; exec \"$0\" \"$@\"");
        limited.args(["-c", &script]).arg(serve.get_program());
        limited
            .args(serve.get_args())
            .env("XDG_STATE_HOME", &self.state);
        self.serving(&mut limited)
    }

    /// Serves on a machine of its own, at the usual ports.
    #[must_use]
    pub fn serve_on(&self, switch: &Switch, machine: u8) -> Node {
        self.serve_api_on(switch, machine, "127.0.0.1:8787")
    }

    /// The same with its API at this address.
    #[must_use]
    pub fn serve_api_on(&self, switch: &Switch, machine: u8, api: &str) -> Node {
        self.serving(&mut switch.on(machine, &self.command(["serve", "--api", api])))
    }

    /// Starts this `serve` command, and waits until it is ready.
    pub fn serving(&self, command: &mut Command) -> Node {
        let (process, ready) = if command.get_program() == IN_PROCESS {
            let running = Running::start(command, b"");
            let ready = running.first_line();
            (Process::Simulated(running), ready)
        } else {
            let mut child = command
                .stdout(Stdio::piped())
                .spawn()
                .expect("kinfolio starts");
            let mut ready = String::new();
            let stdout = child.stdout.take().expect("a pipe");
            BufReader::new(stdout)
                .read_line(&mut ready)
                .expect("a line");
            // Wine passes only this one on, as Ctrl+C.
            let stop_signal = if self.is_in_wine() { "INT" } else { "TERM" };
            (Process::Real(child, stop_signal), ready)
        };
        let address = word(&ready, "api=");
        let token = std::fs::read_to_string(self.root.join("api-token")).expect("a token");
        Node {
            process: Some(process),
            socket: programs::register(self.root.join("api.sock")),
            address,
            ready,
            token: token.trim().to_owned(),
        }
    }
}

impl Node {
    /// The address of its API, as `127.0.0.1:1234`.
    #[must_use]
    pub fn api(&self) -> &str {
        &self.address
    }

    /// A client that has the token.
    #[must_use]
    pub fn client(&self) -> Client {
        Client::new(&self.address, Some(&self.token))
    }

    /// A client without token.
    #[must_use]
    pub fn stranger(&self) -> Client {
        Client::new(&self.address, None)
    }

    /// The token.
    #[must_use]
    pub fn token(&self) -> &str {
        &self.token
    }

    /// The most memory that it has used.
    ///
    /// # Panics
    /// This is not Linux.
    #[must_use]
    pub fn peak_bytes(&self) -> u64 {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.process_id()))
            .expect("a status");
        let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
        let kibibytes = line.and_then(|line| line.split_whitespace().next()?.parse::<u64>().ok());
        kibibytes.expect("a peak") * 1024
    }

    /// Whether the program has ended, although the system may still be releasing its threads and files.
    ///
    /// # Panics
    /// This is not Linux.
    #[must_use]
    pub fn is_exiting(&self) -> bool {
        const PF_EXITING: u64 = 4;
        let stat =
            fs::read_to_string(format!("/proc/{}/stat", self.process_id())).expect("a status");
        let flags = stat
            .rsplit(") ")
            .next()
            .and_then(|fields| fields.split(' ').nth(6)?.parse::<u64>().ok());
        flags.expect("flags") & PF_EXITING != 0
    }

    /// Ends it as a service manager does.
    pub fn terminate(mut self) -> ExitStatus {
        if let Some(Process::Real(_, stop_signal)) = &self.process {
            self.signal(stop_signal);
        }
        match self.process.take().expect("it runs") {
            Process::Real(mut child, _) => wait(&mut child),
            Process::Simulated(running) => {
                running.ask_to_stop();
                exit_status(running.wait().code.expect("a story has no signals"))
            }
        }
    }

    /// Keeps a worker, such as `Storing`, from beginning another round.
    ///
    /// # Panics
    /// The device has no such worker.
    pub fn hold(&self, worker: &str) {
        self.set_held("PUT", worker);
    }

    /// Lets that worker go on.
    pub fn release(&self, worker: &str) {
        self.set_held("DELETE", worker);
    }

    /// The computer of a device in a story, with its battery and its network.
    ///
    /// # Panics
    /// This is no story.
    #[must_use]
    pub fn machine(&self) -> Arc<kinfolio_environment::power::Machine> {
        match &self.process {
            Some(Process::Simulated(running)) => running.machine(),
            _ => panic!("only a story can change the power of a device"),
        }
    }

    fn set_held(&self, method: &str, worker: &str) {
        let path = format!("/testing/held/{worker}");
        let answer = Client::at_socket(&self.socket).ask(method, &path, &[], &[]);
        assert_eq!(answer.status, 204, "the device has no worker {worker}");
    }

    fn process_id(&self) -> u32 {
        match &self.process {
            Some(Process::Real(child, _)) => child.id(),
            _ => panic!("only a system test has real processes"),
        }
    }

    /// Sends it a signal, `STOP` or `CONT` say.
    pub fn signal(&self, name: &str) {
        let id = self.process_id().to_string();
        let sent = Command::new("kill")
            .args([&format!("-{name}"), &id])
            .status()
            .expect("kill runs");
        assert!(sent.success());
    }

    /// Ends it as a power failure does. In a story, it ends between two steps of its tasks, and so never in the middle
    /// of writing a file.
    pub fn kill(self) {}
}

impl Drop for Node {
    fn drop(&mut self) {
        if let Some(Process::Real(child, _)) = &mut self.process {
            // It may have ended already.
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

fn exit_status(code: i32) -> ExitStatus {
    #[cfg(unix)]
    return std::os::unix::process::ExitStatusExt::from_raw(code << 8);
    #[cfg(windows)]
    return std::os::windows::process::ExitStatusExt::from_raw(code.cast_unsigned());
}

/// The word of `line` that begins with `name`, without that.
fn word(line: &str, name: &str) -> String {
    let mut words = line.split_whitespace();
    let found = words.find_map(|word| word.strip_prefix(name));
    found
        .unwrap_or_else(|| panic!("no {name} in {line:?}"))
        .to_owned()
}
