//! Tests that need the core and features together.

mod checkpoints;
pub(crate) mod pending;
