//! `kinfolio`: command line for a household's photo library, and its headless node.
//!
//! Every command that uses a library calls the HTTP API: on the node that owns the library, or on the same router in
//! this process. This crate does not depend on the library's internals.

mod api;
mod command;
mod failure;
mod file_list;
mod job;
mod output;
mod progress;
mod sharing;
mod usage;

use std::ffi::OsString;
use std::io::{self, Write};
use std::process::ExitCode;

use failure::Failure;
use output::Output;
use usage::Usage;

/// Runs a command line, program name first, and returns its exit code.
pub async fn run(words: Vec<OsString>) -> ExitCode {
    let usage = match Usage::read(words) {
        Ok(usage) => usage,
        Err(error) => return print_usage(&error),
    };
    let output = Output::new(usage.json);
    let result = command::run(usage, &output).await;
    match output.flush().and(result) {
        Ok(code) => code,
        Err(failure) => failure.report(),
    }
}

/// Reports that the program cannot start, and returns its exit code.
pub fn cannot_start(source: io::Error) -> ExitCode {
    Failure::Runtime(source).report()
}

/// Help and version go to stdout with exit code 0, wrong usage to stderr with 2.
fn print_usage(error: &clap::Error) -> ExitCode {
    let (mut stream, code) = if error.use_stderr() {
        (kinfolio_environment::stderr(), 2)
    } else {
        (kinfolio_environment::stdout(), 0)
    };
    // Only clap knows whether a terminal gets colours, and it writes to the system's streams.
    let _ = if kinfolio_environment::is_simulated() {
        write!(stream, "{error}")
    } else {
        error.print()
    };
    ExitCode::from(code)
}
