//! `kinfolio`: command line for a household's photo library, and its headless node.
//!
//! Every command that uses a library calls the HTTP API: on the node that owns the library, or on the same router in
//! this process. This crate does not depend on the library's internals.

mod api;
mod arguments;
mod command;
mod failure;
mod file_list;
mod job;
mod output;
mod progress;
mod report;
mod sharing;

use std::ffi::OsString;
use std::io::{self, Write};
use std::pin::Pin;
use std::process::ExitCode;

use command::usage::Usage;
use failure::Failure;
use output::Output;
use report::report;

/// Runs a command line, program name first, and returns its exit code.
///
/// The future is boxed so that the commands are compiled once, here. An `async fn` is compiled in each crate that
/// awaits it.
pub fn run(words: Vec<OsString>) -> Pin<Box<dyn Future<Output = ExitCode>>> {
    Box::pin(read_and_run(words))
}

async fn read_and_run(words: Vec<OsString>) -> ExitCode {
    let usage = match Usage::read(words) {
        Ok(usage) => usage,
        Err(error) => return print_usage(&error),
    };
    let output = Output::new(usage.json);
    let result = command::run(usage, &output).await;
    match output.flush().and(result) {
        Ok(code) => code,
        Err(failure) => report(&failure),
    }
}

/// Reports that the program cannot start, and returns its exit code.
pub fn cannot_start(source: io::Error) -> ExitCode {
    report(&Failure::Runtime(source))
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
