//! The `kinfolio` programs that devices of a test run: the one built from this source, for Linux or for Windows.

use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::OnceLock;

use crate::house;
use crate::library::state;

/// The name of the program in a story. There is no such file, so a story cannot start a real one by mistake.
pub(crate) const IN_PROCESS: &str = "/kinfolio runs in the process of this test";

/// A `kinfolio` program.
#[derive(Clone, Debug)]
pub struct Program(PathBuf);

impl Program {
    /// The program in this file. Wine runs one whose name ends with `.exe`.
    #[must_use]
    pub fn at(path: impl Into<PathBuf>) -> Self {
        Self(path.into())
    }

    /// The program for Windows in `make test-platforms`. Otherwise the one for Linux, which follows Windows' rules.
    #[must_use]
    pub fn windows() -> Self {
        std::env::var_os("KINFOLIO_WINDOWS_BIN").map_or_else(Self::built, Self::at)
    }

    /// Whether Wine runs it.
    #[must_use]
    pub fn is_in_wine(&self) -> bool {
        self.0.extension().is_some_and(|ending| ending == "exe")
    }

    /// As built from this source: `KINFOLIO_BIN`, or beside this test; built now if it is missing. In a story
    /// it runs in the process.
    #[must_use]
    pub fn built() -> Self {
        if house::is_story() {
            return Self::at(IN_PROCESS);
        }
        static BUILT: OnceLock<PathBuf> = OnceLock::new();
        Self(BUILT.get_or_init(built).clone())
    }

    /// The program, with nothing of this environment that would change what it does.
    #[must_use]
    pub fn command(&self) -> Command {
        let mut command = Command::new(&self.0);
        if self.is_in_wine() {
            command = Command::new("wine");
            command.arg(&self.0);
        }
        for (name, _) in std::env::vars_os() {
            let shown = name.to_string_lossy();
            let ours = ["KINFOLIO_", "AZURE_", "AWS_"];
            if ours.iter().any(|begins| shown.starts_with(begins)) {
                command.env_remove(&name);
            }
        }
        for profiles in ["AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE"] {
            command.env(profiles, "/dev/null");
        }
        // Short commands that meet the other devices would listen on the machine's network.
        command.env("KINFOLIO_PEER", "127.0.0.1:0");
        command.env("KINFOLIO_PHONES", "127.0.0.1:0");
        command.env("KINFOLIO_NEARBY", "none");
        // A developer's laptop may be on its battery, and its desktop may agree to stay awake.
        command.env("KINFOLIO_POWER_SUPPLY", "/nonexistent");
        command.env("DBUS_SYSTEM_BUS_ADDRESS", "unix:path=/nonexistent");
        command.env("KINFOLIO_WINDOWS_RULES", "on");
        command.stdin(Stdio::null()).env("XDG_STATE_HOME", state());
        command
    }
}

/// Where cargo puts what it builds for this test, such as `target/debug`.
pub(crate) fn build_folder() -> PathBuf {
    let test = std::env::current_exe().expect("a running test");
    test.ancestors().nth(2).expect("target/debug").to_path_buf()
}

fn built() -> PathBuf {
    if let Some(told) = std::env::var_os("KINFOLIO_BIN") {
        return told.into();
    }
    let built = build_folder().join("kinfolio");
    if !built.exists() {
        let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
        let status = Command::new(cargo)
            .args(["build", "-p", "kinfolio-cli"])
            .status();
        assert!(
            status.expect("cargo runs").success(),
            "kinfolio does not build"
        );
    }
    built
}
