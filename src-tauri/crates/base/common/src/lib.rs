//! What several crates need: ids in hexadecimal, files that survive a crash, the limits on input, and what differs
//! between operating systems.

pub mod budget;
pub mod files;
mod id;
pub mod limits;
pub mod platform;
pub mod text;

pub use id::{NotAnId, parse_id};

#[doc(hidden)]
pub use {hex, serde};
