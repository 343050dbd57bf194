//! Complete nodes, with each other and with a hostile member. They run on simulated time (`simulation.rs`), except in
//! the tests whose names begin with `system_`.

#![allow(
    clippy::disallowed_methods,
    reason = "the system tests here have real sockets"
)]
#![allow(
    clippy::unwrap_used,
    clippy::panic,
    reason = "what a test expects and does not get ends it, in its parts too"
)]

mod agreement;
mod backups;
mod branches;
mod cluster;
mod healing;
mod hostile;
mod household;
mod nearby;
mod pairing;
mod recovery;
mod removal;
mod restoring;
mod silence;
mod simulation;
mod tasks;
mod transcripts;
