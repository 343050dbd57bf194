//! A library in a folder of its own, and `kinfolio` at work on it.

#![expect(
    clippy::panic,
    reason = "a test that cannot go on says so by panicking"
)]

use std::ffi::OsStr;
use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use serde_json::Value;
use tempfile::TempDir;

use crate::house::simulation::{self, CLOCK_VARIABLE, Running};
use crate::house::{self, programs};
use crate::http::Client;
use crate::network::Switch;
use crate::program::{IN_PROCESS, Program};
use crate::skip;
use crate::tools::free_address;

/// How long anything is waited for. It only ends tests that hang, so it is far more than a busy machine needs.
pub const TIMEOUT: Duration = Duration::from_mins(5);

/// A device of a household, in a folder of its own.
pub struct Household {
    dir: TempDir,
    root: PathBuf,
    program: Program,
    state: PathBuf,
    /// The folder with the drive letters of its PC, if a test plugs disks in.
    drives: Option<PathBuf>,
    /// Where it listens for the others, from the first time on that it does.
    peer: OnceLock<String>,
}

/// What a command did.
#[derive(Debug)]
pub struct Ran {
    /// Its exit code; `None` when a signal ended it.
    pub code: Option<i32>,
    /// What it printed.
    pub stdout: String,
    /// What it complained about.
    pub stderr: String,
}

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
    /// A new household "Test", whose device is "Here".
    #[must_use]
    pub fn found() -> Self {
        Self::found_with(&Program::built())
    }

    /// The same, made by `program`, which the device then runs.
    #[must_use]
    pub fn found_with(program: &Program) -> Self {
        Self::nowhere_with(program).founded()
    }

    /// The same with the library in `root`.
    #[must_use]
    pub fn found_in(dir: TempDir, root: PathBuf) -> Self {
        Self::at(dir, root, Program::built()).founded()
    }

    /// A machine on which there is no library yet.
    #[must_use]
    pub fn nowhere() -> Self {
        Self::nowhere_with(&Program::built())
    }

    /// The same with another program.
    #[must_use]
    pub fn nowhere_with(program: &Program) -> Self {
        let dir = TempDir::new().expect("a temporary folder");
        let root = dir.path().join("library");
        Self::at(dir, root, program.clone())
    }

    fn at(dir: TempDir, root: PathBuf, program: Program) -> Self {
        Self {
            dir,
            root,
            program,
            state: state(),
            drives: None,
            peer: OnceLock::new(),
        }
    }

    /// The same on a machine that knows of no other library.
    #[must_use]
    pub fn on_another_machine(mut self) -> Self {
        self.state = self.folder("state");
        self
    }

    /// Gives its PC drive letters for a [`Drive`](crate::drives::Drive), and the home folder `home`. It sees no other disks.
    #[must_use]
    pub fn with_drives(self) -> Self {
        let drives = self.folder("drives");
        self.with_drives_at(&drives)
    }

    /// The same with the letters in this folder, so that a PC which replaces another one has the same paths.
    #[must_use]
    pub fn with_drives_at(mut self, drives: &Path) -> Self {
        for folder in [drives, &self.folder("home")] {
            std::fs::create_dir_all(folder).expect("a folder");
        }
        self.drives = Some(drives.to_owned());
        self
    }

    /// The folder with its drive letters.
    #[must_use]
    pub fn drives(&self) -> &Path {
        self.drives.as_deref().expect("a PC with drives")
    }

    fn founded(self) -> Self {
        self.run(["init", "--name", "Test", "--device", "Here"])
            .succeeded();
        self
    }

    /// Two devices that serve, vote and see each other.
    ///
    /// # Panics
    /// They do not come together.
    #[must_use]
    pub fn two() -> [(Self, Node); 2] {
        let first = Self::found();
        let one = first.serve();
        let second = first.joined("Laptop");
        let other = second.serve();
        for node in [&one, &other] {
            once_settled("both vote and see each other", || {
                let ledger = node.client().get("/api/v1/ledger").json();
                let members = ledger["members"].as_array()?;
                let good = |one: &Value| one["role"] == "voter" && one["reachable"] == true;
                (members.len() == 2 && members.iter().all(good)).then_some(())
            });
        }
        [(first, one), (second, other)]
    }

    /// A further device, called `name`, of the household of this one, whose node must run. It runs
    /// the same program.
    #[must_use]
    pub fn joined(&self, name: &str) -> Self {
        self.joined_with(name, &self.program)
    }

    /// The same with another program.
    #[must_use]
    pub fn joined_with(&self, name: &str, program: &Program) -> Self {
        self.joining(name, Self::nowhere_with(program), ran)
    }

    /// The same from another machine.
    #[must_use]
    pub fn joined_from(&self, name: &str, switch: &Switch, machine: u8) -> Self {
        let device = Self::nowhere_with(&self.program);
        self.joining(name, device, |join| ran(&mut switch.on(machine, join)))
    }

    /// The same with the library in `root`.
    #[must_use]
    pub fn joined_in(&self, name: &str, dir: TempDir, root: PathBuf) -> Self {
        self.joining(name, Self::at(dir, root, self.program.clone()), ran)
    }

    fn joining(&self, name: &str, device: Self, run: impl FnOnce(&mut Command) -> Ran) -> Self {
        let invitation = self.run(["invite"]).succeeded().stdout;
        let join = ["join", invitation.trim(), "--device", name];
        run(&mut device.command(join)).succeeded();
        device
    }

    /// Stops the device's node and starts it again with `program`, on the same library and ports.
    ///
    /// # Panics
    /// It does not end cleanly.
    #[must_use]
    pub fn updated(&mut self, node: Node, program: &Program) -> Node {
        let api = node.address.clone();
        assert!(node.terminate().success());
        self.install(program);
        self.serve_api(&api)
    }

    /// Runs `program` from now on; a node that runs stays as it is.
    pub fn install(&mut self, program: &Program) {
        self.program = program.clone();
    }

    /// Whether Wine runs its program. Then tests cannot reach its socket.
    #[must_use]
    pub fn is_in_wine(&self) -> bool {
        self.program.is_in_wine()
    }

    /// The library's folder.
    #[must_use]
    pub fn root(&self) -> &Path {
        &self.root
    }

    /// A folder beside the library, gone with it.
    #[must_use]
    pub fn folder(&self, name: &str) -> PathBuf {
        self.dir.path().join(name)
    }

    /// The household's recovery key, in a file beside its library.
    ///
    /// # Panics
    /// It is not told.
    #[must_use]
    pub fn recovery_key(&self) -> PathBuf {
        let file = self.folder("the key");
        let text = self.run(["recovery-key"]).succeeded().stdout;
        fs::write(&file, text).expect("the key is written");
        file
    }

    /// A folder beside the library with `count` small generated photos.
    #[must_use]
    pub fn sample(&self, name: &str, count: u32) -> PathBuf {
        self.sample_of(name, count, 320 * 240)
    }

    /// The same with two megapixels each, for tests that fill a disk or act while the photos are on their way.
    #[must_use]
    pub fn large_sample(&self, name: &str, count: u32) -> PathBuf {
        self.sample_of(name, count, 1600 * 1200)
    }

    /// The same with about this number of pixels each.
    #[must_use]
    pub fn sample_of(&self, name: &str, count: u32, pixels: u32) -> PathBuf {
        let folder = self.folder(name);
        let count = count.to_string();
        let pixels = pixels.to_string();
        let generator = [
            include_str!("../../src-tauri/crates/media/samples/src/lib.rs"),
            include_str!("../../src-tauri/crates/media/samples/src/scene.rs"),
            include_str!("../../src-tauri/crates/media/samples/src/tags.rs"),
            include_str!("../../Cargo.lock"),
        ];
        let mut sample = self.command(["sample", "--count", &count, "--pixels", &pixels, "--to"]);
        let recipe = (generator, sample.get_program().to_owned(), count, pixels);
        crate::generated::copy(recipe, &folder, |to| {
            ran(sample.arg(to)).succeeded();
        });
        folder
    }

    /// Waits until the household has this many devices, and each is in reach and votes.
    pub fn wait_until_all_vote(&self, count: usize) {
        eventually("all devices vote", || {
            let members = self.json(["status"])["members"].clone();
            let votes = |one: &Value| one["role"] == "voter" && one["reachable"] == true;
            let members = members.as_array()?;
            (members.len() == count && members.iter().all(votes)).then_some(())
        });
    }

    /// Where the original of a photo is kept.
    #[must_use]
    pub fn blob(&self, id: &str) -> PathBuf {
        let folder = self.root.join("blobs").join(&id[..2]);
        folder.join(&id[2..4]).join(id)
    }

    /// `kinfolio` with these arguments, on this library.
    pub fn command<S: AsRef<OsStr>>(&self, args: impl IntoIterator<Item = S>) -> Command {
        let mut command = self.program.command();
        command.env("XDG_STATE_HOME", &self.state);
        if let Some(drives) = &self.drives {
            command
                .env("KINFOLIO_MOUNTS", drives)
                .env("HOME", self.folder("home"));
        }
        command.arg("--data").arg(&self.root).args(args);
        command
    }

    /// Waits until a search finds this many photos, because the index follows a change a moment later.
    pub fn finds(&self, query: &str, count: u64) {
        let what = format!("{query:?} finds {count}");
        once_settled(&what, || {
            (self.json(["search", query, "--limit", "1"])["total"] == count).then_some(())
        });
    }

    /// Runs `kinfolio` to its end.
    pub fn run<S: AsRef<OsStr>>(&self, args: impl IntoIterator<Item = S>) -> Ran {
        ran(&mut self.command(args))
    }

    /// What `kinfolio … --json` prints; it must exit with 0.
    pub fn json<S: AsRef<OsStr>>(&self, args: impl IntoIterator<Item = S>) -> Value {
        ran(self.command(args).arg("--json")).succeeded().json()
    }

    /// A client of the node that owns the library, on its own socket, wherever it runs.
    #[must_use]
    pub fn at_socket(&self) -> Client {
        Client::at_socket(&self.root.join("api.sock"))
    }

    /// What that node answers there.
    #[must_use]
    pub fn ask_node(&self, path: &str) -> Value {
        self.at_socket().get(path).is(200).json()
    }

    /// Where it listens for the other devices. It stays there: two that moved at once would not find each other on
    /// loopback.
    pub fn peer_address(&self) -> &str {
        self.peer.get_or_init(free_address)
    }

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

