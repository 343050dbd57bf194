//! A library in a folder of its own, and `kinfolio` at work on it.

#![expect(
    clippy::panic,
    reason = "a test that cannot go on says so by panicking"
)]

mod node;
mod output;

use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus};
use std::sync::OnceLock;
use std::time::Duration;

use serde_json::Value;
use tempfile::TempDir;

use crate::house::{self, simulation};
use crate::http::Client;
use crate::network::Switch;
use crate::program::Program;
use crate::tools::free_address;
pub use node::Node;
pub use output::{Ran, ran, ran_with_input};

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

/// What `look` sees when the devices have finished, for code that stories share with tests under Wine. A program there
/// cannot say when it has finished, so it is asked again and again.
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
