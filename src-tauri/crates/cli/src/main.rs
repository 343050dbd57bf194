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

use std::process::ExitCode;

use failure::Failure;
use output::Output;
use usage::Usage;

kinfolio_common::use_jemalloc!();

/// What Linux gives to the main thread. Windows gives it 1 MB, which the largest commands exceed.
const STACK_BYTES: usize = 8 << 20;

fn main() -> ExitCode {
    match std::thread::Builder::new()
        .stack_size(STACK_BYTES)
        .spawn(run)
    {
        Ok(thread) => thread
            .join()
            .unwrap_or_else(|panic| std::panic::resume_unwind(panic)),
        Err(source) => Failure::Runtime(source).report(),
    }
}

fn run() -> ExitCode {
    let usage = match Usage::read(std::env::args_os()) {
        Ok(usage) => usage,
        Err(error) => {
            // Help and version go to stdout with exit code 0, wrong usage to stderr with 2.
            let _ = error.print();
            return ExitCode::from(if error.use_stderr() { 2 } else { 0 });
        }
    };
    let output = Output::new(usage.json);
    let runtime = match tokio::runtime::Builder::new_multi_thread()
        .enable_all()
        .build()
    {
        Ok(runtime) => runtime,
        Err(source) => return Failure::Runtime(source).report(),
    };
    let result = runtime.block_on(command::run(usage, &output));
    // A blocked read from a disk or terminal must not keep the process running.
    runtime.shutdown_timeout(std::time::Duration::from_secs(1));
    match output.flush().and(result) {
        Ok(code) => code,
        Err(failure) => failure.report(),
    }
}
