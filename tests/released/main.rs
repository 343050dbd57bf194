//! Today's Kinfolio opens whatever a release has stored, and keeps what version 0.5 has offered to programs.
//!
//! Each release has an entry in `release.rs`, and a folder that is named for its commit. That holds a library and its
//! bucket, and the records that its photos had. The folder of 0.5 also has what commands answered, the OpenAPI document
//! and the texts of `--help`. `situations` has smaller households, each with one thing that is hard to carry over.
//! No test runs a released program.

#![allow(
    clippy::unwrap_used,
    clippy::panic,
    reason = "what a test expects and does not get ends it, in its parts too"
)]

mod answers;
mod backup;
mod beside;
mod cloud_link;
mod commands;
mod comparison;
mod damage;
mod folders;
mod held_changes;
mod http_api;
mod interrupted;
mod level_five;
mod level_four;
mod level_three;
mod level_two;
mod library;
mod migrations;
mod offline;
mod place_links;
mod records;
mod release;
mod reread;
mod rescue;
mod situation;
mod situations;
mod stolen;
mod unfinished;

harness::link_kinfolio!();
