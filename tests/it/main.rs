//! The headless product as a whole: the real program, real files, real signals. Each module groups one feature.

#![allow(
    clippy::unwrap_used,
    clippy::panic,
    reason = "what a test expects and does not get ends it, in its parts too"
)]

mod access;
mod backup;
mod cli;
mod export;
mod household;
mod http;
mod ingest;
mod ledger;
mod library;
mod machines;
mod phones;
mod recognition;
mod replication;
mod rules;
mod sharing;
mod tidy;

harness::link_kinfolio!();
