//! Runs a command to its end, as a real program or in a story, and keeps its exit code and output.

use std::fs;
use std::process::Command;

use serde_json::Value;

use crate::house::simulation::Running;
use crate::program::IN_PROCESS;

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
