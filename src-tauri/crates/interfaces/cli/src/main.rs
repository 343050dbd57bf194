//! The `kinfolio` program. It gives the command line its thread and its runtime.

#![allow(
    clippy::disallowed_methods,
    reason = "this makes the environment of the real program"
)]

use std::process::ExitCode;
use std::time::Duration;

use kinfolio_cli::cannot_start;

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
        Err(source) => cannot_start(source),
    }
}

fn run() -> ExitCode {
    let runtime = match tokio::runtime::Builder::new_multi_thread()
        .enable_all()
        .build()
    {
        Ok(runtime) => runtime,
        Err(source) => return cannot_start(source),
    };
    let code = runtime.block_on(kinfolio_cli::run(std::env::args_os().collect()));
    // A blocked read from a disk or terminal must not keep the process running.
    runtime.shutdown_timeout(Duration::from_secs(1));
    code
}