impl Ran {
    /// This, if it exited with 0.
    ///
    /// # Panics
    /// It did not.
    #[must_use]
    pub fn exited(self, code: i32) -> Self {
        assert_eq!(
            self.code,
            Some(code),
            "stdout: {}\nstderr: {}",
            self.stdout,
            self.stderr
        );
        self
    }

    /// This, if it exited with 0.
    pub fn succeeded(self) -> Self {
        self.exited(0)
    }

    /// What it printed as JSON.
    ///
    /// # Panics
    /// It is not.
    #[must_use]
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.stdout).unwrap_or_else(|error| panic!("{error}: {self:?}"))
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

/// Waits until `child` ends, within [`TIMEOUT`].
pub fn wait(child: &mut Child) -> ExitStatus {
    eventually("the process ends", || child.try_wait().expect("a child"))
}

/// The first that `look` sees, within [`TIMEOUT`].
///
/// # Panics
/// Nothing came.
#[track_caller]
pub fn eventually<T>(what: &str, look: impl FnMut() -> Option<T>) -> T {
    crate::poll(TIMEOUT, look).unwrap_or_else(|| panic!("waited in vain: {what}"))
}

/// What `look` sees when the devices have finished, for code that stories share with tests of released programs and of
/// Wine. Those cannot say when they have finished, so they are asked again and again.
///
/// # Panics
/// It sees nothing.
#[track_caller]
pub fn once_settled<T>(what: &str, mut look: impl FnMut() -> Option<T>) -> T {
    if !house::is_story() {
        return eventually(what, look);
    }
    house::settle();
    look().unwrap_or_else(|| panic!("the devices have finished, and it is not true that {what}"))
}

