//! What a released Kinfolio stored and offered: today's opens it whole, and keeps what it offered.
//!
//! Each release has an entry in `release.rs`, and a folder that is named for its commit. That holds a library and its
//! bucket, the records that its photos had, what commands answered, the OpenAPI document and the texts of `--help`.
//! The tests with devices of two versions also need the released program, which is not part of this repository.
//! Their names begin with `system_`, and so do those of the tests that kill a device or wait for one.

#![allow(
    clippy::unwrap_used,
    clippy::panic,
    reason = "what a test expects and does not get ends it, in its parts too"
)]

mod answers;
mod backup;
mod commands;
mod comparison;
mod damage;
mod folders;
mod household;
mod http_api;
mod interrupted;
mod level_five;
mod level_four;
mod level_three;
mod level_two;
mod library;
mod migrations;
mod records;
mod release;
mod reread;
mod rescue;
mod rules;
mod situations;
mod upgrade;

harness::link_kinfolio!();
