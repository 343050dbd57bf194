//! Tests that need the core and features together.

pub(crate) mod pending;
