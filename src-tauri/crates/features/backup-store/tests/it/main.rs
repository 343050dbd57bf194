//! Tests backups through the public API: one suite that every store must pass, and the errors when
//! something is wrong.

#![allow(
    clippy::unwrap_used,
    clippy::panic,
    reason = "what a test expects and does not get ends it, in its parts too"
)]

mod clouds;
mod conformance;
mod encrypted;
mod marker;
mod wrong;