/// Flips a bit in the middle of a file, whatever its permissions.
///
/// # Panics
/// It cannot be read or written.
pub fn flip(path: &Path) {
    let mut bytes = fs::read(path).expect("a file");
    let at = bytes.len() / 2;
    bytes[at] ^= 4;
    kinfolio_common::files::remove_file(path).expect("its folder can be written");
    fs::write(path, bytes).expect("its folder can be written");
}

/// `kinfolio` as built from this source, with nothing of this environment that would change what it
/// does.
#[must_use]
pub fn kinfolio() -> Command {
    Program::built().command()
}

/// Where these programs note what they must know of a library outside of it: not among the person's
/// own files.
#[must_use]
pub fn state() -> PathBuf {
    if house::is_story() {
        return simulation::with(|simulation| simulation.state_folder());
    }
    std::env::temp_dir().join("kinfolio-tests-state")
}

/// Runs a command to its end.
pub fn ran(command: &mut Command) -> Ran {
    if command.get_program() == IN_PROCESS {
        return Running::start(command, b"").wait();
    }
    let output = command.output().expect("the command starts");
    Ran {
        code: output.status.code(),
        stdout: String::from_utf8_lossy(&output.stdout).into_owned(),
        stderr: String::from_utf8_lossy(&output.stderr).into_owned(),
    }
}

/// The same with this on its standard input.
pub fn ran_with_input(command: &mut Command, input: &[u8]) -> Ran {
    if command.get_program() == IN_PROCESS {
        return Running::start(command, input).wait();
    }
    let file = tempfile::NamedTempFile::new().expect("a temporary file");
    fs::write(&file, input).expect("it can be written");
    ran(command.stdin(file.reopen().expect("it can be read")))
}
